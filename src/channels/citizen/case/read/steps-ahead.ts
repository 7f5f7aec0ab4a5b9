import { closeOf, periodeTujuan } from '../../../../core/periode/periode.ts'
import { lastOf, nextPeriode, startOfDate } from '../../../../core/periode/wib.ts'
import type { OwnCase } from '../own-case.ts'
import { isWaiting } from '../../../../core/perkara/read-due.ts'

/** A step that is still to come, and by when it is planned. */
interface StepAhead {
  tindakan: 'recordVerifikasiLapangan' | 'verifyUsulan' | 'recordPengesahan' | 'determine' | 'determineDaerah'
  until: Date | null
}

/**
 * What an open proposal still has to pass until it is decided, in order. The month that it can still reach when the next step takes
 * until its due date gives the days of the regent's signature and of the ministry's decision; when that step is late, nobody knows
 * them. Nothing for other kinds, and for somebody who may not know how far it is.
 */
export function stepsAhead(
  own: Pick<OwnCase, 'status' | 'due' | 'isLate' | 'steps' | 'periode' | 'luar' | 'usulan'>,
): StepAhead[] {
  const { usulan, due, steps } = own
  if (!usulan || !isWaiting(own)) return []
  const isOutside = own.luar?.includes('kementerian') === true
  // also when a month was decided without a place for them
  if (own.status === 'lolos') return [{ tindakan: 'determine', until: isOutside ? null : due }]
  if (own.status === 'lolos_daerah') return [{ tindakan: 'determineDaerah', until: due }]
  // after a refusal the history does not name the verification, and a granted appeal stands in its place
  const taken = steps.map(({ tindakan }) => (tindakan === 'grantKeberatan' ? 'verifyUsulan' : tindakan))
  const isDone = (tindakan: string) => taken.includes(tindakan)
  const next = due ? periodeTujuan('pengesahan', due) : own.periode
  const periode = next > own.periode && !isDone('recordPengesahan') ? next : own.periode
  const knownOf = (end: Date | null) => (end && due && lastOf(end) >= due ? lastOf(end) : null)
  const national: StepAhead[] = [
    { tindakan: 'recordVerifikasiLapangan', until: null },
    { tindakan: 'verifyUsulan', until: null },
    { tindakan: 'recordPengesahan', until: knownOf(closeOf('pengesahan', periode)) },
    { tindakan: 'determine', until: isOutside ? null : knownOf(startOfDate(`${nextPeriode(periode)}-01`)) },
  ]
  const daerah: StepAhead[] = [...national.slice(0, 2), { tindakan: 'determineDaerah', until: null }]
  const all = usulan.isDaerah ? daerah : national
  return all.slice(all.findLastIndex(({ tindakan }) => isDone(tindakan)) + 1)
}
