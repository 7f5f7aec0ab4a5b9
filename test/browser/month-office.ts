import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type Act, runAct } from '../../src/platform/audit/act.ts'
import { createKeystoreForTest } from '../support/keystore.ts'
import { createJobs } from '../../src/main/assembly/job-list.ts'
import { taskListOf } from '../../src/main/worker/worker.ts'
import { MATCH_JOB } from '../../src/records/padan/enqueue-padan.ts'
import { drawSamples, keepSeeds } from '../../src/benefits/penetapan/sample/draw-sample.ts'
import { certificateOf, EXAMPLE_ROOT } from '../../src/demo/simulasi/example-signer.ts'
import { SEND_JOB } from '../../src/benefits/pengesahan/pengesahan-jobs.ts'
import { addPetugas, confirmAccount, tokenPetugas } from '../../src/core/petugas/petugas-command.ts'
import { startDukcapil } from '../../src/demo/simulasi/dukcapil/dukcapil-server.ts'
import { openChromium } from '../support/chromium.ts'
import { createTestDatabase } from '../support/database.ts'
import { drainQueue } from '../support/operation/queue.ts'
import { IS_FULL } from '../support/pairwise.ts'
import { createWholeApp } from '../support/whole-app.ts'
import { Typist } from './keyboard.ts'

export const MONTH = '2026-11'
const DASAR = 'SK Bupati 821/1/2026'
const SISTEM = { petugas_id: null, peran: 'sistem', tugas: [], kabkota: '*', desa: '', dasar: DASAR }

const DUKCAPIL = [
  { NIK: '3201015708610001', NAMA_LGKP: 'SARIYEM', TGL_LHR: '1961-08-17', JENIS_KLMIN: 'Perempuan' },
  { NIK: '3201014305700002', NAMA_LGKP: 'SITI MARYAMAH', TGL_LHR: '1970-05-03', JENIS_KLMIN: 'Perempuan' },
  { NIK: '3201011203550003', NAMA_LGKP: 'SLAMET', TGL_LHR: '1955-03-12', JENIS_KLMIN: 'Laki-Laki' },
]

const firstName = (nama: string) => nama.split(' ')[0] ?? ''

/**
 * The whole program on an empty register, with the stand-in for the civil registry. It is a register for practice, because
 * there a token opens the pages in a browser. Its first two officers, Lilis of the regency and Ratna of the ministry, are
 * created on the command line of the installation.
 */
export async function openOffice() {
  const testDb = await createTestDatabase()
  const home = mkdtempSync(join(tmpdir(), 'setara-bulan-'))
  const [registry, roots] = [join(home, 'dukcapil.jsonl'), join(home, 'akar.pem')]
  writeFileSync(registry, DUKCAPIL.map((row) => `${JSON.stringify(row)}\n`).join(''))
  writeFileSync(roots, certificateOf(EXAMPLE_ROOT).toString())
  const dukcapil = await startDukcapil(registry, 0)
  const setara = { db: testDb.db, keystore: createKeystoreForTest() }
  const settings = { SETARA_DUKCAPIL_URL: dukcapil.url, SETARA_AKAR_PSRE: roots }
  const { app, whole } = createWholeApp({ testDb, setara }, 'latihan', settings)
  const address = await app.listen({ host: '127.0.0.1', port: 0 })
  const browser = await openChromium()
  const people = new Map<string, Typist>()
  const tokens = new Map<string, string>()
  const asSystem = <T>(work: (act: Act) => Promise<T>) => runAct(whole, SISTEM, work)
  const setDay = (day: string) => testDb.setJam(`${MONTH}-${day}T09:00:00+07:00`)

  await setDay('01')
  await asSystem(keepSeeds)
  await setDay('02')
  for (const [nama, peran, wilayah] of [
    ['Lilis Suryani', 'admin_kabkota', '3201'],
    ['Ratna Dewi', 'pusdatin', ''],
  ] as const) {
    await addPetugas(whole, { nama, peran, wilayah, dasar: DASAR, mulai: `${MONTH}-01` })
    tokens.set(firstName(nama), await tokenPetugas(whole, nama, 30))
  }

  /** What the program's own jobs do until now. */
  async function work(): Promise<void> {
    const jobs = createJobs(whole)
    for (const name of [SEND_JOB, MATCH_JOB]) {
      await jobs[name]?.run({}, '')
      await drainQueue(testDb, taskListOf(jobs))
    }
    // draw all cases: with so few people, a sample of three percent would be empty
    await asSystem((act) => drawSamples(act, '3201', 10_000))
  }

  /** An officer starts to work, and signs in again if the session has ended. */
  async function at(nama: string): Promise<Typist> {
    const officer = people.get(nama) ?? (await Typist.sitDown(browser, address))
    // each officer's first sitting presses every Tab
    officer.jumps = !IS_FULL && people.has(nama)
    people.set(nama, officer)
    await officer.open('/petugas')
    if (!officer.page.url().endsWith('/masuk')) return officer
    await officer.open('/petugas/masuk/token')
    await officer.type('Token petugas', tokens.get(nama) ?? '')
    await officer.press('Masuk')
    return officer
  }

  return {
    address,
    at,
    work,
    sitDown: () => Typist.sitDown(browser, address),
    /** Sets the clock to nine o'clock of this day, and runs the jobs that are due. */
    async turnTo(day: string): Promise<void> {
      await setDay(day)
      await work()
    },
    /** Gives a person a role, and keeps the token that they are given for signing in. */
    async appoint(by: string, nama: string, peran: string, wilayah: string): Promise<void> {
      const admin = await at(by)
      await admin.press('Kantor')
      await admin.press('Petugas dan peran')
      await admin.press('Beri peran')
      await admin.type(/^Nama \(/, nama)
      await admin.type('Peran', peran)
      if (wilayah) await admin.type(/^Wilayah tugas/, wilayah)
      await admin.type('Dasar', DASAR)
      await admin.type(/^Token masuk/, '60')
      await admin.send()
      const [token = ''] = /setara_\S+/.exec(await admin.read()) ?? []
      tokens.set(firstName(nama), token)
    },
    /** `setara petugas akui`, as whoever runs the machine types it. */
    confirm: (nama: string) => confirmAccount(whole, nama),
    async close(): Promise<void> {
      await browser.close()
      await app.close()
      await dukcapil.close()
      await testDb.close()
      rmSync(home, { recursive: true })
    },
  }
}
