import assert from 'node:assert/strict'
import { createNumbered, type Numbered } from '../test/support/aid/large-anggaran.ts'
import type { Reader } from '../test/support/browser.ts'
import { checkClientFile, readSlips } from '../test/support/citizen/client-upload.ts'
import { createLimited, signInPendamping } from '../test/support/citizen/pendamping.ts'
import { createTestDatabase } from '../test/support/database.ts'
import { createRegency, DESA, NOTHING_KNOWN, WINDOW_OPEN } from '../test/support/regency.ts'
import { createWholeApp } from '../test/support/whole-app.ts'
import { openProcessorClock } from './processor-time.ts'
import { type BenchRow, printCount } from './row.ts'

const SMALL = 20
/** The highest daily limit that an organisation can get. */
const MOST = 1000
const ROUNDS = 3
/** The clock counts hundredths of a second, so a page is repeated. */
const PAGES = 10
const TASKS = ['checking a file', 'sending it', 'the list', 'a search', 'the list as a workbook']

/** A companion uploads `jumlah` clients and opens her list, in turn with one who has 20. */
export async function bench(jumlah = MOST): Promise<BenchRow[]> {
  const testDb = await createTestDatabase({ hasRealPlans: true })
  const regency = await createRegency(testDb)
  const { app } = createWholeApp(regency)
  try {
    await testDb.setJam(WINDOW_OPEN)
    const people = await createNumbered(regency, Math.ceil((SMALL + ROUNDS * (SMALL + jumlah)) / 2))
    const readClock = await openProcessorClock(testDb.owner)
    const play = async (round: number, clients: number): Promise<number[]> => {
      const pendamping = await createLimited(regency, `Ukur ${spell(round)} ${spell(clients)}`, MOST)
      const reader = await signInPendamping(regency, app, pendamping)
      const file = writeClients(pendamping.nama, clients, people.splice(0, clients / 2))
      const upload = await timeUpload(readClock, reader, file, clients)
      await testDb.owner.query('vacuum analyze')
      return [...upload, ...(await timePages(readClock, reader))]
    }
    await play(ROUNDS, SMALL)
    const [small, large]: [number[][], number[][]] = [[], []]
    for (let round = 0; round < ROUNDS; round += 1) {
      small.push(await play(round, SMALL))
      large.push(await play(round, jumlah))
    }
    return TASKS.map((task, at) => ({
      nama: `A companion with ${printCount(jumlah)} clients: ${task}`,
      hasil: `${printCount(findMedian(large, at))} ms`,
      lantai: `${SMALL} clients: ${printCount(findMedian(small, at))} ms`,
      ratio: findMedian(large, at) / findMedian(small, at),
    }))
  } finally {
    await app.close()
    await testDb.close()
  }
}

function findMedian(rounds: readonly number[][], task: number): number {
  const seconds = rounds.map((round) => round[task] ?? 0).toSorted((a, b) => a - b)
  return 1000 * (seconds[Math.floor(ROUNDS / 2)] ?? 0)
}

/** A name may have no digits. */
function spell(n: number): string {
  return String(n).replaceAll(
    /\d/g,
    (digit) => 'ba ci de fo gu ha ji ke lo mu'.split(' ')[Number(digit)] ?? '',
  )
}

/** Families of three. The register has the first clients already; the others have no NIK. */
function writeClients(surname: string, clients: number, known: readonly Numbered[]): string {
  const rows = Array.from({ length: clients }, (_, n) => {
    const { nama_lengkap = `Siti ${spell(n)} ${surname}`, nik = '', kode_desa = DESA } = known[n] ?? {}
    const members = `"Asep ${spell(n)}, 8 tahun, anak; Neng ${spell(n)}, 4 tahun, anak"`
    const person = [nama_lengkap, nik, NOTHING_KNOWN.tanggal_lahir, kode_desa, `Kp. Bojong ${n}`]
    return [...person, members, 'Pak Udin', 'Bu Iis'].join()
  })
  return ['nama,nik,tanggal lahir,desa,alamat,anggota,saksi 1,saksi 2', ...rows].join('\n')
}

async function timeUpload(
  readClock: () => number,
  reader: Reader,
  file: string,
  clients: number,
): Promise<number[]> {
  const start = readClock()
  const { send } = await checkClientFile(reader, file)
  const checked = readClock()
  const done = await send()
  const sent = readClock()
  assert.equal(readSlips(done).size, clients)
  return [checked - start, sent - checked]
}

async function timePages(readClock: () => number, reader: Reader): Promise<number[]> {
  const pages = [
    () => reader.get('/pendamping'),
    () => reader.post('/pendamping', { cari: `Siti ${spell(SMALL - 1)}` }),
    () => reader.get('/pendamping/warga.xlsx'),
  ]
  const seconds: number[] = []
  for (const open of pages) {
    await open()
    const start = readClock()
    for (let n = 0; n < PAGES; n += 1) assert.equal((await open()).statusCode, 200)
    seconds.push((readClock() - start) / PAGES)
  }
  return seconds
}
