import { sql } from 'kysely'
import { lastOf } from '../../core/periode/wib.ts'
import type { Cell, FindChoices, Look, Section } from '../../core/perkara/look.ts'
import { ownKabkota } from '../../core/perkara/approval/usul-store.ts'
import type { Act } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { fold } from '../../platform/lib/text/everyday.ts'
import { bahasaShown, say } from '../../platform/lib/language.ts'
import { formatPukul } from '../../platform/lib/words/format.ts'
import {
  dangersOf,
  findNewest,
  findSender,
  findUndelivered,
  endsInWriting,
  type Content,
  type Pesan,
  READING_PAGE,
  type Reply,
} from './pertolongan.ts'
import { listPertolongan, type Pertolongan } from './pertolongan-store.ts'
import { DANGERS } from '../../core/bahaya/danger.ts'
import { hintsAtViolenceOrDespair } from '../../core/bahaya/hints.ts'
import { nameNote } from './rekaman/look-rekaman.ts'

/** Of those without danger. Beyond them, the search finds a request. */
const MOST_ROWS = 1_000
const ONE_SCREEN = 15
const EXCERPT = 200

/** The inbox: every danger, the gravest first; what hints at one; the rest by due time. Reading it is recorded. */
export async function lookPertolongan(act: Act, find: string): Promise<Look> {
  const open = await listPertolongan(act, sql`selesai is null order by tenggat, pertolongan_id`)
  const found = open.filter(({ content }) =>
    content.pesan.some(({ kata }) => fold(kata).includes(fold(find))),
  )
  const next = { href: '/petugas/pertolongan/recordSenyap', text: say('recordSenyap') }
  const silences =
    act.actor.peran === 'pengawas' ? [] : [{ title: say('pertolongan.larangan'), rows: [], next }]
  if (open.length === 0) return { sections: [{ title: say('pertolongan.kosong'), rows: [] }, ...silences] }
  const urgent = found.filter((one) => one.mendesak).toSorted((a, b) => rankOf(a) - rankOf(b))
  const { hinted = [], plain = [] } = Object.groupBy(
    // the search also finds a message of the batch
    found.filter((one) => !one.mendesak && (!one.bacaan || find !== '')),
    (one) => (hasHint(one) ? 'hinted' : 'plain'),
  )
  const others = [...hinted, ...plain]
  const shown = others.slice(0, MOST_ROWS)
  await recordReading(act, [...urgent, ...shown])
  const columns = [
    say('pertolongan.tentang'),
    say('pertolongan.isi'),
    say('kolom.tenggat'),
    say('pertolongan.lewat'),
  ]
  const list = (title: string, requests: readonly Pertolongan[]): Section[] =>
    requests.length === 0 ? [] : [{ title, columns, rows: requests.map((one) => describeRow(one, act.now)) }]
  const sections = [
    ...list(say('pertolongan.mendesak', { jumlah: urgent.length }), urgent),
    ...linkToReading(open.filter((one) => one.bacaan).length),
    ...list(say('pertolongan.menunggu', { jumlah: others.length }), shown),
    ...(others.length > shown.length ? [{ title: say('pertolongan.lagi'), rows: [] }] : []),
    ...silences,
  ]
  return { sections, hasMore: open.length > ONE_SCREEN }
}

/** What these requests are about, and where each is answered. Reading that is recorded too. */
export async function describeMessages(
  act: Act,
  ids: readonly string[],
): Promise<Map<string, { subject: string; href: string }>> {
  const requests = await listPertolongan(act, sql`pertolongan_id = any (${ids}::uuid[])`)
  await recordReading(act, requests)
  return new Map(
    requests.map((one) => {
      const judul = titleOf(one)
      const subject = !one.mendesak && hasHint(one) ? say('pertolongan.dahulukan', { judul }) : judul
      return [one.pertolongan_id, { subject, href: hrefOfAnswer(one) }]
    }),
  )
}

function linkToReading(jumlah: number): Section[] {
  const next = { href: READING_PAGE, text: say('tugas.bacaan') }
  return jumlah === 0 ? [] : [{ title: say('pertolongan.bacaan.jumlah', { jumlah }), rows: [], next }]
}

export async function recordReading(act: Act, list: readonly Pertolongan[]): Promise<void> {
  const isi = { pertolongan: list.map((one) => one.pertolongan_id) }
  await recordAudit(act, { jenis: 'pertolongan.read', kode_kabkota: ownKabkota(act), subject_id: null, isi })
}

function rankOf({ content }: Pertolongan): number {
  return DANGERS.indexOf(dangersOf(content)[0] ?? 'silence') + (isSuspected(content) ? DANGERS.length : 0)
}

function isSuspected({ pesan }: Content): boolean {
  return pesan.some((one) => one.isSuspected) && pesan.every((one) => one.isSuspected || !one.bahaya?.length)
}

function describeRow(request: Pertolongan, now: Date): Cell[] {
  const { content } = request
  const [worst] = dangersOf(content)
  const gravest = content.pesan.findLast(({ bahaya, kata }) =>
    worst ? bahaya?.includes(worst) : hintsAtViolenceOrDespair(kata),
  )
  const text = [...new Set([gravest, content.pesan.at(-1)])]
    .flatMap((one) => (one ? summarize(one) : []))
    .join(' / ')
  const failed = findUndelivered(content)
  const reply = failed ?? content.replies?.at(-1)
  const isAnswered = reply && (failed || content.pesan.every(({ waktu }) => waktu <= reply.waktu))
  return [
    {
      text: titleOf(request),
      ...(worst && worst !== 'silence' && { tag: say('pertolongan.segera'), tone: 'bad' }),
      href: hrefOfAnswer(request),
    },
    isAnswered ? describeReply(text, reply) : text,
    describeDue(request, now),
    say(`pertolongan.kanal.${findNewest(content, 'kanal') ?? 'web'}`),
  ]
}

function hrefOfAnswer({ pertolongan_id, content }: Pertolongan): string {
  const isWritten =
    endsInWriting(content) && content.pesan.at(-1)?.awaits !== 'nothing' && findSender(content) !== null
  return hrefOf(isWritten ? 'replyPertolongan' : 'answerPertolongan', pertolongan_id)
}

function summarize({ kata, rekaman }: Pesan): string {
  return rekaman ? `[${nameNote(rekaman.isVideo)}] ${shorten(kata)}`.trim() : shorten(kata)
}

function shorten(kata: string): string {
  return kata.length > EXCERPT ? `${kata.slice(0, EXCERPT).toWellFormed()}…` : kata
}

/** No rule has read a voice or video note, so any may tell of danger. */
export function hasHint({ content }: Pertolongan): boolean {
  return content.pesan.some(({ kata, rekaman }) => rekaman !== undefined || hintsAtViolenceOrDespair(kata))
}

const TONES = {
  antre: 'info',
  ulang: 'warn',
  terkirim: 'info',
  gagal: 'bad',
  sampai: 'good',
  tidak_sampai: 'bad',
} as const

export function describeReply(text: string, { status, dilaporkan }: Reply): Cell {
  const reported = status === 'terkirim' ? 'sampai' : 'tidak_sampai'
  const state = dilaporkan ? reported : status
  return { text, tag: say(`pertolongan.balasan.${state}`), tone: TONES[state] }
}

export function describeDue({ tenggat, kode_wilayah }: Pertolongan, now: Date): Cell {
  const text = formatPukul(bahasaShown(), lastOf(tenggat), kode_wilayah)
  return tenggat <= now ? { text, tag: say('pertolongan.terlambat'), tone: 'bad' } : text
}

/** The page of an act on a request, which shows its thread. */
export function hrefOf(tindakan: string, pertolongan_id: string): string {
  return `/petugas/pertolongan/${tindakan}?pertolongan_id=${pertolongan_id}`
}

/** The request that a form is about, without its words. */
export const choosePertolongan: FindChoices = async (act, chosen = '') => {
  const list = await listPertolongan(
    act,
    sql`selesai is null and (${chosen} = '' or pertolongan_id::text = ${chosen}) order by tenggat limit ${MOST_ROWS}`,
  )
  return list.map((one) => ({ value: one.pertolongan_id, text: titleOf(one) }))
}

/** Ends with a short number, by which colleagues can name it. */
export function titleOf({ pertolongan_id, content }: Pertolongan): string {
  return `${describeMatter(content)} (${pertolongan_id.slice(-5).toUpperCase()})`
}

function describeMatter(content: Content): string {
  if (endsInWriting(content))
    return say([`pertolongan.topik.${findNewest(content, 'topik')}`, 'pertolongan.isi'])
  const isReview = content.pesan.some(({ awaits }) => awaits === 'review')
  const apa = dangersOf(content)
    .map((danger) =>
      say(danger === 'silence' && isReview ? 'pertolongan.tinjau' : `pertolongan.bahaya.${danger}`),
    )
    .join(', ')
  if (apa === '') return say(`pertolongan.sebab.${findNewest(content, 'sebab') ?? 'lain'}`)
  return isSuspected(content) && !isReview ? say('pertolongan.mungkin', { apa }) : apa
}
