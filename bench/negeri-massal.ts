import { readFileSync } from 'node:fs'
import type pg from 'pg'
import { LaunchProblem } from '../src/platform/db/launch-problem.ts'
import { withClient } from '../src/platform/db/prepare-database.ts'
import type { TestDatabase } from '../test/support/database.ts'
import { type SealRentan, writeKabkota } from './orang-massal.ts'

const WRITERS = 2
/** One person in so many has a proposal that waits. */
const PEOPLE_PER_CASE = 50

/**
 * How many of `jumlah` people live in each regency, in families of three. `file`: a CSV with the columns `kode` and
 * `total`. Without it they are spread by the number of villages.
 */
export async function spreadPeople(
  owner: pg.Client,
  jumlah: number,
  file?: string,
): Promise<Map<string, number>> {
  const { rows } = await owner.query<{ kode: string; desa: number }>(
    'select left(kode, 4) as kode, count(*)::int as desa from wilayah where tingkat = 4 group by 1 order by 1',
  )
  const population = file === undefined ? null : readPopulation(file)
  const weights = rows.map(({ kode, desa }) => ({
    kode,
    weight: population ? (population.get(kode) ?? 0) : desa,
  }))
  const missing = weights.filter(({ weight }) => !(weight > 0)).map(({ kode }) => kode)
  if (missing.length > 0)
    throw new LaunchProblem(
      `${file} tidak memuat jumlah penduduk ${missing.length} kabupaten/kota, misalnya ${missing[0]}.`,
      'Berikan CSV berpemisah koma dengan kolom kode (empat angka) dan total.',
    )
  const all = weights.reduce((sum, { weight }) => sum + weight, 0)
  return new Map(
    weights.map(({ kode, weight }) => [kode, 3 * Math.max(1, Math.round((jumlah * weight) / all / 3))]),
  )
}

function readPopulation(file: string): Map<string, number> {
  const [head = [], ...lines] = readFileSync(file, 'utf8')
    .split(/\r?\n/)
    .map((line) => line.split(','))
  return new Map(
    lines.map((cells) => [cells[head.indexOf('kode')] ?? '', Number(cells[head.indexOf('total')])]),
  )
}

/** Writes the people of each regency, and open proposals for the queues: the case alone, without its steps. */
export async function writeNation(
  testDb: TestDatabase,
  people: ReadonlyMap<string, number>,
  periode: string,
  sealRentan: SealRentan,
): Promise<void> {
  const { owner } = testDb
  await owner.query('alter table perkara drop constraint perkara_ujung')
  const waiting = people.entries()
  const write = async (client: pg.Client) => {
    for (const [kode, jumlah] of waiting) {
      await writeKabkota(client, kode, jumlah, sealRentan)
      await client.query(CASES, [kode, Math.ceil(jumlah / PEOPLE_PER_CASE), periode])
    }
  }
  await Promise.all(Array.from({ length: WRITERS }, () => withClient(testDb.url('setara_migrasi'), write)))
  await owner.query('vacuum analyze individu, keluarga, anggota_keluarga, hunian, desil, perkara')
}

const CASES = `
  insert into perkara (perkara_id, akar_id, jenis, jalur, kode_desa, status, urutan, periode, kanal, tenggat, kode_kabkota)
  select md5($1::text || 'p' || n)::uuid, md5($1::text || 'p' || n)::uuid, 'usulan', 'desa', d.kode[1 + n % cardinality(d.kode)],
    (array['diajukan', 'daftar_awal', 'terverifikasi_lapangan', 'perlu_perbaikan'])[1 + n % 4], 2, $3::text, 'impor',
    ($3::text || '-15')::timestamptz + n % 30 * interval '1 day', $1::text
  from generate_series(1, $2::int) n,
    (select array_agg(kode) as kode from wilayah where tingkat = 4 and starts_with(kode, $1::text)) d`

/** Bytes of all tables with their indexes, on all machines. */
export async function measureSize(owner: pg.Client, isCitus: boolean): Promise<number> {
  const { rows } = await owner.query<{ bytes: string }>(
    isCitus
      ? 'select sum(shard_size) as bytes from citus_shards'
      : 'select pg_database_size(current_database()) as bytes',
  )
  return Number(rows[0]?.bytes)
}
