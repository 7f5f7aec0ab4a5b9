import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { formatTanggal } from '../../periode/calendar.ts'
import { dateOf } from '../../periode/wib.ts'
import { findOfficerNames } from '../../petugas/officer-names.ts'
import type { Cell, FindChoices, Section } from '../look.ts'
import { findShownNames, lookComparison } from './compared-rows.ts'
import { type FileDoor, isOwnOffice, type Undo } from './take-back-file.ts'
import { findComparison, findUnggahan, listUnggahan, type Unggahan } from './unggahan-store.ts'

const MOST_NAMED = 100

/** A door's newest files. `mayBegin`: this officer gets the link that takes one back. */
export async function lookUnggahan(
  act: Act,
  door: FileDoor,
  { mayBegin, anggaran_id = null }: { mayBegin: boolean; anggaran_id?: string | null },
): Promise<Section> {
  const files = await listUnggahan(
    act,
    sql`tindakan = any (${door.acts}::text[]) and anggaran_id is not distinct from ${anggaran_id}::uuid`,
  )
  const senders = await findOfficerNames(
    act,
    files.map(({ petugas_id }) => petugas_id),
  )
  const stateOf = async (file: Unggahan): Promise<Cell> => {
    const { unggahan_id, penarik_id, tetap } = file
    if (tetap?.length) return say('unggahan.ditarik_kecuali', { nama: await formatPeople(act, tetap) })
    if (penarik_id) return say(tetap ? 'unggahan.ditarik' : 'unggahan.sedang_ditarik')
    if (!mayBegin || !isOwnOffice(act, file)) return say('unggahan.tersimpan')
    const query = new URLSearchParams({ unggahan_id, ...(anggaran_id && { anggaran_id }) })
    return { text: say('unggahan.tarik'), href: `/petugas/${door.noun}/${door.tindakan}?${query}` }
  }
  const rows: Cell[][] = []
  for (const file of files)
    rows.push([formatUnggahan(file), senders.get(file.petugas_id) ?? '', await stateOf(file)])
  const columns = [say('unggahan_id'), say('unggahan.oleh'), say('label.keadaan')]
  return { title: say('unggahan.judul'), columns, rows, isWordy: true }
}

function formatUnggahan({ judul, waktu }: Unggahan): string {
  return say('unggahan.satu', { judul, hari: formatTanggal(dateOf(waktu)) })
}

/** Only the file whose link led to the form. */
export const chooseUnggahan: FindChoices = async (act, chosen = '') => {
  const file = await findUnggahan(act, chosen)
  return file ? [{ value: file.unggahan_id, text: formatUnggahan(file) }] : []
}

/** For a second officer: the differences of the files with this condition, as they were when each was sent. */
export async function lookSent(act: Act, which: RawBuilder<unknown>): Promise<Section[]> {
  const sections: Section[] = []
  for (const file of await listUnggahan(act, sql`(${which}) and penarik_id is null`)) {
    const perbedaan = await findComparison(act, file)
    const [counts, ...lists] = perbedaan ? await lookComparison(act, perbedaan) : []
    if (counts) sections.push({ ...counts, title: `${counts.title}: ${formatUnggahan(file)}` }, ...lists)
  }
  return sections
}

/** Whom a take-back changes, and whom it leaves. `effect`: what happens to the former. */
export async function lookUndo(
  act: Act,
  { undone, kept }: Pick<Undo, 'undone' | 'kept'>,
  effect: string,
): Promise<Section[]> {
  const lookPeople = async (title: string, text: string, ids: readonly string[]): Promise<Section> => {
    const lines = ids.length > 0 ? [text, await formatPeople(act, ids)] : []
    return { title, rows: lines.map((line) => [{ text: line }]) }
  }
  const changed = await lookPeople(say('unggahan.kembali', { jumlah: undone.length }), effect, undone)
  if (kept.length === 0) return [changed]
  return [
    changed,
    await lookPeople(say('unggahan.tetap', { jumlah: kept.length }), say('unggahan.tetap_sebab'), kept),
  ]
}

async function formatPeople(act: Act, ids: readonly string[]): Promise<string> {
  const names = [...(await findShownNames(act, ids.slice(0, MOST_NAMED))).values()].toSorted()
  const jumlah = ids.length - names.length
  return [...names, ...(jumlah > 0 ? [say('unggahan.orang_lain', { jumlah })] : [])].join(', ')
}
