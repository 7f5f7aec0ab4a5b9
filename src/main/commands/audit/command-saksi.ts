import { once } from 'node:events'
import { resolve } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { openRemoteLog } from '../../../benefits/log/witness/remote-log.ts'
import { LogWitness } from '../../../benefits/log/witness/witness.ts'
import { openWitnessFolder } from '../../../benefits/log/witness/witness-folder.ts'
import { createWitnessServer } from '../../../benefits/log/witness/witness-server.ts'
import { LaunchProblem } from '../../../platform/db/launch-problem.ts'
import { explain } from '../../adapters/explain.ts'
import { untilStopped } from '../../adapters/until-stopped.ts'
import type { CommandInput } from '../command.ts'
import { readGiven, readLogKey } from './command-log-periksa.ts'
import { readNumber } from '../option.ts'

const EVERY_MS = 30_000
const ALARMED = 3

/** Follows a site's log until it is stopped. Exit code 3: an alarm, whose evidence is in the folder. */
export async function run({ options, switches, arguments: [address = ''] }: CommandInput): Promise<number> {
  const { nama = '', folder = '', host } = options
  if (!/^[^\s+@]+$/.test(nama))
    throw new LaunchProblem(
      '--nama tidak boleh memuat spasi, + atau @.',
      'Contoh: --nama saksi.lembaga.or.id',
    )
  const witness = new LogWitness(
    nama,
    openWitnessFolder(resolve(folder)),
    openRemoteLog(address),
    readLogKey(options['kunci']),
  )
  witness.onSelisih = (line) => console.log(`Situsnya mengumumkan selisih dengan log: ${line}`)
  await witness.follow()
  if (options['janji']) await takePromise(witness, options['janji'])
  if (witness.alarm === '')
    console.log(
      `Log diikuti sampai ${witness.copied?.size} entri. Kuncinya: ${witness.folder.read('vkey').trim()}`,
    )
  if (witness.alarm === '' && !switches.has('sekali'))
    await serve(witness, readNumber(options, 'port', 0, 65_535), host)
  if (witness.alarm === '') return 0
  console.error(
    `${witness.alarm}\nBuktinya tersimpan di ${witness.folder.path}. Untuk mengikuti log lagi, pakai folder baru.`,
  )
  return ALARMED
}

async function takePromise(witness: LogWitness, path: string): Promise<void> {
  if (!(await witness.takePromise((await readGiven(path)).toString())))
    throw new LaunchProblem(`${path} bukan janji yang sah dari log ini.`, 'Minta berkas janji.txt yang utuh.')
  await witness.follow()
}

async function serve(witness: LogWitness, port: number, host: string | undefined): Promise<void> {
  const server = createWitnessServer(witness).listen(port, host)
  await once(server, 'listening').catch((error: unknown) => {
    throw new LaunchProblem(`Porta ${port} tidak bisa dipakai.`, 'Pilih yang lain dengan --port.', error)
  })
  const own = `http://${host}:${Object(server.address()).port}`
  console.log(
    `Berikan kepada pengelola situs, dengan alamat umum mesin ini:\nSETARA_SAKSI=${witness.signer.vkey}@${own}`,
  )
  const stopped = untilStopped().then(() => true)
  while (witness.alarm === '' && !(await Promise.race([stopped, sleep(EVERY_MS, false, { ref: false })])))
    await witness.follow().catch((error: unknown) => console.error(explain(error)))
  server.closeAllConnections()
  server.close()
}
