import type { Act } from '../../platform/audit/act.ts'
import { say } from '../../platform/lib/language.ts'
import type { Cell, Choice, Look } from '../../core/perkara/look.ts'
import { formatMinute } from '../../core/periode/clock.ts'
import { findFailed } from './kerja-acts.ts'

/** The background jobs that fail, each with a way to try it again or to give it up. */
export async function lookKerja(act: Act): Promise<Look> {
  const title = say('noun.kerja')
  const failed = await findFailed(act)
  if (failed.length === 0) return { sections: [{ title, rows: [[say('kerja.lancar')]] }] }
  const columns = ['kerja.apa', 'kolom.keadaan', 'kerja.terakhir', 'retryKerja', 'discardKerja']
  const rows = failed.map(({ kerja_id, nama, kali, berhenti, galat, waktu }): Cell[] => {
    const link = (tindakan: string): Cell => ({
      text: say(tindakan),
      href: `/petugas/kerja/${tindakan}?kerja_id=${kerja_id}`,
    })
    const tag = berhenti
      ? ({ tag: say('kerja.berhenti'), tone: 'bad' } as const)
      : ({ tag: say('kerja.dicoba'), tone: 'warn' } as const)
    const state = { text: `${say('kerja.gagal', { kali, galat })} `, ...tag }
    const isMine = act.actor.peran === 'admin_kabkota'
    const links = isMine ? [link('retryKerja'), link('discardKerja')] : ['', '']
    return [nameOf(nama), state, formatMinute(waktu), ...links]
  })
  return { sections: [{ title, columns: columns.map((key) => say(key)), rows }] }
}

/** The failed jobs as options. */
export async function chooseKerja(act: Act): Promise<Choice[]> {
  return (await findFailed(act)).map(({ kerja_id, nama, waktu }) => ({
    value: kerja_id,
    text: `${nameOf(nama)}, ${formatMinute(waktu)}`,
  }))
}

function nameOf(nama: string): string {
  return say(`kerja.${nama.split('.')[0]}`)
}
