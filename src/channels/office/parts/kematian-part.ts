import { say, showIn } from '../../../platform/lib/language.ts'
import { lookWaitingKematian } from '../../../records/individu/waiting-kematian.ts'
import { tellKematian } from '../../../records/padan/settle-kematian.ts'
import { isOffered } from '../frame/office.ts'
import type { Part } from './part.ts'

/** Reported deaths that wait for their second source. */
export const kematianPart: Part = {
  name: 'kematian',
  mayOpen: (act) => isOffered(tellKematian, act),
  show: async (act) => ({
    title: say('kematian'),
    hint: say('kematian.petunjuk'),
    sections: await showIn('id', () => lookWaitingKematian(act)),
  }),
}
