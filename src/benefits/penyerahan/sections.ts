import type { OfficeSection } from '../../core/petugas/home.ts'
import { PENYERAHAN } from './look-penyerahan.ts'

/** What an office must take by hand to parties that are not on the installation. */
export const PENYERAHAN_SECTIONS: readonly OfficeSection[] = [
  {
    path: '/petugas/izin',
    isDerived: true,
    nama: 'menu.izin',
    keterangan: 'menu.izin.petunjuk',
    peran: ['verifikator', 'kepala_opd'],
    tanpa: 'kementerian',
  },
  {
    path: PENYERAHAN,
    isDerived: true,
    nama: 'menu.penyerahan',
    keterangan: 'menu.penyerahan.petunjuk',
    peran: ['verifikator', 'kepala_opd'],
    tanpa: 'kementerian',
  },
]
