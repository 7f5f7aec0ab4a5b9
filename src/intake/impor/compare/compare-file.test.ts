import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createDesk } from '../../../../test/support/files/berkas.ts'

const desk = await createDesk()
after(desk.close)

const fileOf = (serial: number, nama: string) => ({
  name: `warga-${serial}.csv`,
  bytes: Buffer.from(
    [
      'nik,nama_lengkap,kode_desa,status_dasar,pkh',
      `320405410170000${serial},${nama},3204052001,hidup,ya`,
      `320405410170000${serial},${nama},3204052001,hidup,`,
      `320405420275000${serial},,3204052001,hidup,ya`,
      `320405030360000${serial},Karto,3204052001,meninggal,ya`,
      '',
    ].join('\n'),
  ),
})

test('a file of strangers is counted alike in an empty register and in one with people', async () => {
  await desk.send('register', fileOf(1, 'Sariyem'))
  await desk.send('register', fileOf(2, 'Tumini'))
  const { rows } = await desk.testDb.owner.query('select ringkasan from impor')
  const ringkasan = {
    counts: { baru: 1, sama: 0, mungkin: 0, berubah: 0, bantuan: 1, tak_ada: 2 },
    rows: { baru: [2], bantuan: [2], tak_ada: [4, 5] },
  }
  assert.deepEqual(rows, [{ ringkasan }, { ringkasan }])
})
