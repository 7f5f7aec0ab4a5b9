import type { Act } from '../../platform/audit/act.ts'
import { INSIDE } from '../../platform/db/protection.ts'
import { say } from '../../platform/lib/language.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { EMERGENCY, findEmergencyNotes, type NewCatatan, recordCatatan } from '../../core/perkara/catatan.ts'
import type { Section } from '../../core/perkara/look.ts'
import type { PerkaraRow } from '../../core/perkara/perkara-store.ts'
import { usulan } from '../usulan/public.ts'
import type { Emergency } from './emergency.ts'

interface Listing {
  perkara_id: string
  individu_id: string
}

export async function recordEmergencies(
  act: Act,
  list: readonly (Listing & { kode_kabkota: string; emergency: Emergency })[],
): Promise<void> {
  const notes = list.flatMap(({ emergency, ...perkara }): NewCatatan | [] => {
    const isi = JSON.stringify(emergency)
    const catatan_id = uuidFrom(perkara.perkara_id, EMERGENCY)
    return isi === '{}'
      ? []
      : { catatan_id, perkara: { ...perkara, akar_id: perkara.perkara_id }, jenis: EMERGENCY, isi }
  })
  await recordCatatan(act, usulan, notes)
}

/** By proposal. */
export async function findEmergencies(act: Act, list: readonly Listing[]): Promise<Map<string, Emergency>> {
  const notes = await findEmergencyNotes(act, list)
  return new Map([...notes].map(([id, isi]) => [id, JSON.parse(isi) as Emergency]))
}

/** On the proposal that a listing has made, for the social office. */
export async function lookEmergency(
  act: Act,
  { perkara_id, individu_id, jalur }: PerkaraRow,
): Promise<Section[]> {
  if (jalur !== 'kemensos' || !individu_id || !INSIDE.includes(act.actor.peran)) return []
  const found = (await findEmergencies(act, [{ perkara_id, individu_id }])).get(perkara_id)
  if (!found) return []
  const { tempat, kerusakan, mendesak = [] } = found
  const rows = [
    [say('tempat_sekarang'), tempat ?? ''],
    [say('kerusakan'), kerusakan ? say(`kerusakan.${kerusakan}`) : ''],
    [say('kebutuhan_mendesak'), mendesak.map((one) => say(`kebutuhan_mendesak.${one}`)).join(', ')],
  ]
  return [{ title: say('lihat_kejadian.saat_didata'), rows: rows.filter(([, text]) => text) }]
}
