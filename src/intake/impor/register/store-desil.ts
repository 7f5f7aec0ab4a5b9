import { type Act, requireDuty } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { storeAlsoProtected } from '../../../platform/db/protection.ts'
import type { NewDesil } from '../../../core/penduduk/keluarga/keluarga.ts'
import { findKeluargaOfCards } from '../../../core/penduduk/keluarga/keluarga-store.ts'
import type { RowToStore } from '../read/facts.ts'
import type { Impor, Stored } from '../store/impor-store.ts'
import type { BatchContext } from '../store/store-batch.ts'
import { readDesil, recordRanks } from './desil.ts'
import { isMasked } from '../../../platform/lib/fields/nik.ts'
import { matchPeople } from '../compare/match-people.ts'

export interface Family {
  keluarga_id: string
  kode_kabkota: string
}

/**
 * Stores the welfare tenths of a file. A record means the family of the person with its NIK, else the family with its
 * card. When a card has a new number, a member who is known leads the others to their family. `tersimpan` counts
 * families; nobody enters the register by it.
 */
export async function storeDesil(
  act: Act,
  list: readonly RowToStore[],
  { impor, extra }: BatchContext,
): Promise<Stored> {
  const tersimpan = await storeAlsoProtected(act, async () => {
    const familyOf = await findRanked(act, list, impor)
    const found = list.flatMap((simpan): NewDesil[] => {
      const [desil, family] = [readDesil(simpan.cells, extra, impor), familyOf.get(simpan)]
      return desil && family ? [{ ...desil, ...family }] : []
    })
    for (const kode of new Set(found.map((one) => one.kode_kabkota))) requireDuty(act, kode)
    return recordRanks(act, found, impor)
  })
  const isi = { impor_id: impor.impor_id, sampai: list.at(-1)?.baris ?? 0, tersimpan }
  await recordAudit(act, {
    jenis: 'impor.store_desil',
    kode_kabkota: impor.kode_kabkota,
    subject_id: null,
    isi,
  })
  return { tersimpan, diperbarui: 0 }
}

/** The family that each row means. A row without one is missing. */
export async function findRanked(
  act: Act,
  list: readonly RowToStore[],
  impor: Impor,
): Promise<ReadonlyMap<RowToStore, Family>> {
  const numbered = list.filter(({ read }) => read.nik_well_formed || isMasked(read.nik))
  const { known } = await matchPeople(act, numbered, { impor })
  const cards = await findKeluargaOfCards(
    act,
    list.filter(({ read }) => read.no_kk_well_formed).map(({ read }) => read.no_kk),
  )
  const ofCard = new Map(cards.map(({ no_kk, ...family }): [string, Family] => [no_kk, family]))
  const named = new Set(cards.map(({ keluarga_id }) => keluarga_id))
  const own = (row: RowToStore): Family | undefined => {
    const { keluarga_id, kode_kabkota = '' } = known.get(row) ?? {}
    // where the file has her family's card too, another card is no new number: she has left
    return !keluarga_id || (row.read.no_kk_well_formed && named.has(keluarga_id))
      ? undefined
      : { keluarga_id, kode_kabkota }
  }
  for (const row of list.filter(({ read }) => read.no_kk_well_formed)) {
    const family = own(row)
    if (family && !ofCard.has(row.read.no_kk)) ofCard.set(row.read.no_kk, family)
  }
  return new Map(
    list.flatMap((row) => {
      const family = own(row) ?? ofCard.get(row.read.no_kk)
      return family ? [[row, family]] : []
    }),
  )
}
