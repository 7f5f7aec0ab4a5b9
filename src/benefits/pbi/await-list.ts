import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { findPembawa } from '../../core/kabar/kabar.ts'
import { insertKabar } from '../../core/kabar/kabar-store.ts'
import { holdLists } from '../../core/kepesertaan/lock-lists.ts'
import { isUndecidedSql } from '../../core/penduduk/catatan-bantuan.ts'
import { defineAct } from '../../core/perkara/act.ts'
import type { PerkaraRow } from '../../core/perkara/perkara-store.ts'
import { pbi } from './steps.ts'
import { findInsured } from './tempat.ts'

type Removal = PerkaraRow & { alasan: string | null }

/** `listed`: only a list from BPJS that waits for its second officer says that the person is insured. */
export async function findStanding(
  act: Act,
  { individu_id, kode_kabkota }: Pick<PerkaraRow, 'individu_id' | 'kode_kabkota'>,
): Promise<'insured' | 'listed' | 'neither'> {
  if (individu_id === null) return 'neither'
  const isInsured = async () => (await findInsured(act, kode_kabkota, [individu_id])).get(individu_id)
  if (await isInsured()) return 'insured'
  // a decision on the list either comes first, or sees this removal
  await holdLists(act, kode_kabkota)
  if (await isInsured()) return 'insured'
  const { rows } = await sql`select b.kepesertaan_id from kepesertaan b
    join catatan_bantuan c on c.catatan_id = b.catatan_id and c.kode_kabkota = b.kode_kabkota
    where b.individu_id = ${individu_id} and b.kode_kabkota = ${kode_kabkota} and c.jenis = 'bpjs'
      and ${isUndecidedSql('c')}`.execute(act.tx)
  return rows.length > 0 ? 'listed' : 'neither'
}

/** The list was refused or taken back, so there is no insurance to end or to keep. */
export const closeUnlisted = defineAct(pbi, 'closeUnlisted', {
  ke: { ditarik: {} },
  through: 'catatan_bantuan/refuseCatatan',
})

/** As the system: the removals whose list no longer waits go on with their notice, or end. */
export async function followLists(act: Act, kode_kabkota: string): Promise<void> {
  for (const removal of await findAwaiting(act, kode_kabkota)) {
    const standing = await findStanding(act, removal)
    if (standing === 'listed') continue
    const { perkara_id, status } = removal
    const { numAffectedRows } = await sql`update pbi set menunggu_daftar = false
      where perkara_id = ${perkara_id} and kode_kabkota = ${kode_kabkota} and menunggu_daftar`.execute(act.tx)
    if (numAffectedRows === 0n) continue
    const peristiwa_id = uuidFrom('closeUnlisted', perkara_id)
    if (standing === 'neither') await closeUnlisted.take(act, [{ perkara_id, peristiwa_id, ke: 'ditarik' }])
    else if (status === 'penghapusan_diusulkan') await notifyRemoval(act, removal)
  }
}

export async function findAwaiting({ tx }: Act, kode_kabkota: string): Promise<Removal[]> {
  const { rows } = await sql<Removal>`select p.*, e.alasan from pbi d
    join perkara p on p.perkara_id = d.perkara_id and p.kode_kabkota = d.kode_kabkota
    join peristiwa e on e.perkara_id = d.perkara_id and e.kode_kabkota = d.kode_kabkota and e.urutan = 1
    where d.kode_kabkota = ${kode_kabkota} and d.menunggu_daftar order by d.perkara_id`.execute(tx)
  return rows
}

export async function notifyRemoval(act: Act, removal: Removal): Promise<void> {
  const { individu_id } = removal
  if (individu_id !== null)
    await insertKabar(act, [
      { ...removal, individu_id, kode: 'pbi.akan_berakhir', pembawa: findPembawa(removal) },
    ])
}
