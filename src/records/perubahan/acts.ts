import { defineAct } from '../../core/perkara/act.ts'
import { Kata } from '../../core/perkara/fields.ts'
import { FACT_BRANCHES } from './branch.ts'
import { isFakta } from './kolom.ts'
import { perubahan } from './steps.ts'
import { admitChosen, WHO } from './subject.ts'
import { awaitsFindingSql } from './awaits-finding.ts'

/** The Dinas Sosial tells whom it has asked, or answers without a change in the register. An answer can be appealed. */
export const tracePerubahan = defineAct(perubahan, 'tracePerubahan', {
  noTask: awaitsFindingSql,
  correction: 'takeBack',
  ke: { ditelusuri: { kata: Kata }, dijawab: { kata: Kata } },
  fields: WHO,
  admit: admitChosen,
  applies: ({ jalur, rinci }) => !(isFakta(rinci.kolom) && FACT_BRANCHES.some((one) => one === jalur)),
})

/** What the case waits for will not come: it is examined again. */
export const resumePerubahan = defineAct(perubahan, 'resumePerubahan', {
  correction: 'takeBack',
  ke: { diperiksa: { kata: Kata } },
})

/** What the civil registry has answered or corrected; the Dinas Sosial goes on with it. */
export const answerPerubahan = defineAct(perubahan, 'answerPerubahan', {
  correction: 'takeBack',
  ke: { diperiksa: { kata: Kata } },
})

/** A second human confirms the refusal, and only now the person hears of it; or it is examined again. */
export const confirmPerubahan = defineAct(perubahan, 'confirmPerubahan', {
  correction: 'takeBack',
  ke: { ditolak: { kata: Kata }, diperiksa: {} },
})

export const withdrawPerubahan = defineAct(perubahan, 'withdrawPerubahan', {
  correction: 'takeBack',
  ke: { ditarik: {} },
  aside: true,
})
