import type { Words } from '../../platform/lib/words/words.ts'
import type { KodeKabar } from './kabar.ts'

/** How the notices of one code travel, and for how long they are true. */
export interface KabarRule {
  /** A decision, or something that the reader must do, goes on paper unless it goes by SMS. News stands on the page and goes by SMS. */
  kind: 'decision' | 'task' | 'news'
  /**
   * `letter`: also for people who asked for SMS, because it starts a time to answer, and has the reason and a PIN, which others
   * who use the telephone must not read. `sms`: only for people who asked for SMS; nobody carries a letter for each payment.
   */
  only?: 'letter' | 'sms'
  /** It also goes to the telephone on record of somebody who did not ask for SMS. */
  isToRecord?: true
  /** Its SMS only announces the letter. */
  isFollowed?: true
  /** It never shares a letter with another person's notices. */
  isPrivate: boolean
  /** What the village may not read, so that the social office prints a letter with it: the reason, or the result as well. */
  closed?: 'reason' | 'result'
  /**
   * A refusal, a stop, a cut, a first amount or a new collector goes on paper even after an SMS: always, or in these statuses.
   * So does each outcome whose result is closed, or the village would read a refusal from the envelope alone.
   */
  paper?: true | readonly string[]
  /** The statuses of its case in which it is true. Null for a notice that is about no case, or that always holds. */
  during: readonly string[] | null
  /** More statuses, in which it is true only if it has no reason, and so was no refusal. */
  duringUnrefused?: readonly string[]
  /** A later notice of one of these codes to the same person replaces it, also one about another case. */
  replacedBy?: readonly KodeKabar[]
  /** What the family reads when the person has died. Without it, only a closed decision is still sent. */
  toFamily?: keyof Words['kabarKeluarga']
}

const SENT = ['dikirim', 'perlu_perbaikan', 'menunggu_nik', 'padan', 'qa', 'lolos'] as const
/** Of a request to change data, or for a service. */
const ANSWERED = [
  'dijawab',
  'menunggu_pindah',
  'menunggu_peringkat',
  'diperingkat',
  'menunggu_keluar',
  'usul_dihapus',
  'disanggupi',
  'diberikan',
  'tidak_terlayani',
  'ditarik',
  'ditutup',
] as const

/** The compiler refuses a notice's text without a rule, and a rule without its text. */
// biome-ignore format: one code, one line
export const KABAR_RULES: Readonly<Record<KodeKabar, KabarRule>> = {
  'usulan.perlu_dilengkapi': { kind: 'task', isPrivate: false, during: ['perlu_dilengkapi'] },
  'usulan.belum_ditemui': { kind: 'task', isPrivate: false, during: ['diajukan', 'daftar_akhir', 'perlu_verifikasi_ulang'] },
  'usulan.janji': { kind: 'task', isPrivate: true, during: ['diajukan', 'daftar_akhir', 'perlu_verifikasi_ulang'] },
  // only to somebody whom another person proposed, so that she gets a ticket of her own
  'usulan.layak': { kind: 'decision', only: 'letter', isPrivate: false, during: ['layak', 'lolos_daerah', 'menunggu_pengesahan', 'disahkan', ...SENT] },
  'usulan.tidak_disepakati': { kind: 'decision', paper: true, isPrivate: false, closed: 'reason', during: ['tidak_disepakati'] },
  'usulan.tidak_layak': { kind: 'decision', paper: true, isPrivate: false, closed: 'reason', during: ['tidak_layak'] },
  'usulan.ditarik': { kind: 'decision', isPrivate: false, during: ['ditarik'], toFamily: 'usulan' },
  'usulan.meninggal': { kind: 'decision', isPrivate: false, during: ['ditarik'], toFamily: 'usulan' },
  'usulan.duplikat': { kind: 'news', isPrivate: false, during: ['duplikat'] },
  'usulan.disahkan': { kind: 'news', isPrivate: false, during: ['disahkan', ...SENT] },
  'usulan.dikirim': { kind: 'news', isPrivate: false, during: SENT },
  'penyerahan.dikirim': { kind: 'news', isPrivate: true, during: ['disahkan'] },
  'usulan.bergeser': { kind: 'news', isPrivate: false, during: ['layak', 'menunggu_pengesahan'] },
  'usulan.perlu_perbaikan': { kind: 'task', isPrivate: false, during: ['perlu_perbaikan'] },
  'usulan.menunggu_nik': { kind: 'news', isPrivate: false, during: ['menunggu_nik'] },
  'rujukan.kurang': { kind: 'task', isPrivate: false, during: ['dibuka'] },
  'rujukan.selesai': { kind: 'news', isPrivate: false, during: ['selesai'] },
  'sanggahan.jawab': { kind: 'task', isFollowed: true, isPrivate: true, during: ['menunggu_jawaban'], toFamily: 'diperiksa' },
  'sanggahan.kunjungan': { kind: 'task', isPrivate: true, during: ['menunggu_kunjungan'] },
  'sanggahan.hasil': { kind: 'decision', isPrivate: true, during: ['terbukti', 'tidak_terbukti', 'tidak_cukup_bukti', 'ditarik', 'diskriminatif'] },
  'perubahan.diubah': { kind: 'decision', isPrivate: false, during: ['diubah'] },
  'perubahan.menunggu_dukcapil': { kind: 'task', isPrivate: false, during: ['menunggu_dukcapil'] },
  // it stands for many answers, among them those that may be appealed
  'perubahan.kabar': { kind: 'decision', paper: ['tidak_terlayani', 'ditutup'], isPrivate: true, closed: 'reason', during: ANSWERED },
  'perubahan.ditolak': { kind: 'decision', paper: true, isPrivate: false, closed: 'reason', during: ['ditolak'] },
  // the only way in which somebody learns of a change that they did not ask for
  'individu.berubah': { kind: 'decision', isPrivate: false, during: null },
  'individu.kabar_duka': { kind: 'task', isPrivate: false, during: null, toFamily: 'duka' },
  // on paper these two share the family's envelope
  'individu.dikabarkan_meninggal': { kind: 'task', isToRecord: true, isPrivate: false, during: null },
  'individu.tercatat_meninggal': { kind: 'task', isToRecord: true, isPrivate: false, during: null, toFamily: 'duka' },
  'individu.masih_hidup': { kind: 'decision', isPrivate: false, during: null },
  'keberatan.diterima': { kind: 'news', isPrivate: true, during: ['diajukan', 'ditelaah'] },
  'keberatan.diteruskan': { kind: 'news', isPrivate: true, during: ['diteruskan'] },
  'keberatan.dijawab': { kind: 'decision', paper: true, isPrivate: true, closed: 'result', during: ['dikabulkan', 'ditolak'] },
  'keberatan.dikabulkan': { kind: 'decision', paper: true, isPrivate: true, closed: 'result', during: ['dikabulkan'] },
  'keberatan.ditolak': { kind: 'decision', paper: true, isPrivate: true, closed: 'result', during: ['ditolak'] },
  'pbi.akan_berakhir': { kind: 'task', only: 'letter', isPrivate: true, closed: 'reason', during: ['penghapusan_diusulkan'], toFamily: 'jaminanAkanBerakhir' },
  'pbi.aktif': { kind: 'decision', paper: true, isPrivate: true, closed: 'result', during: ['aktif'], replacedBy: ['pbi.berakhir'] },
  'pbi.berakhir': { kind: 'decision', paper: true, isPrivate: true, closed: 'reason', during: ['nonaktif'], replacedBy: ['pbi.aktif'], toFamily: 'jaminanBerakhir' },
  'pbi.ditolak': { kind: 'decision', paper: true, isPrivate: true, closed: 'result', during: ['ditolak'] },
  'pbi.bergeser': { kind: 'news', isPrivate: true, during: ['diusulkan', 'menunggu_pengesahan'] },
  'kelayakan.diusulkan': { kind: 'task', only: 'letter', isPrivate: false, closed: 'reason', during: ['diusulkan_tidak_layak'], toFamily: 'akanBerakhir' },
  'kelayakan.tetap': { kind: 'decision', isPrivate: false, during: ['layak'] },
  // it lies between two letters that have its reason, and can't be contested
  'kelayakan.disetujui': { kind: 'news', isPrivate: false, closed: 'reason', during: ['disetujui', 'menunggu_pengesahan', 'disahkan'] },
  'kelayakan.berhenti': { kind: 'decision', paper: true, isPrivate: false, closed: 'reason', during: ['dikecualikan'], toFamily: 'berakhir' },
  'kelayakan.dipulihkan': { kind: 'decision', isPrivate: false, during: ['dipulihkan'] },
  'kelayakan.dihentikan': { kind: 'decision', paper: true, only: 'letter', isPrivate: false, closed: 'reason', during: ['dihentikan'], toFamily: 'berakhir' },
  'kelayakan.dilanjutkan': { kind: 'decision', isPrivate: false, during: ['dilanjutkan'] },
  'kelayakan.dicatat_berhenti': { kind: 'decision', paper: true, only: 'letter', isPrivate: false, closed: 'reason', during: ['dicatat_berhenti'], toFamily: 'berakhir' },
  'kelayakan.dicatat_lagi': { kind: 'decision', isPrivate: false, during: ['dicatat_lagi'] },
  // as private as its case
  'kabar.ralat': { kind: 'decision', isPrivate: false, during: null, toFamily: 'ralat' },
  'kabar.ditarik': { kind: 'decision', isPrivate: false, during: null, toFamily: 'ralat' },
  'individu.darurat': { kind: 'decision', isPrivate: true, during: null },
  // its letter names the collector
  'kuasa.wakil': { kind: 'decision', paper: true, isPrivate: true, closed: 'result', during: null, replacedBy: ['kuasa.wakil', 'kuasa.diantar', 'kuasa.berakhir'] },
  'kuasa.diantar': { kind: 'decision', isPrivate: true, during: null, replacedBy: ['kuasa.wakil', 'kuasa.diantar', 'kuasa.berakhir'] },
  'kuasa.berakhir': { kind: 'decision', isPrivate: true, during: null, replacedBy: ['kuasa.wakil', 'kuasa.diantar'] },
  'penahanan.anak': { kind: 'task', isPrivate: false, during: null, replacedBy: ['kuasa.wakil'] },
  'penahanan.meninggal': { kind: 'decision', isPrivate: false, during: null },
  'aduan.sesuai': { kind: 'decision', paper: true, isPrivate: true, closed: 'result', during: null },
  'aduan.dibawa': { kind: 'decision', paper: true, isPrivate: true, closed: 'result', during: null },
  'aduan.kurang': { kind: 'decision', paper: true, isPrivate: true, closed: 'result', during: null },
  'aduan.ulang': { kind: 'decision', paper: true, isPrivate: true, closed: 'result', during: null },
  'anggaran.masuk': { kind: 'decision', paper: true, isPrivate: true, closed: 'result', during: null },
  // an open meeting of the village has chosen her
  'anggaran.dipilih': { kind: 'news', isPrivate: true, during: null },
  'anggaran.berubah': { kind: 'decision', paper: true, isPrivate: true, closed: 'result', during: null },
  'anggaran.berhenti': { kind: 'decision', paper: true, isPrivate: true, closed: 'result', during: null },
  'anggaran.gugur': { kind: 'decision', paper: true, isPrivate: true, closed: 'result', during: null },
  'jumlah.ralat': { kind: 'decision', paper: true, isPrivate: true, closed: 'result', during: null },
  'pembayaran.dibayar': { kind: 'news', only: 'sms', isPrivate: false, during: null },
  'pembayaran.jadwal': { kind: 'news', only: 'sms', isPrivate: false, during: null },
  'pembayaran.jadwal_ubah': { kind: 'news', only: 'sms', isPrivate: false, during: null },
  'pembayaran.jadwal_batal': { kind: 'news', only: 'sms', isPrivate: false, during: null },
  'jadwal.ralat': { kind: 'task', isPrivate: true, during: null },
  'pembayaran.tertahan': { kind: 'news', only: 'sms', isPrivate: false, during: null },
  'penetapan.hasil': { kind: 'decision', paper: true, isPrivate: false, closed: 'result', during: ['ditetapkan', 'tidak_ditetapkan', 'ditetapkan_daerah', 'tidak_ditetapkan_daerah'], duringUnrefused: ['lolos', 'lolos_daerah'] },
}

/** The codes whose rule passes a test. */
export function codesWhere(test: (rule: KabarRule) => boolean): string[] {
  return Object.entries(KABAR_RULES).flatMap(([kode, rule]) => (test(rule) ? [kode] : []))
}

/** The codes that never go on paper. */
export const NEWS: readonly string[] = codesWhere(({ kind }) => kind === 'news')
export const LETTER_ONLY: readonly string[] = codesWhere(({ only }) => only === 'letter')
export const TO_PHONE_ON_RECORD: readonly string[] = codesWhere(({ isToRecord }) => isToRecord === true)
export const SMS_ONLY: readonly string[] = codesWhere(({ only }) => only === 'sms')
