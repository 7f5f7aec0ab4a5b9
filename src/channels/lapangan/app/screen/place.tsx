import { useEffect, useRef, useState } from 'preact/hooks'
import { GOOD_M, isPoor, pickPosition, type Position } from '../../../../platform/lib/fields/position.ts'
import { isTitik, tellTitik } from '../../../../fieldwork/kiriman/instrumen/check-answers.ts'
import type { Nilai } from '../../../../fieldwork/kiriman/instrumen/instrumen.ts'

interface PlaceProps {
  nilai: Nilai | undefined
  onAnswer: (nilai: Nilai | undefined) => void
}

const GPS_MS = 60_000

/** While `isOn`, reports each new position. A failure that may pass does not end the search; `isFinal` says that it has ended. */
export function useWatch(
  isOn: boolean,
  onPosition: (position: Position) => void,
  onFailure: (isFinal: boolean) => void,
): void {
  const latest = useRef({ onPosition, onFailure })
  latest.current = { onPosition, onFailure }
  useEffect(() => {
    if (!isOn) return undefined
    const watch = navigator.geolocation.watchPosition(
      ({ coords }) =>
        latest.current.onPosition({
          lintang: Number(coords.latitude.toFixed(6)),
          bujur: Number(coords.longitude.toFixed(6)),
          akurasi_m: Math.round(coords.accuracy),
        }),
      (error) => latest.current.onFailure(error.code === error.PERMISSION_DENIED),
      // an age of 0, because the phone's last position is the last house
      { enableHighAccuracy: true, maximumAge: 0, timeout: GPS_MS },
    )
    return () => navigator.geolocation.clearWatch(watch)
  }, [isOn])
}

/** The house's position. The best one so far is saved, and the search goes on until one is good or the screen is left. */
export function Place({ nilai, onAnswer }: PlaceProps) {
  const [isSeeking, setSeeking] = useState(false)
  const [hasFailed, setFailed] = useState(false)
  const kept = isTitik(nilai) ? nilai : undefined
  const keep = (found: Position): void => {
    if (pickPosition(kept ? [found, kept] : [found]) === found) onAnswer(found)
    setFailed(false)
    setSeeking(isPoor(found))
  }
  useWatch(isSeeking, keep, (isFinal) => {
    setFailed(true)
    if (isFinal) setSeeking(false)
  })
  const remove = (): void => {
    setSeeking(false)
    onAnswer(undefined)
  }
  return (
    <>
      <div aria-live="polite">
        {kept && <p class={`note ${isPoor(kept) ? 'warn' : 'good'}`}>{tellTitik(kept)}</p>}
        {kept && isPoor(kept) && (
          <p>{`Letak ini kurang teliti. Berdirilah di luar rumah sampai ±${GOOD_M} m atau kurang. Bila tidak bisa, lanjutkan saja.`}</p>
        )}
        {hasFailed && !kept && (
          <p class="note warn">Letak tidak didapat. Coba di luar rumah, atau lanjutkan tanpa letak.</p>
        )}
      </div>
      <button type="button" onClick={() => setSeeking(!isSeeking)}>
        {isSeeking ? 'Masih mencari letak… Berhenti' : 'Ambil letak di sini'}
      </button>
      {nilai !== undefined && (
        <button type="button" class="plain" onClick={remove}>
          Hapus letak
        </button>
      )}
    </>
  )
}
