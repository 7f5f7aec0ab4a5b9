import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { createHunianBulk, insertHunian } from '../../../core/penduduk/hunian/hunian-store.ts'
import { KRITERIA_262, type NewHunian, tickedKriteria } from '../../../core/penduduk/keluarga/keluarga.ts'
import { DWELLING } from '../../../core/penduduk/hunian/rumah.ts'
import { mappedWords, wasDwelling } from '../mend/earlier-reading.ts'
import { noteColumns, recordRalat } from '../mend/ralat-store.ts'
import { DWELLING_COLUMNS, type DwellingColumn, readDwellingCell } from '../read/values/dwelling-words.ts'
import { type ExtraColumns, readExtra } from '../read/layout/extra-columns.ts'
import type { BatchContext } from '../store/store-batch.ts'
import type { Placed } from './aid.ts'

export type Dwelling = Record<DwellingColumn, number | null>
type Stored = NewHunian & { versi: number }

/**
 * Stores the dwelling of each family, as the first of its rows that has one tells it. A family that has one already gets
 * a new version with the facts that were not known or were read wrongly. The criteria of Kepmensos 262 are asked at a visit.
 */
export async function recordDwellings(
  act: Act,
  placed: readonly Placed[],
  context: BatchContext,
): Promise<void> {
  const { impor, extra } = context
  const columns = DWELLING_COLUMNS.filter((kolom) => extra.has(kolom))
  const told = placed.filter(({ simpan }) =>
    columns.some((kolom) => readExtra(simpan.cells, extra, kolom) !== ''),
  )
  if (told.length === 0) return
  const families = Map.groupBy(told, (row) => row.keluarga_id)
  const stored = await findDwellings(act, [...families.keys()])
  const made: NewHunian[] = []
  const mended: { row: Placed; hunian: Stored; kolom: DwellingColumn[] }[] = []
  for (const [keluarga_id, rows] of families) {
    const row = rows.find(({ simpan }) => isTold(readDwelling(simpan.cells, extra))) ?? rows[0]
    if (!row) continue
    const [dwelling, last] = [readDwelling(row.simpan.cells, extra), stored.get(keluarga_id)]
    if (last) {
      const kolom = columns.filter(
        (one) => last[one] !== dwelling[one] && mayReplace(last, row, one, context),
      )
      const facts = Object.fromEntries(kolom.map((one) => [one, dwelling[one]]))
      if (kolom.length > 0) mended.push({ row, hunian: { ...last, ...facts, versi: last.versi + 1 }, kolom })
    } else if (isTold(dwelling)) {
      const whose = {
        hunian_id: uuidFrom('hunian', keluarga_id),
        keluarga_id,
        kode_kabkota: row.kode_kabkota,
      }
      made.push({
        ...dwelling,
        ...tickedKriteria([]),
        ...whose,
        aset: null,
        sumber: 'impor',
        tanggal_sumber: impor.tanggal,
      })
    }
  }
  await createHunianBulk(act, made)
  await insertHunian(
    act,
    mended.map(({ hunian }) => hunian),
  )
  const notes = mended.flatMap(({ row: { simpan, individu_id }, kolom }) =>
    noteColumns('diperbaiki', { baris: simpan.baris, individu_id }, kolom),
  )
  await recordRalat(act, impor, notes)
}

/** No visit asks for these facts, so what is stored is a file's word. */
function mayReplace(last: Stored, { simpan }: Placed, kolom: DwellingColumn, context: BatchContext): boolean {
  const { impor, extra, earlier } = context
  const cell = readExtra(simpan.cells, extra, kolom)
  const mapped = earlier.has(simpan) ? mappedWords(impor.susunan, kolom) : []
  const wasRead = (word: string) => wasDwelling(kolom, word) === last[kolom]
  return last[kolom] === null || [cell, ...mapped].some(wasRead)
}

export function readDwelling(cells: readonly string[], extra: ExtraColumns): Dwelling {
  const read = (kolom: DwellingColumn) => {
    const value = readDwellingCell(kolom, readExtra(cells, extra, kolom))
    return value > 0 ? value : null
  }
  return {
    lantai: read('lantai'),
    dinding: read('dinding'),
    atap: read('atap'),
    air: read('air'),
    penerangan: read('penerangan'),
    daya: read('daya'),
    jamban: read('jamban'),
    luas_lantai: read('luas_lantai'),
  }
}

export function isTold(dwelling: Dwelling): boolean {
  return Object.values(dwelling).some((fact) => fact !== null)
}

const FACTS = sql.join([...DWELLING, ...KRITERIA_262].map((kolom) => sql.ref(kolom)))

/** The newest version of each family's dwelling. */
async function findDwellings({ tx }: Act, ids: readonly string[]): Promise<ReadonlyMap<string, Stored>> {
  const { rows } = await sql<Stored>`
    select distinct on (keluarga_id) hunian_id, keluarga_id, versi, sumber, tanggal_sumber, kode_kabkota, ${FACTS}
    from hunian where keluarga_id = any (${ids}::uuid[]) order by keluarga_id, versi desc`.execute(tx)
  return new Map(rows.map((row) => [row.keluarga_id, row]))
}
