import { randomUUID } from 'node:crypto'
import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import { describeError } from '../../platform/lib/describe-error.ts'
import type { Terminal } from '../adapters/terminal.ts'
import { trySambungan } from '../assembly/try-sambungan.ts'
import { type Config, NO_SENDER } from '../settings/config.ts'
import { writeSettings } from '../settings/settings-file.ts'
import { chooseSender, listAddresses } from '../settings/surel-sender.ts'

const LATER = 'nanti'
const UNTRIED = '  Pesan uji belum terkirim. Kirim nanti dengan Uji layanan di menu Kantor.'

/** Asks for sender and recipient until the mail server takes a test message. Signing in proves neither. */
export async function askSender(config: Config, kontak: string | null, { ask }: Terminal): Promise<void> {
  let [dari, ke] = [chooseSender(config), listAddresses(kontak)[0] ?? LATER]
  do {
    dari = await ask(`Alamat pengirim surel [${dari}]:`, (typed) => (typed ? readAddress(typed) : dari))
    ke = await ask(`Kirim pesan uji ke alamat mana, atau ${LATER}? [${ke}]`, (typed) =>
      typed === '' || typed === LATER ? typed || ke : readAddress(typed),
    )
  } while (ke !== LATER && !(await sendTest({ ...config, surel_dari: dari }, ke)))
  writeSettings(config.data, { SETARA_SUREL_DARI: dari })
  if (ke === LATER) console.log(UNTRIED)
}

/** A script answers by position, so it gets no further question, and a refusal does not stop it. */
export async function trySender(config: Config, kontak: string | null): Promise<void> {
  if (config.surel_dari !== NO_SENDER) writeSettings(config.data, { SETARA_SUREL_DARI: config.surel_dari })
  const [ke] = listAddresses(kontak)
  if (ke) await sendTest(config, ke)
  else console.log(`  Terhubung.\n${UNTRIED}`)
}

function readAddress(typed: string): string {
  if (listAddresses(typed).length === 1) return typed
  throw new LaunchProblem('Itu bukan satu alamat surel.', 'Contoh: setara@bogorkab.go.id')
}

async function sendTest(config: Config, ke: string): Promise<boolean> {
  const message = `Pesan uji dari ${chooseSender(config)} ke ${ke}`
  try {
    await trySambungan(config, 'surel', { id: randomUUID(), ke })
  } catch (error) {
    const { kode } = describeError(error)
    const step = ['EENVELOPE', 'EMESSAGE'].includes(kode)
      ? 'Periksa penerimanya, dan pakai pengirim yang diizinkan server itu (SETARA_SUREL_DARI).'
      : 'Periksa server surelnya.'
    console.log(`  ${message} tidak terkirim (${Object(error).responseCode ?? kode}). ${step}`)
    return false
  }
  console.log(`  Terhubung.\n  ${message} diterima server surel. Periksa kotak masuk dan folder spam.`)
  return true
}
