import { readFileSync } from 'node:fs'
import { renderPdf } from '../../../platform/lib/formats/render-pdf.ts'
import { type Bahasa, wordsIn } from '../../../platform/lib/words/words.ts'
import { KODE_SANGGAHAN } from '../../../oversight/sanggahan/alasan.ts'
import { createSheet, protectionOnPaper } from './print-form.ts'

export const CONTESTS = ['sanggahan', 'keberatan'] as const

/** A question on paper: boxes to tick, and a number of lines to write on. */
interface Part {
  judul: string
  petunjuk?: string
  pilihan?: readonly string[]
  garis: number
}

const TEMPLATE = readFileSync(new URL('contest.typ', import.meta.url), 'utf8')

/** An empty objection or appeal as a tagged PDF, with a number of its own. */
export async function renderContest(
  jenis: (typeof CONTESTS)[number],
  { bahasa, isLarge }: { bahasa: Bahasa; isLarge: boolean },
): Promise<Buffer> {
  const { kertas, sanggah, formulir } = wordsIn(bahasa)
  const isSanggahan = jenis === 'sanggahan'
  const isi = {
    ...(await createSheet(bahasa)),
    bahasa,
    besar: isLarge,
    judul: kertas[jenis].judul,
    pembuka: [
      (isSanggahan ? sanggah : kertas.keberatan).pembuka,
      ...formulir.pembuka.slice(0, 3),
      kertas[jenis].serahkan,
    ],
    bagian: isSanggahan ? askSanggahan(bahasa) : askKeberatan(bahasa),
    pernyataan: sanggah.kirimKata,
    tanda: formulir.tanda,
    tanggal: formulir.tanggal,
  }
  return renderPdf(TEMPLATE, { isi: JSON.stringify(isi) })
}

function askSanggahan(bahasa: Bahasa): Part[] {
  const { alasan, tempat, nama, cerita, pelapor } = wordsIn(bahasa).sanggah.pertanyaan
  const pilihan = KODE_SANGGAHAN.map((kode) => alasan.pilihan[kode].teks)
  return [
    { judul: alasan.judul, petunjuk: alasan.petunjuk, pilihan, garis: 0 },
    { judul: `${tempat.judul} (${tempat.isian.kode_desa.label})`, garis: 1 },
    { judul: nama.judul, garis: 1 },
    { judul: cerita.judul, garis: 3 },
    { judul: pelapor.judul, garis: 1 },
    { judul: pelapor.isian.telepon.label, garis: 1 },
  ]
}

function askKeberatan(bahasa: Bahasa): Part[] {
  const { kertas, kasus, sanggah } = wordsIn(bahasa)
  const { judul, petunjuk, pilihan, nama } = protectionOnPaper(bahasa)
  const { tiket, tentang, keputusan, bantuan } = kertas.keberatan
  return [
    { judul: sanggah.pertanyaan.pelapor.judul, garis: 1 },
    { judul: kasus.tiket, petunjuk: tiket, garis: 1 },
    { judul: tentang, pilihan: [keputusan, bantuan], garis: 1 },
    { judul: kasus.tindakan.aksi.submitKeberatan.label, garis: 5 },
    { judul, petunjuk, pilihan, garis: 0 },
    { judul: nama, garis: 1 },
  ]
}
