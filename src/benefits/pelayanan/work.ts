import { sql } from 'kysely'
import { type Work, defineWork, dueAfter } from '../../core/work/work.ts'
import type { PerkaraRow } from '../../core/perkara/perkara-store.ts'
import { inRegency } from '../../platform/db/citus.ts'
import { findAnswered } from './penyedia-link.ts'
import { AT_PENYEDIA } from './steps.ts'

export const providersWork: Work = defineWork('jawaban_penyedia', {
  cost: { kind: 'jawab', class: 'task', unit: 'family', minutes: 5 },
  owners: ['verifikator'],
  whenLate: ['kepala_opd'],
  href: '/petugas/tugas?jenis=pelayanan',
  async waiting(act) {
    const { rows } = await sql<PerkaraRow>`select * from perkara
      where jenis = 'pelayanan' and status = any (${AT_PENYEDIA}::text[]) and tenggat is not null and ${inRegency(act.tx)}`.execute(
      act.tx,
    )
    const answered = rows.length === 0 ? [] : await findAnswered(act, rows)
    return [...answered].map(([id, waktu]) => ({
      due: dueAfter(waktu, 0),
      perkara_id: id,
      href: `/petugas/kasus/${id}`,
    }))
  },
})
