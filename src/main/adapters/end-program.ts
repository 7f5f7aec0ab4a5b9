import { constants } from 'node:os'

interface Held {
  close(): Promise<void>
}

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const

/** Embedded servers that this process uses or is starting. They outlive it unless it lets them go. */
const held = new Set<() => Promise<void>>()
let ending = false

/** Is the program being ended? What fails from then on is no fault. */
export function isEnding(): boolean {
  return ending
}

/** Ends the program at once, but leaves no database server behind that only it used. */
export async function endProgram(code: number): Promise<never> {
  ending = true
  await Promise.allSettled([...held].map((release) => release()))
  process.exit(code)
}

/** Sees to it that a server is released when a signal ends the program, from its start until the returned `close`. */
export async function holdUntilEnd<T extends Held>(starting: Promise<T>): Promise<T> {
  let released: Promise<void> | undefined
  const close = (): Promise<void> => (released ??= starting.then((server) => server.close()).finally(forget))
  const forget = (): void => {
    held.delete(close)
    if (held.size === 0) for (const signal of SIGNALS) process.off(signal, onSignal)
  }
  if (held.size === 0) for (const signal of SIGNALS) process.on(signal, onSignal)
  held.add(close)
  try {
    return { ...(await starting), close }
  } catch (error) {
    forget()
    throw error
  }
}

function onSignal(signal: NodeJS.Signals): void {
  // A program that listens too stops in good order by itself.
  if (process.listenerCount(signal) === 1 && !ending) void endProgram(128 + constants.signals[signal])
}
