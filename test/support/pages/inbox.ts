import { linksOf } from './menu.ts'
import { mainOf } from './visitor.ts'

/** A queue is a table. In the inbox a task begins with an icon, and a family's further matters have none. */
const ROW = /<tr>|<li>(?=<a [^>]*><span class="badge)/

/** The rows of the inbox at this address, from all its pages, as HTML. */
export async function readTaskRows(
  open: (url: string) => Promise<string>,
  url = '/petugas/tugas',
): Promise<string[]> {
  const html = mainOf(await open(url))
  const [, body = ''] =
    /class="card queue matters">(.*?)<\/ul>/s.exec(html) ?? /<tbody>(.*?)<\/tbody>/s.exec(html) ?? []
  const next = linksOf(html).find(({ text }) => text === 'Halaman berikutnya')
  return [...body.split(ROW).slice(1), ...(next ? await readTaskRows(open, next.href) : [])]
}

/** The number beside the menu's entry. */
export function readMenuCount(html: string): number {
  return Number(/<nav class="menu".*?<span class="count">(\d+)/s.exec(html)?.[1] ?? 0)
}
