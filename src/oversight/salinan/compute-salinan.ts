import { createHash, randomBytes } from 'node:crypto'
import { isDeepStrictEqual } from 'node:util'
import { sql } from 'kysely'
import pg from 'pg'
import { type Static, Type } from 'typebox'
import { Value } from 'typebox/value'
import type { Entry } from '../../platform/cadangan/bundle.ts'
import { openKysely } from '../../platform/db/pool.ts'
import { transact } from '../../platform/db/transact.ts'
import { COLUMNS } from '../../platform/db/schema/columns.ts'
import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import { withClient } from '../../platform/db/prepare-database.ts'
import type { Tx } from '../../platform/db/transaction.ts'
import { withPlan } from '../../platform/db/plans.ts'
import { KodeKabkota, PeriodeDaftar } from '../../core/perkara/fields.ts'
import { isProgramFile } from '../../core/aturan/file/program-file.ts'
import { hashOf } from '../../core/aturan/file/program-hash.ts'
import {
  computeRoot,
  FACT_TABLES,
  fillFacts,
  insertLines,
  type Loaded,
  type Saved,
} from '../../benefits/penetapan/public.ts'
import { whichOf } from './salinan-store.ts'
import { ABOUT, BEFORE, BEFORE_COLUMNS, FACTS } from './write-salinan.ts'

const About = Type.Object({
  kode_kabkota: KodeKabkota,
  periode: PeriodeDaftar,
  program: Type.Union([Type.String({ pattern: '^[A-Z0-9_]{2,24}$' }), Type.Null()]),
  akar: Type.String({ pattern: '^[0-9a-f]{64}$' }),
  manifes: Type.String(),
  versi: Type.String({ pattern: '^[\\w.+-]{1,40}$' }),
  /** That the list's leaf is in the log; null while it waits for the sequencer. */
  bukti: Type.Optional(Type.Union([Type.String(), Type.Null()])),
})

export interface Recomputed {
  /** What the copy says about itself. */
  about: Static<typeof About>
  /** The list's hash, as computed here; hex. */
  akar: string
  /** The hash of the facts, rules, quotas and seed in the copy, as a manifest has it. */
  fakta: string
  benih: string
  /** The list's manifest names these facts, and also the seed, rules and quotas that were used. */
  fitsManifest: boolean
}

/**
 * Computes the list of a copy by the statements of the decision itself, on an empty server that is thrown away afterwards. The copy comes
 * from the office that is being audited, so its rules are checked, and run in a role without rights on the machine.
 */
export async function computeSalinan(adminUrl: string, entries: AsyncGenerator<Entry>): Promise<Recomputed> {
  const url = new URL(adminUrl)
  url.username = 'auditor'
  url.password = randomBytes(24).toString('hex')
  await withClient(adminUrl, (admin) =>
    admin.query(
      `create role auditor login password '${url.password}'; grant create on schema public to auditor`,
    ),
  )
  const pool = new pg.Pool({ connectionString: url.href, max: 1 })
  pool.on('error', () => {}) // the statement that needs the connection fails by itself
  const db = openKysely(pool)
  try {
    return await transact(db, (tx) => withPlan({ tx }, 'decision', () => compute(tx, entries)))
  } finally {
    await db.destroy()
  }
}

async function compute(tx: Tx, entries: AsyncGenerator<Entry>): Promise<Recomputed> {
  for (const table of [...FACT_TABLES, 'fakta_butir'] as const)
    await createTable(tx, table, Object.keys(COLUMNS[table]))
  await createTable(tx, 'penetapan_butir', BEFORE_COLUMNS)
  const { value: first } = await entries.next()
  const about = first?.nama === ABOUT ? readJson(first.isi) : null
  if (!Value.Check(About, about)) throw notACopy()
  const hash = createHash('sha256')
  const loaded = await fillFacts(
    { tx },
    whichOf(about),
    takeFacts(tx, entries, (piece) => hash.update(piece)),
  )
  if (!loaded)
    throw new LaunchProblem(
      'Salinan ini dihitung dengan aturan versi program yang lain.',
      `Ulangi dengan Setara ${about.versi}, yang membuatnya.`,
    )
  await sql`analyze penetapan_butir, ${sql.join(FACT_TABLES.map((name) => sql.table(name)))}`.execute(tx)
  const akar = await computeRoot({ tx }, loaded)
  const fakta = hash.digest('hex')
  const fitsManifest = isNamedBy(about.manifes, loaded, fakta)
  return { about, akar: akar.toString('hex'), fakta, benih: loaded.scope.benih, fitsManifest }
}

/** The facts' hash alone would let an office publish one rule and compute by another. */
function isNamedBy(manifes: string, { scope, rules }: Loaded, fakta: string): boolean {
  const named = Object(readJson(manifes))
  const program = rules.programs.map(({ rule, kuota, kuota_id }) => ({
    program: rule.program,
    kuota,
    kuota_id,
    aturan: hashOf(rule),
  }))
  return isDeepStrictEqual(
    [named.fakta, named.benih, named.program, named.lalu?.periode ?? null],
    [fakta, scope.benih, program, scope.lalu],
  )
}

async function createTable(tx: Tx, table: keyof typeof COLUMNS, names: readonly string[]): Promise<void> {
  const types: Readonly<Record<string, string>> = COLUMNS[table]
  const columns = names.map((name) => sql`${sql.ref(name)} ${sql.raw(types[name] ?? '')}`)
  await sql`create unlogged table ${sql.table(table)} (${sql.join(columns)})`.execute(tx)
}

/** The pieces of the facts. The lines of the list before go into their table on the way. */
async function* takeFacts(
  tx: Tx,
  entries: AsyncIterable<Entry>,
  see: (piece: Buffer) => void,
): AsyncGenerator<Buffer> {
  let isFirst = true
  for await (const { nama, isi } of entries) {
    if (nama.startsWith(BEFORE)) {
      await insertLines({ tx }, 'penetapan_butir', isi.toString().split('\n').filter(Boolean))
      continue
    }
    const isKnown = isFirst
      ? hasRules(readJson(isi))
      : FACT_TABLES.some((table) => isi.indexOf(`${table}\n`) === 0)
    if (!nama.startsWith(FACTS) || !isKnown) throw notACopy()
    isFirst = false
    see(isi)
    yield isi
  }
  if (isFirst) throw notACopy()
}

function hasRules(saved: unknown): boolean {
  const { dtks, program }: Partial<Saved> = Object(saved)
  return Array.isArray(program) && [dtks, ...program.map((one) => one?.file)].every(isProgramFile)
}

function readJson(text: Buffer | string): unknown {
  try {
    return JSON.parse(text.toString())
  } catch {
    return null // refused by the caller, like any other wrong content
  }
}

export function notACopy(cause?: unknown): LaunchProblem {
  return new LaunchProblem(
    'Berkas ini terpotong, berubah, atau bukan salinan sebuah daftar. Tidak ada yang dihitung.',
    'Unduh lagi dari halaman Salinan untuk auditor.',
    cause,
  )
}
