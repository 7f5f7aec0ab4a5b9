import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { normalizeNama, phoneticTokens, sortedNama } from '../../../platform/lib/text/name.ts'
import { isLikeNama } from '../../../platform/lib/text/name-similarity.ts'
import type { IndividuFakta } from '../../../core/penduduk/individu.ts'
import { findFaktaBulk } from '../../../core/penduduk/open-individu.ts'
import { findRecordBulk } from '../open-person.ts'

type Said = Pick<IndividuFakta, 'nama_lengkap' | 'tanggal_lahir' | 'jenis_kelamin'>

/** `sama`: by name, sex and age it is she. `mirip`: sex and age fit, and the name may be a nickname. */
export type Likeness = 'sama' | 'mirip'

/** Estimated ages differ by so many years. */
const YEARS = { sama: 5, mirip: 2 }

/**
 * The living protected people who are or were in these families. No list shows them, so their relatives name them to a
 * visitor as missing, and a second record would show them to the village. Only for comparing: show none of these facts.
 */
export async function findHidden(
  act: Act,
  keluargaIds: readonly string[],
  kode_kabkota: string,
): Promise<(IndividuFakta & { individu_id: string })[]> {
  if (keluargaIds.length === 0) return []
  const { rows } = await sql<{ individu_id: string }>`
    select individu_id from anggota_keluarga
    where keluarga_id = any (${keluargaIds}::uuid[]) and kode_kabkota = ${kode_kabkota}`.execute(act.tx)
  const people = await findRecordBulk(
    act,
    rows.map((row) => row.individu_id),
  )
  const hidden = people.filter(({ isSealed, status_hidup }) => isSealed && status_hidup === 'hidup')
  const ids = hidden.map((one) => one.individu_id)
  return ids.length === 0 ? [] : [...(await findFaktaBulk(act, ids)).values()]
}

/** How much somebody who is said to be new is like one of the protected. */
export function compareHidden(hidden: readonly IndividuFakta[], said: Said): Likeness | null {
  const sound = soundOf(said.nama_lengkap)
  const namesOf = ({ nama_lengkap, nama_pilihan }: IndividuFakta): string[] =>
    [nama_lengkap, nama_pilihan ?? ''].filter((nama) => sound !== '' && soundOf(nama) === sound)
  // the sound has no vowels, and Rini may be Rina's sister
  const isNamed = (one: IndividuFakta): boolean =>
    namesOf(one).some((nama) => hasSameWords(nama, said.nama_lengkap))
  if (hidden.some((one) => isNamed(one) && mayFit(one, said, YEARS.sama))) return 'sama'
  return hidden.some((one) => namesOf(one).length > 0 || mayFit(one, said, YEARS.mirip)) ? 'mirip' : null
}

/** Sex and age agree, as far as they are known. */
export function mayFit(one: Omit<Said, 'nama_lengkap'>, said: Said, years = YEARS.sama): boolean {
  const { jenis_kelamin, tanggal_lahir } = one
  if (jenis_kelamin && said.jenis_kelamin && jenis_kelamin !== said.jenis_kelamin) return false
  if (tanggal_lahir === null || said.tanggal_lahir === null) return true
  return Math.abs(Number.parseInt(tanggal_lahir, 10) - Number.parseInt(said.tanggal_lahir, 10)) <= years
}

function hasSameWords(one: string, other: string): boolean {
  const words = normalizeNama(other).tokens
  return normalizeNama(one).tokens.every((word) => words.some((own) => own === word || isLikeNama(own, word)))
}

function soundOf(nama: string): string {
  return sortedNama(phoneticTokens(normalizeNama(nama).norm).join(' '))
}
