import assert from 'node:assert/strict'
import { createAnggaran } from '../../../src/benefits/anggaran/create-anggaran.ts'
import { openTahap } from '../../../src/benefits/anggaran/open-tahap.ts'
import { uploadPenerima } from '../../../src/benefits/anggaran/upload-penerima.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { sendOffice } from '../cases.ts'
import { createOfficeClient } from '../office-client.ts'
import type { Regency } from '../regency.ts'
import { signDraft, termsOf } from './anggaran.ts'

/** A programme made by form sends November 2026 to these accounts, by NIK. Returns it with the address of its bank file. */
export async function orderTransfers(
  regency: Regency,
  accounts: Readonly<Record<string, string>>,
): Promise<{ program: string; file: string }> {
  const anggaran_id = uuidFrom('anggaran', 'transfer')
  const idOf = (step: string) => ({ anggaran_id, peristiwa_id: uuidFrom(anggaran_id, step) })
  const terms = { ...termsOf(2026), bulan_pertama: 11, jumlah_tahap: 1, disalurkan: 'bank' }
  await sendOffice(regency, 'budi', createAnggaran, { ...terms, peristiwa_id: anggaran_id })
  const rows = Object.entries(accounts).map(([nik, nomor]) => `${nik},BJB,${nomor}`)
  const tabel = ['NIK,Bank,No Rekening', ...rows].join('\n')
  await sendOffice(regency, 'budi', uploadPenerima, { ...idOf('nama'), tabel })
  const { program } = await signDraft(regency, 'budi', { anggaran_id })
  for (const nama of ['budi', 'hendra'] as const)
    await sendOffice(regency, nama, openTahap, { ...idOf('tahap'), nomor_tahap: 1 })
  const file = `/petugas/program/${program}/tahap/2026-11/bank.csv`
  const { body } = await createOfficeClient(regency)('budi', 'GET', file)
  for (const nomor of Object.values(accounts)) assert.ok(body.includes(nomor), body)
  return { program, file }
}
