import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { parse } from 'csv-parse/sync'
import { createTestDatabase } from '../../../../test/support/database.ts'
import {
  createRegency,
  runWithout,
  DESA,
  act,
  actor,
  appointElsewhere,
  listCitizen,
} from '../../../../test/support/regency.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'
import { createAnswerDesk, createFamily, type Family } from '../../../../test/support/aid/jawaban.ts'
import { send, playMonth, writeLists } from '../../../../test/support/aid/ministry.ts'
import { createFive } from '../../../../test/support/records/family-of-five.ts'
import { recordKuota } from '../../penetapan/record-kuota.ts'
import { NOVEMBER } from '../../../../test/support/aid/kelayakan.ts'
import { recordSekolah } from '../../../records/individu/events/life-events.ts'
import { confirmChanges, storeEarlier } from '../../../../test/support/aid/catatan-bantuan.ts'
import { sealIndividu, unsealIndividu } from '../../../records/individu/protection/seal-individu.ts'
import { sendOffice } from '../../../../test/support/cases.ts'
import { recordPerkawinan } from '../../../records/individu/events/family-events.ts'
import { answerPindah, sendPindah } from '../../../records/individu/pindah/move-regency.ts'
import { runPindah } from '../../pbi/move-insured.ts'
import { createMitra, createMitraApp } from '../../../../test/support/aid/mitra.ts'
import { reportDeath } from '../../../../test/support/records/kematian.ts'
import { arrivedIdOf } from '../../../core/penduduk/leavers.ts'
import { tellKematian } from '../../../records/padan/kematian/settle-kematian.ts'
import { orang } from '../../../../test/support/people.ts'
import { createIndividuBulk } from '../../../core/penduduk/individu-store.ts'
import { textOf } from '../../../../test/support/pages/visitor.ts'
import { recordPembayaran } from '../laporan/record-pembayaran.ts'
import { findBalances } from './balance.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const ask = createOfficeClient(regency)

/** The name and these columns of each row of PKH that is to be paid. */
async function take(periode: string, isi_daftar: string, columns = ['periode']): Promise<string[]> {
  const sent = { peristiwa_id: randomUUID(), program: 'PKH', periode, isi_daftar, bentuk: 'csv' }
  const taken = await ask('hendra', 'POST', '/api/v1/penerima/takePenerima', sent)
  assert.equal(taken.statusCode, 200, taken.body)
  const { body } = await ask('hendra', 'GET', `/petugas/penerima/${sent.peristiwa_id}/daftar.csv`)
  const rows: Record<string, string>[] = parse(body, { bom: true, columns: true })
  return rows
    .filter((row) => row['perubahan'] !== 'berakhir')
    .map((row) => ['nama_lengkap', ...columns].map((name) => row[name]).join(' '))
}

test('a sealed mother gets her child’s quarter at once, and the child hears what an orphan hears', async (t) => {
  await runWithout(regency)
  t.after(() => runWithout(regency, []))
  // a child who is a payee when the ledger opens stays paid
  await createFamily(regency, 'Lama', DESA, { program: 'PKH' })
  await take('2026-11', 'semua')
  await testDb.setJam('2026-11-27T09:00:00+07:00')
  const child = { head: { tanggal_lahir: '2014-04-01' }, program: 'PKH' } as const
  await createFamily(regency, 'Yatim', DESA, child)
  const { others } = await createFamily(regency, 'Kiki', DESA, {
    ...child,
    others: ['Bu Kiki'],
    isHeadsOwn: true,
  })
  await send(regency, 'budi', sealIndividu, { individu_id: others[0]?.individu_id, diminta_oleh: 'diri' })
  assert.deepEqual(await take('2026-11', 'semua'), ['Lama 2026-11'])
  assert.deepEqual(await take('2026-11', 'susulan_dilindungi'), ['Kiki 2026-11', 'Kiki 2026-12'])
  await testDb.setJam('2026-12-05T09:00:00+07:00')
  for (let times = 0; times < 2; times += 1)
    assert.deepEqual(await take('2026-12', 'semua'), ['Lama 2026-12'])
  assert.deepEqual(await take('2026-12', 'susulan_dilindungi'), [])
  const { rows } = await testDb.owner.query(
    `select count(*)::int as n from kabar where kode = 'penahanan.anak' group by individu_id`,
  )
  assert.deepEqual(rows, [{ n: 2 }, { n: 2 }])
})

test('each list of a quarter pays the price of its first month, as the balance does; a later rise counts from the next', async () => {
  const family = await createFive(regency, 'Naik', { desil: 1 })
  await testDb.owner.query(
    'update individu set nik_bi = sha256(individu_id::text::bytea) where nik_bi is null',
  )
  await send(regency, 'ratna', recordKuota, {
    program: 'PKH',
    kode_kabkota: '3201',
    periode: '2027-01',
    jumlah: 5,
    dasar: 'SK 9/2026',
  })
  const decide = (periode: string) => playMonth(regency, { ...NOVEMBER, periode, benih: `padi ${periode}` })
  await decide('2027-01')
  const pupil = {
    individu_id: family.of('Tengah'),
    kelas_sekolah: 5,
    mulai: '2027-01-10',
    bukti: 'Rapornya dilihat.',
  }
  await send(regency, 'budi', recordSekolah, pupil)
  await decide('2027-02')
  await confirmChanges(regency)
  await decide('2027-03')
  const readAmounts = async (periode: string): Promise<string | undefined> =>
    (await take(periode, 'semua', ['jumlah', 'jumlah_tahap'])).find((row) => row.includes('Naik'))
  assert.equal(await readAmounts('2027-03'), 'Bapak Naik 3900000 750000')
  assert.equal(await readAmounts('2027-01'), 'Bapak Naik 3000000 750000')
  assert.deepEqual(await take('2027-03', 'susulan', ['jumlah']), [])
  const asked = { kode_kabkota: '3201', ids: [family.keluarga_id], months: ['2027-03'], program: 'PKH' }
  const [balance] = await act(regency, 'hendra', (own) => findBalances(own, asked))
  assert.equal(balance?.owed, 750_000)
  await decide('2027-04')
  assert.equal(await readAmounts('2027-04'), 'Bapak Naik 3900000 975000')
})

/** Lives alone, in the poorest decile. */
async function createListed(nama: string, tanggal_lahir = '1950-03-15'): Promise<Family> {
  const family = await createFamily(regency, nama, DESA, { head: { tanggal_lahir } })
  await listCitizen(regency, family.individu_id, '2026-10')
  await rankPoorest(family.keluarga_id)
  return family
}

const rankPoorest = (keluarga_id: string) =>
  testDb.owner.query(
    `insert into desil (keluarga_id, sumber, versi, tanggal, desil, kode_kabkota) values ($1, 'DTSEN', '1', '2026-10-01', 1, '3201')`,
    [keluarga_id],
  )

test('a quarter has its amount under one reference and on one list, across a marriage, a move and a sealing', async () => {
  const [bride, mover, sealed, unsealed] = [
    await createListed('Nek Ani'),
    await createListed('Nek Bibah'),
    await createListed('Nek Cucu'),
    await createListed('Nek Dedeh'),
  ]
  await createListed('Nek Euis')
  const dying = await createListed('Uyut Fatimah')
  const groom = await createListed('Nek Ani’s groom', '1980-03-15')
  const tarno = await appointElsewhere(regency, 'tarno', '3301')
  const key = await createMitra(regency, {
    program_mitra: ['PKH'],
    wilayah_mitra: '3301',
    hari_terakhir: '2027-10-31',
  })
  const bank = createMitraApp(regency)
  for (const kode_kabkota of ['3201', '3301'])
    await send(regency, 'ratna', recordKuota, {
      program: 'PKH',
      kode_kabkota,
      periode: '2027-05',
      jumlah: 20,
      dasar: 'SK 9/2026',
    })
  const readMonth = async (periode: string): Promise<string[]> => {
    const columns = ['jumlah_tahap']
    const rows = [...(await take(periode, 'semua', columns)), ...(await take(periode, 'dilindungi', columns))]
    const { body } = await bank.inject({
      url: `/mitra/penerima/daftar.csv?program=PKH&periode=${periode}&wilayah=3301`,
      headers: { authorization: `Bearer ${key}` },
    })
    for (const row of parse<Record<string, string>>(body, { bom: true, columns: true }))
      rows.push(`${row['nama_lengkap']} ${row['jumlah_tahap']}`)
    return rows
      .filter((row) => row.startsWith('Nek'))
      .map((row) => row.trim())
      .toSorted()
  }
  const decide = async (periode: string, meanwhile?: () => Promise<void>): Promise<string[]> => {
    await playMonth(regency, { ...NOVEMBER, periode, benih: `padi ${periode}` })
    await writeLists(regency, '3301')
    await meanwhile?.()
    return readMonth(periode)
  }
  const about = ({ individu_id }: Family) => ({ peristiwa_id: randomUUID(), individu_id })
  await sendOffice(regency, 'budi', sealIndividu, { ...about(unsealed), diminta_oleh: 'diri' })
  const names = ['Ani', 'Bibah', 'Cucu', 'Dedeh', 'Euis'].map((nama) => `Nek ${nama}`)
  const whole = names.map((nama) => `${nama} 600000`)
  assert.deepEqual(await decide('2027-05'), whole)

  await testDb.setJam('2027-06-02T09:00:00+07:00')
  const since = { mulai: '2027-06-01', bukti: 'Suratnya.' }
  const wedding = { ...about(bride), ...since, nomor_pasangan: groom.nik, tinggal: 'keluarga_pasangan' }
  await sendOffice(regency, 'rina', recordPerkawinan, wedding)
  const arrived: string[] = []
  for (const one of [dying, mover]) {
    const move = { ...about(one), ...since, sekeluarga: true, kode_kabkota_tujuan: '3301' }
    await sendOffice(regency, 'budi', sendPindah, move)
    const agreed = { pindah_id: move.peristiwa_id, setuju: true, kode_desa: '3301012001', bukti: since.bukti }
    await sendOffice(regency, tarno, answerPindah, { ...agreed, peristiwa_id: randomUUID() })
    arrived.push(arrivedIdOf(move.peristiwa_id, one.individu_id))
  }
  await runPindah(regency.setara, actor('sistem'))
  await sendOffice(regency, 'budi', sealIndividu, { ...about(sealed), diminta_oleh: 'diri' })
  const lifting = { ...about(unsealed), diminta_oleh: 'diri' }
  await sendOffice(regency, 'budi', unsealIndividu, lifting)
  await sendOffice(regency, 'hendra', unsealIndividu, { peristiwa_id: lifting.peristiwa_id })
  await confirmChanges(regency)
  const june = await decide('2027-06', async () => {
    const said = { individu_id: arrived[0], arah: 'meninggal', bukti: since.bukti }
    const tarmi = await appointElsewhere(regency, 'tarmi', '3301')
    await sendOffice(regency, tarno, tellKematian, {
      ...said,
      sumber: 'keluarga',
      peristiwa_id: randomUUID(),
    })
    await sendOffice(regency, tarmi, tellKematian, {
      ...said,
      sumber: 'kunjungan',
      peristiwa_id: randomUUID(),
    })
  })
  const owed = await testDb.owner.query(`select periode from susulan where kode_kabkota = '3301'`)
  assert.deepEqual(owed.rows, [], 'the old regency has paid the quarter of her who is withheld')
  const there = { kode_kabkota: '3301', ids: arrived.slice(1), program: 'PKH' }
  const readOwed = async (month: string): Promise<unknown[]> =>
    (await act(regency, tarno, (own) => findBalances(own, { ...there, months: [month] }))).map(
      (one) => one.outstanding,
    )
  assert.deepEqual(await readOwed('2027-06'), [0], 'nor does the new one owe that of her who lives')
  assert.deepEqual([june.length, june.filter((row) => row.endsWith('000'))], [5, ['Nek Euis 600000']])
  assert.ok(june.includes('Nek Cucu 0'))
  assert.match(
    (await take('2027-06', 'dilindungi', ['sudah_keluar'])).join(),
    /Nek Cucu JANGAN.*untuk bank.*Mei 2027/,
  )
  assert.deepEqual(
    (await readMonth('2027-05')).filter((row) => row.endsWith('000')),
    whole.filter((row) => !/Cucu|Dedeh/.test(row)),
    'May’s list still pays; the head’s marks what she has had',
  )
  assert.deepEqual((await decide('2027-07')).filter((row) => row.endsWith('600000')).length, 5)
  assert.deepEqual(await readOwed('2027-07'), [600_000])
})

test('a quarter whose only download withheld the row is owed whole, and no late list pays it again', async () => {
  const family = await createFive(regency, 'Duka', { desil: 1 })
  await testDb.owner.query(
    'update individu set nik_bi = sha256(individu_id::text::bytea) where nik_bi is null',
  )
  const decide = (periode: string) => playMonth(regency, { ...NOVEMBER, periode, benih: `padi ${periode}` })
  const read = async (periode: string, isi_daftar: string): Promise<string[]> =>
    (await take(periode, isi_daftar, ['periode', 'jumlah'])).filter((row) => row.includes('Duka'))
  await decide('2027-10')
  await reportDeath(regency, family.of('Bapak'))
  assert.deepEqual(await read('2027-10', 'semua'), [])
  for (const periode of ['2027-11', '2028-01']) await decide(periode)
  await read('2028-01', 'semua')
  assert.deepEqual(
    [await read('2028-01', 'susulan'), await read('2027-11', 'semua')],
    [['10', '11', '12'].map((month) => `Ibu Duka 2027-${month} 250000`), []],
  )
})

test('a withheld month of a quarter that has gone out is not announced as owed', async () => {
  const { individu_id } = await createListed('Uyut Gandi')
  const decide = (periode: string) => playMonth(regency, { ...NOVEMBER, periode, benih: `padi ${periode}` })
  await decide('2028-02')
  assert.ok((await take('2028-02', 'semua')).includes('Uyut Gandi 2028-02'))
  await decide('2028-03')
  await reportDeath(regency, individu_id)
  await take('2028-03', 'semua')
  const { rows } = await testDb.owner.query(
    'select hasil from penahanan where individu_id = $1 union all select sebab from susulan where individu_id = $1',
    [individu_id],
  )
  assert.deepEqual(rows, [{ hasil: 'sudah_keluar' }])
})

test('the head’s decided list marks a quarter that a recorded list has given to the bank', async () => {
  await testDb.setJam('2028-04-05T09:00:00+07:00')
  await runWithout(regency)
  const { individu_id } = await createListed('Uyut Hindun')
  const desk = createAnswerDesk(regency)
  await desk.record(await desk.type(individu_id, 'PKH', 'menerima', { tanggal_jawaban: '2028-04-02' }))
  assert.ok((await take('2028-04', 'semua')).includes('Uyut Hindun 2028-04'))
  await runWithout(regency, [])
  await send(regency, 'budi', sealIndividu, { individu_id, diminta_oleh: 'diri' })
  await playMonth(regency, { ...NOVEMBER, periode: '2028-05', benih: 'padi 2028-05' })
  const rows = await take('2028-05', 'dilindungi', ['jumlah_tahap', 'sudah_keluar'])
  assert.match(rows.join(), /Uyut Hindun 0 JANGAN[^,]*untuk bank[^,]*April 2028/)
})

let laterKey: string | undefined

/** `jumlah_tahap` on another regency's list. */
async function readInstalment(
  { nama }: Pick<Family, 'nama'>,
  wilayah: string,
  periode: string,
): Promise<string | undefined> {
  const { body } = await createMitraApp(regency).inject({
    url: `/mitra/penerima/daftar.csv?program=PKH&periode=${periode}&wilayah=${wilayah}`,
    headers: { authorization: `Bearer ${laterKey}` },
  })
  const rows = parse<Record<string, string>>(body, { bom: true, columns: true })
  return rows.find((row) => row['nama_lengkap'] === nama)?.['jumlah_tahap']
}

test('a quarter that went out as a person’s recorded aid is worth nothing more as her family’s decided place', async () => {
  await testDb.setJam('2028-07-05T09:00:00+07:00')
  const permit = { program_mitra: ['PKH'], wilayah_mitra: '3202\n3301', hari_terakhir: '2029-06-30' }
  laterKey = await createMitra(regency, { ...permit, kode_mitra: 'bank-2028' })
  // a file's word counts only in a regency that has had no list yet
  const kode_kabkota = '3202'
  const head = { tanggal_lahir: '1950-03-15', terdaftar_sejak: '2026-10' }
  const iyah = await createFamily(regency, 'Uyut Iyah', '3202012001', { head })
  const fact = { program: 'PKH', status: 'ikut', sumber: 'impor', tanggal_sumber: '2028-07-01', kode_kabkota }
  await storeEarlier(regency, [{ ...fact, kepesertaan_id: randomUUID(), individu_id: iyah.individu_id }])
  await runWithout(regency)
  const recorded = await readInstalment(iyah, kode_kabkota, '2028-07')
  await runWithout(regency, [])
  const kuota = { program: 'PKH', kode_kabkota, periode: '2028-08', jumlah: 5, dasar: 'SK 9/2028' }
  await send(regency, 'ratna', recordKuota, kuota)
  const decide = async (periode: string): Promise<string | undefined> => {
    await playMonth(regency, { ...NOVEMBER, periode, benih: `padi ${periode}` })
    await writeLists(regency, kode_kabkota)
    return readInstalment(iyah, kode_kabkota, periode)
  }
  assert.deepEqual([recorded, await decide('2028-08'), await decide('2028-10')], ['', '0', '600000'])
})

test('the old regency’s page does not call a quarter outstanding that a mover’s new regency may have paid', async (t) => {
  const facts = { nik: '3201015503500099', kode_desa: DESA, tanggal_lahir: '1950-03-15' }
  const person = orang('Uyut Kartini', { ...facts, terdaftar_sejak: '2026-10' })
  await act(regency, 'sistem', (own) => createIndividuBulk(own, [person]))
  await rankPoorest(person.individu_id)
  const movers = {
    'with a family': await createListed('Uyut Jamilah'),
    'without one': { ...person, ...facts, nama: person.nama_lengkap },
  }
  const decide = async (periode: string): Promise<void> => {
    await playMonth(regency, { ...NOVEMBER, periode, benih: `padi ${periode}` })
    await writeLists(regency, '3301')
  }
  await decide('2028-12')
  await take('2028-12', 'semua')
  const reports = Object.values(movers).map(({ nik }) => `${nik},PKH,2028-12,dibayar,2028-12-20,600000`)
  const table = ['nik,program,periode,keadaan,tanggal,jumlah', ...reports].join('\n')
  await sendOffice(regency, 'agus', recordPembayaran, {
    peristiwa_id: randomUUID(),
    berkas_pembayaran: await regency.setara.berkas.put(Buffer.from(table), 'expires'),
  })
  await decide('2029-01')
  const readPage = async (id: string): Promise<string> =>
    textOf((await ask('budi', 'GET', `/petugas/keluarga/${id}?keperluan=dilayani`)).body, ' ')
  const quarter = /Januari 2029 – Maret 2029/
  const tarjo = await appointElsewhere(regency, 'tarjo', '3301')
  for (const { individu_id } of Object.values(movers)) {
    assert.match(await readPage(individu_id), quarter)
    const said = { peristiwa_id: randomUUID(), mulai: '2029-01-20', bukti: 'Suratnya.' }
    await sendOffice(regency, 'budi', sendPindah, {
      ...said,
      individu_id,
      sekeluarga: true,
      kode_kabkota_tujuan: '3301',
    })
    const agreed = { pindah_id: said.peristiwa_id, setuju: true, kode_desa: '3301012001', bukti: said.bukti }
    await sendOffice(regency, tarjo, answerPindah, { ...agreed, peristiwa_id: randomUUID() })
  }
  await runPindah(regency.setara, actor('sistem'))
  await decide('2029-02')
  for (const [what, mover] of Object.entries(movers))
    await t.test(what, async () => {
      assert.equal(await readInstalment(mover, '3301', '2029-02'), '600000')
      assert.doesNotMatch(await readPage(mover.individu_id), quarter)
    })
})
