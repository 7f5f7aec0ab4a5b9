import { sql } from 'kysely'
import { Type } from 'typebox'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import type { About, Cell } from '../../core/perkara/look.ts'
import type { Act } from '../../platform/audit/act.ts'
import { say } from '../../platform/lib/language.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { ANSWERERS, audit } from './acts.ts'
import { describeDue, hasHint, hrefOf, recordReading, titleOf } from './look-pertolongan.ts'
import { listPertolongan, type Pertolongan } from './pertolongan-store.ts'

/** The others follow once these are read. */
const SENDERS_A_PAGE = 100
const MARK_CHARACTERS = 37
const UNREAD = sql`selesai is null and bacaan order by tenggat, pertolongan_id`

/** Ends the requests that the page has shown, by their marks in `daftar_bacaan`. One that has got a message since stays. */
export const recordBacaan = defineOfficeAct('pertolongan', 'recordBacaan', {
  correction: { final: 'tugas' },
  oleh: ANSWERERS,
  isFromRow: true,
  about: lookReading,
  fields: { daftar_bacaan: Type.String({ minLength: 1, maxLength: SENDERS_A_PAGE * MARK_CHARACTERS }) },
  async run(act, { daftar_bacaan }) {
    const marks = new Set(daftar_bacaan.split(','))
    const unread = await listPertolongan(act, sql`${UNREAD} for update`)
    const read = unread.filter((one) => marks.has(markOf(one))).map((one) => one.pertolongan_id)
    if (read.length === 0) return
    await sql`update pertolongan set hasil = 'bukan_bahaya', petugas_id = ${act.actor.petugas_id}, selesai = ${act.now}
      where pertolongan_id = any (${read}::uuid[])`.execute(act.tx)
    await audit(act, 'pertolongan.answer', { pertolongan: read, hasil: 'bukan_bahaya' })
  },
})

/** Every message whole and without its number; what hints at a danger first. Reading them is recorded. */
async function lookReading(act: Act): Promise<About> {
  const unread = await listPertolongan(act, UNREAD)
  const { hinted = [], plain = [] } = Object.groupBy(unread, (one) => (hasHint(one) ? 'hinted' : 'plain'))
  const shown = [...hinted, ...plain].slice(0, SENDERS_A_PAGE)
  if (shown.length > 0) await recordReading(act, shown)
  const messages = {
    title: say('pertolongan.bacaan.jumlah', { jumlah: unread.length }),
    columns: [say('pertolongan.isi'), say('kolom.tenggat'), say('pertolongan.bacaan.perlu')],
    rows: shown.map((one) => describeRow(one, act.now)),
    isWordy: true,
  } as const
  return {
    title: say(unread.length === 0 ? 'pertolongan.bacaan.kosong' : 'tugas.bacaan'),
    sections: [
      messages,
      ...(unread.length > shown.length ? [{ title: say('pertolongan.lagi'), rows: [] }] : []),
    ],
    beside: [],
    links: [],
    presets: [],
    values: {},
    chosen: { daftar_bacaan: shown.map(markOf).join() || '-' },
  }
}

function describeRow(request: Pertolongan, now: Date): Cell[] {
  const text = request.content.pesan.map(({ kata }) => kata).join(' / ')
  return [
    hasHint(request) ? { text, tag: say('pertolongan.bacaan.teliti'), tone: 'warn' } : { text },
    describeDue(request, now),
    {
      text: say('pertolongan.bacaan.buka'),
      hiddenText: titleOf(request),
      href: hrefOf('replyPertolongan', request.pertolongan_id),
    },
  ]
}

/** Names a request together with the words that it has now. */
export function markOf({ pertolongan_id, content }: Pertolongan): string {
  return uuidFrom(pertolongan_id, JSON.stringify(content.pesan.map(({ kata }) => kata)))
}
