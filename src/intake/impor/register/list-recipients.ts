import { sql } from 'kysely'
import { type Static, Type } from 'typebox'
import { Value } from 'typebox/value'
import { type Act, type ActDeps, runAct } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { enqueue } from '../../../platform/db/jobs/enqueue.ts'
import { enqueueUnranked } from '../../../core/penduduk/unranked.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import { withPlan } from '../../../platform/db/plans.ts'
import { receivesSql } from '../../../core/kepesertaan/receives.ts'
import { getImpor } from '../store/impor-store.ts'
import { berkasOf, berkasOfFile } from '../store/row-ids.ts'
import { recordJejak } from './jejak-store.ts'
import { isExcludedSql } from '../../../core/penduduk/awaited.ts'

export const RECIPIENTS_JOB = 'impor.penerima'

/** The ministry gives these only to people who are on its list. */
const FOR_LISTED: readonly string[] = ['BPNT', 'PKH', 'PBI']
const BATCH = 10_000
const JobInput = Type.Object({ impor_id: Type.String(), kode_kabkota: Type.String() })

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
  const { impor_id, kode_kabkota } = isi
  const people = await runAct(deps, sistem, (act) =>
    withPlan(act, 'hashJoins', async () => {
      const unlisted = await findUnlisted(act, kode_kabkota)
      await noteListed(act, isi, unlisted)
      return unlisted
    }),
  )
  for (let at = 0; at < people.length; at += BATCH) {
    // alone, because a cluster lets no transaction write a region's rows under two roles
    const { rows } = await runAct(deps, sistem, ({ tx }) =>
      sql<{ jumlah: number }>`
        select daftarkan_penerima(${people.slice(at, at + BATCH)}::uuid[], ${kode_kabkota}) as jumlah`.execute(
        tx,
      ),
    )
    const counted = { impor_id, jumlah: rows[0]?.jumlah ?? 0 }
    await runAct(deps, sistem, (act) =>
      recordAudit(act, { jenis: 'impor.list_recipients', kode_kabkota, subject_id: null, isi: counted }),
    )
  }
  await runAct(deps, sistem, (act) => enqueueUnranked(act, kode_kabkota))
}

/** The file's own people need no note: they leave with it. */
async function noteListed(
  act: Act,
  { impor_id, kode_kabkota }: Static<typeof JobInput>,
  people: readonly string[],
): Promise<void> {
  const berkas = berkasOfFile((await getImpor(act, impor_id)).sidik_bi)
  const known = people.filter((id) => berkasOf(id) !== berkas)
  await recordJejak(
    act,
    impor_id,
    'penerima',
    known.map((individu_id) => ({ individu_id, kode_kabkota })),
  )
}

async function findUnlisted({ tx }: Act, kode_kabkota: string): Promise<string[]> {
  const { rows } = await sql<{ individu_id: string }>`
    select distinct i.individu_id from (${receivesSql({ kode_kabkota })}) r
    left join (select * from anggota_keluarga where kode_kabkota = ${kode_kabkota} and sampai is null) a
      on a.keluarga_id = r.keluarga_id and a.kode_kabkota = r.kode_kabkota
    join individu i on i.individu_id = coalesce(r.individu_id, a.individu_id) and i.kode_kabkota = r.kode_kabkota
    where r.status = 'ikut' and r.sumber = 'impor' and r.program = any (${FOR_LISTED}::text[])
      and i.terdaftar_sejak is null and i.status_hidup = 'hidup' and i.digabung_ke is null
      and not exists (
        select from kelayakan k join perkara p on p.perkara_id = k.perkara_id and p.kode_kabkota = k.kode_kabkota
        where p.individu_id = i.individu_id and p.kode_kabkota = i.kode_kabkota and k.program = 'DTKS'
          and (${isExcludedSql('p')} or p.status in ('dihentikan', 'menunggu_daftar')))`.execute(tx)
  return rows.map(({ individu_id }) => individu_id)
}
