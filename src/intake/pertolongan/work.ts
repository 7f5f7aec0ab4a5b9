import { sql } from 'kysely'
import { type Work, defineWork } from '../../core/work/work.ts'
import { ANSWERERS } from './acts.ts'

/** The head reads it from the start, and the ministry once it is a day late. */
export const dangerWork: Work = defineWork('bahaya', {
  cost: { kind: 'bahaya', class: 'task', unit: 'family', minutes: 15 },
  owners: ANSWERERS,
  whenLate: [],
  href: '/petugas/pertolongan',
  isUrgent: true,
  waiting: () => sql`select tenggat as due from pertolongan where selesai is null and mendesak`,
})

export const messagesWork: Work = defineWork('pesan', {
  cost: { kind: 'jawab', class: 'task', unit: 'family', minutes: 15 },
  owners: ANSWERERS,
  whenLate: [],
  href: '/petugas/pertolongan',
  waiting: () => sql`select tenggat as due from pertolongan where selesai is null and not mendesak`,
})
