import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { confirmPenghapusan, proposePenghapusan } from '../../../src/benefits/pbi/removal/end-pbi.ts'
import { verifyPbi } from '../../../src/benefits/pbi/judge-pbi.ts'
import { startPbi } from '../../../src/benefits/pbi/start-pbi.ts'
import { startReaktivasi } from '../../../src/benefits/pbi/reaktivasi/start-reaktivasi.ts'
import { confirmInsured, fitPlaces, insureBeside, takePlaces } from '../../../src/benefits/pbi/tempat.ts'
import { recordKuota } from '../../../src/benefits/penetapan/record-kuota.ts'
import { createIndividuBulk } from '../../../src/core/penduduk/individu-store.ts'
import { orang } from '../people.ts'
import { sendOffice, WORDS } from '../cases.ts'
import { act, actor, type Citizen, createCitizen, DESA, type Regency } from '../regency.ts'
import { atFileStart } from '../lane.ts'

/** The ministry pays for this many people in Kabupaten Bogor, or another regency, from November on. */
export async function payFor(
  regency: Regency,
  jumlah: number,
  { kode_kabkota = '3201', periode = '2026-11' }: { kode_kabkota?: string; periode?: string } = {},
): Promise<void> {
  // the newest decree counts, so the clock moves on
  const now = await act(regency, 'sistem', async (a) => a.now)
  await regency.testDb.setJam(new Date(now.getTime() + 1000).toISOString())
  const decree = { program: 'PBI', kode_kabkota, periode, jumlah, dasar: 'Kepmensos 7/2026' }
  await sendOffice(regency, 'ratna', recordKuota, {
    ...decree,
    peristiwa_id: uuidFrom('kuota', now.toISOString(), JSON.stringify(decree)),
  })
  await act(regency, 'sistem', (a) => fitPlaces(a, kode_kabkota))
}

/** A person whom the state insures, in a place of the quota or, without a free one, beside it. */
export async function createInsured(regency: Regency, nama: string): Promise<Citizen> {
  const warga = await createCitizen(regency, nama)
  await insure(regency, warga.individu_id)
  return warga
}

async function insure(regency: Regency, individu_id: string): Promise<void> {
  const one = { individu_id, perkara_id: null }
  await act(regency, 'sistem', async (a) => {
    if ((await takePlaces(a, '3201', [one])).size === 0) await insureBeside(a, '3201', 'di_luar', [one])
    await confirmInsured(a, '3201', [individu_id], '2026-01-01')
  })
}

/** A person who can be found by this NIK, insured or not. */
export async function createByNik(regency: Regency, nama: string, nik: string, isInsured = false) {
  const { individu_id } = orang(nama, { nik, kode_desa: DESA })
  await act(regency, 'sistem', (a) => createIndividuBulk(a, [orang(nama, { nik, kode_desa: DESA })]))
  if (isInsured) await insure(regency, individu_id)
  return individu_id
}

let counter = 0
atFileStart(() => (counter = 0))
/** The ids of a step on a case. */
export const step = (perkara_id: string) => ({
  perkara_id,
  peristiwa_id: uuidFrom(perkara_id, String(counter++)),
})

/** The village proposes somebody who lost their job, and a verifikator agrees. Returns the case. */
export async function createAddition(regency: Regency, nama: string, isVerified = true): Promise<string> {
  const { individu_id } = await createCitizen(regency, nama)
  const perkara_id = uuidFrom('pbi', nama)
  await act(regency, 'rina', (a) =>
    startPbi.take(a, [{ ...step(perkara_id), ke: 'calon', individu_id, sumber_pbi: 'phk' }]),
  )
  if (isVerified)
    await act(regency, 'budi', (a) => verifyPbi.take(a, [{ ...step(perkara_id), ke: 'diusulkan' }]))
  return perkara_id
}

export const REASON = { alasan: 'mampu', bukti: 'Rumah dua lantai, dua mobil.', kata: WORDS } as const

/** A verifikator proposes that an insured person’s insurance ends. Returns the case. */
export async function proposeEnd(
  regency: Regency,
  { individu_id }: Pick<Citizen, 'individu_id'>,
  more: { alasan?: 'menolak' | 'meninggal' | 'tidak_ditemukan'; pengganti_id?: string } = {},
): Promise<string> {
  const perkara_id = uuidFrom('hapus', individu_id)
  await act(regency, 'budi', (a) =>
    proposePenghapusan.take(a, [
      { ...step(perkara_id), ke: 'penghapusan_diusulkan', individu_id, ...REASON, ...more },
    ]),
  )
  return perkara_id
}

/** The notice about the case reached the person at this moment. */
export async function reach(regency: Regency, perkara_id: string, iso: string): Promise<void> {
  await regency.testDb.owner.query(
    `insert into diberitahu (perkara_id, urutan, ke, waktu, kode_kabkota)
     values ($1, 1, 'penghapusan_diusulkan', $2, '3201')`,
    [perkara_id, iso],
  )
}

/** The head of the office confirms the end. */
export function confirmEnd(regency: Regency, perkara_id: string, ke: 'diusulkan' | 'aktif' = 'diusulkan') {
  return act(regency, 'hendra', (a) => confirmPenghapusan.take(a, [{ ...step(perkara_id), ke }]))
}

/** A hospital asks that somebody’s insurance works again. Returns the case. */
export async function askAgain(
  regency: Regency,
  { individu_id }: Pick<Citizen, 'individu_id'>,
  keperluan_reaktivasi: 'darurat' | 'kronis' | 'miskin' = 'darurat',
): Promise<string> {
  const perkara_id = uuidFrom('reaktivasi', individu_id)
  await act(regency, actor('warni'), (a) =>
    startReaktivasi.take(a, [
      {
        ...{ ...step(perkara_id), ke: 'reaktivasi_diusulkan', individu_id, keperluan_reaktivasi },
        bukti: 'Surat keterangan RSUD Cibinong 445/12/2026.',
      },
    ]),
  )
  return perkara_id
}
