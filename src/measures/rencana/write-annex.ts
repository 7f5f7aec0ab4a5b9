import { writeXlsx } from '../../platform/lib/formats/xlsx-write.ts'
import { type Basis, ORIGINS } from './basis.ts'
import { computeRencana } from './compute-rencana.ts'
import { SCHOOLING } from './inputs.ts'
import type { Planning } from './rencana-store.ts'

const NOTES = [
  'Ubah angka di bagian Masukan; baris di bawahnya menghitung sendiri.',
  'Petugas dihitung penuh waktu. Pajak, iuran jaminan sosial, dan kenaikan harga belum termasuk.',
  'Subkegiatan yang mungkin dipakai: 1.06.05.2.02.0001 (pendataan) dan 1.06.05.2.02.0002 (pengelolaan data fakir miskin). Cocokkan dengan SIPD.',
]

/** The budget annex: the inputs as numbers, every result as a formula over them. */
export function writeAnnex({ said, sarana }: Planning, basis: Basis, nama: string, hari: string) {
  const { lines } = computeRencana(basis)
  const schooling = SCHOOLING[said.pendidikan_minimal ?? 'sma'].label
  const own = sarana?.tahun_anggaran === said.tahun_anggaran ? sarana : null
  const recorded = (label: string, value: number | undefined) =>
    value === undefined
      ? ['Tersedia', label, null, 'Rp', 'belum dicatat']
      : ['Tersedia', label, value, 'Rp', ORIGINS.office]
  // formulas count on two rows above the inputs (FIRST_ROW)
  const rows = [
    ['Bagian', 'Uraian', 'Nilai', 'Satuan', 'Asal', 'Keterangan'],
    [
      'Lampiran',
      `Pemutakhiran data ${nama}, ${said.tahun_anggaran}`,
      null,
      '',
      '',
      `Menurut register pada ${hari}`,
    ],
    ...Object.values(basis).map((one) => [
      'Masukan',
      one.label,
      one.value,
      one.unit,
      ORIGINS[one.origin],
      one.note,
    ]),
    ...lines.map(({ part, label, unit, formula, value }) => [part, label, { formula, value }, unit, 'rumus']),
    recorded('Pagu', own?.pagu),
    recorded('Terpakai', own?.realisasi),
    ...[`Pendidikan minimal: ${schooling}.`, ...NOTES].map((note) => ['Catatan', note]),
  ]
  return writeXlsx({ nama: 'Anggaran', widths: [13, 52, 18, 17, 14, 90], rows })
}
