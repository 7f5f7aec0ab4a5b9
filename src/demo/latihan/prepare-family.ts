import { addDays } from '../../platform/lib/date.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { type NewIndividu, NOT_ASKED } from '../../core/penduduk/individu.ts'
import { createIndividuBulk } from '../../core/penduduk/individu-store.ts'
import { HUBUNGAN } from '../../core/penduduk/keluarga/keluarga.ts'
import { addAnggotaBulk, createKeluargaBulk } from '../../core/penduduk/keluarga/keluarga-store.ts'
import type { Prepare, Scene } from './scene.ts'

const YEAR_DAYS = 365
const AGES = { ibu: 30, lansia: 66 }

export const FAMILY_RECIPES = {
  ibu: async (scene) => (await createFamily(scene)).ibu,
  lansia: async (scene) => (await createFamily(scene)).lansia,
  dikabarkan_meninggal: async (scene) => {
    const { lansia } = await createFamily(scene)
    await scene.team.operator.act('individu', 'tellKematian', scene.latihan_id, {
      individu_id: lansia,
      arah: 'meninggal',
      sumber: 'keluarga',
      tanggal_meninggal: addDays(scene.today, -1),
      bukti: 'Anaknya datang ke kantor desa.',
    })
    return lansia
  },
} satisfies Record<string, Prepare>

/** A woman and her old mother, who have been in the register for a year. Returns their ids. */
export async function createFamily(scene: Scene): Promise<{ ibu: string; lansia: string }> {
  const { latihan_id, kode_desa, women } = scene
  const keluarga_id = uuidFrom('latihan', 'keluarga', latihan_id)
  const lansia = describeWoman(scene, women[1], AGES.lansia)
  const ibu = { ...describeWoman(scene, women[0], AGES.ibu), nama_ibu_kandung: women[1] }
  const member = { keluarga_id, dari: ibu.tanggal_sumber, kode_kabkota: kode_desa.slice(0, 4) }
  await scene.runAs('sistem', async (act) => {
    await createKeluargaBulk(act, [{ keluarga_id, no_kk: null, kode_desa, sumber: 'dtks' }])
    await createIndividuBulk(act, [ibu, lansia])
    await addAnggotaBulk(act, [
      { ...member, individu_id: ibu.individu_id, hubungan_keluarga: HUBUNGAN.kepala_keluarga },
      { ...member, individu_id: lansia.individu_id, hubungan_keluarga: HUBUNGAN.orang_tua },
    ])
  })
  return { ibu: ibu.individu_id, lansia: lansia.individu_id }
}

function describeWoman(
  { latihan_id, kode_desa, today }: Scene,
  nama_lengkap: string,
  age: number,
): NewIndividu {
  const individu_id = uuidFrom('latihan', latihan_id, String(age))
  // with one birthday, namesakes of two exercises would look like duplicates
  const days = Number.parseInt(individu_id.slice(-4), 16) % YEAR_DAYS
  return {
    ...NOT_ASKED,
    individu_id,
    nama_lengkap,
    nik: null,
    nama_ibu_kandung: null,
    tanggal_lahir: addDays(today, -age * YEAR_DAYS - days),
    presisi_tanggal: 'hari',
    jenis_kelamin: 'P',
    telepon: null,
    alamat: 'RT 02 RW 05',
    kode_desa,
    sumber: 'dtks',
    tanggal_sumber: addDays(today, -YEAR_DAYS),
  }
}
