import pg from 'pg'
import { formatAngka } from '../../../platform/lib/words/format.ts'
import { withClient } from '../../../platform/db/prepare-database.ts'
import { runTx } from '../../../platform/db/transaction.ts'
import { addKey, dropOldKeks, readKeyFiles } from '../../../platform/keys/key-file.ts'
import { refuseOldKeks, type Rewrapped, rewrapNext } from '../../../platform/keys/rewrap.ts'
import type { CommandInput } from '../command.ts'
import { keyDir } from '../../settings/config.ts'
import { sistemOf } from '../../assembly/job-list.ts'
import { openSetara, type Setara } from '../../assembly/setara.ts'
import { writeCommand } from '../write-command.ts'

/**
 * Replaces the key that encrypts everybody's keys, while the site serves. Interrupted, it is continued with --lanjut.
 * Afterwards --buang throws the old key away, and with it everything that older backups of the keys could open.
 */
export async function run({ config, switches }: CommandInput): Promise<void> {
  const isNew = !switches.has('lanjut') && !switches.has('buang')
  if (isNew) console.log(`Kunci baru: kek-${addKey(keyDir(config), 'kek')}. Buat cadangan folder kunci.`)
  const setara = await openSetara(config)
  try {
    await rewrapAll(setara)
    if (switches.has('buang')) await throwAway(setara)
    else
      console.log(
        `Punya mesin lain? Salin folder kunci ke sana. Lalu jalankan: ${writeCommand('kunci ganti --buang', config.data)}`,
      )
  } finally {
    await setara.close()
  }
}

async function rewrapAll({ db, keystore, config }: Setara): Promise<void> {
  const sistem = sistemOf(config)
  const next = (after: string | null): Promise<Rewrapped> =>
    runTx(db, sistem, (tx) => rewrapNext({ tx, keystore }, after))
  let total = 0
  let step = await next(null)
  for (; ; step = await next(step.last)) {
    total += step.jumlah
    if (step.jumlah > 0) console.error(`${formatAngka('id', total)} kunci sudah disandikan ulang`)
    if (step.last === null) break
  }
  console.log(`Selesai: ${formatAngka('id', total)} kunci disandikan ulang.`)
}

async function throwAway({ config, urls }: Setara): Promise<void> {
  const version = Math.max(...readKeyFiles(keyDir(config)).kek.keys())
  try {
    await withClient(urls.setara_migrasi, (owner) => refuseOldKeks(owner, version))
  } catch (error) {
    if (!(error instanceof pg.DatabaseError) || error.constraint !== 'keys_kek') throw error
    console.log('Sebuah server masih memakai kunci lama. Salin folder kunci ke mesinnya, lalu ulangi.')
    return
  }
  dropOldKeks(keyDir(config), version)
  console.log('Kunci lama sudah dibuang. Cadangan kunci yang lebih lama tidak bisa dibuka lagi.')
}
