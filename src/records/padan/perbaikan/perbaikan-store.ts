import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { USABLE } from '../../../intake/rujukan/open-rujukan.ts'
import type { PadanColumn } from '../pemadanan.ts'
import { standsSql } from '../../../core/perkara/undo/standing.ts'

/** Fields that only these tasks have: names of the columns that differ. */
export interface Perbaikan {
  kolom_beda: readonly PadanColumn[]
}

/** Reads the answer that opened each task. */
export async function readPerbaikan(
  act: Act,
  ids: readonly string[],
): Promise<ReadonlyMap<string, Perbaikan>> {
  const { rows } = await sql<Perbaikan & { perkara_id: string }>`
    select e.perkara_id, m.kolom_beda from peristiwa e
    join pemadanan m on m.pemadanan_id = e.acuan and m.kode_kabkota = e.kode_kabkota
    where e.perkara_id = any (${ids}::uuid[]) and e.urutan = 1`.execute(act.tx)
  return new Map(rows.map(({ perkara_id, ...row }) => [perkara_id, row]))
}

/** The open tasks about these people in a regency, locked until the commit: person → case. */
export async function lockPerbaikan(
  act: Act,
  kode_kabkota: string,
  individuIds: readonly string[],
): Promise<ReadonlyMap<string, string>> {
  const { rows } = await sql<{ individu_id: string; perkara_id: string }>`
    select individu_id, perkara_id from perkara
    where individu_id = any (${individuIds}::uuid[]) and kode_kabkota = ${kode_kabkota}
      and jenis = 'perbaikan' and tenggat is not null
    order by perkara_id for update`.execute(act.tx)
  return new Map(rows.map((row) => [row.individu_id, row.perkara_id]))
}

/**
 * Which of these people have a difference but no task for it: living people without an open task, without a proposal
 * that waits for a repair or a NIK, without a referral that is open or that they closed themselves, and whose
 * difference was not accepted after the registry first reported it.
 */
export async function findUnattended(
  act: Act,
  kode_kabkota: string,
  individuIds: readonly string[],
): Promise<ReadonlySet<string>> {
  if (individuIds.length === 0) return new Set()
  const { rows } = await sql<{ individu_id: string }>`
    select i.individu_id from individu i
    join padan_individu s on s.individu_id = i.individu_id and s.kode_kabkota = i.kode_kabkota
    join pemadanan m on m.pemadanan_id = s.pemadanan_id and m.kode_kabkota = s.kode_kabkota
    where i.individu_id = any (${individuIds}::uuid[]) and i.kode_kabkota = ${kode_kabkota} and i.status_hidup = 'hidup'
      and not exists (
        select from perkara p
        left join peristiwa e on e.perkara_id = p.perkara_id and e.kode_kabkota = p.kode_kabkota
          and e.tindakan in ('acceptMatch', 'acceptDifference', 'acceptWithoutNik') and e.waktu >= m.waktu
        where p.individu_id = i.individu_id and p.kode_kabkota = i.kode_kabkota and (e.perkara_id is not null and ${standsSql()}
          or (p.jenis = 'perbaikan' and p.tenggat is not null)
          or (p.jenis = 'rujukan' and p.status not in ('selesai', 'ditarik'))
          or (p.jenis = 'usulan' and p.status in ('perlu_perbaikan', 'menunggu_nik'))))`.execute(act.tx)
  return new Set(rows.map((row) => row.individu_id))
}

/** The oldest open proposal of each of these people, if it has no referral: person → case. */
export async function findUnreferred(
  act: Act,
  kode_kabkota: string,
  individuIds: readonly string[],
): Promise<ReadonlyMap<string, string>> {
  const { rows } = await sql<{ individu_id: string; perkara_id: string }>`
    select distinct on (p.individu_id) p.individu_id, p.perkara_id from perkara p
    where p.individu_id = any (${individuIds}::uuid[]) and p.kode_kabkota = ${kode_kabkota}
      and p.jenis = 'usulan' and p.tenggat is not null and not exists (
        select from perkara r
        where r.akar_id = p.perkara_id and r.kode_kabkota = p.kode_kabkota and r.jenis = 'rujukan')
    order by p.individu_id, p.created_at, p.perkara_id`.execute(act.tx)
  return new Map(rows.map((row) => [row.individu_id, row.perkara_id]))
}

/** Open tasks about people of a regency whose record was merged into another one or is void, or who count as dead. */
export async function findIdle(act: Act, kode_kabkota: string): Promise<string[]> {
  const { rows } = await sql<{ perkara_id: string }>`
    select p.perkara_id from perkara p
    join individu i on i.individu_id = p.individu_id and i.kode_kabkota = p.kode_kabkota
    where p.kode_kabkota = ${kode_kabkota} and p.jenis = 'perbaikan' and p.tenggat is not null
      and (i.digabung_ke is not null or i.status_hidup in ('meninggal', 'batal'))`.execute(act.tx)
  return rows.map((row) => row.perkara_id)
}

/** People of a regency with an open referral whose record was merged into one that has a NIK. */
export async function findMergedWithNik(act: Act, kode_kabkota: string): Promise<string[]> {
  const { rows } = await sql<{ individu_id: string }>`
    select distinct i.individu_id from perkara p
    join individu i on i.individu_id = p.individu_id and i.kode_kabkota = p.kode_kabkota
    join individu r on r.individu_id = i.digabung_ke and r.kode_kabkota = i.kode_kabkota
    where p.kode_kabkota = ${kode_kabkota} and p.jenis = 'rujukan' and p.tenggat is not null
      and r.nik_bi is not null and r.status_padan = any (${USABLE}::text[])`.execute(act.tx)
  return rows.map((row) => row.individu_id)
}

/** The open task about a person who is dead according to the registry, or null. */
export async function findTugasKematian(act: Act, individu_id: string): Promise<string | null> {
  const { rows } = await sql<{ perkara_id: string }>`
    select perkara_id from perkara where individu_id = ${individu_id}
      and jenis = 'perbaikan' and jalur = 'meninggal' and tenggat is not null`.execute(act.tx)
  return rows[0]?.perkara_id ?? null
}

/** Which of these people are dead according to the registry. */
export async function findSaidDead(act: Act, individuIds: readonly string[]): Promise<ReadonlySet<string>> {
  const { rows } = await sql<{ individu_id: string }>`
    select individu_id from individu
    where individu_id = any (${individuIds}::uuid[]) and status_padan = 'meninggal'`.execute(act.tx)
  return new Set(rows.map((row) => row.individu_id))
}
