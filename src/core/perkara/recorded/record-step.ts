import type { Act } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { PIHAK, type Pihak } from '../../../platform/db/installation/pihak.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import type { CaseAct, CaseInput } from '../act.ts'
import { claimFiles } from '../claim-files.ts'
import { findOptions, type Option } from '../options.ts'
import {
  checkBerkas,
  checkDokumen,
  confirmPencatatan,
  DOKUMEN,
  type Dokumen,
  withPencatatan,
} from './pencatatan.ts'
import { lockPerkara, type Perkara } from '../perkara-store.ts'
import { findPrepared, insertPrepared, isWaiting, type Prepared } from '../approval/prepared-store.ts'
import { isUuidText, readInput } from '../read-input.ts'
import { RECORDERS, recordedSteps, type Step } from '../steps.ts'
import { takeAll, type Verdict } from '../take.ts'
import { endUsul } from '../approval/usul-store.ts'
import { subjectOf } from '../write-steps.ts'
import { requireAsProposed } from '../approval/same-answers.ts'
import { requireSecond } from '../approval/approval.ts'

/**
 * An officer's act on one case, from its page or the API. The step of an outside party is not taken at once: a
 * verifikator prepares its record, and a head confirms it by sending the same `peristiwa_id`.
 */
export async function takeOne(act: Act, declared: CaseAct, sent: Partial<CaseInput>): Promise<Verdict[]> {
  const { perkara_id = '', peristiwa_id } = sent
  const mayRecord = RECORDERS.includes(act.actor.peran) && recordedSteps(declared).length > 0
  const locked = mayRecord && isUuidText(perkara_id) ? await lockOne(act, declared, perkara_id) : undefined
  if (!locked) return declared.call(act, { perkara: [sent] })
  const all = await findPrepared(act, declared.kind, locked)
  const known = all.find((one) => one.usul_id === peristiwa_id && one.tindakan === declared.tindakan)
  if (known) requireAsProposed(sent, known.input)
  if (known) return answerPrepared(act, declared, locked, known)
  const [only, ...others] = Object.keys(declared.ke)
  const ke = sent.ke ?? (others.length === 0 ? only : undefined)
  const option = findOptions(act, locked, [declared]).find(({ step }) => step.ke === ke)
  if (!option?.isPreparing && !('nomor_dokumen' in sent)) return declared.call(act, { perkara: [sent] })
  try {
    if (all.some((one) => isWaiting(one, locked))) throw new Problem('perkara.sudah_disiapkan')
    await prepare(act, declared, locked, { sent, option })
    return [{ perkara_id, status: locked.status }]
  } catch (error) {
    if (error instanceof Problem) return [{ perkara_id, masalah: error }]
    throw error
  }
}

async function lockOne(act: Act, { kind }: CaseAct, perkara_id: string): Promise<Perkara | undefined> {
  const locked = await lockPerkara(act, kind, [{ perkara_id, peristiwa_id: '', ke: '' }], true)
  return locked.get(perkara_id)
}

/** Checks everything that the head's confirmation will check, so that the verifikator is the one who corrects it. */
async function prepare(
  act: Act,
  declared: CaseAct,
  perkara: Perkara,
  { sent, option }: { sent: Partial<CaseInput>; option: Option | undefined },
): Promise<void> {
  const read = readInput({ ...declared, fields: { ...declared.fields, ...DOKUMEN } }, sent)
  if (read instanceof Problem) throw read
  const input = read as CaseInput & Dokumen
  if (input.urutan !== undefined && input.urutan !== perkara.urutan) throw new Problem('perkara.berubah')
  if (option?.problem) throw option.problem
  if (!option?.isPreparing)
    throw new Problem('perkara.langkah_salah', { status: perkara.status, tindakan: declared.tindakan })
  const pihak = pihakOf(option.step)
  checkDokumen(act, pihak, input)
  await checkBerkas(act, input)
  await declared.admit?.(act, input)
  await declared.check?.(withPencatatan(act, { pencatatan_id: input.peristiwa_id, pihak }), {
    perkara,
    input,
  })
  await insertPrepared(act, declared, perkara, input)
  await claimFiles(act, DOKUMEN, input)
  await recordAudit(act, {
    jenis: 'pencatatan.prepare',
    kode_kabkota: perkara.kode_kabkota,
    perkara_id: perkara.perkara_id,
    subject_id: subjectOf(declared.kind, perkara),
    isi: { pencatatan_id: input.peristiwa_id, tindakan: declared.tindakan, ke: input.ke },
  })
}

/** The head confirms it; for the verifikator it is the same form once more. A Problem here rolls the record back. */
async function answerPrepared(
  act: Act,
  declared: CaseAct,
  perkara: Perkara,
  prepared: Prepared,
): Promise<Verdict[]> {
  const { usul_id: pencatatan_id, untuk, input, urutan } = prepared
  if (untuk === null) throw new Problem('perkara.usul_ditolak')
  if (prepared.diambil_pada === null && urutan !== perkara.urutan) throw new Problem('perkara.catatan_usang')
  const isOwn = prepared.petugas_id === act.actor.petugas_id
  if (act.actor.peran === 'verifikator' && !isOwn)
    throw new Problem('perkara.peran_lain', { peran: 'kepala_opd' })
  if (act.actor.peran === 'kepala_opd') requireSecond(act, prepared.petugas_id)
  if (isOwn || prepared.diambil_pada !== null)
    return [{ perkara_id: perkara.perkara_id, status: perkara.status }]
  const step = recordedSteps(declared).find(
    ({ jalur, dari, ke }) => jalur === perkara.jalur && dari === perkara.status && ke === input.ke,
  )
  if (!step) throw new Problem('perkara.catatan_usang')
  const pihak = pihakOf(step)
  checkDokumen(act, pihak, input)
  const recording = await confirmPencatatan(act, { ...input, pencatatan_id, pihak, untuk }, prepared)
  const verdicts = await takeAll(recording, declared, [{ ...input, urutan }])
  await endUsul(act, prepared)
  return verdicts
}

function pihakOf({ kelas }: Step): Pihak {
  const pihak = PIHAK.find((one) => one === kelas)
  if (!pihak) throw new Error(`${kelas} is no party`)
  return pihak
}
