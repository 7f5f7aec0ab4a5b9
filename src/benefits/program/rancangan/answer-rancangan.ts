import { Type } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { NASIONAL } from '../../../platform/audit/entry.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { ownKabkota } from '../../../core/perkara/approval/usul-store.ts'
import { DECIDERS, lookDraft, readOwnDrafts } from './look-rancangan.ts'
import { type Consultation, listUnexplained } from './outcome.ts'
import { type Rancangan, recordNote } from './rancangan-store.ts'

export const SebabDini = Type.String({ minLength: 10, maxLength: 1000, pattern: '\\S' })

/** Replies in public to the comments on a draft, and may withdraw it. Earlier replies stay. Problem masukan.tidak_sah. */
export const answerRancangan = defineOfficeAct('program', 'answerRancangan', {
  correction: { final: 'diumumkan' },
  oleh: ['pusdatin', ...DECIDERS],
  isFromRow: true,
  about: lookDraft,
  fields: {
    rancangan_id: Uuid,
    jawaban_rancangan: Type.String({ minLength: 10, maxLength: 8000, pattern: '\\S' }),
    tarik_rancangan: Type.Optional(Type.Boolean()),
  },
  async run(act, { peristiwa_id: catatan_id, rancangan_id, jawaban_rancangan: isi, tarik_rancangan }) {
    const draft = await getOwnDraft(act, rancangan_id)
    const jenis = tarik_rancangan ? 'ditarik' : 'jawaban'
    if (!(await recordNote(act, draft, { catatan_id, jenis, rancangan_id, isi }))) return
    if (tarik_rancangan && draft.hasil !== 'belum') throw refuse('tarik_rancangan', 'galat.rancangan_selesai')
    await recordAudit(act, {
      jenis: 'program.answer',
      kode_kabkota: draft.kode_wilayah || NASIONAL,
      subject_id: null,
      isi: { rancangan_id, catatan_id, jenis },
    })
  },
})

/** Says in public why a draft was decided before its last day. What was held counts from now on. Problem masukan.tidak_sah. */
export const explainRancangan = defineOfficeAct('program', 'explainRancangan', {
  correction: { final: 'diumumkan' },
  oleh: DECIDERS,
  isFromRow: true,
  about: lookDraft,
  fields: { rancangan_id: Uuid, sebab_dini: SebabDini },
  async run(act, { rancangan_id, sebab_dini: isi }) {
    const draft = await getOwnDraft(act, rancangan_id)
    const waiting = listUnexplained(draft)
    if (waiting.length === 0 && draft.decisions.every(({ reason }) => reason !== isi))
      throw refuse('sebab_dini', 'galat.rancangan_tidak_dini')
    for (const { putusan_id } of waiting) await recordReason(act, draft, { putusan_id, isi })
  },
})

/** One reason for a decision, whichever drafts it decides. */
export async function recordReason(
  act: Act,
  draft: Rancangan,
  reason: { putusan_id: string; isi: string },
): Promise<void> {
  const { putusan_id } = reason
  const catatan_id = uuidFrom('sebab_dini', putusan_id)
  if (!(await recordNote(act, draft, { ...reason, catatan_id, jenis: 'sebab' }))) return
  await recordAudit(act, {
    jenis: 'program.explain',
    kode_kabkota: ownKabkota(act),
    subject_id: null,
    isi: { program: draft.program, putusan_id, catatan_id },
  })
}

async function getOwnDraft(act: Act, rancangan_id: string): Promise<Consultation> {
  const draft = (await readOwnDrafts(act)).find((one) => one.rancangan_id === rancangan_id)
  if (!draft) throw refuse('rancangan_id', 'galat.rancangan_lain')
  return draft
}

function refuse(field: string, fault: string): Problem {
  return new Problem('masukan.tidak_sah', {}, undefined, { [field]: fault })
}
