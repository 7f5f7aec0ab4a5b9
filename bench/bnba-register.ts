import { randomUUID } from 'node:crypto'
import { mkdir, open } from 'node:fs/promises'
import { join } from 'node:path'
import { type ActDeps, runAct } from '../src/platform/audit/act.ts'
import { recordLayanan } from '../src/platform/db/layanan.ts'
import type { Actor } from '../src/platform/db/transaction.ts'
import { openKeystore } from '../src/platform/keys/keys.ts'
import { addPetugas } from '../src/core/petugas/petugas-command.ts'
import { findActor } from '../src/core/petugas/petugas-store.ts'
import { findBundles } from '../src/benefits/pembayaran/catatan/catatan-store.ts'
import { confirmCatatan } from '../src/benefits/pembayaran/catatan/decide-catatan.ts'
import type { TestDatabase } from '../test/support/database.ts'
import { registerFile } from '../test/support/register-file.ts'
import { appoint, decideMonth } from './bulan-massal.ts'
import { importRegister, type RegisterRun } from './register.ts'

export const KABKOTA = '3201'
export const PERIODE = '2026-12'
const PEOPLE_PER_FAMILY = 3.2
/** One person in so many has a disability. */
const DISABLED = 25
/** Each programme has a place for one person in so many. */
const PLACES = 15

/** A regency's register after its import and its first month. */
export interface Loaded {
  testDb: TestDatabase
  setara: ActDeps
  head: Actor
  imported: RegisterRun
  /** Seconds of the monthly decision. */
  decided: number
}

/**
 * Writes two files into `dir`: `all.csv` with about so many people, and `few.csv` with its first villages whole, up to about
 * `few` people. Returns the largest of those villages.
 */
export async function writeFiles(dir: string, people: number, few: number): Promise<string> {
  const [all, some] = [await open(join(dir, 'all.csv'), 'w'), await open(join(dir, 'few.csv'), 'w')]
  const villages = new Map<string, string[]>()
  let waiting: string[] = []
  let count = 0
  const [header = ''] = registerFile(0)
  const head = header.replace(/\r?\n$/, ',disabilitas\n')
  await all.write(head)
  for (const piece of registerFile(Math.round(people / PEOPLE_PER_FAMILY)).drop(1)) {
    const lines = piece.trimEnd().split(/\r?\n/).map((line) => `${line},${++count % DISABLED ? 'tidak' : 'melihat'}\n`)
    const [, kode_desa = ''] = /,(\d{10}),[^,]*,[^,]*,\d*\r?\n/.exec(piece) ?? []
    // the last digits tell nothing about a village, so that a large register keeps only some of them in memory
    if (people <= 10 * few || kode_desa.endsWith('01')) villages.set(kode_desa, [...(villages.get(kode_desa) ?? []), ...lines])
    waiting.push(...lines)
    if (waiting.length < 10_000) continue
    await all.write(waiting.join(''))
    waiting = []
  }
  await all.write(waiting.join(''))
  const chosen: [string, string[]][] = []
  for (const village of villages) if (chosen.flatMap(([, lines]) => lines).length < few) chosen.push(village)
  await some.write(head + chosen.flatMap(([, lines]) => lines).join(''))
  await Promise.all([all.close(), some.close()])
  return chosen.toSorted(([, a], [, b]) => b.length - a.length)[0]?.[0] ?? ''
}

/** Imports a file with its keys, has the head confirm its aid, and decides a month. */
export async function loadRegister(testDb: TestDatabase, dir: string, name: 'all' | 'few'): Promise<Loaded> {
  const home = join(dir, name)
  await mkdir(home)
  await recordLayanan(testDb.owner, [KABKOTA])
  await testDb.setJam('2026-11-23T09:00:00+07:00')
  const imported = await importRegister(testDb, home, join(dir, `${name}.csv`))
  const setara = { db: testDb.db, keystore: openKeystore(join(home, 'kunci')) }
  const term = { peran: 'kepala_opd', wilayah: KABKOTA, dasar: 'SK 1/2026', mulai: '2020-01-01' }
  const head = await findActor(testDb.db, await addPetugas(setara, { nama: 'Hendra', ...term }))
  await testDb.owner.query('analyze')
  await runAct(setara, head, async (act) => {
    await confirmCatatan.call(act, { peristiwa_id: randomUUID(), catatan_dipilih: await findBundles(act, 1000) })
  })
  await appoint(testDb, 'pusdatin')
  await appoint(testDb, 'menteri')
  const month = { setara, testDb, kabkota: [KABKOTA] }
  const decided = await decideMonth(month, PERIODE, () => Math.round(imported.people / PLACES))
  await testDb.owner.query('vacuum analyze')
  return { testDb, setara, head, imported, decided }
}
