import { readFileSync } from 'node:fs'
import type { Act } from '../../platform/audit/act.ts'
import { renderPdf } from '../../platform/lib/formats/render-pdf.ts'
import { uuid7, uuidFrom } from '../../platform/lib/uuid.ts'
import { findFaktaBulk } from '../../core/penduduk/open-individu.ts'
import type { WilayahList } from '../../core/wilayah/wilayah.ts'
import { arrangeLetters, type Letter } from './arrange-letters.ts'
import { findLetterIds, recordCetakan, recordOfficePrint, recordSent } from './cetakan-store.ts'
import { recordPrintedDays } from './letter-days.ts'
import { readDetails } from './letter-details.ts'
import { giveLetterKeys } from './letter-keys.ts'
import { findNoticeNeeds, pickRouted } from './letter-needs.ts'
import { type LetterForm, readSharedForm, readShownForm } from '../../core/penduduk/akomodasi/letter-form.ts'
import { type DeliverySheet, writeSheet } from './delivery-sheet.ts'
import { pickOfficePrint } from './office-stack.ts'
import { findRequested } from './on-request.ts'
import { isVillage } from './waiting.ts'
import { findPrinted, findSurat, findUnprinted, type Surat } from './surat.ts'
import { type Formed, writeLetter } from './write-letter.ts'
import { shownName } from '../../core/penduduk/individu.ts'

const TEMPLATE = readFileSync(new URL('kabar.typ', import.meta.url), 'utf8')

/**
 * Letters as a PDF, to fold. With a new id: those that nobody has printed. With the id of a print: what still waits of it, so
 * that a second click gives the same letters. Without an id: the first that wait, printed or not. For the social office's
 * closed letters, the village gets their delivery sheet.
 */
export async function printKabar(
  act: Act,
  wilayah: WilayahList,
  asked?: string,
  kode_desa?: string,
): Promise<Buffer> {
  const cetakan_id = asked ?? uuid7(act.now)
  const notices = await pickRouted(act, () =>
    asked ? findOfPrint(act, asked, kode_desa) : findSurat(act, cetakan_id),
  )
  const isOwn = ({ isShut }: Surat): boolean => !isShut || !isVillage(act)
  await recordCetakan(
    act,
    cetakan_id,
    notices.filter((one) => isOwn(one) || !one.isPrinted),
  )
  const closed = await addressLetters(
    act,
    notices.filter((one) => !isOwn(one)),
  )
  const own = await addressLetters(act, notices.filter(isOwn))
  const written = await writeLetters(act, wilayah, own, cetakan_id)
  return render([...bundleByVillage(act, wilayah, closed), { pengantar: null, surat: [...written.values()] }])
}

/** The social office's letters, each village's behind its delivery sheet. */
export async function printForVillages(act: Act, wilayah: WilayahList, asked?: string): Promise<Buffer> {
  const cetakan_id = asked ?? uuid7(act.now)
  const notices = await pickRouted(act, () => pickOfficePrint(act, cetakan_id))
  const fresh = notices.filter(({ isShut }) => !isShut)
  await recordCetakan(act, cetakan_id, fresh)
  await recordSent(act, fresh)
  const letters = await addressLetters(act, notices)
  return render(bundleByVillage(act, wilayah, letters, await writeLetters(act, wilayah, letters, cetakan_id)))
}

/** A copy of somebody's recent notices. It replaces no letter and starts no time limit. */
export async function printRequested(act: Act, wilayah: WilayahList, individu_id: string): Promise<Buffer> {
  const letters = await addressLetters(act, await findRequested(act, individu_id))
  const written = await writeLetters(act, wilayah, letters, null)
  return render([{ pengantar: null, surat: [...written.values()] }])
}

async function findOfPrint(act: Act, cetakan_id: string, kode_desa?: string): Promise<Surat[]> {
  const isKnown = (await findLetterIds(act, cetakan_id)).length > 0
  return isKnown ? findPrinted(act, cetakan_id, kode_desa, true) : findUnprinted(act, cetakan_id, kode_desa)
}

async function addressLetters(act: Act, notices: readonly Surat[]): Promise<Letter[]> {
  if (notices.length === 0) return []
  const facts = await findFaktaBulk(act, [...new Set(notices.map((one) => one.individu_id))])
  const needsOf = await findNoticeNeeds(act, notices)
  // a notice that had arrived before she asked to be seen alone stays out of the family's envelope too
  const isApart = (one: Surat): boolean => one.antar === null && readShownForm(act, needsOf(one)).isAlone
  const named = notices.map((one) => ({
    ...one,
    surat_id: isApart(one) ? uuidFrom(one.surat_id, one.individu_id) : one.surat_id,
    nama_lengkap: shownName(facts.get(one.individu_id) ?? { nama_lengkap: one.nama_lengkap ?? '' }),
  }))
  return arrangeLetters(act, named)
}

/** By letter. With a print's id, it notes which notices now stand on paper with all that they say. */
async function writeLetters(
  act: Act,
  wilayah: WilayahList,
  addressed: readonly Letter[],
  cetakan_id: string | null,
): Promise<Map<string, Formed[]>> {
  const letters: Letter[] = []
  for (const letter of addressed) letters.push(await giveLetterKeys(act, letter))
  const notices = letters.flatMap((one) => one.notices)
  const details = await readDetails(act, letters)
  await recordPrintedDays(act, letters, details)
  const stated = notices.filter((one) =>
    one.isOpen ? details.isByOffice : details.statedByTeam.has(one.kabar_id),
  )
  if (cetakan_id !== null) await recordOfficePrint(act, cetakan_id, stated)
  const needsOf = await findNoticeNeeds(act, notices)
  // a need that came too late to change the route must not thicken what the village carries
  const formOf = (one: Surat): LetterForm =>
    cetakan_id !== null && one.isOpen && !one.isCarriedByOffice && one.antar !== 'tertutup'
      ? readSharedForm(needsOf(one))
      : readShownForm(act, needsOf(one))
  return new Map(
    letters.map((one) => [one.surat_id, writeLetter(one, details, wilayah, one.notices.map(formOf))]),
  )
}

interface Bundle {
  pengantar: DeliverySheet | null
  surat: Formed[][]
}

function bundleByVillage(
  act: Act,
  wilayah: WilayahList,
  letters: readonly Letter[],
  written: ReadonlyMap<string, Formed[]> = new Map(),
): Bundle[] {
  return [...Map.groupBy(letters, ({ first }) => first.kode_desa)].map(([kode_desa, own]) => ({
    pengantar: writeSheet(kode_desa, own, wilayah, act),
    surat: own.map(({ surat_id }) => written.get(surat_id)).filter((one) => one !== undefined),
  }))
}

async function render(bundles: readonly Bundle[]): Promise<Buffer> {
  const berkas = bundles.filter(({ pengantar, surat }) => pengantar !== null || surat.length > 0)
  return renderPdf(TEMPLATE, { isi: JSON.stringify({ berkas }) })
}
