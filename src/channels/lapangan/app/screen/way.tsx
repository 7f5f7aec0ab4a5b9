import { useState } from 'preact/hooks'
import type { Position } from '../../../../platform/lib/fields/position.ts'
import { useWatch } from './place.tsx'

/** Where the officer stands. It is neither stored nor sent. */
export interface Here {
  isOn: boolean
  position: Position | null
  hasFailed: boolean
  toggle: () => void
}

/** The officer's choice outlives a screen, so that it takes one tap a day. */
let isWanted = false

export function useHere(): Here {
  const [isOn, setOn] = useState(isWanted)
  const [found, setFound] = useState<Position | 'failed' | null>(null)
  useWatch(isOn, setFound, () => setFound('failed'))
  const toggle = (): void => {
    isWanted = !isOn
    setOn(isWanted)
    setFound(null)
  }
  return { isOn, position: found === 'failed' ? null : found, hasFailed: found === 'failed', toggle }
}

export function WaySwitch({ here: { isOn, position, hasFailed, toggle } }: { here: Here }) {
  const waiting = hasFailed
    ? 'Letak Anda tidak didapat. Izinkan lokasi, dan coba di luar.'
    : 'Mencari letak Anda…'
  return (
    <>
      <button type="button" aria-pressed={isOn} onClick={toggle}>
        Arah dan jarak
      </button>
      {isOn && (
        <p class="dim">
          {position ? 'Menurut garis lurus dari tempat Anda. Yang terdekat di atas.' : waiting}
        </p>
      )}
    </>
  )
}
