import type { VNode } from 'preact'
import type { Act } from '../../../platform/audit/act.ts'
import { readOffMachine } from '../../../platform/cadangan/off-machine.ts'
import { DAY_MS } from '../../../platform/lib/duration.ts'
import { say } from '../../../platform/lib/language.ts'
import { formatDay, formatMinute } from '../../../core/periode/clock.ts'
import { BACKUP_DOWNLOAD } from './download-routes.ts'

const WEEK_MS = 7 * DAY_MS

export interface BackupState {
  /** Why a download is needed now. */
  reasons: string[]
  state: string
}

export async function readBackupState(act: Act): Promise<BackupState> {
  const { copiedAt, uncopiedSince, erasedAt } = await readOffMachine(act)
  const reasons: string[] = []
  if (uncopiedSince && act.now.getTime() - uncopiedSince.getTime() >= WEEK_MS)
    reasons.push(say('cadangan.unduh.seminggu', { hari: formatDay(uncopiedSince) }))
  if (erasedAt) reasons.push(say('cadangan.unduh.dihapus', { hari: formatDay(erasedAt) }))
  const state = copiedAt
    ? say('cadangan.unduh.terakhir', { kapan: formatMinute(copiedAt) })
    : say('cadangan.unduh.belum')
  return { reasons, state }
}

/** On a village operator's home page. */
export function BackupCard({ reasons, state }: BackupState): VNode {
  const isDue = reasons.length > 0
  return (
    <section class={isDue ? 'card problem' : 'card'}>
      <div class="row">
        <h2>{say('cadangan.unduh.judul')}</h2>
        <a class={isDue ? 'button last' : 'button quiet last'} href={BACKUP_DOWNLOAD}>
          {say('cadangan.unduh.tombol')}
        </a>
      </div>
      {reasons.map((reason) => (
        <p>{reason}</p>
      ))}
      <p>{`${state} ${say('cadangan.unduh.simpan')}`}</p>
    </section>
  )
}
