import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, afterEach, test } from 'node:test'
import sharp from 'sharp'
import { caseWeb } from '../../../test/support/citizen/case-web.ts'
import { openCase, Reader, receiptOf } from '../../../test/support/browser.ts'
import { actOn, advanceCase, step, verify } from '../../../test/support/cases.ts'
import { createNotices } from '../../../test/support/citizen/notices.ts'
import { createPendampingForTest, dampingi, dampinganOf } from '../../../test/support/citizen/pendamping.ts'
import { objectTo } from '../../../test/support/citizen/sanggahan.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { readLetterTexts } from '../../../test/support/files/pdf-text.ts'
import { createOfficeClient } from '../../../test/support/office-client.ts'
import { createFamily } from '../../../test/support/aid/jawaban.ts'
import { act, createRegency, DESA, type OfficerName } from '../../../test/support/regency.ts'
import { createWholeApp } from '../../../test/support/whole-app.ts'
import { createCode } from '../../platform/lib/codes/crockford.ts'
import { readFoto } from '../../core/foto/read-foto.ts'
import { handTiket } from '../../core/perkara/citizen/tiket.ts'
import { getRow } from '../../core/perkara/perkara-store.ts'
import { addFoto, submitUsulan } from '../../intake/usulan/public.ts'
import { openTicket } from '../akses/ticket/holder.ts'
import type { KodeKabar } from '../../core/kabar/kabar.ts'
import { KABAR_RULES } from '../../core/kabar/kabar-rules.ts'
import { insertKabar } from '../../core/kabar/kabar-store.ts'

// What somebody without a telephone learns from her papers alone, when others began the matter.
const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const { app } = createWholeApp(regency)
const notices = createNotices(regency, {})
const ask = createOfficeClient(regency)
const { owner } = testDb
after(async () => {
  await notices.close()
  await app.close()
  await testDb.close()
})
afterEach(() => owner.query("update kabar set status = 'batal', sampai_pada = null"))

async function post(who: OfficerName, path: string, input: object) {
  const answer = await ask(who, 'POST', `/api/v1/${path}`, { peristiwa_id: randomUUID(), ...input })
  assert.equal(answer.statusCode, 200, answer.body)
  return answer.json()
}

async function print(who: OfficerName, query = '', cetakan_id = randomUUID()) {
  const answer = await ask(who, 'GET', `/petugas/kabar/surat.pdf?cetakan=${cetakan_id}${query}`)
  assert.equal(answer.statusCode, 200, answer.body)
  return readLetterTexts(answer.rawPayload).filter((one) => one.includes('Kabar untuk'))
}

/** The office's closed letters, the case team's and the village's. */
async function printAll(): Promise<string[]> {
  return [...(await print('budi', '&untuk=desa')), ...(await print('budi')), ...(await print('rina'))]
}

function readKey(letter = '') {
  const [, tiket = '', pin = ''] =
    /Tiket[^:]*: ([\w ]{14}) \. PIN: (\d{6})/.exec(letter) ?? assert.fail(letter)
  return { tiket: tiket.replaceAll(' ', ''), pin }
}

async function openWith(letter?: string) {
  const opened = await openCase(app, readKey(letter))
  assert.equal(opened.statusCode, 200, letter)
  return opened
}

async function findCase(tiket: string): Promise<string> {
  return (await owner.query('select perkara_id from tiket where tiket = $1', [tiket])).rows[0].perkara_id
}

async function askVisit(untuk: string, nama_lengkap: string, more: object = {}) {
  const sent = {
    kode: createCode(),
    telepon: '',
    cerita: '',
    untuk,
    nama_lengkap,
    desa: 'Pondok Rajeg, Cibinong',
    alamat: 'RT 02, dekat langgar',
    ...more,
  }
  const { body } = await new Reader(app).post('/kunjungi', sent)
  const key = receiptOf(body)
  assert.ok(key.tiket, body)
  return { key, perkara_id: await findCase(key.tiket) }
}

const STORY = { cerita: 'Saya Darso, tetangganya. Jangan bilang dari saya.', telepon: '081299990000' }

test('proposed by a neighbour and found eligible, she gets one letter in her form, with a key of her own', async () => {
  const { key, perkara_id } = await askVisit('lain', 'Mbah Sarmi', { ...STORY, akomodasi: 'dibacakan' })
  await advanceCase(regency, perkara_id, 'layak', 'langsung')
  assert.deepEqual(await print('rina'), [], 'the office reads it out')
  const cetakan_id = randomUUID()
  const [letter = '', ...more] = await print('budi', '', cetakan_id)
  assert.deepEqual(more, [])
  assert.match(
    letter,
    /mengusulkan Anda.*memenuhi syarat.*bupati.*paling lambat \d+ November.*datang ke rumah/,
  )
  assert.deepEqual(await print('budi', '', cetakan_id), [letter], 'printed again, it has the same key')
  assert.notEqual(readKey(letter).tiket, key.tiket)
  const { body } = await openWith(letter)
  assert.match(body, /Memenuhi syarat/)
  assert.doesNotMatch(body + letter, /Darso|081299990000/)
  const route = await owner.query('select lewat from tiket where tiket = $1', [readKey(letter).tiket])
  assert.deepEqual(route.rows, [{ lewat: 'langsung' }], 'the village never had this letter')
  assert.doesNotMatch((await openCase(app, key)).body, /Memenuhi syarat/)
})

test('she and her proposer see none of each other’s notes and photos, and he none of the visitor’s', async () => {
  const { key, perkara_id } = await askVisit('lain', 'Mbah Potret')
  await advanceCase(regency, perkara_id, 'layak', 'langsung')
  const own = readKey((await printAll())[0])
  const { desk } = caseWeb(regency.setara)
  const [his, hers] = [await hold(key), await hold(own)]
  await desk.addFoto(his, await drawFoto('red'))
  await desk.addFoto(hers, await drawFoto('green'))
  const visitors = await drawFoto('blue')
  await act(regency, 'asep', async (a) => addFoto(a, await getRow(a, perkara_id), visitors))
  await (await openCase(app, own)).press('addBukti', { isi: 'Atap saya bocor.' })
  const [toHim, toHer] = [await desk.read(his), await desk.read(hers)]
  const sidesOf = ({ usulan }: typeof toHim) =>
    usulan?.fotoList.map((one) => (one.isByPetugas ? 'visitor' : one.isFromLetter))
  assert.deepEqual([sidesOf(toHim), sidesOf(toHer)], [[false], [true, 'visitor']])
  assert.deepEqual([toHim.notes.length, toHer.notes.length], [0, 1])
  for (const { foto_id } of toHer.usulan?.fotoList ?? [])
    await assert.rejects(desk.readFoto(his, foto_id), { code: 'foto.tidak_ada' })
})

async function hold({ tiket, pin }: { tiket: string; pin: string }) {
  return (await openTicket(regency.setara, tiket, pin)) ?? assert.fail(tiket)
}

async function drawFoto(background: string) {
  const picture = sharp({ create: { width: 640, height: 480, channels: 3, background } })
  const read = await readFoto(await picture.jpeg().toBuffer())
  return 'galat' in read ? assert.fail(read.galat) : read
}

async function propose(way: string, nama_lengkap: string): Promise<string> {
  if (way === 'desa')
    return findCase((await post('rina', 'desa/startUsulan', { kode_desa: DESA, nama_lengkap })).hasil.tiket)
  if (way !== 'pendamping') return (await askVisit(way, nama_lengkap, way === 'lain' ? STORY : {})).perkara_id
  const pendamping = await createPendampingForTest(regency, `Pendamping ${nama_lengkap}`)
  return (await dampingi(regency, regency.setara.berkas, pendamping, dampinganOf(nama_lengkap))).perkara_id
}

const ENDINGS = {
  layak: /memenuhi syarat/,
  tidak_layak: /Alasannya: .*keberatan.* setidaknya sampai \d+/,
  perlu_dilengkapi: /perlu dilengkapi.*Alamatnya kurang jelas/,
}

test('by every way in and at every ending, a proposal’s letter says what happened, and each PIN in it opens', async () => {
  for (const [status, said] of Object.entries(ENDINGS))
    for (const way of ['diri', 'keluarga', 'lain', 'desa', 'pendamping']) {
      const nama_lengkap = `Ibu ${way} ${status.replaceAll('_', ' ')}`
      const perkara_id = await propose(way, nama_lengkap)
      if (status === 'perlu_dilengkapi')
        await post('budi', `perkara/${perkara_id}/requestCompletion`, { kata: 'Alamatnya kurang jelas.' })
      else await advanceCase(regency, perkara_id, status, way === 'desa' ? 'desa' : 'langsung')
      const [letter = '', ...more] = await printAll()
      assert.deepEqual(more, [], nama_lengkap)
      // whoever holds a receipt reads good news on the page
      if (status === 'layak' && way !== 'lain') {
        assert.equal(letter, '')
        continue
      }
      // before the visit, nobody but the outsider has vouched for her address
      if (status === 'perlu_dilengkapi' && way === 'lain') {
        assert.match(letter, /mengusulkan Anda(?!.*(Alamatnya|PIN)).*perlu dilengkapi/)
        continue
      }
      assert.match(letter, said)
      assert.equal(letter.includes('mengusulkan Anda'), way === 'lain', letter)
      assert.doesNotMatch(letter, /Darso/)
      if (way === 'lain' || way === 'desa') await openWith(letter)
      else assert.match(letter, /Bila sudah punya PIN-nya/)
    }
})

test('her key shares no envelope with the household, and a visitor’s second ticket makes nobody an outsider', async () => {
  const { individu_id, others } = await createFamily(regency, 'Darso Suami', DESA, {
    others: ['Sarni Istri'],
  })
  const wife = { individu_id: others[0]?.individu_id ?? '', kode_desa: DESA }
  const perkara_id = randomUUID()
  const sent = {
    kanal: 'web',
    jalur: 'langsung',
    jenis_usulan: 'masuk_dtks',
    sumber_usulan: 'warga',
  } as const
  await actOn(regency, perkara_id, 'warga', (a) =>
    submitUsulan.take(a, [
      { ...wife, ...sent, perkara_id, peristiwa_id: randomUUID(), ke: 'diajukan', pengusul: 'lain' },
    ]),
  )
  await advanceCase(regency, perkara_id, 'layak', 'langsung')
  await notices.tell(individu_id)
  const own = await askVisit('diri', 'Bu Mandiri')
  const second = { perkara_id: own.perkara_id, kiriman_id: randomUUID(), kode_kabkota: '3201' }
  await act(regency, 'asep', (a) => handTiket(a, [{ ...second, sebagai: 'pembuat', pengusul: 'lain' }]))
  await advanceCase(regency, own.perkara_id, 'layak', 'langsung')
  const [his = '', hers = '', ...more] = (await printAll()).toSorted()
  assert.deepEqual(more, [])
  assert.match(his, /^Kabar untuk Darso Suami (?!.*(Sarni|PIN|mengusulkan))/)
  assert.match(hers, /^Kabar untuk Sarni Istri .*PIN: /)
})

test('eligibility is told once, also when the proposal returns to that status, and not after a take-back', async () => {
  const { perkara_id } = await askVisit('lain', 'Pak Ulang')
  await advanceCase(regency, perkara_id, 'terverifikasi_lapangan', 'langsung')
  await verify(regency, perkara_id, 'layak')
  await post('budi', `perkara/${perkara_id}/takeBackStep`, {
    ke: 'terverifikasi_lapangan',
    sebab_ditarik: 'Salah pilih.',
  })
  assert.deepEqual(await printAll(), [])
  await post('budi', `perkara/${perkara_id}/verifyUsulan`, { ke: 'layak' })
  assert.equal((await printAll()).length, 1)
  await step(regency, perkara_id, 'hendra', 'freezeBatch', 'menunggu_pengesahan')
  await step(regency, perkara_id, 'hendra', 'dissolveBatch', 'layak')
  assert.deepEqual(await printAll(), [])
})

async function objectAndAsk(nama: string) {
  const family = await createFamily(regency, nama, DESA, { head: { alamat: 'Kp. Pasir RT 3' } })
  const { id } = await objectTo(regency, nama, { perkara_id: randomUUID(), penyanggah: `Darso ${nama}` })
  const take = (who: OfficerName, tindakan: string, more: object = {}) =>
    post(who, `perkara/${id}/${tindakan}`, more)
  await take('budi', 'screenSanggahan')
  return { id, family, take }
}

test('objected to, she reads what was said and until when she may answer, and the carrier gets her address', async () => {
  const { id, take } = await objectAndAsk('Bu Tuduh')
  await take('budi', 'askAnswer')
  assert.match((await ask('budi', 'GET', '/petugas/kabar')).body, /Bu Tuduh[^]*Kp\. Pasir RT 3/)
  assert.deepEqual(await print('rina'), [])
  const cetakan_id = randomUUID()
  const [letter = ''] = await print('budi', '', cetakan_id)
  assert.match(letter, /Kp\. Pasir RT 3.*kendaraan berharga.*7 hari sejak.*17 November 2026/)
  assert.doesNotMatch(letter, /Darso|dua mobil|PIN baru/)
  const { press } = await openWith(letter)
  assert.equal((await press('answerSanggahan', { kata: 'Itu milik pabrik.' })).statusCode, 200)
  assert.match(
    (await ask('dewi', 'GET', `/petugas/kasus/${id}`)).body,
    /Jawaban orangnya.{0,80}Itu milik pabrik/,
  )
})

test('each ending of an objection is told with its result, but a discriminatory claim is not repeated', async () => {
  for (const [ke, said] of [
    ['terbukti', /kendaraan.*kabar itu benar.*boleh menjawab/],
    ['tidak_terbukti', /kendaraan.*tidak terbukti\. Tidak ada yang berubah/],
    ['tidak_cukup_bukti', /kendaraan.*Tidak ada yang berubah/],
    ['diskriminatif', /sudah selesai\. Tidak ada yang berubah/],
  ] as const) {
    const { take } = await objectAndAsk(`Pak ${ke.replaceAll('_', ' ')}`)
    await take('budi', 'askAnswer')
    await printAll()
    // whoever has brought the letter writes her answer down
    await take(ke === 'terbukti' ? 'budi' : 'asep', 'answerSanggahan', { kata: 'Itu milik pabrik.' })
    if (ke === 'diskriminatif') await take('budi', 'dismissSanggahan')
    else {
      await take('dewi', 'verifySanggahan', { kata: 'Dilihat di rumah.' })
      await take('sri', 'concludeSanggahan', { ke, kata: 'Sudah diperiksa.' })
    }
    const [letter = ''] = await printAll()
    assert.match(letter, said)
    await openWith(letter)
  }
})

test('the SMS that announces an objection’s letter is followed by it', async () => {
  const { family, take } = await objectAndAsk('Bu Ponsel')
  await notices.givePhone(family.individu_id, '6281200000077')
  await take('budi', 'askAnswer')
  await owner.query("update kabar set status = 'terkirim' where kanal = 'sms' and status = 'antre'")
  await notices.letters()
  await openWith((await printAll())[0])
})

const tellDeath = (who: OfficerName, individu_id: string | undefined, sumber: string, arah = 'meninggal') =>
  post(who, 'individu/tellKematian', { individu_id, arah, sumber, bukti: 'Didengar.' })

test('reported dead, she gets a letter that is hers to open; once it is recorded, it is her family’s too', async () => {
  const { others } = await createFamily(regency, 'Warsito', DESA, { others: ['Mbah Painem'] })
  const individu_id = others[0]?.individu_id
  await tellDeath('rina', individu_id, 'keluarga')
  assert.match(
    (await printAll()).join('\n'),
    /^Kabar untuk Mbah Painem atau keluarganya [^\n]*masih diperiksa.*Keliru\?[^\n]*$/,
  )
  await tellDeath('asep', individu_id, 'desa')
  const [letter = '', ...more] = await printAll()
  assert.deepEqual(more, [])
  assert.match(letter, /^Kabar untuk Mbah Painem atau keluarganya .*Keliru\?/)
  assert.equal(letter.match(/dicatat meninggal/g)?.length, 1)
  assert.doesNotMatch(letter, /PIN/)
})

test('a death that is confirmed before the print makes one letter, and a withdrawn report none', async () => {
  const [dead, alive] = [
    await createFamily(regency, 'Karno', DESA),
    await createFamily(regency, 'Karni', DESA),
  ]
  for (const { individu_id } of [dead, alive]) await tellDeath('rina', individu_id, 'keluarga')
  await tellDeath('asep', dead.individu_id, 'desa')
  await tellDeath('rina', alive.individu_id, 'kunjungan', 'hidup')
  assert.match((await printAll()).join('\n'), /^Kabar untuk Karno atau(?!.*(duka yang|diperiksa))[^\n]*$/)
})

test('a report of death that is withdrawn after its letter is followed by another', async () => {
  const { individu_id } = await createFamily(regency, 'Bu Sehat', DESA)
  await tellDeath('rina', individu_id, 'keluarga')
  await printAll()
  await tellDeath('rina', individu_id, 'kunjungan', 'hidup')
  assert.match((await printAll()).join(), /^Kabar untuk Bu Sehat .*Anda tercatat hidup/)
})

test('a report of death that no SMS can carry becomes a letter', async () => {
  const individu_id = await notices.person('Bu Sinyal', '6281200000078')
  await tellDeath('rina', individu_id, 'keluarga')
  assert.match(await notices.letters(), /Bu Sinyal/)
})

test('no letter without a ticket sends its reader to a PIN', async () => {
  const codes = (Object.keys(KABAR_RULES) as KodeKabar[]).filter((kode) => KABAR_RULES[kode].kind !== 'news')
  const { individu_id } = await createFamily(regency, 'Tanpa Tiket', DESA)
  const about = {
    individu_id,
    pembawa: 'desa',
    periode: '2026-11',
    kode_desa: DESA,
    kode_kabkota: '3201',
  } as const
  await act(regency, 'sistem', (a) =>
    insertKabar(
      a,
      codes.map((kode) => ({ ...about, kode })),
    ),
  )
  const letters = (await printAll()).join()
  assert.match(letters, /Data Anda sudah diperbaiki|perlu dilengkapi/)
  assert.doesNotMatch(letters, /PIN/)
})
