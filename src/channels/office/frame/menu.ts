import { say } from '../../../platform/lib/language.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import type { MenuEntry, MenuLink } from './frame.tsx'

/**
 * An officer's tasks, each with its pages by their address after /petugas/. A joined page is named by each part that
 * can be its first. A role sees those that it may open; the first of them is where the entry of the menu leads.
 */
// biome-ignore format: one task, one paragraph
const TASKS = {
  tugas: ['tugas'],
  usulan: ['desa', 'musyawarah', 'formulir'],
  warga: ['individu', 'cari', 'kabar', 'kartu', 'rute', 'giliran', 'pendataan', 'panggilan'],
  data: ['perbaiki', 'telaah', 'lintas', 'pemadanan', 'impor', 'impor/register', 'desil'],
  bantuan: ['program', 'daerah', 'peserta', 'penerima', 'catatan_bantuan'],
  bnba: ['bnba'],
  bulan: ['bulan', 'penetapan', 'pengesahan'],
  pantau: ['kemajuan', 'papan', 'rencana', 'survei', 'penjangkauan', 'bukaan', 'mutu'],
  kantor: ['kantor', 'petugas', 'pengakuan', 'admin'],
} as const
type Task = keyof typeof TASKS

/** With the home page, eight. */
const MOST_TASKS = 7

/** The task of each page. A page without one stands last among the services for citizens. */
export const PLACES = new Map<string, { task: Task; order: number }>(
  Object.entries(TASKS)
    .flatMap(([task, pages]) => pages.map((page) => [`/petugas/${page}`, task as Task] as const))
    .map(([href, task], order) => [href, { task, order }]),
)

/** The menu for a role's pages: home, then each page by itself if there is room, or else one entry for each task. */
export function arrangeMenu(pages: readonly MenuLink[]): MenuEntry[] {
  const home = { href: '/petugas', text: say('menunggu_anda'), pages: [] }
  const sorted = pages.toSorted((a, b) => placeOf(a).order - placeOf(b).order)
  if (sorted.length <= MOST_TASKS) return [home, ...sorted.map((page) => ({ ...page, pages: [page] }))]
  const tasks = new Set(sorted.map((page) => placeOf(page).task))
  const groups = Map.groupBy(sorted, (page): Task => {
    const { task } = placeOf(page)
    // lists have an entry of their own where there is room
    return task === 'bnba' && tasks.size > MOST_TASKS ? 'bantuan' : task
  })
  return [home, ...[...groups].flatMap(([task, own]) => entryOf(task, own))]
}

function placeOf({ href }: MenuLink): { task: Task; order: number } {
  return PLACES.get(href) ?? { task: 'warga', order: PLACES.size }
}

function entryOf(task: Task, pages: readonly MenuLink[]): MenuEntry[] {
  const [first] = pages
  if (!first) return []
  const jumlah = sumBy(pages, (page) => page.jumlah ?? 0)
  return [
    pages.length > 1 ? { href: first.href, text: say(`menu.${task}`), jumlah, pages } : { ...first, pages },
  ]
}
