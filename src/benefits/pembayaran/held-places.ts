import { sql, type RawBuilder } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { DAY_MS } from '../../platform/lib/duration.ts'
import { monthOf } from '../../core/periode/wib.ts'
import { FOR_PEOPLE } from '../../core/aturan/load-programs.ts'
import { type Download, findDownloads } from './list/download-store.ts'
import { type RecordedList, type Whose, findRecordedLines, recordedSql } from './recorded-places.ts'
import { hasKeySql } from '../../platform/keys/keys-store.ts'
import { findSealings, type Sealing } from '../../records/individu/public.ts'

/** One regency's list of a programme and month. */
export interface List extends RecordedList {
  isRecorded?: boolean
}

/** What is paid once a month, whoever receives it. `id` is the family's, or the person's where the programme serves persons. */
export interface Place {
  id: string
  individu_id: string
  keluarga_id: string
  kode_desa: string
  isSealed: boolean
}

export type KnownDownload = Download & { tempat: string[] }

export interface Held {
  places: Place[]
  /** The downloads since the month that was asked for, by default the list's. */
  downloads: KnownDownload[]
}

/**
 * The places that the head pays in a list's month, and no bank: those whose payee is sealed, and those whose payee was sealed at
 * any download of that month. So the end of a protection moves a place to the bank only with the next month.
 */
export async function findHeld(act: Act, list: List, since: string = monthOf(list.periode)): Promise<Held> {
  const stored = await findDownloads(act, list, since)
  const isOfMonth = ({ periode }: Download) => monthOf(periode) === monthOf(list.periode)
  const sealings = stored.some(({ tempat }) => tempat === null) ? await findSealings(act, list) : new Map()
  const named = [...stored.filter(isOfMonth).flatMap(({ tempat }) => tempat ?? []), ...sealings.keys()]
  const places = await findPlaces(act, list, await findWhose(act, list, [...new Set(named)]))
  const downloads = stored.map((download) => ({
    ...download,
    tempat:
      download.tempat ??
      places.filter((one) => wasSealed(sealings.get(one.individu_id), download)).map(({ id }) => id),
  }))
  const kept = new Set(downloads.filter(isOfMonth).flatMap(({ tempat }) => tempat))
  return { places: places.filter(({ id, isSealed }) => isSealed || kept.has(id)), downloads }
}

/** The places of these people and families in a list. The erased have none: no list can name them. */
export async function findPlaces({ tx }: Act, list: List, whose: Whose): Promise<Place[]> {
  const { program, periode, kode_kabkota } = list
  const ids = [...(whose.keluargaIds ?? []), ...(whose.individuIds ?? [])]
  if (ids.length === 0) return []
  const isPersonal = FOR_PEOPLE.includes(program)
  const findRecorded = async (): Promise<RawBuilder<unknown>> =>
    list.urutan ? findRecordedLines({ tx }, list, whose) : recordedSql(list, whose)
  const lines = list.isRecorded
    ? await findRecorded()
    : sql`select keluarga_id, individu_id, kode_desa, kode_kabkota from penetapan_butir
      where kode_kabkota = ${kode_kabkota} and program = ${program} and periode = ${periode} and nomor is not null
        and keluarga_id = any (${ids}::uuid[])`
  const { rows } = await sql<Place>`
    select ${sql.ref(isPersonal ? 'b.individu_id' : 'b.keluarga_id')} as id, b.individu_id, b.keluarga_id, b.kode_desa,
      i.protection_level = 'tersegel' as "isSealed"
    from (${lines}) b join individu i on i.individu_id = b.individu_id and i.kode_kabkota = b.kode_kabkota
    where i.kode_kabkota = ${kode_kabkota}
      and ${hasKeySql()}`.execute(tx)
  return rows
}

/** The sealed and these people or families, with each family that the people have had. */
export async function findWhose({ tx }: Act, { kode_kabkota }: List, ids: readonly string[]): Promise<Whose> {
  const { rows: sealed } = await sql<{ individu_id: string }>`
    select individu_id from individu where kode_kabkota = ${kode_kabkota} and protection_level = 'tersegel'`.execute(
    tx,
  )
  const individuIds = [...ids, ...sealed.map(({ individu_id }) => individu_id)]
  if (individuIds.length === 0) return {}
  const { rows } = await sql<{ keluarga_id: string }>`
    select distinct keluarga_id from anggota_keluarga
    where kode_kabkota = ${kode_kabkota} and individu_id = any (${individuIds}::uuid[])`.execute(tx)
  return { individuIds, keluargaIds: [...ids, ...rows.map(({ keluarga_id }) => keluarga_id)] }
}

/** An earlier version stored only when a list was taken. It could be downloaded for a day from then. */
function wasSealed(sealings: readonly Sealing[] = [], { waktu }: Download): boolean {
  const last = sealings.findLast((one) => one.waktu.getTime() <= waktu.getTime() + DAY_MS)
  return last?.arah === 'tersegel' && last.waktu <= waktu
}
