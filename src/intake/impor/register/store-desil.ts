import { sql } from 'kysely'
import { type Act, requireDuty } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { storeAlsoProtected } from '../../../platform/db/protection.ts'
import { isLikeNama } from '../../../platform/lib/text/name-similarity.ts'
import type { NewDesil } from '../../../core/penduduk/keluarga.ts'
import { findKeluargaOfCards } from '../../../core/penduduk/keluarga-store.ts'
import type { RowToStore } from '../read/facts.ts'
import type { Stored } from '../store/impor-store.ts'
import { findKnown } from '../store/known-store.ts'
import type { BatchContext } from '../store/store-batch.ts'
import { readDesil, recordRanks } from './desil.ts'

interface Family {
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
    const familyOf = await findRanked(act, list)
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
export async function findRanked<Row extends Pick<RowToStore, 'read'>>(
  act: Act,
  list: readonly Row[],
): Promise<ReadonlyMap<Row, Family>> {
  const holders = await findKnown(
    act,
    list.filter(({ read }) => read.nik_well_formed).map(({ read }) => read.nik),
  )
  const personOf = (simpan: Row) => {
    const holder = holders.get(simpan.read.nik)
    const { nama_lengkap } = simpan.read
    const isMeant = nama_lengkap === '' || isLikeNama(holder?.nama_lengkap ?? '', nama_lengkap)
    return isMeant ? holder?.individu_id : undefined
  }
  const { rows } = await sql<Family & { individu_id: string }>`
    select individu_id, keluarga_id, kode_kabkota from anggota_keluarga
    where individu_id = any (${list.flatMap((simpan) => personOf(simpan) ?? [])}::uuid[]) and sampai is null`.execute(
    act.tx,
  )
  const ofPerson = new Map(rows.map(({ individu_id, ...family }) => [individu_id, family]))
  const cards = await findKeluargaOfCards(
    act,
    list.filter(({ read }) => read.no_kk_well_formed).map(({ read }) => read.no_kk),
  )
  const ofCard = new Map(cards.map(({ no_kk, ...family }): [string, Family] => [no_kk, family]))
  const own = (simpan: Row) => ofPerson.get(personOf(simpan) ?? '')
  for (const simpan of list) {
    const family = own(simpan)
    if (family && !ofCard.has(simpan.read.no_kk)) ofCard.set(simpan.read.no_kk, family)
  }
  return new Map(
    list.flatMap((simpan) => {
      const family = own(simpan) ?? ofCard.get(simpan.read.no_kk)
      return family ? [[simpan, family]] : []
    }),
  )
}
