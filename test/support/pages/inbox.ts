import { linksOf } from './menu.ts'
import { mainOf } from './visitor.ts'

/** The rows of the inbox at this address, from all its pages, as HTML. */
export async function readTaskRows(
  open: (url: string) => Promise<string>,
  url = '/petugas/tugas',
): Promise<string[]> {
  const html = mainOf(await open(url))
  const [, body = ''] = /class="inbox".*?<table class="stack">.*?<tbody>(.*?)<\/tbody>/s.exec(html) ?? []
  const next = linksOf(html).find(({ text }) => text === 'Halaman berikutnya')
  return [...body.split('<tr>').slice(1), ...(next ? await readTaskRows(open, next.href) : [])]
}

/** The number beside the menu's entry. */
export function readMenuCount(html: string): number {
  return Number(/<nav class="menu".*?<span class="count">(\d+)/s.exec(html)?.[1] ?? 0)
}
