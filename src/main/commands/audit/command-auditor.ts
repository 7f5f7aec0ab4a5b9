import type { KeyObject } from 'node:crypto'
import { chmodSync, createReadStream, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { findMisfit } from '../../../benefits/log/check-log.ts'
import { readOpenLeaf } from '../../../benefits/log/leaves.ts'
import { openCheckpoint, type Verifier } from '../../../benefits/log/note.ts'
import { Announced } from '../../../benefits/log/compare/open-differences.ts'
import { leafOfList } from '../../../benefits/log/open-leaves.ts'
import { openProof } from '../../../benefits/log/receipt/receipt.ts'
import { openRemoteLog } from '../../../benefits/log/witness/remote-log.ts'
import { computeSalinan, notACopy, type Recomputed } from '../../../oversight/salinan/compute-salinan.ts'
import { keyOf } from '../../../oversight/salinan/salinan-store.ts'
import { decryptChunks, type FileKey } from '../../../platform/cadangan/age.ts'
import { type Entry, unpackEntries } from '../../../platform/cadangan/bundle.ts'
import { createRecoveryKey, readRecoveryKey } from '../../../platform/cadangan/recovery-key.ts'
import { openSealed } from '../../../platform/cadangan/sealed-file.ts'
import { startEmbedded } from '../../../platform/db/embedded/embedded.ts'
import { LaunchProblem } from '../../../platform/db/launch-problem.ts'
import { sidikOf } from '../../../platform/keys/file-store.ts'
import { holdUntilEnd } from '../../adapters/end-program.ts'
import type { CommandInput } from '../command.ts'
import { readLogKey } from './command-log-periksa.ts'

/** Makes an auditor's key, in a file like that of `age-keygen`. */
export async function runCreateKey({ arguments: [path = ''] }: CommandInput): Promise<void> {
  const { rahasia, publik } = createRecoveryKey()
  try {
    writeFileSync(path, `# public key: ${publik}\n${rahasia}\n`, { flag: 'wx', mode: 0o600 })
  } catch (error) {
    throw new LaunchProblem(
      `${path} sudah ada, atau tidak bisa ditulis.`,
      'Pilih nama lain. Tidak ada yang ditimpa.',
      error,
    )
  }
  console.log(`Kunci rahasia Anda ada di ${path}. Jangan berikan kepada siapa pun.`)
  console.log(`Tempel kunci publik ini saat meminta salinan di /petugas/salinan:\n${publik}`)
}

/** Computes a list from its copy, without the register or its keys. Exit code 1: a hash differs, or the log does not have the list. */
export async function runCompute({ options, arguments: [path = ''] }: CommandInput): Promise<number> {
  const identity = readIdentity(options['rahasia'] ?? '')
  const fileKey = await openSealed(path, identity).catch((error: unknown) => {
    throw new LaunchProblem(`${path} tidak bisa dibaca.`, 'Periksa nama berkasnya.', error)
  })
  if (!fileKey)
    throw new LaunchProblem(
      `${path} tidak bisa dibuka dengan kunci ini.`,
      'Pakai kunci yang Anda sebut saat meminta salinan ini, atau unduh lagi.',
    )
  const computed = await computeAlone(readEntries(path, fileKey))
  const { about, akar, fakta, benih, fitsManifest } = computed
  console.log(
    `Daftar: ${keyOf(about)}\nBenih: ${JSON.stringify(benih)}\nSidik masukan: ${fakta}\nSidik daftar: ${akar}`,
  )
  console.log(`${fitsManifest ? 'SAMA' : 'BERBEDA'}: data, aturan, kuota, dan benih dengan manifes daftarnya`)
  const isSame = compare('sidik daftar dengan yang disebut salinan ini', akar, about.akar)
  const { situs, kunci } = options
  const isLogged =
    situs === undefined ? compareProof(readLogKey(kunci), computed) : await compareLog(situs, kunci, computed)
  return isLogged && isSame && fitsManifest ? 0 : 1
}

/** Without the site: the copy's own proof that the log has the list as it was computed here. */
function compareProof(key: Verifier | null, { about, akar }: Recomputed): boolean {
  if (!key || !about.bukti) {
    console.log(`Belum dicocokkan dengan log publik: sebutkan --situs${about.bukti ? ', atau --kunci' : ''}.`)
    return true
  }
  const proof = openProof(about.bukti, key, () =>
    leafOfList({ ...about, akar, program: about.program ?? '' }),
  )
  console.log(
    proof
      ? `SAMA: sidik daftar dan manifes dengan entri ${proof.index} log publik, menurut bukti dalam salinan ini`
      : 'BERBEDA: bukti dalam salinan ini bukan untuk daftar ini, atau bukan dari log dengan kunci ini',
  )
  return proof !== null
}

function readIdentity(path: string): KeyObject {
  const refuse = (cause?: unknown) =>
    new LaunchProblem(
      `${path} bukan berkas kunci rahasia.`,
      'Sebutkan berkas yang dibuat oleh: auditor kunci.',
      cause,
    )
  let text: string
  try {
    text = readFileSync(path, 'utf8')
  } catch (error) {
    throw refuse(error)
  }
  const identity = readRecoveryKey(text.replace(/^#.*$/gm, ''))
  if (!identity) throw refuse()
  return identity
}

async function computeAlone(entries: AsyncGenerator<Entry>): Promise<Recomputed> {
  const server = await holdUntilEnd(startTemporary())
  try {
    return await computeSalinan(server.adminUrl, entries)
  } catch (error) {
    // 22: a value that its column can't hold
    throw String(Object(error).code).startsWith('22') ? notACopy(error) : error
  } finally {
    await server.close()
  }
}

/** An empty PostgreSQL that leaves nothing behind. */
async function startTemporary(): Promise<{ adminUrl: string; close(): Promise<void> }> {
  const home = mkdtempSync(join(tmpdir(), 'setara-auditor-'))
  const remove = (path: string) => rmSync(path, { recursive: true, force: true })
  // under root the server runs as another user, who must reach its own folder
  chmodSync(home, 0o711)
  const { adminUrl, dataDir, close } = await startEmbedded({ home, durable: false }).catch(
    (error: unknown) => {
      remove(home)
      throw error
    },
  )
  return { adminUrl, close: () => close().finally(() => [dataDir, home].forEach(remove)) }
}

async function* readEntries(path: string, fileKey: FileKey): AsyncGenerator<Entry> {
  try {
    yield* unpackEntries(decryptChunks(fileKey, createReadStream(path, { start: fileKey.start })))
  } catch (error) {
    throw notACopy(error)
  }
}

function compare(what: string, computed: string, stated: unknown): boolean {
  console.log(computed === stated ? `SAMA: ${what}` : `BERBEDA: ${what}, yaitu ${JSON.stringify(stated)}`)
  return computed === stated
}

/** Reads the whole log, so that a second entry about the same list can't hide. */
async function compareLog(
  address: string,
  typedKey: string | undefined,
  { about, akar }: Recomputed,
): Promise<boolean> {
  const log = openRemoteLog(address)
  const key = readLogKey(typedKey) ?? (await log.readKey())
  const checkpoint = openCheckpoint(await log.readNote(), key)
  const found = new Map<number, Readonly<Record<string, unknown>>>()
  const announced = new Announced()
  const see = (entries: readonly Buffer[], first: number) => {
    for (const [n, leaf] of entries.map(readOpenLeaf).entries()) {
      announced.see(leaf)
      if (
        leaf?.['t'] === 'daftar' &&
        leaf['kode_kabkota'] === about.kode_kabkota &&
        leaf['periode'] === about.periode &&
        (leaf['program'] ?? null) === about.program
      )
        found.set(first + n, leaf)
    }
  }
  if (!checkpoint || (await findMisfit(checkpoint, log.readTile, see)) !== null) {
    console.log(
      'TIDAK SAH: log situs itu tidak cocok dengan checkpoint atau kuncinya. Jalankan: log periksa.',
    )
    return false
  }
  if (found.size === 0)
    console.log('TIDAK ADA: log situs itu tidak memuat daftar ini. Daftar baru masuk dalam lima menit.')
  const results = [...found].flatMap(([index, leaf]) => [
    compare(`manifes dengan entri ${index} log publik`, sidikOf(Buffer.from(about.manifes)), leaf['manifes']),
    compare(`sidik daftar dengan entri ${index} log publik`, akar, leaf['akar']),
  ])
  const differing = (['berbeda', 'diterima'] as const).flatMap((one) =>
    announced.list(one, `daftar ${keyOf(about)}`),
  )
  for (const line of differing)
    console.log(`BERBEDA: situsnya mengumumkan bahwa baris yang tersimpan diubah: ${line}`)
  if (typedKey === undefined)
    console.log('Kunci log diambil dari situsnya sendiri. Cocokkan dengan kunci pada seorang saksi.')
  return found.size > 0 && differing.length === 0 && results.every(Boolean)
}
