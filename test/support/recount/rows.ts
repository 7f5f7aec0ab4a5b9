import type pg from 'pg'

/** The columns that are read of each table, with an example of their type. Days and times are ISO texts, bytes are hex. */
const [text, number, boolean] = ['', 0, false]
const maybe = <T>(example: T): T | null => example
const HOLDER = { program: text, individu_id: maybe(text), keluarga_id: maybe(text) }
// biome-ignore format: a table a line
const TABLES = {
  individu: { individu_id: text, kode_desa: text, status_hidup: text, status_padan: text, terdaftar_sejak: maybe(text),
    digabung_ke: maybe(text), sumber: text, versi: number, jenis_kelamin: maybe(text), tanggal_lahir: maybe(text),
    rentan_enc: maybe(text), created_at: text, nik_bi: maybe(text), protection_level: text, presisi_tanggal: maybe(text) },
  keluarga: { keluarga_id: text, segel: number },
  desil: { keluarga_id: text, desil: maybe(number), tanggal: text },
  anggaran_nama: { anggaran_id: text, individu_id: text, keluarga_id: text, nilai: maybe(number) },
  individu_versi: { individu_id: text, versi: number, sumber: text, created_at: text },
  anggota_keluarga: { individu_id: text, keluarga_id: text, hubungan_keluarga: number, dari: text, sampai: maybe(text) },
  hunian: { keluarga_id: text, versi: number, tanpa_tempat_tinggal: maybe(boolean) },
  kelompok: { kelompok_id: text, jenis_kelompok: text },
  anggota_kelompok: { kelompok_id: text, individu_id: text, sampai: maybe(text) },
  perkara: { perkara_id: text, jenis: text, individu_id: maybe(text), keluarga_id: maybe(text), kode_desa: text, created_at: text,
    segel: number },
  akomodasi: { individu_id: text, perkara_id: maybe(text), taraf: text, waktu: text },
  pertemuan: { pertemuan_id: text, isi_enc: text },
  'keys.subject_key': { subject_id: text, wrapped: text, kek_version: number },
  peristiwa: { peristiwa_id: text, urutan: number, perkara_id: text, tindakan: text, ke: text, alasan: maybe(text), waktu: text },
  peristiwa_penting: { individu_id: text, petugas_id: maybe(text), waktu: text },
  kunjungan_keluarga: { keluarga_id: text, hasil: text, dikunjungi_pada: text },
  kejadian_orang: { perkara_id: text },
  penjangkauan: { kode_desa: text, tanggal: text },
  penetapan_butir: { ...HOLDER, periode: text, nomor: maybe(number), alasan: text, kode_desa: text },
  penetapan_nilai: { program: text, periode: text, individu_id: text, keluarga_id: text, nilai_enc: text },
  pbi_tempat: { individu_id: maybe(text), aktif_sejak: maybe(text) },
  pembayaran: { ...HOLDER, periode: text, keadaan: text, tanggal: text, jumlah: maybe(number), jatuh_tempo: maybe(text),
    jumlah_bulan: maybe(number), ulangan: number },
  pembayaran_lepas: { program: text, tanggal: text },
  anggaran: { anggaran_id: text, program: text, unit: text, nilai: number },
  anggaran_tahap: { program: text, periode: text, jatuh_tempo: text },
  hak: { ...HOLDER, tempat_id: text, periode: text, urutan: number, berjalan: boolean },
  kelayakan: { individu_id: text, program: text, terbuka: boolean },
  pengaduan: { perkara_id: text, jenis_pengaduan: text },
  penilaian: { ...HOLDER, sampai: boolean, utuh: maybe(boolean), tepat_waktu: maybe(boolean), berguna: maybe(boolean), waktu: text },
  verifikasi: { jenis: text, jawaban: maybe<Record<string, { sama?: boolean | null }>>({}), waktu: text },
  kabar: { kode: text, status: text, created_at: text, sampai_pada: maybe(text) },
  musyawarah: { tanggal: text, kuorum_inklusi: boolean },
  survei_blok: { survei_id: text, blok: number, peluang: number },
  survei_undian: { survei_id: text, blok: number, tercacah: number },
  survei_cacah: { cacah_id: text, blok: number },
  survei_jawaban: { cacah_id: text, hasil: text, miskin: maybe(boolean), tautan: [text] },
}

/** The plain rows of one regency. */
export type Rows = { [T in keyof typeof TABLES]: (typeof TABLES)[T][] }

/** Copies the register's rows as they are now, by regency. */
export async function copyRows(owner: pg.Client): Promise<Map<string, Rows>> {
  const regencies = new Map<string, Record<string, object[]>>()
  for (const [table, columns] of Object.entries(TABLES)) {
    const pairs = Object.keys(columns).map((name) => `'${name}', ${name}`)
    const { rows } = await owner.query<{ kode: string; row: object }>(
      `select kode_kabkota as kode, jsonb_build_object(${pairs.join()}) as row from ${table}`,
    )
    for (const { kode, row } of rows) {
      const own = regencies.get(kode) ?? Object.fromEntries(Object.keys(TABLES).map((name) => [name, []]))
      regencies.set(kode, own)
      own[table]?.push(row)
    }
  }
  return regencies as Map<string, Rows>
}

const HOUR_MS = 3_600_000

/** The day in Jakarta, so many days after a time. */
export function dayOf(time: string, later = 0): string {
  return new Date(Date.parse(time) + (7 + 24 * later) * HOUR_MS).toISOString().slice(0, 10)
}

export const bytesOf = (hex: string) => Buffer.from(hex.replace('\\x', '').replaceAll('-', ''), 'hex')
