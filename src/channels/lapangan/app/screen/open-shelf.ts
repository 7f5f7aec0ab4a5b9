import { openDB } from 'idb'
import type { Shelf } from '../store.ts'

const STORE = 'isi'

/** The phone's IndexedDB. A write resolves only when its transaction is on the disk. */
export async function openShelf(): Promise<Shelf> {
  const db = await openDB('lapangan', 1, { upgrade: (made) => void made.createObjectStore(STORE) })
  return {
    read: (name) => db.get(STORE, name),
    async names(prefix) {
      return (await db.getAllKeys(STORE, IDBKeyRange.bound(prefix, `${prefix}\uffff`))) as string[]
    },
    async write(changes) {
      const tx = db.transaction(STORE, 'readwrite', { durability: 'strict' })
      const asked = changes.map(([name, bytes]) =>
        bytes ? tx.store.put(bytes, name) : tx.store.delete(name),
      )
      await Promise.all([...asked, tx.done])
    },
  }
}
