import { useEffect, useState } from 'preact/hooks'
import type { Store } from '../store.ts'
import { downloadRescueFile } from './use-work.ts'

interface Promises {
  /** The browser has promised not to evict the storage. */
  isKept: boolean
  /** The service worker has all files. */
  isInstalled: boolean
}

export function useSafety(): Promises {
  const [isKept, setKept] = useState(true)
  const [isInstalled, setInstalled] = useState(false)
  useEffect(() => {
    void Promise.resolve(navigator.storage?.persist?.() ?? false).then(setKept, () => setKept(false))
    void navigator.serviceWorker?.ready.then(() => setInstalled(true))
  }, [])
  return { isKept, isInstalled }
}

/** Above the list, because what stands below 200 families is not seen. */
export function SafetyNote({ isKept }: Promises) {
  return isKept ? null : (
    <button type="button" class="plain" onClick={() => document.getElementById('telepon')?.scrollIntoView()}>
      Pekerjaan bisa terhapus: amankan
    </button>
  )
}

/** What could still lose the work, and the way out. */
export function Safety({
  isKept,
  isInstalled,
  store,
  hasWork,
}: Promises & { store: Store; hasWork: boolean }) {
  return (
    <section id="telepon">
      <h2>Telepon ini</h2>
      <p>{isInstalled ? 'Aplikasi siap dibuka tanpa sinyal.' : 'Aplikasi belum siap dibuka tanpa sinyal.'}</p>
      {!isKept && (
        <p class="note warn">
          Peramban boleh menghapus pekerjaan bila telepon penuh. Pilih “Tambahkan ke layar utama” di menu
          peramban, kirim sesering mungkin, dan unduh berkas penyelamat.
        </p>
      )}
      <button type="button" disabled={!hasWork} onClick={() => void downloadRescueFile(store)}>
        Unduh berkas penyelamat
      </button>
      <p class="dim">Berisi yang belum diterima kantor, tersandi. Rekan Anda dapat mengunggahnya.</p>
      <div class="pair">
        <a class="button" href="/petugas">
          Beranda
        </a>
        <a class="button" href="/petugas/panduan/lapangan">
          Panduan
        </a>
      </div>
    </section>
  )
}
