import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { after, before, test } from 'node:test'
import type { FastifyInstance } from 'fastify'
import { createTestDatabase, type TestDatabase } from '../../../../test/support/database.ts'
import { holderOf, sendOffice } from '../../../../test/support/cases.ts'
import {
  act,
  actor,
  createRegency,
  createCitizen,
  DESA,
  type Regency,
} from '../../../../test/support/regency.ts'
import { findFakta } from '../../../core/penduduk/open-individu.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { openModel } from '../../../records/linkage/score-online.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { createSampleApp } from '../../../../test/support/citizen/citizen-app.ts'
import { openTicket } from '../../../administration/akses/ticket/holder.ts'
import { declareUsulan } from '../../../intake/usulan/declare-usulan.ts'
import { type TypedSheet, SHEET_FIELDS, readEntry } from './entry.ts'
import { givePin } from '../../../administration/loket/give-pin.ts'
import { addEntryRoutes } from './entry-routes.tsx'
import { createNomorFormulir, qrFormulir, caseOfFormulir } from './form-words.ts'

const padan = openModel(readFileSync('data/pemadanan/model-individu.json', 'utf8'))

let testDb: TestDatabase
let regency: Regency
let app: FastifyInstance
before(async () => {
  testDb = await createTestDatabase()
  regency = await createRegency(testDb)
  const who: Readonly<Record<string, 'rina' | 'budi'>> = {
    'token-rina-operator': 'rina',
    'token-budi-verifikator': 'budi',
  }
  app = createSampleApp({
    deps: {
      findActor: async (token) => (who[token] ? actor(who[token]) : null),
      routes: [
        (to) =>
          addEntryRoutes(to, { ...regency.setara, wilayah: loadWilayah(), sms: '1500', padan: () => padan }),
      ],
    },
  })
})
after(async () => {
  await app.close()
  await testDb.close()
})

const EMPTY = Object.fromEntries(SHEET_FIELDS.map((name) => [name, ''])) as TypedSheet
const RINA = 'token-rina-operator'

function paper(change: Record<string, string> = {}): Record<string, string> {
  return {
    nomor: qrFormulir(createNomorFormulir()),
    untuk: 'diri',
    kode_desa: DESA,
    alamat: 'RT 2 RW 3, dekat langgar',
    nama_lengkap: 'Sariyem',
    hari: '7',
    bulan: '3',
    tahun: '1961',
    tanpa_nik: 'ya',
    nama_ibu_kandung: 'Ponirah',
    lantai_tanah: 'ya',
    telepon: '0800 000 0001',
    setuju: 'ya',
    ...change,
  }
}

function post(fields: Record<string, string>, token = RINA, path = '/petugas/formulir') {
  return app.inject({
    method: 'POST',
    url: path,
    payload: new URLSearchParams(fields).toString(),
    headers: {
      'content-type': 'application/x-www-form-urlencoded',
      accept: 'text/html',
      authorization: `Bearer ${token}`,
    },
  })
}

/** Ticket and PIN as they are on the receipt. */
function receiptOf(body: string): { tiket: string; pin: string } {
  const [tiket = '', pin = ''] = [...body.matchAll(/<dd>([^<]+)<\/dd>/g)].map(([, text = '']) =>
    text.replaceAll(' ', ''),
  )
  return { tiket, pin }
}

test('a sheet for another person gives a neighbour’s ticket, and its number is neither hers nor told of her', async () => {
  for (const [untuk, nama_lengkap, isHers] of [
    ['lain', 'Mbah Tukinem', false],
    ['keluarga', 'Pak Wagiman', true],
  ] as const) {
    const { tiket } = receiptOf((await post(paper({ untuk, nama_lengkap, sama: 'lain' }))).body)
    const { rows } = await testDb.owner.query(
      `select p.individu_id, t.pengusul, s.individu_id is not null as "hasSms" from tiket t
       join perkara p using (perkara_id) left join sms_tujuan s using (individu_id) where t.tiket = $1`,
      [tiket],
    )
    const { individu_id, pengusul, hasSms } = rows[0]
    const { telepon } = await act(regency, 'budi', (own) => findFakta(own, individu_id))
    assert.deepEqual([pengusul, hasSms, telepon !== null], [untuk, isHers, isHers])
  }
})

test('a paper form becomes a normal case: its ticket and PIN open it', async () => {
  const fields = paper({ isyarat: 'ya' })
  const answer = await post(fields)
  assert.equal(answer.statusCode, 200)
  assert.equal(answer.headers['cache-control'], 'no-store')
  const receipt = receiptOf(answer.body)
  assert.match(receipt.tiket, /^[0-9A-Z]{12}$/)
  assert.match(receipt.pin, /^\d{6}$/)
  assert.doesNotMatch(answer.body, /Sariyem|Ponirah|1961|0800/, 'no name, no date, no number on the receipt')
  assert.match(answer.body, /SMS ke 1500/)
  const holder = await openTicket(regency.setara, receipt.tiket, receipt.pin)
  assert.equal(holder?.kode_kabkota, '3201')
  const { rows } = await testDb.owner.query(
    `select p.status, p.jalur, p.kanal, u.sumber_usulan, i.nama_lengkap, i.nomor_sementara is not null as sementara,
       h.lantai_tanah, h.tanpa_jamban, h.sumber, s.berhenti, r.status as rujukan,
       (select count(*)::int from catatan c where c.perkara_id = p.perkara_id and c.kode_kabkota = p.kode_kabkota) as catatan
     from tiket t join perkara p using (perkara_id, kode_kabkota) join usulan u using (perkara_id, kode_kabkota)
     join individu i on i.individu_id = p.individu_id and i.kode_kabkota = p.kode_kabkota
     join hunian h on h.keluarga_id = p.keluarga_id and h.kode_kabkota = p.kode_kabkota
     join sms_tujuan s on s.individu_id = p.individu_id and s.kode_kabkota = p.kode_kabkota
     join perkara r on r.akar_id = p.perkara_id and r.jenis = 'rujukan' and r.kode_kabkota = p.kode_kabkota
     where t.tiket = $1`,
    [receipt.tiket],
  )
  assert.deepEqual(rows, [
    {
      status: 'diajukan',
      jalur: 'khusus',
      kanal: 'kertas',
      sumber_usulan: 'warga',
      nama_lengkap: null,
      sementara: true,
      lantai_tanah: true,
      tanpa_jamban: null,
      sumber: 'warga',
      berhenti: null,
      rujukan: 'dibuka',
      catatan: 1,
    },
  ])
})

test('the same sheet typed in twice is one case; its maker can get a new PIN', async () => {
  const fields = paper({ nama_lengkap: 'Made Sudarsana', isyarat: '' })
  const first = receiptOf((await post(fields)).body)
  const second = await post({ ...fields, nama_lengkap: 'Orang Lain' })
  assert.match(second.body, /sudah pernah dimasukkan/)
  assert.ok(second.body.includes(first.tiket))
  assert.ok(!second.body.includes(first.pin))
  const third = receiptOf((await post({ nomor: fields['nomor'] ?? '' }, RINA, '/petugas/formulir/pin')).body)
  assert.equal(third.tiket, first.tiket)
  assert.ok(await openTicket(regency.setara, third.tiket, third.pin))
  assert.notEqual(third.pin, first.pin)
  assert.equal(await openTicket(regency.setara, first.tiket, first.pin), null)
})

test("for a case on the special path the village office can't create a new PIN; the Dinas Sosial can", async () => {
  const fields = paper({ nama_lengkap: 'Laras Kusuma', isyarat: 'ya' })
  const { tiket, pin } = receiptOf((await post(fields)).body)
  const again = await post(fields)
  assert.match(again.body, /PIN baru dibuat di Dinas Sosial/)
  assert.doesNotMatch(again.body, /formulir\/pin"/)
  await assert.rejects(
    sendOffice(regency, 'rina', givePin, { peristiwa_id: uuidFrom(tiket, 'rina'), tiket }),
    { code: 'perkara.tidak_ada' },
  )
  const given = await sendOffice(regency, 'budi', givePin, {
    peristiwa_id: uuidFrom(tiket, 'budi'),
    tiket: tiket.toLowerCase(),
  })
  assert.ok(await openTicket(regency.setara, tiket, given.pin))
  assert.equal(await openTicket(regency.setara, tiket, pin), null)
})

test('sent twice in parallel: one receipt, and one message that the sheet is known', async () => {
  const fields = paper({ nama_lengkap: 'Mama Yohana' })
  const answers = await Promise.all([post(fields), post(fields)])
  assert.deepEqual(
    answers.map(({ statusCode }) => statusCode),
    [200, 200],
  )
  assert.equal(
    answers.filter(({ body }) => body.includes('<h1 class="govuk-heading-l">Tanda terima</h1>')).length,
    1,
  )
})

test('each error has a link to its box, and everything that was typed is still there', async () => {
  const fields = paper({ nama_lengkap: '', nik: '123', tanpa_nik: '', telepon: 'besok' })
  const answer = await post(fields)
  assert.equal(answer.statusCode, 422)
  assert.match(answer.body, /<title>Kesalahan: /)
  for (const box of ['nama_lengkap', 'nik', 'telepon'])
    assert.match(answer.body, new RegExp(`href="#${box}"`))
  assert.match(answer.body, /value="123"/)
  assert.match(answer.body, /value="besok"/)
  assert.match(answer.body, /value="RT 2 RW 3, dekat langgar"/)
  assert.match(answer.body, /name="lantai_tanah"[^>]*checked/)
  assert.match(answer.body, /value="diri"[^>]*checked/)
  const names = [...answer.body.matchAll(/name="(\w+)"/g)].map(([, name]) => name)
  assert.deepEqual(
    [...new Set(names)].filter((name) => name !== 'viewport' && name !== 'color'),
    [...SHEET_FIELDS],
    'in the paper’s order',
  )
})

test('an officer typed the NIK and name of a known person: same person; same NIK with another name: a new, marked person', async () => {
  const nik = '3201014703610001'
  const known = await createCitizen(regency, 'Karto Wiyono')
  await testDb.owner.query('update individu set nik_bi = $1 where individu_id = $2', [
    regency.setara.keystore.blindIndex('nik', nik),
    known.individu_id,
  ])
  await testDb.owner.query('insert into nik_indeks values ($1, $2, $3)', [
    regency.setara.keystore.blindIndex('nik', nik),
    known.individu_id,
    '3201',
  ])
  const individuOf = async (fields: Record<string, string>) => {
    await post(fields)
    const { rows } = await testDb.owner.query<{
      individu_id: string
      keluarga_id: string
      anomali: string | null
    }>(
      `select individu_id, keluarga_id,
         (select string_agg(kode, ',') from anomali a
          where a.perkara_id = p.perkara_id and a.kode_kabkota = p.kode_kabkota) as anomali
       from perkara p where perkara_id = $1`,
      [caseOfFormulir((fields['nomor'] ?? '').split(' ')[1] ?? '')],
    )
    return rows[0]
  }
  const same = await individuOf(paper({ nik, tanpa_nik: '', nama_lengkap: 'KARTO WIYONO' }))
  assert.deepEqual([same?.individu_id, same?.keluarga_id], [known.individu_id, known.keluarga_id])
  const other = await individuOf(paper({ nik, tanpa_nik: '', nama_lengkap: 'Bukan Karto' }))
  assert.notEqual(other?.individu_id, known.individu_id)
  assert.equal(other?.anomali, 'NIK_DI_TEMPAT_LAIN')
})

test('a citizen’s own session never finds a person by NIK and name, because many people know both', async () => {
  const nik = '3201014703610002'
  const known = await createCitizen(regency, 'Ni Luh Sari')
  const hash = regency.setara.keystore.blindIndex('nik', nik)
  await testDb.owner.query('insert into nik_indeks values ($1, $2, $3)', [hash, known.individu_id, '3201'])
  const read = readEntry(
    { ...EMPTY, ...paper({ nik, tanpa_nik: '', nama_lengkap: 'Ni Luh Sari' }) },
    {
      today: '2026-11-10',
      isDesa: () => true,
    },
  )
  assert.ok('pernyataan' in read)
  await act(regency, holderOf(read.pernyataan.perkara_id), (warga) => declareUsulan(warga, read.pernyataan))
  const { rows } = await testDb.owner.query<{ individu_id: string }>(
    'select individu_id from perkara where perkara_id = $1',
    [read.pernyataan.perkara_id],
  )
  assert.notEqual(rows[0]?.individu_id, known.individu_id)
})

test('the village and the verifikator may use it: not the public, and not for another regency', async () => {
  assert.equal((await app.inject('/petugas/formulir')).statusCode, 401)
  assert.equal((await post(paper(), 'token-budi-verifikator')).statusCode, 200)
  assert.equal((await post(paper({ kode_desa: '3273011001' }))).statusCode, 422)
})

test('the village is typed by its name, as the paper has it; one that is only spelled alike is asked about', async () => {
  const nama = loadWilayah().nama(DESA)
  const alike = await post(paper({ kode_desa: `${nama}x` }))
  assert.equal(alike.statusCode, 422)
  assert.match(alike.body, new RegExp(`type="radio" value="${DESA}"`))
  assert.equal((await post(paper({ kode_desa: 'Sukamaju, Jonggol' }))).statusCode, 422, 'of another officer')
  const sheet = paper({
    kode_desa: `Kel. ${nama}`,
    nama_lengkap: 'Zulaikha Munawaroh',
    nik: '',
    tanpa_nik: 'ya',
  })
  await post({ ...sheet, sama: 'lain' })
  const { rows } = await testDb.owner.query(
    `select kode_desa from individu where nama_lengkap = 'Zulaikha Munawaroh'`,
  )
  assert.deepEqual(rows, [{ kode_desa: DESA }])
})

test('a paper that asks to correct a birth date becomes a correction, and no second proposal', async () => {
  const { individu_id } = await createCitizen(regency, 'Bu Rumiyati')
  const born = { hari: '2', bulan: '3', tahun: '1958' }
  const fields = paper({ nama_lengkap: 'Bu Rumiyati', ...born, keliru: 'tanggal_lahir', salah: '17-8-1961' })
  const first = receiptOf((await post(fields)).body)
  assert.ok(await openTicket(regency.setara, first.tiket, first.pin))
  const { rows } = await testDb.owner.query(
    `select p.jenis, p.kanal, p.individu_id, u.kolom from perkara p join perubahan u using (perkara_id, kode_kabkota)
     where p.perkara_id = $1`,
    [caseOfFormulir(String(fields['nomor']).replace('SETARA-F ', ''))],
  )
  assert.deepEqual(rows, [{ jenis: 'perubahan', kanal: 'kertas', individu_id, kolom: 'tanggal_lahir' }])
  assert.match((await post(fields)).body, /sudah pernah dimasukkan/)
  const renewed = receiptOf(
    (await post({ nomor: fields['nomor'] ?? '' }, RINA, '/petugas/formulir/pin')).body,
  )
  assert.equal(await openTicket(regency.setara, first.tiket, first.pin), null)
  assert.ok(await openTicket(regency.setara, renewed.tiket, renewed.pin))
})

test('a date in words or with a short year is shown back before anything is stored', async () => {
  const fields = paper({
    nama_lengkap: 'Enok Rukmini',
    hari: '17',
    bulan: 'agustus',
    tahun: '60',
    telepon: 'gak punya',
  })
  const { body } = await post(fields)
  assert.match(body, /kami baca: 17 Agustus 1960[^]*value="1960"/)
  const stored = "select tanggal_lahir::text from individu where nama_lengkap = 'Enok Rukmini'"
  assert.deepEqual((await testDb.owner.query(stored)).rows, [])
  await post({ ...fields, bulan: '8', tahun: '1960' })
  assert.deepEqual((await testDb.owner.query(stored)).rows, [{ tanggal_lahir: '1960-08-17' }])
})
