import { renderSurat } from '../../../src/benefits/pengesahan/surat/surat.ts'

/** A printed letter, without a database. */
export function renderLetter(): Promise<Buffer> {
  return renderSurat({
    kode_kabkota: '3201',
    nama_kabkota: 'Kabupaten Bogor',
    kegiatan: 'usulan',
    periode: '2026-11',
    jumlah: 3,
    keluarga: '1 keluarga (3 orang)',
    halaman: null,
    akar: Buffer.alloc(32, 7),
    kode_cek: '6ZWRT7GZF',
    created_at: new Date('2026-11-10'),
    nomor_surat: '460/1',
    tanggal_surat: '2026-11-10',
    penandatangan: { nama: 'Dra. Hj. Lilis Nurjanah', jabatan: 'kepala_daerah' },
  })
}

export type Changes = Record<number, string>

const ROOM = `<${'0'.repeat(8192)}>`
const RANGE = `[${'*'.repeat(70)}]`

/** The number and the newest text of the last object that has these words. */
export function findObject(pdf: Buffer, words: RegExp): { id: number; text: string } {
  const all = [...pdf.toString('latin1').matchAll(/(\d+) 0 obj\s*([^]*?)\s*endobj/g)]
  const [, id, text] = all.findLast((one) => words.test(one[2] ?? '')) ?? []
  if (!text) throw new Error(`no object has ${words}`)
  return { id: Number(id), text }
}

/** That dictionary with one more entry. */
export function withEntry(pdf: Buffer, words: RegExp, entry: string): Changes {
  const { id, text } = findObject(pdf, words)
  return { [id]: text.replace(/>>$/, `${entry}>>`) }
}

export const CATALOGUE = /\/Type \/Catalog/
export const PAGE = /\/Type \/Page\s/

export const streamOf = (bytes: Buffer | string) =>
  `<</Length ${bytes.length}>>\nstream\n${bytes.toString('latin1')}\nendstream`

/** Appends these objects with a cross-reference table. */
export function appendRevision(pdf: Buffer, changes: Changes, root = findObject(pdf, CATALOGUE).id): Buffer {
  let text = `${pdf.toString('latin1')}\n`
  const previous = /startxref\s+(\d+)\s+%%EOF\s*$/.exec(text)?.[1]
  let table = 'xref\n'
  for (const [id, object] of Object.entries(changes)) {
    table += `${id} 1\n${String(text.length).padStart(10, '0')} 00000 n \n`
    text += `${id} 0 obj\n${object}\nendobj\n`
  }
  const trailer = `trailer\n<</Size 1000/Root ${root} 0 R/Prev ${previous}>>\nstartxref\n${text.length}\n%%EOF\n`
  return Buffer.from(text + table + trailer, 'latin1')
}

interface Signing {
  /** The corners of its picture. */
  rect?: string
  isStamp?: boolean
  /** What else the revision writes. */
  changes?: Changes
}

/** Appends one more signature field and its signature, with a ByteRange that is padded with zeros and spaces. */
export function appendField(pdf: Buffer, sign: (content: Buffer) => Buffer, signing: Signing = {}): Buffer {
  const { rect = '0 0 0 0', isStamp, changes } = signing
  const id = 100 + 10 * pdf.toString('latin1').split('%%EOF').length
  const catalogue = findObject(pdf, CATALOGUE)
  const hasForm = catalogue.text.includes('/Fields[')
  const text = appendRevision(pdf, {
    ...(hasForm
      ? { [catalogue.id]: catalogue.text.replace('/Fields[', `/Fields[${id} 0 R `) }
      : withEntry(pdf, CATALOGUE, `/AcroForm<</Fields[${id} 0 R]>>`)),
    [id]: `<</Subtype/Widget/FT/Sig/T(${id})/Rect[${rect}]/V ${id + 1} 0 R/AP<</N ${id + 2} 0 R>>>>`,
    [id + 1]:
      `<</SubFilter/${isStamp ? 'ETSI.RFC3161' : 'ETSI.CAdES.detached'}/ByteRange${RANGE}/Contents${ROOM}>>`,
    [id + 2]: streamOf('0 0 9 9 re f'),
    ...changes,
  }).toString('latin1')
  const from = text.lastIndexOf(ROOM)
  const to = from + ROOM.length
  const numbers = [0, from, to, text.length - to].map((n) => String(n).padStart(12, '0'))
  const head = text.slice(0, from).replace(RANGE, `[${` ${numbers.join('  ')}`.padEnd(RANGE.length - 2)}]`)
  const digits = sign(Buffer.from(head + text.slice(to), 'latin1')).toString('hex')
  return Buffer.from(`${head}<${digits.padEnd(ROOM.length - 2, '0')}>${text.slice(to)}`, 'latin1')
}

/** Appends validation data (DSS) with one revocation list. */
export function appendList(pdf: Buffer, list: Buffer): Buffer {
  return appendRevision(pdf, { ...withEntry(pdf, CATALOGUE, '/DSS<</CRLs[900 0 R]>>'), 900: streamOf(list) })
}
