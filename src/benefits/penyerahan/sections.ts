import { countForBpjs } from '../pbi/deliver-bpjs.ts'
import type { OfficeSection } from '../../core/petugas/home.ts'
import { countUnasked } from './look-izin.ts'
import { countPenyerahan, PENYERAHAN } from './look-penyerahan.ts'

/** What an office must take by hand to parties that are not on the installation. */
export const PENYERAHAN_SECTIONS: readonly OfficeSection[] = [
  {
    path: '/petugas/izin',
    isDerived: true,
    nama: 'Izin orang yang dilindungi',
    keterangan: 'Tanyakan sebelum daftar dibekukan: bolehkah datanya diserahkan ke kementerian?',
    peran: ['verifikator', 'kepala_opd'],
    tanpa: 'kementerian',
    count: countUnasked,
  },
  {
    path: PENYERAHAN,
    isDerived: true,
    nama: 'Penyerahan ke kementerian',
    keterangan: 'Yang sudah disahkan tidak terkirim sendiri: ambil berkasnya, serahkan, lalu catat harinya.',
    peran: ['verifikator', 'kepala_opd'],
    tanpa: 'kementerian',
    count: countPenyerahan,
  },
  {
    path: '/petugas/peserta#halaman',
    nama: 'Belum disampaikan ke BPJS',
    keterangan: 'Sampaikan, lalu catat. Yang darurat hari ini juga.',
    peran: ['verifikator', 'kepala_opd'],
    tanpa: 'bpjs',
    count: countForBpjs,
  },
]
