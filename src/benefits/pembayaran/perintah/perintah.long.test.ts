import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { test, type TestContext } from 'node:test'
import { parse } from 'csv-parse/sync'
import { confirmChanges } from '../../../../test/support/aid/catatan-bantuan.ts'
import { createFamily, type Family } from '../../../../test/support/aid/jawaban.ts'
import { NOVEMBER } from '../../../../test/support/aid/kelayakan.ts'
import { playMonth, send } from '../../../../test/support/aid/ministry.ts'
import { createMitra, createMitraApp, IZIN } from '../../../../test/support/aid/mitra.ts'
import { forgetOrders } from '../../../../test/support/aid/payment-list.ts'
import { sendOffice } from '../../../../test/support/cases.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import {
  createOfficeApp,
  createOfficeClient,
  doorsOf,
  postForm,
} from '../../../../test/support/office-client.ts'
import { reportDeath } from '../../../../test/support/records/kematian.ts'
import { createRegency, DESA, DESA_LAIN, listCitizen, runWithout } from '../../../../test/support/regency.ts'
import { sealIndividu } from '../../../records/individu/protection/seal-individu.ts'
import { recordKuota } from '../../penetapan/record-kuota.ts'

type Row = Record<string, string>

/** Each old person alone gets Rp600,000 of PKH a quarter. */
async function createOffice(t: TestContext) {
  const testDb = await createTestDatabase()
  t.after(() => testDb.close())
  const regency = await createRegency(testDb)
  const ask = createOfficeClient(regency)
  const kuota = { program: 'PKH', kode_kabkota: '3201', periode: '2027-01', jumlah: 20, dasar: 'SK 9/2026' }
  await send(regency, 'ratna', recordKuota, kuota)
  const post = async (who: 'budi' | 'hendra', path: string, input: object) => {
    const sent = { peristiwa_id: randomUUID(), ...input }
    const answer = await ask(who, 'POST', `/api/v1/${path}`, sent)
    assert.equal(answer.statusCode, 200, answer.body)
    return sent.peristiwa_id
  }
  const download = async (periode: string, more: object = {}) => {
    const list = { program: 'PKH', periode, isi_daftar: 'semua', bentuk: 'csv', ...more }
    return ask(
      'hendra',
      'GET',
      `/petugas/penerima/${await post('hendra', 'penerima/takePenerima', list)}/daftar.csv`,
    )
  }
  return {
    testDb,
    regency,
    ask,
    download,
    take: async (periode: string, more: object = {}) => rowsOf(await download(periode, more)),
    decide: (periode: string) => playMonth(regency, { ...NOVEMBER, periode, benih: `padi ${periode}` }),
    async add(nama: string, tanggal_lahir = '1950-03-15', facts: object = {}) {
      const family = await createFamily(regency, nama, DESA, { head: { tanggal_lahir, ...facts } })
      await listCitizen(regency, family.individu_id, '2026-10')
      await testDb.owner.query(
        `insert into desil (keluarga_id, sumber, versi, tanggal, desil, kode_kabkota) values ($1, 'DTSEN', '1', '2026-10-01', 1, '3201')`,
        [family.keluarga_id],
      )
      return family
    },
    /** Null and `lama` are what earlier releases stored in place of an answer. */
    async admit(kode_mitra: string, wilayah: string, membayar: 'ya' | 'lama' | null = 'ya') {
      const permit = {
        kode_mitra,
        program_mitra: ['PKH'],
        wilayah_mitra: wilayah,
        nama_mitra: kode_mitra,
        hari_terakhir: '2027-10-31',
      }
      const headers = { authorization: `Bearer ${await createMitra(regency, permit)}` }
      await testDb.owner.query('update mitra_izin set membayar = $1 where nama = $2', [membayar, kode_mitra])
      const app = createMitraApp(regency)
      const get = (periode: string, isi_daftar = 'semua') => {
        const query = { program: 'PKH', periode, wilayah, isi_daftar }
        return app.inject({ url: '/mitra/penerima/daftar.csv', query, headers })
      }
      const fetchList = async (periode: string, isi_daftar?: string) => rowsOf(await get(periode, isi_daftar))
      const report = async (nik = '', jumlah = 600_000) => {
        const payload = `nik,program,periode,keadaan,tanggal,jumlah\n${nik},PKH,2027-01,dibayar,2027-01-30,${jumlah}`
        const sent = {
          url: '/mitra/pembayaran',
          headers: { ...headers, 'content-type': 'text/csv' },
          payload,
        }
        const { dicatat, sudah_tercatat, tanpa_orang } = (
          await app.inject({ ...sent, method: 'POST' })
        ).json()
        return { dicatat, sudah_tercatat, tanpa_orang }
      }
      const declare = async (answer: 'ya' | 'tidak') => {
        const { rows } = await testDb.owner.query('select mitra_id from mitra where kode = $1', [kode_mitra])
        await createMitra(regency, { ...permit, ...rows[0], membayar: answer })
      }
      return Object.assign(fetchList, { get, report, declare })
    },
    async inFebruary(tindakan: string, { individu_id }: Family, input: object) {
      await testDb.setJam('2027-02-02T09:00:00+07:00')
      await post('budi', `individu/${tindakan}`, {
        individu_id,
        mulai: '2027-02-01',
        bukti: 'Suratnya.',
        ...input,
      })
      await confirmChanges(regency)
    },
  }
}

function rowsOf({ statusCode, body }: { statusCode: number; body: string }): Row[] {
  assert.equal(statusCode, 200, body)
  return parse<Row>(body, { bom: true, columns: true }).filter((row) => row['perubahan'] !== 'berakhir')
}

const amountsOf = (rows: readonly Row[], column = 'jumlah_tahap') =>
  rows.map((row) => `${row['nama_lengkap']} ${row[column]}`).toSorted()

test('who moves from the bank’s village to the post’s is paid the quarter once, also across an upgrade', async (t) => {
  const { add, admit, decide, inFebruary, take, testDb } = await createOffice(t)
  const ani = await add('Ani')
  const [bank, post] = [await admit('bank', DESA), await admit('pos', DESA_LAIN)]
  await decide('2027-01')
  assert.deepEqual(amountsOf(await bank('2027-01')), ['Ani 600000'])
  await inFebruary('moveIndividu', ani, { kode_desa: DESA_LAIN, sekeluarga: true })
  await decide('2027-02')
  const [copy] = await bank('2027-01')
  assert.deepEqual(
    [copy?.['jumlah_tahap'], copy?.['kode_desa'], copy?.['alamat'] ?? ''],
    ['600000', DESA, ''],
  )
  const [row] = await post('2027-02')
  assert.deepEqual([row?.['jumlah_tahap'], row?.['cara_terima']], ['0', 'penyalur_lain'])
  assert.deepEqual(amountsOf(await take('2027-02', { wilayah: DESA_LAIN })), ['Ani 0'])
  await forgetOrders(testDb)
  await decide('2027-03')
  assert.deepEqual(amountsOf(await post('2027-03')), ['Ani 0'])
  await decide('2027-04')
  assert.deepEqual(amountsOf(await post('2027-04', 'perubahan')), ['Ani 600000'])
})

test('an officer’s file takes no quarter from the bank, whomever she marries', async (t) => {
  const { add, admit, decide, inFebruary, take } = await createOffice(t)
  const couples = [
    [await add('Ani'), await add('Asep', '1980-03-15')],
    [await add('Bibah'), await add('Bakri')],
  ] as const
  const bank = await admit('bank', '3201')
  await decide('2027-01')
  assert.equal((await take('2027-01')).length, 3)
  for (const [bride, groom] of couples)
    await inFebruary('recordPerkawinan', bride, { nomor_pasangan: groom.nik, tinggal: 'keluarga_pasangan' })
  await decide('2027-02')
  const paid = (await bank('2027-02')).map((row) => row['jumlah_tahap'])
  assert.deepEqual(paid, ['600000', '600000'])
  const owed = ['Bibah 200000', 'Bibah 200000', 'Bibah 200000']
  assert.deepEqual(amountsOf(await take('2027-02', { isi_daftar: 'susulan' }), 'jumlah'), owed)
  assert.deepEqual(amountsOf(await bank('2027-02', 'susulan'), 'jumlah'), owed)
  assert.deepEqual(amountsOf(await bank('2027-02', 'susulan'), 'jumlah_sudah_keluar'), owed)
  assert.deepEqual(amountsOf(await bank('2027-01')), ['Ani 0', 'Bakri 600000'])
})

test('a look shows what a hand-over would send, and changes nothing', async (t) => {
  const { regency, testDb, download, take } = await createOffice(t)
  await runWithout(regency)
  await createFamily(regency, 'Ani', DESA, { program: 'BPNT' })
  const { individu_id } = await createFamily(regency, 'Bibah', DESA, { program: 'BPNT' })
  await reportDeath(regency, individu_id)
  const look = await download('2026-11', { program: 'BPNT', guna_daftar: 'lihat' })
  assert.match(String(look.headers['content-disposition']), /bukan-untuk-pembayaran/)
  assert.match(rowsOf(look)[0]?.['peringatan'] ?? '', /^BUKAN UNTUK PEMBAYARAN/)
  for (const table of ['perintah', 'putaran', 'susulan', 'penerima_unduhan'])
    assert.equal((await testDb.owner.query(`select 1 from ${table}`)).rowCount, 0, table)
  const shown = rowsOf(look).map(({ peringatan: _warning, ...row }) => row)
  assert.deepEqual(await take('2026-11', { program: 'BPNT' }), shown)
})

test('of two payers that download at once, one reads each amount, and reads it again', async (t) => {
  const { add, admit, decide } = await createOffice(t)
  await add('Ani')
  const payers = [await admit('bank', '3201'), await admit('pos', '3201')]
  await decide('2027-01')
  const fetchBoth = () => Promise.all(payers.map((payer) => payer('2027-01')))
  const files = await fetchBoth()
  assert.deepEqual(amountsOf(files.flat()), ['Ani 0', 'Ani 600000'])
  assert.deepEqual(await fetchBoth(), files)
})

test('a crash before a row leaves orders nothing; after it, the order stays and is to be checked', async (t) => {
  const { add, decide, download, take, testDb, regency } = await createOffice(t)
  const people = { perintah: await add('Ani'), penerima_unduhan: await add('Bibah') }
  await decide('2027-01')
  for (const [table, { individu_id }] of Object.entries(people)) {
    await testDb.owner.query(`alter table ${table} add constraint crash check (false) not valid`)
    await assert.rejects(download('2027-01'))
    await testDb.owner.query(`alter table ${table} drop constraint crash`)
    await sendOffice(regency, 'budi', sealIndividu, {
      peristiwa_id: randomUUID(),
      individu_id,
      diminta_oleh: 'diri',
    })
  }
  const heads = await take('2027-01', { isi_daftar: 'dilindungi' })
  assert.deepEqual(amountsOf(heads), ['Ani 600000', 'Bibah 0'])
  assert.match(amountsOf(heads, 'sudah_keluar')[1] ?? '', /^Bibah PERIKSA DAHULU/)
})

test('the database refuses a second live order, and one that its owner frees holds the list', async (t) => {
  const { add, decide, download, take, testDb } = await createOffice(t)
  await add('Ani')
  await decide('2027-01')
  await take('2027-01')
  await assert.rejects(testDb.owner.query('insert into perintah select * from perintah'), { code: '23505' })
  await testDb.owner.query('update perintah set batal = 2')
  assert.notEqual((await download('2027-01')).statusCode, 200)
  await testDb.owner.query('update perintah set batal = 0')
  assert.deepEqual(amountsOf(await take('2027-01')), ['Ani 600000'])
  await testDb.owner.query('delete from perintah')
  assert.notEqual((await download('2027-01')).statusCode, 200)
})

test('an arrear that came onto a list which the bank will not fetch again is on its next one, once', async (t) => {
  const { add, admit, decide, inFebruary } = await createOffice(t)
  const [bride, groom] = [await add('Bibah'), await add('Bakri')]
  const [bank, post] = [await admit('bank', DESA), await admit('pos', DESA_LAIN)]
  await decide('2027-01')
  await inFebruary('recordPerkawinan', bride, { nomor_pasangan: groom.nik, tinggal: 'keluarga_pasangan' })
  await decide('2027-02')
  assert.deepEqual(await bank('2027-02', 'susulan'), [])
  await bank('2027-02')
  await post('2027-02', 'susulan')
  await decide('2027-03')
  const owed = ['Bibah 200000', 'Bibah 200000', 'Bibah 200000']
  assert.deepEqual(amountsOf(await bank('2027-03', 'susulan'), 'jumlah'), owed)
  for (const periode of ['2027-02', '2027-03'])
    assert.deepEqual(amountsOf(await bank(periode, 'susulan'), 'jumlah_sudah_keluar'), owed)
})

test('a bank reports whom it has paid after she has left its district, and learns of nobody else', async (t) => {
  const { add, admit, decide, inFebruary } = await createOffice(t)
  const [ani, bibah] = [await add('Ani'), await add('Bibah')]
  const [bank, post] = [await admit('bank', DESA), await admit('pos', DESA_LAIN)]
  await decide('2027-01')
  const row = (await bank('2027-01')).find((one) => one['nama_lengkap'] === 'Ani')
  await inFebruary('moveIndividu', ani, { kode_desa: DESA_LAIN, sekeluarga: true })
  assert.deepEqual(await bank.report(row?.['acuan']), { dicatat: 1, sudah_tercatat: 0, tanpa_orang: [] })
  assert.deepEqual(await bank.report(ani.nik), { dicatat: 0, sudah_tercatat: 1, tanpa_orang: [] })
  assert.deepEqual(await post.report(bibah.nik), { dicatat: 0, sudah_tercatat: 0, tanpa_orang: [2] })
})

test('a permission that shows amounts must say whether its partner pays, by form and by API', async (t) => {
  const { admit, ask, regency, testDb } = await createOffice(t)
  const propose = async (change: object) => {
    const sent = { ...IZIN, peristiwa_id: randomUUID(), membayar: undefined, ...change }
    const { statusCode, body } = await ask('ratna', 'POST', '/api/v1/mitra/recordMitra', sent)
    return statusCode === 200 || body
  }
  assert.match(String(await propose({})), /masukan.tidak_sah.*membayar/s)
  assert.equal(await propose({ kolom_mitra: ['nik'] }), true)
  for (const stored of ['ya', 'lama', null] as const) {
    const kode_mitra = `bank-${stored}`
    await admit(kode_mitra, '3201', stored)
    const { rows } = await testDb.owner.query('select mitra_id from mitra where kode = $1', [kode_mitra])
    assert.equal((await propose({ ...rows[0], kode_mitra })) === true, stored === 'ya')
  }
  const form = { peristiwa_id: randomUUID(), nama_mitra: 'Pos', membayar: '' }
  const app = createOfficeApp(doorsOf(regency))
  const { body } = await postForm(app, 'ratna', '/petugas/mitra/recordMitra', form)
  assert.match(body, /membayarkan bantuan\?<\/label>.*id="membayar-galat"/s)
})

test('two partners whose stored permissions lack the answer get no list until officers settle it', async (t) => {
  const { add, admit, ask, decide, testDb } = await createOffice(t)
  await add('Ani')
  const [inspectorate, bank] = [await admit('inspektorat', '3201', null), await admit('bank', DESA, 'lama')]
  const countTasks = async () =>
    (await ask('budi', 'GET', '/petugas/tugas')).body.match(/Pastikan mitra mana yang membayar/g)?.length ?? 0
  await decide('2027-01')
  for (const partner of [inspectorate, bank])
    for (const isi_daftar of ['semua', 'perubahan', 'susulan']) {
      const { statusCode, body } = await partner.get('2027-01', isi_daftar)
      assert.deepEqual([statusCode, /mitra.belum_dijawab/.test(body)], [409, true], body)
    }
  assert.equal((await testDb.owner.query('select from penerima_berkas')).rowCount, 0)
  assert.equal(await countTasks(), 1)
  assert.match((await ask('budi', 'GET', '/petugas/penerima')).body, /inspektorat tidak bisa mengunduh/)
  await testDb.setJam('2027-01-30T09:00:00+07:00')
  await inspectorate.declare('tidak')
  assert.deepEqual(amountsOf(await inspectorate('2027-01')), ['Ani 600000'])
  assert.deepEqual([amountsOf(await bank('2027-01')), await countTasks()], [['Ani 600000'], 0])
})

test('without the answer, a partner pays while it is alone or once it has reported, and its orders stand', async (t) => {
  const { add, admit, decide, testDb } = await createOffice(t)
  const ani = await add('Ani')
  await add('Bibah')
  const full = ['Ani 600000', 'Bibah 600000']
  const bank = await admit('bank', '3201', 'lama')
  await decide('2027-01')
  assert.deepEqual(amountsOf(await bank('2027-01')), full)
  await testDb.setJam('2027-01-30T09:00:00+07:00')
  const post = await admit('pos', '3201')
  assert.equal((await bank.get('2027-01')).statusCode, 409)
  assert.deepEqual(amountsOf(await post('2027-01')), ['Ani 0', 'Bibah 0'])
  await bank.report(ani.nik)
  assert.deepEqual(amountsOf(await bank('2027-01')), full)
})

test('an arrear stays with the payer that fetched it, also when that one is stopped', async (t) => {
  const { add, admit, decide, inFebruary, take, testDb } = await createOffice(t)
  const [bride, groom] = [await add('Bibah'), await add('Bakri')]
  const [bank, post] = [await admit('bank', '3201'), await admit('pos', '3201')]
  await decide('2027-01')
  await inFebruary('recordPerkawinan', bride, { nomor_pasangan: groom.nik, tinggal: 'keluarga_pasangan' })
  await decide('2027-02')
  await take('2027-02')
  const owed = ['Bibah 200000', 'Bibah 200000', 'Bibah 200000']
  assert.deepEqual(amountsOf(await bank('2027-02', 'susulan'), 'jumlah'), owed)
  await testDb.owner.query(`update mitra set dihentikan = jam() where kode = 'bank'`)
  assert.deepEqual(amountsOf(await post('2027-02', 'susulan'), 'jumlah_sudah_keluar'), owed)
})

test('what was reported as paid before its list went out is not paid again, and the next period is', async (t) => {
  const { add, admit, decide, take, testDb } = await createOffice(t)
  const [ani, bibah, cucu] = [await add('Ani'), await add('Bibah'), await add('Cucu')]
  const bank = await admit('bank', '3201')
  const read = (rows: readonly Row[]) =>
    rows.map((row) => `${row['nama_lengkap']} ${row['jumlah_tahap']} ${row['cara_terima']}`).toSorted()
  await decide('2027-01')
  await testDb.setJam('2027-01-30T09:00:00+07:00')
  await bank.report(ani.nik)
  await bank.report(bibah.nik, 150_000)
  await testDb.setJam('2027-01-30T10:00:00+07:00')
  const expected = ['Ani 0 sudah_dibayar', 'Bibah 450000 sendiri', 'Cucu 600000 sendiri']
  assert.deepEqual(read(await take('2027-01', { guna_daftar: 'lihat' })), expected)
  assert.deepEqual(read(await take('2027-01')), expected)
  assert.deepEqual(read(await bank('2027-01')), expected)
  await testDb.setJam('2027-01-30T11:00:00+07:00')
  await bank.report(bibah.nik, 450_000)
  await bank.report(cucu.nik)
  for (const periode of ['2027-02', '2027-03']) await decide(periode)
  assert.deepEqual(read(await bank('2027-03')), expected, 'a copy')
  assert.deepEqual(await bank('2027-03', 'susulan'), [])
  await decide('2027-04')
  assert.deepEqual(amountsOf(await bank('2027-04', 'perubahan')), ['Ani 600000', 'Bibah 600000'])
})

test('a rate that rose within a quarter reaches a bank that takes only changes with the next', async (t) => {
  const { add, admit, decide, inFebruary } = await createOffice(t)
  const disabled = { disabilitas: ['melihat'], disabilitas_berat: true }
  const [bride, groom] = [await add('Bibah'), await add('Bakri', '1980-03-15', disabled)]
  const bank = await admit('bank', '3201')
  await decide('2027-01')
  await bank('2027-01')
  await inFebruary('recordPerkawinan', bride, { nomor_pasangan: groom.nik, tinggal: 'keluarga_pasangan' })
  for (const periode of ['2027-02', '2027-03', '2027-04']) await decide(periode)
  assert.deepEqual(amountsOf(await bank('2027-02', 'perubahan')), ['Bakri 600000'])
  assert.deepEqual(amountsOf(await bank('2027-04', 'perubahan')), ['Bakri 1200000'])
})
