import type { Act } from '../../../platform/audit/act.ts'
import { isVillageRegister } from '../../../platform/db/installation/pihak.ts'
import { say } from '../../../platform/lib/language.ts'
import { splitWords } from '../../../platform/lib/text/everyday.ts'
import { FILLERS } from './everyday-words.ts'
import type { Task } from './list-tasks.ts'

const GUIDE = '/petugas/panduan/siks-ng'

/** What SIKS-NG's menus and the press call a task, and the keys of ours. The handbook has the same table (siks-ng.md). */
// biome-ignore format: one task, one line
const MINISTRY_NAMES: readonly (readonly [names: string, keys: string])[] = [
  ['view dtks, view dtsen, view bnba, data dtks, data dtsen, pencarian data, cek desil', 'cari bnba'],
  ['usulan baru, usulan bansos, usulan dtks, usulan dtsen, verval pengajuan', 'startKeluarga startUsulan impor usulan'],
  ['prelist, prelist awal, prelist akhir', 'listUsulan decideMusyawarah musyawarah'],
  ['verifikasi usulan, usul warga, usulan cek bansos, usul sanggah', 'verifyUsulan usulan sanggahan'],
  ['verifikasi usulan kementerian sosial, verifikasi usulan kemensos, usulan kemensos', 'usulan_kementerian'],
  ['verifikasi kelayakan, verifikasi kelayakan bnba, verval penghapusan, ketidaklayakan, graduasi', 'kelayakan openKelayakan submitSanggahan'],
  ['siks gis, sagis, sigma, ground check, groundcheck, geotagging, geo tagging', 'rute lapangan giliran kunjungan assignVisits'],
  ['finalisasi, finalisasi usulan', 'freezeBatch pengesahan recordBeritaAcara'],
  ['pengesahan, unggah pengesahan, upload pengesahan, sptjm', 'pengesahan'],
  ['perbaikan data, perbaikan data anomali, data anomali, residu', 'perbaiki correctIndividu'],
  ['padan dukcapil, pemadanan, pemadanan nik', 'pemadanan perbaiki'],
  ['pembaruan desil, usulan pembaruan desil, pembaruan data, pemutakhiran dtsen', 'startPerubahan perubahan desil giliran'],
  ['verval pbi, usulan pbi, usulan pbi jk, usulan pbi jkn', 'startPbi pbi'],
  ['reaktivasi, reaktivasi pbi, reaktivasi pbi jk', 'startReaktivasi decideReaktivasi'],
  ['monitoring penyaluran, monitoring salur, omspan, gagal omspan, sp2d, burekol, gagal salur', 'pembayaran program'],
  ['lapor meninggal, laporan meninggal', 'tellKematian kematian'],
  ['tandai disabilitas', 'recordDisabilitas'],
  ['tandai kehamilan', 'recordKehamilan'],
  ['manajemen pengguna, manajemen user', 'petugas invitePetugas'],
]

/** Who says where the menu was adds nothing to its name. */
const APPLICATION: readonly string[] = ['siks', 'ng', 'siksng', 'aplikasi', 'fitur']

function keepTelling(words: readonly string[]): string[] {
  return words.filter((word) => !FILLERS.has(word) && !APPLICATION.includes(word))
}

/** The longest first. */
const NAMES = MINISTRY_NAMES.flatMap(([names, keys]) =>
  names.split(', ').map((name) => ({ words: keepTelling(splitWords(name)), keys: keys.split(' ') })),
).toSorted((a, b) => b.words.length - a.words.length)

/**
 * The role's tasks that have this name at the ministry. If it has none, the handbook says whose they are.
 * `allowsMore`: the name may stand among other words.
 */
export function findByMinistryName(
  act: Act,
  tasks: readonly Task[],
  typed: readonly string[],
  allowsMore: boolean,
): Task[] {
  const told = keepTelling(typed)
  const keys = NAMES.find(
    ({ words }) => (allowsMore || words.length === told.length) && words.every((word) => told.includes(word)),
  )?.keys
  if (!keys) return []
  const own = keys.flatMap((key) => tasks.filter((task) => task.key === key))
  const guide = {
    key: 'panduan',
    href: GUIDE,
    text: say('tugas.siks_ng'),
    hint: say('tugas.siks_ng.petunjuk'),
  }
  const found = own.length > 0 || isVillageRegister(act) ? own : [{ ...guide, about: '' }]
  return found.map((task) => ({ ...task, isSure: true }))
}
