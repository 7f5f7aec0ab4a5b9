import type { Act } from '../../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { isGone } from '../mend/settle-left.ts'
import type { RowToStore } from '../read/facts.ts'
import { readGone } from '../read/layout/extra-columns.ts'
import { type Unmasked, withFacts } from '../store/read-batches.ts'
import type { Beda } from './beda.ts'
import { saveReplaced } from './beda-store.ts'
import { compareAid } from './compare-aid.ts'
import { type FileContext, isPlain, listGone } from './find-changes.ts'
import { matchPeople } from './match-people.ts'
import type { Registered } from './registered.ts'

interface Replaced {
  first: RowToStore
  person: Registered
  line: Beda
}

/** The differences about those whom these rows replace, also where the replacement can't be stored. */
export async function compareReplaced(
  act: Act,
  list: readonly Unmasked[],
  context: FileContext,
): Promise<Beda[]> {
  const found = (await findReplaced(act, list, context)).filter((one) => !isSealed(one))
  const lines = found.map(({ line }) => line)
  if (lines.length === 0 || context.impor.tujuan !== 'register') return lines
  const known = found.map(({ first, person }) => [first, person] as const)
  return [...lines, ...(await compareAid(act, known, lines, context))]
}

/** Makes work of them: no aid ends by a file alone. A sealed person's death reaches only her officer. */
export async function noteReplaced(act: Act, list: readonly Unmasked[], context: FileContext): Promise<void> {
  const rows = list.filter(({ replaced }) => replaced)
  if (rows.length === 0) return
  const seen = (await findReplaced(act, rows, context)).filter((one) => !isSealed(one))
  await withScope(act, SCOPE.protected, async () => {
    const sealed = (await findReplaced(act, rows, context)).filter(isSealed)
    const lines = [...seen, ...sealed].map(({ line }) => line)
    await saveReplaced(act, context.impor, rows, lines)
  })
}

function isSealed({ person }: Replaced): boolean {
  return person.nama_lengkap === null
}

async function findReplaced(act: Act, list: readonly Unmasked[], context: FileContext): Promise<Replaced[]> {
  const rows = withFacts(
    list.filter(({ replaced }) => replaced),
    context,
  )
  if (rows.length === 0) return []
  // without the row's number, because an officer's answers about it mean the replacement
  const firsts = withFacts(
    rows.flatMap(({ replaced }) => (replaced ? { ...replaced, baris: 0, mask: 0 } : [])),
    context,
  )
  const { known, probable, doubted } = await matchPeople(act, firsts, context)
  const seconds = (await matchPeople(act, rows, context)).known
  return rows.flatMap((row, n) => {
    const sought = firsts[n]
    if (!sought) return []
    const first = { ...sought, baris: row.baris }
    const gone = readGone(first.cells, context.extra) ?? row.replaced?.gone ?? ''
    // beside somebody dead or gone stands who reports it
    if (isGone(row) && gone === '') return []
    const isSure = known.has(sought) && !probable.has(sought)
    return [known.get(sought) ?? doubted.get(sought) ?? []]
      .flat()
      .filter((person) => person.individu_id !== seconds.get(row)?.individu_id)
      .flatMap((person) => {
        const [event] =
          isSure && gone ? listGone([[first, person]], context, gone === 'pergi' ? 'tiada' : gone) : []
        const line = event ?? toReplacement(first, person, isSure)
        return line ? { first, person, line: { ...line, isReplaced: true } } : []
      })
  })
}

/** A dead person's family may still have the aid. Who has moved away gets no line, as a sealed person gets none. */
function toReplacement(row: RowToStore, person: Registered, isSure: boolean): Beda | null {
  const { status_hidup: status } = person
  if (!isPlain([row, person]) || (status !== 'hidup' && status !== 'meninggal')) return null
  const menjadi = { status: isSure ? 'diganti' : 'mungkin_diganti' }
  return { baris: row.baris, hal: 'diganti', person, semula: { status }, menjadi }
}
