import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { actsOn, openCase, Reader, receiptOf } from '../../../test/support/browser.ts'
import { createCase, sendOffice } from '../../../test/support/cases.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { playMonth, send } from '../../../test/support/aid/ministry.ts'
import { clientOf } from '../../../test/support/office-client.ts'
import {
  askFor,
  CONTACT,
  createReferralApps,
  giveOwnTicket,
  offer,
} from '../../../test/support/aid/pelayanan.ts'
import {
  act,
  actor,
  type Citizen,
  createCitizen,
  createRegency,
  DESA,
  type OfficerName,
  runWithout,
  WINDOW_OPEN,
} from '../../../test/support/regency.ts'
import { recordDesilBulk } from '../../core/penduduk/hunian/hunian-store.ts'
import { nomorSementara } from '../../core/penduduk/individu.ts'
import { changeSurel } from '../../core/petugas/surel.ts'
import { openJob } from '../../platform/keys/sealed-job.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { joinKeluarga } from '../../records/individu/keluarga/change-keluarga.ts'
import { eraseIndividu } from '../../records/individu/erasure/erase-individu.ts'
import { sealIndividu, unsealIndividu } from '../../records/individu/protection/seal-individu.ts'
import { storeEarlier } from '../../../test/support/aid/catatan-bantuan.ts'
import { remindOfficers } from '../../administration/tugas/remind-officers.ts'
import { createOfficeDeps } from '../../main/assembly/office.ts'
import { loadWilayah } from '../../core/wilayah/wilayah.ts'
import { askPelayanan } from './ask-pelayanan.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
await runWithout(regency)
const { office, site } = createReferralApps(regency)
const ask = clientOf(office)

const textOf = (html: string) =>
  html
    .replace(/^[\s\S]*?<main/, '')
    .replace(/<[^>]+>/g, ' ')
    .replace(/\s+/g, ' ')
const read = async (who: OfficerName, url: string) => textOf((await ask(who, 'GET', url)).body)
const pageOf = ({ individu_id }: Citizen, page = 'individu') =>
  `/petugas/${page}/${individu_id}?keperluan=dilayani`
const SURE = { dipastikan: 'Ditelepon, ia setuju.' }
const FORM = {
  id: uuidFrom('formulir'),
  kode_desa: DESA,
  layanan: 'alat_bantu',
  kebutuhan: 'Kursi roda <b>untuk</b> ke puskesmas.',
  nama_lengkap: 'Mbah Karto',
  telepon: '0812 3456 7890',
  alamat: 'Gang Mawar 5',
  lahir: '70',
  setuju: 'sendiri',
}

let taken = 0
async function take(perkara_id: string, tindakan: string, input: object = {}, status = 200) {
  const sent = { peristiwa_id: uuidFrom('langkah', String(++taken)), ...input }
  const answer = await ask('budi', 'POST', `/api/v1/perkara/${perkara_id}/${tindakan}`, sent)
  assert.equal(answer.statusCode, status, answer.body)
}

async function submit(change: Readonly<Record<string, string | string[]>> = {}) {
  const { body } = await new Reader(site).post('/pelayanan', { ...FORM, ...change })
  const ticket = receiptOf(body)
  const { rows } = await testDb.owner.query('select perkara_id from tiket where tiket = $1', [ticket.tiket])
  assert.ok(rows[0], textOf(body))
  return { ...ticket, perkara_id: String(rows[0].perkara_id) }
}

async function codeOf(perkara_id: string): Promise<string> {
  const { body } = await ask('budi', 'GET', `/petugas/kasus/${perkara_id}/lembar`)
  return /penyedia\?kode=([\w-]+)/.exec(body)?.[1] ?? assert.fail(textOf(body))
}

test('with an empty directory every page says so, and a request is taken and answered all the same', async () => {
  assert.match((await site.inject(`/pelayanan?wilayah=${DESA}`)).body, /belum mencatat satu pun penyedia/)
  assert.match(await read('agus', '/petugas/kantor'), /Belum ada penyedia/)
  const made = await submit()
  assert.deepEqual(await submit(), made, 'sent twice, it is one case')
  assert.match(await read('budi', `/petugas/kasus/${made.perkara_id}`), /Belum ada penyedia layanan ini/)
  await take(made.perkara_id, 'closePelayanan', {
    kata: 'Belum ada kursi roda. Tanyakan lagi bulan Januari.',
  })
  assert.match(textOf((await openCase(site, made)).body), /Belum bisa dilayani .*Tanyakan lagi bulan Januari/)
})

test('nothing is sent without consent, or without a way to reach the person; what was typed stays', async () => {
  for (const [change, anchor] of [
    [{ setuju: '' }, 'setuju'],
    [{ setuju: 'pendamping' }, 'setuju'],
    [{ telepon: '', alamat: ' ' }, 'alamat'],
    [{ layanan: uuidFrom('nobody') }, 'layanan'],
    [{ lahir: 'kemarin dulu' }, 'lahir'],
    [{ telepon: '12' }, 'telepon'],
    [{ nama_lengkap: '...' }, 'nama_lengkap'],
  ] as const) {
    const { statusCode, body } = await new Reader(site).post('/pelayanan', { ...FORM, ...change })
    assert.equal(statusCode, 422, anchor)
    assert.ok(body.includes(`href="#${anchor}"`) && body.includes(`id="${anchor}"`), anchor)
    assert.match(body, /Kursi roda &lt;b>untuk/)
  }
})

test('the public reads the directory without its contacts, and no service that has ended', async () => {
  const layanan_id = await offer(regency, 'pelatihan', 'Balai Latihan')
  const form = async () => (await site.inject(`/en/pelayanan?wilayah=${DESA}`)).body
  assert.match(await form(), /Balai Latihan/)
  assert.ok(!(await form()).includes(CONTACT))
  const end = { peristiwa_id: uuidFrom('berhenti'), layanan_id }
  assert.equal((await ask('rina', 'POST', '/api/v1/penyedia/endPenyedia', end)).statusCode, 403)
  assert.equal((await ask('agus', 'POST', '/api/v1/penyedia/endPenyedia', end)).statusCode, 200)
  assert.doesNotMatch(await form(), /Balai Latihan/)
  const { perkara_id } = await submit({ layanan: 'pelatihan' })
  await take(perkara_id, 'sendPelayanan', { penyedia_id: layanan_id, ...SURE }, 422)
  await take(perkara_id, 'withdrawPelayanan', { ke: 'ditarik' })
})

test('a provider gets what was ticked, and only one of the kind that was asked for', async () => {
  const { perkara_id } = await submit({ boleh_dibagi: ['telepon'] })
  const sheet = `/petugas/kasus/${perkara_id}/lembar`
  assert.equal((await ask('budi', 'GET', sheet)).statusCode, 409, 'nobody has made sure of the person yet')
  await take(perkara_id, 'sendPelayanan', { penyedia_id: await offer(regency, 'modal'), ...SURE }, 422)
  await take(perkara_id, 'sendPelayanan', { penyedia_id: await offer(regency, 'alat_bantu'), ...SURE })
  const given = await read('budi', sheet)
  assert.match(given, /Mbah Karto .*ke puskesmas.*Nomor telepon [\d +]{10}/)
  assert.doesNotMatch(given, /Gang Mawar|Pondok Rajeg|umur|NIK|Desil/)
  assert.equal((await ask('rina', 'GET', sheet)).statusCode, 403)
  assert.doesNotMatch(await read('rina', `/petugas/kasus/${perkara_id}`), /Karto|puskesmas|Kursi roda/)
  await take(perkara_id, 'finishPelayanan', { kata: 'Diantar hari ini.' })
})

test('a provider’s link shows nobody, changes no status, and ends when another provider gets the request', async () => {
  const made = await submit({ nama_lengkap: 'Mbah Surip' })
  const { perkara_id } = made
  await take(perkara_id, 'sendPelayanan', { penyedia_id: await offer(regency, 'alat_bantu'), ...SURE })
  const kode = await codeOf(perkara_id)
  const answer = (isi: string) => new Reader(site).post('/penyedia', { kode, jawaban: 'tidak_sanggup', isi })
  assert.doesNotMatch((await site.inject(`/penyedia?kode=${kode}`)).body, /Surip|Kursi roda/)
  assert.match((await site.inject(`/penyedia?kode=${kode.slice(1)}`)).body, /tidak lengkap/)
  assert.equal((await answer(' ')).statusCode, 422)
  for (const n of [1, 2, 3, 4, 5, 5]) assert.equal((await answer(`Stok habis ${n}`)).statusCode, 200)
  assert.match((await answer('Stok habis 6')).body, /belum tersimpan/)
  assert.match(await read('budi', '/petugas/tugas?jenis=pelayanan'), /Mbah Surip .*sudah menjawab/)
  assert.match(await read('budi', `/petugas/kasus/${perkara_id}`), /Kami tidak sanggup. Stok habis 1/)
  assert.doesNotMatch((await openCase(site, made)).body, /Stok habis|Anda menjawab/)
  await take(perkara_id, 'answerPelayanan', { ke: 'ditindaklanjuti', kata: 'Stoknya habis.' })
  await take(perkara_id, 'sendPelayanan', {
    penyedia_id: await offer(regency, 'alat_bantu', 'Baznas'),
    ...SURE,
  })
  assert.match((await answer('Sekarang ada')).body, /dialihkan/)
  await take(perkara_id, 'finishPelayanan', { kata: 'Diantar hari ini.' })
  await (await openCase(site, made)).press('reopenPelayanan', { isi: 'Tidak ada yang datang.' })
  assert.match(
    await read('budi', `/petugas/kasus/${perkara_id}`),
    /Perlu diurus lagi .*Tidak ada yang datang/,
  )
  await take(perkara_id, 'closePelayanan', { kata: 'Belum ada.' })
})

test('withdrawn consent closes the sheet and the link at once, and the case ends when the provider was told', async () => {
  const made = await submit({ nama_lengkap: 'Bu Tumini' })
  const { perkara_id } = made
  await take(perkara_id, 'sendPelayanan', { penyedia_id: await offer(regency, 'alat_bantu'), ...SURE })
  const kode = await codeOf(perkara_id)
  const { body } = await (await openCase(site, made)).press('withdrawPelayanan')
  assert.match(textOf(body), /Persetujuan dicabut .*paling lambat/)
  assert.equal((await ask('budi', 'GET', `/petugas/kasus/${perkara_id}/lembar`)).statusCode, 409)
  assert.match((await site.inject(`/penyedia?kode=${kode}`)).body, /Jangan pakai lagi datanya/)
  await take(perkara_id, 'finishPelayanan', { kata: 'Diantar.' }, 409)
  assert.match(
    await read('budi', `/petugas/kasus/${perkara_id}`),
    /berhenti dan menghapus datanya .*Sentra Harapan/,
  )
  await take(perkara_id, 'tellPenyedia')
  assert.deepEqual(actsOn((await openCase(site, made)).body), ['changePin'])
})

test('a typed name tells nothing about the register, and reaches nobody’s page before an officer has made sure', async () => {
  const sari = await createCitizen(regency, 'Bu Sari')
  const made = await submit({ nama_lengkap: 'Bu Sari', lahir: '17-8-1961' })
  const own = await giveOwnTicket(regency, sari)
  assert.doesNotMatch((await openCase(site, own)).body, /Alat bantu/)
  const stranger = await openCase(site, made)
  await stranger.reader.post('/kasus/pelayanan', { sesi: stranger.sesi })
  assert.equal(stranger.reader.path, '/pelayanan')
  const penyedia_id = await offer(regency, 'alat_bantu')
  await take(made.perkara_id, 'sendPelayanan', { penyedia_id, individu_id: sari.individu_id, ...SURE })
  await take(made.perkara_id, 'finishPelayanan', { kata: 'Diantar hari ini.' })
  assert.match(textOf((await openCase(site, own)).body), /Alat bantu .*sudah diberikan .*Diantar hari ini/)
  await act(regency, 'sistem', (a) => eraseIndividu(a, sari.individu_id))
  const erased = await read('budi', `/petugas/kasus/${made.perkara_id}`)
  assert.match(erased, /Sudah dihapus/)
  assert.doesNotMatch(erased, /Sari|Kursi roda|Alat bantu|Gang Mawar|3456|1961|Diantar|Ditelepon/)
})

test('the family’s page has its facts by date; a shelter stands on no relative’s page, no other ticket, and not in the village', async () => {
  const [ibu, bapak] = [await createCitizen(regency, 'Bu Wati'), await createCitizen(regency, 'Pak Darto')]
  const { keluarga_id } = ibu
  const member = { individu_id: bapak.individu_id, nomor_anggota: nomorSementara(ibu.individu_id) }
  await send(regency, 'budi', joinKeluarga, {
    ...member,
    hubungan_keluarga: 2,
    mulai: '2026-11-02',
    bukti: 'KK',
  })
  const of = { keluarga_id, kode_kabkota: '3201' }
  await act(regency, 'sistem', async (a) => {
    for (const [desil, tanggal] of [
      [1, '2025-06-01'],
      [3, '2026-06-01'],
    ] as const)
      await recordDesilBulk(a, [{ ...of, desil, tanggal, sumber: 'dtsen', versi: tanggal }])
    const aid = { ...of, individu_id: null, program: 'PKH', status: 'ikut', sumber: 'program' } as const
    await storeEarlier(regency, [{ ...aid, kepesertaan_id: uuidFrom('pkh'), tanggal_sumber: '2025-09-01' }])
  })
  const [shelter, training] = [uuidFrom('aman'), uuidFrom('latihan')]
  const ticket = await askFor(regency, shelter, ibu, 'tempat_aman')
  await askFor(regency, training, ibu, 'pelatihan')
  const his = await read('budi', pageOf(bapak, 'keluarga'))
  assert.match(
    his,
    /Pelatihan kerja untuk Bu Wati: diminta .*Desil 3 1 Juni 2026 · Peringkat .*menerima .*1 September 2025 · Bantuan .*Desil 1 1 Juni 2025 · Peringkat/,
  )
  assert.doesNotMatch(his, /yang aman/)
  assert.match(await read('budi', pageOf(ibu)), /Tempat tinggal yang aman untuk Bu Wati/)
  assert.doesNotMatch(await read('rina', pageOf(ibu)), /yang aman|Desil \d/)
  assert.equal((await ask('rina', 'GET', `/petugas/kasus/${shelter}`)).statusCode, 404)
  const { body } = await openCase(site, await giveOwnTicket(regency, ibu))
  assert.deepEqual([/Pelatihan kerja/.test(body), /yang aman/.test(body)], [true, false])
  assert.match((await openCase(site, ticket)).body, /Tempat tinggal yang aman/)
  for (const id of [shelter, training]) await take(id, 'withdrawPelayanan', { ke: 'ditarik' })
})

test('what she asked for while she was sealed stays unseen by her village afterwards', async () => {
  const { individu_id } = await createCitizen(regency, 'Bu Lindung')
  const own = { individu_id, diminta_oleh: 'diri' }
  await sendOffice(regency, 'budi', sealIndividu, { ...own, peristiwa_id: uuidFrom('segel') })
  const perkara_id = uuidFrom('latihan tersegel')
  const ids = { individu_id, perkara_id, peristiwa_id: perkara_id }
  const said = { jenis_pelayanan: 'pelatihan', kebutuhan: 'Kursus menjahit.', cara_setuju: 'lisan' } as const
  await act(regency, 'budi', (a) =>
    askPelayanan.take(a, [{ ...ids, ...said, boleh_dibagi: [], ke: 'diajukan' }]),
  )
  for (const nama of ['budi', 'hendra'] as const)
    await sendOffice(regency, nama, unsealIndividu, { ...own, peristiwa_id: uuidFrom('buka segel') })
  assert.match(await read('rina', `/petugas/individu/${individu_id}?keperluan=dilayani`), /Bu Lindung/)
  assert.equal((await ask('rina', 'GET', `/petugas/kasus/${perkara_id}`)).statusCode, 404)
  await take(perkara_id, 'withdrawPelayanan', { ke: 'ditarik' })
})

test('the owner is reminded on the last day, the head when it is late, and the person reads that it is', async (t) => {
  t.after(() => testDb.setJam(WINDOW_OPEN))
  for (const who of ['budi', 'hendra'] as const)
    await act(regency, who, (a) => changeSurel(a, `${who}@example.go.id`))
  const made = await submit({ nama_lengkap: 'Pak Rebo' })
  await take(made.perkara_id, 'sendPelayanan', { penyedia_id: await offer(regency, 'alat_bantu'), ...SURE })
  const remindOn = async (day: string) => {
    await testDb.setJam(`${day}T06:00:00+07:00`)
    await remindOfficers(createOfficeDeps(regency.setara, loadWilayah()), actor('sistem'))
    const { rows } = await testDb.owner.query(
      `delete from graphile_worker._private_jobs j using graphile_worker._private_tasks t
       where t.id = j.task_id and t.identifier = 'surel.kirim' returning j.payload`,
    )
    return rows
      .map(({ payload }) => JSON.stringify(openJob(regency.setara.keystore, payload)))
      .filter((mail) => mail.includes('Tanyakan jawaban penyedia'))
      .toSorted()
      .join()
  }
  assert.equal(await remindOn('2026-11-16'), '')
  assert.match(
    await remindOn('2026-11-17'),
    /^{"ke":"budi@[^}]*penyedia: 1, ada yang jatuh tempo hari ini[^}]*}$/,
  )
  const late = await remindOn('2026-11-18')
  assert.match(late, /^{"ke":"budi@[^}]*penyedia: 1, ada yang lewat tenggat[^}]*},{"ke":"hendra@[^}]*}$/)
  assert.doesNotMatch(late, /Rebo/)
  assert.match((await openCase(site, made)).body, /sudah lewat dari rencana. Tanyakan ke Dinas Sosial/)
})

test('the family’s page tells the visit, and the month in which the family came on a list', async (t) => {
  t.after(() => runWithout(regency))
  await runWithout(regency, [])
  const { warga, perkara_id } = await createCase(regency, 'Siti Aminah', 'lolos')
  const { keluarga_id, individu_id } = warga
  const { owner } = testDb
  await owner.query(`update usulan set jenis_usulan = 'bansos', program = 'BPNT' where perkara_id = $1`, [
    perkara_id,
  ])
  await owner.query('update individu set nik_bi = sha256(individu_id::text::bytea) where individu_id = $1', [
    individu_id,
  ])
  const rank = {
    keluarga_id,
    desil: 1,
    tanggal: '2026-10-01',
    sumber: 'dtsen',
    versi: '1',
    kode_kabkota: '3201',
  }
  await act(regency, 'sistem', (a) => recordDesilBulk(a, [rank]))
  for (const periode of ['2026-11', '2026-12'])
    await playMonth(regency, {
      periode,
      benih: `padi menguning ${periode}`,
      dasar: 'Kepmensos 210/2026',
      kuota: 3,
    })
  const page = await read('budi', pageOf(warga, 'keluarga'))
  assert.match(page, /Kunjungan untuk usulan dicatat/)
  const listed = ['(BPNT): masuk daftar November 2026', 'Desa: masuk daftar November 2026']
  assert.deepEqual(
    page.match(/\S+: masuk daftar \w+ 2026/g),
    listed,
    'once for each programme, and not again in December',
  )
})
