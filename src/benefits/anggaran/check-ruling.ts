import type { Act } from '../../platform/audit/act.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { sumBy } from '../../platform/lib/sum.ts'
import { type Anggaran, listRounds } from '../../core/kepesertaan/anggaran.ts'
import {
  holderOfNama,
  listAllLines,
  type Ruling,
  type SignedLine,
  sumLines,
} from '../../core/kepesertaan/keputusan.ts'
import {
  awaitsAnswer,
  findKeluar,
  formatRupiah,
  type Line,
  openBook,
  reconcile,
  schemeOf,
  withoutWriteOff,
} from '../pembayaran/public.ts'
import type { State } from './own-anggaran.ts'
import { findFailure } from './keluar-store.ts'
import { nameTahap } from './say-anggaran.ts'

/** All that the programme would owe with this decree, in opened and planned rounds. Problem anggaran.lewat_pagu. */
export function getCommitted({ anggaran, signed }: State, ruling: Ruling): number {
  const terikat = sumBy(listAllLines(anggaran, [...signed, ruling]), sumLines)
  if (terikat > ruling.pagu)
    throw new Problem('anggaran.lewat_pagu', { jumlah: formatRupiah(terikat - ruling.pagu) })
  return terikat
}

/** No row may name a holder or payee whom the decree leaves on the list. Problem anggaran.dua_tempat. */
export function requireSingle({ anggaran, signed }: State, { names }: Ruling): void {
  for (const [at, lines] of listAllLines(anggaran, signed).entries()) {
    const held = names.filter(
      (one) =>
        one.mulai_tahap <= at + 1 &&
        at < one.sampai_tahap &&
        (one.ganti_id === null || lines.has(one.ganti_id)),
    )
    const changed = new Set(held.map(({ ganti_id }) => ganti_id))
    const taken = new Set(
      [...lines].flatMap(([holder, line]) => (changed.has(holder) ? [] : [holder, line.individu_id])),
    )
    for (const nama of held.filter(({ berjalan }) => berjalan)) {
      if (taken.has(holderOfNama(anggaran, nama)) || taken.has(nama.individu_id))
        throw new Problem('anggaran.dua_tempat', { tahap: nameTahap(anggaran, at + 1) })
      taken.add(holderOfNama(anggaran, nama)).add(nama.individu_id)
    }
  }
}

/**
 * A line of an open round changes only while its money is surely with the office. A transfer that has gone out must be reported back.
 * Returns whether it changes cash of which nothing is reported: the two officers must then state that it was not handed over.
 * Problems: anggaran.sudah_dibayar, anggaran.sudah_gugur, anggaran.belum_kembali, anggaran.di_dinas.
 */
export async function checkOpenRounds(act: Act, state: State, ruling: Ruling): Promise<boolean> {
  const { anggaran, signed, opened } = state
  const [before, after] = [listAllLines(anggaran, signed), listAllLines(anggaran, [...signed, ruling])]
  let isUnreported = false
  for (const [at, [periode = '']] of listRounds(anggaran).entries()) {
    const changed = [...(before[at] ?? [])].filter(
      ([holder, line]) => !isSameLine(line, after[at]?.get(holder)),
    )
    if (changed.length === 0 || opened.every((one) => one.periode !== periode)) continue
    const holders = changed.map(([holder]) => holder)
    const lines = await getChangeable(act, anggaran, at + 1, holders)
    const keluarOf = await findKeluar(act, anggaran, [periode], holders)
    const byHolder = new Map(lines.map((line) => [line.holder_id, line]))
    for (const [holder, { rekening_enc }] of changed) {
      const line = byHolder.get(holder)
      if (line && (line.paid > 0 || awaitsAnswer(line)))
        throw new Problem('anggaran.sudah_dibayar', { tahap: nameTahap(anggaran, at + 1) })
      const keluar = keluarOf(periode, holder)
      const lewat = keluar.at(-1)?.lewat ?? (rekening_enc ? anggaran.lewat : 'tunai')
      if (line && findFailure(line, keluar, lewat)) continue
      // a village can't know what the head has handed over
      if (anggaran.kode_desa && lewat === 'tunai' && keluar.at(-1)?.terpisah)
        throw new Problem('anggaran.di_dinas', { tahap: nameTahap(anggaran, at + 1) })
      if (lewat === 'tunai') isUnreported = true
      else if (keluar.length > 0 || line?.reports.length)
        throw new Problem('anggaran.belum_kembali', { tahap: nameTahap(anggaran, at + 1) })
    }
  }
  return isUnreported
}

/** These holders' lines of a round. A write-off would also cancel what a later decree gives them. Problem anggaran.sudah_gugur. */
async function getChangeable(
  act: Act,
  anggaran: Anggaran,
  nomor: number,
  holders: readonly string[],
): Promise<Line[]> {
  const book = await openBook(act, schemeOf(anggaran), listRounds(anggaran)[nomor - 1] ?? [])
  const lines = (await reconcile(act, book, holders)).map(withoutWriteOff)
  if (lines.some(({ cancelled }) => cancelled > 0))
    throw new Problem('anggaran.sudah_gugur', { tahap: nameTahap(anggaran, nomor) })
  return lines
}

export function isSameLine(line: SignedLine, other: SignedLine | undefined): boolean {
  return line.nama_id === other?.nama_id && line.jumlah === other.jumlah
}
