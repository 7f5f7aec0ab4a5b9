import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { insertKabar } from '../../../core/kabar/kabar-store.ts'
import { findDeathState } from '../../../core/penduduk/kematian/kematian.ts'
import { type IndividuRow, lockIndividu } from '../../../core/penduduk/open-individu.ts'
import {
  findEffective,
  findKematian,
  type NewKeterangan,
  recordKematian,
} from '../../../core/penduduk/kematian/record-kematian.ts'
import { periodeOf } from '../../../core/periode/wib.ts'
import { notifyReported } from './notify-reported.ts'
import { recountPayee } from '../../../core/kepesertaan/enqueue-recount.ts'
import { enqueuePassing } from '../../../core/kepesertaan/passed-on.ts'
import { cancelReported, cancelIfWaiting, isReportPrinted } from '../../../core/kabar/change-waiting.ts'

interface Survivor {
  individu_id: string
  kode_desa: string
  kode_kabkota: string
}

/**
 * Records a statement about a death. False reports happen, so the person is told of the first one, and they and the family when the death
 * takes effect: one word of theirs puts everything back. Returns whether the person counts as living.
 */
export async function followKematian(act: Act, said: NewKeterangan): Promise<'hidup' | 'meninggal'> {
  const person = await lockIndividu(act, said.individu_id)
  const earlier = await findKematian(act, said.individu_id)
  const before = findEffective(earlier)
  const status = await recordKematian(act, said)
  if (status !== (before ? 'meninggal' : 'hidup')) {
    await enqueuePassing(act, person.kode_kabkota)
    await recountPayee(act, person)
  }
  const [was, is] = [findDeathState(earlier), findDeathState(await findKematian(act, said.individu_id))]
  if (is !== was && was !== null) await cancelReported(act, person)
  if (is !== was && said.arah === 'meninggal')
    await notifyReported(act, person, { keterangan_id: said.keterangan_id, isDead: is === 'tercatat' })
  if (was === 'dikabarkan' && is === null && (await isReportPrinted(act, person)))
    await notifyAlive(act, person)
  if (status === 'hidup' && before) await retractKabarDuka(act, person, before.keterangan_id)
  if (status === 'hidup' || before) return status
  const notice = { kode: 'individu.kabar_duka', pembawa: 'desa', periode: periodeOf(act.now) } as const
  await insertKabar(
    act,
    (await findHead(act, person)).map((one) => ({
      ...one,
      ...notice,
      kabar_id: deathNoticeId(said.keterangan_id),
    })),
  )
  return status
}

/** The id of the family's notice, from the statement by which the death took effect. */
export function deathNoticeId(keterangan_id: string): string {
  return uuidFrom('kabar_duka', keterangan_id)
}

/** The notice of a wrong death is cancelled, or corrected if it may have arrived. */
async function retractKabarDuka(act: Act, person: Survivor, keterangan_id: string): Promise<void> {
  const rows = await cancelIfWaiting(act, person.kode_kabkota, deathNoticeId(keterangan_id))
  if (rows.some(({ isPrinted }) => !isPrinted)) return
  await notifyAlive(act, person)
}

async function notifyAlive(act: Act, { individu_id, kode_desa, kode_kabkota }: Survivor): Promise<void> {
  const notice = { kode: 'individu.masih_hidup', pembawa: 'desa', periode: periodeOf(act.now) } as const
  await insertKabar(act, [{ ...notice, individu_id, kode_desa, kode_kabkota }])
}

/** The head of the family that the dead person has left; for somebody who lived alone, or hides, the letter is their own. */
async function findHead({ tx }: Act, person: IndividuRow): Promise<Survivor[]> {
  const { individu_id, kode_desa, kode_kabkota } = person
  if (person.protection_level !== 'biasa') return [{ individu_id, kode_desa, kode_kabkota }]
  const { rows } = await sql<Survivor>`
    with terakhir as (
      select keluarga_id, kode_kabkota from anggota_keluarga where individu_id = ${individu_id} order by dari desc limit 1)
    select i.individu_id, i.kode_desa, i.kode_kabkota from individu i
    left join anggota_keluarga a on a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota and a.sampai is null
    where i.individu_id = ${individu_id}
      or (a.hubungan_keluarga = 1 and a.keluarga_id = (select keluarga_id from terakhir))
    order by i.individu_id = ${individu_id} limit 1`.execute(tx)
  return rows
}
