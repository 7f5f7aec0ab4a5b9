import type { Saga } from '../stage.ts'
import { Visitor } from '../visitor.ts'
import { isAtHome, proposeHeads } from './offers.ts'

/** The numbers are nobody's. */
const MESSAGES: readonly Readonly<Record<string, string>>[] = [
  {
    nama: 'Mak Inah',
    telepon: '084012340001',
    kata: 'Saya tidak tahu tanggal lahir saya. Apakah saya sudah terdaftar?',
  },
  {
    nama: 'Ujang Sobari',
    telepon: '084012340002',
    kata: 'KTP bapak saya hilang. Bagaimana cara mengecek bantuannya?',
  },
  {
    nama: 'Wulan Sari',
    telepon: '084012340003',
    kata: 'Saya Tuli, mohon dibalas tertulis. Apakah nenek saya terdaftar?',
    akomodasi: 'tulisan',
  },
]
const AT_COUNTER = 3

/** Citizens write to the office, and a few come to the counter of the village whose operator the visitor can be. */
export async function askOffice(saga: Saga): Promise<void> {
  const { address, kode_kabkota, cast, families, team } = saga
  const sent = (await team.verifikator.listWork('pesan')).length
  for (const message of MESSAGES.slice(sent))
    await new Visitor(address).askForCall({ ...message, sebab: 'tanpa_tanggal', wilayah: kode_kabkota })
  const neighbours = families.filter(
    (one) => one.kode_desa === cast.villagers[0]?.kode_desa && isAtHome(saga, one),
  )
  await proposeHeads(saga, neighbours.slice(0, AT_COUNTER), 'desa')
}
