import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, afterEach, test } from 'node:test'
import { createFamily } from '../../../test/support/aid/jawaban.ts'
import { confirm, createRecipient, examine, propose, take } from '../../../test/support/aid/kelayakan.ts'
import { createCase, holderOf } from '../../../test/support/cases.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { readLetterTexts, readSmallestType, readText } from '../../../test/support/files/pdf-text.ts'
import { createOfficeClient } from '../../../test/support/office-client.ts'
import { createFive, payFive } from '../../../test/support/records/family-of-five.ts'
import { act, createRegency, DESA, type OfficerName } from '../../../test/support/regency.ts'
import { type KodeKabar, sayKabar } from '../../core/kabar/kabar.ts'
import { codesWhere } from '../../core/kabar/kabar-rules.ts'
import { insertKabar, reachKabar } from '../../core/kabar/kabar-store.ts'
import { saveTarget } from '../../core/kabar/sms-target.ts'
import type { Akomodasi } from '../../core/penduduk/akomodasi/akomodasi.ts'
import { recordNeeds } from '../../core/penduduk/akomodasi/akomodasi-store.ts'
import { recordBahasa } from '../../core/penduduk/bahasa-store.ts'
import { submitKeberatan } from '../../oversight/keberatan/submit-keberatan.ts'
import { BAHASA, listWordKeys, textOf } from '../../platform/lib/words/words.ts'
import { printSurat } from '../../records/individu/surat/print-surat-terdaftar.ts'
import { giveSurat } from '../../records/individu/surat/surat-terdaftar.ts'
import { printKartu } from './kartu/print-kartu.ts'
import { listCardFamilies } from './kartu/card-families.ts'
import { arrangeLetters } from './arrange-letters.ts'
import { readDetails } from './letter-details.ts'
import { findSurat } from './surat.ts'
import { writeEasy } from './write-easy.ts'
import { findMonthTold } from '../../core/kabar/find-told.ts'

// Letters in their reader's own form: how they look, who carries them, and when they have arrived.
const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const ask = createOfficeClient(regency)
const { owner } = testDb
const TODAY = '2026-11-10T09:00:00+07:00'
const FOLD_CM = 5
afterEach(async () => {
  await owner.query("update kabar set status = 'batal', sampai_pada = null")
  await testDb.setJam(TODAY)
})

type Person = { individu_id: string }

/** As her own key does: no officer of the social office records it. */
function need({ individu_id }: Person, said: Partial<Akomodasi>): Promise<void> {
  const entry = { akomodasi_id: randomUUID(), individu_id, kode_kabkota: '3201', perkara_id: null }
  return act(regency, 'sistem', (a) => recordNeeds(a, [{ ...entry, taraf: 'tetap', ...said }]))
}

function notify(people: readonly Person[], kode: KodeKabar): Promise<void> {
  const about = { kode, pembawa: 'desa', periode: '2026-11', kode_desa: DESA, kode_kabkota: '3201' } as const
  const notices = people.map(({ individu_id }) => ({ ...about, individu_id }))
  return act(regency, 'sistem', (a) => insertKabar(a, notices))
}

const pageOf = async (who: OfficerName) => (await ask(who, 'GET', '/petugas/kabar')).body

async function print(who: OfficerName, query = '') {
  const cetakan_id = randomUUID()
  const answer = await ask(who, 'GET', `/petugas/kabar/surat.pdf?cetakan=${cetakan_id}${query}`)
  assert.equal(answer.statusCode, 200, answer.body)
  return { cetakan_id, pdf: answer.rawPayload, text: readLetterTexts(answer.rawPayload).join('\n') }
}

const printForVillages = () => print('budi', '&untuk=desa')

async function hand(who: OfficerName, sent: object, tindakan = 'handCetakan'): Promise<string> {
  return (await ask(who, 'POST', `/api/v1/kabar/${tindakan}`, { peristiwa_id: randomUUID(), ...sent })).body
}

async function hasArrived({ individu_id }: Person): Promise<boolean> {
  const arrived = "select from kabar where individu_id = $1 and status = 'sampai' and kanal = 'surat'"
  return (await owner.query(arrived, [individu_id])).rowCount !== 0
}

for (const [needs, smallest] of [
  [[], 12],
  [['huruf_besar'], 18],
  [['mudah'], 12],
  [['mudah', 'huruf_besar'], 18],
] as const)
  test(`a grant and a refusal for [${needs.join()}] say what the twin’s say, in ${smallest} points or more`, async () => {
    const family = await createFive(regency, `Dapat ${needs.length}${smallest}`, { desil: 1 })
    await payFive(regency, family, 'BPNT', [])
    const mother = { individu_id: family.of('Ibu') }
    await need(mother, { needs, isShared: true })
    await notify([mother], 'penetapan.hasil')
    const { warga } = await createCase(regency, `Bu Tolak ${needs.length}${smallest}`, 'tidak_layak')
    await need(warga, { needs, isShared: true })
    const { pdf, text } = await printForVillages()
    assert.match(
      text,
      /\(BPNT\): Ditetapkan, menunggu NIK Rp200\.000 .*Tunjukkan KTP atau KK kepada pengantar/,
    )
    assert.match(text, /Belum memenuhi syarat Alasannya: .*22 Desember 2026/)
    assert.ok(Math.min(...readSmallestType(pdf)) >= 12)
    // the first page is the delivery sheet
    const sizes = readSmallestType(pdf, FOLD_CM).slice(1)
    assert.ok(
      sizes.every((size) => size >= smallest && size <= 20),
      sizes.join(),
    )
    const sheets = readText(pdf).slice(1)
    assert.ok(
      sheets.every((one) => one.startsWith('Kabar untuk ')),
      'each sheet says whose it is',
    )
    const easy = sheets.filter((one) => /Anda mendapat .*BPNT|tidak disetujui kali ini/.test(one))
    assert.equal(easy.length, needs[0] === 'mudah' ? 2 : 0)
    for (const one of easy) {
      assert.ok((sizes[sheets.indexOf(one)] ?? 0) >= 14)
      assert.match(one, /Lembar 1 dari [2-9]$/)
    }
    assert.equal(/Mengapa\?.*Tidak setuju\?.*waktu sampai 22 Desember 2026/.test(text), easy.length > 0)
  })

test('a letter too long for one sheet takes a second, in 12 points', async () => {
  const family = await createFamily(regency, 'Panjang', DESA)
  const codes = codesWhere(({ kind, isPrivate }) => kind !== 'news' && !isPrivate)
  for (const kode of codes) await notify([family], kode as KodeKabar)
  const { pdf } = await printForVillages()
  assert.deepEqual(readSmallestType(pdf), [12, 12, 12])
  assert.match(readText(pdf)[2] ?? '', /^Kabar untuk Panjang .*Lembar 2 dari 2$/)
})

test('every kind of letter has easy words in every language, in sentences under fifteen words', async () => {
  const person = await createFamily(regency, 'Mudah', DESA)
  await notify([person], 'individu.berubah')
  await act(regency, 'rina', async (a) => {
    const [letter = assert.fail()] = await arrangeLetters(a, await findSurat(a))
    const details = { ...(await readDetails(a, [letter])), isByOffice: true }
    for (const kode of codesWhere(({ kind }) => kind !== 'news') as KodeKabar[])
      for (const bahasa of BAHASA) {
        const rows = writeEasy(bahasa, { ...letter, notices: [{ ...letter.first, kode }] }, details)
        assert.ok(rows.length >= 2, `${kode} ${bahasa}`)
        const [first = ''] = sayKabar(bahasa, kode).split(/(?<=[.?]) /)
        assert.ok(rows[0]?.tebal || rows[0]?.baris[0] === first, `${kode} ${bahasa} loses its news`)
        assert.ok(rows.flatMap(({ baris }) => baris).every((one) => one.split(' ').length < 15))
      }
  })
  const texts = listWordKeys()
    .filter((key) => key.startsWith('suratMudah.'))
    .flatMap((key) => BAHASA.map((bahasa) => textOf(bahasa, key)))
  assert.deepEqual(
    texts.flatMap((text) => text.split(/[.?] /)).filter((one) => one.split(' ').length >= 15),
    [],
  )
})

test('without her consent the village neither prints her thicker letter nor carries it; with it, it does both', async () => {
  const [secret, open] = [
    await createFamily(regency, 'Diam', DESA),
    await createFamily(regency, 'Terang', DESA),
  ]
  await need(secret, { needs: ['mudah'] })
  await need(open, { needs: ['mudah', 'isyarat'], isShared: true })
  await notify([secret, open], 'usulan.perlu_dilengkapi')
  assert.match(await pageOf('rina'), /^(?![^]*Diam)[^]*Terang[^]*juru bahasa isyarat/)
  const own = await print('rina')
  assert.match(own.text, /^Kabar untuk Terang .*Kami perlu sesuatu dari Anda[^\n]*$/)
  await hand('rina', { cetakan_id: own.cetakan_id })
  assert.doesNotMatch((await printForVillages()).text, /Diam/)
  // as an earlier version stored it
  await owner.query("update kabar set antar = 'tertutup' where antar = 'dinas'")
  assert.doesNotMatch((await printForVillages()).text, /Diam/)
  const { cetakan_id, text } = await print('budi')
  assert.match(text, /^Kabar untuk Diam .*Kami perlu sesuatu dari Anda[^\n]*$/)
  assert.doesNotMatch(await pageOf('rina'), /Diam/)
  await hand('budi', { cetakan_id })
  assert.deepEqual([await hasArrived(secret), await hasArrived(open)], [true, true])
})

test('a letter says what has changed and sends nobody to an office; what is private comes closed, to her alone', async () => {
  const family = await createFamily(regency, 'Ubah', DESA, { others: ['Lilis'] })
  const record = async (tindakan: string, { individu_id }: Person, sent: object): Promise<void> => {
    const said = {
      peristiwa_id: randomUUID(),
      individu_id,
      mulai: '2026-11-10',
      bukti: 'Kunjungan.',
      ...sent,
    }
    const { statusCode, body } = await ask('budi', 'POST', `/api/v1/individu/${tindakan}`, said)
    assert.equal(statusCode, 200, body)
  }
  await record('correctIndividu', family, { menurut: 'dokumen', tempat_lahir: 'Bogor' })
  await record('correctIndividu', family, { menurut: 'dokumen', tempat_lahir: 'Garut' })
  await record('recordKepergian', family.others[0] ?? family, { kepergian: 'pekerja_migran' })
  await record('recordKehamilan', family.others[0] ?? family, {
    mulai: undefined,
    perkiraan_lahir: '2027-03-01',
  })
  const { text } = await print('rina')
  assert.match(text, /berubah pada 10 November 2026\. Tempat lahir Anda diubah\..*Beri tahu pengantar surat/)
  assert.doesNotMatch(text, /Lilis|Garut/)
  const closed = await printForVillages()
  assert.match(closed.text, /^Kabar untuk Lilis (?!.*kehamilan).*sedang tidak tinggal di rumah/m)
  assert.match(closed.text, /^Kabar untuk Lilis (?!.*di rumah).*Catatan kehamilan Anda diubah/m)
  const { body } = await ask('rina', 'GET', `/petugas/kabar?cetakan=${closed.cetakan_id}`)
  assert.equal(body.match(/hanya kepada orangnya/g)?.length, 1, 'her family takes the letter of her absence')
  assert.doesNotMatch(body + (await print('rina')).text, /tinggal di rumah|kehamilan|Ada perubahan/)
})

test('each private change is printed once, under its own day', async () => {
  const { others } = await createFamily(regency, 'Tunggu', DESA, { others: ['Rantau'] })
  for (const [tindakan, mulai, more] of [
    ['recordKepergian', '2026-11-10', { kepergian: 'pekerja_migran' }],
    ['recordKepulangan', '2026-11-13', {}],
  ] as const) {
    await testDb.setJam(`${mulai}T09:00:00+07:00`)
    const said = {
      peristiwa_id: randomUUID(),
      individu_id: others[0]?.individu_id,
      mulai,
      bukti: 'Kunjungan.',
    }
    const { statusCode, body } = await ask('budi', 'POST', `/api/v1/individu/${tindakan}`, {
      ...said,
      ...more,
    })
    assert.equal(statusCode, 200, body)
  }
  const { text } = await printForVillages()
  assert.deepEqual(text.match(/berubah pada \d+|tidak tinggal di rumah|sudah pulang/g), [
    'berubah pada 10',
    'tidak tinggal di rumah',
    'berubah pada 13',
    'sudah pulang',
  ])
})

test('every closed result goes on paper after its SMS, so that an envelope tells no refusal', async () => {
  const codes = codesWhere(({ closed }) => closed === 'result') as KodeKabar[]
  for (const [n, kode] of codes.entries()) {
    const { individu_id } = await createFamily(regency, `Ponsel ${n}`, DESA)
    const target = { individu_id, kode_kabkota: '3201', nomor: `628000001${10 + n}` }
    await act(regency, 'rina', (a) => saveTarget(a, [target]))
    await notify([target], kode)
  }
  await owner.query("update kabar set status = 'terkirim' where kanal = 'sms' and status = 'antre'")
  // these notices have no case, so a rule that depends on the outcome would print none
  const { text } = await printForVillages()
  assert.ok(codes.includes('keberatan.dikabulkan') && codes.includes('keberatan.ditolak'))
  assert.deepEqual(
    codes.filter((_, n) => !text.includes(`Ponsel ${n} `)),
    [],
  )
})

test('a refusal that is to be read out arrives when the office records that, and the time to appeal starts then', async () => {
  const { warga, perkara_id: akar_id } = await createCase(regency, 'Pak Netra', 'tidak_layak')
  await act(regency, 'rina', (a) => recordBahasa(a, [warga.individu_id], 'su'))
  await need(warga, { needs: ['dibacakan'], isShared: true })
  await act(regency, 'budi', (a) => reachKabar(a, [{ ...warga, perkara_id: akar_id }]))
  assert.doesNotMatch((await pageOf('rina')) + (await printForVillages()).text, /Netra/)
  const { cetakan_id, text } = await print('budi')
  assert.match(text, /Belum memenuhi syarat Alasannya: /)
  const page = await pageOf('budi')
  assert.match(page, /Bacakan seluruh surat dalam bahasa Sunda/)
  assert.match(await hand('budi', { cetakan_id }), /"diserahkan":0,"masih_menunggu":1/)
  await testDb.setJam('2027-02-01T09:00:00+07:00')
  const sudah_dibacakan = /name="sudah_dibacakan" value="([\w-]+)/.exec(page)?.slice(1)
  assert.match(await hand('budi', { cetakan_id, sudah_dibacakan }), /"diserahkan":1}/)
  const contest = () =>
    take(regency, randomUUID(), holderOf(akar_id), submitKeberatan, { akar_id, kanal: 'web', isi: 'Keliru.' })
  await testDb.setJam('2027-04-01T09:00:00+07:00')
  await need(warga, { needs: ['dibacakan', 'mudah'] })
  await assert.rejects(contest(), { code: 'keberatan.lewat_waktu' }, 'a later need reopens nothing')
  await testDb.setJam('2027-03-01T09:00:00+07:00')
  await contest()
})

test('a month’s refusal is contested from its letter’s arrival, in whatever form', async () => {
  const [twin, own] = [
    await createFamily(regency, 'Kembar', DESA),
    await createFamily(regency, 'Rabun', DESA),
  ]
  await need(own, { needs: ['huruf_besar'], isShared: true })
  await notify([twin, own], 'penetapan.hasil')
  const month = { program: 'PKH', periode: '2026-11', waktu: new Date(TODAY) }
  const toldOf = ({ individu_id }: Person) =>
    act(regency, 'budi', (a) => findMonthTold(a, { individu_id, kode_kabkota: '3201' }, month))
  assert.deepEqual([await toldOf(twin), await toldOf(own)], [null, null])
  assert.doesNotMatch(await pageOf('rina'), /Rabun/, 'the village has nothing to carry yet')
  const { cetakan_id } = await printForVillages()
  await testDb.setJam('2026-11-16T09:00:00+07:00')
  await hand('rina', { cetakan_id })
  for (const one of [twin, own]) assert.deepEqual(await toldOf(one), new Date('2026-11-16T09:00:00+07:00'))
})

test('an ordinary print starts no time to answer for her, and a later need does not start it again', async () => {
  const person = await createRecipient(regency, 'Bu Ulur')
  const perkara_id = await examine(regency, 'Bu Ulur')
  await propose(regency, perkara_id)
  const twin = await createFamily(regency, 'Biasa', DESA)
  await notify([twin], 'individu.berubah')
  const ordinary = await print('rina')
  await testDb.setJam('2026-11-25T09:00:00+07:00')
  await need(person, { needs: ['mudah'], isShared: true })
  const { rows } = await owner.query(
    "select kabar_id from kabar where status = 'antre' and antar is not null",
  )
  assert.match(await hand('rina', { kabar_id: [rows[0].kabar_id] }, 'handKabar'), /"masih_menunggu":1/)
  await hand('rina', { cetakan_id: ordinary.cetakan_id })
  assert.deepEqual([await hasArrived(twin), await hasArrived(person)], [true, false])
  await need(person, { needs: [] })
  await need(person, { needs: ['mudah'], isShared: true })
  const { cetakan_id, text } = await print('rina')
  assert.match(
    text,
    /agar Program Sembako \(BPNT\) untuk Anda dihentikan.*Mengapa\?.*belum ada yang berubah.*14 hari sejak surat ini sampai/,
  )
  await need(person, { needs: ['huruf_besar', 'dibacakan'] })
  await hand('rina', { cetakan_id })
  await assert.rejects(confirm(regency, perkara_id), { code: 'kelayakan.belum_waktunya' })
  await testDb.setJam('2026-12-10T09:00:00+07:00')
  // her time is over: only the meeting in her way is still missing
  await assert.rejects(confirm(regency, perkara_id), { code: 'akomodasi.belum_terpenuhi' })
})

test('her letter leaves the family’s envelope when she is to be seen alone, and only a confirmed supporter gets one', async () => {
  const family = await createFamily(regency, 'Karto', DESA, { others: ['Sumi', 'Tono', 'Wati'] })
  const [sumi = family, tono = family, wati = family] = family.others
  const supporter = { nama: 'Bu Kader', telepon: null, isConfirmed: true }
  await need(sumi, {
    needs: ['sendirian', 'pendamping'],
    supporter: { ...supporter, nama: 'Kakak' },
    isShared: true,
  })
  await need(tono, { needs: ['pendamping'], supporter })
  await need(wati, { needs: ['pendamping'], supporter: { ...supporter, nama: 'Paman', isConfirmed: false } })
  await notify([family, ...family.others], 'individu.berubah')
  assert.match((await print('rina')).text, /^Kabar untuk keluarga Karto (?!.*(Sumi|Tono)).*Wati[^\n]*$/)
  assert.doesNotMatch(await pageOf('rina'), /Sumi|Tono|Paman|sendirian/)
  const page = await pageOf('budi')
  assert.match(page, /Sumi[^]*Temui sendirian/)
  assert.deepEqual(page.match(/Serahkan kepada pendampingnya, [\w ]+/g), [
    'Serahkan kepada pendampingnya, Bu Kader',
  ])
  const { cetakan_id, text } = await print('budi')
  assert.match(text, /^Kabar untuk Sumi .*Ada perubahan pada data Anda/)
  assert.match(await hand('budi', { cetakan_id }), /"diserahkan":2/)
})

test('her card and her proof letter are in large print, where their printer may know the need', async () => {
  const { individu_id } = await createRecipient(regency, 'Mbah Rabun')
  await need({ individu_id }, { needs: ['huruf_besar'] })
  const alamat = 'https://setara.example'
  const printBoth = (who: OfficerName) =>
    act(regency, who, async (a) => {
      const { family, tempat } =
        (await listCardFamilies(a, DESA)).find((one) => one.individu_id === individu_id) ?? assert.fail()
      const order = { peristiwa_id: randomUUID(), kode_desa: DESA, tempat, untuk: family }
      const proof = await giveSurat(a, individu_id, { isNew: false })
      const both = [
        await printKartu(a, order, { alamat, desa: 'Pondok' }),
        await printSurat(proof, { keystore: a.keystore, alamat }),
      ]
      return both.map((pdf) => Math.min(...readSmallestType(pdf)))
    })
  assert.deepEqual(await printBoth('budi'), [18, 18])
  assert.deepEqual(await printBoth('rina'), [11, 13])
})
