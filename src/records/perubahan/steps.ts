import { defineKind } from '../../core/perkara/steps.ts'
import { readPerubahan } from './details.ts'

const MAKER = { pembuat: 'pengisi', operator_desa: 'pengisi' } as const
const CHECKER = { verifikator: 'pemeriksa' } as const
const CHECKED = { diubah: '', menunggu_dukcapil: 'kata', usul_ditolak: 'kata' } as const

/**
 * Somebody says that their data are wrong (docs/panduan/perubahan.md). The village settles small differences, on
 * the branch `desa`, and passes on what it doubts. Who is protected, or not found yet, goes to the Dinas Sosial at once.
 */
export const perubahan = defineKind('perubahan', {
  jalur: ['desa', 'langsung', 'khusus'],
  subject: 'perkara',
  details: readPerubahan,
  tempo: { diajukan: 3, diperiksa: 3, menunggu_dukcapil: 14, usul_ditolak: 3 },
  kabar: {
    diubah: 'perubahan.diubah',
    menunggu_dukcapil: 'perubahan.menunggu_dukcapil',
    ditolak: 'perubahan.ditolak',
  },
  // biome-ignore format: one row of the table, one line
  table: [
    { dari: ['belum_ada'], tindakan: 'submitPerubahan', oleh: MAKER, ke: { diajukan: '' } },
    { dari: ['diajukan'], tindakan: 'settlePerubahan', oleh: { operator_desa: 'pengisi' }, ke: { diubah: '', diperiksa: '' }, jalur: ['desa'] },
    { dari: ['diajukan'], tindakan: 'checkPerubahan', oleh: CHECKER, ke: CHECKED, jalur: ['langsung', 'khusus'] },
    { dari: ['diperiksa'], tindakan: 'checkPerubahan', oleh: CHECKER, ke: CHECKED },
    { dari: ['menunggu_dukcapil'], tindakan: 'answerPerubahan', oleh: { dukcapil: 'dukcapil', ...CHECKER }, ke: { diperiksa: 'kata' } },
    { dari: ['usul_ditolak'], tindakan: 'confirmPerubahan', oleh: { kepala_opd: 'penegas' }, ke: { ditolak: 'kata', diperiksa: '' } },
    { dari: ['diajukan', 'diperiksa', 'menunggu_dukcapil'], tindakan: 'withdrawPerubahan', oleh: MAKER, ke: { ditarik: '' } },
    { dari: ['ditolak'], tindakan: 'grantKeberatan', oleh: { kepala_opd: 'pemutus' }, ke: { diubah: '' }, kedua: { verifikator: 'penelaah' } },
  ],
})
