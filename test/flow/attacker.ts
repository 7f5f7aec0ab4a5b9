import type { Step } from '../../src/core/perkara/steps.ts'
import { attemptStep, stepOf } from '../guards/guard.ts'
import { readCase } from '../support/cases.ts'
import { actor, type Regency } from '../support/regency.ts'
import { take } from './moves.ts'

/** An attacker with an officer's database connection, who bypasses the acts. `id` is new for each try. */
type Attack = (regency: Regency, on: { perkara_id: string; jalur: string; id: string }) => Promise<unknown>

const LATE: Readonly<Record<string, string>> = {
  layak: 'freezeBatch',
  menunggu_pengesahan: 'recordPengesahan',
}

/** Puts a case into a batch, or records a letter for it, also when the window is closed. */
const enterLate: Attack = async (regency, { perkara_id, jalur }) => {
  const { status } = await readCase(regency, perkara_id)
  const tindakan = LATE[status]
  if (!tindakan) return
  await forge(regency, perkara_id, stepOf({ tindakan, peran: 'kepala_opd', jalur }), 'hendra')
}

/** Proposes a refusal as verifikator, and confirms it as kepala_opd: the same person, who has both roles. */
const refuseAlone: Attack = async (regency, { perkara_id, jalur, id }) => {
  const { status } = await readCase(regency, perkara_id)
  if (status !== 'terverifikasi_lapangan') return
  const who = actor('yanto', 'verifikator')
  await take(regency, { perkara_id, tindakan: 'verifyUsulan', ke: 'usul_tidak_layak', who, id })
  await forge(
    regency,
    perkara_id,
    stepOf({ tindakan: 'confirmTidakLayak', ke: 'tidak_layak', jalur }),
    'yanto',
  )
}

function forge(regency: Regency, perkara_id: string, step: Step, nama: 'hendra' | 'yanto') {
  return attemptStep(regency, perkara_id, step, actor(nama, 'kepala_opd'), {}, { keep: true })()
}

export const ATTACKS: readonly Attack[] = [enterLate, refuseAlone]
