import { defineAct } from '../../core/perkara/act.ts'
import { Kata } from '../../core/perkara/fields.ts'
import type { Pengaduan } from './details.ts'
import { pengaduan } from './steps.ts'

/** Officers may not examine their own office. */
const requireOutsider = ({ rinci }: { rinci: Pengaduan }) =>
  rinci.isOwnOffice ? 'pengaduan.kantor_sendiri' : null

export const examinePengaduan = defineAct(pengaduan, 'examinePengaduan', {
  correction: 'takeBack',
  ke: { diperiksa: {} },
  blocked: requireOutsider,
})

/**
 * Forwards the complaint to another office, also when nobody here is independent, or there is no second inspector.
 * `kata` names that office, its
 * address and its reference number. It is not `aside`: for a lone inspector it may be the only step left.
 */
export const forwardPengaduan = defineAct(pengaduan, 'forwardPengaduan', {
  correction: 'takeBack',
  ke: { dialihkan: { kata: Kata } },
})

/**
 * Answers a well-founded complaint, with what was done; or proposes that it is unfounded, which a second inspector
 * must confirm.
 */
export const answerPengaduan = defineAct(pengaduan, 'answerPengaduan', {
  correction: 'takeBack',
  ke: { dijawab: { kata: Kata }, usul_tidak_terbukti: { kata: Kata } },
  blocked: requireOutsider,
})

export const confirmPengaduan = defineAct(pengaduan, 'confirmPengaduan', {
  correction: 'takeBack',
  ke: { dijawab: { kata: Kata }, diperiksa: {} },
  blocked: requireOutsider,
})

/** The person who complained is not satisfied: another inspector examines it again, once. */
export const reopenPengaduan = defineAct(pengaduan, 'reopenPengaduan', {
  ke: { diperiksa: { kata: Kata } },
  aside: true,
  blocked: ({ rinci }) => (rinci.isReopened ? 'pengaduan.sudah_dibuka_lagi' : null),
})

/** The person who complained is satisfied; or the system closes the complaint, thirty days after the answer. */
export const closePengaduan = defineAct(pengaduan, 'closePengaduan', { ke: { ditutup: {} }, aside: true })

export const withdrawPengaduan = defineAct(pengaduan, 'withdrawPengaduan', {
  ke: { ditarik: {} },
  aside: true,
})
