import { sql } from 'kysely'
import { supervisorOf } from '../../../core/perkara/approval/approval-work.ts'
import { defineWork, type Work, dueAfter } from '../../../core/work/work.ts'
import { findDue, findUnrepaired, DIFFERENCE_DAYS } from './catatan-store.ts'

/** The head reviews what others have noted, and a verifikator what the head has. Each hears when the other is late. */
export const CATATAN_WORK: readonly Work[] = ['kepala_opd', 'verifikator'].map((peran) =>
  defineWork(`catatan_${peran}`, {
    cost: { kind: 'persetujuan', class: 'task', unit: 'family', minutes: 2 },
    owners: [peran],
    whenLate: [supervisorOf(peran)],
    href: '/petugas/catatan_bantuan',
    waiting: (act, reader) =>
      reader === 'owner'
        ? findDue(act)
        : findDue(act, sql`c.peran_pencatat ${peran === 'kepala_opd' ? sql`<>` : sql`=`} 'kepala_opd'`),
  }),
)

/** The register still has what a second officer refused. */
export const repairWork: Work = defineWork('ubahan_ditolak', {
  cost: { kind: 'perubahan', class: 'task', unit: 'family', minutes: 5 },
  owners: ['verifikator'],
  whenLate: ['kepala_opd'],
  href: '/petugas/catatan_bantuan',
  async waiting(act) {
    const bundles = new Map((await findUnrepaired(act)).map((note) => [note.bundel_id, note.ditolak_pada]))
    return [...bundles.values()].map((since) => ({ due: dueAfter(since, DIFFERENCE_DAYS) }))
  },
})
