import { defineKind } from '../../core/perkara/steps.ts'
import { readSanggahan } from './details.ts'
import { citizen } from './citizen.ts'

const SISTEM = { sistem: 'sistem' } as const
const SCREENING = { verifikator: 'penyaring' } as const
const LAPANGAN = { petugas_lapangan: 'lapangan' } as const
const RESULTS = { terbukti: 'kata', tidak_terbukti: 'kata', tidak_cukup_bukti: 'kata' } as const
/** The person has not been asked for an answer. */
export const UNASKED = ['diajukan', 'mengikuti', 'disaring'] as const
const OPEN = ['diajukan', 'mengikuti', 'disaring', 'diverifikasi'] as const

/**
 * An objection: somebody says that the data of another person are wrong
 * (docs/panduan/sanggahan.md). The branch gives the consequence if it is right: the person is not eligible
 * (`tidak_layak`), or is (`layak`). An objection never changes the register; it ends in a recommendation.
 */
export const sanggahan = defineKind('sanggahan', {
  jalur: ['tidak_layak', 'layak'],
  subject: 'perkara',
  work: { kind: 'jawab', minutes: 15, isPrivate: true },
  details: readSanggahan,
  tempo: {
    diajukan: 3,
    mengikuti: 30,
    disaring: { tidak_layak: 3, layak: 14 },
    menunggu_jawaban: 14,
    menunggu_kunjungan: 7,
    diverifikasi: 7,
  },
  quiet: ['diajukan', 'mengikuti', 'diskriminatif'],
  citizen,
  // biome-ignore format: one row of the table, one line
  table: [
    { dari: ['belum_ada'], tindakan: 'submitSanggahan', oleh: { pembuat: 'pengisi', operator_desa: 'pengisi', verifikator: 'pengisi' }, ke: { diajukan: '' } },
    { dari: ['diajukan'], tindakan: 'screenSanggahan', oleh: SCREENING, ke: { disaring: '' } },
    { dari: ['diajukan', 'mengikuti', 'disaring'], tindakan: 'divertSanggahan', oleh: SCREENING, ke: { dialihkan: '' } },
    { dari: ['diajukan', 'disaring'], tindakan: 'closeSanggahan', oleh: SCREENING, ke: { tidak_cukup_bukti: 'kata' } },
    { dari: UNASKED, tindakan: 'dismissSanggahan', oleh: SCREENING, ke: { diskriminatif: '' } },
    { dari: ['menunggu_jawaban', 'menunggu_kunjungan'], tindakan: 'dismissSanggahan', oleh: SCREENING, ke: { diskriminatif: '' }, jalur: ['tidak_layak'] },
    { dari: ['disaring'], tindakan: 'askAnswer', oleh: SCREENING, ke: { menunggu_jawaban: '' }, jalur: ['tidak_layak'] },
    { dari: ['menunggu_jawaban'], tindakan: 'recordTold', oleh: LAPANGAN, ke: { menunggu_jawaban: '' }, jalur: ['tidak_layak'] },
    { dari: ['menunggu_jawaban', 'menunggu_kunjungan'], tindakan: 'answerSanggahan', oleh: { subjek: 'pengisi', ...LAPANGAN, ...SCREENING }, ke: { menunggu_kunjungan: 'kata' }, jalur: ['tidak_layak'] },
    { dari: ['menunggu_jawaban'], tindakan: 'endAnswerTime', oleh: SISTEM, ke: { menunggu_kunjungan: '' }, jalur: ['tidak_layak'] },
    { dari: ['menunggu_kunjungan'], tindakan: 'verifySanggahan', oleh: LAPANGAN, ke: { diverifikasi: 'kata' }, jalur: ['tidak_layak'], syarat: 'desa_lain' },
    { dari: ['disaring'], tindakan: 'verifySanggahan', oleh: LAPANGAN, ke: { diverifikasi: 'kata' }, jalur: ['layak'], syarat: 'desa_lain' },
    { dari: ['diverifikasi'], tindakan: 'concludeSanggahan', oleh: { verifikator: 'pemutus' }, ke: RESULTS },
    { dari: OPEN, tindakan: 'withdrawSanggahan', oleh: { pembuat: 'pengisi' }, ke: { ditarik: '' } },
    { dari: ['menunggu_jawaban', 'menunggu_kunjungan'], tindakan: 'withdrawSanggahan', oleh: { pembuat: 'pengisi' }, ke: { ditarik: '' }, jalur: ['tidak_layak'] },
    { dari: ['diajukan', 'disaring'], tindakan: 'followSanggahan', oleh: SISTEM, ke: { mengikuti: '' } },
    { dari: ['mengikuti'], tindakan: 'followSanggahan', oleh: SISTEM, ke: { diajukan: '', terbukti: '', tidak_terbukti: '', tidak_cukup_bukti: '' } },
  ],
})
