import { chmodSync, mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { findPort } from '../src/platform/db/embedded/embedded-process.ts'
import { withClient } from '../src/platform/db/prepare-database.ts'
import { readConfig } from '../src/main/settings/config.ts'
import { recordInstallation } from '../src/main/install/install-register.ts'
import { openSetara } from '../src/main/assembly/setara.ts'
import { type Isian, writeForms } from './isian.ts'
import { countLost, startLargeImport, untilImported } from './kacau-periksa.ts'
import { type BenchRow, printCount, printTarget } from './row.ts'
import { Warga } from './warga.ts'

const TELEPHONES = 12
/** So many proposals are enough for each bench; as many rows are imported meanwhile. */
export const PROPOSALS = 5_000
const WANTED_MS = 60_000
/** Work as usual between two events. */
export const CALM_MS = 4_000

/** What happened, and how long people waited for it. */
export interface Outcome {
  nama: string
  waited_ms: number
}

/** How the register is filled; `pembaruan.ts` has the version before do it. */
export type Prepare = (env: Busy['env'], jumlah: number) => Promise<{ forms: Isian[]; ownerUrl: string }>

/** An installation that people use. */
export interface Busy {
  home: string
  /** The settings of every process of the installation. */
  env: Readonly<Record<string, string>>
  ownerUrl: string
  warga: Warga
}

interface Load {
  title: string
  jumlah: number
  /** The size of the standing figure; a run at another size says so in its name. */
  usual?: number
  fill?: Prepare
}

/** The forms are from Bogor, and a regency without officers takes none. By SQL, because an older version may have made the register. */
async function appointVerifier(ownerUrl: string): Promise<void> {
  await withClient(ownerUrl, (owner) =>
    owner.query(`with baru as (insert into petugas (petugas_id, nama) values (gen_random_uuid(), 'Budi') returning petugas_id)
      insert into penugasan (penugasan_id, petugas_id, peran, kode_wilayah, mulai, dasar)
      select gen_random_uuid(), petugas_id, 'verifikator', '3201', '2020-01-01', 'SK 1' from baru`),
  )
}

export function freshHome(): string {
  const home = mkdtempSync(join(tmpdir(), 'setara-kacau-'))
  chmodSync(home, 0o755)
  return home
}

/**
 * People send proposals and a large file is imported, while `happen` does its worst. Afterwards nobody who got a ticket
 * may be missing, and nobody may be there twice. `happen` returns the folder of the register in the end.
 */
export async function underLoad(
  home: string,
  settings: Readonly<Record<string, string>>,
  serve: (env: Readonly<Record<string, string>>) => void,
  happen: (busy: Busy) => Promise<{ outcomes: readonly Outcome[]; home: string; stop(): Promise<void> }>,
  { title, jumlah, usual = PROPOSALS, fill = prepare }: Load,
): Promise<BenchRow[]> {
  const port = await findPort(0)
  const env = { SETARA_DATA: home, SETARA_LOG: 'silent', SETARA_PROXY: 'ya', ...settings }
  const { forms, ownerUrl } = await fill(env, jumlah)
  const own = { ...env, SETARA_PORT: String(port) }
  serve(own)
  const site = `http://127.0.0.1:${port}`
  while (!(await fetch(`${site}/sehat`).catch(() => null))?.ok) await sleep(100)
  // an embedded database runs only while the program does
  await appointVerifier(ownerUrl)
  const warga = new Warga(site, forms, TELEPHONES)
  const end = await happen({ home, env: own, ownerUrl, warga })
  await sleep(CALM_MS)
  await warga.stop()
  const last = { ...env, SETARA_DATA: end.home }
  await untilImported(last)
  await end.stop()
  const setara = await openSetara(readConfig(last))
  try {
    const nama = jumlah === usual ? title : `${title}, ${printCount(jumlah)} proposals`
    return tell(nama, end.outcomes, await countLost(setara, warga.sent))
  } finally {
    await setara.close()
  }
}

export const prepare: Prepare = async (env, jumlah) => {
  const setara = await openSetara(readConfig(env))
  try {
    const pengelola = { pengelola: 'Deni, Diskominfo', kontak: '0812 3456 7890' }
    await recordInstallation(setara, { kode_wilayah: '3204', ...pengelola })
    const forms = await writeForms(setara, jumlah)
    await startLargeImport(setara, jumlah)
    return { forms, ownerUrl: setara.urls.setara_migrasi }
  } finally {
    await setara.close()
  }
}

/** One row for each fault, then one for all of them. */
function tell(
  title: string,
  outcomes: readonly Outcome[],
  { hilang, ganda, terkirim }: Awaited<ReturnType<typeof countLost>>,
): BenchRow[] {
  const seconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`
  const longest = Math.max(...outcomes.map(({ waited_ms }) => waited_ms))
  return [
    ...outcomes.map(({ nama, waited_ms }) => ({ nama, hasil: `served again after ${seconds(waited_ms)}` })),
    {
      nama: title,
      hasil: `faults: ${outcomes.length}; longest wait ${seconds(longest)}; of ${printCount(terkirim)} tickets ${hilang} lost, ${ganda} doubled`,
      allowance: printTarget('none lost or doubled, ≤ 60 s', hilang + ganda === 0 && longest <= WANTED_MS),
    },
  ]
}
