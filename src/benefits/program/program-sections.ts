import { findWaitingUsul } from '../../core/perkara/usul-store.ts'
import type { OfficeSection } from '../../core/petugas/home.ts'
import { PROGRAM_PAGE } from './look-program.ts'
import { publishProgram } from './publish-program.ts'

/** The page of the programmes, as each role finds it on its home page. */
export const PROGRAM_SECTIONS: readonly OfficeSection[] = [
  {
    path: PROGRAM_PAGE,
    nama: 'Program bantuan',
    keterangan: 'Siapa yang dilayani tiap program, berapa, dan menurut aturan mana.',
    peran: ['pusdatin', 'provinsi', 'admin_kabkota', 'kepala_opd', 'verifikator', 'operator_desa'],
    count: null,
  },
  {
    path: PROGRAM_PAGE,
    nama: 'Program bantuan',
    keterangan: 'Perubahan angka yang menunggu Anda terbitkan, dan aturan tiap program.',
    peran: publishProgram.oleh,
    count: async (act) =>
      (await findWaitingUsul(act)).filter(({ noun }) => noun === publishProgram.noun).length,
  },
  {
    path: PROGRAM_PAGE,
    nama: 'Program bantuan',
    keterangan: 'Aturan program Anda: siapa yang dilayani, berapa, dan menurut dasar apa.',
    peran: ['pemilik_program'],
    count: null,
  },
]
