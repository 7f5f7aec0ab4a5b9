import type pg from 'pg'

/**
 * Settings that keep the text and values of statements out of a server's log. The embedded server starts with them.
 */
const SAFE: Readonly<Record<string, readonly string[]>> = {
  log_error_verbosity: ['terse'],
  log_min_error_statement: ['log', 'fatal', 'panic'],
  log_min_messages: ['log', 'fatal', 'panic'],
  log_parameter_max_length: ['0'],
  log_parameter_max_length_on_error: ['0'],
  log_statement: ['none', 'ddl'],
  log_min_duration_statement: ['-1'],
  log_min_duration_sample: ['-1'],
}

/** Lists the settings with which the server's log could contain what people typed. Empty when all are safe. */
export async function findOpenLogSettings(client: pg.Client): Promise<string[]> {
  const { rows } = await client.query<{ nama: string; isi: string }>(
    'select name as nama, setting as isi from pg_settings where name = any ($1) order by name',
    [Object.keys(SAFE)],
  )
  return rows.filter(({ nama, isi }) => !SAFE[nama]?.includes(isi)).map(({ nama }) => nama)
}
