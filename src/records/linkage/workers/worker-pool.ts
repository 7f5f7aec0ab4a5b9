import type { Worker } from 'node:worker_threads'
import { startThread } from '../../../platform/lib/installation/start-child.ts'
import { type TaskResult, runTugas, type Tugas } from './run-task.ts'

type Jenis = Tugas['kerja']
type TugasOf<J extends Jenis> = Extract<Tugas, { kerja: J }>

interface Waiting {
  resolve: (hasil: never) => void
  reject(error: Error): void
}

/** A pool of worker threads. With 0 threads all tasks run in the calling thread, one after the other. */
export class WorkerPool {
  readonly #workers: Worker[]
  readonly #menunggu = new Map<number, Waiting>()
  #next = 0
  /** A thread that has died answers nothing any more. */
  #failure: Error | null = null

  constructor(threads: number) {
    this.#workers = Array.from({ length: threads }, () => this.#start())
  }

  /** How many tasks can run at the same time. */
  get jumlah(): number {
    return Math.max(1, this.#workers.length)
  }

  /** Runs the same task in every thread. */
  async runEach<J extends Jenis>(tugas: TugasOf<J>): Promise<TaskResult[J][]> {
    return Promise.all(Array.from({ length: this.jumlah }, (_, at) => this.#runOn(at, tugas)))
  }

  /** Runs each task in the first free thread. The results are in the order of the tasks. */
  async runAll<J extends Jenis>(tugasList: readonly TugasOf<J>[]): Promise<TaskResult[J][]> {
    const hasil: TaskResult[J][] = []
    let next = 0
    const go = async (at: number) => {
      for (let i = next++; i < tugasList.length; i = next++) {
        const tugas = tugasList[i]
        if (tugas) hasil[i] = await this.#runOn<J>(at, tugas)
      }
    }
    await Promise.all(Array.from({ length: this.jumlah }, (_, at) => go(at)))
    return hasil
  }

  async close(): Promise<void> {
    await Promise.all(this.#workers.map((worker) => worker.terminate()))
  }

  #runOn<J extends Jenis>(at: number, tugas: TugasOf<J>): Promise<TaskResult[J]> {
    const worker = this.#workers[at]
    if (!worker) return runTugas(tugas) as Promise<TaskResult[J]>
    if (this.#failure) return Promise.reject(this.#failure)
    const id = this.#next++
    return new Promise<TaskResult[J]>((resolve, reject) => {
      this.#menunggu.set(id, { resolve, reject })
      // postMessage of a thread has no target origin.
      // oxlint-disable-next-line unicorn/require-post-message-target-origin
      worker.postMessage({ id, tugas })
    })
  }

  #start(): Worker {
    const worker = startThread(new URL('./engine-worker.ts', import.meta.url), {
      resourceLimits: { maxOldGenerationSizeMb: 4096, maxYoungGenerationSizeMb: 64 },
    })
    worker.on('message', ({ id, hasil, galat }: { id: number; hasil: unknown; galat?: Error }) => {
      const one = this.#menunggu.get(id)
      this.#menunggu.delete(id)
      if (galat === undefined) one?.resolve(hasil as never)
      else one?.reject(galat)
    })
    worker.on('error', (error: Error) => {
      this.#failure = error
      for (const one of this.#menunggu.values()) one.reject(error)
      this.#menunggu.clear()
    })
    return worker
  }
}
