import type { Act } from '../../../platform/audit/act.ts'
import { sql, type RawBuilder } from 'kysely'
import type { Cut, Entry, EndCause } from '../../../core/kepesertaan/hak/entries.ts'
import { findReceives } from '../../../core/kepesertaan/receives.ts'
import { isLivingSql, mergedIntoSql } from '../../../core/penduduk/awaited.ts'
import { lastDayOf } from '../recorded-places.ts'
import { PASSED_ON } from '../../../core/kepesertaan/passed-on.ts'

/** Why a place has no line in what is recorded for a month. */
export interface Ending {
  sebab: EndCause
  /** The aid is still on record for that month, but its people are gone. */
  isVacant: boolean
  /** Of its payee. */
  status_hidup: string | undefined
  isMerged: boolean
}

/** By `tempat_id`. */
export async function findEndings(
  act: Act,
  { kode_kabkota, program, periode }: Cut,
  places: readonly Entry[],
): Promise<Map<string, Ending>> {
  if (places.length === 0) return new Map()
  const ids = places.map(({ keluarga_id }) => keluarga_id)
  const words = await findReceives(act, {
    kode_kabkota,
    program,
    hari: lastDayOf(periode),
    individuIds: ids,
    keluargaIds: ids,
  })
  const wordOf = new Map(words.map((word) => [word.keluarga_id ?? word.individu_id, word]))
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
      const isVacant = word?.status === 'ikut'
      const isMerged = payee?.isMerged === true
      let sebab: EndCause = 'berhenti'
      if (isVacant && (last === 'meninggal' || last === 'pindah')) sebab = last
      else if (isVacant ? isMerged : PASSED_ON.includes(word?.sumber ?? '')) sebab = 'bergabung'
      return [tempat_id, { sebab, isVacant, status_hidup: payee?.status_hidup, isMerged }]
    }),
  )
}

/** A person `i` as lists take them: a death or a merge holds until a second human has undone it. */
function stateSql(kode_kabkota: string): RawBuilder<unknown> {
  return sql`
    case when i.status_hidup = 'hidup' and not (${isLivingSql('i', { kode_kabkota })}) then 'meninggal'
      else i.status_hidup end as status_hidup,
    ${mergedIntoSql('i', { kode_kabkota })} is not null as "isMerged"`
}
