import { csvLine } from '../../../platform/lib/formats/csv/csv-write.ts'
import { markTable } from '../../../platform/lib/formats/demo-mark.ts'
import type { ZipEntry } from '../../../platform/lib/formats/spreadsheet/zip-write.ts'
import { findText, wordsIn } from '../../../platform/lib/words/words.ts'
import { findIndikator } from '../../../measures/indikator/indikator.ts'
import { describeAll, HEADER, linesOf, withUnknown } from '../../../measures/indikator/indikator-files.ts'
import { sayLabel } from '../../../measures/indikator/indikator-words.ts'
import type { Study } from './blocks.ts'
import { listTrends } from './draw-charts.ts'
import { titleOf } from './print-kajian.ts'
import { sayFindings, TOPICS } from './say-findings.ts'

type Row = Readonly<Record<string, string | number | null | undefined>>

/** One table of the package. */
interface Resource {
  name: string
  title: string
  columns: readonly string[]
  rows: readonly Row[]
}

/** The columns that hold numbers; all others hold text. */
const NUMBERS = ['nomor', 'bagian', 'dari', 'persen', 'bawah', 'atas', 'jumlah', 'n', 'respons_persen']

/** The report with its tables as CSV, described by datapackage.json (Frictionless Data Package). The tables are in Indonesian. */
export function packKajian(study: Study, pdf: Buffer): ZipEntry[] {
  const resources = [
    tellIndicators,
    tellSurveys,
    tellCounts,
    tellEvents,
    tellFindings,
    tellCompared,
    tellGroups,
  ].map((tell) => markTable(tell(study)))
  const { caraUmum, caraPersen, kajian } = wordsIn('id').angka
  const described = {
    name: `setara-kajian-${study.triwulan.toLowerCase()}-${study.kode || 'indonesia'}`,
    title: titleOf(study),
    description: [caraUmum[0], caraPersen[0], sayLabel('id', 'tidak_ditanya'), ...kajian.batas].join(' '),
    created: `${study.tanggal}T00:00:00+07:00`,
    licenses: [{ name: 'CC-BY-4.0' }],
    indikator: describeAll(),
    resources: [
      { name: 'kajian', path: 'kajian.pdf', mediatype: 'application/pdf' },
      ...resources.map(describe),
    ],
  }
  return [
    { name: 'kajian.pdf', pieces: [pdf] },
    { name: 'datapackage.json', pieces: [JSON.stringify(described, null, 2)] },
    ...resources.map(({ name, columns, rows }) => ({
      name: `${name}.csv`,
      pieces: [csvLine(columns), ...rows.map((row) => csvLine(columns.map((one) => String(row[one] ?? ''))))],
    })),
  ]
}

function describe({ name, title, columns }: Resource): object {
  const fields = columns.map((one) => ({ name: one, type: NUMBERS.includes(one) ? 'number' : 'string' }))
  return { name, title, path: `${name}.csv`, mediatype: 'text/csv', encoding: 'utf-8', schema: { fields } }
}

/** The quarter's months, its figures by group, and the funnels that the report shows. */
function tellIndicators({ all, funnels, months, triwulan, names }: Study): Resource {
  const own = withUnknown(all).filter(({ kode, periode }) => {
    const { kala } = findIndikator(kode) ?? {}
    if (kala === 'triwulan') return funnels.some((funnel) => funnel.periode === periode)
    return kala === 'bulan' && (months.has(periode) || periode === triwulan)
  })
  const rows = linesOf(own, { place: (kode) => names.counted(kode) })
  return { name: 'indikator', title: wordsIn('id').angka.t.semua, columns: HEADER, rows }
}

function tellSurveys({ surveys }: Study): Resource {
  const about = ['kode_kabkota', 'program', 'periode', 'ukuran', 'pelaksana', 'definisi', 'respons_persen']
  const rows = surveys.map(
    ({ kode_kabkota, program, periode, ukuran, pelaksana, definisi, respons_persen, angka }) => ({
      kode_kabkota,
      program,
      periode,
      ukuran,
      pelaksana,
      definisi,
      respons_persen,
      ...(angka ?? { mutu: 'tidak_andal' }),
    }),
  )
  const columns = [...about, 'persen', 'bawah', 'atas', 'n', 'mutu']
  return { name: 'survei', title: wordsIn('id').angka.kajian.keliru, columns, rows }
}

const PROPOSALS = /^(masuk|menyusul|ditetapkan|ditarik|tidak)(\.|$)/

/** Proposals by month: those that came in, followed outreach, were approved, or were refused for a reason. */
function tellCounts({ months, kode }: Study): Resource {
  const rows = [...months].flatMap(([periode, figures]) =>
    Object.entries(figures)
      .filter(([angka, jumlah]) => PROPOSALS.test(angka) && jumlah)
      .map(([angka, jumlah]) => {
        const [hal, alasan] = angka.split('.')
        const nama_angka = findText('id', alasan ? `angka.alasan.${alasan}` : `angka.cara.${hal}.nama`)
        return { periode, kode_wilayah: kode, angka, nama_angka, jumlah }
      }),
  )
  const columns = ['periode', 'kode_wilayah', 'angka', 'nama_angka', 'jumlah']
  return { name: 'usulan', title: wordsIn('id').angka.lainJudul, columns, rows }
}

function tellEvents({ events }: Study): Resource {
  const title = wordsIn('id').angka.kajian.jangkau
  return { name: 'penjangkauan', title, columns: ['cara', 'untuk', 'jumlah'], rows: events }
}

function tellFindings(study: Study): Resource {
  const found = sayFindings(study)
  const rows = TOPICS.flatMap((topik) =>
    found[topik].map(({ lead, text }) => ({ topik, hal: lead, temuan: text })),
  )
  return {
    name: 'temuan',
    title: wordsIn('id').angka.kajian.temuan.judul,
    columns: ['topik', 'hal', 'temuan'],
    rows,
  }
}

/** What the findings and charts compare with: earlier months, and other regencies. */
function tellCompared(study: Study): Resource {
  const { months, regencies, provinces, kode, names } = study
  const earlier = listTrends(study)
    .flat()
    .filter(({ periode }) => !months.has(periode))
  const others = [...provinces, ...regencies].filter(({ kode_wilayah }) => kode_wilayah !== kode)
  const rows = linesOf([...earlier, ...others], {
    place: (one) => (one === kode ? names.counted(one) : names.place(one)),
  })
  return { name: 'pembanding', title: wordsIn('id').angka.kajian.grafik, columns: HEADER, rows }
}

function tellGroups({ surveyed }: Study): Resource {
  const rows = surveyed.flatMap(({ kode_kabkota, program, periode, groups }) =>
    groups.map(({ golongan, keadaan, eksklusi, sebagian }) => ({
      kode_kabkota,
      program,
      periode,
      golongan,
      keadaan,
      sebagian: sebagian ? 'ya' : 'tidak',
      ...eksklusi,
    })),
  )
  const about = ['kode_kabkota', 'program', 'periode', 'golongan', 'keadaan', 'sebagian']
  const columns = [...about, 'persen', 'bawah', 'atas', 'n', 'mutu']
  return { name: 'survei_golongan', title: wordsIn('id').survei.menurutGolongan, columns, rows }
}
