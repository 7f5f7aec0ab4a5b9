import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import type { Sambungan } from '../../platform/db/installation/sambungan.ts'
import { describeError } from '../../platform/lib/describe-error.ts'
import { type Config, readConfig } from '../settings/config.ts'
import { readSettings, writeSettings } from '../settings/settings-file.ts'
import type { Terminal } from '../adapters/terminal.ts'
import { trySambungan } from '../assembly/try-sambungan.ts'
import { askSender, trySender } from './ask-sender.ts'

/**
 * Dukcapil, e-mail and SMS, now or later. Each answer is tried before it is stored: it connects and signs in. Only
 * e-mail sends a test message, by default to the address in the operator's `kontak`.
 */
export async function askSambungan(
  config: Config,
  terminal: Terminal,
  { kontak, isHuman }: { kontak: string | null; isHuman: boolean },
): Promise<void> {
  const { ask } = terminal
  const home = config.data
  const isNow = await ask('Sambungkan Dukcapil, surel, dan SMS sekarang? [nanti]', (typed) =>
    /^y/i.test(typed),
  )
  if (!isNow) return
  console.log('  Enter melewati yang belum ada.')
  await ask('Dukcapil, misalnya https://nama:sandi@host/dukcapil/get_json/INSTANSI/METODE:', (typed) =>
    connect(home, 'dukcapil', typed, { SETARA_DUKCAPIL_URL: typed }),
  )
  const surel = await ask('Server surel, misalnya smtps://nama:sandi@host:', async (typed) => {
    await connect(home, 'surel', typed, { SETARA_SUREL: typed })
    return typed
  })
  if (surel !== '') await (isHuman ? askSender : trySender)({ ...config, surel }, kontak, terminal)
  const nomor = await ask('Nomor yang dikirimi SMS oleh warga:', (typed) => typed)
  if (nomor === '') return
  await ask('Operator SMS (SMPP), misalnya smpp://nama:sandi@host:2775:', (typed) =>
    connect(home, 'sms', typed, { ...readSmpp(typed), SETARA_SMPP_NOMOR: nomor }),
  )
}

/** Name and password have settings of their own. */
function readSmpp(typed: string): Record<string, string> {
  const url = URL.parse(typed)
  if (!url) return { SETARA_SMPP_ALAMAT: typed }
  const [name, password] = [url.username, url.password].map(decodeURIComponent)
  return {
    SETARA_SMPP_ALAMAT: `${url.protocol}//${url.host}`,
    ...(name && { SETARA_SMPP_PENGGUNA: name }),
    ...(password && { SETARA_SMPP_SANDI: password }),
  }
}

async function connect(
  home: string,
  sambungan: Sambungan,
  typed: string,
  settings: Readonly<Record<string, string>>,
): Promise<void> {
  if (typed === '') return
  const config = readConfig({ ...readSettings({ SETARA_DATA: home }), ...settings })
  try {
    await trySambungan(config, sambungan)
  } catch (error) {
    throw new LaunchProblem(
      `Belum terhubung (${describeError(error).kode || 'tidak dikenal'}).`,
      'Periksa alamat, nama, dan sandinya, atau tekan Enter untuk mengisinya nanti.',
      error,
    )
  }
  writeSettings(home, settings)
  if (sambungan !== 'surel') console.log('  Terhubung.')
}
