import type { Block, Inline } from '../../../platform/lib/formats/markdown.ts'
import { say } from '../../../platform/lib/language.ts'
import type { Shown } from '../../../platform/http/add-page.ts'
import { findLinkedGuide, INDEX } from '../frame/guides.ts'

export const PANDUAN = '/petugas/panduan'

/** Keeps the ids of headings apart from those of the frame. */
const SECTION = 'bagian-'

/** A procedure, to read beside the work, and to print. */
export function showGuide(name: string, blocks: readonly Block[], hasIndex = true): Shown {
  const title = blocks.find((one) => one.kind === 'heading')
  const body = (
    <>
      <article class="guide">
        <p>
          <a href={`${PANDUAN}/${name}/cetak.pdf`}>{say('panduan.cetak')}</a>
        </p>
        <Blocks blocks={blocks} />
      </article>
      {hasIndex && (
        <details class="card guides">
          <summary>{say('panduan.lain')}</summary>
          <Blocks blocks={INDEX} />
        </details>
      )}
    </>
  )
  return { title: title ? tellText(title.parts) : name, body }
}

function Blocks({ blocks }: { blocks: readonly Block[] }) {
  return blocks.map((block) => {
    switch (block.kind) {
      case 'heading': {
        const Heading = `h${Math.min(block.level, 4)}` as 'h1'
        return (
          <Heading id={SECTION + slugOf(tellText(block.parts))}>
            <Parts parts={block.parts} />
          </Heading>
        )
      }
      case 'text':
        return (
          <p>
            <Parts parts={block.parts} />
          </p>
        )
      case 'list': {
        const List = block.isNumbered ? 'ol' : 'ul'
        return (
          <List>
            {block.items.map((item) => (
              <li>
                <Blocks blocks={item} />
              </li>
            ))}
          </List>
        )
      }
      case 'image':
        return <img src={`${PANDUAN}/gambar/${block.src.split('/').at(-1)}`} alt={block.alt} loading="lazy" />
      case 'table':
        return <Table rows={block.rows} />
    }
  })
}

function Table({ rows: [head = [], ...rows] }: { rows: readonly (readonly (readonly Inline[])[])[] }) {
  return (
    <div class="slide" tabIndex={0} role="region" aria-label={tellText(head[0] ?? [])}>
      <table>
        <thead>
          <tr>
            {head.map((cell) => (
              <th scope="col">
                <Parts parts={cell} />
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr>
              {row.map((cell) => (
                <td>
                  <Parts parts={cell} />
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}

function Parts({ parts }: { parts: readonly Inline[] }) {
  return parts.map((part) => {
    if (typeof part === 'string') return part
    if (part.kind === 'code') return <Code text={part.text} />
    const inner = <Parts parts={part.parts} />
    if (part.kind !== 'link') return part.kind === 'em' ? <em>{inner}</em> : <strong>{inner}</strong>
    const name = findLinkedGuide(part.href)
    const section = part.href.replace(/^[^#]*/, '').replace('#', `#${SECTION}`)
    if (part.href.startsWith('#')) return <a href={section}>{inner}</a>
    return name ? <a href={`${PANDUAN}/${name}${section}`}>{inner}</a> : inner
  })
}

/** An officers' page becomes a link to it. */
function Code({ text }: { text: string }) {
  if (/^\/petugas(\/[a-z]+)?$/.test(text)) return <a href={text}>{text}</a>
  return <code>{text}</code>
}

export function hrefOfSection(guide: string, heading: string): string {
  return `${PANDUAN}/${guide}#${SECTION}${slugOf(heading)}`
}

/** A heading as Markdown links name it. */
function slugOf(heading: string): string {
  return heading
    .toLowerCase()
    .replace(/[^\w -]/g, '')
    .replaceAll(' ', '-')
}

function tellText(parts: readonly Inline[]): string {
  return parts
    .map((part) => {
      if (typeof part === 'string') return part
      return part.kind === 'code' ? part.text : tellText(part.parts)
    })
    .join('')
}
