import { writeXlsx } from '../../platform/lib/formats/spreadsheet/xlsx-write.ts'
import { type Basis, type Cells, cellsOf, FIRST_ROW, type Given, ORIGINS } from './basis.ts'
import { HOURS_NOTE, type OfficeHours } from './compute-hours.ts'
import { computeRencana, type Rencana } from './compute-rencana.ts'
import { divide, largest, roundUp, subtract, type Term } from './formula.ts'
import type { Planning } from './rencana-store.ts'

const NOTES = [
  'Ubah angka di bagian Masukan, Medan, dan Tersedia; semua yang lain menghitung sendiri.',
  'Untuk mengubah medan, isi jumlah desa dan jumlah keluarga tiap medan. Keluarga di luar register dibagi rata ke semua desa.',
  'Bila medan terberat: semua desa yang medannya belum dicatat dihitung dengan perjalanan terlama.',
  'Petugas dihitung penuh waktu. Pajak, iuran jaminan sosial, dan kenaikan harga belum termasuk.',
  'Subkegiatan yang mungkin dipakai: 1.06.05.2.02.0001 (pendataan) dan 1.06.05.2.02.0002 (pengelolaan data fakir miskin). Cocokkan dengan SIPD.',
]
const EARLIER_NOTE =
  'Rencana ini disimpan sebelum keluarga di luar register dibagi rata: medannya mengikuti register saja.'

/** The budget annex: the inputs as numbers, everything that follows from them as a formula. */
export function writeAnnex(
  planning: Planning,
  basis: Basis,
  { totals }: OfficeHours,
  nama: string,
  hari: string,
) {
  const rencana = computeRencana(basis)
  const cells = cellsOf(basis)
  const title = `Pemutakhiran data ${nama}, ${planning.said.tahun_anggaran}`
  const rowOf = (part: string, { label, value, rule, unit, origin, note }: Given) => {
    return [part, label, rule?.(cells) ?? value, null, unit, ORIGINS[origin], note]
  }
  const warning = writeWarning(rencana, cells)
  const besideTotal = [rencana.team, rencana.total].map(({ formula }) => formula)
  const firstLine = FIRST_ROW + Object.keys(cells).length
  // formulas count on two rows above the inputs (FIRST_ROW)
  const rows = [
    ['Bagian', 'Uraian', 'Nilai', 'Bila medan terberat', 'Satuan', 'Asal', 'Keterangan'],
    ['Lampiran', title, null, null, '', '', `Menurut register pada ${hari}`],
    ...Object.values(basis.given).map((one) => rowOf('Masukan', one)),
    ...Object.values(basis.medan).map((one) => rowOf('Medan', one)),
    ...rencana.lines.map((line, at) => {
      const note = besideTotal.includes(`C${firstLine + at}`) ? warning : ''
      return [line.part, line.label, line, rencana.worst.lines[at] ?? null, line.unit, 'rumus', note]
    }),
    ...writeMoney(planning, rencana, firstLine + rencana.lines.length),
    ...totals.map(({ label, hours }) => [
      'Jam kantor',
      label,
      hours,
      null,
      'jam',
      ORIGINS.assumed,
      HOURS_NOTE,
    ]),
    ...[...NOTES, ...(basis.isEarlier ? [EARLIER_NOTE] : [])].map((note) => ['Catatan', note]),
  ]
  return writeXlsx({ nama: 'Anggaran', widths: [13, 56, 18, 20, 18, 14, 130], rows })
}

/** A formula too: it follows the numbers, and goes when every terrain is filled in. */
function writeWarning({ assumed, worst }: Rencana, { desa_belum }: Cells) {
  const parts: (string | Term)[] = [
    'AWAS: medan masih asumsi (',
    desa_belum,
    ' desa belum dicatat). Kebutuhannya bisa sampai ',
    worst.lapangan,
    ' petugas lapangan, tim ',
    worst.team,
    ' orang, dan Rp',
    roundUp(divide(worst.total, 1e6)),
    ' juta.',
  ]
  const joined = parts.map((one) => (typeof one === 'string' ? `"${one}"` : one.formula)).join('&')
  const text = parts.map((one) => (typeof one === 'string' ? one : one.value)).join('')
  return { formula: `IF(${assumed.formula}>0,${joined},"")`, value: assumed.value > 0 ? text : '' }
}

/** The year's money from row `at` on, and what it lacks. An empty cell is unknown, not zero. */
function writeMoney({ said, sarana }: Planning, { total, worst }: Rencana, at: number) {
  const own = sarana?.tahun_anggaran === said.tahun_anggaran ? sarana : null
  const recorded = (label: string, value: number | undefined) => {
    return [
      'Tersedia',
      label,
      value ?? null,
      null,
      'Rp',
      value === undefined ? 'belum dicatat' : ORIGINS.office,
    ]
  }
  const lacking = (need: Term) => {
    const { formula, value } = largest(0, subtract(need, { formula: `C${at}`, value: own?.pagu ?? 0 }))
    return {
      formula: `IF(ISNUMBER(C${at}),${formula},"tidak diketahui")`,
      value: own?.pagu === undefined ? 'tidak diketahui' : value,
    }
  }
  return [
    recorded('Pagu', own?.pagu),
    recorded('Terpakai', own?.realisasi),
    ['Selisih', 'Kekurangan anggaran', lacking(total), lacking(worst.total), 'Rp', 'rumus'],
  ]
}
