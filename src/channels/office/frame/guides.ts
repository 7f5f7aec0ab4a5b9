import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { type Block, type Inline, readMarkdown } from '../../../platform/lib/formats/markdown.ts'
import type { PeranPetugas } from '../../../core/petugas/petugas.ts'

const ALUR = new URL('../../../../docs/panduan/', import.meta.url)
const PICTURES = new URL('../../../../docs/panduan/gambar/', import.meta.url)

/** The procedures of docs/panduan, by name. */
export const GUIDES: readonly string[] = readdirSync(ALUR)
  .filter((file) => file.endsWith('.md'))
  .map((file) => file.slice(0, -'.md'.length))

/** Pages whose procedure has another name than the page. */
const OF_PAGE: Readonly<Record<string, string>> = {
  admin: 'kantor',
  anomali: 'perbaiki',
  benih: 'penetapan',
  desil: 'penetapan',
  formulir: 'sms-dan-kertas',
  individu: 'orang',
  kabar: 'desa',
  izin: 'penyerahan',
  kuota: 'penetapan',
  mutu: 'wawancara-ulang',
  panggilan: 'pendamping',
  pasangan: 'telaah',
  penandatangan: 'pengesahan',
  penelaah: 'keberatan',
  penerima: 'pembayaran',
  pengakuan: 'kantor',
  perbaikan: 'pemadanan',
  perpanjangan: 'pengesahan',
  peserta: 'pbi',
  persetujuan: 'pendamping',
  rute: 'kunjungan',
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
  provinsi: 'kemajuan',
  dukcapil: 'perbaiki',
  pusdatin: 'penetapan',
  menteri: 'penetapan',
  petugas_faskes: 'pbi',
}

/** The procedure of an officer's page. */
export function findGuide(path: string, peran: string): string {
  const page = path.split('/')[2] ?? 'antrean'
  const own = OF_PAGE[page] ?? page
  if (own !== 'usulan' && GUIDES.includes(own)) return own
  return OF_ROLE[peran as PeranPetugas] ?? 'usulan'
}

/** A procedure without what is meant for the program's developers; null when there is none with this name. */
export function readGuide(name: string): Block[] | null {
  if (!GUIDES.includes(name)) return null
  return cleanBlocks(readMarkdown(readFileSync(new URL(`${name}.md`, ALUR), 'utf8')))
}

/** A picture of a procedure; null when there is none with this name. */
export function readPicture(name: string): Buffer | null {
  const file = new URL(name, PICTURES)
  return /^[\w-]+\.png$/.test(name) && existsSync(file) ? readFileSync(file) : null
}

function cleanBlocks(blocks: readonly Block[]): Block[] {
  return blocks.flatMap((block): Block[] => {
    if (block.kind === 'list') return [{ ...block, items: block.items.map(cleanBlocks) }]
    if (block.kind !== 'text') return [block]
    const parts = splitSentences(block.parts).filter((sentence) => !sentence.some(isForDevelopers))
    return parts.length > 0 ? [{ ...block, parts: parts.flat() }] : []
  })
}

/** Files of the program, and the summary in English. */
function isForDevelopers(part: Inline): boolean {
  if (typeof part === 'string') return false
  if (part.kind === 'code') return /^(src|test|migrations|bench)\//.test(part.text)
  const [first] = part.kind === 'em' ? part.parts : []
  return typeof first === 'string' && first.startsWith('(English:')
}

function splitSentences(parts: readonly Inline[]): Inline[][] {
  const sentences: Inline[][] = [[]]
  for (const part of parts) {
    const [first = '', ...rest] = typeof part === 'string' ? part.split(/(?<=[.!?] )/) : [part]
    sentences.at(-1)?.push(first)
    for (const next of rest) sentences.push([next])
    if (typeof part === 'string' && /[.!?] $/.test(part)) sentences.push([])
  }
  return sentences.filter((one) => one.length > 0)
}
