import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { inRegency } from '../../platform/db/citus.ts'
import type { KodeKabar } from './kabar.ts'
import type { NewKabar } from './kabar-store.ts'

/** These only say that a proposal, for aid or for its end, has come to nothing. */
const ENDINGS: readonly KodeKabar[] = ['usulan.ditarik', 'usulan.meninggal', 'kelayakan.tetap']

/**
 * Leaves out the end of a proposal that its person never heard of: no notice was sent or printed, and she has not answered or
 * been visited. One for aid must also come from a file or an outsider, while she has no PIN and no proposal of her own.
 * The notices that still wait are overtaken by the case's status.
 */
export async function dropUnaware(act: Act, notices: readonly NewKabar[]): Promise<readonly NewKabar[]> {
  const ended = notices.flatMap(({ kode, perkara_id }) => (ENDINGS.includes(kode) && perkara_id) || [])
  if (ended.length === 0) return notices
  const tickets = sql`select t.tiket from tiket t where t.perkara_id = p.perkara_id and t.kode_kabkota = p.kode_kabkota`
  const { rows } = await sql<{ perkara_id: string }>`
    select p.perkara_id from perkara p
    where p.perkara_id = any (${ended}::uuid[]) and ${inRegency(act.tx, 'p')}
      and (p.jenis = 'kelayakan' or (p.kanal = 'impor' or exists (${tickets} and t.pengusul = 'lain'))
      and not exists (${tickets} and t.pengusul is distinct from 'lain' and t.pin_bi is not null)
      and not exists (select o.perkara_id from perkara o where o.individu_id = p.individu_id and o.kode_kabkota = p.kode_kabkota
        and o.perkara_id <> p.perkara_id and o.jenis = 'usulan' and o.status = 'duplikat' and o.kanal <> 'impor'))
      and not exists (select e.urutan from peristiwa e where e.perkara_id = p.perkara_id and e.kode_kabkota = p.kode_kabkota
        and (e.tindakan = 'answerKelayakan' or p.jenis = 'usulan' and e.ke in ('terverifikasi_lapangan', 'layak')))
      and not exists (select k.kabar_id from kabar k
        join perkara c on c.perkara_id = k.perkara_id and c.kode_kabkota = k.kode_kabkota
        where k.individu_id = p.individu_id and k.kode_kabkota = p.kode_kabkota and p.perkara_id in (c.perkara_id, c.akar_id)
          and (k.status in ('terkirim', 'sampai') or k.cetakan_id is not null))`.execute(act.tx)
  const unaware = new Set(rows.map((row) => row.perkara_id))
  return notices.filter(({ kode, perkara_id }) => !ENDINGS.includes(kode) || !unaware.has(perkara_id ?? ''))
}
