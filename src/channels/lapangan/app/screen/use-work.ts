import { useEffect, useRef, useState } from 'preact/hooks'
import { writeRescueFile } from '../rescue-file.ts'
import { type Line, sendAll, takeList } from '../sender.ts'
import type { Overview, Store } from '../store.ts'
import type { Mishap } from './frame.tsx'

/** An officer's work, and what they can do with all of it. */
export interface Desk {
  overview: Overview | null
  isBusy: boolean
  /** Of the last exchange with the server. */
  mishap: Mishap | null
  refresh(): Promise<void>
  /** Sends; with `wantsList` it then takes the work list. */
  exchange(wantsList?: boolean): void
}

const RETRY_MS = 60_000
const IDLE_MS = 15 * 60_000

/** Sends when the app opens, when a signal returns, and each minute while a weak one keeps work waiting. */
export function useDesk(store: Store, line: Line): Desk {
  const [overview, setOverview] = useState<Overview | null>(null)
  const [running, setRunning] = useState(0)
  const [mishap, setMishap] = useState<Mishap | null>(null)
  const last = useRef(Promise.resolve())
  const refresh = () => store.overview(new Date()).then(setOverview, () => setMishap('full'))
  const run = async (wantsList: boolean): Promise<Mishap | null> => {
    const trouble = await sendAll(store, line, () => void refresh())
    const needsList = wantsList || (await store.readList()) === null
    const mayAsk = trouble === null || trouble === 'odd' || trouble === 'damaged'
    return (needsList && mayAsk ? await takeList(store, line, new Date()) : null) ?? trouble
  }
  const exchange = (wantsList = false) => {
    setRunning((n) => n + 1)
    last.current = last.current.then(async () => {
      setMishap(await run(wantsList).catch(() => 'full' as const))
      await refresh()
      setRunning((n) => n - 1)
    })
  }
  useEffect(() => {
    const send = () => exchange()
    void refresh().then(send)
    addEventListener('online', send)
    return () => removeEventListener('online', send)
  }, [])
  const isWaiting =
    running === 0 && (mishap === 'offline' || mishap === 'odd') && Boolean(overview?.unsent.length)
  useEffect(() => {
    const timer = isWaiting ? setTimeout(() => exchange(), RETRY_MS) : undefined
    return () => clearTimeout(timer)
  }, [isWaiting])
  return { overview, isBusy: running > 0, mishap, refresh, exchange }
}

/** Locks a phone that was left lying, unless that would lose answers which it could not save. */
export function useIdleLock(store: Store, onLock: () => void): void {
  useEffect(() => {
    let touched = Date.now()
    const touch = () => {
      touched = Date.now()
    }
    const look = () => {
      if (Math.abs(Date.now() - touched) > IDLE_MS && store.unsaved.size === 0) onLock()
    }
    const listeners = Object.entries({ pointerdown: touch, input: touch, visibilitychange: look })
    for (const [name, listener] of listeners) document.addEventListener(name, listener)
    const timer = setInterval(look, RETRY_MS)
    return () => {
      for (const [name, listener] of listeners) document.removeEventListener(name, listener)
      clearInterval(timer)
    }
  }, [])
}

export async function downloadRescueFile(store: Store): Promise<void> {
  const link = document.createElement('a')
  link.href = URL.createObjectURL(new Blob(await writeRescueFile(store, new Date()), { type: 'text/plain' }))
  // chat apps pass a .txt on, and refuse endings that they don't know
  link.download = `setara-lapangan-${store.ponsel_id.slice(-6)}.txt`
  link.click()
  setTimeout(() => URL.revokeObjectURL(link.href), RETRY_MS)
}
