import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { confirmNotes, storeEarlier } from '../../../../../test/support/aid/catatan-bantuan.ts'
import { createRecipient, individuOf, NOVEMBER } from '../../../../../test/support/aid/kelayakan.ts'
import { playMonth } from '../../../../../test/support/aid/ministry.ts'
import { readPaymentList } from '../../../../../test/support/aid/payment-list.ts'
import { fillForm } from '../../../../../test/support/acts/forms.ts'
import { fillQuestions, openCase, Reader, receiptOf } from '../../../../../test/support/browser.ts'
import { advanceCase } from '../../../../../test/support/cases.ts'
import { caseWeb } from '../../../../../test/support/citizen/case-web.ts'
import { createSampleApp } from '../../../../../test/support/citizen/citizen-app.ts'
import { createTestDatabase } from '../../../../../test/support/database.ts'
import { createFieldClient, MET } from '../../../../../test/support/field/lapangan.ts'
import { mainOf, textOf } from '../../../../../test/support/pages/visitor.ts'
import {
  act,
  createCitizen,
  createRegency,
  DESA,
  type OfficerName,
  runWithout,
} from '../../../../../test/support/regency.ts'
import { openTicket } from '../../../../administration/akses/ticket/holder.ts'
import { blockedAidWork } from '../../../../administration/perbaikan/blocked-work.ts'
import { findBlocked } from '../../../../administration/perbaikan/find-blocked.ts'
import { changeIndividu } from '../../../../core/penduduk/change-individu.ts'
import { findFakta } from '../../../../core/penduduk/open-individu.ts'
import { readItems } from '../../../../core/work/read-work.ts'
import { INSTRUMEN } from '../../../../fieldwork/kiriman/instrumen/instrumen.ts'
import { uuidFrom } from '../../../../platform/lib/uuid.ts'
import { openAkses } from '../../../../records/individu/akses.ts'
import { sayStatus } from '../../sms/sms.ts'
import { sayAid } from './aid-sms.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const cases = caseWeb(regency.setara)
const app = createSampleApp({ setara: regency.setara, cases })
const { app: office, ask, openPhone } = createFieldClient(regency)
after(async () => {
  await app.close()
  await testDb.close()
})

type Ticket = Record<'tiket' | 'pin', string>

const WAITS = /Ditetapkan, menunggu NIK .*Bawa KTP atau KK ke kantor desa/
const getRow = async (text: string, ...values: unknown[]) => (await testDb.owner.query(text, values)).rows[0]
const nikOf = async (id: string) => (await act(regency, 'budi', (own) => findFakta(own, id))).nik
const readPage = async (ticket: Ticket) =>
  textOf(mainOf((await openCase(app, ticket)).body), ' ').replaceAll(/\s+/g, ' ')
const findTask = async (nama: OfficerName, id: string) =>
  (await act(regency, nama, (own) => readItems(own, blockedAidWork))).find((one) => one.individu_id === id)

const isBlocked = async (id: string) =>
  (await act(regency, 'budi', (own) => findBlocked(own, '3201'))).some((one) => one.individu_id === id)

async function post(nama: OfficerName, path: string, fields: object): Promise<void> {
  const answer = await ask(nama, 'POST', `/api/v1/${path}`, { peristiwa_id: randomUUID(), ...fields })
  assert.equal(answer.statusCode, 200, answer.body)
}

async function handTicket(individu_id: string): Promise<Ticket> {
  const ids = { perkara_id: randomUUID(), peristiwa_id: randomUUID(), individu_id }
  const [made] = await act(regency, 'budi', (own) =>
    openAkses.take(own, [{ ...ids, ke: 'diserahkan', dikenal: 'Dikenal petugas.' }]),
  )
  return { tiket: made?.hasil?.tiket ?? '', pin: made?.hasil?.pin ?? '' }
}

/** A child with his NIK, whose mother heads the family. */
async function proposeChild(nama: string, nik: string, ibu: string, nik_kepala = '') {
  const { body } = await fillQuestions(new Reader(app), '/usul', {
    untuk: { untuk: 'keluarga' },
    minta: { minta: 'BPNT' },
    tempat: { kode_desa: DESA, alamat_jenis: 'tetap', alamat: `Gang ${nama}` },
    nama: { nama_lengkap: nama },
    lahir: { hari: '3', bulan: '4', tahun: '2017', umur: '' },
    kelamin: { kelamin: 'L' },
    punya_nik: { punya_nik: 'ada' },
    nik: { nik },
    ibu: { nama_ibu_kandung: ibu },
    kk: { no_kk: '' },
    keadaan: { keadaan: ['lantai_tanah'], anggota: `${ibu}, 35 tahun, ibu` },
    kepala: { kepala: 'lain' },
    nik_kepala: { nik_kepala },
    cara: { cara: [], cerita: '' },
    kabar: { telepon: '' },
  })
  const ticket = receiptOf(body)
  const { perkara_id, keluarga_id, individu_id } = await getRow(
    'select p.* from tiket t join perkara p using (perkara_id) where t.tiket = $1',
    ticket.tiket,
  )
  const mother = await getRow('select individu_id from individu where nama_lengkap = $1', ibu)
  return { ticket, perkara_id, keluarga_id, child_id: individu_id, mother_id: mother.individu_id }
}

async function visit(keluarga_id: string, typed: Readonly<Record<string, string>>) {
  const phone = await openPhone('asep')
  const make = await phone.begin(keluarga_id)
  const anggota = make().anggota.map((one) => {
    const nik_anggota = typed[String(one['individu_id'])]
    return nik_anggota ? { ...one, nik_anggota } : one
  })
  return phone.send(make({ versi: INSTRUMEN.versi, jawaban: MET, anggota }))
}

async function readList(periode: string, isi_daftar: string): Promise<string> {
  const peristiwa_id = randomUUID()
  const list = { peristiwa_id, program: 'BPNT', periode, isi_daftar, bentuk: 'csv' }
  await post('hendra', 'penerima/takePenerima', list)
  return (await ask('hendra', 'GET', `/petugas/penerima/${peristiwa_id}/daftar.csv`)).body
}

async function reportPaid(nik: string, periode: string): Promise<void> {
  const table = `nik;program;periode;keadaan;tanggal;jumlah\n${nik};BPNT;${periode};dibayar;2027-01-20;200000`
  const berkas_pembayaran = await regency.setara.berkas.put(Buffer.from(table), 'expires')
  await post('agus', 'pembayaran/recordPembayaran', { berkas_pembayaran })
}

test('the NIK on a citizen’s form is for the officer to read, and the visit records it', async () => {
  const nik = '3201014506910001'
  const { perkara_id, keluarga_id, mother_id } = await proposeChild(
    'Dimas',
    '3201010304170001',
    'Wartini',
    nik,
  )
  assert.equal(await nikOf(mother_id), null)
  assert.match((await ask('budi', 'GET', `/petugas/kasus/${perkara_id}`)).body, /NIK kepala keluarga/)
  const form = (await ask('asep', 'GET', `/petugas/rute/${keluarga_id}`)).body
  assert.equal(form.match(/name="anggota\.\d\.nik_anggota"/g)?.length, 1, 'the child has one')
  assert.equal((await visit(keluarga_id, { [mother_id]: nik })).status, 'diterapkan')
  assert.equal(await nikOf(mother_id), nik)
})

test('a visit replaces no NIK and takes nobody else’s, and the rest of it counts', async () => {
  const [own, taken] = ['3201010304170002', '3201014506910001']
  const { perkara_id, keluarga_id, mother_id, child_id } = await proposeChild('Bagas', own, 'Sukesi', taken)
  const { status } = await visit(keluarga_id, { [mother_id]: taken, [child_id]: '3201010304170009' })
  assert.notEqual(status, 'diterapkan')
  assert.deepEqual([await nikOf(mother_id), await nikOf(child_id)], [null, own])
  const row = await getRow('select status from perkara where perkara_id = $1', perkara_id)
  assert.equal(row.status, 'terverifikasi_lapangan')
})

test('with recorded aid a payee and a pupil without a NIK wait too, unless the payer pays by reference', async () => {
  await runWithout(regency)
  const { individu_id } = await createRecipient(regency, 'Mbah Sarni')
  const ticket = await handTicket(individu_id)
  assert.match(await readPage(ticket), WAITS)
  assert.ok(await findTask('rina', individu_id))
  const acuan =
    /^"?([^",;]+).*Mbah Sarni/m.exec(await readList('2026-11', 'semua'))?.[1] ?? assert.fail('no row')
  const table = `nik;program;periode;keadaan;tanggal;jumlah\n${acuan};BPNT;2026-11;dibayar;2026-11-10;200000`
  const berkas_pembayaran = await regency.setara.berkas.put(Buffer.from(table), 'expires')
  await post('hendra', 'pembayaran/recordPembayaran', { berkas_pembayaran })
  assert.match(await readPage(ticket), /Sembako Menerima/)

  const head = await createCitizen(regency, 'Bu Wali')
  const pupil = await createCitizen(regency, 'Dik Murid')
  const said = { sumber: 'dukcapil', tanggal_sumber: '2026-11-01' }
  await act(regency, 'sistem', async (own) => {
    await changeIndividu(own, { ...said, individu_id: head.individu_id, fakta: { nik: '3201014506910004' } })
    await changeIndividu(own, {
      ...said,
      individu_id: pupil.individu_id,
      fakta: { tanggal_lahir: '2016-02-01' },
    })
  })
  await testDb.owner.query(
    'update anggota_keluarga set keluarga_id = $1, hubungan_keluarga = 4 where individu_id = $2',
    [head.keluarga_id, pupil.individu_id],
  )
  const fact = { program: 'PIP', status: 'ikut', sumber: 'siks', tanggal_sumber: '2026-10-01' } as const
  const whose = { individu_id: individuOf('Dik Murid'), keluarga_id: null, kode_kabkota: '3201' }
  await storeEarlier(regency, [{ ...fact, ...whose, kepesertaan_id: uuidFrom('PIP', 'Dik Murid') }])
  assert.ok(await findTask('rina', pupil.individu_id))
  assert.match(await readPage(await handTicket(head.individu_id)), WAITS)
})

test('a mother without a NIK reads what is missing, the village is asked, and the bank gets each month with her NIK', async () => {
  await runWithout(regency, [])
  const nik = '3201014506910003'
  const { ticket, perkara_id, keluarga_id, mother_id } = await proposeChild(
    'Rizki',
    '3201010304170003',
    'Painem',
  )
  await advanceCase(regency, perkara_id, 'lolos', 'langsung')
  await testDb.owner.query(
    `insert into desil (keluarga_id, sumber, versi, tanggal, desil, kode_kabkota)
     values ($1, 'DTSEN', '1', '2026-10-01', 1, '3201')`,
    [keluarga_id],
  )
  await playMonth(regency, { ...NOVEMBER, periode: '2026-12' })
  assert.ok((await readPaymentList(ask, 'BPNT', '2026-12')).includes('Painem '))
  const hers = await handTicket(mother_id)
  for (const one of [ticket, hers]) assert.match(await readPage(one), WAITS)
  assert.doesNotMatch(await readPage(hers), /Sembako Menerima|kantor pos\. Ambil uangnya/)
  assert.match(await readPage(hers), /BLT Desa Menerima/, 'the village’s cash needs no NIK')
  const own = await cases.desk.read((await openTicket(regency.setara, hers.tiket, hers.pin)) ?? assert.fail())
  assert.match(sayAid('id', own, sayStatus('id', own)), /Sembako ditetapkan, dibayar setelah NIK/)
  assert.ok(await isBlocked(mother_id))
  assert.match((await ask('rina', 'GET', '/petugas')).body, /Lengkapi NIK atau data yang menahan bantuan/)
  assert.equal(await findTask('mimin', mother_id), undefined, 'another village')

  await fillForm(office, 'rina', (await findTask('rina', mother_id))?.href ?? assert.fail('no task'), [])
  const referral = await getRow(
    `select * from perkara where individu_id = $1 and jenis = 'rujukan'`,
    mother_id,
  )
  assert.deepEqual([await findTask('rina', mother_id), referral.status], [undefined, 'dibuka'])
  await playMonth(regency, { ...NOVEMBER, periode: '2027-01', benih: 'hujan turun', kuota: null })
  await post('rina', `perkara/${referral.perkara_id}/finishRujukan`, { nik })
  await confirmNotes(regency)
  assert.equal(await isBlocked(mother_id), false)
  assert.match(await readPage(hers), /Sembako Menerima/)
  assert.match(await readList('2027-01', 'perubahan'), new RegExp(`berubah.*${nik}`))
  assert.ok((await readPaymentList(ask, 'BPNT', '2026-12')).includes(`Painem ${nik}`))
  for (const periode of ['2026-12', '2027-01']) await reportPaid(nik, periode)
  const counts = await getRow(
    `select (select count(*) from perintah where individu_id = $1)::int as orders,
       (select count(*) from susulan where individu_id = $1)::int as arrears`,
    mother_id,
  )
  assert.deepEqual(counts, { orders: 2, arrears: 0 })
})
