import { resolve } from 'node:path'
import { formatAngka } from '../../../platform/lib/words/format.ts'
import type { BackupFolders } from '../../../platform/cadangan/create-cadangan.ts'
import { type BackupPlan, hasRecipient, runCadangan } from '../../../platform/cadangan/run-cadangan.ts'
import { tryCadangan } from '../../../platform/cadangan/try-cadangan.ts'
import { LaunchProblem } from '../../../platform/db/launch-problem.ts'
import { prepareEmpty } from '../../../platform/db/prepare-database.ts'
import { hasKeyFiles } from '../../../platform/keys/key-file.ts'
import type { CommandInput } from '../command.ts'
import { type Config, findCopyDestinations, keyDir, planCadangan } from '../../settings/config.ts'
import { withTrialServer } from '../../assembly/backup-jobs.ts'
import { openServer } from '../../assembly/setara.ts'
import { openTerminal } from '../../adapters/terminal.ts'
import { copyCadangan } from '../../../platform/cadangan/copy-cadangan.ts'
import { isLocalDestination } from '../../../platform/cadangan/rclone.ts'
import { refuseTrashingDestination } from '../../../platform/cadangan/refuse-trash.ts'
import { formatOwnRegister } from '../../settings/remembered-register.mjs'
import { formatSettings, writeSettings } from '../../settings/settings-file.ts'
import { showRecoveryKey } from '../../install/first-backup.ts'

/** Makes a backup now. It changes no table, so it is also the first step of an upgrade. */
export async function run({ config, options, switches }: CommandInput): Promise<void> {
  if (!hasKeyFiles(keyDir(config)) && !hasRecipient(config.data))
    throw new LaunchProblem(
      `Di ${config.data} belum ada register yang bisa dicadangkan.`,
      'Periksa SETARA_DATA. Untuk memasang atau memulihkan register: npm run setara -- server --pekerja',
    )
  const notice = hasRecipient(config.data) ? '' : formatOwnRegister(config.data, process.env)
  if (notice && !switches.has('kunci-baru'))
    throw new LaunchProblem(
      notice,
      'Tidak ada yang dicadangkan. Untuk register di folder ini, tambahkan --kunci-baru.',
    )
  const named = readNamedDestinations(config, options)
  // a kept one goes on, since a register without copies is worse off
  if (named && options['kunci-jauh'] !== undefined) await refuseTrashingDestination(config.data, named.kunci)
  if (switches.has('kunci-baru') || !hasRecipient(config.data)) await handOutRecoveryKey(config)
  const server = await openServer(config)
  try {
    const urls = await prepareEmpty({ ...server, keyDir: keyDir(config) })
    console.log(`Mencadangkan ${config.data}; situs boleh tetap melayani ...`)
    const deleted: string[] = []
    const plan = planCadangan(config, urls.setara_migrasi)
    const made = await runCadangan({
      ...plan,
      ...(named && { comingSettings: formatSettings(asSettings(named)) }),
      onDeleted: (path) => deleted.push(path),
    })
    const size = `${formatAngka('id', Math.ceil(made.ukuran / 1e6))} MB`
    console.log(
      `Selesai, dan sudah dibaca ulang sampai akhir (${size}):\n  ${made.data.path}\n  ${made.kunci.path}`,
    )
    console.log(
      deleted.length === 0
        ? 'Tidak ada cadangan lama yang dihapus.'
        : ['Dihapus, karena sudah lebih dari seminggu dan ada yang lebih baru:', ...deleted].join('\n  '),
    )
    const hasDestination = await copyOff(config, plan, named)
    if (made.satu_disk && !hasDestination)
      console.log(
        'Cadangan ini masih di disk yang sama dengan registernya. Salin kedua berkas ke dua tempat lain yang berbeda: cadangkan --jauh TUJUAN --kunci-jauh TUJUAN',
      )
    if (!switches.has('coba')) return
    console.log('Menguji pemulihannya ...')
    await withTrialServer(config, (trial) => tryCadangan(made, urls.setara_migrasi, trial))
    console.log('Cadangan ini bisa dipulihkan.')
  } finally {
    await server.close()
  }
}

/** Null when the command names none. */
function readNamedDestinations(config: Config, options: CommandInput['options']): BackupFolders | null {
  const { jauh, 'kunci-jauh': kunciJauh } = options
  if (jauh === undefined && kunciJauh === undefined) return null
  const kept = findCopyDestinations(config)
  return {
    data: jauh === undefined ? (kept?.data ?? '') : resolveDestination(jauh),
    kunci: kunciJauh === undefined ? (kept?.kunci ?? '') : resolveDestination(kunciJauh),
  }
}

function asSettings({ data, kunci }: BackupFolders): Record<string, string> {
  return { SETARA_CADANGAN_JAUH: data, SETARA_CADANGAN_KUNCI_JAUH: kunci }
}

/**
 * Whether there are destinations. New ones are kept only once they have worked. A failure of the kept ones fails no
 * upgrade.
 */
async function copyOff(config: Config, plan: BackupPlan, named: BackupFolders | null): Promise<boolean> {
  const isNew = named !== null
  const destinations = named ?? findCopyDestinations(config)
  if (!destinations) return false
  console.log('Menyalin ke luar mesin ...')
  const copied = await copyCadangan(plan, destinations).catch((error: unknown) => {
    if (isNew || !(error instanceof LaunchProblem)) throw error
    console.error(`PERHATIAN: cadangan ini belum tersalin. ${error.message}\n${error.langkah}`)
    return false as const
  })
  if (copied === false) return true
  if (copied === null) {
    console.log('Penyalinan lain sedang berjalan. Ulangi sesudah itu selesai.')
    return !isNew
  }
  console.log(['Tersalin, dan sudah dibaca ulang:', ...copied].join('\n  '))
  if (!isNew) return true
  writeSettings(config.data, asSettings(destinations))
  console.log(
    'Cadangan berikutnya ikut disalin ke sana. Tulis kedua tujuan dan cara masuknya pada lembar kunci pemulihan.',
  )
  return true
}

function resolveDestination(typed: string): string {
  if (typed.includes("'"))
    throw new LaunchProblem(
      'Tujuan tidak boleh memuat tanda petik.',
      'Beri remote itu nama dengan rclone config.',
    )
  return typed !== '' && isLocalDestination(typed) ? resolve(typed) : typed
}

async function handOutRecoveryKey(config: Config): Promise<void> {
  const terminal = openTerminal()
  try {
    await showRecoveryKey(config.data, terminal)
  } finally {
    terminal.close()
  }
}
