import { sql } from 'kysely'
import { type Static, Type } from 'typebox'
import { Value } from 'typebox/value'
import { type Act, type ActDeps, runAct } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { arrayOf } from '../../../platform/db/insert-rows.ts'
import { enqueue } from '../../../platform/db/jobs/enqueue.ts'
import { enqueueUnranked } from '../../../core/penduduk/unranked.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import { withPlan } from '../../../platform/db/plans.ts'
import { receivesSql } from '../../../core/kepesertaan/receives.ts'
import { findImpor } from '../store/impor-store.ts'
import { berkasOf, berkasOfFile } from '../store/row-ids.ts'
import { recordJejak } from './jejak-store.ts'
import { isExcludedSql } from '../../../core/penduduk/awaited.ts'
import { statementsSql } from '../../../core/kepesertaan/ask/statements.ts'
import { markAsOwner } from '../../../platform/db/stale/write-marks.ts'
import { confirmedNotesSql } from '../../../core/penduduk/catatan-bantuan.ts'

export const RECIPIENTS_JOB = 'impor.penerima'

/** The ministry gives these only to people who are on its list. */
const FOR_LISTED: readonly string[] = ['BPNT', 'PKH', 'PBI']
const BATCH = 10_000
const JobInput = Type.Object({ impor_id: Type.String(), kode_kabkota: Type.String() })

type FileInRegency = Static<typeof JobInput>
type Run = <T>(fn: (act: Act) => Promise<T>) => Promise<T>

interface Cause {
  individu_id: string
  /** Null for aid from before notes were kept, or from another regency. */
  impor_id: string | null
}

/** Where the ministry is on the installation, it says itself who is on its list. */
export async function enqueueRecipients(act: Act, impor_id: string, kode_kabkota: string): Promise<void> {
  if (!act.luar.includes('kementerian')) return enqueueUnranked(act, kode_kabkota)
  await enqueue(act.tx, {
    nama: RECIPIENTS_JOB,
    isi: { impor_id, kode_kabkota },
    key: `${impor_id} ${kode_kabkota}`,
  })
}

/**
 * Job impor.penerima: who receives the ministry's aid by an imported register is on the ministry's list, since the month of that
 * file. Nobody comes back this way who was taken off it.
 */
export async function listRecipients(deps: ActDeps, sistem: Actor, isi: unknown): Promise<void> {
  if (!Value.Check(JobInput, isi)) return
  const run: Run = (fn) => runAct(deps, sistem, fn)
  await listFound(run, isi, (act) => findUnlisted(act, isi.kode_kabkota))
  await run((act) => enqueueUnranked(act, isi.kode_kabkota))
}

/** Of the people who lost their listing with this file, lists again and returns those who have aid by another one. */
export async function relistRecipients(
  run: Run,
  file: FileInRegency,
  lost: ReadonlySet<string>,
): Promise<Set<string>> {
  const people = await listFound(run, file, async (act) => {
    if (lost.size === 0 || !act.luar.includes('kementerian')) return []
    const unlisted = (await findUnlisted(act, file.kode_kabkota)).filter((id) => lost.has(id))
    // this file's aid may have stayed for a protected member, which the others' listing must not show
    return findAidedByOthers(act, file, unlisted)
  })
  return new Set(people)
}

/** Those of these people who have the ministry's aid by another file. */
export async function findAidedByOthers(
  act: Act,
  { impor_id, kode_kabkota }: FileInRegency,
  people: readonly string[],
): Promise<string[]> {
  const others = (await findAidFiles(act, kode_kabkota, people)).filter((one) => one.impor_id !== impor_id)
  return [...new Set(others.map(({ individu_id }) => individu_id))]
}

async function listFound(
  run: Run,
  { impor_id, kode_kabkota }: FileInRegency,
  find: (act: Act) => Promise<string[]>,
): Promise<string[]> {
  const people = await run((act) =>
    withPlan(act, 'hashJoins', async () => {
      const unlisted = await find(act)
      if (unlisted.length > 0) await noteListed(act, kode_kabkota, unlisted)
      return unlisted
    }),
  )
  for (let at = 0; at < people.length; at += BATCH) {
    // alone, because a cluster lets no transaction write a region's rows under two roles
    const { rows } = await run(async ({ tx }) => {
      const batch = people.slice(at, at + BATCH)
      await markAsOwner(tx, kode_kabkota, batch)
      return sql<{ jumlah: number }>`
        select daftarkan_penerima(${batch}::uuid[], ${kode_kabkota}) as jumlah`.execute(tx)
    })
    const counted = { impor_id, jumlah: rows[0]?.jumlah ?? 0 }
    await run((act) =>
      recordAudit(act, { jenis: 'impor.list_recipients', kode_kabkota, subject_id: null, isi: counted }),
    )
  }
  return people
}

/**
 * Notes a listing under each file that gave the aid or placed the person in a family, whichever file's job this is.
 * A file's own people need no note: they leave with it.
 */
async function noteListed(act: Act, kode_kabkota: string, people: readonly string[]): Promise<void> {
  const { rows: placed } = await sql<Cause>`
    select individu_id, impor_id from impor_jejak
    where kode_kabkota = ${kode_kabkota} and hal = 'anggota' and individu_id = any (${arrayOf('uuid', people)})`.execute(
    act.tx,
  )
  const causes = placed.concat(await findAidFiles(act, kode_kabkota, people))
  for (const [impor_id, own] of Map.groupBy(causes, (cause) => cause.impor_id)) {
    const impor = impor_id === null ? null : await findImpor(act, impor_id)
    if (!impor) continue
    const berkas = berkasOfFile(impor.sidik_bi)
    const known = own.filter(({ individu_id }) => berkasOf(individu_id) !== berkas)
    await recordJejak(
      act,
      impor.impor_id,
      'penerima',
      known.map(({ individu_id }) => ({ individu_id, kode_kabkota })),
    )
  }
}

/** The files whose word counts that these people or their families receive the ministry's aid. */
async function findAidFiles({ tx }: Act, kode_kabkota: string, people: readonly string[]): Promise<Cause[]> {
  if (people.length === 0) return []
  const { rows } = await sql<Cause>`
    select distinct coalesce(b.individu_id, a.individu_id) as individu_id, p.bundel_id as impor_id
    from (${statementsSql(kode_kabkota)}) b
    left join (select * from anggota_keluarga where kode_kabkota = ${kode_kabkota} and sampai is null) a
      on a.keluarga_id = b.keluarga_id and a.kode_kabkota = b.kode_kabkota
    left join (${confirmedNotesSql(kode_kabkota)}) p
      on p.catatan_id = b.catatan_id and p.kode_kabkota = b.kode_kabkota
    where b.status = 'ikut' and b.sumber = 'impor' and b.program = any (${FOR_LISTED}::text[])
      and (b.warisan or b.pindah_id is not null or p.diterima)
      and coalesce(b.individu_id, a.individu_id) = any (${arrayOf('uuid', people)})`.execute(tx)
  return rows
}

async function findUnlisted({ tx }: Act, kode_kabkota: string): Promise<string[]> {
  const { rows } = await sql<{ individu_id: string }>`
    select distinct i.individu_id from (${receivesSql({ kode_kabkota })}) r
    left join (select * from anggota_keluarga where kode_kabkota = ${kode_kabkota} and sampai is null) a
      on a.keluarga_id = r.keluarga_id and a.kode_kabkota = r.kode_kabkota
    join individu i on i.individu_id = coalesce(r.individu_id, a.individu_id) and i.kode_kabkota = r.kode_kabkota
    where r.status = 'ikut' and r.sumber = 'impor' and r.program = any (${FOR_LISTED}::text[])
      and i.terdaftar_sejak is null and i.status_hidup = 'hidup' and i.digabung_ke is null`.execute(tx)
  if (rows.length === 0) return []
  // a statement of its own, which Citus on PostgreSQL 17 can't plan inside the other
  const { rows: removed } = await sql<{ individu_id: string }>`
    select p.individu_id from kelayakan k join perkara p on p.perkara_id = k.perkara_id and p.kode_kabkota = k.kode_kabkota
    where p.kode_kabkota = ${kode_kabkota} and k.program = 'DTKS'
      and (${isExcludedSql('p')} or p.status in ('dihentikan', 'menunggu_daftar'))`.execute(tx)
  const barred = new Set(removed.map(({ individu_id }) => individu_id))
  return rows.flatMap(({ individu_id }) => (barred.has(individu_id) ? [] : individu_id))
}
