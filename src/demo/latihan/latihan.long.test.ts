import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import type { FastifyInstance } from 'fastify'
import { createTestDatabase } from '../../../test/support/database.ts'
import { linksOf, navOf } from '../../../test/support/pages/menu.ts'
import { Trainee } from '../../../test/support/pages/trainee.ts'
import { createWholeApp } from '../../../test/support/whole-app.ts'
import { openFileStore } from '../../platform/keys/file-store.ts'
import { setClock } from '../../platform/db/schema/clock.ts'
import { PIHAK, recordPihakLuar } from '../../platform/db/installation/pihak.ts'
import { withClient } from '../../platform/db/prepare-database.ts'
import { createKeystoreForTest } from '../../../test/support/keystore.ts'
import { ACTS } from '../../main/assembly/features.ts'
import { createSetaraApp } from '../../main/server/public-app.ts'
import { kindsOf } from '../../core/perkara/office/declared.ts'
import { PERAN_PETUGAS } from '../../core/petugas/petugas.ts'
import { loadWilayah } from '../../core/wilayah/wilayah.ts'
import { idOfAct, Officer } from '../simulasi/month/client.ts'
import { EXERCISES, exercisesOf } from './exercises.ts'
import { Practice } from './practice.ts'
import { isInTurn } from '../../../test/support/turns.ts'

// The 23rd: the windows of the month have long closed, but not for those who practise.
const testDb = await createTestDatabase()
after(() => testDb.close())
await testDb.owner.query(`update installation set jenis = 'latihan'`)
let today = ''
await setDay('2026-11-23')
const keystore = createKeystoreForTest()
const deps = { db: testDb.db, keystore, berkas: openFileStore(testDb.db, keystore) }
const { whole, app: real } = createWholeApp({ testDb, setara: deps }, 'latihan')
const residents = ['Bu Sariyem', 'Pak Karto', 'Mama Yohana'].map((nama_lengkap) => ({
  ...{ nama_lengkap, tanggal_lahir: '1961-08-17', jenis_kelamin: 'P' as const, kode_desa: '', nik: null },
}))
const practice = new Practice({ ...deps, wilayah: loadWilayah(), kode_kabkota: '3201', residents })
const app = createSetaraApp(whole, undefined, undefined, practice)
const address = await app.listen({ host: '127.0.0.1', port: 0 })
const { admin } = await practice.open(address)
after(() => app.close())

/** The clock goes on, because a seed is promised before it is opened. */
async function setDay(day: string): Promise<void> {
  today = day
  await setClock(
    testDb.owner,
    `timestamptz '${day}T09:00:00+07:00' + (now() - timestamptz '${new Date().toISOString()}')`,
  )
}

/** Sends a form, or opens a page, as a browser with this cookie. */
async function ask(
  cookie: string,
  url: string,
  typed?: Readonly<Record<string, string>>,
  on: FastifyInstance = app,
) {
  const form = typed && new URLSearchParams(typed).toString()
  return on.inject({
    ...{ method: form === undefined ? 'GET' : 'POST', url, remoteAddress: '10.0.0.1' },
    headers: {
      ...{ cookie, accept: 'text/html', host: 'localhost', origin: 'http://localhost' },
      ...(form !== undefined && { 'content-type': 'application/x-www-form-urlencoded' }),
    },
    ...(form !== undefined && { payload: form }),
  })
}

async function enter(nama: string, peran: string): Promise<string> {
  const answer = await ask('', '/latihan', { nama, peran })
  assert.equal(answer.headers.location, '/petugas/latihan', answer.body)
  return String(answer.headers['set-cookie']).split(';')[0] ?? ''
}

/** Starts an exercise and returns the case that was prepared for it. */
async function start(cookie: string, kode: string): Promise<string> {
  const { headers, body } = await ask(cookie, `/petugas/latihan/${kode}`, {})
  return /\/petugas\/kasus\/(\S+)/.exec(headers.location ?? '')?.[1] ?? assert.fail(body)
}

async function decide(cookie: string, id: string, langkah: string): Promise<void> {
  const [, urutan = ''] = /urutan" value="(\d+)"/.exec((await ask(cookie, `/petugas/kasus/${id}`)).body) ?? []
  const typed = { [`${id}.langkah`]: langkah, [`${id}.urutan`]: urutan, peristiwa_id: crypto.randomUUID() }
  const { statusCode, body } = await ask(cookie, `/petugas/kasus/${id}`, typed)
  assert.equal(statusCode, 303, body)
}

test('an exercise on a case is recognised by a step of its role', () => {
  for (const { apa, ke, peran, kode } of EXERCISES.filter((one) => !one.apa.includes('.'))) {
    const steps = kindsOf(ACTS).flatMap(({ kind }) => kind.steps.filter((step) => step.tindakan === apa))
    assert.ok(
      steps.some((step) => step.peran === peran && (ke ?? step.ke) === step.ke),
      kode,
    )
  }
})

test('a verifier practises on a case of their own; only the asked result counts, and it can be done again', async () => {
  const budi = await enter('Budi Santoso', 'verifikator')
  const first = await start(budi, 'verifikator.layak')
  const page = await ask(budi, `/petugas/kasus/${first}`)
  assert.match(
    page.body,
    /Latihan\.<\/strong>.*Nyatakan layak/s,
    'every page says that this is practice, and what to do',
  )
  await decide(budi, first, 'verifyUsulan.perlu_verifikasi_ulang')
  assert.match((await ask(budi, '/petugas/latihan')).body, /0 dari 8 selesai/)
  assert.equal(navOf((await ask(budi, '/petugas')).body).length, 6, 'practice adds no entry to the menu')
  const second = await start(budi, 'verifikator.layak')
  assert.notEqual(second, first)
  await decide(budi, second, 'verifyUsulan.layak')
  assert.match((await ask(budi, '/petugas/latihan')).body, /1 dari 8 selesai/)
  const again = await enter(' budi santoso ', 'verifikator')
  assert.match((await ask(again, '/petugas/latihan')).body, /1 dari 8 selesai/, 'the same name goes on')
})

test('the administrator sees who has finished which; others see only their own', async () => {
  const ani = await enter('Ani Wijaya', 'operator_desa')
  await decide(ani, await start(ani, 'operator_desa.daftar'), 'listUsulan.daftar_awal')
  const [cookie = ''] = String(
    (await ask('', '/petugas/masuk/token', { token: admin })).headers['set-cookie'],
  ).split(';')
  const { body } = await ask(cookie, '/petugas/latihan')
  assert.match(body, /Ani Wijaya.*Masukkan usulan ke daftar awal.*Budi Santoso.*Nyatakan layak/s)
  assert.doesNotMatch((await ask(ani, '/petugas/latihan')).body, /Budi Santoso/)
  assert.equal((await ask('', '/latihan', { nama: 'Siapa Saja', peran: 'admin_kabkota' })).statusCode, 422)
})

/** What hints name on a page after the first. */
const LATER = [
  'Ditemui',
  'Belum, akan dicoba lagi',
  'Tempat tinggal tetap',
  'Tarik atas permintaan',
  'Bukan dari daftar kami',
]

test('every exercise can be prepared, and its page has what its hint quotes', startAll)

async function startAll(): Promise<void> {
  for (const peran of PERAN_PETUGAS) {
    const own = exercisesOf(peran, practice.luar)
    if (own.length === 0 || peran === 'admin_kabkota' || peran === 'pusdatin') continue
    const cookie = await enter('Wati', peran)
    for (const { kode, petunjuk } of own) {
      const { statusCode, headers, body } = await ask(cookie, `/petugas/latihan/${kode}`, {})
      assert.equal(statusCode, 303, `${kode} ${body}`)
      const page = await ask(cookie, headers.location ?? '')
      assert.ok([200, 303].includes(page.statusCode), `${kode} ${page.body}`)
      const texts = page.body.split(/<[^>]*>/).map((text) => text.trim().replace(/\d+/, '…'))
      for (const [, label = ''] of petunjuk.matchAll(/"([^"]+)"/g))
        assert.ok(LATER.includes(label) || texts.some((text) => text.startsWith(label)), `${kode} ${label}`)
    }
  }
}

test('a register without practice lets nobody in by name', async () => {
  assert.equal((await ask('', '/latihan', { nama: 'Budi', peran: 'verifikator' }, real)).statusCode, 404)
})

test('each minister decides another month', async () => {
  const months = []
  for (const nama of ['Bu Menteri', 'Pak Wakil']) {
    const cookie = await enter(nama, 'menteri')
    const { headers } = await ask(cookie, '/petugas/latihan/menteri.tetapkan', {})
    const { body } = await ask(cookie, headers.location ?? '')
    const ids = [...body.matchAll(/peristiwa_id(?:=|" value=")([0-9a-f-]{36})/g)].map(([, id]) => id)
    months.push(ids.at(-1))
  }
  assert.notEqual(months[0], months[1])
})

test('a reading exercise that an earlier version has stored is no longer shown or counted', async () => {
  const cookie = await enter('Pak Audit', 'auditor')
  await testDb.owner.query(`insert into latihan (latihan_id, petugas_id, peran, kode, apa, kode_kabkota)
    select petugas_id, petugas_id, 'auditor', 'auditor.mutu', 'latihan.baca', '3201' from petugas where nama = 'Pak Audit'`)
  const { body } = await ask(cookie, '/petugas/latihan')
  assert.match(body, /Belum ada latihan terbimbing/)
  assert.doesNotMatch(body, /Sudah saya baca|Latihan berikutnya|dari \d selesai/)
})

type Play = (one: Trainee) => Promise<void>
const FORM = 'name="peristiwa_id"'

async function fill(one: Trainee, link: RegExp, typed: Readonly<Record<string, string>> = {}): Promise<void> {
  await one.follow(link)
  assert.equal(await one.isDone(), false, `ticked before ${link}`)
  await one.send(FORM, typed)
}

function tellDeath(sumber: string, arah = 'meninggal'): Play {
  return (one) => fill(one, /tellKematian/, { arah, sumber, bukti: 'Bertemu anaknya dan ketua RT.' })
}
const reportBirth: Play = (one) =>
  fill(one, /reportKelahiran/, { jenis_kelamin: 'P', bukti: 'Surat dari bidan.' })
const confirm: Play = (one) => one.send(`Latihan ${one.nama}`)
const paperOf = () => ({ nomor_dokumen: 'TT 460/12', tanggal_dokumen: today })

function recordAnswer(isi_jawaban: string): Play {
  return async (one) => {
    await fill(one, /typeJawaban/, { isi_jawaban })
    await fill(one, /recordJawaban/, paperOf())
  }
}

async function payRound(one: Trainee): Promise<void> {
  await one.follow(/\/tunai/)
  const serah = [...one.page.matchAll(/name="serah" value="([^"]+)"/g)].map(([, key = '']) => key)
  assert.equal(serah.length, 2)
  assert.equal(await one.isDone(), false)
  await one.send(FORM, { serah })
}

const IN_BOTH: Readonly<Record<string, Play>> = {
  'operator_desa.kematian': tellDeath('keluarga'),
  'petugas_lapangan.kematian': tellDeath('kunjungan'),
  'operator_desa.kelahiran': reportBirth,
  'verifikator.kelahiran': reportBirth,
  'kepala_opd.tahap': confirm,
  'verifikator.tahap': (one) => fill(one, /openTahap/),
  'verifikator.bayar': payRound,
  'operator_desa.bayar': async (one) => {
    await fill(one, /openTahapDesa/)
    await payRound(one)
  },
}
const ONLY_ALONE: Readonly<Record<string, Play>> = {
  'kepala_opd.berkas': async (one) => {
    for (const { href } of linksOf(one.page))
      if (href.includes('/berkas/')) await one.follow(new RegExp(href))
  },
  'verifikator.serahkan': (one) => fill(one, /recordPenyerahan/, paperOf()),
  'kepala_opd.serahkan': confirm,
  'verifikator.jawaban': recordAnswer('menerima'),
  'kepala_opd.jawaban': confirm,
}

async function begin(nama: string, kode: string): Promise<Trainee> {
  const one = new Trainee(app, nama)
  await one.start(kode.split('.')[0] ?? '', kode)
  return one
}

/** The exercises of both modes take turns between them. */
function testEach(mode: string, turn: number, own: Readonly<Record<string, Play>> = {}): void {
  const shared = Object.entries(IN_BOTH).filter((_, n) => isInTurn(n, turn))
  for (const [kode, play] of [...shared, ...Object.entries(own)])
    test(`${mode}: two start ${kode} at once, and each is ticked by their own work`, async () => {
      const both = await Promise.all(['Eka', 'Dwi'].map((nama) => begin(`${nama} ${kode} ${today}`, kode)))
      for (const one of both) {
        assert.equal(await one.isDone(), false)
        await play(one)
        assert.equal(await one.isDone(), true)
      }
    })
}

testEach('with the ministry', 0)

test('when the ministry leaves, its roles go, the hand-over comes, and what was done stays', async () => {
  const [budi, minister] = [await enter('Budi Santoso', 'verifikator'), await enter('Bu Menteri', 'menteri')]
  assert.equal((await ask(budi, '/petugas/latihan/verifikator.serahkan', {})).statusCode, 404)
  assert.match((await ask('', '/')).body, /value="menteri"/)
  await withClient(whole.urls.setara_migrasi, (owner) => recordPihakLuar(owner, PIHAK))
  await practice.open(address)
  assert.doesNotMatch((await ask('', '/')).body, /value="(menteri|camat|dukcapil)"/)
  assert.equal((await ask('', '/latihan', { nama: 'Bu Menteri', peran: 'menteri' })).statusCode, 409)
  assert.notEqual(
    (await ask(minister, '/petugas/latihan/menteri.tetapkan', {})).headers.location,
    '/petugas/penetapan',
  )
  assert.match((await ask(budi, '/petugas/latihan')).body, /1 dari 10 selesai/)
  await start(budi, 'verifikator.jawaban')
})

test('alone, on the last day of the year, every exercise can be prepared', async () => {
  await setDay('2026-12-31')
  await startAll()
})

testEach('alone', 1, ONLY_ALONE)

test('alone, the learners take the month’s own list through its letter to a hand-over', async () => {
  const month = await ask(await enter('Bu Kadis', 'kepala_opd'), '/petugas/bulan?langkah=3')
  assert.match(month.body, /pengesahan\/freezeBatch/)
  assert.doesNotMatch(month.body, /sudah dikunci/, 'the exercises’ hand-overs have frozen no list')
  const head = new Officer(address, await practice.enter('Bu Kadis', 'kepala_opd'))
  const verifier = new Officer(address, await practice.enter('Budi Santoso', 'verifikator'))
  const regent = {
    kode_kabkota: '3201',
    nama: 'Pak Bupati',
    jabatan: 'kepala_daerah',
    dasar: 'SK 4/2021',
    mulai: today,
  }
  await new Officer(address, admin).act('penandatangan', 'recordPenandatangan', '', regent)
  const list = { kode_kabkota: '3201', kegiatan: 'usulan' }
  const { pengesahan_id, kode_cek, jumlah } = await head.act<{
    pengesahan_id: string
    kode_cek: string
    jumlah: number
  }>('pengesahan', 'freezeBatch', '', { ...list, periode: '2026-12' })
  const letter = {
    nomor_surat: '460/1',
    tanggal_surat: today,
    penandatangan_id: idOfAct('recordPenandatangan', ''),
  }
  await head.act('pengesahan', 'printSurat', '', { pengesahan_id, ...letter })
  const berkas = await verifier.upload(await head.download(`/petugas/pengesahan/${pengesahan_id}/surat.pdf`))
  await verifier.act('pengesahan', 'recordPengesahan', '', {
    pengesahan_id,
    tanda_tangan: 'basah',
    berkas,
    kode_cek,
  })
  await head.act('pengesahan', 'recordPengesahan', '', {})
  const prepared = await head.act<object>('penyerahan', 'preparePenyerahan', '', list)
  await verifier.act('penyerahan', 'recordPenyerahan', '', { ...prepared, ...paperOf() })
  assert.deepEqual(await head.act('penyerahan', 'recordPenyerahan', '', {}), { kasus_diserahkan: jumlah })
})

test('on the first of a month too, another result than the asked one ticks nothing', async () => {
  await setDay('2027-01-01')
  const wrong: readonly [string, Play][] = [
    ['operator_desa.kematian', tellDeath('keluarga', 'hidup')],
    ['petugas_lapangan.kematian', tellDeath('keluarga')],
    [
      'verifikator.kelahiran',
      (one) => fill(one, /recordKehamilan/, { perkiraan_lahir: '2027-03-01', bukti: 'Buku KIA.' }),
    ],
    ['verifikator.jawaban', recordAnswer('ditolak')],
    [
      'verifikator.bayar',
      async (one) => {
        const program = /D3201_\w+/.exec(one.reader.path)?.[0] ?? ''
        const unpaid = { program, periode: '2027-01', peristiwa_id: crypto.randomUUID() }
        assert.equal((await one.reader.post('/petugas/pembayaran/closeTahap', unpaid)).statusCode, 409)
      },
    ],
  ]
  for (const [kode, play] of wrong) {
    const one = await begin('Tri', kode)
    await play(one)
    assert.equal(await one.isDone(), false, kode)
  }
})
