import { execFile } from 'node:child_process'
import { once } from 'node:events'
import { createWriteStream } from 'node:fs'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { recordPihakLuar } from '../src/platform/db/installation/pihak.ts'
import { roleUrls } from '../src/platform/db/prepare-database.ts'
import { openKeystore } from '../src/platform/keys/keys.ts'
import { csvLine } from '../src/platform/lib/formats/csv/csv-write.ts'
import { addPetugas } from '../src/core/petugas/petugas-command.ts'
import { generatePopulation } from '../src/demo/simulasi/population/generate-populasi.ts'
import { createTestDatabase } from '../test/support/database.ts'
import { writeRegister } from '../test/support/files/register-file.ts'
import { importRegister } from './register.ts'
import { type BenchRow, printCount, printTarget } from './row.ts'

const PEOPLE = 30_000
const PEOPLE_PER_FAMILY = 3.2
const MOST_RATIO = 0.5
const MOST_MIB = 1e9 / 2 ** 20

/** What the process of one answer measures. Times in seconds since its start. */
export interface JawabanRun {
  rows: number
  masuk: number
  berhenti: number
  compared: number
  all: number
  peak_mib: number
}

/**
 * Imports a register, and records two whole lists of it: the first registers nearly everybody; in the second, one in a hundred
 * has left and one in a hundred has entered.
 */
export async function bench(people = PEOPLE): Promise<BenchRow[]> {
  const dir = await mkdtemp(join(tmpdir(), 'setara-bench-'))
  const testDb = await createTestDatabase()
  try {
    const keluarga = Math.round(people / PEOPLE_PER_FAMILY)
    const path = join(dir, 'berkas.csv')
    await writeRegister(path, keluarga)
    const imported = await importRegister(testDb, dir, path)
    await recordPihakLuar(testDb.owner, ['kementerian'])
    const deps = { db: testDb.db, keystore: openKeystore(join(dir, 'kunci')) }
    const term = { wilayah: '3201', dasar: 'SK 1/2026', mulai: '2020-01-01' }
    const officers = [
      await addPetugas(deps, { ...term, nama: 'Budi', peran: 'verifikator' }),
      await addPetugas(deps, { ...term, nama: 'Hendra', peran: 'kepala_opd' }),
    ]
    const record = async (missing: number): Promise<JawabanRun> => {
      await writeList(path, keluarga, missing)
      // a month lies between these steps, in which the server does this by itself
      await testDb.owner.query('analyze')
      const args = [dir, path, JSON.stringify(roleUrls(testDb.url)), ...officers]
      const { stdout } = await promisify(execFile)(process.execPath, [
        join(import.meta.dirname, 'jawaban-child.ts'),
        ...args,
      ])
      return JSON.parse(stdout)
    }
    const title = `Ministry's list, ${printCount(people)} people`
    const [first, second] = [await record(0), await record(50)]
    const isMet = second.all <= imported.all * MOST_RATIO && second.peak_mib < MOST_MIB
    const allowance = printTarget('ratio ≤ 0.5, < 1 GB', isMet)
    return [
      rowOf(`${title}, first time`, first, imported.all),
      { ...rowOf(`${title}, 2% changed`, second, imported.all), allowance },
    ]
  } finally {
    await testDb.close()
    await rm(dir, { recursive: true })
  }
}

/** Everybody of the register that has a NIK, but one in each hundred. */
async function writeList(path: string, keluarga: number, missing: number): Promise<void> {
  const file = createWriteStream(path)
  file.write(csvLine(['No. KK', 'NIK', 'Nama', 'Status', 'Desil']))
  let count = 0
  for (const { no_kk, anggota, desil } of generatePopulation({ kode_kabkota: '3201', keluarga, seed: 1 })) {
    const listed = anggota.filter(({ nik }) => nik !== null && (count += 1) % 100 !== missing)
    const lines = listed.map(({ nik, nama_lengkap }) =>
      csvLine([no_kk ?? '', nik ?? '', nama_lengkap, 'Aktif', String(desil.desil ?? '')]),
    )
    if (!file.write(lines.join(''))) await once(file, 'drain')
  }
  file.end()
  await once(file, 'finish')
}

function rowOf(
  nama: string,
  { rows, masuk, berhenti, compared, all, peak_mib }: JawabanRun,
  imported_s: number,
): BenchRow {
  const counts = `${printCount(rows)} rows, ${printCount(masuk)} enter, ${printCount(berhenti)} leave`
  return {
    nama,
    hasil: `${all.toFixed(1)} s, ${compared.toFixed(1)} s of it comparing; ${counts}; ${Math.round(peak_mib)} MiB`,
    lantai: `importing these people: ${imported_s.toFixed(1)} s`,
    ratio: all / imported_s,
  }
}
