import { sql } from 'kysely'
import { type Act, type ActDeps, runAct } from '../../platform/audit/act.ts'
import { inReach } from '../../platform/db/outage.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { isDeclined } from '../../benefits/pengesahan/public.ts'
import { addUp, type Station } from './progress.ts'
import { bundleOfOpenCaseSql } from '../../core/perkara/bundle.ts'

export const PROGRESS_JOB = 'kemajuan.hitung'

interface Row extends Station {
  isHidden: boolean
  /** Counted apart, because outside roles don't read it. */
  dilindungi: boolean
}

/**
 * Job kemajuan.hitung: counts the open cases of every regency by village, kind and status. Each regency is a short
 * transaction of its own, which reads only its open cases, through the index of the queues.
 */
export async function countProgress(deps: ActDeps, sistem: Actor): Promise<void> {
  for (let after = ''; ;) {
    const kode = await runAct(deps, sistem, (act) => findNextRegency(act, after))
    if (kode === null) return
    await runAct(deps, { ...sistem, kabkota: kode }, (act) => countRegency(act, kode))
    after = kode
  }
}

/** Jumps from one regency to the next in the index. Those counted before stay in the list when their last case ends. */
async function findNextRegency({ tx }: Act, after: string): Promise<string | null> {
  const { rows } = await sql<{ kode: string | null }>`
    select least(
      (select min(kode_kabkota) from perkara where kode_kabkota > ${after} and tenggat is not null),
      (select min(kode_kabkota) from kemajuan where kode_kabkota > ${after} and ${inReach(tx)})) as kode`.execute(
    tx,
  )
  return rows[0]?.kode ?? null
}

/** Complaints are left out: the office that they are about must not learn of them. */
async function countRegency(act: Act, kode_kabkota: string): Promise<void> {
  const { rows } = await sql<Row>`
    select kode, "isHidden", jenis, status, dilindungi, sum(jumlah)::int as jumlah, sum(terlambat)::int as terlambat,
      count(*)::int as baris, count(*) filter (where terlambat > 0)::int as baris_terlambat, min(sejak) as sejak
    from (
      select p.kode_desa as kode, right(p.jalur, 6) = 'khusus' or p.segel > 0 as "isHidden", p.jenis, p.status,
        p.segel = 2 as dilindungi, ${bundleOfOpenCaseSql(act)} as bundle,
        count(*) as jumlah, count(*) filter (where p.tenggat <= ${act.now}) as terlambat, min(e.waktu) as sejak
      from perkara p join peristiwa e
        on e.perkara_id = p.perkara_id and e.urutan = p.urutan and e.kode_kabkota = p.kode_kabkota
      where p.kode_kabkota = ${kode_kabkota} and p.tenggat is not null and p.jenis <> 'pengaduan' and not ${isDeclined(act)}
      group by 1, 2, 3, 4, 5, 6) b
    group by 1, 2, 3, 4, 5 order by 1, 3, 4`.execute(act.tx)
  const isi = [...Map.groupBy(rows, ({ dilindungi }) => dilindungi).values()].flatMap((own) =>
    addUp(own, ({ jenis, status }) => `${jenis} ${status}`),
  )
  const per_desa = rows.filter(({ isHidden }) => !isHidden)
  await insertRows(
    act.tx,
    'kemajuan',
    [{ isi, per_desa, dihitung: act.now, kode_kabkota }],
    sql`(kode_kabkota) do update set isi = excluded.isi, per_desa = excluded.per_desa, dihitung = excluded.dihitung`,
  )
}
