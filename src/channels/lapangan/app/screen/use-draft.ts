import { useEffect, useRef, useState } from 'preact/hooks'
import type { Draft } from '../draft.ts'
import type { Store } from '../store.ts'
import { type Bytes, hashOf } from '../vault.ts'

export type SaveState = 'new' | 'saving' | 'saved' | 'failed'

/** The open form. Each change is saved at once. */
export interface Editor {
  draft: Draft
  state: SaveState
  store: Store
  /** Returns the changed draft. */
  change(how: (draft: Draft) => Partial<Draft>): Draft
  /** Rejects when the photo could not be stored; the form then does not name it. */
  addFoto(label: string, bytes: Bytes): Promise<void>
}

export function useDraft(store: Store, first: Draft): Editor {
  const isSaved = first.open_ms > 0 || Object.keys(first.jawaban).length > 0
  const [draft, setDraft] = useState(first)
  const [state, setState] = useState<SaveState>(
    store.unsaved.has(first.kiriman_id) ? 'failed' : isSaved ? 'saved' : 'new',
  )
  const live = useRef({ draft: first, since: performance.now(), isOpen: true }).current
  useEffect(
    () => () => {
      live.isOpen = false
    },
    [],
  )
  const save = (changed: Partial<Draft>, pictures?: Bytes[]): Promise<void> => {
    // a position that comes after the form was left belongs to no house
    if (!live.isOpen) return Promise.resolve()
    const now = performance.now()
    const next = { ...live.draft, ...changed, open_ms: live.draft.open_ms + now - live.since }
    Object.assign(live, { draft: next, since: now })
    setDraft(next)
    setState('saving')
    const saved = store.saveDraft(next, pictures)
    const tell = (end: SaveState) => () => live.draft === next && setState(end)
    saved.then(tell('saved'), tell('failed'))
    return saved
  }
  const change: Editor['change'] = (how) => {
    void save(how(live.draft))
    return live.draft
  }
  const addFoto: Editor['addFoto'] = async (label, bytes) => {
    const sidik = await hashOf(bytes)
    const before = live.draft.foto
    await save({ foto: { ...before, [label]: sidik } }, [bytes]).catch((error: unknown) => {
      change(() => ({ foto: before }))
      throw error
    })
  }
  return { draft, state, store, change, addFoto }
}
