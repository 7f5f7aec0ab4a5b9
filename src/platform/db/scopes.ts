import { type RawBuilder, sql } from 'kysely'
import { isCitus } from './citus.ts'
import { settingsOf } from './plans.ts'
import { enterValues, readSession, type Settings, withLayer } from './session.ts'
import type { Tx } from './transaction.ts'

/** What row-level security shows a session. A function gets the values that hold when the scope begins. */
type Scope = Settings | ((held: Settings) => Settings)
type Ids = readonly string[]

const ALL_CASES = { 'app.peran': 'sistem', 'app.desa': '', 'app.pendamping': '', 'app.segel': '2' }

/** Every way in which a transaction may see other rows than its actor does, each with its reason. */
export const SCOPE = {
  /** For what an outside role sends about protected people, and for sums that must hold. Nothing read of them may reach the answer. */
  protected: { 'app.segel': '2' },
  /** The rows that a village sees, whatever the role: lists and totals count no protected person. */
  publicList: { 'app.segel': '0' },
  /** A wider session reads one regency, so that a cluster asks one worker. */
  oneRegency: (kode_kabkota: string): Scope => ({ 'app.kabkota': kode_kabkota }),
  /** An officer enters what a stranger has said, and is as blind as a public form (`IS_PUBLIC_FORM`). */
  publicForm: { 'app.formulir': 'ya' },
  /** Every case of the session's regions. Only what the session may know of them may reach the answer. */
  allCases: ALL_CASES,
  /** Whose derived rows are outdated. It decides only where a list reads them, never what it shows. */
  staleMarks: ALL_CASES,
  /** An act outdates derived rows that its officer does not see. Nothing that is read for it reaches the answer. */
  staleRows: (kode_kabkota: string): Scope => ({
    ...ALL_CASES,
    'app.kabkota': kode_kabkota,
    'app.program': '',
  }),
  /** Whose aid was held up at the last search. It decides only whom the session checks, never what it shows. */
  blockedAid: { 'app.peran': 'sistem' },
  /** A review of one member holds for the household. Only its effect on that household may reach the answer. */
  reviews: { 'app.peran': 'sistem', 'app.desa': '', 'app.pendamping': '' },
  /** A visitor learns that there is an alarm about somebody whom she visits. None of its words may reach the answer. */
  alarms: { 'app.peran': 'verifikator', 'app.desa': '' },
  /** A programme's account holds every place. Each line says who may be shown it. */
  reconciliation: ALL_CASES,
  /** Everybody in a file gets an audit entry, whatever the role. Nothing that is read for it reaches the answer. */
  namedInFile: ALL_CASES,
  /** Whoever reads a number about aid may know which lists it rests on. No protected person decides that. */
  aidLists: { ...ALL_CASES, 'app.segel': '0' },
  /** Who types a family into the ministry's system reads its visits' answers for DTSEN, and nothing else of them. */
  typedAnswers: { 'app.peran': 'sistem' },
  /** A decree holds every name. Only those that the session may know may reach the answer. */
  decrees: ALL_CASES,
  /** A village's own register keeps the name of a recipient who has moved away. It shows no sealed person. */
  movers: { 'app.desa': '', 'app.segel': '1' },
  /** A report of a death or move may lie where the reader can't look. Only its kind, and who confirms it, may reach the answer. */
  goneReports: ALL_CASES,
  /** Allows confirming a decree of a programme made by form, and booking its rounds. */
  localLedger: (program: string): Scope => ({ ...ALL_CASES, 'app.anggaran': program }),
  /** Allows carrying out this decision of two officers about payment orders. */
  decidedOrders: (putusan_id: string): Scope => ({ ...ALL_CASES, 'app.perintah': putusan_id.toLowerCase() }),
  /** Whoever reads a programme's sums may know which partners pay it, and nothing else of their permissions. */
  payers: { 'app.peran': 'verifikator' },
  /** A district's payer reads its own list's payees, also those who have left the district since. Never their new address. */
  listedPayees: { 'app.desa': '' },
  /** Who is paid for a round's payees. Only on the head's own list may that be a sealed person. */
  handovers: (withSealed: boolean): Scope => ({ ...ALL_CASES, 'app.segel': withSealed ? '2' : '1' }),
  /** Payment reports that were reversed or corrected, beside those that count. */
  reversedReports: { 'app.dibatalkan': 'ya' },
  /** A correction or reversal reaches protected people's reports too. The role stays, because it says whose may be changed. */
  correctReports: { 'app.dibatalkan': 'ya', 'app.segel': '2' },
  /** Allows owing what two officers have found not paid. */
  payAgain: { 'app.bayar_ulang': 'ya' },
  /** Every report and reversal, to tell new from known and to sign it. Only what the sender may know may reach the answer. */
  allReports: { ...ALL_CASES, 'app.dibatalkan': 'ya' },
  /** Whoever reads a decile may know whether it still waits for a second person. */
  uploads: { 'app.peran': 'sistem' },
  /** The head who approves a file's aid reads its name and counts, never the file. */
  notedFiles: (kabkota: string): Scope => ({ 'app.peran': 'sistem', 'app.kabkota': kabkota }),
  /** Whoever decides aid learns that its file waits for its sender's answers, and nothing of the file. */
  heldFiles: (kabkota: string): Scope => ({ 'app.peran': 'sistem', 'app.kabkota': kabkota }),
  /** A verifier gives no deciles, but stores that of an approved file for the family that she has founded. It waits for the head. */
  heldDeciles: { 'app.peran': 'sistem' },
  /** Whoever sends files may list them. The people in them may reach the answer only as the session sees them. */
  storedFiles: { 'app.peran': 'sistem' },
  /** Erasure rewrites rows that nothing else may change. */
  erasure: { 'app.menghapus': 'ya' },
  /** A file of any regency may name the person who is erased. */
  eraseFiles: { 'app.kabkota': '*' },
  /** The file store works as the system, in the regencies where a file's key may lie. */
  filesOf: (kabkota: string): Scope => ({ 'app.peran': 'sistem', 'app.kabkota': kabkota }),
  /** A ticket or a companion also sees these cases, by their root ids. */
  alsoCases:
    (ids: Ids): Scope =>
    (held) =>
      widen(held, 'app.perkara', ids),
  /** The people in a year's account, also for the auditor. Each name that leaves is on record; `level` hides the protected. */
  accountNames: (level: number): Scope => ({ 'app.peran': 'sistem', 'app.segel': String(level) }),
  /** Only these cases, to learn which of them a ticket may be told of. */
  onlyCases: (ids: Ids): Scope => ({ 'app.perkara': ids.join() }),
  /** A person's merged records, or protected people whom an outside role is entering. */
  alsoPeople:
    (ids: Ids): Scope =>
    (held) =>
      widen(held, 'app.individu', ids),
  /** A family may receive aid where it lived before. What is found there may only go into a count. */
  alsoRegencies:
    (codes: Ids): Scope =>
    (held) =>
      widen(held, 'app.kabkota', codes),
  /** Somebody who is owed aid has moved there. Only whether and how they can be paid may reach the answer. */
  movedTo: (kode_kabkota: string): Scope => ({ 'app.kabkota': kode_kabkota }),
  /** The reader has come from there. Only her own household's aid until then may reach the answer. */
  movedFrom: (kode_kabkota: string): Scope => ({ ...ALL_CASES, 'app.kabkota': kode_kabkota }),
  /** The office answers cases from regencies that nobody serves. */
  outsideCases:
    (codes: Ids): Scope =>
    (held) => ({ ...widen(held, 'app.kabkota', codes), 'app.desa': '' }),
  /** A request for help goes to another regency, and an update must leave a row that its session can read. */
  forwarding:
    (pertolongan_id: string, kode_kabkota: string): Scope =>
    (held) => ({ ...widen(held, 'app.kabkota', [kode_kabkota]), 'app.diteruskan': pertolongan_id }),
  /** A companion's own rows; null makes it the client's session. */
  pendamping: (pendamping_id: string | null): Scope => ({ 'app.pendamping': pendamping_id ?? '' }),
  /** A companion reads the cases that her consents join to, where a list of a thousand ids would be parsed for each row. */
  consentedCases: { 'app.peran': 'sistem', 'app.desa': '' },
  /** The forms with these hashes. Their planner profile comes along, which saves each page of a form a round trip. */
  drafts: (hashes: readonly Buffer[]): Scope => ({
    'app.isian': hashes.map((hash) => hash.toString('hex')).join(),
    ...settingsOf('byKeys'),
  }),
  /** Allows writing the lines of a regency's monthly list. */
  monthlyList: (kode_kabkota: string): Scope => ({ 'app.tetap': kode_kabkota }),
  /** The same for a regional programme. */
  regionalList: (kode_kabkota: string, periode: string, program: string): Scope => ({
    'app.daerah': `${kode_kabkota} ${periode} ${program}`,
  }),
  /** Held work runs with its sender's `sessionSettings`, and with none of those of who applies it. */
  sender: (theirs: Settings, own: Settings): Scope => ({
    ...Object.fromEntries(Object.keys(own).map((name) => [name, ''])),
    ...theirs,
  }),
  /** The audit entries of held work are those of who applies it. */
  applier: (petugas_id: string | null, peran: string): Scope => ({
    'app.petugas': petugas_id ?? '',
    'app.peran': peran,
  }),
} as const

/** Runs `fn` in a `SCOPE`. Afterwards the session sees what it saw before, also after an error. */
export function withScope<T>({ tx }: { tx: Tx }, scope: Scope, fn: () => Promise<T>): Promise<T> {
  return withLayer(tx, { values: valuesOf(tx, scope) }, fn)
}

/** Enters a `SCOPE` for the rest of the transaction. */
export function enterScope({ tx }: { tx: Tx }, scope: Scope): void {
  enterValues(tx, valuesOf(tx, scope))
}

/**
 * Calls a function that looks beyond the session and returns nothing. On PostgreSQL it has the owner's rights. On Citus
 * it has the caller's, so the session sees every region and case for this one statement.
 */
export async function runUnscoped(tx: Tx, call: RawBuilder<unknown>): Promise<void> {
  if (!(await isCitus(tx))) return void (await call.execute(tx))
  // each regency by its code, because '*' is not for every database role
  const { rows } = await sql<{ regencies: string }>`
    select string_agg(w.kode, ',') as regencies from wilayah w
    where w.kode_induk = any (array(select v.kode from wilayah v where v.kode_induk is null))`.execute(tx)
  const everything = { ...ALL_CASES, 'app.segel': '3', 'app.kabkota': rows[0]?.regencies ?? '' }
  await withScope({ tx }, everything, () => call.execute(tx))
}

function valuesOf(tx: Tx, scope: Scope): Settings {
  return typeof scope === 'function' ? scope(readSession(tx)) : scope
}

function widen(held: Settings, name: string, more: Ids): Settings {
  const own = held[name] ?? ''
  if (own === '*') return {}
  return { [name]: [...new Set([...own.split(','), ...more])].filter(Boolean).join() }
}
