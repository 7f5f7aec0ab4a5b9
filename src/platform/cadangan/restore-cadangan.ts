import type { KeyObject } from 'node:crypto'
import { mkdirSync, writeFileSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { userInfo } from 'node:os'
import { basename, join } from 'node:path'
import type pg from 'pg'
import { hasCitus } from '../db/cluster/cluster-nodes.ts'
import { describeOwnRilis, refuseNewerRegister } from '../db/installation/rilis.ts'
import { LaunchProblem } from '../db/launch-problem.ts'
import { withClient } from '../db/prepare-database.ts'
import { hasKeyFiles } from '../keys/key-file.ts'
import { openKeystore, type WrappedKey } from '../keys/keys.ts'
import { describeError } from '../lib/describe-error.ts'
import type { Entry } from './bundle.ts'
import { countRows } from './count-rows.ts'
import type { Register } from './create-cadangan.ts'
import { findMisfit, KEY_FILE, type Keterangan, PROGRAM, readKeterangan } from './keterangan.ts'
import { restoreRows, type RowTarget } from './restore-rows.ts'
import { type Opened, openSealed, type Pair, readSealed, restoreDump } from './sealed-file.ts'

const NOTHING_CHANGED = 'Belum ada yang diubah.'

/** Opens two files, given in any order. Throws LaunchProblem when they don't belong together. */
export async function openPair(paths: readonly [string, string], identity: KeyObject): Promise<Pair> {
  const [one, other] = [await openFile(paths[0], identity), await openFile(paths[1], identity)]
  const [data, kunci] = one.about.isi === 'data' ? [one, other] : [other, one]
  const misfit = findMisfit(data.about, kunci.about)
  if (misfit === null) return { data, kunci }
  const [pesan, langkah] = MISFITS[misfit]
  throw new LaunchProblem(pesan, `${langkah} ${NOTHING_CHANGED}`)
}

const MISFITS = {
  jenis: [
    'Perlu satu berkas data dan satu berkas kunci.',
    'Berkas data berakhiran .data, berkas kunci berakhiran .kunci.',
  ],
  register: [
    'Berkas data dan berkas kunci ini berasal dari dua register yang berbeda.',
    'Ambil berkas kunci dari register yang sama.',
  ],
  kunci_lama: [
    'Berkas kunci ini lebih lama daripada berkas datanya. Orang yang tercatat sesudahnya tidak akan terbaca.',
    'Ambil berkas kunci yang sama waktunya, atau yang lebih baru.',
  ],
} as const

async function openFile(path: string, identity: KeyObject): Promise<Opened> {
  const fileKey = await openSealed(path, identity).catch((error: unknown) => {
    throw new LaunchProblem(
      `Berkas ${path} tidak bisa dibaca.`,
      `Periksa namanya, dan apakah pengguna ${userInfo().username} boleh membacanya. ${NOTHING_CHANGED}`,
      error,
    )
  })
  if (!fileKey)
    throw new LaunchProblem(
      `Berkas ${path} tidak terbuka dengan kunci pemulihan ini.`,
      `Mungkin kunci ini milik cadangan lain, atau berkasnya rusak. ${NOTHING_CHANGED}`,
    )
  for await (const entry of readSealed(path, fileKey)) {
    const about = readKeterangan(entry)
    if (about) return { path, fileKey, about }
    break
  }
  throw new LaunchProblem(
    `Berkas ${path} dibuat oleh Setara yang lebih baru.`,
    `Pasang versi itu atau yang lebih baru. ${NOTHING_CHANGED}`,
  )
}

/** Where a backup is restored to. */
type Target = Pick<Register, 'keyDir' | 'program'> & RowTarget

/**
 * Fills an empty installation from a backup, compares the number of rows of each table, and opens keys of people. When
 * anything fails, it is empty again; only a cluster may keep tables, and the error then says so.
 */
export async function restoreCadangan({ data, kunci }: Pair, target: Target): Promise<void> {
  const { ownerUrl, keyDir, program } = target
  const writeFile = async ({ nama, isi }: Entry) => {
    if (nama === KEY_FILE) writeKeys(keyDir, isi)
    if (!nama.startsWith(PROGRAM)) return
    mkdirSync(program, { recursive: true })
    writeFileSync(join(program, basename(nama)), isi)
  }
  await withClient(ownerUrl, async (owner) => {
    if ((await hasTables(owner)) || hasKeyFiles(keyDir))
      throw new LaunchProblem(
        'Di sini sudah ada register. Cadangan hanya dipulihkan ke tempat yang kosong.',
        `Pakai SETARA_DATA yang baru, dan dengan DATABASE_URL basis data yang baru. ${NOTHING_CHANGED}`,
      )
    try {
      if (data.about.versi > 1 || kunci.about.versi > 1 || (await hasCitus(owner)))
        await restoreRows({ data, kunci }, owner, target, writeFile)
      else
        for (const { path, fileKey } of [data, kunci])
          await restoreDump(readSealed(path, fileKey), ownerUrl, writeFile)
      compare(data.about.jumlah, await countRows(owner, 'public'))
      compare(kunci.about.jumlah, await countRows(owner, 'keys'))
      await openSample(owner, keyDir)
      // here, so that the place is empty again for the release that can open it
      if (target.migrations?.length) await refuseNewerRegister(owner, describeOwnRilis(target.migrations))
    } catch (error) {
      await rm(join(keyDir, 'induk'), { force: true })
      if (!(await hasCitus(owner))) await owner.query(EMPTY)
      else if (await hasTables(owner)) throw explainLeftovers(error)
      throw error
    }
  })
}

async function hasTables(owner: pg.Client): Promise<boolean> {
  const { rowCount } = await owner.query(
    `select from pg_class where relkind in ('r', 'p')
       and relnamespace::regnamespace::text in ('public', 'keys', 'graphile_worker') limit 1`,
  )
  return rowCount !== 0
}

function explainLeftovers(error: unknown): LaunchProblem {
  const why = error instanceof LaunchProblem ? error.message : describeError(error).kode
  return new LaunchProblem(
    `Pemulihan ke klaster berhenti di tengah: ${why}`,
    'Jangan jalankan situsnya. Hapus basis data ini di koordinator dan tiap simpul, lalu ulangi dari klaster tambah. Cadangannya tidak berubah.',
    error,
  )
}

/** Not for a cluster: Citus itself would go with the schema `public`. */
const EMPTY = `drop schema if exists keys, graphile_worker, public cascade; create schema public`

/** Puts back the key files that a register has lost. Whether they fit it shows when it is opened. */
export async function restoreKeys(path: string, identity: KeyObject, keyDir: string): Promise<void> {
  const { about, fileKey } = await openFile(path, identity)
  if (about.isi !== 'kunci')
    throw new LaunchProblem(
      'Perlu berkas kunci dari cadangan.',
      `Namanya berakhir dengan .kunci. ${NOTHING_CHANGED}`,
    )
  if (hasKeyFiles(keyDir))
    throw new LaunchProblem(
      `Folder kunci ${keyDir} tidak kosong.`,
      `Pindahkan isinya dulu bila memang salah. ${NOTHING_CHANGED}`,
    )
  for await (const { nama, isi } of readSealed(path, fileKey)) if (nama === KEY_FILE) writeKeys(keyDir, isi)
}

function writeKeys(keyDir: string, isi: Buffer): void {
  mkdirSync(keyDir, { recursive: true, mode: 0o700 })
  writeFileSync(join(keyDir, 'induk'), isi, { mode: 0o600, flag: 'wx', flush: true })
}

const SAMPLE = 1_000

/** Throws when the key files don't open the keys of these people. */
async function openSample(owner: pg.Client, keyDir: string): Promise<void> {
  const keystore = openKeystore(keyDir)
  const { rows } = await owner.query<WrappedKey>(
    'select wrapped, kek_version from keys.subject_key order by random() limit $1',
    [SAMPLE],
  )
  for (const row of rows) keystore.openSubjectKey(row)
}

function compare(expected: Keterangan['jumlah'], found: Keterangan['jumlah']): void {
  const names = new Set([...Object.keys(expected), ...Object.keys(found)])
  const wrong = [...names].find((name) => expected[name] !== found[name])
  if (wrong !== undefined)
    throw new LaunchProblem(
      `Tabel ${wrong} tidak pulih seluruhnya.`,
      'Ulangi dengan salinan lain dari cadangan ini, atau cadangan hari sebelumnya.',
    )
}
