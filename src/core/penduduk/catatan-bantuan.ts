import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { insertGuarded } from '../../platform/audit/ledger.ts'
import { uuid7, uuidFrom } from '../../platform/lib/uuid.ts'

/**
 * One officer's act that is stored at once. Lists wait for its note: `hidup` (a recorded death was undone), `pisah` (a merge), `pulih`
 * (a removal), `batal_lahir` (a birth), `jawaban_…` (an uploaded answer of BPJS that is the opposite of what was asked). Medicine can't
 * wait, so `kelahiran` and `reaktivasi` go to BPJS at once, and are reviewed afterwards. So is `segel`: sealing a payee,
 * whose family's aid then goes past those who stay, or a child's guardian, for whom another member then stands in.
 */
export type JenisTindakan =
  | 'hidup'
  | 'pisah'
  | 'pulih'
  | 'batal_lahir'
  | 'jawaban_aktif'
  | 'jawaban_nonaktif'
  | 'kelahiran'
  | 'reaktivasi'
  | 'segel'

/**
 * Who or what said it. `identitas` and `ubahan` are changes in the register, and so is `penerima`, which only earlier releases
 * write. `lama`: all facts from before the upgrade.
 */
export type JenisCatatanBantuan =
  'petugas' | 'impor' | 'pembayaran' | 'bpjs' | 'penerima' | 'identitas' | 'lama' | 'ubahan' | JenisTindakan

/** What one sender says about aid. No list follows it before a second human has confirmed it. */
export interface NewCatatanBantuan {
  catatan_id: string
  jenis: JenisCatatanBantuan
  /** What is decided together: a file, a family, or somebody without one. */
  bundel_id: string
  keluarga_id?: string
  individu_id?: string
  versi?: number
  /** `pisah`: the record that it had been merged into. */
  tujuan_id?: string
  kode_kabkota: string
}

/** The officer or partner whose notes this act writes. */
export function getPencatat({ actor }: Pick<Act, 'actor'>): string {
  const id = actor.petugas_id ?? actor.mitra?.mitra_id
  if (id === undefined) throw new Error('a note needs an officer or a partner')
  return id
}

export async function insertCatatanBantuan(act: Act, notes: readonly NewCatatanBantuan[]): Promise<void> {
  const rows = notes.map((note) => ({
    keluarga_id: null,
    individu_id: null,
    versi: null,
    tujuan_id: null,
    ...note,
    pencatat_id: getPencatat(act),
    peran_pencatat: act.actor.peran,
    waktu: act.now,
  }))
  await insertGuarded(act, 'catatan_bantuan', rows)
}

/** The system only carries out what two humans decided, and so does whoever confirms a record. */
export function isOneHand({ actor, pencatatan }: Act): boolean {
  return actor.petugas_id !== null && pencatatan === undefined
}

/** Notes what one officer has done about a person. It is decided apart from the family's other notes. */
export async function noteTindakan(
  act: Act,
  jenis: JenisTindakan,
  about: { individu_id: string; kode_kabkota: string } & Partial<
    Pick<NewCatatanBantuan, 'catatan_id' | 'tujuan_id'>
  >,
): Promise<void> {
  if (!isOneHand(act)) return
  const bundel_id = uuidFrom(jenis, about.individu_id)
  await insertCatatanBantuan(act, [{ catatan_id: uuid7(act.now), jenis, bundel_id, ...about }])
}

/**
 * The rows of `kepesertaan` that count: those that the database ties to two humans, and those from before it did. Every reader of aid
 * goes through it. `assumed`: a condition on the row `f`, for notes that count as if they were confirmed. `before`: as at that instant.
 * `region`: a condition on the confirmation `p`, without which Citus runs no statement on a single shard.
 */
export function countedSql(
  assumed: RawBuilder<unknown> = sql`false`,
  before?: Date | null,
  region: RawBuilder<unknown> = sql`true`,
): RawBuilder<unknown> {
  // `exists` is hashed or looked up; under the row policies a join is planned as a loop over all confirmations for each fact
  return sql`(
    select f.* from kepesertaan f
    where f.warisan or f.pencatatan_id is not null or f.pindah_id is not null or f.dasar_id is not null or ${assumed}
      or exists (select p.catatan_id from catatan_putusan p
        where p.catatan_id = f.catatan_id and p.kode_kabkota = f.kode_kabkota and p.diterima and ${region}
          ${before ? sql`and p.waktu < ${before}::timestamptz` : sql``}))`
}

/** A condition on a row with `catatan_id`: nobody has confirmed its note, or refused it; by default neither. */
export function isUndecidedSql(table: string, only?: 'confirmed' | 'refused'): RawBuilder<unknown> {
  const row = sql.ref(table)
  return sql`not exists (select d.catatan_id from catatan_putusan d
    where d.catatan_id = ${row}.catatan_id and d.kode_kabkota = ${row}.kode_kabkota
      ${only === undefined ? sql`` : sql`and d.diterima = ${sql.lit(only === 'confirmed')}`})`
}

/** The notes of these kinds that wait or were refused: `catatan_id`, `individu_id`, `waktu`, `kode_kabkota`. */
export function unconfirmedNotesSql(
  kode_kabkota: string,
  kinds: readonly JenisCatatanBantuan[],
): RawBuilder<unknown> {
  return sql`select catatan_id, individu_id, waktu, kode_kabkota from catatan_bantuan c
    where kode_kabkota = ${kode_kabkota} and jenis in (${sql.join(kinds.map((jenis) => sql.lit(jenis)))})
      and ${isUndecidedSql('c', 'confirmed')}`
}

/** A regency's confirmed notes. */
export function confirmedNotesSql(kode_kabkota: string): RawBuilder<unknown> {
  return sql`select catatan_id, bundel_id, diterima, kode_kabkota from catatan_putusan
    where kode_kabkota = ${kode_kabkota} and diterima`
}

/** The note of the statement `f` is in one of these bundles. */
export function isInBundlesSql(ids: readonly string[]): RawBuilder<unknown> {
  return sql`exists (select c.catatan_id from catatan_bantuan c
    where c.catatan_id = f.catatan_id and c.kode_kabkota = f.kode_kabkota and c.bundel_id = any (${ids}::uuid[]))`
}

/** A condition on a row with `individu_id`: there is a note about that person. */
export function hasNoteSql(row: string, region: RawBuilder<unknown>): RawBuilder<unknown> {
  return sql`exists (select c.catatan_id from catatan_bantuan c where c.individu_id = ${sql.ref(row)}.individu_id and ${region})`
}

/** The ids of records that one officer has parted from these again, and of their families. */
export function unmergedHomesSql(kode_kabkota: string, ids: readonly string[]): RawBuilder<unknown> {
  return sql`select unnest(array[w.individu_id, g.keluarga_id]) from catatan_bantuan w
    left join anggota_keluarga g on g.individu_id = w.individu_id and g.kode_kabkota = w.kode_kabkota
    where w.kode_kabkota = ${kode_kabkota} and w.tujuan_id = any (${ids}::uuid[])`
}

/** When second officers decided on undone deaths of the row's person. `region` is a condition on the note `c`. */
export function revivalDecisionsSql(row: string, region: RawBuilder<unknown>): RawBuilder<unknown> {
  return sql`select s.waktu from catatan_bantuan c join catatan_putusan s on s.catatan_id = c.catatan_id and s.kode_kabkota = c.kode_kabkota
    where ${region} and c.individu_id = ${sql.ref(row)}.individu_id and c.jenis = 'hidup'`
}
