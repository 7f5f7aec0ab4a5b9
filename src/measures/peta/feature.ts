import type { Feature } from '../../core/perkara/declare-feature.ts'
import { LOADERS, loadBatas } from './load-batas.ts'
import { lookBatas } from './look-batas.ts'

export const feature: Feature = {
  acts: [loadBatas],
  nouns: { batas_wilayah: lookBatas },
  menu: [
    {
      path: '/petugas/batas_wilayah',
      isDerived: true,
      isRare: true,
      nama: 'menu.batas_wilayah',
      keterangan: 'menu.batas_wilayah.petunjuk',
      peran: LOADERS,
    },
  ],
}
