import { type Static, Type } from 'typebox'
import type { Act } from '../../../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../../../platform/db/scopes.ts'
import { readTypedPhone } from '../../../../platform/lib/fields/phone-number.ts'
import { showIn } from '../../../../platform/lib/language.ts'
import { Problem } from '../../../../platform/lib/problem.ts'
import { uuid7, uuidFrom } from '../../../../platform/lib/uuid.ts'
import { type Need, NEEDS, readNeeds } from '../../../../core/form/need-question.ts'
import {
  type Akomodasi,
  combineEntries,
  type Entry,
  isEmpty,
  NO_NEEDS,
} from '../../../../core/penduduk/akomodasi/akomodasi.ts'
import { findNeeds, recordNeeds } from '../../../../core/penduduk/akomodasi/akomodasi-store.ts'
import { formatInstructions } from '../../../../core/penduduk/akomodasi/instructions.ts'
import { recordCatatan } from '../../../../core/perkara/catatan.ts'
import { getRow, type PerkaraRow } from '../../../../core/perkara/perkara-store.ts'
import { readAccess } from '../../../../administration/akses/ticket/access.ts'
import type { Holder } from '../../../../administration/akses/ticket/holder.ts'
import { SessionBody } from '../case-fields.ts'
import { findNeedsRight, type NeedsRight, selectShown } from './own-needs.ts'

const Ticked = Type.Enum([...NEEDS])
const LONGEST_NAME = 100

export const NeedsBody = Type.Object({
  ...SessionBody.properties,
  akomodasi: Type.Optional(Type.Union([Ticked, Type.Array(Ticked, { maxItems: NEEDS.length })])),
  nama_pendamping: Type.Optional(Type.String({ maxLength: 2_000 })),
  telepon_pendamping: Type.Optional(Type.String({ maxLength: 200 })),
  boleh_desa: Type.Optional(Type.Enum(['ya'])),
})
export type TypedNeeds = Omit<Static<typeof NeedsBody>, 'sesi'>
export type NeedsFault = 'akomodasi' | 'nama_pendamping' | 'telepon_pendamping'

/**
 * Stores what the holder of a key has ticked, as far as that key may (own-needs.ts). Returns the field to correct, or null.
 * Problem perkara.langkah_salah on a page that has no such form.
 */
export async function changeNeeds(act: Act, holder: Holder, typed: TypedNeeds): Promise<NeedsFault | null> {
  const perkara = await getRow(act, holder.akar_id)
  const access = await readAccess(act, perkara, holder)
  const right = findNeedsRight(perkara, holder, access)
  if (right === null) throw new Problem('perkara.langkah_salah')
  const said = readTyped(typed)
  if (typeof said === 'string') return said
  if (right === 'add' && isEmpty(said)) return 'akomodasi'
  const { perkara_id, individu_id, kode_kabkota } = perkara
  if (individu_id === null) return noteNeeds(act, perkara, said).then(() => null)
  const entries = (await findNeeds(act, [individu_id])).entries(individu_id)
  const added =
    right === 'record'
      ? replaceRecord(entries, perkara_id, said)
      : [replaceAsked(entries, { perkara_id, right, isTied: access.reach === 'family' }, said)]
  const rows = added.map((one) => ({ ...one, akomodasi_id: uuid7(act.now), individu_id, kode_kabkota }))
  const cases = added.flatMap((one) => one.perkara_id ?? [])
  await withScope(act, SCOPE.alsoCases(cases), () => recordNeeds(act, rows))
  return null
}

function readTyped(typed: TypedNeeds): Akomodasi | NeedsFault {
  const nama = typed.nama_pendamping?.replaceAll(/\s+/g, ' ').trim() ?? ''
  const number = typed.telepon_pendamping?.trim() ?? ''
  const telepon = number === '' ? '' : readTypedPhone(number)
  if (nama.length > LONGEST_NAME || ((nama !== '' || Boolean(telepon)) && !/\p{L}/u.test(nama)))
    return 'nama_pendamping'
  if (telepon === null) return 'telepon_pendamping'
  return {
    ...NO_NEEDS,
    needs: readNeeds([...readNeeds(typed.akomodasi), ...(nama === '' ? [] : ['pendamping'])]),
    supporter: nama === '' ? null : { nama, telepon: telepon || null, isConfirmed: false },
    isShared: typed.boleh_desa === 'ya',
  }
}

/** A case that has found nobody has no record to keep them in. The social office reads them with the case. */
function noteNeeds(act: Act, perkara: PerkaraRow, said: Akomodasi): Promise<void> {
  const isi = showIn('id', () => formatInstructions(act, said).join(' '))
  const note = { catatan_id: uuidFrom(perkara.perkara_id, isi), perkara, jenis: 'pernyataan' as const, isi }
  return recordCatatan(act, { jenis: perkara.jenis, subject: 'perkara' }, [note])
}

/** Her whole record. It would end what other cases have asked, which her page does not show, so those are stored again. */
function replaceRecord(entries: readonly Entry[], perkara_id: string, said: Akomodasi): Entry[] {
  const before = combineEntries(entries, [perkara_id])
  const after = applyChange(before, said)
  const { isShared } = selectShown(entries, 'record', perkara_id)
  const isSame = ({ needs, supporter }: Akomodasi): boolean =>
    needs.join() === after.needs.join() && supporter === after.supporter
  if (isSame(before) && after.isShared === isShared) return []
  const others = listStanding(entries).filter((one) => one.taraf === 'kasus' && one.perkara_id !== perkara_id)
  const record = entries.findLast(({ taraf }) => taraf === 'tetap')
  const confirmedOn = record && isSame(record) ? record.confirmedOn : null
  // her consent, given or withdrawn, holds for those too
  const kept = others.map((one) => ({ ...one, isShared: after.isShared }))
  return [{ ...after, confirmedOn, taraf: 'tetap', perkara_id }, ...kept]
}

/** The case's own entry. Only a family's key, or the form that made her record, reaches beyond its case. */
function replaceAsked(
  entries: readonly Entry[],
  { perkara_id, right, isTied }: { perkara_id: string; right: NeedsRight; isTied: boolean },
  said: Akomodasi,
): Entry {
  const own = listStanding(entries).find((one) => one.perkara_id === perkara_id)
  const before = own ?? NO_NEEDS
  const ticked = right === 'add' ? { ...said, needs: readNeeds([...before.needs, ...said.needs]) } : said
  return { ...applyChange(before, ticked), taraf: isTied ? 'tambah' : (own?.taraf ?? 'kasus'), perkara_id }
}

/** No key removes "see me alone" or an officer's note, or puts somebody in the place of a supporter whom she has confirmed. */
function applyChange(before: Akomodasi, said: Akomodasi): Akomodasi {
  const kept: Need[] = before.needs.includes('sendirian') ? ['sendirian'] : []
  const isEnded = before.needs.includes('pendamping') && !said.needs.includes('pendamping')
  const supporter = before.supporter?.isConfirmed ? before.supporter : (said.supporter ?? before.supporter)
  return {
    ...said,
    needs: readNeeds([...said.needs, ...kept]),
    note: before.note,
    supporter: isEnded ? null : supporter,
  }
}

/** The newest entry of each case since her record was last replaced. */
function listStanding(entries: readonly Entry[]): Entry[] {
  const later = entries.slice(entries.findLastIndex(({ taraf }) => taraf === 'tetap') + 1)
  return [...new Map(later.map((one) => [one.perkara_id, one])).values()]
}
