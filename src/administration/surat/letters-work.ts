import { sql } from 'kysely'
import { type Work, defineWork, dueAfter } from '../../core/work/work.ts'
import { handKabar } from './hand-kabar.ts'
import { countSurat } from './surat.ts'
import { NOTICES, waitsFor, LETTER_DAYS } from './waiting.ts'

/** A late letter becomes the head's own work as well. */
export const lettersWork: Work = defineWork('kabar', {
  cost: { kind: 'surat', class: 'batch', unit: 'village', minutes: 1.5 },
  owners: handKabar.oleh,
  whenLate: [],
  href: '/petugas/kabar',
  async waiting(act) {
    const jumlah = await countSurat(act)
    if (jumlah === 0) return []
    const { rows } = await sql<{ created_at: Date }>`
      select k.created_at from ${NOTICES} where ${waitsFor(act)} order by k.created_at limit 1`.execute(
      act.tx,
    )
    return rows.map(({ created_at }) => ({ due: dueAfter(created_at, LETTER_DAYS), jumlah }))
  },
})
