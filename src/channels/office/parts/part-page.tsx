import type { VNode } from 'preact'
import { say } from '../../../platform/lib/language.ts'
import { UsulCard } from '../forms/act-page.tsx'
import { tellCount } from '../frame/frame.tsx'
import { hrefOfPart } from '../frame/joined.ts'
import { Sections } from '../frame/sections.tsx'
import type { PartView } from './part.ts'

/** A part as it was read for a joined page. */
export interface ShownPart extends PartView {
  name: string
  isLead: boolean
  /** How many things in it wait for this officer. */
  waiting: number
}

/** A part that is a page by itself. */
export function PartPage({ name, view }: { name: string; view: PartView }): VNode {
  return (
    <>
      <div class="row">
        <h1>{view.title}</h1>
        <Acts acts={view.acts} />
      </div>
      <Content name={name} view={view} isJoined={false} />
    </>
  )
}

/** Several parts on one page, in the order given, under a line that says where something waits. */
export function JoinedPage({ title, parts }: { title: string; parts: readonly ShownPart[] }): VNode {
  const others = parts.filter(({ isLead }) => !isLead)
  return (
    <>
      <div class="row">
        <h1>{title}</h1>
      </div>
      <p class="row contents">
        <span class="dim">{say('gabungan.isi')}</span>
        {others.map(({ name, title: text, waiting }) => (
          <span>
            <a href={`#${name}`}>{text}</a> <Waiting jumlah={waiting} />
          </span>
        ))}
      </p>
      {parts.map((part, n) => (
        <div id={part.name} class={part.isLead && n === 0 ? undefined : 'joined'}>
          {!part.isLead && (
            <div class="row">
              <h2>{part.title}</h2>
              <Waiting jumlah={part.waiting} />
              <Acts acts={part.acts} isQuiet />
            </div>
          )}
          <Content name={part.name} view={part} isJoined={!part.isLead} />
        </div>
      ))}
    </>
  )
}

function Waiting({ jumlah }: { jumlah: number }): VNode | null {
  if (jumlah === 0) return null
  return <span class="tag warn">{say('gabungan.menunggu', { jumlah: tellCount(jumlah) })}</span>
}

function Acts({ acts = [], isQuiet = false }: { acts: PartView['acts']; isQuiet?: boolean }): VNode {
  return (
    <>
      {acts.map(({ href, text }) => (
        <a class={isQuiet ? 'button quiet' : 'button'} href={href}>
          {text}
        </a>
      ))}
    </>
  )
}

function Content({ name, view, isJoined }: { name: string; view: PartView; isJoined: boolean }): VNode {
  const { hint, body, find, sections = [], usulList = [] } = view
  return (
    <>
      {hint && <p class="dim">{hint}</p>}
      {body}
      {find !== undefined && (
        <form
          class="row"
          role="search"
          action={hrefOfPart(name)}
          aria-label={`${say('cari')}: ${view.title}`}
        >
          <label for={`cari-${name}`}>{say('cari')}</label>
          <div>
            <input name="cari" id={`cari-${name}`} value={find} />
          </div>
          <button class="send">{say('tampilkan')}</button>
        </form>
      )}
      <div class={usulList.length > 0 && sections.length > 0 ? 'two' : ''}>
        <div>
          <Sections sections={sections} isJoined={isJoined} />
        </div>
        <div>
          {usulList.map((usul) => (
            <UsulCard {...usul} />
          ))}
        </div>
      </div>
    </>
  )
}
