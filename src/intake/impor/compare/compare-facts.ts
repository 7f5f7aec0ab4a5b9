import { isWellFormed } from '../../../platform/lib/fields/nik.ts'
import type { IndividuFakta, IndividuVersi } from '../../../core/penduduk/individu.ts'
import { splitAddress } from '../../../core/penduduk/cells/split-address.ts'
import { weighFacts } from '../mend/mend-facts.ts'
import type { RowToStore } from '../read/facts.ts'
import { newFacts } from '../store/new-facts.ts'
import type { BatchContext } from '../store/store-batch.ts'
import type { Beda, Values } from './beda.ts'
import { isAlike } from './judge-person.ts'
import type { Registered } from './registered.ts'
import { AID_COLUMNS } from '../read/values/mark-words.ts'
import { NEIGHBOURS } from '../../../platform/db/protection.ts'

type Name = keyof IndividuFakta

const PLACE: readonly Name[] = ['kode_desa', 'alamat']

/** What a row adds to somebody's facts, and where it contradicts them. Another spelling contradicts nothing. */
export function compareFacts(
  row: RowToStore,
  person: Registered,
  known: IndividuVersi,
  context: Pick<BatchContext, 'impor' | 'header'>,
): Beda[] {
  const { baris, kode_desa } = row
  // whether a row differs must not tell a village about somebody's health
  const stored = NEIGHBOURS.includes(context.impor.peran)
    ? { ...known, disabilitas: [], hamil_sampai: null }
    : known
  const said =
    kode_desa !== stored.kode_desa && isVillageOfList(row, context)
      ? { ...row.fakta, kode_desa: stored.kode_desa }
      : row.fakta
  if (isKnown(said, stored)) return []
  // a village's proposal completes nobody's identity without a verifier
  const added =
    context.impor.tujuan === 'usulan'
      ? []
      : (Object.keys(weighFacts([stored], row, 'add', context).fakta) as Name[])
  const others = (Object.keys(newFacts(stored, said, context.impor.tanggal)) as Name[]).filter(
    (name) => !added.includes(name) && contradicts(name, stored, said),
  )
  if (said.disabilitas?.length === 0 && stored.disabilitas?.length && !added.includes('disabilitas'))
    others.push('disabilitas')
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
  ]
}

/** The village that was given for a whole list of recipients says whose list it is, not where each of them lives. */
function isVillageOfList(
  { kode_desa }: RowToStore,
  { impor: { susunan } }: Pick<BatchContext, 'impor'>,
): boolean {
  return (
    susunan?.kode_desa === kode_desa && AID_COLUMNS.some((kolom) => kolom === susunan.jawaban?.['daftar'])
  )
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

function contradicts(name: Name, stored: IndividuFakta, said: IndividuFakta): boolean {
  const [before, after] = [String(stored[name] ?? ''), String(said[name] ?? '')]
  if (name === 'nama_lengkap' || name === 'presisi_tanggal') return false
  if (name === 'nik') return isWellFormed(after)
  if (before === '') return after !== ''
  if (name === 'alamat') return !isSameAddress(before, after)
  if (name === 'telepon') return before.replace(/^\+?62|^0|\D/g, '') !== after.replace(/^\+?62|^0|\D/g, '')
  return name === 'nama_ibu_kandung' || name === 'tempat_lahir' ? !isAlike(before, after) : true
}

const ADDRESS_LABELS = /\b(?:jl|jln|jalan|kp|kmp|kampung|dsn|dusun|dk|dukuh|gg|gang|no|nomor|desa|ds)\b/g

/** One may say less than the other, and write it otherwise. */
function isSameAddress(one: string, other: string): boolean {
  const [a, b] = [splitAddress(one), splitAddress(other)]
  const differs = (part: 'rt' | 'rw'): boolean =>
    a[part] !== '' && b[part] !== '' && Number(a[part]) !== Number(b[part])
  const wordsOf = (text: string): Set<string> =>
    new Set(
      text
        .toLowerCase()
        .replace(ADDRESS_LABELS, '')
        .match(/\p{L}+|[1-9]\d*/gu),
    )
  const [x, y] = [wordsOf(a.tanpa_rt_rw), wordsOf(b.tanpa_rt_rw)]
  return (
    !differs('rt') &&
    !differs('rw') &&
    (x.isSubsetOf(y) || y.isSubsetOf(x) || [...x].join('') === [...y].join(''))
  )
}

/** These facts; a birth date with its precision. */
export function pick(fakta: IndividuFakta, names: readonly Name[]): Values {
  const all: readonly Name[] = names.includes('tanggal_lahir') ? [...names, 'presisi_tanggal'] : names
  return Object.fromEntries(all.map((name) => [name, fakta[name] ?? null]))
}
