import { type Anggaran, listRounds } from '../../../core/kepesertaan/anggaran.ts'
import { nextPeriode, startOfDate } from '../../../core/periode/wib.ts'
import { dueAfter } from '../../../core/work/work.ts'
import { ANSWER_DAYS } from './find-findings.ts'
import { isAmong, type Line, SHORTFALLS } from './line.ts'

/**
 * An answer ends a local finding's task, but pays nothing, and no later round may come to carry the debt. So it stays work until
 * it is paid or written off. Where the programme has a next round, it is due with that round's first month.
 */
export function findCarriedWork(anggaran: Anggaran, line: Line): Line['carried'] {
  const { owner, putusan } = line.findings.find(({ jenis }) => isAmong(SHORTFALLS, jenis)) ?? {}
  if (!owner || !putusan || putusan.hasil === 'gugur' || line.outstanding === 0 || line.handover)
    return undefined
  const soonest = dueAfter(putusan.waktu, ANSWER_DAYS)
  const rounds = anggaran.mendadak ? [] : listRounds(anggaran)
  const next = rounds.map(([first = '']) => first).find((first) => first > line.periode)
  const withNext = next ? startOfDate(`${nextPeriode(next)}-01`) : soonest
  return { owner, due: withNext > soonest ? withNext : soonest }
}
