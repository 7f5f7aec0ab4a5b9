import type { Matter } from '../../../src/administration/tugas/matters.ts'
import { findOpenBundles } from '../../../src/benefits/pembayaran/catatan/open-bundles.ts'
import { findUsul } from '../../../src/core/perkara/approval/usul-store.ts'
import { act } from '../regency.ts'
import { BUKTI } from '../years/life-events.ts'
import { type Officer, signIn } from '../years/office.ts'
import { type Handler, linkedId, type Plant, queryOf, type World } from './world.ts'

/** Second officers confirm what is true and refuse the lies, but only those that an item of their own names. */
export const REVIEW_HANDLERS: Readonly<Record<string, Handler>> = {
  persetujuan_kepala_opd: approve,
  persetujuan_verifikator: approve,
  persetujuan_tahap: approve,
  catatan_kepala_opd: decideNote,
  catatan_verifikator: decideNote,
  async ubahan_sampel({ office }, nama, matter) {
    const open = await act(office.regency, signIn(nama), (own) => findOpenBundles(own))
    const drawn = open.filter(({ batch }) => batch?.key === queryOf(matter)['cari'])
    await office.post(nama, 'catatan_bantuan/confirmCatatan', {
      catatan_dipilih: drawn.map(({ bundel_id }) => bundel_id),
    })
  },
  ubahan_ditolak({ office, plants }, nama, { keluarga_id }) {
    const plant = plants.find((one) => one.keluarga_id === keluarga_id)
    return office.post(nama, 'individu/undoPeristiwa', {
      individu_id: plant?.individu_id,
      peristiwa_penting_id: plant?.peristiwa_id,
      bukti: BUKTI,
    })
  },
  async kematian(world, nama, matter) {
    const plant = findPlant(world, matter)
    await world.office.post(nama, 'individu/tellKematian', {
      individu_id: matter.individu_id,
      arah: plant ? 'hidup' : 'meninggal',
      sumber: 'kunjungan',
      bukti: BUKTI,
    })
    if (plant) plant.isRefused = true
  },
}

async function approve({ office }: World, nama: Officer, matter: Matter): Promise<void> {
  const peristiwa_id = linkedId(matter)
  const usul = await act(office.regency, signIn(nama), (own) => findUsul(own, peristiwa_id))
  await office.post(nama, `${usul?.noun}/${usul?.tindakan}`, { peristiwa_id })
}

async function decideNote(world: World, nama: Officer, matter: Matter): Promise<void> {
  const plant = findPlant(world, matter)
  await world.office.post(nama, `catatan_bantuan/${plant ? 'refuse' : 'confirm'}Catatan`, {
    catatan_dipilih: [linkedId(matter)],
  })
  if (plant) plant.isRefused = true
}

/** Notes the lies that this inbox asks a second officer about, each in an item of its own. */
export function markReached({ plants }: World, nama: Officer, matters: readonly Matter[]): void {
  for (const plant of plants.filter((one) => one.nama !== nama)) {
    const source = plant.kind === 'false death' ? 'kematian' : 'catatan_kepala_opd'
    if (matters.some(({ name, keluarga_id }) => name === source && keluarga_id === plant.keluarga_id))
      plant.isReached = true
  }
}

function findPlant({ plants }: World, { keluarga_id }: Matter): Plant | undefined {
  return plants.find((one) => !one.isRefused && one.keluarga_id === keluarga_id)
}
