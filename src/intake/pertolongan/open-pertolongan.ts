import { sql } from 'kysely'
import { senderIndex } from '../../core/kabar/sms-target.ts'
import { isSilenced } from '../../core/kabar/silence.ts'
import { dueAfterWorkingDays, findDaysOffBulk, findWorkingDue } from '../../core/periode/holidays.ts'
import { type Act, type ActDeps, runAct } from '../../platform/audit/act.ts'
import { NASIONAL } from '../../platform/audit/entry.ts'
import { enqueue } from '../../platform/db/jobs/enqueue.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { DAY_MS, HOUR_MS } from '../../platform/lib/duration.ts'
import { uuid7 } from '../../platform/lib/uuid.ts'
import { addNeeds } from './sender-needs.ts'
import { findNamedDesk } from './find-named-desk.ts'
import { chooseDesk, isStaffed, listDesks, findOnRecord } from './find-desk.ts'
import {
  CALL_BACK_WORKING_DAYS,
  type Content,
  type Pembaca,
  PERTOLONGAN_JOB,
  type Pesan,
  findNewest,
  isAnonymous,
} from './pertolongan.ts'
import { listPertolongan, type Pertolongan, sealContent } from './pertolongan-store.ts'
import { type Danger, VITAL } from '../../core/bahaya/danger.ts'
import type { SentRekaman } from './rekaman/rekaman.ts'
import { describeRekaman, keepRekaman, takesRekaman } from './rekaman/rekaman-store.ts'

export interface Asked extends Omit<Pesan, 'rekaman'> {
  rekaman?: SentRekaman
  pembaca?: Pembaca
  /** The id of the form that has these words. All that one form says is one request. */
  form_id?: string
  /** WhatsApp's id for a sender whose number it hides. It joins their messages. */
  user_id?: string
  /** A telephone sent it by itself, so nobody may be there to read a refusal. */
  isUnattended?: true
}

/** Requests are read across regencies here, and nothing of what is read reaches the sender. */
export const RECEIVER: Actor = {
  petugas_id: null,
  peran: 'sistem',
  tugas: [],
  kabkota: '*',
  desa: '',
  dasar: 'pertolongan',
}

/** With more waiting at one desk, no further call or day is promised. Danger is always taken. */
export const MOST_CALL_BACKS = 300
/** The messages that one request keeps: its first ones, and the newest. */
const FIRST_KEPT = 10
const LAST_KEPT = 20
const MOST_CHARACTERS = 8_000
const REPLY_DAYS = 7

interface Opened {
  /** Officers of the sender's regency have it; for a call-back also that they can call. */
  isPromised: boolean
  /** They have it, but the number has asked not to be called. */
  isMute?: true
  /** The sender takes no calls, so she is answered in writing instead. */
  isWritten?: true
  /** By when a written answer is promised. */
  due?: Date
  /** The threats to a life that the sender has told of in the last hour. */
  vital?: readonly Danger[]
  /** With `vital`: how she is to be reached, by all that she has written. */
  needs?: Pesan['needs']
  /** There is no room for its voice or video note. Its caption is stored all the same. */
  isRefused?: true
}

/** Hands a citizen's words to an officer, in a transaction of its own. They join the sender's open request, if there is one. */
export function openPertolongan(deps: ActDeps, asked: Asked): Promise<Opened> {
  return runAct(deps, RECEIVER, (act) => takeAsked(act, asked))
}

export async function takeAsked(act: Act, sent: Asked): Promise<Opened> {
  const desks = await listDesks(act, sent.pembaca ?? 'dinas')
  const named = sent.kode_wilayah?.slice(0, 4)
  const answered = await findAnswered(act, sent)
  const continued = answered ? continueThread(answered.content, sent) : sent
  const asked = await addNeeds(act, continued, await findLatest(act, sent, answered))
  // an office that has only read a message has not confirmed that its sender lives there
  const known = named ?? (answered?.bacaan && answered.ditebak ? undefined : answered?.kode_wilayah)
  const onRecord = known === undefined ? await findOnRecord(act, asked) : undefined
  const told = known ?? (onRecord ? undefined : await findNamedDesk(act, desks, asked.kata))
  const kode_wilayah = (await chooseDesk(act, desks, told ?? onRecord)) ?? NASIONAL
  const isUrgent = Boolean(asked.bahaya?.length)
  // Asked before the sender's own request is looked for, so that the answer does not tell whether there is one.
  const isPromised = isStaffed(desks, named) && (isUrgent || !(await isFull(act, kode_wilayah)))
  // a web form is told that it was not sent; an SMS is always stored
  if (
    asked.kanal === 'web' &&
    !isUrgent &&
    !asked.isUnattended &&
    !asked.rekaman &&
    !(isPromised && asked.telepon)
  )
    return { isPromised: false }
  const pengirim_bi = sourceOf(act, asked)
  const desk = { kode_wilayah, ditebak: told === undefined }
  const [open] = await listPertolongan(act, sql`pengirim_bi = ${pengirim_bi} and selesai is null for update`)
  if (asked.rekaman && !(await takesRekaman(act, open, open?.kode_wilayah ?? kode_wilayah, asked.rekaman))) {
    const { rekaman: _refused, ...caption } = sent
    return { ...(caption.kata === '' ? { isPromised } : await takeAsked(act, caption)), isRefused: true }
  }
  const due = isUrgent
    ? urgentDueOf(asked, act.now)
    : await findWorkingDue(act, kode_wilayah, CALL_BACK_WORKING_DAYS)
  if (open) await joinRequest(act, open, asked, desk, due)
  else await createRequest(act, pengirim_bi, asked, desk, due)
  if (isUrgent) await enqueue(act.tx, { nama: PERTOLONGAN_JOB, isi: {}, key: '' })
  const vital = open && asked.awaits ? findVital(open.content, act.now) : []
  const way = asked.awaits !== sent.awaits && ({ isWritten: true } as const)
  if (vital.length > 0)
    return { isPromised: isStaffed(desks, named), ...way, vital, needs: asked.needs ?? [] }
  if (isUrgent || !isPromised || asked.awaits === 'reading') return { isPromised, ...way }
  if (asked.awaits) return { isPromised, ...way, due: await findPromisedDue(act, named ? [named] : desks) }
  // On the web anybody can type a number, and must not learn that it asked for silence.
  const isMute = asked.kanal !== 'web' && (await isSilenced(act, asked.telepon ?? ''))
  return isMute ? { isPromised: false, isMute } : { isPromised }
}

/** The latest day of all desks that may have it: one desk's own holidays would tell where the number is on record. */
async function findPromisedDue(act: Act, desks: readonly string[]): Promise<Date> {
  const starts = desks.map((kode_kabkota) => ({ kode_kabkota, waktu: act.now }))
  const daysOffOf = await findDaysOffBulk(act, starts)
  const dues = starts.map((start) => dueAfterWorkingDays(act.now, CALL_BACK_WORKING_DAYS, daysOffOf(start)))
  return new Date(Math.max(...dues.map(Number)))
}

/** The sender's last ended request. Its office gets what they write next. */
async function findAnswered(act: Act, asked: Asked): Promise<Pertolongan | undefined> {
  if (asked.kanal === 'web') return undefined
  const isEnded = sql`pengirim_bi = ${sourceOf(act, asked)} and selesai is not null`
  return (await listPertolongan(act, sql`${isEnded} order by selesai desc limit 1`))[0]
}

/** What this telephone has written last. */
async function findLatest(act: Act, asked: Asked, answered?: Pertolongan): Promise<Content | undefined> {
  if (asked.kanal === 'web') return undefined
  const [open] = await listPertolongan(act, sql`pengirim_bi = ${sourceOf(act, asked)} and selesai is null`)
  return (open ?? answered)?.content
}

/** The place stays known, and who has reported on others stays unnamed. */
function continueThread(earlier: Content, asked: Asked): Asked {
  const kode_wilayah = asked.kode_wilayah ?? findNewest(earlier, 'kode_wilayah')
  const topik = asked.topik ?? (isAnonymous(earlier) ? findNewest(earlier, 'topik') : undefined)
  return { ...asked, kode_wilayah, ...(topik && { topik }) }
}

function findVital({ pesan }: Content, now: Date): Danger[] {
  const recent = pesan.filter(({ waktu }) => now.getTime() - Date.parse(waktu) < HOUR_MS)
  return VITAL.filter((danger) => recent.some(({ bahaya }) => bahaya?.includes(danger)))
}

/**
 * `written`: the sender waits for a written answer, or has one that is recent enough to be replied to. `call`: she waits for a
 * call, or has just told of a threat to life.
 */
export function findThread(deps: ActDeps, asked: Asked): Promise<'written' | 'call' | null> {
  return runAct(deps, RECEIVER, async (act) => {
    // WhatsApp carries no automatic answer to a message that is a day old
    if (asked.dikirim && act.now.getTime() - Date.parse(asked.dikirim) >= DAY_MS) return 'written'
    const since = new Date(act.now.getTime() - REPLY_DAYS * DAY_MS)
    const isRecent = sql`selesai is null or hasil = 'dijawab' and selesai > ${since}`
    const list = await listPertolongan(act, sql`pengirim_bi = ${sourceOf(act, asked)} and (${isRecent})`)
    // whoever holds the telephone must not learn of a request about danger
    const isWritten = list.some(
      ({ content }) => content.replies?.length || content.pesan.some(({ awaits }) => awaits === 'reply'),
    )
    if (isWritten) return 'written'
    const isCalled = list.some(
      ({ content }) =>
        findVital(content, act.now).length > 0 ||
        content.pesan.some(({ sebab, bahaya }) => sebab && !bahaya?.length),
    )
    return isCalled ? 'call' : null
  })
}

/** Whether a call could be promised to somebody of this village or regency, or of an unknown one. */
export function canCallBack(deps: ActDeps, kode_wilayah?: string): Promise<boolean> {
  return runAct(deps, RECEIVER, async (act) =>
    isStaffed(await listDesks(act, 'dinas'), kode_wilayah?.slice(0, 4)),
  )
}

type Desk = Pick<Pertolongan, 'kode_wilayah' | 'ditebak'>

/** A number typed on the web may be a stranger's, so it never joins what that telephone itself has sent. */
export function sourceOf(
  { keystore }: Act,
  { kanal, telepon, user_id, form_id, kode_wilayah = '', kata }: Asked,
): Buffer {
  if (form_id !== undefined) return keystore.blindIndex('telepon', `pertolongan/form/${form_id}`)
  const source = kanal === 'web' ? `web/${kode_wilayah.slice(0, 4)}` : 'sms'
  return keystore.blindIndex('telepon', `pertolongan/${source}/${telepon ?? user_id ?? kata}`)
}

async function isFull({ tx }: Act, kode_wilayah: string): Promise<boolean> {
  const { rows } = await sql`
    select from pertolongan where kode_wilayah = ${kode_wilayah} and selesai is null and not mendesak and not bacaan
    offset ${MOST_CALL_BACKS - 1} limit 1`.execute(tx)
  return rows.length > 0
}

async function createRequest(
  act: Act,
  pengirim_bi: Buffer,
  asked: Asked,
  desk: Desk,
  due: Date,
): Promise<void> {
  const id = uuid7(act.now)
  const content: Content = { pesan: [], notes: [] }
  if (asked.user_id) content.hiddenSender = senderIndex(act.keystore, asked.user_id).toString('hex')
  const isi_enc = sealContent(act.keystore, id, addPesan(id, content, asked, act.now))
  await sql`
    insert into pertolongan (pertolongan_id, pengirim_bi, pembaca, kode_wilayah, ditebak, mendesak, pasti, bacaan, isi_enc, tenggat, created_at)
    values (${id}, ${pengirim_bi}, ${asked.pembaca ?? 'dinas'}, ${desk.kode_wilayah}, ${desk.ditebak},
      ${Boolean(asked.bahaya?.length)}, ${isSure(asked)}, ${asked.awaits === 'reading'}, ${isi_enc}, ${due}, ${act.now})`.execute(
    act.tx,
  )
  if (asked.rekaman) await keepRekaman(act, id, asked.rekaman)
}

async function joinRequest(act: Act, open: Pertolongan, asked: Asked, desk: Desk, due: Date): Promise<void> {
  const { kode_wilayah, ditebak } = open.ditebak && !desk.ditebak ? desk : open
  const tenggat = due < open.tenggat ? due : open.tenggat
  const mendesak = open.mendesak || Boolean(asked.bahaya?.length)
  const isNews = kode_wilayah !== open.kode_wilayah || mendesak !== open.mendesak || due < open.tenggat
  const isi_enc = sealContent(
    act.keystore,
    open.pertolongan_id,
    addPesan(open.pertolongan_id, open.content, asked, act.now),
  )
  await sql`
    update pertolongan set kode_wilayah = ${kode_wilayah}, ditebak = ${ditebak}, mendesak = ${mendesak},
      bacaan = bacaan and ${asked.awaits === 'reading'},
      pasti = pasti or ${isSure(asked)}, tenggat = ${tenggat}, isi_enc = ${isi_enc}, dikabarkan = ${isNews ? 0 : open.dikabarkan}
    where pertolongan_id = ${open.pertolongan_id}`.execute(act.tx)
  if (asked.rekaman) await keepRekaman(act, open.pertolongan_id, asked.rekaman)
}

/**
 * The same words again replace the earlier ones. Beyond the limit a message goes, but not the dangers that it told of, and
 * never a voice or video note.
 */
function addPesan(
  pertolongan_id: string,
  content: Content,
  { pembaca: _reader, form_id: _form, isUnattended: _unattended, user_id, rekaman: note, ...sent }: Asked,
  now: Date,
): Content {
  const rekaman = note && describeRekaman(pertolongan_id, note)
  if (rekaman && content.pesan.some((one) => one.rekaman?.rekaman_id === rekaman.rekaman_id)) return content
  const half = MOST_CHARACTERS / 2
  const kata =
    sent.kata.length > MOST_CHARACTERS ? `${sent.kata.slice(0, half)} … ${sent.kata.slice(-half)}` : sent.kata
  const answered = content.replies?.at(-1)?.waktu ?? ''
  // a caption may stand there already, with what the conversation made of it
  const isRepeatable = !rekaman || (kata === '' && sent.kanal !== 'web')
  const same = content.pesan.find(
    (one) => isRepeatable && !one.rekaman && one.kata === kata && one.waktu > answered,
  )
  // the same words must not take back what they have asked for
  if (same && same.awaits !== 'reading' && sent.awaits === 'reading') return content
  const others = content.pesan.filter((one) => one !== same)
  const dropped =
    others.length >= FIRST_KEPT + LAST_KEPT ? others.slice(FIRST_KEPT).find((one) => !one.rekaman) : undefined
  const bahaya = [...new Set([same, dropped, sent].flatMap((one) => one?.bahaya ?? []))]
  const newest = {
    ...(same?.topik && { topik: same.topik }),
    ...sent,
    ...(rekaman && { rekaman }),
    kata,
    bahaya,
    waktu: same?.waktu ?? now.toISOString(),
  }
  return {
    ...content,
    ...(user_id && { user_id }),
    pesan: [...others.filter((one) => one !== dropped), newest],
  }
}

function isSure({ bahaya = [], isSuspected = false }: Asked): boolean {
  return bahaya.length > 0 && !isSuspected
}

export function urgentDueOf(
  { bahaya = [], isSuspected = false }: Pick<Asked, 'bahaya' | 'isSuspected'>,
  now: Date,
): Date {
  const canWait = isSuspected || bahaya.every((one) => one === 'hunger' || one === 'silence')
  return new Date(now.getTime() + (canWait ? DAY_MS : HOUR_MS))
}
