import { isUrbanVillage } from '../../core/export/letterhead.ts'
import { idOfAct } from '../simulasi/month/client.ts'
import { createFamily } from './prepare-family.ts'
import type { Prepare, Scene } from './scene.ts'

const RATE = 300_000

/** A round is paid once, so each exercise gets a programme of its own: one round, this month, in cash. */
export const ROUND_RECIPES = {
  program_desa: (scene) => decree(scene, 'desa'),
  program_daerah: (scene) => decree(scene, 'daerah'),
  usul_tahap: proposeRound,
  tahap: async (scene) => {
    const anggaran_id = await proposeRound(scene)
    await scene.team.kepala.act('anggaran', 'openTahap', scene.latihan_id, {})
    return anggaran_id
  },
} satisfies Record<string, Prepare>

async function decree(scene: Scene, owner: 'desa' | 'daerah'): Promise<string> {
  const { team, latihan_id, today, label } = scene
  const isVillage = owner === 'desa'
  const [first, second] = isVillage ? [team.operator, team.verifikator] : [team.verifikator, team.kepala]
  const calon_dipilih = Object.values(await createFamily(scene))
  await first.act('anggaran', 'createAnggaran', latihan_id, {
    nama_program: `Bantuan ${label}`,
    tahun_anggaran: Number(today.slice(0, 4)),
    bulan_pertama: Number(today.slice(5, 7)),
    bulan_tahap: 1,
    jumlah_tahap: 1,
    nilai_tahap: RATE,
    pagu_program: RATE * calon_dipilih.length,
    untuk_siapa: 'individu',
    disalurkan: 'tunai',
    sumber_dana: isVillage && !isUrbanVillage(scene.kode_desa) ? 'Dana Desa' : 'APBD',
    ...(isVillage && { desa_pemilik: scene.kode_desa }),
  })
  const anggaran_id = idOfAct('createAnggaran', latihan_id)
  await first.act('anggaran', 'addPenerima', latihan_id, { anggaran_id, calon_dipilih })
  const { draf_id } = await first.act<{ draf_id: string }>('anggaran', 'freezeKeputusan', latihan_id, {
    anggaran_id,
  })
  const paper = { nomor_sk: `SK ${label}`, tanggal_sk: today, ...(isVillage && { tanggal_musdes: today }) }
  await first.act('anggaran', 'recordKeputusan', latihan_id, { anggaran_id, draf_id, ...paper })
  await second.act('anggaran', 'recordKeputusan', latihan_id, {})
  return anggaran_id
}

async function proposeRound(scene: Scene): Promise<string> {
  const anggaran_id = await decree(scene, 'daerah')
  await scene.team.verifikator.act('anggaran', 'openTahap', scene.latihan_id, { anggaran_id, nomor_tahap: 1 })
  return anggaran_id
}
