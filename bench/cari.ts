import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Actor } from '../src/platform/db/transaction.ts'
import { type ActDeps, runAct } from '../src/platform/audit/act.ts'
import { type Keystore } from '../src/platform/keys/keys.ts'
import { createKeystoreForTest } from '../test/support/keystore.ts'
import { normalizeNama } from '../src/platform/lib/text/name.ts'
import { cariIndividu } from '../src/records/ganda/search/search-individu.ts'
import { findSimilar } from '../src/records/ganda/search/find-similar.ts'
import { openModel } from '../src/records/linkage/score-online.ts'
import { cellsOf } from '../src/records/ganda/record-store.ts'
import { faktaOf, type IndividuFakta } from '../src/core/penduduk/individu.ts'
import { createIndividuBulk } from '../src/core/penduduk/individu-store.ts'
import { Random } from '../src/demo/simulasi/random.ts'
import { generatePopulation } from '../src/demo/simulasi/population/generate-populasi.ts'
import { misspell } from '../src/demo/simulasi/population/typing-errors.ts'
import type { SyntheticIndividu } from '../src/demo/simulasi/population/make-family.ts'
import { KABKOTA_CULTURE } from './penduduk-padan.ts'
import { loadWilayah } from '../src/core/wilayah/wilayah.ts'
import { root } from '../test/support/cluster.ts'
import { createTestDatabase, type TestDatabase } from '../test/support/database.ts'
import { type BenchRow, printCount, printTarget } from './row.ts'

/** People per regency; a larger register has more regencies. */
const PER_REGENCY = 300_000
const QUESTION = 1_000
const AT_ONCE = 3_000

/** What an officer types: how many characters of the birth date, and whether the village. */
interface QuestionForm {
  /** Seeds the misspellings: with another text, runs are no longer comparable. */
  nama: string
  label: string
  letters: number
  isDesa: boolean
}

const QUESTION_LIST: readonly QuestionForm[] = [
  {
    nama: 'nama salah tulis dan tanggal lahir',
    label: 'misspelt name and birth date',
    letters: 10,
    isDesa: false,
  },
  {
    nama: 'nama salah tulis, desa, dan tahun lahir',
    label: 'misspelt name, village and year of birth',
    letters: 4,
    isDesa: true,
  },
  { nama: 'nama salah tulis dan desa', label: 'misspelt name and village', letters: 0, isDesa: true },
  {
    nama: 'nama salah tulis dan tahun lahir',
    label: 'misspelt name and year of birth',
    letters: 4,
    isDesa: false,
  },
  { nama: 'nama salah tulis saja', label: 'misspelt name alone', letters: 0, isDesa: false },
]

interface Orang
  extends Pick<SyntheticIndividu, 'individu_id' | 'nama_lengkap' | 'tanggal_lahir' | 'kode_desa'> {
  culture: string
  fakta: IndividuFakta
}

/**
 * Officers' search in a register of `jumlah` people: how often the right person is among the first ten, and the
 * response time.
 */
export async function bench(jumlah = 300_000): Promise<BenchRow[]> {
  const testDb = await createTestDatabase()
  try {
    const keystore = createKeystoreForTest()
    const asked = await writeRegister(testDb, keystore, jumlah)
    const rows: BenchRow[] = []
    for (const tanya of QUESTION_LIST)
      rows.push(...(await measure(testDb, keystore, { ...tanya, asked, jumlah })))
    return [...rows, await measureEntry(testDb, keystore, asked, jumlah)]
  } finally {
    await testDb.close()
  }
}

async function measure(
  testDb: TestDatabase,
  keystore: Keystore,
  { nama, label, letters, isDesa, asked, jumlah }: QuestionForm & { asked: readonly Orang[]; jumlah: number },
): Promise<BenchRow[]> {
  const padan = openModel(readFileSync(join(root, 'data', 'pemadanan', 'model-individu.json'), 'utf8'))
  const random = new Random(11, nama)
  const times: number[] = []
  const found = new Map<string, { semua: number; pertama: number; ten: number }>()
  for (const orang of asked) {
    const kode_kabkota = orang.kode_desa.slice(0, 4)
    const typed = misspell(random, orang.nama_lengkap)
    const lahir = orang.tanggal_lahir?.slice(0, letters) || null
    const began = performance.now()
    const { temuan } = await runAct({ db: testDb.db, keystore }, officerOf(kode_kabkota), (act) =>
      cariIndividu(act, padan, { kode_kabkota, desa: isDesa ? [orang.kode_desa] : [], nama: typed, lahir }),
    )
    times.push(performance.now() - began)
    const at = temuan.findIndex(({ individu_id }) => individu_id === orang.individu_id)
    for (const kelompok of ['semua', ...groupsOf(orang)]) {
      const one = found.get(kelompok) ?? { semua: 0, pertama: 0, ten: 0 }
      one.semua += 1
      if (at === 0) one.pertama += 1
      if (at >= 0) one.ten += 1
      found.set(kelompok, one)
    }
  }
  times.sort((a, b) => a - b)
  const p = (share: number) => times[Math.floor(times.length * share)] ?? Number.NaN
  // show the results by ethnic group only once
  const shown = [...found].filter(([kelompok]) => kelompok === 'semua' || letters === 10)
  return shown.map(([kelompok, { semua, pertama, ten }]) => ({
    nama: `Search, ${printCount(jumlah)} people, ${label}${kelompok === 'semua' ? '' : `: ${kelompok}`}`,
    hasil: `among the first ten ${(ten / semua).toFixed(3)}, first ${(pertama / semua).toFixed(3)} (${printCount(semua)} searches)${
      kelompok === 'semua' ? `; p50 ${p(0.5).toFixed(0)} ms, p95 ${p(0.95).toFixed(0)} ms` : ''
    }`,
    ...(kelompok === 'semua' &&
      letters === 10 && {
        allowance: printTarget('first ten ≥ 0.97, p95 ≤ 200 ms', ten / semua >= 0.97 && p(0.95) <= 200),
      }),
  }))
}

/**
 * A known person comes again, and another clerk writes the name differently: how often the search shows them first,
 * and how long it takes.
 */
async function measureEntry(
  testDb: TestDatabase,
  keystore: Keystore,
  asked: readonly Orang[],
  jumlah: number,
): Promise<BenchRow> {
  const padan = openModel(readFileSync(join(root, 'data', 'pemadanan', 'model-individu.json'), 'utf8'))
  const random = new Random(12, 'entri')
  const times: number[] = []
  let found = 0
  for (const { fakta, individu_id, kode_desa, nama_lengkap } of asked) {
    const typed = { ...fakta, no_kk: null, nik: null, nama_lengkap: misspell(random, nama_lengkap) }
    const began = performance.now()
    const mirip = await runAct({ db: testDb.db, keystore }, officerOf(kode_desa.slice(0, 4)), (act) =>
      findSimilar(act, padan, cellsOf(typed)),
    )
    times.push(performance.now() - began)
    if (mirip.some((one) => one.individu_id === individu_id)) found += 1
  }
  times.sort((a, b) => a - b)
  const p95 = times[Math.floor(times.length * 0.95)] ?? Number.NaN
  return {
    nama: `Known person entered again without a NIK, ${printCount(jumlah)} people`,
    hasil: `shown ${(found / asked.length).toFixed(3)} (${printCount(asked.length)} entries); p95 ${p95.toFixed(0)} ms`,
    allowance: printTarget('p95 ≤ 50 ms', p95 <= 50),
  }
}

function officerOf(kabkota: string): Actor {
  return { petugas_id: null, peran: 'verifikator', tugas: [], kabkota, desa: '' }
}

function groupsOf({ culture, nama_lengkap }: Orang): string[] {
  return [culture, ...(normalizeNama(nama_lengkap).tokens.length === 1 ? ['single names'] : [])]
}

/**
 * Fills the register one regency at a time. Returns people to search for, from regencies where nearly everybody has
 * the same ethnic group.
 */
async function writeRegister(testDb: TestDatabase, keystore: Keystore, jumlah: number): Promise<Orang[]> {
  const known = Object.entries(KABKOTA_CULTURE)
  const others = [...loadWilayah().values()].filter(
    ({ kode, tingkat }) => tingkat === 2 && !(kode in KABKOTA_CULTURE),
  )
  const count = Math.max(known.length, Math.ceil(jumlah / PER_REGENCY))
  const regencies = [...known, ...others.map(({ kode }): [string, string] => [kode, ''])].slice(0, count)
  const asked: Orang[] = []
  const { rows: indexes } = await testDb.owner.query<{ indexdef: string }>(
    `select indexdef from pg_indexes where indexname in ('individu_kunci_cari', 'individu_cek')`,
  )
  await testDb.owner.query('drop index individu_kunci_cari, individu_cek')
  const setara = { db: testDb.db, keystore }
  for (const [kode_kabkota, culture] of regencies)
    asked.push(...(await writeKabkota(setara, { kode_kabkota, culture, jumlah: Math.ceil(jumlah / count) })))
  await testDb.owner.query("set maintenance_work_mem = '1GB'")
  for (const { indexdef } of indexes) await testDb.owner.query(indexdef)
  await testDb.owner.query('vacuum analyze individu, keys.subject_key')
  return asked
}

const SISTEM: Actor = {
  ...{ petugas_id: null, peran: 'sistem', tugas: [], kabkota: '*', desa: '', dasar: 'SK Ukur 1/2026' },
}

async function writeKabkota(
  setara: ActDeps,
  { kode_kabkota, culture, jumlah }: { kode_kabkota: string; culture: string; jumlah: number },
): Promise<Orang[]> {
  const each = Math.max(1, Math.floor(jumlah / (QUESTION / Object.keys(KABKOTA_CULTURE).length)))
  const asked: Orang[] = []
  let some: SyntheticIndividu[] = []
  let written = 0
  for (const { anggota } of generatePopulation({ kode_kabkota, keluarga: jumlah, seed: 5 })) {
    for (const fakta of anggota) {
      const { individu_id, nama_lengkap, tanggal_lahir, kode_desa } = fakta
      const orang = { individu_id, nama_lengkap, tanggal_lahir, kode_desa, culture, fakta: faktaOf(fakta) }
      if (culture !== '' && written % each === 0) asked.push(orang)
      some.push(fakta)
      written += 1
    }
    if (some.length >= AT_ONCE || written >= jumlah) {
      const batch = some
      await runAct(setara, SISTEM, (act) => createIndividuBulk(act, batch))
      some = []
    }
    if (written >= jumlah) break
  }
  return asked
}
