import { readFileSync } from 'node:fs'
import qrcode from 'qrcode'
import { renderPdf } from '../../../platform/lib/formats/render-pdf.ts'
import { type Bahasa, fill, wordsIn } from '../../../platform/lib/words/words.ts'
import type { FoundVillage } from '../../../core/wilayah/village-search.ts'
import { KRITERIA_262 } from '../../../core/penduduk/keluarga/keluarga.ts'
import { createNomorFormulir, qrFormulir, writeNomorFormulir } from './form-words.ts'
import { RANAH } from '../../../core/penduduk/disabilitas.ts'
import { KOLOM_PERUBAHAN } from '../../../records/perubahan/kolom.ts'
import { optionsOf, FOR_WHOM } from '../propose/questions.ts'
import { NEEDS } from '../../../core/form/need-question.ts'
import { COVERS, isSecret } from '../../../core/form/protection-question.ts'

/** Options for printing a form. */
export interface PrintForm {
  bahasa: Bahasa
  /** Printed on the form; null leaves a blank to write in. */
  desa: FoundVillage | null
  /** 18 points instead of 11. */
  isLarge: boolean
  /** Number of sheets, each with its own number. */
  jumlah: number
  /** The number that answers SMS; '' when there is none. */
  nomorSms: string
  /** Notices go by SMS, also without a number to write to. */
  hasSms?: boolean
}

const TEMPLATE = readFileSync(new URL('form.typ', import.meta.url), 'utf8')

/** The empty form as a tagged PDF (PDF/UA-1): boxes on paper are text for a screen reader. */
export async function renderFormulir(cetak: PrintForm): Promise<Buffer> {
  const { bahasa, desa, isLarge: besar, nomorSms } = cetak
  const { formulir: kata, depan, akomodasi, lindung } = wordsIn(bahasa)
  const lembar = await Promise.all(Array.from({ length: cetak.jumlah }, () => createSheet(bahasa)))
  const shared = {
    telepon: nomorSms === '' && !cetak.hasSms ? kata.teleponSaja : kata.telepon,
    kesulitanKata: Object.values(optionsOf(bahasa, 'kesulitan', RANAH)),
    akomodasiKata: NEEDS.map((need) => akomodasi.pilihan[need].teks),
    lindung: { ...protectionOnPaper(bahasa), pilihan: COVERS.map((one) => lindung.pilihan[one].teks) },
    keliruKata: Object.values(optionsOf(bahasa, 'keliru', KOLOM_PERUBAHAN)),
  }
  const sms = nomorSms === '' ? '' : fill(depan.sms, { nomor: nomorSms })
  const isi = { bahasa, besar, desa, lembar, sms, kata: { ...wordsOf(kata), ...shared } }
  return renderPdf(TEMPLATE, { isi: JSON.stringify(isi) })
}

/** The question about secrecy. A sheet passes through hands, so it says where else to hand it in. */
export function protectionOnPaper(bahasa: Bahasa): {
  judul: string
  petunjuk: string
  pilihan: string[]
  nama: string
} {
  const { isian, pilihan, kertas, bahaya, sapa } = wordsIn(bahasa).lindung
  return {
    judul: isian.tersegel.label,
    petunjuk: `${kertas} ${bahaya} ${sapa}.`,
    pilihan: COVERS.filter((tersegel) => isSecret({ tersegel })).map((one) => pilihan[one].teks),
    nama: isian.nama_pilihan.label,
  }
}

/** A new number of a sheet, with its QR code. */
export async function createSheet(bahasa: Bahasa) {
  const nomor = createNomorFormulir()
  const written = writeNomorFormulir(nomor)
  const qr = await qrcode.toString(qrFormulir(nomor), { type: 'svg', errorCorrectionLevel: 'M', margin: 0 })
  return { nomor: written, qr, alt: fill(wordsIn(bahasa).formulir.qr, { nomor: written }) }
}

/** The texts as arrays in the order of the boxes: the template must not depend on the key order of an object. */
function wordsOf({ entri: _entri, qr: _qr, ...kata }: ReturnType<typeof wordsIn>['formulir']) {
  return {
    ...kata,
    untukKata: FOR_WHOM.map((kode) => kata.untukKata[kode]),
    keadaanKata: KRITERIA_262.map((kode) => kata.keadaanKata[kode]),
  }
}
