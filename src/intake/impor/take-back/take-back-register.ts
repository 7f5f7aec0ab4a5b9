import { sql } from 'kysely'
import { Type } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { enqueue } from '../../../platform/db/jobs/enqueue.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { findImpor, findOpenImpor, type Impor, lockImpor, findKnownImpor } from '../store/impor-store.ts'
import { previewTakeBack } from './preview-take-back.ts'
import { TAKE_BACK_JOB } from './run-take-back.ts'
import { findTarik, listOwnTarik, WAITS_DAYS } from './tarik-store.ts'
import { needsTwo } from './needs-two.ts'
import type { ApprovalRequest } from '../../../core/perkara/approval/approval.ts'
import { dueAfter } from '../../../core/work/work.ts'

/**
 * Takes back a stored register or file of deciles; a job carries it out. A file that listed people, or whose aid
 * counts, needed two officers, so two must send this. Problems: impor.tidak_ada, impor.belum_tersimpan, impor.sedang_disimpan, petugas.belum_diakui.
 */
export const takeBackRegister = defineOfficeAct('impor', 'takeBackRegister', {
  oleh: ['admin_kabkota', 'pusdatin'],
  approval: { second: ['admin_kabkota', 'pusdatin'], find: findAsked, findLapsed, drop: dropAsked },
  isFromRow: true,
  correction: { final: 'impor' },
  fields: { impor_id: Uuid, sebab_ditarik: Type.String({ minLength: 10, maxLength: 500, pattern: '\\S' }) },
  preview: async (act, { impor_id }) => previewTakeBack(act, await getStored(act, impor_id)),
  async run(act, { peristiwa_id, impor_id, sebab_ditarik: sebab }) {
    const impor = await getStored(act, impor_id)
    await lockImpor(act, impor)
    const before = await findTarik(act, impor)
    const { petugas_id } = act.actor
    if (before && (before.menentukan || before.petugas_id === petugas_id)) return
    const menentukan = before !== null || !(await needsTwo(act, impor))
    if (menentukan) await requireNoneStoring(act)
    const { sidik_bi, kode_kabkota } = impor
    // the card sends the id of the first officer's word
    const tarik_id = before?.tarik_id === peristiwa_id ? uuidFrom(peristiwa_id, 'second') : peristiwa_id
    const word = { tarik_id, impor_id, sidik_bi, sebab, menentukan, petugas_id, waktu: act.now, kode_kabkota }
    await insertRows(act.tx, 'impor_tarik', [word])
    const isi = { impor_id, sebab, menentukan }
    await recordAudit(act, { jenis: 'impor.take_back_register', kode_kabkota, subject_id: null, isi })
    if (menentukan) await enqueue(act.tx, { nama: TAKE_BACK_JOB, isi: { impor_id }, key: impor_id })
  },
})

async function findAsked(act: Act, days = WAITS_DAYS): Promise<ApprovalRequest[]> {
  const byFile = Map.groupBy(await listOwnTarik(act, days), ({ impor_id }) => impor_id)
  const asked = [...byFile.values()].flatMap(([word]) => (word && !word.menentukan ? word : []))
  // these roles also read the words about files that they can't open
  const isTaker = asked.length > 0 && ['admin_kabkota', 'pusdatin'].includes(act.actor.peran)
  const known = isTaker ? await findKnownImpor(act, [...byFile.keys()]) : null
  return asked
    .filter(({ impor_id }) => !known || known.has(impor_id))
    .map((word) => ({
      ...word,
      usul_id: word.tarik_id,
      subject: known?.get(word.impor_id),
      isi: { impor_id: word.impor_id, sebab_ditarik: word.sebab },
    }))
}

const NEWS_DAYS = 7

async function findLapsed(act: Act): Promise<ApprovalRequest[]> {
  return (await findAsked(act, WAITS_DAYS + NEWS_DAYS)).filter(
    ({ petugas_id, waktu }) => petugas_id === act.actor.petugas_id && dueAfter(waktu, WAITS_DAYS) <= act.now,
  )
}

async function dropAsked(act: Act, { usul_id, isi, kode_kabkota }: ApprovalRequest): Promise<boolean> {
  const impor = await getStored(act, 'impor_id' in isi ? String(isi.impor_id) : '')
  await lockImpor(act, impor)
  if ((await findTarik(act, impor))?.tarik_id !== usul_id) return false
  await sql`delete from impor_tarik where tarik_id = ${usul_id} and kode_kabkota = ${kode_kabkota}`.execute(
    act.tx,
  )
  return true
}

async function getStored(act: Act, impor_id: string): Promise<Impor> {
  const impor = await findImpor(act, impor_id)
  if (!impor || impor.tujuan === 'usulan') throw new Problem('impor.tidak_ada')
  if (impor.tahap !== 'selesai' && impor.tahap !== 'ditarik') throw new Problem('impor.belum_tersimpan')
  return impor
}

/** A register that is being stored may be about to name the people who would leave. */
async function requireNoneStoring(act: Act): Promise<void> {
  const open = await findOpenImpor(act)
  if (open.some(({ tahap, tujuan }) => tahap === 'disimpan' && tujuan === 'register'))
    throw new Problem('impor.sedang_disimpan')
}
