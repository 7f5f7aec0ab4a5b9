import { sql } from 'kysely'
import { type Work, defineWork } from '../../core/work/work.ts'
import { ANSWERERS } from './acts.ts'
import { describeMessages } from './look-pertolongan.ts'
import { READING_PAGE } from './pertolongan.ts'

/** The head reads it from the start, and the ministry once it is a day late. */
export const dangerWork: Work = defineWork('bahaya', {
  cost: { kind: 'bahaya', class: 'task', unit: 'family', minutes: 15 },
  owners: ANSWERERS,
  whenLate: [],
  href: '/petugas/pertolongan',
  isUrgent: true,
  waiting: () =>
    sql`select tenggat as due, created_at as since, pertolongan_id as key
      from pertolongan where selesai is null and mendesak`,
  describe: describeMessages,
})

export const messagesWork: Work = defineWork('pesan', {
  cost: { kind: 'jawab', class: 'task', unit: 'family', minutes: 15 },
  owners: ANSWERERS.filter((peran) => peran !== 'kepala_opd'),
  whenLate: ['kepala_opd'],
  href: '/petugas/pertolongan',
  waiting: () =>
    sql`select tenggat as due, created_at as since, pertolongan_id as key,
        case when not ditebak then kode_wilayah end as kode_desa
      from pertolongan where selesai is null and not mendesak and not bacaan`,
  describe: describeMessages,
})

/** The program has answered these, but only a person finds a danger that is implied. */
export const readingWork: Work = defineWork('bacaan', {
  cost: { kind: 'jawab', class: 'batch', unit: 'office', minutes: 1 },
  owners: messagesWork.owners,
  whenLate: messagesWork.whenLate,
  href: READING_PAGE,
  waiting: () =>
    sql`select min(tenggat) as due, min(created_at) as since, count(*)::int as jumlah
      from pertolongan where selesai is null and bacaan having count(*) > 0`,
})
