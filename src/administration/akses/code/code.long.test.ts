import assert from 'node:assert/strict'
import { test } from 'node:test'
import { direct } from '../../../../test/guards/guard.ts'
import { Reader } from '../../../../test/support/browser.ts'
import { verify, visit } from '../../../../test/support/cases.ts'
import { orang } from '../../../../test/support/people.ts'
import { act, actor, DESA, WINDOW_OPEN } from '../../../../test/support/regency.ts'
import { createPaid, openSiteWithSms, recordPhone } from '../../../../test/support/citizen/way-in.ts'
import { createWholeApp } from '../../../../test/support/whole-app.ts'
import { saveSilence } from '../../../core/kabar/silence.ts'
import { saveTarget, senderIndex, stopTarget } from '../../../core/kabar/sms-target.ts'
import { sealIndividu } from '../../../core/penduduk/change-individu.ts'
import { tickedKriteria } from '../../../core/penduduk/keluarga/keluarga.ts'
import { proposeIndividu } from '../../../intake/usulan/propose-individu.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { deleteOldCodes } from './ask-code.ts'

const { testDb, regency, app, deliver } = await openSiteWithSms()
const BORN = { kode_desa: DESA, hari: '2', bulan: '5', tahun: '1984' }
const PAID = /Rp600\.000/
const REFUSED = /Kode belum cocok/

function hiddenIn(body: string): Record<string, string> {
  const fields = body.matchAll(/type="hidden" name="(\w+)" value="([^"]*)"/g)
  return Object.fromEntries([...fields].map(([, name = '', value = '']) => [name, value]))
}

/** Asks as the check's button does, also for somebody whom the check does not find. */
async function ask(nama_lengkap: string) {
  const reader = new Reader(app)
  const tanya = Buffer.from(JSON.stringify({ ...BORN, nama_lengkap })).toString('base64url')
  const { body } = await reader.post('/kasus/kode', { tanya })
  const type = async (kode: string) =>
    (await reader.post('/kasus/kode/buka', { ...hiddenIn(body), kode })).body
  const [sms, ...more] = await deliver()
  assert.deepEqual(more, [])
  return { body, type, sms, kode: sms?.kode ?? '' }
}

const withoutId = (body: string): string => body.replace(/name="kode_masuk_id" value="[^"]*"/, '')
const other = (kode: string): string => String((Number(kode) + 1) % 1e6).padStart(6, '0')
const seal = (individu_id: string) =>
  act(regency, 'sistem', (a) =>
    sealIndividu(a, { individu_id, sumber: 'petugas', tanggal_sumber: '2026-11-10' }),
  )

test('the check offers a code to who is listed, in an answer of the same size; the code opens her payments for a day', async (t) => {
  t.after(() => testDb.setJam(WINDOW_OPEN))
  await createPaid(regency, 'Sumarni', '081200000001')
  const check = (nama_lengkap: string) => new Reader(app).post('/cek', { ...BORN, nama_lengkap })
  const [listed, unknown] = [await check('Ibu Sumarni'), await check('Ibu Kartini')]
  assert.equal(listed.rawPayload.length, unknown.rawPayload.length)
  assert.doesNotMatch(unknown.body, /kasus\/kode/)
  const reader = new Reader(app)
  const asked = await reader.post('/kasus/kode', { tanya: hiddenIn(listed.body)['tanya'] ?? '' })
  const [{ nomor, kode } = assert.fail('no SMS')] = await deliver()
  assert.equal(nomor, '6281200000001')
  const { body } = await reader.post('/kasus/kode/buka', { ...hiddenIn(asked.body), kode: ` ${kode} ` })
  assert.match(body, PAID)
  assert.doesNotMatch(body, /changePin/)
  const again = () => reader.post('/kasus/rujukan', { sesi: hiddenIn(body)['sesi'] ?? '' })
  assert.equal((await again()).statusCode, 200)
  await testDb.setJam('2026-11-11T09:01:00+07:00')
  assert.equal((await again()).statusCode, 422)
})

test('who is unknown, has no telephone, is sealed, said STOP or asked for silence gets the same pages and no SMS', async () => {
  await createPaid(regency, 'Tuminah', '081200000002')
  await createPaid(regency, 'Wagiyem')
  await seal((await createPaid(regency, 'Lastri', '081200000003')).of('Ibu'))
  await createPaid(regency, 'Ponirah', '081200000004')
  const stopped = {
    individu_id: (await createPaid(regency, 'Juminten', '081200000005')).of('Ibu'),
    nomor: '6281200000005',
  }
  await act(regency, 'sistem', async (a) => {
    await saveSilence(a, '6281200000004')
    await saveTarget(a, [{ ...stopped, kode_kabkota: '3201' }])
  })
  await act(regency, 'warga', (a) => stopTarget(a, senderIndex(a.keystore, stopped.nomor)))
  const known = await ask('Ibu Tuminah')
  const wrong = await known.type(other(known.kode))
  assert.match(wrong, REFUSED)
  for (const nama of ['Siapa', 'Wagiyem', 'Lastri', 'Ponirah', 'Juminten']) {
    const { body, sms, type } = await ask(`Ibu ${nama}`)
    assert.deepEqual([sms, withoutId(body)], [undefined, withoutId(known.body)], nama)
    assert.equal(withoutId(await type(known.kode)), withoutId(wrong), nama)
  }
})

test('after five wrong codes for a person, over all requests, the right one opens nothing that day', async () => {
  await createPaid(regency, 'Marsinah', '081200000006')
  const [first, second] = [await ask('Ibu Marsinah'), await ask('Ibu Marsinah')]
  assert.match(await first.type('12'), /Isi kode: 6 angka/)
  await Promise.all([1, 2, 3, 4].map(() => first.type(other(first.kode))))
  assert.match(await second.type(second.kode), PAID)
  await second.type(other(second.kode))
  for (const one of [first, second]) assert.match(await one.type(one.kode), REFUSED)
  assert.equal((await ask('Ibu Marsinah')).sms, undefined)
  await assert.rejects(
    direct(testDb, actor('sistem'), [['update kode_masuk set salah = 6']]),
    /kode_masuk_salah/,
  )
  await assert.rejects(direct(testDb, actor('rina'), [['select from kode_masuk']]), /permission denied/)
})

test('a code ends after half an hour, and when its person is sealed or has another number', async (t) => {
  t.after(() => testDb.setJam(WINDOW_OPEN))
  const family = await createPaid(regency, 'Rukmini', '081200000007')
  const late = await ask('Ibu Rukmini')
  await testDb.setJam('2026-11-10T09:31:00+07:00')
  assert.match(await late.type(late.kode), REFUSED)
  const old = await ask('Ibu Rukmini')
  await recordPhone(regency, family.of('Ibu'), '081200000008')
  assert.match(await old.type(old.kode), REFUSED)
  const last = await ask('Ibu Rukmini')
  assert.equal(last.sms?.nomor, '6281200000008')
  await seal(family.of('Ibu'))
  assert.match(await last.type(last.kode), REFUSED)
})

test('a telephone gets three codes a day and ten a month, under whatever names; then the requests are deleted', async (t) => {
  t.after(() => testDb.setJam(WINDOW_OPEN))
  const names = ['Darsih', 'Karsinem']
  for (const nama of names) await createPaid(regency, nama, '081200000009')
  const sent: number[] = []
  for (const day of ['11', '13', '15', '17']) {
    await testDb.setJam(`2026-11-${day}T09:00:00+07:00`)
    let count = 0
    for (const nama of [...names, ...names]) if ((await ask(`Ibu ${nama}`)).sms) count++
    sent.push(count)
  }
  assert.deepEqual(sent, [3, 3, 3, 1])
  await testDb.setJam('2026-12-18T09:00:00+07:00')
  await act(regency, 'sistem', deleteOldCodes)
  assert.equal((await testDb.owner.query('select from kode_masuk')).rowCount, 0)
})

test('a number from a proposal counts once an officer has met its sender, and a neighbour’s never', async () => {
  for (const [nama, pengusul, telepon] of [
    ['Sariyem', 'diri', '081200000010'],
    ['Painem', 'lain', '081200000011'],
  ] as const) {
    const perkara_id = uuidFrom('usulan', nama)
    const fakta = orang(nama, { kode_desa: DESA, tanggal_lahir: '1984-05-02', telepon })
    const form = {
      kanal: 'web',
      jalur: 'langsung',
      jenis_usulan: 'masuk_dtks',
      sumber_usulan: 'warga',
    } as const
    const rest = { no_kk: null, kriteria: tickedKriteria([]), tersegel: false, bukti: [], pernyataan: null }
    await act(regency, { ...actor('warga'), perkara: [perkara_id] }, (a) =>
      proposeIndividu(a, [{ ...form, ...rest, perkara_id, fakta, pengusul, kenal: 'semua' }]),
    )
    assert.equal((await ask(nama)).sms, undefined)
    await visit(regency, perkara_id, 'asep')
    await verify(regency, perkara_id, 'layak')
    assert.equal((await ask(nama)).sms !== undefined, pengusul === 'diri', nama)
  }
})

test('a number that two members share opens only what the household shares', async () => {
  const family = await createPaid(regency, 'Suparti', '081200000012')
  const open = async () => {
    const { type, kode } = await ask('Ibu Suparti')
    return type(kode)
  }
  assert.match(await open(), /Kampung Sawah/)
  await recordPhone(regency, family.of('Bapak'), '0812-0000-0012')
  const shared = await open()
  assert.match(shared, PAID)
  assert.doesNotMatch(shared, /Kampung Sawah/)
})

test('without a carrier no page offers a code or asks for one', async () => {
  await createPaid(regency, 'Warsini', '081200000013')
  const { app: bare } = createWholeApp(regency)
  const reader = new Reader(bare)
  const typed = { ...BORN, nama_lengkap: 'Ibu Warsini' }
  assert.match((await reader.post('/cek', typed)).body, /href="\/bantuan-saya"/)
  const { body } = await reader.post('/kasus/kode', {
    tanya: Buffer.from(JSON.stringify(typed)).toString('base64url'),
  })
  assert.equal(reader.path, '/bantuan-saya')
  assert.doesNotMatch(body, /kode SMS|lewat SMS/)
  assert.deepEqual(await deliver(), [])
  await bare.close()
})

test('the page that takes a card’s PIN has the quick exit', async () => {
  assert.match((await app.inject('/bantuan-saya')).body, /Keluar cepat/)
})
