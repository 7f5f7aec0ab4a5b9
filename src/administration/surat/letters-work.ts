import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { countItems } from '../../core/work/read-work.ts'
import { type Work, defineWork, dueAfter, type WorkItem } from '../../core/work/work.ts'
import { countLetters, countStack, findOldestLetter, type LetterCount } from './count-letters.ts'
import { handKabar } from './hand-kabar.ts'
import { KABAR_PAGE, lettersHref } from './kabar-address.ts'
import { IS_PRINTED, isVillage, LETTER_DAYS, waitsFor } from './waiting.ts'

/** One item for what one press records: a village's part of a print. A late letter becomes the head's own work as well. */
export const lettersWork: Work = defineWork('kabar', {
  cost: { kind: 'surat', class: 'batch', unit: 'village', minutes: 1.5 },
  owners: handKabar.oleh,
  whenLate: [],
  href: KABAR_PAGE,
  waiting: async (act) => listRounds(act, await readLetters(act, countStack)),
  async uncounted(act) {
    const rounds = listRounds(act, await readLetters(act, findOldestLetter))
    return isVillage(act) ? rounds : rounds.map(({ jumlah: _partly, ...item }) => item)
  },
})

/** The head may have the late letters of every village, so the social office reads of its unprinted ones only the first. */
async function readLetters(act: Act, readUnprinted: typeof countStack): Promise<LetterCount[]> {
  if (isVillage(act)) return countLetters(act)
  const printed = await countLetters(act, sql`${waitsFor(act)} and ${IS_PRINTED}`)
  return [...printed, ...(await readUnprinted(act, sql`${waitsFor(act)} and not ${IS_PRINTED}`))]
}

function listRounds(act: Act, counts: readonly LetterCount[]): WorkItem[] {
  // the social office's own round crosses villages, and must not name a protected person's
  const villageOf = ({ kode_desa }: LetterCount): string | null => (isVillage(act) ? kode_desa : null)
  const rounds = Map.groupBy(counts, (one) => lettersHref(KABAR_PAGE, one.cetakan_id, villageOf(one)))
  return [...rounds].flatMap(([href, letters]) =>
    letters.slice(0, 1).map((oldest) => ({
      due: dueAfter(oldest.since, LETTER_DAYS),
      jumlah: countItems(letters),
      ...(oldest.isCapped && { isCapped: true }),
      kode_desa: villageOf(oldest),
      ...(!isVillage(act) && { since: oldest.since }),
      href,
    })),
  )
}
