import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { createSign } from '../../platform/audit/ledger.ts'

/** Of the payment reports that one sending stored in a regency. */
export interface Digest {
  kiriman_id: string
  jumlah: number
  sidik: string
}

const WHEN = `tanggal - date '2000-01-01', floor(extract(epoch from waktu) * 1000)::bigint`
/** What never changes in a row. Stored digests depend on these lists, so a released one can't be changed. */
const SIGNED = {
  pembayaran: `pembayaran_id, berkas_id, program, periode, keadaan, jumlah, lewat, individu_id, keluarga_id, ${WHEN},
    jatuh_tempo - date '2000-01-01', jumlah_bulan, baris, disebut_id, ulangan, ditandai, meralat, mitra_id, pengambil_id`,
  pembayaran_lepas: `lepas_id, berkas_id, program, periode, jumlah, individu_id, ${WHEN}, baris, kunci`,
}

/** The digest of each sending, over the rows that `which` selects. */
export function digestsSql(kode_kabkota: string, which: RawBuilder<unknown>): RawBuilder<Digest> {
  const rows = Object.entries(SIGNED).map(
    ([
      table,
      columns,
    ]) => sql`select kiriman_id, sha256(convert_to(row(${sql.raw(columns)})::text, 'UTF8')) as sidik
      from ${sql.table(table)} where kode_kabkota = ${kode_kabkota} and ${which}`,
  )
  return sql`select kiriman_id, count(*)::int as jumlah,
      left(encode(sha256(string_agg(sidik, '' order by sidik)), 'hex'), 32)::uuid as sidik
    from (${sql.join(rows, sql` union all `)}) r group by kiriman_id`
}

/** A report's meaning may be given after its sending was signed, so it has a signature of its own. */
export function signMeaning(
  { keystore }: Pick<Act, 'keystore'>,
  pembayaran_id: string,
  arti: string,
): string {
  return createSign(keystore)('arti', pembayaran_id, arti)
}
