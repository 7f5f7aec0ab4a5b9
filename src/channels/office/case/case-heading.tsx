import type { VNode } from 'preact'
import { findWords, say } from '../../../platform/lib/language.ts'
import { Marked } from '../../../platform/web/in-language.tsx'
import { PageHeading } from '../../../platform/web/office/page-heading.tsx'
import { familyHref } from '../../../core/penduduk/keluarga/family-href.ts'
import { formatDay, formatDayAfter } from '../../../core/periode/clock.ts'
import { lastOf } from '../../../core/periode/wib.ts'
import type { Option } from '../../../core/perkara/options.ts'
import { Due } from '../../../core/perkara/queue/due-tag.tsx'
import { isLate } from '../../../core/work/read-work.ts'
import type { CaseView } from './case-store.ts'

interface Props {
  view: CaseView
  village: string
  /** This officer may open the person's page. */
  mayOpen: boolean
  now: Date
}

/** The question that the case puts to this officer, or else its title. Below it: whose case, where, and when it is due. */
export function CaseHeading({ view, village, mayOpen, now }: Props): VNode {
  const { perkara, title, look } = view
  const { individu_id, status, tenggat, created_at } = perkara
  const question = findQuestion(view)
  const name = <Marked text={title} />
  const href = mayOpen && individu_id && look.sections.length > 0 && familyHref(individu_id, 'diperiksa')
  const link = href && <a href={href}>{question ? name : say('orang.buka')}</a>
  const whose = question ? <b class="whose">{link || name}</b> : link
  const facts = [
    look.asked,
    village,
    say('masuk_pada', { kapan: formatDay(created_at) }),
    tenggat && say('jatuh_tempo', { kapan: formatDayAfter(lastOf(tenggat), created_at) }),
  ].flatMap((text) => (text ? <Marked text={text} /> : []))
  const parts = whose ? [whose, ...facts] : facts
  const lead = (
    <>
      {parts.map((part, n) => [n > 0 && ' · ', part])}{' '}
      {tenggat && isLate({ due: tenggat }, now) && <Due tenggat={tenggat} now={now} />}
    </>
  )
  return (
    <PageHeading title={question ?? name} lead={lead}>
      <span class="tag info">{say(`status.${status}`)}</span>
    </PageHeading>
  )
}

/** An act's question is its text `<act>.tanya`, or `<act>.tanya.<branch>`. */
function findQuestion({ perkara, options, prepared }: CaseView): string | undefined {
  if (prepared?.isWaiting && prepared.card({}).confirm) return say('pencatatan.tanya')
  const waiting = options.filter(isAwaited)
  return findWords(
    waiting.flatMap(({ step }) => [`${step.tindakan}.tanya.${perkara.jalur}`, `${step.tindakan}.tanya`]),
  )
}

/** An act that is aside waits only for its second officer. */
function isAwaited({ act, step, problem, isParaf }: Option): boolean {
  return problem === null && (!act.aside || (step.peran_kedua !== '' && !isParaf))
}
