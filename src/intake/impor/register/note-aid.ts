import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { insertGuarded } from '../../../platform/audit/ledger.ts'
import type { NewKepesertaan } from '../../../core/kepesertaan/kepesertaan-store.ts'
import { noteKepesertaan } from '../../../core/kepesertaan/note-kepesertaan.ts'
import type { Impor } from '../store/impor-store.ts'

/**
 * What a file says about aid waits for the head. In a file that two officers of the ministry stored, who receives counts at once;
 * an end of aid waits there too, because the regency must tell the person.
 */
export async function noteAid(act: Act, impor: Impor, facts: readonly NewKepesertaan[]): Promise<void> {
  const { impor_id } = impor
  const asal = { jenis: 'impor', bundel_id: impor_id } as const
  const pemutus_id = facts.length > 0 ? await findSecond(act, impor) : undefined
  const isAgreed = ({ status }: NewKepesertaan) => pemutus_id !== undefined && status === 'ikut'
  await noteKepesertaan(
    act,
    asal,
    facts.filter((fact) => !isAgreed(fact)),
  )
  const agreed = await noteKepesertaan(act, asal, facts.filter(isAgreed))
  const rows = agreed.map((note) => ({
    ...note,
    diterima: true,
    putusan_id: impor_id,
    pencatat_id: act.actor.petugas_id,
    peran_pencatat: act.actor.peran,
    pemutus_id,
    peran_pemutus: 'pusdatin',
    impor_id,
    waktu: act.now,
  }))
  await insertGuarded(act, 'catatan_putusan', rows)
}

async function findSecond({ tx, actor }: Act, { impor_id }: Impor): Promise<string | undefined> {
  if (actor.peran !== 'pusdatin') return undefined
  const { rows } = await sql<{ penyetuju_id: string }>`
    select penyetuju_id from impor_berdua where impor_id = ${impor_id} and pengirim_id = ${actor.petugas_id}`.execute(
    tx,
  )
  return rows[0]?.penyetuju_id
}
