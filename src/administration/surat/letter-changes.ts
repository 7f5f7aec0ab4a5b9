import type { Act } from '../../platform/audit/act.ts'
import { formatTanggal, formatTanggalOf } from '../../platform/lib/words/format.ts'
import { type Bahasa, fill, findText, formatText, wordsIn } from '../../platform/lib/words/words.ts'
import { ABSENCES, CLOSED_ABSENCE, CLOSED_CHANGE, OWN_CHANGES } from '../../core/kabar/changes.ts'
import type { IndividuFakta, IndividuVersi } from '../../core/penduduk/individu.ts'
import { expectedBirth } from '../../core/penduduk/kehamilan.ts'
import { findSeorangBulk } from '../../core/penduduk/merged-store.ts'
import { findFaktaBulk, findVersionsBulk } from '../../core/penduduk/open-individu.ts'
import { dateOf } from '../../core/periode/wib.ts'
import { findPeristiwa, isPrivate, type Peristiwa } from '../../records/individu/public.ts'
import { listChanges } from '../../core/kabar/tell-change.ts'
import { readPerubahan } from '../../records/perubahan/details.ts'
import type { Letter } from './arrange-letters.ts'
import type { Surat } from './surat.ts'

interface RecordedHealth {
  jenis: string
  fakta: IndividuFakta
}

/** The name of what has changed; or, in the social office's letter only, what is now recorded about her health. */
export type StatedChange = string | RecordedHealth

/** What each notice of changed data may say has changed. */
export async function readChanges(
  act: Act,
  letters: readonly Letter[],
  isByOffice: boolean,
): Promise<Map<string, StatedChange[]>> {
  const found = new Map<string, StatedChange[]>()
  for (const { notices, isForFamily } of letters)
    for (const notice of notices.filter(({ isOpen, isDead }) => isOpen && !isDead)) {
      const stored = await readStored(act, notice)
      const told = stored.filter((one) => !isForFamily || !OWN_CHANGES.includes(one))
      const closed =
        isByOffice && told.some((one) => one.startsWith(CLOSED_CHANGE)) ? await readClosed(act, notice) : []
      found.set(notice.kabar_id, [...told, ...closed])
    }
  return found
}

async function readStored(act: Act, { kode, perkara_id, berubah }: Surat): Promise<string[]> {
  if (kode !== 'perubahan.diubah' || perkara_id === null) return berubah?.split(' ') ?? []
  return [...(await readPerubahan(act, [perkara_id])).values()].map(({ kolom }) => kolom)
}

async function readClosed(
  act: Act,
  { individu_id, kode_kabkota, created_at, berubah }: Surat,
): Promise<StatedChange[]> {
  const isAbsence = berubah?.includes(CLOSED_ABSENCE) === true
  const records = (await findSeorangBulk(act, [individu_id])).get(individu_id) ?? [individu_id]
  // a notice has the time of its first event, and stands for the rest of that day (`tellChange`)
  const isCovered = (waktu: Date): boolean => waktu >= created_at && dateOf(waktu) === dateOf(created_at)
  const covered = (await findPeristiwa(act, { records, kode_kabkota })).filter(({ waktu }) =>
    isCovered(waktu),
  )
  if (isAbsence) return listKinds(covered.filter(({ jenis }) => ABSENCES.includes(jenis)))
  const versions = await findVersionsBulk(act, records)
  const kinds = listKinds(covered.flatMap((one) => nameClosed(one, versions.get(one.individu_id) ?? [])))
  // without such an event, a file has corrected a fact about health
  const named = kinds.filter((one) => one !== 'kesehatan')
  if (kinds.length === 0 || kinds.includes('kesehatan')) named.push('kesehatan')
  const fakta = (await findFaktaBulk(act, [individu_id])).get(individu_id)
  return named.flatMap((jenis) => (fakta ? [jenis, { jenis, fakta }] : [jenis]))
}

/** Each kind once, oldest first. */
function listKinds(events: readonly { jenis: string }[]): string[] {
  return [...new Set(events.map(({ jenis }) => jenis))].toReversed()
}

/** What the closed letter calls this event. Nothing if it is not private, or has changed nothing. */
function nameClosed(event: Peristiwa, versions: readonly IndividuVersi[]): { jenis: string }[] {
  const { individu_id, jenis, sebelum, sesudah } = event
  if (jenis !== 'perbaikan' && jenis !== 'disabilitas')
    return isPrivate(event) && !ABSENCES.includes(jenis) ? [{ jenis }] : []
  const [was, is] = [sebelum, sesudah].map((standings) => {
    const own = standings.find((one) => one.individu_id === individu_id)
    return versions.find(({ versi }) => versi === own?.versi)
  })
  if (!listChanges(was, is).includes(CLOSED_CHANGE)) return []
  const isIllness = Boolean(was?.sakit_menahun) !== Boolean(is?.sakit_menahun)
  return [{ jenis: jenis === 'perbaikan' || isIllness ? 'kesehatan' : jenis }]
}

/** Null when it is not known what changed, as in a notice of an earlier version. */
export function sayChanges(
  bahasa: Bahasa,
  { created_at }: Surat,
  changes: readonly StatedChange[] = [],
): string | null {
  const sentences = changes.flatMap((one) =>
    typeof one === 'string' ? (findText(bahasa, `suratUbah.hal.${one}`) ?? []) : sayRecorded(bahasa, one),
  )
  if (sentences.length === 0) return null
  const day = formatText(bahasa, 'suratUbah.tanggal', { tanggal: formatTanggalOf(bahasa, created_at) })
  return [day, ...new Set(sentences)].join(' ')
}

/** What the register holds now, so that she can tell whether it is right. */
function sayRecorded(bahasa: Bahasa, { jenis, fakta }: RecordedHealth): string[] {
  const { kini: words } = wordsIn(bahasa).suratUbah
  const { disabilitas, sakit_menahun, hamil_sampai } = fakta
  if (jenis === 'kehamilan' && hamil_sampai !== null)
    return [fill(words.hamil, { tanggal: formatTanggal(bahasa, expectedBirth(hamil_sampai)) })]
  if (jenis !== 'disabilitas' && jenis !== 'kesehatan') return []
  const hard = (disabilitas ?? []).map(
    (one) => findText(bahasa, `usul.pertanyaan.kesulitan.pilihan.${one}.teks`) ?? words.lain,
  )
  return [
    hard.length > 0 && fill(words.sulit, { hal: [...new Set(hard)].join('; ').toLowerCase() }),
    disabilitas?.length === 0 && words.tanpaSulit,
    jenis === 'kesehatan' && sakit_menahun === true && words.sakit,
    jenis === 'kesehatan' && sakit_menahun === false && words.tanpaSakit,
  ].filter((one) => one !== false)
}
