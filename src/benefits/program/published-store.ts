import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { isInReach } from '../../platform/db/outage.ts'
import { isCorrection, monthOf } from '../../core/periode/wib.ts'
import { kabkotaOf } from './daerah.ts'
import { listContinued, programsOf, SERVED } from './load-programs.ts'
import { withNumbers } from './numbers.ts'
import type { Program } from './program.ts'
import { hashOf } from './program-hash.ts'

/** A number that the minister or a regent published, and since when it counts. */
export interface Published {
  program: string
  nama: string
  nilai: number
  /** The first day of its first month. */
  mulai: string
  dasar: string
  /** It replaces a wrong one by which the month had been decided. */
  isRepair: boolean
}

type InForce = Pick<Published, 'program' | 'nama' | 'nilai' | 'mulai'>

/** The programmes of a month, with every number that was published for it. */
export async function readPrograms(act: Pick<Act, 'tx'>, periode: string): Promise<Program[]> {
  const numbers = await readUntil(act, periode, sql`'infinity'`)
  return keepReadable(act, programsOf(periode)).map((one) => applyPublished(one, numbers))
}

/**
 * The programmes by which a regency's list is written: of a month, or of a correction of it. What was published after the decision does
 * not change them, so a list stays as it was when the month's numbers are corrected.
 */
export async function readDecided(
  act: Pick<Act, 'tx'>,
  { periode, kode_kabkota }: { periode: string; kode_kabkota: string },
): Promise<Program[]> {
  const decided = sql`(select waktu from penetapan
    where periode = ${periode} and kode_wilayah = ${isCorrection(periode) ? kode_kabkota : ''})`
  const numbers = await readUntil(act, monthOf(periode), sql`coalesce(${decided}, 'infinity')`, periode)
  const programs = keepReadable(act, programsOf(monthOf(periode)))
  const manifes = programs.some(({ file }) => file.lanjutan)
    ? await findManifes(act, periode, kode_kabkota)
    : ''
  // an upgrade may bring a version after its first month was decided: the list keeps the one that its manifest names
  return programs.map((one) => {
    const earlier = listContinued(one).map((version) => applyPublished(version, numbers))
    return earlier.find((version) => manifes.includes(hashOf(version))) ?? applyPublished(one, numbers)
  })
}

/** '' while the list is not written. */
async function findManifes({ tx }: Pick<Act, 'tx'>, periode: string, kode_kabkota: string): Promise<string> {
  const { rows } = await sql<{ manifes: string }>`
    select manifes from penetapan_kabkota where periode = ${periode} and kode_kabkota = ${kode_kabkota}`.execute(
    tx,
  )
  return rows[0]?.manifes ?? ''
}

const OWNED = SERVED.filter((one) => kabkotaOf(one) !== null)

/**
 * Newest first: the rows of `national`, and the rows `a` of angka_daerah that `own` finds about the `owned` programmes, each from
 * the regency that owns it. Two statements, because Citus needs every worker for their union.
 */
async function readNumbers<R extends InForce>(
  { tx }: Pick<Act, 'tx'>,
  owned: readonly Program[],
  { national, own }: Record<'national' | 'own', RawBuilder<unknown>>,
): Promise<R[]> {
  const regional = sql`${own} and a.kode_kabkota = any (${owned.map((one) => kabkotaOf(one))}::text[])
    and a.kode_kabkota || a.program = any (${owned.map((one) => `${kabkotaOf(one)}${one.program}`)}::text[])`
  const found: (R & { waktu: Date })[] = []
  for (const query of owned.length > 0 ? [national, regional] : [national])
    found.push(...(await sql<R & { waktu: Date }>`${query} order by waktu desc, nama`.execute(tx)).rows)
  return found.toSorted((a, b) => b.mulai.localeCompare(a.mulai) || b.waktu.getTime() - a.waktu.getTime())
}

/** Without the own programmes of regencies whose worker is down: their numbers can't be read. */
export function keepReadable({ tx }: Pick<Act, 'tx'>, programs: readonly Program[]): Program[] {
  return programs.filter((one) => {
    const owner = kabkotaOf(one)
    return owner === null || isInReach(tx, owner)
  })
}

/** `list`: a regent who has decided this list knew the numbers of that moment. */
async function readUntil(
  { tx }: Pick<Act, 'tx'>,
  periode: string,
  until: RawBuilder<unknown>,
  list = '',
): Promise<InForce[]> {
  const isBegun = sql`mulai <= ${`${periode}-01`}::date`
  const rows = await readNumbers({ tx }, keepReadable({ tx }, OWNED), {
    national: sql`select program, nama, nilai, mulai, waktu from program_nilai where waktu <= ${until} and ${isBegun}`,
    own: sql`select a.program, a.nama, a.nilai, a.mulai, a.waktu from angka_daerah a
      left join penetapan_daerah t on t.program = a.program and t.periode = ${list} and t.kode_kabkota = a.kode_kabkota
      where a.waktu <= coalesce(t.waktu, ${until}::timestamptz) and a.${isBegun}`,
  })
  const byName = Map.groupBy(rows, ({ program, nama }) => `${program} ${nama}`)
  return [...byName.values()].flatMap((own) => own.slice(0, 1))
}

function applyPublished(one: Program, numbers: readonly InForce[]): Program {
  // a newer file says everything anew, unless it continues an older one
  const { dari } = (listContinued(one).at(-1) ?? one).berlaku
  const own = numbers.filter(({ program, mulai }) => program === one.program && mulai >= `${dari}-01`)
  return own.length > 0
    ? withNumbers(one, Object.fromEntries(own.map(({ nama, nilai }) => [nama, nilai])))
    : one
}

/** Everything that was published about a programme, newest first. */
export function findPublished(act: Pick<Act, 'tx'>, program: string): Promise<Published[]> {
  const owned = OWNED.filter((one) => one.program === program)
  return readNumbers(act, owned, {
    national: sql`select program, nama, nilai, mulai, dasar, perbaikan is not null as "isRepair", waktu
      from program_nilai where program = ${program}`,
    own: sql`select program, nama, nilai, mulai, dasar, false as "isRepair", waktu
      from angka_daerah a where a.program = ${program}`,
  })
}
