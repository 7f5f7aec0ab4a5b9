import { after } from 'node:test'
import { createCase, type Jalur, type TestCase, sendOffice, type Status, type Who } from '../cases.ts'
import { createTestDatabase, type TestDatabase } from '../database.ts'
import { act, createRegency, type Regency } from '../regency.ts'
import { getFileStore } from '../../../src/platform/audit/act.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { appendSignature } from '../../../src/demo/simulasi/append-signature.ts'
import { dissolveBatch } from '../../../src/benefits/pengesahan/batch/dissolve-batch.ts'
import {
  certificateOf,
  EXAMPLE_ROOT,
  type Party,
  signBytes,
} from '../../../src/demo/simulasi/example-signer.ts'
import { freezeBatch } from '../../../src/benefits/pengesahan/batch/freeze-batch.ts'
import type { KegiatanPengesahan } from '../../../src/benefits/pengesahan/pengesahan.ts'
import { getSurat, printSurat } from '../../../src/benefits/pengesahan/surat/print-surat.ts'
import { recordPenandatangan } from '../../../src/benefits/pengesahan/record-penandatangan.ts'

const AUTHORITY: Party = { nama: 'Penerbit sertifikat pejabat', oleh: EXAMPLE_ROOT, isAuthority: true }
/** The regent as signatory, with a certificate from the tests' authority. */
export const LILIS: Party = { nama: 'LILIS NURJANAH', oleh: AUTHORITY }
export const BUPATI = uuidFrom('penandatangan', 'Bupati Bogor')
/** In office until the end of October 2026. */
export const FORMER_BUPATI = uuidFrom('penandatangan', 'Bupati Bogor yang lama')

/** A database with officers and signatories. */
export async function createPengesahanTest(): Promise<{ testDb: TestDatabase; regency: Regency }> {
  const testDb = await createTestDatabase()
  after(() => testDb.close())
  const regency = await createRegency(testDb)
  await appointPenandatangan(regency)
  return { testDb, regency }
}

/** Made once, because each signature of it differs. */
const LILIS_CERTIFICATE = certificateOf(LILIS).raw

/** Records the current signatory of Kabupaten Bogor, and the one until last month. */
export async function appointPenandatangan(regency: Regency): Promise<void> {
  const bogor = { jabatan: 'kepala_daerah', kode_kabkota: '3201' }
  await sendOffice(regency, 'agus', recordPenandatangan, {
    ...{ ...bogor, peristiwa_id: BUPATI, nama: 'Dra. Hj. Lilis Nurjanah' },
    ...{ dasar: 'Kepmendagri 100.2.1.3-1/2026', mulai: '2026-11-01' },
    sertifikat: await upload(regency, LILIS_CERTIFICATE),
  })
  await sendOffice(regency, 'agus', recordPenandatangan, {
    ...{ ...bogor, peristiwa_id: FORMER_BUPATI, nama: 'Ir. Yayat Ruhiyat' },
    ...{ dasar: 'Kepmendagri 131.32-1/2022', mulai: '2022-01-01', sampai: '2026-11-01' },
  })
}

/** Creates cases for new people with these names and this status. */
export async function createCases(
  regency: Regency,
  namaList: readonly string[],
  status: Status = 'layak',
  jalur: Jalur = 'desa',
): Promise<TestCase[]> {
  const list: TestCase[] = []
  for (const nama of namaList) list.push(await createCase(regency, nama, status, jalur))
  return list
}

/** The head of the office freezes November; the batch id is derived from `kunci`. */
export function freeze(
  regency: Regency,
  kunci: string,
  change: { periode?: string; kegiatan?: KegiatanPengesahan; oleh?: Who; penjelasan?: string } = {},
) {
  const { oleh = 'hendra', ...ask } = change
  return sendOffice(regency, oleh, freezeBatch, {
    ...{ peristiwa_id: uuidFrom('pengesahan', kunci), kode_kabkota: '3201' },
    ...{ periode: '2026-11', kegiatan: 'usulan', ...ask },
  })
}

export function dissolve(regency: Regency, pengesahan_id: string) {
  return sendOffice(regency, 'hendra', dissolveBatch, {
    peristiwa_id: uuidFrom(pengesahan_id),
    pengesahan_id,
  })
}

/** Prints the letter of a batch and returns its bytes. */
export async function print(regency: Regency, pengesahan_id: string, change: object = {}): Promise<Buffer> {
  await sendOffice(regency, 'hendra', printSurat, {
    ...{
      peristiwa_id: uuidFrom('surat', pengesahan_id, JSON.stringify(change)),
      pengesahan_id,
      penandatangan_id: BUPATI,
    },
    ...{ nomor_surat: `460/${pengesahan_id.slice(0, 4)}/XI/2026`, tanggal_surat: '2026-11-10', ...change },
  })
  return readSurat(regency, pengesahan_id)
}

export function readSurat(regency: Regency, pengesahan_id: string): Promise<Buffer> {
  return act(regency, 'hendra', (a) => getSurat(a, pengesahan_id))
}

/** Stores a file, as an upload does. */
export function upload(regency: Regency, bytes: Buffer): Promise<string> {
  return getFileStore(regency.setara).put(bytes, 'nobody')
}

/** The letter with a valid signature. Each call gives a different file. */
export function sign(letter: Buffer, by: Party = LILIS): Buffer {
  return appendSignature(letter, (content) => signBytes(by, content))
}

/** A scan of a paper; a different text gives different bytes. */
export function scan(words: string): Buffer {
  return Buffer.concat([Buffer.from('ffd8ffe0', 'hex'), Buffer.from(words)])
}

export async function readStatusList(testDb: TestDatabase, list: readonly TestCase[]): Promise<string[]> {
  const { rows } = await testDb.owner.query<{ perkara_id: string; status: string }>(
    'select perkara_id, status from perkara where perkara_id = any($1)',
    [list.map((kasus) => kasus.perkara_id)],
  )
  const statuses = new Map(rows.map((row) => [row.perkara_id, row.status]))
  return list.map((kasus) => statuses.get(kasus.perkara_id) ?? 'lost')
}
