import type { VNode } from 'preact'
import { findWords, say } from '../../../platform/lib/language.ts'
import { CaveatTag } from '../../../platform/web/office/caveat.tsx'
import { MenuButton } from '../../../platform/web/office/menu-button.tsx'
import { PageHeading } from '../../../platform/web/office/page-heading.tsx'
import { formatPeriode } from '../../../core/periode/calendar.ts'
import { addPeriode, periodeOf, previousPeriode } from '../../../core/periode/wib.ts'
import type { Choice, Link } from '../../../core/perkara/look.ts'
import { MONTH_PAGE } from '../../../benefits/pengesahan/public.ts'
import { Sections } from '../../../core/perkara/sections.tsx'
import { withQuery } from '../../../core/perkara/queue/queue-address.ts'
import type { MonthStep } from './bulan.ts'
import type { MonthView } from './read-view.ts'
import { tellAwaited, tellButton, tellState } from './tell-step.ts'

interface MonthPageProps extends MonthView {
  shown: { periode: string; kegiatan: string; kode_kabkota: string | undefined }
  regencies: readonly Choice[]
  clock: { text: string; isSoon: boolean } | null
  pages: readonly Link[]
  now: Date
}

const MONTHS = 6

export function MonthPage(props: MonthPageProps): VNode {
  const { shown, steps, at, checks = [], unfinished = [], isUnfinishedFirst, lastMonth = [] } = props
  const isMine = steps[at]?.turn?.isMine
  const periode = previousPeriode(shown.periode)
  const next = { href: withQuery(MONTH_PAGE, { ...shown, periode }), text: say('bulan.buka_lalu') }
  const last = lastMonth.length > 0 ? [{ title: formatPeriode(periode), rows: lastMonth, next }] : []
  return (
    <div class="month bulan">
      <Heading {...props} />
      <Steps {...props} />
      <div class="two">
        <div>
          {!isMine && <OwnTurns {...props} />}
          {steps[at] && <OpenStep {...props} step={steps[at]} />}
          {isMine && <OwnTurns {...props} />}
          <Sections sections={isUnfinishedFirst ? [...unfinished, ...checks] : checks} />
        </div>
        <div class="counts">
          <Sections sections={isUnfinishedFirst ? last : [...unfinished, ...last]} />
        </div>
      </div>
    </div>
  )
}

function Heading({ shown, lists = [], regencies, clock, pages, now }: MonthPageProps): VNode {
  const chip = (name: keyof typeof shown, value: string, text: string, isMine = false): VNode => (
    <li>
      <a
        href={withQuery(MONTH_PAGE, { ...shown, [name]: value })}
        aria-current={shown[name] === value || undefined}
      >
        {text} {isMine && shown[name] !== value && <span class="tag info">{say('bulan.giliran_anda')}</span>}
      </a>
    </li>
  )
  const months = Array.from({ length: MONTHS }, (_, n) => addPeriode(periodeOf(now), -n))
  return (
    <>
      <PageHeading
        title={formatPeriode(shown.periode)}
        lead={clock && <span class={clock.isSoon ? 'tag warn' : undefined}>{clock.text}</span>}
      >
        <MenuButton
          title={say('bulan.lain')}
          links={months.map((periode) => ({
            href: withQuery(MONTH_PAGE, { ...shown, periode }),
            text: formatPeriode(periode),
          }))}
        />
        <MenuButton title={say('bulan.juga')} links={pages} />
      </PageHeading>
      <ul class="chips">
        {lists.map(({ kegiatan, isMine }) =>
          chip('kegiatan', kegiatan, say(`bulan.daftar.${kegiatan}`), isMine),
        )}
        {regencies.length > 1 && regencies.map(({ value, text }) => chip('kode_kabkota', value, text))}
      </ul>
    </>
  )
}

function Steps({ shown, steps, at, notes = [] }: MonthPageProps): VNode {
  return (
    <ol class="month-steps">
      {steps.map(({ name, isDone }, n) => (
        <li class={isDone ? 'done' : undefined}>
          <a
            href={withQuery(MONTH_PAGE, { ...shown, langkah: String(n + 1) })}
            aria-current={n === at ? 'step' : undefined}
          >
            <b>
              {isDone ? '✓' : n + 1} {say(`bulan.langkah.${name}`)}
            </b>{' '}
            {notes[n] || findWords(`bulan.langkah.${name}.kata`)}
          </a>
        </li>
      ))}
    </ol>
  )
}

function OpenStep({ step, facts = [], more, hasCounts, now }: MonthPageProps & { step: MonthStep }): VNode {
  const { turn, own, start } = step
  const main = turn?.isMine ? { href: turn.href, text: tellButton(turn) } : own ? undefined : start
  const hint = findWords(turn ? `bulan.petunjuk.${turn.name}` : `bulan.diam.${step.idle}.petunjuk`)
  const said = [...facts, ...tellAwaited(step, now)]
  return (
    <section class="card next">
      <header>
        <h2>{tellState(step)}</h2>
        {turn?.isMine && <span class="tag info">{say('bulan.giliran_anda')}</span>}
      </header>
      {said.length > 0 && (
        <ul>
          {said.map((line) => (
            <li>{line}</li>
          ))}
        </ul>
      )}
      {hasCounts && (
        <CaveatTag tag={say('bulan.yang_dihitung_singkat')}>{say('bulan.yang_dihitung')}</CaveatTag>
      )}
      {hint && <p class="dim">{hint}</p>}
      <div class="row">
        {main && (
          <a class="button" href={main.href}>
            {main.text}
          </a>
        )}
        {more && more.href !== main?.href && (
          <a class="button quiet" href={more.href}>
            {more.text}
          </a>
        )}
      </div>
    </section>
  )
}

/** What waits for this officer besides the open step's own button. */
function OwnTurns({ steps, at, now }: MonthPageProps): VNode | null {
  const open = steps[at]
  const turns = steps.flatMap(({ own }) => (own && own !== open?.turn ? own : [])).toReversed()
  if (turns.length === 0) return null
  return (
    <section class="card">
      <h2>{say('bulan.giliran')}</h2>
      {turns.map((turn) => (
        <div class="row">
          <span>
            {[`${say(`bulan.perlu.${turn.name}`)}.`, ...tellAwaited({ turn }, now)].join(' ')}{' '}
            <span class="dim">{findWords(`bulan.petunjuk.${turn.name}`)}</span>
          </span>
          <a class={turn === open?.own ? 'button' : 'button quiet'} href={turn.href}>
            {tellButton(turn)}
          </a>
        </div>
      ))}
    </section>
  )
}
