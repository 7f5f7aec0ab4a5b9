import type { Act } from '../../../platform/audit/act.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { sum } from '../../../platform/lib/sum.ts'
import { type Issuer, readIssuer } from '../../../core/export/decree/issuer.ts'
import { type Anggaran, findAnggaran } from '../../../core/kepesertaan/anggaran.ts'
import {
  holderOfNama,
  type Keputusan,
  listAllLines,
  type Nama,
  rateOf,
} from '../../../core/kepesertaan/keputusan.ts'
import { openPayees, type Payee } from '../../../core/kepesertaan/open-payees.ts'
import { getState, isServing, type State } from '../own-anggaran.ts'
import { findNoKkBulk } from '../../../core/penduduk/keluarga/keluarga-store.ts'
import { mayReadKriteria } from '../kriteria/say-kriteria.ts'

/** What the papers of one decree may say. They all count `entries`, never `sk.names`. */
export interface Annex {
  anggaran: Anggaran
  issuer: Issuer
  sk: Keputusan
  /** The decrees before it. */
  earlier: readonly Keputusan[]
  entries: readonly Entry[]
  /** Rupiah that the entries get in all their rounds. */
  total: number
  payees: ReadonlyMap<string, Payee>
  /** Today's family cards, by person. */
  cards: ReadonlyMap<string, string>
  showsKriteria: boolean
}

/** A printed row, and the line that it changes. */
export interface Entry {
  nama: Nama
  old: Nama | undefined
}

/**
 * Of a frozen or confirmed decree. A regency's leaves out sealed people; in a village's they keep a row without a name.
 * Problem halaman.tidak_ada.
 */
export async function readAnnex(
  act: Act,
  { program, sk_id }: { program: string; sk_id: string },
): Promise<Annex> {
  const anggaran = await findAnggaran(act, program)
  const state = anggaran && isServing(act, anggaran) ? await getState(act, anggaran) : null
  const sk = [...(state?.signed ?? []), state?.frozen].find((one) => one?.sk_id === sk_id)
  if (!anggaran || !state || !sk) throw new Problem('halaman.tidak_ada')
  const replaced = findReplaced(state, sk)
  const payees = await openPayees(act, anggaran, [...sk.names, ...replaced.values()])
  const all = sk.names.map((nama) => ({ nama, old: replaced.get(nama.nama_id) }))
  const entries = anggaran.kode_desa ? all : all.flatMap((entry) => omitUnnamed(entry, payees))
  const earlier = state.signed.slice(0, sk.urutan - 1)
  const total = sumEntries(anggaran, [...earlier, sk], entries)
  const issuer = await readIssuer(act, anggaran.kode_kabkota, anggaran.kode_desa)
  const cards = await findNoKkBulk(
    act,
    sk.names.flatMap((one) => (payees.has(one.nama_id) ? one.individu_id : [])),
  )
  return {
    anggaran,
    issuer,
    sk,
    earlier,
    entries,
    total,
    payees,
    cards,
    showsKriteria: mayReadKriteria(act, anggaran),
  }
}

/** By `nama_id`, the line that a row changes, from the first round in which it does. */
export function findReplaced(
  { anggaran, signed }: State,
  { urutan, names }: Pick<Keputusan, 'urutan' | 'names'>,
): Map<string, Nama> {
  const before = listAllLines(anggaran, signed.slice(0, urutan - 1))
  const replaced = new Map<string, Nama>()
  for (const { nama_id, ganti_id, mulai_tahap } of names) {
    const line =
      ganti_id &&
      before
        .slice(mulai_tahap - 1)
        .find((lines) => lines.has(ganti_id))
        ?.get(ganti_id)
    if (line) replaced.set(nama_id, line)
  }
  return replaced
}

/** A place that passes from a sealed person reads as a new one, and a place that passes to her as ended. */
function omitUnnamed({ nama, old }: Entry, payees: Annex['payees']): Entry[] {
  const named = old && payees.has(old.nama_id) ? old : undefined
  if (payees.has(nama.nama_id)) return [{ nama, old: named }]
  const { mulai_tahap, sampai_tahap } = nama
  return named ? [{ nama: { ...named, mulai_tahap, sampai_tahap, berjalan: false }, old: named }] : []
}

function sumEntries(anggaran: Anggaran, rulings: readonly Keputusan[], entries: readonly Entry[]): number {
  const running = entries.map(({ nama }) => nama).filter(({ berjalan }) => berjalan)
  const paid = listAllLines(anggaran, rulings).flatMap((lines, at) => {
    const rate = rateOf(anggaran, rulings, at + 1)
    const held = running.filter((nama) => lines.get(holderOfNama(anggaran, nama))?.nama_id === nama.nama_id)
    return held.map(({ nilai }) => nilai ?? rate)
  })
  return sum(paid)
}

export type Change = 'added' | 'replaced' | 'altered' | 'regrounded' | 'ended'

export function changeOf({ nama, old }: Entry): Change {
  if (!nama.berjalan) return 'ended'
  if (!old) return 'added'
  if (old.individu_id !== nama.individu_id) return 'replaced'
  // what a change leaves alone keeps its bytes
  const isKept = (column: 'rekening_enc' | 'kriteria_enc'): boolean =>
    old[column]?.toString('hex') === nama[column]?.toString('hex')
  return old.nilai === nama.nilai && isKept('rekening_enc') && !isKept('kriteria_enc')
    ? 'regrounded'
    : 'altered'
}
