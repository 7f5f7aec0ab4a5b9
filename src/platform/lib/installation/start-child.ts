import { type ChildProcess, fork, type ForkOptions, spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { Socket } from 'node:net'
import { Worker, type WorkerOptions } from 'node:worker_threads'

/** Below node_modules Node strips no types. A clone's children get the hook too, so that tests start them as a package does. */
const FLAGS: readonly string[] = ['--import', new URL('../../../../bin/tsx-hook.mjs', import.meta.url).href]

const KEPT_CHARACTERS = 8_192

export interface Child {
  child: ChildProcess
  /** Null when it ended with exit code 0. Never rejects. */
  ended: Promise<ChildFailure | null>
}

/** Runs a file of ours in a process of its own. If its standard error is a pipe, a failure has the uncaught error as its cause. */
export function startProcess(file: URL, args: readonly string[], options: ForkOptions): Child {
  const child = fork(file, args, { ...options, execArgv: [...FLAGS] })
  const { stderr } = child
  let printed = ''
  stderr?.setEncoding('utf8').on('data', (text: string) => {
    printed = (printed + text).slice(-KEPT_CHARACTERS)
  })
  // the pipe alone must not keep the program alive, except for the last words
  if (stderr instanceof Socket) {
    stderr.unref()
    child.once('exit', () => stderr.ref())
  }
  const ended = new Promise<ChildFailure | null>((resolve) => {
    child.on('error', (error) => resolve(new ChildFailure('START', error)))
    child.once('close', (code, signal) =>
      resolve(code === 0 ? null : new ChildFailure(signal ?? `EXIT_${code}`, readUncaught(printed))),
    )
  })
  return { child, ended }
}

/** Runs a file of ours in a process of its own, waits for it, and returns what it printed. Throws ChildFailure. */
export function runProcess(file: URL, input: string, timeout: number): Buffer {
  const argv = [...FLAGS, fileURLToPath(file)]
  const { status, signal, stdout, stderr, error } = spawnSync(process.execPath, argv, {
    input,
    timeout,
    maxBuffer: Infinity,
  })
  if (status === 0) return stdout
  throw new ChildFailure(
    signal ?? (error ? 'START' : `EXIT_${status}`),
    error ?? readUncaught(String(stderr)),
  )
}

/** Runs a file of ours in a thread. An uncaught error comes as its event `error`. */
export function startThread(file: URL, options: WorkerOptions): Worker {
  return new Worker(file, { ...options, execArgv: [...FLAGS] })
}

/** `code` is the signal, or `EXIT_` and the exit code. */
export class ChildFailure extends Error {
  override readonly name = 'ChildFailure'
  readonly code: string

  constructor(code: string, cause?: Error) {
    super(`a child process failed: ${code}`, { cause })
    this.code = code
  }
}

/** The kind, code and frames of the error that Node printed. Its message may quote a name, and is left out. */
function readUncaught(printed: string): Error | undefined {
  const name = /^\[?(\w*Error)\b/m.exec(printed)?.[1]
  if (name === undefined) return undefined
  const frames = printed.match(/^ +at .+:\d+:\d+\)?(?=( \{)?$)/gm) ?? []
  const code = /^ {2}code: '(\w+)',?$/m.exec(printed)?.[1]
  return Object.assign(new Error(), { name, code, stack: [name, ...frames].join('\n') })
}
