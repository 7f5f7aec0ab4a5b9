import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { jenisOf } from '../../platform/audit/entry.ts'
import { openSubjectKeys } from '../../platform/keys/keys-store.ts'
import type { JsonObject } from '../../platform/lib/codes/jcs.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import type { Ciri } from './ciri.ts'
import type { Blok, FrameRow } from './draw.ts'
import { listSurvei, type Survei } from './published-store.ts'
import type { VisitResult } from './results.ts'

/** Who runs surveys: a university on the installation, or a researcher whom the office has appointed. */
export const PENELITI = ['perguruan_tinggi', 'peneliti'] as const

/** A drawn area. `terpilih` is null until its families are drawn. */
export interface StoredBlok extends Blok {
  tercacah: number
  terpilih: readonly number[] | null
}

/** The newest answer of a drawn family. */
export interface StoredAnswer {
  urutan: number
  hasil: VisitResult
  miskin: boolean | null
  isi_enc: Buffer | null
  ciri_enc: Buffer | null
  tautan: readonly string[]
  wilayah_lain: readonly string[]
  /** Researchers are told that somebody of the family was found. A link to protected people counts only in the results. */
  isFound: boolean
}

export interface Review {
  putusan: 'sama' | 'tidak_ada' | 'ragu'
  individu_id: string | null
  petugas_id: string
}

export interface Drawn extends Pick<Blok, 'blok' | 'kode_desa'> {
  cacah_id: string
  nomor: number
  answer: StoredAnswer | null
  /** Of this answer. */
  reviews: readonly Review[]
}

/** The surveys of the regencies where this officer works. */
export async function listOwnSurvei(act: Act): Promise<Survei[]> {
  return (await listSurvei(act, {})).filter((one) => coversKabkota(act, one.kode_kabkota))
}

/** A survey is about a whole regency, so an appointment for a part of it is not enough. */
export function coversKabkota({ actor }: Act, kode_kabkota: string): boolean {
  return actor.tugas.some((kode) => kode_kabkota.startsWith(kode))
}

/** Problem survei.tidak_ada. */
export async function getSurvei(act: Act, survei_id: string): Promise<Survei> {
  const [survei] = await listSurvei(act, { survei_id })
  if (!survei || !coversKabkota(act, survei.kode_kabkota)) throw new Problem('survei.tidak_ada')
  return survei
}

/** The same for an act that changes it: acts on one survey take turns. */
export async function lockSurvei(act: Act, survei_id: string): Promise<Survei> {
  await sql`select pg_advisory_xact_lock(hashtext(${survei_id}))`.execute(act.tx)
  return getSurvei(act, survei_id)
}

/** Also Problem survei.sudah_terbit. */
export async function lockOpenSurvei(act: Act, survei_id: string): Promise<Survei> {
  const survei = await lockSurvei(act, survei_id)
  if (survei.publication) throw new Problem('survei.sudah_terbit')
  return survei
}

/** Nobody chooses or knows the seed before the results, so nobody can arrange a frame or a listing to suit it. */
export function seedOf({ keystore }: Pick<Act, 'keystore'>, survei_id: string): string {
  return keystore.blindIndex('undian', `survei/${survei_id}`).toString('hex')
}

export async function auditSurvei(
  act: Act,
  tindakan: string,
  { survei_id, kode_kabkota }: Pick<Survei, 'survei_id' | 'kode_kabkota'>,
  isi: JsonObject,
): Promise<void> {
  const jenis = jenisOf('survei', tindakan)
  await recordAudit(act, { jenis, kode_kabkota, subject_id: null, isi: { ...isi, survei_id } })
}

/** The newest frame; the number is 0 without one. */
export async function findFrame({ tx }: Act, { survei_id, kode_kabkota }: Survei) {
  const { rows } = await sql<{ urutan: number; isi: { rows: FrameRow[] } }>`
    select urutan, isi from survei_kerangka where survei_id = ${survei_id} and kode_kabkota = ${kode_kabkota}
    order by urutan desc limit 1`.execute(tx)
  return { urutan: rows[0]?.urutan ?? 0, frame: rows[0]?.isi.rows ?? [] }
}

export async function listBlok({ tx }: Act, { survei_id, kode_kabkota }: Survei): Promise<StoredBlok[]> {
  const own = sql`survei_id = ${survei_id} and kode_kabkota = ${kode_kabkota}`
  const areas = await sql<Blok>`
    select blok, strata, psu, kode_desa, peluang from survei_blok where ${own} order by blok`.execute(tx)
  const listed = await sql<{ blok: number; jumlah: number }>`
    select blok, count(*)::int as jumlah from survei_cacah where ${own} group by blok`.execute(tx)
  const draws = await sql<{ blok: number; terpilih: number[] }>`
    select blok, terpilih from survei_undian where ${own}`.execute(tx)
  const counts = new Map(listed.rows.map((row) => [row.blok, row.jumlah]))
  const drawn = new Map(draws.rows.map((row) => [row.blok, row.terpilih]))
  return areas.rows.map((row) => ({
    ...row,
    tercacah: counts.get(row.blok) ?? 0,
    terpilih: drawn.get(row.blok) ?? null,
  }))
}

/** The drawn families of these areas, in order. */
export async function listDrawn({ tx }: Act, survei: Survei, areas: readonly StoredBlok[]): Promise<Drawn[]> {
  const own = sql`survei_id = ${survei.survei_id} and kode_kabkota = ${survei.kode_kabkota}`
  const answers = await sql<StoredAnswer & { cacah_id: string }>`
    select distinct on (cacah_id) cacah_id, urutan, hasil, miskin, isi_enc, ciri_enc, tautan::text[], wilayah_lain,
      cardinality(tautan) > 0 and not tersembunyi as "isFound"
    from survei_jawaban where ${own} order by cacah_id, urutan desc`.execute(tx)
  const judged = await sql<Review & { cacah_id: string; urutan: number }>`
    select cacah_id, urutan, putusan, individu_id, petugas_id from survei_telaah where ${own}`.execute(tx)
  const answerOf = new Map(answers.rows.map((row) => [row.cacah_id, row]))
  const reviewsOf = Map.groupBy(judged.rows, (row) => row.cacah_id)
  return areas.flatMap(({ blok, kode_desa, terpilih }) =>
    (terpilih ?? []).map((nomor) => {
      const cacah_id = cacahIdOf(survei, blok, nomor)
      const answer = answerOf.get(cacah_id) ?? null
      const reviews = (reviewsOf.get(cacah_id) ?? []).filter(({ urutan }) => urutan === answer?.urutan)
      return { cacah_id, blok, nomor, kode_desa, answer, reviews }
    }),
  )
}

/** Also the subject of the family's key. */
export function cacahIdOf({ survei_id }: Pick<Survei, 'survei_id'>, blok: number, nomor: number): string {
  return uuidFrom('cacah', survei_id, String(blok), String(nomor))
}

type SealedTable = 'survei_cacah' | 'survei_jawaban' | 'tawaran'

export function cellOf(table: SealedTable, id: string, column = 'isi_enc') {
  return { table, column, id }
}

/** Decrypts rows of a table, by `cacah_id`. Those whose key was destroyed are missing. */
export async function openRows<T>(
  act: Act,
  table: SealedTable,
  rows: readonly { cacah_id: string; isi_enc: Buffer | null }[],
  column?: string,
): Promise<ReadonlyMap<string, T>> {
  const keys = await openSubjectKeys(
    act,
    rows.map((row) => row.cacah_id),
  )
  const opened = rows.flatMap(({ cacah_id, isi_enc }) => {
    const key = keys.get(cacah_id)
    if (!key || !isi_enc) return []
    const text = act.keystore.decryptField(key, cellOf(table, cacah_id, column), isi_enc)
    return [[cacah_id, JSON.parse(text) as T] as const]
  })
  return new Map(opened)
}

/** How a listed family is found again. */
export interface Address {
  nama_kepala: string
  alamat: string
}

export async function openAddresses(
  act: Act,
  { kode_kabkota }: Survei,
  ids: readonly string[],
): Promise<ReadonlyMap<string, Address>> {
  const { rows } = await sql<{ cacah_id: string; isi_enc: Buffer }>`
    select cacah_id, isi_enc from survei_cacah
    where cacah_id = any (${ids}::uuid[]) and kode_kabkota = ${kode_kabkota}`.execute(act.tx)
  return openRows<Address>(act, 'survei_cacah', rows)
}

/** Who a family says that it is. */
export interface Identity {
  no_kk: string | null
  anggota: readonly { nama_lengkap: string; nik: string | null; tanggal_lahir: string | null }[]
}

/** Of those families that agreed to the link. */
export function openIdentities(act: Act, families: readonly Drawn[]): Promise<ReadonlyMap<string, Identity>> {
  const rows = families.map(({ cacah_id, answer }) => ({ cacah_id, isi_enc: answer?.isi_enc ?? null }))
  return openRows<Identity>(act, 'survei_jawaban', rows)
}

/** Of those families that answered any of the questions. */
export function openCiri(act: Act, families: readonly Drawn[]): Promise<ReadonlyMap<string, Ciri>> {
  const rows = families.map(({ cacah_id, answer }) => ({ cacah_id, isi_enc: answer?.ciri_enc ?? null }))
  return openRows<Ciri>(act, 'survei_jawaban', rows, 'ciri_enc')
}
