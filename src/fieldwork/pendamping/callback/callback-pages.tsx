import { DAY_MS } from '../../../platform/lib/duration.ts'
import { Button } from '../../../platform/web/components/button/button.tsx'
import { ErrorSummary } from '../../../platform/web/components/error-summary/error-summary.tsx'
import { InsetText } from '../../../platform/web/components/inset-text/inset-text.tsx'
import { Radios } from '../../../platform/web/components/radios/radios.tsx'
import { SummaryList } from '../../../platform/web/components/summary-list/summary-list.tsx'
import { Table } from '../../../platform/web/components/table/table.tsx'
import { WarningText } from '../../../platform/web/components/warning-text/warning-text.tsx'
import { formatTanggalOf } from '../../../platform/lib/words/format.ts'
import { Page, type PageContext } from '../../../platform/web/page.tsx'
import { WAY_WORDS, RESULT_WORDS, CAUSE_WORDS } from './callback-words.ts'
import { takesNoCalls } from '../../../core/penduduk/akomodasi/akomodasi.ts'
import { CALL_RESULTS, type OpenedCall, type ReadableCall, waysOf } from './callback-store.ts'

export const PANGGILAN = '/petugas/panggilan'

interface Props {
  context: PageContext
  now: Date
  namaDesa: (kode: string) => string
}

/** People to call back or visit. The list has no names, so that nobody's personal data is opened just by reading it. */
export function PanggilanDaftarPage(
  props: Props & { menunggu: readonly ReadableCall[]; contradicted: readonly ReadableCall[] },
) {
  const { context, menunggu, contradicted } = props
  return (
    <Page context={context} judul="Panggilan balik" kembali="/petugas">
      <h1 class="govuk-heading-l">Panggilan balik</h1>
      <p class="govuk-body">
        Warga ini mengusulkan lewat pendamping. Tanyakan langsung kepada mereka apakah benar begitu. Tidak ada
        usulan yang berhenti karenanya.
      </p>
      <WarningText prefix="Penting">
        Jangan beri tahu pendamping siapa yang dipilih, dan jangan sebut kepada siapa pun bahwa seseorang
        didampingi.
      </WarningText>
      <PanggilanTable {...props} judul="Menunggu panggilan" list={menunggu} />
      {contradicted.length > 0 && (
        <PanggilanTable {...props} judul="Tidak sesuai, perlu tindak lanjut" list={contradicted} />
      )}
    </Page>
  )
}

function PanggilanTable({
  judul,
  list,
  now,
  namaDesa,
}: Props & { judul: string; list: readonly ReadableCall[] }) {
  const days = ({ created_at }: ReadableCall) => Math.floor((now.getTime() - created_at.getTime()) / DAY_MS)
  return (
    <>
      <h2 class="govuk-heading-m">{`${judul} (${list.length})`}</h2>
      {list.length === 0 ? (
        <p class="govuk-body">Tidak ada di sini.</p>
      ) : (
        <section class="geser" tabIndex={0} aria-label={`${judul}, bisa digeser`}>
          <Table
            caption="Yang paling lama menunggu di atas"
            head={[
              { text: 'Tiket' },
              { text: 'Menunggu (hari)', format: 'numeric' },
              { text: 'Keadaan' },
              { text: 'Sebab' },
              { text: 'Desa' },
            ]}
            firstCellIsHeader
            rows={list.map((row) => [
              {
                text: <a class="govuk-link" href={`${PANGGILAN}/${row.perkara_id}`}>{`Buka ${row.tiket}`}</a>,
              },
              { text: String(days(row)), format: 'numeric' as const },
              { text: sayState(row) },
              { text: row.sebab.map((one) => CAUSE_WORDS[one] ?? one).join('; ') },
              { text: namaDesa(row.kode_desa) },
            ])}
          />
        </section>
      )}
    </>
  )
}

/** A voice call to somebody who takes none is no attempt. */
function sayState({ hasil, hasil_telepon, cara, waktu, akomodasi }: ReadableCall): string {
  if (hasil_telepon && hasil === 'tidak_terhubung')
    return `Jawaban lewat telepon (${RESULT_WORDS[hasil_telepon].text}) mungkin dari orang lain. Tanyakan kepadanya sendiri; jangan telepon`
  const isUntried = hasil === null || (hasil === 'tidak_terhubung' && cara === 'telepon')
  if (isUntried && takesNoCalls(akomodasi)) return 'Belum dihubungi; jangan telepon'
  if (hasil === null || waktu === null) return 'Belum dipanggil'
  return `${RESULT_WORDS[hasil].text}, ${formatTanggalOf('id', waktu)}`
}

/** Whom to contact, and how. */
export interface Klien {
  nama_lengkap: string
  telepon: string | null
  alamat: string | null
  instructions: readonly string[]
}

export interface PanggilanIsian {
  cara: string
  hasil: string
}

/** One call-back: whom to contact, what to ask, and the form for the answer. */
export function PanggilanPage(
  props: Props & {
    panggilan: OpenedCall
    klien: Klien
    isian?: PanggilanIsian | undefined
    hasError?: boolean
  },
) {
  const { context, panggilan, klien, namaDesa, hasError = false } = props
  const { hasil } = panggilan
  const isDone = hasil !== null && hasil !== 'tidak_terhubung'
  return (
    <Page context={context} judul={`Panggilan ${panggilan.tiket}`} kembali={PANGGILAN} hasError={hasError}>
      {hasError && <ErrorSummary title="Ada yang perlu dipilih" list={errorsOf(props.isian)} />}
      <h1 class="govuk-heading-l">{`Panggilan ${panggilan.tiket}`}</h1>
      <p class="govuk-body">Yang Anda buka di sini dicatat, dan orangnya boleh tahu.</p>
      {klien.instructions.length > 0 && <Instructions list={klien.instructions} />}
      <SummaryList
        rows={[
          { key: 'Nama', value: klien.nama_lengkap },
          { key: 'Telepon', value: klien.telepon ?? 'tidak ada; berkunjung' },
          { key: 'Alamat', value: klien.alamat ?? 'tidak disebut' },
          { key: 'Desa', value: namaDesa(panggilan.kode_desa) },
          { key: 'Mengapa dipilih', value: panggilan.sebab.map((one) => CAUSE_WORDS[one] ?? one).join('; ') },
          { key: 'Keadaan', value: sayState(panggilan) },
          { key: 'Persetujuan', value: panggilan.isDicabut ? 'sudah dicabut' : 'belum dicabut' },
        ]}
      />
      {hasil !== null && <InsetText>{RESULT_WORDS[hasil].lanjut}</InsetText>}
      {!isDone && <ResultForm {...props} />}
      {hasil === 'tidak_sesuai' && !panggilan.isDicabut && <RevokeForm perkara_id={panggilan.perkara_id} />}
    </Page>
  )
}

function Instructions({ list }: { list: readonly string[] }) {
  return (
    <InsetText>
      <h2 class="govuk-heading-s">Sebelum menghubunginya</h2>
      <ul class="govuk-list govuk-list--bullet">
        {list.map((text) => (
          <li>{text}</li>
        ))}
        <li>Orang dari lembaga yang mengusulkannya tidak boleh menerjemahkan atau menjawab untuknya.</li>
      </ul>
    </InsetText>
  )
}

const CHOOSE = { cara: 'Pilih bagaimana Anda menghubunginya', hasil: 'Pilih apa yang ia katakan' } as const

function errorsOf(isian: PanggilanIsian | undefined) {
  return (['cara', 'hasil'] as const)
    .filter((field) => !isian?.[field])
    .map((field) => ({ text: CHOOSE[field], href: `#${field}` }))
}

function ResultForm({
  panggilan,
  isian,
  hasError,
}: {
  panggilan: OpenedCall
  isian?: PanggilanIsian | undefined
  hasError?: boolean
}) {
  const error = (field: 'cara' | 'hasil') =>
    hasError && !isian?.[field] ? { error: { text: CHOOSE[field], prefix: 'Kesalahan' } } : {}
  const legend = (text: string) => ({ legend: { text, classes: 'govuk-fieldset__legend--m' } })
  return (
    <>
      <h2 class="govuk-heading-m">Yang perlu ditanyakan</h2>
      <ul class="govuk-list govuk-list--bullet">
        <li>Apakah ada yang membantu Anda mengusulkan? Siapa, dan dari lembaga mana?</li>
        <li>Apakah Anda setuju, dan masih setuju?</li>
        <li>Apakah Anda memegang tiket dan PIN sendiri? (Jangan minta disebutkan.)</li>
        <li>Apakah Anda diminta membayar sesuatu?</li>
      </ul>
      <form method="post" action={`${PANGGILAN}/${panggilan.perkara_id}`} novalidate autocomplete="off">
        <Radios
          name="cara"
          fieldset={legend('Bagaimana Anda menghubunginya')}
          items={waysOf(panggilan).map((value) => ({
            value,
            text: WAY_WORDS[value],
            isChecked: isian?.cara === value,
          }))}
          {...error('cara')}
        />
        <Radios
          name="hasil"
          fieldset={legend('Apa yang ia katakan')}
          items={CALL_RESULTS.map((value) => ({
            value,
            text: RESULT_WORDS[value].text,
            hint: { text: RESULT_WORDS[value].hint },
            isChecked: isian?.hasil === value,
          }))}
          {...error('hasil')}
        />
        <Button>Simpan hasil</Button>
      </form>
    </>
  )
}

function RevokeForm({ perkara_id }: { perkara_id: string }) {
  return (
    <>
      <h2 class="govuk-heading-m">Ia mau mencabut persetujuannya?</h2>
      <p class="govuk-body">
        Pendampingnya tidak lagi melihat usulan ini, dan PIN diganti. Serahkan PIN baru langsung kepada
        orangnya.
      </p>
      <form method="post" action={`${PANGGILAN}/${perkara_id}/cabut`}>
        <Button classes="govuk-button--secondary">Cabut persetujuan</Button>
      </form>
    </>
  )
}

/** The new PIN, shown once, to give to the client. */
export function CallRevokedPage({
  context,
  tanda,
}: {
  context: PageContext
  tanda: { tiket: string; pin: string }
}) {
  return (
    <Page context={context} judul="Persetujuan dicabut" kembali={PANGGILAN}>
      <h1 class="govuk-heading-l">Persetujuan dicabut</h1>
      <WarningText prefix="Penting">
        PIN hanya tampak sekali ini. Serahkan langsung, jangan lewat pesan.
      </WarningText>
      <SummaryList
        rows={[
          { key: 'Tiket', value: <strong class="kode">{tanda.tiket}</strong> },
          { key: 'PIN', value: <strong class="kode">{tanda.pin}</strong> },
        ]}
      />
    </Page>
  )
}
