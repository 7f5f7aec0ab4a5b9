import { sql } from 'kysely'
import { Type } from 'typebox'
import { Value } from 'typebox/value'
import { type Act, type ActDeps, runAct } from '../../platform/audit/act.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { isCorrection, nextPeriode } from '../../core/periode/periode.ts'
import { PROGRAMS } from '../program/load-programs.ts'
import { DTKS } from './rule.ts'
import { isLivingSql } from '../../core/penduduk/awaited.ts'

/** Why a decision keeps somebody out who is dead: they were in the register, or had asked for it. */
const DEAD: readonly string[] = ['dtks.dikeluarkan_meninggal', 'meninggal']

const PERSONAL = PROGRAMS.filter(({ isPersonal }) => isPersonal).map(({ program }) => program)

const Region = Type.Object({ kode_kabkota: Type.String() })

/**
 * Job penetapan.hidup_lagi: a decision took people out as dead who live, as a second human has confirmed. The next one gives back what they and their families lost,
 * and the months in between are owed.
 */
export async function oweAlive(setara: ActDeps, sistem: Actor, isi: unknown): Promise<void> {
  if (!Value.Check(Region, isi)) throw new Error('a job without a regency')
  const { kode_kabkota } = isi
  await runAct(setara, { ...sistem, kabkota: kode_kabkota }, async (act) => {
    const lost = [...(await findLost(act, kode_kabkota)), ...(await findLostDaerah(act, kode_kabkota))]
    // what ends by a correction ends with the next month
    const owed = lost.map(({ dari, ...row }) => ({
      ...{ ...row, dari: isCorrection(dari) ? nextPeriode(dari) : dari, kode_kabkota },
    }))
    await insertRows(act.tx, 'kelayakan_utang', owed, sql`do nothing`)
  })
}

interface Lost {
  individu_id: string
  kematian_id: string
  program: string
  dari: string
}

/**
 * Their line in the register, and the places that were theirs or their family's the month before and that it has lost since, but not
 * by a letter.
 */
async function findLost({ tx }: Act, kode_kabkota: string): Promise<Lost[]> {
  const codes = PROGRAMS.map(({ program }) => program)
  const own = (table: string) => sql`${sql.ref(`${table}.kode_kabkota`)} = ${kode_kabkota}`
  const { rows } = await sql<Lost>`
    with orang as (
      select distinct on (k.individu_id) k.individu_id, k.kematian_id from kematian k
      join individu i on i.individu_id = k.individu_id and i.kode_kabkota = k.kode_kabkota
      where ${own('k')} and ${isLivingSql('i')} and i.terdaftar_sejak is null
      order by k.individu_id, k.waktu desc),
    rumah as (
      select individu_id, individu_id as keluarga_id from orang
      union
      select a.individu_id, a.keluarga_id from anggota_keluarga a join orang o on o.individu_id = a.individu_id
      where ${own('a')} and a.sampai is null),
    akhir as (
      select distinct on (b.individu_id) b.individu_id, b.periode as dari, (
        select max(l.periode) from penetapan_kabkota l where ${own('l')} and l.periode < b.periode) as lalu
      from penetapan_kabkota p join penetapan_butir b on b.periode = p.periode
      join rumah r on r.keluarga_id = b.keluarga_id and r.individu_id = b.individu_id
      where ${own('p')} and ${own('b')} and b.program = ${DTKS} and b.alasan = any (${DEAD}::text[])
      order by b.individu_id, b.periode desc)
    select o.individu_id, o.kematian_id, h.program, h.dari
    from orang o join (
      select individu_id, ${DTKS}::text as program, dari from akhir
      union
      -- what was due in that month, and could not be given to somebody who had died again
      select a.individu_id, u.program, a.dari
      from akhir a join kelayakan_utang u on u.individu_id = a.individu_id and ${own('u')}
        and u.sampai = case when a.dari like '%.%' then to_char((left(a.dari, 7) || '-01')::date - 1, 'YYYY-MM') else left(a.lalu, 7) end
      union
      select a.individu_id, l.program, a.dari
      from akhir a join rumah r on r.individu_id = a.individu_id
      join penetapan_butir l on l.keluarga_id = r.keluarga_id and l.periode = a.lalu and ${own('l')} and l.nomor is not null
        and l.program = any (${codes}::text[])
        and not exists (select from daftar_daerah d where ${own('d')} and d.program = l.program and d.periode <= a.dari)
      where case when l.program = any (${PERSONAL}::text[]) then l.individu_id = a.individu_id
        else not exists (
          select from penetapan_butir n where ${own('n')} and n.program = l.program and n.keluarga_id = l.keluarga_id
            and n.periode = a.dari and (n.nomor is not null or n.alasan = 'program.dikecualikan')) end) h on h.individu_id = o.individu_id
    order by o.individu_id, h.program`.execute(tx)
  return rows
}

/** The places, theirs or their family's, that a list of the regency's own ended while they counted as dead, but not by a letter. */
async function findLostDaerah({ tx }: Act, kode_kabkota: string): Promise<Lost[]> {
  const isTheirs = (line: string) =>
    sql`(d.program <> all (${PERSONAL}::text[]) or ${sql.ref(`${line}.individu_id`)} = k.individu_id)`
  const { rows } = await sql<Lost>`
    select distinct on (k.individu_id, d.program, d.periode) k.individu_id, k.kematian_id, d.program, d.periode as dari
    from kematian k
    join individu i on i.individu_id = k.individu_id and i.kode_kabkota = k.kode_kabkota
    left join anggota_keluarga a on a.individu_id = k.individu_id and a.kode_kabkota = k.kode_kabkota and a.sampai is null
    join daftar_daerah d on d.kode_kabkota = k.kode_kabkota and d.waktu >= k.waktu
    join penetapan_butir l on l.kode_kabkota = d.kode_kabkota and l.program = d.program and l.periode = d.periode_lalu
      and l.keluarga_id = coalesce(a.keluarga_id, k.individu_id) and l.nomor is not null and ${isTheirs('l')}
    where k.kode_kabkota = ${kode_kabkota} and ${isLivingSql('i')}
      and exists (select from kematian_keterangan h
        where h.individu_id = k.individu_id and h.kode_kabkota = k.kode_kabkota and h.arah = 'hidup' and h.waktu >= d.waktu)
      and not exists (select from penetapan_butir n
        where n.kode_kabkota = d.kode_kabkota and n.program = d.program and n.periode = d.periode
          and n.keluarga_id = l.keluarga_id and ${isTheirs('n')} and (n.nomor is not null or n.alasan = 'program.dikecualikan'))
    order by k.individu_id, d.program, d.periode, k.waktu desc`.execute(tx)
  return rows
}
