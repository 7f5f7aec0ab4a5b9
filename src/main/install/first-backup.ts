import {
  createRecoveryKey,
  groupRecoveryKey,
  mendLookAlikes,
  type RecoveryKey,
} from '../../platform/cadangan/recovery-key.ts'
import { runCadangan, writeRecipient } from '../../platform/cadangan/run-cadangan.ts'
import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import { explain } from '../adapters/explain.ts'
import type { Terminal } from '../adapters/terminal.ts'
import type { Setara } from '../assembly/setara.ts'
import { planCadangan } from '../settings/config.ts'

/** What the terminal and the first start say about a new recovery key. */
export const RECOVERY_KEY_TEXTS = {
  about: 'Hanya kunci ini yang membuka cadangan. Mesin ini tidak menyimpannya.',
  advice: [
    'Tulis atau cetak dua lembar. Simpan di dua tempat terkunci, jangan di komputer ini.',
    'Tulis juga di lembar itu: ke mana cadangan disalin, dan cara masuk ke sana. Keduanya ikut hilang bersama mesin ini.',
    'Tanpa kunci ini tidak ada yang bisa membaca cadangan, juga pembuat program.',
  ],
  question: 'Sudah ditulis? Ketik kelompok huruf terakhirnya:',
} as const

/** Shows a new recovery key once, and goes on when somebody has written it down. */
export async function showRecoveryKey(home: string, { ask }: Terminal): Promise<void> {
  const key = createRecoveryKey()
  const { about, advice, question } = RECOVERY_KEY_TEXTS
  console.log(
    [`KUNCI PEMULIHAN. ${about}`, '', `  ${groupRecoveryKey(key).join(' ')}`, '', ...advice].join('\n'),
  )
  await ask(question, (typed) => requireLastGroup(key, typed))
  writeRecipient(home, key.publik)
}

export function requireLastGroup(key: RecoveryKey, typed: string): void {
  if (mendLookAlikes(typed) !== groupRecoveryKey(key).at(-1))
    throw new LaunchProblem('Belum sama.', 'Lihat ujung kunci di atas.')
}

/** Says what came of it. A failure must not hide the links that the installation ends with. */
export async function makeFirstBackup({ config, urls }: Setara): Promise<string> {
  try {
    await runCadangan(planCadangan(config, urls.setara_migrasi))
    return 'Cadangan pertama sudah dibuat, tetapi masih di mesin ini.'
  } catch (error) {
    return `Cadangan pertama belum jadi. ${explain(error)}`
  }
}
