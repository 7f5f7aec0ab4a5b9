import assert from 'node:assert/strict'
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import * as fc from 'fast-check'
import { berkas, createDesk } from '../../../../test/support/files/berkas.ts'
import {
  CILEUNYI_WETAN,
  csvOf,
  inventFamilies,
  tableOf,
  xlsxOf,
} from '../../../../test/support/aid/invented-lists.ts'
import { readSaid, withVillage } from '../../../main/commands/impor/impor-options.ts'
import { checkUsulan, imporUsulan } from '../impor-usulan.ts'
import { COLUMNS } from '../../../core/table/vocabulary/header.ts'
import { IS_FULL } from '../../../../test/support/pairwise.ts'

const desk = await createDesk()
const dir = await mkdtemp(join(tmpdir(), 'setara-rincian-'))
after(async () => {
  await desk.close()
  await rm(dir, { recursive: true })
})
const count = async () => (await desk.testDb.owner.query('select from usulan')).rowCount ?? 0

/** `impor usulan FILE --petugas ...` with these options; a switch has the value ''. */
async function command(
  file: string | { bytes: string | Buffer },
  options: Record<string, string> = {},
  wilayah = '3204',
) {
  const path = typeof file === 'string' ? file : join(dir, 'berkas')
  if (typeof file !== 'string') await writeFile(path, file.bytes)
  const switches = new Set(Object.keys(options))
  const actor = await desk.officer('operator_desa', wilayah)
  const input = {
    path,
    nama_berkas: 'berkas',
    tanggal: '2026-11-10',
    kamus: 'siak',
    wilayah: desk.deps.wilayah,
    acceptsColumns: switches.has('kolom-benar'),
    hasil: join(dir, 'hasil.csv'),
    isTerminal: true,
    said: await readSaid(path, options, switches),
  } as const
  const run = switches.has('uji') ? checkUsulan : imporUsulan
  const { kode_keluar, laporan } = await run(withVillage(input, options, actor), { deps: desk.deps, actor })
  return { kode_keluar, text: laporan.join('\n') }
}

const KINDS = [
  'orang',
  'ganda',
  'luar',
  'mati',
  'tanpa_desa',
  'tersembunyi',
  'kosong',
  'judul',
  'jumlah',
  'catatan',
] as const

test('rows in = rows stored + rows named, whatever stands between the people; and --uji says the same before', async () => {
  const sheet = fc.array(fc.constantFrom(...KINDS), { maxLength: 12 })
  const property = fc.property(fc.array(sheet, { minLength: 1, maxLength: 3 }), async (drawn) => {
    const kinds = drawn.map((own) => ['judul', 'orang', ...own] as const)
    const sheets = kinds.map((own) => {
      const first = { ...inventFamilies(1)[0]?.[0], status_dasar: 'hidup' }
      return own.map((kind, n): string[] => {
        const person =
          n === 1 || kind === 'ganda' ? first : { ...inventFamilies(1)[0]?.[0], status_dasar: '' }
        if (kind === 'judul') return Object.keys(first)
        if (kind === 'kosong' || kind === 'jumlah' || kind === 'catatan')
          return { kosong: [], jumlah: ['', '', 'Jumlah', '7'], catatan: ['Catatan: data sementara'] }[kind]
        const kode_desa = kind === 'luar' ? '3204072001' : kind === 'tanpa_desa' ? '' : CILEUNYI_WETAN
        return Object.values({ ...person, kode_desa, status_dasar: kind === 'mati' ? 'mati' : '' })
      })
    })
    const file = await xlsxOf(Object.fromEntries(sheets.map((rows, n) => [`RW ${n}`, rows])), (all) => {
      for (const [n, one] of all.entries())
        for (const [at, kind] of (kinds[n] ?? []).entries())
          one.getRow(at + 1).hidden = kind === 'tersembunyi'
    })
    const before = await count()
    const tried = await command(file, { uji: '' }, CILEUNYI_WETAN)
    const { text, kode_keluar } = await command(file, {}, CILEUNYI_WETAN)
    assert.equal(kode_keluar, 0, text)
    const account = /^(\d+) baris: \d+ orang(.*)\nDari \d+ orang: (\d+) bisa disimpan(.*)/m.exec(text)
    const [whole = '', all, others, stored, kept] = account ?? []
    const named = `${others} ${kept}`.match(/\d+/g)?.reduce((sum, one) => sum + Number(one), 0) ?? 0
    const rowsIn = kinds.flat().filter((kind) => kind !== 'kosong').length
    const people = kinds.flat().filter((kind) => kind === 'orang').length
    assert.deepEqual(
      [Number(all), Number(stored), (await count()) - before, people + named],
      [rowsIn, people, people, rowsIn],
      text,
    )
    assert.ok(tried.text.includes(whole), tried.text)
  })
  await fc.assert(property, { seed: 34, numRuns: IS_FULL ? 10 : 4, endOnFailure: true })
})

test('a script runs on unattended with what it always sent, and stops only where a column is in doubt', async () => {
  for (const name of [
    '01-judul-bertitik.xlsx',
    '05a-lembar-per-dusun.xlsx',
    '07b-kk-baris-kepala.csv',
    '11-tempat-tanggal-lahir.csv',
    '12-dusun.csv',
  ])
    assert.match((await command(berkas(name))).text, /^6 baris dibaca, 6 usulan disimpan/, name)
  const before = await count()
  const asked = await command(berkas('23-nama-dua-kali.xlsx'))
  assert.deepEqual([asked.kode_keluar, await count()], [2, before])
  assert.match(asked.text, /bisa berarti sama.*Nama, Nama Anggota[\s\S]*Rukmini Gaharu: Hubungan istri/)
  assert.match(
    (await command(berkas('23-nama-dua-kali.xlsx'), { uji: '' })).text,
    /--kolom-benar: sudah benar/,
  )
})

test('--uji gives the codes that storing gives: names of months are dates for both', async () => {
  const codes = async (options: Record<string, string>) => {
    await command(berkas('24-uji-nama-bulan.csv'), options)
    const lines = (await readFile(join(dir, 'hasil.csv'), 'utf8')).trim().split('\n').slice(1)
    return lines.map((line) => line.split(',').slice(0, 3).join())
  }
  const clean = ['2,,', '3,,', '4,,', '5,,', '6,,', '7,,']
  assert.deepEqual([await codes({ uji: '' }), await codes({})], [clean, clean])
})

test('a name that the register can’t hold refuses the file in --uji as in storing; any cell that passes is stored', async () => {
  const [person] = inventFamilies(1).flat()
  for (const length of [501, 900_000])
    for (const options of [{ uji: '' }, {}]) {
      const { kode_keluar, text } = await command(
        csvOf(tableOf([{ ...person, nama_lengkap: 'a'.repeat(length) }])),
        options,
      )
      assert.equal(kode_keluar, 2)
      assert.match(text, /melewati batas[^\n]*baris 2/)
    }
  const letters = (await fc.sample(fc.stringMatching(/^[a-zé一-龥]$/u), { seed: 1, numRuns: 4_000 }))
    .join('')
    .repeat(8)
  const long = Object.fromEntries(
    COLUMNS.map((kolom) => [kolom, kolom === 'nama_lengkap' ? letters.slice(0, 500) : letters]),
  )
  const { text } = await command(csvOf(tableOf([{ ...long, kode_desa: CILEUNYI_WETAN }])))
  assert.match(text, /1 usulan disimpan/)
})

test('the command line names the village, a word, a misspelt village, the sheets, and the order of dates', async () => {
  const [one = [], two = [], three = []] = inventFamilies(3)
  const stored = async (family: typeof one) =>
    (await desk.stored()).filter(({ no_kk }) => no_kk === family[0]?.no_kk)
  const bare = csvOf(tableOf(one.map(({ kode_desa: _desa, ...rest }) => ({ ...rest, pekerjaan: 'ngojek' }))))
  await assert.rejects(command(bare, { desa: 'Cipagalo' }, CILEUNYI_WETAN), /--desa/)
  await assert.rejects(command(bare, { kata: 'pekerjaan:ngojek=ngebut' }), /--kata/)
  const told = await command(bare, { desa: 'cileunyi wetan', uji: '' })
  assert.match(told.text, /"ngojek" di kolom pekerjaan, 3 baris[\s\S]*--kata "pekerjaan:ngojek=ARTI"/)
  await command(bare, { desa: CILEUNYI_WETAN, kata: 'pekerjaan:Ngojek=transportasi' })
  assert.deepEqual(
    (await stored(one)).map((row) => [row.kode_desa, row.pekerjaan]),
    one.map(() => [CILEUNYI_WETAN, 14]),
  )

  const named = (family: typeof one) =>
    tableOf(
      family.map(({ kode_desa: _desa, ...rest }) => ({
        ...rest,
        nik: '',
        tanggal_lahir: '02/03/1980',
        'Nama Desa': 'Tjileunji',
      })),
    )
  const book = await xlsxOf({ Diusulkan: named(two), Dicoret: named(three) })
  assert.match((await command(book)).text, /Desa "Tjileunji" tidak ditemukan[\s\S]*--jawab "kata\.desa\./)
  await assert.rejects(command(book, { lembar: 'Lain' }), /--lembar/)
  await command(book, { lembar: 'diusulkan', urutan: 'bulan', kata: `desa:Tjileunji=${CILEUNYI_WETAN}` })
  assert.deepEqual(
    (await stored(two)).map((row) => row.tanggal_lahir),
    Array(3).fill('1980-02-03'),
  )
  assert.deepEqual(await stored(three), [])
})
