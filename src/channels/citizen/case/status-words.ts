import { type Bahasa, wordsIn } from '../../../platform/lib/words/words.ts'
import type { OwnCase } from './own-case.ts'

/** The name of a status, and the text about what happens next. */
export interface StatusWords {
  nama: string
  berikutnya: string
}

type Asked = Partial<Pick<OwnCase, 'perubahan'>>

/** The texts of a status in a language, by the kind of case; a test checks that all exist. */
export function wordsOfStatus(
  bahasa: Bahasa,
  { jenis, status, isMinistrys, perubahan }: Pick<OwnCase, 'jenis' | 'status' | 'isMinistrys'> & Asked,
): StatusWords {
  const { kasus, sanggah } = wordsIn(bahasa)
  const all: Readonly<Record<string, Readonly<Record<string, StatusWords>>>> = {
    usulan: kasus.statusKata,
    keberatan: kasus.perkara.keberatan,
    pengaduan: kasus.perkara.pengaduan,
    perubahan: { ...kasus.perkara.perubahan, ...(perubahan?.kolom === 'hapus' && kasus.hapus.keadaan) },
    pelayanan: wordsIn(bahasa).pelayanan.status,
    pbi: kasus.perkara.pbi,
    kelayakan: kasus.perkara.kelayakan,
    akses: kasus.perkara.akses,
    sanggahan: sanggah.kasus.keadaan,
  }
  const onItsWay: Readonly<Record<string, StatusWords>> = kasus.penyerahan
  const words = all[jenis]?.[status] ?? onItsWay[status]
  if (!words) throw new RangeError(`no words for ${jenis}.${status}`)
  const ministry: Readonly<Record<string, string>> = isMinistrys ? kasus.perkara.kementerian : {}
  return { ...words, berikutnya: ministry[status] ?? words.berikutnya }
}

const GRANTED = [
  'ditetapkan',
  'ditetapkan_daerah',
  'dikabulkan',
  'aktif',
  'diubah',
  'dipulihkan',
  'dilanjutkan',
]
const REFUSED = [
  'tidak_disepakati',
  'tidak_layak',
  'tidak_ditetapkan',
  'tidak_ditetapkan_daerah',
  'ditolak',
  'dikecualikan',
  'dihentikan',
  'nonaktif',
]
const ASKED = ['perlu_dilengkapi', 'perlu_perbaikan', 'diusulkan_tidak_layak', 'penghapusan_diusulkan']

/** The class of a status's tag: approval, refusal, and what waits for the reader look different. */
export function toneOf(status: string): string | undefined {
  if (GRANTED.includes(status)) return 'tanda--baik'
  if (REFUSED.includes(status)) return 'tanda--tidak'
  return ASKED.includes(status) ? 'tanda--perlu' : undefined
}

/** The title of the case page. */
export function titleOf(
  bahasa: Bahasa,
  { jenis, sebagai, perubahan }: Pick<OwnCase, 'jenis' | 'sebagai'> & Asked,
): string {
  const { kasus, sanggah } = wordsIn(bahasa)
  if (jenis === 'sanggahan')
    return sebagai === 'subjek' ? sanggah.kasus.sasaranJudul : sanggah.kasus.pembuatJudul
  if (perubahan?.kolom === 'hapus') return kasus.hapus.kasusJudul
  if (jenis === 'perubahan') return kasus.perkara.perubahanJudul
  if (jenis === 'pelayanan') return wordsIn(bahasa).pelayanan.kasusJudul
  if (jenis === 'pbi') return kasus.perkara.pbiJudul
  if (jenis === 'kelayakan') return kasus.perkara.kelayakanJudul
  if (jenis === 'akses') return kasus.perkara.aksesJudul
  return jenis === 'pengaduan' ? kasus.perkara.pengaduanJudul : kasus.hasilJudul
}
