import { render } from 'preact'
import { useState } from 'preact/hooks'
import { getDeviceId } from '../keyring.ts'
import type { Line } from '../sender.ts'
import type { Shelf } from '../store.ts'
import { Frame } from './frame.tsx'
import { Lock, type Opened } from './lock.tsx'
import { openShelf } from './open-shelf.ts'
import { post } from './post.ts'
import { Work } from './work.tsx'

const NO_SHELF =
  'Peramban ini tidak dapat menyimpan pekerjaan. Kosongkan ruang di telepon, jangan pakai mode samaran, lalu buka lagi.'
const NO_HTTPS = 'Aplikasi ini perlu alamat https. Beri tahu pengelola Setara di kantor Anda.'

document.body.replaceChildren()
// the second half of a double tap would confirm the next screen unseen
addEventListener('click', (event) => event.detail > 1 && event.stopPropagation(), true)
if (isSecureContext) start().catch(() => stop(NO_SHELF))
else stop(NO_HTTPS)

async function start(): Promise<void> {
  // without a signal the check for a new version fails, and the installed one stays
  navigator.serviceWorker?.register('sw.js').catch(() => undefined)
  const shelf = await openShelf()
  const line = { post, perangkat_id: await getDeviceId(shelf) }
  render(<App shelf={shelf} line={line} />, document.body)
  // two open windows would write over each other's drafts, so the newer one takes over
  navigator.locks
    ?.request('lapangan', { steal: true }, () => new Promise(() => {}))
    .catch(() => stop('Aplikasi ini sekarang terbuka di jendela lain.'))
}

function App({ shelf, line }: { shelf: Shelf; line: Line }) {
  const [opened, setOpened] = useState<Opened | null>(null)
  if (opened === null) return <Lock shelf={shelf} line={line} onOpen={setOpened} />
  return <Work {...opened} line={line} onLock={() => setOpened(null)} />
}

function stop(why: string): void {
  render(
    <Frame title="Setara Lapangan">
      <p class="note warn">{why}</p>
      <button type="button" onClick={() => location.reload()}>
        Buka lagi di sini
      </button>
      <a class="button" href="/petugas/rute">
        Catat di halaman biasa
      </a>
    </Frame>,
    document.body,
  )
}
