import type { Act } from '../../../platform/audit/act.ts'
import type { FileSource } from '../../../platform/lib/formats/csv/csv-file.ts'
import { markDuplicates } from '../check/check-file-keys.ts'
import { holdTaken } from '../check/hold-taken.ts'
import { type FileKeys, HAS_AID, IS_NAMELESS } from '../check/file-keys.ts'
import { findMisread, isGone } from '../mend/settle-left.ts'
import { BIT, NOT_STORED } from '../read/values/codes.ts'
import type { RowToStore } from '../read/facts.ts'
import { isNameless } from '../read/row.ts'
import { isSecretRow } from '../read/values/wish.ts'
import { readPrograms } from '../register/aid.ts'
import { compareDwellings } from '../register/dwelling.ts'
import type { ImporRun } from '../store/impor-run.ts'
import { findMasks, type Impor } from '../store/impor-store.ts'
import { findOpenUsulan } from '../store/known-store.ts'
import { Lanes } from '../store/lanes.ts'
import { readBatches, withFacts } from '../store/read-batches.ts'
import { type Beda, isWork } from './beda.ts'
import { saveCompared } from './beda-store.ts'
import { compareAid } from './compare-aid.ts'
import { compareFamilies } from './compare-families.ts'
import { compareReplaced } from './compare-replaced.ts'
import { hasAnybody } from './find-candidates.ts'
import {
  type FileContext,
  findChanges,
  isPlain,
  listBeside,
  listGone,
  toFamilyChange,
  withoutRecordedMoves,
} from './find-changes.ts'
import { findParents } from './find-parents.ts'
import { type Matches, matchPeople } from './match-people.ts'
import { joinLines } from './note-work.ts'
import { hashCard, type Registered } from './registered.ts'
import { Summary } from './summary.ts'

const LANES = 2

/**
 * Compares a file of people with the register, batch by batch, and saves only the differences and the counts.
 * @param keys those of a check that is under way, which then need not ask the register about the same rows again
 */
export async function compareFile(
  run: ImporRun,
  impor: Impor,
  source: FileSource,
  keys?: FileKeys,
): Promise<void> {
  const summary = new Summary(['baru', 'sama', 'mungkin', 'berubah'])
  if (keys) markDuplicates(keys)
  if (keys && !(await run.act(hasAnybody))) countAllUnknown(summary, keys, impor)
  else await compareRecords(run, impor, source, { summary, keys })
  await run.act((act) => summary.save(act, impor))
}

/** An empty register knows nobody, so what the check has noted is enough, and the file is not read again. */
function countAllUnknown(summary: Summary, keys: FileKeys, impor: Impor): void {
  const flags = keys.column('flags')
  for (const [i, baris] of keys.column('baris').entries()) {
    const [mask, own = 0] = [keys.mask(i), flags[i]]
    if (!isDue({ mask })) continue
    countUnknown(summary, impor, {
      baris,
      mask,
      hasName: !(own & IS_NAMELESS),
      hasAid: (own & HAS_AID) !== 0,
    })
    keys.settle(i, { isKnown: false, isHead: false })
  }
}

function isDue(row: Pick<RowToStore, 'mask'>): boolean {
  return !(row.mask & NOT_STORED) || isGone(row)
}

async function compareRecords(
  run: ImporRun,
  impor: Impor,
  source: FileSource,
  { summary, keys }: { summary: Summary; keys: FileKeys | undefined },
): Promise<void> {
  const lanes = new Lanes(LANES)
  for await (const { list, ...columns } of readBatches(run, { ...impor, kursor: 0 }, source)) {
    const context = { impor, ...columns }
    const masks = keys
      ? null
      : await run.act((act) => findMasks(act, impor, list[0]?.baris ?? 0, list.at(-1)?.baris ?? 0))
    for (const row of list) row.mask = keys?.mask(keys.indexOf(row.baris)) ?? masks?.get(row.baris) ?? 0
    const due = list.filter(isDue)
    await lanes.add(new Set(), async () => {
      const rows = withFacts(due, context)
      const { matches, found, replaced, held } = await run.act(async (act) => {
        const own = await compareBatch(act, rows, context)
        const others = await compareReplaced(act, list, context)
        const taken = keys && holdTaken(keys, rows, own.matches, impor)
        await saveCompared(act, impor, list, [
          ...own.found.filter(({ baris }) => !taken?.has(baris)),
          ...others,
        ])
        return { ...own, replaced: others, held: taken }
      })
      for (const { hal } of replaced) summary.add(hal === 'bantuan' ? hal : 'berubah')
      const counted = rows.filter(({ baris }) => !held?.has(baris))
      count(summary, counted, matches, found, context)
      if (keys) noteSettled(run, keys, rows, matches, impor)
    })
  }
  await lanes.end()
}

/** It writes nothing. */
export async function compareBatch(
  act: Act,
  rows: readonly RowToStore[],
  context: FileContext,
): Promise<{ matches: Matches; found: Beda[] }> {
  const { impor } = context
  const matches = await matchPeople(act, rows, context)
  const known = [...matches.known].filter(isPlain).sort(([a], [b]) => a.baris - b.baris)
  const here = known.filter(([row]) => !isGone(row))
  const changes = [...(await findChanges(act, here, context)), ...(await compareGone(act, known, context))]
  const placements = await compareFamilies(
    act,
    here.map(([one]) => one),
    new Map(here),
  )
  const atHome = here.filter(([row]) => !placements.get(row)?.isElsewhere)
  changes.push(...(await compareDwellings(act, atHome, context)))
  for (const [row, placement] of placements) {
    const person = matches.known.get(row)
    if (!person) continue
    const { keluarga_id, individu_id, card, hubungan_keluarga } = person
    // as `joinFamilies` does it; the ids that one row gives to a person and a family begin alike
    const isJoined = placement.isElsewhere
      ? (row.read.no_kk_well_formed || !!row.numbered) &&
        card === null &&
        keluarga_id?.slice(0, 13) === individu_id.slice(0, 13)
      : hubungan_keluarga === null
    const change = toFamilyChange(row, person, placement, context)
    changes.push(isJoined && impor.tujuan === 'register' ? { ...change, hal: 'lengkap' } : change)
  }
  const probable = known
    .filter(([row]) => matches.probable.has(row))
    .map(([row, person]) => [row, [person]] as const)
  const found = [
    ...(await listBeside(act, 'mungkin', probable)),
    ...(await listBeside(act, 'ragu', matches.doubted)),
    ...joinLines(impor.tujuan === 'usulan' ? await withProposals(act, changes) : changes),
  ]
  if (impor.tujuan === 'register') {
    found.push(
      ...(await compareAid(
        act,
        known.filter(([row, one]) => one.status_hidup === 'hidup' || !isGone(row)),
        changes,
        context,
      )),
    )
    const fresh = rows.filter((row) => !matches.known.has(row) && !matches.doubted.has(row) && !isGone(row))
    for (const [{ baris }, parent] of await findParents(act, fresh, context))
      if (parent?.isSure) found.push({ baris, hal: 'anak', person: parent.person, semula: {}, menjadi: {} })
  }
  return { matches, found }
}

async function compareGone(
  act: Act,
  known: readonly [RowToStore, Registered][],
  context: FileContext,
): Promise<Beda[]> {
  const gone = new Map(known.filter(([row]) => isGone(row)))
  const misread = await findMisread(act, context.impor, [...gone.keys()])
  return listGone(await withoutRecordedMoves(act, gone, context), context).map((one) => ({
    ...one,
    isMisread: misread.has(one.person.individu_id),
  }))
}

/** A file of proposals itself corrects those whose proposal is still open. Of the others' health it shows nothing. */
async function withProposals(act: Act, changes: readonly Beda[]): Promise<Beda[]> {
  const open = await findOpenUsulan(
    act,
    changes.map(({ person }) => person.individu_id),
  )
  return changes
    .map(
      (one): Beda =>
        open.has(one.person.individu_id) && !one.menjadi.status && !one.bersama
          ? { ...one, hal: 'lengkap' }
          : one,
    )
    .filter(({ hal }) => hal !== 'kesehatan')
}

function count(
  summary: Summary,
  rows: readonly RowToStore[],
  matches: Matches,
  found: readonly Beda[],
  context: FileContext,
): void {
  const changed = new Set(
    found.filter(({ hal }) => hal === 'lengkap' || isWork(hal)).map(({ baris }) => baris),
  )
  const aided = new Set(found.filter(({ hal }) => hal === 'bantuan').map(({ baris }) => baris))
  for (const row of matches.known.keys()) {
    const isProbable = matches.probable.has(row) && !isSecretRow(row)
    // a row that stands in both tables counts in both
    if (isProbable) summary.add('mungkin')
    if (changed.has(row.baris)) summary.add('berubah')
    else if (!isProbable) summary.addSame(aided.has(row.baris))
  }
  for (const row of matches.doubted.keys()) summary.addDoubted(isGone(row))
  summary.add('bantuan', found.filter(({ hal }) => hal === 'bantuan').length)
  for (const row of rows) {
    if (matches.known.has(row) || matches.doubted.has(row)) continue
    const { baris, mask, read, cells } = row
    const hasAid = readPrograms(cells, context.extra).length > 0
    countUnknown(summary, context.impor, { baris, mask, hasName: !isNameless(read.nama_lengkap), hasAid })
  }
}

type Unknown = Pick<RowToStore, 'baris' | 'mask'> & { hasName: boolean; hasAid: boolean }

function countUnknown(summary: Summary, { tujuan }: Impor, row: Unknown): void {
  const isNew = !isGone(row) && row.hasName
  // a second row about a new person makes nobody new
  if (!(isNew && row.mask & BIT.GANDA)) summary.addRow(isNew ? 'baru' : 'tak_ada', row.baris)
  if (isNew && tujuan === 'register' && row.hasAid) summary.addRow('bantuan', row.baris)
}

/** A register's misspelt name or other card is a difference, and no finding. Proposals keep the codes of KODE.md. */
export function noteSettled(
  run: ImporRun,
  keys: FileKeys,
  rows: readonly RowToStore[],
  matches: Matches,
  { tujuan }: Impor,
): void {
  for (const row of rows) {
    const [holder, person] = [matches.holders.get(row.read.nik), matches.known.get(row)]
    const isOwn =
      tujuan === 'register' && !!person?.nama_lengkap && person.individu_id === holder?.individu_id
    const isAsked = tujuan === 'register' && matches.doubted.has(row)
    if (holder && !isOwn && !isAsked) continue
    const isHead = tujuan === 'register' && !!person?.nama_lengkap && noteHead(run, keys, row, person)
    keys.settle(keys.indexOf(row.baris), { isKnown: isOwn, isHead })
  }
}

/** Notes who ceases or begins to head a card. True for somebody who stays its head. */
function noteHead(run: ImporRun, keys: FileKeys, row: RowToStore, person: Registered): boolean {
  const { hubungan_keluarga: said, no_kk, no_kk_well_formed } = row.read
  const wasHead = person.hubungan_keluarga === 1
  const isOnCard = wasHead && hashCard(run, no_kk).includes(person.card)
  const isChanged = isGone(row) || said > 1 || (no_kk_well_formed && !isOnCard)
  if (wasHead && isChanged && !isSecretRow(row)) keys.formerHeads.add(person.individu_id)
  if (said === 1 && !isOnCard) keys.nextHeads.add(keys.indexOf(row.baris))
  return said === 1 && isOnCard
}
