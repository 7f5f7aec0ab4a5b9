import { isWellFormed } from '../../../platform/lib/fields/nik.ts'
import type { IndividuFakta, IndividuVersi } from '../../../core/penduduk/individu.ts'
import { readOptionalCell } from '../../../core/penduduk/cells/cell.ts'
import { pregnantSince } from '../../../core/penduduk/kehamilan.ts'
import { weighFacts } from '../mend/mend-facts.ts'
import { NOT_ASKED, type RowToStore } from '../read/facts.ts'
import { newFacts } from '../store/new-facts.ts'
import type { BatchContext } from '../store/store-batch.ts'
import { type Beda, HEALTH, type Values } from './beda.ts'
import type { FileContext } from './find-changes.ts'
import { joinAddress, withStreet } from './join-address.ts'
import { isNews } from './is-news.ts'
import type { Registered } from './registered.ts'
import { isListOfRecipients } from './find-candidates.ts'
import { BIT, hasWordCode } from '../read/values/codes.ts'
import { NEIGHBOURS } from '../../../platform/db/protection.ts'

type Name = keyof IndividuFakta

const PLACE: readonly Name[] = ['kode_desa', 'alamat']

/** What a row adds to somebody's facts, and where it contradicts them. */
export function compareFacts(
  row: RowToStore,
  person: Registered,
  known: IndividuVersi,
  context: FileContext,
): Beda[] {
  const { baris, kode_desa } = row
  const { peran, tanggal } = context.impor
  const isNeighbour = NEIGHBOURS.includes(peran)
  // what a village is shown must not tell it about somebody's health
  const stored = isNeighbour && !context.isStored ? { ...known, disabilitas: [], hamil_sampai: null } : known
  const said = { ...row.fakta }
  if (kode_desa !== stored.kode_desa && isVillageOfList(row, context)) said.kode_desa = stored.kode_desa
  const denied = listDenied(row, known, context)
  if (denied.length === 0 && isKnown(said, stored)) return []
  if (said.alamat && stored.alamat && said.kode_desa === stored.kode_desa) {
    const whole = withStreet(stored.alamat, said.alamat, context.impor.susunan)
    said.alamat = joinAddress(stored.alamat, whole) ?? whole
  }
  const added = listAdded(row, stored, context)
  const news = (Object.keys(newFacts(stored, said, tanggal)) as Name[])
    .filter((name) => !added.includes(name) && isNews(name, stored, said, tanggal))
    .filter((name) => name !== 'nama_lengkap' || mayRename(row, stored))
    .map((name): Name => (name === 'presisi_tanggal' ? 'tanggal_lahir' : name))
  const health = news.filter((name) => isNeighbour && HEALTH.includes(name))
  const others = news.filter((name) => !health.includes(name))
  const unshown = denied.filter((name) => !isShown(name, context))
  others.push(...denied.filter((name) => !unshown.includes(name) && !added.includes(name)))
  const found = (hal: Beda['hal'], names: readonly Name[]): Beda[] =>
    names.length === 0 ? [] : [{ baris, hal, person, semula: pick(known, names), menjadi: pick(said, names) }]
  const event = [person.keluarga_id ?? person.individu_id, said.kode_desa, said.alamat].join()
  const moved = found('alamat', others.some((name) => PLACE.includes(name)) ? PLACE : [])
  return [
    ...found('lengkap', added),
    ...moved.map((one) => ({ ...one, event })),
    ...found(
      'data',
      others.filter((name) => !PLACE.includes(name)),
    ),
    ...found('kesehatan', context.isStored ? [...health, ...unshown] : health),
  ]
}

/** A row that was matched by little more than its name is no source for that name's spelling. */
function mayRename({ fakta, mask }: RowToStore, stored: IndividuFakta): boolean {
  if (mask & BIT.A13) return false
  if (isWellFormed(fakta.nik ?? '') && fakta.nik === stored.nik) return true
  return (
    fakta.presisi_tanggal === 'hari' && !!fakta.tanggal_lahir && fakta.tanggal_lahir === stored.tanggal_lahir
  )
}

/** The stored facts to which a row says "no". An empty cell, a dash and an unknown word deny nothing. */
function listDenied(row: RowToStore, stored: IndividuFakta, { impor, header }: FileContext): Name[] {
  const { disabilitas, hamil_sampai: until } = stored
  const denied: Name[] = disabilitas?.length && row.fakta.disabilitas?.length === 0 ? ['disabilitas'] : []
  if (!until || until < impor.tanggal || impor.tanggal < pregnantSince(until)) return denied
  const cell = readOptionalCell(row.cells[header.hamil])
  const isSaid = cell !== '' && !NOT_ASKED.test(cell) && !hasWordCode(row.mask, 'HAMIL_TAK_DIKENAL')
  return isSaid && !row.read.hamil ? [...denied, 'hamil_sampai'] : denied
}

/** Whether the sender sees a denial. A proposal's differences read as done by storing it, which ends no pregnancy. */
function isShown(name: Name, { impor }: FileContext): boolean {
  return !NEIGHBOURS.includes(impor.peran) && (impor.tujuan !== 'usulan' || name !== 'hamil_sampai')
}

/** The facts that storing the row fills in by itself. */
function listAdded(row: RowToStore, stored: IndividuVersi, context: FileContext): Name[] {
  const names = Object.keys(weighFacts([stored], row, 'add', context).fakta) as Name[]
  // a village's proposal completes nobody's identity without a verifier
  if (context.impor.tujuan === 'usulan')
    return names.filter(
      (name) => name === 'alamat' && !context.isStored && mayCompleteAddress(row, stored, context),
    )
  // what storing has left out is work, except a NIK that is not free
  return context.isStored ? names.filter((name) => name === 'nik') : names
}

/** For a proposal's row. One that was corrected by hand is an import of its own, which no withdrawal would undo. */
export function mayCompleteAddress(
  row: RowToStore,
  person: { kode_desa: string },
  { impor }: FileContext,
): boolean {
  return row.fakta.alamat !== null && row.kode_desa === person.kode_desa && impor.mengganti_id === null
}

/** The village that was given for a whole list of recipients says whose list it is, not where each of them lives. */
function isVillageOfList({ kode_desa }: RowToStore, { impor }: Pick<BatchContext, 'impor'>): boolean {
  return impor.susunan?.kode_desa === kode_desa && isListOfRecipients(impor)
}

/** The quick test for most rows of a second file. */
function isKnown(said: RowToStore['fakta'], stored: IndividuVersi): boolean {
  for (const name of Object.keys(said) as (Name | 'sumber' | 'tanggal_sumber')[])
    if (said[name] !== null && said[name] !== stored[name] && name !== 'sumber' && name !== 'tanggal_sumber')
      return false
  // what an earlier reading stored for "none" is mended
  return (
    (stored.nik === said.nik || stored.nik === null || isWellFormed(stored.nik)) &&
    !stored.disabilitas?.length
  )
}

/** These facts; a birth date with its precision. */
export function pick(fakta: IndividuFakta, names: readonly Name[]): Values {
  const all: readonly Name[] = names.includes('tanggal_lahir') ? [...names, 'presisi_tanggal'] : names
  return Object.fromEntries(all.map((name) => [name, fakta[name] ?? null]))
}
