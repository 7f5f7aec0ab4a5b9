import type { Act } from '../../../platform/audit/act.ts'
import { readPhoneNumber } from '../../../platform/lib/fields/phone-number.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { insertKabar } from '../../../core/kabar/kabar-store.ts'
import { savePhoneOnRecord } from '../../../core/kabar/sms-target.ts'
import { findFakta, type IndividuRow } from '../../../core/penduduk/open-individu.ts'
import { periodeOf } from '../../../core/periode/wib.ts'

/**
 * Tells somebody that they are said to have died: on their own telephone, or else by a letter to their address. A sealed
 * person's SMS goes only to the number that they chose, because the one on record may be in other hands.
 */
export async function notifyReported(
  act: Act,
  { individu_id, kode_desa, kode_kabkota, protection_level }: IndividuRow,
  { keterangan_id, isDead }: { keterangan_id: string; isDead: boolean },
): Promise<void> {
  const telepon = protection_level === 'biasa' ? (await findFakta(act, individu_id)).telepon : null
  const nomor = readPhoneNumber(telepon ?? '')
  const isToRecord = nomor !== null && (await savePhoneOnRecord(act, { individu_id, kode_kabkota, nomor }))
  await insertKabar(act, [
    {
      kabar_id: uuidFrom('dikabarkan', keterangan_id),
      kode: isDead ? 'individu.tercatat_meninggal' : 'individu.dikabarkan_meninggal',
      pembawa: 'desa',
      periode: periodeOf(act.now),
      individu_id,
      kode_desa,
      kode_kabkota,
      isToRecord,
    },
  ])
}
