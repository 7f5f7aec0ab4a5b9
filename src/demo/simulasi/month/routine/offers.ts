import { readFile } from 'node:fs/promises'
import { uuidFrom } from '../../../../platform/lib/uuid.ts'
import type { SyntheticKeluarga } from '../../population/make-family.ts'
import { forEachCase, type WaitingCase } from '../client.ts'
import { isAmong, type Saga } from '../stage.ts'
import { visitEach } from '../visits.ts'

const VILLAGES_LEFT = 2
/** Of a hundred families. */
const WILLING = 60

/** Field officers go to the families that the survey found missed. Who wants it is proposed, and verified for the next list. */
export async function makeOffers(saga: Saga): Promise<void> {
  const { team, families } = saga
  const villages = (await team.lapangan.listWork('tawaran')).slice(0, -VILLAGES_LEFT)
  const offers = (await team.lapangan.listOffers())
    .filter((offer) => villages.some(({ kode_desa }) => kode_desa === offer.kode_desa))
    .map(({ cacah_id, kode_desa, nama_kepala }) => {
      const family = families.find(
        (one) =>
          one.kode_desa === kode_desa &&
          one.kebenaran[0]?.nama_lengkap === nama_kepala &&
          isAtHome(saga, one),
      )
      return {
        tawaran_id: cacah_id,
        family,
        isWilling: family && isAmong(WILLING, 'tawaran', family.keluarga_id),
      }
    })
  const willing = new Set(offers.flatMap(({ family, isWilling }) => (family && isWilling ? family : [])))
  const cases = await proposeHeads(saga, [...willing], 'langsung')
  await visitEach(saga, team.lapangan, cases)
  await team.verifikator_lain.takeEach(
    'verifyUsulan',
    cases.map(({ perkara_id }) => ({
      perkara_id,
      ke: 'layak',
      bukti: 'Temuan kunjungan sama dengan survei.',
    })),
  )
  await forEachCase(offers, ({ tawaran_id, family, isWilling }) => {
    const answer = isWilling ? 'diusulkan' : 'tidak_mau'
    return team.lapangan.act('tawaran', 'recordTawaran', tawaran_id, {
      tawaran_id,
      hasil_tawaran: family ? answer : 'tidak_ditemukan',
    })
  })
}

/** Nobody of the family hides, and none has a part in a story, which may have them die or move. */
export function isAtHome({ cast }: Saga, { anggota }: SyntheticKeluarga): boolean {
  const playing = JSON.stringify({ ...cast, lookedUp: [], villagers: [] })
  return anggota.every((one) => one.protection_level === 'biasa' && !playing.includes(one.individu_id))
}

/** At the village's counter: for the register, or for food aid if they are listed. Nobody is proposed twice. */
export async function proposeHeads(
  saga: Saga,
  families: readonly SyntheticKeluarga[],
  jalur: 'desa' | 'langsung',
): Promise<WaitingCase[]> {
  const { files, kemudian, residents, newcomers, team } = saga
  const sent = await Promise.all([...files, ...Object.values(kemudian)].map((path) => readFile(path, 'utf8')))
  const proposed = [...sent, ...[...residents, ...newcomers].map(({ nik }) => nik)].join()
  const fresh = families.filter(({ anggota }) => !anggota.some(({ nik }) => nik && proposed.includes(nik)))
  const proposals = fresh.flatMap(({ anggota, keluarga_id, kode_desa }) =>
    anggota.slice(0, 1).map(({ individu_id, terdaftar_sejak }) => ({
      perkara_id: uuidFrom('month', 'loket', jalur, individu_id),
      individu_id,
      keluarga_id,
      kode_desa,
      jalur,
      kanal: 'loket',
      sumber_usulan: 'warga',
      ...(terdaftar_sejak === null
        ? { jenis_usulan: 'masuk_dtks' }
        : { jenis_usulan: 'bansos', program: 'BPNT' }),
    })),
  )
  await team.operator.takeEach('submitUsulan', proposals)
  return proposals
}
