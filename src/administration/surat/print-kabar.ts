import { readFileSync } from 'node:fs'
import type { Act } from '../../platform/audit/act.ts'
import { renderPdf } from '../../platform/lib/formats/render-pdf.ts'
import { uuid7, uuidFrom } from '../../platform/lib/uuid.ts'
import { findFaktaBulk } from '../../core/penduduk/open-individu.ts'
import type { WilayahList } from '../../core/wilayah/wilayah.ts'
import { arrangeLetters, type Letter } from './arrange-letters.ts'
import { findLetterIds, recordCetakan, recordOfficePrint } from './cetakan-store.ts'
import { readDetails, shareKey } from './letter-details.ts'
import { findNoticeNeeds, pickRouted } from './letter-needs.ts'
import { readSharedForm, readShownForm } from '../../core/penduduk/akomodasi/letter-form.ts'
import { findOfficePrint } from './office-stack.ts'
import { findPrinted, findSurat, findUnprinted, type Surat } from './surat.ts'
import { writeLetter } from './write-letter.ts'
import { shownName } from '../../core/penduduk/individu.ts'

const TEMPLATE = readFileSync(new URL('kabar.typ', import.meta.url), 'utf8')

/**
 * Letters as a PDF, to fold. With a new id: those that nobody has printed. With the id of a print: what still waits of it, so
 * that a second click gives the same letters. Without an id: the first that wait, printed or not.
 */
export async function printKabar(act: Act, wilayah: WilayahList, asked?: string): Promise<Buffer> {
  const cetakan_id = asked ?? uuid7(act.now)
  const notices = await pickRouted(act, () => (asked ? findOfPrint(act, asked) : findSurat(act, cetakan_id)))
  await recordCetakan(act, cetakan_id, notices)
  return renderLetters(act, wilayah, cetakan_id, notices)
}

/** The social office's letters for the villages. A village records their delivery, with its own print if it has made one. */
export async function printForVillages(act: Act, wilayah: WilayahList, asked?: string): Promise<Buffer> {
  const cetakan_id = asked ?? uuid7(act.now)
  const notices = await pickRouted(act, () => findOfficePrint(act, cetakan_id))
  await recordCetakan(
    act,
    cetakan_id,
    notices.filter(({ isPrinted }) => !isPrinted),
  )
  return renderLetters(act, wilayah, cetakan_id, notices)
}

async function renderLetters(
  act: Act,
  wilayah: WilayahList,
  cetakan_id: string,
  notices: readonly Surat[],
): Promise<Buffer> {
  const facts = await findFaktaBulk(act, [...new Set(notices.map((one) => one.individu_id))])
  const needsOf = await findNoticeNeeds(act, notices)
  // a notice that had arrived before she asked to be seen alone stays out of the family's envelope too
  const isApart = (one: Surat): boolean => one.antar === null && readShownForm(act, needsOf(one)).isAlone
  const named = notices.map((one) => ({
    ...one,
    surat_id: isApart(one) ? uuidFrom(one.surat_id, one.individu_id) : one.surat_id,
    nama_lengkap: shownName(facts.get(one.individu_id) ?? { nama_lengkap: one.nama_lengkap ?? '' }),
  }))
  const letters: Letter[] = []
  for (const letter of await arrangeLetters(act, named)) letters.push(await shareKey(act, letter))
  const details = await readDetails(act, letters)
  if (details.isByOffice)
    await recordOfficePrint(
      act,
      cetakan_id,
      notices.filter(({ isOpen }) => isOpen),
    )
  const surat = letters.map((letter) => {
    // a need that came too late to change the route must not thicken what the village carries
    const forms = letter.notices.map((one) =>
      one.isOpen && one.antar === null ? readSharedForm(needsOf(one)) : readShownForm(act, needsOf(one)),
    )
    return writeLetter(letter, details, wilayah, forms)
  })
  return renderPdf(TEMPLATE, { isi: JSON.stringify({ surat }) })
}

async function findOfPrint(act: Act, cetakan_id: string): Promise<Surat[]> {
  const isKnown = (await findLetterIds(act, cetakan_id)).length > 0
  return isKnown ? findPrinted(act, cetakan_id, true) : findUnprinted(act, cetakan_id)
}
