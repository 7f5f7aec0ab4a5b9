import { Type } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import { submitKeberatan } from '../../../oversight/keberatan/submit-keberatan.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import type { CaseAct } from '../../../core/perkara/act.ts'
import { isLetterTicket } from '../../../core/perkara/citizen/outsider-tickets.ts'
import { recordCatatan } from '../../../core/perkara/catatan.ts'
import { getPerkara, getRow, type Perkara } from '../../../core/perkara/perkara-store.ts'
import { readForm } from '../../../core/perkara/read-input.ts'
import { issuePin } from '../../../core/perkara/citizen/tiket.ts'
import type { Holder } from '../../../administration/akses/ticket/holder.ts'
import { readGranted } from './aid/read-granted.ts'
import { readAccess } from '../../../administration/akses/ticket/access.ts'
import { WORDS } from './own-case.ts'
import { claimAnswers } from '../../../core/perkara/approval/same-answers.ts'
import type { Bahasa } from '../../../platform/lib/words/words.ts'
import { audienceOf } from '../../../core/perkara/citizen/audience.ts'
import { readProtection } from '../../../core/form/protection-question.ts'

/** A form of the case page, as the browser sent it. */
export interface SentForm {
  /** Created with the page: makes a repeated submit idempotent. */
  id: string
  tindakan: string
  /** The case itself, or its appeal. */
  perkara_id: string
  ke: string
  /** The fields as they were typed, each with the prefix `isi.`. */
  body: Readonly<Record<string, unknown>>
  /** For an appeal that did not come from the page. */
  kanal?: 'sms'
  /** The language that the holder chose for the page or the conversation. */
  bahasa?: Bahasa | undefined
}

/**
 * Performs an act for the holder of a ticket, in a session limited to this case. Returns a new PIN when the act
 * changed it. Problems: perkara.langkah_salah, masukan.tidak_sah, and those of the act.
 */
export async function actOnCase(
  act: Act,
  holder: Holder,
  acts: readonly CaseAct[],
  sent: SentForm,
): Promise<{ pin?: string }> {
  const { perkara, of } = await getPerkara(act, acts, holder.akar_id)
  const isOpen = perkara.tenggat !== null || holder.pengusul === 'lain'
  switch (sent.tindakan) {
    case 'changePin': {
      if (holder.key) throw new Problem('perkara.langkah_salah')
      const typed = sent.body['isi.pin']
      const pin = typeof typed === 'string' ? typed.replace(/[\s-]/g, '') : ''
      return { pin: (await issuePin(act, of.kind, perkara, { tiket: holder.tiket, pin })).pin }
    }
    case 'addBukti':
    case 'sayUnfinished': {
      const jenis = sent.tindakan === 'addBukti' ? 'bukti' : 'belum_selesai'
      if (isOpen !== (jenis === 'bukti')) throw new Problem('perkara.langkah_salah')
      const { isi = '' } = typedOf(WORDS, sent)
      // other words from the same page are another note
      const note = { catatan_id: uuidFrom(sent.id, isi), perkara, jenis, isi } as const
      await recordCatatan(act, of.kind, [{ ...note, isFromLetter: await isLetterTicket(act, holder) }])
      return {}
    }
    case 'submitKeberatan':
    case 'contestAid': {
      const fields = { program: Type.Optional(Type.String()), ...WORDS }
      const { isi = '', program } = typedOf(sent.tindakan === 'contestAid' ? fields : WORDS, sent)
      if (sent.tindakan === 'contestAid' && (!program || isi.trim() === ''))
        throw new Problem('masukan.tidak_sah', { isian: program ? 'isi' : 'program' })
      // the answer would tell anybody who has typed a neighbour's name what the neighbour gets
      if (program && !(await mayContestAid(act, perkara, holder, program)))
        throw new Problem('perkara.langkah_salah', { tindakan: sent.tindakan })
      const ids = {
        perkara_id: uuidFrom(sent.id, 'keberatan'),
        peristiwa_id: sent.id,
        akar_id: holder.akar_id,
      }
      const wish = readProtection({
        tersegel: sent.body['isi.tersegel'],
        nama_pilihan: sent.body['isi.nama_pilihan'],
      })
      const input = { ...ids, ...wish, isi, program }
      await claimAnswers(act, { tindakan: 'submitKeberatan', input, kode_kabkota: perkara.kode_kabkota })
      await submitKeberatan.take(act, [
        { ...ids, ...wish, ke: 'diajukan', kanal: sent.kanal ?? 'web', isi, ...(program && { program }) },
      ])
      return {}
    }
    default: {
      const again = acts.flatMap(({ kind }) => Object.values(kind.citizen?.askAgain ?? {}))
      const isAgain = again.some((forms) => Object.hasOwn(forms, sent.tindakan))
      await (isAgain ? askAgain(act, holder, acts, sent) : takeStep(act, perkara.jenis, holder, acts, sent))
      return {}
    }
  }
}

/** The words of a second appeal against one decision are kept with the first. */
export async function addToKeberatan(act: Act, perkara_id: string, sent: SentForm): Promise<void> {
  const { isi = '' } = typedOf(WORDS, sent)
  const perkara = await getRow(act, perkara_id)
  const jenis = perkara.tenggat === null ? 'belum_selesai' : 'bukti'
  await recordCatatan(act, submitKeberatan.kind, [
    { catatan_id: uuidFrom(sent.id, isi), perkara, jenis, isi },
  ])
}

async function mayContestAid(act: Act, perkara: Perkara, holder: Holder, program: string): Promise<boolean> {
  const { shows } = audienceOf(perkara.jenis, holder)
  const { mayContest, reach } = await readAccess(act, perkara, holder)
  if (!mayContest || !shows.includes('contestAid')) return false
  if (reach !== 'case') return true
  const granted = shows.includes('aid') ? await readGranted(act, perkara) : null
  return granted?.aid.list.some((one) => one.program.program === program) ?? false
}

/** Begins a new case that the same ticket opens. */
async function askAgain(
  act: Act,
  { akar_id }: Holder,
  acts: readonly CaseAct[],
  sent: SentForm,
): Promise<void> {
  const declared = acts.find(({ tindakan }) => tindakan === sent.tindakan)
  if (!declared) throw new Problem('perkara.langkah_salah', { tindakan: sent.tindakan })
  const typed = readForm(declared.fields, sent.body, 'isi.')
  const begun = { ...typed, perkara_id: uuidFrom(sent.id, 'lagi'), peristiwa_id: sent.id, akar_id }
  const [verdict] = await declared.call(act, { perkara: [begun] })
  if (verdict?.masalah) throw verdict.masalah
}

/** Takes a step of the step table. The kernel checks whether this holder may take it. */
async function takeStep(
  act: Act,
  jenis: string,
  holder: Holder,
  acts: readonly CaseAct[],
  sent: SentForm,
): Promise<void> {
  const declared = acts.find(({ tindakan }) => tindakan === sent.tindakan)
  if (!declared || (holder.pengusul === 'lain' && !audienceOf(jenis, holder).takes?.includes(sent.tindakan)))
    throw new Problem('perkara.langkah_salah', { tindakan: sent.tindakan })
  const { perkara_id, id: peristiwa_id, ke } = sent
  const typed = typedOf({ ...declared.fields, ...declared.ke[ke] }, sent)
  const [verdict] = await declared.call(act, { perkara: [{ perkara_id, peristiwa_id, ke, ...typed }] })
  if (verdict?.masalah) throw verdict.masalah
}

/** The typed fields of a form. Throws masukan.tidak_sah when the form has a single field and it is empty. */
function typedOf(
  fields: Parameters<typeof readForm>[0],
  { body }: SentForm,
): Readonly<Record<string, string>> {
  const typed = readForm(fields, body, 'isi.') as Readonly<Record<string, string>>
  const [only, ...others] = Object.keys(fields)
  if (only !== undefined && others.length === 0 && !typed[only])
    throw new Problem('masukan.tidak_sah', { isian: only })
  return typed
}
