import type pg from 'pg'
import type { CountExchange, CountTotal } from './shared-count.ts'

/**
 * Exchanges counts over the public role's connections, with one call of a function that the owner created
 * (migrations/0024-http.sql). This role can't read the table itself.
 */
export function createCountExchange(publik: pg.Pool): CountExchange {
  return async (told, since_ms) => {
    const { rows } = await publik.query<CountTotal>({
      name: 'exchange_counts',
      text: 'select hash, total, rest_ms, asked from exchange_counts($1, $2, $3, $4, $5)',
      values: [
        told.map(({ hash }) => Buffer.from(hash, 'hex')),
        told.map(({ added }) => added),
        told.map(({ rest_ms }) => rest_ms),
        told.map(({ limit }) => limit),
        since_ms,
      ],
    })
    return rows
  }
}
