import { createKeystoreForTest } from '../test/support/keystore.ts'
import { recordLayanan } from '../src/platform/db/installation/layanan.ts'
import { nextPeriode } from '../src/core/periode/periode.ts'
import { createTestDatabase, type TestDatabase } from '../test/support/database.ts'
import { appoint, countIndikator, decideMonth, payAll, sealFor } from './bulan-massal.ts'
import { KABKOTA, writeOrang } from './orang-massal.ts'
import { type BenchRow, printCount, printTarget } from './row.ts'

const FIRST = '2026-10'
const BUDGET_ROWS = 10_000_000 / 240
/** People of an average regency. More people are more regencies, as in the nation. */
const MOST_IN_KABKOTA = 250_000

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
    // indicators are counted for every served regency, also an empty one
    await recordLayanan(testDb.owner, kabkota)
    const month = { setara, testDb, kabkota }
    await testDb.setJam(`${FIRST}-01T09:00:00+07:00`)
    await writeOrang(testDb.owner, jumlah, kabkota, sealFor(setara))
    await decideMonth(month, FIRST, () => Math.round(jumlah / kabkota.length / 3 / 5))
    await worsen(testDb)
    const second = nextPeriode(FIRST)
    const seconds = await decideMonth(month, second, null)
    const { lines, floorSeconds } = await copyLines(testDb, second)
    const rate = jumlah / seconds
    // only now, so that the measured month has the same history as in earlier commits
    await countIndikator(month, FIRST)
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

async function chooseKabkota({ owner }: TestDatabase, jumlah: number): Promise<string[]> {
  const { rows } = await owner.query<{ kode: string }>(
    'select kode from wilayah where tingkat = 2 order by kode = any ($1) desc, kode limit $2',
    [KABKOTA, Math.max(KABKOTA.length, Math.ceil(jumlah / MOST_IN_KABKOTA))],
  )
  return rows.map(({ kode }) => kode)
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
