import type { Register } from './registers.ts'
import type { Sought } from './people.ts'
import type { Entry } from '../../../src/core/kepesertaan/hak/entries.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { act } from '../regency.ts'
import { oweArrears } from '../../../src/core/kepesertaan/hak/arrears.ts'
import { sendOffice } from '../cases.ts'
import { recordKuasa } from '../../../src/records/individu/aid/record-kuasa.ts'
import { correctIndividu } from '../../../src/records/individu/correct-individu.ts'
import { decreeFor } from '../aid/anggaran.ts'
import { openTahap, openTahapDesa } from '../../../src/benefits/anggaran/open-tahap.ts'

/** Gives every place an owed month, and each of these people a change by one officer and delivery at home. */
export async function fillLedger(register: Register, people: readonly Sought[]): Promise<void> {
  const { rows } = await register.testDb.owner.query<Entry>('select * from hak')
  const month = {
    periode: '2026-10',
    sebab: 'terlewat',
    nilai: null,
    dasar_id: uuidFrom('terlewat'),
  } as const
  const owed = rows.map((place) => ({ ...place, ...month }))
  await act(register, 'sistem', (a) => oweArrears(a, owed))
  for (const { individu_id } of people) {
    await arrangeHandover(register, { individu_id, cara_terima: 'diantar' })
    await sendOffice(register, 'budi', correctIndividu, {
      peristiwa_id: uuidFrom('ubahan', individu_id),
      individu_id,
      pekerjaan: 9,
      menurut: 'dokumen',
      mulai: '2026-12-01',
      bukti: 'KTP dilihat.',
    })
  }
}

/** The first round of a programme made by form is open for these people. Rina's is her village's. */
export async function fillDecree(
  register: Register,
  owner: 'budi' | 'rina',
  people: readonly Sought[],
): Promise<void> {
  const terms = { bulan_pertama: 11, jumlah_tahap: 2, nama_program: `Bantuan ${owner}` }
  const { anggaran_id } = await decreeFor(register, owner, people, terms)
  const round = { anggaran_id, peristiwa_id: uuidFrom(anggaran_id, 'tahap'), nomor_tahap: 1 }
  if (owner === 'rina') await sendOffice(register, owner, openTahapDesa, round)
  else for (const nama of [owner, 'hendra'] as const) await sendOffice(register, nama, openTahap, round)
}

/** A verifier and the head record how somebody's aid is handed over. */
export async function arrangeHandover(
  register: Register,
  said: { individu_id: string; cara_terima: string; wakil_id?: string },
): Promise<void> {
  const peristiwa_id = uuidFrom('kuasa', said.individu_id)
  await sendOffice(register, 'budi', recordKuasa, { ...said, peristiwa_id })
  await sendOffice(register, 'hendra', recordKuasa, { peristiwa_id })
}
