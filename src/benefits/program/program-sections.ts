import { findWaitingUsul } from '../../core/perkara/usul-store.ts'
import type { OfficeSection } from '../../core/petugas/home.ts'
import { PROGRAM_PAGE } from './look-program.ts'
import { publishProgram } from './publish-program.ts'

/** The page of the programmes, as each role finds it on its home page. */
export const PROGRAM_SECTIONS: readonly OfficeSection[] = [
  {
    path: PROGRAM_PAGE,
    nama: 'menu.program',
    keterangan: 'menu.program.petunjuk',
    peran: ['pusdatin', 'provinsi', 'admin_kabkota', 'kepala_opd', 'verifikator', 'operator_desa'],
    count: null,
  },
  {
    path: PROGRAM_PAGE,
    nama: 'menu.program',
    keterangan: 'menu.program.petunjuk_rancangan',
    peran: publishProgram.oleh,
    count: async (act) =>
      (await findWaitingUsul(act)).filter(({ noun }) => noun === publishProgram.noun).length,
  },
  {
    path: PROGRAM_PAGE,
    nama: 'menu.program',
    keterangan: 'menu.program.petunjuk_pemilik',
    peran: ['pemilik_program'],
    count: null,
  },
]
