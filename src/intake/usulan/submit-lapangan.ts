import type { CaseAct } from '../../core/perkara/act.ts'
import { takeAll } from '../../core/perkara/take.ts'
import { handTiket } from '../../core/perkara/citizen/tiket.ts'
import { submitUsulan, tiketOf } from './submit-usulan.ts'

const declared: CaseAct & { tindakan: 'submitLapangan' } = {
  ...submitUsulan,
  tindakan: 'submitLapangan',
  through: 'kiriman/settleKiriman',
  // only here may the input name its ticket: that of a slip
  async hand(act, cases) {
    const wanted = cases.map((one) => ({
      ...tiketOf(one),
      ...('tiket' in one.input && typeof one.input.tiket === 'string' && { wanted: one.input.tiket }),
    }))
    return (await handTiket(act, wanted)).map(({ tiket, pin }) => ({ tiket, pin }))
  },
}

/**
 * The same submission for a family that an officer meets in the field. It runs from the inbox of field work, so the
 * right to it opens neither imports nor lists. Who submits may not also visit.
 */
export const submitLapangan = {
  ...declared,
  take: ((act, inputs) => takeAll(act, declared, inputs)) as typeof submitUsulan.take,
}
