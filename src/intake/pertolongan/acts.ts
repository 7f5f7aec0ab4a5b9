import { sql } from 'kysely'
import { Type } from 'typebox'
import { isSilenced, liftSilence, saveSilence } from '../../core/kabar/silence.ts'
import { senderIndex } from '../../core/kabar/sms-target.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { Kata, KodeKabkota, Uuid } from '../../core/perkara/fields.ts'
import { ownKabkota } from '../../core/perkara/approval/usul-store.ts'
import type { Act } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { enqueue } from '../../platform/db/jobs/enqueue.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'
import type { JsonObject } from '../../platform/lib/codes/jcs.ts'
import { readPhoneNumber } from '../../platform/lib/fields/phone-number.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { listDesks } from './find-desk.ts'
import {
  ANSWER_OUTCOMES,
  PERTOLONGAN_JOB,
  endsInWriting,
  findSender,
  REPLY_JOB,
  type Reply,
} from './pertolongan.ts'
import { listPertolongan, type Pertolongan, sealContent, saveContent } from './pertolongan-store.ts'
import { findReach, hasNumberToCall } from './find-reach.ts'
import { lookThread } from './look-thread.ts'
import { urgentDueOf } from './open-pertolongan.ts'
import { say } from '../../platform/lib/language.ts'

export const ANSWERERS = ['verifikator', 'kepala_opd', 'pengawas', 'pusdatin'] as const
/** Failed calls before a request may be closed without having reached anybody. */
const FEWEST_TRIES = 2

/** Records what an officer did. A call that reached nobody leaves the request open. */
export const answerPertolongan = defineOfficeAct('pertolongan', 'answerPertolongan', {
  correction: { final: 'tugas' },
  oleh: ANSWERERS,
  isFromRow: true,
  about: lookThread,
  fields: {
    pertolongan_id: Uuid,
    hasil_pertolongan: Type.Enum([...ANSWER_OUTCOMES]),
    catatan: Kata,
  },
  async run(act, { peristiwa_id, pertolongan_id, hasil_pertolongan: hasil, catatan }) {
    const open = await lockOpen(act, pertolongan_id, peristiwa_id)
    if (!open) return
    if (hasil === 'terhubung' && !(await hasNumberToCall(act, open.content)))
      throw new Problem('masukan.tidak_sah', {}, undefined, { hasil_pertolongan: 'galat.pesan_tanpa_nomor' })
    if (hasil === 'ditutup' && (await needsAnotherTry(act, open))) throw new Problem('pertolongan.coba_lagi')
    const isi_enc = sealNote(act, open, { peristiwa_id, hasil, catatan })
    const ending =
      hasil === 'tidak_terhubung'
        ? sql``
        : sql`, hasil = ${hasil}, petugas_id = ${act.actor.petugas_id}, selesai = ${act.now}`
    await sql`update pertolongan set isi_enc = ${isi_enc}, bacaan = false ${ending} where pertolongan_id = ${pertolongan_id}`.execute(
      act.tx,
    )
    await audit(act, 'pertolongan.answer', { pertolongan_id, hasil })
  },
})

/** Four SMS. */
const Balasan = Type.String({ minLength: 1, maxLength: 600, pattern: '\\S' })

/** Answers in writing, by the way that the last message came. */
export const replyPertolongan = defineOfficeAct('pertolongan', 'replyPertolongan', {
  correction: { final: 'balasan' },
  oleh: ANSWERERS,
  isFromRow: true,
  about: lookThread,
  fields: { pertolongan_id: Uuid, balasan: Balasan },
  async run(act, { peristiwa_id, pertolongan_id, balasan }) {
    if (/(?:\d[ .-]?){16}/.test(balasan)) throw new Problem('pertolongan.nik')
    await queueReply(act, pertolongan_id, { peristiwa_id, kata: balasan.trim() })
  },
})

/** The request stays open until a carrier has taken the answer. */
export async function queueReply(
  act: Act,
  pertolongan_id: string,
  written: Pick<Reply, 'peristiwa_id' | 'kata' | 'filing'>,
): Promise<void> {
  const { peristiwa_id, filing } = written
  const open = await lockOpen(act, pertolongan_id, peristiwa_id)
  if (!open) return
  if ((await findReach(act, open.content)).replyTo === null) throw new Problem('pertolongan.tanpa_balasan')
  const reply: Reply = {
    ...written,
    petugas_id: act.actor.petugas_id ?? '',
    waktu: act.now.toISOString(),
    status: 'antre',
  }
  await saveContent(act, pertolongan_id, {
    ...open.content,
    replies: [...(open.content.replies ?? []), reply],
  })
  // an answer that fails must not end with the batch
  if (open.bacaan)
    await sql`update pertolongan set bacaan = false where pertolongan_id = ${pertolongan_id}`.execute(act.tx)
  await enqueue(act.tx, { nama: REPLY_JOB, isi: { pertolongan_id, peristiwa_id }, key: peristiwa_id })
  await audit(act, 'pertolongan.reply', { pertolongan_id, peristiwa_id, tindakan: filing?.tindakan ?? null })
}

/** An officer has read a danger that no rule found. The request becomes urgent, and nothing is sent to its sender. */
export const raisePertolongan = defineOfficeAct('pertolongan', 'raisePertolongan', {
  correction: { by: 'answerPertolongan' },
  oleh: ANSWERERS,
  isFromRow: true,
  about: lookThread,
  fields: {
    pertolongan_id: Uuid,
    jenis_bahaya: Type.Enum(['medical', 'despair', 'violence', 'treatment', 'hunger']),
  },
  async run(act, { peristiwa_id, pertolongan_id, jenis_bahaya }) {
    const open = await lockOpen(act, pertolongan_id, peristiwa_id)
    if (!open) return
    const pesan = open.content.pesan.map((one) => ({
      ...one,
      bahaya: [...new Set([...(one.bahaya ?? []), jenis_bahaya])],
    }))
    const note = { peristiwa_id, hasil: 'diangkat', catatan: say(`jenis_bahaya.${jenis_bahaya}`) } as const
    const isi_enc = sealNote(act, { ...open, content: { ...open.content, pesan } }, note)
    const due = urgentDueOf({ bahaya: [jenis_bahaya] }, act.now)
    await sql`update pertolongan set bacaan = false, mendesak = true, pasti = true, dikabarkan = 0,
        tenggat = least(tenggat, ${due}), isi_enc = ${isi_enc}
      where pertolongan_id = ${pertolongan_id}`.execute(act.tx)
    await enqueue(act.tx, { nama: PERTOLONGAN_JOB, isi: {}, key: '' })
    await audit(act, 'pertolongan.raise', { pertolongan_id })
  },
})

/** Gives a request to the regency where its sender is. The due time stays. */
export const passPertolongan = defineOfficeAct('pertolongan', 'passPertolongan', {
  correction: { final: 'dikirim' },
  oleh: ANSWERERS,
  isFromRow: true,
  about: lookThread,
  fields: { pertolongan_id: Uuid, kode_kabkota_tujuan: KodeKabkota, catatan: Kata },
  async run(act, { peristiwa_id, pertolongan_id, kode_kabkota_tujuan: tujuan, catatan }) {
    const open = await lockOpen(act, pertolongan_id, peristiwa_id)
    if (!open) return
    if (!(await listDesks(act, open.pembaca)).includes(tujuan)) throw new Problem('pertolongan.tanpa_petugas')
    const isi_enc = sealNote(act, open, { peristiwa_id, hasil: 'diteruskan', catatan })
    await withScope(act, SCOPE.forwarding(pertolongan_id, tujuan), () =>
      sql`update pertolongan set kode_wilayah = ${tujuan}, ditebak = false, dikabarkan = 0, isi_enc = ${isi_enc}
        where pertolongan_id = ${pertolongan_id}`.execute(act.tx),
    )
    await enqueue(act.tx, { nama: PERTOLONGAN_JOB, isi: {}, key: '' })
    await audit(act, 'pertolongan.pass', { pertolongan_id, tujuan })
  },
})

/** Silences a number at its owner's wish, or ends the silence after she has said so in person. */
export const recordSenyap = defineOfficeAct('pertolongan', 'recordSenyap', {
  correction: 'again',
  oleh: ['verifikator', 'kepala_opd', 'pusdatin'],
  isFromRow: true,
  fields: { telepon: Type.String({ maxLength: 40 }), senyap: Type.Enum(['mulai', 'akhiri']) },
  async run(act, { telepon, senyap }) {
    const nomor = readPhoneNumber(telepon)
    if (nomor === null) throw new Problem('masukan.tidak_sah', {}, undefined, { telepon: 'galat.pattern' })
    if (senyap === 'mulai') await saveSilence(act, nomor)
    else await liftSilence(act, senderIndex(act.keystore, nomor))
    const sidik = act.keystore.blindIndex('telepon', `senyap/${nomor}`).toString('hex')
    await audit(act, 'pertolongan.senyap', { senyap, sidik })
  },
})

/** Ends the silence of a request's sender, also where WhatsApp hides the number. */
export const endSenyap = defineOfficeAct('pertolongan', 'endSenyap', {
  correction: { final: 'senyap' },
  oleh: ['verifikator', 'kepala_opd', 'pusdatin'],
  isFromRow: true,
  about: lookThread,
  fields: { pertolongan_id: Uuid, catatan: Kata },
  async run(act, { peristiwa_id, pertolongan_id, catatan }) {
    const open = await lockOpen(act, pertolongan_id, peristiwa_id)
    if (!open) return
    const { hiddenSender } = open.content
    const sender = findSender(open.content)
    if (hiddenSender) await liftSilence(act, Buffer.from(hiddenSender, 'hex'))
    else if (sender && (await isSilenced(act, sender)))
      await liftSilence(act, senderIndex(act.keystore, sender))
    else throw new Problem('pertolongan.tidak_tersembunyi')
    const isi_enc = sealNote(act, open, { peristiwa_id, hasil: 'boleh_dihubungi', catatan })
    await sql`update pertolongan set isi_enc = ${isi_enc} where pertolongan_id = ${pertolongan_id}`.execute(
      act.tx,
    )
    await audit(act, 'pertolongan.senyap', { senyap: 'akhiri', pertolongan_id })
  },
})

/** Null when this very form was taken before. */
async function lockOpen(act: Act, pertolongan_id: string, peristiwa_id: string): Promise<Pertolongan | null> {
  const isIt = sql`pertolongan_id = ${pertolongan_id}`
  const [open] = await listPertolongan(act, sql`${isIt} for update`)
  const [known] = open ? [open] : await listPertolongan(act, isIt)
  const taken = [...(known?.content.notes ?? []), ...(known?.content.replies ?? [])]
  if (taken.some((one) => one.peristiwa_id === peristiwa_id)) return null
  if (!open) throw new Problem('pertolongan.tidak_ada')
  return open
}

async function needsAnotherTry(act: Act, { content }: Pertolongan): Promise<boolean> {
  if (endsInWriting(content) || !(await findReach(act, content)).mayCall) return false
  return content.notes.filter(({ hasil }) => hasil === 'tidak_terhubung').length < FEWEST_TRIES
}

function sealNote(
  { keystore, now }: Act,
  { pertolongan_id, content }: Pertolongan,
  note: Omit<Pertolongan['content']['notes'][number], 'waktu'>,
): Buffer {
  const notes = [...content.notes, { ...note, waktu: now.toISOString() }]
  return sealContent(keystore, pertolongan_id, { ...content, notes })
}

export async function audit(act: Act, jenis: string, isi: JsonObject): Promise<void> {
  await recordAudit(act, { jenis, kode_kabkota: ownKabkota(act), subject_id: null, isi })
}
