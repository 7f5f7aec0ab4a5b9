import { sayText } from '../../platform/lib/language.ts'
import { findText, hasText, textOf } from '../../platform/lib/words/words.ts'
import { ALASAN_PROGRAM } from './alasan-program.ts'

/** What a reason for a decision rests on: its legal basis and the evidence it needs. */
export interface Grounds {
  /** Show it through `citeAt`, which knows the rules that have followed. */
  readonly dasar: string
  readonly bukti: string
}

/** The text for the person, and what would change the decision: `alasan.<code>.kata` and `.ubah`, in Indonesian. */
interface Texts {
  readonly kata: string
  readonly ubah: string
}

export type Alasan = Grounds & Texts

/** A reason that an officer gives for a refusal. One about the household concerns every member, whoever was given it. */
interface AlasanPenolakan extends Grounds {
  readonly about: 'household' | 'person'
}

const VERVAL = 'UU 13/2011 Pasal 8; Permensos 3/2021'
const POOR = 'UU 13/2011 Pasal 8; Kepmensos 262/HUK/2022'
const OWN_WISH = 'Kata Anda sendiri, dikonfirmasi petugas lewat kunjungan atau telepon.'

/**
 * Reasons why a person or a family isn't eligible. A negative decision must use one of these
 * codes; officers can't invent others. None of them refers to a protected attribute.
 */
export const ALASAN_TIDAK_LAYAK = withTexts({
  pindah_luar_wilayah: {
    about: 'person',
    dasar: VERVAL,
    bukti: 'Surat pindah, atau keterangan desa asal dan desa tujuan.',
  },
  meninggal: {
    about: 'person',
    dasar: VERVAL,
    bukti: 'Dua sumber: catatan sipil dan keterangan keluarga atau desa.',
  },
  ganda: {
    about: 'person',
    dasar: 'Kepmensos 150/HUK/2022',
    bukti: 'Dua catatan dibandingkan dan dinyatakan orang yang sama oleh dua petugas.',
  },
  mampu: {
    about: 'household',
    dasar: POOR,
    bukti: 'Kriteria yang tidak terpenuhi, bukti, dan tanggal pemeriksaannya.',
  },
  asn_tni_polri: {
    about: 'household',
    dasar: VERVAL,
    bukti: 'Keterangan instansi tempat bekerja, yang sudah ditanyakan kepada orangnya.',
  },
  pensiunan_berpenghasilan: {
    about: 'household',
    dasar: VERVAL,
    bukti: 'Keterangan lembaga pembayar pensiun, yang sudah ditanyakan kepada orangnya.',
  },
  upah_di_atas_ump: {
    about: 'household',
    dasar: VERVAL,
    bukti: 'Catatan upah yang masih berlaku, yang sudah ditanyakan kepada orangnya.',
  },
  tidak_ditemukan: {
    about: 'household',
    dasar: VERVAL,
    bukti: 'Dua kunjungan pada hari berbeda dan satu kali mencoba lewat telepon atau tetangga.',
  },
  menolak: {
    about: 'person',
    dasar: 'UU 27/2022 Pasal 9',
    bukti: OWN_WISH,
  },
  data_tidak_benar: {
    about: 'household',
    dasar: 'UU 13/2011 Pasal 11',
    bukti: 'Bukti bahwa keterangan itu keliru; belum terbukti saja tidak cukup.',
  },
} as const satisfies Record<string, AlasanPenolakan>)
export type AlasanTidakLayak = keyof typeof ALASAN_TIDAK_LAYAK

/** True for a refusal's reason that is about the household (assets, income, address), not about one person. */
export function isFamilyReason(kode: string): boolean {
  return Object.entries(ALASAN_TIDAK_LAYAK).some(([one, { about }]) => one === kode && about === 'household')
}

/** A reason that only health insurance paid by the state (src/benefits/pbi) has besides those above. */
const ALASAN_JAMINAN = {
  pindah_segmen: {
    about: 'person',
    dasar: 'PP 76/2015; Permensos 21/2019',
    bukti:
      'Catatan BPJS bahwa iurannya dibayar pemberi kerja atau orangnya sendiri, yang sudah ditanyakan kepadanya.',
  },
} as const satisfies Record<string, AlasanPenolakan>

const RECORDED = {
  dasar: 'UU 13/2011 Pasal 11',
  bukti: 'Jawaban Kementerian Sosial yang dicatat dua petugas.',
} as const
/** Reasons of a recorded answer. The ministry's own words stand beside them, whatever they are. */
const ALASAN_KEMENTERIAN = {
  'kementerian.beralasan': RECORDED,
  'kementerian.tanpa_alasan': RECORDED,
  'kementerian.dihentikan': RECORDED,
  'kementerian.tidak_tercantum': RECORDED,
} as const satisfies Record<string, Grounds>

/** The reason of a stop that two officers of the regency recorded. */
const ALASAN_CATATAN = {
  'catatan.berhenti': {
    dasar: VERVAL,
    bukti: 'Catatan satu petugas atau berkas, yang disetujui petugas lain.',
  },
} as const satisfies Record<string, Grounds>

/** The reason's code for what the ministry wrote about somebody, or did not. */
export function alasanKementerian(
  kata: string | null | undefined,
): 'kementerian.beralasan' | 'kementerian.tanpa_alasan' {
  return kata?.trim() ? 'kementerian.beralasan' : 'kementerian.tanpa_alasan'
}

/** Reasons of the monthly penetapan: one for each line of the list. */
export const ALASAN_PENETAPAN = {
  'dtks.ditetapkan': {
    dasar: 'Permensos 3/2021',
    bukti: 'Usulan lolos semua pemeriksaan dan disahkan kepala daerah.',
  },
  ...ALASAN_PROGRAM,
} as const satisfies Record<string, Grounds>

const BERKATA = withTexts({
  ...ALASAN_TIDAK_LAYAK,
  ...ALASAN_JAMINAN,
  ...ALASAN_KEMENTERIAN,
  ...ALASAN_CATATAN,
  ...ALASAN_PENETAPAN,
})
/** Every reason that has its own text. */
export type KodeAlasan = keyof typeof BERKATA

const REMOVED = 'dtks.dikeluarkan_'
/** Every code that a decision can have. `dtks.dikeluarkan_*` uses the text of the reason in its name. */
export const ALASAN: Readonly<Record<string, Alasan>> = {
  ...BERKATA,
  ...Object.fromEntries(Object.entries(ALASAN_TIDAK_LAYAK).map(([kode, alasan]) => [REMOVED + kode, alasan])),
}

/**
 * The text of a decision's code, and the code of the reason that the text comes from. Throws RangeError for an
 * unknown code.
 */
export function getAlasan(kode: string): Alasan & { kode: KodeAlasan } {
  const asal = kode.startsWith(REMOVED) ? kode.slice(REMOVED.length) : kode
  if (!Object.hasOwn(ALASAN, kode) || !isKodeAlasan(asal))
    throw new RangeError(`a reason that is not in the catalogue: ${kode}`)
  // read anew: a village's register gives the catalogue its own words after this file was loaded
  const [kata, ubah] = [findText('id', `alasan.${asal}.kata`), findText('id', `alasan.${asal}.ubah`)]
  return { ...BERKATA[asal], kode: asal, ...(kata && ubah && { kata, ubah }) }
}

function isKodeAlasan(kode: string): kode is KodeAlasan {
  return Object.hasOwn(BERKATA, kode)
}

function withTexts<T extends Record<string, Grounds>>(reasons: T): { [K in keyof T]: T[K] & Texts } {
  const entries = Object.entries(reasons).map(([kode, grounds]) => {
    const [kata, ubah] = [findText('id', `alasan.${kode}.kata`), findText('id', `alasan.${kode}.ubah`)]
    if (!kata || !ubah) throw new RangeError(`id.json lacks alasan.${kode}.kata or alasan.${kode}.ubah`)
    return [kode, { ...grounds, kata, ubah }]
  })
  return Object.fromEntries(entries)
}

/** A reason in the language of an officer's page. The words of a programme's own file stay as they are. */
export function sayReason({ kode, kata }: { kode: string; kata: string }): string {
  const key = `alasan.${kode}.kata`
  return hasText('id', key) && textOf('id', key) === kata ? sayText(key) : kata
}
