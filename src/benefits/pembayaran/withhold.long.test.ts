import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { parse } from 'csv-parse/sync'
import { direct } from '../../../test/guards/guard.ts'
import { sendOffice, holderOf } from '../../../test/support/cases.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { textOf } from '../../../test/support/pages/visitor.ts'
import { createFamily } from '../../../test/support/aid/jawaban.ts'
import { reportAlive, reportDeath } from '../../../test/support/records/kematian.ts'
import { playMonth } from '../../../test/support/aid/ministry.ts'
import { createOfficeClient } from '../../../test/support/office-client.ts'
import {
  act,
  actor,
  createRegency,
  DESA,
  listCitizen,
  type OfficerName,
  runWithout,
  appointElsewhere,
} from '../../../test/support/regency.ts'
import { eraseIndividu } from '../../records/individu/erasure/erase-individu.ts'
import { sealIndividu } from '../../records/individu/protection/seal-individu.ts'
import { correctIndividu } from '../../records/individu/correct-individu.ts'
import { beginHandOver } from './list/hand-over.ts'
import { findSplit } from './list/split-list.ts'
import { findFakta } from '../../core/penduduk/open-individu.ts'
import { requestPerubahan } from '../../records/perubahan/submit-perubahan.ts'
import { storeEarlier, confirmChanges, confirmNotes } from '../../../test/support/aid/catatan-bantuan.ts'
import { sendPindah, answerPindah } from '../../records/individu/pindah/move-regency.ts'
import { runPindah } from '../pbi/move-insured.ts'
import { arrivedIdOf } from '../../core/penduduk/leavers.ts'
import { tellKematian } from '../../records/padan/kematian/settle-kematian.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const ask = createOfficeClient(regency)

const CHILD = { head: { tanggal_lahir: '2012-04-01' } }
const HOMES = {
  Ahmad: { others: ['Aminah'] },
  Bakri: { others: ['Bunga'] },
  Cecep: { others: ['Citra'] },
  Dini: CHILD,
  Euis: { others: ['Endah'] },
  Fatma: {},
}
for (const [nama, wanted] of Object.entries(HOMES)) {
  const family = await createFamily(regency, nama, DESA, wanted)
  await listCitizen(regency, family.individu_id, '2026-10')
  await testDb.owner.query(
    `insert into desil (keluarga_id, sumber, versi, tanggal, desil, kode_kabkota) values ($1, 'DTSEN', '1', '2026-10-01', 1, '3201')`,
    [family.keluarga_id],
  )
}
const aunt = await createFamily(regency, 'Bi Gita', DESA)
const people = (await testDb.owner.query('select nama_lengkap, individu_id from individu')).rows
const idOf = (nama: string): string => people.find((one) => one.nama_lengkap === nama).individu_id

let periode = ''
let minute = 0
const tick = () =>
  testDb.setJam(new Date(Date.parse(`${periode}-27T09:00:00+07:00`) + (minute += 1) * 60_000).toISOString())

async function decide(month: string): Promise<void> {
  if (periode !== '') await testDb.setJam(`${month}-05T09:00:00+07:00`)
  periode = month
  await playMonth(regency, { periode, benih: 'padi menguning', dasar: `SK ${periode}`, kuota: 6 })
  await tick()
}

async function download(isi_daftar: string, more: object = {}) {
  await tick()
  const sent = { peristiwa_id: randomUUID(), program: 'BPNT', periode, isi_daftar, bentuk: 'csv', ...more }
  const taken = await ask('agus', 'POST', '/api/v1/penerima/takePenerima', sent)
  assert.equal(taken.statusCode, 200, taken.body)
  return ask('agus', 'GET', `/petugas/penerima/${sent.peristiwa_id}/daftar.csv`)
}

/** By name: the change, the month, whether it has an amount, and an unusual handover. */
async function read(isi_daftar: string, more: object = {}): Promise<Record<string, string>> {
  const { statusCode, body } = await download(isi_daftar, more)
  assert.equal(statusCode, 200, body)
  const rows: Record<string, string>[] = parse(body, { bom: true, columns: true })
  const told: Record<string, string> = {}
  for (const { nama_lengkap = '', perubahan, periode: month, jumlah, cara_terima, nama_wakil } of rows)
    told[nama_lengkap] = [told[nama_lengkap], perubahan, month, jumlah && 'Rp', cara_terima, nama_wakil]
      .filter((cell) => cell && cell !== 'sendiri')
      .join(' ')
  return told
}

async function listOwed(): Promise<string[]> {
  const { rows } = await testDb.owner.query(`select nama_lengkap || ' ' || periode as owed
    from susulan join individu using (individu_id, kode_kabkota) where sebab = 'ditahan' order by 1`)
  return rows.map((row) => row.owed)
}

async function listNotices(nama: string): Promise<string[]> {
  const query = `select kode from kabar where individu_id = $1 and kode ~ '^(kuasa|penahanan)' order by created_at`
  return (await testDb.owner.query(query, [idOf(nama)])).rows.map((row) => row.kode)
}

const KUASA = '/api/v1/individu/recordKuasa'
const pageOf = async (who: OfficerName, url: string) => textOf((await ask(who, 'GET', url)).body, ' ')

async function arrange(nama: string, input: object, meanwhile?: () => Promise<void>): Promise<void> {
  await tick()
  const peristiwa_id = randomUUID()
  const asked = await ask('budi', 'POST', KUASA, { peristiwa_id, individu_id: idOf(nama), ...input })
  assert.equal(asked.statusCode, 200, asked.body)
  await meanwhile?.()
  const agreed = await ask('hendra', 'POST', KUASA, { peristiwa_id })
  assert.equal(agreed.statusCode, 200, agreed.body)
}

function correct(nama: string, fakta: object): Promise<unknown> {
  const said = { menurut: 'dokumen', bukti: 'Akta, dilihat di loket.', mulai: `${periode}-20` }
  return sendOffice(regency, 'budi', correctIndividu, {
    peristiwa_id: randomUUID(),
    individu_id: idOf(nama),
    ...said,
    ...fakta,
  })
}

test('a child without a guardian is withheld; one officer’s birth date neither lifts that nor starts it', async () => {
  await decide('2026-11')
  await correct('Dini', { tanggal_lahir: '2002-04-01' })
  await correct('Fatma', { tanggal_lahir: '2015-03-15' })
  assert.deepEqual(Object.keys(await read('semua')).toSorted(), ['Ahmad', 'Bakri', 'Cecep', 'Euis', 'Fatma'])
  await correct('Dini', CHILD.head)
  await correct('Fatma', { tanggal_lahir: '1980-03-15' })
  assert.deepEqual(await listOwed(), ['Dini 2026-11'])
  assert.deepEqual(await listNotices('Dini'), ['penahanan.anak'])
  assert.match(await pageOf('budi', '/petugas'), /Urus bantuan yang penerimanya/)
  assert.match(
    await pageOf('budi', '/petugas/individu'),
    /Dini .*belum punya wali.*tetap terutang.*Tunjuk wali/,
  )
  assert.match(await pageOf('agus', '/petugas/penerima'), /November 2026 1 Tanpa wali, ditahan/)
})

test('who is named must be another living adult, and only a child has a guardian', async () => {
  for (const [nama, input, field] of [
    ['Dini', { cara_terima: 'wali' }, 'nomor_wakil'],
    ['Dini', { cara_terima: 'wali', nomor_wakil: '3201010101019999' }, 'nomor_wakil'],
    ['Dini', { cara_terima: 'diantar' }, 'cara_terima'],
    ['Euis', { cara_terima: 'wali', nomor_wakil: aunt.nik }, 'cara_terima'],
    ['Euis', { cara_terima: 'diambilkan', wakil_id: idOf('Dini') }, 'nomor_wakil'],
    ['Euis', { cara_terima: 'diambilkan', wakil_id: idOf('Euis') }, 'nomor_wakil'],
  ] as const) {
    const answer = await ask('budi', 'POST', KUASA, {
      peristiwa_id: randomUUID(),
      individu_id: idOf(nama),
      ...input,
    })
    assert.deepEqual(Object.keys(answer.json().isian ?? {}), [field], JSON.stringify(input))
  }
})

test('two officers name a guardian, a collector or delivery; the withheld month stays off its own list', async () => {
  await arrange('Dini', { cara_terima: 'wali', nomor_wakil: aunt.nik }, async () => {
    assert.ok((await pageOf('hendra', '/petugas/usul_tindakan')).includes(`Bi Gita, NIK ${aunt.nik}`))
    const stored = await testDb.owner.query('select from usul_tindakan where strpos(isi::text, $1) > 0', [
      aunt.nik,
    ])
    assert.equal(stored.rowCount, 0, 'no NIK in plain text')
  })
  await arrange('Euis', { cara_terima: 'diambilkan', wakil_id: idOf('Endah') })
  await arrange('Fatma', { cara_terima: 'diantar' })
  await correct('Bi Gita', { nama_lengkap: 'Orang Lain' })
  assert.equal((await read('semua'))['Dini'], undefined)
  assert.deepEqual(await listNotices('Fatma'), ['kuasa.diantar'])
  assert.doesNotMatch(await pageOf('budi', '/petugas/individu'), /belum punya wali/)
  assert.match(
    await pageOf('budi', `/petugas/individu/${idOf('Dini')}?keperluan=diperiksa`),
    /Lewat wali.* Bi Gita/,
  )
})

test('a death between approval and download: never paid twice, never lost', async () => {
  await decide('2026-12')
  const list = { program: 'BPNT', periode, periode_lalu: '2026-11', wilayah: '', kode_kabkota: '3201' }
  const slow = { ...list, isi_daftar: 'semua', berkas_id: randomUUID() } as const
  const begun = await act(regency, 'sistem', (own) => findSplit(own, slow))
  await reportDeath(regency, idOf('Ahmad'))
  await reportDeath(regency, idOf('Cecep'))
  await reportAlive(regency, idOf('Cecep'))
  const [changes, whole] = await Promise.all([read('perubahan'), read('semua')])
  assert.deepEqual(changes, {
    Ahmad: 'berakhir 2026-12 ditahan',
    Cecep: 'berakhir 2026-12 ditahan',
    Dini: 'baru 2026-12 Rp wali Bi Gita',
    Euis: 'berubah 2026-12 Rp diambilkan Endah',
    Fatma: 'berubah 2026-12 Rp diantar',
  })
  assert.deepEqual(whole, { ...changes, Bakri: 'tetap 2026-12 Rp' })
  await assert.rejects(
    act(regency, 'sistem', async (own) => (await beginHandOver(own, slow, begun))(own, [])),
    { code: 'perkara.berubah' },
    'a download that began before the deaths orders no further row',
  )
  await reportDeath(regency, idOf('Bakri'))
  assert.deepEqual(await read('semua'), { ...changes, Bakri: 'berakhir 2027-01 ditahan' })
  assert.deepEqual(await listOwed(), ['Ahmad 2026-12', 'Cecep 2026-12', 'Dini 2026-11'])
  assert.deepEqual(await listNotices('Aminah'), ['penahanan.meninggal'])
  assert.match(
    await pageOf('hendra', '/petugas/individu'),
    /Ahmad .*tetap terutang.*Bakri .*tidak disusulkan/,
  )
  const counts = await pageOf('hendra', '/petugas/penerima')
  assert.equal(counts.match(/tetap terutang/g)?.length, 1)
  assert.match(counts, /Urus bantuan yang penerimanya/)
  assert.doesNotMatch(await pageOf('agus', '/petugas/penerima'), /Urus bantuan yang penerimanya/)

  await decide('2027-01')
  const { Aminah, Bunga, Dini } = await read('perubahan')
  assert.deepEqual([Aminah, Bunga, Dini], ['baru 2027-01 Rp', 'baru 2027-01 Rp', undefined])
  assert.deepEqual(await read('susulan'), {
    Aminah: 'baru 2026-12 Rp',
    Citra: 'baru 2026-12 Rp',
    Dini: 'baru 2026-11 Rp wali Bi Gita',
  })
  assert.doesNotMatch(await pageOf('hendra', '/petugas/individu'), /(Ahmad|Bakri) [^.]*tercatat meninggal/)
})

test('an arrangement can be ended, and lapses when the named person is sealed or erased', async () => {
  await arrange('Fatma', { cara_terima: 'sendiri' })
  await sendOffice(regency, 'budi', sealIndividu, {
    peristiwa_id: randomUUID(),
    individu_id: idOf('Endah'),
    diminta_oleh: 'diri',
  })
  await act(regency, 'sistem', (own) => eraseIndividu(own, aunt.individu_id))
  const { Dini, Euis, Fatma } = await read('perubahan')
  assert.deepEqual(
    [Dini, Euis, Fatma],
    ['berakhir 2027-02 ditahan', 'berubah 2027-01 Rp', 'berubah 2027-01 Rp'],
  )
})

test('who disputes her death is paid, also after one officer has said that she lives', async () => {
  await reportDeath(regency, idOf('Bunga'))
  const perkara_id = randomUUID()
  const fakta = await act(regency, 'sistem', (own) => findFakta(own, idOf('Bunga')))
  const wish = { kolom: 'ditandai', benar: 'Saya hidup.', salah: '', bukti: '', kanal: 'web' } as const
  await act(regency, holderOf(perkara_id), (own) =>
    requestPerubahan(own, [{ ...wish, perkara_id, fakta, pengusul: 'diri' }]),
  )
  assert.equal((await read('semua'))['Bunga'], 'baru 2027-01 Rp')
  await reportAlive(regency, idOf('Bunga'))
  assert.equal((await read('semua'))['Bunga'], 'baru 2027-01 Rp')
})

test('a payee who moves after the approval and dies in her new regency is withheld too', async () => {
  const [pindah_id, bukti] = [randomUUID(), 'Suratnya.']
  const [tarno, tarmi] = [
    await appointElsewhere(regency, 'tarno', '3301'),
    await appointElsewhere(regency, 'tarmi', '3301'),
  ]
  const move = { sekeluarga: true, kode_kabkota_tujuan: '3301', mulai: `${periode}-26`, bukti }
  await sendOffice(regency, 'budi', sendPindah, {
    ...move,
    peristiwa_id: pindah_id,
    individu_id: idOf('Aminah'),
  })
  const agreed = { pindah_id, setuju: true, kode_desa: '3301012001', bukti }
  await sendOffice(regency, tarno, answerPindah, { ...agreed, peristiwa_id: randomUUID() })
  await runPindah(regency.setara, actor('sistem'))
  assert.equal((await read('semua'))['Aminah'], 'baru 2027-01 Rp')
  const said = { individu_id: arrivedIdOf(pindah_id, idOf('Aminah')), arah: 'meninggal', bukti }
  await sendOffice(regency, tarno, tellKematian, { ...said, sumber: 'keluarga', peristiwa_id: randomUUID() })
  await sendOffice(regency, tarmi, tellKematian, { ...said, sumber: 'kunjungan', peristiwa_id: randomUUID() })
  assert.equal((await read('semua'))['Aminah'], 'berakhir 2027-02 ditahan')
})

test('on a decided list too, one officer does not change which adult stands in for a child', async () => {
  const dini = await act(regency, 'sistem', (own) => findFakta(own, idOf('Dini')))
  const { individu_id } = await createFamily(regency, 'Bi Oom', DESA)
  const change = async (tindakan: string, input: object = {}): Promise<void> => {
    const sent = { peristiwa_id: randomUUID(), individu_id, mulai: `${periode}-20`, bukti: 'Kartunya.' }
    const answer = await ask('budi', 'POST', `/api/v1/individu/${tindakan}`, { ...sent, ...input })
    assert.equal(answer.statusCode, 200, answer.body)
  }
  const line = async () => (await read('semua'))['Dini'] ?? ''
  await change('joinKeluarga', { nomor_anggota: dini?.nik, hubungan_keluarga: 10 })
  assert.match(await line(), /ditahan$/)
  await confirmChanges(regency)
  assert.match(await line(), /Rp wali Bi Oom$/)
  await change('leaveKeluarga')
  assert.match(await line(), /Rp wali Bi Oom$/)
  await confirmChanges(regency)
  assert.match(await line(), /ditahan$/)
})

test('a recorded list names the adult before a child who is head, and withholds an orphan’s row', async (t) => {
  await runWithout(regency)
  t.after(() => runWithout(regency, []))
  const PKH = { program: 'PKH' } as const
  const { individu_id } = await createFamily(regency, 'Hani', DESA, {
    ...CHILD,
    ...PKH,
    others: ['Nek Ijah'],
  })
  people.push({ nama_lengkap: 'Hani', individu_id })
  assert.deepEqual(Object.keys(await read('semua', PKH)), ['Nek Ijah'])
  await correct('Hani', { tanggal_lahir: '2002-04-01' })
  await createFamily(regency, 'Jaka', DESA, { ...CHILD, ...PKH })
  assert.deepEqual(Object.keys(await read('semua', PKH)), ['Nek Ijah'])
  assert.ok((await listOwed()).includes('Jaka 2027-01'))
})

test('one officer does not change which adult stands in for a child; his sealing does, and is reviewed', async (t) => {
  await runWithout(regency)
  t.after(() => runWithout(regency, []))
  const kiki = await createFamily(regency, 'Kiki', DESA, {
    ...CHILD,
    others: ['Bi Lala', 'Bi Mimi', 'Bi Nunu'],
  })
  people.push(...kiki.others.map(({ nama, individu_id }) => ({ nama_lengkap: nama, individu_id })))
  const { individu_id } = kiki
  const said = { program: 'PKH', status: 'ikut', sumber: 'impor', tanggal_sumber: '2026-10-01' } as const
  await storeEarlier(regency, [
    { ...said, kepesertaan_id: individu_id, individu_id, keluarga_id: null, kode_kabkota: '3201' },
  ])
  const standIn = async () =>
    (await read('semua', { program: 'PKH' }))['Kiki']?.split('wali ')[1] ?? assert.fail()
  const change = async (tindakan: string, nama: string, input: object): Promise<void> => {
    const sent = { peristiwa_id: randomUUID(), individu_id: idOf(nama), ...input }
    assert.equal((await ask('budi', 'POST', `/api/v1/individu/${tindakan}`, sent)).statusCode, 200)
  }
  const first = await standIn()
  await correct(first, { tanggal_lahir: '2015-03-15' })
  assert.equal(await standIn(), first)
  await correct(first, { tanggal_lahir: '1980-03-15' })
  await change('leaveKeluarga', first, { mulai: `${periode}-20`, bukti: 'Kartunya.' })
  assert.equal(await standIn(), first)
  await confirmNotes(regency)
  const second = await standIn()
  assert.notEqual(second, first)
  await change('sealIndividu', second, { diminta_oleh: 'diri' })
  assert.ok(![first, second].includes(await standIn()))
  assert.match(await pageOf('hendra', '/petugas/catatan_bantuan'), /melindungi seorang penerima/)
})

test('a child whom a list named before the ledger is still paid, and needs a guardian', async () => {
  for (const table of ['penahanan', 'hak', 'putaran']) await testDb.owner.query(`delete from ${table}`)
  assert.match((await read('semua'))['Dini'] ?? '', /2027-01 Rp$/)
  assert.match(await pageOf('budi', '/petugas/individu'), /Dini .*tetap ada di daftar/)
})

test('the database takes no arrangement of one officer, and one that its owner changes stops the list', async () => {
  const forge = (first: string) =>
    direct(testDb, actor('hendra'), [
      [
        `insert into kuasa (kuasa_id, individu_id, urutan, cara_terima, petugas_pertama, petugas_id, peran, tugas, kode_kabkota)
         values (gen_random_uuid(), $1, 9, 'diantar', $2, $3, 'kepala_opd', '3201', '3201')`,
        idOf('Euis'),
        first,
        regency.petugas.hendra,
      ],
    ])
  await assert.rejects(forge(regency.petugas.hendra), { constraint: 'kuasa_dua_orang' })
  await assert.rejects(forge(regency.petugas.budi), { constraint: 'kuasa_diusulkan' })
  await testDb.owner.query('update kuasa set wakil_id = $1 where individu_id = $2', [
    idOf('Citra'),
    idOf('Euis'),
  ])
  assert.notEqual((await download('semua')).statusCode, 200)
  assert.match(await pageOf('ratna', '/petugas/selisih'), /Wali dan pengambil bantuan/)
})
