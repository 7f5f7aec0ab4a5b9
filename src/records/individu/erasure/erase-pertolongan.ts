import { sql } from 'kysely'
import { dangersOf, type Filing } from '../../../intake/pertolongan/pertolongan.ts'
import {
  listPertolongan,
  type Pertolongan,
  saveContent,
} from '../../../intake/pertolongan/pertolongan-store.ts'
import type { Act } from '../../../platform/audit/act.ts'
import type { Traces } from './find-traces.ts'
import { blankMarks, hasOwnNumber, isOwnName } from './marks.ts'

/**
 * Deletes the person's own requests for help, and takes their name out of other people's that have ended. A request
 * that waits or tells of danger stays whole until it expires, unless it is surely theirs: it may be a report about
 * them, even from their telephone. A danger that waits always stays.
 */
export async function erasePertolongan(act: Act, traces: Traces): Promise<void> {
  for (const request of await listPertolongan(act, sql`true`)) {
    const { pertolongan_id, content, selesai } = request
    const isDanger = dangersOf(content).length > 0
    const sender = selesai === null && isDanger ? 'other' : judgeSender(request, traces)
    const staysWhole = (selesai === null || isDanger) && sender !== 'surely'
    if (!staysWhole && sender !== 'other') {
      await sql`delete from pertolongan where pertolongan_id = ${pertolongan_id}`.execute(act.tx)
      continue
    }
    const replies = content.replies?.filter(({ filing }) => !filing || !isOwnFiling(filing, traces))
    const rest = JSON.stringify({ ...content, replies })
    const text = staysWhole ? rest : blankMarks(rest, traces.marks, isNear(request, traces))
    if (text !== JSON.stringify(content)) await saveContent(act, pertolongan_id, JSON.parse(text))
  }
}

/** A form that an officer filled in for the person is theirs, also in a thread that others share. */
function isOwnFiling({ input, perkara_id, kode_desa }: Filing, { marks, cases, villages }: Traces): boolean {
  if (!isOwnName(Reflect.get(input, 'nama_lengkap'), marks)) return false
  return cases.includes(perkara_id) || (!marks.hasNamesake && villages.includes(kode_desa))
}

/** Whether the person sent it. Its words don't count. A family shares telephones and forms. */
function judgeSender(request: Pertolongan, traces: Traces): 'surely' | 'probably' | 'other' {
  const { marks, cases, relatives } = traces
  const { pesan, replies = [] } = request.content
  // a note that came with her case has no name beside it, and can't be rewritten
  if (pesan.some(({ rekaman, perkara_id = '' }) => rekaman && cases.includes(perkara_id))) return 'surely'
  const filings = replies.flatMap(({ filing }) => filing ?? [])
  const names = [
    ...pesan.flatMap(({ nama, tentang }) => [nama, tentang]),
    ...filings.map(({ input }): unknown => Reflect.get(input, 'nama_lengkap')),
  ].filter(Boolean)
  if (!names.every((nama) => isOwnName(nama, marks))) return 'other'
  const isTied =
    pesan.some(({ telepon }) => hasOwnNumber(telepon, marks)) ||
    [...pesan, ...filings].some(({ perkara_id = '' }) => cases.includes(perkara_id))
  if (isTied) return names.length > 0 || relatives.length === 0 ? 'surely' : 'probably'
  return names.length > 0 && !marks.hasNamesake && isNear(request, traces) ? 'surely' : 'other'
}

function isNear({ content: { pesan, replies = [] } }: Pertolongan, { villages }: Traces): boolean {
  const places = [...pesan.map((one) => one.kode_wilayah), ...replies.map((one) => one.filing?.kode_desa)]
  return places.some((kode = '') => villages.includes(kode))
}
