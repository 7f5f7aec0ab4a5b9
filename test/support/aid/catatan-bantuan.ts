import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { findBundles } from '../../../src/benefits/pembayaran/catatan/catatan-store.ts'
import { confirmCatatan } from '../../../src/benefits/pembayaran/catatan/decide-catatan.ts'
import type { NewKepesertaan } from '../../../src/core/kepesertaan/kepesertaan-store.ts'
import { createPenugasan } from '../../../src/core/petugas/petugas-store.ts'
import type { Actor } from '../../../src/platform/db/transaction.ts'
import type { clientOf } from '../office-client.ts'
import { act, type OfficerName, type Regency, actor } from '../regency.ts'
import { runComparison } from '../../../src/benefits/penetapan/ubahan/note-differences.ts'

/** Facts that count without a confirmation, like those that a register had before its upgrade. */
export async function storeEarlier(
  { testDb }: Pick<Regency, 'testDb'>,
  facts: readonly (Partial<NewKepesertaan> | Readonly<Record<string, unknown>>)[],
): Promise<void> {
  const columns =
    'kepesertaan_id, program, status, individu_id, keluarga_id, sumber, tanggal_sumber, kode_kabkota'
  await testDb.owner.query(
    `insert into kepesertaan (${columns}, warisan)
     select ${columns}, true from json_populate_recordset(null::kepesertaan, $1) on conflict do nothing`,
    [JSON.stringify(facts)],
  )
}

/** The head confirms all notes about aid that wait. */
export async function confirmNotes(regency: Regency, nama: OfficerName | Actor = 'hendra'): Promise<void> {
  const { luar, actor: head } = await act(regency, nama, (own) => Promise.resolve(own))
  if (luar.includes('kementerian')) await noteChanges(regency, head.kabkota)
  await act(regency, nama, async (own) => {
    const sent = { peristiwa_id: randomUUID(), catatan_dipilih: await findBundles(own, 1000) }
    if (sent.catatan_dipilih.length > 0) await confirmCatatan.call(own, sent)
  })
}

/** Runs the job that gives one officer's changes their notes. */
export function noteChanges({ setara }: Regency, kode_kabkota = '3201'): Promise<void> {
  return runComparison(setara, actor('sistem'), { kode_kabkota })
}

/** The head confirms all that waits, also changes that no job has compared yet. */
export async function confirmChanges(regency: Regency, head: OfficerName | Actor = 'hendra'): Promise<void> {
  const { kabkota } = typeof head === 'string' ? actor(head) : head
  await noteChanges(regency, kabkota)
  await confirmNotes(regency, head)
  await noteChanges(regency, kabkota)
}

/** Tuti is an administrator too, beside Agus. */
export async function appointSecondAdmin(regency: Regency, nama: OfficerName = 'tuti'): Promise<void> {
  const role = { peran: 'admin_kabkota', kode_wilayah: '3201', mulai: '2022-01-01', sampai: null } as const
  await act(regency, 'sistem', (sistem) =>
    createPenugasan(sistem, { ...role, petugas_id: regency.petugas[nama], dasar: 'SK 2/2022' }),
  )
}

/** She takes a register back, after Agus has. */
export async function secondTakeBack(ask: ReturnType<typeof clientOf>, impor_id: string): Promise<void> {
  const sent = { peristiwa_id: randomUUID(), impor_id, sebab_ditarik: 'Berkas kabupaten tetangga.' }
  const answer = await ask('tuti.admin_kabkota', 'POST', '/api/v1/impor/takeBackRegister', sent)
  assert.equal(answer.statusCode, 200, answer.body)
}
