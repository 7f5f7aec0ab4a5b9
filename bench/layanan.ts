import { type ChildProcess, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { setTimeout as sleep } from 'node:timers/promises'
import { root } from '../test/support/cluster.ts'

/** As in deploy/setara.service. */
const RESTART_MS = 2_000
const SHIFT = pathToFileURL(join(root, 'bench', 'geser-jam.ts')).href

/** The program as a service: started again when it ends, as the system's service manager does. */
export class Layanan {
  readonly #command: readonly string[]
  readonly #env: NodeJS.ProcessEnv
  readonly #program: string
  readonly #place = mkdtempSync(join(tmpdir(), 'setara-layanan-'))
  readonly #clock = join(this.#place, 'geser')
  #main: ChildProcess
  #isOver = false
  #restarted: Promise<void> = Promise.resolve()

  /** `program`: its folder, or a link that leads to another version at the next start. */
  constructor(command: readonly string[], env: NodeJS.ProcessEnv, program = root) {
    this.#command = command
    this.#env = env
    this.#program = program
    this.shiftClock(0)
    this.#main = this.#start()
  }

  #start(): ChildProcess {
    const main = spawn(process.execPath, [join(this.#program, 'bin', 'setara.mjs'), ...this.#command], {
      cwd: root,
      env: {
        ...process.env,
        ...this.#env,
        NODE_ENV: 'production',
        NODE_OPTIONS: `--import ${SHIFT}`,
        GESER_JAM: this.#clock,
      },
      stdio: ['ignore', 'ignore', 'inherit'],
    })
    main.once('exit', () => {
      if (!this.#isOver) this.#restarted = this.#startLater()
    })
    return main
  }

  async #startLater(): Promise<void> {
    await sleep(RESTART_MS)
    if (!this.#isOver) this.#main = this.#start()
  }

  /** The processes that work: the one that serves, then the one that waits for its turn. */
  #workers(): number[] {
    const { stdout } = spawnSync('pgrep', ['-P', String(this.#main.pid)], { encoding: 'utf8' })
    return stdout.split('\n').filter(Boolean).map(Number)
  }

  /** kill -9 of the process that works. */
  kill(): void {
    const [first] = this.#workers()
    if (first) process.kill(first, 'SIGKILL')
  }

  /** kill -9 of every process. */
  killAll(): void {
    const workers = this.#workers()
    this.#main.kill('SIGKILL')
    for (const pid of workers) process.kill(pid, 'SIGKILL')
  }

  /** As `killAll`, and nobody starts it again: its machine is lost. */
  lose(): void {
    this.#isOver = true
    this.killAll()
  }

  /** Ends as it likes, and starts again. */
  restart(): void {
    this.#main.kill()
  }

  /** From now on the clock of this service is wrong by so much. */
  shiftClock(geser_ms: number): void {
    writeFileSync(this.#clock, String(geser_ms))
  }

  async stop(): Promise<void> {
    this.#isOver = true
    await this.#restarted
    if (this.#main.exitCode === null && this.#main.signalCode === null) {
      this.#main.kill()
      await once(this.#main, 'exit')
    }
    rmSync(this.#place, { recursive: true, force: true })
  }
}
