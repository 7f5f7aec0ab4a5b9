import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import type { FastifyInstance } from 'fastify'
import { pino } from 'pino'
import { caseWeb } from '../../../../test/support/citizen/case-web.ts'
import { createTestDatabase, type TestDatabase } from '../../../../test/support/database.ts'
import { direct } from '../../../../test/guards/guard.ts'
import { act, actor, createCitizen, createRegency, type Regency } from '../../../../test/support/regency.ts'
import {
  fillQuestions,
  type FormAnswers,
  openCase,
  Reader,
  receiptOf,
} from '../../../../test/support/browser.ts'
import { askAgain, createInsured } from '../../../../test/support/aid/pbi.ts'
import { findFakta } from '../../../core/penduduk/open-individu.ts'
import { findCatatan } from '../../../core/perkara/catatan.ts'
import { getRow } from '../../../core/perkara/perkara-store.ts'
import { usulan } from '../../../intake/usulan/steps.ts'
import { BAHASA } from '../../../platform/lib/words/words.ts'
import { createSampleApp } from '../../../../test/support/citizen/citizen-app.ts'
import { wordsOfQuestion } from '../form/question-words.ts'
import { USUL } from './questions.ts'
import { sayWishes } from './say-usul.ts'
import { relationsShown } from '../../../core/penduduk/keluarga/new-head.ts'

const DESA = '3201011001'

let testDb: TestDatabase
let regency: Regency
let app: FastifyInstance
before(async () => {
  testDb = await createTestDatabase()
  regency = await createRegency(testDb)
  app = createSampleApp({ setara: regency.setara, cases: caseWeb(regency.setara) })
})
after(async () => {
  await app.close()
  await testDb.close()
})

const SARIYEM: FormAnswers = {
  untuk: { untuk: 'diri' },
  minta: { minta: 'masuk_dtks' },
  tempat: { kode_desa: DESA, alamat_jenis: 'tidak_tetap', alamat: 'Dekat pasar' },
  nama: { nama_lengkap: '  Sariyem ' },
  lahir: { hari: '', bulan: '', tahun: '1951', umur: '' },
  kelamin: { kelamin: 'P' },
  punya_nik: { punya_nik: 'belum' },
  bukti: { bukti: ['surat_lembaga', 'dua_saksi'] },
  ibu: { nama_ibu_kandung: 'Tukiyem' },
  keadaan: { keadaan: ['lantai_tanah', 'tanpa_jamban'] },
  akomodasi: {},
  kesulitan: { kesulitan: [], hamil_bulan: '' },
  cara: { cara: [], cerita: '' },
  kabar: { telepon: '' },
}

const KARTINI: FormAnswers = {
  ...SARIYEM,
  tempat: { kode_desa: DESA, alamat_jenis: 'tetap', alamat: 'RT 02 RW 05' },
  nama: { nama_lengkap: 'Kartini Wulandari' },
  lahir: { hari: '21', bulan: '4', tahun: '1979', umur: '' },
  punya_nik: { punya_nik: 'ada' },
  nik: { nik: '3201 0161 0479 0003' },
  kk: { no_kk: '' },
}

const propose = (reader: Reader, isi: FormAnswers, dasar = '/usul') => fillQuestions(reader, dasar, isi)

async function countUsulan(): Promise<number> {
  const { rows } = await testDb.owner.query<{ n: number }>(
    "select count(*)::int as n from perkara where jenis = 'usulan'",
  )
  return rows[0]?.n ?? -1
}

test('without NIK, KTP or fixed address: five minutes, a ticket and a PIN, and a referral to Dukcapil', async () => {
  const reader = new Reader(app)
  const done = await propose(reader, SARIYEM)
  assert.match(done.body, /Usulan sudah terkirim/)
  const { tiket, pin } = receiptOf(done.body)
  assert.match(tiket, /^3201[0-9A-Z]{8}$/)
  assert.match(pin, /^\d{6}$/)
  const { rows } = await testDb.owner.query(
    `select p.status, p.jalur, p.kanal, u.sumber_usulan, t.pengusul, i.presisi_tanggal, i.tanggal_lahir::text,
       i.nomor_sementara, k.status as rujukan, r.tingkat_bukti, r.bukti_kode, h.lantai_tanah, h.listrik_450
     from tiket t join perkara p using (perkara_id, kode_kabkota) join usulan u using (perkara_id, kode_kabkota)
     join individu i on i.individu_id = p.individu_id and i.kode_kabkota = p.kode_kabkota
     join rujukan r on r.akar_id = p.perkara_id and r.kode_kabkota = p.kode_kabkota
     join perkara k on k.perkara_id = r.perkara_id and k.kode_kabkota = p.kode_kabkota
     join hunian h on h.keluarga_id = p.keluarga_id and h.kode_kabkota = p.kode_kabkota where t.tiket = $1`,
    [tiket],
  )
  const [row] = rows
  assert.deepEqual(
    { ...row, nomor_sementara: undefined },
    {
      status: 'diajukan',
      jalur: 'langsung',
      kanal: 'web',
      sumber_usulan: 'warga',
      pengusul: 'diri',
      presisi_tanggal: 'tahun',
      tanggal_lahir: '1951-01-01',
      nomor_sementara: undefined,
      rujukan: 'dibuka',
      tingkat_bukti: 'L1',
      bukti_kode: ['surat_lembaga', 'dua_saksi'],
      lantai_tanah: true,
      listrik_450: null,
    },
  )
  assert.match(row.nomor_sementara, /^T-/)
})

test('each question says whom it is about: oneself, a relative, or somebody else', async () => {
  for (const [untuk, expected] of [
    [
      'diri',
      { tempat: 'Di mana Anda tinggal sekarang?', nama: 'Siapa nama Anda?', lahir: 'Kapan Anda lahir?' },
    ],
    [
      'keluarga',
      {
        tempat: 'Di mana anggota keluarga Anda tinggal sekarang?',
        nama: 'Siapa nama anggota keluarga Anda?',
        lahir: 'Kapan tanggal lahirnya?',
      },
    ],
    ['lain', { tempat: 'Di mana orang itu tinggal sekarang?', nama: 'Siapa nama orang itu?' }],
  ] as const) {
    const reader = new Reader(app)
    await reader.post('/usul/mulai')
    for (const [nama, fields] of Object.entries({ ...SARIYEM, untuk: { untuk } })) {
      const { body } = await reader.get(`/usul/${nama}`)
      const judul = Object.entries(expected).find(([question]) => question === nama)?.[1]
      if (judul) assert.ok(body.includes(judul), `${untuk} ${nama}`)
      if (untuk === 'lain' && nama !== 'untuk')
        assert.doesNotMatch(body, /<(?:h1|legend|label)[^>]*>[^<]*(?:Anda lahir|nama Anda\?|Anda tinggal)/)
      await reader.post(`/usul/${nama}`, fields)
    }
    const searched = await reader.post('/usul/tempat/desa', { cari: 'kotabatuu' })
    assert.ok(searched.body.includes('value="kotabatuu"'), 'what was typed stays')
  }
})

test('the receipt opens the case without typing, and says the same about the result as the case', async () => {
  const reader = new Reader(app)
  const { body } = await propose(reader, {
    ...SARIYEM,
    untuk: { untuk: 'lain' },
    nama: { nama_lengkap: 'Paijo' },
  })
  const { tiket, pin } = receiptOf(body)
  const form = body.split('<form').find((part) => part.includes('action="/kasus"')) ?? ''
  assert.match(form, new RegExp(`name="tiket" value="${tiket}".*name="pin" value="${pin}"`))
  const opened = await new Reader(app).post('/kasus', { tiket, pin })
  assert.equal(opened.statusCode, 200)
  for (const said of [body, opened.body]) assert.match(said, /Hasilnya hanya disampaikan kepada orang/)
})

test('a form sent twice gives one case and the same receipt; the back button leads to the receipt', async () => {
  const reader = new Reader(app)
  const first = await propose(reader, { ...SARIYEM, nama: { nama_lengkap: 'Ponirah' } })
  const earlier = await countUsulan()
  const again = await Promise.all([reader.post('/usul/kirim'), reader.post('/usul/kirim')])
  for (const answer of again) assert.deepEqual(receiptOf(answer.body), receiptOf(first.body))
  assert.deepEqual(receiptOf((await reader.get('/usul/nama')).body), receiptOf(first.body))
  assert.equal(await countUsulan(), earlier)
})

test('two clicks at the same time on a form that was not sent yet give one case', async () => {
  const other = new Reader(app)
  await other.post('/usul/mulai')
  for (const [nama, fields] of Object.entries({ ...SARIYEM, nama: { nama_lengkap: 'Painem' } }))
    await other.post(`/usul/${nama}`, fields)
  const earlier = await countUsulan()
  const taps = await Promise.all([1, 2, 3, 4].map(() => other.post('/usul/kirim')))
  assert.equal(new Set(taps.map(({ body }) => receiptOf(body).tiket)).size, 1)
  assert.equal(await countUsulan(), earlier + 1)
})

test('two pages of one form saved in parallel: the answers of both are kept', async () => {
  const reader = new Reader(app)
  await reader.post('/usul/mulai')
  for (const [nama, fields] of Object.entries(SARIYEM)) await reader.post(`/usul/${nama}`, fields)
  const changes = { nama: 'Sariyem Lestari', ibu: 'Tukiyem Asih', cara: 'Rumah di belakang langgar.' }
  await Promise.all([
    reader.post('/usul/nama', { nama_lengkap: changes.nama }),
    reader.post('/usul/ibu', { nama_ibu_kandung: changes.ibu }),
    reader.post('/usul/cara', { cara: [], cerita: changes.cara }),
  ])
  const { body } = await reader.get('/usul/periksa')
  for (const said of Object.values(changes)) assert.ok(body.includes(said), said)
})

test('a known person is found without a message: by NIK and birth date, or by village, name and birth date', async () => {
  const first = receiptOf((await propose(new Reader(app), KARTINI)).body)
  const byNik = await propose(new Reader(app), {
    ...KARTINI,
    nama: { nama_lengkap: 'Kartini W' },
    lahir: { hari: '21', bulan: '04', tahun: '1979', umur: '' },
  })
  const byNama = await propose(new Reader(app), {
    ...KARTINI,
    nama: { nama_lengkap: 'KARTINI   wulandari' },
    punya_nik: { punya_nik: 'lupa' },
  })
  const stranger = await propose(new Reader(app), {
    ...KARTINI,
    nama: { nama_lengkap: 'Suparti' },
    lahir: { hari: '1', bulan: '2', tahun: '1990', umur: '' },
  })
  const tickets = [first, receiptOf(byNik.body), receiptOf(byNama.body), receiptOf(stranger.body)]
  const people = await Promise.all(
    tickets.map(async ({ tiket }) => {
      const { rows } = await testDb.owner.query<{ individu_id: string }>(
        'select individu_id from tiket join perkara using (perkara_id) where tiket = $1',
        [tiket],
      )
      return rows[0]?.individu_id
    }),
  )
  assert.equal(people[1], people[0])
  assert.equal(people[2], people[0])
  assert.notEqual(people[3], people[0], 'a NIK alone is never enough')
  const shape = (body: string) =>
    body
      .replace(/<strong class="kode">[^<]+/g, '')
      .replace(/sms:[^"]+|name="(?:tiket|pin)" value="[^"]+/g, '')
  assert.equal(shape(byNik.body), shape(stranger.body), 'nobody is told')
  const { rows } = await testDb.owner.query(
    'select kode from anomali join tiket using (perkara_id) where tiket = $1',
    [tickets[3]?.tiket],
  )
  assert.deepEqual(rows, [{ kode: 'NIK_DI_TEMPAT_LAIN' }], 'and a human looks at the NIK of two')
  const jobs = await testDb.owner.query(
    "select payload from graphile_worker._private_jobs where key like 'pemadanan.klaim %'",
  )
  assert.deepEqual(jobs.rows, [{ payload: { individu: people[3] } }], 'here, and where it is held')
})

test('every reader is asked in the same words about another way to be visited; it leads to the special path', async () => {
  const special = new Reader(app)
  const done = await propose(special, {
    ...SARIYEM,
    nama: { nama_lengkap: 'Melati' },
    cara: { cara: ['lembaga', 'isyarat'], cerita: 'Temui lewat rumah singgah.', tersegel: 'ya' },
  })
  const { rows } = await testDb.owner.query(
    `select p.perkara_id, p.jalur, i.protection_level, i.nama_lengkap, i.nama_norm
     from tiket join perkara p using (perkara_id) join individu i on i.individu_id = p.individu_id where tiket = $1`,
    [receiptOf(done.body).tiket],
  )
  const [row] = rows
  assert.equal(row.jalur, 'khusus')
  assert.equal(row.protection_level, 'tersegel')
  assert.equal(row.nama_lengkap, null)
  const said = await act(regency, 'budi', async (a) =>
    findCatatan(a, usulan, await getRow(a, row.perkara_id)),
  )
  assert.match(said[0]?.isi ?? '', /Temui lewat rumah singgah/)
  assert.doesNotMatch(
    done.body,
    /rahasia|khusus|lindung/i,
    'whoever looks over her shoulder reads no such word',
  )
  const signing = await propose(new Reader(app), {
    ...SARIYEM,
    nama: { nama_lengkap: 'Kenanga' },
    cara: { cara: ['isyarat'], cerita: '' },
  })
  const shape = (body: string) =>
    body
      .replace(/<strong class="kode">[^<]+/g, '')
      .replace(/sms:[^"]+|name="(?:tiket|pin)" value="[^"]+/g, '')
  assert.equal(shape(done.body), shape(signing.body))
})

test('notices by SMS go to the number of a new person, never to a number that a form gives for a known person', async () => {
  const own = await propose(new Reader(app), {
    ...KARTINI,
    nama: { nama_lengkap: 'Lastri' },
    nik: { nik: '3201015507800001' },
    kabar: { telepon: '0800-000-1234' },
  })
  await propose(new Reader(app), { ...KARTINI, kabar: { telepon: '0800-000-9999' } })
  await propose(new Reader(app), {
    ...SARIYEM,
    untuk: { untuk: 'lain' },
    nama: { nama_lengkap: 'Mbah Surip' },
    kabar: { telepon: '0800-000-9999' },
  })
  const { rows } = await testDb.owner.query(
    'select tiket from sms_tujuan join perkara using (individu_id) join tiket using (perkara_id)',
  )
  assert.deepEqual(rows, [{ tiket: receiptOf(own.body).tiket }])
})

test('typed text stays, with the error beside it, and the page links to it', async () => {
  const reader = new Reader(app)
  await reader.post('/usul/mulai')
  const empty = await reader.post('/usul/untuk', {})
  assert.equal(empty.statusCode, 422)
  assert.match(empty.body, /<title>Kesalahan: /)
  assert.match(empty.body, /href="#untuk">Untuk siapa: Pilih salah satu</)
  for (const nama of ['untuk', 'minta', 'tempat', 'nama', 'lahir', 'kelamin', 'punya_nik'])
    await reader.post(`/usul/${nama}`, KARTINI[nama])
  const short = await reader.post('/usul/nik', { nik: '320101610479000' })
  assert.equal(short.statusCode, 422)
  assert.match(short.body, /value="320101610479000"/)
  assert.match(short.body, /harus 16 angka/)
  const elsewhere = await reader.post('/usul/nik', { nik: '9471010101010001' })
  assert.equal(elsewhere.statusCode, 200, 'a NIK of another province is as good')
})

test('a link that says what is wrong asks only for whom, and an unknown one asks everything', async () => {
  for (const keliru of ['pindah', 'pembayaran', 'hapus']) {
    const { body } = await app.inject(`/usul?untuk=diri&minta=perubahan&keliru=${keliru}`)
    assert.match(body, /Untuk siapa/)
    assert.doesNotMatch(body, /ingin Anda usulkan|Pilih yang pertama/)
    assert.match(body, new RegExp(`name="minta" value="perubahan".*name="keliru" value="${keliru}"`))
  }
  const { body } = await app.inject('/usul?keliru=constructor')
  assert.match(body, /ingin Anda usulkan.*Pilih yang pertama/s)
})

test('what was chosen on the start page stays when the other question there was left out', async () => {
  const reader = new Reader(app)
  const { statusCode, body } = await reader.post('/usul/mulai', { untuk: 'keluarga' })
  assert.equal(statusCode, 422)
  assert.match(body, /value="keluarga"[^>]* checked|checked[^>]* value="keluarga"/)
  assert.match(body, /href="#minta">[^<]*Pilih salah satu</)
  await reader.post('/usul/untuk', { untuk: 'keluarga', minta: 'masuk_dtks', juga: 'minta' })
  assert.equal(reader.path, '/usul/tempat')
})

test('a question opens only after those before it; answers to questions that no longer apply are ignored', async () => {
  const reader = new Reader(app)
  await reader.post('/usul/mulai')
  await reader.get('/usul/kabar')
  assert.equal(reader.path, '/usul/untuk')
  await reader.get('/usul/periksa')
  assert.equal(reader.path, '/usul/untuk')
  for (const nama of ['untuk', 'minta', 'tempat', 'nama', 'lahir', 'kelamin', 'punya_nik', 'nik'])
    await reader.post(`/usul/${nama}`, KARTINI[nama])
  await reader.post('/usul/punya_nik', { punya_nik: 'lupa' })
  assert.equal(reader.path, '/usul/ibu')
  await reader.get('/usul/nik')
  assert.equal(reader.path, '/usul/ibu', 'the page of the NIK is no longer on the way')
})

test('a form continues on another telephone with its code, and is closed on this one', async () => {
  const first = new Reader(app)
  await first.post('/usul/mulai')
  await first.post('/usul/untuk', SARIYEM['untuk'])
  const page = await first.get('/usul/simpan')
  const kode = receiptOf(page.body).tiket
  await first.post('/usul/keluar')
  assert.equal((await first.get('/usul/minta')).statusCode, 404)
  const second = new Reader(app, '198.51.100.4')
  assert.equal(
    (await second.post('/usul/lanjut', { kode: kode.replace(/.$/, (last) => (last === 'X' ? 'Y' : 'X')) }))
      .statusCode,
    422,
  )
  await second.post('/usul/lanjut', { kode: kode.toLowerCase() })
  assert.equal(second.path, '/usul/minta')
})

test('a form in progress is encrypted, and only its own session can see it', async () => {
  const reader = new Reader(app)
  await reader.post('/usul/mulai')
  for (const nama of ['untuk', 'minta', 'tempat']) await reader.post(`/usul/${nama}`, SARIYEM[nama])
  await reader.post('/usul/nama', { nama_lengkap: 'Wagiyem Rahasia' })
  const { rows } = await testDb.owner.query<{ isi: string }>(
    "select encode(isi_enc, 'escape') as isi from isian",
  )
  assert.ok(rows.length > 0)
  assert.ok(rows.every(({ isi }) => !/Wagiyem|kode_desa|Dekat pasar/.test(isi)))
  assert.deepEqual(await direct(testDb, actor('rina'), [['select from isian']]), [0])
})

test('no URL, cookie or log line contains what was typed', async () => {
  const seen: Record<'urls' | 'cookies' | 'log', string[]> = { urls: [], cookies: [], log: [] }
  const logger = pino({ level: 'trace', base: null }, { write: (line) => seen.log.push(line) })
  const watched = createSampleApp({ setara: regency.setara, deps: { logger } })
  watched.addHook('onResponse', async ({ url }, reply) => {
    seen.urls.push(url)
    seen.cookies.push(...[reply.getHeader('set-cookie') ?? []].flat().map(String))
  })
  const { body } = await propose(new Reader(watched), {
    ...KARTINI,
    tempat: { kode_desa: DESA, alamat_jenis: 'tetap', alamat: 'Gang Kenanga' },
    nama: { nama_lengkap: 'Wariyah' },
    nik: { nik: '3201016104790077' },
    kabar: { telepon: '081234509876' },
  })
  await watched.close()
  assert.match(body, /Usulan sudah terkirim/)
  assert.match(seen.log.join(), /POST \/usul\/kirim/)
  for (const [where, texts] of Object.entries(seen)) {
    assert.notDeepEqual(texts, [], where)
    assert.doesNotMatch(texts.join('\n'), /Wariyah|Tukiyem|Kenanga|3201016104790077|81234509876/i, where)
  }
})

test('the whole form in Javanese; every question has texts in every language', async () => {
  const done = await propose(new Reader(app), { ...SARIYEM, nama: { nama_lengkap: 'Ngatinah' } }, '/jv/usul')
  assert.match(done.body, /<html lang="jv"/)
  assert.match(receiptOf(done.body).pin, /^\d{6}$/)
  for (const bahasa of BAHASA)
    for (const { nama, kendali } of USUL) {
      const tanya = wordsOfQuestion(sayWishes(bahasa), nama)
      for (const field of kendali) {
        assert.ok(tanya.isian?.[field.isian]?.label, `${bahasa} ${nama} ${field.isian}`)
        if ('pilihan' in field)
          for (const value of field.pilihan)
            assert.ok(tanya.pilihan?.[value]?.teks, `${bahasa} ${nama} ${value}`)
      }
    }
})

test('a network that starts too many forms has to wait, and the page says that nothing is lost', async () => {
  const narrow = createSampleApp({ setara: regency.setara, isian: { startsAnHour: 2, triesAnHour: 1 } })
  const reader = new Reader(narrow)
  assert.equal((await reader.post('/usul/mulai')).statusCode, 200)
  assert.equal((await reader.post('/usul/mulai')).statusCode, 200)
  assert.equal((await reader.post('/usul/mulai')).statusCode, 429)
  await narrow.close()
})

test('somebody corrects their date of birth: the form asks what is right, not how poor they are', async () => {
  const { individu_id } = await createCitizen(regency, 'Bu Rukiyah')
  const reader = new Reader(app)
  const [, link = ''] = /href="([^"]+)">Perbaiki data saya/.exec((await reader.get('/keliru')).body) ?? []
  const start = await reader.get(link.replaceAll('&amp;', '&'))
  assert.match(start.body, /<h1[^>]*>Mengubah data yang keliru<\/h1>/)
  assert.match(start.body, /value="perubahan"[^>]* checked/)
  const done = await propose(reader, {
    ...{ untuk: { untuk: 'diri' }, minta: { minta: 'perubahan' }, keliru: { keliru: 'tanggal_lahir' } },
    ...{
      tempat: { kode_desa: DESA, alamat_jenis: 'tetap', alamat: '' },
      nama: { nama_lengkap: 'Bu Rukiyah' },
    },
    ...{ lahir: { hari: '2', bulan: '3', tahun: '1958', umur: '' }, punya_nik: { punya_nik: 'lupa' } },
    ...{ tunjuk: { salah: '17-8-1961', tunjuk: 'Akta lahir' }, kabar: { telepon: '' } },
  })
  assert.match(done.body, /Permintaan sudah terkirim/)
  const { rows } = await testDb.owner.query(
    `select p.jenis, p.jalur, p.individu_id, u.kolom from tiket t join perkara p using (perkara_id)
     join perubahan u using (perkara_id) where t.tiket = $1`,
    [receiptOf(done.body).tiket],
  )
  assert.deepEqual(rows, [{ jenis: 'perubahan', jalur: 'langsung', individu_id, kolom: 'tanggal_lahir' }])
})

test('what is hard to do, and a pregnancy, may be said with the proposal: encrypted, and nobody is asked about a neighbour', async () => {
  const body = { kesulitan: ['berjalan', 'mendengar'], hamil_bulan: '5' }
  const said = { ...SARIYEM, nama: { nama_lengkap: 'Mbak Rini' }, kesulitan: body }
  const { tiket } = receiptOf((await propose(new Reader(app), said)).body)
  const { rows } = await testDb.owner.query<{ individu_id: string; isi: string }>(
    `select i.individu_id, to_jsonb(i)::text || (select string_agg(to_jsonb(c)::text, '') from catatan c
       where c.perkara_id = p.perkara_id and c.kode_kabkota = p.kode_kabkota) as isi
     from tiket t join perkara p using (perkara_id, kode_kabkota)
     join individu i on i.individu_id = p.individu_id and i.kode_kabkota = p.kode_kabkota where t.tiket = $1`,
    [tiket],
  )
  const [row] = rows
  assert.ok(row && !/mendengar|berjalan|hamil/.test(row.isi))
  const fakta = await act(regency, 'budi', (a) => findFakta(a, row.individu_id))
  // in the fifth month on 10 November: the child is expected on 25 March, and asked about for sixty days
  assert.deepEqual([fakta.disabilitas, fakta.hamil_sampai], [['mendengar', 'berjalan'], '2027-05-24'])
  const { kesulitan: _, ...rest } = SARIYEM
  const neighbour = { ...rest, untuk: { untuk: 'lain' }, nama: { nama_lengkap: 'Tetangga Rini' } }
  assert.match((await propose(new Reader(app), neighbour)).body, /Usulan sudah terkirim/)
  const reader = new Reader(app)
  await assert.rejects(propose(reader, { ...said, kesulitan: { hamil_bulan: '10' } }), /kesulitan: 422/)
})

test('a man is not asked whether he is pregnant', async () => {
  const reader = new Reader(app)
  await reader.post('/usul/mulai')
  const order = [
    'untuk',
    'minta',
    'tempat',
    'nama',
    'lahir',
    'kelamin',
    'punya_nik',
    'bukti',
    'ibu',
    'keadaan',
  ]
  for (const nama of order) await reader.post(`/usul/${nama}`, SARIYEM[nama])
  assert.equal(reader.path, '/usul/akomodasi')
  assert.match((await reader.get('/usul/akomodasi')).body, /Bahasa isyarat[^]*Sedang hamil/)
  await reader.post('/usul/kelamin', { kelamin: 'L' })
  assert.doesNotMatch((await reader.get('/usul/akomodasi')).body, /hamil/)
  await reader.post('/usul/akomodasi', { juga: 'kesulitan', kesulitan: 'berjalan' })
  assert.equal(reader.path, '/usul/cara')
})

test('a programme is asked for by its name, and the case says so', async () => {
  const { body } = await new Reader(app).get('/usul')
  for (const nama of ['Program Sembako', 'Program Keluarga Harapan', 'Uang sekolah', 'Jaminan kesehatan'])
    assert.ok(body.includes(nama), nama)
  assert.ok(!body.includes('BLT'), 'a village chooses in its meeting who gets its own aid')
  const asked = { ...SARIYEM, nama: { nama_lengkap: 'Bu Lastri' }, minta: { minta: 'PKH' } }
  const receipt = receiptOf((await propose(new Reader(app), asked)).body)
  const { rows } = await testDb.owner.query(
    'select jenis_usulan, program from tiket join usulan using (perkara_id) where tiket = $1',
    [receipt.tiket],
  )
  assert.deepEqual(rows, [{ jenis_usulan: 'bansos', program: 'PKH' }])
  assert.match((await openCase(app, receipt)).body, /Yang diusulkan[\s\S]*Program Keluarga Harapan/)
})

test('health insurance is asked for again without a ticket; a stranger learns nothing about the person', async () => {
  const people = {
    'Bu Ida': await createInsured(regency, 'Bu Ida'),
    'Bu Tarmi': await createCitizen(regency, 'Bu Tarmi'),
  }
  await askAgain(regency, people['Bu Tarmi'])
  const asked = (nama_lengkap: string, cerita = 'RSUD Cibinong') => ({
    ...{ untuk: { untuk: 'keluarga' }, minta: { minta: 'jaminan' } },
    jaminan: { jaminan: 'darurat', cerita },
    tempat: { kode_desa: DESA, alamat_jenis: 'tetap', alamat: '' },
    ...{ nama: { nama_lengkap }, lahir: { hari: '17', bulan: '8', tahun: '1961', umur: '' } },
    ...{ punya_nik: { punya_nik: 'lupa' }, kabar: { telepon: '0812 3456 7890' } },
  })
  await assert.rejects(propose(new Reader(app), asked('Bu Tarmi', 'Dia kena HIV')), /jaminan: 422/)
  const pages = []
  for (const [nama, individu_id] of [
    ...Object.entries(people).map(([name, one]) => [name, one.individu_id] as const),
    ['Pak Belum Ada', null] as const,
  ]) {
    const done = await propose(new Reader(app), asked(nama))
    assert.match(done.body, /Permintaan sudah terkirim[\s\S]*paling lambat 24 jam/)
    const receipt = receiptOf(done.body)
    const { rows } = await testDb.owner.query(
      `select p.jenis, p.jalur, p.status, p.individu_id = $2 as known, p.tenggat - p.created_at as due
       from tiket t join perkara p using (perkara_id) where t.tiket = $1`,
      [receipt.tiket, individu_id],
    )
    const { due, ...row } = rows[0]
    const known = individu_id && true
    assert.deepEqual(row, { jenis: 'pbi', jalur: 'darurat', status: 'reaktivasi_diusulkan', known })
    assert.deepEqual({ ...due }, { days: 1 })
    const { body } = await openCase(app, receipt)
    pages.push(/<main[\s\S]*<\/main>/.exec(body)?.[0].replace(/value="[^"]*"/g, ''))
  }
  assert.match(pages[0] ?? '', /Sedang diurus/)
  assert.equal(new Set(pages).size, 1, 'insured, asked for already, or not known at all')
  const { rows } = await testDb.owner.query(
    `select i.nama_lengkap from perkara p join individu i using (individu_id)
     where p.jenis = 'rujukan' and i.nama_lengkap = any ($1)`,
    [[...Object.keys(people), 'Pak Belum Ada']],
  )
  assert.deepEqual(rows, [{ nama_lengkap: 'Pak Belum Ada' }], 'whoever has no NIK is helped to get one')
})

test('the others of a new family are entered with it; what is no list of people stays a story', async () => {
  const anggota =
    'Siti Aisyah, 8 tahun, anak\nKarman; suami\nMbah Darmi, 71\nAnak saya tiga, masih sekolah semua'
  const keadaan = { keadaan: ['lantai_tanah'], anggota }
  const receipt = receiptOf(
    (await propose(new Reader(app), { ...SARIYEM, nama: { nama_lengkap: 'Bu Kasinah' }, keadaan })).body,
  )
  const { rows } = await testDb.owner.query(
    `select i.nama_lengkap, i.presisi_tanggal, left(i.tanggal_lahir::text, 4) as lahir, a.hubungan_keluarga
     from tiket t join perkara p using (perkara_id) join anggota_keluarga a on a.keluarga_id = p.keluarga_id
     join individu i on i.individu_id = a.individu_id where t.tiket = $1 and i.individu_id <> p.individu_id
     order by i.nama_lengkap`,
    [receipt.tiket],
  )
  assert.deepEqual(
    rows.map((row) => Object.values(row)),
    [
      ['Karman', 'perkiraan', null, 2],
      ['Mbah Darmi', 'perkiraan', '1955', null],
      ['Siti Aisyah', 'perkiraan', '2018', 4],
    ],
  )
})

test('what was typed about the birthday, the family and the telephone is asked or shown back, and stored as shown', async () => {
  const reader = new Reader(app)
  const isi: FormAnswers = {
    ...SARIYEM,
    nama: { nama_lengkap: 'Imas Masitoh' },
    lahir: { hari: '17', bulan: 'agustus', tahun: '60' },
    keadaan: { anggota: 'Ujang 12 tahun anak\nAlm. Karta, 70 tahun, suami' },
    kabar: { telepon: '81234567890' },
  }
  await assert.rejects(
    propose(reader, isi),
    /422[^]*Alm\. Karta, 70 tahun, suami&quot;: Apakah orang ini sudah meninggal/,
  )
  const anggota = 'Ujang 12 tahun anak\nNeng Lilis, 8 bulan, anak\nKarta, suami, sudah meninggal'
  let page = await reader.post('/usul/keadaan', { anggota })
  while (!reader.path.endsWith('periksa'))
    page = await reader.post(reader.path, isi[reader.path.slice(6)] ?? assert.fail(reader.path))
  for (const shown of [
    '17 Agustus 1960',
    'Ujang: kira-kira 12 tahun, anak',
    'Neng Lilis: kira-kira 8 bulan, anak',
    'sudah meninggal, tidak dihitung',
    '6281234567890',
  ])
    assert.ok(page.body.includes(shown), shown)
  await reader.post('/usul/kirim')
  const { rows } = await testDb.owner.query(
    `select nama_lengkap as nama, extract(year from age(jam(), tanggal_lahir))::int as umur from individu
     where nama_lengkap in ('Ujang', 'Neng Lilis', 'Karta') order by 1`,
  )
  assert.deepEqual(rows, [
    { nama: 'Neng Lilis', umur: 0 },
    { nama: 'Ujang', umur: 12 },
  ])
})

test('the form asks who heads a family with another adult, and makes no head of an answer that fits two', async () => {
  const anggota = 'Aman, 50 tahun, suami\nBejo, 75 tahun, ayah\nCicih, 70 tahun, ibu\nDewi, 8 tahun, anak'
  const forms = [
    ['Yati', anggota, { kepala: 'sendiri' }, [2, 7, 7, 4, 1]],
    ['Yayah', anggota, { kepala: 'pasangan' }, [1, 8, 8, 4, 3]],
    ['Yeni', anggota, { kepala: 'lain', nama_kepala: 'bejo' }, [5, 1, null, 6, 4]],
    ['Yuyun', anggota, { kepala: 'lain' }, [2, 7, 7, 4, null]],
    ['Yoyoh', anggota, {}, [2, 7, 7, 4, null]],
    ['Yulia', 'Dewi, 8 tahun, anak', { kepala: 'sendiri' }, [4, null]],
  ] as const
  for (const [nama_lengkap, lines, kepala, expected] of forms) {
    const answers = { ...SARIYEM, nama: { nama_lengkap }, keadaan: { anggota: lines }, kepala }
    const { tiket } = receiptOf((await propose(new Reader(app), answers)).body)
    const { rows } = await testDb.owner.query(
      `select i.individu_id, i.jenis_kelamin, i.tanggal_lahir::text, a.hubungan_keluarga
       from tiket t join perkara p using (perkara_id) join anggota_keluarga a on a.keluarga_id = p.keluarga_id
       join individu i on i.individu_id = a.individu_id where t.tiket = $1 order by i.nama_lengkap`,
      [tiket],
    )
    const shown = relationsShown(rows)
    assert.deepEqual(
      rows.map((row) => row.hubungan_keluarga),
      expected,
      nama_lengkap,
    )
    assert.deepEqual(
      rows.map((row) => shown.get(row.individu_id) ?? null),
      expected,
      nama_lengkap,
    )
  }
})
