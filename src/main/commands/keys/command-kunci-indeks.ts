import { formatAngka } from '../../../platform/lib/words/format.ts'
import { type Act, runAct } from '../../../platform/audit/act.ts'
import { addKey } from '../../../platform/keys/key-file.ts'
import { type Reindexed, reindexFamilies, reindexPeople } from '../../../core/penduduk/search/reindex.ts'
import type { CommandInput } from '../command.ts'
import { keyDir } from '../../settings/config.ts'
import { sistemOf } from '../../assembly/job-list.ts'
import { openSetara } from '../../assembly/setara.ts'
import { writeCommand } from '../write-command.ts'

/**
 * Replaces the key of the indexes by which people and families are found. First every server learns the new key, then
 * `--lanjut` moves everybody to it, while the site serves.
 */
export async function run({ config, switches }: CommandInput): Promise<void> {
  if (!switches.has('lanjut')) {
    console.log(`Kunci baru: indeks-${addKey(keyDir(config), 'indeks')}. Buat cadangan folder kunci.`)
    console.log(
      'Server di mesin ini memakainya dalam beberapa detik. Ada mesin lain? Salin folder kunci ke sana.',
    )
    console.log(`Lalu jalankan: ${writeCommand('kunci indeks --lanjut', config.data)}`)
    return
  }
  const setara = await openSetara(config)
  const sistem = sistemOf(config)
  const moveAll = async (apa: string, move: (act: Act, after: string | null) => Promise<Reindexed>) => {
    let total = 0
    for (let last: string | null = null; ;) {
      const step: Reindexed = await runAct(setara, sistem, (act) => move(act, last))
      total += step.jumlah
      if (step.jumlah > 0) console.error(`${formatAngka('id', total)} ${apa} sudah pindah`)
      last = step.last
      if (last === null) return total
    }
  }
  try {
    const orang = await moveAll('orang', reindexPeople)
    const keluarga = await moveAll('keluarga', reindexFamilies)
    console.log(
      `Selesai: ${formatAngka('id', orang)} orang dan ${formatAngka('id', keluarga)} keluarga pindah ke kunci yang baru.`,
    )
  } finally {
    await setara.close()
  }
}
