import type { ComponentChildren, VNode } from 'preact'
import { Button } from '../../../../platform/web/components/button/button.tsx'
import { ErrorSummary } from '../../../../platform/web/components/error-summary/error-summary.tsx'
import { Input } from '../../../../platform/web/components/input/input.tsx'
import {
  BannerHeading,
  NotificationBanner,
} from '../../../../platform/web/components/notification-banner/notification-banner.tsx'
import { Icon } from '../../../../platform/web/icon.tsx'
import type { PageContext } from '../../../../platform/web/page.tsx'
import { formatTanggalOf } from '../../../../platform/lib/words/format.ts'
import { addressOf, type Bahasa, fill, textOf, wordsIn } from '../../../../platform/lib/words/words.ts'
import { pageOf, wordsOfStatus } from '../../../../core/perkara/citizen/citizen-texts.ts'
import { sayProgram } from '../../../../core/aturan/program-name.ts'
import { audienceOf } from '../../../../core/perkara/citizen/audience.ts'
import { isFromButton } from '../../../../records/perubahan/from-button.ts'
import type { TypedReport } from '../report-matter.ts'
import type { OwnCase } from '../own-case.ts'
import type { KeyedCase } from '../../../../administration/akses/ticket/under-key.ts'
import { isOnlyListed } from '../summary.ts'

/** What came of a secret number. `laporan`: it was chosen for this report; otherwise it was typed to open some. */
export interface SecretOutcome {
  isDone: boolean
  laporan?: string
  typed?: TypedReport | undefined
}

interface Shared {
  context: PageContext
  session: string
}

interface Props extends Shared {
  own: OwnCase
  newId(): string
  outcome: SecretOutcome | undefined
}

/** The other cases that this key opens. */
export function KeySection(props: Omit<Props, 'outcome'>): VNode | null {
  const { context, own } = props
  const { kunci } = wordsIn(context.bahasa).jalan
  const { keyed = [] } = own
  if (own.isUnderKey || keyed.length === 0) return null
  return (
    <section id="kunci" class="kartu">
      <h2 class="govuk-heading-m">{kunci.judul}</h2>
      <KeyForm {...props}>
        {keyed.map((one, n) => (
          <>
            <p class="govuk-body" id={`kunci-${n}`}>
              {nameCase(context.bahasa, one, own)}: <strong>{nameStatus(context.bahasa, one, own)}</strong>
            </p>
            <button
              type="submit"
              class="govuk-button tombol-kedua"
              name="urusan"
              value={one.holder.perkara_id}
              aria-describedby={`kunci-${n}`}
            >
              {kunci.buka}
            </button>
          </>
        ))}
      </KeyForm>
    </section>
  )
}

/** The way to a key that the village does not know. */
export function OwnKeyForm({ context, session, own, newId }: Omit<Props, 'outcome'>): VNode | null {
  const { kunci } = wordsIn(context.bahasa).jalan
  if (own.isUnderKey || !own.mayReport || !own.access?.isCard) return null
  return (
    <details class="tindakan">
      <summary>
        <Icon name="lock" />
        {kunci.penuh}
      </summary>
      <form method="post" action={addressOf(context.bahasa, '/kasus/lapor')}>
        <p class="govuk-body">{kunci.penuhKata}</p>
        <input type="hidden" name="sesi" value={session} />
        <input type="hidden" name="id" value={newId()} />
        <input type="hidden" name="kolom" value="lainnya" />
        <input type="hidden" name="isi" value={kunci.penuhIsi} />
        <Button classes="tombol-kedua">{kunci.penuhTombol}</Button>
      </form>
    </details>
  )
}

/** Opens the reports behind a secret number. Every key has this form, so that it betrays no report. */
export function SecretReports(props: Shared & { isWrong: boolean }): VNode {
  const { context, isWrong } = props
  const { kunci } = wordsIn(context.bahasa).jalan
  return (
    <details class="tindakan" open={isWrong}>
      <summary>{kunci.jawaban}</summary>
      <KeyForm {...props}>
        <SecretInput context={context} id="rahasia" error={isWrong && kunci.tidakCocok} />
        <Button classes="tombol-kedua">{kunci.buka}</Button>
      </KeyForm>
    </details>
  )
}

/** As on the case's own page: "approved" beside a programme would be read as aid. */
function nameStatus(bahasa: Bahasa, one: KeyedCase, own: OwnCase): string {
  return isOnlyListed({ ...own, status: one.status, usulan: one })
    ? wordsIn(bahasa).kasus.terdaftarSaja.ditetapkan.nama
    : wordsOfStatus(bahasa, one).nama
}

function nameCase(
  bahasa: Bahasa,
  { holder, isReport, created_at, jenis, program, tahun }: KeyedCase,
  { access, usulan, keyed = [] }: OwnCase,
): string {
  const { kunci } = wordsIn(bahasa).jalan
  if (isReport && !audienceOf(jenis, holder).shows.includes('referral'))
    return fill(kunci.laporan, { tanggal: formatTanggalOf(bahasa, created_at) })
  const member = tahun === null ? kunci.anggotaLain : fill(kunci.anggota, { tahun })
  const which =
    isReport || access?.reach === 'person'
      ? `${textOf(bahasa, pageOf(jenis).title)}, ${formatTanggalOf(bahasa, created_at)}`
      : member
  if (program === null) return which
  // a file proposes each member for the same programme
  const isRepeated = [usulan, ...keyed].filter((one) => one?.program === program).length > 1
  return isRepeated ? `${sayProgram(bahasa, program)}. ${which}` : sayProgram(bahasa, program)
}

/** Above the page: the way back from a case under the key, and what came of a secret number. */
export function KeyBanner(props: Props): VNode {
  const { context, own, outcome } = props
  const { jalan, kasus, umum } = wordsIn(context.bahasa)
  const { kunci } = jalan
  const fault = outcome?.laporan
    ? { text: kunci.galat, href: '#rahasia-baru' }
    : { text: kunci.tidakCocok, href: '#rahasia' }
  return (
    <>
      {outcome?.isDone === false && <ErrorSummary title={umum.galatJudul} list={[fault]} />}
      {outcome?.laporan && !outcome.isDone && (
        <SecretForm {...props} laporan={outcome.laporan} typed={outcome.typed} isWrong />
      )}
      {outcome?.isDone && (
        <NotificationBanner title={kasus.tindakan.selesai} titleLevel={2} isSuccess role="alert">
          <BannerHeading>{kunci.tersimpan}</BannerHeading>
        </NotificationBanner>
      )}
      {own.isUnderKey && (
        <KeyForm {...props}>
          <Button classes="tombol-kedua">{kunci.kembali}</Button>
        </KeyForm>
      )}
    </>
  )
}

/** Asks the sender of a report for a number that the others who hold the key don't know. */
export function SecretForm(
  props: Shared & { laporan: string; typed?: TypedReport | undefined; isWrong?: boolean },
): VNode {
  const { context, laporan, typed, isWrong = false } = props
  const { id, kolom, program, isi = '' } = typed ?? {}
  const { kunci } = wordsIn(context.bahasa).jalan
  return (
    <KeyForm {...props}>
      <p class="govuk-body">{kunci.pilih}</p>
      <input type="hidden" name="laporan" value={laporan} />
      {program &&
        isFromButton({ program, benar: isi }) &&
        Object.entries({ id, kolom, program, isi }).map(([name, value]) => (
          <input type="hidden" name={name} value={value} />
        ))}
      <SecretInput context={context} id="rahasia-baru" error={isWrong && kunci.galat} />
      <Button>{kunci.simpan}</Button>
    </KeyForm>
  )
}

export function KeyForm({ context, session, children }: Shared & { children: ComponentChildren }): VNode {
  return (
    <form method="post" action={addressOf(context.bahasa, '/kasus/urusan')} autocomplete="off">
      <input type="hidden" name="sesi" value={session} />
      {children}
    </form>
  )
}

function SecretInput({
  context,
  id,
  error,
}: {
  context: PageContext
  id: string
  error: string | false
}): VNode {
  const { jalan, umum } = wordsIn(context.bahasa)
  return (
    <Input
      id={id}
      name="rahasia"
      label={{ children: jalan.kunci.rahasia }}
      inputmode="numeric"
      error={error ? { text: error, prefix: umum.galat } : undefined}
    />
  )
}
