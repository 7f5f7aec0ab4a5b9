import { defineAct } from '../../core/perkara/act.ts'
import { Kata } from '../../core/perkara/fields.ts'
import { perubahan } from './steps.ts'

/** What the civil registry has answered or corrected; the Dinas Sosial goes on with it. */
export const answerPerubahan = defineAct(perubahan, 'answerPerubahan', {
  ke: { diperiksa: { kata: Kata } },
})

/** A second human confirms the refusal, and only now the person hears of it; or it is examined again. */
export const confirmPerubahan = defineAct(perubahan, 'confirmPerubahan', {
  ke: { ditolak: { kata: Kata }, diperiksa: {} },
})

export const withdrawPerubahan = defineAct(perubahan, 'withdrawPerubahan', {
  ke: { ditarik: {} },
  aside: true,
})
