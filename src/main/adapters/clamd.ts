import { connect, type NetConnectOpts } from 'node:net'
import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import type { Scan } from '../../platform/keys/file-store.ts'
import { Problem } from '../../platform/lib/problem.ts'

const LONGEST_MS = 30_000
/** One chunk: its length in four bytes, then the bytes. A length of zero ends the file. */
const END = Buffer.alloc(4)

/**
 * Asks ClamAV (`clamd`, command INSTREAM) about a file that somebody uploaded. Problems: berkas.berbahaya;
 * berkas.belum_diperiksa when it does not answer: the file is then not taken, and the sender keeps it.
 */
export function openScanner(address: string): Scan | undefined {
  if (address === '') return undefined
  const at = readAddress(address)
  return async (bytes) => {
    const said = await ask(at, bytes).catch((cause: unknown) => {
      throw new Problem('berkas.belum_diperiksa', {}, cause)
    })
    if (said === 'stream: OK') return
    throw new Problem(said.endsWith(' FOUND') ? 'berkas.berbahaya' : 'berkas.belum_diperiksa')
  }
}

function readAddress(address: string): NetConnectOpts {
  const [, path] = /^(?:unix:(?:\/\/)?)?(\/.+)$/.exec(address) ?? []
  if (path) return { path }
  const [, host, port] = /^([\w.:-]+):(\d{1,5})$/.exec(address) ?? []
  if (host && port) return { host, port: Number(port) }
  throw new LaunchProblem(
    ['terminal.galat.isiTidakSah', { nama: 'SETARA_CLAMD' }],
    [
      'terminal.galat.isiDengan',
      { isian: 'jalur soket (/run/clamav/clamd.ctl) atau host:porta (127.0.0.1:3310)' },
    ],
  )
}

function ask(at: NetConnectOpts, bytes: Uint8Array): Promise<string> {
  return new Promise((resolve, reject) => {
    const socket = connect(at)
    let said = ''
    socket.setTimeout(LONGEST_MS, () => socket.destroy(new Error('clamd is silent')))
    socket.on('data', (chunk) => (said += chunk.toString('latin1')))
    socket.on('error', reject)
    socket.on('close', () => resolve(said.replace(/\0$/, '')))
    const length = Buffer.alloc(4)
    length.writeUInt32BE(bytes.length)
    socket.write(Buffer.concat([Buffer.from('zINSTREAM\0'), length, bytes, END]))
  })
}
