import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import { WHOLE_NATION } from '../../platform/db/installation/layanan.ts'
import { PIHAK } from '../../platform/db/installation/pihak.ts'
import { isAlone, type Reach, type ReachWish, readParties, readRegencies } from './install-parties.ts'
import type { Terminal } from '../adapters/terminal.ts'

/**
 * Who works on this installation, and for which regencies. A regency on its own answers one question. Enter keeps
 * what a register has; a new one is offered to work alone.
 */
export async function askParties(
  { ask }: Pick<Terminal, 'ask'>,
  old: Reach,
  isNew: boolean,
): Promise<ReachWish> {
  const offered = isNew || isAlone(old) ? 'ya' : 'tidak'
  const worksAlone = await ask(
    `Dinas Sosial bekerja sendiri di sini, tanpa akun kementerian dan pihak lain? [${offered}]`,
    (typed) => readYes(typed || offered),
  )
  if (worksAlone && old.layanan.length === 1) return { luar: PIHAK }
  const present = PIHAK.filter((pihak) => !old.luar.includes(pihak))
  const parties = old.luar.length === 0 || isAlone(old) ? 'semua' : present.join(',')
  const luar = worksAlone
    ? PIHAK
    : await ask(`Siapa yang punya akun di sini (${PIHAK.join(', ')})? [${parties}]`, (typed) =>
        readParties(typed || parties),
      )
  const places = old.layanan.includes(WHOLE_NATION) ? 'semua' : old.layanan.join(',')
  const layanan = await ask(`Kabupaten dan kota mana yang dilayani, dengan koma? [${places}]`, (typed) =>
    readRegencies(typed || places),
  )
  return { luar, layanan }
}

function readYes(typed: string): boolean {
  if (/^(y|ya|t|tidak)$/i.test(typed)) return /^y/i.test(typed)
  throw new LaunchProblem('Belum bisa dibaca.', 'Jawab ya atau tidak.')
}
