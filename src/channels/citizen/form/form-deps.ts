import type { FastifyRequest } from 'fastify'
import type { VNode } from 'preact'
import type { SharedCounts } from '../../../platform/http/shared-count.ts'
import type { Kantor } from '../../../core/petugas/kantor-store.ts'
import type { PageContext } from '../../../platform/web/page.tsx'
import type { Bahasa } from '../../../platform/lib/words/words.ts'
import type { Wilayah } from '../../../core/wilayah/wilayah.ts'
import type { PlaceChooser } from '../place/choose-place.tsx'
import type { Form } from './form.ts'
import type { Answers } from '../../../core/form/journey.ts'
import type { FormWords } from './question-words.ts'

/** Settings of a form on the web. */
export interface FormDeps {
  form: Form
  /** `/usul` */
  dasar: string
  /** The texts of the form; they may depend on the answers, and on whether notices can go by SMS. */
  wordsIn(bahasa: Bahasa, answers: Answers, hasSms: boolean): FormWords
  tempat: PlaceChooser
  sayWilayah(wilayah: Wilayah): string
  /** The office of a village, for the receipt. Forms that are about an office itself have none. */
  findKantorDesa?(kode_desa: string): Promise<Kantor | null>
  /** The page that says that nobody would read this form about a village, or with '' about any; otherwise null. */
  findClosed?(context: PageContext, kode_desa: string): Promise<VNode | null>
  now(): Date
  sharedCounts: SharedCounts
  batas?: FormLimits
}

export interface FormLimits {
  /** New forms per network and hour. A village office is one network too. */
  startsAnHour: number
  /** Attempts with resume codes per network and hour. */
  triesAnHour: number
}

export const LIMITS: FormLimits = { startsAnHour: 120, triesAnHour: 60 }

/** Whether a page may promise notices by SMS. */
export function hasSms({ server }: FastifyRequest): boolean {
  const service = server.service()
  return service.hasSms === true || service.nomorSms !== ''
}
