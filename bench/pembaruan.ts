import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { createRecoveryKey } from '../src/platform/cadangan/recovery-key.ts'
import { writeRecipient } from '../src/platform/cadangan/run-cadangan.ts'
import { findPort } from '../src/platform/db/embedded/embedded-process.ts'
import { remove } from '../test/support/cluster.ts'
import { RELEASES, unpackVersion } from '../test/support/repository/release.ts'
import { type Busy, freshHome, type Outcome, type Prepare, PROPOSALS, underLoad } from './beban.ts'
import { Layanan } from './layanan.ts'
import type { BenchRow } from './row.ts'

const USUAL = 2 * PROPOSALS
const MIGRATION = '9999-sesudah-rilis.sql'

/**
 * A filled register is upgraded while people use it: first to a version that works, then to one that does not start and
 * is taken back. The old version is the last release.
 */
export async function upgrade(jumlah = USUAL): Promise<BenchRow[]> {
  const [home, place] = [freshHome(), mkdtempSync(join(tmpdir(), 'setara-versi-'))]
  const link = join(place, 'setara')
  const running: Layanan[] = []
  try {
    const old = unpackAs('0.0.1', place, RELEASES.at(-1)?.commit ?? 'HEAD')
    symlinkSync(old, link)
    return await underLoad(
      home,
      { SETARA_PG_PORT: String(await findPort(0)) },
      (env) => running.push(new Layanan(['server', '--pekerja'], env, link)),
      async (busy) => {
        const [site] = running
        if (!site) throw new Error('nothing was started')
        writeRecipient(home, createRecoveryKey().publik)
        const next = unpackAs('0.0.2', place, 'HEAD')
        writeFileSync(
          join(next, 'migrations', MIGRATION),
          'alter table usulan add column sesudah_rilis text;\n',
        )
        const broken = unpackAs('0.0.3', place, 'HEAD')
        writeFileSync(
          join(broken, 'migrations', MIGRATION),
          readFileSync(join(next, 'migrations', MIGRATION)),
        )
        rmSync(join(broken, 'src', 'platform', 'http', 'health.ts'))
        const outcomes = [
          await take(busy, site, { link, to: next, nama: 'new version installed', isGood: true }),
          await take(busy, site, {
            link,
            to: broken,
            nama: 'broken version taken back',
            isGood: false,
          }),
        ]
        return { outcomes, home, stop: () => site.stop() }
      },
      { title: 'Faults: upgrade', jumlah, usual: USUAL, fill: await findPrepare(old) },
    )
  } finally {
    for (const site of running) await site.stop()
    await remove(home)
    rmSync(place, { recursive: true, force: true })
  }
}

/** The old version fills its own database. */
async function findPrepare(old: string): Promise<Prepare> {
  const { prepare }: { prepare: Prepare } = await import(pathToFileURL(join(old, 'bench', 'beban.ts')).href)
  return prepare
}

/** Writes a commit of this project into a folder of its own, as the version with this number. */
function unpackAs(versi: string, place: string, commit: string): string {
  const folder = join(place, `setara-${versi}`)
  unpackVersion(commit, folder)
  const file = join(folder, 'package.json')
  writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, 'utf8')), version: versi }))
  return folder
}

/** Runs `setara perbarui` in the new folder. The longest time without a ticket is what people waited. */
async function take(
  { env, warga }: Busy,
  site: Layanan,
  { link, to, nama, isGood }: { link: string; to: string; nama: string; isGood: boolean },
): Promise<Outcome> {
  const began = performance.now()
  const sign = `${link}-mulai-ulang`
  const command = [
    join(to, 'bin', 'setara.mjs'),
    'perbarui',
    '--tautan',
    link,
    '--mulai-ulang',
    `touch ${sign}`,
  ]
  const watch = setInterval(() => {
    if (!existsSync(sign)) return
    rmSync(sign)
    site.restart()
  }, 50)
  const child = spawn(process.execPath, command, {
    cwd: to,
    env: { ...process.env, ...env },
    stdio: 'inherit',
  })
  const [code] = await once(child, 'exit')
  clearInterval(watch)
  if ((code === 0) !== isGood) throw new Error(`${nama}: the command ended with ${code}`)
  const times = [began, ...warga.sent.map(({ at }) => at).filter((at) => at > began), performance.now()]
  const pauses = times.slice(1).map((at, n) => at - (times[n] ?? at))
  return { nama, waited_ms: Math.max(...pauses) }
}
