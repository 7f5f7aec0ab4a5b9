import type { Cell } from '../../../core/perkara/look.ts'
import { say } from '../../../platform/lib/language.ts'
import type { Content } from '../pertolongan.ts'
import type { Rekaman } from './rekaman.ts'

export const REKAMAN_PATH = '/petugas/rekaman'

/** A note's row in its thread: a player, or why there is none. */
export function describeNote({ rekaman_id, isVideo, type, loss }: Rekaman): Cell {
  const text = nameNote(isVideo)
  if (loss)
    return {
      text: `${text}. ${say(`pertolongan.rekaman.${loss}`)} `,
      tag: say('pertolongan.rekaman.hilang'),
      tone: 'bad',
    }
  if (type === undefined) return { text: `${text} `, tag: say('pertolongan.rekaman.menunggu'), tone: 'warn' }
  return { text, href: `${REKAMAN_PATH}/${rekaman_id}`, player: isVideo ? 'video' : 'audio' }
}

export function nameNote(isVideo: boolean): string {
  return say(isVideo ? 'pertolongan.rekaman.video' : 'pertolongan.rekaman.suara')
}

/** The keys under `pertolongan.saran` that a request's notes call for. */
export function adviseOnNotes({ pesan }: Content): string[] {
  const notes = pesan.filter(({ rekaman }) => rekaman && !rekaman.loss)
  return [
    ...(notes.length > 0 ? ['rekaman'] : []),
    ...(notes.some(({ rekaman }) => rekaman?.isVideo) ? ['video'] : []),
    ...(notes.some(({ kanal }) => kanal === 'web') ? ['rekaman_kunjungan'] : []),
  ]
}
