import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { type TestContext, test } from 'node:test'
import { direct } from '../../../test/guards/guard.ts'
import { sendOffice } from '../../../test/support/cases.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createFamily, type Relative } from '../../../test/support/aid/jawaban.ts'
import { playMonth } from '../../../test/support/aid/ministry.ts'
import { createOfficeClient } from '../../../test/support/office-client.ts'
import {
  act,
  actor,
  createRegency,
  DESA,
  DESA_LAIN,
  listCitizen,
  runWithout,
} from '../../../test/support/regency.ts'
import { sealIndividu, unsealIndividu } from '../../records/individu/protection/seal-individu.ts'
import { moveIndividu } from '../../records/individu/keluarga/change-keluarga.ts'
import type { ListAsk } from './payees/recipients.ts'
import { findUntaken } from './list/untaken-lists.ts'
import { forgetOrders } from '../../../test/support/aid/payment-list.ts'
import { isInTurn } from '../../../test/support/turns.ts'

type Row = Record<string, string>

/** Three women who live alone and a couple, all with BPNT in November. */
async function createOffice(t: TestContext, isAlone: boolean) {
  const testDb = await createTestDatabase()
  t.after(() => testDb.close())
  const regency = await createRegency(testDb)
  const ask = createOfficeClient(regency)
  if (isAlone) await runWithout(regency)
  const people = new Map<string, Relative>()
  for (const nama of ['Ani', 'Bunga', 'Citra', 'Dewi']) {
    const others = nama === 'Dewi' ? ['Eko'] : []
    const family = await createFamily(regency, nama, DESA, isAlone ? { others, program: 'BPNT' } : { others })
    people.set(nama, family)
    if (isAlone) continue
    await listCitizen(regency, family.individu_id, '2026-10')
    await testDb.owner.query(
      `insert into desil (keluarga_id, sumber, versi, tanggal, desil, kode_kabkota) values ($1, 'DTSEN', '1', '2026-10-01', 1, '3201')`,
      [family.keluarga_id],
    )
  }
  const decide = async (periode: string) => {
    if (!isAlone)
      await playMonth(regency, { periode, benih: 'padi menguning', dasar: `SK ${periode}`, kuota: 4 })
  }
  await decide('2026-11')
  let [periode, minute] = ['2026-11', 10]
  const tick = () => testDb.setJam(`${periode}-27T09:${(minute += 1)}:00+07:00`)
  const about = (nama: string) => ({
    peristiwa_id: randomUUID(),
    individu_id: people.get(nama)?.individu_id,
    diminta_oleh: 'diri',
  })
  const read = async (isi_daftar: ListAsk['isi_daftar'], peristiwa_id = randomUUID()): Promise<Row[]> => {
    await tick()
    const who = isi_daftar === 'dilindungi' ? 'hendra' : 'agus'
    const sent = { peristiwa_id, program: 'BPNT', periode, isi_daftar, bentuk: 'csv' }
    const taken = await ask(who, 'POST', '/api/v1/penerima/takePenerima', sent)
    assert.equal(taken.statusCode, 200, taken.body)
    const download = async () =>
      (await ask(who, 'GET', `/petugas/penerima/${sent.peristiwa_id}/daftar.csv`)).body
    const file = await download()
    assert.equal(await download(), file, 'the same link gives the same list')
    const [head = [], ...lines] = file
      .trim()
      .split(/\r?\n/)
      .map((line) => line.slice(1, -1).split('","'))
    assert.equal(head.includes('sudah_keluar'), isi_daftar === 'dilindungi')
    return lines.map((cells) => Object.fromEntries(head.map((name, n) => [name, cells[n] ?? ''])))
  }
  return {
    testDb,
    regency,
    ask,
    people,
    read,
    seal: (nama: string) => tick().then(() => sendOffice(regency, 'budi', sealIndividu, about(nama))),
    async unseal(nama: string) {
      await tick()
      const input = about(nama)
      await sendOffice(regency, 'budi', unsealIndividu, input)
      await sendOffice(regency, 'hendra', unsealIndividu, { peristiwa_id: input.peristiwa_id })
    },
    async nextMonth(next = '2026-12') {
      await testDb.setJam(`${next}-05T09:00:00+07:00`)
      periode = next
      await decide(periode)
    },
    isReminded: async () => (await act(regency, 'hendra', findUntaken)).some((one) => one.program === 'BPNT'),
  }
}

const toPay = (rows: readonly Row[]) =>
  rows.flatMap((row) => (Number(row['jumlah']) > 0 ? (row['nama_lengkap'] ?? '') : [])).toSorted()

const listChanges = (rows: readonly Row[]) =>
  rows.map((row) => `${row['nama_lengkap']} ${row['perubahan']}`).toSorted()

const noteOf = (rows: readonly Row[], nama: string) => {
  const row = rows.find((one) => one['nama_lengkap'] === nama) ?? assert.fail(nama)
  assert.deepEqual([row['jumlah'], Number(row['jumlah_sudah_keluar']) > 0], ['', true], nama)
  return row['sudah_keluar'] ?? ''
}

for (const [way, isAlone] of [
  ['with the ministry', false],
  ['in a regency on its own', true],
] as const) {
  if (isInTurn(1, Number(isAlone)))
    test(`${way}, each family is to be paid once a month, whenever its protection begins or ends`, async (t) => {
      const { read, seal, unseal, nextMonth, isReminded, testDb } = await createOffice(t, isAlone)
      await seal('Ani')
      assert.deepEqual(toPay(await read('semua')), ['Bunga', 'Citra', 'Dewi'])
      await unseal('Ani')
      assert.ok(await isReminded(), 'unsealed between the two downloads')
      await seal('Bunga')
      await seal('Dewi')
      const link = randomUUID()
      const first = await read('dilindungi', link)
      assert.deepEqual(toPay(first), ['Ani'])
      assert.match(noteOf(first, 'Bunga'), /^JANGAN DIBAYAR DUA KALI.*untuk bank.*27 November 2026/)
      assert.equal(first.length, 3)
      assert.ok(!(await isReminded()))

      await seal('Citra')
      assert.deepEqual(
        toPay(await read('dilindungi', link)),
        [],
        'the first link, now that the list has grown',
      )
      const second = await read('dilindungi')
      assert.deepEqual(toPay(second), [])
      assert.match(noteOf(second, 'Ani'), /^JANGAN DIBAYAR DUA KALI.*dilindungi/)
      assert.deepEqual(toPay(await read('semua')), [], 'Ani stays with the head')
      await assert.rejects(direct(testDb, actor('hendra'), [['delete from penerima_unduhan']]), {
        code: '42501',
      })
      assert.deepEqual(await direct(testDb, actor('agus'), [['select from penerima_unduhan']]), [0])

      await nextMonth()
      const changes = await read('perubahan')
      assert.deepEqual(listChanges(changes), [
        'Ani baru',
        'Bunga berakhir',
        'Citra berakhir',
        'Dewi berakhir',
      ])
      assert.deepEqual(toPay(await read('dilindungi')), ['Bunga', 'Citra', 'Dewi'])
    })

  if (isInTurn(2, Number(isAlone)))
    test(`${way}, the head's list comes first, or after a list of an earlier version or of changes only`, async (t) => {
      const { read, seal, unseal, nextMonth, people, testDb } = await createOffice(t, isAlone)
      await seal('Ani')
      assert.deepEqual(toPay(await read('dilindungi')), ['Ani'])
      await unseal('Ani')
      await seal('Bunga')
      assert.deepEqual(toPay(await read('semua')), ['Citra', 'Dewi'])

      // as the upgrade finds it: no download is on record, and somebody is sealed whom no officer sealed
      await testDb.owner.query(`delete from penerima_unduhan`)
      await forgetOrders(testDb)
      await testDb.owner.query(`delete from penerima_berkas where isi_daftar = 'dilindungi'`)
      await testDb.owner.query(
        `update individu set protection_level = 'tersegel', nama_lengkap = null, nama_norm = null, kunci_cari = null,
       lahir_nama_bi = null where individu_id = $1`,
        [people.get('Citra')?.individu_id],
      )
      const upgraded = await read('dilindungi')
      assert.deepEqual(toPay(upgraded), ['Bunga'])
      assert.match(noteOf(upgraded, 'Citra'), /^PERIKSA DAHULU. Mungkin ada di daftar untuk bank/)

      await nextMonth()
      assert.deepEqual(listChanges(await read('perubahan')), ['Citra berakhir'], 'no bank had Bunga')
      assert.deepEqual(toPay(await read('dilindungi')), ['Bunga', 'Citra'])
    })

  if (isInTurn(3, Number(isAlone)))
    test(`${way}, a bank is told once to stop paying a sealed payee, with the address that it had`, async (t) => {
      const { read, seal, nextMonth, people, regency, testDb } = await createOffice(t, isAlone)
      const had = (await read('semua')).find((row) => row['nama_lengkap'] === 'Ani')
      await seal('Ani')
      await sendOffice(regency, 'budi', moveIndividu, {
        peristiwa_id: randomUUID(),
        individu_id: people.get('Ani')?.individu_id,
        sekeluarga: true,
        kode_desa: DESA_LAIN,
        alamat: 'Rumah Aman 1',
        mulai: '2026-11-27',
        bukti: 'Suratnya.',
      })
      assert.deepEqual(
        listChanges(await read('perubahan')).filter((one) => one.startsWith('Ani')),
        [],
      )
      await nextMonth()
      const ended = { ...had, perubahan: 'berakhir', periode: '2026-12', jumlah: '' }
      assert.deepEqual(await read('perubahan'), [ended])
      // as a release leaves it that told no bank
      await testDb.owner.query('update penerima_unduhan set mengakhiri = false')
      await nextMonth('2027-01')
      assert.deepEqual(await read('perubahan'), [{ ...ended, periode: '2027-01' }])
      await nextMonth('2027-02')
      assert.deepEqual(await read('perubahan'), [])
    })
}

test('news of aid that a list gives to a sealed wife is hers alone, however the report names the family', async (t) => {
  const { read, seal, ask, regency, people, testDb } = await createOffice(t, false)
  const acuan = (await read('semua')).find((row) => row['nama_lengkap'] === 'Dewi')?.['acuan']
  const dewi = people.get('Dewi')?.individu_id
  const { rows: men } = await testDb.owner.query(
    `select individu_id from individu where nama_lengkap = 'Eko'`,
  )
  await seal('Dewi')
  const report = async (tanggal: string) => {
    const table = `nik;program;periode;keadaan;tanggal;jumlah\n${acuan};BPNT;2026-11;dibayar;${tanggal};200000`
    const berkas_pembayaran = await regency.setara.berkas.put(Buffer.from(table), 'expires')
    const sent = { peristiwa_id: randomUUID(), berkas_pembayaran, bacaan: { 'semua.ralat': 'tidak' } }
    const { hasil } = (await ask('agus', 'POST', '/api/v1/pembayaran/recordPembayaran', sent)).json()
    return [hasil.pembayaran_dicatat, hasil.sudah_tercatat]
  }
  const askForSms = (id: unknown) =>
    testDb.owner.query(
      `insert into sms_tujuan (individu_id, pengirim_bi, nomor_enc, kode_kabkota) values ($1, 'x', 'x', '3201')`,
      [id],
    )
  const whose = async (table: string) =>
    (await testDb.owner.query(`select individu_id from ${table}`)).rows.map((row) => row.individu_id)
  const NOTICES = `kabar where kode like 'pembayaran.%'`

  await askForSms(men[0]?.individu_id)
  assert.deepEqual(await report('2026-11-25'), [1, 0])
  assert.deepEqual(await report('2026-11-25'), [0, 1], 'the sender reads the same as of any family')
  assert.deepEqual(await whose(NOTICES), [])
  await askForSms(dewi)
  await report('2026-11-26')
  assert.deepEqual(await whose(NOTICES), [dewi])
  assert.deepEqual(await whose('pembayaran where segel = 2 and keluarga_id is null'), [dewi, dewi])
})
