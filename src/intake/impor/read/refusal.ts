import { explainFault, type TableRefusal } from '../../../platform/lib/formats/table/table-fault.ts'

/** The reason for refusing a whole file, as text for the uploader. Nothing of such a file is stored. */
export interface Refusal {
  alasan: RefusalReason
  pesan: string
  langkah: string
  /** The place of the problem, if there is a single one. */
  kolom?: string
  baris?: number
}

const TEMPLATE_STEP =
  'Buka lagi berkas aslinya, jadikan kolom nik dan no_kk berformat "Teks" SEBELUM diisi, isi ulang nomor dari KTP atau KK, lalu kirim lagi. Jangan memperbaiki berkas ini: angka yang hilang tidak bisa kembali.'

const ALASAN = {
  notasi_ilmiah: {
    pesan:
      'Berkas ini rusak oleh aplikasi lembar kerja: ada NIK atau nomor KK yang berubah menjadi seperti 1,77E+15.',
    langkah: TEMPLATE_STEP,
  },
  digit_terakhir_nol: {
    pesan:
      'Berkas ini rusak oleh aplikasi lembar kerja: lebih dari setengah nomor 16 angka berakhir dengan 0, jadi angka terakhirnya hilang.',
    langkah: TEMPLATE_STEP,
  },
  sel_angka: {
    pesan:
      'Berkas ini rusak oleh aplikasi lembar kerja: NIK atau nomor KK ditulis di sel berjenis angka, jadi angka terakhirnya berubah menjadi 0.',
    langkah: TEMPLATE_STEP,
  },
  tanpa_judul_kolom: {
    pesan: 'Baris pertama berkas ini tidak berisi nama kolom yang dikenal.',
    langkah:
      'Pakai contoh berkas usulan: baris pertama berisi nik, no_kk, nama_lengkap, kode_desa, dan seterusnya.',
  },
  tanpa_desil: {
    pesan: 'Berkas ini tidak punya kolom desil.',
    langkah: 'Beri nama "desil" pada kolom yang berisi peringkat 1 sampai 10, lalu kirim lagi.',
  },
  dimusnahkan: {
    pesan:
      'Berkas ini dimusnahkan karena data seseorang dihapus, dan berkas ini mungkin menyebutnya. Belum ada isinya yang disimpan.',
    langkah: 'Bila masih diperlukan, kirim lagi berkasnya tanpa orang yang datanya dihapus.',
  },
  kosong: {
    pesan: 'Berkas ini kosong.',
    langkah: 'Periksa apakah berkas yang dipilih sudah benar, lalu kirim lagi.',
  },
} as const satisfies Record<string, { pesan: string; langkah: string }>

/** Refusals of the reader keep their own words. This is for one that was stored without them. */
const UNREADABLE = {
  pesan: 'Berkas ini tidak bisa dibaca: rusak, terpotong, terlalu besar, atau jenisnya belum dikenal.',
  langkah: 'Buka berkasnya, simpan ulang sebagai .xlsx atau CSV, lalu kirim lagi.',
}

export type RefusalReason = keyof typeof ALASAN | TableRefusal['kode']

/** Builds the refusal of a file; `where` gives column and record, if there is a single place. */
export function refuse(alasan: RefusalReason, where: { kolom?: string; baris?: number } = {}): Refusal {
  const texts: Partial<Record<RefusalReason, typeof UNREADABLE>> = ALASAN
  return { alasan, ...(texts[alasan] ?? UNREADABLE), ...where }
}

/** Throws what is no fault of the file. */
export function toRefusal(error: unknown): Refusal {
  const fault = explainFault(error)
  if (!fault) throw error
  const { kode: alasan, ...told } = fault
  return { alasan, ...told }
}

/** "... (kolom nik, baris 2)". A limit's message has its place already. */
export function tellRefusal({ pesan, kolom, baris }: Refusal): string {
  const place = [kolom && `kolom ${kolom}`, baris && !pesan.includes(`baris ${baris}`) && `baris ${baris}`]
  return place.some(Boolean) ? `${pesan} (${place.filter(Boolean).join(', ')})` : pesan
}
