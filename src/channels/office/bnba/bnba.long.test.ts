import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { sql } from 'kysely'
import { createAskedFamilies, HIDDEN } from '../../../../test/support/records/asked-families.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { findHtmlFaults } from '../../../../test/support/pages/html.ts'
import { findIndonesian } from '../../../../test/support/pages/indonesian.ts'
import { linksOf } from '../../../../test/support/pages/menu.ts'
import { createOfficeApp, doorsOf, tokenOf } from '../../../../test/support/office-client.ts'
import { orang } from '../../../../test/support/people.ts'
import { act, createRegency, DESA, type OfficerName, actor } from '../../../../test/support/regency.ts'
import { mainOf, textOf } from '../../../../test/support/pages/visitor.ts'
import { findAuditBySubject, openAudit } from '../../../platform/audit/audit-store.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { createHunianBulk } from '../../../core/penduduk/hunian/hunian-store.ts'
import { createIndividuBulk } from '../../../core/penduduk/individu-store.ts'
import { tickedKriteria } from '../../../core/penduduk/keluarga/keluarga.ts'
import { storeTotals } from '../../../measures/bnba/stored-totals.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
await createAskedFamilies(regency)
const app = createOfficeApp(doorsOf(regency))

const BNBA = '/petugas/bnba'
const NOTHING_TOLD = {
  ...tickedKriteria([]),
  lantai: null,
  dinding: null,
  atap: null,
  air: null,
  penerangan: null,
  daya: null,
  jamban: null,
  luas_lantai: null,
  aset: null,
  sumber: 'impor',
  tanggal_sumber: '2026-10-01',
  kode_kabkota: '3201',
} as const
const open = (who: OfficerName, url: string, bahasa = 'id') =>
  app.inject({ url, headers: { cookie: `petugas=${tokenOf(who)}; bahasa=${bahasa}`, accept: 'text/html' } })
const call = (who: OfficerName, url: string) =>
  app.inject({ url: `/api/v1/bnba${url}`, headers: { authorization: `Bearer ${tokenOf(who)}` } })
const htmlOf = async (who: OfficerName, url: string) => mainOf((await open(who, url)).body)
const read = async (who: OfficerName, query: string) => textOf(await htmlOf(who, `${BNBA}?${query}`), ' ')
const namesIn = (html: string) =>
  linksOf(html).flatMap(({ href, text }) => (href.startsWith('/petugas/keluarga/') ? text : []))

test('every number of a table leads to just so many names, also the unknown', async () => {
  const html = await htmlOf('hendra', `${BNBA}?unit=keluarga&wilayah=320101&menurut=desil`)
  assert.match(
    textOf(html, ' '),
    /6 keluarga Kabupaten Bogor › Cibinong .* 1 1 2 2 3 1 8 1 belum ada desil 1 /,
  )
  const numbers = linksOf(html).filter(({ text }) => /^\d+$/.test(text))
  assert.equal(numbers.length, 12)
  for (const { href, text } of numbers)
    assert.equal(namesIn(await htmlOf('hendra', `${href}&keperluan=diperiksa`)).length, Number(text), href)
})

test('names wait for a purpose; then each is on record and counts toward the hour, and totals cost nothing', async () => {
  const hour = async () =>
    (
      await testDb.owner.query('select cardinality(tampil) as jumlah from bukaan where petugas_id = $1', [
        regency.petugas.sri,
      ])
    ).rows
  await read('sri', 'desil=1')
  const asked = await read('sri', 'desil=1&lihat=nama')
  assert.match(asked, /3 orang .*Untuk apa nama-nama ini dibuka/)
  assert.deepEqual([asked.includes('Sutarno'), await hour()], [false, []])
  assert.match(
    await read('sri', 'desil=1&keperluan=dikunjungi'),
    /Tole 14 laki-laki Dusun Krajan RT 01 RW 02 Pondok Rajeg ya 1 tidak ada/,
  )
  assert.deepEqual(await hour(), [{ jumlah: 3 }])
  const entry = await act(regency, 'sistem', async (a) => {
    const rows = await findAuditBySubject(a, orang('Tole').individu_id)
    const own = rows.find(({ petugas_id }) => petugas_id === regency.petugas.sri)
    return own && openAudit(a, own)
  })
  assert.match(entry?.payload ?? '', /"keperluan":"dikunjungi"/)
})

test('a long list is counted and goes on by a key, and no address has a name or a NIK', async () => {
  const first = await htmlOf('hendra', `${BNBA}?keperluan=diperiksa`)
  assert.match(textOf(first, ' '), /memuat 50 dari 71 nama\. Ambil semuanya sebagai berkas.* Unduh Excel/)
  const next = linksOf(first).find(({ text }) => text === 'Halaman berikutnya')
  const second = await htmlOf('hendra', next?.href ?? '')
  assert.equal(new Set([...namesIn(first), ...namesIn(second)]).size, 71)
  assert.doesNotMatch(second, /Halaman berikutnya/)
  for (const { href } of linksOf(first)) assert.doesNotMatch(href, /warga|sutarno|\d{16}/i)
  const form =
    /<form class="card" action="\/petugas\/bnba".*?<\/form>/s.exec(await htmlOf('rina', BNBA))?.[0] ?? ''
  const typed = [...form.matchAll(/<input[^>]*>/g)].map(([input]) => /type="(\w+)"/.exec(input)?.[1])
  assert.deepEqual([...new Set(typed)], ['number', 'date'])
})

test('a form’s empty fields leave the address', async () => {
  const { headers } = await open('hendra', `${BNBA}?unit=keluarga&rt=&desil=1%2C2&hamil=`)
  assert.equal(headers.location, `${BNBA}?unit=keluarga&desil=1,2`)
})

test('those of whom an asked fact is unknown are a link away', async () => {
  const html = await htmlOf('hendra', `${BNBA}?disabilitas=ya`)
  assert.match(textOf(html, ' '), /2 orang .*Tidak dihitung bila datanya belum ada: Disabilitas/)
  assert.match(html, /<summary class="tag">Tanpa yang datanya belum ada<\/summary><p>Tidak dihitung/)
  const { href = '' } = linksOf(html).find(({ text }) => text === 'Disabilitas') ?? {}
  assert.match(textOf(await htmlOf('hendra', href), ' '), /60 orang .*Disabilitas: tidak diketahui/)
})

test('a list by place draws each bar once, also where invented boundaries make no map', async () => {
  const hasMap = async () => {
    const html = await htmlOf('hendra', `${BNBA}?unit=keluarga`)
    assert.equal(html.match(/<progress/g)?.length, html.match(/<th scope="row"/g)?.length)
    assert.equal(html.match(/>Cibinong<\/a>/g)?.length, 1)
    return html.includes('peta-warna')
  }
  assert.equal(await hasMap(), true)
  await testDb.owner.query('update batas_wilayah set buatan = true')
  assert.equal(await hasMap(), false)
  await testDb.owner.query('update batas_wilayah set buatan = false')
})

test('a zero says of how many it is not known, and an empty place says how people get in', async () => {
  assert.match(
    await read('hendra', 'disabilitas=ya&desil=5'),
    /Belum tercatat .*Belum tentu tidak ada\. Data ini belum diketahui: Desil \(1 orang\) ?Disabilitas \(60 orang\)/,
  )
  assert.doesNotMatch(
    await read('rina', 'dusun=sawah&umur_dari=90'),
    /Belum tentu|Belum tercatat|Belum ada yang tercatat/,
  )
  assert.match(await read('hendra', 'wilayah=3201011003'), /0 orang .*Belum ada yang tercatat di sini/)
  assert.match(await read('rina', 'dusun=sawah'), /2 orang .*Dusun: Sawah/)
})

test('a house that a register’s file describes is found by it, unless the family was asked', async () => {
  // biome-ignore format: one house, one line
  const houses = [
    ['Sutarno', { lantai: 8, dinding: 4, jamban: 6, penerangan: 4 }],
    ['Sariyem', { lantai: 2, dinding: 1, jamban: 1, penerangan: 1, daya: 900 }],
    ['Mbah Karto', { lantai: 8, lantai_tanah: false, dinding: 7, jamban: 2, daya: 450 }],
    ['Haji Umar', { lantai: 9, penerangan: 1 }],
  ] as const
  const rows = houses.map(([head, told]) => ({
    ...NOTHING_TOLD,
    ...told,
    hunian_id: uuidFrom('hunian', head),
    keluarga_id: uuidFrom('keluarga', head),
  }))
  await act(regency, 'sistem', (a) => createHunianBulk(a, rows))
  const split = async (key: string) => {
    const { rincian } = (await call('rina', `?unit=keluarga&menurut=${key}`)).json()
    return rincian.map(({ nilai, jumlah }: { nilai: string; jumlah: number }) => `${nilai} ${jumlah}`).join()
  }
  assert.equal(await split('lantai_tanah'), 'ya 1,tidak 2,tidak_diketahui 1')
  assert.equal(await split('dinding_bambu'), 'ya 1,tidak 1,tidak_diketahui 2')
  assert.equal(await split('tanpa_jamban'), 'ya 2,tidak 1,tidak_diketahui 1')
  assert.equal(await split('listrik_450'), 'ya 2,tidak 1,tidak_diketahui 1')
  const html = await htmlOf('rina', `${BNBA}?unit=keluarga&lantai_tanah=ya&keperluan=diperiksa`)
  assert.deepEqual(namesIn(html), ['Sutarno'])
})

test('a filter that is closed, contradicts itself or is not understood says so, and keeps the rest', async () => {
  // biome-ignore format: one filter, one line
  const refused = [
    ['rina', 'disabilitas=ya', 403, /tidak boleh membaca keterangan ini\. Disabilitas /],
    ['rina', 'menurut=hamil', 403, /tidak boleh membaca keterangan ini\. Menurut /],
    ['rina', 'dilindungi=ya', 403, /tidak boleh membaca keterangan ini\. Orang yang dilindungi /],
    ['rina', 'wilayah=3201011002', 403, /Wilayah/],
    ['hendra', 'umur_dari=60&umur_sampai=5', 422, /tidak mungkin berlaku bersama\. Umur paling muda Umur paling tua /],
    ['hendra', 'rt=1', 422, /hanya dapat dipakai di dalam satu desa\. RT /],
    ['hendra', 'desill=1', 422, /tidak dikenal\. .*desill.* di alamat halaman ini/],
    ['hendra', 'keperluan=iseng', 422, /tidak dikenal/],
    ['hendra', 'keperluan=diperiksa&sesudah=x', 422, /tidak dikenal/],
  ] as const
  for (const [who, query, status, words] of refused) {
    const { statusCode, body } = await open(who, `${BNBA}?${query}&bantuan=tidak`)
    assert.equal(statusCode, status, query)
    assert.match(textOf(mainOf(body), ' '), words)
    assert.match(body, /<option value="tidak" selected[^>]*>tanpa bantuan/, query)
    assert.equal(
      (await call(who, `${query.includes('keperluan') ? '/nama' : ''}?${query}`)).statusCode,
      status,
      query,
    )
  }
})

test('the village is offered nothing about health, and its numbers never claim a wider place', async () => {
  assert.doesNotMatch(await htmlOf('rina', BNBA), /disabilitas|hamil/i)
  assert.match(await read('rina', 'wilayah=3201'), /8 orang Pondok Rajeg/)
})

test('a protected woman is in no list but that of her own case team', async () => {
  const query = `wilayah=${DESA}&desil=1&keperluan=diperiksa`
  for (const who of ['rina', 'hendra', 'budi'] as const) {
    const html = await htmlOf(who, `${BNBA}?${query}`)
    assert.deepEqual(namesIn(html), ['Sutarno', 'Tole', 'Wati'])
    assert.match(html, /dilindungi tidak ada di daftar dan jumlah mana pun/)
  }
  assert.deepEqual(namesIn(await htmlOf('budi', `${BNBA}?${query}&dilindungi=ya`)), [HIDDEN])
  assert.match(await read('sri', `${query}&dilindungi=ya`), /0 orang yang dilindungi/)
})

test('Pusdatin counts the nation when it asks; a province and Kemendagri are led to the rounded figures', async () => {
  assert.doesNotMatch(await htmlOf('ratna', BNBA), /71 orang/)
  assert.match(await read('ratna', 'unit=individu'), /71 orang Seluruh Indonesia .*Jawa Barat 71/)
  for (const who of ['gita', 'dian'] as const) {
    const html = await htmlOf(who, `${BNBA}?desil=1&keperluan=diperiksa`)
    assert.deepEqual(
      linksOf(html).map(({ href }) => href),
      ['/angka'],
    )
    assert.equal((await call(who, '')).statusCode, 403)
  }
})

test('each number on the home page is the total of the list that it leads to, and the village gets none about health', async () => {
  await storeTotals(regency.setara, actor('sistem'), {})
  const { rows } = await regency.testDb.owner.query(
    `select j.payload from graphile_worker._private_jobs j join graphile_worker._private_tasks t on t.id = j.task_id
     where t.identifier = 'bnba.hitung'`,
  )
  for (const { payload } of rows) await storeTotals(regency.setara, actor('sistem'), payload)
  for (const [who, count] of [
    ['hendra', 8],
    ['ratna', 8],
    ['rina', 6],
  ] as const) {
    const shown = [
      ...(await htmlOf(who, '/petugas')).matchAll(
        /bnba(\?[^"]+)">(?:<[^>]+>)*[^<]+(?:<[^>]+>\s*)+(\d+|(?:Bantuan b|B)elum tercatat)/g,
      ),
    ]
    assert.equal(shown.length, count)
    assert.ok(shown.some(([, , total]) => Number(total) > 0))
    for (const [, query = '', total] of shown) {
      const asked = query.replaceAll('&amp;', '&')
      if (total === 'Bantuan belum tercatat') {
        assert.match(await htmlOf(who, BNBA + asked), /Daftar PBI belum tercatat/)
        continue
      }
      const isUnrecorded = total === 'Belum tercatat'
      assert.equal((await call(who, asked)).json().jumlah, isUnrecorded ? 0 : Number(total), query)
      assert.equal((await htmlOf(who, BNBA + asked)).includes('<strong>Belum tercatat'), isUnrecorded, query)
    }
  }
  const read = await act(regency, 'rina', ({ tx }) =>
    sql<{ kode_wilayah: string; daftar: string }>`select * from jumlah_daftar`.execute(tx),
  )
  assert.deepEqual(
    read.rows.filter((row) => row.kode_wilayah !== DESA || /hamil|rentan/.test(row.daftar)),
    [],
  )
})

test('the API gives the same totals and names, and is documented', async () => {
  const totals = (await call('rina', '?unit=keluarga&per=dusun&menurut=bantuan')).json()
  assert.deepEqual([totals.jumlah, totals.kata], [4, ['Keluarga di Pondok Rajeg']])
  assert.deepEqual(
    totals.tempat.map(({ nama, jumlah }: { nama: string; jumlah: number }) => `${nama} ${jumlah}`),
    ['Krajan 2', 'Sawah 1', 'tidak diketahui 1'],
  )
  const { saringan } = totals.tempat[1].rincian[0]
  assert.equal((await call('rina', `/nama?${saringan}`)).json().code, 'masukan.tidak_sah')
  const { baris, sesudah } = (await call('rina', `/nama?${saringan}&keperluan=dilayani`)).json()
  assert.deepEqual([baris.length, baris[0].nama, baris[0].bantuan, sesudah], [1, 'Sariyem', ['PKH'], null])
  const { paths } = (await app.inject('/api/openapi.json')).json()
  const documented = paths['/api/v1/bnba/nama'].get.responses[200].content['application/json'].schema
  assert.deepEqual(
    Object.keys(baris[0]).filter((key) => !(key in documented.properties.baris.items.properties)),
    [],
  )
})

test('totals, names and a refusal are English and valid HTML', async () => {
  // the last are the map's places
  const names = /Kabupaten Bogor|Pondok Rajeg|Karadenan|Cibinong|^Tengah$|^[\w ]+: \d+$/g
  for (const query of [
    'wilayah=320101&menurut=umur&layak=BPNT',
    'desil=1&lihat=nama',
    'unit=keluarga&desil=2&keperluan=dilayani',
    'rt=1',
  ]) {
    const { body } = await open('hendra', `${BNBA}?${query}`, 'en')
    assert.deepEqual([...findIndonesian(body, names), ...findHtmlFaults(body)], [], query)
  }
})

test('a village’s list is split by hamlet at once up to 300 people, and above that on request', async () => {
  const kode_desa = '3201011003'
  const people = Array.from({ length: 301 }, (_, n) =>
    orang(`Penghuni ${n}`, {
      nik: null,
      kode_desa,
      jenis_kelamin: n === 0 ? 'L' : 'P',
      alamat: `Dusun ${n < 101 ? 'Kulon' : 'Wetan'} RT 01`,
    }),
  )
  await act(regency, 'sistem', (a) => createIndividuBulk(a, people))
  assert.match(await read('hendra', `wilayah=${kode_desa}&jenis_kelamin=P`), /Kulon 100 Wetan 200/)
  const html = await htmlOf('hendra', `${BNBA}?wilayah=${kode_desa}&menurut=jenis_kelamin`)
  assert.match(textOf(html, ' '), /301 orang .*laki-laki 1 perempuan 300/)
  assert.doesNotMatch(html, /Kulon/)
  const { href } = linksOf(html).find(({ text }) => text === 'Rinci per dusun') ?? assert.fail()
  assert.match(textOf(await htmlOf('hendra', href), ' '), /Kulon 101 1 100 Wetan 200 0 200/)
  assert.equal((await call('hendra', `?wilayah=${kode_desa}&per=dusun`)).json().tempat.length, 2)
})
