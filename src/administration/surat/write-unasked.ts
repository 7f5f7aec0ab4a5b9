import { sayKabar } from '../../core/kabar/kabar.ts'
import { type Bahasa, fill, wordsIn } from '../../platform/lib/words/words.ts'
import type { Letter } from './arrange-letters.ts'
import type { Details } from './letter-details.ts'
import { writeSanggahan } from './letter-sanggahan.ts'
import { writeUsulanProgress } from './letter-proposals.ts'
import type { Surat } from './surat.ts'
import { joinSentences, type Message, NO_MESSAGE } from './write-messages.ts'

// Matters that somebody else may have begun. Their reader knows nothing of them but this letter.

/** Null for other notices. */
export function writeUnasked(bahasa: Bahasa, notice: Surat, details: Details): Message | null {
  const { suratKabar: words } = wordsIn(bahasa)
  const { kabar_id, kode, isOpen } = notice
  const [stated, progress] = [details.sanggahan.get(kabar_id), details.progress.get(kabar_id)]
  if (stated) return writeSanggahan(bahasa, notice, stated, details.now)
  if (progress) return writeUsulanProgress(bahasa, notice, progress)
  if (kode.startsWith('aduan.') && details.statedByTeam.has(kabar_id))
    return { ...NO_MESSAGE, hasil: sayKabar(bahasa, kode) }
  if (!isOpen || !isOwnDeath(notice)) return null
  const isPending = kode === 'individu.dikabarkan_meninggal'
  return {
    ...NO_MESSAGE,
    hasil: fill(isPending ? words.dikabarkan : words.duka, { nama: notice.nama_lengkap ?? '' }),
    kata: joinSentences(isPending && words.belumDicatat, words.berduka, words.masihHidup),
  }
}

/** It tells its person that they are said to have died. They or their family may open it. */
export function isOwnDeath({ kode }: Surat): boolean {
  return kode === 'individu.dikabarkan_meninggal' || kode === 'individu.tercatat_meninggal'
}

/** She may be alive, so the letter is for her or her family. One in her own form may hold private notices, and stays hers alone. */
export function findReportedDead(notices: readonly Surat[]): Surat | undefined {
  return notices.find((one) => one.isOpen && one.antar === null && isOwnDeath(one))
}

/** The first sentence of a letter about a proposal that its reader did not make. */
export function sayProposed(bahasa: Bahasa, { notices }: Letter): string | null {
  const isProposed = notices.some(({ isFromOutsider, isOpen, isDead }) => isFromOutsider && isOpen && !isDead)
  return isProposed ? wordsIn(bahasa).suratKabar.diusulkan : null
}
