import { say } from '../../../platform/lib/language.ts'
import { formatAngka } from '../../../platform/lib/words/format.ts'
import { COLUMN_NAMES, headingOf } from '../columns.ts'
import { formatPenyerahan, formatSize, PENYERAHAN } from '../look-penyerahan.ts'
import type { Family, Letter, Penyerahan } from '../penyerahan-store.ts'
import type { LeavingRow } from '../read-rows.ts'
import { formatTanggal } from '../../../core/periode/calendar.ts'
import type { Section } from '../../../core/perkara/look.ts'
import { Sections } from '../../../core/perkara/sections.tsx'
import { BackToMonth } from '../../pengesahan/back-to-month.tsx'

interface PenyerahanProps {
  title: string
  /** This officer is the first of the two who record its delivery. */
  mayRecord: boolean
  /** The next families by name, for who may take the files. */
  names: readonly Section[]
  penyerahan: Penyerahan
  letters: readonly Letter[]
  /** Null: this officer may not take them. */
  files: readonly string[] | null
  families: readonly Family[]
}

/** A hand-over: its files, the way through it family by family, and the record of its delivery. */
export function PenyerahanPage(props: PenyerahanProps) {
  const { title, penyerahan, letters, files } = props
  const { penyerahan_id, jumlah, mutasi, tanggal, nomor } = penyerahan
  const summary: Section = {
    title: say('penyerahan.isi'),
    rows: [
      ...(jumlah > 0 || mutasi === 0 ? [[say('jumlah'), formatSize({ ...penyerahan, mutasi: 0 })]] : []),
      ...(mutasi > 0 ? [[say('penyerahan.mutasi'), formatAngka('id', mutasi)]] : []),
      ...letters.map(({ pengesahan_id, nomor_surat }) => [
        say('batch.surat'),
        { text: nomor_surat, href: `/petugas/pengesahan/${pengesahan_id}` },
      ]),
    ],
  }
  return (
    <>
      <BackToMonth kegiatan={penyerahan.kegiatan} />
      <div class="row">
        <h1>{title}</h1>
        {tanggal === null && props.mayRecord && (
          <a class="button" href={`${PENYERAHAN}/recordPenyerahan?penyerahan_id=${penyerahan_id}`}>
            {say('recordPenyerahan')}
          </a>
        )}
      </div>
      {tanggal === null ? (
        <p class="note warn">{say(jumlah + mutasi === 0 ? 'penyerahan.tanpa_isi' : 'penyerahan.belum')}</p>
      ) : (
        <p class="note good">
          {say('penyerahan.sudah', { hari: formatTanggal(tanggal), nomor: nomor ?? '' })}
        </p>
      )}
      <Sections sections={files ? [summary, ...takingOf(props, files), ...props.names] : [summary]} />
      <p class="dim">{say(files ? 'penyerahan.tanpa_janji' : 'penyerahan.bukan_anda')}</p>
    </>
  )
}

function takingOf({ penyerahan, families }: PenyerahanProps, files: readonly string[]): Section[] {
  const page = `${PENYERAHAN}/${penyerahan.penyerahan_id}`
  const first = families.find(({ diketik }) => !diketik) ?? families[0]
  if (!first) return []
  return [
    {
      title: say('penyerahan.berkas'),
      rows: files.map((nama) => [
        { text: nama, href: `${page}/berkas/${nama}` },
        say([`penyerahan.berkas.${nama}`, 'penyerahan.berkas.foto']),
      ]),
    },
    {
      title: say('penyerahan.ketik'),
      rows: [[say('penyerahan.diketik'), tellTicked(families)]],
      next: { text: say('penyerahan.mulai'), href: `${page}/keluarga/${first.nomor_keluarga}` },
    },
  ]
}

function tellTicked(families: readonly Family[]): string {
  const sudah = families.filter(({ diketik }) => diketik).length
  return say('penyerahan.dari', { sudah, semua: families.length })
}

/** One family of a hand-over, for a ministry's system that takes only typing. `at` is its place in `families`. */
export function FamilyPage(props: {
  title: string
  penyerahan: Penyerahan
  families: readonly Family[]
  at: number
  rows: readonly LeavingRow[]
  dtsen: readonly Section[]
}) {
  const { title, penyerahan, families, at, rows, dtsen } = props
  const page = `${PENYERAHAN}/${penyerahan.penyerahan_id}`
  const isTicked = families[at]?.diketik === true
  const linkTo = (family: Family | undefined, key: string, text: string) =>
    family && (
      <a href={`${page}/keluarga/${family.nomor_keluarga}`} aria-keyshortcuts={key}>
        {text}
      </a>
    )
  return (
    <>
      <div class="row">
        <a href={page}>{`‹ ${formatPenyerahan(penyerahan)}`}</a>
        <span class="last">
          {linkTo(families[at - 1], 'K', say('sebelumnya'))}{' '}
          {linkTo(families[at + 1], 'J', say('lewati_dulu'))}
        </span>
      </div>
      <div class="row">
        <h1>{title}</h1>
        {isTicked && <span class="tag good">{say('penyerahan.diketik')}</span>}
      </div>
      {rows.map((row) => (
        <Person row={row} />
      ))}
      {dtsen.length > 0 && (
        <details class="card">
          <summary>{say('dtsen.lembar')}</summary>
          <p class="dim">{say('dtsen.petunjuk')}</p>
          <Sections sections={dtsen} />
        </details>
      )}
      <form method="post" class="card">
        <input type="hidden" name="diketik" value={isTicked ? 'belum' : 'ya'} />
        <button class={isTicked ? 'plain' : 'send'}>
          {say(isTicked ? 'penyerahan.batal_centang' : 'penyerahan.centang')}
        </button>
        <p class="dim">{`${say('penyerahan.diketik')}: ${tellTicked(families)}. ${say('penyerahan.centang_saja')}`}</p>
      </form>
    </>
  )
}

/** One click selects a whole value, so it is easy to copy without the script too. */
function Person({ row: { cells, photos } }: { row: LeavingRow }) {
  return (
    <section class="card">
      <h2>{cells.nama_lengkap}</h2>
      <table class="copy">
        <tbody>
          {COLUMN_NAMES.filter((name) => name !== 'foto' && cells[name]).map((name) => (
            <tr>
              <th scope="row">{headingOf(name)}</th>
              <td>
                <span>{cells[name]}</span>{' '}
                <button
                  type="button"
                  class="plain"
                  data-salin={say('penyerahan.tersalin')}
                  aria-label={`${say('penyerahan.salin')} ${headingOf(name)}`}
                  hidden
                >
                  {say('penyerahan.salin')}
                </button>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {photos.map(({ foto_id, nama }) => (
        <p>
          <a href={`/petugas/foto/${foto_id}`} download={nama}>
            {say('penyerahan.foto', { nama })}
          </a>
        </p>
      ))}
    </section>
  )
}
