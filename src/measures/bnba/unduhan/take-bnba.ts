import { Type } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { ownKabkota } from '../../../core/perkara/approval/usul-store.ts'
import { COLUMNS, type ColumnKey } from '../columns.ts'
import { requireColumns } from '../describe.ts'
import { filterQuery } from '../filter.ts'
import { countBnba } from '../totals.ts'
import { enqueueUnduhan, readBatches, storeBatches } from './collect.ts'
import {
  type Asked,
  BENTUK,
  type Bentuk,
  filterOf,
  findObstacle,
  MOST_PDF_COLUMNS,
  PURPOSES,
  TAKERS,
  USUAL_COLUMNS,
} from './unduhan.ts'
import { createUnduhan } from './unduhan-store.ts'

const COLUMN_KEYS = Object.keys(COLUMNS) as ColumnKey[]
/** A village's list, and the read that finds its end: such a file is ready without a job. */
const BATCHES_AT_ONCE = 2

/**
 * An officer takes a list by name and address as a file, for a purpose and signed with their passkey. Everybody in it can read
 * that. Problems: those of `readFilter`; unduhan.terlalu_panjang with the count, unduhan.terlalu_lebar, unduhan.satu_desa.
 */
export const takeBnba = defineOfficeAct('unduhan', 'takeBnba', {
  correction: { final: 'dibuka' },
  oleh: TAKERS,
  isFromRow: true,
  isClaimedLast: true,
  fields: {
    saringan_bnba: Type.String({ maxLength: 4_000 }),
    keperluan_bnba: Type.Enum([...PURPOSES]),
    bentuk_bnba: Type.Enum([...BENTUK]),
    kolom_bnba: Type.Optional(Type.Array(Type.Enum(COLUMN_KEYS), { maxItems: COLUMN_KEYS.length })),
  },
  // nobody is asked to sign for a file that would be refused
  tanda: async (act, input) => {
    await checkAsked(act, input)
    return {}
  },
  async run(act, { peristiwa_id: unduhan_id, ...input }) {
    const { asked, jumlah } = await checkAsked(act, input)
    const batches = await readBatches(act, asked, undefined, BATCHES_AT_ONCE)
    if (!(await createUnduhan(act, unduhan_id, asked, jumlah))) return
    const kode_kabkota = ownKabkota(act)
    const isi = { ...asked, kolom: [...asked.kolom], unduhan_id }
    await recordAudit(act, { jenis: 'unduhan.take_bnba', kode_kabkota, subject_id: null, isi })
    await storeBatches(act, { ...asked, unduhan_id, kode_kabkota, pieces: 0 }, batches)
    if (batches.at(-1)?.piece.next !== null)
      await enqueueUnduhan(act, {
        unduhan_id,
        pengambil_id: act.actor.petugas_id ?? '',
        peran: act.actor.peran,
      })
  },
})

interface Input {
  saringan_bnba: string
  keperluan_bnba: Asked['keperluan']
  bentuk_bnba: Bentuk
  kolom_bnba?: readonly ColumnKey[]
}

async function checkAsked(act: Act, input: Input): Promise<{ asked: Asked; jumlah: number }> {
  const { keperluan_bnba: keperluan, bentuk_bnba: bentuk, kolom_bnba: chosen = [] } = input
  const filter = filterOf(input.saringan_bnba, act.actor)
  const columns =
    chosen.length > 0 ? COLUMN_KEYS.filter((key) => chosen.includes(key)) : USUAL_COLUMNS[filter.unit]
  requireColumns(act, columns)
  if (bentuk === 'pdf' && columns.length > MOST_PDF_COLUMNS)
    throw new Problem('unduhan.terlalu_lebar', { isian: 'kolom_bnba', batas: MOST_PDF_COLUMNS })
  const { total: jumlah } = await countBnba(act, filter)
  const obstacle = findObstacle(bentuk, filter, jumlah)
  if (obstacle) throw new Problem(obstacle, { isian: 'bentuk_bnba', jumlah })
  // OpenSID's columns are its own
  const kolom = bentuk === 'opensid' ? [] : columns
  return { asked: { saringan: filterQuery(filter), kolom, bentuk, keperluan }, jumlah }
}
