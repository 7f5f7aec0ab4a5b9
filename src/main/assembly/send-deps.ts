import type { Carrier } from '../../channels/citizen/sms/gateway/carrier.ts'
import { openGateway } from '../../channels/citizen/sms/gateway/gateway.ts'
import type { SendDeps } from '../../channels/citizen/sms/gateway/send-sms.ts'
import { SmppLink } from '../../channels/citizen/sms/gateway/smpp-link.ts'
import { openWhatsapp } from '../../channels/citizen/sms/whatsapp/whatsapp.ts'
import type { WithPurpose } from '../../core/kabar/testers.ts'
import { callNoted, noteFailure, type Sambungan } from '../../platform/db/installation/sambungan.ts'
import { gatewayOf, smppOf, whatsappOf } from '../settings/carriers.ts'
import type { Setara } from './setara.ts'

/** The dependencies of the job that sends notices; null without a carrier. */
export function createSendDeps({
  db,
  keystore,
  config,
  purpose = 'nyata',
}: Pick<Setara, 'db' | 'keystore' | 'config'> & WithPurpose): SendDeps | null {
  const [smpp, gateway, whatsapp] = [smppOf(config), gatewayOf(config), whatsappOf(config)]
  // each message shows how the service is: an operator may accept the connection and refuse them all
  const noted = (nama: Sambungan, carrier: Carrier) => async (): Promise<Carrier> => ({
    send: (message) => callNoted(db.pools.pekerja, nama, () => carrier.send(message)),
    close: () => carrier.close(),
  })
  const open: SendDeps['open'] = {}
  if (smpp)
    open.sms = async () => {
      const link = await SmppLink.open('transmitter', smpp).catch(async (error: unknown) => {
        await noteFailure(db.pools.pekerja, 'sms', error)
        throw error
      })
      return noted('sms', link)()
    }
  if (gateway) open.sms = noted('sms', openGateway(gateway))
  if (whatsapp) open.whatsapp = noted('whatsapp', openWhatsapp(whatsapp))
  return open.sms || open.whatsapp ? { db, keystore, purpose, open } : null
}
