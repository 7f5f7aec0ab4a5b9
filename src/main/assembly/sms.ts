import { SmsDesk } from '../../channels/citizen/sms/answer-sms.ts'
import type { SendDeps } from '../../channels/citizen/sms/send-sms.ts'
import { SmppLink, type SmppOptions } from '../../channels/citizen/sms/smpp-link.ts'
import { type SmsDoor, startSmpp } from '../../channels/citizen/sms/smpp.ts'
import { callNoted } from '../../platform/db/sambungan.ts'
import type { Config } from '../settings/config.ts'
import type { PublicParts } from './citizen.ts'
import type { Setara } from './setara.ts'

const HEARTBEAT_MS = 30_000

/** The configured connection to the SMS operator; null when there is none, so that no part of SMS runs. */
export function smppOf(config: Config): SmppOptions | null {
  if (config.smpp_alamat === '') return null
  return {
    alamat: config.smpp_alamat,
    user: config.smpp_pengguna,
    sandi: config.smpp_sandi,
    nomor: config.smpp_nomor,
    per_detik: config.smpp_per_detik,
    tunggu_ms: config.smpp_ms,
    denyut_ms: HEARTBEAT_MS,
  }
}

/** The number that pages and papers name; '' while no operator answers it. */
export function findSmsNumber(config: Config): string {
  return smppOf(config)?.nomor ?? ''
}

export function createSmsDesk(
  { db, keystore, log }: Pick<Setara, 'db' | 'keystore' | 'log'>,
  publik: PublicParts,
): SmsDesk {
  return new SmsDesk({ ...publik, db, keystore, onError: (err) => log.error({ err }, 'sms.gagal') })
}

/** Answers SMS next to the web pages, with the same queries and rate limits. */
export function startSms(
  setara: Pick<Setara, 'db' | 'keystore' | 'config' | 'log'>,
  publik: PublicParts,
): SmsDoor | null {
  const options = smppOf(setara.config)
  if (!options) return null
  const { log } = setara
  const meja = createSmsDesk(setara, publik)
  return startSmpp(options, {
    answer: (masuk) => meja.answer(masuk),
    onEvent: (event, err) => (err === undefined ? log.info(event) : log.warn({ err }, event)),
  })
}

/** The dependencies of the job that sends notices; null without an SMS operator. */
export function createSendDeps({
  db,
  keystore,
  config,
}: Pick<Setara, 'db' | 'keystore' | 'config'>): SendDeps | null {
  const options = smppOf(config)
  if (!options) return null
  const open = () => callNoted(db.pools.pekerja, 'sms', () => SmppLink.open('transmitter', options))
  return { db, keystore, open }
}
