import { tickedKriteria } from '../../../src/core/penduduk/keluarga/keluarga.ts'
import { newIndividuOf } from '../../../src/intake/usulan/enter-individu.ts'
import { proposeIndividu, type UsulIndividu } from '../../../src/intake/usulan/propose-individu.ts'
import { insertRows } from '../../../src/platform/db/insert-rows.ts'
import { DAY_MS } from '../../../src/platform/lib/duration.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { watchChildren } from '../../../src/records/care/watch-children.ts'
import { reportKelahiran } from '../../../src/records/individu/events/family-events.ts'
import { recordKepergian } from '../../../src/records/individu/events/life-events.ts'
import { protectPeople } from '../../../src/records/individu/protection/protect-people.ts'
import { recordTicked } from '../../../src/records/individu/protection/ticked-store.ts'
import { actOn, sendOffice } from '../cases.ts'
import type { Prepare } from '../acts/occasion.ts'
import { type Citizen, type Regency, act, actor, createCitizen, DESA, NOTHING_KNOWN } from '../regency.ts'

/** Abolished in Kabupaten Bogor, and its successor. */
export const OLD_DESA = '3201132007'
export const NEW_DESA = '3201131007'

const SINCE = { mulai: '2026-11-05', bukti: 'Kata ketua RT.' }

/** Work `pengasuhan`: a mother has gone abroad. Returns her child. */
export async function leaveChildAlone(regency: Regency, nama: string): Promise<string> {
  const { individu_id } = await createCitizen(regency, `Ibu ${nama}`)
  const peristiwa_id = uuidFrom('lahir', nama)
  const born = { ...SINCE, peristiwa_id, individu_id, nama_lengkap: `Anak ${nama}`, jenis_kelamin: 'L' }
  await sendOffice(regency, 'rina', reportKelahiran, born)
  const child = uuidFrom('kelahiran', peristiwa_id)
  // a sweep's clock may be decades ahead
  await regency.testDb.owner.query(
    'update individu set tanggal_lahir = jam()::date - 9 where individu_id = $1',
    [child],
  )
  const gone = { ...SINCE, peristiwa_id: uuidFrom('pergi', nama), individu_id, kepergian: 'pekerja_migran' }
  await sendOffice(regency, 'rina', recordKepergian, gone)
  await watchChildren(regency.setara, actor('sistem'), {})
  return child
}

/** Work `penanggung` for Budi; with null, work `tanpa_penanggung`, until the job that names officers runs. */
export async function handOverSealed(
  regency: Regency,
  nama: string,
  to: 'budi' | null = 'budi',
): Promise<string> {
  const { individu_id } = await createCitizen(regency, nama)
  await act(regency, 'sistem', async (sistem) => {
    await protectPeople(sistem, [individu_id], { perlindungan_id: individu_id, diminta_oleh: 'diri' })
    const tenggat = new Date(sistem.now.getTime() + DAY_MS)
    await insertRows(sistem.tx, 'penanggung', [
      { individu_id, petugas_id: to && regency.petugas[to], tenggat, kode_kabkota: '3201' },
    ])
  })
  return individu_id
}

/** Work `desa_lama`. Bogor has no village that was split, so `OLD_DESA` counts as one until the job `wilayah.ikuti` runs. */
export async function leaveWithoutVillage(regency: Regency, nama: string): Promise<Citizen> {
  await regency.testDb.owner.query(
    `insert into desa_lama values ($1, '{}', false, jam() + interval '14 days') on conflict do nothing`,
    [OLD_DESA],
  )
  return createCitizen(regency, nama, OLD_DESA)
}

/** A proposal as 0.11.0 stored it when a way of meeting was ticked: on the special path, whatever she said about secrecy. */
export async function proposeTicked(
  regency: Regency,
  nama_lengkap: string,
  statement: object,
  { fakta, ...more }: Omit<Partial<UsulIndividu>, 'fakta'> & { fakta?: Partial<UsulIndividu['fakta']> } = {},
) {
  const perkara_id = uuidFrom('kotak', nama_lengkap)
  const [receipt] = await actOn(regency, perkara_id, 'warga', (own) =>
    proposeIndividu(own, [
      {
        perkara_id,
        kanal: 'web',
        jalur: 'khusus',
        jenis_usulan: 'masuk_dtks',
        sumber_usulan: 'warga',
        program: null,
        pengusul: 'diri',
        fakta: { ...NOTHING_KNOWN, nama_lengkap, kode_desa: DESA, ...fakta },
        no_kk: null,
        kriteria: tickedKriteria([]),
        tersegel: false,
        kenal: 'semua',
        bukti: [],
        pernyataan: JSON.stringify({ formulir: 'usul', versi: 1, ...statement }),
        ...more,
      },
    ]),
  )
  const ids = { individu_id: newIndividuOf(perkara_id), keluarga_id: uuidFrom('keluarga', perkara_id) }
  return { ...ids, perkara_id, tiket: receipt?.tiket ?? '', pin: receipt?.pin ?? '' }
}

export const CARE_INPUTS: Readonly<Record<string, Prepare>> = {
  async recordKerahasiaan({ regency, periode }) {
    const jawaban = { cara: { cara: 'isyarat', cerita: '', tersegel: 'tidak' } }
    const { individu_id, perkara_id } = await proposeTicked(regency, `Mencentang ${periode}`, { jawaban })
    await act(regency, 'sistem', async (sistem) => {
      await recordTicked(sistem, '3201', [
        { usulan_id: perkara_id, pemohon_id: individu_id, rahasia: 'tidak' },
      ])
      await insertRows(sistem.tx, 'penanggung', [
        { individu_id, petugas_id: regency.petugas.budi, kode_kabkota: '3201' },
      ])
    })
    return { individu_id }
  },
  async recordJawabanPenerima({ regency, periode }) {
    const individu_id = await handOverSealed(regency, `Penerima dilindungi ${periode}`)
    await regency.testDb.owner.query(
      'update penanggung set tenggat_uang = tenggat, tenggat = null where individu_id = $1',
      [individu_id],
    )
    return { individu_id, jawaban_penerima: 'uang_aman' }
  },
  async acceptProtected({ regency, periode }) {
    await handOverSealed(regency, `Diserahkan ${periode}`)
    return {}
  },
  recordPengasuhan: async ({ regency, periode }) => ({
    individu_id: await leaveChildAlone(regency, `Ditinggal ${periode}`),
  }),
  async assignVillage({ regency, periode }) {
    await leaveWithoutVillage(regency, `Tanpa desa ${periode}`)
    return { kode_lama: OLD_DESA, kode_desa: NEW_DESA, semua_sisanya: true }
  },
}
