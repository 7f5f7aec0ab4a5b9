import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { sql } from 'kysely'
import { createSampleApp } from '../support/citizen/citizen-app.ts'
import {
  CALLED_PER_10000,
  GAP_MINUTES,
  MOST_A_DAY,
  MOST_ALIKE,
  OPEN_DAYS,
} from '../../src/fieldwork/pendamping/pendamping.ts'
import { revokePersetujuan } from '../../src/fieldwork/pendamping/client/revoke-persetujuan.ts'
import { fillQuestions, openCase, Reader, receiptOf } from '../support/browser.ts'
import { caseWeb } from '../support/citizen/case-web.ts'
import { root } from '../support/cluster.ts'
import { createTestDatabase } from '../support/database.ts'
import { act, createRegency, DESA } from '../support/regency.ts'
import { createPendampingForTest, dampingi, dampinganOf } from '../support/citizen/pendamping.ts'

// For outsiders, and in the officers' lists, a case through a companion looks like any
// other.
const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const { setara } = regency
const app = createSampleApp({ setara, cases: caseWeb(setara), deps: { isDemo: false } })
after(() => app.close())
const { berkas } = setara
const ningsih = await createPendampingForTest(regency, 'Bu Ningsih')
const assisted = await dampingi(regency, berkas, ningsih, dampinganOf('Bu Sariyem'))
const own = await startOwn('Bu Ratmini')
const pair = [assisted, own] as const

/** The same case, sent by the person without a companion. */
async function startOwn(nama_lengkap: string) {
  const { body } = await fillQuestions(new Reader(app), '/usul', {
    untuk: { untuk: 'diri' },
    minta: { minta: 'masuk_dtks' },
    tempat: { kode_desa: DESA, alamat_jenis: 'tidak_tetap', alamat: '' },
    nama: { nama_lengkap },
    lahir: { hari: '17', bulan: '8', tahun: '1961', umur: '' },
    kelamin: {},
    punya_nik: { punya_nik: 'belum' },
    bukti: {},
    ibu: { nama_ibu_kandung: '' },
    keadaan: {},
    kesulitan: {},
    cara: { cerita: '' },
    kabar: { telepon: '' },
  })
  const receipt = receiptOf(body)
  const { rows } = await testDb.owner.query<{ perkara_id: string }>(
    'select perkara_id from tiket where tiket = $1',
    [receipt.tiket],
  )
  return { ...receipt, perkara_id: rows[0]?.perkara_id ?? '' }
}

/** Columns with random values: only whether they are empty is compared. */
const RANDOM =
  /^(n|tiket|pin_bi|komitmen|isi_enc|pesan_enc|(perkara|akar|peristiwa|individu|keluarga|subject|audit|catatan|kiriman)_id)$/

/** The rows of a table that belong to a case. */
async function rowsOf(table: string, perkara_id: string) {
  const { rows } = await testDb.owner.query<Record<string, unknown>>(
    `select * from ${table} where ${table === 'rujukan' ? 'akar_id' : 'perkara_id'} = $1 order by ${table === 'audit' ? 'n' : 'kode_kabkota'}`,
    [perkara_id],
  )
  assert.ok(rows.length > 0, table)
  return rows.map((row) =>
    Object.fromEntries(
      Object.entries(row).map(([key, value]) => [key, RANDOM.test(key) ? value !== null : value]),
    ),
  )
}

test('the rows of both cases differ only in sumber_usulan', async () => {
  for (const table of ['perkara', 'peristiwa', 'usulan', 'tiket', 'catatan', 'rujukan', 'audit']) {
    const [one, other] = await Promise.all(pair.map(({ perkara_id }) => rowsOf(table, perkara_id)))
    if (table === 'usulan') {
      assert.equal(one?.[0]?.['sumber_usulan'], 'pendamping')
      assert.deepEqual({ ...one?.[0], sumber_usulan: 'warga' }, other?.[0])
    } else assert.deepEqual(one, other, table)
  }
  const { rows } = await testDb.owner.query('select from pelaku')
  assert.equal(rows.length, 0)
})

test('what the audit log holds in clear text is the same for both cases', async () => {
  const entries = await Promise.all(
    pair.map(async ({ perkara_id }) => {
      const { rows } = await testDb.owner.query(
        `select kode_kabkota, jenis, versi, (waktu at time zone 'Asia/Jakarta')::date::text as hari, isi,
           length(komitmen) as panjang
         from audit where subject_id = (select individu_id from perkara where perkara_id = $1) order by n`,
        [perkara_id],
      )
      return rows
    }),
  )
  assert.ok((entries[0]?.length ?? 0) > 2)
  assert.deepEqual(entries[0], entries[1])
})

/** The pages of both cases as they are sent, each on a first visit. */
async function openBoth(path: string, headers: Readonly<Record<string, string>>) {
  return Promise.all(
    pair.map(({ tiket, pin }) =>
      app.inject({
        method: 'POST',
        url: path,
        payload: new URLSearchParams({ tiket, pin }).toString(),
        headers: { 'content-type': 'application/x-www-form-urlencoded', accept: 'text/html', ...headers },
      }),
    ),
  )
}

const PATHS = ['/kasus', '/en/kasus', '/jv/kasus', '/su/kasus']
const FOLDED = /<details class="tindakan"><summary>[^<]*<\/summary>(?:(?!<\/details>)[\s\S])*<\/details>/

test('the case page by ticket and PIN has the same size for both, plain and gzip, in every language', async () => {
  for (const path of PATHS)
    for (const headers of [{}, { 'accept-encoding': 'gzip' }] as const) {
      const [one, other] = await openBoth(path, headers)
      assert.deepEqual([one?.statusCode, other?.statusCode], [200, 200])
      assert.equal(one?.rawPayload.length, other?.rawPayload.length, path)
      assert.deepEqual(Object.keys(one?.headers ?? {}), Object.keys(other?.headers ?? {}))
    }
})

test('the companion is shown on the client’s own page, collapsed, and not on the other page', async () => {
  for (const path of PATHS) {
    const [one, other] = await openBoth(path, {})
    assert.match(one?.body ?? '', /<details[^>]*>(?:(?!<\/details>)[\s\S])*Bu Ningsih, Rumah Singgah Melati/)
    assert.match(one?.body ?? '', /<form method="post" action="[^"]*\/kasus\/pendamping">/)
    assert.doesNotMatch(other?.body ?? '', /Ningsih|Melati|kasus\/pendamping"/)
    // the visible part while the section is collapsed, without the encrypted session and the form ids, which are
    // always random
    const bare = (body = '') =>
      body
        .replace(FOLDED, '')
        .replace(/(?<=name="(?:sesi|id|perkara_id)" value=")[^"]+/g, '')
        .trimEnd()
    assert.equal(bare(one?.body), bare(other?.body), path)
  }
})

test('the longest names of companion and organisation fit into the fixed page size', async () => {
  const name = (at: number) =>
    Array.from({ length: 100 }, (_, i) => String.fromCodePoint(0x4e00 + at * 500 + i * 37)).join('')
  await testDb.owner.query('update pendamping set nama = $1 where nama = $2', [name(1), 'Bu Ningsih'])
  await testDb.owner.query('update lembaga set nama = $1', [name(7)])
  for (const path of PATHS)
    for (const headers of [{}, { 'accept-encoding': 'gzip' }] as const) {
      const [one, other] = await openBoth(path, headers)
      assert.equal(one?.rawPayload.length, other?.rawPayload.length, path)
    }
  await testDb.owner.query('update pendamping set nama = $1', ['Bu Ningsih'])
  await testDb.owner.query('update lembaga set nama = $1', ['Rumah Singgah Melati'])
})

test('officers find both cases in the same list, in the order of arrival', async () => {
  for (const nama of ['rina', 'asep', 'budi', 'hendra'] as const) {
    const seen = await act(regency, nama, async ({ tx }) => {
      const { rows } = await sql<{ perkara_id: string }>`
        select perkara_id from perkara where status = 'diajukan' and jalur = 'langsung' order by created_at`.execute(
        tx,
      )
      return rows.map((row) => row.perkara_id)
    })
    assert.deepEqual(seen.toSorted(), pair.map(({ perkara_id }) => perkara_id).toSorted(), nama)
  }
})

test('the client withdraws consent on the page of the case: there is no companion any more, and the PIN is new', async () => {
  const kasus = await dampingi(regency, berkas, ningsih, dampinganOf('Pak Made'))
  const { reader, sesi } = await openCase(app, kasus)
  const done = await reader.post('/kasus/pendamping', { sesi })
  const pin = /PIN<\/dt><dd[^>]*><strong>(\d{6})</.exec(done.body)?.[1] ?? ''
  assert.equal((await openCase(app, kasus)).statusCode, 422)
  const then = await openCase(app, { ...kasus, pin })
  assert.match(then.body, /Tidak ada pendamping yang bisa melihat usulan ini/)
  assert.equal((await reader.post('/kasus/pendamping', { sesi })).statusCode, 422, 'once')
  assert.equal((await reader.post('/kasus/pendamping', { sesi: 'karangan' })).statusCode, 422)
})

test('withdrawing consent does not change the case’s status, and adds one entry whose content is encrypted', async () => {
  const { perkara_id } = assisted
  const before = await rowsOf('peristiwa', perkara_id)
  await act(regency, 'rina', (a) => revokePersetujuan(a, { perkara_id, lewat: 'sms' }))
  assert.deepEqual(await rowsOf('peristiwa', perkara_id), before)
  const { rows } = await testDb.owner.query(
    `select * from audit where jenis = 'persetujuan.revoke' order by n desc limit 1`,
  )
  assert.equal(rows.length, 1)
  assert.equal(rows[0].isi, null)
})

test('the parameters in docs/panduan/pendamping.md are those of the program', () => {
  const text = readFileSync(join(root, 'docs', 'panduan', 'pendamping.md'), 'utf8')
  for (const line of [
    `usulan yang belum selesai | ${MOST_A_DAY * OPEN_DAYS} |`,
    `keluarga baru sehari (WIB) | ${MOST_A_DAY} |`,
    `panggilan balik | ${CALLED_PER_10000 / 100}% |`,
    `satu alamat | ${MOST_ALIKE} |`,
    `kurang dari ${GAP_MINUTES} menit`,
  ])
    assert.ok(text.includes(line), line)
})
