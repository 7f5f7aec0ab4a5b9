import { readFileSync } from 'node:fs'
import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { renderPdf } from '../../platform/lib/formats/render-pdf.ts'
import { MOST_PEOPLE } from './add-people.ts'

const TEMPLATE = readFileSync(new URL('sheet.typ', import.meta.url), 'utf8')

/** An empty list to fill in by pen where there is no signal: as many rows as the page that takes them. Problem kejadian.tutup. */
export async function printSheet(
  { tx, asal }: Pick<Act, 'tx' | 'asal'>,
  kejadian_id: string,
): Promise<Buffer> {
  const { rows } = await sql<{ nama: string }>`
    select nama from kejadian where perkara_id = ${kejadian_id} and terbuka`.execute(tx)
  const [event] = rows
  if (!event) throw new Problem('kejadian.tutup')
  const isi = { ...event, baris: MOST_PEOPLE, alamat: `${asal?.origin ?? ''}/petugas/pendataan` }
  return renderPdf(TEMPLATE, { isi: JSON.stringify(isi) })
}
