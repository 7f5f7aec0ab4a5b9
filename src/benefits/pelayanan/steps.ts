import { defineKind } from '../../core/perkara/steps.ts'
import { person } from '../../core/perkara/citizen/audience.ts'

const ASKER = { pembuat: 'pengisi' } as const
const OWNER = { verifikator: 'pengurus' } as const
const CHASERS = { ...OWNER, kepala_opd: 'pengurus' } as const
const AT_OFFICE = ['diajukan', 'ditindaklanjuti'] as const

/** The statuses in which a provider has the request. */
export const AT_PENYEDIA = ['dirujuk', 'disanggupi'] as const

/** The statuses after the consent was withdrawn. */
export const WITHDRAWN: readonly string[] = ['ditarik', 'dicabut', 'ditutup']

/**
 * A referral to rehabilitation or empowerment (UU 11/2009 articles 7 and 12; docs/panduan/pelayanan.md). Providers have no
 * account, so a verifikator records what they answer. Village officers can't see the branch `khusus`.
 */
export const pelayanan = defineKind('pelayanan', {
  jalur: ['umum', 'khusus'],
  subject: 'perkara',
  work: { kind: 'jawab', minutes: 15, isPrivate: true },
  details: async (_act, ids) => new Map(ids.map((id) => [id, null])),
  tempo: {
    diajukan: { khusus: '1w', '': '3w' },
    dirujuk: { khusus: '2w', '': '5w' },
    disanggupi: { khusus: 7, '': 30 },
    ditindaklanjuti: { khusus: '1w', '': '5w' },
    dicabut: '2w',
  },
  // this notice does not say what was asked for: others may read it
  kabar: {
    disanggupi: 'perubahan.kabar',
    diberikan: 'perubahan.kabar',
    tidak_terlayani: 'perubahan.kabar',
    ditarik: 'perubahan.kabar',
    ditutup: 'perubahan.kabar',
  },
  citizen: {
    title: 'pelayanan.kasusJudul',
    statusTexts: ['pelayanan.status'],
    historyTexts: 'bulan.langkahKata',
    audiences: { pembuat: person(['related', 'notes', 'referral', 'services']) },
    hasCounterPin: true,
  },
  // biome-ignore format: one row of the table, one line
  table: [
    { dari: ['belum_ada'], tindakan: 'submitPelayanan', oleh: ASKER, ke: { diajukan: '' } },
    { dari: ['belum_ada'], tindakan: 'askPelayanan', oleh: { operator_desa: 'pengisi', petugas_lapangan: 'pengisi', ...OWNER }, ke: { diajukan: '' } },
    { dari: AT_OFFICE, tindakan: 'sendPelayanan', oleh: OWNER, ke: { dirujuk: '' } },
    { dari: ['dirujuk'], tindakan: 'answerPelayanan', oleh: OWNER, ke: { disanggupi: 'kata', ditindaklanjuti: 'kata' } },
    { dari: AT_PENYEDIA, tindakan: 'finishPelayanan', oleh: OWNER, ke: { diberikan: 'kata' } },
    { dari: ['disanggupi'], tindakan: 'answerPelayanan', oleh: OWNER, ke: { ditindaklanjuti: 'kata' } },
    { dari: ['dirujuk'], tindakan: 'remindPenyedia', oleh: CHASERS, ke: { dirujuk: 'kata' } },
    { dari: ['disanggupi'], tindakan: 'remindPenyedia', oleh: CHASERS, ke: { disanggupi: 'kata' } },
    { dari: AT_OFFICE, tindakan: 'closePelayanan', oleh: OWNER, ke: { tidak_terlayani: 'kata' } },
    { dari: ['diberikan'], tindakan: 'reopenPelayanan', oleh: { ...ASKER, ...OWNER }, ke: { ditindaklanjuti: '' } },
    { dari: ['diajukan'], tindakan: 'withdrawPelayanan', oleh: { ...ASKER, ...OWNER }, ke: { ditarik: '' } },
    { dari: [...AT_PENYEDIA, 'ditindaklanjuti'], tindakan: 'withdrawPelayanan', oleh: { ...ASKER, ...OWNER }, ke: { dicabut: '' } },
    { dari: ['dicabut'], tindakan: 'tellPenyedia', oleh: OWNER, ke: { ditutup: '' } },
  ],
})
