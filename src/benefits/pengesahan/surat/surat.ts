import { readFileSync } from 'node:fs'
import qrcode from 'qrcode'
import { canonicalJson } from '../../../platform/lib/codes/jcs.ts'
import { renderPdf } from '../../../platform/lib/formats/render-pdf.ts'
import { formatPeriode, formatPukul, formatTanggal } from '../../../platform/lib/words/format.ts'
import { startOfDate } from '../../../core/periode/wib.ts'
import { KEGIATAN, type KegiatanPengesahan, nameOfKegiatan, type Penandatangan, qrOf } from '../pengesahan.ts'

/** All data on a letter. The only person's name is the signatory's. */
export interface Surat {
  kode_kabkota: string
  /** As in the table of regions: "Kabupaten Bogor", "Kota Bogor". */
  nama_kabkota: string
  kegiatan: KegiatanPengesahan
  periode: string
  /** How many cases, and in words how many families and people. Neither counts protected people: the annex would tell. */
  jumlah: number
  keluarga: string
  /** The address of the page that says whether the letter is valid, if the installation knows its own. */
  halaman: string | null
  akar: Buffer
  kode_cek: string
  /** When the batch was frozen. */
  created_at: Date
  nomor_surat: string
  /** YYYY-MM-DD. */
  tanggal_surat: string
  penandatangan: Pick<Penandatangan, 'nama' | 'jabatan'>
}

const TEMPLATE = readFileSync(new URL('surat.typ', import.meta.url), 'utf8')

/**
 * The letter as a tagged PDF (PDF/UA-1, Indonesian), with its manifest attached. The same letter gives the same
 * bytes: the PDF's date is the letter's date, and its fonts come with the packages. (The compiler also looks at
 * fonts on the machine: with another version of Libertinus Serif the bytes may differ. This is why the printed file
 * is stored.)
 */
export async function renderSurat(surat: Surat): Promise<Buffer> {
  const qr = await qrcode.toString(qrOf(surat), { type: 'svg', errorCorrectionLevel: 'M', margin: 0 })
  const inputs = { isi: JSON.stringify(wordsOf(surat)), manifes: manifestOf(surat), qr }
  return renderPdf(TEMPLATE, inputs, startOfDate(surat.tanggal_surat))
}

/** The attachment for programs: the same facts as in the QR code, as canonical JSON. */
function manifestOf({ akar, ...surat }: Surat): string {
  const { jumlah, kegiatan, kode_cek, kode_kabkota, nomor_surat, periode, tanggal_surat } = surat
  return canonicalJson({
    akar: akar.toString('hex'),
    jumlah,
    kegiatan,
    kode_cek,
    kode_kabkota,
    nomor_surat,
    periode,
    tanggal_surat,
    versi: 1,
  })
}

/** The texts on the page, already formatted. */
function wordsOf(surat: Surat) {
  const { kode_cek, akar } = surat
  return {
    daerah: surat.nama_kabkota,
    nomor: surat.nomor_surat,
    tanggal: formatTanggal('id', surat.tanggal_surat),
    wilayah: `${surat.nama_kabkota} (kode ${surat.kode_kabkota})`,
    periode: formatPeriode('id', surat.periode),
    kegiatan: nameOfKegiatan(surat.kegiatan),
    satuan: KEGIATAN[surat.kegiatan].satuan,
    jumlah: surat.keluarga,
    halaman: surat.halaman,
    dibekukan: formatPukul('id', surat.created_at),
    akar: akar.toString('hex').match(/.{8}/g) ?? [],
    // two groups of four and the check character: easier to read aloud and to type
    kode_cek: `${kode_cek.slice(0, 4)}-${kode_cek.slice(4, 8)}-${kode_cek.slice(8)}`,
    jabatan: officeLines(surat),
    penandatangan: officeLines(surat).toReversed().join(' '),
    nama: surat.penandatangan.nama,
  }
}

/** The lines above the signature: who signs, and in whose name. */
function officeLines({ nama_kabkota, penandatangan }: Surat): string[] {
  const isCity = nama_kabkota.startsWith('Kota')
  const place = nama_kabkota.replace(/^(Kabupaten|Kota) /, '')
  const kepala = `${isCity ? 'Wali Kota' : 'Bupati'} ${place}`
  switch (penandatangan.jabatan) {
    case 'kepala_daerah':
      return [kepala]
    case 'wakil':
      return [`Wakil ${kepala}`]
    case 'sekda_an':
      return [`a.n. ${kepala}`, 'Sekretaris Daerah']
  }
}
