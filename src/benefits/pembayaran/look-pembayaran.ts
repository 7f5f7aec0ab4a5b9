import { sql } from 'kysely'
import { formatAngka } from '../../platform/lib/words/format.ts'
import type { Act } from '../../platform/audit/act.ts'
import type { Cell, Look, Section } from '../../core/perkara/look.ts'
import { tellPlaces } from '../../core/perkara/tell-table.ts'
import { dateOf } from '../../core/periode/wib.ts'
import { CODES, tellKeadaan } from './keadaan.ts'
import { COLUMNS } from './read-payments.ts'

const MOST = 24

interface SentFile {
  waktu: Date
  jumlah: number
  dicatat: number
  tanpa_orang: number[]
}

/** The files that programmes sent, with the rows that still wait for a person. */
export async function lookPembayaran(act: Act): Promise<Look> {
  const { rows } = await sql<SentFile>`
    select waktu, jumlah, dicatat, tanpa_orang from (
      select distinct on (nama_berkas) waktu, jumlah, tanpa_orang,
        (sum(dicatat) over (partition by nama_berkas))::int as dicatat
      from pembayaran_berkas order by nama_berkas, waktu desc) f
    order by waktu desc limit ${MOST}`.execute(act.tx)
  const files: Section = {
    title: 'Berkas yang sudah dibaca',
    columns: ['Tanggal', 'Baris', 'Dicatat dari berkas ini', 'Orangnya belum dikenal'],
    rows: rows.map(({ waktu, jumlah, dicatat, tanpa_orang }): Cell[] => [
      dateOf(waktu),
      ...[jumlah, dicatat].map((count) => formatAngka('id', count)),
      tanpa_orang.length > 0
        ? `baris ${tellPlaces(tanpa_orang.map((baris) => ({ baris, lembar: '' })))}`
        : 'tidak ada',
    ]),
  }
  return { sections: [files] }
}

/** What each column holds, beside the form that asks for the file. */
export const PAYMENT_COLUMNS: Section = {
  title: 'Isi berkasnya',
  isFolded: true,
  columns: ['Kolom', 'Isi'],
  rows: [
    [COLUMNS[0], 'NIK penerima, 16 angka; atau acuan dari Daftar penerima'],
    [COLUMNS[1], 'Kode program, misalnya PKH atau BPNT'],
    [COLUMNS[2], 'Bulan bantuannya, misalnya 2026-10, Okt-Des 2026, atau Triwulan IV'],
    [COLUMNS[3], `Salah satu: ${CODES.map(tellKeadaan).join(', ')}. Keadaan lain disimpan seperti tertulis`],
    [COLUMNS[4], 'Hari kejadiannya, misalnya 21/10/2026 atau 2026-10-21'],
    [COLUMNS[5], 'Rupiah; wajib untuk "dibayar"'],
    [COLUMNS[6], 'bank, pos, desa, atau bpjs; boleh kosong'],
    [COLUMNS[7], 'Hari terakhir yang masih tepat waktu; bila kosong, ketepatan waktunya tidak diketahui'],
    [COLUMNS[8], 'Untuk berapa bulan, 1 sampai 12; bila kosong, tidak diketahui apakah dibayar penuh'],
  ],
}
