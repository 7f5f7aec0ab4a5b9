import { useEffect, useState } from 'preact/hooks'
import type { Tugas } from '../../../../fieldwork/kiriman/protocol.ts'
import { beginCorrection } from '../correction.ts'
import { createDraft, type Draft } from '../draft.ts'
import type { Line } from '../sender.ts'
import type { Note } from '../store.ts'
import { Form } from './form.tsx'
import { Frame } from './frame.tsx'
import { Home } from './home.tsx'
import type { Opened } from './lock.tsx'
import { Counts, Receipts } from './receipts.tsx'
import { useDesk, useIdleLock } from './use-work.ts'

type View = 'home' | 'receipts' | Draft

/** The unlocked app: the work list, a form, or what was sent. */
export function Work({ store, nama, line, onLock }: Opened & { line: Line; onLock: () => void }) {
  const desk = useDesk(store, line)
  const [view, setView] = useState<View>('home')
  const [finished, setFinished] = useState('')
  useIdleLock(store, onLock)
  const goHome = () => void desk.refresh().then(() => setView('home'))
  const markInside = useBackButton(goHome)
  const { overview } = desk
  if (overview === null) return null
  const open = (next: View | null) => {
    if (next === null) return
    markInside()
    setFinished('')
    setView(next)
  }
  const counts = <Counts overview={overview} />
  if (typeof view === 'object') {
    const onFinish = () => {
      setFinished(view.kiriman_id)
      goHome()
      desk.exchange()
    }
    const ends = { onLeave: goHome, onFinish }
    return <Form key={view.kiriman_id} first={view} store={store} counts={counts} {...ends} />
  }
  const isHome = view === 'home'
  const bar = (
    <>
      <strong>{nama}</strong>
      <button type="button" onClick={isHome ? onLock : goHome} disabled={isHome && store.unsaved.size > 0}>
        {isHome ? 'Kunci' : 'Ke daftar'}
      </button>
    </>
  )
  const onCorrect = (note: Note) =>
    beginCorrection(store, line.post, overview, note).then((begun) => {
      if (typeof begun === 'string') return begun
      open(begun)
      return null
    })
  const onTask = (tugas: Tugas) => open(overview.list && createDraft(tugas, overview.list, new Date()))
  return (
    <Frame title={isHome ? 'Daftar kerja' : 'Kiriman'} bar={bar} counts={counts}>
      {isHome ? (
        <Home
          desk={desk}
          overview={overview}
          store={store}
          finished={finished}
          onTask={onTask}
          onOpen={open}
        />
      ) : (
        <Receipts overview={overview} onCorrect={onCorrect} />
      )}
    </Frame>
  )
}

/** The phone's own back button leads to the list, not out of the app. Call the result on leaving the list. */
function useBackButton(goHome: () => void): () => void {
  useEffect(() => {
    addEventListener('popstate', goHome)
    return () => removeEventListener('popstate', goHome)
  }, [])
  return () => {
    if (history.state === null) history.pushState('inside', '')
  }
}
