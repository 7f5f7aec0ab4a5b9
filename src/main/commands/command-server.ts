import type { Purpose } from '../../platform/db/prepare-database.ts'
import type { CommandInput } from './command.ts'
import { createSetaraApp } from '../server/public-app.ts'
import { createPublicParts } from '../assembly/citizen.ts'
import { FIRST_START, openFirstStart } from '../install/first-start.tsx'
import { openModelIndividu } from '../assembly/model-individu.ts'
import { listen, serveUntilStopped } from '../server/server.ts'
import { openSetara, type Setara } from '../assembly/setara.ts'
import { startSms } from '../assembly/sms.ts'
import { untilNeeded } from '../adapters/until-stopped.ts'
import { startWorker } from '../worker/worker.ts'
import { sayIn, tellReady } from './start-messages.ts'

const KINDS: Readonly<Record<Purpose, { id: string; en: string }>> = {
  nyata: { id: 'Register orang sungguhan.', en: 'A register of real people.' },
  latihan: { id: 'Register latihan.', en: 'A practice register.' },
  contoh: { id: 'Register contoh.', en: 'A demo register.' },
}

export async function run({ config, switches }: CommandInput): Promise<void> {
  const setara = await openSetara(config)
  try {
    const publik = createPublicParts(setara)
    const app = createSetaraApp(setara, publik)
    const code = await openFirstStart(setara, app)
    if (switches.has('pengganti')) {
      openModelIndividu()
      await app.ready()
      if (!(await untilNeeded())) return await app.close()
    }
    const address = await listen(setara, app)
    const worker = switches.has('pekerja') ? await startWorker(setara) : null
    await tellStart(setara, address)
    if (code)
      tellReady(
        config,
        `Register ini belum dipasang. Buka ${address}${FIRST_START}, dan ketik kode ini: ${code}`,
        `This register is not set up yet. Open ${address}${FIRST_START}, and type the code above.`,
      )
    else process.send?.('melayani')
    await serveUntilStopped(setara, app, worker, startSms(setara, publik))
  } finally {
    await setara.close()
  }
}

async function tellStart(setara: Setara, address: string): Promise<void> {
  const { id, en } = KINDS[setara.purpose]
  tellReady(
    setara.config,
    `${id} Situs menyala di ${address}. Tekan Ctrl+C untuk berhenti.`,
    `${en} The site is running; in English at ${address}/en. Press Ctrl+C to stop.`,
  )
  if (await isClockBack(setara))
    console.log(
      sayIn(
        setara.config,
        'Jam mesin ini lebih awal daripada hari versi ini dipasang. Periksa sekarang: timedatectl',
        'The clock of this machine is earlier than the day when this version was installed. Check it now: timedatectl',
      ),
    )
}

/**
 * Is it earlier than the last migration? After a power cut a machine may wake up years ago, and every deadline would be
 * wrong. The site serves all the same: the clock may have been wrong on that day.
 */
async function isClockBack({ db, log, purpose }: Setara): Promise<boolean> {
  const { rows } = await db.pools.pekerja.query<{ mundur: boolean }>(
    'select max(diterapkan_at) > now() as mundur from migrasi',
  )
  const isBack = purpose === 'nyata' && rows[0]?.mundur === true
  if (isBack) log.warn('jam.mundur')
  return isBack
}
