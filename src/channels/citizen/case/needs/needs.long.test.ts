import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { parse } from 'csv-parse/sync'
import { createFamily } from '../../../../../test/support/aid/jawaban.ts'
import { giveOwnTicket } from '../../../../../test/support/aid/pelayanan.ts'
import { openCase } from '../../../../../test/support/browser.ts'
import { advanceCase, createCase, holderOf } from '../../../../../test/support/cases.ts'
import { caseWeb } from '../../../../../test/support/citizen/case-web.ts'
import { createSampleApp } from '../../../../../test/support/citizen/citizen-app.ts'
import { createTestDatabase } from '../../../../../test/support/database.ts'
import { createOfficeClient } from '../../../../../test/support/office-client.ts'
import { mainOf, textOf } from '../../../../../test/support/pages/visitor.ts'
import { act, actor, createRegency, DESA, runWithout } from '../../../../../test/support/regency.ts'
import { openTicket } from '../../../../administration/akses/ticket/holder.ts'
import { handoverOf } from '../../../../benefits/pembayaran/handover.ts'
import { findGuardians } from '../../../../core/kepesertaan/payee/guardians.ts'
import { findKuasaOrAsked } from '../../../../core/kepesertaan/payee/asked-delivery.ts'
import { findNeeds, type NewEntry, recordNeeds } from '../../../../core/penduduk/akomodasi/akomodasi-store.ts'
import { findFakta } from '../../../../core/penduduk/open-individu.ts'
import { issueKartu } from '../../../../records/individu/keluarga/kartu.ts'
import { kuasaWork } from '../../../../records/individu/aid/kuasa-work.ts'
import { recordKuasa } from '../../../../records/individu/aid/record-kuasa.ts'
import { readItems } from '../../../../core/work/read-work.ts'
import { sealIndividu } from '../../../../records/individu/protection/seal-individu.ts'
import { followWaiting } from '../../../../records/perubahan/follow-perubahan.ts'
import { requestPerubahan } from '../../../../records/perubahan/submit-perubahan.ts'
import { sayStatus } from '../../sms/sms.ts'
import { sayAid } from '../aid/aid-sms.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
await runWithout(regency)
const cases = caseWeb(regency.setara)
const app = createSampleApp({ cases })
const ask = createOfficeClient(regency)
after(async () => {
  await app.close()
  await testDb.close()
})

type Ticket = { tiket: string; pin: string }
type Someone = { individu_id: string }
const AID = { program: 'BPNT' }

let minute = 0
const tick = () =>
  testDb.setJam(new Date(Date.parse('2026-11-12T09:00:00+07:00') + (minute += 1) * 60_000).toISOString())
const plain = (html: string) => textOf(mainOf(html), ' ').replaceAll(/\s+/g, ' ')
const read = async (ticket: Ticket) => plain((await openCase(app, ticket)).body)
const formOf = (body: string) =>
  (/id="kemudahan".*?<\/details>/s.exec(body)?.[0] ?? assert.fail('no form')).replace(
    /"sesi" value="[^"]*"/,
    '',
  )
const readForm = async (ticket: Ticket) => formOf((await openCase(app, ticket)).body)
const recordOf = ({ individu_id }: Someone, ...own: string[]) =>
  act(regency, 'sistem', async (a) => (await findNeeds(a, [individu_id])).of(individu_id, own))

async function send(ticket: Ticket, form: string, fields: Record<string, string | string[]>) {
  await tick()
  const { reader, sesi } = await openCase(app, ticket)
  return reader.post(`/kasus/${form}`, { sesi, ...fields })
}
const save = (ticket: Ticket, akomodasi: string[], more = {}) =>
  send(ticket, 'kemudahan', { akomodasi, ...more })
const request = (ticket: Ticket, cara_terima: string, isi = '') =>
  send(ticket, 'lapor', { id: randomUUID(), kolom: 'lainnya', cara_terima, isi })

/** An officer has heard it from her. */
async function hear({ individu_id }: Someone, said: Partial<NewEntry>): Promise<void> {
  await tick()
  const entry = { akomodasi_id: randomUUID(), individu_id, kode_kabkota: '3201', perkara_id: null }
  await act(regency, 'budi', (a) =>
    recordNeeds(a, [{ ...entry, taraf: 'tetap', confirmedOn: '2026-11-12', ...said }]),
  )
}

async function cardOf({ individu_id }: Someone): Promise<Ticket> {
  const ids = { perkara_id: randomUUID(), peristiwa_id: randomUUID(), individu_id }
  const [card] = await act(regency, 'rina', (a) => issueKartu.take(a, [{ ...ids, ke: 'diserahkan' }]))
  return { tiket: card?.hasil?.tiket ?? '', pin: card?.hasil?.pin ?? '' }
}

/** '' once it holds; otherwise what it waits for, or the refusal. */
async function arrange({ individu_id }: Someone, input: object): Promise<string> {
  await tick()
  const [url, peristiwa_id] = ['/api/v1/individu/recordKuasa', randomUUID()]
  const first = await ask('budi', 'POST', url, { peristiwa_id, individu_id, ...input })
  if (first.statusCode !== 200) return first.body
  const second = await ask('hendra', 'POST', url, { peristiwa_id })
  assert.equal(second.statusCode, 200, second.body)
  assert.equal(second.json().menunggu, first.json().menunggu)
  return second.json().menunggu ?? ''
}

/** How the bank's list says to hand over each of these rows. */
async function listed(...names: string[]): Promise<string[]> {
  await tick()
  const sent = { peristiwa_id: randomUUID(), ...AID, periode: '2026-11', isi_daftar: 'semua', bentuk: 'csv' }
  assert.equal((await ask('hendra', 'POST', '/api/v1/penerima/takePenerima', sent)).statusCode, 200)
  const { body } = await ask('hendra', 'GET', `/petugas/penerima/${sent.peristiwa_id}/daftar.csv`)
  const rows: Record<string, string>[] = parse(body, { columns: true, bom: true })
  return names.map((nama) => {
    const row = rows.find((one) => one['nama_lengkap'] === nama)
    return `${row?.['cara_terima'] ?? 'missing'} ${row?.['nama_wakil'] ?? ''}`.trim()
  })
}

/** The same without a download. */
async function cellOf({ individu_id }: Someone): Promise<string> {
  const kuasa = await act(regency, 'sistem', (a) => findKuasaOrAsked(a, { kode_kabkota: '3201' }))
  const { cara_terima, nama_wakil } = handoverOf(kuasa.get(individu_id))
  return `${cara_terima} ${nama_wakil ?? ''}`.trim()
}

/** The verifier's row about somebody, or ''. */
async function workOf(nama: string): Promise<string> {
  const { body, statusCode } = await ask('budi', 'GET', '/petugas/individu')
  assert.equal(statusCode, 200, body)
  return body.split('<tr').find((row) => row.includes(`>${nama}<`) && row.includes('recordKuasa')) ?? ''
}

test('her own key changes her record and her consent, and the page promises no interpreter whom nobody has named', async () => {
  const her = await createFamily(regency, 'Bu Tuli', DESA)
  const key = await giveOwnTicket(regency, her)
  await hear(her, { needs: ['mudah'], note: 'Ketuk jendelanya.' })
  const saved = await save(key, ['isyarat', 'huruf_besar'], { boleh_desa: 'ya' })
  assert.match(plain(saved.body), /Kami catat untuk Anda: bahasa isyarat; huruf besar\./)
  assert.doesNotMatch(saved.body, /jendela/)
  assert.partialDeepStrictEqual(await recordOf(her), {
    isShared: true,
    note: 'Ketuk jendelanya.',
    confirmedOn: null,
  })
  assert.deepEqual((await recordOf(her)).needs, ['isyarat', 'huruf_besar'])
  await save(key, ['isyarat', 'huruf_besar'])
  assert.equal((await recordOf(her)).isShared, false)
  assert.match(formOf((await openCase(app, key, '/en/kasus')).body), /sign language; large print/)
})

test('"see me alone" can be added under a key, and no page differs for it or removes it', async () => {
  const [him, twin] = [
    await createFamily(regency, 'Pak Sunyi', DESA),
    await createFamily(regency, 'Pak Ramai', DESA),
  ]
  const [his, other] = [await giveOwnTicket(regency, him), await giveOwnTicket(regency, twin)]
  for (const key of [his, other]) await save(key, ['mudah'], { boleh_desa: 'ya' })
  await save(await cardOf(him), ['sendirian'])
  assert.equal(await readForm(his), await readForm(other))
  assert.equal(formOf((await save(his, [])).body), formOf((await save(other, [])).body))
  assert.deepEqual([(await recordOf(him)).needs, (await recordOf(twin)).needs], [['sendirian'], []])
})

test('a supporter is only requested, and never takes the place of one whom she has confirmed', async () => {
  const her = await createFamily(regency, 'Bu Dampingan', DESA)
  const key = await giveOwnTicket(regency, her)
  const wrong = await save(key, ['mudah'], { nama_pendamping: 'Adik', telepon_pendamping: '12' })
  assert.equal(wrong.statusCode, 422)
  assert.match(formOf(wrong.body), /value="Adik"/)
  assert.match(
    plain((await save(key, [], { nama_pendamping: 'Adik' })).body),
    /Adik diminta sebagai pendamping/,
  )
  assert.deepEqual((await recordOf(her)).supporter, { nama: 'Adik', telepon: null, isConfirmed: false })
  const supporter = { nama: 'Bu Guru', telepon: null, isConfirmed: true }
  await hear(her, { needs: ['pendamping'], supporter })
  await save(key, ['pendamping'], { nama_pendamping: 'Adik' })
  assert.deepEqual((await recordOf(her)).supporter, supporter)
})

test('a card adds, and neither reads nor removes', async () => {
  const her = await createFamily(regency, 'Bu Kartu', DESA)
  await hear(her, { needs: ['dibacakan'] })
  const card = await cardOf(her)
  const before = await readForm(card)
  for (const need of ['mudah', 'tulisan']) assert.equal(formOf((await save(card, [need])).body), before)
  assert.doesNotMatch(before, /checked/)
  assert.equal((await save(card, [])).statusCode, 422)
  assert.deepEqual((await recordOf(her)).needs, ['tulisan', 'dibacakan', 'mudah'])
})

test('a form’s ticket reads and changes only what its case asked, and her own key leaves that alone', async () => {
  const [known, twin] = [
    await createCase(regency, 'Pak Dikenal', 'diajukan', 'langsung'),
    await createCase(regency, 'Pak Baru', 'diajukan', 'langsung'),
  ]
  await hear(known.warga, { needs: ['isyarat'], isShared: true })
  assert.equal(await readForm(known), await readForm(twin))
  await save(known, ['mudah', 'sendirian'])
  assert.equal(formOf((await save(known, ['di_rumah'])).body), formOf((await save(twin, ['di_rumah'])).body))
  assert.deepEqual((await recordOf(known.warga)).needs, ['isyarat'])
  await save(await giveOwnTicket(regency, known.warga), ['tulisan'])
  assert.deepEqual((await recordOf(known.warga, known.perkara_id)).needs, [
    'tulisan',
    'di_rumah',
    'sendirian',
  ])
  assert.equal(await cellOf(twin.warga), 'sendiri', 'anybody can send a form')
  await runWithout(regency, [])
  await advanceCase(regency, twin.perkara_id, 'layak', 'langsung')
  await runWithout(regency)
  assert.equal(await cellOf(twin.warga), 'minta_antar')
  assert.equal(await workOf('Pak Baru'), '', 'he has no aid yet')
})

test('ticking and unticking a need tells a form’s sender nothing of her record', async () => {
  const known = await createCase(regency, 'Bu Diintip', 'diajukan', 'langsung')
  await hear(known.warga, { needs: ['isyarat'] })
  assert.match(plain((await save(known, ['isyarat'])).body), /juru bahasa/i)
  assert.doesNotMatch(plain((await save(known, [])).body), /juru bahasa/i)
})

test('a correction that found nobody looks like one that did, and its officer reads the need', async () => {
  const { individu_id } = await createFamily(regency, 'Bu Ketemu', DESA)
  const found = await act(regency, 'sistem', (a) => findFakta(a, individu_id))
  const pages = []
  for (const fakta of [
    found,
    { ...found, nama_lengkap: 'Zaenab Tiada', nik: null, tanggal_lahir: '1950-01-01' },
  ]) {
    const perkara_id = randomUUID()
    const wish = { perkara_id, fakta, salah: '', benar: 'Tolong.', bukti: '' }
    const [ticket = assert.fail()] = await act(regency, holderOf(perkara_id), (a) =>
      requestPerubahan(a, [{ ...wish, kanal: 'web', pengusul: 'diri', kolom: 'pembayaran' }]),
    )
    pages.push(plain((await save({ ...ticket, pin: ticket.pin ?? '' }, ['isyarat'])).body))
    if (fakta !== found)
      assert.match((await ask('budi', 'GET', `/petugas/kasus/${perkara_id}`)).body, /juru bahasa isyarat/)
  }
  assert.equal(pages[0], pages[1])
})

test('who cannot leave home is listed with her twin, never as collecting herself, until two officers decide', async () => {
  const her = await createFamily(regency, 'Mak Baring', DESA, AID)
  await createFamily(regency, 'Mak Jalan', DESA, AID)
  const key = await giveOwnTicket(regency, her)
  await hear(her, { needs: ['di_rumah', 'dibacakan'] })
  assert.deepEqual(await listed('Mak Baring', 'Mak Jalan'), ['minta_antar', 'sendiri'])
  assert.match(await read(key), /^(?!.*(Ambil uangnya|Tidak perlu mengurus)).*belum disetujui/)
  assert.match(await workOf('Mak Baring'), /Bacakan surat.*cara_terima=diantar/s)
  assert.equal(await arrange(her, { cara_terima: 'diantar' }), '')
  assert.equal(await workOf('Mak Baring'), '')
  assert.match(await read(key), /menyetujui bantuan Anda diantar/)
  // a relative with her key
  await request(key, 'sendiri')
  assert.equal(await cellOf(her), 'diantar')
  assert.match(await arrange(her, { cara_terima: 'sendiri' }), /^ditanya_sendirian/)
  assert.equal(await cellOf(her), 'diantar')
  assert.equal(await arrange(her, { cara_terima: 'sendiri', ditanya_sendirian: true }), '')
  assert.equal(await cellOf(her), 'sendiri')
})

test('a collector is only requested, is stopped at once by her own key alone, and she reads what came of each request', async () => {
  const her = await createFamily(regency, 'Mbah Titip', DESA, AID)
  const grandson = await createFamily(regency, 'Cucu Titip', DESA)
  const collector = { cara_terima: 'diambilkan', wakil_id: grandson.individu_id }
  const key = await giveOwnTicket(regency, her)
  const openNewest = async () => {
    await followWaiting(regency.setara, actor('sistem'))
    const [, urusan = ''] = /name="urusan" value="([^"]+)"/.exec((await openCase(app, key)).body) ?? []
    return { urusan, page: plain((await send(key, 'urusan', { urusan })).body) }
  }
  assert.equal((await request(key, 'diambilkan')).statusCode, 422)
  await request(key, 'diambilkan', 'Cucu saya')
  const { urusan, page } = await openNewest()
  assert.match(page, /Belum diputuskan.*Cucu saya/)
  assert.match((await ask('budi', 'GET', `/petugas/kasus/${urusan}`)).body, /cara_terima=diambilkan/)
  assert.match(await arrange(her, collector), /^ditanya_sendirian/)
  assert.equal(await cellOf(her), 'sendiri')
  assert.match((await openNewest()).page, /Belum diputuskan/)
  assert.equal(await arrange(her, { ...collector, ditanya_sendirian: true }), '')
  assert.match((await openNewest()).page, /Sudah dicatat/)
  await request(await cardOf(her), 'sendiri')
  assert.equal(await cellOf(her), 'diambilkan Cucu Titip')
  assert.match(await read(key), /Hentikan pengambil saya/)
  await request(key, 'sendiri')
  assert.equal(await cellOf(her), 'minta_antar')
  assert.equal(await arrange(her, { cara_terima: 'diantar' }), '')
  assert.match((await openNewest()).page, /cara lain, bukan yang diminta/)
})

test('with "see me alone" his brother collects no more, and somebody else only on his word', async () => {
  const him = await createFamily(regency, 'Kang Asep', DESA, { ...AID, others: ['Abang Asep'] })
  const friend = {
    cara_terima: 'diambilkan',
    wakil_id: (await createFamily(regency, 'Pak Kawan', DESA)).individu_id,
  }
  const brother = { cara_terima: 'diambilkan', wakil_id: him.others[0]?.individu_id, ditanya_sendirian: true }
  assert.equal(await arrange(him, brother), '')
  await hear(him, {})
  await save(await cardOf(him), ['sendirian'])
  const key = await giveOwnTicket(regency, him)
  await save(key, [], { boleh_desa: 'ya' })
  assert.match(await read(key), /Abang Asep ditunjuk/, 'a key alone changes nothing')
  assert.match(await workOf('Kang Asep'), /Temui sendirian/)
  await hear(him, { needs: ['sendirian'] })
  await save(key, ['mudah'])
  assert.equal(await cellOf(him), 'sendiri')
  assert.match(await arrange(him, brother), /nomor_wakil/)
  assert.match(await arrange(him, friend), /^ditanya_sendirian/)
  assert.equal(await arrange(him, { ...friend, ditanya_sendirian: true }), '')
  assert.equal(await cellOf(him), 'diambilkan Pak Kawan')
  assert.equal(await workOf('Kang Asep'), '')
  const table = `nik;program;periode;keadaan;tanggal;jumlah\n${him.nik};BPNT;2026-11;dibayar;2026-11-12;200000`
  const berkas_pembayaran = await regency.setara.berkas.put(Buffer.from(table), 'expires')
  await ask('agus', 'POST', '/api/v1/pembayaran/recordPembayaran', {
    peristiwa_id: randomUUID(),
    berkas_pembayaran,
  })
  assert.match(await workOf('Kang Asep'), /apakah uangnya sampai/)
  assert.equal(await arrange(him, { ...friend, ditanya_sendirian: true }), '')
  assert.equal(await workOf('Kang Asep'), '')
})

const KUASA = '/api/v1/individu/recordKuasa'

async function createUnasked(nama: string) {
  const her = await createFamily(regency, `Bu ${nama}`, DESA, { ...AID, others: [`Ipar ${nama}`] })
  const { individu_id } = her
  const wakil_id = (await createFamily(regency, `Kawan ${nama}`, DESA)).individu_id
  await hear(her, { needs: ['sendirian'] })
  const sent = { individu_id, cara_terima: 'diambilkan', wakil_id }
  const notices = `select kode from kabar where individu_id = $1 and kode like 'kuasa.%'`
  return {
    her,
    sent,
    propose: (more: object) => ask('budi', 'POST', KUASA, { peristiwa_id: randomUUID(), ...sent, ...more }),
    countNotices: async () => (await testDb.owner.query(notices, [individu_id])).rowCount,
    findDue: async () =>
      (await act(regency, 'budi', (a) => readItems(a, kuasaWork))).find(
        (one) => one.individu_id === individu_id,
      )?.due,
  }
}

test('a program names a collector unasked: nothing changes until she has chosen him alone, and the head is not asked twice', async () => {
  const { her, sent, propose, countNotices, findDue } = await createUnasked('Tunda')
  const peristiwa_id = randomUUID()
  const asPage = act(regency, 'budi', (a) => recordKuasa.call(a, { peristiwa_id, ...sent }))
  await assert.rejects(asPage, { code: 'masukan.tidak_sah' })
  const waits = { perkara_id: '', menunggu: 'ditanya_sendirian' }
  assert.deepEqual((await propose({ peristiwa_id })).json(), { ...waits, status: 'diusulkan' })
  assert.match((await ask('hendra', 'GET', '/petugas/usul_tindakan')).body, /Kawan Tunda \(belum berlaku/)
  for (let n = 0; n < 2; n += 1)
    assert.deepEqual((await ask('hendra', 'POST', KUASA, { peristiwa_id })).json(), waits)
  await propose({ peristiwa_id })
  assert.deepEqual([await listed('Bu Tunda'), await countNotices()], [['sendiri'], 0])
  assert.doesNotMatch(await read(await giveOwnTicket(regency, her)), /Kawan Tunda/)
  const page = `/petugas/individu/${her.individu_id}?keperluan=diperiksa`
  assert.match((await ask('hendra', 'GET', page)).body, /belum berlaku.*Kawan Tunda/s)
  assert.doesNotMatch((await ask('rina', 'GET', page)).body, /belum berlaku|Kawan Tunda/)
  assert.equal((await findDue())?.toISOString(), '2026-11-15T17:00:00.000Z')
  assert.match(
    await workOf('Bu Tunda'),
    new RegExp(`belum ditanya sendirian.*wakil_id=${sent.wakil_id}`, 's'),
  )
  assert.deepEqual((await propose({ ditanya_sendirian: true })).json(), {})
  assert.deepEqual(
    [await cellOf(her), await countNotices(), await findDue()],
    ['diambilkan Kawan Tunda', 1, undefined],
  )
})

test('the held collector of somebody who hides follows her answer too', async () => {
  const { her, sent, propose, findDue } = await createUnasked('Lindung')
  const sealing = { peristiwa_id: randomUUID(), individu_id: her.individu_id, diminta_oleh: 'diri' }
  await act(regency, 'budi', (a) => sealIndividu.call(a, sealing))
  assert.equal(await arrange(her, sent), 'ditanya_sendirian')
  assert.ok(await findDue())
  assert.deepEqual((await propose({ ditanya_sendirian: true })).json(), {})
  assert.equal(await cellOf(her), 'diambilkan Kawan Lindung')
})

test('a held collector is dropped when she chooses otherwise, and the head’s agreement covers nobody else', async () => {
  const { her, sent, propose, findDue } = await createUnasked('Batal')
  const relative = { ...sent, wakil_id: her.others[0]?.individu_id }
  assert.equal(await arrange(her, relative), 'ditanya_sendirian')
  assert.match((await propose({ ...relative, ditanya_sendirian: true })).body, /nomor_wakil/)
  assert.ok(await findDue())
  assert.equal((await propose({ ditanya_sendirian: true })).json().status, 'diusulkan')
  assert.deepEqual([await cellOf(her), await findDue()], ['sendiri', undefined])
})

test('a handover waits for a request that was open when it was proposed, and for no later one', async () => {
  for (const [nama, menunggu] of [
    ['Dulu', 'ditanya_sendirian'],
    ['Nanti', undefined],
  ] as const) {
    const her = await createFamily(regency, `Bu ${nama}`, DESA, { ...AID, others: [`Anak ${nama}`] })
    const key = await giveOwnTicket(regency, her)
    if (menunggu) await request(key, 'diambilkan', 'Anak saya')
    await tick()
    const [peristiwa_id, wakil_id] = [randomUUID(), her.others[0]?.individu_id]
    await ask('budi', 'POST', KUASA, {
      peristiwa_id,
      individu_id: her.individu_id,
      cara_terima: 'diambilkan',
      wakil_id,
    })
    if (!menunggu) await request(key, 'diambilkan', 'Anak saya')
    assert.equal((await ask('hendra', 'POST', KUASA, { peristiwa_id })).json().menunggu, menunggu)
  }
})

test('in a family of five, a signer and a collector change nothing for its aid or for the member who hides', async () => {
  const others = ['Isyana Lima', 'Wakil Lima', 'Sembunyi Lima', 'Bungsu Lima']
  const head = await createFamily(regency, 'Mbah Lima', DESA, { ...AID, others })
  const [signer = assert.fail(), collector = assert.fail(), hidden = assert.fail()] = head.others
  const seal = ({ individu_id }: Someone) => {
    const sealing = { peristiwa_id: randomUUID(), individu_id, diminta_oleh: 'diri' }
    return act(regency, 'budi', (a) => sealIndividu.call(a, sealing))
  }
  const hers = await giveOwnTicket(regency, signer)
  await save(hers, ['isyarat'])
  await hear(hidden, { needs: ['dibacakan', 'sendirian'], isShared: true })
  await seal(hidden)
  assert.equal(await arrange(head, { cara_terima: 'diambilkan', wakil_id: collector.individu_id }), '')
  await request(hers, 'sendiri')
  assert.deepEqual(await listed('Mbah Lima', 'Sembunyi Lima'), ['diambilkan Wakil Lima', 'missing'])
  const family = `/petugas/keluarga/${head.keluarga_id}?keperluan=dilayani`
  const [office, village] = [(await ask('budi', 'GET', family)).body, (await ask('rina', 'GET', family)).body]
  assert.match(office, /Isyana Lima.*Pakai juru bahasa isyarat/s)
  assert.match(village, /^(?!.*Pakai juru).*Isyana Lima/s)
  for (const page of [office, village, await read(hers), await read(await giveOwnTicket(regency, head))])
    assert.doesNotMatch(page, /Sembunyi Lima|Temui sendirian/)
  const exposing = { cara_terima: 'diambilkan', wakil_id: hidden.individu_id }
  assert.match(await arrange(head, exposing), /nomor_wakil/)
  await seal(collector)
  assert.equal(await cellOf(head), 'sendiri')
})

test('where a relative is the family’s payee, "see me alone" becomes an officer’s work', async () => {
  const head = await createFamily(regency, 'Abang Kepala', DESA, { ...AID, others: ['Adik Kepala'] })
  const [him = assert.fail()] = head.others
  await hear(him, { needs: ['sendirian'] })
  assert.match(await workOf('Adik Kepala'), new RegExp(`${head.individu_id}.*wakil_id=${him.individu_id}`))
  assert.equal(await arrange(head, { cara_terima: 'diambilkan', wakil_id: him.individu_id }), '')
  assert.equal(await workOf('Adik Kepala'), '')
})

test('a payee’s key only asks to end a member’s collecting of the family’s aid, whatever she has asked', async () => {
  const pages = []
  for (const nama of ['Sepi', 'Riuh']) {
    const head = await createFamily(regency, `Abang ${nama}`, DESA, { ...AID, others: [`Adik ${nama}`] })
    const [her = assert.fail()] = head.others
    if (nama === 'Sepi') await hear(her, { needs: ['sendirian'] })
    assert.equal(await arrange(head, { cara_terima: 'diambilkan', wakil_id: her.individu_id }), '')
    const key = await giveOwnTicket(regency, head)
    assert.equal((await request(key, 'sendiri')).statusCode, 200)
    assert.equal(await cellOf(head), `diambilkan Adik ${nama}`)
    const [section = ''] =
      /<details[^>]*id="serah".*?<\/details>/s.exec((await openCase(app, key)).body) ?? []
    pages.push(textOf(section, ' '))
    assert.equal(await arrange(head, { cara_terima: 'sendiri', ditanya_sendirian: true }), '')
    assert.equal(await cellOf(head), 'sendiri')
  }
  assert.equal(pages[0], pages[1])
  assert.match(pages.join(), /^(?!.*Hentikan).*Minta mengambil sendiri/s)
})

test('a payee who asks to be seen alone too cannot take her money back through one officer', async () => {
  const head = await createFamily(regency, 'Abang Licik', DESA, { ...AID, others: ['Adik Takut'] })
  const [her = assert.fail()] = head.others
  await hear(her, { needs: ['sendirian'] })
  assert.equal(await arrange(head, { cara_terima: 'diambilkan', wakil_id: her.individu_id }), '')
  await hear(head, { needs: ['sendirian'] })
  assert.equal(await cellOf(head), 'diambilkan Adik Takut')
})

test('a sealed member is not suggested as her family’s collector, and her work can end', async () => {
  const head = await createFamily(regency, 'Abang Terang', DESA, { ...AID, others: ['Adik Samar'] })
  const [her = assert.fail()] = head.others
  await hear(her, { needs: ['sendirian'] })
  const sealing = { peristiwa_id: randomUUID(), individu_id: her.individu_id, diminta_oleh: 'diri' }
  await act(regency, 'budi', (a) => sealIndividu.call(a, sealing))
  assert.match(await workOf('Adik Samar'), /^(?!.*wakil_id).*tidak bisa menjadi pengambil/s)
  assert.equal(await arrange(her, { cara_terima: 'sendiri' }), '')
  assert.equal(await workOf('Adik Samar'), '')
})

test('no key ends a child’s guardian', async () => {
  const child = await createFamily(regency, 'Dik Yatim', DESA, {
    ...AID,
    head: { tanggal_lahir: '2012-04-01' },
  })
  const aunt = await createFamily(regency, 'Bi Wali', DESA)
  assert.equal(await arrange(child, { cara_terima: 'wali', wakil_id: aunt.individu_id }), '')
  assert.equal((await request(await giveOwnTicket(regency, child), 'sendiri')).statusCode, 200)
  assert.equal(await cellOf(child), 'wali Bi Wali')
})

test('no relative stands in for a child who has told an officer to see her alone', async () => {
  const child = await createFamily(regency, 'Dik Takut', DESA, {
    others: ['Paman Takut'],
    head: { tanggal_lahir: '2012-04-01' },
  })
  const people = { kode_kabkota: '3201', individuIds: [child.individu_id] }
  const guardian = async () =>
    (await act(regency, 'sistem', (a) => findGuardians(a, people))).get(child.individu_id)
  assert.equal((await guardian())?.wakil?.nama_lengkap, 'Paman Takut')
  await hear(child, { needs: ['sendirian'] })
  assert.equal(await guardian(), null)
})

test('a protected person reads that her case officer pays her, and of no bank', async () => {
  const her = await createFamily(regency, 'Teh Lindung', DESA, AID)
  const sealing = { peristiwa_id: randomUUID(), individu_id: her.individu_id, diminta_oleh: 'diri' }
  await act(regency, 'budi', (a) => sealIndividu.call(a, sealing))
  const key = await giveOwnTicket(regency, her)
  assert.match(await read(key), /Diserahkan petugas kasus Anda/)
  assert.doesNotMatch(await read(key), /(?<!kartu )bank\b|kantor pos|Ambil uangnya/i)
  const own = await cases.desk.read((await openTicket(regency.setara, key.tiket, key.pin)) ?? assert.fail())
  assert.match(sayAid('id', own, sayStatus('id', own)), /^(?!.*Sembako).*diserahkan petugas kasus/)
  const ending = { ...sealing, peristiwa_id: randomUUID() }
  await ask('budi', 'POST', '/api/v1/individu/unsealIndividu', ending)
  await ask('hendra', 'POST', '/api/v1/individu/unsealIndividu', { peristiwa_id: ending.peristiwa_id })
  assert.match(await read(key), /bank\b.* mungkin masih diserahkan petugas kasus Anda/)
})

test('so does, for that month, an adult whose protection has ended along with a relative’s', async () => {
  const her = await createFamily(regency, 'Teh Ikut', DESA, { ...AID, others: ['Kang Ikut'] })
  const { rows } = await testDb.owner.query(
    `select individu_id from individu where nama_lengkap = 'Kang Ikut'`,
  )
  const both = { ...rows[0], diminta_oleh: 'diri', anggota_lain: [her.individu_id] }
  await act(regency, 'budi', (a) => sealIndividu.call(a, { ...both, peristiwa_id: randomUUID() }))
  const key = await giveOwnTicket(regency, her)
  const peristiwa_id = randomUUID()
  await ask('budi', 'POST', '/api/v1/individu/unsealIndividu', { ...both, peristiwa_id })
  await ask('hendra', 'POST', '/api/v1/individu/unsealIndividu', { peristiwa_id })
  assert.match(await read(key), /bank\b.* mungkin masih diserahkan petugas kasus Anda/)
})
