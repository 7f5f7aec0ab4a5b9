import { LaunchProblem } from '../../../platform/db/launch-problem.ts'
import { followServer } from '../../../platform/db/cluster/standby.ts'
import type { CommandInput } from '../command.ts'
import { untilStopped } from '../../adapters/until-stopped.ts'

/** Keeps a copy of the main machine's database here, so that its loss loses nothing that was confirmed. */
export async function run({ config, arguments: [address = ''] }: CommandInput): Promise<void> {
  const [, host = '', port = ''] = /^(.+):(\d+)$/.exec(address) ?? []
  if (port === '')
    throw new LaunchProblem(
      'Alamat itu tidak bisa dibaca.',
      'Contoh: 127.0.0.1:5433. Lihat docs/operasi/siaga.md.',
    )
  let isOver = false
  void untilStopped().then(() => {
    isOver = true
  })
  console.log('Menyalin basis data mesin utama; situsnya tetap melayani ...')
  await followServer(
    config.data,
    { host, port: Number(port) },
    {
      ready: () =>
        console.log(
          'Siaga. Setiap kiriman kini tersimpan di dua mesin sebelum dijawab. Tekan Ctrl+C untuk berhenti.',
        ),
      isOver: () => isOver,
    },
  )
}
