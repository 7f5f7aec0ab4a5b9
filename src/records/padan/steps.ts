import { defineKind } from '../../core/perkara/steps.ts'
import { readPerbaikan } from './perbaikan/perbaikan-store.ts'
import { DIFFERING_ANSWERS, TUGAS_PADAN } from './tasks.ts'

const SISTEM = { sistem: 'sistem' } as const
const CHECKER = {
  ...{ operator_desa: 'pemeriksa', petugas_lapangan: 'pemeriksa', verifikator: 'pemeriksa' },
} as const

/**
 * A task for an officer, because the civil registry's data about a person in the register differ
 * (docs/panduan/pemadanan.md). The branch is the registry's answer. No step removes a person from the register. (When
 * the person has a proposal that waits for a repair, the proposal itself is the task.)
 */
export const perbaikan = defineKind('perbaikan', {
  jalur: DIFFERING_ANSWERS,
  subject: 'individu',
  work: { kind: 'identitas', minutes: 5 },
  details: readPerbaikan,
  tempo: {
    terbuka: Object.fromEntries(
      DIFFERING_ANSWERS.map((jawaban) => [jawaban, TUGAS_PADAN[jawaban].batas_hari]),
    ),
  },
  citizen: null,
  // biome-ignore format: one row of the table, one line
  table: [
    { dari: ['belum_ada'], tindakan: 'openPerbaikan', oleh: SISTEM, ke: { terbuka: '' } },
    { dari: ['terbuka'], tindakan: 'repairIndividu', oleh: CHECKER, ke: { terbuka: '' } },
    { dari: ['terbuka'], tindakan: 'recordJawabanDukcapil', oleh: { dukcapil: 'dukcapil', luar: 'dukcapil' }, ke: { terbuka: 'kata' }, jalur: ['nik_nonaktif', 'ganda'] },
    { dari: ['terbuka'], tindakan: 'settleKematian', oleh: CHECKER, ke: { meninggal: '', terbuka: '' }, jalur: ['meninggal'] },
    { dari: ['terbuka'], tindakan: 'acceptDifference', oleh: { pusdatin: 'pusdatin' }, ke: { diterima: '' }, kedua: { verifikator: 'verifikator' } },
    { dari: ['terbuka'], tindakan: 'acceptDifference', oleh: { kepala_opd: 'kepala_opd' }, ke: { diterima: '' }, kedua: { verifikator: 'verifikator' }, tanpa: 'kementerian' },
    { dari: ['terbuka'], tindakan: 'closePerbaikan', oleh: SISTEM, ke: { selesai: '', berubah: '' } },
  ],
})
