import { setTimeout as sleep } from 'node:timers/promises'
import { LaunchProblem } from '../../../platform/db/launch-problem.ts'
import { LOG_KEY, readVerifier, type Verifier } from '../note.ts'
import { cutTile, ENTRIES, pathOf, readBundle, type ReadTile, WIDTH, widthAt } from '../tiles.ts'

const PATIENCE_MS = 20_000
/** A bundle of 256 entries of the largest size. */
const MOST_BYTES = WIDTH * 65_537
const TOO_MANY = 429
const MOST_WAIT_S = 60

/** A GET, or with `body` a POST. Waits when it is asked to slow down; rejects when no whole answer of a usual size comes. */
export async function fetchSmall(url: string, body?: string): Promise<{ status: number; bytes: Buffer }> {
  const sent = body === undefined ? {} : { method: 'POST', body }
  const response = await fetch(url, { ...sent, redirect: 'error', signal: AbortSignal.timeout(PATIENCE_MS) })
  const chunks: Uint8Array[] = []
  let size = 0
  for await (const chunk of response.body ?? []) {
    size += chunk.length
    if (size > MOST_BYTES) throw new RangeError('the answer is too long')
    chunks.push(chunk)
  }
  if (response.status !== TOO_MANY || body !== undefined)
    return { status: response.status, bytes: Buffer.concat(chunks) }
  await sleep(1000 * Math.min(Number(response.headers.get('retry-after')) || MOST_WAIT_S, MOST_WAIT_S))
  return fetchSmall(url)
}

/** A log as a site or a witness serves it. What can't be fetched throws a LaunchProblem. */
export interface RemoteLog {
  readNote(): Promise<string>
  /** The key that the site itself names: to be trusted only at the first contact. */
  readKey(): Promise<Verifier>
  readTile: ReadTile
  /** A part of a published table, by `name/period/regency`. Only the site has them. */
  readTable(path: string): Promise<string>
}

/** `address`: of the site or the witness, with or without `/log`. */
export function openRemoteLog(address: string): RemoteLog {
  const prefix = `${address.replace(/(\/log)?\/?$/, '')}/log`
  const unreadable = (path: string, cause?: unknown): LaunchProblem =>
    new LaunchProblem(
      `${prefix}/${path} tidak bisa dibaca.`,
      'Periksa alamatnya dan sambungan Anda, lalu ulangi.',
      cause,
    )
  const get = async (path: string): Promise<Buffer> => {
    const answer = await fetchSmall(`${prefix}/${path}`).catch((error: unknown) => {
      throw unreadable(path, error)
    })
    if (answer.status !== 200) throw unreadable(path)
    return answer.bytes
  }
  return {
    readNote: async () => (await get('checkpoint')).toString(),
    readTable: async (path) => (await get(`tabel/${path}`)).toString(),
    async readKey() {
      const verifier = readVerifier((await get('vkey')).toString())
      if (verifier?.kind !== LOG_KEY) throw unreadable('vkey')
      return verifier
    },
    async readTile(place) {
      const bytes = cutTile(await get(pathOf(place)), place)
      if (!bytes) throw unreadable(pathOf(place))
      return bytes
    },
  }
}

/** The entries from one index up to a size, a bundle at a time. */
export async function* readEntries(read: ReadTile, from: number, size: number): AsyncGenerator<Buffer[]> {
  for (let at = from; at < size; at += WIDTH - (at % WIDTH)) {
    const index = Math.floor(at / WIDTH)
    const bundle = await read({ level: ENTRIES, index, width: widthAt(size, ENTRIES, index) })
    yield readBundle(bundle).slice(at % WIDTH)
  }
}
