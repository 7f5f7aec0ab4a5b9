import type { ComponentChildren } from 'preact'
import { useLayoutEffect, useRef } from 'preact/hooks'
import type { Trouble } from '../sender.ts'

interface FrameProps {
  title: string
  /** Stands above the title. */
  caption?: string
  /** The header's first row, and what follows it. */
  bar?: ComponentChildren
  counts?: ComponentChildren
  children: ComponentChildren
}

/** A screen. A new one starts at its top, where a screen reader starts too. */
export function Frame({ title, caption, bar, counts, children }: FrameProps) {
  const heading = useRef<HTMLHeadingElement>(null)
  useLayoutEffect(() => {
    heading.current?.focus({ preventScroll: true })
    scrollTo(0, 0)
  }, [title])
  return (
    <>
      <header>
        <div>{bar ?? <strong>Setara Lapangan</strong>}</div>
        {counts}
      </header>
      <main>
        {caption !== undefined && <p class="dim caption">{caption}</p>}
        <h1 ref={heading} tabIndex={-1}>
          {title}
        </h1>
        {children}
      </main>
    </>
  )
}

export type Mishap = Trouble | 'full'

const TOLD: Readonly<Record<Mishap, readonly [text: string, href?: string, link?: string]>> = {
  offline: ['Tidak ada sambungan ke kantor. Coba lagi di tempat yang ada sinyal.'],
  signed_out: ['Masuk dahulu, lalu buka lagi aplikasi ini.', '/petugas/masuk', 'Masuk'],
  other_officer: [
    'Yang sedang masuk adalah petugas lain. Keluar, lalu masuk dengan akun Anda.',
    '/petugas/akun',
    'Buka akun',
  ],
  no_role: [
    'Peran Anda sekarang tidak boleh bekerja di lapangan. Ganti peran, atau titipkan berkas penyelamat kepada rekan.',
    '/petugas',
    'Buka beranda',
  ],
  odd: ['Ada yang tidak dijawab kantor dengan semestinya. Coba lagi nanti, atau lewat jaringan lain.'],
  damaged: ['Ada kiriman yang rusak di telepon ini dan tidak dapat dikirim. Isi lagi formulirnya.'],
  full: ['Telepon tidak dapat menyimpan. Kosongkan ruang, tetapi jangan hapus data peramban.'],
}

export function MishapNote({ mishap }: { mishap: Mishap }) {
  const [text, href, link] = TOLD[mishap]
  return (
    <div class="note warn" role="alert">
      <p>{text}</p>
      {href !== undefined && (
        <a class="button" href={href}>
          {link}
        </a>
      )}
    </div>
  )
}
