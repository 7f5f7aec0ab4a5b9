import { once } from 'node:events'
import { createInterface } from 'node:readline'
import { Readable } from 'node:stream'
import { startProcess } from '../../../platform/lib/installation/start-child.ts'
import type { DukcapilRow } from './dukcapil-compare.ts'
import type { ModeDukcapil } from './dukcapil-server.ts'

export interface DukcapilProcess {
  url: string
  /** Makes the fake registry slow, wrong or down (see `startDukcapil`). */
  setControl(kendali: {
    mode: ModeDukcapil
    lambat_ms?: number
    tunda_s?: number
    kuota?: number
  }): Promise<void>
  /** Adds a person, until the registry stops. A NIK that it knows stays as it is. */
  enrol(baris: DukcapilRow): Promise<void>
  /** Number of calls since `setControl`. */
  countCalls(): Promise<number>
  stop(): Promise<void>
}

/** Starts the fake civil registry as a separate process on a free port of 127.0.0.1. It ends when its parent ends. */
export async function spawnDukcapil(file: string): Promise<DukcapilProcess> {
  const program = new URL('./dukcapil-child.ts', import.meta.url)
  const { child, ended } = startProcess(program, [file, '0'], {
    // through the channel it notices that its parent has ended, however that happened
    stdio: ['ignore', 'pipe', 'inherit', 'ipc'],
    // Ctrl+C goes to the whole process group, but running jobs still need their answers
    detached: process.platform !== 'win32',
  })
  child.channel?.unref()
  const stop = async () => {
    const gone =
      child.exitCode === null && child.signalCode === null ? once(child, 'exit') : Promise.resolve()
    child.kill()
    await gone
  }
  const exited = ended.then((cause) => {
    throw new Error('the double of the civil registry did not start', { cause })
  })
  exited.catch(() => {})
  const url = await Promise.race([firstLine(child.stdout ?? Readable.from([])), exited])
  return {
    url,
    stop,
    setControl: async (kendali) => {
      const response = await fetch(new URL('/kendali', url), { method: 'PUT', body: JSON.stringify(kendali) })
      if (!response.ok) throw new Error(`the double refused: ${response.status}`)
    },
    enrol: async (baris) => {
      const response = await fetch(new URL('/penduduk', url), { method: 'PUT', body: JSON.stringify(baris) })
      if (!response.ok) throw new Error(`the double refused: ${response.status}`)
    },
    countCalls: async () => {
      const answer: unknown = await (await fetch(new URL('/kendali', url))).json()
      return (answer as { panggilan: number }).panggilan
    },
  }
}

async function firstLine(stream: NodeJS.ReadableStream): Promise<string> {
  for await (const line of createInterface({ input: stream })) return line
  throw new Error('the double of the civil registry said nothing')
}
