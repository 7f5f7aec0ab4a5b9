import type { Act } from '../../../platform/audit/act.ts'
import { findFaktaBulk, findVersionsBulk } from '../../../core/penduduk/open-individu.ts'
import { readGone } from '../read/layout/extra-columns.ts'
import { readDay } from '../read/layout/susunan.ts'
import type { RowToStore } from '../read/facts.ts'
import { isSecretRow } from '../read/values/wish.ts'
import { isFamilyAid, readPrograms } from '../register/aid.ts'
import { readDesil } from '../register/desil.ts'
import { isTold, readDwelling } from '../register/dwelling.ts'
import type { BatchContext } from '../store/store-batch.ts'
import type { Beda } from './beda.ts'
import { compareFacts, pick } from './compare-facts.ts'
import type { Placement } from './compare-families.ts'
import type { Registered } from './registered.ts'
import { isGone } from '../mend/settle-left.ts'
import { BIT } from '../read/values/codes.ts'
import { readGoneText } from '../../../core/table/vocabulary/gone-remarks.ts'
import { readCell } from '../../../core/penduduk/cells/cell.ts'

const LONGEST_QUOTE = 80

export type FileContext = Pick<BatchContext, 'impor' | 'header' | 'extra' | 'diedAt'> & { isStored?: true }
type Known = Iterable<readonly [RowToStore, Registered]>

/** A file has a sealed person where she fled from, and a secret row must reach no page. */
export function isPlain([row, person]: readonly [RowToStore, Registered]): boolean {
  return person.nama_lengkap !== null && !isSecretRow(row)
}

/** What these rows say otherwise about their people's facts, and who of them the register has as dead or gone. */
export async function findChanges(act: Act, known: Known, context: FileContext): Promise<Beda[]> {
  const plain = [...known].filter(isPlain)
  if (plain.length === 0) return []
  const facts = await findFaktaBulk(
    act,
    plain.map(([, person]) => person.individu_id),
  )
  return plain.flatMap(([row, person]): Beda[] => {
    const { status_hidup: status, individu_id } = person
    if (status !== 'hidup')
      return [{ baris: row.baris, hal: 'hidup', person, semula: { status }, menjadi: { status: 'hidup' } }]
    const stored = facts.get(individu_id)
    return stored ? compareFacts(row, person, stored, context) : []
  })
}

/** For rows that say that their person has died or left. */
export function listGone(known: Known, { impor, extra, diedAt }: FileContext, otherwise = 'tiada'): Beda[] {
  return [...known].flatMap(([row, person]): Beda[] => {
    const status = readGone(row.cells, extra) ?? otherwise
    const hal = status === 'meninggal' ? status : 'pindah'
    // to her village a sealed person has left; only her death is news for her officer
    if (
      person.status_hidup !== 'hidup' ||
      isSecretRow(row) ||
      (hal === 'pindah' && person.nama_lengkap === null)
    )
      return []
    // a book of changes has one column of days for all its events
    const when = readDay(impor.susunan, 'tanggal_meninggal', row.cells[diedAt] ?? '')
    const name = hal === 'meninggal' ? 'tanggal_meninggal' : status === 'pindah' && 'tanggal_pindah'
    const day = name && when !== null && when <= impor.tanggal && { [name]: when }
    const written = hal === 'pindah' && quoteMove(row.cells)
    const menjadi = { status, ...day }
    // a family moves by one letter
    const event = hal === 'pindah' && person.keluarga_id && { event: `${person.keluarga_id} ${status}` }
    const said = { semula: { status: 'hidup' }, menjadi, ...event, ...(written && { written }) }
    return [{ baris: row.baris, hal, person, ...said }]
  })
}

/** Without the rows that say that somebody has left a village which she has left in the register too. */
export async function withoutRecordedMoves(
  act: Act,
  known: Known,
  { extra }: FileContext,
): Promise<(readonly [RowToStore, Registered])[]> {
  const all = [...known]
  const isElsewhere = ([row, person]: (typeof all)[number]): boolean =>
    row.kode_desa !== person.kode_desa && readGone(row.cells, extra) !== 'meninggal' && isPlain([row, person])
  const versionsOf = await findVersionsBulk(
    act,
    all.filter(isElsewhere).map(([, person]) => person.individu_id),
  )
  // a village in which she never lived may be where she has gone
  const hasLivedThere = ([row, { individu_id }]: (typeof all)[number]): boolean =>
    versionsOf.get(individu_id)?.some(({ kode_desa }) => kode_desa === row.kode_desa) === true
  return all.filter((one) => !isElsewhere(one) || !hasLivedThere(one))
}

/** The first cell that speaks of a move in more than one word. */
function quoteMove(cells: readonly string[]): string | undefined {
  const texts = cells.map((cell) => readCell(cell))
  return texts.find((text) => text.includes(' ') && readGoneText(text) === 'pindah')?.slice(0, LONGEST_QUOTE)
}

/** A row beside each person whom it may mean. */
export async function listBeside(
  act: Act,
  hal: 'mungkin' | 'ragu',
  rows: Iterable<readonly [RowToStore, readonly Registered[]]>,
): Promise<Beda[]> {
  const pairs = [...rows]
    .flatMap(([row, people]) => people.map((person) => [row, person] as const))
    .filter(isPlain)
  if (pairs.length === 0) return []
  const facts = await findFaktaBulk(
    act,
    pairs.map(([, person]) => person.individu_id),
  )
  const names = ['nama_lengkap', 'tanggal_lahir', 'kode_desa'] as const
  return pairs.flatMap(([{ baris, fakta, read, mask }, person]): Beda[] => {
    const stored = facts.get(person.individu_id)
    if (!stored) return []
    // a name in a file must not be enough to learn a NIK: village and birth date tell all but its last digits
    const nik = stored.nik && (stored.nik === read.nik ? stored.nik : stored.nik.slice(0, 6).padEnd(16, '*'))
    const menjadi = { ...pick(fakta, names), nik: read.nik || null }
    return [
      { baris, hal, person, semula: { ...pick(stored, names), nik }, menjadi, isGone: isGone({ mask }) },
    ]
  })
}

/** A change of family, with what the row says about the family that its person would enter. */
export function toFamilyChange(
  { baris, cells, mask }: RowToStore,
  person: Beda['person'],
  { isElsewhere, ...placement }: Placement,
  { impor, extra }: FileContext,
): Beda {
  const program = readPrograms(cells, extra).filter(isFamilyAid)
  const [rank, dwelling] = [readDesil(cells, extra, impor), readDwelling(cells, extra)]
  const held = { program, desil: rank?.desil ? rank : null, hunian: isTold(dwelling) ? dwelling : null }
  const isHeld =
    isElsewhere && impor.tujuan === 'register' && (program.length > 0 || !!held.desil || !!held.hunian)
  const isSecondCard = isOnSecondCard({ mask }, { isElsewhere }, { impor })
  return { baris, hal: 'keluarga', person, ...placement, isSecondCard, ...(isHeld && { held }) }
}

/** A register has this row's person on two cards, and the row names the one that she is not stored on. */
export function isOnSecondCard(
  { mask }: Pick<RowToStore, 'mask'>,
  placement: Pick<Placement, 'isElsewhere'> | undefined,
  { impor }: Pick<FileContext, 'impor'>,
): boolean {
  return placement?.isElsewhere === true && impor.tujuan === 'register' && (mask & BIT.A09) !== 0
}
