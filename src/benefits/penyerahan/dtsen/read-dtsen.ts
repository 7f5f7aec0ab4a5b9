import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import { NEIGHBOURS } from '../../../platform/db/protection.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { DWELLING } from '../../../core/penduduk/hunian/rumah.ts'
import type { IndividuVersi } from '../../../core/penduduk/individu.ts'
import type { Section } from '../../../core/perkara/look.ts'
import { type DtsenSubject, findTitikBulk, readDtsenAnswers } from '../../verifikasi/public.ts'
import {
  type DtsenHome,
  type DtsenLine,
  type DtsenPerson,
  listGoodsLines,
  listHouseLines,
  listPersonLines,
  listPlaceLines,
} from './variables.ts'
import { ageOn } from '../../../core/penduduk/age.ts'
import { isVillageRegister } from '../../../platform/db/installation/pihak.ts'

/** Somebody whose answers are to be typed, with the place that may be told. */
export interface TypedPerson extends DtsenSubject {
  fakta: IndividuVersi
  no_kk: string | null
  hubungan_keluarga: number | null
  /** Else nothing may lead to the house: neither its position nor its meter. */
  hasPlace: boolean
  /** Tells the families of one reading apart. */
  family: string | number
}

export interface DtsenRecord {
  home: DtsenHome
  person: DtsenPerson
}

/** DTSEN's variables of these people, in their order. Writes no audit entry. */
export async function readDtsenRecords(
  act: Act,
  people: readonly TypedPerson[],
  hari: string,
): Promise<DtsenRecord[]> {
  const families = [...new Set(people.flatMap(({ keluarga_id }) => keluarga_id ?? []))]
  // who hides has her own visit, and not the one at the house that she has left
  const subjectOf = (one: TypedPerson): DtsenSubject => ({
    ...one,
    keluarga_id: one.hasPlace ? one.keluarga_id : null,
  })
  const answersOf = await withScope(act, SCOPE.typedAnswers, () =>
    readDtsenAnswers(act, people.map(subjectOf)),
  )
  const places = await findTitikBulk(act, families)
  const { rows } = await sql<DtsenHome['facts'] & { keluarga_id: string }>`
    select distinct on (keluarga_id) keluarga_id, tanpa_tempat_tinggal, ${sql.join(DWELLING.map((name) => sql.ref(name)))}
    from hunian where keluarga_id = any (${families}::uuid[]) and ${inRegency(act.tx)}
    order by keluarga_id, versi desc`.execute(act.tx)
  const dwellings = new Map(rows.map((row) => [row.keluarga_id, row]))
  const heads = new Map(
    people.flatMap((one) => (one.hubungan_keluarga === 1 ? [[one.family, one.fakta]] : [])),
  )
  return people.map((one) => {
    const { fakta, no_kk, hubungan_keluarga, hasPlace, keluarga_id } = one
    const found = answersOf(subjectOf(one))
    const place = hasPlace ? places.get(keluarga_id ?? '') : undefined
    const home = {
      kode_desa: fakta.kode_desa,
      alamat: fakta.alamat,
      no_kk,
      nama_kepala: heads.get(one.family)?.nama_lengkap ?? null,
      titik: place ? `${place.lintang}, ${place.bujur}` : null,
      facts: { ...dwellings.get(keluarga_id ?? ''), ...found.home, ...(!hasPlace && { meteran: null }) },
    }
    const years = fakta.tanggal_lahir === null ? null : ageOn(hari, fakta.tanggal_lahir)
    const sakit_menahun = fakta.sakit_menahun ?? (found.wasAskedHealth(fakta) ? false : null)
    return {
      home,
      person: {
        fakta: { ...fakta, sakit_menahun },
        years,
        no_kk,
        hubungan_keluarga,
        answers: found.of(fakta),
      },
    }
  })
}

/** One family's sheet, in the order in which it is typed. */
export function lookDtsenSheet(act: Act, records: readonly DtsenRecord[]): Section[] {
  const home = records[0]?.home
  if (!home) return []
  // in its own register, the village has recorded health and position itself
  const isForVillage = NEIGHBOURS.includes(act.actor.peran) && !isVillageRegister(act)
  const section = (title: string, lines: readonly DtsenLine[]): Section => ({
    title,
    rows: lines.map((one) => [one.teks, formatCoded(one)]),
  })
  return [
    section('Tempat', listPlaceLines(home, isForVillage)),
    section('Rumah', listHouseLines(home)),
    ...records.map(({ person }) => section(person.fakta.nama_lengkap, listPersonLines(person, isForVillage))),
    section('Aset', listGoodsLines(home)),
  ]
}

/** The same with one row for each person. */
export function formatDtsenTable(records: readonly DtsenRecord[], isForVillage = false): string[][] {
  const rows = records.map(({ home, person }) => [
    ...listPlaceLines(home, isForVillage),
    ...listHouseLines(home),
    ...listPersonLines(person, isForVillage).filter(({ teks }) => !['Nomor KK', 'Alamat'].includes(teks)),
    ...listGoodsLines(home),
  ])
  return [(rows[0] ?? []).map(({ teks }) => teks), ...rows.map((row) => row.map(formatCoded))]
}

function formatCoded({ kode, jawaban }: DtsenLine): string {
  return kode ? `${kode}. ${jawaban}` : jawaban
}
