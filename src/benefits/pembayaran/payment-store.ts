import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { inRegency } from '../../platform/db/citus.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'
import type { PaymentRow } from './laporan/payment-row.ts'
import { type Anggaran, listAnggaran, regencyOfCode } from '../../core/kepesertaan/anggaran.ts'
import { isRedirectedSql } from '../../core/kepesertaan/denied-reports.ts'
import { openTexts } from '../../core/kepesertaan/payment-texts.ts'

type Said =
  | 'program'
  | 'periode'
  | 'keadaan'
  | 'arti'
  | 'kata_pengirim'
  | 'tanggal'
  | 'jumlah'
  | 'lewat'
  | 'jatuh_tempo'

/** What a programme said about somebody's aid. */
export interface Payment extends Pick<PaymentRow, Said> {
  /** The person, or their family: one of them is null. */
  individu_id: string | null
  keluarga_id: string | null
  /** How many months it is for, if it says so. */
  jumlah_bulan?: number | null
  /** Its report named no real day, so `tanggal` is the day of that report. */
  isUndated?: boolean
  /** Those of its months that two officers have found not paid. */
  denied?: string[]
  /** Its programme, if that was made by form. */
  local?: Pick<Anggaran, 'nama' | 'barang'>
}

/** What programmes said since a month about the aid of these people and families of one regency, newest first. News that was sent again with more columns is one. */
export async function findPayments(
  { tx, keystore }: Pick<Act, 'tx' | 'keystore'>,
  { ids, kode_kabkota }: { ids: readonly string[]; kode_kabkota: string },
  since = '',
): Promise<Payment[]> {
  const news = sql`program, periode, keadaan, arti, kata_pengirim, tanggal, jumlah, individu_id, keluarga_id`
  const { rows: stored } = await sql<Stored>`
    select ${news}, lewat, max(jatuh_tempo) as jatuh_tempo, max(jumlah_bulan) as jumlah_bulan, max(bulan_disangkal) as denied,
      ulangan, kata_pengirim_enc, min(pembayaran_id::text) as pembayaran_id, bool_or(tanggal_ragu = 'kosong') as "isUndated" from (
      select ${news}, ulangan, jatuh_tempo, jumlah_bulan, bulan_disangkal, waktu, pembayaran_id, kata_pengirim_enc, tanggal_ragu,
        bool_or(${isRedirectedSql('pembayaran')}) over (partition by ${news}, ulangan) as redirected,
        coalesce(lewat, min(lewat) over (partition by ${news}, ulangan)) as lewat
      from pembayaran
      where kode_kabkota = ${kode_kabkota} and (periode >= ${since} or to_char(tanggal, 'YYYY-MM') >= ${since})
        and (individu_id = any (${ids}::uuid[]) or keluarga_id = any (${ids}::uuid[]))) p
    where not redirected
    group by ${news}, lewat, ulangan, kata_pengirim_enc
    having coalesce(max(cardinality(bulan_disangkal)), 0) < coalesce(max(jumlah_bulan), 1)
    order by tanggal desc, min(waktu) desc, min(pembayaran_id::text)`.execute(tx)
  const rows = joinSame(openTexts({ keystore }, 'pembayaran', stored))
  const codes = rows.flatMap(({ program }) => (regencyOfCode(program) ? program : []))
  if (codes.length === 0) return rows
  const made = await listAnggaran({ tx }, kode_kabkota, sql`program = any (${codes}::text[])`)
  return rows.map((row) => {
    const found = made.find(({ program }) => program === row.program)
    return found ? { ...row, local: { nama: found.nama, barang: found.barang } } : row
  })
}

type Stored = Payment & { pembayaran_id: string; ulangan: number; kata_pengirim_enc: Buffer | null }

/** The database can't tell that two encrypted texts are the same. */
function joinSame(rows: readonly Stored[]): Payment[] {
  const joined = new Map<string, Payment>()
  for (const {
    pembayaran_id: _id,
    kata_pengirim_enc: _enc,
    ulangan,
    jatuh_tempo,
    jumlah_bulan,
    denied,
    isUndated,
    ...news
  } of rows) {
    const key = JSON.stringify([news, ulangan])
    const newer = joined.get(key)
    // news keeps the place of its first report
    joined.delete(key)
    joined.set(key, {
      ...news,
      ...(denied && { denied }),
      ...(isUndated && { isUndated }),
      jatuh_tempo: newer?.jatuh_tempo ?? jatuh_tempo,
      jumlah_bulan: newer?.jumlah_bulan ?? jumlah_bulan ?? null,
    })
  }
  return [...joined.values()]
}

export type Replaced = Pick<Payment, 'keadaan' | 'arti' | 'kata_pengirim' | 'jumlah' | 'tanggal'> &
  Pick<PaymentRow, 'tanggal_ragu'>

/** By the id of each of these corrections, what it has replaced. */
export async function findReplaced(
  act: Pick<Act, 'tx' | 'keystore'>,
  ids: readonly string[],
): Promise<Map<string, Replaced>> {
  if (ids.length === 0) return new Map()
  const { rows } = await withScope(act, SCOPE.reversedReports, () =>
    sql<
      Replaced & { id: string }
    >`select n.pembayaran_id as id, o.keadaan, o.arti, o.kata_pengirim, o.jumlah, o.tanggal, o.tanggal_ragu, o.pembayaran_id, o.kata_pengirim_enc
      from pembayaran n
      join pembayaran o on o.pembayaran_id = n.meralat[1] and o.kode_kabkota = n.kode_kabkota
      where n.pembayaran_id = any (${ids}::uuid[]) and ${inRegency(act.tx, 'n')}`.execute(act.tx),
  )
  return new Map(openTexts(act, 'pembayaran', rows).map((row) => [row.id, row]))
}
