import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { signIn } from '../../../../test/support/accounts.ts'
import { playMonth } from '../../../../test/support/aid/ministry.ts'
import { openCase, type Reader } from '../../../../test/support/browser.ts'
import {
  advanceCase,
  createCase,
  handAtOffice,
  sendOffice,
  verify,
  visit,
} from '../../../../test/support/cases.ts'
import {
  checkClientFile,
  readMain,
  readSlips,
  sendClients,
} from '../../../../test/support/citizen/client-upload.ts'
import { createPendampingForTest, signInPendamping } from '../../../../test/support/citizen/pendamping.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { act, actor, createRegency, WINDOW_OPEN } from '../../../../test/support/regency.ts'
import { readAnswer } from '../../../../test/support/twin/twins.ts'
import { createWholeApp } from '../../../../test/support/whole-app.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { recordPanggilan } from '../../../fieldwork/pendamping/callback/callback-store.ts'
import { findPendampingCode } from '../../../fieldwork/pendamping/client/give-consent.ts'
import type { Pendamping } from '../../../fieldwork/pendamping/pendamping.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { decideKeberatan, reviewKeberatan } from '../../../oversight/keberatan/decide-keberatan.ts'
import { recordVerifikasiLapangan } from '../../../benefits/verifikasi/record-verifikasi-lapangan.ts'
import { createJobs } from '../../../main/assembly/job-list.ts'
import { sealIndividu } from '../../../records/individu/protection/seal-individu.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const { app, whole } = createWholeApp(regency)
after(async () => {
  await app.close()
  await testDb.close()
})

const ask = async (text: string, ...values: unknown[]) => (await testDb.owner.query(text, values)).rows
const read = async (reader: Reader, path: string) => readMain(await reader.get(`/pendamping${path}`))
const enter = (who: Pendamping) => signInPendamping(regency, app, who)

async function begin(nama: string, lembaga = nama) {
  await testDb.setJam(WINDOW_OPEN)
  const pendamping = await createPendampingForTest(regency, nama, lembaga)
  return { pendamping, reader: await enter(pendamping) }
}

async function file(reader: Reader, client: string, choices = {}) {
  const [slip] = (await sendClients(reader, [client], choices)).values()
  assert.ok(slip)
  const [row] = await ask('select perkara_id, individu_id from persetujuan where tiket = $1', slip.tiket)
  return { ...slip, ...row, path: `/kasus/${slip.tiket}` }
}

function take(
  who: Parameters<typeof act>[1],
  declared: { take(a: Act, inputs: never[]): Promise<unknown> },
  input: object,
) {
  return act(regency, who, (a) => declared.take(a, [{ peristiwa_id: randomUUID(), ...input } as never]))
}

/** The visitor asks her whether her companion may read the result. */
async function hear(perkara_id: string, pengirim_boleh_baca = true) {
  const tanggal = await act(regency, 'sistem', async ({ now }) => dateOf(now))
  const found = {
    hasil: 'ditemui',
    kunjungan: [{ tanggal, cara: 'kunjungan' }],
    bukti: 'Ditemui di rumahnya.',
  }
  await take(actor('asep', 'petugas_lapangan'), recordVerifikasiLapangan, {
    perkara_id,
    ke: 'terverifikasi_lapangan',
    ...found,
    pengirim_boleh_baca,
  })
}

async function refuse(perkara_id: string) {
  for (const ke of ['usul_tidak_layak', 'tidak_layak']) await verify(regency, perkara_id, ke)
}

const REASON = /kriteria miskin/

test('from the list she finds whose time to appeal ends first, appeals, and reads the result', async () => {
  const { pendamping, reader: first } = await begin('Bu Ningsih')
  const [late, early] = [await file(first, 'Lastri Kemudian'), await file(first, 'Eti Dahulu')]
  await file(first, 'Wati Menunggu')
  for (const { perkara_id } of [late, early]) await hear(perkara_id)
  await refuse(early.perkara_id)
  await openCase(app, early)
  await testDb.setJam('2026-11-12T09:00:00+07:00')
  await refuse(late.perkara_id)
  const reader = await enter(pendamping)
  const list = await read(reader, '')
  assert.match(list, /Giliran kami 2 .*Eti Dahulu.*Bisa mengajukan keberatan.*Lastri Kemudian.*Wati Menunggu/)
  const page = await read(reader, early.path)
  assert.match(page, REASON)
  const [, until = '?'] = /Batasnya ([^.]+)\./.exec(page) ?? []
  assert.ok((await openCase(app, early)).body.includes(until), 'her own page has the same day')

  const contest = { id: randomUUID(), tentang: 'keputusan', isi: 'Ia tidak bekerja lagi.', setuju: 'ya' }
  assert.equal((await reader.post(`/pendamping${early.path}/keberatan`, contest)).statusCode, 200)
  assert.match(await read(reader, '?saring=ditolak'), /Eti Dahulu.*Keberatan: /)
  const [{ perkara_id }] = await ask(
    `select perkara_id from perkara where akar_id = $1 and jenis = 'keberatan'`,
    early.perkara_id,
  )
  await take('sri', reviewKeberatan, { perkara_id, ke: 'ditelaah', alasan: 'kabul' })
  await take(actor('yanto', 'kepala_opd'), decideKeberatan, {
    perkara_id,
    ke: 'dikabulkan',
    kata: 'Anda benar.',
  })
  assert.match(await read(reader, early.path), /dikabulkan|diterima/i)
  const dossier = await readAnswer(await reader.get(`/pendamping${early.path}/berkas.pdf`))
  assert.match(
    dossier,
    /Eti Dahulu.*10 November 2026.*Ditolak 10 November 2026 .*kriteria miskin.*Anda benar\..*dua saksi/,
  )
})

test('her reading delivers nothing, so the time to appeal has not begun', async () => {
  const { reader } = await begin('Pak Sabar')
  const client = await file(reader, 'Odah Belum')
  await hear(client.perkara_id)
  await refuse(client.perkara_id)
  const readNotices = () =>
    ask('select * from kabar where perkara_id = $1 order by kabar_id', client.perkara_id)
  const before = await readNotices()
  for (const path of ['', client.path, `${client.path}/berkas.pdf`]) await read(reader, path)
  assert.deepEqual([before.length > 0, await readNotices()], [true, before])
})

test('the reason opens only once an officer has heard the consent, and never for who only sends', async () => {
  const { reader } = await begin('Bu Tunggu')
  const [unheard, narrow] = [
    await file(reader, 'Uum Palsu'),
    await file(reader, 'Nia Saja', { keperluan: 'mengusulkan' }),
  ]
  await visit(regency, unheard.perkara_id, 'asep')
  await hear(narrow.perkara_id)
  for (const { perkara_id } of [unheard, narrow]) await refuse(perkara_id)
  assert.match(await read(reader, unheard.path), /Alasannya ada di surat warga.*Batasnya/)
  assert.doesNotMatch(await read(reader, narrow.path), /Ajukan keberatan/)
  for (const path of [
    '',
    '/laporan',
    '/warga.xlsx',
    ...[unheard, narrow].flatMap((one) => [one.path, `${one.path}/berkas.pdf`]),
  ])
    assert.doesNotMatch(await readAnswer(await reader.get(`/pendamping${path}`)), REASON, path)
})

test('who tells her visitor that the companion may not read closes the case', async () => {
  const { reader } = await begin('Pak Lancang')
  const client = await file(reader, 'Tini Enggan')
  await hear(client.perkara_id, false)
  assert.equal((await reader.get(`/pendamping${client.path}`)).statusCode, 404)
  assert.doesNotMatch(await read(reader, ''), /Tini/)
})

test('who only let her application be sent keeps her own ticket, whatever she tells her visitor', async () => {
  const { reader } = await begin('Bu Kirim')
  const client = await file(reader, 'Yati Hemat', { keperluan: 'mengusulkan' })
  await hear(client.perkara_id, false)
  await refuse(client.perkara_id)
  assert.match((await openCase(app, client)).body, REASON)
})

test('a call to a number from the companion’s form opens nothing; a call-back in person does', async () => {
  const { reader } = await begin('Pak Telepon')
  for (const [nama, cara] of [
    ['Aas Ditelepon', 'telepon'],
    ['Oom Didatangi', 'kunjungan'],
  ] as const) {
    const list = `nama;desa;telepon;saksi 1;saksi 2\n${nama};Pondok Rajeg;081234567890;Udin;Iis`
    const [slip] = readSlips(await (await checkClientFile(reader, list)).send()).values()
    const [{ perkara_id }] = await ask('select perkara_id from tiket where tiket = $1', slip?.tiket)
    await ask(
      `insert into panggilan_balik (perkara_id, sebab, kode_kabkota) values ($1, '{telepon}', '3201')`,
      perkara_id,
    )
    await sendOffice(regency, 'sri', recordPanggilan, {
      peristiwa_id: randomUUID(),
      perkara_id,
      cara,
      hasil: 'sesuai',
    })
    await visit(regency, perkara_id, 'asep')
    await refuse(perkara_id)
    assert.equal(REASON.test(await read(reader, `/kasus/${slip?.tiket}`)), cara === 'kunjungan', cara)
  }
})

test('a coordinator reads what covers the organisation, is seen to, and hands it over; a withdrawal closes it for all', async () => {
  const { pendamping: lead, reader: boss } = await begin('Bu Ketua', 'Yayasan Dua')
  const { reader: member } = await begin('Mas Anggota', 'Yayasan Dua')
  const { reader: stranger } = await begin('Orang Luar')
  const shared = await file(member, 'Rina Bersama')
  const narrow = await file(member, 'Sinta Sendiri', { keperluan: 'mengusulkan' })
  const statusOf = async (reader: Reader, { path } = shared) =>
    (await reader.get(`/pendamping${path}`)).statusCode
  assert.equal(await statusOf(boss), 404)
  const head = await signIn(regency, app, 'hendra')
  await head.send('/petugas/lembaga/appointCoordinator', { pendamping_id: lead.pendamping_id })
  assert.match(
    await read(boss, ''),
    /1 keluarga dampingan 1 lainnya hanya terbuka.*Rina Bersama.*Mas Anggota/,
  )
  assert.deepEqual(
    [await statusOf(boss), await statusOf(boss, narrow), await statusOf(stranger)],
    [200, 404, 404],
  )
  assert.match((await openCase(app, shared)).body, /Dibaca koordinator.*Bu Ketua, 10 November 2026/s)

  const hand = (reader: Reader) =>
    reader.post(`/pendamping${shared.path}/serahkan`, { kepada: lead.pendamping_id })
  assert.equal((await hand(member)).statusCode, 403)
  assert.match(readMain(await hand(boss)), /Didampingi Bu Ketua/)
  assert.equal(await statusOf(member), 404)
  await head.send('/petugas/lembaga/relieveCoordinator', { pendamping_id: lead.pendamping_id })
  assert.equal(await statusOf(boss), 200, 'she keeps her own')
  const own = await openCase(app, shared)
  await own.reader.post('/kasus/pendamping', { sesi: own.sesi })
  assert.deepEqual([await statusOf(boss), await statusOf(member)], [404, 404])
})

test('a sealing ends the consent as a withdrawal does', async () => {
  const { reader } = await begin('Pak Suami')
  const client = await file(reader, 'Mawar Lari')
  await sendOffice(regency, 'budi', sealIndividu, {
    peristiwa_id: randomUUID(),
    individu_id: client.individu_id,
    diminta_oleh: 'diri',
  })
  assert.equal((await reader.get(`/pendamping${client.path}`)).statusCode, 404)
  assert.equal((await openCase(app, client)).sesi, '', 'the PIN that he saw')
})

test('a consent is renewed in one step, once a day, and otherwise ends', async () => {
  const { pendamping, reader: first } = await begin('Bu Setia')
  const [kept, lapsed] = [await file(first, 'Kokom Lanjut'), await file(first, 'Lilis Habis')]
  await testDb.setJam('2027-11-01T09:00:00+07:00')
  const reader = await enter(pendamping)
  assert.match(await read(reader, ''), /Persetujuan habis 10 November 2027/)
  const renew = (saksi_dua: string) =>
    reader.upload(`/pendamping${kept.path}/perpanjang`, { cara: 'dua_saksi', saksi_satu: 'Udin', saksi_dua })
  for (const nama of ['', 'udin', 'Bu Setia']) assert.equal((await renew(nama)).statusCode, 422, nama)
  for (const _ of ['once', 'again']) assert.match(readMain(await renew('Iis')), /sampai 31 Oktober 2028/)
  assert.equal((await ask('select from persetujuan where perkara_id = $1', kept.perkara_id)).length, 2)
  await testDb.setJam('2027-11-11T09:00:00+07:00')
  const later = await enter(pendamping)
  assert.match(await read(later, ''), /1 keluarga dampingan.*Kokom Lanjut/)
  assert.equal((await later.get(`/pendamping${lapsed.path}`)).statusCode, 404)
})

test('somebody who has applied consents on her own page, by the companion’s code', async () => {
  const { pendamping, reader } = await begin('Bu Kode')
  const kasus = await handAtOffice(
    regency,
    await createCase(regency, 'Maryam Asli', 'terverifikasi_lapangan', 'langsung'),
  )
  await refuse(kasus.perkara_id)
  const kode = findPendampingCode(regency.setara.keystore, pendamping.pendamping_id).replace(/^.{4}/, '$&-')
  assert.ok((await read(reader, '/lembaga')).includes(kode))
  const own = await openCase(app, kasus)
  const consent = (typed: object) =>
    own.reader.post('/kasus/persetujuan', { sesi: own.sesi, nama: 'Mar', keperluan: 'semua', ...typed })
  assert.match((await consent({ kode: 'AAAA-AAAA' })).body, /Kode ini tidak kami kenal/)
  for (const _ of ['once', 'again'])
    assert.match((await consent({ kode: kode.toLowerCase() })).body, /Bu Kode.*Di halaman warga sendiri/s)
  const page = await read(reader, `/kasus/${kasus.tiket}`)
  assert.match(page, REASON)
  assert.doesNotMatch(page, /Maryam|PIN baru/)
  assert.equal((await reader.post(`/pendamping/kasus/${kasus.tiket}/pin`)).statusCode, 404)
  await own.reader.post('/kasus/pendamping', { sesi: own.sesi })
  assert.equal((await reader.get(`/pendamping/kasus/${kasus.tiket}`)).statusCode, 404)
})

test('a secret case that its maker opens to a companion stays closed to the coordinator', async () => {
  const { pendamping: lead, reader: boss } = await begin('Bu Pimpinan', 'Yayasan Tiga')
  const { pendamping, reader } = await begin('Mbak Dekat', 'Yayasan Tiga')
  const head = await signIn(regency, app, 'hendra')
  await head.send('/petugas/lembaga/appointCoordinator', { pendamping_id: lead.pendamping_id })
  const kode = findPendampingCode(regency.setara.keystore, pendamping.pendamping_id)
  for (const [jalur, status] of [
    ['langsung', 200],
    ['khusus', 404],
  ] as const) {
    const kasus = await createCase(regency, `Wati ${jalur}`, 'diajukan', jalur)
    const own = await openCase(app, kasus)
    await own.reader.post('/kasus/persetujuan', { sesi: own.sesi, nama: 'Wati', keperluan: 'semua', kode })
    const path = `/pendamping/kasus/${kasus.tiket}`
    assert.deepEqual([(await reader.get(path)).statusCode, (await boss.get(path)).statusCode], [200, status])
  }
})

test('the list is searched by name and ticket, and the report has its totals without names', async () => {
  const { reader } = await begin('Bu Hitung')
  const names = [...'ABCDEFGHIJKL'].map((letter) => `Sari ${letter}ani`)
  const slips = [...(await sendClients(reader, names)).values()]
  for (const { tiket } of slips.slice(0, 6)) {
    const [{ perkara_id }] = await ask('select perkara_id from tiket where tiket = $1', tiket)
    await hear(perkara_id)
    await (tiket === slips[0]?.tiket ? verify(regency, perkara_id, 'layak') : refuse(perkara_id))
  }
  const search = async (cari: string) =>
    readMain(await reader.post('/pendamping', { cari })).match(/Sari \wani/g)
  assert.deepEqual(
    [await search('cani'), await search(slips[1]?.tiket.toLowerCase() ?? ''), await search('Eti Rajeg')],
    [['Sari Cani'], ['Sari Bani'], null],
  )
  assert.match(await read(reader, ''), /Semua 12 Giliran kami 5 Terlambat di kantor 0 Ditolak 5/)
  assert.match(
    await read(reader, '/laporan'),
    /Dikirim 12 Dikunjungi 6 0 Diputuskan 6 0 Masuk daftar 0 .*Ditolak Alasan Jumlah Semua 5/,
  )
  assert.match(await read(reader, '/laporan?dari=2026-11-11'), /Dikirim 0 /)
  for (const type of ['pdf', 'xlsx']) {
    const paper = await readAnswer(await reader.get(`/pendamping/laporan.${type}`))
    assert.match(paper, /Dikirim\W+12/)
    assert.doesNotMatch(paper, /Sari/)
  }
})

test('a listed client’s row tells the aid that came of her case, and what it waits for', async () => {
  const { pendamping, reader: first } = await begin('Bu Akhir')
  const client = await file(first, 'Entin Dapat;3201015206700077;1970-06-12')
  await advanceCase(regency, client.perkara_id, 'lolos', 'langsung')
  await ask('update tiket set boleh_baca = true where tiket = $1', client.tiket)
  await ask(
    `insert into desil (keluarga_id, sumber, versi, tanggal, desil, kode_kabkota)
     select keluarga_id, 'DTSEN', '1', '2026-10-01', 1, '3201' from perkara where perkara_id = $1`,
    client.perkara_id,
  )
  await playMonth(regency, {
    periode: '2026-11',
    benih: 'padi menguning',
    dasar: 'Kepmensos 210/HUK/2026',
    kuota: 100,
  })
  await createJobs(whole)['pendamping.bantuan']?.run({}, randomUUID())
  const reader = await enter(pendamping)
  assert.match(await read(reader, ''), /Masuk daftar 1 .*Entin Dapat.*Sembako: belum ada laporan pembayaran/)
  assert.match(await read(reader, client.path), /Yang tertulis di halaman warga.*Sembako/)
  assert.match(await read(reader, '/laporan'), /Masuk daftar &lt;5/)
})
