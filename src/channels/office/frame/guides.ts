import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { type Block, readMarkdown } from '../../../platform/lib/formats/markdown.ts'
import type { PeranPetugas } from '../../../core/petugas/petugas.ts'

const ALUR = new URL('../../../../docs/panduan/', import.meta.url)
const PICTURES = new URL('../../../../docs/panduan/gambar/', import.meta.url)

/** The procedures of docs/panduan, by name. */
export const GUIDES: readonly string[] = readdirSync(ALUR)
  .filter((file) => file.endsWith('.md') && file !== 'README.md')
  .map((file) => file.slice(0, -'.md'.length))

/** The only procedure of a village's own register. The others speak of a social office. */
export const VILLAGE_GUIDE = 'register-desa'

/** Pages whose procedure has another name than the page. */
const OF_PAGE: Readonly<Record<string, string>> = {
  admin: 'kantor',
  anggaran: 'program-sendiri',
  anomali: 'perbaiki',
  'aturan-program': 'daerah',
  batas_wilayah: 'peta',
  benih: 'penetapan',
  cari: 'orang',
  desil: 'penetapan',
  formulir: 'sms-dan-kertas',
  foto: 'kunjungan',
  individu: 'orang',
  kabar: 'desa',
  kartu: 'bantuan-saya',
  keluarga: 'orang',
  izin: 'penyerahan',
  kunci: 'bukaan',
  kuota: 'penetapan',
  lembaga: 'pendamping',
  lintas: 'telaah',
  mutu: 'wawancara-ulang',
  panggilan: 'pendamping',
  papan: 'rencana',
  pasangan: 'telaah',
  penandatangan: 'pengesahan',
  cakupan: 'angka',
  penjangkauan: 'angka',
  penelaah: 'keberatan',
  penerima: 'pembayaran',
  catatan_bantuan: 'catatan-bantuan',
  pertolongan: 'pertolongan',
  penyedia: 'pelayanan',
  pengakuan: 'kantor',
  perbaikan: 'pemadanan',
  perpanjangan: 'pengesahan',
  peserta: 'pbi',
  persetujuan: 'pendamping',
  rujukan: 'perbaiki',
  salinan: 'bukaan',
  selisih: 'bukaan',
  rute: 'kunjungan',
  kiriman: 'kunjungan',
  tawaran: 'survei',
  tiket: 'sms-dan-kertas',
  usul_tindakan: 'pencatatan',
}

/** What each role does most; for the pages of proposals and cases. */
const OF_ROLE: Readonly<Record<PeranPetugas, string>> = {
  operator_desa: 'desa',
  camat: 'musyawarah',
  petugas_lapangan: 'kunjungan',
  verifikator: 'verifikasi',
  kepala_opd: 'verifikasi',
  admin_kabkota: 'pengesahan',
  pengawas: 'pengaduan',
  dpo: 'bukaan',
  penandatangan: 'pengesahan',
  auditor: 'bukaan',
  pemilik_program: 'program',
  perguruan_tinggi: 'wawancara-ulang',
  peneliti: 'survei',
  provinsi: 'kemajuan',
  kemendagri: 'rencana',
  dukcapil: 'perbaiki',
  pusdatin: 'penetapan',
  menteri: 'penetapan',
  petugas_faskes: 'pbi',
}

/** The procedure of an officer's page. */
export function findGuide(path: string, peran: string): string {
  if (/^\/petugas\/program\/\w+\/laporan/.test(path)) return 'laporan-tahunan'
  const page = path.split('/')[2] ?? 'antrean'
  const own = OF_PAGE[page] ?? page
  if (own !== 'usulan' && GUIDES.includes(own)) return own
  return OF_ROLE[peran as PeranPetugas] ?? 'usulan'
}

/** The procedures by role and task: the handbook's first page, without its title and introduction. */
export const INDEX: readonly Block[] = readMarkdown(readFileSync(new URL('README.md', ALUR), 'utf8')).filter(
  (block) => block.kind === 'list' || (block.kind === 'heading' && block.level > 1),
)

/** A procedure; null when there is none with this name. */
export function readGuide(name: string): Block[] | null {
  if (!GUIDES.includes(name)) return null
  return readMarkdown(readFileSync(new URL(`${name}.md`, ALUR), 'utf8'))
}

/** The procedure that a link names, with or without a heading; null for a file outside the handbook. */
export function findLinkedGuide(href: string): string | null {
  const [, name = ''] = /^([\w-]+)\.md(#.*)?$/.exec(href) ?? []
  return GUIDES.includes(name) ? name : null
}

/** A picture of a procedure; null when there is none with this name. */
export function readPicture(name: string): Buffer | null {
  const file = new URL(name, PICTURES)
  return /^[\w-]+\.png$/.test(name) && existsSync(file) ? readFileSync(file) : null
}
