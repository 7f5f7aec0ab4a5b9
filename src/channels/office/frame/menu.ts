import type { MenuEntry } from './frame.tsx'
import type { MenuLink } from '../../../core/perkara/office/pages.ts'
import { say } from '../../../platform/lib/language.ts'
import type { OfficeIconName } from '../../../platform/web/office/office-icon.tsx'
import { isOfProgram, OF_PROGRAM } from '../../../core/perkara/office/moved.ts'
import { INBOX } from '../../../core/perkara/queue/queue-address.ts'

/**
 * The entries of the menu, each with its pages by their address after /petugas/. A role sees those that it may open; the
 * first of them is where the entry leads.
 */
// biome-ignore format: one entry, one paragraph
const ENTRIES = {
  tugas: ['tugas', 'pertolongan', 'rute', 'giliran', 'kunjungan', 'kematian', 'kabar', 'panggilan', 'perbaiki', 'telaah',
    'lintas', 'pasangan', 'catatan_bantuan', 'usul_tindakan'],
  warga: ['cari', 'individu', 'desa', 'formulir', 'kelompok', 'kartu', 'pendataan', 'penjangkauan', 'impor',
    'impor/register', 'pemadanan', 'desil'],
  bulan: ['bulan', 'penetapan', 'benih', 'musyawarah', 'pengesahan', 'izin', 'penyerahan', 'jawaban', 'perpanjangan'],
  bantuan: ['program', 'peserta', 'daftar', ...OF_PROGRAM],
  pantau: ['bnba', 'cakupan', 'angka', 'kemajuan', 'papan', 'rencana', 'survei', 'jumlah_penduduk', 'bukaan', 'mutu', 'salinan',
    'selisih'],
  kantor: ['kantor', 'petugas', 'pengakuan', 'admin', 'permintaan', 'mitra', 'hari_libur'],
}

const ICONS: Readonly<Record<string, OfficeIconName>> = {
  tugas: 'inbox',
  warga: 'users',
  bulan: 'calendar-days',
  bantuan: 'wallet',
  pantau: 'chart-column',
  kantor: 'building-2',
}

interface Place {
  entry: string
  order: number
}

/** The entry of each page. A page without one stands last among those about citizens. */
export const PLACES = new Map<string, Place>(
  Object.entries(ENTRIES)
    .flatMap(([entry, pages]) => pages.map((page) => [`/petugas/${page}`, entry] as const))
    .map(([href, entry], order) => [href, { entry, order }]),
)

type Count = Pick<MenuLink, 'jumlah'>

/**
 * The menu for a role's pages. An entry with one page has that page's name. All waiting work is counted beside the inbox,
 * or for a role without one beside the home page.
 */
export function arrangeMenu(pages: readonly MenuLink[], count: Count | null): MenuEntry[] {
  const hasPrograms = pages.some(({ href }) => href === '/petugas/program')
  const sorted = pages
    .filter(({ href }) => !hasPrograms || !isOfProgram(href))
    .toSorted((a, b) => placeOf(a).order - placeOf(b).order)
  const menu: MenuEntry[] = [makeHomeEntry()]
  for (const [entry, own] of Map.groupBy(sorted, (page) => placeOf(page).entry)) {
    for (const { href, text } of own.slice(0, 1))
      menu.push({
        href,
        text: own.length > 1 || href === INBOX ? say(`menu.${entry}`) : text,
        icon: iconOf(entry),
        pages: own,
      })
  }
  const withTotal = menu.find(({ href }) => href === INBOX) ?? menu[0]
  return menu.map((one) => (one === withTotal ? { ...one, ...count } : one))
}

/** A village's few pages each have an entry. It shows no count, which would be of one role only. */
export function arrangeFlatMenu(pages: readonly MenuLink[]): MenuEntry[] {
  const entries = pages.map((page) => ({ ...page, icon: iconOf(placeOf(page).entry), pages: [page] }))
  return [makeHomeEntry(), ...entries]
}

function makeHomeEntry(): MenuEntry {
  return { href: '/petugas', text: say('menu.beranda'), icon: 'house', pages: [] }
}

function iconOf(entry: string): OfficeIconName {
  return ICONS[entry] ?? 'file-text'
}

function placeOf({ href }: MenuLink): Place {
  return PLACES.get(href) ?? { entry: 'warga', order: PLACES.size }
}
