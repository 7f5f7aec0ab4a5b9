import { readFileSync } from 'node:fs'
import qrcode from 'qrcode'
import type { Keystore } from '../../../platform/keys/keys.ts'
import { renderPdf } from '../../../platform/lib/formats/render-pdf.ts'
import { formatPeriode, formatTanggal } from '../../../core/periode/calendar.ts'
import { monthOf, startOfDate } from '../../../core/periode/wib.ts'
import { suratKeys, writeSurat } from './sign-surat.ts'
import type { Surat } from './surat-terdaftar.ts'

/** Fits on the smallest telephone. */
const QR_PIXELS = 280
const TEMPLATE = readFileSync(new URL('surat-terdaftar.typ', import.meta.url), 'utf8')

/** What a letter needs to be checked: our keys, and the address of this site. */
export interface SuratDeps {
  keystore: Keystore
  alamat: string
}

/** The texts of a letter. It is in Indonesian, because an office in Indonesia reads it. */
export function wordsOfSurat(surat: Surat) {
  const { isi, nama_lengkap, tanggal_lahir, presisi_tanggal, terdaftar_sejak, kantor, nama_kabkota } = surat
  const born = presisi_tanggal === 'hari' && tanggal_lahir ? formatTanggal(tanggal_lahir) : isi.tahun_lahir
  const since: [string, string][] =
    terdaftar_sejak === null ? [] : [['Terdaftar sejak', formatPeriode(monthOf(terdaftar_sejak))]]
  return {
    judul: 'Surat Keterangan Terdaftar',
    kantor: kantor?.nama ?? `Dinas Sosial ${nama_kabkota}`,
    alamat: [kantor?.alamat_kantor, kantor?.nomor_telepon && `Telepon ${kantor.nomor_telepon}`]
      .filter(Boolean)
      .join(' · '),
    pembuka: `Orang ini ada di daftar calon penerima bantuan sosial pemerintah (${surat.nama_register}).`,
    fakta: [
      ['Nama', nama_lengkap],
      ['Lahir', born || 'belum diketahui'],
      ...since,
      ['Diterbitkan', formatTanggal(isi.terbit)],
      ['Berlaku sampai', formatTanggal(isi.sampai)],
      ...listRankFacts(surat),
    ] satisfies [string, string][],
    periksa: 'Untuk yang menerima surat ini: pindai kode QR dengan kamera HP.',
    periksaKata:
      'Halaman yang terbuka mengatakan apakah surat ini masih berlaku. Cocokkan nama dan tanggal lahir dengan KTP atau KK pembawanya.' +
      (isi.peringkat ? ' Desil di halaman itu harus sama dengan desil di surat ini.' : ''),
    gratis: 'Surat ini gratis, dan sah tanpa tanda tangan dan cap.',
  }
}

function listRankFacts({ isi: { peringkat }, kutipan }: Surat): [string, string][] {
  if (!peringkat || !kutipan) return []
  return [
    ['Desil keluarga', `${peringkat.desil} dari 10`],
    ['Sumber desil', `${kutipan.sumber}, ${formatTanggal(peringkat.tanggal)}`],
    ['Desil dikutip', formatTanggal(kutipan.hari)],
  ]
}

/** The address of the page that checks a letter. */
export function linkOf({ isi }: Surat, { keystore, alamat }: SuratDeps): string {
  return new URL(writeSurat(isi, suratKeys(keystore)), alamat).href
}

/** This address as QR code (SVG). */
export function drawQr(surat: Surat, deps: SuratDeps): Promise<string> {
  return qrcode.toString(linkOf(surat, deps), {
    type: 'svg',
    errorCorrectionLevel: 'L',
    margin: 2,
    width: QR_PIXELS,
  })
}

/** The letter as a tagged PDF. */
export async function printSurat(surat: Surat, deps: SuratDeps): Promise<Buffer> {
  const isi = JSON.stringify({ ...wordsOfSurat(surat), besar: surat.isLarge === true })
  const inputs = { isi, qr: await drawQr(surat, deps) }
  return renderPdf(TEMPLATE, inputs, startOfDate(surat.isi.terbit))
}
