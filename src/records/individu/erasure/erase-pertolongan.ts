import { sql } from 'kysely'
import { listPertolongan } from '../../../intake/pertolongan/pertolongan-store.ts'
import type { Act } from '../../../platform/audit/act.ts'
import type { Traces } from './find-traces.ts'
import { blankMarks } from './marks.ts'

/** Deletes the requests for help that came with or became one of the person's cases, or have their number, or their name and village. */
export async function erasePertolongan(act: Act, { marks, cases, villages }: Traces): Promise<void> {
  const theirs = (await listPertolongan(act, sql`true`)).filter(({ content }) => {
    const filings = (content.replies ?? []).flatMap(({ filing }) => filing ?? [])
    if ([...content.pesan, ...filings].some(({ perkara_id = '' }) => cases.includes(perkara_id))) return true
    const places = [
      ...content.pesan.map((one) => one.kode_wilayah ?? ''),
      ...filings.map((one) => one.kode_desa),
    ]
    const isNear = places.some((kode) => villages.includes(kode))
    const text = JSON.stringify(content)
    return blankMarks(text, marks, isNear) !== text
  })
  const ids = theirs.map((one) => one.pertolongan_id)
  if (ids.length > 0)
    await sql`delete from pertolongan where pertolongan_id = any (${ids}::uuid[])`.execute(act.tx)
}
