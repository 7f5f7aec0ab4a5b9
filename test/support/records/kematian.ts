import { randomUUID } from 'node:crypto'
import { createIndividuBulk } from '../../../src/core/penduduk/individu-store.ts'
import { addAnggotaBulk, createKeluargaBulk } from '../../../src/core/penduduk/keluarga/keluarga-store.ts'
import { tellKematian } from '../../../src/records/padan/kematian/settle-kematian.ts'
import { sendOffice } from '../cases.ts'
import { act, DESA, NOTHING_KNOWN, type OfficerName, type Regency } from '../regency.ts'

export interface Member {
  nama?: string
  nik?: string
  hubungan_keluarga: number | null
  status_kawin?: number | null
  dari?: string
}

/** A family as a register file brings it. Its members are women, each a year younger than the one before. */
export async function createFamily(
  regency: Regency,
  members: readonly Member[],
): Promise<{ keluarga_id: string; ids: string[] }> {
  const keluarga_id = randomUUID()
  const place = { kode_desa: DESA, sumber: 'impor' }
  const people = members.map((one, n) => ({
    ...NOTHING_KNOWN,
    ...place,
    dari: '2020-01-01',
    ...one,
    individu_id: randomUUID(),
    nama_lengkap: one.nama ?? `Anggota ${n}`,
    tanggal_lahir: `${1990 + n}-08-17`,
    tanggal_sumber: '2026-01-01',
  }))
  await act(regency, 'sistem', async (sistem) => {
    await createIndividuBulk(sistem, people)
    await createKeluargaBulk(sistem, [{ ...place, keluarga_id, no_kk: null }])
    await addAnggotaBulk(
      sistem,
      people.map((one) => ({ ...one, keluarga_id, kode_kabkota: DESA.slice(0, 4) })),
    )
  })
  return { keluarga_id, ids: people.map(({ individu_id }) => individu_id) }
}

/** Two officers, each with a source of their own, so that the death takes effect. */
export async function reportDeath(
  regency: Regency,
  individu_id: string,
  tanggal_meninggal?: string,
): Promise<void> {
  const said = { individu_id, arah: 'meninggal', ...(tanggal_meninggal && { tanggal_meninggal }) }
  await report(regency, 'rina', { ...said, sumber: 'desa' })
  await report(regency, 'asep', { ...said, sumber: 'kunjungan' })
}

export function reportAlive(regency: Regency, individu_id: string): Promise<void> {
  return report(regency, 'rina', { individu_id, arah: 'hidup', sumber: 'keluarga' })
}

async function report(regency: Regency, who: OfficerName, said: object): Promise<void> {
  await sendOffice(regency, who, tellKematian, {
    ...said,
    peristiwa_id: randomUUID(),
    bukti: 'Dilihat sendiri.',
  })
}
