import { defineKind } from '../../core/perkara/steps.ts'
import { BRANCHES, FACT_BRANCHES, REPORT_BRANCHES } from './branch.ts'
import { readPerubahan } from './details.ts'
import { citizen } from './citizen.ts'

/** Job: corrections go on when the visit, the rank or the answer that they wait for is in the register. */
export const FOLLOW_JOB = 'perubahan.ikuti'

const MAKER = { pembuat: 'pengisi', operator_desa: 'pengisi' } as const
const CHECKER = { verifikator: 'pemeriksa' } as const
const CHECKED = { diubah: '', menunggu_dukcapil: 'kata', usul_ditolak: 'kata' } as const
const SYSTEM = { sistem: 'sistem' } as const
const OWN_WAY = ['pindah_khusus', 'desil_khusus'] as const
const CHECKABLE = [...FACT_BRANCHES, ...REPORT_BRANCHES] as const
const MATTERS = [...REPORT_BRANCHES, ...OWN_WAY] as const
/** Earlier releases put requests about the family, or about anything else, on these branches for facts. */
const FORMER_MATTERS = ['langsung', 'khusus'] as const
const ERASURE = ['hapus_khusus'] as const
const EXAMINED = ['diajukan', 'diperiksa', 'ditelusuri'] as const

/**
 * Somebody says that their data are wrong (docs/panduan/perubahan.md). The village settles small differences, on
 * the branch `desa`, and passes on what it doubts. Who is protected, or not found yet, goes to the Dinas Sosial at once.
 * A move, a rank, a report and an erasure have branches of their own. `diubah` is reached only with a value from the register.
 */
export const perubahan = defineKind('perubahan', {
  jalur: BRANCHES,
  subject: 'perkara',
  work: {
    kind: 'perubahan',
    minutes: 15,
    statuses: {
      usul_ditolak: { kind: 'persetujuan', minutes: 2 },
      usul_dihapus: { kind: 'putusan', minutes: 15 },
      dikunjungi: { kind: 'perubahan', minutes: 2 },
    },
    awaiting: ['menunggu_pindah', 'menunggu_kunjungan', 'menunggu_peringkat', 'menunggu_keluar'],
  },
  details: readPerubahan,
  tempo: {
    diajukan: 3,
    diperiksa: 3,
    menunggu_dukcapil: 14,
    usul_ditolak: 3,
    ditelusuri: 14,
    menunggu_pindah: 30,
    menunggu_kunjungan: 14,
    dikunjungi: 7,
    menunggu_peringkat: 90,
    menunggu_keluar: 60,
    usul_dihapus: 3,
    akan_dihapus: 1,
  },
  // UU 27/2022 article 30 counts its 3 × 24 hours from the request, whichever desk has it
  sharedDue: ['diajukan', 'diperiksa', 'usul_ditolak'],
  kabar: {
    diubah: 'perubahan.diubah',
    menunggu_dukcapil: 'perubahan.menunggu_dukcapil',
    ditolak: 'perubahan.ditolak',
    dijawab: 'perubahan.kabar',
    menunggu_pindah: 'perubahan.kabar',
    menunggu_peringkat: 'perubahan.kabar',
    diperingkat: 'perubahan.kabar',
    menunggu_keluar: 'perubahan.kabar',
    usul_dihapus: 'perubahan.kabar',
  },
  citizen,
  // biome-ignore format: one row of the table, one line
  table: [
    { dari: ['belum_ada'], tindakan: 'submitPerubahan', oleh: MAKER, ke: { diajukan: '' } },
    { dari: ['diajukan'], tindakan: 'settlePerubahan', oleh: { operator_desa: 'pengisi' }, ke: { diubah: '', diperiksa: '' }, jalur: ['desa'] },
    // only for protected people, whose cases the village doesn't see
    { dari: ['diajukan'], tindakan: 'passOn', oleh: SYSTEM, ke: { diperiksa: '' }, jalur: ['desa'] },
    { dari: ['diajukan'], tindakan: 'checkPerubahan', oleh: CHECKER, ke: CHECKED, jalur: ['langsung', 'khusus'] },
    { dari: ['diperiksa'], tindakan: 'checkPerubahan', oleh: CHECKER, ke: CHECKED, jalur: FACT_BRANCHES },
    { dari: EXAMINED, tindakan: 'checkPerubahan', oleh: CHECKER, ke: CHECKED, jalur: REPORT_BRANCHES },
    { dari: EXAMINED, tindakan: 'movePerubahan', oleh: CHECKER, ke: { diubah: '', menunggu_pindah: 'kata' }, jalur: ['pindah_khusus'] },
    { dari: EXAMINED, tindakan: 'visitPerubahan', oleh: CHECKER, ke: { menunggu_kunjungan: '' }, jalur: ['desil_khusus'] },
    { dari: ['dikunjungi'], tindakan: 'rankPerubahan', oleh: CHECKER, ke: { menunggu_peringkat: 'kata' }, jalur: ['desil_khusus'] },
    { dari: EXAMINED, tindakan: 'tracePerubahan', oleh: CHECKER, ke: { ditelusuri: 'kata', dijawab: 'kata' }, jalur: MATTERS },
    { dari: ['diajukan', 'diperiksa'], tindakan: 'tracePerubahan', oleh: CHECKER, ke: { dijawab: 'kata' }, jalur: FORMER_MATTERS },
    { dari: EXAMINED, tindakan: 'checkPerubahan', oleh: CHECKER, ke: { usul_ditolak: 'kata' }, jalur: OWN_WAY },
    { dari: ['menunggu_pindah'], tindakan: 'resumePerubahan', oleh: CHECKER, ke: { diperiksa: 'kata' }, jalur: ['pindah_khusus'] },
    { dari: ['menunggu_kunjungan', 'menunggu_peringkat'], tindakan: 'resumePerubahan', oleh: CHECKER, ke: { diperiksa: 'kata' }, jalur: ['desil_khusus'] },
    { dari: ['menunggu_pindah'], tindakan: 'followPerubahan', oleh: SYSTEM, ke: { diubah: '', diperiksa: '' }, jalur: ['pindah_khusus'] },
    { dari: ['menunggu_kunjungan'], tindakan: 'followPerubahan', oleh: SYSTEM, ke: { dikunjungi: '', diperiksa: '' }, jalur: ['desil_khusus'] },
    { dari: ['menunggu_peringkat'], tindakan: 'followPerubahan', oleh: SYSTEM, ke: { diperingkat: '' }, jalur: ['desil_khusus'] },
    { dari: EXAMINED, tindakan: 'followPerubahan', oleh: SYSTEM, ke: { diubah: '', dijawab: '' }, jalur: ['laporan_khusus'] },
    { dari: ['diajukan', 'diperiksa'], tindakan: 'weighErasure', oleh: CHECKER, ke: { usul_dihapus: '', menunggu_keluar: 'kata' }, jalur: ERASURE },
    { dari: ['diajukan', 'diperiksa'], tindakan: 'checkPerubahan', oleh: CHECKER, ke: { usul_ditolak: 'kata' }, jalur: ERASURE },
    { dari: ['menunggu_keluar'], tindakan: 'resumePerubahan', oleh: CHECKER, ke: { diperiksa: 'kata' }, jalur: ERASURE },
    { dari: ['usul_dihapus'], tindakan: 'confirmErasure', oleh: { kepala_opd: 'penegas' }, ke: { akan_dihapus: '', diperiksa: '' }, jalur: ERASURE },
    { dari: ['menunggu_keluar', 'akan_dihapus'], tindakan: 'followPerubahan', oleh: SYSTEM, ke: { diperiksa: '' }, jalur: ERASURE },
    { dari: ['akan_dihapus'], tindakan: 'carryOutErasure', oleh: SYSTEM, ke: { dihapus: '' }, jalur: ERASURE },
    { dari: ['menunggu_dukcapil'], tindakan: 'answerPerubahan', oleh: { dukcapil: 'dukcapil', ...CHECKER }, ke: { diperiksa: 'kata' }, jalur: CHECKABLE },
    { dari: ['usul_ditolak'], tindakan: 'confirmPerubahan', oleh: { kepala_opd: 'penegas' }, ke: { ditolak: 'kata', diperiksa: '' } },
    { dari: ['diajukan', 'diperiksa', 'menunggu_dukcapil'], tindakan: 'withdrawPerubahan', oleh: MAKER, ke: { ditarik: '' } },
    { dari: ['ditelusuri'], tindakan: 'withdrawPerubahan', oleh: MAKER, ke: { ditarik: '' }, jalur: MATTERS },
    { dari: ['menunggu_keluar', 'usul_dihapus'], tindakan: 'withdrawPerubahan', oleh: MAKER, ke: { ditarik: '' }, jalur: ERASURE },
    { dari: ['ditolak'], tindakan: 'grantKeberatan', oleh: { kepala_opd: 'pemutus' }, ke: { diperiksa: '' }, kedua: { verifikator: 'penelaah' }, jalur: ERASURE },
    { dari: ['ditolak'], tindakan: 'grantKeberatan', oleh: { kepala_opd: 'pemutus' }, ke: { diubah: '' }, kedua: { verifikator: 'penelaah' }, jalur: FACT_BRANCHES },
    { dari: ['ditolak', 'dijawab'], tindakan: 'grantKeberatan', oleh: { kepala_opd: 'pemutus' }, ke: { diperiksa: '' }, kedua: { verifikator: 'penelaah' }, jalur: MATTERS },
    { dari: ['dijawab'], tindakan: 'grantKeberatan', oleh: { kepala_opd: 'pemutus' }, ke: { diperiksa: '' }, kedua: { verifikator: 'penelaah' }, jalur: FORMER_MATTERS },
  ],
})
