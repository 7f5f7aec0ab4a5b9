import { sql } from 'kysely'
import { COLUMNS } from './schema/columns.ts'
import type { Tx } from './transaction.ts'
import { runUnscoped } from './scopes.ts'
import { noteHidden } from './stale/note-stale.ts'

// A policy reads no other table, so rows carry their person's protection in `segel`. No writer sets it: insertRows()
// notes whom its rows are about, and before the commit one statement copies the level to the rows of those who are hidden.

/** `diubah`: people whose protection has changed. */
type Kind = 'orang' | 'kasus' | 'rumah' | 'diubah'

interface Noted {
  /** By regency. */
  about: Map<string, Record<Kind, Set<string>>>
  /** Ids that need no question, so that an ordinary proposal costs no statement. */
  settled: Set<string>
}

const noted = new WeakMap<Tx, Noted>()

function notedIn(tx: Tx): Noted {
  const known = noted.get(tx) ?? { about: new Map(), settled: new Set() }
  noted.set(tx, known)
  return known
}

/** For a change that insertRows() does not see: an `update` of protection, of a membership, or of a case's person. */
export function noteAbout(tx: Tx, kind: Kind, id: string, kode_kabkota: string): void {
  const { about, settled } = notedIn(tx)
  if (kind === 'diubah') noteHidden(tx, kode_kabkota, id)
  else if (settled.has(id)) return
  let own = about.get(kode_kabkota)
  if (!own) {
    own = { orang: new Set(), kasus: new Set(), rumah: new Set(), diubah: new Set() }
    about.set(kode_kabkota, own)
  }
  own[kind].add(id)
}

/** This transaction has just read that these people, or these locked cases, are not protected. */
export function notePlain(tx: Tx, ids: readonly string[]): void {
  const { settled } = notedIn(tx)
  for (const id of ids) settled.add(id)
}

type Row = Partial<
  Record<
    'individu_id' | 'keluarga_id' | 'perkara_id' | 'akar_id' | 'kode_kabkota' | 'protection_level',
    unknown
  >
>

/** Notes whom new rows are about. `isUpsert`: some of them may have been there before. */
export function noteRows(tx: Tx, table: keyof typeof COLUMNS, rows: readonly Row[], isUpsert: boolean): void {
  if (table !== 'individu' && !('segel' in COLUMNS[table])) return
  const { settled } = notedIn(tx)
  const note = (kind: Kind, id: unknown, { kode_kabkota }: Row) => {
    if (id) noteAbout(tx, kind, textOf(id), textOf(kode_kabkota))
  }
  for (const row of rows) {
    if (table === 'individu' && !isUpsert && row.protection_level !== 'tersegel')
      settled.add(textOf(row.individu_id))
    // a new family follows its members, and a new case its person or its root
    else if (table === 'keluarga' && !isUpsert) settled.add(textOf(row.keluarga_id))
    else if (table === 'perkara') {
      settled.add(textOf(row.perkara_id))
      if (row.individu_id) note('orang', row.individu_id, row)
      else note('kasus', row.akar_id, row)
    } else {
      note('orang', row.individu_id, row)
      note('rumah', row.keluarga_id, row)
      if (!row.individu_id) note('kasus', row.perkara_id, row)
    }
  }
}

/** Bulk writers give an id as its 16 bytes; PostgreSQL reads an id without hyphens too. */
function textOf(value: unknown): string {
  return Buffer.isBuffer(value) ? value.toString('hex') : String(value)
}

/** Makes the rows written so far follow their people. Every transaction ends with it. */
export async function followProtection(tx: Tx): Promise<void> {
  const about = noted.get(tx)?.about
  if (!about) return
  for (const [kode_kabkota, { orang, kasus, rumah, diubah }] of about)
    await runUnscoped(
      tx,
      sql`select ikuti_segel(${kode_kabkota}, ${[...orang]}::uuid[], ${[...kasus]}::uuid[], ${[...rumah]}::uuid[],
        ${[...diubah]}::uuid[])`,
    )
  about.clear()
}

/** The same for everybody in a regency: for rows that were stored in another way, or by an earlier version. */
export async function followAllProtection(tx: Tx, kode_kabkota: string): Promise<void> {
  await runUnscoped(tx, sql`select ikuti_segel(${kode_kabkota}, '{}', '{}', '{}', null)`)
}
