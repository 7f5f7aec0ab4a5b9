import { randomUUID } from 'node:crypto'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import type { NewIndividu } from '../../../src/core/penduduk/individu.ts'
import { createIndividuBulk } from '../../../src/core/penduduk/individu-store.ts'
import { addAnggotaBulk, createKeluargaBulk } from '../../../src/core/penduduk/keluarga/keluarga-store.ts'
import type { AnyAct } from '../../../src/core/perkara/act.ts'
import { announceSurvei } from '../../../src/measures/survei/announce-survei.ts'
import { drawBlok, recordKerangka } from '../../../src/measures/survei/draw-blok.ts'
import { publishSurvei } from '../../../src/measures/survei/publish-survei.ts'
import { addCacah, drawKeluarga } from '../../../src/measures/survei/record-cacah.ts'
import { addWawancara } from '../../../src/measures/survei/record-wawancara.ts'
import { reviewTautan } from '../../../src/measures/survei/review-tautan.ts'
import { cacahIdOf } from '../../../src/measures/survei/survei-store.ts'
import type { Occasion, Prepare } from '../acts/occasion.ts'
import { orang } from '../people.ts'
import { act, DESA, type OfficerName, type Regency } from '../regency.ts'
import { storeEarlier } from '../aid/catatan-bantuan.ts'

/** The head of a family in the register. */
export type Registered = Partial<NewIndividu> & { nama_lengkap: string; no_kk?: string; receives: boolean }

/** Puts families of one person into the register since January 2026, some of them with PKH. */
export async function registerFamilies(regency: Regency, heads: readonly Registered[]): Promise<void> {
  const rows = heads.map(({ no_kk = null, receives, ...said }) => {
    const person = orang(said.nama_lengkap, { kode_desa: DESA, ...said })
    const { individu_id, kode_desa } = person
    const ids = { individu_id, keluarga_id: uuidFrom('keluarga', individu_id) }
    return { ...ids, person, no_kk, receives, kode_desa, kode_kabkota: kode_desa.slice(0, 4) }
  })
  await act(regency, 'sistem', async (sistem) => {
    await createIndividuBulk(
      sistem,
      rows.map(({ person }) => person),
    )
    await createKeluargaBulk(
      sistem,
      rows.map((row) => ({ ...row, sumber: 'warga' })),
    )
    await addAnggotaBulk(
      sistem,
      rows.map((row) => ({ ...row, hubungan_keluarga: 1, dari: '2026-01-01' })),
    )
  })
  const told = { program: 'PKH', status: 'ikut', sumber: 'impor', tanggal_sumber: '2026-01-01' }
  const aid = rows
    .filter(({ receives }) => receives)
    .map(({ keluarga_id, kode_kabkota }) => ({
      ...told,
      kepesertaan_id: keluarga_id,
      keluarga_id,
      kode_kabkota,
    }))
  await storeEarlier(regency, aid)
  await regency.testDb.owner.query(
    `update individu set terdaftar_sejak = '2026-01' where individu_id = any ($1)`,
    [rows.map((row) => row.individu_id)],
  )
}

export const ANNOUNCEMENT = {
  kode_kabkota: '3201',
  program_survei: 'PKH',
  bulan_survei: '2026-10',
  definisi_miskin: 'Pengeluaran di bawah Rp550.000 per orang sebulan.',
  pelaksana: 'Lembaga Survei Contoh',
}

/** A table as the text of a CSV. */
export const csvOf = (rows: readonly (readonly unknown[])[]) =>
  rows.map((row) => `${row.join(';')}\n`).join('')
/** The same as an act takes it. */
export const uploadOf = (rows: readonly (readonly unknown[])[]) => Buffer.from(csvOf(rows)).toString('base64')

export const FRAME_HEAD = ['strata', 'psu', 'kode_desa', 'jumlah_keluarga']
export const ANSWER_HEAD = [
  'blok',
  'nomor',
  'hasil',
  'miskin',
  'setuju',
  'no_kk',
  'nama',
  'nik',
  'tanggal_lahir',
]

const FAMILY = { blok: 1, nomor: 1 }
const NOT_FOUND = { telaah_tautan: [{ ...FAMILY, tautan: 'tidak_ada' }] }
/** A survey of one poor family that the register does not know, step by step. */
const STEPS: readonly (readonly [AnyAct, object, OfficerName?])[] = [
  [recordKerangka, { berkas_kerangka: uploadOf([FRAME_HEAD, ['desa', 'RT 1', DESA, 1]]) }],
  [drawBlok, { jumlah_blok: 1 }],
  [addCacah, { blok: 1, cacah: [{ nama_kepala: 'Mbah Karto', nomor: 1, alamat: 'Dekat sumur' }] }],
  [drawKeluarga, {}],
  [
    addWawancara,
    {
      ...FAMILY,
      hasil_wawancara: 'selesai',
      miskin: true,
      setuju_tautan: true,
      anggota_survei: [{ nama_lengkap: 'Mbah Karto' }],
    },
  ],
  [reviewTautan, NOT_FOUND, 'ayu'],
  [reviewTautan, NOT_FOUND, 'bayu'],
  [publishSurvei, {}],
]

/** Announces that survey and takes so many of its steps. */
export async function playSurvei(
  { regency, periode }: Omit<Occasion, 'hari'>,
  steps: number,
): Promise<string> {
  const survei_id = uuidFrom('survei', periode)
  await registerFamilies(regency, [{ nama_lengkap: `Penerima PKH ${periode}`, receives: true }])
  await act(regency, 'ayu', (own) => announceSurvei.call(own, { ...ANNOUNCEMENT, peristiwa_id: survei_id }))
  for (const [declared, input, who = 'ayu'] of STEPS.slice(0, steps)) {
    const sent = { ...input, survei_id, peristiwa_id: randomUUID() }
    await act(regency, who, (own) => declared.call(own, sent))
  }
  return survei_id
}

function after(steps: number, input = STEPS[steps]?.[1]): Prepare {
  return async (at) => ({ ...input, survei_id: await playSurvei(at, steps) })
}

const LISTING = [
  ['blok', 'nomor', 'nama_kepala', 'alamat'],
  [1, 1, 'Mbah Karto', 'Dekat sumur'],
]

export const SURVEI_INPUTS: Readonly<Record<string, Prepare>> = {
  announceSurvei: ({ periode }) => ({ ...ANNOUNCEMENT, bulan_survei: periode }),
  recordKerangka: after(0),
  drawBlok: after(1),
  addCacah: after(2),
  uploadCacah: after(2, { berkas_cacah: uploadOf(LISTING) }),
  drawKeluarga: after(3),
  addWawancara: after(4),
  uploadWawancara: after(4, { berkas_wawancara: uploadOf([ANSWER_HEAD, [1, 1, 'menolak']]) }),
  reviewTautan: after(5),
  publishSurvei: after(7),
  recordTawaran: async (at) => ({ tawaran_id: cacahIdOf({ survei_id: await playSurvei(at, 8) }, 1, 1) }),
}
