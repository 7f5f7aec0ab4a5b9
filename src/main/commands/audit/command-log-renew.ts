import { findCheckpoint } from '../../../benefits/log/log-store.ts'
import { openRemoteLog } from '../../../benefits/log/witness/remote-log.ts'
import { catchUp, replaceKey, restartLog } from '../../../benefits/log/renew-log.ts'
import { type Act, runAct } from '../../../platform/audit/act.ts'
import { sistemOf } from '../../assembly/job-list.ts'
import { openSetara } from '../../assembly/setara.ts'
import type { Config } from '../../settings/config.ts'
import type { RunCommand } from '../command.ts'

export const runCatchUp: RunCommand = ({ config, arguments: [address = ''] }) =>
  change(
    config,
    async (act) => `${await catchUp(act, openRemoteLog(address))} entri diambil dari salinan saksi.`,
  )

export const runRestart: RunCommand = ({ config }) =>
  change(config, async (act) => {
    await restartLog(act, config.alamat)
    return 'Log baru dimulai. Beri tahu para saksi: mereka mengikutinya dengan folder baru.'
  })

export const runReplaceKey: RunCommand = ({ config }) =>
  change(config, async (act) => {
    await replaceKey(act)
    return 'Kunci baru diumumkan di dalam log. Kunci lama ikut menandatangani 90 hari lagi.'
  })

async function change(config: Config, work: (act: Act) => Promise<string>): Promise<void> {
  const setara = await openSetara(config)
  try {
    const said = await runAct(
      setara,
      sistemOf(config),
      async (act) => `${await work(act)}\n\n${(await findCheckpoint(act))?.note}`,
    )
    console.log(said)
  } finally {
    await setara.close()
  }
}
