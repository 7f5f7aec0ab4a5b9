import { sql } from 'kysely'
import { pace } from '../../../platform/lib/memory/pace.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { strictNama } from '../../../platform/lib/text/strict-name.ts'
import { findByNikBulk } from '../../../core/penduduk/nik-store.ts'
import { findFaktaRiwayat } from '../../../core/penduduk/open-individu.ts'
import { IS_UNPROTECTED } from './daftar-padan.ts'
import { type Comparison, isUnderKtpAge, type StatusPadan } from '../pemadanan.ts'
import { joinCurrent, type OrangRegister, openOrang, type Place } from '../pemadanan-store.ts'
import type { AnswerSheet } from './read-answer-file.ts'
import type { ReadRow, RowFault } from './read-answer-row.ts'
import { findMeant } from '../../linkage/compare/judge-name.ts'

/** Why a row that could be read is not stored. */
export type Refusal =
  | RowFault
  | 'tidak_ditanya'
  | 'daerah_lain'
  | 'nama_lain'
  | 'anak'
  | 'data_berubah'
  | 'bertentangan'
  | 'berulang'
  | 'sudah_tercatat'
  | 'lebih_lama'

/** An answer that will be stored, about this version of the person's data. */
export interface FileAnswer extends Comparison {
  individu_id: string
  versi: number
}

/** What becomes of a row of the file. */
export interface PlacedRow {
  sheet: string
  baris: number
  nik: string
  nama: string
  outcome: FileAnswer | Refusal
  person: Pick<Asked, 'individu_id' | 'status_padan'> | undefined
  /** Its name is another spelling of the person's. */
  isAlike: boolean
}

/** Somebody who was in a list before the letter's day. */
interface Asked extends OrangRegister {
  versi_ditanya: number
  status_padan: StatusPadan
  tanggal_jawaban: string | null
}

interface Letter {
  kode_kabkota: string
  /** YYYY-MM-DD */
  tanggal: string
}

/** Finds the person of every row, and decides whether its answer is stored. Writes nothing. */
export async function placeAnswers(
  act: Act,
  sheets: readonly AnswerSheet[],
  letter: Letter,
): Promise<PlacedRow[]> {
  const rows = sheets.flatMap((sheet) => sheet.rows.map((row) => ({ ...row, sheet: sheet.nama })))
  const byNik = Map.groupBy(rows, ({ nik }) => nik)
  const nikList = [...byNik.keys()].filter((nik) => nik !== '')
  const asked = await findAsked(act, [...nikList, ...nikList.flatMap(roundedFrom)], letter)
  const placed: PlacedRow[] = []
  const counting = new Map([...byNik].map(([nik, same]) => [nik, findCounting(same)]))
  for (const row of rows) {
    await pace()
    const { sheet, baris, nik, nama, answer } = row
    const refusal = typeof answer === 'string' ? answer : judgeRepeated(row, counting.get(nik))
    const outcome = refusal ?? (await placeRow(act, row, asked, letter))
    const person = asked.get(nik)
    const { meant, isAlike } = findMeant(nama, person ? [person.orang] : [])
    placed.push({ sheet, baris, nik, nama, outcome, person, isAlike: isAlike && meant.length > 0 })
  }
  return placed
}

/** A spreadsheet keeps fifteen digits of a number, so a NIK that ends in 0 may have been one of these. */
function roundedFrom(nik: string): string[] {
  return nik.endsWith('0') ? Array.from({ length: 9 }, (_, n) => `${nik.slice(0, -1)}${n + 1}`) : []
}

/** Of the rows with one NIK; none if they contradict each other. A row without any mark, as on a copy of our own list, contradicts nothing. */
function findCounting(same: readonly ReadRow[]): ReadRow | undefined {
  const said = same.filter(({ answer }) => answer !== 'kosong')
  return new Set(said.map(({ answer }) => JSON.stringify(answer))).size > 1 ? undefined : said[0]
}

function judgeRepeated(row: ReadRow, counting: ReadRow | undefined): Refusal | null {
  if (!counting) return 'bertentangan'
  return counting === row ? null : 'berulang'
}

/** Beside these answers the office may write the name that it has itself. */
const ABOUT_DATA: readonly StatusPadan[] = ['padan_sebagian', 'tidak_padan']

async function placeRow(
  act: Act,
  { nik, nama, answer }: ReadRow,
  asked: ReadonlyMap<string, Asked>,
  { kode_kabkota, tanggal }: Letter,
): Promise<FileAnswer | Refusal> {
  if (typeof answer === 'string') return answer
  const person = asked.get(nik)
  const isSameName = person !== undefined && strictNama(nama) === strictNama(person.orang.nama_lengkap)
  if (!isSameName && roundedFrom(nik).some((other) => asked.has(other))) return 'nik_rusak'
  if (!person) return nik.startsWith(kode_kabkota) ? 'tidak_ditanya' : 'daerah_lain'
  if (await hasChanged(act, person)) return 'data_berubah'
  const isOther = findMeant(nama, [person.orang]).meant.length === 0
  if (isOther && !ABOUT_DATA.includes(answer.status)) return 'nama_lain'
  if (answer.status === 'belum_rekam' && isUnderKtpAge(person.orang.tanggal_lahir, tanggal)) return 'anak'
  if ((person.tanggal_jawaban ?? '') > tanggal) return 'lebih_lama'
  if (person.tanggal_jawaban === tanggal && person.status_padan === answer.status) return 'sudah_tercatat'
  return { ...answer, individu_id: person.individu_id, versi: person.versi }
}

const COMPARED = ['nik', 'nama_lengkap', 'tanggal_lahir', 'jenis_kelamin', 'nama_ibu_kandung'] as const

/** Whether the office compared other data than the register has now. A new address or telephone changes nothing. */
async function hasChanged(act: Act, { individu_id, versi, versi_ditanya, orang }: Asked): Promise<boolean> {
  if (versi === versi_ditanya) return false
  const sent = (await findFaktaRiwayat(act, individu_id)).find((one) => one.versi === versi_ditanya)
  return COMPARED.some((kolom) => sent?.[kolom] !== orang[kolom])
}

/** By NIK. Protected people are missing like strangers, so that a file tells nobody who they are. */
async function findAsked(
  act: Act,
  nikList: readonly string[],
  { kode_kabkota, tanggal }: Letter,
): Promise<ReadonlyMap<string, Asked>> {
  const owners = await findByNikBulk(act, nikList)
  const ids = [...owners.values()].map(({ individu_id }) => individu_id)
  const { rows } = await sql<Place & Omit<Asked, keyof OrangRegister>>`
    select i.individu_id, i.kode_desa, i.kode_kabkota, i.status_padan,
      d.versi as versi_ditanya, s.tanggal_jawaban
    from individu i
    join lateral (select x.versi from padan_daftar x
      where x.individu_id = i.individu_id and x.kode_kabkota = i.kode_kabkota
        and (x.waktu at time zone 'Asia/Jakarta')::date <= ${tanggal}::date
      order by x.waktu desc, x.versi desc limit 1) d on true
    ${joinCurrent('i')}
    where i.individu_id = any (${ids}::uuid[]) and i.kode_kabkota = ${kode_kabkota} and ${IS_UNPROTECTED}`.execute(
    act.tx,
  )
  return new Map((await openOrang(act, rows)).map((one) => [one.orang.nik ?? '', one]))
}
