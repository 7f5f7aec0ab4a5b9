import type { KeyObject } from 'node:crypto'
import { createReadStream, existsSync } from 'node:fs'
import { appendFile, open } from 'node:fs/promises'
import { join } from 'node:path'
import { LaunchProblem } from '../db/launch-problem.ts'
import { AGE_VERSION } from './age.ts'
import type { Entry } from './bundle.ts'
import { rcloneConfigIn } from './rclone.ts'
import { getRecipient } from './run-cadangan.ts'
import { openSealed, type Pair, readSealed, sealEntries } from './sealed-file.ts'

// A village downloads its backup as one sealed file. It holds both files of the backup, and the logins of its destinations.

export const SINGLE_FILE_ENDING = '.setara'

const PART_BYTES = 1024 * 1024
const PART_DIGITS = 6
/** Each of these is stored in numbered parts: `data/000000`. */
const CONTENTS = ['data', 'kunci', 'rclone'] as const
const NOTHING_CHANGED = 'Belum ada yang diubah.'

/** Paths. Without destinations there is no file at `rclone`. */
export type SingleFileContents = Record<(typeof CONTENTS)[number], string>

/** Only the recovery key of the register in `home` opens it. */
export function packSingleFile({ data, kunci }: Pair, home: string): AsyncGenerator<Buffer> {
  const paths = { data: data.path, kunci: kunci.path, rclone: rcloneConfigIn(home) }
  return sealEntries(getRecipient(home), listParts(paths)).bytes
}

async function* listParts(paths: SingleFileContents): AsyncGenerator<Entry> {
  for (const name of CONTENTS) {
    if (name === 'rclone' && !existsSync(paths.rclone)) continue
    let n = 0
    for await (const isi of createReadStream(paths[name], { highWaterMark: PART_BYTES }))
      yield { nama: `${name}/${String(n++).padStart(PART_DIGITS, '0')}`, isi }
  }
}

/** Writes its contents into the empty folder `dir`, and checks every byte on the way. Throws LaunchProblem. */
export async function unpackSingleFile(
  path: string,
  identity: KeyObject,
  dir: string,
): Promise<SingleFileContents> {
  if (!(await isSealed(path)))
    throw new LaunchProblem(
      'Berkas ini bukan cadangan Setara.',
      `Pilih berkas yang namanya berakhir dengan ${SINGLE_FILE_ENDING}. ${NOTHING_CHANGED}`,
    )
  const fileKey = await openSealed(path, identity)
  if (!fileKey)
    throw new LaunchProblem(
      'Berkas ini tidak terbuka dengan kunci pemulihan ini.',
      `Mungkin kunci ini milik register lain, atau sudah diganti sesudah berkasnya diunduh. ${NOTHING_CHANGED}`,
    )
  for await (const { nama, isi } of readSealed(path, fileKey, 'ini')) {
    const name = CONTENTS.find((one) => /^(\w+)\/\d+$/.exec(nama)?.[1] === one)
    if (!name)
      throw new LaunchProblem(
        'Berkas ini hanya separuh dari sebuah cadangan.',
        `Pulihkan bersama pasangannya: npm run setara -- pulihkan NAMA.data NAMA.kunci. ${NOTHING_CHANGED}`,
      )
    await appendFile(join(dir, name), isi, { mode: 0o600 })
  }
  return { data: join(dir, 'data'), kunci: join(dir, 'kunci'), rclone: join(dir, 'rclone') }
}

async function isSealed(path: string): Promise<boolean> {
  await using file = await open(path)
  const { buffer } = await file.read(Buffer.alloc(AGE_VERSION.length), 0, AGE_VERSION.length, 0)
  return buffer.toString('latin1') === AGE_VERSION
}
