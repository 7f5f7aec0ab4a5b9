import { sql } from 'kysely'
import { Type } from 'typebox'
import { type Act, requireTugas } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { readRecipient } from '../../platform/cadangan/recovery-key.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { dateOf } from '../../core/periode/wib.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { Dasar, KodeKabkota, Uuid } from '../../core/perkara/fields.ts'
import { type Computed, getRepeatable, keyOf, listSalinan, type Salinan } from './salinan-store.ts'
import { requireConfirmed, requireSecond } from '../../core/perkara/approval/approval.ts'

/** An auditor asks for the facts, rules and seed of one list. The key is their own: no officer can name another one. */
export const requestSalinan = defineOfficeAct('salinan', 'requestSalinan', {
  correction: { final: 'tanpa_ubah' },
  oleh: ['auditor'],
  fields: {
    daftar_salinan: Type.String({ pattern: '^[0-9]{4} [0-9]{4}-[0-9]{2}(\\.[1-9])?( [A-Z0-9_]{2,24})?$' }),
    kunci_auditor: Type.String({ minLength: 1, maxLength: 200 }),
  },
  async run(act, { peristiwa_id: salinan_id, daftar_salinan, kunci_auditor: typed }) {
    requireConfirmed(act)
    const kunci_auditor = typed.trim().toLowerCase()
    if (!readRecipient(kunci_auditor))
      throw new Problem('masukan.tidak_sah', {}, undefined, { kunci_auditor: 'galat.kunci_auditor' })
    const tugas = requireTugas(act, daftar_salinan.slice(0, 4))
    const { kode_kabkota, periode, program } = await getRepeatable(act, daftar_salinan)
    const { petugas_id: auditor_id, peran } = act.actor
    const isi = { salinan_id, periode, program, kunci_auditor }
    const row = { ...isi, auditor_id, peran, tugas, kode_kabkota }
    if ((await insertRows(act.tx, 'salinan', [row], sql`do nothing`)) === 0) return
    await recordAudit(act, { jenis: 'salinan.request', kode_kabkota, subject_id: null, isi })
  },
})

const Release = { salinan_id: Uuid, kode_kabkota: KodeKabkota, dasar: Dasar }

/** Two officers of the regency release what an auditor has asked for. Neither of them is that auditor, and neither gets the file. */
export const releaseSalinan = defineOfficeAct('salinan', 'releaseSalinan', {
  isFromRow: true,
  correction: { final: 'dibuka' },
  oleh: ['kepala_opd'],
  kedua: 'verifikator',
  fields: Release,
  tanda: () => ({}),
  async check(act, input) {
    if ((await getReleasable(act, input)).dasar !== null) throw new Problem('salinan.sudah_diizinkan')
  },
  async barsSecond(act, { salinan_id }) {
    const [salinan] = await listSalinan(act, String(salinan_id))
    return salinan?.auditor_id === act.actor.petugas_id
  },
  async run(act, input, first) {
    const { salinan_id, auditor_id, kode_kabkota } = await getReleasable(act, input)
    const { petugas_id, peran } = act.actor
    const isi = { salinan_id, usul_id: input.peristiwa_id, dasar: input.dasar }
    const row = {
      ...isi,
      auditor_id,
      petugas_pertama: first?.petugas_id ?? null,
      petugas_id,
      peran,
      tugas: requireTugas(act, kode_kabkota),
      kode_kabkota,
    }
    if ((await insertRows(act.tx, 'salinan_izin', [row], sql`do nothing`)) === 0) return
    await recordAudit(act, { jenis: 'salinan.release', kode_kabkota, subject_id: null, isi })
  },
})

async function getReleasable(
  act: Act,
  asked: Pick<Salinan, 'salinan_id' | 'kode_kabkota'>,
): Promise<Salinan> {
  const [salinan] = await listSalinan(act, asked.salinan_id)
  if (salinan?.kode_kabkota !== asked.kode_kabkota) throw new Problem('halaman.tidak_ada')
  const { auditor_id, kode_kabkota } = salinan
  requireTugas(act, kode_kabkota)
  requireSecond(act, auditor_id)
  const today = dateOf(act.now)
  const { rows } = await sql`
    select from penugasan where petugas_id = ${auditor_id} and peran = 'auditor' and starts_with(${kode_kabkota}, kode_wilayah)
      and mulai <= ${today}::date and coalesce(sampai > ${today}::date, true)`.execute(act.tx)
  if (rows.length === 0) throw new Problem('salinan.bukan_auditor')
  return salinan
}

/** A released copy, for the auditor who asked and is still appointed. Problem halaman.tidak_ada. */
export async function openSalinan(
  act: Act,
  salinan_id: string,
): Promise<{ list: Computed; kunci_auditor: string }> {
  const [salinan] = act.actor.peran === 'auditor' ? await listSalinan(act, salinan_id) : []
  if (!salinan?.isOpen || salinan.auditor_id !== act.actor.petugas_id) throw new Problem('halaman.tidak_ada')
  const { kode_kabkota, kunci_auditor } = salinan
  requireTugas(act, kode_kabkota)
  const list = await getRepeatable(act, keyOf(salinan))
  return { list, kunci_auditor }
}

/** Each download is an entry of the audit. */
export async function recordSalinanSent(act: Act, salinan_id: string, kode_kabkota: string): Promise<void> {
  await recordAudit(act, { jenis: 'salinan.open', kode_kabkota, subject_id: null, isi: { salinan_id } })
}
