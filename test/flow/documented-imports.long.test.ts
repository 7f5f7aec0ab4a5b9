// Sends the answers and options of docs/operasi/berkas.md as they are written, each with a file that needs it.
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, beforeEach, test } from 'node:test'
import pg from 'pg'
import { hashWord } from '../../src/core/table/table-words.ts'
import { decideBeda } from '../../src/records/individu/beda/decide-beda.ts'
import { openSetara } from '../../src/main/assembly/setara.ts'
import { readConfig } from '../../src/main/settings/config.ts'
import { runAct } from '../../src/platform/audit/act.ts'
import { isOpenQuestion, type TableQuestion } from '../../src/platform/lib/formats/table/table-question.ts'
import { csvOf, inventFamilies, type Member, tableOf, xlsxOf } from '../support/aid/invented-lists.ts'
import { setTestClock } from '../support/clock.ts'
import { runCommandIn } from '../support/command.ts'
import type { TestDatabase } from '../support/database.ts'
import { createDesk } from '../support/files/berkas.ts'
import { getOnly, listRows, listSpans, readDocument } from '../support/repository/examples.ts'
import { DESA, DESA_LAIN } from '../support/regency.ts'
import { createEmpty, dropDatabase, openServer, within } from '../support/server.ts'

const DOCUMENT = readDocument('operasi/berkas.md')
const ROWS = listRows(DOCUMENT, 'tentang')
const KABKOTA = DESA.slice(0, 4)
const CARD = '3201010101209991'

const home = mkdtempSync(join(tmpdir(), 'setara-uji-'))
const { desk, settings } = await openRegister()
const admin = await desk.officer('admin_kabkota', KABKOTA)
const operator = await desk.officer('operator_desa', KABKOTA)
after(async () => {
  await desk.close()
  rmSync(home, { recursive: true })
})

/** A register with its keys on disk, so that commands can open it too. */
async function openRegister() {
  const server = await openServer()
  const database = `contoh_${process.pid}`
  await createEmpty(server, database)
  const own = { SETARA_DATA: home, SETARA_LOG: 'silent', DATABASE_URL: within(server.nodes[0], database) }
  const setara = await openSetara(readConfig(own), 'contoh')
  const owner = new pg.Client({ connectionString: setara.urls.setara_migrasi })
  await owner.connect()
  const testDb: TestDatabase = {
    db: setara.db,
    owner,
    url: (role) => setara.urls[role],
    setJam: (iso) => setTestClock(owner, iso),
    async close() {
      await Promise.all([setara.close(), owner.end()])
      await dropDatabase(server, database)
      await server.close()
    },
  }
  return { desk: await createDesk(testDb, setara.keystore), settings: own }
}

type Stored = Awaited<ReturnType<typeof desk.stored>>[number]
interface File {
  name: string
  bytes: string | Buffer
}

interface Case {
  /**
   * Pieces of one row of the document's table. The first is the parameter or option. A further one replaces its last
   * part if it begins with a point, and else its value.
   */
  written: readonly [string, ...string[]]
  /** For `<hash>`: the word of the file that the answer is about. */
  word?: string
  /** A value that the document leaves to the reader. */
  value?: string
  /** Other answers that the file needs, as a query. */
  beside?: string
  /** How many families the file lists, each of husband, wife and son. One by default. */
  families?: number
  /** Its people are in the register already. */
  areKnown?: boolean
  file: (people: Member[]) => File | Promise<File>
  /** What is compared of each person; by default only that they are stored. */
  show?: (stored: Stored) => unknown
  /** For each person of the file: that value, or null if they are not stored. For known people, how their row differs. */
  effect: readonly unknown[]
  /** The questions that stay open. */
  open?: readonly string[]
}

const each = <T>(count: number, value: T): T[] => Array.from({ length: count }, () => value)
const plain = (people: readonly object[]) => csvOf(tableOf(people))
const changed = (change: (one: Member, n: number) => object) => (people: Member[]) =>
  plain(people.map(change))
const without = (key: keyof Member) => (one: Member) =>
  Object.fromEntries(Object.entries(one).filter(([own]) => own !== key))
const addColumn = (table: string[][], at: number, ...cells: string[]) =>
  table.map((row, n) => row.toSpliced(at, 0, cells[n] ?? ''))
/** A file with one more column at this place: its heading, then its first cells. */
const withColumn =
  (at: number, ...cells: string[]) =>
  (people: Member[]) =>
    csvOf(addColumn(tableOf(people), at, ...cells))
/** A title in row 6, above the second family. */
const withTitle = (title: string) => (people: readonly object[]) =>
  csvOf([['Daftar warga'], ...tableOf(people).toSpliced(4, 0, [title])])
/** A row that speaks against its person is held only if it gives aid. */
const withAid = (people: Member[]) => people.map((one) => ({ ...one, pbi: 'ya' }))
const withNote = (people: Member[]) => {
  const marked = people.map((one, n) => ({ ...one, nama_lengkap: one.nama_lengkap + (n > 0 ? ' *)' : '') }))
  return csvOf([...tableOf(withAid(marked)), ['*) mengundurkan diri']])
}
const withRefused = (people: Member[]) => withColumn(6, 'Hasil', 'layak', 'layak', 'ditolak')(withAid(people))
const withGroups = withColumn(6, 'Kelompok', ...each(3, 'Mawar'), ...each(3, 'Melati'))
const withMovers = withColumn(10, 'catatan', '', '', ...each(4, 'pindah ke Garut'))
const withJob = withColumn(6, 'pekerjaan', 'ngojek', 'pensiunan')
const withCodes = (...codes: string[]) => changed((one, n) => ({ ...one, hubungan_keluarga: codes[n] }))
const withHusbands = changed((one) => ({
  ...one,
  hubungan_keluarga: one.hubungan_keluarga.replace('istri', 'suami'),
}))
const withOtherHeads = changed((one) => ({ 'No KTP': one.nik, Nama: one.nama_lengkap, kode_desa: DESA }))
const withCardEach = (title: string) => (people: Member[]) => {
  const rows = people.map(({ nik, nama_lengkap, no_kk }, n) => [
    nik,
    nama_lengkap,
    no_kk.slice(0, -1) + (n + 2),
    DESA,
  ])
  return csvOf([[title], ['nik', 'nama_lengkap', 'no_kk', 'kode_desa'], ...rows])
}
const withHidden = (people: Member[]) =>
  xlsxOf({ Warga: tableOf(people) }, ([sheet]) => Object.assign(sheet?.getRow(4) ?? {}, { hidden: true }))
const withStruck = (people: Member[]) =>
  xlsxOf({ Warga: tableOf(people) }, ([sheet]) =>
    Object.assign(sheet?.getRow(4) ?? {}, { font: { strike: true } }),
  )
const onSheets = (people: Member[]) =>
  xlsxOf(Object.fromEntries([1, 2, 3].map((n) => [`RW ${n}`, tableOf(people.slice(3 * n - 3, 3 * n))])))
const withHeadApart = (people: Member[]) =>
  xlsxOf({ A: tableOf(people.slice(0, 1).map(without('hubungan_keluarga'))), B: tableOf(people.slice(1)) })

const relation = (one: Stored) => one.hubungan ?? 'none'
const job = (one: Stored) => one.pekerjaan ?? 'none'
const aid = (one: Stored) => one.bantuan.join()
const village = (one: Stored) => one.kode_desa
const familySize = (one: Stored) => one.keluarga.length

const [IN, OUT] = [true, null]
const [ALL, NOBODY] = [each(3, IN), each(3, OUT)]
const [PENSIUNAN, TRANSPORTASI] = [4, 14]
const byFamily = (...values: unknown[]) => values.flatMap((value) => each(3, value))
/** Of three families, the second and two of the third stand in rows 5 to 9. */
const inRange = (inside: unknown, outside: unknown) => [...each(3, outside), ...each(5, inside), outside]

const RANGE = 'rentang.0.5.9.kode_desa=KODE'
const FILTER = 'saring.6.<hash>=ya'
const NOTE = 'saring.kaki.<hash>=ya'
const WORD = '--kata "pekerjaan:ngojek=transportasi"'
const MELATI = { word: 'Melati', families: 2, file: withGroups }
const NOTED = { word: 'mengundurkan diri', file: withNote }
const THREE = { families: 3, file: plain }

const withVerdict = (people: Member[]) => withColumn(6, 'Cek', 'ok', 'ok', 'ragu')(people)

const CASES: readonly Case[] = [
  { written: ['periksa.baris=tahan'], beside: 'daftar=pbi', file: withVerdict, effect: [IN, IN, OUT] },
  { written: ['periksa.isi=lewati'], beside: 'daftar=pbi', file: withVerdict, effect: ALL },
  {
    written: ['periksa.nik=lewati'],
    async file(people) {
      await sendFile(plain([{ ...inventPeople()[1], nik: people[2]?.nik }]), '')
      return plain(people)
    },
    effect: ALL,
  },
  { written: ['kolom_benar=ya'], file: withOtherHeads, effect: ALL },
  { written: ['--kolom-benar'], file: withOtherHeads, effect: ALL },
  {
    written: ['kolom.4=status_dasar'],
    file: withColumn(4, 'Kabar', 'hidup', 'hidup', 'meninggal'),
    effect: [IN, IN, OUT],
  },
  {
    written: ['kolom.4=status_dasar', '-'],
    file: withColumn(4, 'pekerjaan', 'pensiunan'),
    show: job,
    effect: each(3, 'none'),
  },
  {
    written: ['kepala_kolom.0=3'],
    file: (people) => csvOf([...tableOf(people.slice(0, 1)), ...tableOf(people.slice(1))]),
    effect: [OUT, IN, IN],
  },
  { written: ['kepala_kolom.0=0'], file: plain, effect: NOBODY, open: ['kolom.N', 'kode_desa'] },
  {
    written: ['kolom.nama_lengkap=3'],
    beside: 'kolom_benar=ya',
    file: changed((one) => ({ nik: one.nik, kode_desa: DESA, A: 'Petugas Desa', B: one.nama_lengkap })),
    show: (one) => one.nama_lengkap.split(' ')[0],
    effect: ['Ujang', 'Rukmini', 'Darsa'],
  },
  { written: ['saring.6=semua'], file: withRefused, effect: ALL },
  { written: [FILTER], word: 'ditolak', file: withRefused, effect: ALL },
  { written: [FILTER, 'tidak'], ...MELATI, effect: byFamily(IN, OUT) },
  { written: [FILTER, 'pkh'], ...MELATI, show: aid, effect: byFamily('', 'PKH') },
  { written: [FILTER, 'meninggal'], ...MELATI, areKnown: true, effect: byFamily('', 'meninggal') },
  { written: [FILTER, 'pindah'], ...MELATI, areKnown: true, effect: byFamily('', 'pindah') },
  {
    written: ['saring.6=tiap'],
    ...MELATI,
    effect: byFamily(OUT, OUT),
    open: ['Mawar', 'Melati'].map((word) => `saring.6.${hashWord(word)}`),
  },
  {
    written: ['saring.6.nomor=ya'],
    families: 2,
    file: withColumn(6, 'pkh', '', '', '', '320101000123456'),
    show: aid,
    effect: byFamily('', 'PKH'),
  },
  { written: ['semua.kepala=ya'], file: withCardEach('Daftar warga'), show: relation, effect: [1, 1, 1] },
  {
    written: ['semua.kepala=ya', 'tidak'],
    file: withCardEach('Daftar kepala keluarga'),
    show: relation,
    effect: each(3, 'none'),
  },
  { written: ['semua.kepala.0=ya'], file: withHeadApart, show: relation, effect: [1, 3, 4] },
  { written: [RANGE], ...THREE, show: village, effect: inRange(DESA_LAIN, DESA) },
  // PKH is given to whole families
  { written: [RANGE, '.program=pkh'], ...THREE, show: aid, effect: byFamily('', 'PKH', 'PKH') },
  {
    written: [RANGE, '.no_kk=NOMOR'],
    ...THREE,
    show: (one) => one.no_kk === CARD,
    effect: inRange(true, false),
  },
  {
    written: [RANGE, '.status=hidup'],
    families: 3,
    file: withColumn(6, 'status_dasar', ...each(9, 'meninggal')),
    effect: inRange(IN, OUT),
  },
  {
    written: [RANGE, '.status=hidup', 'meninggal'],
    ...THREE,
    areKnown: true,
    effect: inRange('meninggal', ''),
  },
  { written: [RANGE, '.status=hidup', 'pindah'], ...THREE, areKnown: true, effect: inRange('pindah', '') },
  { written: [RANGE, '.ikut=tidak'], ...THREE, effect: inRange(OUT, IN) },
  { written: ['kamus=siak'], file: withCodes('2', '1', '3'), show: relation, effect: [2, 1, 3] },
  { written: ['kamus=siak', 'dtks'], file: withCodes('1', '2', '3'), show: relation, effect: [1, 3, 4] },
  { written: ['--kamus'], value: 'dtks', file: withCodes('1', '2', '3'), show: relation, effect: [1, 3, 4] },
  { written: ['lembar=RW 1;RW 2'], families: 3, file: onSheets, effect: byFamily(IN, IN, OUT) },
  { written: ['--lembar'], value: 'RW 1;RW 3', families: 3, file: onSheets, effect: byFamily(IN, OUT, IN) },
  { written: ['arsip=simpan'], file: (people) => xlsxOf({ Arsip: tableOf(people) }), effect: ALL },
  { written: ['tersembunyi=ya'], file: withHidden, effect: ALL },
  { written: ['--tersembunyi'], file: withHidden, effect: ALL },
  { written: ['dicoret=ya'], file: withStruck, effect: ALL },
  {
    written: ['kode_desa=3201011001'],
    file: changed(without('kode_desa')),
    show: village,
    effect: each(3, DESA),
  },
  {
    written: ['--desa'],
    value: DESA_LAIN,
    file: changed(without('kode_desa')),
    show: village,
    effect: each(3, DESA_LAIN),
  },
  { written: [WORD], file: withJob, show: job, effect: [TRANSPORTASI, PENSIUNAN, 'none'] },
  { written: [WORD, '-'], file: withJob, show: job, effect: ['none', PENSIUNAN, 'none'] },
  { written: ['baris.7=simpan'], families: 2, file: withMovers, effect: [IN, IN, ...NOBODY, IN] },
  {
    written: ['baris.7=simpan', 'pergi'],
    beside: 'keterangan.10=simpan',
    families: 2,
    file: withMovers,
    effect: [...each(5, IN), OUT],
  },
  { written: ['keterangan.10=simpan'], families: 2, file: withMovers, effect: byFamily(IN, IN) },
  { written: [NOTE], ...NOTED, effect: ALL },
  { written: [NOTE, 'tidak'], ...NOTED, effect: [IN, OUT, OUT] },
  {
    written: [NOTE, 'tiap'],
    ...NOTED,
    beside: `saring.kaki.${hashWord(NOTED.word)}.0.3=tidak`,
    effect: [IN, OUT, IN],
  },
  { written: ['daftar=pkh'], file: plain, show: aid, effect: each(3, 'PKH') },
  { written: ['daftar=pkh', 'meninggal'], file: plain, areKnown: true, effect: each(3, 'meninggal') },
  { written: ['daftar=pkh', 'pindah'], file: plain, areKnown: true, effect: each(3, 'pindah') },
  {
    written: ['bagian.6='],
    value: 'pkh',
    families: 2,
    file: withTitle('Kelompok Melati'),
    show: aid,
    effect: byFamily('', 'PKH'),
  },
  {
    written: ['bagian.6=', 'biasa'],
    families: 2,
    file: withTitle('Warga yang sudah pindah'),
    effect: byFamily(IN, IN),
  },
  {
    written: ['bagian.6=', 'lewati'],
    families: 2,
    file: withTitle('Kelompok Melati'),
    effect: byFamily(IN, OUT),
  },
  {
    written: ['bagian.6.desa=KODE'],
    beside: `kode_desa=${DESA}`,
    families: 2,
    file: (people) => withTitle('Kelompok Melati')(people.map(without('kode_desa'))),
    show: village,
    effect: byFamily(DESA, DESA_LAIN),
  },
  {
    written: ['pengisi.2=ya'],
    families: 3,
    file: (people) => plain(people.map((one) => ({ ...one, no_kk: people[0]?.no_kk }))),
    show: familySize,
    effect: each(9, 3),
  },
  { written: ['tanpa_kk=ikut'], file: changed(without('no_kk')), show: familySize, effect: [3, 3, 3] },
  {
    written: ['tanpa_kk=ikut', 'sendiri'],
    file: changed(without('no_kk')),
    show: familySize,
    effect: [1, 1, 1],
  },
  {
    written: ['periksa.jumlah=206'],
    file: withColumn(6, 'pkh', 'ya'),
    effect: NOBODY,
    open: ['periksa.jumlah'],
  },
  {
    written: ['periksa.jumlah=206'],
    value: '1',
    file: withColumn(6, 'pkh', 'ya'),
    show: aid,
    effect: each(3, 'PKH'),
  },
  { written: ['dua_suami=kosong'], file: withHusbands, show: relation, effect: [1, 'none', 4] },
  { written: ['dua_suami=kosong', 'tetap'], file: withHusbands, show: relation, effect: [1, 2, 4] },
]

// the office would remember a file's answers for the next one
beforeEach(() => desk.testDb.owner.query('delete from susunan'))

for (const one of CASES)
  test(`${formatAnswer(one)} does what berkas.md says`, async () => {
    const { written, effect, show, open = [] } = one
    assert.ok(
      ROWS.some((row) => written.every((piece) => listSpans(row).includes(piece))),
      'no row of the table has this',
    )
    const isNeeded = !show && effect.every((value) => value === IN)
    if (isNeeded) assert.notDeepEqual((await sendCase(one, '')).effect, effect, 'the file needs no answer')
    assert.deepEqual(await sendCase(one, formatAnswer(one)), { effect, open })
  })

test('every parameter, option and value in the table of berkas.md has a case', () => {
  const missing = ROWS.flatMap((row) => {
    const spans = listSpans(row)
    const tried = CASES.flatMap(({ written }) => (spans.includes(written[0]) ? written : []))
    // the row of titles refers to the row before it
    return tried.length === 0 ? row : spans.filter((span) => span !== 'daftar' && !tried.includes(span))
  })
  assert.deepEqual(missing, [])
})

const SPANS = listSpans(DOCUMENT)
const withTwoColumns = (people: Member[]) =>
  csvOf(
    addColumn(
      addColumn(tableOf(people), 4, 'Kabar', 'hidup', 'hidup', 'meninggal'),
      7,
      'pekerjaan',
      'pensiunan',
    ),
  )

for (const command of SPANS.filter((span) => span.startsWith('setara ')))
  test(`${command} stores nothing while a question is open, and takes the example of --jawab`, async () => {
    const people = inventPeople()
    const file = withTwoColumns(people)
    const asked = await runImport(command, file, getOnly(SPANS, /^--json$/))
    assert.equal(asked.code, Number(/keluar dengan kode (\d+)/.exec(DOCUMENT)?.[1]), asked.stderr)
    assertAsks(JSON.parse(asked.stdout))
    assert.deepEqual(await listEffect(people), NOBODY)
    const answered = await runImport(command, file, getOnly(SPANS, /^--jawab /))
    assert.equal(answered.code, 0, answered.stderr)
    assert.deepEqual(await listEffect(people, job), ['none', 'none', OUT])
  })

test('the API stores nothing while a question is open, and takes the same file with its answer', async () => {
  const people = inventPeople()
  const url = getOnly(SPANS, /^POST /).slice('POST '.length)
  const body = { type: 'text/csv', payload: withTwoColumns(people).bytes }
  const asked = (await desk.doors.request(operator, url, body)).json()
  assert.partialDeepStrictEqual(asked, JSON.parse(`{${getOnly(SPANS, /^"tahap"/)}}`))
  assertAsks(asked)
  assert.deepEqual(await listEffect(people), NOBODY)
  const { impor_id } = (await desk.doors.request(operator, `${url}?kolom.4=status_dasar`, body)).json()
  await desk.doors.finish(operator, impor_id)
  assert.deepEqual(await listEffect(people, job), [PENSIUNAN, 'none', OUT])
})

test('the routes of a result count and list a file’s differences, with the id that decides one', async () => {
  const people = inventPeople()
  await sendFile(plain(people), '')
  const { answer } = await sendFile(withColumn(6, 'status_dasar', 'hidup', 'hidup', 'meninggal')(people), '')
  const read = async (route: RegExp) => {
    const url = getOnly(SPANS, route).replace('GET ', '').replace(':impor_id', answer.impor_id)
    return (await desk.doors.request(admin, url)).json()
  }
  const [{ ringkasan }, { beda }] = [await read(/^GET .*_id$/), await read(/^GET .*_id\//)]
  assert.deepEqual(ringkasan, { baru: 0, sama: 2, berubah: 1, mungkin: 0 })
  assert.partialDeepStrictEqual(beda, [{ baris: 4, hal: 'meninggal' }])
  const decision = {
    peristiwa_id: randomUUID(),
    beda_dipilih: [beda[0].beda_id],
    putusan_beda: 'diterapkan',
    bukti: 'Suratnya dilihat.',
  }
  await runAct(desk.deps, await desk.officer('verifikator', KABKOTA), (act) => decideBeda.call(act, decision))
  const { rows } = await desk.testDb.owner.query(
    `select nama_lengkap, arah from kematian_keterangan join individu using (individu_id, kode_kabkota)`,
  )
  assert.deepEqual(rows, [{ nama_lengkap: people[2]?.nama_lengkap, arah: 'meninggal' }])
})

/** The question about "Kabar" is open, with the fields that the document names. */
function assertAsks({
  kolom_berkas,
  pertanyaan,
}: {
  kolom_berkas: object[]
  pertanyaan: TableQuestion[]
}): void {
  assert.partialDeepStrictEqual(kolom_berkas[4], { parameter: 'kolom.4', judul: 'Kabar' })
  const [question, ...others] = pertanyaan.filter(isOpenQuestion)
  assert.partialDeepStrictEqual(question, { parameter: 'kolom.4', bawaan: null, jawaban: null })
  assert.deepEqual(others, [])
  assert.ok(question?.pilihan.some(({ nilai, akibat }) => nilai === 'status_dasar' && akibat))
}

function formatAnswer({ written: [first, ...others], word = '', value }: Case): string {
  const withValue = (text: string, own: string) =>
    text.includes('=') ? text.replace(/(?<==)[^="]*/, own) : `${text} "${own}"`
  return [...others, ...(value ? [value] : [])]
    .reduce(
      (text, other) => (other.startsWith('.') ? text.replace(/\.\w+=.*/, other) : withValue(text, other)),
      first,
    )
    .replace('<hash>', hashWord(word))
    .replace('KODE', DESA_LAIN)
    .replace('NOMOR', CARD)
}

/** Sends a case's file, with new people: by command if the answer is an option, else to the API. */
async function sendCase({ families, areKnown, file, show, beside = '' }: Case, answer: string) {
  const people = inventPeople(families)
  if (areKnown) await sendFile(plain(people), '')
  if (answer.startsWith('--')) {
    const { code, stderr } = await runImport('setara impor register', await file(people), answer)
    assert.equal(code, 0, stderr)
    return { effect: await listEffect(people, show), open: [] }
  }
  const sent = (await sendFile(await file(people), `${answer}&${beside}`)).answer
  const questions: TableQuestion[] = sent.pertanyaan ?? []
  return {
    effect: await (areKnown ? listDifferences(people, sent.impor_id) : listEffect(people, show)),
    open: questions.filter(isOpenQuestion).map(({ parameter }) => parameter),
  }
}

function inventPeople(families = 1): Member[] {
  return inventFamilies(families)
    .flat()
    .map((one) => ({ ...one, kode_desa: DESA }))
}

/** Sends a register's file. An answer with a card's number goes in the header that the document shows. */
function sendFile(file: File, query: string) {
  if (!query.includes(CARD))
    return desk.sendApi('register', file, {
      wilayah: KABKOTA,
      jawaban: Object.fromEntries(new URLSearchParams(query)),
    })
  const [name = '', value = ''] = getOnly(SPANS, /^[\w-]+: /)
    .replace('NOMOR', CARD)
    .split(': ')
  assert.ok(query.startsWith(value), 'the header has the answer of the table')
  return desk.sendApi('register', file, { wilayah: KABKOTA, headers: { [name]: query } })
}

/** Runs `setara impor ...` to store a file. `options` are split as a shell would. */
function runImport(command: string, { name, bytes }: File, options: string) {
  const path = join(home, name)
  writeFileSync(path, bytes)
  const sender = command.endsWith('register')
    ? `--petugas "admin_kabkota ${KABKOTA}" --asal SIKS-NG --simpan`
    : `--petugas "operator_desa ${KABKOTA}"`
  const line = `${command} "${path}" ${sender} --tanggal 2026-11-10 ${options}`
  const words = [...line.matchAll(/"([^"]*)"|\S+/g)].map(([word, quoted]) => quoted ?? word)
  return runCommandIn(settings, words.slice(1))
}

async function listEffect(people: readonly Member[], show: Case['show'] = () => IN): Promise<unknown[]> {
  const all = await desk.stored(KABKOTA)
  return people.map(({ nik }) => all.filter((one) => one.nik === nik).map(show)[0] ?? OUT)
}

async function listDifferences(people: readonly Member[], impor_id: string): Promise<string[]> {
  const answer = await desk.doors.request(admin, `/impor/${impor_id}/beda`)
  const lines: { baris: number; hal: string }[] = answer.json().beda
  return people.map((_, n) => lines.flatMap(({ baris, hal }) => (baris === n + 2 ? hal : [])).join())
}
