import { sql, type RawBuilder } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { getSubjectKey, openSubjectKeys } from '../../../platform/keys/keys-store.ts'
import { pickPosition } from '../../../platform/lib/fields/position.ts'

/** A house's place. It is exact only with the family's consent, and otherwise rounded to about 100 m. */
export interface TitikRumah {
  lintang: number
  bujur: number
  akurasi_m?: number
  isTepat: boolean
}

type Said = readonly (readonly [question: string, answer: string])[]

/** By the name of the question. */
export type DtsenAnswers = Readonly<Record<string, number | string>>

/** What a visit found. The answers are in words, so that they stay readable when the questions change. */
export interface TemuanContent {
  judul: string
  rekomendasi: string | null
  titik: TitikRumah | null
  rincian: Said
  /** By individu_id. */
  anggota: Readonly<Record<string, Said>>
  /** The answers that only DTSEN needs, in its codes. A newcomer has a name instead of an id. */
  dtsen?: {
    keluarga: DtsenAnswers
    /** The register keeps an illness, but not that there was none. */
    asksHealth: boolean
    anggota: readonly { individu_id?: string; nama?: string; jawaban: DtsenAnswers }[]
  }
  /** How many photos were announced. */
  foto: number
  /** Why a verifikator attached work that was held; null when the register took it. */
  lampiran: string | null
}

export interface NewTemuan {
  terima_id: string
  keluarga_id: string | null
  perkara: readonly string[]
  petugas_id: string
  tanggal: string
  kode_desa: string
  isi: TemuanContent
}

export type Temuan = NewTemuan & { oleh: string }

/** Stores findings under the key of their submission. */
export async function insertTemuan(act: Act, { isi, ...temuan }: NewTemuan): Promise<void> {
  const key = await getSubjectKey(act, temuan.terima_id)
  const isi_enc = act.keystore.encryptField(key, cellOf(temuan.terima_id), JSON.stringify(isi))
  const row = { ...temuan, isi_enc, bertitik: isi.titik !== null, kode_kabkota: temuan.kode_desa.slice(0, 4) }
  await insertRows(act.tx, 'temuan', [row])
}

const MOST = 5

/** The newest findings about a family or a case. Writes no audit entry. */
export function findTemuan(
  act: Act,
  about: { keluarga_id: string | null; perkara_id?: string; kode_desa: string },
): Promise<Temuan[]> {
  const { keluarga_id, perkara_id, kode_desa } = about
  const ofFamily = sql`t.keluarga_id = any (${keluarga_id === null ? [] : [keluarga_id]}::uuid[])`
  const ofCase = sql`t.kode_desa = ${kode_desa} and t.perkara && ${perkara_id ? [perkara_id] : []}::uuid[]`
  return readTemuan(act, sql`t.kode_kabkota = ${kode_desa.slice(0, 4)} and (${ofFamily} or ${ofCase})`, MOST)
}

/** The question under which findings hold the reason for the visitor's recommendation. */
const WHY_ADVISED = 'Alasan rekomendasi'

/** What a visit said about somebody who does not live with the family; undefined for who does. */
export function findWhereabouts({ anggota }: TemuanContent, individu_id: string | null): string | undefined {
  const [, answer] = anggota[individu_id ?? '']?.find(([question]) => question === 'Keberadaan') ?? []
  return answer === 'Tinggal bersama' ? undefined : answer
}

/** The visitor's newest recommendation for each of these cases, with its reason. Writes no audit entry. */
export async function findAdvice(
  act: Act,
  cases: readonly { perkara_id: string; individu_id: string | null; kode_desa: string }[],
): Promise<ReadonlyMap<string, { rekomendasi: string; alasan: string }>> {
  if (cases.length === 0) return new Map()
  // a baby's proposal is younger than the visit that counts for it
  const { rows: found } = await sql<{ terima_id: string; individu_id: string }>`
    select terima_id, individu_id from tindak_lanjut
    where individu_id = any (${cases.map((one) => one.individu_id)}::uuid[]) and jenis = 'baru' and status = 'dilaksanakan'
      and ${inRegency(act.tx)}`.execute(act.tx)
  const foundAt = new Map<string | null, string>(found.map((one) => [one.individu_id, one.terima_id]))
  const where = sql`t.kode_desa = any (${[...new Set(cases.map((one) => one.kode_desa))]}::text[])
    and (t.perkara && ${cases.map((one) => one.perkara_id)}::uuid[] or t.terima_id = any (${[...foundAt.values()]}::uuid[]))
    and ${inRegency(act.tx, 't')}`
  return new Map(
    (await readTemuan(act, where, null)).toReversed().flatMap(({ terima_id, perkara, isi }) => {
      const { rekomendasi, rincian } = isi
      const [, alasan = ''] = rincian.find(([question]) => question === WHY_ADVISED) ?? []
      if (rekomendasi === null) return []
      return cases
        .filter((one) => perkara.includes(one.perkara_id) || foundAt.get(one.individu_id) === terima_id)
        .map(({ perkara_id, individu_id }) => {
          // the advice is about who lives there
          const away = findWhereabouts(isi, individu_id)
          return [perkara_id, away ? { rekomendasi: 'ragu', alasan: away } : { rekomendasi, alasan }] as const
        })
    }),
  )
}

type DatedTitik = TitikRumah & { tanggal: string }

/** Where each family's house is, by the newest position that is not poor, and on which day. Writes no audit entry. */
export async function findTitikBulk(
  act: Act,
  keluargaIds: readonly string[],
): Promise<ReadonlyMap<string, DatedTitik>> {
  const found = [...(await listTitikBulk(act, keluargaIds))]
  return new Map(
    found.flatMap(([keluarga_id, all]) => {
      const best = pickPosition(all)
      return best ? [[keluarga_id, best]] : []
    }),
  )
}

/** Every position of each family, newest first. Writes no audit entry. */
export async function listTitikBulk(
  act: Act,
  keluargaIds: readonly string[],
): Promise<ReadonlyMap<string, DatedTitik[]>> {
  const found = await readTemuan(act, sql`t.bertitik and t.keluarga_id = any (${keluargaIds}::uuid[])`, null)
  return new Map(
    [...Map.groupBy(found, ({ keluarga_id }) => keluarga_id ?? '')].map(([keluarga_id, own]) => [
      keluarga_id,
      own.flatMap(({ tanggal, isi: { titik } }) => (titik ? [{ ...titik, tanggal }] : [])),
    ]),
  )
}

/** The newest findings with a place in a village. */
export function findPlaced(act: Act, kode_desa: string, most: number): Promise<Temuan[]> {
  const where = sql`t.bertitik and t.kode_desa = ${kode_desa} and t.kode_kabkota = ${kode_desa.slice(0, 4)}`
  return readTemuan(act, where, most)
}

/** By the day of the visit, newest first. Findings about an erased person are left out. */
export async function readTemuan(
  act: Act,
  where: ReturnType<typeof sql>,
  most: number | null,
): Promise<Temuan[]> {
  const { rows } = await sql<Omit<Temuan, 'isi'> & { isi_enc: Buffer }>`
    select t.terima_id, t.keluarga_id, t.perkara::text[], t.petugas_id, t.tanggal, t.kode_desa, t.isi_enc, g.nama as oleh
    from temuan t join petugas g on g.petugas_id = t.petugas_id
    where ${where} order by t.tanggal desc, t.waktu desc, t.terima_id limit ${most}`.execute(act.tx)
  const keys = await openSubjectKeys(
    act,
    rows.map((row) => row.terima_id),
  )
  return rows.flatMap(({ isi_enc, ...row }) => {
    const key = keys.get(row.terima_id)
    if (!key) return []
    const isi: TemuanContent = JSON.parse(act.keystore.decryptField(key, cellOf(row.terima_id), isi_enc))
    return [{ ...row, isi }]
  })
}

function cellOf(id: string) {
  return { table: 'temuan', column: 'isi_enc', id }
}

export async function findPictured(act: Act, terima_id: string, kode_kabkota: string): Promise<string[]> {
  const { rows } = await sql<{ individu_id: string }>`
    select p.individu_id from temuan t
    join perkara p on p.perkara_id = any (t.perkara) and p.kode_kabkota = t.kode_kabkota
    where t.terima_id = ${terima_id} and t.kode_kabkota = ${kode_kabkota}
    union
    select a.individu_id from temuan t
    join anggota_keluarga a on a.keluarga_id = t.keluarga_id and a.kode_kabkota = t.kode_kabkota and a.sampai is null
    where t.terima_id = ${terima_id} and t.kode_kabkota = ${kode_kabkota}`.execute(act.tx)
  const ids = rows.map((row) => row.individu_id)
  const keys = await openSubjectKeys(act, ids)
  return ids.filter((id) => keys.has(id))
}

/** A condition on a row with a submission's `terima_id`. */
export function hasTemuanSql(table: string): RawBuilder<unknown> {
  const row = sql.ref(table)
  return sql`exists (
    select t.terima_id from temuan t where t.terima_id = ${row}.terima_id and t.kode_kabkota = ${row}.kode_kabkota)`
}
