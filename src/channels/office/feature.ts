import type { Feature } from '../../core/perkara/declare-feature.ts'
import { READERS } from '../../measures/bnba/conditions.ts'
import { BNBA } from '../../measures/bnba/pages/address.ts'
import { BULAN_SECTION } from './bulan/bulan.ts'
import type { OfficeDoors } from './office-doors.ts'

export const feature: Feature<unknown, OfficeDoors> = {
  menu: [BULAN_SECTION, { path: BNBA, nama: 'menu.bnba', keterangan: 'menu.bnba.petunjuk', peran: READERS }],
  routes: async () => (await import('./office-doors.ts')).officeDoors,
}
