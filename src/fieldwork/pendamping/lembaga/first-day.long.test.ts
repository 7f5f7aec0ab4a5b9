import assert from 'node:assert/strict'
import { randomBytes, randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { readPage, signIn } from '../../../../test/support/accounts.ts'
import { answerQuestions, type FormAnswers, Reader } from '../../../../test/support/browser.ts'
import { sendOffice } from '../../../../test/support/cases.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { linksOf } from '../../../../test/support/pages/menu.ts'
import { act, actor, createRegency, DESA, runWithout } from '../../../../test/support/regency.ts'
import { createWholeApp } from '../../../../test/support/whole-app.ts'
import { findNeeds } from '../../../core/penduduk/akomodasi/akomodasi-store.ts'
import { runTx } from '../../../platform/db/transaction.ts'
import { hashKode } from '../../../platform/keys/one-time-code.ts'
import { LIMITS } from '../../../platform/lib/limits.ts'
import { recordPanggilan } from '../callback/callback-store.ts'
import { commitPanggilan, drawPanggilan } from '../callback/draw-callbacks.ts'
import { findCodeOwner, findCredential, insertCredential } from '../session/passkey-store.ts'
import { createSesi } from '../session/session-store.ts'
import { invitePendamping, suspendPendamping } from './pendamping-acts.ts'

// One day of an organisation, in order, in a regency with nothing connected and no command on the server.
const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
await runWithout(regency)
const { app } = createWholeApp(regency)
after(async () => {
  await app.close()
  await testDb.close()
})
const head = await signIn(regency, app, 'hendra')
const PAGE = '/petugas/lembaga'
const NOBODY = { petugas_id: null, peran: 'pembuat', tugas: [], kabkota: '', desa: '' }
const ask = async (text: string) => (await testDb.owner.query(text)).rows
const count = async (from: string) => (await ask(`select count(*)::int as n from ${from}`))[0].n

const DECREE = { nama_lembaga: 'Gerkatin Cibinong', dasar: 'SK 3/2026', kecamatan_lembaga: '320101' }
await head.send(`${PAGE}/accreditLembaga`, DECREE)
const [{ lembaga_id }] = await ask('select lembaga_id from lembaga')
const NINGSIH = { lembaga_id, nama: 'Bu Ningsih', tanggal_kode_etik: '2026-11-10' }
const INVITATION = { ...NINGSIH, peristiwa_id: randomUUID() }
const invited = await head.send(`${PAGE}/invitePendamping`, INVITATION)
const [{ pendamping_id }] = await ask('select pendamping_id from pendamping')

const kodeIn = ({ body }: { body: string }) => /\/pendamping\/daftar\?kode=(\w+)/.exec(body)?.[1] ?? ''

/** Makes a passkey with the code, as the device would. Null when the code does not work. */
function register(kode: string): Promise<Buffer | null> {
  return runTx(testDb.db, NOBODY, async (tx) => {
    const owner = await findCodeOwner(tx, hashKode(kode))
    if (!owner) return null
    const key = { kredensial: randomBytes(16), kunci_publik: randomBytes(8), penghitung: 0 }
    const { kode_kedaluwarsa } = owner
    await insertCredential(tx, { ...key, pendamping_id, kode_kedaluwarsa, kode_hash: hashKode(kode) })
    return key.kredensial
  })
}
const works = async (key: Buffer | null) =>
  key !== null && (await runTx(testDb.db, NOBODY, (tx) => findCredential(tx, key))) !== null

let ningsih = new Reader(app)
let networks = 0
const begin = async () =>
  ningsih.setCookie('pendamping', await runTx(testDb.db, NOBODY, (tx) => createSesi(tx, pendamping_id)))
const isIn = async () => (await ningsih.get('/pendamping')).body.includes('Bu Ningsih')

const CONSENT = { keperluan: 'semua', cara: 'dua_saksi', saksi_satu: 'Pak Udin', saksi_dua: 'Bu Iis' }

/** The consent, and then the citizens' own form up to its list of answers. */
async function fillFamily(
  nama_lengkap: string,
  more: FormAnswers = {},
  consent: Record<string, string | File> = {},
) {
  // nobody types twenty forms within a minute
  ningsih = new Reader(app, `10.${++networks}.0.1`).setCookie(
    'pendamping',
    /pendamping=([^;]+)/.exec(ningsih.cookieHeader())?.[1] ?? '',
  )
  await ningsih.upload('/pendamping/usulan', { ...CONSENT, ...consent })
  await answerQuestions(ningsih, {
    tempat: { kode_desa: DESA, alamat_jenis: 'tetap', alamat: 'Asrama Melati' },
    nama: { nama_lengkap },
    lahir: { tahun: '1980' },
    kelamin: { kelamin: 'P' },
    punya_nik: { punya_nik: 'belum' },
    ibu: {},
    kk: {},
    keadaan: {},
    cara: {},
    kabar: {},
    ...more,
  })
}
const sendForm = () => ningsih.post('/pendamping/usulan/kirim')
async function sendFamily(...said: Parameters<typeof fillFamily>) {
  await fillFamily(...said)
  return sendForm()
}
const SENT = /Usulan sudah terkirim/

test('the head finds the page from the office and by search, and hands over a link that works once', async () => {
  const hrefs = async (path: string) => linksOf((await head.browser.get(path)).body).map(({ href }) => href)
  assert.ok((await hrefs('/petugas/kantor')).includes(`${PAGE}/accreditLembaga`))
  assert.match((await head.browser.post('/petugas/cari', { nama: 'yayasan' })).body, /"\/petugas\/lembaga"/)
  assert.match(
    await readPage(head, PAGE),
    /Gerkatin Cibinong.*25 keluarga.*Bu Ningsih.*diundang, belum masuk/,
  )
  assert.doesNotMatch(await readPage(head, `${PAGE}?cari=gerkatin`), /Bu Ningsih/)
  assert.ok(
    (await hrefs(`${PAGE}?cari=${pendamping_id}`)).some((href) => href.includes('/suspendPendamping?')),
  )
  const kode = kodeIn(invited)
  assert.ok((await ningsih.get(`/pendamping/daftar?kode=${kode}`)).body.includes(`value="${kode}"`))
  assert.equal(
    kodeIn(await head.send(`${PAGE}/invitePendamping`, INVITATION)),
    kode,
    'the page is loaded again',
  )
  assert.ok(await works(await register(kode)))
  assert.equal(await register(kode), null)
  assert.match(await readPage(head, PAGE), /Bu Ningsih.*kunci sendiri/)
})

test('what can’t work is refused at its field, and nothing is stored', async () => {
  for (const [tindakan, sent, words] of [
    ['accreditLembaga', { ...DECREE, nama_lembaga: ' gerkatin  CIBINONG' }, /sudah tercatat/],
    ['accreditLembaga', { ...DECREE, nama_lembaga: 'Lain', kecamatan_lembaga: '330101' }, /dari daftar/],
    ['accreditLembaga', { ...DECREE, nama_lembaga: 'Lain', sampai: '2026-11-10' }, /sesudah hari pertamanya/],
    ['invitePendamping', NINGSIH, /Buat undangan baru dari barisnya/],
    ['invitePendamping', { ...NINGSIH, nama: 'Lain', tanggal_kode_etik: '2026-11-11' }, /belum tiba/],
    ['endPendamping', { pendamping_id, sampai: '2026-11-10' }, /sekarang juga, tangguhkan/],
  ] as const) {
    const { statusCode, body } = await head.send(`${PAGE}/${tindakan}`, sent)
    assert.ok(statusCode >= 400 && words.test(body), `${tindakan}: ${words.source}`)
  }
  const take = (who: object, declared: typeof suspendPendamping | typeof invitePendamping, sent: object) =>
    act(regency, { ...actor('hendra'), ...who }, (a) =>
      declared.call(a, { ...sent, peristiwa_id: randomUUID() }),
    )
  await assert.rejects(take({ kabkota: '3301', tugas: ['3301'] }, suspendPendamping, { pendamping_id }), {
    code: 'masukan.tidak_sah',
  })
  await assert.rejects(take({ isUnconfirmed: true }, suspendPendamping, { pendamping_id }), {
    code: 'petugas.belum_diakui',
  })
  await assert.rejects(take({}, invitePendamping, { ...NINGSIH, nama: 'Lain' }), {
    code: 'petugas.perlu_tanda',
  })
  assert.deepEqual([await count('lembaga'), await count('pendamping_kini')], [1, 1])
})

const HEAD_ANSWERS: Readonly<Record<string, Record<string, string>>> = {
  a: { kepala: 'sendiri' },
  b: { kepala: 'pasangan' },
  c: { kepala: 'lain', nama_kepala: 'Ujang' },
}

test('she enters twenty families of three on her first day, and nobody is sealed', async () => {
  await begin()
  for (const letter of 'ABCDEFGHIJKLMNOPQRST') {
    const { body } = await sendFamily(`Sari ${letter}ani`, {
      keadaan: { anggota: `Ujang ${letter}ani, 45 tahun, suami\r\nSiti ${letter}ani, 8 tahun, anak` },
      kepala: HEAD_ANSWERS[letter.toLowerCase()] ?? {},
      akomodasi: { akomodasi: ['isyarat', 'di_rumah'] },
      kesulitan: { kesulitan: ['mendengar', 'bicara'] },
    })
    assert.match(body, SENT, letter)
  }
  assert.equal(await count('keluarga'), 20)
  const heads =
    await ask(`select nama_lengkap from individu join anggota_keluarga using (individu_id, kode_kabkota)
    where hubungan_keluarga = 1 order by 1`)
  assert.deepEqual(
    heads.map((one) => one.nama_lengkap),
    ['Sari Aani', 'Ujang Bani', 'Ujang Cani'],
  )
  assert.equal(await count(`individu where protection_level = 'biasa'`), 60)
  assert.match((await ningsih.get('/pendamping/usulan')).body, /masih bisa memasukkan 5 keluarga/)
  assert.equal((await ningsih.get('/pendamping/kasus')).body.match(/>Sari \w+</g)?.length, 20)
  const [{ perkara_id, individu_id }] = await ask('select perkara_id, individu_id from persetujuan')
  const found = await act(regency, 'budi', (a) => findNeeds(a, [individu_id]))
  assert.deepEqual(found.of(individu_id).needs, ['isyarat', 'di_rumah'])
  const read = await readPage(await signIn(regency, app, 'budi'), `/petugas/kasus/${perkara_id}`)
  assert.match(read, /Ujang \w+, 45 tahun, suami.*Mendengar, juga dengan alat bantu; Bicara/)
})

test('at the limit the form is kept, and goes through once the head has raised it', async () => {
  const limit = (batas_harian: string) => head.send(`${PAGE}/changeLembaga`, { lembaga_id, batas_harian })
  await fillFamily('Bu Tuti', { keadaan: { anggota: 'Dedi, 9 tahun, anak' } })
  await limit('20')
  assert.match((await ningsih.get('/pendamping/usulan')).body, /minta kepala Dinas Sosial menaikkan/)
  assert.match((await sendForm()).body, /menaikkan.*Bu Tuti.*Dedi/s)
  assert.match((await ningsih.get('/pendamping')).body, /Ada usulan yang belum terkirim/)
  assert.equal(await count('keluarga'), 20)
  await limit('30')
  assert.match((await sendForm()).body, SENT)
  assert.doesNotMatch((await sendForm()).body, /class="kode"/, 'the PIN is shown once')
})

test('nor is it lost by a video that is too long, or by an interview that outlasts the session', async () => {
  const video = (bytes: number) => ({
    cara: 'video_isyarat',
    bukti: new File([Buffer.alloc(bytes)], 'isyarat.mp4'),
  })
  const long = await ningsih.upload('/pendamping/usulan', {
    ...CONSENT,
    ...video(LIMITS.consentBytes + 500_000),
  })
  assert.match(long.body, /lebih dari 15 MB.*value="Bu Iis"/s)
  await fillFamily('Pak Dul', {}, video(10))
  await testDb.setJam('2026-11-10T09:40:00+07:00')
  assert.doesNotMatch((await sendForm()).body, SENT)
  assert.equal(await count('keluarga'), 21)
  await begin()
  assert.match((await sendForm()).body, SENT)
  assert.equal(await count('persetujuan where bukti_sidik is not null'), 1)
})

test('nothing is chosen for the client, and only her wish for secrecy seals', async () => {
  assert.doesNotMatch((await ningsih.get('/pendamping/usulan')).body, /checked/)
  assert.equal((await ningsih.upload('/pendamping/usulan', { ...CONSENT, keperluan: '' })).statusCode, 422)
  await sendFamily('Melur', { keadaan: { anggota: 'Karto, 50 tahun, kakak' }, cara: { tersegel: 'sendiri' } })
  assert.equal(await count(`individu where protection_level = 'tersegel'`), 1)
  assert.equal(await count('persetujuan where lembaga_id is null'), 1, 'her coordinator only counts her')
})

test('such a day gives the verifier a few calls, and all of them once a client contradicts her', async () => {
  const undian = { kode_kabkota: '3201', hari: '2026-11-10', benih: 'hari pertama' }
  await act(regency, 'sistem', (a) => commitPanggilan(a, undian))
  await testDb.setJam('2026-11-10T09:41:00+07:00')
  await act(regency, 'sistem', (a) => drawPanggilan(a, undian))
  assert.ok((await count(`panggilan_balik where not 'undian' = any (sebab)`)) <= 3)
  assert.ok((await count('panggilan_balik')) >= 3)
  const [{ perkara_id }] = await ask(
    'select perkara_id from panggilan_balik join perkara using (perkara_id) where segel = 0',
  )
  const said = { peristiwa_id: randomUUID(), perkara_id, cara: 'kunjungan', hasil: 'tidak_sesuai' }
  await sendOffice(regency, 'sri', recordPanggilan, said)
  await act(regency, 'sistem', (a) => drawPanggilan(a, undian))
  assert.equal(await count('panggilan_balik'), await count('persetujuan'))
})

test('a new invitation ends the unused one, and for a lost device the passkey too', async () => {
  const { send } = await signIn(regency, app, 'hendra')
  const renew = async (more = {}) => kodeIn(await send(`${PAGE}/renewPendamping`, { pendamping_id, ...more }))
  const [astray, second] = [await renew(), await renew()]
  assert.equal(await register(astray), null)
  const lost = await register(second)
  assert.ok((await works(lost)) && (await isIn()))
  const again = { perangkat_hilang: 'true', peristiwa_id: randomUUID() }
  const fresh = await register(await renew(again))
  await renew(again)
  assert.deepEqual([await works(lost), await isIn(), await works(fresh)], [false, false, true])
})

test('suspending or ending either stops her, and the head can take each back', async () => {
  const { send } = await signIn(regency, app, 'hendra')
  for (const [noun, id] of [
    ['Pendamping', { pendamping_id }],
    ['Lembaga', { lembaga_id }],
  ] as const) {
    await begin()
    await send(`${PAGE}/suspend${noun}`, id)
    assert.equal(await count('pendamping_kini'), 0)
    assert.equal((await ningsih.upload('/pendamping/usulan', CONSENT)).statusCode, 401)
    assert.match(
      (await send(`${PAGE}/renewPendamping`, { pendamping_id })).body,
      /Pulihkan atau perpanjang dulu/,
    )
    await send(`${PAGE}/restore${noun}`, id)
    assert.deepEqual([await count('pendamping_kini'), await isIn()], [1, false], 'the session stays ended')
  }
  await send(`${PAGE}/endPendamping`, { pendamping_id, sampai: '2026-11-11' })
  await send(`${PAGE}/endLembaga`, { lembaga_id, sampai: '2026-11-11', dasar: 'SK 4/2026' })
  await testDb.setJam('2026-11-11T09:00:00+07:00')
  const next = await signIn(regency, app, 'hendra')
  await next.send(`${PAGE}/endPendamping`, { pendamping_id, sampai: '2027-01-01' })
  assert.equal(await count('pendamping_kini'), 0)
  await next.send(`${PAGE}/endLembaga`, { lembaga_id, sampai: '2027-01-01', dasar: 'SK 5/2026' })
  assert.equal(await count('pendamping_kini'), 1)
})
