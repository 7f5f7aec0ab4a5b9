import { isErasedFile } from '../../platform/keys/file-store.ts'
import { CATALOGUE, type CatalogueError } from './check/catalogue.ts'
import { isHard, type Kode, UNSTORED } from './read/values/codes.ts'
import { describeFinding, type FindingContext, type Galat, placeColumns } from './check/finding.ts'
import { countFindings, type FindingCount, findMendings, MENDED_ROW } from './store/findings-store.ts'
import { GIVES } from './read/layout/arrange-cells.ts'
import { type Header, readHeader } from '../../core/table/vocabulary/header.ts'
import type { ImporRun } from './store/impor-run.ts'
import { type Impor, isListOfGone } from './store/impor-store.ts'
import { openResult } from './result-store.ts'
import { barisReader } from './read/row.ts'
import { isSecret, type ProtectionWish } from '../../core/form/protection-question.ts'
import { type ExtraColumns, readExtraColumns } from './read/layout/extra-columns.ts'
import { coverChild, familyKey, findCovering, readWish } from './read/values/wish.ts'
import type { Refusal } from './read/refusal.ts'
import { say } from '../../platform/lib/language.ts'

/** One kind of finding as text, with the first records that have it and the text that was read. */
export interface FindingGroup extends CatalogueError {
  kode: Kode
  jumlah: number
  /** `terbaca` is null for a row so far down that the page would open slowly. */
  contoh: readonly { baris: number; terbaca: string | null }[]
}

/** The current content of a record: corrected, or as in the file. */
export interface RowNow {
  wish: ProtectionWish
  header: Header
  extra: ExtraColumns
  cells: readonly string[]
  galat: readonly Galat[]
  /** How often it was corrected. */
  kali: number
}

/** Examples are read only up to this row, so that the page opens quickly. */
const LAST_EXAMPLE = 5_000

/**
 * The findings of a finished import by kind: first those that prevent storing a record, then the others, the most
 * frequent first.
 */
export async function groupFindings(run: ImporRun, impor: Impor): Promise<FindingGroup[]> {
  const all = await run.act((act) => countFindings(act, impor))
  // the dead and gone are among the differences, and such a list stores facts only of new residents
  const hasNew = Boolean(impor.ringkasan?.counts.baru)
  const counts = isListOfGone(impor)
    ? all.filter(({ kode }) => (hasNew || isUnstored(kode)) && kode !== 'BUKAN_PENDUDUK')
    : all.flatMap((one) => withoutKnown(one, impor))
  if (counts.length === 0) return []
  const rows = await readExamples(
    run,
    impor,
    counts.flatMap(({ baris }) => baris),
  )
  const groups = counts.map(({ kode, jumlah, baris: first }): FindingGroup => {
    const contoh = first.map((baris) => ({
      baris,
      terbaca: rows.get(baris)?.galat.find((one) => one.kode === kode)?.terbaca ?? null,
    }))
    return { ...CATALOGUE[kode], kode, jumlah, contoh }
  })
  return groups.toSorted((a, b) => weightOf(b) - weightOf(a) || b.jumlah - a.jumlah)
}

const MISSING: readonly Kode[] = ['TANPA_NIK', 'A15', 'JENIS_KELAMIN_KOSONG']

/** A list need not repeat the facts of known people: a column that it lacks is missed only for the new. */
function withoutKnown(found: FindingCount, { tujuan, ringkasan, susunan }: Impor): FindingCount[] {
  const { kolom } = CATALOGUE[found.kode]
  const given = susunan?.kolom.flatMap((one) => [one, ...((one && GIVES[one]) || [])])
  const isLacking = MISSING.includes(found.kode) && given?.every((one) => one !== kolom)
  const fresh = ringkasan?.counts.baru
  if (!isLacking || tujuan !== 'register' || fresh === undefined || fresh >= found.jumlah) return [found]
  const baris = ringkasan?.rows.baru?.slice(0, found.baris.length) ?? []
  return fresh > 0 ? [{ ...found, jumlah: fresh, baris }] : []
}

/** Those of these rows that stand near the beginning; none of a file that was erased. */
export function readExamples(
  run: ImporRun,
  impor: Impor,
  barisList: readonly number[],
): Promise<Map<number, RowNow>> {
  const wanted = new Set(barisList.filter((baris) => baris <= LAST_EXAMPLE))
  return readRows(run, impor, wanted, impor.jumlah > LAST_EXAMPLE).catch((error: unknown) => {
    if (isErasedFile(error)) return new Map<number, RowNow>()
    throw error
  })
}

function weightOf({ kode }: FindingGroup): number {
  return isUnstored(kode) ? 2 : Number(isHard(kode))
}

/** Must a record with this code be corrected before it can be stored? */
export function isUnstored(kode: Kode): boolean {
  return UNSTORED.includes(kode)
}

/** A secret row that is stored has a hidden case: correcting the row would make a second one. */
export function refuseSecret({ wish, galat }: RowNow): Pick<Refusal, 'kolom' | 'pesan'> | null {
  if (!isSecret(wish) || galat.some(({ kode }) => isUnstored(kode))) return null
  return { pesan: say('lihat_lindung.baris_rahasia') }
}

/** One record of a finished import; undefined when it does not exist. */
export async function readRow(run: ImporRun, impor: Impor, baris: number): Promise<RowNow | undefined> {
  return (await readRows(run, impor, new Set([baris]))).get(baris)
}

/** Reads the file only as far as needed. Opening it is logged. */
export async function readRows(
  run: ImporRun,
  impor: Impor,
  wanted: ReadonlySet<number>,
  isGlance = false,
): Promise<Map<number, RowNow>> {
  const mendings = wanted.size === 0 ? new Map() : await run.act((act) => findMendings(act, impor))
  const rows = new Map<number, RowNow>()
  for (const baris of wanted) {
    const last = mendings.get(baris)
    const row = last && (await readFile(run, last.impor, new Set([MENDED_ROW]))).get(MENDED_ROW)
    if (row) rows.set(baris, { ...row, kali: last.kali })
  }
  const rest = new Set([...wanted].filter((baris) => !rows.has(baris)))
  return rest.size === 0 ? rows : new Map([...rows, ...(await readFile(run, impor, rest, isGlance))])
}

async function readFile(
  run: ImporRun,
  impor: Impor,
  wanted: ReadonlySet<number>,
  isGlance = false,
): Promise<Map<number, RowNow>> {
  const { records, hidden = new Set(), masksOf, wilayah } = await openResult(run, impor, isGlance)
  const masks = await masksOf(Math.min(...wanted), Math.max(...wanted))
  const rows = new Map<number, RowNow>()
  let header: Header | null = null
  let extra: ExtraColumns = new Map()
  const cards = await findCovering(records)
  let context: FindingContext | null = null
  for await (const batch of records()) {
    for (const record of batch) {
      const { baris, cells } = record
      if (!header || !context) {
        header = readHeader(cells)
        extra = readExtraColumns(cells)
        context = header && { places: placeColumns(cells, header), tujuan: impor.tujuan, wilayah }
      } else if (wanted.has(baris)) {
        const read = barisReader(header, impor.kamus, Number(impor.tanggal.slice(0, 4)))(cells)
        const galat = describeFinding(masks.get(baris) ?? 0, read, cells, context, record.remarkAt)
        const wish = coverChild(
          { read, wish: readWish(cells, extra) },
          cards.has(familyKey(read.no_kk, cells, extra)),
          impor.tanggal,
        )
        rows.set(baris, { header, extra, cells, galat, kali: 0, wish })
      }
    }
    if ((batch.at(-1)?.baris ?? 0) >= Math.max(...wanted)) break
  }
  // its wish must stay, or a correction would propose her openly
  for (const baris of wanted.intersection(hidden))
    if (header)
      rows.set(baris, { header, extra, cells: [], galat: [], kali: 0, wish: { tersegel: 'sendiri' } })
  return rows
}
