import { Type } from 'typebox'
import { defineAct } from '../../../core/perkara/act.ts'
import { KodeDesa, Uuid } from '../../../core/perkara/fields.ts'
import { periodeOf } from '../../../core/periode/wib.ts'
import { perbaikan } from '../steps.ts'
import { DIFFERING_ANSWERS } from '../tasks.ts'

/** Opens a task for an officer, because the registry's data about a person differ from ours. */
export const openPerbaikan = defineAct(perbaikan, 'openPerbaikan', {
  ke: { terbuka: {} },
  fields: { individu_id: Uuid, kode_desa: KodeDesa, jalur: Type.Enum([...DIFFERING_ANSWERS]) },
  begin: ({ now }, { individu_id, kode_desa, jalur }) => ({
    ...{ individu_id, keluarga_id: null, kode_desa, jalur },
    ...{ periode: periodeOf(now), kanal: 'sistem' },
  }),
})

/**
 * Closes a task because the registry agrees now, or because its answer has changed: then the difference continues in
 * a new task or in a proposal.
 */
export const closePerbaikan = defineAct(perbaikan, 'closePerbaikan', { ke: { selesai: {}, berubah: {} } })
