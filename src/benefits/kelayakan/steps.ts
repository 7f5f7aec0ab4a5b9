import { defineKind } from '../../core/perkara/steps.ts'
import { readKelayakan } from './details.ts'
import { citizen } from './citizen.ts'

const CITIZEN = { pembuat: 'pengisi', subjek: 'pengisi' } as const
const VERIFIKATOR = { verifikator: 'verifikator' } as const
const HEADS = { kepala_opd: 'kepala_opd' } as const
const SISTEM = { sistem: 'sistem' } as const
const MINISTRY = { luar: 'kementerian' } as const
const EXAMINED = ['lain', 'keinginan_sendiri'] as const
const STOPPED = ['lain', 'khusus'] as const
/** Two officers have agreed that the person leaves, and the aid still goes on. */
const AGREED = ['disetujui', 'menunggu_pengesahan', 'disahkan'] as const

/**
 * Does somebody who is in the register, or who receives aid, still qualify?
 * (docs/panduan/kelayakan.md) The aid goes on until the month's decision takes it away, and that needs a notice that
 * reached the person, time to answer, a second officer and the regent's letter. The branch `keinginan_sendiri` is the
 * person's own wish to leave. Where the ministry is not on the installation, a stop in its recorded answer is a case of this kind
 * too: it begins at `dihentikan` (penghentian.ts); one by a confirmed note at `dicatat_berhenti` (catatan-berhenti.ts).
 * The branch `khusus` has only such stops, which the village must not see.
 */
export const kelayakan = defineKind('kelayakan', {
  jalur: [...EXAMINED, 'khusus'],
  subject: 'perkara',
  work: {
    kind: 'putusan',
    minutes: 12,
    statuses: { diusulkan_tidak_layak: { kind: 'persetujuan', minutes: 2 } },
  },
  family: {
    jalur: ['lain'],
    acts: ['verifyKelayakan', 'assessKelayakan', 'confirmKelayakan', 'stopKelayakan'],
  },
  details: readKelayakan,
  tempo: {
    diperiksa: 14,
    menunggu_daftar: 'month',
    diusulkan_tidak_layak: 21,
    disetujui: 'close',
    menunggu_pengesahan: 'close',
    disahkan: 'month',
  },
  kabar: {
    disetujui: 'kelayakan.disetujui',
    dikecualikan: 'kelayakan.berhenti',
    dipulihkan: 'kelayakan.dipulihkan',
    dihentikan: 'kelayakan.dihentikan',
    dilanjutkan: 'kelayakan.dilanjutkan',
    dicatat_berhenti: 'kelayakan.dicatat_berhenti',
    dicatat_lagi: 'kelayakan.dicatat_lagi',
  },
  citizen,
  // biome-ignore format: one row of the table, one line
  table: [
    { dari: ['belum_ada'], tindakan: 'openKelayakan', oleh: { verifikator: 'pengisi', operator_desa: 'pengisi' }, ke: { diperiksa: '' }, jalur: EXAMINED },
    { dari: ['belum_ada'], tindakan: 'referKelayakan', oleh: { verifikator: 'pengisi', petugas_lapangan: 'pengisi', ...SISTEM }, ke: { diperiksa: '' }, jalur: ['lain'] },
    { dari: ['belum_ada'], tindakan: 'requestKelayakan', oleh: { pembuat: 'pengisi' }, ke: { diperiksa: '' }, jalur: ['keinginan_sendiri'] },
    { dari: ['diperiksa'], tindakan: 'verifyKelayakan', oleh: { petugas_lapangan: 'lapangan' }, ke: { diperiksa: '' }, syarat: 'desa_lain', jalur: EXAMINED },
    { dari: ['diperiksa'], tindakan: 'assessKelayakan', oleh: VERIFIKATOR, ke: { layak: '', diusulkan_tidak_layak: 'alasan+kata' }, jalur: EXAMINED },
    { dari: ['diusulkan_tidak_layak'], tindakan: 'answerKelayakan', oleh: { subjek: 'pengisi', operator_desa: 'pengisi', petugas_lapangan: 'lapangan' }, ke: { diusulkan_tidak_layak: 'kata' }, jalur: EXAMINED },
    { dari: ['diusulkan_tidak_layak'], tindakan: 'confirmKelayakan', oleh: HEADS, ke: { disetujui: 'alasan+kata', diperiksa: '', layak: '' }, jalur: EXAMINED },
    { dari: ['disetujui'], tindakan: 'freezeBatch', oleh: { ...HEADS, ...SISTEM }, ke: { menunggu_pengesahan: '' }, jendela: 'kelayakan', jalur: EXAMINED },
    { dari: ['menunggu_pengesahan'], tindakan: 'dissolveBatch', oleh: HEADS, ke: { disetujui: '' }, jalur: EXAMINED },
    { dari: ['menunggu_pengesahan'], tindakan: 'recordPengesahan', oleh: HEADS, ke: { disahkan: '' }, jendela: 'kelayakan', jalur: EXAMINED },
    { dari: ['disahkan'], tindakan: 'recordPenyerahan', oleh: { luar: 'kementerian' }, ke: { disahkan: '' }, jalur: EXAMINED },
    { dari: ['menunggu_pengesahan', 'disetujui'], tindakan: 'rollOver', oleh: SISTEM, ke: { disetujui: '' }, jalur: EXAMINED },
    { dari: ['disahkan'], tindakan: 'determineDaerah', oleh: { ...SISTEM, luar: 'bupati' }, ke: { dikecualikan: 'alasan' }, jalur: EXAMINED },
    { dari: ['disahkan'], tindakan: 'determine', oleh: { menteri: 'menteri' }, ke: { dikecualikan: 'alasan' }, jalur: EXAMINED },
    { dari: ['disahkan'], tindakan: 'determine', oleh: { luar: 'kementerian' }, ke: { dikecualikan: 'alasan', layak: '' }, jalur: EXAMINED },
    { dari: ['dikecualikan', 'layak'], tindakan: 'takeBackDecision', oleh: { luar: 'kementerian' }, ke: { disahkan: '' }, jalur: EXAMINED },
    { dari: ['diperiksa', ...AGREED], tindakan: 'stopKelayakan', oleh: HEADS, ke: { layak: '' }, jalur: EXAMINED },
    { dari: ['diusulkan_tidak_layak', ...AGREED], tindakan: 'stopKelayakan', oleh: VERIFIKATOR, ke: { layak: '' }, jalur: EXAMINED },
    { dari: ['diperiksa', 'diusulkan_tidak_layak', ...AGREED], tindakan: 'stopKelayakan', oleh: CITIZEN, ke: { layak: '' }, jalur: ['keinginan_sendiri'] },
    { dari: ['dikecualikan'], tindakan: 'restoreKelayakan', oleh: { ...VERIFIKATOR, ...HEADS }, ke: { dipulihkan: '' }, jalur: EXAMINED },
    { dari: ['dikecualikan'], tindakan: 'grantKeberatan', oleh: { kepala_opd: 'pemutus' }, ke: { dipulihkan: '' }, kedua: { verifikator: 'penelaah' }, jalur: EXAMINED },
    { dari: ['dikecualikan'], tindakan: 'grantKeberatan', oleh: MINISTRY, ke: { menunggu_daftar: '' }, jalur: EXAMINED },
    { dari: ['dihentikan'], tindakan: 'grantKeberatan', oleh: MINISTRY, ke: { menunggu_daftar: '' } },
    // for a ministry that has joined the installation since
    { dari: ['dihentikan'], tindakan: 'grantKeberatan', oleh: { pusdatin: 'pemutus' }, ke: { dipulihkan: '' }, jalur: STOPPED, kedua: { pusdatin: 'penelaah' } },
    { dari: ['dikecualikan'], tindakan: 'grantKeberatan', oleh: { pusdatin: 'pemutus' }, ke: { dipulihkan: '' }, jalur: EXAMINED, kedua: { pusdatin: 'penelaah' } },
    { dari: ['menunggu_daftar'], tindakan: 'restoreKelayakan', oleh: { pusdatin: 'pusdatin' }, ke: { dipulihkan: '' } },
    { dari: ['belum_ada'], tindakan: 'recordPenghentian', oleh: MINISTRY, ke: { dihentikan: 'alasan' }, jalur: STOPPED },
    { dari: ['dihentikan', 'menunggu_daftar'], tindakan: 'endPenghentian', oleh: MINISTRY, ke: { dilanjutkan: '' } },
    { dari: ['dihentikan', 'menunggu_daftar'], tindakan: 'undoPenghentian', oleh: MINISTRY, ke: { dibatalkan: '' }, jalur: STOPPED },
    { dari: ['dilanjutkan'], tindakan: 'undoPenghentian', oleh: MINISTRY, ke: { dibatalkan: '', dihentikan: '', menunggu_daftar: '', dicatat_berhenti: '' } },
    { dari: ['belum_ada'], tindakan: 'recordStop', oleh: { ...HEADS, ...VERIFIKATOR }, ke: { dicatat_berhenti: 'alasan' }, jalur: STOPPED },
    { dari: ['dicatat_berhenti'], tindakan: 'endStop', oleh: { ...HEADS, ...VERIFIKATOR }, ke: { dicatat_lagi: '' }, jalur: STOPPED },
    { dari: ['dicatat_berhenti'], tindakan: 'endPenghentian', oleh: MINISTRY, ke: { dilanjutkan: '' }, jalur: STOPPED },
    { dari: ['dicatat_berhenti'], tindakan: 'grantKeberatan', oleh: { kepala_opd: 'pemutus' }, ke: { dicatat_lagi: '' }, kedua: { verifikator: 'penelaah' }, jalur: STOPPED },
  ],
})
