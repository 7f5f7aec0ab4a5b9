import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { isWellFormed } from '../../platform/lib/fields/nik.ts'
import { findNoKkBulk } from '../../core/penduduk/keluarga/keluarga-store.ts'
import { findAkarBulk } from '../../core/penduduk/merged-store.ts'
import { findFaktaBulk } from '../../core/penduduk/open-individu.ts'
import type { OrangPadan } from './pemadanan.ts'

/** A person to ask about, decrypted only in memory and only for this purpose. */
export interface OrangRegister {
  individu_id: string
  kode_desa: string
  kode_kabkota: string
  /** The version of the person's data that is compared. */
  versi: number
  orang: OrangPadan
  /** The last answer about the person could not be read. */
  is_unread?: boolean
}

const IS_UNREAD = sql`(i.status_padan = 'belum_dicek' and s.tanggal_jawaban is not null)`

/** A case that waits for the registry's answer, with the register's data of its person. */
export interface CaseToMatch extends OrangRegister {
  perkara_id: string
  /** Number of the case's last step: after a repair, a case that is sent again is a new question. */
  urutan: number
  /** An earlier answer with a match, if it is still valid and the data have not changed. */
  jawaban_id: string | null
  /** An earlier outage is already recorded in the case. */
  sudah_gangguan: boolean
}

export type Place = Pick<OrangRegister, 'individu_id' | 'kode_desa' | 'kode_kabkota'>

/**
 * The next sent cases of a regency, after this one. Includes sealed people, because nobody sees this as a list. When the person's
 * record was merged into another one, that one is asked about: it has the NIK.
 */
export async function findCasesToMatch(
  act: Act,
  { kode_kabkota, after }: { kode_kabkota: string; after: string },
  limit: number,
): Promise<Page<CaseToMatch, string>> {
  const { rows } = await sql<Omit<CaseToMatch, keyof OrangRegister> & Place>`
    select u.perkara_id, u.urutan, i.individu_id, i.kode_desa, i.kode_kabkota, e.dari = 'dikirim' as sudah_gangguan,
      ${IS_UNREAD} as is_unread,
      case when m.status = 'padan' and s.kedaluwarsa > ${act.now} and s.versi >= i.versi
        and s.tanggal_jawaban is not null then s.pemadanan_id end as jawaban_id
    from perkara u
    join peristiwa e on e.perkara_id = u.perkara_id and e.urutan = u.urutan and e.kode_kabkota = u.kode_kabkota
    join individu i on i.individu_id = u.individu_id and i.kode_kabkota = u.kode_kabkota
    left join padan_individu s on s.individu_id = i.individu_id and s.kode_kabkota = i.kode_kabkota
    left join pemadanan m on m.pemadanan_id = s.pemadanan_id and m.kode_kabkota = s.kode_kabkota
    where u.kode_kabkota = ${kode_kabkota} and u.jenis = 'usulan' and u.status = 'dikirim' and u.tenggat is not null
      and u.perkara_id > ${after}::uuid
    order by u.perkara_id limit ${limit}`.execute(act.tx)
  const akarOf = await findAkarBulk(
    act,
    rows.map((row) => row.individu_id),
  )
  const asked = rows.map((row) => {
    const individu_id = akarOf.get(row.individu_id)
    return individu_id === undefined ? row : { ...row, individu_id, jawaban_id: null }
  })
  return { list: await openOrang(act, asked), last: rows.at(-1)?.perkara_id ?? null }
}

/** One page of a longer list. `last` is the cursor for the next page; null after the end. */
export interface Page<T, K> {
  list: T[]
  last: K | null
}

/** The cursor of a round: people are read in the order of village and id. */
export interface Cursor {
  kursor_desa: string
  kursor_individu: string
}

/**
 * The next people of a regency, after the cursor, that a round started at `mulai` has to ask about. With `semua`:
 * everybody not asked about since its start. Otherwise: people who were never asked about, whose answer has expired,
 * or whose data are newer than the answer. Dead people are included as long as the registry itself says that they are
 * dead, because it may withdraw this.
 */
export async function findOrangDue(
  act: Act,
  input: Cursor & { kode_kabkota: string; semua: boolean; mulai_pada: Date },
  limit: number,
): Promise<Page<OrangRegister, Cursor>> {
  const { kode_kabkota, kursor_desa, kursor_individu } = input
  const from = kursor_desa === '' ? `${kode_kabkota}000000` : kursor_desa
  const rows = await selectOrang(
    act,
    sql`i.kode_desa >= ${from} and i.kode_desa <= ${`${kode_kabkota}999999`} and i.kode_kabkota = ${kode_kabkota}
      and (i.kode_desa > ${from} or i.individu_id > ${kursor_individu}::uuid)
      and ${dueSql(input)}`,
    limit,
  )
  const last = rows.at(-1)
  return {
    list: await openOrang(act, rows),
    last: last ? { kursor_desa: last.kode_desa, kursor_individu: last.individu_id } : null,
  }
}

function dueSql({ semua, mulai_pada }: { semua: boolean; mulai_pada: Date }): RawBuilder<unknown> {
  const due = semua
    ? sql`(s.diperiksa_pada is null or s.diperiksa_pada < ${mulai_pada})`
    : sql`(s.tanggal_jawaban is null or s.kedaluwarsa <= ${mulai_pada} or s.versi < i.versi)`
  return sql`(i.status_hidup = 'hidup' or i.status_padan = 'meninggal') and ${due}`
}

/**
 * The due people of a regency for whom an answer matters most: whose data were corrected since the last one, then who never had
 * one, then who has waited longest. Those whose answer could not be read come last.
 */
export async function findMostUrgent(
  act: Act,
  input: { kode_kabkota: string; semua: boolean; mulai_pada: Date },
  limit: number,
): Promise<Place[]> {
  const { rows } = await sql<Place>`
    select i.individu_id, i.kode_desa, i.kode_kabkota, ${IS_UNREAD} as is_unread from individu i ${joinCurrent('i')}
    where i.kode_kabkota = ${input.kode_kabkota} and i.digabung_ke is null and ${dueSql(input)}
    order by coalesce(s.versi < i.versi, false) desc, is_unread, s.tanggal_jawaban is null desc,
      s.diperiksa_pada nulls first, i.individu_id
    limit ${limit}`.execute(act.tx)
  return rows
}

/** One person, due or not; empty when out of scope. */
export async function findOrangById(act: Act, individu_id: string): Promise<OrangRegister[]> {
  return openOrang(act, await selectOrang(act, sql`i.individu_id = ${individu_id}`, 1))
}

/** Joins `s`, the current result of the person in the table with this alias. Lateral for the reason given below. */
export function joinCurrent(alias: string): RawBuilder<unknown> {
  const of = sql.table(alias)
  return sql`left join lateral (select x.* from padan_individu x
    where x.individu_id = ${of}.individu_id and x.kode_kabkota = ${of}.kode_kabkota limit 1) s on true`
}

/**
 * The last answer is read with a lateral join, one person at a time: on a table without statistics, the planner would
 * otherwise read the whole table for each person.
 */
async function selectOrang(act: Act, where: RawBuilder<unknown>, limit: number): Promise<Place[]> {
  const { rows } = await sql<Place>`
    select i.individu_id, i.kode_desa, i.kode_kabkota, ${IS_UNREAD} as is_unread from individu i
    ${joinCurrent('i')}
    where ${where} and i.digabung_ke is null order by i.kode_desa, i.individu_id limit ${limit}`.execute(
    act.tx,
  )
  return rows
}

/** Decrypts the data to compare. People whose key was erased are left out. */
export async function openOrang<T extends Place>(
  act: Act,
  rows: readonly T[],
): Promise<(T & OrangRegister)[]> {
  const ids = rows.map((row) => row.individu_id)
  const faktaOf = await findFaktaBulk(act, ids)
  const noKkOf = await findNoKkBulk(act, ids)
  return rows.flatMap((row) => {
    const fakta = faktaOf.get(row.individu_id)
    if (!fakta) return []
    const { versi, nama_lengkap, tanggal_lahir, presisi_tanggal, jenis_kelamin, nama_ibu_kandung } = fakta
    // a NIK that is not 16 digits is stored as it was written, and can't be asked about
    const nik = fakta.nik !== null && isWellFormed(fakta.nik) ? fakta.nik : null
    const no_kk = noKkOf.get(row.individu_id) ?? null
    const orang = {
      nik,
      no_kk,
      nama_lengkap,
      tanggal_lahir,
      presisi_tanggal,
      jenis_kelamin,
      nama_ibu_kandung,
    }
    return [{ ...row, versi, orang }]
  })
}
