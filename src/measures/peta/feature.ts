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
      nama: 'Batas wilayah',
      keterangan: 'Muat batas kecamatan dan desa, supaya angka dan kunjungan tampil sebagai peta.',
      peran: LOADERS,
      count: null,
    },
  ],
}
