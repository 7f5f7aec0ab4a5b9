import { bahasaShown, say } from '../../../platform/lib/language.ts'
import { formatAngka } from '../../../platform/lib/words/format.ts'
import type { Anggaran } from '../../../core/kepesertaan/anggaran.ts'
import { countUnsettled, hasReport, type Sums, type PeriodSums, addSums } from '../reconcile/sum-totals.ts'
import { formatRupiah } from '../reconcile/tell-findings.ts'
import { programAddress } from '../../program/public.ts'
import { sumBy } from '../../../platform/lib/sum.ts'

export interface Tile {
  title: string
  value: string
  hints: readonly string[]
  /** From 0 to 1, drawn as a bar. */
  share?: number
  href?: string | undefined
}

/** A longer amount does not fit a tile on a telephone. */
const EXACT_BELOW = 1e7
/** A local programme's tiles are set in smaller type there. */
const LOCAL_EXACT_BELOW = 1e10
const ROUNDED = { notation: 'compact', compactDisplay: 'long', maximumFractionDigits: 2 } as const
const UNSETTLED = [
  'belum_serah',
  'belum',
  'sebagian',
  'tidak_diambil',
  'gagal',
  'dikembalikan',
  'ditahan',
] as const

/** "Rp600.000", "Rp892,8 juta". */
export function formatShort(jumlah: number): string {
  if (jumlah < EXACT_BELOW) return formatRupiah(jumlah)
  return say('buku.rupiah_bulat', { jumlah: formatAngka(bahasaShown(), jumlah, ROUNDED) })
}

/** A programme made by form: its budget, what has arrived, what has not, and what waits for an answer. */
export function tellLocal(anggaran: Anggaran, committed: number, periods: readonly PeriodSums[]): Tile[] {
  const { pagu, program } = anggaran
  const sums = addSums(periods)
  const outstanding = tellOutstanding(sums, formatLocal)
  const returned = sums.returned > 0 ? [`${say('buku.dikembalikan')} ${formatLocal(sums.returned)}`] : []
  const jumlah = sumBy(periods, ({ open }) => sumBy(open, ({ count }) => count))
  const periode = periods.find(({ open }) => open.length > 0)?.periode
  return [
    tellBudget(anggaran, committed),
    { ...tellPaid(sums, pagu, formatLocal), share: (sums.paid - sums.excess) / pagu },
    { ...outstanding, hints: [...returned, ...formatWrittenOff(sums)] },
    {
      title: say('daftar_nama.perlu_dijawab'),
      value:
        jumlah > 0 || hasReport(sums) ? say('buku.langkah.temuan', { jumlah }) : say('buku.tanpa_laporan'),
      hints: [],
      href: periode && `${programAddress(program, { periode })}#temuan`,
    },
  ]
}

function formatLocal(jumlah: number): string {
  return jumlah < LOCAL_EXACT_BELOW ? formatRupiah(jumlah) : formatShort(jumlah)
}

function tellBudget({ pagu, jumlah_tahap, mendadak }: Anggaran, committed: number): Tile {
  const hints = [
    ...(mendadak ? [] : [say('buku.jumlah_tahap', { jumlah: jumlah_tahap })]),
    ...(committed > 0 ? [say('anggaran.terikat_sk', { rupiah: formatShort(committed) })] : []),
  ]
  return { title: say('buku.anggaran'), value: formatLocal(pagu), hints }
}

/** For a programme without a budget here. `isExpected`: a ministry elsewhere decides what is owed. */
export function tellOwed(sums: Sums, kuota: number | null, isExpected: boolean): Tile {
  const isEstimate = sums.places > 0 && sums.unknown === 0 && (isExpected || sums.expected > 0)
  const known = sums.unknown > 0 ? say('buku.tidak_diketahui') : formatShort(sums.owed)
  return {
    title: say('buku.hak_penerima'),
    value: sums.places === 0 ? say('buku.tanpa_hitungan') : known,
    hints: [
      ...(isEstimate ? [say('buku.perkiraan')] : []),
      ...(sums.unknown > 0 ? [say('buku.tanpa_nilai')] : []),
      kuota === null ? say('buku.tanpa_kuota') : say('buku.kuota', { jumlah: kuota }),
    ],
  }
}

/** What has reached those who are owed. The excess stands apart. */
export function tellPaid(sums: Sums, pagu?: number, format = formatShort): Tile {
  const title = say('buku.tersalur')
  if (!hasReport(sums)) return { title, value: say('buku.tanpa_laporan'), hints: [] }
  const reached = sums.paid - sums.excess
  const hints = [
    ...(pagu ? [say('buku.dari_anggaran', { persen: Math.floor((100 * reached) / pagu) })] : []),
    ...(sums.excess > 0 ? [say('buku.lebih', { jumlah: format(sums.excess) })] : []),
  ]
  return { title, value: format(reached), hints }
}

/** What no report mentions may have been paid, so it is called unreported, unless no list has carried it. */
export function tellOutstanding(sums: Sums, format = formatShort): Tile {
  const unsettled = countUnsettled(sums)
  const counts = { ...sums, belum: sums.belum - sums.unordered, belum_serah: sums.unordered }
  const unreported = unsettled === counts.belum ? 'buku.belum_lapor' : 'buku.belum_keduanya'
  const title = say(counts.belum > 0 ? unreported : 'buku.belum')
  if (sums.places === 0) return { title, value: say('buku.tanpa_hitungan'), hints: [] }
  const isUnknown = sums.unknown > 0 && unsettled > 0
  const states = UNSETTLED.filter((state) => counts[state] > 0)
  return {
    title,
    value: isUnknown ? say('buku.tidak_diketahui') : format(sums.outstanding),
    hints: [
      ...states.map((state) => say(`buku.keadaan.${state}`, { jumlah: counts[state] })),
      ...formatWrittenOff(sums),
    ],
  }
}

/** Money that is no longer owed may still lie at the bank. */
function formatWrittenOff({ cancelled, unreturnedLines }: Sums): string[] {
  return [
    ...(cancelled > 0 ? [say('buku.gugur', { rupiah: formatShort(cancelled) })] : []),
    ...(unreturnedLines > 0 ? [say('buku.gugur_belum_kembali', { jumlah: unreturnedLines })] : []),
  ]
}

export function tellReturned(sums: Sums): Tile {
  const known = sums.returned === 0 && sums.dikembalikan > 0 ? say('buku.tidak_diketahui') : undefined
  return {
    title: say('buku.dikembalikan'),
    value: hasReport(sums) ? (known ?? formatShort(sums.returned)) : say('buku.tanpa_laporan'),
    hints: [],
  }
}

/** Paid against owed. Undefined without a report, or where a part of what is owed is unknown. */
export function findPaidShare(sums: Sums): number | undefined {
  return hasReport(sums) && sums.owed > 0 && sums.unknown === 0
    ? (sums.paid - sums.excess) / sums.owed
    : undefined
}

export function tellMoney(sums: Sums): Tile[] {
  const share = findPaidShare(sums)
  const paid = { ...tellPaid(sums), ...(share !== undefined && { share }) }
  return [paid, tellOutstanding(sums), tellReturned(sums)]
}
