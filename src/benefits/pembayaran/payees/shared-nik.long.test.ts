import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { listRowMonths } from '../list/row-months.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { playMonth } from '../../../../test/support/aid/ministry.ts'
import { createMitra, createMitraApp } from '../../../../test/support/aid/mitra.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'
import { act, createCitizen, createRegency, listCitizen } from '../../../../test/support/regency.ts'
import { changeIndividu } from '../../../core/penduduk/change-individu.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { sealIndividu } from '../../../records/individu/protection/seal-individu.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const ask = createOfficeClient(regency)
const bank = createMitraApp(regency)
after(async () => {
  await bank.close()
  await testDb.close()
})

// Two records with one NIK, which the first has claimed. A name says whether its record is sealed and has a place.
const PAIRS = {
  hiddenOwner: ['Ani Sealed Placed', 'Ani'],
  hiddenSecond: ['Bela', 'Bela Sealed Placed'],
  openSecond: ['Cici Sealed', 'Cici Placed'],
  openOwner: ['Dian Placed', 'Dian Sealed'],
  both: ['Euis Sealed Placed', 'Euis Placed'],
  neither: ['Fitri Sealed', 'Fitri'],
  bothHidden: ['Gita Sealed', 'Gita Sealed Placed'],
} as const
type Pair = keyof typeof PAIRS
const NAMES: string[] = [...Object.values(PAIRS).flat(), 'Hana']
const nikOf = (nama: string) => `320101570861${String(NAMES.indexOf(nama) + 1).padStart(4, '0')}`

for (const nama of NAMES) {
  const { individu_id, keluarga_id } = await createCitizen(regency, nama)
  await listCitizen(regency, individu_id, '2026-10')
  const change = { individu_id, fakta: { nik: nikOf(nama) }, tanggal_sumber: '2026-11-01' }
  await act(regency, 'sistem', (a) => changeIndividu(a, { ...change, sumber: 'dukcapil' }))
  await testDb.owner.query(
    `insert into desil (keluarga_id, sumber, versi, tanggal, desil, kode_kabkota)
     values ($1, 'DTSEN', '1', '2026-10-01', $2, '3201')`,
    [keluarga_id, nama.includes('Placed') ? 1 : 7],
  )
}
await playMonth(regency, { periode: '2026-11', benih: 'padi menguning', dasar: 'SK 1/2026', kuota: 13 })
for (const nama of NAMES.filter((one) => one.includes('Sealed'))) {
  const sealing = {
    peristiwa_id: randomUUID(),
    individu_id: uuidFrom('individu', nama),
    diminta_oleh: 'diri',
  }
  await act(regency, 'budi', (a) => sealIndividu.call(a, sealing))
}
for (const [owner, second] of Object.values(PAIRS))
  await testDb.owner.query('update individu set nik_bi = $2 where individu_id = $1', [
    uuidFrom('individu', second),
    regency.setara.keystore.blindIndex('nik', nikOf(owner)),
  ])
const authorization = `Bearer ${await createMitra(regency)}`

type Sender = 'agus' | 'hendra' | 'ratna' | 'bank'
let lastAmount = 100_000

/** Reports one payment under each NIK. Returns the counts of new, known and unknown rows, and who got the news. */
async function report(sender: Sender, nikList: string[], jumlah = (lastAmount += 1)) {
  const rows = nikList.map((nik) => `${nik};BPNT;2026-11;dibayar;2026-11-18;${jumlah}`)
  const [fresh, known] = await send(
    sender,
    ['nik;program;periode;keadaan;tanggal;jumlah', ...rows].join('\n'),
  )
  const stored = await testDb.owner.query(
    'select coalesce(individu_id, keluarga_id) as id, segel from pembayaran where jumlah = $1',
    [jumlah],
  )
  const got = stored.rows.map(({ id, segel }) => {
    const nama = NAMES.find((one) => [uuidFrom('individu', one), uuidFrom('keluarga', one)].includes(id))
    assert.equal(segel === 2, nama?.includes('Sealed'), `${nama}: the news has its owner's protection`)
    return nama
  })
  return { counts: [fresh, known, rows.length - fresh - known], got }
}

async function send(sender: Sender, table: string) {
  if (sender === 'bank') {
    const headers = { authorization, 'content-type': 'text/csv' }
    const answer = await bank.inject({ method: 'POST', url: '/mitra/pembayaran', headers, payload: table })
    assert.equal(answer.statusCode, 200, answer.body)
    return [answer.json().dicatat, answer.json().sudah_tercatat]
  }
  const berkas_pembayaran = await regency.setara.berkas.put(Buffer.from(table), 'expires')
  const amounts = table.split('\n', 1).join().split(';').indexOf('jumlah')
  const bacaan = { 'semua.ralat': 'tidak', ...(amounts >= 0 && { [`kolom.${amounts}`]: 'jumlah' }) }
  const sent = { peristiwa_id: randomUUID(), berkas_pembayaran, bacaan }
  const answer = await ask(sender, 'POST', '/api/v1/pembayaran/recordPembayaran', sent)
  assert.equal(answer.statusCode, 200, answer.body)
  return [answer.json().hasil.pembayaran_dicatat, answer.json().hasil.sudah_tercatat]
}

const about = (sender: Sender, pair: Pair, jumlah?: number) => report(sender, [nikOf(PAIRS[pair][0])], jumlah)
const join = (nama: string, head: string) =>
  testDb.owner.query(
    'update anggota_keluarga set keluarga_id = $2, hubungan_keluarga = 4 where individu_id = $1',
    [uuidFrom('individu', nama), uuidFrom('keluarga', head)],
  )
const NEW = [1, 0, 0]
const KNOWN = [0, 1, 0]
const UNKNOWN = [0, 0, 1]

test('news under a shared NIK goes to the one record with the place, sealed or not, whoever sends it', async () => {
  for (const sender of ['agus', 'hendra', 'ratna', 'bank'] as const)
    for (const pair of ['hiddenOwner', 'hiddenSecond', 'openSecond', 'openOwner', 'bothHidden'] as const) {
      const placed = PAIRS[pair].filter((nama) => nama.includes('Placed'))
      assert.deepEqual((await about(sender, pair)).got, placed, `${sender}, ${pair}`)
    }
})

test('a row for several months goes to the record whose place began in a later one of them', async () => {
  for (const pair of ['openSecond', 'hiddenSecond'] as const) {
    lastAmount += 1
    const row = `${nikOf(PAIRS[pair][0])};BPNT;2026-10;2;dibayar;2026-11-18;${lastAmount}`
    await send('hendra', `nik;program;periode;jumlah_bulan;keadaan;tanggal;jumlah\n${row}`)
    const stored = await testDb.owner.query('select keluarga_id from pembayaran where jumlah = $1', [
      lastAmount,
    ])
    assert.deepEqual(stored.rows, [{ keluarga_id: uuidFrom('keluarga', PAIRS[pair][1]) }], pair)
  }
})

test('an outside sender gets the answer of a register without the sealed record, also the second time', async () => {
  for (const pair of Object.keys(PAIRS) as Pair[]) {
    const open = PAIRS[pair].find((nama) => !nama.includes('Sealed'))
    for (const sender of ['agus', 'bank'] as const) {
      const isKnown = sender === 'bank' ? open?.includes('Placed') : open !== undefined
      const first = await about(sender, pair)
      const second = await about(sender, pair, lastAmount)
      assert.deepEqual([first.counts, second.counts], isKnown ? [NEW, KNOWN] : [UNKNOWN, UNKNOWN], pair)
      assert.deepEqual(second.got, first.got, 'nothing is stored twice')
    }
  }
})

test('where both have a place, an outside sender means the open record, and the head is asked', async () => {
  assert.deepEqual(await about('bank', 'both'), { counts: NEW, got: ['Euis Placed'] })
  assert.deepEqual(await about('agus', 'both'), { counts: NEW, got: ['Euis Placed'] })
  assert.deepEqual(await about('hendra', 'both'), { counts: UNKNOWN, got: [] })
})

test('where neither has a place, the news is stored once, for the owner whom the sender sees', async () => {
  assert.deepEqual(await about('agus', 'neither'), { counts: NEW, got: ['Fitri'] })
  assert.deepEqual(await about('hendra', 'neither'), { counts: NEW, got: ['Fitri Sealed'] })
})

test('the head and the administrator who send the same news store it once', async () => {
  assert.deepEqual(await about('hendra', 'hiddenOwner'), { counts: NEW, got: ['Ani Sealed Placed'] })
  assert.deepEqual(await about('agus', 'hiddenOwner', lastAmount), {
    counts: KNOWN,
    got: ['Ani Sealed Placed'],
  })
})

test('news that a sealed record receives what it is known to receive makes no note', async () => {
  const countNotes = async () =>
    (await testDb.owner.query(`select from kepesertaan where segel = 2 and sumber = 'program'`)).rowCount
  await about('agus', 'hiddenOwner')
  const before = await countNotes()
  await about('agus', 'hiddenOwner')
  assert.equal(await countNotes(), before)
})

test('a sealed member’s page gives the last payment of her family’s aid that came under her NIK', async () => {
  await join('Cici Sealed', 'Dian Placed')
  await testDb.owner.query('update individu set nik_bi = null where individu_id = $1', [
    uuidFrom('individu', 'Cici Placed'),
  ])
  const table = `nik;program;periode;keadaan;tanggal;jumlah\n${nikOf('Cici Sealed')};BPNT;2026-11;dibayar;2026-11-19;5000`
  await send('hendra', table)
  const readLast = async (nama: string) => {
    const path = `/petugas/keluarga/${uuidFrom('individu', nama)}?keperluan=dilayani`
    const { body } = await ask('budi', 'GET', path)
    return /"Terakhir dibayar">(\d+ \w+)/.exec(body)?.[1]
  }
  assert.equal(await readLast('Cici Sealed'), '19 November')
  assert.equal(await readLast('Dian Placed'), '18 November')
})

test('a failed payment under a sealed member’s NIK puts her family on nobody’s list', async () => {
  const readList = async () => (await ask('budi', 'GET', '/api/v1/bnba?unit=keluarga&gagal_bayar=ya')).json()
  const fail = (nama: string) =>
    send(
      'hendra',
      `nik;program;periode;keadaan;tanggal;jumlah\n${nikOf(nama)};BPNT;2026-11;gagal_omspan;2026-11-20;5000`,
    )
  const before = await readList()
  await fail('Cici Sealed')
  assert.deepEqual(await readList(), before)
  await fail('Dian Placed')
  assert.notDeepEqual(await readList(), before)
})

test('a sealed record’s place counts too where it is on no list of ours', async () => {
  await testDb.owner.query(
    `insert into kepesertaan (kepesertaan_id, program, status, individu_id, sumber, tanggal_sumber, kode_kabkota, segel, warisan)
     values (gen_random_uuid(), 'PBI', 'ikut', $1, 'bpjs', '2026-11-20', '3201', 2, true)`,
    [uuidFrom('individu', 'Fitri Sealed')],
  )
  await send(
    'agus',
    `nik;program;periode;keadaan;tanggal;jumlah\n${nikOf('Fitri Sealed')};PBI;2026-11;dibayar;2026-11-19;7000`,
  )
  const { rows } = await testDb.owner.query('select segel from pembayaran where jumlah = 7000')
  assert.deepEqual(rows, [{ segel: 2 }])
})

test('a row under another member of the open family does not reveal the sealed record', async () => {
  await join('Hana', 'Ani')
  const { counts } = await report('agus', [nikOf('Ani Sealed Placed'), nikOf('Hana')])
  assert.deepEqual(counts, [2, 0, 0], 'as for any two members of one family')
})

test('a payee is looked for in the row’s own months first, then in the rest of their quarter', () => {
  for (const jumlah_bulan of [null, 1]) {
    const row = { periode: '2026-11', jumlah_bulan }
    assert.deepEqual(listRowMonths({ ...row, program: 'PKH' }), ['2026-11', '2026-12', '2026-10'])
    assert.deepEqual(listRowMonths({ ...row, program: 'BPNT' }), ['2026-11'])
  }
})

test('a file of several batches is answered in its own order, and its last day dates its first row', async () => {
  const own = `${nikOf('Euis Sealed Placed')};BPNT;2026-11`
  const strangers = Array.from(
    { length: 5100 },
    (_, n) => `320101570862${9999 - n};BPNT;2026-11;si;2026-11-10;`,
  )
  const rows = [`${own};gagal_omspan;;9000`, ...strangers, `${own};dibayar;2026-11-17;9000`]
  const payload = ['nik;program;periode;keadaan;tanggal;jumlah', ...rows].join('\n')
  const headers = { authorization, 'content-type': 'text/csv' }
  const answer = await bank.inject({ method: 'POST', url: '/mitra/pembayaran', headers, payload })
  assert.deepEqual(
    answer.json().tanpa_orang,
    strangers.map((_, n) => n + 3),
  )
  const stored = await testDb.owner.query(
    'select baris, tanggal::text from pembayaran where jumlah = 9000 order by 1',
  )
  assert.deepEqual(stored.rows, [
    { baris: 2, tanggal: '2026-11-17' },
    { baris: 5103, tanggal: '2026-11-17' },
  ])
})

test('of alike payments that are sent again, only those that a stranger collected are marked', async () => {
  const row = `${nikOf('Euis Sealed Placed')};BPNT;2026-11;dibayar;2026-11-16;9500;`
  const rows = Array.from({ length: 20 }, (_, n) => (n % 2 ? `${row}Joko Susilo` : row))
  const table = ['nik;program;periode;keadaan;tanggal;jumlah;nama_pengambil', ...rows].join('\n')
  assert.deepEqual(
    [await send('agus', table), await send('agus', table)],
    [
      [20, 0],
      [0, 20],
    ],
  )
  const marked = await testDb.owner.query(
    'select from pembayaran where jumlah = 9500 and ditandai is not null',
  )
  assert.equal(marked.rowCount, 10)
})
