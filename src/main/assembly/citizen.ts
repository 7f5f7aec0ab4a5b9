import { SharedCounts } from '../../platform/http/shared-count.ts'
import { createCountExchange } from '../../platform/http/shared-count-store.ts'
import { type CaseDesk, createCaseDesk } from '../../channels/citizen/case/case-desk.ts'
import { openTicket } from '../../administration/akses/ticket/holder.ts'
import { TICKET_LIMITS, TicketLock } from '../../channels/citizen/case/access/ticket-lock.ts'
import { CHECK_LIMITS, CheckLimits } from '../../channels/citizen/check/check-limits.ts'
import { StatusCheck } from '../../channels/citizen/check/check-store.ts'
import { SmsDesk } from '../../channels/citizen/sms/answer-sms.ts'
import { isAwaited } from '../../core/perkara/citizen/slip.ts'
import { CariDesa } from '../../core/wilayah/village-search.ts'
import { loadWilayah, type WilayahList } from '../../core/wilayah/wilayah.ts'
import { CASE_ACTS } from './features.ts'
import type { Setara } from './setara.ts'

/** Shared by web pages and SMS: the same query, the same limits, and the same lock on tickets. */
export interface PublicParts {
  wilayah: WilayahList
  desa: CariDesa
  status: StatusCheck
  batas: CheckLimits
  lock: TicketLock
  desk: CaseDesk
  /** Counts that all processes share; they are exchanged only while the web server is running. */
  sharedCounts: SharedCounts
  /** One for all carriers: a sender has one conversation and one set of limits. */
  smsDesk: SmsDesk
}

export function createPublicParts(setara: Pick<Setara, 'db' | 'keystore' | 'log'>): PublicParts {
  const sharedCounts = createSharedCounts(setara)
  const wilayah = loadWilayah()
  const parts = {
    wilayah,
    desa: new CariDesa(wilayah),
    status: new StatusCheck(setara.db.publik, setara.keystore),
    batas: new CheckLimits(CHECK_LIMITS, sharedCounts),
    lock: new TicketLock(
      (tiket, pin) => openTicket(setara, tiket, pin),
      TICKET_LIMITS,
      sharedCounts,
      (slip) => isAwaited(setara, slip),
    ),
    desk: createCaseDesk(setara, CASE_ACTS),
    sharedCounts,
  }
  const { db, keystore, log } = setara
  const onError = (err: unknown) => log.error({ err }, 'sms.gagal')
  return { ...parts, smsDesk: new SmsDesk({ ...parts, db, keystore, onError }) }
}

function createSharedCounts({ db, keystore, log }: Pick<Setara, 'db' | 'keystore' | 'log'>): SharedCounts {
  return new SharedCounts({
    secret: keystore.blindIndex('limit', 'counts').toString('base64'),
    exchange: createCountExchange(db.publik),
    onEvent: (event, err) => (err === undefined ? log.info(event) : log.warn({ err }, event)),
  })
}
