import { runAct } from '../../platform/audit/act.ts'
import { callNoted, noteSambungan } from '../../platform/db/installation/sambungan.ts'
import type { AppDeps } from '../../platform/http/app.ts'
import { takeReport } from '../../channels/citizen/inbox/take-report.ts'
import type { CarrierReport, Message } from '../../channels/citizen/sms/gateway/carrier.ts'
import { sendHelplinesBySms } from '../../channels/citizen/sms/whatsapp/helplines.ts'
import type { IncomingSms } from '../../channels/citizen/sms/answer-sms.ts'
import { createWhatsappDesk } from '../../channels/citizen/sms/whatsapp/answer-whatsapp.ts'
import { gatewayRoutes } from '../../channels/citizen/sms/gateway/gateway-routes.ts'
import { replyWhatsapp, sendWhatsapp } from '../../channels/citizen/sms/whatsapp/whatsapp.ts'
import { whatsappRoutes } from '../../channels/citizen/sms/whatsapp/whatsapp-routes.ts'
import type { PublicParts } from '../assembly/citizen.ts'
import type { Setara } from '../assembly/setara.ts'
import { sistemOf } from '../assembly/job-list.ts'
import { answerCarried } from '../assembly/sms.ts'
import { gatewayOf, whatsappOf } from '../settings/carriers.ts'
import { createSendDeps } from '../assembly/send-deps.ts'
import { recordLostAnswer } from '../../channels/citizen/sms/whatsapp/lost-answer.ts'
import type { Lost } from '../../channels/citizen/sms/whatsapp/read-webhook.ts'

/** What a gateway and WhatsApp call. A carrier that is not set up has no routes. */
export function messageRoutes(setara: Setara, publik: PublicParts): AppDeps['routes'] {
  const { db, keystore, config, log } = setara
  const [gateway, whatsapp] = [gatewayOf(config), whatsappOf(config)]
  if (!gateway && !whatsapp) return []
  const sistem = sistemOf(config)
  const answer = (masuk: IncomingSms) => answerCarried(setara, publik, masuk)
  const report = (one: CarrierReport) => runAct(setara, sistem, (act) => takeReport(act, one))
  const routes = gateway ? [gatewayRoutes(gateway, { answer, report })] : []
  if (!whatsapp) return routes
  const reply = (nomor: string, text: string, name: string) =>
    callNoted(db.pools.pekerja, 'whatsapp', () => replyWhatsapp(whatsapp, nomor, text, name))
  const send = (message: Message, name: string) =>
    callNoted(db.pools.pekerja, 'whatsapp', () => sendWhatsapp(whatsapp, message, name))
  const onLost = (lost: Lost) =>
    'sent_ms' in lost
      ? runAct(setara, sistem, (act) => recordLostAnswer(act, lost))
      : sendHelplinesBySms(createSendDeps(setara) ?? { ...setara, open: {} }, lost)
  const onRefused = (err: unknown) => log.warn({ err }, 'whatsapp.ditolak')
  return [
    ...routes,
    whatsappRoutes(whatsapp, {
      answer: createWhatsappDesk({ db, keystore, sistem, answer, reply, send, onLost, onRefused }),
      report,
      onLost,
      onFailure: async ({ kode, isPersonal }) => {
        log.warn({ kode }, 'whatsapp.tidak_sampai')
        if (!isPersonal) await noteSambungan(db.pools.pekerja, 'whatsapp', kode)
      },
      onError: (err) => log.error({ err }, 'whatsapp.gagal'),
      onUnread: (jumlah) => log.warn({ jumlah }, 'whatsapp.tidak_terbaca'),
    }),
  ]
}
