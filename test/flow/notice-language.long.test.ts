import assert from 'node:assert/strict'
import { after, beforeEach, test } from 'node:test'
import { SmsDesk } from '../../src/channels/citizen/sms/answer-sms.ts'
import { CheckLimits } from '../../src/channels/citizen/check/check-limits.ts'
import { StatusCheck } from '../../src/channels/citizen/check/check-store.ts'
import { sendKabar } from '../../src/channels/citizen/sms/gateway/send-sms.ts'
import { SmppLink } from '../../src/channels/citizen/sms/gateway/smpp-link.ts'
import { type KodeKabar, sayKabar } from '../../src/core/kabar/kabar.ts'
import { KABAR_RULES } from '../../src/core/kabar/kabar-rules.ts'
import { CariDesa } from '../../src/core/wilayah/village-search.ts'
import { loadWilayah } from '../../src/core/wilayah/wilayah.ts'
import { uuid7 } from '../../src/platform/lib/uuid.ts'
import { addressOf, BAHASA, type Bahasa, formatText, textOf } from '../../src/platform/lib/words/words.ts'
import { fillQuestions, openCase, Reader, receiptOf } from '../support/browser.ts'
import { caseWeb } from '../support/citizen/case-web.ts'
import { verify, visit } from '../support/cases.ts'
import { createTestDatabase } from '../support/database.ts'
import { createNotices } from '../support/citizen/notices.ts'
import { createOfficeClient } from '../support/office-client.ts'
import { createPasangan, mergePasangan, unmergePasangan } from '../support/records/pasangan.ts'
import { createPendampingForTest, dampingi, dampinganOf } from '../support/citizen/pendamping.ts'
import { readBoldText, readPlainText } from '../support/files/pdf-text.ts'
import { actor, createRegency, DESA } from '../support/regency.ts'
import { createSharedCountsForTest } from '../support/citizen/shared-counts.ts'
import { createSmsc } from '../support/outside/smsc.ts'
import { createWholeApp } from '../support/whole-app.ts'

// Who decides the language of a person's notices, and what reaches them by SMS and on paper.
const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const { app } = createWholeApp(regency)
const ask = createOfficeClient(regency)
const notices = createNotices(regency, {})
const smsc = await createSmsc()
after(async () => {
  await Promise.all([app.close(), notices.close(), smsc.close()])
  await testDb.close()
})
beforeEach(() => testDb.owner.query("update kabar set status = 'batal' where status = 'antre'"))

const sharedCounts = createSharedCountsForTest()
const { db, keystore } = regency.setara
const most = 1e9
const desk = new SmsDesk({
  ...caseWeb(regency.setara),
  db,
  desa: new CariDesa(loadWilayah()),
  status: new StatusCheck(db.publik, keystore),
  batas: new CheckLimits(
    {
      perNetworkAnHour: most,
      perVillageADay: most,
      perPersonADay: most,
      perNameADay: most,
      perFirstNameADay: most,
    },
    sharedCounts,
  ),
  sharedCounts,
  onError: (error) => assert.ifError(error),
})
let count = 0

function write(nomor: string, text: string): Promise<string | null> {
  return desk.answer({ nomor, text, pesan_id: String((count += 1)) })
}

interface Proposed {
  tiket: string
  pin: string
  perkara_id: string
  individu_id: string
}

async function propose(
  bahasa: Bahasa,
  nama_lengkap: string,
  telepon = '',
  untuk = 'diri',
): Promise<Proposed> {
  const { body } = await fillQuestions(
    new Reader(app, `203.0.113.${(count += 1)}`),
    addressOf(bahasa, '/usul'),
    {
      untuk: { untuk },
      minta: { minta: 'masuk_dtks' },
      tempat: { kode_desa: DESA, alamat_jenis: 'tetap', alamat: 'RT 02 RW 05' },
      nama: { nama_lengkap },
      lahir: { hari: '7', bulan: '3', tahun: '1961', umur: '' },
      kelamin: { kelamin: 'P' },
      punya_nik: { punya_nik: 'ada' },
      nik: { nik: `32010147036100${String(nama_lengkap.charCodeAt(0)).padStart(2, '0')}` },
      ibu: { nama_ibu_kandung: '' },
      kk: { no_kk: '' },
      keadaan: { keadaan: ['khawatir_makan'] },
      kesulitan: { kesulitan: [], hamil_bulan: '' },
      cara: { cara: [], cerita: '' },
      kabar: { telepon },
    },
  )
  const receipt = receiptOf(body)
  const { rows } = await testDb.owner.query(
    'select perkara_id, individu_id from tiket join perkara using (perkara_id) where tiket = $1',
    [receipt.tiket],
  )
  return { ...receipt, ...rows[0] }
}

async function refuse({ perkara_id }: Pick<Proposed, 'perkara_id'>): Promise<void> {
  await visit(regency, perkara_id, 'asep')
  await verify(regency, perkara_id, 'usul_tidak_layak')
  await verify(regency, perkara_id, 'tidak_layak')
}

async function readSms(): Promise<string[]> {
  const open = { sms: () => SmppLink.open('transmitter', smsc.options) }
  await sendKabar({ ...regency.setara, open }, actor('sistem'))
  return smsc.terkirim.splice(0).map(({ text }) => text)
}

async function printLetters(): Promise<Buffer> {
  return (await ask('budi', 'GET', `/petugas/kabar/surat.pdf?untuk=desa&cetakan=${uuid7(new Date())}`))
    .rawPayload
}

/** The language in which the next notice goes to this person's telephone. */
async function findLanguage({ individu_id }: Pick<Proposed, 'individu_id'>): Promise<Bahasa | undefined> {
  await notices.tell(individu_id, 'penetapan.hasil')
  const sent = await readSms()
  return BAHASA.find((bahasa) => sent.includes(sayKabar(bahasa, 'penetapan.hasil')))
}

async function addEvidence(bahasa: Bahasa, proposed: Proposed): Promise<void> {
  const page = await openCase(app, proposed, addressOf(bahasa, '/kasus'))
  assert.equal((await page.press('addBukti', { isi: 'Atap rumah bocor.' })).statusCode, 200)
}

for (const [bahasa, phoned, written] of [
  ['jv', 'Ambar Wati', 'Bawuk Lestari'],
  ['su', 'Cicih Kurnia', 'Dedeh Rosidah'],
  ['en', 'Esther Lumi', 'Fransiska Bria'],
] as const) {
  test(`who proposed at /${bahasa} gets the decision, the appeal's receipt and the month's result by SMS in it`, async () => {
    const proposed = await propose(bahasa, phoned, `08123400${phoned.charCodeAt(0)}`)
    await refuse(proposed)
    assert.deepEqual(await readSms(), [sayKabar(bahasa, 'usulan.tidak_layak')])
    const page = await openCase(app, proposed, addressOf(bahasa, '/kasus'))
    await page.press('submitKeberatan', { isi: 'Mobil itu bukan milik saya.' })
    assert.deepEqual(await readSms(), [sayKabar(bahasa, 'keberatan.diterima')])
    assert.equal(await findLanguage(proposed), bahasa)
  })

  test(`without a telephone the letter is in /${bahasa} and in Indonesian, and the officer's list is not translated`, async () => {
    await refuse(await propose(bahasa, written))
    const pdf = await printLetters()
    assert.match((await ask('rina', 'GET', '/petugas/kabar')).body, /Ada keputusan tentang usulan Anda/)
    const printed = [...readBoldText(pdf), ...readPlainText(pdf)].join('').replaceAll(' ', '')
    for (const one of [bahasa, 'id'] as const)
      for (const text of [
        formatText(one, 'suratKabar.judul', { nama: written }),
        textOf(one, 'kasus.statusKata.tidak_layak.nama'),
        textOf(one, 'alasan.mampu.kata'),
      ])
        assert.ok(printed.includes(text.replaceAll(' ', '')), `${text} in ${printed}`)
  })
}

test('a neighbour decides no language, neither by the proposal nor on its page', async () => {
  const proposed = await propose('en', 'Giyem Rahayu', '', 'lain')
  await addEvidence('en', proposed)
  await notices.givePhone(proposed.individu_id, '62800000011')
  assert.equal(await findLanguage(proposed), 'id')
})

test('who types a known person’s name decides nothing until an officer has found out who asks', async () => {
  const own = await propose('jv', 'Harni Susanti', '081234000012')
  await refuse(own)
  const other = await propose('en', 'Harni Susanti')
  assert.equal(other.individu_id, own.individu_id)
  await addEvidence('en', other)
  assert.equal(await findLanguage(own), 'jv')
  await visit(regency, other.perkara_id, 'asep')
  await verify(regency, other.perkara_id, 'layak')
  await addEvidence('su', other)
  assert.equal(await findLanguage(own), 'su')
})

test('a form sent from one’s own case changes the language, and reading the page does not', async () => {
  const proposed = await propose('jv', 'Ika Marlina', '081234000013')
  await openCase(app, proposed)
  assert.equal(await findLanguage(proposed), 'jv')
  await addEvidence('id', proposed)
  assert.equal(await findLanguage(proposed), 'id')
})

test('a proposal by SMS keeps its language, and only a language’s name from that telephone changes it', async () => {
  const nomor = '62800000014'
  await write(nomor, `ngusul ${DESA}#Jumirah#7-3-1961`)
  await write(nomor, '602914')
  const { rows } = await testDb.owner.query("select individu_id from individu where nama_lengkap = 'Jumirah'")
  await write(nomor, 'HELP')
  await write('62800000015', 'SUNDA')
  assert.equal(await findLanguage(rows[0]), 'jv')
  await write(nomor, 'Indonesia')
  assert.equal(await findLanguage(rows[0]), 'id')
})

test('a record without a language takes that of the record merged with it, until they are separated', async () => {
  const proposed = await propose('su', 'Komariah Sari')
  const individu_id = await notices.person('Kokom Sari', '62800000016')
  const pasangan_id = await createPasangan(regency, individu_id, proposed.individu_id)
  await mergePasangan(regency, pasangan_id)
  assert.equal(await findLanguage({ individu_id }), 'su')
  await unmergePasangan(regency, pasangan_id)
  assert.equal(await findLanguage({ individu_id }), 'id')
})

test('a companion’s client gets the language of the consent', async () => {
  const ningsih = await createPendampingForTest(regency, 'Bu Ningsih')
  const receipt = await dampingi(regency, regency.setara.berkas, ningsih, dampinganOf('Lilis Suryani'))
  await refuse(receipt)
  assert.match(readBoldText(await printLetters()).join(), /Wartos kanggo Lilis Suryani/)
})

test('every notice is translated, and keeps the time limits of the Indonesian text', () => {
  const numbersOf = (text: string) => text.match(/\d+/g)
  for (const kode of Object.keys(KABAR_RULES) as KodeKabar[]) {
    const texts = BAHASA.map((bahasa) => sayKabar(bahasa, kode))
    assert.equal(new Set(texts).size, BAHASA.length, kode)
    for (const text of texts) assert.deepEqual(numbersOf(text), numbersOf(sayKabar('id', kode)), text)
  }
})
