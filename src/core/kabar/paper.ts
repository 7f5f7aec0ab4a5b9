import { type RawBuilder, sql } from 'kysely'
import { DAY_MS } from '../../platform/lib/duration.ts'
import { CLOSED_CHANGE } from './changes.ts'
import { codesSql } from './codes-sql.ts'
import { codesWhere } from './kabar-rules.ts'
import { isOvertakenSql, pairsOf } from './overtaken.ts'

// Which notices get the social office's closed letter, and when their reason has arrived. `k` is the notice.

const CLOSED_DECISIONS = codesWhere(({ closed, kind }) => closed !== undefined && kind === 'decision')
const TO_ANSWER = codesWhere(({ closed, kind }) => closed !== undefined && kind === 'task')
const ALWAYS_ON_PAPER = codesWhere(({ paper }) => paper === true)
const SOMETIMES_ON_PAPER = codesWhere(({ paper }) => Array.isArray(paper))
const PAPER_STATUSES = pairsOf(({ paper = [] }) => (paper === true ? [] : paper))

/** Only the social office's letter can state it. Of the notices about amounts, all but a fall are forecasts. */
export const IS_CLOSED = sql`(k.kode = any (${codesSql(CLOSED_DECISIONS)})
    and coalesce(k.alasan = 'nilai.turun' or k.alasan not like 'nilai.%', true)
  or coalesce(k.berubah ~ ${CLOSED_CHANGE}, false))`

/**
 * An officer recorded its delivery, but no paper with the reason existed: it was a case team's neutral letter, or the village's
 * letter of an earlier version. A case team's letter states only the answer to a report.
 */
export const LACKS_REASON = sql`(${IS_CLOSED} and k.diserahkan_id is not null
  and not coalesce(k.dicetak_dinas <= k.sampai_pada and (k.pembawa = 'desa' or k.kode like 'perubahan.%'), false))`

/** When it reached the person with its reason; null until then. Every time to appeal starts here. */
export const TOLD_AT = sql<Date | null>`case when ${LACKS_REASON} then k.dibaca_pada else k.sampai_pada end`

/** As in the index kabar_keputusan. */
export const MAY_BE_CLOSED = sql`k.pembawa = 'desa' and k.kanal <> 'halaman' and k.kode not like 'pembayaran.%'`
/** As in the index kabar_tumpukan. */
export const MAY_BE_OWED = sql`${MAY_BE_CLOSED} and k.dicetak_dinas is null and not k.usang`

const IS_ON_PAPER = sql`(k.kode = any (${ALWAYS_ON_PAPER}::text[])
  or k.kode = any (${SOMETIMES_ON_PAPER}::text[]) and coalesce((
    select k.kode || ' ' || c.status = any (${PAPER_STATUSES}::text[]) from perkara c
    where c.perkara_id = k.perkara_id and c.kode_kabkota = k.kode_kabkota), false))`

const IS_GRANT = sql`(k.kode in ('anggaran.masuk', 'keberatan.dikabulkan', 'pbi.aktif', 'kuasa.wakil')
  or k.kode = 'penetapan.hasil' and coalesce(k.alasan in ('dtks.ditetapkan', 'program.masuk_kuota'), true))`

const NEWS_DAYS = 90

/** An older notice is no news any more. */
export function isRecentSql(now: Date): RawBuilder<boolean> {
  return sql`k.created_at >= ${new Date(now.getTime() - NEWS_DAYS * DAY_MS)}`
}

/**
 * The social office owes it a letter. Only good news that has arrived in another way grows too old for one. A proposed ending has
 * its reason in the village's print too, so whoever prints first makes its one letter.
 */
export function isOwedSql(now: Date): RawBuilder<boolean> {
  const [waits, isRecent] = [sql`k.kanal = 'surat' and k.status = 'antre'`, isRecentSql(now)]
  return sql`(k.status <> 'batal' and (
      ${IS_CLOSED} and (${waits} or ${isRecent} and ${LACKS_REASON} or (${isRecent} or not ${IS_GRANT}) and ${IS_ON_PAPER})
      or k.kode = any (${TO_ANSWER}::text[]) and k.dicetak_pada is null and (${waits} or ${isRecent})
      or k.cetakan_dinas_id is not null and ${waits})
    and not ${isOvertakenSql('k')})`
}
