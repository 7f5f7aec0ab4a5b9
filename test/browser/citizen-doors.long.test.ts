import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { gzipSync } from 'node:zlib'
import { decideReaktivasi } from '../../src/benefits/pbi/judge-pbi.ts'
import { recordJawabanBpjs } from '../../src/benefits/pbi/bpjs/record-jawaban.ts'
import { recordVerifikasiLapangan } from '../../src/benefits/verifikasi/record-verifikasi-lapangan.ts'
import { createNomorFormulir } from '../../src/channels/citizen/paper/form-words.ts'
import { countSeptets } from '../../src/channels/citizen/sms/gateway/gsm7.ts'
import { createSesi } from '../../src/fieldwork/pendamping/session/session-store.ts'
import { recordDesilBulk } from '../../src/core/penduduk/hunian/hunian-store.ts'
import { createToken } from '../../src/core/petugas/token-store.ts'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import { openAkses } from '../../src/records/individu/akses.ts'
import { followWaiting } from '../../src/records/perubahan/follow-perubahan.ts'
import { assertFit } from '../support/axe.ts'
import { createCase, verify, visit } from '../support/cases.ts'
import { openChromium } from '../support/chromium.ts'
import { createTestDatabase } from '../support/database.ts'
import { playMonth } from '../support/aid/ministry.ts'
import { createOfficeApp, doorsOf, tokenOf } from '../support/office-client.ts'
import { step } from '../support/aid/pbi.ts'
import { readBoldText, readText } from '../support/files/pdf-text.ts'
import { createPendampingForTest, dampingi, dampinganOf } from '../support/citizen/pendamping.ts'
import { openPublicLog } from '../support/aid/public-log.ts'
import {
  act,
  actor,
  type Citizen,
  createCitizen,
  createRegency,
  DESA,
  listCitizen,
  runWithout,
} from '../support/regency.ts'
import { createWholeApp } from '../support/whole-app.ts'
import { Clerk } from './clerk.ts'
import { listSetUps } from './set-ups.ts'

// Erasure, objection, appeal, status and refusal, from the citizen's first click or message to the changed record.
const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const { setara } = regency
const log = await openPublicLog(regency)
await log.sequence()
await log.close()
const KUNCI = 'kunci-gerbang-untuk-uji-123'
const office = createOfficeApp(doorsOf(regency))
const desk = await office.listen({ port: 0, host: '127.0.0.1' })
// no worker runs, so nothing is ever sent to this gateway
const { app: site } = createWholeApp(regency, 'nyata', {
  SETARA_GERBANG: `${desk}/sendsms`,
  SETARA_GERBANG_KUNCI: KUNCI,
})
const home = await site.listen({ port: 0, host: '127.0.0.1' })
const browser = await openChromium()
after(async () => {
  await browser.close()
  await office.close()
  await site.close()
  await testDb.close()
})

const citizen = new Clerk(await browser.newPage({ bypassCSP: true, viewport: { width: 320, height: 640 } }))
const officer = new Clerk(await browser.newPage({ bypassCSP: true }))
const ningsih = await createPendampingForTest(regency, 'Bu Ningsih')
const token = await act(regency, 'warga', ({ tx }) => createSesi(tx, ningsih.pendamping_id))
await citizen.page.context().addCookies([{ name: 'pendamping', value: token, url: home }])

const FIRST_FLIGHT_BYTES = 14_336
const KNOWN = { dikenal: 'Datang dengan KTP.' }
const WHY = 'Mobil itu milik majikan saya.'

type Signed = Parameters<typeof tokenOf>[0]

interface Ticket {
  tiket: string
  pin: string
}

async function answer(fields: Readonly<Record<string, string>>, who = citizen): Promise<void> {
  await who.enter(fields)
  await who.pressBy(Object.keys(fields)[0] ?? '')
}

/** Axe finds nothing, and the page stays light. */
async function fits(name: string, who = citizen): Promise<void> {
  await assertFit(who.page, name)
  assert.ok(gzipSync(await who.page.content()).length <= FIRST_FLIGHT_BYTES, name)
}

async function openOwn({ tiket, pin }: Ticket): Promise<void> {
  await citizen.page.goto(`${home}/kasus`)
  await answer({ tiket, pin })
  await citizen.unfoldParts()
}

async function sitAs(who: Signed, path: string): Promise<void> {
  await officer.page.context().addCookies([{ name: 'petugas', value: tokenOf(who), url: desk }])
  await officer.page.goto(desk + path)
}

/** The pages beside the cases are those of the whole server, which knows officers by real tokens. */
async function standAtCounter(who: 'rina' | 'budi', path: string): Promise<void> {
  const value = await act(regency, 'sistem', (a) =>
    createToken(a, { petugas_id: regency.petugas[who], hari: 30 }),
  )
  await officer.page.context().addCookies([{ name: 'petugas', value, url: home }])
  await officer.page.goto(home + path)
}

async function caseOf({ tiket }: Pick<Ticket, 'tiket'>) {
  const { rows } = await testDb.owner.query(
    'select p.* from tiket t join perkara p using (perkara_id, kode_kabkota) where t.tiket = $1',
    [tiket],
  )
  return rows[0]
}

async function findKeberatan(ticket: Ticket) {
  const { rows } = await testDb.owner.query(
    'select p.perkara_id, p.kanal, k.program from keberatan k join perkara p using (perkara_id, kode_kabkota) where k.akar_id = $1',
    [(await caseOf(ticket)).perkara_id],
  )
  return rows
}

async function take(who: Signed, perkara_id: string, langkah: string, fields = {}): Promise<void> {
  await sitAs(who, `/petugas/kasus/${perkara_id}`)
  await officer.page.locator(`input[value="${langkah}"]`).check({ force: true })
  await officer.send(fields)
}

/** The appeal of this ticket came through this channel; two officers grant it, and the proposal goes on. */
async function grant(ticket: Ticket, kanal: string): Promise<void> {
  const [first, ...others] = await findKeberatan(ticket)
  assert.deepEqual([first?.kanal, others], [kanal, []])
  await take('sri', first.perkara_id, 'reviewKeberatan.ditelaah', { alasan: 'kabul' })
  await officer.page.goto(`${desk}/petugas/kasus/${first.perkara_id}`)
  await officer.sees(WHY)
  await take('yanto.kepala_opd', first.perkara_id, 'decideKeberatan.dikabulkan', { kata: 'Anda benar.' })
  assert.equal((await caseOf(ticket)).status, 'layak')
}

let messages = 0
/** Sends a message as the gateway does, and returns the answer, which is one SMS. */
async function sms(nomor: string, text: string): Promise<string> {
  const response = await site.inject({
    method: 'POST',
    url: `/pesan/sms?dari=${nomor}&id=${messages++}`,
    headers: { authorization: `Basic ${btoa(`kannel:${KUNCI}`)}`, 'content-type': 'text/plain' },
    payload: text,
  })
  assert.ok((countSeptets(response.body) ?? Infinity) <= 160, response.body)
  return response.body
}

/** The rest of the form, from the question where they live to the receipt. */
async function sayWho(nama_lengkap: string): Promise<Ticket> {
  await answer({ cari: DESA })
  await answer({ wilayah: DESA })
  await answer({
    alamat_jenis: 'tetap',
    nama_lengkap,
    hari: '17',
    bulan: '8',
    tahun: '1961',
    punya_nik: 'lupa',
  })
  if ((await citizen.page.locator('[name=telepon]:visible').count()) > 0) await answer({ telepon: '' })
  await citizen.go('Kirim permintaan')
  const [tiket = '', pin = ''] = await citizen.page.locator('strong.kode').allInnerTexts()
  return { tiket: tiket.replaceAll('-', ''), pin }
}

async function askErasure(nama: string): Promise<Ticket> {
  await citizen.page.goto(home)
  await citizen.press(citizen.page.locator('main a[href="/bantuan/data"]'))
  await citizen.sees('Yang hilang bila data dihapus', 'Yang tetap tersimpan')
  await fits('data')
  await citizen.go('Minta data dihapus', 'Mulai')
  await citizen.sees('Bantuan dan jaminan kesehatan dari negara harus berakhir dulu.')
  await fits('erasure')
  await answer({ paham: 'ya' })
  const ticket = await sayWho(nama)
  await citizen.sees('Dua petugas memutuskan.')
  return ticket
}

async function giveTicket({ individu_id }: Citizen): Promise<Ticket> {
  const id = uuidFrom('akses', individu_id)
  const said = { ...KNOWN, perkara_id: id, peristiwa_id: id, individu_id }
  const [made] = await act(regency, 'budi', (a) => openAkses.take(a, [{ ...said, ke: 'diserahkan' }]))
  return { tiket: made?.hasil?.tiket ?? '', pin: made?.hasil?.pin ?? '' }
}

async function refuse(nama: string, jalur: 'langsung' | 'khusus' = 'langsung') {
  const kasus = await createCase(regency, nama, 'diajukan', jalur)
  const seen = {
    hasil: 'ditemui',
    kriteria: { lantai_tanah: false, tanpa_jamban: false, listrik_450: true },
  } as const
  const kunjungan = [{ tanggal: '2026-11-10', cara: 'kunjungan' as const }]
  await act(regency, 'asep', (a) =>
    recordVerifikasiLapangan.take(a, [
      { ...step(kasus.perkara_id), ...seen, kunjungan, ke: 'terverifikasi_lapangan' },
    ]),
  )
  for (const ke of ['usul_tidak_layak', 'tidak_layak']) await verify(regency, kasus.perkara_id, ke)
  return kasus
}

/** The objection of this ticket is about this person, and an officer reads it. */
async function assertSanggahan(ticket: Ticket, { individu_id }: Citizen, kanal: string): Promise<void> {
  const perkara = await caseOf(ticket)
  assert.deepEqual([perkara.jenis, perkara.individu_id, perkara.kanal], ['sanggahan', individu_id, kanal])
  await sitAs('sri', `/petugas/kasus/${perkara.perkara_id}`)
  await officer.sees('Ia punya dua mobil.')
  await take('sri', perkara.perkara_id, 'screenSanggahan.disaring')
  await openOwn(ticket)
  await citizen.sees('Sanggahan Anda', 'Sedang diperiksa')
}

async function printFromFront(link: string, title: RegExp): Promise<void> {
  await citizen.page.goto(home)
  await citizen.press(citizen.page.locator('main a[href="/sms-kertas"]'))
  const url = await citizen.page.locator('main a', { hasText: link }).getAttribute('href')
  assert.match(readBoldText((await site.inject({ url: url ?? '' })).rawPayload).join(' '), title)
}

for (const { n, testInBoth, testInTurn } of listSetUps(regency)) {
  const named = (nama: string) => `${nama} ${n === 1 ? 'Lestari' : 'Wijaya'}`
  const seen = {
    alasan: 'aset',
    cerita: 'Ia punya dua mobil.',
    nama_pelapor: named('Pak Saksi'),
    setuju: 'ya',
  }

  testInTurn(
    'erasure waits until the person has left the list, takes two officers, and leaves nothing to read',
    async () => {
      const warga = await createCitizen(regency, named('Bu Lupa'))
      await listCitizen(regency, warga.individu_id, '2026-01')
      const older = await giveTicket(warga)
      const ticket = await askErasure(named('Bu Lupa'))
      await openOwn(ticket)
      await citizen.sees(
        'Penghapusan data',
        'Ditangani oleh Petugas Dinas Sosial',
        'paling lambat: 13 November 2026',
      )
      await fits('erasure case')
      const { perkara_id, individu_id } = await caseOf(ticket)
      assert.equal(individu_id, warga.individu_id)
      await assert.rejects(take('budi', perkara_id, 'weighErasure.usul_dihapus', KNOWN))
      await officer.sees('Masih terdaftar di DTSEN')
      await take('budi', perkara_id, 'weighErasure.menunggu_keluar', {
        ...KNOWN,
        kata: 'Pendataan diakhiri dulu.',
      })
      await followWaiting(setara, actor('sistem'))
      await openOwn(ticket)
      await citizen.sees('Belum bisa dihapus', 'Pendataan diakhiri dulu.')
      await listCitizen(regency, individu_id, null)
      await followWaiting(setara, actor('sistem'))
      await take('budi', perkara_id, 'weighErasure.usul_dihapus', KNOWN)
      await take('hendra', perkara_id, 'confirmErasure.akan_dihapus')
      await followWaiting(setara, actor('sistem'))
      const { rows } = await testDb.owner.query('select from keys.subject_key where subject_id = any ($1)', [
        [individu_id, perkara_id],
      ])
      assert.equal(rows.length, 0)
      for (const one of [ticket, older]) {
        await openOwn(one)
        await citizen.sees('Sudah dihapus', 'Yang tetap tersimpan')
      }
      await fits('erased')
      await sitAs('budi', `/petugas/kasus/${perkara_id}`)
      await officer.sees('Data orang ini tidak bisa dibaca lagi')
      assert.doesNotMatch(await officer.read(), /Bu Lupa/)
    },
  )

  testInTurn('a refused erasure says why, and can be appealed', async () => {
    const ticket = await askErasure(named('Pak Entah'))
    const { perkara_id } = await caseOf(ticket)
    const kata = 'Kami belum bisa memastikan siapa yang meminta.'
    await take('budi', perkara_id, 'checkPerubahan.usul_ditolak', { kata })
    await take('hendra', perkara_id, 'confirmPerubahan.ditolak', { kata })
    await openOwn(ticket)
    await citizen.sees('Tidak dihapus', kata, 'Ajukan keberatan')
  })

  testInTurn('an objection by SMS', async () => {
    const warga = await createCitizen(regency, named('Pak Kaya'))
    const say = (text: string) => sms(`628111000010${n}`, text)
    assert.match(await say('tetangga sy kaya tp dapat pkh'), /Ketik SANGGAH/)
    assert.match(await say('Sanggah'), /Di desa mana/)
    assert.match(await say('maksudnya?'), /desanya dulu/)
    await say(DESA)
    assert.match(await say(named('Pak Kaya')), /4 punya harta/)
    assert.match(await say('pokoknya keliru datanya'), /Balas 1 angka/)
    await say('4')
    await say(seen.cerita)
    assert.match(await say('123456'), /belum bisa dipakai/)
    const tiket = /Tiket: (\w+)/.exec(await say('602914'))?.[1] ?? ''
    assert.equal(tiket.length, 12)
    await assertSanggahan({ tiket, pin: '602914' }, warga, 'sms')
  })

  testInTurn("an objection on paper is one case, with the log's promise on its receipt", async () => {
    const warga = await createCitizen(regency, named('Pak Juragan'))
    await printFromFront('Cetak formulir sanggahan', /Formulir sanggahan/)
    const sheet = { ...seen, nomor: createNomorFormulir(), nama_lengkap: named('Pak Juragan') }
    await standAtCounter('rina', '/petugas/formulir')
    await officer.go('Masukkan sanggahan')
    await answer({ cerita: seen.cerita }, officer)
    await officer.sees('Pilih salah satu', 'tanpa tanda tangan')
    await answer({ ...sheet, nomor: 'ABC' }, officer)
    await officer.sees('Nomor formulir belum terbaca')
    await fits('paper objection', officer)
    await answer({ nomor: sheet.nomor }, officer)
    await officer.unfold('Bukti kiriman')
    await officer.sees('Kami berjanji tiket Anda')
    const [tiket = '', pin = ''] = (await officer.page.locator('.tanda-terima dd').allInnerTexts()).map(
      (one) => one.replaceAll(' ', ''),
    )
    await standAtCounter('budi', '/petugas/formulir/sanggahan')
    await answer({ ...sheet, kode_desa: DESA }, officer)
    await officer.sees('sudah pernah dimasukkan')
    await assertSanggahan({ tiket, pin }, warga, 'kertas')
  })

  testInTurn("an objection through a companion, with the log's promise", async () => {
    const warga = await createCitizen(regency, named('Bu Berada'))
    await citizen.page.goto(`${home}/pendamping`)
    await citizen.go('Sanggahan')
    await fits('companion objection')
    await answer({ ...seen, kode_desa: DESA, nama_lengkap: named('Bu Berada') })
    await citizen.unfold('Bukti kiriman')
    await citizen.sees('Kami berjanji tiket Anda')
    const [tiket = '', pin = ''] = await citizen.page.locator('main dd strong').allInnerTexts()
    await assertSanggahan({ tiket, pin }, warga, 'web')
  })

  testInTurn(
    'a refusal names the criteria on the page, in the letter and by SMS, and is appealed by SMS',
    async () => {
      const kasus = await refuse(named('Bu Siti'))
      const unmet = /kunjungan, tercatat: punya WC sendiri; lantai lebih baik dari semen kasar\./
      const letters = await office.inject({
        url: '/petugas/kabar/surat.pdf?untuk=desa',
        headers: { authorization: `Bearer ${tokenOf('budi')}` },
      })
      assert.match(readText(letters.rawPayload).join(' '), unmet)
      await openOwn(kasus)
      await citizen.sees(unmet)
      await fits('refusal')
      const say = (text: string) => sms(`628111000020${n}`, text)
      const own = `${kasus.tiket} ${kasus.pin}`
      assert.doesNotMatch(await say(`STATUS ${own}`), /lantai/)
      assert.match(await say(`ALASAN ${own}`), unmet)
      assert.match(await say('keberatan'), /Kirim tiket dan PIN/)
      assert.match(await say(`${kasus.tiket} 908172`), /tidak cocok/)
      assert.match(await say(own), /Mengapa Anda tidak setuju/)
      assert.match(await say(`Alasan saya: ${WHY}`), /^Keberatan: Alasan saya.*Belum terkirim/)
      assert.match(await say('ya'), /Keberatan Anda sudah kami terima/)
      assert.match(await say(`KEBERATAN ${own} sekali lagi`), /sudah tercatat sebelumnya/)
      assert.match(await say(`STATUS ${own}`), /Keberatan.*Sudah sampai di petugas/)
      await grant(kasus, 'sms')
    },
  )

  testInTurn('an appeal on paper; what the village may not see is typed in at the Dinas Sosial', async () => {
    const kasus = await refuse(named('Bu Tuti'), 'khusus')
    await printFromFront('Cetak formulir keberatan', /Formulir keberatan/)
    const sheet = {
      nomor: createNomorFormulir(),
      tiket: kasus.tiket.toLowerCase(),
      tentang: 'keputusan',
      isi: WHY,
      setuju: 'ya',
    }
    await standAtCounter('rina', '/petugas/formulir')
    await officer.go('Masukkan keberatan')
    await answer(sheet, officer)
    await officer.sees('bawa ke Dinas Sosial')
    await fits('paper appeal', officer)
    // the officer who refused may still take the paper over the counter
    await standAtCounter('budi', '/petugas/formulir/keberatan')
    await answer({ ...sheet, tentang: 'PKH' }, officer)
    await officer.sees('Tidak ada keputusan seperti itu')
    await answer({ tentang: 'keputusan' }, officer)
    await officer.sees('Keberatan sudah dicatat', 'paling lambat: 17 November 2026')
    await grant(kasus, 'kertas')
  })

  testInTurn('an appeal through a companion', async () => {
    const ticket = await dampingi(regency, setara.berkas, ningsih, dampinganOf(named('Mbah Karto')))
    await visit(regency, ticket.perkara_id, 'asep')
    for (const ke of ['usul_tidak_layak', 'tidak_layak']) await verify(regency, ticket.perkara_id, ke)
    await citizen.page.goto(`${home}/pendamping/kasus`)
    await citizen.go(named('Mbah Karto'), 'Ajukan keberatan')
    await answer({ tentang: 'keputusan', isi: WHY })
    await citizen.sees('Tanyakan dulu kepada warganya')
    await fits('companion appeal')
    await answer({ setuju: 'ya' })
    await citizen.sees('Keberatan sudah dicatat')
    await grant(ticket, 'web')
  })

  testInTurn(
    'who knows only their age learns nothing from the check, and gets their status at the counter',
    async () => {
      const nama_lengkap = named('Mbah Sarinem')
      const { individu_id } = await createCitizen(regency, nama_lengkap)
      await listCitizen(regency, individu_id, '2026-01')
      await citizen.page.goto(`${home}/cek?wilayah=${DESA}`)
      await answer({ nama_lengkap, tahun: '1961' })
      assert.doesNotMatch(await citizen.read(), /Terdaftar/)
      await citizen.go('Hanya tahu umur')
      await citizen.sees('Minta dihubungi', 'Petugas memberi tiket untuk melihat status Anda.')
      await fits('age')
      await standAtCounter('rina', '/petugas/cari')
      await answer({ nama: nama_lengkap }, officer)
      await officer.go(nama_lengkap)
      await officer.go('Orangnya datang')
      await officer.page.locator('main details:has(a[href*="openAkses"]) summary').click()
      await officer.go('Beri tiket')
      await officer.send({ dikenal: 'Diantar ketua RT.' })
      const text = await officer.read()
      const [, tiket = '', pin = ''] =
        /(3201[ -]?\w{4}[ -]?\w{4}).*?(\d{3} ?\d{3})/.exec(text) ?? assert.fail(text)
      await openOwn({ tiket, pin })
      await citizen.sees('Status sekarang Terdaftar di DTSEN')
      assert.match(
        await sms(`628111000030${n}`, `STATUS ${tiket} ${pin}`),
        /^Terdaftar di DTSEN\. .*[Bb]antuan/,
      )
    },
  )

  testInBoth('a reactivation is finished only when BPJS has answered', async () => {
    await createCitizen(regency, named('Pak Marto'))
    await citizen.page.goto(`${home}/usul?untuk=diri&minta=jaminan`)
    await citizen.go('Mulai')
    await answer({ jaminan: 'darurat' })
    const ticket = await sayWho(named('Pak Marto'))
    const { perkara_id } = await caseOf(ticket)
    await act(regency, 'budi', (a) =>
      decideReaktivasi.take(a, [{ ...step(perkara_id), ke: 'didaftarkan_bpjs' }]),
    )
    await openOwn(ticket)
    await citizen.sees('Sedang diurus', 'sesudah BPJS menjawab')
    assert.doesNotMatch(await citizen.read(), /sekarang Selesai/)
    assert.doesNotMatch(await sms(`628111000040${n}`, `STATUS ${ticket.tiket} ${ticket.pin}`), /Selesai/)
    if (n === 2) return
    await act(regency, 'sistem', (a) => recordJawabanBpjs.take(a, [{ ...step(perkara_id), ke: 'aktif' }]))
    await openOwn(ticket)
    await citizen.sees('Status sekarang Selesai')
  })
}

test('a month that gives no aid names the criterion of the programme, and the appeal by SMS is about that programme', async () => {
  await runWithout(regency, [])
  const warga = await createCitizen(regency, 'Bu Tujuh')
  await listCitizen(regency, warga.individu_id, '2026-01')
  const rank = {
    keluarga_id: warga.keluarga_id,
    desil: 7,
    tanggal: '2026-07-01',
    sumber: 'dtsen',
    versi: '1',
  }
  await act(regency, 'sistem', (a) => recordDesilBulk(a, [{ ...rank, kode_kabkota: '3201' }]))
  await playMonth(regency, { periode: '2026-12', benih: 'padi menguning', dasar: 'SK 1/2026', kuota: 5 })
  const ticket = await giveTicket(warga)
  await openOwn(ticket)
  await citizen.page.locator('#bantuan-BPNT summary', { hasText: 'Dasar aturan' }).click()
  await citizen.sees('Syaratnya: peringkat kesejahteraan keluarga (desil) 1 sampai 4.')
  const say = (text: string) => sms('6281110000500', text)
  const own = `${ticket.tiket} ${ticket.pin}`
  assert.match(await say(`REASON ${own} sembako`), /^BPNT: .+ The condition: .* is 1 to 4\.$/)
  await say(`APPEAL ${own} sembako`)
  assert.match(await say(WHY), /Not sent yet/)
  assert.match(await say('YES'), /^We have your/)
  assert.deepEqual(
    (await findKeberatan(ticket)).map(({ program }) => program),
    ['BPNT'],
  )
})
