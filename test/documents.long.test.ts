import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { renderPdf } from '../src/platform/lib/formats/render-pdf.ts'
import { root } from './support/cluster.ts'
import { readText } from './support/files/pdf-text.ts'
import { listFiles } from './support/repository/source.ts'

const ODD = 'Painem 🙏 د ꦥ \uf0b7 王\u0007\ufeff\ud83d'
const qr = '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 1 1"/>'

const row = (length: number): string[] => Array.from({ length }, () => ODD)
const fill = (names: string, value: unknown = ODD): object =>
  Object.fromEntries(names.split(' ').map((name) => [name, value]))

/** The fields that a template reads of a variable, each with the odd text. */
function fieldsOf(template: string, variable: string): object {
  return fill(template.match(new RegExp(`(?<=\\b${variable}\\.)\\w+`, 'g'))?.join(' ') ?? '')
}

const tabel = [{ nama: ODD, kolom: [[ODD, 20]], baris: [row(1)] }]
const people = {
  jumlah: ODD,
  keluarga: [{ ...fill('nama bersama diminta'), beda: [fill('siapa pendapat')] }],
}

/** By template, the fields that are not text. */
const SHAPES: Record<string, (of: (variable: string) => object) => object> = {
  'papers/keputusan': (of) => ({
    tabel,
    ...fill('dasar putusan', [{ ...of('satu'), urutan: 'a.', butir: row(1) }]),
  }),
  'anggaran/tanda-terima': (of) => ({
    tabel: [{ kolom: row(6).map((one) => [one, 20]), baris: [row(7)] }],
    bagian: [of('bagian')],
    ...fill('kop catatan', row(1)),
  }),
  'papers/paper': () => ({ tabel, tentang: [row(2)], catatan: row(1) }),
  'kejadian/needs': () => ({ tabel }),
  'papers/pengumuman': () => ({ kop: row(1), fakta: [row(2)] }),
  'papers/undangan': () => ({ kop: row(1), tabel: [{ baris: [row(5)] }] }),
  'desil/desil-letter': () => ({ kop: row(1), fakta: [row(2)], anggota: [row(2)] }),
  'laporan/laporan': () => ({
    tabel: [...tabel, ...tabel],
    pengantar: {},
    sementara: true,
    tentang: [row(2)],
    ...fill('kop catatan', row(1)),
  }),
  'reaktivasi/reaktivasi': () => ({ fakta: [row(2)] }),
  'surat/lampiran': (of) => ({ keterangan: row(1), desa: [{ ...of('desa'), keluarga: [row(4)] }] }),
  'surat/surat': () => ({ akar: row(5), jabatan: row(1) }),
  'penyerahan/lampiran': (of) => ({
    groups: [{ ...of('group'), keluarga: [{ ...of('k'), alamat: row(1), orang: [row(3)] }] }],
    mutasi: [row(5)],
  }),
  'musyawarah/agenda': () => ({ orang: people, kelompok: row(1) }),
  'musyawarah/berita-acara': (of) => ({
    kehadiran: [{ ...of('k'), hadir: true }],
    ...fill('sptjm kuorum', false),
    ...fill('sepakat tidak', people),
  }),
  'paper/contest': () => ({ qr, besar: false, pembuka: row(1), bagian: [{ judul: ODD, garis: 1 }] }),
  'paper/form': (of) => ({
    besar: false,
    desa: of('desa'),
    lembar: [{ ...of('l'), qr }],
    kata: {
      ...of('k'),
      ...fill('pembuka untukKata keadaanKata kesulitanKata akomodasiKata keliruKata', row(1)),
      caraLainKata: fill('tempat_lain'),
      lindung: { ...of('lindung'), pilihan: row(1) },
    },
  }),
  'surat/kabar': (of) => {
    const letter = { ...of('s'), bahasa: 'id', kabar: [of('k')], ...fill('kop tiket', row(2)) }
    const mudah = { baris: [{ svg: qr, tebal: true, baris: row(1) }], lengkap: ODD }
    const surat = [[{ ...letter, besar: false, mudah: null }], [{ ...letter, besar: true, mudah }]]
    const pengantar = { ...of('d'), situs: true, amplop: [{ ...fill('untuk alamat'), pribadi: true }] }
    return { berkas: [{ pengantar, surat }] }
  },
  'kartu/kartu': (of) => {
    const card = { ...of('k'), bahasa: 'id', qr, ...fill('tiket pin', row(2)) }
    return { kartu: [false, true].map((besar) => ({ ...card, besar })) }
  },
  'panduan/panduan': () => [{ kind: 'heading', level: 1, parts: [ODD, { kind: 'em', parts: row(1) }] }],
  'kajian/kajian': () => ({ blocks: [{ kind: 'text', text: ODD }] }),
  'kejadian/sheet': () => ({ baris: 1 }),
  'unduhan/daftar': (of) => ({ tabel, kop: row(1), tentang: [row(2)], tanda: [null, of('satu')] }),
  'rencana/keputusan': (of) => ({
    sendiri: true,
    jadwal: [row(3)],
    tim: [{ ...of('satu'), baris: row(1), ...fill('lebih kurang', 0) }],
  }),
  'survei/cacah': (of) => ({ lembar: [of('lembar')] }),
  'survei/wawancara': (of) => ({ lembar: [of('lembar')] }),
  'pindah/pindah': () => ({ orang: [row(4)] }),
  'surat/surat-terdaftar': () => ({ besar: false, fakta: [row(2)] }),
}

for (const path of listFiles().filter((one) => one.endsWith('.typ')))
  test(`${path} prints emoji, Arabic, Javanese and Word’s bullet, and marks what no font has`, () => {
    const template = readFileSync(join(root, path), 'utf8')
    const shape = SHAPES[/[^/]+\/[^/]+(?=\.typ)/.exec(path)?.[0] ?? '']?.((name) => fieldsOf(template, name))
    const isi = Array.isArray(shape) ? shape : { ...fieldsOf(template, 'isi'), bahasa: 'id', ...shape }
    const pdf = renderPdf(template, { isi: JSON.stringify(isi), qr, manifes: '{}' }, new Date(0))
    assert.match(
      readText(pdf)
        .join()
        .replaceAll(/[ \u200e]/g, ''),
      /Painem🙏دꦥ•��/,
    )
  })

function print(...texts: string[]): string {
  const template =
    '#set document(title: "Uji")\n#for one in json(bytes(sys.inputs.isi)) [#one *#one* _#(one)_\n\n]'
  return readText(renderPdf(template, { isi: JSON.stringify(texts) })).join()
}

test('no text stops a print, or spoils the name beside it', async () => {
  const blocks = fc.integer({ min: 0, max: 0x2fff }).map((code) => String.fromCodePoint(code))
  const text = fc.oneof(
    fc.string({ unit: 'binary' }),
    fc.string({ unit: 'grapheme' }),
    fc.string({ unit: blocks }),
  )
  await fc.assert(
    fc.property(fc.array(text, { minLength: 20 }), (texts) =>
      assert.match(print('Nguyễn', ...texts), /^Nguyễn/),
    ),
    { seed: 1, numRuns: 6 },
  )
})

test('a ticket after an Arabic name keeps its order', () => {
  assert.match(print('Tiket محمد علي: 3201 5678 9012'), /^Tiket [^\d]+3201 5678 9012/)
})
