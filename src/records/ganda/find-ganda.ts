import { type RawBuilder, sql } from 'kysely'
import type { Database } from '../../platform/db/pool.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { type Act, runAct } from '../../platform/audit/act.ts'
import type { Keystore } from '../../platform/keys/keys.ts'
import { type Candidate, isSameVillage, keysByLahir, keysByNama, pairUp } from './candidates.ts'
import { addSamples, drawSamples } from './quality/random-pairs.ts'
import type { OpenModel } from '../linkage/score-online.ts'
import { type NewPasangan, putPasangan } from './pasangan-store.ts'
import { triagePairs } from './triage/triage-pairs.ts'
import { weighPasangan } from './weigh-pasangan.ts'

export interface GandaDeps {
  db: Database
  keystore: Keystore
  openModel: () => OpenModel
}

/**
 * How many pairs below the threshold a full monthly run puts into the queue. Their judgements show what the threshold
 * misses.
 */
const SAMPLES_A_MONTH = 20
const AT_ONCE = 500

export interface GandaResult {
  weighedCount: number
  /** Pairs at or above the threshold, new or scored again. */
  heavy: number
  contoh: number
  /** Blocks that were too large to compare. */
  skipped: number
}

/**
 * Finds people who are registered twice in one regency. It compares pairs in which one person has new facts since
 * `sejak` (null: all pairs). Sealed people are left out. Pairs at or above the model's threshold are put into the
 * queue; only officers decide. It is idempotent: each pair is stored once, and existing judgements stay.
 */
export async function findDuplicates(
  deps: GandaDeps,
  sistem: Actor,
  input: { kode_kabkota: string; sejak: Date | null; benih: string },
): Promise<GandaResult> {
  const actor = { ...sistem, kabkota: input.kode_kabkota }
  const hasil = { weighedCount: 0, heavy: 0, contoh: 0, skipped: 0 }
  // draw a sample only when all people were compared, because it must represent the whole regency
  const isAll = input.sejak === null
  let light: NewPasangan[] = []
  const sudah = new Set<string>()
  for (const slicePart of await runAct(deps, actor, (act) => findParts(act, input))) {
    const rows = await runAct(deps, actor, (act) => listCandidates(act, slicePart, input))
    const { list, skipped } = pairsOf(rows, slicePart, sudah)
    hasil.skipped += skipped
    for (let at = 0; at < list.length; at += AT_ONCE) {
      const some = list.slice(at, at + AT_ONCE)
      const weighed = await runAct(deps, actor, (act) => sortOut(act, deps.openModel(), some))
      hasil.weighedCount += weighed.light.length + weighed.heavy
      hasil.heavy += weighed.heavy
      if (isAll) light = drawSamples([...light, ...weighed.light], SAMPLES_A_MONTH, input.benih)
    }
  }
  const dari = hasil.weighedCount - hasil.heavy
  if (isAll && dari > 0)
    hasil.contoh = await runAct(deps, actor, (act) =>
      addSamples(act, light, SAMPLES_A_MONTH, input.benih, dari),
    )
  await runAct(deps, actor, (act) => triagePairs(act, input.kode_kabkota, 'within'))
  return hasil
}

type Pair = readonly [string, string]

/**
 * The pairs of one part, as ids. `sudah` collects the pairs that the search by village would find again; it is shared
 * by all parts.
 */
function pairsOf(
  rows: readonly Candidate[],
  { jenis }: Part,
  sudah: Set<string>,
): { list: Pair[]; skipped: number } {
  const { pasangan, skipped } = pairUp(rows, jenis === 'tahun' ? keysByLahir : keysByNama)
  const list: Pair[] = []
  for (const [i, j] of pasangan) {
    const [a, b] = [rows[i], rows[j]]
    if (!a || !b) continue
    const pair = [a.individu_id, b.individu_id] as const // rows are sorted by id
    const name = pair.join('/')
    if (jenis === 'tahun' && isSameVillage(a, b)) sudah.add(name)
    if (jenis === 'tahun' || !sudah.has(name)) list.push(pair)
  }
  return { list, skipped }
}

/** A part of a regency that is compared at once: everybody born in one year, or everybody in one village. */
type Part = { jenis: 'tahun'; tahun: number } | { jenis: 'desa'; kode_desa: string }

/** The parts that contain new facts. */
async function findParts(act: Act, { kode_kabkota, sejak }: Cari): Promise<Part[]> {
  const partsOf = (where: RawBuilder<unknown>) => sql`
    select distinct date_part('year', tanggal_lahir)::int as tahun, kode_desa from individu i
    where kode_kabkota = ${kode_kabkota} and nama_norm is not null and digabung_ke is null and ${where}`
  // apart, because an `or` would read everybody
  const conditions = sejak ? [sql`i.created_at >= ${sejak}`, isChanged(sejak)] : [sql`true`]
  const { rows } = await sql<{ tahun: number | null; kode_desa: string }>`
    ${sql.join(conditions.map(partsOf), sql` union all `)}`.execute(act.tx)
  const years = new Set(rows.flatMap(({ tahun }) => (tahun === null ? [] : [tahun])))
  const villages = new Set(rows.map(({ kode_desa }) => kode_desa))
  return [
    ...[...years].map((tahun) => ({ jenis: 'tahun' as const, tahun })),
    ...[...villages].map((kode_desa) => ({ jenis: 'desa' as const, kode_desa })),
  ]
}

type Cari = { kode_kabkota: string; sejak: Date | null }

/** SQL condition: the person has new facts since then. */
function isNew(sejak: Date | null) {
  return sql`(${sejak}::timestamptz is null or i.created_at >= ${sejak} or ${isChanged(sejak)})`
}

function isChanged(sejak: Date | null): RawBuilder<unknown> {
  return sql`exists (select from individu_versi v
    where v.individu_id = i.individu_id and v.kode_kabkota = i.kode_kabkota and v.created_at >= ${sejak})`
}

async function listCandidates(
  act: Act,
  slicePart: Part,
  { kode_kabkota, sejak }: Cari,
): Promise<Candidate[]> {
  const within =
    slicePart.jenis === 'desa'
      ? sql`kode_desa = ${slicePart.kode_desa}`
      : sql`tanggal_lahir >= make_date(${slicePart.tahun}::int, 1, 1)
          and tanggal_lahir < make_date(${slicePart.tahun}::int + 1, 1, 1)`
  const { rows } = await sql<Candidate>`
    select individu_id, kode_desa, nama_norm, tanggal_lahir, ${isNew(sejak)} as baru,
      array(select encode(bi, 'hex') from unnest(nama_ibu_kandung_bi) bi) as ibu
    from individu i
    where kode_kabkota = ${kode_kabkota} and nama_norm is not null and digabung_ke is null and ${within}
    order by individu_id`.execute(act.tx)
  return rows
}

/** Puts the pairs at or above the threshold into the queue, and returns the others. */
async function sortOut(
  act: Act,
  padan: OpenModel,
  pairs: readonly Pair[],
): Promise<{ heavy: number; light: NewPasangan[] }> {
  const place = { asal: 'ganda' as const, kode_kabkota: act.actor.kabkota, kode_kabkota_lain: null }
  const weighed = await weighPasangan(
    act,
    padan,
    pairs.map(([individu_id, individu_id_lain]) => ({ individu_id, individu_id_lain, ...place })),
  )
  const heavy = weighed.filter(({ isHeavy }) => isHeavy)
  await putPasangan(act, heavy)
  return { heavy: heavy.length, light: weighed.filter(({ isHeavy }) => !isHeavy) }
}
