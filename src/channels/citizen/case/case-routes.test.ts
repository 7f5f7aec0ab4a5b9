import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import type { FastifyInstance } from 'fastify'
import { withCheck } from '../../../platform/lib/codes/crockford.ts'
import { createSampleApp } from '../../../../test/support/citizen/citizen-app.ts'
import {
  SAMPLE_PIN,
  LISTED_TICKET,
  REFUSED_TICKET,
  INCOMPLETE_TICKET,
} from '../../../../test/support/citizen/sample-cases.ts'

const TIKET_LAIN = withCheck('00000000001')

let app: FastifyInstance
before(() => {
  app = createSampleApp()
})
after(() => app.close())

function ask(tiket: string, pin: string, path = '/kasus', to = app) {
  const payload = new URLSearchParams({ tiket, pin }).toString()
  const headers = { 'content-type': 'application/x-www-form-urlencoded', accept: 'text/html' }
  return to.inject({ method: 'POST', url: path, payload, headers })
}

test('a refusal gives the reason, the law, what would change it, and how to object', async () => {
  const { statusCode, body, headers } = await ask(REFUSED_TICKET, SAMPLE_PIN)
  assert.equal(statusCode, 200)
  assert.equal(headers['cache-control'], 'no-store')
  for (const words of [
    'Belum memenuhi syarat',
    'keluarga ini belum memenuhi kriteria miskin',
    'Kepmensos 262/HUK/2022',
    'ajukan keberatan dengan keterangan baru',
    'keberatan sampai 23 Desember 2026',
    'Ombudsman',
    'Diperiksa petugas kedua',
  ])
    assert.ok(body.includes(words), words)
  assert.doesNotMatch(body, /Peringkat kesejahteraan/, 'what the family gets is no part of a refusal')
  assert.doesNotMatch(
    body,
    new RegExp(`${REFUSED_TICKET}|${SAMPLE_PIN}`),
    'neither ticket nor PIN is shown again',
  )
})

test('a person in the register sees that, which aid the family gets, how much, and what to do about a mistake', async () => {
  const { body } = await ask(LISTED_TICKET, SAMPLE_PIN)
  assert.match(body, /Disetujui Kementerian Sosial/)
  assert.match(body, /<b>Rp200\.000<\/b> per bulan/)
  assert.match(body, /Rp5\.400\.000 per tahun/)
  assert.doesNotMatch(body, /Rp0/)
  assert.match(body, /href="\/usul\?untuk=diri&amp;minta=perubahan"/)
  assert.match(body, /2 dari 10, menurut DTSEN,/)
  assert.match(body, /Belum tercatat siapa yang masih sekolah, dan di kelas berapa\. Ini bukan penolakan/)
  assert.match(body, /Ajukan keberatan sampai 1 Januari 2027/)
})

test('approval, refusal and what waits for the reader look different', async () => {
  for (const [tiket, tone] of [
    [LISTED_TICKET, 'tanda--baik'],
    [REFUSED_TICKET, 'tanda--tidak'],
    [INCOMPLETE_TICKET, 'tanda--perlu'],
  ] as const)
    assert.match((await ask(tiket, SAMPLE_PIN)).body, new RegExp(`class="govuk-tag ${tone}"`))
})

test('missing documents are shown in the officer’s own words', async () => {
  const { body } = await ask(INCOMPLETE_TICKET, SAMPLE_PIN, '/en/kasus')
  assert.match(
    body,
    /What the officer asks for, in Indonesian:<\/strong> <span lang="id">Nama ibu kandung belum terbaca/,
  )
  assert.match(
    body,
    /Visited by an officer.*Signed by the regent or mayor[^<]*<small>Planned by 17 December 2026.*Decision of the ministry[^<]*<small>Planned by 31 December 2026/,
  )
})

test('a reason is in the language of the page; only the name of the law and the office’s address stay Indonesian, and are marked as such', async () => {
  const WORDS = {
    en: ['does not yet meet the criteria of poverty', 'appeal and tell us what is new'],
    jv: ['dèrèng nyekapi kriteria miskin', 'ajokaken kaberatan kanthi katrangan'],
    su: ['tacan nyumponan kriteria miskin', 'ajukeun kaberatan kalayan katerangan'],
  }
  for (const [bahasa, words] of Object.entries(WORDS)) {
    const { body } = await ask(REFUSED_TICKET, SAMPLE_PIN, `/${bahasa}/kasus`)
    assert.ok(body.includes(`<html lang="${bahasa}"`))
    for (const part of words) assert.ok(body.includes(part), part)
    assert.doesNotMatch(body, /Menurut pemeriksaan/)
    assert.deepEqual(
      body.match(/lang="id">[^<]+/g)?.filter((text) => !/Bahasa Indonesia/.test(text)),
      [
        ' Dinas Sosial Kabupaten Bogor', // at the top of each page
        'UU 13/2011 Pasal 8; Kepmensos 262/HUK/2022',
        // each office writes its own contact data
        ...['Kantor Kelurahan Harapanjaya', 'Jalan Balai Desa 1', 'Senin sampai Jumat, 08.00 - 15.00'],
        ...['Dinas Sosial Kabupaten Bogor', 'Jalan Contoh 1, Cibinong', 'Senin sampai Jumat, 08.00 - 15.00'],
      ].map((text) => `lang="id">${text}`),
    )
    assert.doesNotMatch((await ask(LISTED_TICKET, SAMPLE_PIN, `/${bahasa}/kasus`)).body, /Keluarga Anda/)
  }
})

test('a ticket may be typed with spaces, hyphens and small letters', async () => {
  const spaced =
    `${REFUSED_TICKET.slice(0, 4)}-${REFUSED_TICKET.slice(4, 8)} ${REFUSED_TICKET.slice(8)}`.toLowerCase()
  assert.equal((await ask(spaced, '246 810')).statusCode, 200)
})

test('a wrong ticket and a wrong PIN get the same answer', async () => {
  const wrongPin = await ask(REFUSED_TICKET, '135791')
  const wrongTiket = await ask(TIKET_LAIN, SAMPLE_PIN)
  assert.equal(wrongPin.statusCode, 422)
  assert.equal(wrongTiket.statusCode, 422)
  const strip = (body: string) => body.replaceAll(REFUSED_TICKET, 'T').replaceAll(TIKET_LAIN, 'T')
  assert.equal(strip(wrongPin.body), strip(wrongTiket.body))
  assert.match(wrongPin.body, /tidak cocok/)
  assert.doesNotMatch(wrongPin.body, /135791/)
})

test('a ticket or PIN with an invalid format is asked for again: the ticket is kept, the PIN never', async () => {
  const { statusCode, body } = await ask('ABC', '12')
  assert.equal(statusCode, 422)
  assert.match(body, /Isi tiket: 12 huruf dan angka/)
  assert.match(body, /Isi PIN: 6 angka/)
  assert.match(body, /name="tiket"[^>]*value="ABC"/)
  assert.doesNotMatch(body, /name="pin"[^>]*value=/)
  const swapped = REFUSED_TICKET.slice(1, 2) + REFUSED_TICKET.slice(0, 1) + REFUSED_TICKET.slice(2)
  assert.equal((await ask(swapped, SAMPLE_PIN)).statusCode, 422, 'two swapped characters are found')
})

test('after five wrong PINs the right one gets the same answer as a wrong one, also when they come in parallel', async () => {
  const fresh = createSampleApp()
  const wrong = await Promise.all(
    Array.from({ length: 5 }, () => ask(REFUSED_TICKET, '000000', '/kasus', fresh)),
  )
  const locked = await ask(REFUSED_TICKET, SAMPLE_PIN, '/kasus', fresh)
  assert.equal(locked.statusCode, 422)
  assert.equal(locked.body, wrong[0]?.body)
  assert.equal(
    (await ask(LISTED_TICKET, SAMPLE_PIN, '/kasus', fresh)).statusCode,
    200,
    'others are not locked',
  )
  await fresh.close()
})

test('the right PIN does not count as an attempt', async () => {
  const fresh = createSampleApp()
  for (let i = 0; i < 12; i++)
    assert.equal((await ask(LISTED_TICKET, SAMPLE_PIN, '/kasus', fresh)).statusCode, 200)
  await fresh.close()
})

test('a ticket that opens nothing is promised nothing, and after a restore is told what to send again', async () => {
  assert.doesNotMatch((await ask(TIKET_LAIN, SAMPLE_PIN)).body, /tetap tersimpan|perlu dikirim lagi/)
  const gaps = [{ dari: new Date('2026-11-18T20:30:00Z'), sampai: new Date('2026-11-20T02:00:00Z') }]
  const home = { kode_kabkota: '9171', nama: 'Kota Jayapura' }
  const restored = createSampleApp({ deps: { service: () => ({ kantor: null, home, nomorSms: '', gaps }) } })
  const told = /antara 19 November 2026 pukul 05\.30 WIT dan 20 November 2026 pukul 11\.00 WIT/g
  for (const { body } of [
    await ask(TIKET_LAIN, SAMPLE_PIN, '/kasus', restored),
    await ask(TIKET_LAIN, SAMPLE_PIN, '/kasus/cabut', restored),
    await ask(LISTED_TICKET, '730518', '/kasus', restored),
    await restored.inject('/kasus'),
  ])
    assert.equal(body.match(told)?.length, 1)
  await restored.close()
})
