import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import { normalizeNama } from '../../../platform/lib/text/name.ts'
import { type DtsenAnswers, readTemuan, type Temuan } from './temuan-store.ts'

/** Whom visits were about. A protected person's visit names only her case. */
export interface DtsenSubject {
  keluarga_id: string | null
  perkara_id?: string
  kode_desa: string
}

interface Named {
  individu_id: string
  nama_lengkap: string
}

/** The newest answer of the visits to each question for DTSEN. */
export interface DtsenFindings {
  home: DtsenAnswers
  of(person: Named): DtsenAnswers
  wasAskedHealth(person: Named): boolean
}

/** Returns a function that gives the answers of each of these. Writes no audit entry. */
export async function readDtsenAnswers(
  act: Act,
  subjects: readonly DtsenSubject[],
): Promise<(subject: DtsenSubject) => DtsenFindings> {
  const cases = subjects.filter(({ perkara_id }) => perkara_id)
  const where = sql`${inRegency(act.tx, 't')} and (
    t.keluarga_id = any (${subjects.flatMap((one) => one.keluarga_id ?? [])}::uuid[])
    or t.kode_desa = any (${[...new Set(cases.map((one) => one.kode_desa))]}::text[])
      and t.perkara && ${cases.map((one) => one.perkara_id)}::uuid[])`
  const found = subjects.length > 0 ? await readTemuan(act, where, null) : []
  const bySubject = new Map<string, Temuan[]>()
  for (const visit of found.filter(({ isi }) => isi.dtsen).toReversed())
    for (const id of [visit.keluarga_id ?? '', ...visit.perkara])
      bySubject.set(id, [...(bySubject.get(id) ?? []), visit])
  return ({ keluarga_id, perkara_id }) => {
    const own = [keluarga_id, perkara_id].flatMap((id) => (id && bySubject.get(id)) || [])
    const visits = own
      .toSorted((a, b) => a.tanggal.localeCompare(b.tanggal))
      .flatMap(({ isi }) => isi.dtsen ?? [])
    return {
      home: Object.assign({}, ...visits.map(({ keluarga }) => keluarga)),
      of: (person) => Object.assign({}, ...visits.map((visit) => findOwn(visit, person))),
      wasAskedHealth: (person) => visits.some((visit) => visit.asksHealth && findOwn(visit, person)),
    }
  }
}

/** A newcomer had no record at the visit, and is found by name. */
function findOwn({ anggota }: NonNullable<Temuan['isi']['dtsen']>, person: Named): DtsenAnswers | undefined {
  return anggota.find(({ individu_id, nama = '' }) =>
    individu_id
      ? individu_id === person.individu_id
      : normalizeNama(nama).norm === normalizeNama(person.nama_lengkap).norm,
  )?.jawaban
}
