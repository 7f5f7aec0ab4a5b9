import { defineKind } from '../../core/perkara/steps.ts'
import { person } from '../../core/perkara/citizen/audience.ts'
import { readPengaduan } from './details.ts'
import { hasPengawas } from './pengawas.ts'

const COMPLAINANT = { pembuat: 'pengisi' } as const
const SUPERVISOR = { pengawas: 'pemeriksa' } as const

/**
 * A complaint about a bribe, a cut in payments or an officer's conduct
 * (docs/panduan/pengaduan.md). Only the inspectorate can read it, not the office that it is about.
 */
export const pengaduan = defineKind('pengaduan', {
  jalur: ['umum'],
  subject: 'perkara',
  work: { kind: 'jawab', minutes: 15, isPrivate: true },
  details: readPengaduan,
  tempo: { diterima: '3w', diperiksa: '14w', usul_tidak_terbukti: '5w', dijawab: 30 },
  citizen: {
    title: 'kasus.perkara.pengaduanJudul',
    statusTexts: ['kasus.perkara.pengaduan'],
    historyTexts: 'bulan.langkahKata',
    audiences: { pembuat: person(['related', 'notes'], { usul_tidak_terbukti: 'diperiksa' }) },
    hasCounterPin: false,
    findStalled: async (act, status, kode_desa) =>
      ['diterima', 'diperiksa'].includes(status) && !(await hasPengawas(act, kode_desa)) ? 'menunggu' : null,
  },
  // biome-ignore format: one row of the table, one line
  table: [
    { dari: ['belum_ada'], tindakan: 'submitPengaduan', oleh: { ...COMPLAINANT, verifikator: 'penyaring' }, ke: { diterima: '' } },
    { dari: ['diterima'], tindakan: 'examinePengaduan', oleh: SUPERVISOR, ke: { diperiksa: '' } },
    { dari: ['diterima', 'diperiksa', 'usul_tidak_terbukti'], tindakan: 'forwardPengaduan', oleh: SUPERVISOR, ke: { dialihkan: 'kata' } },
    { dari: ['diperiksa'], tindakan: 'answerPengaduan', oleh: SUPERVISOR, ke: { dijawab: 'kata', usul_tidak_terbukti: 'kata' }, syarat: 'sekali' },
    { dari: ['usul_tidak_terbukti'], tindakan: 'confirmPengaduan', oleh: { pengawas: 'penegas' }, ke: { dijawab: 'kata', diperiksa: '' } },
    { dari: ['dijawab'], tindakan: 'reopenPengaduan', oleh: COMPLAINANT, ke: { diperiksa: 'kata' } },
    { dari: ['dijawab'], tindakan: 'closePengaduan', oleh: { ...COMPLAINANT, sistem: 'sistem' }, ke: { ditutup: '' } },
    { dari: ['diterima', 'diperiksa'], tindakan: 'withdrawPengaduan', oleh: COMPLAINANT, ke: { ditarik: '' } },
  ],
})
