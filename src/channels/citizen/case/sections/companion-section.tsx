import type { VNode } from 'preact'
import { addDays } from '../../../../platform/lib/date.ts'
import { Button } from '../../../../platform/web/components/button/button.tsx'
import { SummaryList } from '../../../../platform/web/components/summary-list/summary-list.tsx'
import { formatTanggalOf, formatTanggal } from '../../../../platform/lib/words/format.ts'
import { addressOf, type Bahasa, fill, wordsIn } from '../../../../platform/lib/words/words.ts'
import type { PageContext } from '../../../../platform/web/page.tsx'
import type { ConsentTerms } from '../../../../fieldwork/pendamping/pendamping.ts'
import type { OwnPendamping } from '../own-consent.ts'

const LONGEST = 100
const LONGEST_READER = 30

interface Props {
  context: PageContext
  pendamping: OwnPendamping | null
  isOwnToConsent: boolean
  /** The village may know the PIN, so it gives no consent. */
  isCard: boolean | undefined
  /** Ticket and PIN, encrypted. */
  session: string
}

/**
 * Shows who assists, with which consent, and the button to withdraw it. Collapsed like the acts of the page: somebody
 * who looks over the reader's shoulder, or at a saved copy, can't see whether there is a companion.
 */
export function PendampingSection({ context, pendamping, isOwnToConsent, isCard, session }: Props): VNode {
  const mayConsent = isOwnToConsent && !isCard
  const { milik, beri, cabut, perpanjang } = wordsIn(context.bahasa).pendamping
  const button = (path: string, text: string, name?: string): VNode => (
    <form method="post" action={addressOf(context.bahasa, path)}>
      <input type="hidden" name="sesi" value={session} />
      {name && <input type="hidden" name={name} value="ya" />}
      <Button classes="tombol-kedua">{text}</Button>
    </form>
  )
  return (
    <details class="tindakan">
      <summary>{milik.judul}</summary>
      {pendamping === null ? (
        <>
          <p class="govuk-body">{milik.tidakAda}</p>
          {mayConsent && button('/kasus/persetujuan', beri.judul)}
        </>
      ) : (
        <>
          <ConsentFacts context={context} pendamping={pendamping} />
          {mayConsent &&
            pendamping.cara === 'tiket' &&
            button('/kasus/persetujuan', perpanjang.judul, 'perpanjang')}
          <p class="govuk-body">{milik.kata}</p>
          {button('/kasus/pendamping', cabut.tombol)}
        </>
      )}
    </details>
  )
}

export function ConsentFacts({
  context: { bahasa },
  pendamping,
}: {
  context: PageContext
  pendamping: OwnPendamping
}): VNode {
  const { nama, lembaga, waktu, sampai, cara, readings } = pendamping
  const { pendamping: kata } = wordsIn(bahasa)
  const read = readings.map(
    (one) => `${one.nama.slice(0, LONGEST_READER)}, ${formatTanggal(bahasa, one.hari)}`,
  )
  return (
    <SummaryList
      rows={[
        {
          key: kata.terima.pendamping,
          value: fill(kata.oleh, { nama: nama.slice(0, LONGEST), lembaga: lembaga.slice(0, LONGEST) }),
        },
        { key: kata.milik.sejak, value: formatTanggalOf(bahasa, waktu) },
        { key: kata.kasus.sampai, value: formatTanggal(bahasa, addDays(sampai, -1)) },
        { key: kata.milik.untuk, value: listAllowed(bahasa, pendamping).join('. ') },
        { key: kata.kasus.cara, value: kata.setuju.caraKata[cara] },
        ...(pendamping.isUnproven ? [{ key: kata.kasus.nanti, value: kata.milik.perluPin }] : []),
        ...(read.length > 0 ? [{ key: kata.milik.dibaca, value: read.join('; ') }] : []),
      ]}
    />
  )
}

/** What a consent allows, in words. */
export function listAllowed(bahasa: Bahasa, { keperluan, isShared }: Omit<ConsentTerms, 'sampai'>): string[] {
  const { boleh } = wordsIn(bahasa).pendamping
  return [...keperluan.map((one) => boleh[one]), ...(isShared ? [boleh.lembaga] : [])]
}
