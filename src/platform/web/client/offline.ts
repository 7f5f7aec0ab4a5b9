import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { VERSI } from '../../lib/installation/version.ts'
import { minify } from '../bundler.ts'
import { STYLE } from '../css/stylesheet.ts'

/**
 * What the browser may cache and run: the small module of every page (offline.js and read-aloud.js), the service
 * worker, the manifest and the icon.
 */
export interface OfflineFiles {
  /** The module. Its URL contains a hash of the content. */
  path: string
  module: string
  /** The module of the page that asks for a village: suggests villages while the reader types. */
  cariPath: string
  cari: string
  /** The module of the proof-of-work page (proof-of-work.js). */
  kerjaPath: string
  kerja: string
  worker: string
  icon: string
}

/** Kept in Indonesian, and in each language that the reader has used. */
const TRANSLATED = [
  '/',
  '/kunjungi',
  '/sms-kertas',
  '/luring',
  '/luring/tersimpan',
  '/luring/penuh',
  '/luring/ditolak',
]
const KEPT_PAGES = [
  ...TRANSLATED,
  '/surat',
  ...['', '/cara-kerja', '/hak', '/istilah', '/mudah/cara-kerja', '/mudah/hak', '/mudah/istilah'].map(
    (path) => `/bantuan${path}`,
  ),
]

/** The quick exit, and where it leads: the national weather service, which anybody may have a reason to read. */
export const EXIT = { path: '/keluar', to: 'https://www.bmkg.go.id/' } as const

const ICON =
  '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 512 512"><path fill="#b3141b" d="M0 0h512v512H0z"/>' +
  '<path fill="#fff" d="M116 196h280v44H116zm0 76h280v44H116z"/></svg>'

/** The module of the page that checks a letter. */
export const SURAT_SCRIPT = readModule('surat', 'surat.js')
export const OFFLINE: OfflineFiles = readOfflineFiles()
/** The module of the officers' pages. */
export const OFFICE_SCRIPT = readModule('kantor', 'office.js')
/** The module of pages where a passkey is created or used. */
export const PASSKEY_SCRIPT = readModule('kunci', 'passkey.js')

function readOfflineFiles(): OfflineFiles {
  const { path, module } = readModule('ponsel', 'offline.js', 'read-aloud.js', 'exit.js', 'header-menu.js')
  const { path: cariPath, module: cari } = readModule('cari', 'village-search.js')
  const { path: kerjaPath, module: kerja } = readModule('kerja', 'proof-of-work.js')
  const keep = JSON.stringify([...KEPT_PAGES, STYLE.path, path, SURAT_SCRIPT.path])
  const body = `self.TRANSLATED = ${JSON.stringify(TRANSLATED)}\n${minify(read('sw.js'), { loader: 'js' })}`
  const worker = `self.KEEP = ${keep}\nself.VERSI = '${fingerprint(VERSI + keep + body)}'\nself.EXIT = ${JSON.stringify(EXIT)}\n${body}`
  return { path, module, cariPath, cari, kerjaPath, kerja, worker, icon: ICON }
}

/** Files of this folder joined to one module. Its URL contains a hash of the content. */
function readModule(name: string, ...files: readonly string[]): { path: string; module: string } {
  const source = files.map(read).join('')
  const module = minify(source, { loader: 'js', format: 'esm' })
  return { path: `/${name}-${fingerprint(module)}.js`, module }
}

function read(name: string): string {
  return readFileSync(new URL(name, import.meta.url), 'utf8')
}

function fingerprint(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 16)
}
