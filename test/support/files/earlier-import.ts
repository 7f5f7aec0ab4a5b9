import type pg from 'pg'

/**
 * Makes a program's file, which was sent and is not checked yet, as 0.11.0 took one with an open question: it is read without a
 * sheet, by these answers alone, and all its aid is held.
 */
export async function holdWhole(owner: pg.Client, impor_id: string, jawaban: object = {}): Promise<void> {
  const held = { jawaban, ditahan: 'tanya', diandaikan: ['lainnya'] }
  await owner.query(
    `update impor set tahap = 'diperiksa',
      susunan = susunan - '{menahan,ditampilkan,oleh_program,tanya,jenis}'::text[] || $2::jsonb where impor_id = $1`,
    [impor_id, held],
  )
}

/** Makes such a file, once it is stored, as 0.13.0 held one: only the proposals of these rows wait. */
export async function holdRows(owner: pg.Client, impor_id: string, rows: readonly number[]): Promise<void> {
  const held = { per_baris: true, baris_ditahan: rows }
  await owner.query('update impor set susunan = susunan || $2::jsonb where impor_id = $1', [impor_id, held])
}
