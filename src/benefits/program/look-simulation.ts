import { hideSmall, SMALLEST } from '../../platform/lib/disclosure/small-cells.ts'
import { sum, sumBy } from '../../platform/lib/sum.ts'
import { formatAngka } from '../../platform/lib/words/format.ts'
import type { Section } from '../../core/perkara/look.ts'
import { rupiah } from './look-program.ts'
import type { Program } from './program.ts'
import { type Group, GROUPS, type Simulated, type Simulation } from './simulate.ts'

const GROUP_NAMES: Readonly<Record<Group, string>> = {
  disabilitas: 'Penyandang disabilitas',
  lansia: '70 tahun ke atas',
  anak: 'Di bawah 6 tahun',
  hamil: 'Hamil',
}
const PER_YEAR = { bulan: 12, triwulan: 4, tahun: 1 } as const

const gains = ({ lama, baru }: Simulated) => lama !== 'ya' && baru === 'ya'
const loses = ({ lama, baru }: Simulated) => lama === 'ya' && baru !== 'ya'
const CLOSED = 'ditutup'
const COLUMNS = ['Baru memenuhi syarat', 'Tidak lagi memenuhi syarat'] as const

/**
 * Who would gain and lose by other rules, what it costs, and where. Counts from 1 to 9 are closed, and nothing beside them tells what they
 * are: two totals and their costs would.
 */
export function lookSimulation(
  program: Program,
  { rows, weight }: Simulation,
  namaOf: (kode: string) => string,
): Section[] {
  const tell = (count: number) => formatAngka('id', Math.round(count * weight))
  const digits = new Set(rows.map(({ kode_kabkota }) => kode_kabkota.slice(0, 2))).size > 1 ? 2 : 4
  const regions = [...new Set(rows.map(({ kode_kabkota }) => kode_kabkota.slice(0, digits)))].toSorted()
  const moves = [gains, loses].map((test) => {
    const counts = regions.map(
      (kode) => rows.filter((row) => row.kode_kabkota.startsWith(kode) && test(row)).length,
    )
    const list = [...counts, sum(counts)]
    const hidden = hideSmall(list)
    return {
      isOpen: hidden.at(-1) === false,
      cells: list.map((count, n) => (hidden[n] ? CLOSED : tell(count))),
    }
  })
  const isFew = (answerOf: (row: Simulated) => Simulated['lama']) => {
    const count = rows.filter((row) => answerOf(row) === 'ya').length
    return count > 0 && count < SMALLEST
  }
  const asked = formatAngka('id', rows.length)
  return [
    {
      title:
        weight === 1
          ? `Dampaknya, dari semua ${asked} yang ditanya`
          : `Dampaknya, diperkirakan dari ${asked} yang ditanya`,
      columns: ['Ukuran', 'Aturan sekarang', 'Aturan baru'],
      rows: lookTotals(program, { rows, weight }, tell).map(([name, before, after]) => [
        ...[name, isFew(({ lama }) => lama) ? CLOSED : before],
        isFew(({ baru }) => baru) || !moves.every(({ isOpen }) => isOpen) ? CLOSED : after,
      ]),
    },
    {
      title: 'Siapa yang berubah, menurut wilayah',
      columns: ['Wilayah', ...COLUMNS],
      rows: [...regions.map(namaOf), 'Semua'].map((nama, n) => [
        nama,
        ...moves.map(({ cells }) => cells[n] ?? ''),
      ]),
    },
    {
      title: 'Kelompok rentan di antaranya',
      columns: ['Kelompok', ...COLUMNS],
      rows: GROUPS.map((group) => [
        GROUP_NAMES[group],
        ...[gains, loses]
          .map((test) => rows.filter((row) => row[group] && test(row)).length)
          .map((count) => (count > 0 && count < SMALLEST ? CLOSED : tell(count))),
      ]),
    },
  ]
}

function lookTotals(
  { file }: Program,
  { rows, weight }: Simulation,
  tell: (count: number) => string,
): [name: string, before: string, after: string][] {
  const times = PER_YEAR[file.jumlah?.per ?? 'tahun'] * weight
  const cost = (of: (row: Simulated) => number) => Math.round(sumBy(rows, (row) => of(row)) * times)
  const [before, after] = [cost((row) => row.lamaRupiah), cost((row) => row.baruRupiah)]
  const [was, is] = [rows.filter(({ lama }) => lama === 'ya'), rows.filter(({ baru }) => baru === 'ya')]
  return [
    ['Memenuhi syarat', tell(was.length), tell(is.length)],
    ...(before + after > 0
      ? [
          ['Biaya setahun bila semuanya dilayani', rupiah(before), rupiah(after)] satisfies [
            string,
            string,
            string,
          ],
        ]
      : []),
  ]
}
