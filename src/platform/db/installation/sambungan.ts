import type pg from 'pg'
import { describeError } from '../../lib/describe-error.ts'

/** The services outside that an installation may call. */
export const SAMBUNGAN = ['dukcapil', 'sms', 'surel', 'whatsapp'] as const
export type Sambungan = (typeof SAMBUNGAN)[number]

/**
 * Notes how the last call of a service went, for the administrators' page. `galat`: a code; null when it worked.
 * `rest_ms`: its circuit breaker lets no call through for so long.
 */
export async function noteSambungan(
  pekerja: Pick<pg.ClientBase, 'query'>,
  nama: Sambungan | `saksi_${string}`,
  galat: string | null,
  rest_ms = 0,
): Promise<void> {
  await pekerja.query(
    `insert into sambungan as s (nama, galat, istirahat_sampai, waktu, berhasil, gagal, galat_terakhir, gagal_sejak)
     values ($1, $2, now() + nullif($3::float8, 0) * interval '1 ms', now(), case when $2::text is null then now() end,
       case when $4::text is not null then now() end, $4, case when $4::text is not null then now() end)
     on conflict (nama) do update
       set galat = excluded.galat, istirahat_sampai = excluded.istirahat_sampai, waktu = excluded.waktu,
         berhasil = coalesce(excluded.berhasil, s.berhasil), gagal = coalesce(excluded.gagal, s.gagal),
         galat_terakhir = coalesce(excluded.galat_terakhir, s.galat_terakhir),
         gagal_sejak = case when s.galat is not null and excluded.gagal is not null
           then coalesce(s.gagal_sejak, excluded.gagal) else excluded.gagal end`,
    [nama, galat, rest_ms, galat === 'belum_diatur' ? null : galat],
  )
}

/** Calls the service, and notes how that went. */
export async function callNoted<T>(pekerja: pg.Pool, nama: Sambungan, call: () => Promise<T>): Promise<T> {
  try {
    const answer = await call()
    // the call has worked: failing now would have it made again
    await noteSambungan(pekerja, nama, null).catch(() => {})
    return answer
  } catch (error) {
    await noteFailure(pekerja, nama, error)
    throw error
  }
}

/** Notes the error's code, and never throws. */
export async function noteFailure(pekerja: pg.Pool, nama: Sambungan, error: unknown): Promise<void> {
  await noteSambungan(pekerja, nama, describeError(error).kode || 'gagal').catch(() => {})
}
