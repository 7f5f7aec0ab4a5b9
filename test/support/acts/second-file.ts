import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { Readable } from 'node:stream'
import { loadWilayah } from '../../../src/core/wilayah/wilayah.ts'
import { approveImpor } from '../../../src/intake/impor/register/approve-impor.ts'
import { resumeImpor, runImpor } from '../../../src/intake/impor/run-impor.ts'
import { createImporFiles } from '../../../src/intake/impor/store/impor-files.ts'
import { runTakeBack } from '../../../src/intake/impor/take-back/run-take-back.ts'
import { sendOffice } from '../cases.ts'
import { actor, DESA, type Regency } from '../regency.ts'
import { atFileStart } from '../lane.ts'

let serial = 0
atFileStart(() => (serial = 0))

/** Stores two files about one NIK. The second has a stranger's name (`ragu`) or another address. Returns that difference. */
export async function createBeda(
  regency: Regency,
  hal: 'ragu' | 'alamat',
): Promise<{ impor_id: string; beda_id: string }> {
  serial += 1
  // no register is stored while another is being taken back
  const taken = await regency.testDb.owner.query('select impor_id from impor_tarik where selesai_at is null')
  for (const one of taken.rows) await runTakeBack(regency.setara, actor('sistem'), one)
  const deps = { ...regency.setara, wilayah: loadWilayah(), files: createImporFiles(regency.setara.db) }
  let impor_id = ''
  for (const cells of ['Tarsinah Beda,RT 1', hal === 'ragu' ? 'Komariah,RT 1' : 'Tarsinah Beda,RT 2']) {
    const text = `nik,nama_lengkap,alamat,kode_desa\n320101470771${String(serial + 10).repeat(2)},${cells},${DESA}\n`
    const file = { chunks: Readable.from([Buffer.from(text)]), nama_berkas: 'warga.csv', asal: 'SIKS-NG' }
    const impor = await runImpor(deps, actor('agus'), { ...file, tujuan: 'register' })
    impor_id = impor.impor_id
    await sendOffice(regency, 'agus', approveImpor, { peristiwa_id: randomUUID(), impor_id })
    await resumeImpor(deps, actor('agus'), { ...impor, tahap: 'disimpan' })
  }
  const { rows } = await regency.testDb.owner.query(
    'select impor_id, beda_id from impor_beda where impor_id = $1',
    [impor_id],
  )
  return rows[0] ?? assert.fail('the second file differs in nothing')
}
