import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import { readPhoneNumber } from '../../platform/lib/fields/phone-number.ts'
import type { GatewayOptions } from '../../channels/citizen/sms/gateway/gateway.ts'
import { isSenderName } from '../../channels/citizen/sms/gateway/smpp-address.ts'
import type { SmppOptions } from '../../channels/citizen/sms/gateway/smpp-link.ts'
import {
  findPhoneNumberId,
  SHORTEST_SECRET,
  type WhatsappOptions,
} from '../../channels/citizen/sms/whatsapp/whatsapp.ts'
import type { Config } from './config.ts'

const HEARTBEAT_MS = 30_000
/** Whoever guesses the gateway's key can write in anybody's name. It also stands in an address, so it has no signs. */
const KEY = /^[\w-]{20,}$/

/** The configured connection to the SMS operator; null when there is none. */
export function smppOf(config: Config): SmppOptions | null {
  if (config.smpp_alamat === '') return null
  if (config.smpp_system_type.length > 12) throw wrong('SETARA_SMPP_SYSTEM_TYPE', 'paling banyak 12 huruf')
  return {
    alamat: config.smpp_alamat,
    user: config.smpp_pengguna,
    sandi: config.smpp_sandi,
    system_type: config.smpp_system_type,
    nomor: config.smpp_nomor,
    pengirim: senderOf(config),
    tujuan: config.smpp_tujuan,
    per_detik: config.smpp_per_detik,
    tunggu_ms: config.smpp_ms,
    denyut_ms: HEARTBEAT_MS,
  }
}

export function gatewayOf(config: Config): GatewayOptions | null {
  const { gerbang: alamat, gerbang_kunci: kunci } = config
  if (alamat === '') return null
  if (config.smpp_alamat !== '')
    throw new LaunchProblem(
      'SETARA_SMPP_ALAMAT dan SETARA_GERBANG sama-sama diisi.',
      'SMS lewat satu jalan saja. Kosongkan salah satunya.',
    )
  if (!KEY.test(kunci)) throw wrong('SETARA_GERBANG_KUNCI', 'paling sedikit 20 huruf dan angka acak')
  return {
    alamat,
    kunci,
    nomor: config.smpp_nomor,
    pengirim: senderOf(config),
    situs: config.alamat,
    tunggu_ms: config.smpp_ms,
  }
}

export function whatsappOf(config: Config): WhatsappOptions | null {
  const { whatsapp_token: token, whatsapp_rahasia: rahasia, whatsapp_kunci: kunci } = config
  if (config.whatsapp === '') return null
  const url = new URL(config.whatsapp)
  url.pathname = url.pathname.replace(/(?:\/messages)?\/?$/, '')
  const alamat = url.href
  const header = config.whatsapp_header
  const isMeta = url.hostname === 'graph.facebook.com'
  const hasId = findPhoneNumberId(alamat) !== ''
  if (isMeta && !hasId) throw wrong('SETARA_WHATSAPP', 'alamat yang diakhiri Phone number ID')
  if (url.username !== '' || url.password !== '')
    throw wrong('SETARA_WHATSAPP', 'alamat tanpa nama dan sandi')
  if (token === '') throw wrong('SETARA_WHATSAPP_TOKEN', 'token akses dari Meta atau penyedia')
  if (!/^[\w-]*$/.test(header))
    throw wrong('SETARA_WHATSAPP_HEADER', 'nama header saja, misalnya D360-API-KEY')
  if (rahasia === '' || (!hasId && rahasia.length < SHORTEST_SECRET))
    throw wrong(
      'SETARA_WHATSAPP_RAHASIA',
      'App secret dari Meta, atau rahasia webhook sepanjang 20 huruf atau lebih',
    )
  if (isMeta && kunci === '') throw wrong('SETARA_WHATSAPP_KUNCI', 'kata acak pilihan Anda')
  const nomor = readPhoneNumber(config.whatsapp_nomor) ?? ''
  return { alamat, nomor, token, header, rahasia, kunci, tunggu_ms: config.smpp_ms }
}

export function hasSms(config: Config): boolean {
  return config.smpp_alamat !== '' || config.gerbang !== ''
}

/** The number that pages and papers name; '' while no operator answers it. */
export function findSmsNumber(config: Config): string {
  return hasSms(config) && !isSenderName(config.smpp_nomor) ? config.smpp_nomor : ''
}

function senderOf({ smpp_pengirim, smpp_nomor }: Config): string {
  if (isSenderName(smpp_pengirim) && !/^[ -~]{1,11}$/.test(smpp_pengirim))
    throw wrong('SETARA_SMPP_PENGIRIM', 'nomor, atau nama sampai 11 huruf tanpa aksen')
  return smpp_pengirim || smpp_nomor
}

function wrong(nama: string, expected: string): LaunchProblem {
  return new LaunchProblem(
    ['terminal.galat.isiTidakSah', { nama }],
    `Isi dengan ${expected}. Lihat docs/operasi/pesan.md.`,
  )
}
