import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { addDays } from '../../../platform/lib/date.ts'
import { isWellFormed } from '../../../platform/lib/fields/nik.ts'
import { normalizeNama } from '../../../platform/lib/text/name.ts'
import { isLikeNama } from '../../../platform/lib/text/name-similarity.ts'
import { hashLahirNama } from '../../../core/penduduk/search/birth-name-key.ts'
import type { IndividuFakta } from '../../../core/penduduk/individu.ts'
import { mayBeMother } from '../../../core/penduduk/kehamilan.ts'
import { findIndividuByNik } from '../../../core/penduduk/nik-store.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { compareHidden, findHidden, type Likeness, mayFit } from '../protection/find-hidden.ts'
import type { Family } from './open-family.ts'
import { findRecordBulk, type Person } from '../open-person.ts'

/** What is known of somebody who is said to be new in a family. */
export type Newcomer = Pick<
  IndividuFakta,
  'nama_lengkap' | 'nik' | 'tanggal_lahir' | 'presisi_tanggal' | 'jenis_kelamin'
>

export interface Likely {
  /** The owner of the NIK, who may be protected or in another regency. */
  owner: { individu_id: string; kode_kabkota: string } | null
  /** The living people who may be meant, that owner among them. None is protected, except in this same family. */
  people: Person[]
  /** A protected member of this family, who is not shown, may be meant; `ibu`: or may be the mother of this infant. */
  hidden: Likeness | 'ibu' | null
}

const MOST = 8
const YEAR_DAYS = 365

/** Who of the register a newcomer may be: by NIK, as a member under another spelling, or as a namesake. */
export async function findLikely(act: Act, family: Family, said: Newcomer): Promise<Likely> {
  const { kode_desa, kode_kabkota } = family.person
  const owner = said.nik !== null && isWellFormed(said.nik) ? await findIndividuByNik(act, said.nik) : null
  const nama_norm = normalizeNama(said.nama_lengkap).norm
  const sound = hashLahirNama(act.keystore, { ...said, nama_norm })
  const { rows } = await sql<{ individu_id: string }>`
    select individu_id from individu where kode_kabkota = ${kode_kabkota} and protection_level = 'biasa'
      and (kode_desa = ${kode_desa} and nama_norm collate "C" = ${nama_norm}
        or lahir_nama_bi = any (${sound ? [sound] : []}::bytea[]))`.execute(act.tx)
  const namesakes = await findRecordBulk(
    act,
    rows.map((row) => row.individu_id),
  )
  const owners = owner?.kode_kabkota === kode_kabkota ? await findRecordBulk(act, [owner.individu_id]) : []
  const others = [...owners, ...namesakes.filter((one) => mayFit(one, said))]
  const all = [
    ...family.members.filter((one) => mayBeMember(one.fakta, said, dateOf(act.now))),
    ...others.filter(({ isSealed, status_hidup }) => !isSealed && status_hidup === 'hidup'),
  ]
  const people = [...new Map(all.map((one) => [one.individu_id, one])).values()].slice(0, MOST)
  return { owner, people, hidden: await compareUnshown(act, family, said) }
}

async function compareUnshown(act: Act, family: Family, said: Newcomer): Promise<Likely['hidden']> {
  const all = await findHidden(act, [family.keluarga_id ?? []].flat(), family.kode_kabkota)
  const hidden = all.filter(
    (one) => !family.members.some(({ individu_id }) => individu_id === one.individu_id),
  )
  const today = dateOf(act.now)
  const isInfant = (said.tanggal_lahir ?? '') > addDays(today, -YEAR_DAYS)
  return (
    compareHidden(hidden, said) ?? (isInfant && hidden.some((one) => mayBeMother(one, today)) ? 'ibu' : null)
  )
}

/**
 * May somebody who is said to be new in a family be this member? Two visitors spell a name and guess an age
 * differently, and a baby is often recorded before it has a name.
 */
export function mayBeMember(fakta: Newcomer, said: Newcomer, today: string): boolean {
  if (normalizeNama(fakta.nama_lengkap).norm === normalizeNama(said.nama_lengkap).norm) return true
  if (mayFit(fakta, said) && isLikeNama(fakta.nama_lengkap, said.nama_lengkap)) return true
  if (fakta.tanggal_lahir === null || said.tanggal_lahir === null) return false
  const since = addDays(today, -YEAR_DAYS)
  return (
    fakta.tanggal_lahir === said.tanggal_lahir || (fakta.tanggal_lahir > since && said.tanggal_lahir > since)
  )
}

/** An age gives only the year. */
export function birthOf(
  { tanggal_lahir, umur }: { tanggal_lahir?: string | undefined; umur?: number | undefined },
  today: string,
): Pick<Newcomer, 'tanggal_lahir' | 'presisi_tanggal'> {
  if (tanggal_lahir !== undefined || umur === undefined)
    return { tanggal_lahir: tanggal_lahir ?? null, presisi_tanggal: 'hari' }
  return { tanggal_lahir: `${Number.parseInt(today, 10) - umur}-01-01`, presisi_tanggal: 'perkiraan' }
}
