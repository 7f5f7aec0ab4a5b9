import { buffer } from 'node:stream/consumers'
import { createImporFiles } from '../../../src/intake/impor/store/impor-files.ts'
import { findAccount, saveAccount } from '../../../src/intake/impor/account/account-store.ts'
import { getImpor } from '../../../src/intake/impor/store/impor-store.ts'
import { findImporFile } from '../../../src/intake/impor/store/replace-file.ts'
import { decryptFile, findStoredFile } from '../../../src/platform/keys/file-content.ts'
import { getSubjectKey } from '../../../src/platform/keys/keys-store.ts'
import { readChunks } from '../../../src/platform/lib/formats/csv/csv-file.ts'
import { sourceOf } from '../../../src/platform/lib/formats/table/table-file.ts'
import { openXlsx, unpackPart } from '../../../src/platform/lib/formats/spreadsheet/xlsx-package.ts'
import { openBpjsFile } from '../../../src/benefits/pbi/bpjs/bpjs-store.ts'
import { act, type Regency } from '../regency.ts'

/** Every stored file that a key still opens, withheld ones too, as text by its name. A workbook is unpacked. */
export async function readStoredFiles(regency: Regency): Promise<Map<string, string>> {
  const files = new Map<string, string>()
  for (const nama of await listIds(regency, `select nama as id from berkas where nama not like 'impor/%'`))
    files.set(nama, await textOf(await readStored(regency, nama)))
  for (const impor_id of await listIds(regency, 'select impor_id as id from impor')) {
    const { bytes, impor, account } = await readImpor(regency, impor_id)
    files.set(impor_id, `${await textOf(bytes)} ${impor.nama_berkas} ${JSON.stringify(account)}`)
  }
  for (const id of await listIds(regency, 'select berkas_id as id from bpjs_berkas'))
    files.set(id, (await act(regency, 'sistem', (own) => openBpjsFile(own, id))).isi)
  return files
}

export async function textOf(bytes: Buffer): Promise<string> {
  if (!bytes.toString('latin1', 0, 4).startsWith('PK')) return bytes.toString()
  const zip = await openXlsx(sourceOf(bytes))
  let text = ''
  for (const name of zip.entries.keys()) text += (await buffer(unpackPart(zip, name))).toString()
  return text
}

/** Stores every file again as versions without a key for each file did. */
export async function storeAsBefore(regency: Regency): Promise<void> {
  const { owner } = regency.testDb
  const { keystore, db } = regency.setara
  for (const nama of await listIds(regency, 'select nama as id from berkas_aturan')) {
    const cell = { table: 'berkas', column: 'isi', id: nama }
    const isi = keystore.encryptField(
      keystore.sharedKey('isi berkas', nama),
      cell,
      await readStored(regency, nama),
    )
    await owner.query('update berkas set isi = $2 where nama = $1', [nama, isi])
  }
  await owner.query('delete from berkas_aturan')
  await owner.query('delete from berkas_dipakai')
  for (const impor_id of await listIds(regency, 'select impor_id as id from impor')) {
    const { bytes, impor, account } = await readImpor(regency, impor_id)
    const files = createImporFiles(db)
    await files.remove(impor_id)
    await files.keep(
      impor_id,
      await act(regency, 'sistem', (own) => getSubjectKey(own, impor_id)),
      readChunks(sourceOf(bytes)),
    )
    if (account)
      await act(regency, 'sistem', (own) => saveAccount(own, { ...impor, kunci_id: null }, account))
  }
  await owner.query('update impor set kunci_id = null')
}

async function listIds({ testDb }: Regency, query: string): Promise<string[]> {
  return (await testDb.owner.query<{ id: string }>(query)).rows.map(({ id }) => id)
}

function readStored(regency: Regency, nama: string): Promise<Buffer> {
  return act(regency, 'sistem', async (own) => {
    const file = await findStoredFile(own.tx, nama)
    return (file && (await decryptFile(own, file))) ?? Buffer.alloc(0)
  })
}

function readImpor(regency: Regency, impor_id: string) {
  return act(regency, 'sistem', async (own) => {
    const impor = await getImpor(own, impor_id)
    const source = await findImporFile(own, impor)
    const bytes = source ? await buffer(readChunks(source)) : Buffer.alloc(0)
    return { bytes, impor, account: await findAccount(own, impor) }
  })
}
