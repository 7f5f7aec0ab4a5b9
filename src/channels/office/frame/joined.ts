import { say } from '../../../platform/lib/language.ts'
import type { MenuLink } from './frame.tsx'

/**
 * Pages made of several parts, each part by its address after /petugas/. A role sees the parts that it has, at the
 * address of the first of them. For a role with only one, that part is a page by itself.
 */
// biome-ignore format: one page, one line
const JOINED: Readonly<Record<string, readonly string[]>> = {
  bulan: ['bulan', 'penetapan', 'benih', 'pengesahan', 'izin', 'penyerahan', 'jawaban', 'musyawarah', 'perpanjangan', 'selisih'],
  orang: ['individu', 'cari', 'kematian', 'kelompok'],
  kunjungan: ['giliran', 'kunjungan', 'pendataan', 'penjangkauan'],
  ganda: ['telaah', 'lintas'],
  dasar: ['desil', 'jumlah_penduduk'],
  program: ['program', 'daerah', 'kuota', 'peserta', 'daftar'],
  penerima: ['penerima', 'pembayaran'],
  pengawasan: ['bukaan', 'salinan', 'mutu'],
  kantor: ['kantor', 'petugas', 'pengakuan', 'admin', 'permintaan', 'mitra', 'hari_libur'],
}

/** Parts that are nearly always empty. Then only their own address shows them. */
export const RARE: readonly string[] = ['selisih']

/** A joined page as one role has it. */
export interface Joined extends Pick<MenuLink, 'href' | 'text'> {
  /** Their names. */
  parts: readonly string[]
}

/** The joined page that shows this address to a role with these pages, if there is one. */
export function findJoined(href: string, pages: readonly Pick<MenuLink, 'href'>[]): Joined | undefined {
  const asked = href.slice(hrefOfPart('').length)
  for (const [name, all] of Object.entries(JOINED)) {
    if (!all.includes(asked)) continue
    const parts = all.filter((part) => pages.some((page) => page.href === hrefOfPart(part)))
    const [first = ''] = parts
    if (parts.length > 1 && parts.some((part) => hrefOfPart(part) === href))
      return { href: hrefOfPart(first), text: sayJoined(name, parts), parts }
  }
  return undefined
}

/** A page that is joined only with a rare part keeps its own name. */
function sayJoined(name: string, parts: readonly string[]): string {
  const usual = parts.filter((part) => !RARE.includes(part))
  return usual.length === 1 ? say(`noun.${usual[0]}`) : say(`gabungan.${name}`)
}

/** A role's pages as the menu has them: the parts of a joined page are one, with the sum of their counts. */
export function joinPages(pages: readonly MenuLink[]): MenuLink[] {
  const joined = new Map<string, MenuLink>()
  for (const page of pages) {
    const whole = findJoined(page.href, pages)
    if (!whole) {
      joined.set(page.href, page)
      continue
    }
    const { href, text, parts } = whole
    const jumlah = (joined.get(href)?.jumlah ?? 0) + (page.jumlah ?? 0)
    joined.set(href, { href, text, jumlah, parts: parts.map(hrefOfPart) })
  }
  return [...joined.values()]
}

export function hrefOfPart(part: string): string {
  return `/petugas/${part}`
}

/** Where a part stands on its joined page. `bagian` says which part the rest of the query is for. */
export function hrefWithin(joined: Joined, part: string, query: Readonly<Record<string, string>>): string {
  return `${joined.href}?${new URLSearchParams({ ...query, bagian: part })}#${part}`
}
