import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { readPhoneNumber } from '../../platform/lib/fields/phone-number.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { findNeeds } from '../penduduk/akomodasi/akomodasi-store.ts'
import { findFaktaBulk } from '../penduduk/open-individu.ts'
import { findCatatan } from './catatan.ts'
import type { PerkaraRow } from './perkara-store.ts'
import { findKind } from './steps.ts'

type CalledCase = Pick<PerkaraRow, 'perkara_id' | 'jenis' | 'individu_id' | 'kode_kabkota'>

/** A call counts as an attempt to find somebody, so it needs a number that was there to call. Problem masukan.tidak_sah. */
export async function requirePhoneForCalls(
  act: Act,
  perkara: CalledCase,
  visits: readonly { cara: string }[],
): Promise<void> {
  const at = visits.findIndex(({ cara }) => cara === 'telepon')
  if (at >= 0 && !(await hasPhoneForCase(act, perkara)))
    throw new Problem('masukan.tidak_sah', {}, undefined, { [`kunjungan.${at}.cara`]: 'galat.tanpa_nomor' })
}

/** The person, her family or her supporter has a number on record, or the case itself gave one. */
export async function hasPhoneForCase(act: Act, perkara: CalledCase): Promise<boolean> {
  const kind = findKind(perkara.jenis)
  const notes = kind ? await findCatatan(act, kind, perkara) : []
  if (notes.some(({ isi }) => mentionsPhone(isi))) return true
  const { individu_id, perkara_id, kode_kabkota } = perkara
  if (individu_id === null) return false
  const { rows } = await sql<{ individu_id: string }>`
    select b.individu_id from anggota_keluarga a
    join anggota_keluarga b on b.keluarga_id = a.keluarga_id and b.kode_kabkota = a.kode_kabkota and b.sampai is null
    where a.individu_id = ${individu_id} and a.kode_kabkota = ${kode_kabkota} and a.sampai is null`.execute(
    act.tx,
  )
  const facts = await findFaktaBulk(act, [individu_id, ...rows.map((row) => row.individu_id)])
  if (facts.values().some(({ telepon }) => telepon)) return true
  return Boolean((await findNeeds(act, [individu_id])).of(individu_id, [perkara_id]).supporter?.telepon)
}

/** Somebody's own words hold a telephone number. */
export function mentionsPhone(text: string): boolean {
  return (text.match(/\+?\d[\d .-]{6,}\d/g) ?? []).some(
    (typed) => /^(\+|0|62|8)/.test(typed) && readPhoneNumber(typed) !== null,
  )
}
