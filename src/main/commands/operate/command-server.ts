import { formatText } from '../../../platform/lib/words/words.ts'
import type { CommandInput } from '../command.ts'
import { createSetaraApp } from '../../server/public-app.ts'
import { createPublicParts } from '../../assembly/citizen.ts'
import { openFirstStart } from '../../install/first-start.tsx'
import { FIRST_START } from '../../install/first-start-pages.tsx'
import { lacksRegister, serveFirstStart } from '../../install/serve-first-start.tsx'
import { openInBrowser } from '../../adapters/open-in-browser.ts'
import { readOrigin } from '../../settings/origin.ts'
import { rememberRegister } from '../../settings/remembered-register.mjs'
import type { Config } from '../../settings/config.ts'
import { openModelIndividu } from '../../../records/linkage/model-individu.ts'
import { exitOnFailure, listen, serveUntilStopped } from '../../server/server.ts'
import { openSetara, type Setara } from '../../assembly/setara.ts'
import { startSms } from '../../assembly/sms.ts'
import { untilNeeded } from '../../adapters/until-stopped.ts'
import { watchStatus } from '../../status/status-watch.ts'
import { startWorker } from '../../worker/worker.ts'
import { tellReady } from './start-messages.ts'
import { distrustDerived } from '../../worker/distrust-derived.ts'
import { isMigratedInFuture } from '../../../platform/db/schema/applied.ts'
import { startHealthyHour } from '../../server/count-healthy-hour.ts'
import { saveMemory } from '../../server/save-memory.ts'

export async function run({ config, switches }: CommandInput): Promise<void> {
  if (!lacksRegister(config)) return serve(config, switches)
  await serveFirstStart(config, (made, freePort) => serve(made, switches, freePort))
}

/** `freePort` closes the first start, which answers until the site is ready. */
async function serve(
  config: Config,
  switches: CommandInput['switches'],
  freePort?: () => Promise<void>,
): Promise<void> {
  const setara = await openSetara(config)
  try {
    const publik = createPublicParts(setara)
    const app = createSetaraApp(setara, publik)
    const code = await openFirstStart(setara, app)
    if (setara.kode_desa) saveMemory()
    // before the port is taken over from a dead process or the first start: nobody answers meanwhile
    openModelIndividu()
    await app.ready()
    if (switches.has('pengganti') && !(await untilNeeded())) return await app.close()
    await distrustDerived(setara)
    await startHealthyHour(setara)
    await freePort?.()
    const address = await listen(setara, app)
    await exitOnFailure(setara, async () => {
      const sms = startSms(setara, publik)
      const worker = switches.has('pekerja') ? await startWorker(setara) : null
      void watchStatus(setara)
      await tellStart(setara, address)
      if (code) tellReady(config, 'terminal.server.belumDipasang', { address: address + FIRST_START }, code)
      else process.send?.('melayani')
      if (!code && setara.purpose === 'nyata') rememberRegister(config.data, process.env)
      if (code) await openInBrowser(address + FIRST_START)
      else if (setara.kode_desa && !freePort) await openOffice(config)
      await serveUntilStopped(setara, app, worker, sms)
    })
  } finally {
    await setara.close()
  }
}

async function openOffice(config: Config): Promise<void> {
  const address = `${readOrigin(config).origin}/petugas`
  console.log(formatText(config.bahasa, 'terminal.server.petugas', { address }))
  await openInBrowser(address)
}

async function tellStart(setara: Setara, address: string): Promise<void> {
  tellReady(setara.config, 'terminal.server.menyala', { purpose: setara.purpose, address })
  if (await isClockBack(setara)) console.log(formatText(setara.config.bahasa, 'terminal.server.jamMundur'))
}

/**
 * Is it earlier than the last migration? After a power cut a machine may wake up years ago, and every deadline would be
 * wrong. The site serves all the same: the clock may have been wrong on that day.
 */
async function isClockBack({ db, log, purpose }: Setara): Promise<boolean> {
  const isBack = (await isMigratedInFuture(db.pools.pekerja)) && purpose === 'nyata'
  if (isBack) log.warn('jam.mundur')
  return isBack
}
