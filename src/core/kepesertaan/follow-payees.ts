import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { arrayOf } from '../../platform/db/insert-rows.ts'
import { findPenerima, HELD_HOMES } from '../penduduk/penerima.ts'
import { isStillHereSql } from './hak/transfer.ts'
import { isProgramBantuan, PROGRAM_BANTUAN } from './program-bantuan.ts'
import { type Asked, findReceives, type Receives } from './receives.ts'
import { IS_IN_FILE } from './hak/entries.ts'

/** People, with their families of today. */
export interface AskedFamily extends Pick<Asked, 'before'> {
  kode_kabkota: string
  individuIds: readonly string[]
  keluargaIds: readonly string[]
}

/** `isFollowed`: it stands under a family that its payee has left, or on the list of another regency. */
export type Followed = Receives & { isFollowed?: true }

/** A family under which somebody may be paid. `isHeld`: a waiting change may keep them as its payee. */
interface Home {
  individu_id: string
  keluarga_id: string
  isHeld: boolean
}

/** A place that came from another regency, and that no list here has taken over yet. */
export interface Arrival {
  individu_id: string
  keluarga_id: string
  program: string
  terakhir: string
  nilai_enc: Buffer | null
  pecah: boolean | null
}

/** Where else a household's aid may stand. */
interface Traces {
  homes: Home[]
  arrivals: Arrival[]
}

/**
 * `findReceives` for a reader who asks about people as they live today. A list keeps the families of the day of its
 * decision, so a place also counts for its payee, wherever she has gone since.
 */
export async function findFollowed(act: Pick<Act, 'tx' | 'luar'>, asked: AskedFamily): Promise<Followed[]> {
  const { homes, arrivals } = await findTraces(act, asked)
  return [...(await followPayees(act, asked, homes)), ...(asked.before ? [] : arrivals.map(toReceives))]
}

/** One statement for both, because the family's page asks it. */
export async function findTraces(
  { tx, luar }: Pick<Act, 'tx' | 'luar'>,
  { kode_kabkota, individuIds, keluargaIds }: AskedFamily,
): Promise<Traces> {
  const { rows } = await sql<Home & (Arrival | { program: null })>`
    select individu_id, keluarga_id, "isHeld", null::text as program, null::text as terakhir, null::bytea as nilai_enc,
      null::boolean as pecah
    from (${homesSql(kode_kabkota, individuIds)}) h
    union all
    select individu_id, keluarga_id, false, program, terakhir, nilai_enc, pecah from pindah_program p
    where kode_kabkota = ${kode_kabkota} and dipakai is null and keluarga_id is not null
      and (individu_id = any (${individuIds}::uuid[]) or keluarga_id = any (${keluargaIds}::uuid[]))
      and ${isStillHereSql('p', 'terakhir')}`.execute(tx)
  const comesAlong = ({ program, individu_id }: Arrival): boolean =>
    isProgramBantuan(program) && (!isPersonal(program) || individuIds.includes(individu_id))
  const arrivals = rows.filter((row) => row.program !== null).filter(comesAlong)
  return {
    homes: rows.filter(({ program }) => program === null),
    // only the ministry's list takes them over
    arrivals: luar.includes('kementerian') ? [] : arrivals,
  }
}

/** Rows of `Home`, some of them repeated. */
export function homesSql(kode_kabkota: string, individuIds: readonly string[]): RawBuilder<Home> {
  const whose = sql`kode_kabkota = ${kode_kabkota} and individu_id = any (${individuIds}::uuid[])`
  return sql<Home>`
    select individu_id, keluarga_id, false as "isHeld" from anggota_keluarga where ${whose}
    union all select individu_id, keluarga_id, false from (${bookedHomesSql(kode_kabkota, individuIds)}) b
    union all select individu_id, keluarga_id, true from ${HELD_HOMES} a where ${whose}`
}

/** The families for which the ledger has named these people. The register forgets a membership that ends on its first day. */
export function bookedHomesSql(
  kode_kabkota: string,
  individuIds: readonly string[],
): RawBuilder<Omit<Home, 'isHeld'>> {
  return sql`select individu_id, keluarga_id from hak
    where kode_kabkota = ${kode_kabkota} and individu_id = any (${arrayOf('uuid', individuIds)}) and ${IS_IN_FILE}`
}

/** What the household receives, and of these other families only what is paid to one of its people. */
export async function followPayees(
  act: Pick<Act, 'tx'>,
  asked: AskedFamily,
  homes: readonly Home[],
): Promise<Followed[]> {
  const own = new Set([...asked.keluargaIds, ...asked.individuIds])
  const left = homes.filter(({ keluarga_id }) => !own.has(keluarga_id))
  const keluargaIds = [...asked.keluargaIds, ...new Set(left.map(({ keluarga_id }) => keluarga_id))]
  const all = await findReceives(act, { ...asked, keluargaIds })
  const held = await findPenerima(
    act,
    left.flatMap(({ keluarga_id, isHeld }) => (isHeld ? keluarga_id : [])),
  )
  return all.flatMap((one): Followed[] => {
    if (one.keluarga_id === null || own.has(one.keluarga_id)) return [one]
    const penerima_id = one.penerima_id ?? held.get(one.keluarga_id)?.individu_id ?? ''
    return one.status === 'ikut' && own.has(penerima_id) ? [{ ...one, penerima_id, isFollowed: true }] : []
  })
}

function isPersonal(program: string): boolean {
  return isProgramBantuan(program) && PROGRAM_BANTUAN[program].unit === 'individu'
}

function toReceives({ program, individu_id, keluarga_id, terakhir }: Arrival): Followed {
  return {
    program,
    status: 'ikut',
    individu_id: isPersonal(program) ? individu_id : null,
    keluarga_id: isPersonal(program) ? null : keluarga_id,
    sumber: 'daerah_asal',
    tanggal_sumber: null,
    periode: terakhir,
    penerima_id: individu_id,
    kode_desa: null,
    pencatatan_id: null,
    isFollowed: true,
  }
}
