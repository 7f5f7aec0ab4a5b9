import type { VNode } from 'preact'
import { Button } from '../../../../platform/web/components/button/button.tsx'
import { Input } from '../../../../platform/web/components/input/input.tsx'
import { Icon } from '../../../../platform/web/icon.tsx'
import type { PageContext } from '../../../../platform/web/page.tsx'
import { addressOf, wordsIn } from '../../../../platform/lib/words/words.ts'
import type { AskedHandover } from '../../../../records/perubahan/details.ts'
import type { OwnCase } from '../own-case.ts'
import { summarise } from '../summary.ts'
import { COLLECTOR_FIELD, type ReportOutcome } from './report-section.tsx'

interface Props {
  context: PageContext
  own: OwnCase
  session: string
  newId(): string
  outcome: ReportOutcome | undefined
}

/** Each button, with what it asks for. */
const ASKS = {
  antar: 'diantar',
  pengambil: 'diambilkan',
  wali: 'diambilkan',
  hentikan: 'sendiri',
  sendiri: 'sendiri',
} as const satisfies Record<string, AskedHandover>
type Ask = keyof typeof ASKS

/** Asks for delivery or a collector, or for the end of either. */
export function HandoverSection(props: Props): VNode | null {
  const { context, own, outcome } = props
  const { serah: kata } = wordsIn(context.bahasa).kasus
  const hasAid = summarise(own).gets?.some(({ isCash, local }) => isCash || local)
  if (!own.mayReport || !(hasAid || own.handover)) return null
  return (
    <details class="tindakan" id="serah" open={outcome?.receipt === null && 'cara_terima' in outcome.typed}>
      <summary>
        <Icon name="visit" />
        {kata.judul}
      </summary>
      <div class="tindakan__isi">
        <p class="govuk-body">{kata.kata}</p>
      </div>
      {listAsks(own).map((ask) => (
        <AskForm {...props} ask={ask} />
      ))}
    </details>
  )
}

function listAsks({ access, handover }: OwnCase): Ask[] {
  if (access?.reach !== 'person') return ['antar', 'pengambil', 'sendiri']
  if (!handover) return ['antar', 'pengambil']
  if (handover.way === 'wali') return ['wali']
  if (handover.way !== 'diambilkan') return ['pengambil', 'sendiri']
  return [handover.isStoppable ? 'hentikan' : 'sendiri', 'antar', 'pengambil']
}

function AskForm({ context, session, newId, outcome, ask }: Props & { ask: Ask }): VNode {
  const { kasus, umum } = wordsIn(context.bahasa)
  const { serah: kata } = kasus
  const cara = ASKS[ask]
  const typed = outcome?.receipt === null && outcome.typed.cara_terima === cara ? outcome.typed : undefined
  return (
    <form method="post" action={addressOf(context.bahasa, '/kasus/lapor')} autocomplete="off">
      <input type="hidden" name="sesi" value={session} />
      <input type="hidden" name="id" value={newId()} />
      <input type="hidden" name="kolom" value="lainnya" />
      <input type="hidden" name="cara_terima" value={cara} />
      {cara === 'diambilkan' && (
        <Input
          id={COLLECTOR_FIELD}
          name="isi"
          label={{ children: kata.siapa }}
          value={typed?.isi}
          error={typed && { text: kata.galat, prefix: umum.galat }}
        />
      )}
      {ask === 'hentikan' && <p class="govuk-body">{kata.hentikanKata}</p>}
      <Button classes="tombol-kedua">{kata.tombol[ask]}</Button>
    </form>
  )
}
