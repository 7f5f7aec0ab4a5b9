import { Type } from 'typebox'
import { Value } from 'typebox/value'
import { sql } from 'kysely'
import { type Act, type ActDeps, runAct } from '../../../platform/audit/act.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import { enterPlan } from '../../../platform/db/plans.ts'
import { findGroups, type Group } from './groups.ts'
import { DAY_MS } from '../../../platform/lib/duration.ts'
import {
  COMPARE_JOB,
  enqueueComparison,
  type Mark,
  mayHoldPayee,
} from '../../../core/penduduk/ubahan/ubahan.ts'
import { hasOpenChangesSql } from '../../../core/penduduk/ubahan/settle-changes.ts'
import { findShown, type Shown, type ShownChange, insertShown } from './shown-store.ts'
import { findNotesToKeep, oweHeldBack } from './held-back.ts'
import { findEarlier } from './earlier-facts.ts'
import { replaceTable } from '../facts/facts.ts'
import { compareChanges, type Difference } from './compare-changes.ts'
import type { Scope } from '../scope.ts'
import { type MonthRules, findRules } from '../programs.ts'
import { periodeOf, nextPeriode, monthOf, dateOf } from '../../../core/periode/wib.ts'
import { findNewest } from '../daerah/daerah-store.ts'
import { findProgramsOf } from '../../program/public.ts'
import { findPrevious } from '../list/write-list.ts'
import { isUndecidedSql, type NewCatatanBantuan } from '../../../core/penduduk/catatan-bantuan.ts'
import { uuid7, uuidFrom } from '../../../platform/lib/uuid.ts'
import { insertGuarded } from '../../../platform/audit/ledger.ts'
import { sweepUploads } from './upload-store.ts'
import { findGroupPeople, type GroupPerson } from './group-people.ts'
import { splitByFamily } from './split-group.ts'
import { comparePayees } from './compare-payees.ts'
import { chooseNoted, type Judged } from './choose-noted.ts'
import type { NextList } from './forecast-places.ts'
import { findMissed, type Missed, oweMissed, selectFirst, selectMissed } from './missed-places.ts'
import { findMissedByUploads, oweMissedByUploads } from './missed-by-upload.ts'
import { findOpenMarks } from '../../../core/penduduk/ubahan/find-marks.ts'
import { openAfterRefusals } from '../../../core/penduduk/ubahan/review-marks.ts'
import { findDeparting, findUnnotedDepartures } from '../../../records/individu/public.ts'

const JobInput = Type.Object({ kode_kabkota: Type.String(), reach: Type.Optional(Type.String()) })

/** The page of notes compares changes for so long. Older ones are left to the job, because most never get a note. */
const PENDING_DAYS = 14

/** These roles change the register only by files. */
const FILE_SENDERS: readonly string[] = ['admin_kabkota', 'pusdatin']

/**
 * Job penetapan.ubahan: writes the notes for the second officer, ends the notes that are obsolete, and
 * backdates the confirmed ones. Without a regency, enqueues a job for each that has open changes.
 */
export async function runComparison(deps: ActDeps, sistem: Actor, isi: unknown): Promise<void> {
  if (!Value.Check(JobInput, isi)) return runAct(deps, sistem, spread)
  const { kode_kabkota, reach } = isi
  const compare = async (act: Act): Promise<void> => {
    enterPlan(act, 'onePass')
    const uploads = await sweepUploads(act, kode_kabkota, reach)
    await closeSettled(act, kode_kabkota)
    const described = await describeGroups(act, kode_kabkota, reach)
    const missed = uploads.length > 0 ? await findMissedByUploads(act, kode_kabkota, 'open') : []
    // a new note would undo the refusal
    for (const mark of uploads.filter(({ isRefused }) => !isRefused))
      described.set({ ids: [], marks: [mark] }, describeUpload(mark, missed))
    await renewNotes(act, kode_kabkota, described)
  }
  await runAct(deps, { ...sistem, kabkota: kode_kabkota }, compare, 'repeatable read')
}

/**
 * Without the ministry, does the job's work now for changes that may hold a payee and have no note. If the job runs too,
 * both update the same changes, so the later one is retried and finds the notes written.
 */
export async function comparePending(deps: ActDeps, kode_kabkota: string): Promise<void> {
  const compare = async (act: Act): Promise<void> => {
    if (!act.luar.includes('kementerian')) return
    if (!(await findOpenMarks(act, kode_kabkota, 'payees')).some((mark) => isPending(act, mark))) return
    enterPlan(act, 'onePass')
    await renewNotes(act, kode_kabkota, await describeGroups(act, kode_kabkota, 'pending'))
  }
  const sistem: Actor = {
    petugas_id: null,
    peran: 'sistem',
    tugas: [],
    kabkota: kode_kabkota,
    desa: '',
    dasar: COMPARE_JOB,
  }
  await runAct(deps, sistem, compare, 'repeatable read')
}

/** Call it before moves are carried out: they wait only for changes that have a note, and may run before the job does. */
export async function compareDeparting(deps: ActDeps, sistem: Actor): Promise<void> {
  for (const kode_kabkota of await runAct(deps, sistem, findUnnotedDepartures))
    await runComparison(deps, sistem, { kode_kabkota, reach: 'recent' })
}

function isPending(act: Act, mark: Mark): boolean {
  return mark.catatan_id === null && mayHoldPayee(mark) && daysOf(act, mark) < PENDING_DAYS
}

function daysOf({ now }: Act, { waktu }: Mark): number {
  return (now.getTime() - waktu.getTime()) / DAY_MS
}

async function spread(act: Act): Promise<void> {
  const { rows } = await sql<{ kode_kabkota: string }>`
    select distinct kode_kabkota from ubahan where pemutus_id is null`.execute(act.tx)
  for (const { kode_kabkota } of rows) await enqueueComparison(act, kode_kabkota, 'all')
}

async function closeSettled(act: Act, kode_kabkota: string): Promise<void> {
  const { rows } = await sql<{ catatan_id: string }>`
    select c.catatan_id from ubahan_catatan c where c.kode_kabkota = ${kode_kabkota} and not ${hasOpenChangesSql()}`.execute(
    act.tx,
  )
  const ids = rows.map(({ catatan_id }) => catatan_id)
  const settled = [...(await findShown(act, ids)).values()]
  for (const shown of settled) await oweHeldBack(act, kode_kabkota, shown)
  await oweMissed(act, kode_kabkota, settled)
  await oweMissedByUploads(act, kode_kabkota)
  const kept = await findNotesToKeep(act, kode_kabkota)
  await deleteShown(
    act,
    kode_kabkota,
    ids.filter((id) => !kept.has(id)),
  )
}

async function deleteShown({ tx }: Act, kode_kabkota: string, ids: readonly string[]): Promise<void> {
  if (ids.length === 0) return
  await sql`delete from ubahan_catatan where catatan_id = any (${ids}::uuid[]) and kode_kabkota = ${kode_kabkota}`.execute(
    tx,
  )
}

/** What each group's changes do to the regency's next lists. A group that needs no note has no `changes`. */
async function describeGroups(
  act: Act,
  kode_kabkota: string,
  reach: string | undefined,
): Promise<Map<Group, Shown>> {
  await openAfterRefusals(act, kode_kabkota)
  const lists = await findNextLists(act, kode_kabkota)
  const open = await findOpenMarks(act, kode_kabkota, lists.length > 0 ? 'all' : 'payees')
  if (open.length === 0) return new Map()
  // the next regency could not compare them
  const departing = await findDeparting(act, kode_kabkota)
  const isDeparting = (mark: Mark): boolean => departing.has(mark.individu_id ?? mark.keluarga_id)
  const wanted = open.filter((mark) =>
    reach === 'pending'
      ? isPending(act, mark)
      : reach !== 'recent' || daysOf(act, mark) < 1 || isDeparting(mark),
  )
  const groups = await findGroups(act, kode_kabkota, open, wanted)
  if (groups.length === 0) return new Map()
  const earlier = await findEarlier(
    act,
    kode_kabkota,
    groups.flatMap(({ marks }) => marks),
  )
  await replaceTable(act, 'fakta_orang')
  await replaceTable(act, 'fakta_keluarga')
  const payees = await comparePayees(act, kode_kabkota, groups)
  const next: NextList[] = []
  for (const { scope, rules } of lists)
    next.push({ scope, rules, differences: await compareChanges(act, scope, rules, { groups, earlier }) })
  const listed = next.flatMap(({ differences }) => differences)
  const byGroup = Map.groupBy([...payees, ...listed], ({ group }) => group)
  const compared = groups.map((group) => ({
    group,
    effects: byGroup.get(group)?.flatMap((one) => one.effects) ?? [],
  }))
  const missed = await findMissed(act, kode_kabkota, 'open')
  const owed = compared.filter(({ group, effects }) => selectMissed(missed, group.marks, effects).length > 0)
  const judged = await chooseNoted(act, kode_kabkota, {
    differences: compared,
    urgent: new Set([
      ...(lists.length > 0 ? groups : [...byGroup.keys()]).filter(({ marks }) => marks.some(isDeparting)),
      ...[...listed.filter(isListedAlone), ...owed].map(({ group }) => group),
    ]),
    whole: reach === 'recent' || reach === 'pending' ? null : { lists: next, earlier },
  })
  const held = new Set([...listed, ...owed].map(({ group }) => group))
  return new Map(judged.flatMap((one) => describeParts(one, held.has(one.group), missed)))
}

/** Until somebody's first membership is confirmed, lists would judge them as a family of one. */
function isListedAlone({ group, effects }: Difference): boolean {
  const members = new Set<string | null>(effects.flatMap(({ after }) => after?.members ?? []))
  return group.marks.some((mark) => kindOf(mark) === 'masuk' && members.has(mark.individu_id))
}

/** A decided list holds its group as a whole, and a sample draws it so. */
function describeParts(judged: Judged, isHeld: boolean, missed: readonly Missed[]): [Group, Shown][] {
  const { reason } = judged
  const parts = reason === 'tugas' && !isHeld ? splitByFamily(judged) : [judged]
  return parts.map(({ group, effects }) => {
    const shown: Shown = { changes: reason ? group.marks.map(changeOf) : [], effects }
    const own = selectMissed(missed, group.marks, effects)
    if (own.length > 0) shown.missed = own.map(listOf)
    return [group, reason && reason !== 'tugas' ? { ...shown, tinjauan: reason } : shown]
  })
}

function describeUpload(mark: Mark, missed: readonly Missed[]): Shown {
  const own = selectFirst(missed.filter(({ ubahan_id }) => ubahan_id === mark.ubahan_id))
  return { changes: [changeOf(mark)], effects: [], ...(own.length > 0 && { missed: own.map(listOf) }) }
}

function listOf({ program, periode }: Missed): Pick<Missed, 'program' | 'periode'> {
  return { program, periode: monthOf(periode) }
}

/** The ministry's and each of the regency's own: this month's, or the next one's when it is decided. */
async function findNextLists(act: Act, kode_kabkota: string): Promise<{ scope: Scope; rules: MonthRules }[]> {
  const month = periodeOf(act.now)
  const after = (lalu: string | null): Scope => {
    const periode = lalu !== null && lalu >= month ? nextPeriode(monthOf(lalu)) : month
    return { kode_kabkota, periode, benih: '', lalu, keluar: [] }
  }
  const newest = await findNewest(act, kode_kabkota)
  const own = new Set(await findProgramsOf(act, kode_kabkota))
  const scopes = [...own].map((daerah): Scope => ({ ...after(newest.get(daerah) ?? null), daerah }))
  if (!act.luar.includes('kementerian')) {
    const previous = await findPrevious(act, kode_kabkota, nextPeriode(month))
    scopes.unshift({ ...after(previous?.periode_lalu ?? null), uploadedBy: act.now })
  }
  const lists = []
  for (const scope of scopes) lists.push({ scope, rules: await findRules(act, scope) })
  return lists.filter(({ rules }) => rules.programs.length > 0)
}

function changeOf(mark: Mark): ShownChange {
  const { ubahan_id, individu_id, keluarga_id, versi, pencatat_id } = mark
  const told = { what: kindOf(mark), hari: dateOf(mark.waktu), jumlah: mark.keluarga_berubah?.length ?? 0 }
  return { ubahan_id, individu_id, keluarga_id, versi, pencatat_id, ...told }
}

function kindOf({ hal, keluarga_id, tujuan_id }: Mark): ShownChange['what'] {
  if (hal !== 'anggota') return hal
  if (keluarga_id === null) return 'masuk'
  if (tujuan_id === null) return 'keluar'
  return keluarga_id === tujuan_id ? 'hubungan' : 'pindah'
}

/** A note stays while it shows the same. Otherwise its changes go to a new note, or to none. */
async function renewNotes(
  act: Act,
  kode_kabkota: string,
  described: ReadonlyMap<Group, Shown>,
): Promise<void> {
  const notesOf = ({ marks }: Group): string[] => marks.flatMap(({ catatan_id }) => catatan_id ?? [])
  const known = await findShown(act, [...described.keys()].flatMap(notesOf))
  const stale = [...described].filter(([group, shown]) => {
    const [note] = notesOf(group)
    return note ? JSON.stringify(known.get(note)) !== JSON.stringify(shown) : shown.changes.length > 0
  })
  if (stale.length === 0) return
  const replaced = stale.flatMap(([group]) => notesOf(group))
  const { rows } = await sql<{ catatan_id: string; waktu: Date }>`
    select c.catatan_id, c.waktu from catatan_bantuan c
    where c.catatan_id = any (${replaced}::uuid[]) and c.kode_kabkota = ${kode_kabkota} and ${isUndecidedSql('c')}`.execute(
    act.tx,
  )
  const waitsSince = new Map(rows.map(({ catatan_id, waktu }) => [catatan_id, waktu]))
  const people = await findGroupPeople(
    act,
    kode_kabkota,
    stale.flatMap(([{ ids }]) => ids),
  )
  const renewed = stale.map(([group, shown]) => {
    // a further change does not put off the deadline
    const waktu = waitsSince.get(notesOf(group)[0] ?? '') ?? act.now
    const note = noteOf(group, shown, people)
    return { group, shown, note: note && { ...note, catatan_id: uuid7(act.now), waktu } }
  })
  const links = renewed.flatMap(({ group, note }) =>
    group.marks.map(({ ubahan_id }) => ({ ubahan_id, catatan_id: note?.catatan_id ?? null })),
  )
  await sql`update ubahan u set catatan_id = l.catatan_id
    from unnest(${links.map((one) => one.ubahan_id)}::uuid[], ${links.map((one) => one.catatan_id)}::uuid[]) l (ubahan_id, catatan_id)
    where u.ubahan_id = l.ubahan_id and u.kode_kabkota = ${kode_kabkota}`.execute(act.tx)
  await deleteShown(act, kode_kabkota, replaced)
  await insertGuarded(
    act,
    'catatan_bantuan',
    renewed.flatMap(({ note }) => note ?? []),
  )
  await insertShown(
    act,
    renewed.flatMap(({ note, shown }) => (note ? { ...note, shown } : [])),
  )
}

type Note = Pick<NewCatatanBantuan, 'jenis' | 'bundel_id'> &
  Pick<Mark, 'individu_id' | 'pencatat_id' | 'peran_pencatat' | 'kode_kabkota'>

/** If a head is among its authors, it is the head's, so that a verifier may decide it. */
function noteOf(
  { marks }: Group,
  { changes, effects, tinjauan }: Shown,
  people: ReadonlyMap<string | null, GroupPerson>,
): Note | null {
  const opened = tinjauan && marks.findLast((mark) => mark.tinjauan === tinjauan)
  const last = marks.findLast((mark) => mark.peran_pencatat === 'kepala_opd') ?? opened ?? marks.at(-1)
  if (changes.length === 0 || !last) return null
  const standings = [
    ...effects.flatMap(({ before }) => before ?? []),
    ...effects.flatMap(({ after }) => after ?? []),
  ]
  const changed = marks.flatMap((mark) => people.get(mark.individu_id ?? mark.keluarga_id) ?? [])
  const about = standings.find(({ place }) => place === 'dapat') ?? standings[0] ?? changed[0]
  const { pencatat_id, peran_pencatat, sumber_desil, kode_kabkota } = last
  const bundel_id =
    !tinjauan && marks.every((mark) => FILE_SENDERS.includes(mark.peran_pencatat))
      ? uuidFrom('ubahan', kode_kabkota, pencatat_id, dateOf(last.waktu), sumber_desil ?? '')
      : (about?.keluarga_id ?? last.ubahan_id)
  // a change of a sealed person stands neither on another's page nor among a family's notes
  const sealed = changed.find(({ isSealed }) => isSealed)?.individu_id
  return {
    jenis: 'ubahan',
    bundel_id: sealed ? uuidFrom('ubahan', sealed) : (last.impor_id ?? bundel_id),
    individu_id: sealed ?? about?.individu_id ?? null,
    pencatat_id,
    peran_pencatat,
    kode_kabkota,
  }
}
