import type { NewKepesertaan } from '../../../core/kepesertaan/kepesertaan-store.ts'
import { PROGRAM_BANTUAN } from '../../../core/kepesertaan/program-bantuan.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import type { Impor } from '../store/impor-store.ts'
import { type ExtraColumns, readExtra } from '../read/extra-columns.ts'
import { readAidMark } from '../read/mark-words.ts'

const PROGRAMS = {
  bpnt: 'BPNT',
  pkh: 'PKH',
  bst: 'BST',
  blt_desa: 'BLT_DESA',
  pbi: 'PBI',
  pip: 'PIP',
} as const

/** A record with the person and the family that it became. */
export interface Placed {
  cells: readonly string[]
  individu_id: string
  keluarga_id: string
  kode_kabkota: string
}

/**
 * The aid that a file says people and families get. A "no" is not taken over: another source may know better. The ids
 * follow from person, programme and day, so that a repeated import adds nothing.
 */
export function readAid(
  placed: readonly Placed[],
  extra: ExtraColumns,
  { tanggal }: Pick<Impor, 'tanggal'>,
): NewKepesertaan[] {
  const facts = new Map<string, NewKepesertaan>()
  for (const [kolom, program] of Object.entries(PROGRAMS) as [
    keyof typeof PROGRAMS,
    keyof typeof PROGRAM_BANTUAN,
  ][]) {
    if (!extra.has(kolom)) continue
    const isForFamily = PROGRAM_BANTUAN[program].unit === 'keluarga'
    for (const { cells, individu_id, keluarga_id, kode_kabkota } of placed) {
      if (!readAidMark(kolom, readExtra(cells, extra, kolom))) continue
      const whose = isForFamily ? { individu_id: null, keluarga_id } : { individu_id, keluarga_id: null }
      const kepesertaan_id = uuidFrom(
        'kepesertaan',
        isForFamily ? keluarga_id : individu_id,
        program,
        tanggal,
      )
      const fact = {
        program,
        status: 'ikut',
        sumber: 'impor',
        tanggal_sumber: tanggal,
        kode_kabkota,
      } as const
      facts.set(kepesertaan_id, { kepesertaan_id, ...fact, ...whose })
    }
  }
  return [...facts.values()]
}
