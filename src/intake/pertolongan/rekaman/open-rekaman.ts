import { sql } from 'kysely'
import { ownKabkota } from '../../../core/perkara/approval/usul-store.ts'
import { type Act, type ActDeps, runAct } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import type { Media } from '../../../platform/lib/formats/media.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { RECEIVER } from '../open-pertolongan.ts'
import { listPertolongan } from '../pertolongan-store.ts'
import { findBytes, findRequestOf, type RekamanIds } from './rekaman-store.ts'

/**
 * A note, for an officer who can open its thread. Each reading is recorded. Problems: halaman.tidak_ada, also for a note
 * of another office; pertolongan.rekaman_rahasia.
 */
export async function openRekaman(deps: ActDeps, officer: Actor, rekaman_id: string): Promise<Media> {
  const pertolongan_id = await runAct(deps, RECEIVER, (act) => findRequestOf(act, rekaman_id))
  if (pertolongan_id === undefined) throw new Problem('halaman.tidak_ada')
  const type = await runAct(deps, officer, (act) => recordPlaying(act, { pertolongan_id, rekaman_id }))
  const bytes = await runAct(deps, RECEIVER, (act) => findBytes(act, rekaman_id))
  if (!bytes) throw new Problem('halaman.tidak_ada')
  return { type, bytes }
}

/** Returns the note's type. An ended request is shown only beside its sender's open one. */
async function recordPlaying(act: Act, { pertolongan_id, rekaman_id }: RekamanIds): Promise<string> {
  const [request] = await listPertolongan(act, sql`pertolongan_id = ${pertolongan_id}`)
  const pesan = request?.content.pesan.find(({ rekaman }) => rekaman?.rekaman_id === rekaman_id)
  if (!request || !pesan?.rekaman?.type) throw new Problem('halaman.tidak_ada')
  const open = await listPertolongan(act, sql`pengirim_bi = ${request.pengirim_bi} and selesai is null`)
  if (open.length === 0) throw new Problem('halaman.tidak_ada')
  if (pesan.rekaman.isSecret && !(await seesCase(act, pesan.perkara_id)))
    throw new Problem('pertolongan.rekaman_rahasia')
  const isi = { pertolongan: [pertolongan_id], rekaman_id }
  await recordAudit(act, { jenis: 'pertolongan.read', kode_kabkota: ownKabkota(act), subject_id: null, isi })
  return pesan.rekaman.type
}

async function seesCase({ tx }: Act, perkara_id: string | undefined): Promise<boolean> {
  if (perkara_id === undefined) return false
  const { rows } =
    await sql`select from perkara where perkara_id = ${perkara_id} and ${inRegency(tx)}`.execute(tx)
  return rows.length > 0
}
