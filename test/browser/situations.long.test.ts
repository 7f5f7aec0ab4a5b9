import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { runPindah } from '../../src/benefits/pbi/move-insured.ts'
import { recordDesilBulk } from '../../src/core/penduduk/hunian/hunian-store.ts'
import { nomorSementara } from '../../src/core/penduduk/individu.ts'
import { tickedKriteria } from '../../src/core/penduduk/keluarga/keluarga.ts'
import { findFakta } from '../../src/core/penduduk/open-individu.ts'
import { recordHunian262 } from '../../src/core/penduduk/hunian/record-hunian.ts'
import { recordKunjungan } from '../../src/benefits/kelayakan/record-kunjungan.ts'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import { openAkses } from '../../src/records/individu/akses.ts'
import { joinKeluarga } from '../../src/records/individu/keluarga/change-keluarga.ts'
import { correctIndividu } from '../../src/records/individu/correct-individu.ts'
import { answerPindah, findOpenPindah } from '../../src/records/individu/pindah/move-regency.ts'
import { recordPindahKeluar } from '../../src/records/individu/pindah/record-pindah.ts'
import { followWaiting } from '../../src/records/perubahan/follow-perubahan.ts'
import { assertFit } from '../support/axe.ts'
import { caseWeb } from '../support/citizen/case-web.ts'
import { openChromium } from '../support/chromium.ts'
import { createSampleApp } from '../support/citizen/citizen-app.ts'
import { createTestDatabase } from '../support/database.ts'
import { send } from '../support/aid/ministry.ts'
import { createOfficeApp, doorsOf, tokenOf } from '../support/office-client.ts'
import {
  act,
  actor,
  appointElsewhere,
  type Citizen,
  createCitizen,
  createRegency,
  DESA,
  DESA_LAIN,
  type OfficerName,
} from '../support/regency.ts'
import { DOKUMEN_SAMPLE } from '../support/acts/without.ts'
import { Clerk } from './clerk.ts'
import { listSetUps } from './set-ups.ts'

// What people report most, from the front page or their own case to the changed record.
const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const { setara } = regency
const office = createOfficeApp(doorsOf(regency))
const site = createSampleApp({ setara, cases: caseWeb(setara) })
const desk = await office.listen({ port: 0, host: '127.0.0.1' })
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
const SINCE = { mulai: '2026-11-02', bukti: 'Dilihat di loket.' }
const SURE = { bukti: 'Ditelepon, lalu datang dengan KTP.' }
const faktaOf = ({ individu_id }: Citizen) => act(regency, 'budi', (a) => findFakta(a, individu_id))

interface Ticket {
  tiket: string
  pin: string
}

async function answer(fields: Readonly<Record<string, string>>, beside = ''): Promise<void> {
  await citizen.enter(fields)
  const field = beside || Object.keys(fields)[0]
  await (field ? citizen.pressBy(field) : citizen.press('main form[method=post] button'))
}

/** From the front page to the question after who they are. */
async function begin(link: string, nama_lengkap: string, more: Readonly<Record<string, string>> = {}) {
  const { keliru, desa = DESA, ...own } = more
  await citizen.page.goto(home)
  await citizen.go('Ada yang keliru', link, 'Mulai')
  if (keliru) await answer({ keliru })
  await answer({ cari: desa })
  await answer({ wilayah: desa })
  const born = { hari: '17', bulan: '8', tahun: '1961' }
  await answer({ alamat_jenis: 'tetap', nama_lengkap, ...born, punya_nik: 'lupa', ...own })
}

async function readTicket(): Promise<Ticket> {
  const [tiket = '', pin = ''] = await citizen.page.locator('strong.kode').allInnerTexts()
  return { tiket: tiket.replaceAll('-', ''), pin }
}

async function finish(): Promise<Ticket> {
  await assertFit(citizen.page, 'answers')
  await citizen.go('Kirim permintaan')
  return readTicket()
}

async function openOwn({ tiket, pin }: Ticket): Promise<void> {
  await citizen.page.goto(`${home}/kasus`)
  await answer({ tiket, pin })
  await citizen.unfoldParts()
}

/** The ticket for one's own data, as the counter hands it out. */
async function openOwnData({ individu_id }: Citizen): Promise<Ticket> {
  const id = uuidFrom('akses', individu_id)
  const said = { perkara_id: id, peristiwa_id: id, individu_id, dikenal: 'KTP' }
  const [made] = await act(regency, 'budi', (a) => openAkses.take(a, [{ ...said, ke: 'diserahkan' }]))
  const key = { tiket: made?.hasil?.tiket ?? '', pin: made?.hasil?.pin ?? '' }
  await openOwn(key)
  return key
}

/** A report from her own page has no receipt: it stands under her key. */
async function findReport(key: Ticket): Promise<Ticket> {
  const query = 'select tiket from tiket where kunci = $1 and asal_id is not null'
  return (await testDb.owner.query(query, [key.tiket])).rows[0]
}

async function openReport(): Promise<void> {
  await citizen.press(citizen.page.locator('#kunci button').first())
  await citizen.unfoldParts()
}

async function sitAs(who: OfficerName, path: string): Promise<void> {
  await officer.page.context().addCookies([{ name: 'petugas', value: tokenOf(who), url: desk }])
  await officer.page.goto(desk + path)
}

async function openAtDesk({ tiket }: Ticket): Promise<void> {
  const { rows } = await testDb.owner.query('select perkara_id from tiket where tiket = $1', [tiket])
  await sitAs('budi', `/petugas/kasus/${rows[0].perkara_id}`)
}

async function take(langkah: string, fields: Readonly<Record<string, string>>): Promise<void> {
  await officer.page.locator(`input[value="${langkah}"]`).check({ force: true })
  await officer.send(fields)
}

async function createFamily(nama: string): Promise<[Citizen, Citizen, Citizen]> {
  const [ibu, anak, kakek] = [
    await createCitizen(regency, `Ibu ${nama}`),
    await createCitizen(regency, `Anak ${nama}`),
    await createCitizen(regency, `Kakek ${nama}`),
  ]
  for (const [{ individu_id }, hubungan_keluarga] of [
    [anak, 4],
    [kakek, 7],
  ] as const) {
    const member = { individu_id, nomor_anggota: nomorSementara(ibu.individu_id), hubungan_keluarga }
    await send(regency, 'budi', joinKeluarga, { ...SINCE, ...member })
  }
  return [ibu, anak, kakek]
}

function rank({ keluarga_id }: Citizen, desil: number, tanggal: string) {
  const row = { keluarga_id, desil, tanggal, sumber: 'dtsen', versi: tanggal, kode_kabkota: '3201' }
  return act(regency, 'sistem', (a) => recordDesilBulk(a, [row]))
}

/** The family's open visit, as the field officer records it. */
async function visit({ keluarga_id }: Citizen, found: object): Promise<void> {
  const { rows } = await testDb.owner.query(
    'select kunjungan_id from kunjungan_keluarga where keluarga_id = $1 and hasil is null',
    [keluarga_id],
  )
  await send(regency, 'asep', recordKunjungan, { ...rows[0], mulai: '2026-11-10', ...found })
  await followWaiting(setara, actor('sistem'))
}

for (const { n, testInBoth, testInTurn } of listSetUps(regency)) {
  const named = (nama: string) => `${nama} ${n === 1 ? 'Lestari' : 'Wijaya'}`

  testInTurn('a mother and her child move to another village, and the grandfather stays', async () => {
    const [ibu, anak, kakek] = await createFamily(named('Sari'))
    await begin('Perbaiki data saya', named('Ibu Sari'), { keliru: 'pindah' })
    await answer({ desa_lain: 'sukamaju', alamat_baru: 'Gang Mawar 5' })
    await citizen.sees('Yang mana?')
    await answer({ desa_lain: 'sukamaju jongol' })
    await answer({ ikut: 'sebagian', siapa: 'anak saya' })
    const ticket = await finish()
    await openAtDesk(ticket)
    await officer.sees(/Tinggal sekarang di Sukamaju, Jonggol/, 'sebagian keluarga: anak saya')
    await officer.page.locator('input[value="movePerubahan.diubah"]').check({ force: true })
    await officer.unfold('Siapa yang ikut')
    await officer.send({ ...SURE, anggota_ikut: anak.individu_id })
    const now = await Promise.all([ibu, anak, kakek].map(faktaOf))
    assert.deepEqual(
      now.map((one) => [one.kode_desa === DESA, one.alamat]),
      [
        [false, 'Gang Mawar 5'],
        [false, 'Gang Mawar 5'],
        [true, null],
      ],
    )
    await openOwn(ticket)
    await citizen.sees(
      'Sudah diperbaiki',
      'Sekarang tertulis Gang Mawar 5, Sukamaju, Jonggol, Kabupaten Bogor; bersama 1',
    )
  })

  testInTurn('an address in another village is a move, and is never stored in the old one', async () => {
    const warga = await createCitizen(regency, named('Pak Umar'))
    await begin('Perbaiki data saya', named('Pak Umar'), {
      keliru: 'alamat',
      desa: DESA_LAIN,
      alamat: 'RT 3',
    })
    await answer({ ikut: 'sendiri' })
    await answer({ desa_lain: DESA })
    await answer({ salah: '' })
    await openAtDesk(await finish())
    await take('movePerubahan.diubah', SURE)
    const { kode_desa, alamat } = await faktaOf(warga)
    assert.deepEqual([kode_desa, alamat], [DESA_LAIN, 'RT 3'])
  })

  testInBoth('a move to another regency is corrected only when it was carried out', async () => {
    const [ibu] = await createFamily(named('Tini'))
    const village = n === 1 ? '3301012001' : '3471011001'
    const tarno = n === 1 ? await appointElsewhere(regency, 'tarno', '3301') : null
    await begin('Perbaiki data saya', named('Ibu Tini'), { keliru: 'pindah' })
    await answer({ desa_lain: village, alamat_baru: 'Jalan Melati 2' })
    await answer({ ikut: 'sekeluarga' })
    const ticket = await finish()
    await openAtDesk(ticket)
    await take('movePerubahan.menunggu_pindah', { ...SURE, kata: 'Bawa surat pindah dari Dukcapil.' })
    await openOwn(ticket)
    await citizen.sees('Pindah sedang diurus', 'Bawa surat pindah', 'Langkah berikutnya paling lambat')
    if (tarno) {
      const pindah_id = (await act(regency, tarno, findOpenPindah))[0]?.[0]?.pindah_id ?? ''
      const agreed = {
        peristiwa_id: uuidFrom(pindah_id),
        pindah_id,
        setuju: true,
        kode_desa: village,
        ...SURE,
      }
      await act(regency, tarno, (a) => answerPindah.call(a, agreed))
    } else {
      await openAtDesk(ticket)
      await officer.go('Catat surat pindahnya')
      await officer.sees('Catat pindah keluar daerah')
      const letter = { ...DOKUMEN_SAMPLE, mulai: SINCE.mulai, sekeluarga: true, kode_kabkota_tujuan: '3471' }
      for (const who of ['budi', 'hendra'] as const)
        await send(regency, who, recordPindahKeluar, { ...letter, individu_id: ibu.individu_id })
    }
    await runPindah(setara, actor('sistem'))
    await openOwn(ticket)
    await citizen.sees(
      'Sudah diperbaiki',
      tarno ? /Sekarang tertulis Jalan Melati 2, .*Cilacap/ : 'Pindah ke Kota Yogyakarta',
    )
  })

  testInTurn(
    'the facts behind a decile are shown and contested, visited, handed on and ranked again',
    async () => {
      const warga = await createCitizen(regency, named('Bu Darmi'))
      const seen = {
        ...tickedKriteria(['listrik_450']),
        lantai_tanah: false,
        keluarga_id: warga.keluarga_id,
        lantai: 2,
      }
      const source = { sumber: 'dtsen', tanggal_sumber: '2025-03-01', kode_kabkota: '3201' }
      await act(regency, 'sistem', (a) => recordHunian262(a, [{ ...seen, ...source }]))
      await rank(warga, 7, '2026-07-01')
      const key = await openOwnData(warga)
      await citizen.sees('7 dari 10', 'Keadaan lain Lantai lebih baik dari semen kasar', 'Lantai: Keramik')
      await citizen.unfold('Desil tidak sesuai')
      await assertFit(citizen.page, 'own data')
      await answer({ keadaan: 'lantai_tanah', isi: 'Rumah keramik itu milik majikan.' })
      const ticket = await findReport(key)
      const sent = { ...SURE, pengunjung_id: actor('asep').petugas_id ?? '' }
      await openAtDesk(ticket)
      await officer.sees('milik majikan', /Keadaannya, menurut orangnya Lantai tanah/, 'Desil 7')
      await take('visitPerubahan.menunggu_kunjungan', sent)
      await visit(warga, { hasil: 'tidak_ditemukan' })
      await openAtDesk(ticket)
      await take('visitPerubahan.menunggu_kunjungan', sent)
      await visit(warga, { hasil: 'ditemui', kriteria: { lantai_tanah: true } })
      await openAtDesk(ticket)
      await officer.tick('Serahkan hasil kunjungan')
      await officer.send({ kata: 'Diserahkan ke BPS dengan surat 460/12.' })
      if (n === 1) await sitAs('ratna', '/petugas/desil')
      if (n === 1) await officer.sees('menunggu peringkat baru: 1 keluarga', 'Lantai tanah')
      await rank(warga, 6, '2026-10-01')
      await followWaiting(setara, actor('sistem'))
      await openOwn(key)
      await citizen.sees('Tercatat Lantai rumah dari tanah')
      await openReport()
      await citizen.sees('Menunggu peringkat baru', 'surat 460/12')
      await rank(warga, 2, '2026-11-10')
      await followWaiting(setara, actor('sistem'))
      await openOwn(key)
      await citizen.sees('2 dari 10')
      await openReport()
      await citizen.sees('Peringkat baru sudah ada')
      assert.doesNotMatch(await citizen.read(), /(?<!minta )diperbaiki|Sekarang tertulis/)
    },
  )

  testInTurn(
    'from the front page, a stranger reads nothing about the family whose decile they contest',
    async () => {
      await rank(await createCitizen(regency, named('Pak Haji')), 9, '2026-07-01')
      await begin('Perbaiki data saya', named('Pak Haji'), { keliru: 'desil' })
      await answer({ keadaan: 'tanpa_jamban' })
      await answer({ kisah: '' })
      const ticket = await finish()
      await openOwn(ticket)
      assert.doesNotMatch(await citizen.read(), /dari 10|Data di balik/)
      await openAtDesk(ticket)
      await officer.sees('Desil 9', 'Tidak punya jamban')
    },
  )

  testInTurn(
    'money that did not come has a person, an owner and a date, and is corrected only once it is paid',
    async () => {
      const warga = await createCitizen(regency, named('Bu Ningsih'))
      await begin('Uang bantuan tidak sampai', named('Bu Ningsih'))
      await answer({ kisah: 'PKH Oktober belum masuk.', telepon: '081234567890' })
      const ticket = await finish()
      await openOwn(ticket)
      await citizen.sees('Ditangani oleh Petugas Dinas Sosial', 'paling lambat: 13 November 2026')
      await openAtDesk(ticket)
      await officer.sees('Yang tercatat', 'PKH Oktober belum masuk.', '081234567890')
      await assert.rejects(take('checkPerubahan.diubah', { ...SURE, menurut: 'warga' }))
      await officer.sees('belum berubah di register')
      await take('tracePerubahan.ditelusuri', { kata: 'Ditanyakan ke BRI Cibinong.' })
      await testDb.owner.query(
        `insert into pembayaran (pembayaran_id, program, periode, keadaan, tanggal, jumlah, keluarga_id, berkas_id, kode_kabkota)
       values ($1, 'PKH', '2026-10', 'dibayar', '2026-11-10', 600000, $1, $1, '3201')`,
        [warga.keluarga_id],
      )
      await openAtDesk(ticket)
      await officer.sees('Laporan pembayaran')
      await take('checkPerubahan.diubah', { ...SURE, menurut: 'warga' })
      await openOwn(ticket)
      await citizen.sees('Sekarang tertulis PKH Oktober 2026: menurut programnya dibayar Rp600.000')
    },
  )

  testInTurn("a NIK that somebody else's record holds comes back to its owner", async () => {
    const nik = `320101570861000${n}`
    const [owner, other] = [
      await createCitizen(regency, named('Bu Asli')),
      await createCitizen(regency, named('Pak Lain')),
    ]
    const correct = (who: Citizen, change: object) =>
      send(regency, 'budi', correctIndividu, {
        ...SINCE,
        menurut: 'dokumen',
        individu_id: who.individu_id,
        ...change,
      })
    await correct(other, { nik, tanggal_lahir: '1980-01-02' })
    await begin('Perbaiki data saya', named('Bu Asli'), { keliru: 'nik_dipakai', punya_nik: 'ada' })
    await answer({ nik })
    await answer({ kisah: 'Kata bank, NIK saya atas nama orang lain.' })
    const ticket = await finish()
    await openAtDesk(ticket)
    await officer.sees(`NIK ${nik} tercatat pada ${named('Pak Lain')}`)
    await correct(other, { kosongkan: ['nik'] })
    await correct(owner, { nik })
    await take('checkPerubahan.diubah', { ...SURE, menurut: 'dokumen' })
    await openOwn(ticket)
    await citizen.sees(`Sekarang tertulis NIK: ${nik}`)
  })

  testInTurn(
    'a wrong flag is reported from the own page; an answer that changes nothing says so, and can be appealed',
    async () => {
      const key = await openOwnData(await createCitizen(regency, named('Mbah Kromo')))
      await citizen.unfold('Uang tidak sampai')
      await answer({ kolom: 'ditandai' })
      await citizen.sees('Ceritakan dulu')
      await answer({ isi: 'Saya disebut ikut judi online. Saya tidak punya HP.' })
      const ticket = await findReport(key)
      await openAtDesk(ticket)
      await officer.sees('Keliru ditandai', 'dari halaman kasusnya sendiri')
      await assertFit(officer.page, 'report')
      await take('tracePerubahan.dijawab', { kata: 'Di register tidak ada tanda itu.' })
      await openOwn(key)
      await openReport()
      await citizen.sees('Sudah dijawab', 'tidak ada tanda itu', 'Ajukan keberatan')
      assert.doesNotMatch(await citizen.read(), /(?<!minta )diperbaiki|Sekarang tertulis/)
    },
  )
}

test('at 320 px the header shows WhatsApp and SMS, and the rights page sends a bribe to the complaint', async () => {
  await citizen.page.goto(`${home}/bantuan/hak`)
  await citizen.page.click('.kontak summary')
  const shown = await citizen.page.locator('header .kontak li:visible').allInnerTexts()
  assert.match(shown.join(' '), /Telepon.*WhatsApp.*SMS/s)
  await assertFit(citizen.page, 'rights')
  await citizen.page.keyboard.press('Escape')
  await citizen.sees('Ada yang meminta uang? Sampaikan pengaduan.')
  await citizen.go('Sampaikan pengaduan')
  assert.equal(new URL(citizen.page.url()).pathname, '/aduan')
})
