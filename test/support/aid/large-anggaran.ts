import assert from 'node:assert/strict'
import { parse } from 'csv-parse/sync'
import { createAnggaran } from '../../../src/benefits/anggaran/create-anggaran.ts'
import { openTahap } from '../../../src/benefits/anggaran/open-tahap.ts'
import { findServed } from '../../../src/benefits/anggaran/own-anggaran.ts'
import { uploadPenerima } from '../../../src/benefits/anggaran/upload-penerima.ts'
import { createIndividuBulk } from '../../../src/core/penduduk/individu-store.ts'
import { HUBUNGAN } from '../../../src/core/penduduk/keluarga/keluarga.ts'
import { addAnggotaBulk, createKeluargaBulk } from '../../../src/core/penduduk/keluarga/keluarga-store.ts'
import { csvLine } from '../../../src/platform/lib/formats/csv/csv-write.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { sendOffice } from '../cases.ts'
import type { clientOf } from '../office-client.ts'
import { act, type Citizen, DESA, DESA_LAIN, NOTHING_KNOWN, type Regency } from '../regency.ts'
import { type Made, termsOf } from './anggaran.ts'

export interface Numbered extends Citizen {
  nama_lengkap: string
  nik: string
}

/** Heads of families in two villages, whose names sort as their numbers: Warga Aaa, Warga Aab. Up to 9,999. */
export async function createNumbered(regency: Regency, length: number): Promise<Numbered[]> {
  const people = Array.from({ length }, (_, n) => ({
    individu_id: uuidFrom('numbered', String(n)),
    keluarga_id: uuidFrom('numbered family', String(n)),
    kode_desa: n % 2 === 0 ? DESA : DESA_LAIN,
    nama_lengkap: `Warga ${String.fromCharCode(65 + Math.floor(n / 676), 97 + (Math.floor(n / 26) % 26), 97 + (n % 26))}`,
    nik: `320101570861${String(n + 1).padStart(4, '0')}`,
    telepon: `0812555${String(n + 1).padStart(5, '0')}`,
  }))
  const member = { hubungan_keluarga: HUBUNGAN.kepala_keluarga, dari: '2020-01-01', kode_kabkota: '3201' }
  await act(regency, 'sistem', async (own) => {
    await createIndividuBulk(
      own,
      people.map((one) => ({ ...NOTHING_KNOWN, ...one, sumber: 'warga', tanggal_sumber: '2026-11-01' })),
    )
    await createKeluargaBulk(
      own,
      people.map((one) => ({ ...one, no_kk: null, sumber: 'warga' })),
    )
    await addAnggotaBulk(
      own,
      people.map((one) => ({ ...one, ...member })),
    )
  })
  return people
}

/** The draft of a regency's programme that pays these people by bank. */
export async function draftByBank(
  regency: Regency,
  people: readonly Numbered[],
  terms: object = {},
): Promise<Made> {
  const anggaran_id = uuidFrom('by bank', String(people.length))
  const own = { disalurkan: 'bank', pagu_program: people.length * 4_000_000, peristiwa_id: anggaran_id }
  await sendOffice(regency, 'budi', createAnggaran, { ...termsOf(2026), ...own, ...terms })
  const tabel = [
    'NIK,Bank,No Rekening',
    ...people.map(({ nik }) => `${nik},BJB,0077${nik.slice(-4)}15`),
  ].join('\n')
  await sendOffice(regency, 'budi', uploadPenerima, {
    anggaran_id,
    tabel,
    peristiwa_id: uuidFrom(anggaran_id, 'nama'),
  })
  const { program } = (await act(regency, 'budi', (budi) => findServed(budi, anggaran_id))) ?? assert.fail()
  return { anggaran_id, program }
}

export async function openByTwo(regency: Regency, { anggaran_id }: Made, nomor_tahap: number): Promise<void> {
  const sent = { anggaran_id, nomor_tahap, peristiwa_id: uuidFrom(anggaran_id, 'tahap', String(nomor_tahap)) }
  for (const officer of ['budi', 'hendra'] as const) await sendOffice(regency, officer, openTahap, sent)
}

/** Takes a round's bank file and sends it back as paid, except for `failed`. */
export async function payByBank(
  regency: Regency,
  ask: ReturnType<typeof clientOf>,
  { program, periode }: { program: string; periode: string },
  failed: readonly Numbered[],
): Promise<void> {
  const file = await ask('budi', 'GET', `/petugas/program/${program}/tahap/${periode}/bank.csv`)
  const rows = parse<Record<string, string>>(file.body, { columns: true, bom: true }).map((row) => ({
    ...row,
    status: failed.some(({ nik }) => nik === row['nik']) ? 'retur' : 'dibayar',
    tanggal: '2026-11-10',
  }))
  const table = Buffer.from([Object.keys(rows[0] ?? {}), ...rows.map(Object.values)].map(csvLine).join(''))
  const { statusCode, body } = await ask('hendra', 'POST', '/api/v1/pembayaran/recordPembayaran', {
    peristiwa_id: uuidFrom(program, periode),
    berkas_pembayaran: await regency.setara.berkas.put(table, 'expires'),
  })
  assert.ok(statusCode < 300, body)
}
