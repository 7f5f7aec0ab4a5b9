import { type ActDeps, runAct } from '../src/platform/audit/act.ts'
import type { Actor } from '../src/platform/db/transaction.ts'
import { createKeystoreForTest } from '../test/support/keystore.ts'
import { uuidFrom } from '../src/platform/lib/uuid.ts'
import { sealRentan } from '../src/core/penduduk/rentan.ts'
import { openBenih, promiseBenih } from '../src/benefits/penetapan/benih.ts'
import { determineMonth } from '../src/benefits/penetapan/determine-month.ts'
import { runLists } from '../src/benefits/penetapan/penetapan-jobs.ts'
import { recordKuota } from '../src/benefits/penetapan/record-kuota.ts'
import { findNilai } from '../src/measures/indikator/find-indikator.ts'
import { runIndikator } from '../src/measures/indikator/indikator-jobs.ts'
import type { AnyAct } from '../src/core/perkara/act.ts'
import { nextPeriode } from '../src/core/periode/periode.ts'
import { createTestDatabase, type TestDatabase } from '../test/support/database.ts'
import { KABKOTA, type SealRentan, writeOrang } from './orang-massal.ts'
import { type BenchRow, printCount, printTarget } from './row.ts'

const AT_ONCE = 2
const FIRST = '2026-10'
const BUDGET_ROWS = 10_000_000 / 240
/** People of an average regency. More people are more regencies, as in the nation. */
const MOST_IN_KABKOTA = 250_000
const SISTEM: Actor = {
  petugas_id: null,
  peran: 'sistem',
  tugas: [],
  kabkota: '*',
  desa: '',
  dasar: 'SK uji',
}

/**
 * The decisions of two months for `jumlah` people in four regencies or more, two regencies in parallel, for the register
 * and the programmes that a decree gives places. The second month is measured, because it also writes notices about
 * changes. For comparison: one INSERT…SELECT of the same lines into a table with the same keys. Then that month's indicators,
 * with every recipient paid.
 */
export async function bench(jumlah = 1_000_000): Promise<BenchRow[]> {
  const testDb = await createTestDatabase()
  try {
    const setara = { db: testDb.db, keystore: createKeystoreForTest() }
    await appoint(testDb, 'pusdatin')
    await appoint(testDb, 'menteri')
    const kabkota = await chooseKabkota(testDb, jumlah)
    const month = { setara, testDb, kabkota }
    await testDb.setJam(`${FIRST}-01T09:00:00+07:00`)
    await writeOrang(testDb.owner, jumlah, kabkota, sealFor(setara))
    await decideMonth(month, FIRST, Math.round(jumlah / kabkota.length / 3 / 5))
    await worsen(testDb)
    const second = nextPeriode(FIRST)
    await countIndikator(month, FIRST)
    const seconds = await decideMonth(month, second, null)
    const { lines, floorSeconds } = await copyLines(testDb, second)
    const rate = jumlah / seconds
    await payAll(testDb, second)
    const counting = await countIndikator(month, second)
    return [
      {
        nama: `Monthly decision, ${printCount(jumlah)} people`,
        hasil: `${seconds.toFixed(1)} s (${printCount(rate)} people/s, ${printCount(lines)} lines)`,
        lantai: `INSERT…SELECT: ${floorSeconds.toFixed(1)} s`,
        ratio: floorSeconds / seconds,
        allowance: printTarget(`≥ ${printCount(BUDGET_ROWS)} people/s`, rate >= BUDGET_ROWS),
      },
      {
        nama: `A month's indicators, ${printCount(jumlah)} people`,
        hasil: `${counting.toFixed(1)} s`,
        lantai: `that month's decision: ${seconds.toFixed(1)} s`,
        ratio: seconds / counting,
        allowance: printTarget('≥ 1', counting <= seconds),
      },
    ]
  } finally {
    await testDb.close()
  }
}

const PROGRAMS = ['BPNT', 'PKH', 'PIP']

async function chooseKabkota({ owner }: TestDatabase, jumlah: number): Promise<string[]> {
  const { rows } = await owner.query<{ kode: string }>(
    'select kode from wilayah where tingkat = 2 order by kode = any ($1) desc, kode limit $2',
    [KABKOTA, Math.max(KABKOTA.length, Math.ceil(jumlah / MOST_IN_KABKOTA))],
  )
  return rows.map(({ kode }) => kode)
}

/** One person in twelve has a disability; what everybody does is known, and one in five is a pupil. */
function sealFor({ keystore }: Pick<ActDeps, 'keystore'>): SealRentan {
  return (ids) =>
    ids.map((individu_id, n) =>
      sealRentan(keystore, {
        ...{ individu_id, hamil_sampai: null, disabilitas: n % 12 === 0 ? ['melihat'] : [] },
        ...{ pekerjaan: n % 5 === 0 ? 3 : 2, pendidikan: 1 + (n % 4), disabilitas_berat: n % 24 === 0 },
      }),
    )
}

/** Performs the ministry's acts, then writes the lists as the queue does. Returns the time for the lists. */
async function decideMonth(
  { setara, testDb, kabkota }: { setara: ActDeps; testDb: TestDatabase; kabkota: readonly string[] },
  periode: string,
  kuota: number | null,
): Promise<number> {
  const send = (peran: string, declared: AnyAct, fields: object) => {
    const peristiwa_id = uuidFrom(declared.tindakan, JSON.stringify(fields))
    return runAct(setara, officer(peran), (act) => declared.call(act, { peristiwa_id, ...fields }))
  }
  const benih = `benih ${periode}`
  const dasar = 'Kepmensos uji'
  await testDb.setJam(`${periode}-10T09:00:00+07:00`)
  for (const kode_kabkota of kuota === null ? [] : kabkota)
    for (const program of PROGRAMS)
      await send('pusdatin', recordKuota, { program, kode_kabkota, periode, jumlah: kuota, dasar })
  await send('pusdatin', promiseBenih, { periode, benih })
  await testDb.setJam(`${periode}-20T09:00:00+07:00`)
  await send('pusdatin', openBenih, { periode, benih })
  await send('pusdatin', determineMonth, { periode, dasar })
  await send('menteri', determineMonth, { periode, dasar })
  const start = performance.now()
  const waiting = [...kabkota]
  const runner = async () => {
    for (let kode_kabkota = waiting.shift(); kode_kabkota; kode_kabkota = waiting.shift())
      await runLists(setara, SISTEM, { kode_kabkota })
  }
  await Promise.all(Array.from({ length: AT_ONCE }, runner))
  return (performance.now() - start) / 1000
}

/** Every recipient of the month is reported as paid, with months and a due date. */
async function payAll({ owner }: TestDatabase, periode: string): Promise<void> {
  await owner.query(
    `insert into pembayaran (pembayaran_id, program, periode, keadaan, tanggal, jumlah, jumlah_bulan, jatuh_tempo, individu_id,
       keluarga_id, berkas_id, kode_kabkota)
     select md5(program || individu_id)::uuid, program, periode, 'dibayar', (periode || '-15')::date + nomor % 5, 200000, 1,
       (periode || '-18')::date, case when program = 'PIP' then individu_id end, case when program <> 'PIP' then keluarga_id end,
       md5(periode)::uuid, kode_kabkota
     from penetapan_butir where periode = $1 and nomor is not null`,
    [periode],
  )
}

/** The night after a month: the time of the job that counts and stores its indicators. */
async function countIndikator(
  { setara, testDb }: { setara: ActDeps; testDb: TestDatabase },
  periode: string,
): Promise<number> {
  // by then the database has looked at the month's new rows
  await testDb.owner.query('analyze penetapan_butir, penetapan_nilai, pembayaran, kabar')
  await testDb.setJam(`${nextPeriode(periode)}-01T00:25:00+07:00`)
  const start = performance.now()
  await runIndikator(setara, SISTEM)
  const seconds = (performance.now() - start) / 1000
  const stored = await findNilai(setara.db.publik, '')
  if (!stored.some((one) => one.periode === periode && one.kode === 'dilaporkan'))
    throw new Error('the month was not counted')
  return seconds
}

// A new version of the ranking in which every tenth family has another desil, so that these people get notices.
async function worsen(testDb: TestDatabase): Promise<void> {
  await testDb.owner.query(`
    insert into desil (keluarga_id, sumber, versi, tanggal, desil, kode_kabkota)
    select keluarga_id, 'DTSEN', '2026-2', '2026-11-01', 1 + abs(hashtext(keluarga_id::text || 'b')) % 10, kode_kabkota
    from desil where abs(hashtext(keluarga_id::text)) % 10 = 0`)
}

async function copyLines(
  testDb: TestDatabase,
  periode: string,
): Promise<{ lines: number; floorSeconds: number }> {
  await testDb.owner.query('create table lantai (like penetapan_butir including all)')
  await testDb.owner.query('checkpoint').catch(() => {})
  const start = performance.now()
  const { rowCount } = await testDb.owner.query(
    'insert into lantai select * from penetapan_butir where periode = $1',
    [periode],
  )
  return { lines: rowCount ?? 0, floorSeconds: (performance.now() - start) / 1000 }
}

const officer = (peran: string): Actor => ({
  ...{ petugas_id: uuidFrom('petugas', peran), peran, tugas: [''], kabkota: '*', desa: '' },
})

async function appoint(testDb: TestDatabase, peran: string): Promise<void> {
  const petugas_id = uuidFrom('petugas', peran)
  await testDb.owner.query('insert into petugas (petugas_id, nama) values ($1, $2)', [petugas_id, peran])
  await testDb.owner.query(
    `insert into penugasan (penugasan_id, petugas_id, peran, kode_wilayah, mulai, dasar)
     values (gen_random_uuid(), $1, $2, '', '2022-01-01', 'SK uji')`,
    [petugas_id, peran],
  )
}
