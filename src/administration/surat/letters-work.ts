import { countItems } from '../../core/work/read-work.ts'
import { type Work, defineWork, dueAfter } from '../../core/work/work.ts'
import { countLetters, type LetterCount } from './count-letters.ts'
import { handKabar } from './hand-kabar.ts'
import { KABAR_PAGE, lettersHref } from './kabar-address.ts'
import { isVillage, LETTER_DAYS } from './waiting.ts'

/** One item for what one press records: a village's part of a print. A late letter becomes the head's own work as well. */
export const lettersWork: Work = defineWork('kabar', {
  cost: { kind: 'surat', class: 'batch', unit: 'village', minutes: 1.5 },
  owners: handKabar.oleh,
  whenLate: [],
  href: KABAR_PAGE,
  async waiting(act) {
    // the social office's own round crosses villages, and must not name a protected person's
    const villageOf = ({ kode_desa }: LetterCount): string | null => (isVillage(act) ? kode_desa : null)
    const rounds = Map.groupBy(await countLetters(act), (one) =>
      lettersHref(KABAR_PAGE, one.cetakan_id, villageOf(one)),
    )
    return [...rounds].flatMap(([href, letters]) =>
      letters.slice(0, 1).map((oldest) => ({
        due: dueAfter(oldest.since, LETTER_DAYS),
        jumlah: countItems(letters),
        kode_desa: villageOf(oldest),
        ...(!isVillage(act) && { since: oldest.since }),
        href,
      })),
    )
  },
})
