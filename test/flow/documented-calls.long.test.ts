// Runs the examples of docs/reference/partner-api.md and of the page /api as they are written.
import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { createHash, generateKeyPairSync, sign } from 'node:crypto'
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test, type TestContext } from 'node:test'
import { promisify } from 'node:util'
import { parse } from 'csv-parse/sync'
import { recordKuota } from '../../src/benefits/penetapan/record-kuota.ts'
import { createToken } from '../../src/core/petugas/token-store.ts'
import { hashWord } from '../../src/core/table/table-words.ts'
import { csvOf, xlsxOf } from '../support/aid/invented-lists.ts'
import { createFamily, type Family } from '../support/aid/jawaban.ts'
import { NOVEMBER } from '../support/aid/kelayakan.ts'
import { playMonth, send } from '../support/aid/ministry.ts'
import { createMitra } from '../support/aid/mitra.ts'
import { createCase } from '../support/cases.ts'
import { createTestDatabase } from '../support/database.ts'
import { getOnly, listBlocks, listRows, listSpans, readDocument } from '../support/repository/examples.ts'
import { act, createRegency, DESA, listCitizen } from '../support/regency.ts'
import { createWholeApp } from '../support/whole-app.ts'

const DOCUMENT = readDocument('reference/partner-api.md')
const BLOCKS = listBlocks(DOCUMENT, 'sh')
const NOW = '2026-11-21T02:00:00Z'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const { app } = createWholeApp(regency)
const REGISTER = await app.listen({ host: '127.0.0.1', port: 0 })
const scratch = mkdtempSync(join(tmpdir(), 'setara-uji-'))
// curl then prints only each call's status on standard error
writeFileSync(join(scratch, '.curlrc'), 'silent\nshow-error\nwrite-out = "%{stderr}%{http_code}\\n"\n')
after(async () => {
  await app.close()
  await testDb.close()
  rmSync(scratch, { recursive: true })
})

async function createRanked(nama: string, desil: number, tanggal_lahir: string): Promise<Family> {
  const family = await createFamily(regency, nama, DESA, { head: { tanggal_lahir } })
  await listCitizen(regency, family.individu_id, '2026-10')
  await testDb.owner.query(
    `insert into desil (keluarga_id, sumber, versi, tanggal, desil, kode_kabkota)
     values ($1, 'DTSEN', '1', '2026-10-01', $2, '3201')`,
    [family.keluarga_id, desil],
  )
  return family
}

// Pak Made gets Sembako, the elderly Bu Sariyem also PKH, and Bu Halimah is ranked too high for either.
const sariyem = await createRanked('Bu Sariyem', 1, '1945-05-01')
const made = await createRanked('Pak Made', 2, '1980-03-15')
const RECIPIENTS = [sariyem, made]
await createRanked('Bu Halimah', 9, '1945-05-01')
const proposed = await createCase(regency, 'Bu Yohana', 'diajukan')
const kuota = { program: 'PKH', kode_kabkota: '3201', periode: '2026-11', jumlah: 10, dasar: 'SK 9/2026' }
await send(regency, 'ratna', recordKuota, kuota)
await playMonth(regency, NOVEMBER)
await testDb.setJam(NOW)
const KEY = await createMitra(regency, { program_mitra: ['BPNT', 'PKH'] })

/**
 * Runs an example with `sh`, in a new folder that has these files. Its `date` tells the register's time, and every call
 * must get 200. Returns what it prints, and the files that it saves.
 */
async function runExample(script: string, env: object, files: Readonly<Record<string, string>> = {}) {
  assert.doesNotMatch(script.replaceAll(REGISTER, ''), /:\/\//, 'an example calls only the register')
  const cwd = mkdtempSync(join(scratch, 'kerja-'))
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text)
  const dated = `date() { command date -d ${NOW} "$@"; }\n${script}`
  const options = { cwd, env: { PATH: process.env['PATH'], HOME: scratch, ...env } }
  const { stdout, stderr } = await promisify(execFile)('sh', ['-euc', dated], options)
  assert.match(stderr, /^(200\n)+$/, `${stderr}${stdout}`)
  const saved = readdirSync(cwd).filter((name) => !(name in files))
  return { stdout, saved: saved.map((name) => ({ name, bytes: readFileSync(join(cwd, name)) })) }
}

const HEAD = 'nik,program,periode,keadaan,tanggal,jumlah'

/** The reports that stand for a month. Each test reports on a month of its own. */
async function listPayments(periode: string): Promise<string[]> {
  const { rows } = await testDb.owner.query<{ told: string }>(
    `select concat_ws(' ', f.nama, program, keadaan, to_char(tanggal, 'MM-DD'), jumlah, ditandai) as told
     from unnest($1::uuid[], $2::text[]) f (keluarga_id, nama) join pembayaran using (keluarga_id)
     where berlaku and periode = $3 order by 1`,
    [RECIPIENTS.map(({ keluarga_id }) => keluarga_id), RECIPIENTS.map(({ nama }) => nama), periode],
  )
  return rows.map(({ told }) => told)
}

type Check = (script: string, t: TestContext) => Promise<void>

async function checkPermission(script: string): Promise<void> {
  const izin = JSON.parse((await runExample(script, { REGISTER, KEY })).stdout)
  assert.deepEqual([izin.kode, izin.program, izin.wilayah], ['bank-contoh', ['BPNT', 'PKH'], ['3201']])
}

const checkSearch: Check = async (script, t) => {
  // a message's age is judged by the process's clock
  t.mock.timers.enable({ apis: ['Date'], now: new Date(NOW) })
  const { message } = JSON.parse((await runExample(script, { REGISTER, KEY })).stdout)
  const [{ status, data, pagination }] = message.search_response
  assert.deepEqual([status, pagination], ['succ', { page_size: 100, page_number: 1, total_count: 1 }])
  assert.equal(data.reg_records[0].group_head_info.demographic_info.name.given_name, sariyem.nama)
}

const checkLists: Check = async (script) => {
  const { stdout, saved } = await runExample(script, { REGISTER, KEY })
  const polled: Record<string, string>[] = JSON.parse(stdout).daftar
  assert.deepEqual(polled.map((one) => `${one['program']} ${one['periode']} ${one['wilayah']}`).toSorted(), [
    'BPNT 2026-11 3201',
    'PKH 2026-11 3201',
  ])
  assert.deepEqual(
    saved.map(({ name }) => name),
    ['bpnt-2026-11-3201-semua.csv'],
  )
  const rows = parse<Record<string, string>>(saved[0]?.bytes ?? '', { bom: true, columns: true })
  assert.deepEqual(
    rows.map((row) => `${row['nama_lengkap']} ${row['nik']} ${row['jumlah']}`).toSorted(),
    RECIPIENTS.map(({ nama, nik }) => `${nama} ${nik} 200000`),
  )
  const orders = await testDb.owner.query(
    `select nama_lengkap, program, periode from perintah join individu using (individu_id, kode_kabkota) order by 1`,
  )
  assert.deepEqual(
    orders.rows.map(Object.values),
    RECIPIENTS.map(({ nama }) => [nama, 'BPNT', '2026-11']),
  )
}

const checkReport: Check = async (script) => {
  const rows = RECIPIENTS.map(({ nik }, n) => `${nik},BPNT,2026-10,dibayar,2026-11-20,${(n + 1) * 200_000}`)
  const report = async () => {
    const { stdout } = await runExample(
      script,
      { REGISTER, KEY },
      { 'bayar.csv': [HEAD, ...rows].join('\n') },
    )
    return JSON.parse(stdout).dicatat
  }
  assert.deepEqual([await report(), await report()], [2, 0])
  assert.deepEqual(await listPayments('2026-10'), [
    'Bu Sariyem BPNT dibayar 11-20 200000',
    'Pak Made BPNT dibayar 11-20 400000',
  ])
}

const checkAnswers: Check = async (script) => {
  const rows = RECIPIENTS.map(({ nik }, n) => `${nik},dibayar,2026-11-20,${['200000', 'banyak'][n]}`)
  // the reader's shell still has this variable from the example before
  const month = getOnly(BLOCKS.join('\n').split('\n'), /^MONTH=/)
  const files = { 'bank.csv': ['nik,keadaan,tanggal,jumlah', ...rows].join('\n') }
  const { stdout } = await runExample(`${month}\n${script}`, { REGISTER, KEY }, files)
  assert.equal(JSON.parse(stdout).jumlah_keliru, 1)
  assert.deepEqual(await listPayments('2026-11'), ['Bu Sariyem BPNT dibayar 11-20 200000'])
}

const CALLS: readonly (readonly [title: string, finds: RegExp, check: Check])[] = [
  ['reads the partner’s own permission', /\/izin/, checkPermission],
  ['finds the families that receive PKH, and no others', /\/search/, checkSearch],
  ['polls for the month’s lists, and saves that of Sembako as orders', /\/penerima/, checkLists],
  ['stores a report of payments, once', /@bayar\.csv/, checkReport],
  ['says what a bank’s file lacks, and skips its wrong row', /@bank\.csv/, checkAnswers],
]

for (const [title, finds, check] of CALLS)
  test(`an example of partner-api.md ${title}`, (t) => check(getOnly(BLOCKS, finds), t))

test('every block of partner-api.md has a check', () => {
  const checked = [...CALLS.map(([, finds]) => getOnly(BLOCKS, finds)), ...Object.values(readRecipe())]
  assert.deepEqual(listBlocks(DOCUMENT).toSorted(), checked.toSorted())
})

for (const page of ['/api', '/en/api'])
  test(`the examples of ${page} give the public figures, a permission, and an officer’s proposals`, async () => {
    const html = await (await fetch(REGISTER + page)).text()
    const scripts = [...html.matchAll(/<pre><code>(.*?)<\/code>/gs)].map(([, text = '']) =>
      text.replaceAll('&quot;', '"').replaceAll('&lt;', '<').replaceAll('&amp;', '&'),
    )
    assert.equal(scripts.length, 3, 'each example needs a check')
    const figures = JSON.parse((await runExample(getOnly(scripts, /\/angka\//), {})).stdout)
    assert.partialDeepStrictEqual(figures, { indikator: [{ nomor: 1, indikator: 'eksklusi' }], nilai: [] })
    await checkPermission(getOnly(scripts, /\/mitra\//))
    const token = await act(regency, 'sistem', (own) =>
      createToken(own, { petugas_id: regency.petugas.rina, hari: 1 }),
    )
    const { stdout } = await runExample(getOnly(scripts, /\/usulan/), { KEY: token })
    const listed: { perkara_id: string }[] = JSON.parse(stdout).perkara
    assert.deepEqual(
      listed.map(({ perkara_id }) => perkara_id),
      [proposed.perkara_id],
    )
  })

function readRecipe() {
  const plain = listBlocks(DOCUMENT, '')
  return { field: getOnly(plain, /^namespace=/), lines: getOnly(plain, /^\(created\)/) }
}

/** The signed part of a search, with its keys in order, so that none of our code is needed for the digest. */
function serialise(sender_id: string, message_ts: string, meta: string): string {
  const search_criteria = { query: { type: 'NIK', value: made.nik }, query_type: 'idtype-value' }
  const search_request = [{ reference_id: '1', search_criteria, timestamp: message_ts }]
  const header = {
    action: 'search',
    message_id: '1',
    message_ts,
    meta: 'META',
    sender_id,
    total_count: 1,
    version: '1.0.0',
  }
  return JSON.stringify({ header, message: { search_request, transaction_id: '1' } }).replace('"META"', meta)
}

// each with the same `meta` as its serialisation writes it
for (const [algorithm, cara_tanda, meta] of [
  ['ed25519', 'openspp', String.raw`{"kota":"P\u00e9kalongan","n":1.0}`],
  ['rsa', 'jcs', '{"kota":"Pékalongan","n":1}'],
] as const)
  test(`a message signed by the recipe of partner-api.md is accepted: ${algorithm}, ${cara_tanda}`, async (t) => {
    const { field, lines } = readRecipe()
    const { publicKey, privateKey } =
      algorithm === 'rsa'
        ? generateKeyPairSync('rsa', { modulusLength: 2048 })
        : generateKeyPairSync(algorithm)
    const kode_mitra = `bank-${cara_tanda}`
    const kunci_publik = publicKey.export({ type: 'spki', format: 'pem' })
    const key = await createMitra(regency, { kode_mitra, cara_tanda, kunci_publik })
    const now = new Date(Number(/created="(\d+)"/.exec(field)?.[1]) * 1000)
    t.mock.timers.enable({ apis: ['Date'], now })
    const digest = createHash('sha256')
      .update(serialise(kode_mitra, now.toISOString(), meta))
      .digest('base64')
    const signed = Buffer.from(lines.replace(/BASE64.*/, digest))
    const signature = field
      .replace('\n', ' ')
      .replace('bank-contoh', kode_mitra)
      .replaceAll('ed25519', algorithm === 'rsa' ? 'rsa-v1_5-sha256' : algorithm)
      .replace('BASE64', sign(algorithm === 'rsa' ? 'sha256' : null, signed, privateKey).toString('base64'))
    const sent = serialise(kode_mitra, now.toISOString(), '{ "n": 1.0, "kota": "Pékalongan" }')
    const answer = await app.inject({
      method: 'POST',
      url: '/registry/sync/search',
      headers: { authorization: `Bearer ${key}`, 'content-type': 'application/json' },
      payload: `{"signature":${JSON.stringify(signature)},${sent.slice(1)}`,
    })
    assert.equal(answer.statusCode, 200, answer.body)
    assert.match(answer.body, /Pak Made/)
    assert.ok(answer.json().signature.includes(getOnly(listSpans(DOCUMENT), /^kidId=/)))
  })

type Table = string[][]
interface Reading {
  /** A parameter as its row of the document has it, then the values that the row names and the case sends. */
  written: readonly [string, ...string[]]
  /** The query, if it is more than the parameter with its first value. `$` stands for the parameter. */
  query?: string
  /** For `<hash>`. */
  word?: string
  /** Changes a sound report that both were paid, which has the columns of `HEAD`. */
  file: (table: Table) => Table | Promise<{ bytes: Buffer }>
  effect: readonly string[]
}

const [SARIYEM, MADE] = ['Bu Sariyem BPNT dibayar 11-20 200000', 'Pak Made BPNT dibayar 11-20 200000']
const BOTH = [SARIYEM, MADE]
const UNPAID = [SARIYEM, 'Pak Made BPNT tidak_transaksi 11-20 200000']

/** Sets the cells of a column, from its heading down; `undefined` keeps one. */
const setColumn =
  (at: number, ...cells: (string | undefined)[]) =>
  (table: Table) =>
    table.map((row, n) => row.toSpliced(at, 1, cells[n] ?? row[at] ?? ''))
const setLast = (at: number, cell: string) => setColumn(at, undefined, undefined, cell)
const dropColumn = (at: number) => (table: Table) => table.map((row) => row.toSpliced(at, 1))
/** Moves Pak Made down to this row, below empty ones or a title. */
const moveDown =
  (baris: number, title = '') =>
  (table: Table) =>
    table.toSpliced(2, 0, ...Array.from({ length: baris - 4 }, () => ['']), [title])
const withGroups = setColumn(6, 'Kelompok', 'Mawar', 'Melati')
const withRemark = setColumn(6, 'Keterangan', '', 'rekening tutup')
const withNote = (table: Table) => [
  ...setColumn(6, 'nama', sariyem.nama, `${made.nama} *)`)(table),
  ['*) lansia'],
]
const styleLast = (style: object) => (table: Table) =>
  xlsxOf({ Bayar: table }, ([sheet]) => Object.assign(sheet?.getRow(3) ?? {}, style))
/** Only Bu Sariyem's row, with Pak Made in columns 4 and 5. */
const withSecond = (judul: string) => (table: Table) =>
  table
    .slice(0, 2)
    .map((row, n) =>
      row.toSpliced(4, 0, ...(n === 0 ? [`NIK ${judul}`, `Nama ${judul}`] : [made.nik, made.nama])),
    )

const READINGS: readonly Reading[] = [
  {
    written: ['kolom.2', 'nik'],
    file: (table) => setColumn(2, 'X')(table.map(([a = '', b = '', c = '', ...rest]) => [c, b, a, ...rest])),
    effect: BOTH,
  },
  {
    written: ['kolom.2', '-'],
    query: '$=-&semua.tanggal=2026-11-19',
    file: (table) => table.map((row) => row.toSpliced(4, 1).toSpliced(2, 0, row[4] ?? '')),
    effect: BOTH.map((one) => one.replace('11-20', '11-19')),
  },
  {
    written: ['kolom.nik'],
    query: '$=6',
    file: (table) =>
      setColumn(
        0,
        'X',
        made.nik,
        sariyem.nik,
      )(setColumn(6, 'Y', sariyem.nik, made.nik)(setLast(3, 'tidak_transaksi')(table))),
    effect: UNPAID,
  },
  { written: ['semua.program'], query: '$=BPNT', file: dropColumn(1), effect: BOTH },
  { written: ['semua.periode'], query: '$=PERIODE', file: dropColumn(2), effect: BOTH },
  {
    written: ['semua.keadaan'],
    query: '$=dibayar',
    file: (table) => dropColumn(3)(setLast(5, '0')(table)),
    effect: [SARIYEM, 'Pak Made BPNT lain 11-20'],
  },
  { written: ['semua.tanggal'], query: '$=2026-11-20', file: dropColumn(4), effect: BOTH },
  { written: ['semua.jumlah'], query: '$=200000', file: dropColumn(5), effect: BOTH },
  { written: ['rentang.0.5.9.keadaan'], query: '$=tidak_transaksi', file: moveDown(9), effect: UNPAID },
  {
    written: ['kata.keadaan.<hash>'],
    query: '$=tidak_transaksi',
    word: 'ZX',
    file: setLast(3, 'ZX'),
    effect: UNPAID,
  },
  { written: ['semua.kosong', 'dibayar'], file: setLast(3, ''), effect: BOTH },
  { written: ['semua.kosong', 'tidak_transaksi'], file: setLast(3, ''), effect: UNPAID },
  {
    written: ['semua.urutan.tanggal', 'hari'],
    query: '$=hari&keliru=lewati',
    file: withBothOrders,
    effect: [SARIYEM, MADE.replace('11-20', '11-10')],
  },
  {
    written: ['semua.urutan.tanggal', 'bulan'],
    query: '$=bulan&keliru=lewati',
    file: withBothOrders,
    effect: [SARIYEM.replace('11-20', '11-19'), MADE.replace('11-20', '10-11')],
  },
  {
    written: ['semua.keterangan', 'ya'],
    file: withRemark,
    effect: [SARIYEM, 'Pak Made BPNT tidak_transaksi 11-20'],
  },
  { written: ['semua.keterangan', 'tidak'], file: withRemark, effect: BOTH },
  {
    written: ['lembar.1', 'tidak'],
    file: (table) => xlsxOf({ A: table.slice(0, 2), B: table.toSpliced(1, 1) }),
    effect: [SARIYEM],
  },
  { written: ['tersembunyi', 'tidak'], file: styleLast({ hidden: true }), effect: [SARIYEM] },
  { written: ['dicoret', 'ya'], file: styleLast({ font: { strike: true } }), effect: BOTH },
  { written: ['rentang.0.5.9.ikut', 'tidak'], file: moveDown(9), effect: [SARIYEM] },
  { written: ['saring.6', 'tanpa.<hash>'], word: 'Melati', file: withGroups, effect: [SARIYEM] },
  { written: ['saring.6', 'hanya.<hash>'], word: 'Melati', file: withGroups, effect: [MADE] },
  {
    written: ['saring.6.<hash>', 'tidak'],
    query: `saring.6=tiap&$=tidak&saring.6.${hashWord('Mawar')}=ya`,
    word: 'Melati',
    file: withGroups,
    effect: [SARIYEM],
  },
  { written: ['saring.kaki.<hash>', 'tidak'], word: 'lansia', file: withNote, effect: [SARIYEM] },
  { written: ['bagian.6', 'tidak'], file: moveDown(7, 'Kelompok Melati'), effect: [SARIYEM] },
  { written: ['keliru', 'lewati'], file: setLast(5, 'banyak'), effect: [SARIYEM] },
  {
    written: ['periksa.baris', 'tahan'],
    query: '$=tahan&keliru=lewati',
    file: setColumn(6, 'Catatan', '', '3201011503809991'),
    effect: [SARIYEM],
  },
  {
    written: ['saring.4=ambil.0'],
    query: '$',
    file: (table) => dropColumn(5)(withSecond('Lain')(table)),
    effect: [MADE],
  },
  { written: ['saring.4=ambil.0.5'], query: '$', file: withSecond('Lain'), effect: [`${MADE} pengganti`] },
  {
    written: ['semua.pengganti=tidak'],
    query: '$',
    file: withSecond('Pengganti'),
    effect: [`${SARIYEM} pengambil_lain`],
  },
]

function withBothOrders(table: Table): Table {
  const [head = [], first = [], second = []] = table
  return [head, first.with(4, '20/11/2026'), first.with(4, '11/19/2026'), second.with(4, '10/11/2026')]
}

const READING_ROWS = ['what the cells mean', 'which rows count', 'a second person'].flatMap((heading) =>
  listRows(DOCUMENT, heading),
)

for (const [n, { written, query = `$=${written[1]}`, word = '', file, effect }] of READINGS.entries())
  test(`a report with ${query.replace('$', written[0])} is read as partner-api.md says`, async () => {
    assert.ok(
      READING_ROWS.some((row) => written.every((piece) => listSpans(row).includes(piece))),
      'no row has this',
    )
    const periode = nameMonth(n)
    const said = query.replace('$', written[0]).replace('<hash>', hashWord(word)).replace('PERIODE', periode)
    const answer = await report(await file(createReport(periode)), said)
    assert.equal(answer.statusCode, 200, answer.body)
    assert.deepEqual(await listPayments(periode), effect)
  })

test('a report with semua.ralat=ya replaces the earlier row, and one without is an addition', async () => {
  const periode = nameMonth(READINGS.length)
  const [parameter, value] = listSpans(getOnly(READING_ROWS, /ralat/))
  await report(createReport(periode), '')
  const [head = [], first = [], second = []] = setColumn(
    5,
    undefined,
    '150000',
    '150000',
  )(createReport(periode))
  await report([head, first], `${parameter}=${value}`)
  await report([head, second], '')
  assert.deepEqual(await listPayments(periode), [
    'Bu Sariyem BPNT dibayar 11-20 150000 ralat',
    'Pak Made BPNT dibayar 11-20 150000',
    MADE,
  ])
})

test('a report that is to be read only for a value that it lacks is refused, and stores nothing', async () => {
  const periode = nameMonth(READINGS.length + 1)
  const answer = await report(withGroups(createReport(periode)), `saring.6=hanya.${hashWord('Kenanga')}`)
  assert.equal(answer.statusCode, 422, answer.body)
  assert.match(answer.body, /"parameter":"saring\.6"/)
  assert.deepEqual(await listPayments(periode), [])
})

test('a report that is to be read without a value beyond those that were counted is refused too', async () => {
  const periode = nameMonth(READINGS.length + 2)
  const [head = [], first = []] = createReport(periode)
  const groups = Array.from(
    { length: 150 },
    (_, n) => `Regu ${n.toString(26).replaceAll(/\d/g, (digit) => 'qrstuvwxyz'.charAt(Number(digit)))}`,
  )
  const file = [[...head, 'Kelompok'], ...groups.map((group) => [...first, group])]
  const answer = await report(file, `saring.6=tanpa.${hashWord(groups.at(-1) ?? '')}`)
  assert.match(answer.body, /"parameter":"saring\.6"/)
  assert.deepEqual([answer.statusCode, await listPayments(periode)], [422, []])
})

test('every parameter in the tables of partner-api.md has a case, but for four', () => {
  const tried = new Set([...READINGS.map(({ written }) => written[0]), 'semua.ralat'])
  const named = READING_ROWS.flatMap((row) => listSpans(row.split(' | ')[0] ?? ''))
  // one needs more values than the reader counts, and the others are for officers and their imports
  const untried = ['saring.6.lain', 'kata.nama.<row>', 'periksa.jumlah', 'saring.3.milik']
  assert.deepEqual(named.filter((one) => !tried.has(one)).toSorted(), untried.toSorted())
})

/** The months before those of the examples, counted backwards. */
function nameMonth(n: number): string {
  return new Date(Date.UTC(2026, 8 - n)).toISOString().slice(0, 7)
}

function createReport(periode: string): Table {
  return [
    HEAD.split(','),
    ...RECIPIENTS.map(({ nik }) => [nik, 'BPNT', periode, 'dibayar', '2026-11-20', '200000']),
  ]
}

function report(file: Table | { bytes: Buffer }, query: string) {
  return app.inject({
    method: 'POST',
    url: `/mitra/pembayaran?${query}`,
    headers: { authorization: `Bearer ${KEY}`, 'content-type': 'application/octet-stream' },
    payload: (Array.isArray(file) ? csvOf(file) : file).bytes,
  })
}
