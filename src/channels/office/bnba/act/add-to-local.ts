import { addNames, addPenerima } from '../../../../benefits/anggaran/add-penerima.ts'
import { findResidents } from '../../../../benefits/anggaran/find-people.ts'
import { lockDraft } from '../../../../benefits/anggaran/own-anggaran.ts'
import { sql } from 'kysely'
import { defineListAct, type Outcome } from './list-act.ts'

/** Puts people into the draft of a programme made by form. A family's aid is for the first of them on its card. */
export const addToLocal = defineListAct({
  declared: addPenerima,
  scope: 'individu',
  keperluan: 'diperiksa',
  fields: { anggaran_id: addPenerima.fields.anggaran_id },
  async take(act, { peristiwa_id, people, input: { anggaran_id } }) {
    const { anggaran } = await lockDraft(act, anggaran_id)
    const ids = people.map(({ individu_id }) => individu_id)
    const [first = people[0]] = await findResidents(
      act,
      anggaran,
      sql`i.individu_id = any (${ids}::uuid[])`,
      1,
    )
    const wanted = anggaran.unit === 'keluarga' ? [first] : people
    const judged = await addNames(act, { peristiwa_id, anggaran_id }, wanted)
    return wanted.map(({ individu_id }, at): Outcome => {
      const why = judged[at]
      return typeof why === 'string'
        ? { individu_id, why: `galat.calon_${why}` }
        : { individu_id, tickets: [] }
    })
  },
})
