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
  const counts: Record<string, number> = {}
  for (const { nama } of tables) {
    const jumlah = await countTable(client, schema, nama)
    if (jumlah > 0) counts[nama] = jumlah
  }
  return counts
}

export async function countTable(client: pg.Client, schema: string, table: string): Promise<number> {
  const { rows } = await client.query<{ jumlah: number }>(
    `select count(*)::float8 as jumlah from ${pg.escapeIdentifier(schema)}.${pg.escapeIdentifier(table)}`,
  )
  return rows[0]?.jumlah ?? 0
}
