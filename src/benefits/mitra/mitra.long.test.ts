import assert from 'node:assert/strict'
import { createHash, generateKeyPairSync, type KeyObject, sign } from 'node:crypto'
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { after, test } from 'node:test'
import { createTestDatabase } from '../../../test/support/database.ts'
import { assertDescribed, schemaAt } from '../../../test/support/pages/described.ts'
import { playMonth, send } from '../../../test/support/aid/ministry.ts'
import {
  createMitra,
  createMitraApp,
  IZIN,
  keyIn,
  messageOf,
  searchOf,
} from '../../../test/support/aid/mitra.ts'
import { drainQueue } from '../../../test/support/operation/queue.ts'
import { act, actor, createRegency, DESA, DESA_LAIN } from '../../../test/support/regency.ts'
import { enqueue } from '../../platform/db/jobs/enqueue.ts'
import { canonicalJson } from '../../platform/lib/codes/jcs.ts'
import { pythonJson } from './dci/python-json.ts'
import { saveSilence } from '../../core/kabar/silence.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { taskListOf } from '../../main/worker/worker.ts'
import { changeIndividu, sealIndividu } from '../../core/penduduk/change-individu.ts'
import type { IndividuFakta } from '../../core/penduduk/individu.ts'
import { createIndividuBulk } from '../../core/penduduk/individu-store.ts'
import { HUBUNGAN } from '../../core/penduduk/keluarga/keluarga.ts'
import {
  addAnggotaBulk,
  createKeluargaBulk,
  moveAnggotaBulk,
} from '../../core/penduduk/keluarga/keluarga-store.ts'
import { recordKematian } from '../../core/penduduk/kematian/record-kematian.ts'
import { insureBeside } from '../pbi/tempat.ts'
import { isAllowed, isOuter, readAddress } from './alamat-balik.ts'
import { ANSWER_JOB, NOTIFY_JOB, runAnswer, runNotify } from './dci/dci-jobs.ts'
import { describeDci } from './dci/describe-dci.ts'
import { ANSWERED_LATER } from './dci/paths.ts'
import { postAnswer } from './dci/post-answer.ts'
import { lookMitra } from './look-mitra.ts'
import { recordMitra, renewKunciMitra, stopMitra } from './record-mitra.ts'
import { storeEarlier } from '../../../test/support/aid/catatan-bantuan.ts'
import { outageOf } from '../../platform/db/outage.ts'
import { findMitra } from './find-mitra.ts'
import { revokeMitraKeys } from './revoke-keys.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const app = createMitraApp(regency)
after(async () => {
  await app.close()
  await testDb.close()
})

interface Person {
  nama: string
  kode_desa?: string
  tahun: number
  desil: number
  keluarga?: string
}

/** People of families that get the Sembako aid. The first of each family is its head. */
const PEOPLE: readonly Person[] = [
  { nama: 'Bu Sariyem', tahun: 1951, desil: 1 },
  { nama: 'Pak Made', tahun: 1960, desil: 2 },
  { nama: 'Nyoman', tahun: 2010, desil: 2, keluarga: 'Pak Made' },
  { nama: 'Bu Yohana', tahun: 1970, desil: 3, kode_desa: DESA_LAIN },
  { nama: 'Pak Ujang', tahun: 1980, desil: 4 },
  { nama: 'Ratri', tahun: 1985, desil: 1 },
  // ranked too high to get aid, until December
  { nama: 'Bu Halimah', tahun: 1965, desil: 9 },
]
const nikOf = (nama: string) =>
  `32010${String(PEOPLE.findIndex((one) => one.nama === nama) + 1).padStart(11, '1')}`

const factsOf = (nama: string, tahun: number, kode_desa = DESA) => ({
  ...{ nama_lengkap: nama, nik: nikOf(nama), nama_ibu_kandung: 'Wagiyem', tempat_lahir: 'Bogor' },
  ...({ tanggal_lahir: `${tahun}-08-17`, presisi_tanggal: 'hari', jenis_kelamin: 'P' } as const),
  ...{
    telepon: `08120000${tahun}`,
    alamat: 'Jl. Melati 1',
    kode_desa,
    status_kawin: 2,
    pendidikan: null,
    pekerjaan: null,
  },
  ...{ disabilitas: ['melihat'], hamil_sampai: null, sumber: 'musdes', tanggal_sumber: '2026-11-01' },
})

async function createPeople(): Promise<void> {
  await act(regency, 'sistem', async (a) => {
    for (const { nama, kode_desa = DESA, tahun, keluarga = nama } of PEOPLE) {
      const individu_id = uuidFrom('individu', nama)
      const keluarga_id = uuidFrom('keluarga', keluarga)
      const facts = { ...factsOf(nama, tahun, kode_desa), terdaftar_sejak: '2026-05' }
      await createIndividuBulk(a, [{ individu_id, ...facts }])
      if (keluarga === nama)
        await createKeluargaBulk(a, [{ keluarga_id, no_kk: null, kode_desa, sumber: 'musdes' }])
      const hubungan_keluarga = keluarga === nama ? HUBUNGAN.kepala_keluarga : HUBUNGAN.anak
      const member = { keluarga_id, individu_id, hubungan_keluarga, dari: '2020-01-01', kode_kabkota: '3201' }
      await addAnggotaBulk(a, [member])
    }
  })
  for (const { nama, desil, keluarga } of PEOPLE)
    if (keluarga === undefined)
      await testDb.owner.query(
        `insert into desil (keluarga_id, sumber, versi, tanggal, desil, kode_kabkota)
         values ($1, 'DTSEN', '1', '2026-10-01', $2, '3201')`,
        [uuidFrom('keluarga', nama), desil],
      )
}

await createPeople()
const MONTH = { benih: 'padi menguning', dasar: 'Kepmensos 1/2026' }
await playMonth(regency, { ...MONTH, periode: '2026-11', kuota: 50 })
const kunci = await createMitra(regency)

interface Told {
  registration_date?: string
  group_size?: number
  poverty_score?: number
  group_identifier?: { identifier_value: string }[]
  member_identifier?: { identifier_type: string; identifier_value: string }[]
  demographic_info?: { name?: { given_name: string }; phone_number?: string[]; birth_date?: string }
  group_head_info?: Told
  member_list?: Told[]
}
interface Answer {
  status: string
  status_reason_code?: string
  status_reason_message?: string
  data?: { reg_records: Told[] }
  pagination?: { total_count: number }
}

/** Every answer must be as the OpenAPI document says. */
async function post(path: string, payload: object, as = kunci) {
  const answer = await app.inject({
    method: 'POST',
    url: path,
    headers: { authorization: `Bearer ${as}` },
    payload,
  })
  const status = answer.statusCode < 400 ? String(answer.statusCode) : 'default'
  assertDescribed(schemaAt(describeDci(), path, 'post', 'responses', status), answer.json())
  return answer
}

async function search(search_criteria: object, as = kunci, header: object = {}): Promise<Answer> {
  const answer = await post(
    '/registry/sync/search',
    messageOf('search', searchOf(search_criteria), header),
    as,
  )
  assert.equal(answer.statusCode, 200, answer.body)
  return answer.json().message.search_response[0]
}

/** How often the register noted that a partner saw somebody. */
async function countSights(): Promise<Map<string, number>> {
  const { rows } = await testDb.owner.query<{ nama: string; n: number }>(`
    select i.nama_lengkap as nama, count(*)::int as n from audit a join individu i on i.individu_id = a.subject_id
    where a.jenis = 'individu.open' and a.peran = 'mitra' group by i.nama_lengkap order by i.nama_lengkap`)
  return new Map(rows.map(({ nama, n }) => [nama, n]))
}

const where = (query: object) => ({
  query_type: 'expression',
  query: { type: 'ns:org:QueryType:expression', value: { expression: { collection: 'Group', query } } },
})
const namesIn = ({ data }: Answer) =>
  (data?.reg_records ?? []).map((one) => (one.group_head_info ?? one).demographic_info?.name?.given_name)

const WRONG = '401 mitra.kunci_salah'

test('two officers let a partner in; the second gets its key, and one of them can shut it out', async () => {
  const input = { ...IZIN, kode_mitra: 'dinas-lain', nama_mitra: 'Dinas Lain' }
  await send(regency, 'ratna', recordMitra, input)
  assert.deepEqual(await send(regency, 'ratna', recordMitra, input), [
    { perkara_id: '', status: 'diusulkan' },
  ])
  const [done] = await send(regency, 'joko', recordMitra, input)
  const own = keyIn(done)
  const see = async (as: string) => {
    const headers = { authorization: `Bearer ${as}` }
    const { statusCode, body } = await app.inject({ url: '/mitra/izin', headers })
    return `${statusCode} ${/"(?:code|nama)":"([^"]+)"/.exec(body)?.[1]}`
  }
  assert.deepEqual([await see(own), await see('salah-salah-salah-salah')], ['200 Dinas Lain', WRONG])
  const { rows } = await testDb.owner.query<{ mitra_id: string }>(
    `select mitra_id from mitra where kode = 'dinas-lain'`,
  )
  const mitra_id = rows[0]?.mitra_id
  const renew = async (kunci_lama: string) => {
    await send(regency, 'joko', renewKunciMitra, { mitra_id, kunci_lama })
    const [renewed] = await send(regency, 'ratna', renewKunciMitra, { mitra_id, kunci_lama })
    return keyIn(renewed)
  }
  const second = await renew('seminggu')
  assert.equal(await see(own), '200 Dinas Lain', 'there is a week to change it')
  const third = await renew('sekarang')
  for (const [key, seen] of [
    [own, WRONG] as const,
    [second, WRONG] as const,
    [third, '200 Dinas Lain'] as const,
  ])
    assert.equal(await see(key), seen)
  await send(regency, 'ratna', stopMitra, { mitra_id, sebab_henti: 'Kuncinya bocor.' })
  assert.equal(await see(third), WRONG)
  await testDb.setJam('2026-11-20T10:00:00+07:00')
  const again = { ...input, mitra_id }
  await send(regency, 'ratna', recordMitra, again)
  const [back] = await send(regency, 'joko', recordMitra, again)
  assert.deepEqual([await see(third), await see(keyIn(back))], [WRONG, '200 Dinas Lain'])
})

test('while a worker is down no partner is called stopped, but the operator ends its keys and its messages', async (t) => {
  const key = await createMitra(regency, { kode_mitra: 'bank-bocor' })
  const see = async (as: string) =>
    (await app.inject({ url: '/mitra/izin', headers: { authorization: `Bearer ${as}` } })).statusCode
  const revoke = (kode: string) => act(regency, 'sistem', (a) => revokeMitraKeys(a, kode))
  const [{ mitra_id }] = (await testDb.owner.query(`select mitra_id from mitra where kode = 'bank-bocor'`))
    .rows
  const outage = outageOf(testDb.db.publik)
  t.after(() => (outage.reachable = null))
  outage.reachable = ['0000', '3201']
  await assert.rejects(send(regency, 'ratna', stopMitra, { mitra_id, sebab_henti: 'Bocor.' }), {
    code: 'akses.belum_diakhiri',
  })
  outage.reachable = ['1101', '3201']
  await assert.rejects(revoke('bank'), /Tidak ada mitra/)
  assert.equal(await see(key), 200)
  assert.deepEqual([await revoke('bank-bocor'), await revoke('bank-bocor')], [1, 0])
  assert.deepEqual([await see(key), await findMitra(testDb.db, mitra_id)], [401, null])
  const logged = await testDb.owner.query(`select kode_kabkota from audit where jenis = 'mitra.revoke'`)
  assert.deepEqual(logged.rows, [{ kode_kabkota: '3201' }])
  outage.reachable = null
  await send(regency, 'joko', renewKunciMitra, { mitra_id, kunci_lama: 'seminggu' })
  const [renewed] = await send(regency, 'ratna', renewKunciMitra, { mitra_id, kunci_lama: 'seminggu' })
  assert.deepEqual([await see(key), await see(keyIn(renewed))], [401, 200])
})

test('a changed permission starts from the old one, also for a village whose name others have', async () => {
  const village = { ...IZIN, kode_mitra: 'desa-saja', nama_mitra: 'Desa Saja', wilayah_mitra: DESA }
  await createMitra(regency, village)
  const [row] = await act(
    regency,
    'ratna',
    async (a) => (await lookMitra(a, 'Desa Saja')).sections[0]?.rows ?? [],
  )
  const links = (row ?? []).flatMap((cell) => (typeof cell === 'object' && 'href' in cell ? [cell.href] : []))
  assert.equal(new URL(links[0] ?? '', 'http://x').searchParams.get('wilayah_mitra'), DESA)
})

test('a permission names real regions and programmes, lasts a year at most, and answers go to https only', async () => {
  const faultsOf = async (change: object) => {
    const error = await send(regency, 'ratna', recordMitra, { ...IZIN, ...change }).catch(
      (refused) => refused,
    )
    return Object.keys(error.fields ?? {}).join()
  }
  assert.equal(await faultsOf({ wilayah_mitra: 'Kabupaten Bogor\nNegeri Dongeng' }), 'wilayah_mitra')
  assert.deepEqual(
    [await faultsOf({ hari_terakhir: '2027-11-21' }), await faultsOf({ hari_terakhir: '2027-11-22' })],
    ['', 'hari_terakhir'],
  )
  assert.equal(await faultsOf({ alamat_balik: 'http://bank.contoh.id/dci' }), 'alamat_balik')
  assert.equal(await faultsOf({ cara_tanda: 'jcs' }), 'kunci_publik')
  assert.equal(
    await faultsOf({ program_mitra: ['BERAS'], kolom_mitra: ['agama'] }),
    'program_mitra,kolom_mitra,membayar',
  )
})

test('a search finds who gets the partner’s programmes in its regions, page by page, with their number', async () => {
  const all = await search(where({ program: { $eq: 'BPNT' } }))
  assert.equal(all.pagination?.total_count, 5)
  const pages: unknown[] = []
  for (const page_number of [1, 2, 3, 4]) {
    const page = await search({ ...where({}), pagination: { page_size: 2, page_number } })
    assert.equal(page.pagination?.total_count, 5)
    pages.push(...namesIn(page))
  }
  assert.deepEqual(pages, namesIn(all), 'pages of two are the whole list, each once and in the same order')
  const fourth = await search({ ...where({}), pagination: { page_size: 1, page_number: 4 } })
  assert.deepEqual(
    namesIn(fourth),
    namesIn(all).slice(3, 4),
    'a page can be asked for without those before it',
  )
  assert.deepEqual(namesIn(await search(where({ location: DESA_LAIN }))), ['Bu Yohana'])
  const poor = { ...where({ $and: [{ poverty_score: { $lt: 3 } }, { group_size: { $gte: 2 } }] }) }
  const before = await countSights()
  const [family] = (await search({ ...poor, response_entity: 'Group' })).data?.reg_records ?? []
  const after = await countSights()
  const read = [...after].filter(([nama, count]) => count > (before.get(nama) ?? 0)).map(([nama]) => nama)
  assert.deepEqual(read, ['Nyoman', 'Pak Made'], 'whoever was shown can read it, and nobody else')
  assert.deepEqual([family?.poverty_score, family?.group_size, family?.member_list?.length], [2, 2, 2])
  const sort = [{ attribute_name: 'poverty_score', sort_order: 'desc' }]
  assert.equal(namesIn(await search({ ...where({}), sort, pagination: { page_size: 1 } }))[0], 'Pak Ujang')
})

test('the forms of other programs mean the same: comparisons in pairs, OpenSPP’s lists, and CEL', async () => {
  const pair = {
    ...{ seq_num: 1, condition: 'and' },
    expression1: { attribute_name: 'age', operator: 'ge', attribute_value: '50' },
    expression2: { attribute_name: 'poverty_score', operator: 'lt', attribute_value: '2.5' },
  }
  const older = [
    { query_type: 'predicate', query: [pair] },
    { query_type: 'expression', query: [pair] },
    { query_type: 'predicate', query: 'person.age >= 50 && person.poverty_score < 2.5' },
    {
      query_type: 'expression',
      query: {
        seq: [
          { attribute: 'age', operator: '>=', value: 50 },
          { attribute: 'poverty_score', operator: '<', value: 2.5 },
        ],
      },
    },
  ]
  for (const criteria of older)
    assert.deepEqual(
      namesIn(await search(criteria)).toSorted(),
      ['Bu Sariyem', 'Pak Made'],
      JSON.stringify(criteria),
    )
})

test('every well-formed language tag is a locale, and nothing else', async () => {
  const statusWith = async (locale: unknown) => {
    const request = {
      reference_id: '1',
      timestamp: new Date().toISOString(),
      search_criteria: where({}),
      locale,
    }
    return (await post('/registry/sync/search', messageOf('search', { search_request: [request] })))
      .statusCode
  }
  const tags = ['eng', 'en', 'id', 'id-ID', 'id_ID', 'ENG', 'jv-Latn-ID', 'es-419', 'x-baduy', '', null]
  for (const locale of tags) assert.equal(await statusWith(locale), 200, String(locale))
  for (const locale of ['english!', 'e', 'id-', 'id ID', 62])
    assert.equal(await statusWith(locale), 400, String(locale))
})

test('a partner gets no number that has asked for silence', async (t) => {
  const as = await createMitra(regency, {
    kode_mitra: 'penelepon',
    kolom_mitra: ['telepon', 'tanggal_lahir'],
  })
  const readPhone = async () =>
    (await search(where({ age: { $gt: 70 } }), as, { sender_id: 'penelepon' })).data?.reg_records[0]
      ?.demographic_info?.phone_number
  t.after(() => testDb.owner.query('delete from senyap'))
  assert.deepEqual(await readPhone(), ['081200001951'])
  await act(regency, 'sistem', (a) => saveSilence(a, '6281200001951'))
  assert.equal(await readPhone(), undefined)
})

test('a partner sees and asks only what its permission names', async () => {
  const [person] = (await search(where({ age: { $gt: 70 } }))).data?.reg_records ?? []
  assert.deepEqual(person?.demographic_info?.birth_date, '1951-08-17')
  assert.equal(person?.demographic_info?.phone_number, undefined)
  const refused = [
    where({ sex: 'female' }),
    where({ program: 'PKH' }),
    where({ location: '3202' }),
    where({ '1=1; drop table individu': 1 }),
    where({ age: { $where: 1 } }),
    where({ age: '1 or 1=1' }),
    where({ birth_date: '1951-02-30' }),
  ]
  for (const criteria of refused) {
    const { status, status_reason_code } = await search(criteria)
    assert.deepEqual([status, status_reason_code], ['rjct', 'rjct.filter.invalid'], JSON.stringify(criteria))
  }
  const few = await createMitra(regency, { kode_mitra: 'sedikit', kolom_mitra: [] })
  const [unnamed] = (await search(where({}), few, { sender_id: 'sedikit' })).data?.reg_records ?? []
  assert.deepEqual(Object.keys(unnamed ?? {}), [
    '@type',
    'member_identifier',
    'demographic_info',
    'registration_date',
  ])
  const there = async (location: string) =>
    (await search(where({ location }), few, { sender_id: 'sedikit' })).status
  assert.deepEqual([await there('3201'), await there(DESA)], ['succ', 'rjct'], 'who lives in which village')
  const asked = await search(
    { query_type: 'idtype-value', query: { type: 'NIK', value: nikOf('Pak Made') } },
    few,
    {
      sender_id: 'sedikit',
    },
  )
  assert.equal(asked.status, 'rjct')
})

test('who was registered in May and has aid since November is enrolled since May', async () => {
  const as = await createMitra(regency, { kode_mitra: 'sejak', program_mitra: ['BPNT', 'DTKS'] })
  const { data } = await search(where({}), as, { sender_id: 'sejak' })
  assert.deepEqual(
    new Set(data?.reg_records.map((one) => one.registration_date)),
    new Set(['2026-05-01T00:00:00+07:00']),
  )
})

test('who may see the register itself finds everybody in it, also in another order', async () => {
  const there = { sender_id: 'dinas-data' }
  const as = await createMitra(regency, { kode_mitra: 'dinas-data', program_mitra: ['DTKS', 'PBI'] })
  const sort = [{ attribute_name: 'birth_date', sort_order: 'asc' }]
  const listed = await search({ ...where({}), sort }, as, there)
  const byAge = PEOPLE.toSorted((a, b) => a.tahun - b.tahun).map(({ nama }) => nama)
  assert.deepEqual([listed.pagination?.total_count, namesIn(listed)], [PEOPLE.length, byAge])
  assert.equal((await search(where({ program: 'PBI' }), as, there)).pagination?.total_count, 0)
})

test('an id leads to the same person or family again, and two partners know them under different ones', async () => {
  const byNik = { query_type: 'idtype-value', query: { type: 'UIN', value: nikOf('Nyoman') } }
  const child = await search(byNik)
  assert.deepEqual(namesIn(child), ['Nyoman'], 'aid for the family is for its child too')
  const idOf = ({ data }: Answer) =>
    data?.reg_records[0]?.member_identifier?.find((one) => one.identifier_type === 'SETARA')?.identifier_value
  const again = { query_type: 'idtype-value', query: { type: 'SETARA', value: idOf(child) } }
  assert.deepEqual(namesIn(await search(again)), ['Nyoman'])
  const other = await createMitra(regency, { kode_mitra: 'bank-lain' })
  const there = { sender_id: 'bank-lain' }
  assert.notEqual(idOf(await search(byNik, other, there)), idOf(child))
  assert.equal(
    (await search(again, other, there)).pagination?.total_count,
    0,
    'another partner’s id means nobody',
  )
})

test('who is protected is found by nobody: not in lists, numbers or families, and not by NIK', async () => {
  const before = (await search(where({ poverty_score: 1 }))).pagination?.total_count
  await act(regency, 'sistem', (a) =>
    sealIndividu(a, {
      individu_id: uuidFrom('individu', 'Ratri'),
      sumber: 'petugas',
      tanggal_sumber: '2026-11-20',
    }),
  )
  const now = await search({ ...where({ poverty_score: { $in: [1] } }), response_entity: 'Group' })
  assert.deepEqual([before, now.pagination?.total_count, namesIn(now)], [2, 1, ['Bu Sariyem']])
  const byNik = { query_type: 'idtype-value', query: { type: 'NIK', value: nikOf('Ratri') } }
  for (const response_entity of ['Group', 'Member'])
    assert.equal((await search({ ...byNik, response_entity })).pagination?.total_count, 0)
})

test('a message is taken once, and only if it is new and from its sender', async () => {
  const message = messageOf('search', searchOf(where({})))
  const codeOf = async (payload: object) => {
    const answer = await post('/registry/sync/search', payload)
    return `${answer.statusCode} ${answer.json().message.error?.code}`
  }
  assert.equal(await codeOf(message), '200 undefined')
  assert.equal(await codeOf(message), '409 err.request.bad')
  const yesterday = new Date(Date.now() - 25 * 3_600_000).toISOString()
  const odd = [
    [{ message_ts: yesterday }, '400 err.request.bad'],
    [{ sender_id: 'bank-lain' }, '401 err.sender_id.invalid'],
    [{ version: '2.0.0' }, '400 err.version.not_supported'],
  ] as const
  for (const [header, code] of odd)
    assert.equal(await codeOf(messageOf('search', searchOf(where({})), header)), code)
  assert.equal(await codeOf({ header: message.header }), '400 err.request.bad')
  const jwe = {
    header: { alg: 'RSA-OAEP-256', enc: 'A256GCM', kid: '1' },
    ciphertext: 'e',
    encrypted_key: 'k',
  }
  for (const is_msg_encrypted of [true, false])
    assert.equal(
      await codeOf({
        header: { ...message.header, is_msg_encrypted },
        message: { ...jwe, iv: 'i', tag: 't' },
      }),
      '400 err.encryption.invalid',
    )
  const send = (headers: Record<string, string>) =>
    app.inject({ method: 'POST', url: '/registry/sync/search', headers, payload: '{}' })
  const json = { 'content-type': 'application/json' }
  assert.deepEqual((await send(json)).json().message.error.code, 'err.request.unauthorized')
  assert.equal((await send({ authorization: `Bearer ${kunci}`, 'content-type': 'text/xml' })).statusCode, 415)
})

test('answers go only where two officers allowed it, and no name leads into our own network', () => {
  const alamat_balik = ['https://bank.contoh.id/dci', 'http://127.0.0.1:8090/'].map((one) =>
    String(readAddress(one)),
  )
  const good = [
    'https://bank.contoh.id/dci/on-search',
    'https://bank.contoh.id/dci',
    'http://127.0.0.1:8090/x',
  ]
  const bad = [
    ...['https://bank.contoh.id/dcix', 'https://bank.contoh.id/dci/../admin', 'http://bank.contoh.id/dci/x'],
    ...[
      'https://bank.contoh.id@jahat.id/dci/',
      'https://jahat.id/dci',
      'http://127.0.0.1:80/',
      'file:///etc/passwd',
      '',
    ],
  ]
  assert.deepEqual(
    [...good, ...bad].filter((one) => isAllowed(one, alamat_balik)),
    good,
  )
  const inner = [
    '10.0.0.1',
    '127.0.0.1',
    '169.254.169.254',
    '192.168.1.1',
    '::1',
    'fe80::1',
    '::ffff:10.0.0.1',
    'fd00::1',
  ]
  assert.deepEqual(
    [...inner, '103.10.1.1', '2001:df0::1'].filter((ip) => isOuter('bank.contoh.id', ip)),
    ['103.10.1.1', '2001:df0::1'],
  )
  assert.ok(isOuter('10.0.0.1', '10.0.0.1'), 'who allowed a number saw where it leads')
})

/** A partner's own server, which keeps what it gets. */
async function startPartner() {
  const got: { path: string; text: string }[] = []
  const server = createServer((request, reply) => {
    let text = ''
    request.setEncoding('utf8').on('data', (part: string) => void (text += part))
    request.on('end', () => {
      got.push({ path: request.url ?? '', text })
      reply.end('{}')
    })
  }).listen(0, '127.0.0.1')
  await once(server, 'listening')
  after(() => server.close())
  return { got, alamat: `http://127.0.0.1:${(server.address() as AddressInfo).port}/dci` }
}

/** Signs as a partner does, over the digest of its own canonical form. */
function signed(
  envelope: ReturnType<typeof messageOf>,
  key: KeyObject,
  write: (text: string) => string,
): string {
  const [created, expires] = [0, 300].map((later) => Math.floor(Date.now() / 1000) + later)
  const digest = createHash('sha256')
    .update(write(JSON.stringify(envelope)))
    .digest('base64')
  const bytes = sign(
    null,
    Buffer.from(`(created): ${created}\n(expires): ${expires}\ndigest: ${digest}`),
    key,
  )
  const signature =
    `namespace="dci", kidId="${envelope.header.sender_id}|k1|ed25519", algorithm="ed25519", created="${created}", ` +
    `expires="${expires}", headers="(created) (expires) digest", signature="${bytes.toString('base64')}"`
  return JSON.stringify({ signature, ...envelope })
}

const partner = await startPartner()
const { publicKey, privateKey } = generateKeyPairSync('ed25519')
const signing = {
  ...{
    alamat_balik: partner.alamat,
    kunci_publik: publicKey.export({ type: 'spki', format: 'pem' }),
  },
  ...{ program_mitra: ['BPNT', 'DTKS', 'PBI'] },
}
const pythonText = (text: string) => pythonJson(text, ['header', 'message'])
const jcsText = (text: string) => canonicalJson(JSON.parse(text))

test('a signed message is taken as it was signed: one other character, and it is refused', async () => {
  for (const [cara_tanda, write] of [['openspp', pythonText] as const, ['jcs', jcsText] as const]) {
    const kode_mitra = `tanda-${cara_tanda}`
    const as = await createMitra(regency, { ...signing, kode_mitra, cara_tanda })
    const message = messageOf('search', searchOf(where({ age: 2.5 })), {
      sender_id: kode_mitra,
      meta: { kota: 'Pékalongan' },
    })
    const text = signed(message, privateKey, write)
    const codeOf = async (payload: string) => {
      const headers = { authorization: `Bearer ${as}`, 'content-type': 'application/json' }
      const answer = await app.inject({ method: 'POST', url: '/registry/sync/search', headers, payload })
      return `${answer.statusCode} ${answer.json().message.error?.code}`
    }
    assert.equal(await codeOf(text.replace('2.5', '2.6')), '401 err.signature.invalid')
    assert.equal(await codeOf(JSON.stringify(message)), '401 err.signature.missing')
    assert.equal(await codeOf(text), '200 undefined', cara_tanda)
  }
})

const jobs = {
  [ANSWER_JOB]: { run: (isi: unknown) => runAnswer(regency.setara, actor('sistem'), isi) },
  [NOTIFY_JOB]: { run: (isi: unknown) => runNotify(regency.setara, actor('sistem'), isi) },
}

/** Runs the jobs of partners. Those of the month itself are others' concern. */
async function drain(): Promise<void> {
  await testDb.owner.query(`delete from graphile_worker._private_jobs where key !~ '^mitra'`)
  await drainQueue(testDb, taskListOf(jobs))
}

/** A partner that writes and signs its messages as OpenSPP's client does. Each call returns the id of our acknowledgement. */
async function startOpenSpp(sender_id: string, izin: object = {}) {
  const { got, alamat } = await startPartner()
  const own = { kode_mitra: sender_id, cara_tanda: 'openspp', alamat_balik: alamat, program_mitra: ['BPNT'] }
  const as = await createMitra(regency, { ...signing, ...own, ...izin })
  const timestamp = new Date().toISOString()
  const ask = async (url: string, action: string, message: object): Promise<string> => {
    const envelope = messageOf(action, message, {
      sender_id,
      sender_uri: '',
      is_msg_encrypted: false,
      meta: {},
    })
    const headers = { authorization: `Bearer ${as}`, 'content-type': 'application/json' }
    const answer = await app.inject({
      method: 'POST',
      url,
      headers,
      payload: signed(envelope, privateKey, pythonText),
    })
    assert.equal(answer.statusCode, 202, answer.body)
    return answer.json().message.correlation_id
  }
  return {
    subscribe(reg_event_type: string, filter: object = { type: '*', value: '*' }) {
      const subscribe_criteria = { reg_event_type, notify_record_type: 'Person', filter }
      const subscribe_request = [{ reference_id: reg_event_type, timestamp, subscribe_criteria }]
      return ask('/registry/subscribe', 'subscribe', { subscribe_request })
    },
    unsubscribe: (...subscription_code: string[]) =>
      ask('/registry/unsubscribe', 'unsubscribe', { timestamp, subscription_code }),
    askStatus: (attribute_type: string, attribute_value: string) =>
      ask('/registry/txn/status', 'txn_status', {
        txnstatus_request: { reference_id: '1', attribute_type, attribute_value },
      }),
    async answerTo(id: string) {
      await drain()
      return got.map(({ text }) => JSON.parse(text).message).findLast((one) => one.correlation_id === id)
    },
    told: () =>
      got
        .filter(({ path }) => path.endsWith('/notify'))
        .flatMap(({ text }) => (JSON.parse(text) as Notice).message.notify_event)
        .map(
          ({
            data: {
              reg_event_type,
              reg_records: { demographic_info: person },
            },
          }) => [reg_event_type, person?.name?.given_name, person?.birth_date].join(' ').trim(),
        )
        .toSorted(),
    async findInForce() {
      const { rows } = await testDb.owner.query<{ sebutan: string }>(
        'select sebutan from mitra_langganan join mitra using (mitra_id) where kode = $1 and berhenti is null order by 1',
        [sender_id],
      )
      return rows.map((row) => row.sebutan)
    },
  }
}

test('a partner asks, gets its answer later at its own address, and is told who is new', async () => {
  const sender_id = 'bank-nanti'
  const as = await createMitra(regency, { ...signing, kode_mitra: sender_id })
  const ask = async (path: string, action: string, message: object, header: object = {}) => {
    const answer = await post(path, messageOf(action, message, { sender_id, ...header }), as)
    await drain()
    return {
      status: answer.statusCode,
      correlation_id: answer.json().message.correlation_id,
      at: partner.got.at(-1),
    }
  }
  const elsewhere = await ask('/registry/search', 'search', searchOf(where({})), {
    sender_uri: 'https://jahat.id/',
  })
  assert.deepEqual([elsewhere.status, partner.got.length], [400, 0])

  const asked = await ask(
    '/registry/search',
    'search',
    searchOf(where({ program: 'BPNT', age: { $gt: 70 } })),
  )
  const { header, message } = JSON.parse(asked.at?.text ?? '{}')
  assert.deepEqual(
    [
      asked.status,
      asked.at?.path,
      header.action,
      message.correlation_id,
      namesIn(message.search_response[0]),
    ],
    [202, '/dci/registry/on-search', 'on-search', asked.correlation_id, ['Bu Sariyem']],
  )
  const { rows } = await testDb.owner.query('select from mitra_pesan where isi_enc is not null')
  assert.equal(rows.length, 0, 'what was asked is forgotten')

  const timestamp = new Date().toISOString()
  const subscribe_request: object[] = ['REGISTRATION', 'UPDATE', 'DELETE'].map((reg_event_type) => ({
    ...{ reference_id: reg_event_type, timestamp },
    subscribe_criteria: {
      ...{ reg_event_type, notify_record_type: 'Member', filter_type: 'expression' },
      filter: where({ program: 'BPNT' }).query,
    },
  }))
  const about = (reg_event_type: string, filter: object) => ({
    ...{ reference_id: reg_event_type, timestamp },
    subscribe_criteria: { reg_event_type, notify_record_type: 'Member', filter },
  })
  subscribe_request.push(
    about('DEREGISTER', { type: 'NIK', value: nikOf('Bu Yohana') }),
    about('DISENROLLMENT', { type: 'NIK', value: nikOf('Pak Ujang') }),
    about('DELETE', where({ program: 'PBI' }).query),
    about('NEWHOUSEHOLDMEMBER', where({ program: 'PBI' }).query),
    about('ENROLLMENT', where({ sex: 'female' }).query),
  )
  const subscribed = await ask('/registry/subscribe', 'subscribe', { subscribe_request })
  const subscriptions: { status: string; subscriptions?: { code: string }[] }[] = JSON.parse(
    subscribed.at?.text ?? '{}',
  ).message.subscribe_response
  assert.deepEqual(
    subscriptions.map((one) => one.status),
    [...subscribe_request.slice(1).map(() => 'succ'), 'rjct'],
  )

  const [everywhere, oneVillage] = [
    await startOpenSpp('spp-kabupaten'),
    await startOpenSpp('spp-desa', { wilayah_mitra: DESA_LAIN, kolom_mitra: ['nama_lengkap'] }),
  ]
  for (const client of [everywhere, oneVillage])
    for (const event of ['ENROLLMENT', 'DISENROLLMENT', 'UPDATE']) await client.subscribe(event)
  await drain()

  await changeLives()
  // the partner's server was down when the first of these lists came
  for (const periode of ['2026-12', '2027-01']) await playMonth(regency, { ...MONTH, periode, kuota: null })
  const tell = async () => {
    const before = partner.got.length
    await act(regency, 'sistem', ({ tx }) => enqueue(tx, { nama: NOTIFY_JOB, isi: {}, key: 'semua' }))
    await drain()
    return partner.got.slice(before).flatMap(({ text }) =>
      (JSON.parse(text) as Notice).message.notify_event.map(({ data: { reg_event_type, reg_records } }) => {
        const { demographic_info, member_identifier } = reg_records
        return `${reg_event_type} ${demographic_info?.name?.given_name ?? member_identifier?.length}`
      }),
    )
  }
  const allow = (alamat: string) =>
    testDb.owner.query(
      'update mitra_izin i set alamat_balik = $1 from mitra m where m.mitra_id = i.mitra_id and m.kode = $2',
      [[alamat], sender_id],
    )
  await post('/registry/search', messageOf('search', searchOf(where({})), { sender_id }), as)
  await allow('https://lain.contoh.id/dci')
  assert.deepEqual(await tell(), [], 'neither an answer nor news go where it is no longer allowed')
  await allow(partner.alamat)
  const named = partner.alamat.replace('127.0.0.1', 'localhost')
  await assert.rejects(postAnswer(named, '{}'), /inner address/, 'a name leads into our own network')
  assert.deepEqual((await tell()).toSorted(), [
    'DELETE 1',
    'DELETE 1',
    'DISENROLLMENT 1',
    'NEWHOUSEHOLDMEMBER Bu Sariyem',
    'REGISTRATION Bu Halimah',
    'UPDATE Yohana Kapitan',
  ])
  assert.equal(partner.got.at(-1)?.path, '/dci/registry/notify')
  assert.deepEqual(
    [everywhere.told(), oneVillage.told()],
    [
      ['DISENROLLMENT', 'ENROLLMENT Bu Halimah 1965-08-17', 'UPDATE Yohana Kapitan 1970-08-17'],
      ['UPDATE Yohana Kapitan'],
    ],
    'stars mean everybody within the programmes, regions and fields of the permission',
  )
  assert.deepEqual(await tell(), [], 'everything is told once')
  const { rows: seen } = await testDb.owner.query(
    "select from audit where jenis = 'individu.open' and peran = 'mitra' and subject_id = $1 and waktu > '2027-01-01'",
    [uuidFrom('individu', 'Pak Ujang')],
  )
  assert.equal(seen.length, 3, 'who lost a place can read who was told, for each of three subscriptions')

  const subscription_codes = subscriptions.flatMap((one) => (one.subscriptions ?? []).map(({ code }) => code))
  const ended = await ask('/registry/unsubscribe', 'unsubscribe', { timestamp, subscription_codes })
  assert.match(ended.at?.text ?? '', /"status":"succ".*"status":"unsubscribe"/)

  await testDb.owner.query(`
    insert into mitra_langganan (langganan_id, mitra_id, korelasi_id, peristiwa, sebutan, rekaman, saringan_enc, alamat_balik)
    select gen_random_uuid(), mitra_id, mitra_id, 'UPDATE', 'UPDATE', 'Member', '', '' from mitra, generate_series(1, 1000)
    where kode = 'bank-nanti'`)
  const more = await ask('/registry/subscribe', 'subscribe', {
    subscribe_request: [about('UPDATE', where({ program: 'DTKS' }).query)],
  })
  assert.match(more.at?.text ?? '', /you have 1000 subscriptions/)
})

test('the answers that came later are as the OpenAPI document says', async () => {
  const as = await createMitra(regency, { ...signing, kode_mitra: 'bank-status' })
  const txnstatus_request = {
    reference_id: '1',
    txn_type: 'search',
    attribute_type: 'transaction_id',
    attribute_value: 'lain',
  }
  for (const path of ['/registry/sync/txn/status', '/registry/txn/status'])
    await post(path, messageOf('txn-status', { txnstatus_request }, { sender_id: 'bank-status' }), as)
  await drain()
  for (const [path, , back] of ANSWERED_LATER) {
    const place = ['callbacks', 'answer', '{$request.body#/header/sender_uri}', 'post', 'requestBody']
    const answers = partner.got.filter((one) => one.path === `/dci/${back}`)
    assert.ok(answers.length > 0, back)
    for (const { text } of answers)
      assertDescribed(schemaAt(describeDci(), path, 'post', ...place), JSON.parse(text))
  }
})

test('OpenSPP’s client asks for a status and unsubscribes by the ids that it has, and only for itself', async () => {
  const [own, other] = [await startOpenSpp('spp-satu'), await startOpenSpp('spp-dua')]
  const id = await own.subscribe('UPDATE')
  const { transaction_id } = await own.answerTo(id)
  for (const [type, value] of [
    ['transaction_id', transaction_id],
    ['transaction_id', id],
    ['reference_id', 'UPDATE'],
  ]) {
    const statusFor = async (client: typeof own) => {
      const { txn_type, txn_status } = (await client.answerTo(await client.askStatus(type, value)))
        .txnstatus_response
      return [txn_type, txn_status.correlation_id, txn_status.search_response[0].status]
    }
    assert.deepEqual(await statusFor(own), ['subscribe', id, 'succ'])
    assert.deepEqual(await statusFor(other), ['search', '', 'rjct'])
  }
  const starred = await own.answerTo(await own.subscribe('DELETE', { type: '*', value: nikOf('Pak Made') }))
  assert.equal(starred.subscribe_response[0].status, 'rjct', 'one star is not everybody')
  const refused = await own.answerTo(await own.askStatus('transaction_id', starred.correlation_id))
  assert.equal(refused.txnstatus_response.txn_status.search_response[0].status, 'rjct')
  assert.equal((await other.answerTo(await other.unsubscribe(id))).status, 'rjct')
  assert.deepEqual(await own.findInForce(), ['UPDATE'])
  assert.equal((await own.answerTo(await own.unsubscribe(id, id))).status, 'succ')
  assert.deepEqual(await own.findInForce(), [])
})

test('a subscription stands as the partner last asked, in whatever order and however often its messages are answered', async () => {
  const client = await startOpenSpp('spp-ulang')
  const { rows } = await testDb.owner.query(`select mitra_id from mitra where kode = 'spp-ulang'`)
  /** Answers a message, and leaves it waiting as when the partner did not take the answer. */
  const answerInVain = async (korelasi_id: string) => {
    const { rows: kept } = await testDb.owner.query(
      `select isi_enc, waktu - interval '1 second' as earlier from mitra_pesan where korelasi_id = $1`,
      [korelasi_id],
    )
    await jobs[ANSWER_JOB].run({ ...rows[0], korelasi_id })
    await testDb.owner.query(
      `update mitra_pesan set status = 'pdng', isi_enc = $2, waktu = $3 where korelasi_id = $1`,
      [korelasi_id, kept[0].isi_enc, kept[0].earlier],
    )
  }
  const overtaken = await client.unsubscribe(await client.subscribe('UPDATE'))
  await answerInVain(overtaken)
  assert.deepEqual([(await client.answerTo(overtaken)).status, await client.findInForce()], ['succ', []])

  const first = await client.subscribe('UPDATE')
  await answerInVain(first)
  const { rows: begun } = await testDb.owner.query(
    'select langganan_id from mitra_langganan where korelasi_id = $1',
    [first],
  )
  const ending = await client.unsubscribe(begun[0].langganan_id)
  await answerInVain(ending)
  await jobs[ANSWER_JOB].run({ ...rows[0], korelasi_id: first })
  assert.deepEqual(await client.findInForce(), [], 'the first message does not revive it')
  await jobs[ANSWER_JOB].run({ ...rows[0], korelasi_id: await client.subscribe('UPDATE') })
  await drain()
  assert.deepEqual(await client.findInForce(), ['UPDATE'], 'the second does not end what came after it')
})

test('a place follows its family: the mother dies, the family gets another id, a record is merged', async () => {
  const asked = async (nama: string) =>
    namesIn(await search({ query_type: 'idtype-value', query: { type: 'NIK', value: nikOf(nama) } }))
  // not a question that was asked before: its answer comes from the month in which it was counted
  const listed = async () => namesIn(await search(where({ program: 'BPNT', age: { $gt: 1 } }))).toSorted()
  assert.deepEqual(await listed(), ['Bu Halimah', 'Bu Sariyem', 'Pak Made', 'Yohana Kapitan'])
  await die('Pak Made')
  assert.deepEqual([await asked('Nyoman'), await asked('Pak Made')], [['Nyoman'], []])
  assert.deepEqual(await listed(), ['Bu Halimah', 'Bu Sariyem', 'Nyoman', 'Yohana Kapitan'])

  const groupOf = (type: string, value = '') =>
    search({ query_type: 'idtype-value', query: { type, value }, response_entity: 'Group' })
  const [before] = (await groupOf('NIK', nikOf('Bu Sariyem'))).data?.reg_records ?? []
  const [keluarga_id, individu_id] = [uuidFrom('keluarga', 'baru'), uuidFrom('individu', 'Bu Sariyem')]
  await act(regency, 'sistem', async (a) => {
    await createKeluargaBulk(a, [{ keluarga_id, no_kk: null, kode_desa: DESA, sumber: 'musdes' }])
    const term = { dari: '2027-01-20', kode_kabkota: '3201', hubungan_keluarga: HUBUNGAN.kepala_keluarga }
    await moveAnggotaBulk(a, [{ keluarga_id, individu_id, ...term }])
  })
  assert.deepEqual(await asked('Bu Sariyem'), ['Bu Sariyem'])
  const old = before?.group_identifier?.[0]?.identifier_value
  assert.deepEqual(namesIn(await groupOf('SETARA', old)), ['Bu Sariyem'], 'the list still has the old id')

  const root = uuidFrom('individu', 'Halimah binti Amin')
  await act(regency, 'sistem', (a) =>
    createIndividuBulk(a, [{ individu_id: root, ...factsOf('Halimah binti Amin', 1965) }]),
  )
  await testDb.owner.query('alter table individu drop constraint if exists individu_penggabungan')
  await testDb.owner.query(
    'update individu set digabung_ke = $1, penggabungan_id = $1 where individu_id = $2',
    [root, uuidFrom('individu', 'Bu Halimah')],
  )
  assert.deepEqual(await asked('Bu Halimah'), ['Halimah binti Amin'])
  assert.deepEqual(await listed(), ['Bu Sariyem', 'Halimah binti Amin', 'Nyoman', 'Yohana Kapitan'])

  // the list has her in the old village, the register in the new one
  await act(regency, 'sistem', (a) =>
    changeIndividu(a, {
      ...{ individu_id, fakta: { kode_desa: DESA_LAIN }, sumber: 'petugas', tanggal_sumber: '2027-01-20' },
    }),
  )
  const kode_mitra = 'dinas-dua'
  const as = await createMitra(regency, { kode_mitra, program_mitra: ['BPNT', 'DTKS'] })
  const all = await search(where({ age: { $gt: 70 } }), as, { sender_id: kode_mitra })
  assert.deepEqual([namesIn(all), all.pagination?.total_count], [['Bu Sariyem'], 1])
})

test('a message counts as one request, so all its searches together get no more than one page', async () => {
  const kode_mitra = 'dinas-banyak'
  const as = await createMitra(regency, { kode_mitra, program_mitra: ['DTKS'], kolom_mitra: [] })
  await act(regency, 'sistem', (a) =>
    createIndividuBulk(
      a,
      Array.from({ length: 40 }, (_, n) => ({
        ...{ individu_id: uuidFrom('tetangga', String(n)), ...factsOf(`Tetangga ${n}`, 1990), nik: null },
        terdaftar_sejak: '2027-01',
      })),
    ),
  )
  const one = { timestamp: new Date().toISOString(), search_criteria: where({}) }
  const search_request = Array.from({ length: 60 }, (_, n) => ({ ...one, reference_id: String(n) }))
  const message = messageOf('search', { search_request }, { sender_id: kode_mitra })
  const answers: Answer[] = (await post('/registry/sync/search', message, as)).json().message.search_response
  const counts = answers.map(({ data }) => data?.reg_records.length ?? 0)
  const sum = counts.reduce((all, jumlah) => all + jumlah, 0)
  assert.ok(sum <= 2000 && sum > 1950, String(sum))
  assert.equal(answers.at(-1)?.status_reason_code, 'rjct.search.too_many_records_found')
})

interface Notice {
  message: { notify_event: { data: { reg_event_type: string; reg_records: Told } }[] }
}

/** Somebody becomes poorer, one changes her name, one his telephone, which this partner does not see, one dies, and BPJS tells news. */
async function changeLives(): Promise<void> {
  await testDb.setJam('2026-11-25T09:00:00+07:00')
  await testDb.owner.query('update desil set desil = 2 where keluarga_id = $1', [
    uuidFrom('keluarga', 'Bu Halimah'),
  ])
  const source = { sumber: 'warga', tanggal_sumber: '2026-11-25' }
  const change = (nama: string, fakta: Partial<IndividuFakta>) =>
    act(regency, 'sistem', (a) =>
      changeIndividu(a, { individu_id: uuidFrom('individu', nama), fakta, ...source }),
    )
  await change('Bu Yohana', { nama_lengkap: 'Yohana Kapitan' })
  await change('Bu Sariyem', { telepon: '0813' })
  await die('Pak Ujang')
  await act(regency, 'sistem', async (a) => {
    const [aktif_sejak, kode_kabkota] = ['2026-11-25', '3201']
    const [begun, ended] = [uuidFrom('individu', 'Bu Sariyem'), uuidFrom('individu', 'Pak Made')]
    await insureBeside(a, kode_kabkota, 'di_luar', [{ individu_id: begun, perkara_id: null, aktif_sejak }])
    const said = { program: 'PBI', sumber: 'bpjs', tanggal_sumber: aktif_sejak, kode_kabkota }
    await storeEarlier(regency, [
      { ...said, kepesertaan_id: begun, individu_id: begun, status: 'ikut' },
      { ...said, kepesertaan_id: ended, individu_id: ended, status: 'berhenti' },
    ])
  })
}

/** Two officers hear it from two sources. */
async function die(nama: string): Promise<void> {
  const individu_id = uuidFrom('individu', nama)
  for (const [who, sumber] of [['rina', 'keluarga'] as const, ['asep', 'desa'] as const]) {
    const said = { arah: 'meninggal', sumber, bukti: 'Disampaikan anaknya.' } as const
    const keterangan_id = uuidFrom('kabar', nama, who)
    await act(regency, who, (a) => recordKematian(a, { ...said, individu_id, keterangan_id }))
  }
}
