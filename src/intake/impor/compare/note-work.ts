import type { Act } from '../../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import type { RowToStore } from '../read/facts.ts'
import { compareDwellings } from '../register/dwelling.ts'
import type { BatchContext } from '../store/store-batch.ts'
import { type Beda, isWork } from './beda.ts'
import { saveWork } from './beda-store.ts'
import { compareFamilies, type Placement } from './compare-families.ts'
import {
  findChanges,
  isPlain,
  listBeside,
  listGone,
  toFamilyChange,
  withoutRecordedMoves,
} from './find-changes.ts'
import { matchPeople } from './match-people.ts'
import type { Registered } from './registered.ts'
import type { Matched } from '../store/match-rows.ts'

/** What still differs once these rows are stored. */
export async function findWork(
  act: Act,
  known: ReadonlyMap<RowToStore, Registered>,
  placements: ReadonlyMap<RowToStore, Placement>,
  context: BatchContext,
): Promise<Beda[]> {
  // a file that is only read again tells no news
  const plain = [...known].filter((one) => isPlain(one) && !context.earlier.has(one[0]))
  const moves = plain.flatMap(([row, person]) => {
    const placement = placements.get(row)
    return placement ? toFamilyChange(row, person, placement, context) : []
  })
  const atHome = plain.filter(([row]) => !placements.get(row)?.isElsewhere)
  const changes = [
    ...(await findChanges(act, plain, { ...context, isStored: true })),
    ...(await compareDwellings(act, atHome, context)),
  ]
  return joinLines([...moves, ...changes]).filter(({ hal }) => isWork(hal))
}

/** One line for all that storing a row does itself, and one for all its corrections. */
export function joinLines(changes: readonly Beda[]): Beda[] {
  const isJoined = ({ hal }: Beda): boolean => hal === 'lengkap' || hal === 'data'
  const joined = new Map<string, Beda>()
  for (const { baris, hal, person, semula, menjadi } of withoutOthersDetail(changes).filter(isJoined)) {
    const first = joined.get(`${baris} ${hal}`)
    joined.set(`${baris} ${hal}`, {
      baris,
      hal,
      person,
      semula: { ...first?.semula, ...semula },
      menjadi: { ...first?.menjadi, ...menjadi },
    })
  }
  // the address on a second card is that family's, and no move
  const second = new Set(changes.filter((one) => one.isSecondCard).map(({ baris }) => baris))
  const isOthers = ({ hal, baris }: Beda): boolean => hal === 'alamat' && second.has(baris)
  return [...changes.filter((one) => !isJoined(one) && !isOthers(one)), ...joined.values()]
}

/** Storing completes no address from a second card. */
function withoutOthersDetail(changes: readonly Beda[]): Beda[] {
  const second = new Set(
    changes.filter((one) => one.isSecondCard && one.hal === 'keluarga').map(({ baris }) => baris),
  )
  return changes.flatMap((one) => {
    if (one.hal !== 'lengkap' || !second.has(one.baris)) return one
    const { alamat: _stored, ...semula } = one.semula
    const { alamat: _said, ...menjadi } = one.menjadi
    return Object.keys(menjadi).length > 0 ? { ...one, semula, menjadi } : []
  })
}

/** For known people who are proposed. An open proposal's row has corrected its person, unless no card names the family. */
export async function noteProposed(
  act: Act,
  people: ReadonlyMap<RowToStore, Registered>,
  again: Matched['again'],
  context: BatchContext,
): Promise<void> {
  if (people.size === 0) return
  const rows = [...people.keys()]
  const updated = new Set(again.map(({ simpan }) => simpan.baris))
  const work = await findWork(act, people, await compareFamilies(act, rows, people), context)
  await saveWork(
    act,
    context.impor,
    rows,
    work.filter(({ baris, hal, bersama }) => !updated.has(baris) || bersama || hal === 'kesehatan'),
  )
}

/** Makes work of the rows that call somebody in the register dead or gone. A sealed person's reaches only her officer. */
export async function noteGone(act: Act, rows: readonly RowToStore[], context: BatchContext): Promise<void> {
  if (rows.length === 0) return
  const { impor } = context
  const { known, doubted } = await matchPeople(act, rows, { impor })
  const asked = impor.tujuan === 'register' ? await listBeside(act, 'ragu', doubted) : []
  const here = await withoutRecordedMoves(act, known, context)
  await withScope(act, SCOPE.protected, async () => {
    const unknown = rows.filter((row) => !known.has(row) && row.read.nik_well_formed)
    const sealed = [...(await matchPeople(act, unknown, { impor })).known].filter(
      ([, one]) => one.nama_lengkap === null,
    )
    await saveWork(act, impor, rows, [...listGone([...here, ...sealed], context), ...asked])
  })
}
