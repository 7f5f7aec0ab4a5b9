import { defineAct } from '../../core/perkara/act.ts'
import { Kata } from '../../core/perkara/fields.ts'
import { rujukan } from './steps.ts'

/** The papers were handed to the civil registry, or its office has taken the case up itself. */
export const sendRujukan = defineAct(rujukan, 'sendRujukan', {
  correction: 'takeBack',
  ke: { diproses: {} },
  bulk: ['diproses'],
})

/** Something is missing. `kata` tells the person what it is and who helps; the referral stays open. */
export const returnRujukan = defineAct(rujukan, 'returnRujukan', {
  correction: 'takeBack',
  ke: { dibuka: { kata: Kata } },
  kabar: 'rujukan.kurang',
})

/** The person doesn't want this help. At the counter, a verifikator first asks the person. */
export const closeRujukan = defineAct(rujukan, 'closeRujukan', {
  correction: 'takeBack',
  ke: { ditutup_atas_permintaan: {} },
  aside: true,
})

/** The file that brought the person in, or listed them, was taken back. */
export const cancelRujukan = defineAct(rujukan, 'cancelRujukan', { ke: { ditarik: {} } })
