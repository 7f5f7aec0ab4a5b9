import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { homesSql } from '../../../core/kepesertaan/follow-payees.ts'
import { findSeorangBulk } from '../../../core/penduduk/merged-store.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { isForPupils } from '../payees/pupils.ts'
import { findScheme, periodOf } from '../reconcile/scheme.ts'
import { findCollected } from './find-collected.ts'
import { findJadwal, type Jadwal } from './jadwal-store.ts'

/** An announcement that is true for one reader. */
export interface PayDay extends Jadwal {
  months: readonly string[]
  reader_id: string
  /** The reader's family. */
  keluarga_id: string
  isPayee: boolean
  /** False: it is the payee's own matter. */
  isShared: boolean
}

interface Member {
  individu_id: string
  keluarga_id: string
  kode_desa: string
}

/** The coming days on which these people, or their families, collect aid; the nearest first. Page, SMS and letter all ask here. */
export async function findPayDays(
  act: Act,
  kode_kabkota: string,
  readers: readonly string[],
): Promise<PayDay[]> {
  const announced = readers.length > 0 ? await findJadwal(act, kode_kabkota) : []
  if (announced.length === 0) return []
  return withScope(act, SCOPE.allCases, async () => {
    const members = await findMembers(act, kode_kabkota, readers)
    if (members.length === 0) return []
    const recordsOf = await findSeorangBulk(
      act,
      members.map(({ individu_id }) => individu_id),
    )
    const memberOf = new Map(
      members.flatMap((one) =>
        (recordsOf.get(one.individu_id) ?? [one.individu_id]).map((id) => [id, one] as const),
      ),
    )
    const records = [...memberOf.keys()]
    const { rows: homes } = await homesSql(kode_kabkota, records).execute(act.tx)
    const among = { records, families: [...new Set(homes.map(({ keluarga_id }) => keluarga_id))] }
    const readersOf = Map.groupBy(
      members.filter((one) => readers.includes(one.individu_id)),
      (one) => one.keluarga_id,
    )
    const days = new Map<string, PayDay>()
    for (const all of Map.groupBy(announced, (one) => `${one.program} ${one.periode}`).values()) {
      const { program = '', periode = '' } = all[0] ?? {}
      const scheme = await findScheme(act, kode_kabkota, program)
      const isNear = members.some(({ kode_desa }) => kode_desa.startsWith(scheme?.anggaran?.kode_desa ?? ''))
      if (!scheme || !isNear) continue
      const months = periodOf(scheme, periode)
      for (const place of await findCollected(act, { ...scheme, periode, months }, among)) {
        const payee = memberOf.get(place.individu_id)
        // they are ordered by code, so the narrowest region is the last
        const jadwal =
          payee && all.findLast((one) => (place.kode_desa ?? payee.kode_desa).startsWith(one.kode_wilayah))
        if (!jadwal || jadwal.tanggal < dateOf(act.now)) continue
        // one adult's programme may tell of her health, and a new husband is not told of her former family's place
        const isShared = scheme.isPersonal ? isForPupils(program) : place.keluarga_id === payee.keluarga_id
        for (const { individu_id: reader_id, keluarga_id } of readersOf.get(payee.keluarga_id) ?? []) {
          const isPayee = reader_id === payee.individu_id
          if (isShared || isPayee)
            days.set(`${reader_id} ${jadwal.jadwal_id}`, {
              ...jadwal,
              months,
              reader_id,
              keluarga_id,
              isPayee,
              isShared,
            })
        }
      }
    }
    return [...days.values()].toSorted((a, b) => a.tanggal.localeCompare(b.tanggal))
  })
}

/** The readers and their families, without anybody who is sealed, dead or gone. */
async function findMembers({ tx }: Act, kode_kabkota: string, readers: readonly string[]): Promise<Member[]> {
  const current = sql`anggota_keluarga where kode_kabkota = ${kode_kabkota} and sampai is null`
  const families = sql`array(select keluarga_id from ${current} and individu_id = any (${readers}::uuid[]))`
  const { rows } = await sql<Member>`
    select i.individu_id, coalesce(a.keluarga_id, i.individu_id) as keluarga_id, i.kode_desa from individu i
    left join anggota_keluarga a on a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota and a.sampai is null
    where i.kode_kabkota = ${kode_kabkota} and i.protection_level = 'biasa' and i.status_hidup = 'hidup' and i.digabung_ke is null
      and i.individu_id = any (array(select unnest(${readers}::uuid[])
        union all select individu_id from ${current} and keluarga_id = any (${families})))
    order by i.individu_id`.execute(tx)
  return rows
}
