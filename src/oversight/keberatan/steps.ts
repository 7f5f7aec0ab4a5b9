import { defineKind } from '../../core/perkara/steps.ts'
import { person } from '../../core/perkara/citizen/audience.ts'
import { readKeberatan } from './details.ts'

const MAKER = { pembuat: 'pengisi', subjek: 'pengisi' } as const
/**
 * The role that made the decision. For a case on the special path, the village office must not see the appeal either.
 */
const DAERAH = ['daerah', 'daerah_khusus'] as const
const KEMENTERIAN = ['kementerian', 'kementerian_khusus'] as const
const MINISTRY = { luar: 'kementerian' } as const
const PUTUSAN = { dikabulkan: 'kata', ditolak: 'kata' } as const

/**
 * An appeal: the person does not accept a decision about themselves (docs/panduan/keberatan.md).
 * It is a child of the decided case, so nobody who had a part in that case may review or decide the appeal. One against a
 * ministry that is not on the installation is reviewed here, sent there by letter, and ends with its recorded answer.
 */
export const keberatan = defineKind('keberatan', {
  jalur: [...DAERAH, ...KEMENTERIAN],
  subject: 'individu',
  // an appeal is assumed to take 15 minutes: its review, and then its decision or the ministry's answer
  work: {
    kind: 'jawab',
    minutes: 10,
    statuses: { ditelaah: { kind: 'jawab', minutes: 5 }, diteruskan: { kind: 'jawab', minutes: 5 } },
    awaiting: ['diteruskan'],
  },
  details: readKeberatan,
  tempo: { diajukan: '5w', ditelaah: '5w', diteruskan: 30 },
  kabar: {
    diajukan: 'keberatan.diterima',
    diteruskan: 'keberatan.diteruskan',
    dikabulkan: 'keberatan.dikabulkan',
    ditolak: 'keberatan.ditolak',
  },
  citizen: {
    title: 'kasus.perkara.keberatanJudul',
    statusTexts: ['kasus.perkara.keberatan'],
    historyTexts: 'bulan.langkahKata',
    // read on the page of the case that it contests, with that case's ticket
    audiences: { pembuat: person([]), subjek: person([]) },
    toldTo: 'person',
    hasCounterPin: false,
  },
  // biome-ignore format: one row of the table, one line
  table: [
    { dari: ['belum_ada'], tindakan: 'submitKeberatan', oleh: { ...MAKER, operator_desa: 'pengisi', verifikator: 'pengisi' }, ke: { diajukan: '' } },
    // who has refused may still type in the paper, so that a small office keeps its other verifikator for the review
    { dari: ['belum_ada'], tindakan: 'submitKeberatan', oleh: { verifikator: 'pemeriksa' }, ke: { diajukan: '' } },
    { dari: ['belum_ada'], tindakan: 'submitKeberatan', oleh: { verifikator: 'penilai' }, ke: { diajukan: '' } },
    { dari: ['belum_ada'], tindakan: 'submitKeberatan', oleh: { verifikator: 'verifikator' }, ke: { diajukan: '' } },
    { dari: ['diajukan', 'ditelaah'], tindakan: 'reviewKeberatan', oleh: { verifikator: 'penelaah' }, ke: { ditelaah: 'alasan' }, jalur: DAERAH, syarat: 'sekali' },
    { dari: ['diajukan', 'ditelaah', 'diteruskan'], tindakan: 'reviewKeberatan', oleh: { pusdatin: 'penelaah' }, ke: { ditelaah: 'alasan' }, jalur: KEMENTERIAN, syarat: 'sekali' },
    { dari: ['ditelaah'], tindakan: 'decideKeberatan', oleh: { kepala_opd: 'pemutus' }, ke: PUTUSAN, jalur: DAERAH },
    { dari: ['ditelaah'], tindakan: 'decideKeberatan', oleh: { pusdatin: 'pemutus' }, ke: PUTUSAN, jalur: KEMENTERIAN },
    { dari: ['diajukan'], tindakan: 'reviewKeberatan', oleh: { verifikator: 'penelaah' }, ke: { ditelaah: 'alasan' }, jalur: KEMENTERIAN, tanpa: 'kementerian' },
    { dari: ['ditelaah'], tindakan: 'forwardKeberatan', oleh: MINISTRY, ke: { diteruskan: '' }, jalur: KEMENTERIAN },
    { dari: ['diteruskan'], tindakan: 'answerKeberatan', oleh: MINISTRY, ke: PUTUSAN, jalur: KEMENTERIAN },
    { dari: ['diteruskan'], tindakan: 'withdrawKeberatan', oleh: MAKER, ke: { ditarik: '' }, jalur: KEMENTERIAN },
    { dari: ['diajukan', 'ditelaah'], tindakan: 'withdrawKeberatan', oleh: MAKER, ke: { ditarik: '' } },
  ],
})

/** Is this an appeal that a ministry decides which is not on the installation? */
export function isForwarded({ jalur }: { jalur: string }, luar: readonly string[]): boolean {
  return luar.includes('kementerian') && KEMENTERIAN.some((one) => one === jalur)
}
