import { sql } from 'kysely'

/** The village does not see case `p`. */
export const IS_SECRET = sql`(right(p.jalur, 6) = 'khusus' or p.jenis = 'pengaduan')`
