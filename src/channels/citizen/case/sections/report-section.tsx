import { tellDesil } from '../../../../core/penduduk/desil.ts'
import { KRITERIA_262 } from '../../../../core/penduduk/keluarga/keluarga.ts'
import { type FamilyRank, tellSource } from '../../../../records/individu/public.ts'
import { Button } from '../../../../platform/web/components/button/button.tsx'
import { Checkboxes } from '../../../../platform/web/components/checkboxes/checkboxes.tsx'
import { ErrorSummary } from '../../../../platform/web/components/error-summary/error-summary.tsx'
import {
  BannerHeading,
  NotificationBanner,
} from '../../../../platform/web/components/notification-banner/notification-banner.tsx'
import { Radios } from '../../../../platform/web/components/radios/radios.tsx'
import { SummaryList } from '../../../../platform/web/components/summary-list/summary-list.tsx'
import { Textarea } from '../../../../platform/web/components/textarea/textarea.tsx'
import type { PageContext } from '../../../../platform/web/page.tsx'
import { LinkList } from '../../../../platform/web/link-list.tsx'
import { Deadline } from '../../../../platform/web/deadline.tsx'
import { formatTanggal } from '../../../../platform/lib/words/format.ts'
import { addressOf, type Bahasa, fill, wordsIn } from '../../../../platform/lib/words/words.ts'
import { tellAnswer } from '../../../../fieldwork/kiriman/instrumen/check-answers.ts'
import { INSTRUMEN } from '../../../../fieldwork/kiriman/instrumen/instrumen.ts'
import { Fold } from './fold.tsx'
import { SecretForm, type SecretOutcome, SecretReports } from './key-section.tsx'
import type { OwnCase } from '../own-case.ts'
import { REPORTS, type SentReport, type TypedReport } from '../report-matter.ts'

/** A report that was sent, or null with what was typed. */
export interface ReportOutcome {
  receipt: SentReport | null
  typed: TypedReport
}

interface Props {
  context: PageContext
  own: OwnCase
  session: string
  newId(): string
  outcome: ReportOutcome | undefined
}

/** The form that reports missing money, a misused NIK or a wrong flag. */
export const REPORT = '#lapor-kolom'

/** The id of the field that names a collector. */
export const COLLECTOR_FIELD = 'serah-siapa'

/** The form for a correction. */
export const CORRECT = '/usul?untuk=diri&minta=perubahan'

/** The forms that say what else is wrong. */
export function ReportSection(props: Props & { secret: SecretOutcome | undefined }) {
  const { context, own, outcome, secret } = props
  if (!own.mayReport) return null
  const { kasus, usul, depan, umum } = wordsIn(context.bahasa)
  const typed =
    outcome?.receipt === null && anchorOfStory(outcome.typed) === 'lapor-isi' ? outcome.typed : undefined
  const { pilihan } = usul.pertanyaan.keliru
  const isSecretWrong = secret?.isDone === false && !secret.laporan
  return (
    <Fold title={depan.keliru.judul} icon="wrong" isOpen={typed !== undefined || isSecretWrong}>
      <section>
        <details class="tindakan" open={typed !== undefined}>
          <summary>{kasus.lapor.buka}</summary>
          <form class="tindakan__isi" method="post" action={addressOf(context.bahasa, '/kasus/lapor')}>
            <Hidden {...props} />
            <Radios
              name="kolom"
              idPrefix="lapor-kolom"
              fieldset={{ legend: { text: kasus.lapor.apa } }}
              error={typed && !typed.kolom ? { text: usul.galat.pilih, prefix: umum.galat } : undefined}
              items={REPORTS.map((value) => ({
                value,
                text: pilihan[value].teks,
                isChecked: value === typed?.kolom,
              }))}
            />
            <Story context={context} id="lapor-isi" typed={typed} />
            <Button classes="tombol-kedua">{usul.koreksi.kirim}</Button>
          </form>
        </details>
        {!own.isUnderKey && <SecretReports {...props} isWrong={isSecretWrong} />}
        <LinkList
          context={context}
          links={[
            [CORRECT, depan.keliru.data],
            [`${CORRECT}&keliru=pindah`, pilihan.pindah.teks],
            ['/aduan', umum.aduanKaki],
          ]}
        />
      </section>
    </Fold>
  )
}

/** "This is wrong" under one programme. */
export function AidReportForm(props: Omit<Props, 'own'> & Required<Pick<TypedReport, 'program' | 'kolom'>>) {
  const { context, outcome, program, kolom } = props
  const { saya, usul } = wordsIn(context.bahasa)
  const typed = outcome?.receipt === null && outcome.typed.program === program ? outcome.typed : undefined
  return (
    <details class="tindakan" open={typed !== undefined}>
      <summary>{saya.keliru}</summary>
      <form method="post" action={addressOf(context.bahasa, '/kasus/lapor')}>
        <p class="govuk-body">{saya.keliruKata}</p>
        <Hidden {...props} />
        <input type="hidden" name="kolom" value={kolom} />
        <input type="hidden" name="program" value={program} />
        <Story context={context} id={anchorOfStory({ program, kolom })} typed={typed} />
        <Button classes="tombol-kedua">{usul.koreksi.kirim}</Button>
      </form>
    </details>
  )
}

function anchorOfStory({ program, kolom, cara_terima }: Omit<TypedReport, 'id' | 'isi'>): string {
  if (cara_terima) return COLLECTOR_FIELD
  if (program !== undefined) return `keliru-${program}`
  return kolom === 'desil' ? 'desil-isi' : 'lapor-isi'
}

/** The family's rank, with the facts that this register holds. */
export function RankSection(props: Props & { peringkat: FamilyRank }) {
  const { context, own, outcome, peringkat } = props
  const { bahasa } = context
  const { rank, hunian } = peringkat
  const { kasus, usul } = wordsIn(bahasa)
  const { desil: kata } = kasus
  const { keadaan } = usul.pertanyaan
  const typed = outcome?.receipt === null && outcome.typed.kolom === 'desil' ? outcome.typed : undefined
  const ticked = typed ? [typed.keadaan ?? []].flat() : KRITERIA_262.filter((kode) => hunian?.[kode])
  const source = (sumber: string, hari: string) => ({
    sumber: tellSource(sumber),
    tanggal: formatTanggal(bahasa, hari),
  })
  const told = rank?.desil
    ? fill(kasus.bantuan.peringkat, { desil: tellDesil(rank), ...source(rank.sumber, rank.tanggal) })
    : kata.belum
  return (
    <section id="desil">
      <h2 class="govuk-heading-m">{kata.judul}</h2>
      <p class="govuk-body">
        {peringkat.counted ? `${told} ${kata.menunggu}` : told} {kata.kata}
      </p>
      {own.rankDue && (
        <>
          <p class="govuk-body">
            {own.luar?.includes('kementerian') ? kata.olehDinas : kata.olehKementerian}
          </p>
          <Deadline bahasa={bahasa} of={own.rankDue} late={wordsIn(bahasa).pelayanan.terlambat} />
        </>
      )}
      <p class="govuk-body">
        {hunian ? fill(kata.sumber, source(hunian.sumber, hunian.tanggal_sumber)) : kata.kosong}
      </p>
      {hunian && <SummaryList rows={tellHome(bahasa, hunian)} />}
      <details class="tindakan" open={typed !== undefined}>
        <summary>{usul.pertanyaan.keliru.pilihan.desil.teks}</summary>
        <form class="tindakan__isi" method="post" action={addressOf(bahasa, '/kasus/lapor')}>
          <Hidden {...props} />
          <input type="hidden" name="kolom" value="desil" />
          <Checkboxes
            name="keadaan"
            idPrefix="desil-keadaan"
            fieldset={{ legend: { text: usul.diri.judul.keadaan } }}
            items={KRITERIA_262.map((value) => ({
              value,
              text: keadaan.pilihan[value].teks,
              isChecked: ticked.includes(value),
            }))}
          />
          <Story context={context} id="desil-isi" typed={typed} />
          <Button classes="tombol-kedua">{kata.tombol}</Button>
        </form>
      </details>
    </section>
  )
}

/** The criteria in the reader's language; the house and its goods in the words of the visit's questions. */
function tellHome(bahasa: Bahasa, hunian: NonNullable<FamilyRank['hunian']>) {
  const { kasus, usul } = wordsIn(bahasa)
  const answers = [
    [kasus.desil.ya, true],
    [kasus.desil.tidak, false],
    [kasus.desil.tanya, null],
  ] as const
  const criteria = answers.map(([key, answer]) => {
    const met = KRITERIA_262.filter((kode) => hunian[kode] === answer)
    const said = met.map((kode) =>
      answer === false ? kasus.desil.sebaliknya[kode] : usul.pertanyaan.keadaan.pilihan[kode].teks,
    )
    return { key, value: said.join('; ') }
  })
  const known = new Map(Object.entries(hunian))
  const house = INSTRUMEN.blok
    .filter(({ nama }) => nama === 'rumah' || nama === 'aset')
    .flatMap(({ soal }) => soal)
    .flatMap((soal) => {
      const nilai = known.get(soal.nama) ?? null
      return nilai === null ? [] : [`${soal.teks}: ${tellAnswer(soal, nilai)}`]
    })
  return [
    ...criteria.filter(({ value }) => value !== ''),
    ...(house.length > 0
      ? [{ key: kasus.desil.rumah, value: <span lang="id">{house.join('; ')}</span> }]
      : []),
  ]
}

function Hidden({ session, newId }: Pick<Props, 'session' | 'newId'>) {
  return (
    <>
      <input type="hidden" name="sesi" value={session} />
      <input type="hidden" name="id" value={newId()} />
    </>
  )
}

function Story({ context, id, typed }: { context: PageContext; id: string; typed: TypedReport | undefined }) {
  const { kasus, usul, umum } = wordsIn(context.bahasa)
  return (
    <Textarea
      id={id}
      name="isi"
      label={{ children: usul.pertanyaan.kisah.judul }}
      hint={id === 'lapor-isi' ? { text: usul.pertanyaan.kisah.petunjuk } : undefined}
      value={typed?.isi}
      error={typed?.kolom && { text: kasus.lapor.galat, prefix: umum.galat }}
    />
  )
}

/** Where the answer will be, or a link to the field to correct. */
export function ReportBanner({
  context,
  session,
  outcome,
}: Pick<Props, 'context' | 'session'> & { outcome: ReportOutcome }) {
  const { jalan, kasus, usul, umum } = wordsIn(context.bahasa)
  const { receipt, typed } = outcome
  if (receipt === null) {
    const story = {
      text: (typed.cara_terima ? kasus.serah : kasus.lapor).galat,
      href: `#${anchorOfStory(typed)}`,
    }
    return (
      <ErrorSummary
        title={umum.galatJudul}
        list={[typed.kolom ? story : { text: usul.galat.pilih, href: REPORT }]}
      />
    )
  }
  return (
    <NotificationBanner title={kasus.tindakan.selesai} titleLevel={2} isSuccess role="alert">
      <BannerHeading>{usul.koreksi.terimaJudul}</BannerHeading>
      <p class="govuk-body">
        {typed.cara_terima ? kasus.serah.selesai : kasus.lapor.selesai}{' '}
        {!receipt.needsSecret && jalan.kunci.diSini}
      </p>
      {receipt.needsSecret && (
        <SecretForm context={context} session={session} laporan={receipt.perkara_id} typed={typed} />
      )}
    </NotificationBanner>
  )
}
