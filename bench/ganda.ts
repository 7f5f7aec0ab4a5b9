import type { Actor } from '../src/platform/db/transaction.ts'
import { runAct } from '../src/platform/audit/act.ts'
import { createKeystoreForTest } from '../test/support/keystore.ts'
import { uuidFrom } from '../src/platform/lib/uuid.ts'
import { openModelIndividu } from '../src/records/linkage/model-individu.ts'
import { findDuplicates, type GandaResult } from '../src/records/ganda/find-ganda.ts'
import { createIndividuBulk } from '../src/core/penduduk/individu-store.ts'
import { addAnggotaBulk, createKeluargaBulk } from '../src/core/penduduk/keluarga/keluarga-store.ts'
import { Random } from '../src/demo/simulasi/random.ts'
import { generatePopulation } from '../src/demo/simulasi/population/generate-populasi.ts'
import { misspell } from '../src/demo/simulasi/population/typing-errors.ts'
import type { SyntheticIndividu, SyntheticKeluarga } from '../src/demo/simulasi/population/make-family.ts'
import { createTestDatabase, type TestDatabase } from '../test/support/database.ts'
import { type BenchRow, printCount } from './row.ts'

const KABKOTA = '3310'
const PEOPLE = 300_000
/** One person in 100 is new. Every second new person is already in the register, written by another clerk. */
const NEW_ONE_IN = 100
const BEFORE = '2026-11-01T09:00:00+07:00'
const SINCE = '2026-11-09T00:00:00+07:00'
const TODAY = '2026-11-10T02:00:00+07:00'
const MIB = 2 ** 20
const SISTEM: Actor = {
  petugas_id: null,
  peran: 'sistem',
  tugas: [],
  kabkota: '*',
  desa: '',
  dasar: 'SK Ukur 1/2026',
}

/**
 * The nightly search for duplicate people in one regency, with encrypted data as in production: after one day of
 * changes, and from scratch.
 */
export async function bench(jumlah = PEOPLE): Promise<BenchRow[]> {
  const testDb = await createTestDatabase()
  const setara = { db: testDb.db, keystore: createKeystoreForTest() }
  try {
    await fill(setara, testDb, jumlah)
    openModelIndividu()
    const search = (sejak: Date | null) =>
      measure(() =>
        findDuplicates({ ...setara, openModel: openModelIndividu }, SISTEM, {
          kode_kabkota: KABKOTA,
          sejak,
          benih: 'ukur',
        }),
      )
    const night = await search(new Date(SINCE))
    const month = await search(null)
    return [
      {
        nama: `Nightly search for duplicates, ${printCount(jumlah)} people, ${100 / NEW_ONE_IN}% new`,
        hasil: print(night),
      },
      { nama: `Full search for duplicates, ${printCount(jumlah)} people`, hasil: print(month) },
    ]
  } finally {
    await testDb.close()
  }
}

interface Measured extends GandaResult {
  seconds: number
  mib: number
}

function print({ seconds, mib, weighedCount, heavy, skipped }: Measured): string {
  const pairs = `${printCount(weighedCount)} pairs scored, ${printCount(heavy)} likely`
  return `${seconds.toFixed(1)} s; ${pairs}, ${printCount(skipped)} blocks skipped; +${mib} MiB`
}

async function measure(work: () => Promise<GandaResult>): Promise<Measured> {
  const before = process.memoryUsage().rss
  let peak = before
  const watch = setInterval(() => (peak = Math.max(peak, process.memoryUsage().rss)), 50)
  const began = performance.now()
  try {
    const hasil = await work()
    return { ...hasil, seconds: (performance.now() - began) / 1000, mib: Math.round((peak - before) / MIB) }
  } finally {
    clearInterval(watch)
  }
}

type Setara = Parameters<typeof runAct>[0]
const BATCH = 3_000

/** Writes the people of a regency in their families, then the new people, each in a family of their own. */
async function fill(setara: Setara, testDb: TestDatabase, jumlah: number): Promise<void> {
  await testDb.setJam(BEFORE)
  const random = new Random(5, 'baru')
  const fresh = Math.round(jumlah / NEW_ONE_IN)
  const baru: SyntheticKeluarga[] = []
  let batch: SyntheticKeluarga[] = []
  let [known, waiting] = [0, 0]
  for (const keluarga of generatePopulation({ kode_kabkota: KABKOTA, keluarga: jumlah, seed: 8 })) {
    const { anggota } = keluarga
    const [first] = anggota
    if (!first) continue
    if (known >= jumlah - fresh) {
      baru.push(alone(keluarga, first))
      if (baru.length >= fresh) break
      continue
    }
    if (random.chance(anggota.length / (2 * NEW_ONE_IN))) baru.push(alone(keluarga, rewrite(random, first)))
    batch.push(keluarga)
    known += anggota.length
    waiting += anggota.length
    if (waiting < BATCH && known < jumlah - fresh) continue
    await store(setara, batch)
    ;[batch, waiting] = [[], 0]
  }
  await testDb.setJam(TODAY)
  await store(setara, baru)
  await testDb.owner.query('analyze')
}

/** The same person as another clerk writes them: without a NIK, and with a slightly different name. */
function rewrite(random: Random, one: SyntheticIndividu): SyntheticIndividu {
  return { ...one, nik: null, nama_lengkap: misspell(random, one.nama_lengkap) }
}

function alone(keluarga: SyntheticKeluarga, one: SyntheticIndividu): SyntheticKeluarga {
  const ids = {
    individu_id: uuidFrom('baru', one.individu_id),
    keluarga_id: uuidFrom('baru', keluarga.keluarga_id),
  }
  return { ...keluarga, ...ids, no_kk: null, anggota: [{ ...one, ...ids }] }
}

async function store(setara: Setara, batch: readonly SyntheticKeluarga[]): Promise<void> {
  const people = batch.flatMap(({ anggota }) => anggota)
  await runAct(setara, SISTEM, async (act) => {
    await createIndividuBulk(act, people)
    await createKeluargaBulk(act, batch)
    const dari = '2020-01-01'
    await addAnggotaBulk(
      act,
      people.map((one) => ({ ...one, dari, kode_kabkota: KABKOTA })),
    )
  })
}
