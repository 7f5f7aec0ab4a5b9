import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import type { clientOf } from '../office-client.ts'
import type { TestDatabase } from '../database.ts'

/** The NIK and name of everybody on a month's payment list, as the head takes and downloads it. */
export async function readPaymentList(
  ask: ReturnType<typeof clientOf>,
  program: string,
  periode = '2026-11',
): Promise<string[]> {
  const peristiwa_id = randomUUID()
  const sent = { peristiwa_id, program, periode, isi_daftar: 'semua', bentuk: 'csv' }
  const taken = await ask('hendra', 'POST', '/api/v1/penerima/takePenerima', sent)
  assert.equal(taken.statusCode, 200, taken.body)
  const file = await ask('hendra', 'GET', `/petugas/penerima/${peristiwa_id}/daftar.csv`)
  assert.equal(file.statusCode, 200, file.body)
  const [head = [], ...rows] = file.body.split(/\r?\n/).map((line) => line.replaceAll('"', '').split(/[,;]/))
  const [nik = 0, nama = 0, perubahan = 0] = ['nik', 'nama_lengkap', 'perubahan'].map((name) =>
    head.indexOf(name),
  )
  return rows
    .filter((row) => row.length > nama && row[perubahan] !== 'berakhir')
    .map((row) => `${row[nama]} ${row[nik]}`)
    .toSorted()
}

/** Leaves the downloads as a release without orders stores them. */
export async function forgetOrders({ owner }: TestDatabase): Promise<void> {
  await owner.query(`delete from perintah; delete from perintah_serah;
    delete from log_baris where tabel = 'perintah_serah'; update penerima_berkas set diperintahkan = false`)
}
