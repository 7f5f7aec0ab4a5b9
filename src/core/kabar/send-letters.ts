import { sql } from 'kysely'
import { DAY_MS, HOUR_MS } from '../../platform/lib/duration.ts'
import { type Act, type ActDeps, runAct } from '../../platform/audit/act.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { dateOf } from '../periode/wib.ts'
import { NEWS, SMS_ONLY } from './kabar-rules.ts'
import { isOvertakenSql } from './overtaken.ts'
import { isOwedSql, isRecentSql, MAY_BE_OWED } from './paper.ts'
import { FALLBACK, type KabarKey, recordOutcome } from './record-report.ts'
import { CHOSE_WHATSAPP, TAKES_SMS } from './sms-target.ts'
import { isReachableSql, type WithPurpose } from './testers.ts'
import { IS_WITHHELD } from './withheld.ts'

export const LETTER_JOB = 'kabar.surat'

/** After this many tries an SMS is given up. */
export const SMS_TRIES = 6
/** An operator that can't be reached refuses nothing, so the time ends the wait. */
const SMS_HOURS = 24
/** The last try may still be under way for so long. */
const ANSWER_MINUTES = 5
/** A telephone may be off for a weekend. After that, no report counts as not delivered. */
const REPORT_HOURS = 72
/** An overtaken letter is kept so long, because the step that overtook it may be taken back. */
const OVERTAKEN_DAYS = 90
const AT_ONCE = 5_000

/** Which carriers are set up. */
interface Carriers {
  hasSms: boolean
  hasWhatsapp: boolean
}

/**
 * Job kabar.surat: a notice that can't go by SMS becomes a letter. There is no operator, the number has said STOP or
 * must not hear of the case, the operator has not taken it, or has never reported its delivery. News never becomes a letter.
 */
export async function sendLetters(
  setara: ActDeps & WithPurpose,
  sistem: Actor,
  carriers: Carriers,
  memory = { retiredOn: '' },
): Promise<void> {
  for (let turned = AT_ONCE; turned === AT_ONCE;)
    turned = await runAct(setara, sistem, (act) => turnSome(act, setara, carriers))
  for (let turned = AT_ONCE; turned === AT_ONCE;) turned = await runAct(setara, sistem, turnUnreported)
  await runAct(setara, sistem, turnSent)
  // it reads all waiting letters, and the lists of letters leave these out anyway, so once a day is enough
  const today = await runAct(setara, sistem, async ({ now }) => dateOf(now))
  if (memory.retiredOn === today) return
  for (let turned = AT_ONCE; turned === AT_ONCE;) turned = await runAct(setara, sistem, retireLetters)
  for (let turned = AT_ONCE; turned === AT_ONCE;) turned = await runAct(setara, sistem, retireUnowed)
  memory.retiredOn = today
}

/** Letters that nobody will print leave the indexes of waiting letters: news of earlier versions, and old overtaken ones. */
async function retireLetters({ tx, now }: Act): Promise<number> {
  const old = new Date(now.getTime() - OVERTAKEN_DAYS * DAY_MS)
  const { rows } = await sql<{ kabar_id: string }>`
    select p.kabar_id from kabar p where p.kanal = 'surat' and p.status = 'antre'
      and (p.kode = any (${NEWS}::text[]) or p.created_at <= ${old} and ${isOvertakenSql('p')})
    limit ${AT_ONCE}`.execute(tx)
  if (rows.length === 0) return 0
  await sql`update kabar set kanal = 'halaman'
    where kabar_id = any (${rows.map(({ kabar_id }) => kabar_id)}::uuid[]) and status = 'antre'`.execute(tx)
  return rows.length
}

/** The social office's stack has no age limit, so old notices that it will never print leave its index. */
async function retireUnowed({ tx, now }: Act): Promise<number> {
  const { rows } = await sql<{ kabar_id: string }>`
    select k.kabar_id from kabar k
    where ${MAY_BE_OWED} and not ${isRecentSql(now)} and k.status <> 'antre' and not ${isOwedSql(now)}
    limit ${AT_ONCE}`.execute(tx)
  if (rows.length === 0) return 0
  await sql`update kabar set usang = true
    where kabar_id = any (${rows.map(({ kabar_id }) => kabar_id)}::uuid[])`.execute(tx)
  return rows.length
}

/** Once its SMS has gone, a notice that a letter follows waits for that letter. One in her own form always does. */
async function turnSent({ tx }: Act): Promise<void> {
  await sql`update kabar set kanal = 'surat', status = 'antre'
    where status = 'terkirim' and kanal = 'sms' and (antar is not null or menyusul) and kode <> all (${NEWS}::text[])`.execute(
    tx,
  )
}

async function turnUnreported(act: Act): Promise<number> {
  const tooOld = new Date(act.now.getTime() - REPORT_HOURS * HOUR_MS)
  const { rows } = await sql<KabarKey>`select kabar_id, kode_kabkota from sms_kirim
    where lewat is not null and hasil is null and waktu <= ${tooOld} limit ${AT_ONCE}`.execute(act.tx)
  for (const [kode_kabkota, list] of Map.groupBy(rows, (row) => row.kode_kabkota))
    await recordOutcome(
      act,
      kode_kabkota,
      list.map((row) => row.kabar_id),
      'diam',
    )
  return rows.length
}

async function turnSome(act: Act, register: WithPurpose, { hasSms, hasWhatsapp }: Carriers): Promise<number> {
  const { tx, now } = act
  const isReachable = await isReachableSql(act, register)
  const tooOld = new Date(now.getTime() - SMS_HOURS * HOUR_MS)
  const answered = new Date(now.getTime() - ANSWER_MINUTES * 60_000)
  const { rows } = await sql<{ kabar_id: string }>`
    select p.kabar_id from kabar p
    left join sms_tujuan t on t.individu_id = p.individu_id and t.kode_kabkota = p.kode_kabkota and ${TAKES_SMS}
    left join sms_kirim k on k.kabar_id = p.kabar_id and k.kode_kabkota = p.kode_kabkota
    where p.kanal = 'sms' and p.status = 'antre' and p.kode <> all (${SMS_ONLY}::text[])
      and (k.waktu is null or k.waktu <= ${answered})
      and (not (${hasSms} or ${hasWhatsapp} and ${CHOSE_WHATSAPP}) or not (${isReachable})
        or t.individu_id is null or ${IS_WITHHELD} or k.percobaan >= ${SMS_TRIES} or p.created_at <= ${tooOld})
    limit ${AT_ONCE}`.execute(tx)
  if (rows.length === 0) return 0
  await sql`update kabar p set kanal = ${FALLBACK}
    where kabar_id = any (${rows.map(({ kabar_id }) => kabar_id)}::uuid[]) and status = 'antre'`.execute(tx)
  return rows.length
}
