import pg from 'pg'

/** Rows of each table of a schema that has any. Counts that start at zero after a crash (unlogged tables) are left out. */
export async function countRows(
  client: pg.Client,
  schema: string,
): Promise<Readonly<Record<string, number>>> {
  const { rows: tables } = await client.query<{ nama: string }>(
    `select relname as nama from pg_class
     where relnamespace = $1::regnamespace and relkind = 'r' and relpersistence = 'p' order by relname`,
    [schema],
  )
  const counts = tables.map(
    ({ nama }) =>
      `select ${pg.escapeLiteral(nama)} as nama, count(*)::float8 as jumlah
       from ${pg.escapeIdentifier(schema)}.${pg.escapeIdentifier(nama)}`,
  )
  const { rows } = await client.query<{ nama: string; jumlah: number }>(counts.join(' union all '))
  return Object.fromEntries(rows.filter(({ jumlah }) => jumlah > 0).map(({ nama, jumlah }) => [nama, jumlah]))
}
