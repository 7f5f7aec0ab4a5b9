import { defineKind } from '../../core/perkara/steps.ts'
import { readRujukan } from './details.ts'

const VILLAGE = { operator_desa: 'pengisi' } as const
const DUKCAPIL = { dukcapil: 'dukcapil' } as const
const OPEN = ['dibuka', 'diproses'] as const

/**
 * Help for a person without a usable NIK to get one (docs/panduan/perbaiki.md). It belongs to the
 * person's proposal, if there is one, and never delays it. Village officers can't see those of the branch `khusus`.
 */
export const rujukan = defineKind('rujukan', {
  jalur: ['umum', 'khusus'],
  subject: 'individu',
  work: { kind: 'identitas', minutes: 5 },
  family: { jalur: ['umum'], acts: ['sendRujukan'] },
  details: readRujukan,
  tempo: { dibuka: 7, diproses: 14 },
  kabar: { selesai: 'rujukan.selesai' },
  citizen: null,
  // biome-ignore format: one row of the table, one line
  table: [
    { dari: ['belum_ada'], tindakan: 'openRujukan', oleh: { sistem: 'sistem', pembuat: 'pengisi', ...VILLAGE, petugas_lapangan: 'pengisi', verifikator: 'pengisi', pusdatin: 'pengisi' }, ke: { dibuka: '' } },
    { dari: ['dibuka'], tindakan: 'sendRujukan', oleh: { ...VILLAGE, ...DUKCAPIL }, ke: { diproses: '' } },
    { dari: ['dibuka'], tindakan: 'sendRujukan', oleh: { luar: 'dukcapil' }, ke: { diproses: '' }, jalur: ['khusus'] },
    { dari: ['diproses'], tindakan: 'returnRujukan', oleh: { ...DUKCAPIL, luar: 'dukcapil' }, ke: { dibuka: 'kata' } },
    { dari: OPEN, tindakan: 'finishRujukan', oleh: { ...DUKCAPIL, ...VILLAGE, sistem: 'sistem', luar: 'dukcapil' }, ke: { selesai: '' } },
    { dari: OPEN, tindakan: 'closeRujukan', oleh: { subjek: 'pengisi', pembuat: 'pengisi' }, ke: { ditutup_atas_permintaan: '' } },
    { dari: OPEN, tindakan: 'closeRujukan', oleh: VILLAGE, ke: { ditutup_atas_permintaan: '' }, kedua: { verifikator: 'verifikator' } },
    { dari: OPEN, tindakan: 'cancelRujukan', oleh: { sistem: 'sistem' }, ke: { ditarik: '' } },
  ],
})
