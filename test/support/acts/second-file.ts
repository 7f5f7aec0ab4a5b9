import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { Readable } from 'node:stream'
import { loadWilayah } from '../../../src/core/wilayah/wilayah.ts'
import { approveImpor } from '../../../src/intake/impor/register/approve-impor.ts'
import { resumeImpor, runImpor } from '../../../src/intake/impor/run-impor.ts'
import { createImporFiles } from '../../../src/intake/impor/store/impor-files.ts'
import { runTakeBack } from '../../../src/intake/impor/take-back/run-take-back.ts'
import { sendOffice } from '../cases.ts'
import { drawGroup, listGroups } from '../../../src/intake/impor/beda/groups.ts'
import { act, actor, DESA, type Regency } from '../regency.ts'
import { atFileStart } from '../lane.ts'

let serial = 0
atFileStart(() => (serial = 0))

const SECOND_ROWS = {
  ragu: 'Komariah,RT 1,Bogor',
  alamat: 'Tarsinah Beda,RT 2,Bogor',
  data: 'Tarsinah Beda,RT 1,Cianjur',
}

/** Stores two files about one NIK. The second has a stranger's name (`ragu`), another address or birthplace. Returns that difference. */
export async function createBeda(
  regency: Regency,
  hal: keyof typeof SECOND_ROWS,
): Promise<{ impor_id: string; beda_id: string }> {
  return storeTwice(regency, (nik) =>
    ['Tarsinah Beda,RT 1,Bogor', SECOND_ROWS[hal]].map((cells) => [`${nik},${cells}`]),
  )
}

/** Stores two files, of which the second lacks somebody. */
export function createAbsence(regency: Regency): Promise<{ impor_id: string; beda_id: string }> {
  return storeTwice(regency, (nik) => {
    const [stays, goes] = [`${nik},Warsinah Tetap`, `${nik.replace('0771', '0772')},Karsinah Absen`]
    return [[stays, goes], [stays]].map((rows) => rows.map((row) => `${row},Dusun Absen ${serial},Bogor`))
  })
}

async function storeTwice(
  regency: Regency,
  listFiles: (nik: string) => string[][],
): Promise<{ impor_id: string; beda_id: string }> {
  serial += 1
  // no register is stored while another is being taken back
  const taken = await regency.testDb.owner.query('select impor_id from impor_tarik where selesai_at is null')
  for (const one of taken.rows) await runTakeBack(regency.setara, actor('sistem'), one)
  const deps = { ...regency.setara, wilayah: loadWilayah(), files: createImporFiles(regency.setara.db) }
  let impor_id = ''
  for (const rows of listFiles(`320101470771${String(serial + 10).repeat(2)}`)) {
    const text = `nik,nama_lengkap,alamat,tempat_lahir,kode_desa\n${rows.map((row) => `${row},${DESA}\n`).join('')}`
    const file = { chunks: Readable.from([Buffer.from(text)]), nama_berkas: 'warga.csv', asal: 'SIKS-NG' }
    const impor = await runImpor(deps, actor('agus'), { ...file, tujuan: 'register' })
    impor_id = impor.impor_id
    await sendOffice(regency, 'agus', approveImpor, { peristiwa_id: randomUUID(), impor_id })
    await resumeImpor(deps, actor('agus'), { ...impor, tahap: 'disimpan' })
  }
  const { rows } = await regency.testDb.owner.query(
    // a file also lacks the people of earlier calls
    `select impor_id, beda_id from impor_beda where impor_id = $1 order by hal = 'absen'`,
    [impor_id],
  )
  return rows[0] ?? assert.fail('the second file differs in nothing')
}

/** A file's column that waits for one decision, as its form names it. */
export async function createGroup(regency: Regency): Promise<{ kumpulan_id: string; undian_id: string }> {
  const { impor_id } = await createBeda(regency, 'alamat')
  return act(regency, 'budi', async (own) => {
    const group = (await listGroups(own)).find((one) => one.impor_id === impor_id) ?? assert.fail('no group')
    return { kumpulan_id: group.kumpulan_id, undian_id: (await drawGroup(own, group)).undian_id }
  })
}
