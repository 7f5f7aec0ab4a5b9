import type { PadanColumn } from '../pemadanan.ts'

/**
 * What a column of the registry office's file is. `hasil`: its answer about the person. A column of a compared field holds
 * either the value or a mark. `lain`: not read, though it can cast doubt on a match.
 */
export type ColumnRole = 'nik' | 'hasil' | PadanColumn | 'lain'

const FIELDS: readonly (readonly [RegExp, ColumnRole])[] = [
  [/^((no|nomor) )?(nik|ktp)( ktp)?$|^(no|nomor) induk kependudukan( nik)?$/, 'nik'],
  [/^(nama( lgkp| lengkap)? )?ibu( kandung)?$/, 'nama_ibu_kandung'],
  [/^nama( lgkp| lengkap| penduduk| warga)?$/, 'nama_lengkap'],
  [/^(tanggal|tgl) (lahir|lhr)$/, 'tanggal_lahir'],
  [/^(jenis )?(kelamin|klmin)$|^jk$|^l p$/, 'jenis_kelamin'],
  [/^((no|nomor) ?)?(kk|kartu keluarga)$/, 'no_kk'],
]
const RESULT_WORDS =
  /\b(hasil|status|keterangan|ket|catatan|respon|respons|jawaban|kesimpulan|kesesuaian|(pe)?madanan|padan(an)?|validasi|verifikasi|verval|cek|pengecekan|pencocokan|(tidak )?sesuai)\b/g
const OTHER_WORDS = /\b(data|akhir|dari|(dis)?dukcapil|capil|siak|dinsos)\b/g

/** The role of a column by its heading: "Hasil Pemadanan" is the answer, "Status Nama" a mark, "Status Kawin" neither. */
export function roleOf(heading: string): ColumnRole {
  const plain = tidy(heading.toLowerCase().replace(/[^a-z]+/g, ' '))
  const named = tidy(plain.replace(OTHER_WORDS, ' '))
  const topic = tidy(named.replace(RESULT_WORDS, ' '))
  const isResult = topic !== named
  if (isResult && ['', 'nik', 'kependudukan'].includes(topic)) return 'hasil'
  return FIELDS.find(([pattern]) => pattern.test(topic))?.[1] ?? 'lain'
}

function tidy(text: string): string {
  return text.replace(/\s+/g, ' ').trim()
}
