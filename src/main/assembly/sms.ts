import type { IncomingSms } from '../../channels/citizen/sms/answer-sms.ts'
import { type SmsDoor, startSmpp } from '../../channels/citizen/sms/gateway/smpp.ts'
import { takeReport } from '../../channels/citizen/inbox/take-report.ts'
import { isSynthetic, recordTester, type WithPurpose } from '../../core/kabar/testers.ts'
import { runAct } from '../../platform/audit/act.ts'
import { noteFailure, noteSambungan } from '../../platform/db/installation/sambungan.ts'
import { smppOf } from '../settings/carriers.ts'
import type { PublicParts } from './citizen.ts'
import type { Setara } from './setara.ts'
import { sistemOf } from './job-list.ts'

type Deps = Pick<Setara, 'db' | 'keystore' | 'config' | 'log'> & WithPurpose

/** Answers SMS from an operator next to the web pages, with the same queries and rate limits. */
export function startSms(setara: Deps, publik: PublicParts): SmsDoor | null {
  const options = smppOf(setara.config)
  if (!options) return null
  const { db, log } = setara
  return startSmpp(options, {
    answer: (masuk) => answerCarried(setara, publik, masuk),
    report: (report) => runAct(setara, sistemOf(setara.config), (act) => takeReport(act, report)),
    onOutcome: (failure) => {
      if (failure === null) noteSambungan(db.pools.pekerja, 'sms', null).catch(() => {})
      else void noteFailure(db.pools.pekerja, 'sms', failure)
    },
    onEvent: (event, err) => (err === undefined ? log.info(event) : log.warn({ err }, event)),
  })
}

/** Answers a message that a carrier brought, and that therefore comes from its sender's own telephone. */
export async function answerCarried(
  setara: Deps,
  publik: PublicParts,
  masuk: IncomingSms,
): Promise<string | null> {
  if (isSynthetic(setara))
    await runAct(setara, sistemOf(setara.config), (act) => recordTester(act, masuk.nomor)).catch(
      (err: unknown) => setara.log.warn({ err }, 'basis_data.gagal'),
    )
  return publik.smsDesk.answer(masuk)
}
