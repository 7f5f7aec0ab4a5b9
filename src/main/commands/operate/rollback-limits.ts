import { existsSync } from 'node:fs'
import { join } from 'node:path'

/** What a version without the migration can't do with what this one stores. A new limit is added here and to docs/operasi/perbarui.md. */
const LIMITS: Readonly<Record<string, string>> = {
  '0119-berkas.sql':
    'Berkas, surat, dan impor yang disimpan versi baru tidak bisa dibuka versi lama. Isinya utuh, dan terbuka lagi di versi baru.',
  '0123-catatan-bantuan.sql':
    'Versi lama tidak menunggu petugas kedua. Bantuan yang dicatatnya harus dicatat lagi sesudah diperbarui lagi.',
  '0128-unduhan.sql':
    'Versi lama tidak menandai orang yang dilindungi yang sudah ada di daftar penerima lain bulan itu.',
  '0129-pbi-jejak.sql':
    'Daftar dan perubahan PBI yang ditulis versi lama harus diterima dua petugas sesudah diperbarui lagi.',
  '0188-nama-register.sql':
    'Versi lama menghitung lansia PKH mulai umur 70, dan tidak mengenali surat terdaftar yang memuat desil.',
  '0195-simpul-mati.sql':
    'Hanya di klaster Citus: versi lama tidak bisa membuka beranda admin dan halaman Kantor.',
  '0207-susulan.sql':
    'Versi lama tidak mengenal susulan, wali, dan perubahan yang menunggu petugas kedua. Tunda penetapan sampai diperbarui lagi.',
  '0230-usul-terkunci.sql':
    'Versi lama tidak bisa membaca alasan petugas dan daerah tujuan pindah. Tunda persetujuannya dan laporan pindah sampai diperbarui lagi.',
  '0236-rahasia-warga.sql':
    'Versi lama tidak bisa membaca kata bank dan alasan pada pembayaran. Tunda laporan pembayaran, penutupan tahap, dan penghapusan data sampai diperbarui lagi.',
}

/** What the operator must know before leaving the version in this folder; '' when going back to it costs nothing. */
export function formatRollbackLimits(folder: string): string {
  const limits = Object.entries(LIMITS).filter(([name]) => !existsSync(join(folder, 'migrations', name)))
  if (limits.length === 0) return ''
  return [
    'Perhatian, bila nanti kembali ke versi lama:',
    ...limits.map(([, text]) => `- ${text}`),
    'Lihat "Batas kembali ke versi lama" di docs/operasi/perbarui.md.',
  ].join('\n')
}
