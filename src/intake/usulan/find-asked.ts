import { sql, type RawBuilder } from 'kysely'
import { inRegency } from '../../platform/db/citus.ts'
import { seesProtected } from '../../platform/db/protection.ts'
import type { Act } from '../../platform/audit/act.ts'
import { hidesPersonSql } from '../../core/perkara/secret.ts'

export interface Proposed {
  program: string | null
  individu_id: string
  isOpen: boolean
}

export async function findAskedPrograms(
  { tx }: Pick<Act, 'tx'>,
  kode_kabkota: string,
  perkaraIds: readonly string[],
): Promise<Proposed[]> {
  const { rows } = await sql<Proposed>`
    select u.program, p.individu_id, p.tenggat is not null as "isOpen"
    from usulan u join perkara p on p.perkara_id = u.perkara_id and p.kode_kabkota = u.kode_kabkota
    where u.perkara_id = any (${perkaraIds}::uuid[])
      and u.kode_kabkota = ${kode_kabkota}`.execute(tx)
  return rows
}

/** The open proposals of these people. `isAccompanied`: a companion has filed it, and says that he may read its result. */
export async function findOpenSenders(
  { tx }: Pick<Act, 'tx'>,
  records: readonly string[],
): Promise<{ perkara_id: string; isAccompanied: boolean }[]> {
  if (records.length === 0) return []
  const { rows } = await sql<{ perkara_id: string; isAccompanied: boolean }>`
    select p.perkara_id, exists (select from persetujuan s
      where s.perkara_id = p.perkara_id and s.kode_kabkota = p.kode_kabkota and s.cara <> 'tiket'
        and s.dicabut_pada is null and 'menerima_kabar' = any (s.keperluan)) as "isAccompanied"
    from perkara p join usulan u on u.perkara_id = p.perkara_id and u.kode_kabkota = p.kode_kabkota
    where p.individu_id = any (${records}::uuid[]) and ${inRegency(tx, 'p')} and p.tenggat is not null`.execute(
    tx,
  )
  return rows
}

/** A row for each open proposal of these people that is not secret. One that asks for no aid has no programme. */
export async function findOpenlyAsked(
  { tx }: Pick<Act, 'tx'>,
  kode_kabkota: string,
  records: readonly string[],
): Promise<{ program: string | null }[]> {
  const { rows } = await sql<{ program: string | null }>`
    select case when u.jenis_usulan = 'bansos' then u.program end as program
    from perkara p join usulan u on u.perkara_id = p.perkara_id and u.kode_kabkota = p.kode_kabkota
    where p.individu_id = any (${records}::uuid[]) and p.kode_kabkota = ${kode_kabkota}
      and p.tenggat is not null and not ${hidesPersonSql()}`.execute(tx)
  return rows
}

/** The open proposal for this programme that one of these people has. Secret ones are left out. */
export async function findOpenRequest(
  { tx }: Pick<Act, 'tx'>,
  people: readonly { records: readonly string[] }[],
  program: string,
): Promise<{ perkara_id: string; status: string } | null> {
  const { rows } = await sql<{ perkara_id: string; status: string }>`
    select p.perkara_id, p.status from perkara p
    where p.individu_id = any (${people.flatMap(({ records }) => records)}::uuid[]) and ${inRegency(tx, 'p')}
      and p.tenggat is not null and ${asksForSql([program])} and not ${hidesPersonSql()}
    order by p.created_at, p.perkara_id limit 1`.execute(tx)
  return rows[0] ?? null
}

/** A person's open proposals for a programme, and `also_id` even if it is closed. Secret ones are left out. */
export async function findAskingFor(
  { tx }: Pick<Act, 'tx'>,
  { individu_id, kode_kabkota }: Record<'individu_id' | 'kode_kabkota', string>,
  program: string,
  also_id: string,
): Promise<{ perkara_id: string }[]> {
  const { rows } = await sql<{ perkara_id: string }>`
    select p.perkara_id from perkara p join usulan u on u.perkara_id = p.perkara_id and u.kode_kabkota = p.kode_kabkota
    where p.individu_id = ${individu_id} and p.kode_kabkota = ${kode_kabkota} and u.program = ${program}
      and not ${hidesPersonSql()} and (p.tenggat is not null or p.perkara_id = ${also_id})`.execute(tx)
  return rows
}

/** What these records' proposals in one of these statuses ask for. */
export async function findProgramsInStatus(
  { tx }: Pick<Act, 'tx'>,
  kode_kabkota: string,
  records: readonly string[],
  statuses: readonly string[],
): Promise<string[]> {
  const { rows } = await sql<{ program: string }>`
    select u.program from perkara p join usulan u on u.perkara_id = p.perkara_id and u.kode_kabkota = p.kode_kabkota
    where p.individu_id = any (${records}::uuid[]) and p.kode_kabkota = ${kode_kabkota} and p.status = any (${statuses}::text[])`.execute(
    tx,
  )
  return rows.map((row) => row.program)
}

/** Checked proposals that wait for a list, by programme. */
export async function countAwaitingRegent(
  { tx, actor }: Act,
  kode_kabkota: string,
): Promise<ReadonlyMap<string, number>> {
  const { rows } = await sql<{ program: string; jumlah: number }>`
    select u.program, count(*)::int as jumlah
    from perkara p join usulan u on u.perkara_id = p.perkara_id and u.kode_kabkota = p.kode_kabkota
    where p.kode_kabkota = ${kode_kabkota} and p.jenis = 'usulan' and p.status = 'lolos_daerah' and p.tenggat is not null
      and ${seesProtected(actor) ? sql`true` : sql`p.segel = 0 and not ${hidesPersonSql()}`}
    group by u.program`.execute(tx)
  return new Map(rows.map(({ program, jumlah }) => [program, jumlah]))
}

interface ReceiptLine {
  perkara_id: string
  individu_id: string
  nama_lengkap: string
  program: string
  created_at: Date
  kode_kabkota: string
}

/** Who asks for what in these proposals, without protected people. */
export async function findReceiptLines(
  { tx }: Pick<Act, 'tx'>,
  perkaraIds: readonly string[],
): Promise<ReceiptLine[]> {
  const { rows } = await sql<ReceiptLine>`
    select p.perkara_id, p.individu_id, i.nama_lengkap, coalesce(u.program, 'DTKS') as program, p.created_at, p.kode_kabkota
    from perkara p join usulan u on u.perkara_id = p.perkara_id and u.kode_kabkota = p.kode_kabkota
    join individu i on i.individu_id = p.individu_id and i.kode_kabkota = p.kode_kabkota
    where p.perkara_id = any (${perkaraIds}::uuid[]) and i.protection_level = 'biasa' and ${inRegency(tx, 'p')}`.execute(
    tx,
  )
  return rows
}

/** The case `p` is a proposal that names one of these programmes. */
export function asksForSql(programs: readonly string[]): RawBuilder<unknown> {
  return sql`exists (select from usulan u
    where u.perkara_id = p.perkara_id and u.kode_kabkota = p.kode_kabkota and u.program = any (${programs}::text[]))`
}

/** The row's case proposes somebody for aid from one of these programmes. */
export function asksForAidSql(table: string, programs: readonly string[]): RawBuilder<unknown> {
  const row = sql.ref(table)
  return sql`exists (select from usulan u where u.perkara_id = ${row}.perkara_id and u.kode_kabkota = ${row}.kode_kabkota
    and u.jenis_usulan = 'bansos' and u.program = any (${programs}::text[]))`
}
