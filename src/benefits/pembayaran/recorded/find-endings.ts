import type { Act } from '../../../platform/audit/act.ts'
import { sql, type RawBuilder } from 'kysely'
import type { Cut, Entry, EndCause } from '../../../core/kepesertaan/hak/entries.ts'
import { isLivingSql, mergedIntoSql } from '../../../core/penduduk/awaited.ts'
import { lastDayOf } from '../recorded-places.ts'
import { type AidWord, findAidWords } from '../../../core/kepesertaan/kepesertaan-store.ts'
import { isPassedOn } from './find-transfers.ts'

/** Why a place has no line in what is recorded for a month. */
export interface Ending {
  sebab: EndCause
  /** The aid is still on record for that month, but its people are gone. */
  isVacant: boolean
  /** Of its payee. */
  isMerged: boolean
}

/** By `tempat_id`. */
export async function findEndings(
  act: Act,
  list: Cut,
  places: readonly Entry[],
): Promise<Map<string, Ending>> {
  if (places.length === 0) return new Map()
  const ids = places.map(({ keluarga_id }) => keluarga_id)
  const { kode_kabkota } = list
  const wordOf = await findMonthsWords(act, list, ids)
  const { rows } = await sql<{ id: string; status_hidup: string; isMerged: boolean }>`
    select individu_id as id, ${stateSql(kode_kabkota)} from individu i
    where kode_kabkota = ${kode_kabkota} and individu_id = any (${places.map((one) => one.individu_id)}::uuid[])
    union all (
      select distinct on (a.keluarga_id) a.keluarga_id, ${stateSql(kode_kabkota)} from anggota_keluarga a
      join individu i on i.individu_id = a.individu_id and i.kode_kabkota = a.kode_kabkota
      where a.kode_kabkota = ${kode_kabkota} and a.keluarga_id = any (${ids}::uuid[])
      order by a.keluarga_id, a.sampai desc, i.status_hidup desc)`.execute(act.tx)
  // under a family's id stands its last member
  const people = new Map(rows.map((row) => [row.id, row]))
  return new Map(
    places.map(({ tempat_id, keluarga_id, individu_id }) => {
      const word = wordOf.get(keluarga_id)
      const payee = people.get(individu_id)
      const last = (people.get(keluarga_id) ?? payee)?.status_hidup
      const isMerged = payee?.isMerged === true
      let sebab: EndCause = isPassedOn(word) ? 'bergabung' : 'berhenti'
      const isVacant = word?.status === 'ikut'
      if (isVacant && (last === 'meninggal' || last === 'pindah')) sebab = last
      return [tempat_id, { sebab, isMerged, isVacant }]
    }),
  )
}

/** What is on record about each of these holders at the end of the month. */
export async function findMonthsWords(
  act: Act,
  { kode_kabkota, program, periode }: Cut,
  ids: readonly string[],
): Promise<Map<string, AidWord>> {
  const words = await findAidWords(act, { kode_kabkota, program, hari: lastDayOf(periode) }, ids)
  return new Map(words.map((word) => [word.id, word]))
}

/** A person `i` as lists take them: a death or a merge holds until a second human has undone it. */
function stateSql(kode_kabkota: string): RawBuilder<unknown> {
  return sql`
    case when i.status_hidup = 'hidup' and not (${isLivingSql('i', { kode_kabkota })}) then 'meninggal'
      else i.status_hidup end as status_hidup,
    ${mergedIntoSql('i', { kode_kabkota })} is not null as "isMerged"`
}
