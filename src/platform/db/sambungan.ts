import type pg from 'pg'
import { describeError } from '../lib/describe-error.ts'

/** The services outside that an installation may call. */
export const SAMBUNGAN = ['dukcapil', 'sms', 'surel', 'whatsapp'] as const
export type Sambungan = (typeof SAMBUNGAN)[number]

/**
 * Notes how the last call of a service went, for the administrators' page. `galat`: a code; null when it worked.
 * `rest_ms`: its circuit breaker lets no call through for so long.
 */
export async function noteSambungan(
  pekerja: pg.Pool,
  nama: Sambungan,
  galat: string | null,
  rest_ms = 0,
): Promise<void> {
  await pekerja.query(
    `insert into sambungan (nama, galat, istirahat_sampai, waktu)
     values ($1, $2, now() + nullif($3::float8, 0) * interval '1 ms', now())
     on conflict (nama) do update
       set galat = excluded.galat, istirahat_sampai = excluded.istirahat_sampai, waktu = excluded.waktu`,
    [nama, galat, rest_ms],
  )
}

/** Calls the service, and notes how that went. */
export async function callNoted<T>(pekerja: pg.Pool, nama: Sambungan, call: () => Promise<T>): Promise<T> {
  try {
    const answer = await call()
    await noteSambungan(pekerja, nama, null)
    return answer
  } catch (error) {
    await noteSambungan(pekerja, nama, describeError(error).kode || 'gagal').catch(() => {})
    throw error
  }
}
