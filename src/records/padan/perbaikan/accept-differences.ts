import { sql } from 'kysely'
import { Type } from 'typebox'
import { inReach } from '../../../platform/db/outage.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { WAITING_NOUN } from '../../../core/perkara/approval/approval-work.ts'
import { acceptDifference, acceptMatch } from './accept-difference.ts'
import { aboutWeekly, findWeekly } from './weekly-list.ts'

/** `<perkara_id>.<urutan>`: a case, and the last step that the officer has seen. */
const CaseAtStep = Type.String({ pattern: '^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\\.[0-9]{1,6}$' })

/**
 * The second signature on many routine differences. Each case takes its own step, with the checks of a single one.
 * Problem perkara.berubah when one is not in the list any more; then none is taken.
 */
export const acceptDifferences = defineOfficeAct(WAITING_NOUN, 'acceptDifferences', {
  correction: { by: 'correctIndividu' },
  oleh: ['pusdatin'],
  instead: { tanpa: 'kementerian', oleh: ['kepala_opd'] },
  isFromRow: true,
  about: aboutWeekly,
  fields: { perbedaan_dipilih: Type.Array(CaseAtStep, { minItems: 1, uniqueItems: true }) },
  async run(act, { peristiwa_id, perbedaan_dipilih }) {
    const [first = ''] = perbedaan_dipilih
    const { rows: done } = await sql`select urutan from peristiwa where perkara_id = ${first.split('.')[0]}
      and peristiwa_id = ${uuidFrom(peristiwa_id, first)} and ${inReach(act.tx)}`.execute(act.tx)
    if (done.length > 0) return
    const ticked = new Set(perbedaan_dipilih)
    const rows = (await findWeekly(act)).filter(({ value }) => ticked.has(value))
    if (rows.length < ticked.size) throw new Problem('perkara.berubah')
    const stepsOf = <Ke extends string>(jenis: string, ke: Ke) =>
      rows
        .filter((row) => row.jenis === jenis)
        .map(({ perkara_id, urutan, value }) => ({
          perkara_id,
          urutan,
          ke,
          peristiwa_id: uuidFrom(peristiwa_id, value),
        }))
    await acceptMatch.take(act, stepsOf('usulan', 'padan'))
    await acceptDifference.take(act, stepsOf('perbaikan', 'diterima'))
  },
})
