import { sql } from 'kysely'
import { findReceives } from '../../core/kepesertaan/receives.ts'
import type { Act } from '../../platform/audit/act.ts'
import { insureBeside, releasePlaces, takePlaces } from './tempat.ts'
import { countedSql } from '../../core/penduduk/catatan-bantuan.ts'

interface Held {
  individu_id: string
  hasPlace: boolean
}

/**
 * Lets the ledger follow the ministry's recorded word about these people: whom it stops has no place, and who was insured by
 * BPJS gets one again when the stop no longer holds. A removal that the office asked for still waits for BPJS's answer.
 */
export async function followRecorded(act: Act, kode_kabkota: string, ids: readonly string[]): Promise<void> {
  const held = await findHeld(act, kode_kabkota, ids)
  if (held.size === 0) return
  const words = await findReceives(act, { kode_kabkota, program: 'PBI', individuIds: [...held.keys()] })
  const stopped = words.flatMap(({ individu_id, status, pencatatan_id }) =>
    individu_id && held.get(individu_id) && status === 'berhenti' && pencatatan_id ? individu_id : [],
  )
  if (stopped.length > 0) await releasePlaces(act, kode_kabkota, stopped)
  const back = words.flatMap(({ individu_id, status, tanggal_sumber: aktif_sejak }) =>
    individu_id && !held.get(individu_id) && status === 'ikut'
      ? { individu_id, perkara_id: null, aktif_sejak }
      : [],
  )
  const seated = await takePlaces(act, kode_kabkota, back)
  const others = back.filter(({ individu_id }) => !seated.has(individu_id))
  await insureBeside(act, kode_kabkota, 'di_luar', others)
}

/** Those who have a place (true), or who have none although BPJS last said that they are insured (false). */
async function findHeld(
  act: Act,
  kode_kabkota: string,
  ids: readonly string[],
): Promise<Map<string, boolean>> {
  const { rows } = await sql<Held>`
    select i.individu_id, t.tempat_id is not null as "hasPlace" from individu i
    left join pbi_tempat t on t.individu_id = i.individu_id and t.kode_kabkota = i.kode_kabkota
    where i.individu_id = any (${ids}::uuid[]) and i.kode_kabkota = ${kode_kabkota}
      and (t.tempat_id is not null or i.status_hidup = 'hidup' and 'ikut' = (select b.status from ${countedSql()} b
        where b.individu_id = i.individu_id and b.kode_kabkota = i.kode_kabkota and b.program = 'PBI' and b.sumber = 'bpjs'
        order by b.tanggal_sumber desc, b.created_at desc limit 1))
      and not exists (select from perkara p where p.individu_id = i.individu_id and p.kode_kabkota = i.kode_kabkota
        and p.jenis = 'pbi' and p.jalur = 'hapus' and p.status in ('ditetapkan', 'didaftarkan_bpjs'))`.execute(
    act.tx,
  )
  return new Map(rows.map(({ individu_id, hasPlace }) => [individu_id, hasPlace]))
}
