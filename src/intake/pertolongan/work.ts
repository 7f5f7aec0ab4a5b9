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
  waiting: () =>
    sql`select tenggat as due, created_at as since from pertolongan where selesai is null and mendesak`,
})

export const messagesWork: Work = defineWork('pesan', {
  cost: { kind: 'jawab', class: 'task', unit: 'family', minutes: 15 },
  owners: ANSWERERS.filter((peran) => peran !== 'kepala_opd'),
  whenLate: ['kepala_opd'],
  href: '/petugas/pertolongan',
  waiting: () =>
    sql`select tenggat as due, created_at as since, case when not ditebak then kode_wilayah end as kode_desa
      from pertolongan where selesai is null and not mendesak`,
})
