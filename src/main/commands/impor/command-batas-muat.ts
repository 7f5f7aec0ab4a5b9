import { readFile, stat } from 'node:fs/promises'
import { runAct } from '../../../platform/audit/act.ts'
import { LaunchProblem } from '../../../platform/db/launch-problem.ts'
import { checkLimit } from '../../../platform/lib/limits.ts'
import { formatAngka } from '../../../platform/lib/words/format.ts'
import { readBatas, recordBatas, tellBatas } from '../../../measures/peta/load-batas.ts'
import { sistemOf } from '../../assembly/job-list.ts'
import { openSetara } from '../../assembly/setara.ts'
import type { CommandInput } from '../command.ts'
import { wrong } from '../option.ts'

/** Loads the boundaries of a file, for any region (docs/panduan/peta.md). */
export async function run({
  config,
  options,
  switches,
  arguments: [path = ''],
}: CommandInput): Promise<void> {
  const sumber = options['sumber']?.trim() ?? ''
  if (sumber.length < 3 || sumber.length > 100) throw wrong('sumber', 'nama sumbernya, 3 sampai 100 huruf')
  const read = await readBatas(await readBytes(path), '*', options['kolom'])
  for (const { title, rows } of tellBatas(read))
    console.log(
      [title, ...rows.map((row) => `  ${row.filter((cell) => typeof cell === 'string').join(': ')}`)].join(
        '\n',
      ),
    )
  if (switches.has('uji')) return console.log('Hanya uji: tidak ada yang disimpan.')
  const setara = await openSetara(config)
  try {
    await runAct(setara, sistemOf(config), (act) => recordBatas(act, read, { sumber, buatan: false }))
    console.log(`${formatAngka('id', read.list.length)} wilayah dimuat.`)
  } finally {
    await setara.close()
  }
}

async function readBytes(path: string): Promise<Buffer> {
  const unreadable = (error: unknown) => {
    throw new LaunchProblem(`Berkas ${path} tidak bisa dibaca.`, 'Periksa namanya, lalu ulangi.', error)
  }
  checkLimit('unpackedBytes', (await stat(path).catch(unreadable)).size)
  return readFile(path).catch(unreadable)
}
