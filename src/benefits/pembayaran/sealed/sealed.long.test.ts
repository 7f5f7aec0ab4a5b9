import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { type TestContext, test } from 'node:test'
import { confirmChanges } from '../../../../test/support/aid/catatan-bantuan.ts'
import { createFamily, type Relative } from '../../../../test/support/aid/jawaban.ts'
import { playMonth, send } from '../../../../test/support/aid/ministry.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'
import {
  actor,
  createRegency,
  DESA,
  listCitizen,
  type OfficerName,
  runWithout,
} from '../../../../test/support/regency.ts'
import { nameOfficers } from '../../../records/care/name-officers.ts'
import { SEALED_PAGE } from './ask-sealed.ts'
import { watchSealedPayees } from './watch-sealed.ts'
import { recordKuota } from '../../penetapan/record-kuota.ts'
import { giveOwnTicket } from '../../../../test/support/aid/pelayanan.ts'
import { openCase } from '../../../../test/support/browser.ts'
import { caseWeb } from '../../../../test/support/citizen/case-web.ts'
import { createSampleApp } from '../../../../test/support/citizen/citizen-app.ts'
import { textOf } from '../../../../test/support/pages/visitor.ts'
import { listInTurn } from '../../../../test/support/turns.ts'

const [MONEY, PARTING] = [/BPNT November 2026 sudah dikirim/, /meninggalkan rumah tangganya/]
const TASK = /Tanyakan bantuannya kepada penerima yang dilindungi/

/** Dewi collects for herself and Eko. BPNT is Rp200,000 a month. */
async function createOffice(t: TestContext, isAlone: boolean, program = 'BPNT') {
  const testDb = await createTestDatabase()
  t.after(() => testDb.close())
  const regency = await createRegency(testDb)
  const ask = createOfficeClient(regency)
  if (isAlone) await runWithout(regency)
  const dewi = await createFamily(regency, 'Dewi', DESA, { others: ['Eko'], ...(isAlone && { program }) })
  const eko = dewi.others[0] ?? assert.fail()
  for (const one of [dewi, eko]) await listCitizen(regency, one.individu_id, '2026-10')
  await testDb.owner.query(
    `insert into desil (keluarga_id, sumber, versi, tanggal, desil, kode_kabkota) values ($1, 'DTSEN', '1', '2026-10-01', 1, '3201')`,
    [dewi.keluarga_id],
  )
  await testDb.owner.query(`update individu set tanggal_lahir = '1950-03-15' where nama_lengkap = 'Eko'`)
  let [periode, minute] = ['', 10]
  const post = async (who: OfficerName, path: string, input: object): Promise<string> => {
    await testDb.setJam(`${periode}-27T09:${(minute += 1)}:00+07:00`)
    const sent = { peristiwa_id: randomUUID(), ...input }
    const answer = await ask(who, 'POST', `/api/v1/${path}`, sent)
    assert.equal(answer.statusCode, 200, answer.body)
    return sent.peristiwa_id
  }
  const begin = async (month: string): Promise<void> => {
    if (periode !== '') await testDb.setJam(`${month}-05T09:00:00+07:00`)
    periode = month
    if (!isAlone)
      await playMonth(regency, { periode, benih: 'padi menguning', dasar: `SK ${periode}`, kuota: null })
  }
  const kuota = { program, kode_kabkota: '3201', periode: '2026-11', jumlah: 4, dasar: 'SK 9/2026' }
  if (!isAlone) await send(regency, 'ratna', recordKuota, kuota)
  await begin('2026-11')
  const { individu_id } = dewi
  return {
    regency,
    ask,
    dewi,
    eko,
    post,
    begin,
    seal: () => post('budi', 'individu/sealIndividu', { individu_id, diminta_oleh: 'diri' }),
    part: () =>
      post('budi', 'individu/leaveKeluarga', {
        individu_id,
        mulai: `${periode}-27`,
        bukti: 'Katanya sendiri.',
      }),
    answer: (jawaban_penerima: string) =>
      post('budi', 'penerima_dilindungi/recordJawabanPenerima', { individu_id, jawaban_penerima }),
    async read(isi_daftar: string, column = 'jumlah'): Promise<string[]> {
      const who = isi_daftar.endsWith('dilindungi') || isi_daftar === 'susulan' ? 'hendra' : 'agus'
      const id = await post(who, 'penerima/takePenerima', { program, periode, isi_daftar, bentuk: 'csv' })
      const { body } = await ask(who, 'GET', `/petugas/penerima/${id}/daftar.csv`)
      const [head = [], ...lines] = body
        .trim()
        .split(/\r?\n/)
        .map((line) => line.slice(1, -1).split('","'))
      assert.ok(head.includes(column), body)
      return lines.map((cells) =>
        `${cells[head.indexOf('nama_lengkap')]} ${cells[head.indexOf(column)]}`.trim(),
      )
    },
    async readQuestions(): Promise<string> {
      await nameOfficers(regency.setara, actor('sistem'))
      await watchSealedPayees(regency.setara, actor('sistem'))
      return (await ask('budi', 'GET', SEALED_PAGE)).body
    },
    async report({ nik }: Relative, keadaan: string, month = '2026-11'): Promise<void> {
      const table = `nik;program;periode;keadaan;tanggal;jumlah\n${nik};BPNT;${month};${keadaan};${periode}-27;200000`
      const berkas_pembayaran = await regency.setara.berkas.put(Buffer.from(table), 'expires')
      await post('agus', 'pembayaran/recordPembayaran', {
        berkas_pembayaran,
        bacaan: { 'semua.ralat': 'tidak' },
      })
    },
  }
}

for (const [way, isAlone] of listInTurn(1, [
  ['with the ministry', false],
  ['in a regency on its own', true],
] as const))
  test(`${way}, a sealed payee keeps her aid and her arrear, and who stays is paid once two officers have parted them`, async (t) => {
    const { regency, ask, dewi, read, seal, part, answer, begin, post, report, readQuestions } =
      await createOffice(t, isAlone)
    assert.deepEqual(await read('semua'), ['Dewi 200000'])
    await seal()
    assert.deepEqual([await read('semua'), await read('dilindungi')], [[], ['Dewi']])
    assert.match((await ask('hendra', 'GET', '/petugas/catatan_bantuan')).body, /melindungi seorang penerima/)
    for (const question of [MONEY, PARTING]) assert.match(await readQuestions(), question)
    assert.match((await ask('budi', 'GET', '/petugas')).body, TASK)
    assert.doesNotMatch((await ask('hendra', 'GET', SEALED_PAGE)).body, PARTING)
    await answer('serumah')
    await answer('uang_aman')
    for (const question of [MONEY, PARTING]) assert.doesNotMatch(await readQuestions(), question)
    await answer('belum')
    for (const question of [MONEY, PARTING]) assert.match(await readQuestions(), question)
    await report(dewi, 'dikembalikan')
    assert.doesNotMatch(await readQuestions(), MONEY)

    await begin('2026-12')
    await part()
    assert.doesNotMatch(await readQuestions(), PARTING)
    // the bank had her row, so it ends
    assert.deepEqual([await read('semua'), await read('dilindungi')], [['Dewi'], ['Dewi 200000']])
    await confirmChanges(regency)
    assert.deepEqual([await read('semua'), await read('dilindungi')], [['Dewi'], ['Dewi']])

    await begin('2027-01')
    assert.deepEqual([await read('semua'), await read('dilindungi')], [['Eko 200000'], ['Dewi 200000']])
    const failed = { individu_id: dewi.individu_id, program: 'BPNT', periode: '2026-11' }
    const peristiwa_id = await post('hendra', 'penerima/decideSusulan', {
      ...failed,
      putusan_susulan: 'terutang',
    })
    await post('budi', 'penerima/decideSusulan', { peristiwa_id })
    // a decided list gives a split no month that was decided before it
    const stayed = isAlone ? ['Eko 200000'] : []
    assert.deepEqual([await read('susulan'), await read('susulan_dilindungi')], [stayed, ['Dewi 200000']])
  })

for (const isAlone of listInTurn(0, [false, true]))
  test(`${isAlone ? 'without' : 'with'} the ministry, who stays is told to wait, and is owed the month in which nobody asked her`, async (t) => {
    const { regency, ask, dewi, eko, read, seal, begin, report, readQuestions } = await createOffice(
      t,
      isAlone,
    )
    const site = createSampleApp({ cases: caseWeb(regency.setara) })
    const ticket = await giveOwnTicket(regency, eko)
    const readPage = async (): Promise<string> =>
      textOf((await openCase(site, ticket)).body, ' ').replaceAll(/\s+/g, ' ')
    await seal()
    assert.match(await readQuestions(), /meninggalkan rumah tangganya.*30 Nov/s)
    assert.doesNotMatch((await ask('hendra', 'GET', '/petugas')).body, TASK)
    await begin('2026-12')
    const home = (await ask('hendra', 'GET', '/petugas')).body
    assert.match(home, TASK, 'the head hears of the late question')
    assert.doesNotMatch(home, /Dewi/)
    assert.deepEqual([await read('semua'), await read('dilindungi')], [[], ['Dewi 200000']])
    assert.match(await readPage(), /^(?!.*Ambil uangnya).*belum ada bantuan yang bisa Anda ambil/)
    await regency.testDb.setJam('2027-01-02T09:00:00+07:00')
    const left = { individu_id: dewi.individu_id, mulai: '2026-11-27', bukti: 'Katanya sendiri.' }
    await ask('budi', 'POST', '/api/v1/individu/leaveKeluarga', { ...left, peristiwa_id: randomUUID() })
    await readQuestions()
    assert.equal((await regency.testDb.owner.query('select from susulan')).rowCount, 0, 'one officer’s word')
    await confirmChanges(regency)
    await begin('2027-01')
    assert.deepEqual(await read('semua'), ['Eko 200000'])
    await readQuestions()
    await readQuestions()
    assert.deepEqual(await read('susulan'), ['Eko 200000'])
    await report(dewi, 'dibayar', '2026-12')
    assert.match(
      await readPage(),
      /^(?!.*Rp200\.000\.? 27 Januari).*Belum ada kabar bahwa sudah lunas\. Ini keliru/,
      'her payment is not his',
    )
    const [reference = ''] = await read('susulan', 'acuan')
    await report(isAlone ? eko : { ...eko, nik: reference.replace('Eko ', '') }, 'dibayar', '2026-12')
    assert.match(await readPage(), /^(?!.*tetap hak).*Desember 2026.{0,40}Rp200\.000/)
  })

for (const isAlone of listInTurn(1, [false, true]))
  test(`${isAlone ? 'without' : 'with'} the ministry, a sealed adult who is not the payee is asked too, and then paid apart`, async (t) => {
    const { regency, eko, read, post, begin, readQuestions } = await createOffice(t, isAlone)
    const { individu_id } = eko
    await post('budi', 'individu/sealIndividu', { individu_id, diminta_oleh: 'diri' })
    assert.deepEqual([await read('semua'), await read('dilindungi')], [['Dewi 200000'], []])
    assert.match(await readQuestions(), PARTING)
    assert.doesNotMatch(await readQuestions(), MONEY)

    await post('budi', 'individu/leaveKeluarga', {
      individu_id,
      mulai: '2026-11-27',
      bukti: 'Katanya sendiri.',
    })
    await confirmChanges(regency)
    await begin('2026-12')
    assert.deepEqual([await read('semua'), await read('dilindungi')], [['Dewi 200000'], ['Eko 200000']])
    assert.doesNotMatch(await readQuestions(), PARTING)
  })

test('after an open split that waited, his book has neither her month nor her payment', async (t) => {
  const { regency, dewi, eko, read, part, begin, report } = await createOffice(t, true)
  const site = createSampleApp({ cases: caseWeb(regency.setara) })
  await read('semua')
  await part()
  await begin('2026-12')
  assert.deepEqual(await read('semua'), ['Dewi 200000'])
  await report(dewi, 'dibayar', '2026-12')
  await confirmChanges(regency)
  await begin('2027-01')
  await read('semua')
  assert.deepEqual((await read('susulan', 'periode')).toSorted(), ['Eko 2026-11', 'Eko 2026-12'])
  const { body } = await openCase(site, await giveOwnTicket(regency, eko))
  const page = textOf(body, ' ').replaceAll(/\s+/g, ' ')
  assert.match(page, /November 2026, Desember 2026 tetap hak Anda\. Nilainya Rp400\.000/)
  assert.doesNotMatch(page, /Desember 2026 Rp400\.000|27 Desember 2026/)
})

test('a quarter that was ordered in her name is not his on a later list', async (t) => {
  const { regency, read, seal, part, begin } = await createOffice(t, false, 'PKH')
  assert.deepEqual(
    await read('semua', 'jumlah_tahap'),
    ['Dewi 600000'],
    'one elderly member: Rp2,400,000 a year',
  )
  await seal()
  await part()
  await confirmChanges(regency)
  await begin('2026-12')
  assert.deepEqual(await read('semua', 'jumlah_tahap'), ['Eko 0'])
})

test('where he has become the payee, she is paid from the first month without an order, and he does not collect for her', async (t) => {
  const { regency, dewi, eko, read, seal, begin, post, readQuestions } = await createOffice(t, true)
  const named = { individu_id: dewi.individu_id, cara_terima: 'diambilkan', wakil_id: eko.individu_id }
  await post('hendra', 'individu/recordKuasa', {
    peristiwa_id: await post('budi', 'individu/recordKuasa', named),
  })
  const relate = async (head: Relative): Promise<void> => {
    const { owner } = regency.testDb
    await owner.query('update anggota_keluarga set hubungan_keluarga = 3')
    await owner.query('update anggota_keluarga set hubungan_keluarga = 1 where individu_id = $1', [
      head.individu_id,
    ])
  }
  await seal()
  // the ledger and order that an earlier release leaves
  await relate(eko)
  assert.deepEqual(await read('semua'), ['Eko 200000'])
  await relate(dewi)
  assert.deepEqual(await read('dilindungi'), ['Dewi'])
  for (const question of [MONEY, PARTING]) assert.match(await readQuestions(), question)
  await begin('2026-12')
  assert.deepEqual(await read('perubahan', 'perubahan'), ['Eko berakhir'])
  assert.deepEqual([await read('semua'), await read('dilindungi')], [['Eko'], ['Dewi 200000']])
  assert.deepEqual(await read('dilindungi', 'cara_terima'), ['Dewi sendiri'])
})
