import { readPerson } from '../../../core/form/person-questions.ts'
import { readMonth } from '../../../core/form/read-fields.ts'
import { readDigits } from '../../../platform/lib/fields/nik.ts'
import { RANAH } from '../../../core/penduduk/disabilitas.ts'
import { NOT_ASKED } from '../../../core/penduduk/individu.ts'
import { KRITERIA_262, type Kriteria262, tickedKriteria } from '../../../core/penduduk/keluarga/keluarga.ts'
import { wordsIn } from '../../../platform/lib/words/words.ts'
import { KOLOM_PERUBAHAN, type KolomPerubahan } from '../../../records/perubahan/kolom.ts'
import type { Koreksi } from '../../../records/perubahan/submit-perubahan.ts'
import type { Declared } from '../../../intake/usulan/public.ts'
import { tellHealth } from '../propose/read-answers.ts'
import { readNomorFormulir, caseOfFormulir } from './form-words.ts'
import { readPhoneNumber } from '../../../platform/lib/fields/phone-number.ts'
import { FOR_WHOM } from '../propose/questions.ts'
import { ELSEWHERE, FORMER_WAYS, isHiding, needsOfWays } from '../propose/meeting-ways.ts'
import { type Need, NEEDS, readNeeds } from '../../../core/form/need-question.ts'
import { PROTECTION_NAMES, readProtection } from '../../../core/form/protection-question.ts'

/** The fields of the page in the order of the paper; a tick is 'ya'. */
export const SHEET_FIELDS = [
  'nomor',
  'untuk',
  'kode_desa',
  'alamat',
  'nama_lengkap',
  'hari',
  'bulan',
  'tahun',
  'lahir_tidak_tahu',
  'nik',
  'tanpa_nik',
  'nama_ibu_kandung',
  ...KRITERIA_262,
  ...RANAH,
  'hamil_bulan',
  ...NEEDS.map(needField),
  ...FORMER_WAYS,
  ELSEWHERE,
  ...PROTECTION_NAMES,
  'telepon',
  'keliru',
  'salah',
  'benar',
  'setuju',
] as const
export type TypedSheet = Readonly<Record<(typeof SHEET_FIELDS)[number], string>>

export type EntryFaults = Partial<
  Record<keyof ReturnType<typeof wordsIn>['formulir']['entri']['galat'], true>
>

export interface EntryContext {
  /** YYYY-MM-DD in WIB. */
  today: string
  /** An existing village in this officer's region. */
  isDesa(kode: string): boolean
}

/**
 * Parses what was typed: returns the declaration, and the correction when the sheet asks for one and for nothing else; or the
 * fields with errors.
 */
export function readEntry(
  isian: TypedSheet,
  tahu: EntryContext,
): { pernyataan: Declared; koreksi: Koreksi | null } | { galat: EntryFaults } {
  const nomor = readNomorFormulir(isian.nomor)
  const kode_desa = readDigits(isian.kode_desa.trim())
  const { person, wrong } = readPerson(isian, tahu.today, 'hari')
  const untuk = FOR_WHOM.find((kode) => kode === isian.untuk)
  const keliru = KOLOM_PERUBAHAN.find((kode) => kode === isian.keliru)
  const galat: EntryFaults = {
    ...(nomor === null && { nomor: true }),
    ...(untuk === undefined && { untuk: true }),
    ...(!tahu.isDesa(kode_desa) && { desa: true }),
    ...(wrong.includes('nama_lengkap') && { nama: true }),
    ...((wrong.includes('hari') || (!person.tanggal_lahir && isian.lahir_tidak_tahu !== YA)) && {
      lahir: true,
    }),
    ...((wrong.includes('nik') || (!person.nik && isian.tanpa_nik !== YA)) && { nik: true }),
    ...('galat' in readMonth(isian, 'hamil_bulan') && { hamil: true }),
    ...(wrong.includes('telepon') && { telepon: true }),
    ...(keliru === undefined && (isian.benar + isian.salah).trim() !== '' && { keliru: true }),
    ...(isian.setuju !== YA && { setuju: true }),
  }
  if (nomor === null || untuk === undefined || Object.keys(galat).length > 0) return { galat }
  const cara = ([ELSEWHERE, ...FORMER_WAYS] as const).filter((kode) => isian[kode] === YA)
  const ranah = RANAH.filter((kode) => isian[kode] === YA)
  const pernyataan: Declared = {
    perkara_id: caseOfFormulir(nomor),
    kanal: 'kertas',
    ...(untuk !== 'diri' && { pengusul: untuk }),
    kode_desa,
    ...person,
    nama_ibu_kandung: isian.nama_ibu_kandung.trim() || null,
    alamat: isian.alamat.trim() || null,
    telepon: readPhoneNumber(isian.telepon),
    // only the neighbour may say it, as on the site
    ...(untuk === 'lain' ? {} : tellHealth(ranah, isian.hamil_bulan.trim() || null, tahu.today)),
    kriteria: kriteriaOf(isian),
    jalur: isHiding(cara, isian) ? 'khusus' : 'langsung',
    needs: readNeeds([...needsOnSheet(isian), ...needsOfWays(cara)]),
    ...readProtection(isian),
    pesan: writeMessage(untuk),
    isi: JSON.stringify({ formulir: 'kertas', versi: 1, jawaban: filledOf(isian) }),
  }
  return { pernyataan, koreksi: keliru ? { ...koreksiOf(keliru, isian, pernyataan), pengusul: untuk } : null }
}

/** A need's box has another name than the box of an older sheet, which also promised secrecy. */
export function needField(need: Need): `perlu_${Need}` {
  return `perlu_${need}`
}

export function needsOnSheet(isian: Partial<TypedSheet>): Need[] {
  return NEEDS.filter((need) => isian[needField(need)] === YA)
}

/** What the sheet asks to have corrected. Without a line for it, what is right stands in the box of this fact. */
function koreksiOf(
  kolom: KolomPerubahan,
  isian: TypedSheet,
  { perkara_id, kode_desa, nama_lengkap, tanggal_lahir, presisi_tanggal, ...known }: Declared,
): Koreksi {
  const { nik, nama_ibu_kandung, alamat, telepon, needs = [] } = known
  // somebody who is not found has no record for them. The sheet's key reads this text, so "see me alone" stays out
  const bukti = needs
    .filter((need) => need !== 'sendirian')
    .map((need) => `${wordsIn('id').akomodasi.pilihan[need].teks}.`)
    .join(' ')
  const own: Partial<Record<KolomPerubahan, string | null>> = {
    ...{ nama_lengkap, tanggal_lahir, nik, nama_ibu_kandung, alamat, telepon },
    pindah: alamat,
  }
  const keadaan = KRITERIA_262.filter((kode) => isian[kode] === YA)
  return {
    // the sheet names the village in which they live now
    rincian: kolom === 'pindah' ? { tujuan: kode_desa } : kolom === 'desil' ? { keadaan } : {},
    perkara_id,
    kanal: 'kertas',
    kolom,
    salah: isian.salah.trim(),
    bukti,
    ...(needs.length > 0 && { needs }),
    ...readProtection(isian),
    benar: isian.benar.trim() || (own[kolom] ?? ''),
    fakta: {
      ...{ ...NOT_ASKED, jenis_kelamin: null, nama_lengkap, tanggal_lahir, presisi_tanggal },
      ...{ nik, nama_ibu_kandung, alamat, telepon, kode_desa },
    },
  }
}

/** The fields that are not empty. */
function filledOf(isian: TypedSheet): Readonly<Record<string, string>> {
  return Object.fromEntries(Object.entries(isian).filter(([, value]) => value.trim() !== ''))
}

export const YA = 'ya'

/** Only the form number was sent: a scanner ends its input with Enter, which submits the page. */
export function isScanned(isian: TypedSheet): boolean {
  const others = SHEET_FIELDS.filter((name) => name !== 'nomor' && name !== 'kode_desa')
  return readNomorFormulir(isian.nomor) !== null && others.every((name) => isian[name] === '')
}

/** Null when no box was ticked. */
function kriteriaOf(isian: TypedSheet): Kriteria262 | null {
  const ticked = KRITERIA_262.filter((kode) => isian[kode] === YA)
  return ticked.length > 0 ? tickedKriteria(ticked) : null
}

/** What the verifikator should know besides the data, in the words of the paper. */
function writeMessage(untuk: (typeof FOR_WHOM)[number]): string {
  const { formulir } = wordsIn('id')
  return `${formulir.untuk} ${formulir.untukKata[untuk]}.`
}
