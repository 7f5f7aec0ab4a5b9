import { execFile } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { type ActDeps, runAct, runBulkAct } from '../src/platform/audit/act.ts'
import { recordPihakLuar } from '../src/platform/db/installation/pihak.ts'
import { roleUrls } from '../src/platform/db/prepare-database.ts'
import { openKeystore } from '../src/platform/keys/keys.ts'
import { bookMonth } from '../src/benefits/pembayaran/recorded/book-month.ts'
import { createIndividuBulk } from '../src/core/penduduk/individu-store.ts'
import { addAnggotaBulk, createKeluargaBulk } from '../src/core/penduduk/keluarga/keluarga-store.ts'
import { addPetugas } from '../src/core/petugas/petugas-command.ts'
import { loadWilayah } from '../src/core/wilayah/wilayah.ts'
import { storeEarlier } from '../test/support/aid/catatan-bantuan.ts'
import { createTestDatabase, type TestDatabase } from '../test/support/database.ts'
import { orang } from '../test/support/people.ts'
import { actor } from '../test/support/regency.ts'
import { type BenchRow, printCount } from './row.ts'

const FAMILIES = 20_000
const AT_ONCE = 5000
/** As `bin/setara.mjs` starts the server. */
const HEAP = '--max-semi-space-size=32'
const BOGOR = { kode_kabkota: '3201' }

/** What the process of one report measures. Times in seconds since its start. */
export interface ReportRun {
  dicatat: number
  answered: number
  all: number
  peak_mib: number
}

/**
 * A bank's report by NIK and name about a recorded list of Sembako, from the upload until the month's totals are stored. One row in
 * a hundred pays too little. The administrator sends November's, and the head December's.
 */
export async function bench(families = FAMILIES): Promise<BenchRow[]> {
  const dir = await mkdtemp(join(tmpdir(), 'setara-bench-'))
  const testDb = await createTestDatabase()
  try {
    const deps = { db: testDb.db, keystore: openKeystore(join(dir, 'kunci')) }
    await recordPihakLuar(testDb.owner, ['kementerian'])
    const payees = await storeFamilies(testDb, deps, families)
    const rows: BenchRow[] = []
    for (const [peran, periode] of Object.entries({ admin_kabkota: '2026-11', kepala_opd: '2026-12' })) {
      await testDb.setJam(`${periode}-25T09:00:00+07:00`)
      await testDb.owner.query('analyze')
      await runBulkAct(deps, actor('sistem'), (act) => bookMonth(act, { ...BOGOR, program: 'BPNT', periode }))
      await testDb.owner.query('analyze')
      const paid = payees.map(
        (one, n) => `${one},BPNT,${periode},dibayar,${periode}-21,${n % 100 ? 200 : 150}000`,
      )
      await writeFile(
        join(dir, 'laporan.csv'),
        ['nik,nama,program,periode,keadaan,tanggal,jumlah', ...paid].join('\n'),
      )
      const officer = await addPetugas(deps, {
        nama: peran,
        peran,
        wilayah: '3201',
        dasar: 'SK 1/2026',
        mulai: '2020-01-01',
      })
      const args = [
        HEAP,
        join(import.meta.dirname, 'pembayaran-child.ts'),
        dir,
        JSON.stringify(roleUrls(testDb.url)),
        officer,
      ]
      rows.push(rowOf(peran, JSON.parse((await promisify(execFile)(process.execPath, args)).stdout)))
    }
    return rows
  } finally {
    await testDb.close()
    await rm(dir, { recursive: true })
  }
}

/** Families of one, who receive Sembako. Returns each one's NIK and name. */
async function storeFamilies(testDb: TestDatabase, deps: ActDeps, families: number): Promise<string[]> {
  const villages = [...loadWilayah().values()]
    .map(({ kode }) => kode)
    .filter((kode) => /^3201\d{6}$/.test(kode))
  const payees: string[] = []
  for (let first = 0; first < families; first += AT_ONCE) {
    const people = Array.from({ length: Math.min(AT_ONCE, families - first) }, (_, at) => {
      const n = first + at
      const nik = `3201011503${50 + Math.floor(n / 9000)}${1000 + (n % 9000)}`
      const nama = `Warga ${n.toString(26).replaceAll(/\d/g, (digit) => 'qrstuvwxyz'.charAt(Number(digit)))}`
      payees.push(`${nik},${nama}`)
      return {
        ...orang(nama, { nik, kode_desa: villages[n % villages.length] ?? '' }),
        keluarga_id: randomUUID(),
      }
    })
    await runAct(deps, actor('sistem'), async (act) => {
      await createIndividuBulk(act, people)
      await createKeluargaBulk(
        act,
        people.map(({ keluarga_id, kode_desa }) => ({
          keluarga_id,
          kode_desa,
          no_kk: null,
          sumber: 'impor',
        })),
      )
      await addAnggotaBulk(
        act,
        people.map(({ individu_id, keluarga_id }) => ({
          ...BOGOR,
          individu_id,
          keluarga_id,
          hubungan_keluarga: 1,
          dari: '2020-01-01',
        })),
      )
    })
    const fact = { ...BOGOR, program: 'BPNT', status: 'ikut', sumber: 'impor', tanggal_sumber: '2026-10-01' }
    await storeEarlier(
      { testDb },
      people.map(({ keluarga_id }) => ({ ...fact, kepesertaan_id: keluarga_id, keluarga_id })),
    )
  }
  return payees
}

function rowOf(peran: string, { dicatat, answered, all, peak_mib }: ReportRun): BenchRow {
  return {
    nama: `Payment report, ${printCount(dicatat)} rows, sent by ${peran}`,
    hasil: `${all.toFixed(1)} s with the period's totals; ${Math.round(peak_mib)} MiB`,
    lantai: `until the answer with its findings: ${answered.toFixed(1)} s`,
    ratio: all / answered,
  }
}
