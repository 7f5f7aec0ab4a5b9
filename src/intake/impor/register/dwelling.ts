import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { createHunianBulk, insertHunian } from '../../../core/penduduk/hunian/hunian-store.ts'
import { KRITERIA_262, type NewHunian, tickedKriteria } from '../../../core/penduduk/keluarga/keluarga.ts'
import { DWELLING } from '../../../core/penduduk/hunian/rumah.ts'
import { mappedWords, wasDwelling } from '../mend/earlier-reading.ts'
import { noteColumns, recordRalat } from '../mend/ralat-store.ts'
import {
  DWELLING_COLUMNS,
  type DwellingColumn,
  readAssets,
  readDwellingCell,
} from '../../../core/table/vocabulary/dwelling-words.ts'
import { type ExtraColumns, readExtra } from '../read/layout/extra-columns.ts'
import type { BatchContext } from '../store/store-batch.ts'
import type { Beda, Values } from '../compare/beda.ts'
import type { FileContext } from '../compare/find-changes.ts'
import type { RowToStore } from '../read/facts.ts'
import type { Placed } from './aid.ts'

export type Dwelling = Record<DwellingColumn, number | null>
type Stored = NewHunian & Dwelling & { versi: number }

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
    [...columns, 'aset' as const].some((kolom) => readExtra(simpan.cells, extra, kolom) !== ''),
  )
  if (told.length === 0) return
  const families = Map.groupBy(told, (row) => row.keluarga_id)
  const stored = await findDwellings(act, [...families.keys()])
  const made: NewHunian[] = []
  const mended: { row: Placed; hunian: Stored; kolom: (DwellingColumn | 'aset')[] }[] = []
  for (const [keluarga_id, rows] of families) {
    const row = rows.find(({ simpan }) => isTold(readDwelling(simpan.cells, extra))) ?? rows[0]
    if (!row) continue
    const [dwelling, last] = [readDwelling(row.simpan.cells, extra), stored.get(keluarga_id)]
    const aset = readAssets(readExtra(row.simpan.cells, extra, 'aset'))
    if (last) {
      const kolom = columns.filter(
        (one) => last[one] !== dwelling[one] && mayReplace(last, row.simpan, one, context),
      )
      const facts = Object.fromEntries(kolom.map((one) => [one, dwelling[one]]))
      // a list of goods is only filled in: a file's is not compared with a known one
      const all = last.aset === null && aset ? [...kolom, 'aset' as const] : kolom
      const hunian = { ...last, ...facts, aset: last.aset ?? aset, versi: last.versi + 1 }
      if (all.length > 0) mended.push({ row, hunian, kolom: all })
    } else if (isTold(dwelling) || aset) {
      const whose = {
        hunian_id: uuidFrom('hunian', keluarga_id),
        keluarga_id,
        kode_kabkota: row.kode_kabkota,
      }
      made.push({
        ...dwelling,
        ...tickedKriteria([]),
        ...whose,
        aset,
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

/** What the first row of each family adds to its dwelling, and where it contradicts it. */
export async function compareDwellings(
  act: Act,
  atHome: readonly (readonly [RowToStore, Beda['person']])[],
  context: FileContext,
): Promise<Beda[]> {
  const { impor, extra } = context
  if (impor.tujuan !== 'register' || !DWELLING_COLUMNS.some((kolom) => extra.has(kolom))) return []
  const told = atHome.filter(([row]) => isTold(readDwelling(row.cells, extra)))
  const families = Map.groupBy(told, ([, person]) => person.keluarga_id)
  const stored = await findDwellings(
    act,
    [...families.keys()].filter((id) => id !== null),
  )
  const textOf = (row?: RowToStore): string => JSON.stringify(row && readDwelling(row.cells, extra))
  // of the rows that agree with the first, the same member's in any order, so that a repeat is known
  const telling = [...families.values()].flatMap((own) =>
    own
      .filter(([row]) => textOf(row) === textOf(own[0]?.[0]))
      .toSorted(([, a], [, b]) => a.individu_id.localeCompare(b.individu_id))
      .slice(0, 1),
  )
  return telling.flatMap(([row, person]) => {
    const [said, last] = [readDwelling(row.cells, extra), stored.get(person.keluarga_id ?? '')]
    return DWELLING_COLUMNS.filter((kolom) => said[kolom] !== null && said[kolom] !== last?.[kolom]).map(
      (kolom): Beda => ({
        baris: row.baris,
        hal: !last || mayReplace(last, row, kolom, context) ? 'lengkap' : 'data',
        person,
        semula: { [kolom]: last?.[kolom] ?? null },
        menjadi: { [kolom]: said[kolom] },
      }),
    )
  })
}

/** Changes the dwelling's facts among these values. Problem peristiwa.sudah_berubah if one is neither by now. */
export async function changeDwelling(
  act: Act,
  keluarga_id: string | null,
  from: Values,
  to: Values,
): Promise<void> {
  const columns = DWELLING_COLUMNS.filter((kolom) => kolom in to)
  if (keluarga_id === null || columns.length === 0) return
  const last = (await findDwellings(act, [keluarga_id])).get(keluarga_id)
  const due = columns.filter((kolom) => (last?.[kolom] ?? null) !== to[kolom])
  if (due.length === 0) return
  if (!last || due.some((kolom) => last[kolom] !== from[kolom])) throw new Problem('peristiwa.sudah_berubah')
  const facts = Object.fromEntries(due.map((kolom) => [kolom, to[kolom]]))
  await insertHunian(act, [{ ...last, ...facts, versi: last.versi + 1 }])
}

export function isOfDwelling(name: string): boolean {
  return DWELLING_COLUMNS.some((kolom) => kolom === name)
}

/** Whether the stored fact is unknown, or an earlier reading of this cell. */
function mayReplace(
  last: Stored,
  simpan: RowToStore,
  kolom: DwellingColumn,
  context: FileContext & Partial<Pick<BatchContext, 'earlier'>>,
): boolean {
  const { impor, extra, earlier } = context
  const cell = readExtra(simpan.cells, extra, kolom)
  const mapped = earlier?.has(simpan) ? mappedWords(impor.susunan, kolom) : []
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
    kepemilikan: read('kepemilikan'),
    bahan_bakar: read('bahan_bakar'),
    kloset: read('kloset'),
    pembuangan: read('pembuangan'),
  }
}

export function isTold(dwelling: Dwelling): boolean {
  return Object.values(dwelling).some((fact) => fact !== null)
}

const FACTS = sql.join([...DWELLING, ...KRITERIA_262].map((kolom) => sql.ref(kolom)))

/** The newest version of each family's dwelling. */
export async function findDwellings(
  { tx }: Act,
  ids: readonly string[],
): Promise<ReadonlyMap<string, Stored>> {
  const { rows } = await sql<Stored>`
    select distinct on (keluarga_id) hunian_id, keluarga_id, versi, sumber, tanggal_sumber, kode_kabkota, ${FACTS}
    from hunian where keluarga_id = any (${ids}::uuid[]) order by keluarga_id, versi desc`.execute(tx)
  return new Map(rows.map((row) => [row.keluarga_id, row]))
}
