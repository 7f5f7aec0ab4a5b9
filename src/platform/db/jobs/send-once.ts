import type pg from 'pg'

/**
 * Sends a message, unless a service has taken one with this id in the last week, which outlasts a job's retries. When
 * the service's answer is lost, the message goes again: twice is better than never.
 */
export async function sendOnce(
  pekerja: pg.Pool,
  pesan_id: string,
  send: () => Promise<unknown>,
): Promise<void> {
  const { rowCount } = await pekerja.query('select from pesan_terkirim where pesan_id = $1', [pesan_id])
  if (rowCount) return
  await send()
  // failing now, as on a full disk, would send it again at each retry
  await pekerja
    .query('insert into pesan_terkirim (pesan_id) values ($1) on conflict do nothing', [pesan_id])
    .catch(() => {})
}
