import assert from 'node:assert/strict'
import { hash, randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import sharp from 'sharp'
import { textOf } from '../../platform/lib/words/words.ts'
import { KRITERIA_262 } from '../../core/penduduk/keluarga/keluarga.ts'
import { openCase, Reader, receiptOf } from '../../../test/support/browser.ts'
import { caseWeb } from '../../../test/support/citizen/case-web.ts'
import { createSampleApp } from '../../../test/support/citizen/citizen-app.ts'
import { NOVEMBER } from '../../../test/support/aid/kelayakan.ts'
import { playMonth } from '../../../test/support/aid/ministry.ts'
import { walk, wayTo } from '../../../test/support/acts/walk.ts'
import { usulan } from '../../intake/usulan/steps.ts'
import { mainOf, textOf as plainText } from '../../../test/support/pages/visitor.ts'
import { readCase, step, verify, WORDS } from '../../../test/support/cases.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { beginCase } from '../../../test/support/acts/first-case.ts'
import { findHtmlFaults } from '../../../test/support/pages/html.ts'
import { createFieldClient, createWaitingFamily } from '../../../test/support/field/lapangan.ts'
import { seal } from '../../../test/support/aid/penyerahan.ts'
import { act, createRegency, DESA, type OfficerName } from '../../../test/support/regency.ts'
import { findPhoneOnRecord } from '../../administration/akses/code/phone-on-record.ts'
import { findSmsNumber } from '../../core/kabar/find-subscribers.ts'
import { findFakta } from '../../core/penduduk/open-individu.ts'
import { joinTickets } from '../../core/perkara/citizen/tiket.ts'
import { findRecord } from '../../records/individu/public.ts'
import { createDraft, findDraftFaults } from './app/draft.ts'
import { PERSONAL_QUESTIONS } from '../../fieldwork/kiriman/instrumen/instrumen-anggota.ts'
import type { Step } from '../../core/perkara/steps.ts'
import { kejadian } from '../../intake/kejadian/steps.ts'
import { DWELLING_WORDS } from '../../core/table/vocabulary/dwelling-words.ts'
import { blocksFor } from '../../fieldwork/kiriman/instrumen/check-answers.ts'
import { findInstrumen, INSTRUMEN, type Jawaban } from '../../fieldwork/kiriman/instrumen/instrumen.ts'
import { listYesNo } from './pages/sheet.tsx'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const site = createSampleApp({ setara: regency.setara, cases: caseWeb(regency.setara) })
after(async () => {
  await site.close()
  await testDb.close()
})
const { ask, upload, openPhone } = createFieldClient(regency)
const read = async (who: OfficerName, url: string) => (await ask(who, 'GET', url)).body
const QUESTIONS = blocksFor(INSTRUMEN, 'kunjungan').flatMap(({ soal }) => soal)
const MET = { hasil: 'ditemui', setuju: 'true', tanpa_tempat_tinggal: 'false', rekomendasi: 'layak' }

/** Opens the form, and returns a function that sends it with what it had filled in already. */
async function openForm(tugas_id: string) {
  const url = `/petugas/rute/${tugas_id}`
  const page = await read('asep', url)
  assert.deepEqual(findHtmlFaults(page), [])
  const inputs = [
    ...page.matchAll(/<input (?:type="hidden"|id="tanggal") name="([^"]+)"[^>]*? value="([^"]*)"/g),
  ]
  const chosen = [...page.matchAll(/name="([^"]+)"><option[^>]*>—<\/option><option value="(\w+)" selected/g)]
  const filled = [...inputs, ...chosen].map(([, name, value = '']) => [name, value.replaceAll('&quot;', '"')])
  return (typed: object) => ask('asep', 'POST', url, { ...Object.fromEntries(filled), ...typed })
}

test('a family of five is saved once, also when the button is pressed twice, and its photo comes afterwards', async () => {
  const { keluarga_id, members } = await createWaitingFamily(regency, [
    'Bu Polos',
    'Ani',
    'Budi',
    'Cici',
    'Dodi',
  ])
  const caseUrl = `/petugas/kasus/${members[1]?.perkara_id}`
  assert.equal((await read('asep', '/petugas/rute')).match(/Catat hasil/g)?.length, 1)
  assert.ok((await read('asep', caseUrl)).includes(`/petugas/rute/${keluarga_id}`))
  assert.doesNotMatch(await read('asep', `/petugas/rute/${keluarga_id}`), /type="file"/)
  const send = await openForm(keluarga_id)
  const typed = { ...MET, aset: '-', titik: '-6.48231, 106.83117', setuju_titik: 'true' }
  const { location = '' } = (await send(typed)).headers
  assert.equal((await send(typed)).headers.location, location)
  for (const { perkara_id } of members)
    assert.equal((await readCase(regency, perkara_id)).status, 'terverifikasi_lapangan')
  const form = new FormData()
  const jpeg = await sharp({ create: { width: 64, height: 48, channels: 3, background: 'red' } })
    .jpeg()
    .toBuffer()
  form.set('label', 'foto_dalam')
  form.set('foto', new Blob([new Uint8Array(jpeg)]), 'rumah.jpg')
  assert.equal((await upload('dewi', `${location}/foto`, form)).statusCode, 404)
  assert.equal((await upload('asep', `${location}/foto`, form)).headers.location, `${location}?foto=ada`)
  assert.match(
    await read('budi', caseUrl),
    /Ruang dalam[^]*geo:-6.48231,106.83117[^]*Yang dimiliki keluarga<\/th><td>Tidak ada/,
  )
})

test('saving opens the next family, passes over one that was not met today, and ends on the route', async () => {
  const ids: string[] = []
  for (const nama of ['Bu Pertama', 'Bu Kedua'])
    ids.push((await createWaitingFamily(regency, [nama, `Anak ${nama}`])).keluarga_id)
  const [first = '', second = ''] = ids
  const missed = await (await openForm(first))({ hasil: 'belum_ditemui', cara: 'kunjungan', lanjut: 'ya' })
  const { location = '' } = missed.headers
  assert.ok(location.startsWith(`/petugas/rute/${second}?sesudah=`), location)
  assert.match(await read('asep', location), /Kunjungan tadi tersimpan[^]*Usulan Anak Bu Kedua/)
  const last = await (await openForm(second))({ ...MET, lanjut: 'ya' })
  assert.match(last.headers.location ?? '', /^\/petugas\/rute\?sesudah=/)
})

test('a wrong answer is named at its place, and everything typed comes back', async () => {
  const { keluarga_id } = await createWaitingFamily(regency, ['Bu Keliru'])
  const send = await openForm(keluarga_id)
  const typed = {
    ...MET,
    tanggal: '1970-01-01',
    rekomendasi: 'ragu',
    luas_lantai: 'tiga puluh',
    catatan: 'Atap <bocor>',
  }
  const { statusCode, body } = await send({ ...typed, aset: ['sapi', 'mobil'], 'anggota.2.umur': '3' })
  assert.equal(statusCode, 422)
  const named = [...body.matchAll(/<li><a href="#([^"]+)"/g)].map(([, tempat]) => tempat)
  assert.deepEqual(named, [
    'tanggal',
    'anggota.2.nama_lengkap',
    'anggota.2.jenis_kelamin',
    'anggota.2.hubungan_keluarga',
    'luas_lantai',
    'alasan',
  ])
  assert.match(
    body,
    /value="tiga puluh"[^]*value="mobil" checked[^]*value="ragu" selected[^]*Atap &lt;bocor>/,
  )
  const skipped = await send({ hasil: 'belum_ditemui', cara: 'kunjungan', lantai_tanah: 'true' })
  assert.match(skipped.body, /Lantai tanah atau plesteran: Tidak ditanyakan/)
  assert.equal((await send({ hasil: 'belum_ditemui', cara: 'kunjungan' })).statusCode, 303)
  assert.match(await read('asep', '/petugas/rute'), /Bu Keliru[^]*Belum ditemui: 10 November 2026/)
})

test('a form that is sent after its case was withdrawn is kept, and says that it is held', async () => {
  const { keluarga_id, members } = await createWaitingFamily(regency, ['Bu Keburu'])
  const send = await openForm(keluarga_id)
  await step(regency, members[0]?.perkara_id ?? '', 'warga', 'withdrawUsulan', 'ditarik')
  const { location = '' } = (await send({ ...MET, catatan: 'Sakit keras.', lanjut: 'ya' })).headers
  assert.match(await read('asep', location), /ditahan[^]*Sakit keras/)
})

test('contradictions, a difficulty that nobody has and a birth after the visit are asked back', async () => {
  const send = await openForm((await createWaitingFamily(regency, ['Bu Marmer'])).keluarga_id)
  const { body } = await send({
    ...MET,
    kesehatan: 'melihat',
    lantai_tanah: 'true',
    lantai: '1',
    'anggota.1.nama_lengkap': 'Dik Baru',
    'anggota.1.jenis_kelamin': 'L',
    'anggota.1.tanggal_lahir': '2026-11-11',
    'anggota.1.nik': '3201 0101',
    'anggota.1.hubungan_keluarga': '3',
  })
  assert.deepEqual(findHtmlFaults(body), [])
  const named = [...body.matchAll(/<li><a href="#([^"]+)"/g)].map(([, tempat = '']) => tempat)
  const member = ['tanggal_lahir', 'nik', 'hubungan_keluarga'].map((nama) => `anggota.1.${nama}`)
  assert.deepEqual(named, [...member, 'sulit_melihat', 'lantai'])
  for (const tempat of named) assert.ok(body.includes(`id="${tempat}"`), tempat)
  assert.match(body, /Lantai: Tidak cocok dengan “Lantai tanah atau plesteran: Ya”/)
})

test('a protected person is visited by the same form, which names nobody and keeps no place or family', async () => {
  const { keluarga_id, members } = await createWaitingFamily(regency, ['Bu Sembunyi'])
  const { perkara_id = '', individu_id = '' } = members[0] ?? {}
  await seal(regency, individu_id)
  assert.ok((await read('asep', `/petugas/kasus/${perkara_id}`)).includes(`/petugas/rute/${perkara_id}`))
  assert.doesNotMatch(await read('asep', `/petugas/rute/${perkara_id}`), /Sembunyi|Pondok Rajeg/)
  assert.equal((await ask('asep', 'GET', `/petugas/rute/${keluarga_id}`)).statusCode, 404)
  const health = { kesehatan: 'berjalan', 'anggota.0.sulit_berjalan': 'tidak_bisa' }
  const typed = { ...MET, ...health, titik: '-6.48231, 106.83117', setuju_titik: 'true' }
  const { location = '' } = (await (await openForm(perkara_id))(typed)).headers
  assert.doesNotMatch(await read('asep', location), /Sembunyi|tidak diterapkan/)
  assert.equal((await readCase(regency, perkara_id)).status, 'terverifikasi_lapangan')
  const kept = 'select keluarga_id, bertitik from temuan where perkara = array[$1::uuid]'
  assert.deepEqual((await testDb.owner.query(kept, [perkara_id])).rows, [
    { keluarga_id: null, bertitik: false },
  ])
})

test('the released versions of the instrument are as they were released', () => {
  const marks = [1, 2, 3, 4, 5].map((versi) =>
    hash('sha256', JSON.stringify(findInstrumen(versi))).slice(0, 16),
  )
  assert.deepEqual(marks, [
    'e6ca724b9147fac4',
    'e1b1108f1a877b10',
    'a76084256c0e34b7',
    'a8e3fc296bcde66d',
    '039c22ddce21a3d1',
  ])
})

test('the same page lists the people of a disaster and shows their tickets', async () => {
  const send = await openForm(await beginCase(regency, kejadian, kejadian.steps[0] as Step, 'Banjir'))
  assert.match((await send({ kode_desa: DESA })).body, /Isi 1 sampai 40 orang/)
  const { location = '' } = (await send({ kode_desa: DESA, 'anggota.0.nama_lengkap': 'Mak Iyah' })).headers
  assert.match(await read('asep', location), /Mak Iyah<\/td><td>3201\w{8}/)
})

test('the paper sheet has every question, and the instrument has the register’s criteria and codes', async () => {
  await requestVisit('Mbah Kertas', 'keluarga', '')
  const sheet = await read('asep', '/petugas/rute?lembar=ya')
  for (const { teks } of QUESTIONS) assert.ok(sheet.includes(teks), teks)
  const soalOf = (name: string) => QUESTIONS.find(({ nama }) => nama === name)
  for (const nama of KRITERIA_262.filter((one) => !soalOf(one)?.kata))
    assert.equal(soalOf(nama)?.teks, textOf('id', `kantor.isi_kolom.${nama}`))
  assert.deepEqual(listYesNo(soalOf('tanpa_jamban') ?? assert.fail()), [
    ['true', 'Tidak punya'],
    ['false', 'Punya'],
  ])
  for (const [nama, words] of Object.entries(DWELLING_WORDS))
    assert.equal(soalOf(nama)?.pilihan?.length, words.length, nama)
})

/** Somebody asks for a visit on the public page. */
async function requestVisit(nama_lengkap: string, untuk: string, telepon: string, alamat = '') {
  const reader = new Reader(site)
  const [, kode = ''] = /name="kode" value="([^"]+)"/.exec((await reader.get('/kunjungi')).body) ?? []
  const typed = { untuk, nama_lengkap, desa: 'Pondok Rajeg, Cibinong', alamat, telepon, cerita: '', kode }
  const ticket = receiptOf((await reader.post('/kunjungi', typed)).body)
  const { rows } = await testDb.owner.query<Record<'perkara_id' | 'individu_id' | 'keluarga_id', string>>(
    'select p.* from tiket t join perkara p using (perkara_id) where t.tiket = $1',
    [ticket.tiket],
  )
  return { ticket, ...(rows[0] ?? assert.fail('no case')) }
}

type Visited = Awaited<ReturnType<typeof requestVisit>>

const readFacts = ({ individu_id }: Visited) => act(regency, 'budi', (own) => findFakta(own, individu_id))
const readTicket = async ({ ticket }: Visited) =>
  plainText(mainOf((await openCase(site, ticket)).body), ' ').replaceAll(/\s+/g, ' ')

async function listBoxes(tugas_id: string): Promise<string[]> {
  const page = await read('asep', `/petugas/rute/${tugas_id}`)
  return PERSONAL_QUESTIONS.map(({ nama }) => nama).filter((nama) =>
    page.includes(`name="anggota.0.${nama}"`),
  )
}

async function countChangeLetters({ individu_id }: Visited): Promise<number> {
  const letters = "select from kabar where individu_id = $1 and kode = 'individu.berubah' and kanal = 'surat'"
  return (await testDb.owner.query(letters, [individu_id])).rows.length
}

const FIELDS: Readonly<Record<string, string>> = {
  lahir_anggota: 'tanggal_lahir',
  umur_anggota: 'umur',
  kelamin_anggota: 'jenis_kelamin',
  ibu_anggota: 'nama_ibu_kandung',
  alamat_anggota: 'alamat',
  telepon_anggota: 'telepon',
}

/** Each records a visit with these answers of hers, and says whether all of it was taken. */
const DOORS: Readonly<Record<string, (her: Visited, own: Jawaban) => Promise<boolean>>> = {
  async page({ keluarga_id }, own) {
    const typed = Object.entries(own).map(([nama, nilai]) => [`anggota.0.${nama}`, String(nilai)])
    const { location } = (await (await openForm(keluarga_id))({ ...MET, ...Object.fromEntries(typed) }))
      .headers
    return location !== undefined && !(await read('asep', location)).includes('ditahan')
  },
  async phone({ keluarga_id, individu_id }, own) {
    const phone = await openPhone('asep')
    const make = await phone.begin(keluarga_id)
    const anggota = [{ individu_id, keberadaan: 'tinggal', ...own }]
    return (await phone.send(make({ versi: INSTRUMEN.versi, anggota }))).status === 'diterapkan'
  },
  async API({ perkara_id }, own) {
    const answer = await ask('asep', 'POST', `/api/v1/perkara/${perkara_id}/recordVerifikasiLapangan`, {
      peristiwa_id: randomUUID(),
      hasil: 'ditemui',
      kunjungan: [{ tanggal: '2026-11-10', cara: 'kunjungan' }],
      bukti: 'Ditemui di rumah.',
      ...Object.fromEntries(Object.entries(own).map(([nama, nilai]) => [FIELDS[nama] ?? nama, nilai])),
    })
    return answer.statusCode === 200
  },
}

test('a visit has a box for each fact that the register lacks, and asks about a sender only if he said that he is family', async () => {
  const facts = ['lahir_anggota', 'umur_anggota', 'kelamin_anggota', 'ibu_anggota']
  const bare = await requestVisit('Mbah Kosong', 'lain', '')
  assert.deepEqual(await listBoxes(bare.keluarga_id), [...facts, 'alamat_anggota', 'telepon_anggota'])
  const own = await requestVisit('Mbah Mandiri', 'diri', '081200000001', 'RT 02')
  assert.deepEqual(await listBoxes(own.keluarga_id), facts)
  await seal(regency, own.individu_id)
  assert.deepEqual(await listBoxes(own.perkara_id), facts)
  const sent = await requestVisit('Mbah Dikirim', 'keluarga', '081200000002', 'RT 02')
  assert.deepEqual(await listBoxes(sent.keluarga_id), [...facts, 'telepon_anggota', 'pengirim_boleh_baca'])
})

for (const [n, [door, visit]] of Object.entries(DOORS).entries()) {
  const nameOf = (word: string) => `${word} ${['Sumirah', 'Poniyem', 'Tukinah'][n]}`

  test(`${door}: what she tells her visitor is stored without a letter, an age as an estimate, and the rest stays unknown`, async () => {
    const her = await requestVisit(nameOf('Mbah Lengkap'), 'lain', '')
    const said = { kelamin_anggota: 'P', ibu_anggota: 'Karti', alamat_anggota: 'Belakang langgar' }
    assert.ok(await visit(her, { ...said, lahir_anggota: '1950-03-07', telepon_anggota: `62812000001${n}0` }))
    assert.partialDeepStrictEqual(await readFacts(her), {
      tanggal_lahir: '1950-03-07',
      presisi_tanggal: 'hari',
      jenis_kelamin: 'P',
      nama_ibu_kandung: 'Karti',
      alamat: 'Belakang langgar',
      telepon: `62812000001${n}0`,
    })
    assert.equal(await countChangeLetters(her), 0)
    const old = await requestVisit(nameOf('Nini Sepuh'), 'lain', '')
    assert.ok(await visit(old, { umur_anggota: 80 }))
    assert.partialDeepStrictEqual(await readFacts(old), {
      tanggal_lahir: '1946-01-01',
      presisi_tanggal: 'perkiraan',
      jenis_kelamin: null,
      telepon: null,
    })
  })

  test(`${door}: a birth after the visit is not stored`, async () => {
    const her = await requestVisit(nameOf('Dik Besok'), 'lain', '')
    assert.equal(await visit(her, { lahir_anggota: '2026-11-11' }), false)
    assert.equal((await readFacts(her)).tanggal_lahir, null)
  })

  test(`${door}: a sender whom she does not allow reads no decision and no reason, and his telephone is not hers`, async () => {
    const [kept, ended] = [
      await requestVisit(nameOf('Bu Rela'), 'keluarga', `081200000${n}21`),
      await requestVisit(nameOf('Yu Enggan'), 'keluarga', `081200000${n}22`),
    ]
    assert.ok(await visit(kept, { pengirim_boleh_baca: true }))
    assert.ok(await visit(ended, { pengirim_boleh_baca: false }))
    for (const { perkara_id } of [kept, ended])
      for (const ke of ['usul_tidak_layak', 'tidak_layak']) await verify(regency, perkara_id, ke)
    assert.ok((await readTicket(kept)).includes(WORDS))
    assert.doesNotMatch(await readTicket(ended), new RegExp(`${WORDS}|memenuhi syarat`))
    const readNumbers = async (her: Visited) => [
      (await readFacts(her)).telepon !== null,
      (await act(regency, 'sistem', (own) => findSmsNumber(own, '3201', her.individu_id))) !== null,
    ]
    assert.deepEqual(await readNumbers(kept), [true, true])
    assert.deepEqual(await readNumbers(ended), [false, false])
  })
}

test('a code goes to the number that she gave her visitor, and never to the sender whom she excluded', async () => {
  const findCodeNumber = async (nama: string, telepon: string, own: Jawaban) => {
    const her = await requestVisit(nama, 'keluarga', telepon)
    assert.ok(await DOORS['phone']?.(her, { ...own, pengirim_boleh_baca: false }))
    await verify(regency, her.perkara_id, 'layak')
    return act(regency, 'sistem', async (one) => {
      const code = await findPhoneOnRecord(one, await findRecord(one, her.individu_id))
      return [code, await findSmsNumber(one, '3201', her.individu_id)]
    })
  }
  assert.deepEqual(await findCodeNumber('Bu Tanpa', '081200000031', {}), [null, null])
  const other = await findCodeNumber('Bu Punya', '081200000032', { telepon_anggota: '0812 0000 0033' })
  assert.deepEqual(other, ['6281200000033', null])
  const same = await findCodeNumber('Bu Sama', '081200000034', { telepon_anggota: '0812 0000 0034' })
  assert.equal(same[1], '6281200000034')
})

test('page and app insist on the question about the sender; a visit from before it, or a program, leaves him as he is', async () => {
  const her = await requestVisit('Bu Terlewat', 'keluarga', '081200000041')
  const { body } = await (await openForm(her.keluarga_id))({ ...MET, 'anggota.0.pengirim_boleh_baca': '' })
  assert.match(body, /href="#anggota.0.pengirim_boleh_baca"/)
  const phone = await openPhone('asep')
  const list = await phone.download()
  const tugas = list.tugas.find(({ tugas_id }) => tugas_id === her.keluarga_id) ?? assert.fail()
  const make = await phone.begin(her.keluarga_id)
  const { jawaban, anggota } = make()
  const draft = createDraft(tugas, { ...list, days: { ...list, taken: 0 } }, new Date(0))
  assert.deepEqual(
    findDraftFaults({ ...draft, jawaban, anggota }).map(({ tempat }) => tempat),
    ['anggota.0.pengirim_boleh_baca'],
  )
  assert.equal((await phone.send(make({ versi: 5 }))).status, 'diterapkan')
  for (const ke of ['usul_tidak_layak', 'tidak_layak']) await verify(regency, her.perkara_id, ke)
  assert.ok((await readTicket(her)).includes(WORDS))
})

test('a visit replaces no birth that the register has learned meanwhile, and her address counts all the same', async () => {
  const her = await requestVisit('Bu Keduluan', 'lain', '')
  const { individu_id } = her
  const known = {
    individu_id,
    menurut: 'dokumen',
    bukti: 'KTP',
    mulai: '2026-11-10',
    tanggal_lahir: '1960-05-05',
  }
  await ask('budi', 'POST', '/api/v1/individu/correctIndividu', { ...known, peristiwa_id: randomUUID() })
  assert.equal(await countChangeLetters(her), 1)
  assert.equal(await DOORS['phone']?.(her, { umur_anggota: 80, alamat_anggota: 'RT 05' }), false)
  assert.partialDeepStrictEqual(await readFacts(her), { tanggal_lahir: '1960-05-05', alamat: 'RT 05' })
})

test('a disability that she saw recorded needs no letter, and one that somebody else reported for her does', async () => {
  for (const [nama, dijawab_sendiri, letters] of [
    ['Mbah Hadir', true, 0],
    ['Nini Diwakili', false, 1],
  ] as const) {
    const her = await requestVisit(nama, 'lain', '')
    const phone = await openPhone('asep')
    const make = await phone.begin(her.keluarga_id)
    const jawaban = { ...make().jawaban, kebutuhan: true, kesehatan: ['melihat'] }
    const own = { sulit_melihat: 'tidak_bisa', akomodasi: ['dibacakan'], terpenuhi: [], dijawab_sendiri }
    const anggota = [{ individu_id: her.individu_id, keberadaan: 'tinggal', ...own }]
    await phone.send(make({ versi: INSTRUMEN.versi, jawaban, anggota }))
    assert.deepEqual((await readFacts(her)).disabilitas, ['melihat'])
    assert.equal(await countChangeLetters(her), letters)
  }
})

test('under a family’s shared key too, the excluded sender reads only that her proposal arrived', async () => {
  const own = await requestVisit('Pak Pemegang', 'diri', '')
  const her = await requestVisit('Simbah Serumah', 'keluarga', '')
  await act(regency, 'budi', (one) => joinTickets(one, [own.ticket, her.ticket]))
  // a ticket whose PIN only its sender saw is under no other key
  await testDb.owner.query('update tiket set pin_sendiri = false where tiket = $1', [her.ticket.tiket])
  assert.ok(await DOORS['API']?.(her, { pengirim_boleh_baca: false }))
  for (const ke of ['usul_tidak_layak', 'tidak_layak']) await verify(regency, her.perkara_id, ke)
  const { reader, sesi } = await openCase(site, own.ticket)
  const { body } = await reader.post('/kasus/urusan', { sesi, urusan: her.perkara_id })
  assert.match(body, /Hasilnya hanya disampaikan kepada orang yang diusulkan/)
  assert.doesNotMatch(await readTicket(own), /memenuhi syarat/)
})

test('with an estimated age no programme waits for her birth, and the sender whom she excluded reads nothing of her aid', async () => {
  const [told, untold, ended] = [
    await requestVisit('Mbah Terjamin', 'keluarga', ''),
    await requestVisit('Nini Menunggu', 'keluarga', ''),
    await requestVisit('Eyang Tertutup', 'keluarga', ''),
  ]
  await DOORS['page']?.(told, { umur_anggota: 80, pengirim_boleh_baca: true })
  await DOORS['page']?.(untold, { pengirim_boleh_baca: true })
  await DOORS['page']?.(ended, { umur_anggota: 80, pengirim_boleh_baca: false })
  const goal =
    usulan.steps.find(({ dari, jalur }) => dari === 'lolos' && jalur === 'langsung') ?? assert.fail()
  for (const { perkara_id, keluarga_id } of [told, untold, ended]) {
    await verify(regency, perkara_id, 'layak')
    await walk(regency, usulan, perkara_id, wayTo(usulan, 'layak', goal))
    await testDb.owner.query(
      `insert into desil (keluarga_id, sumber, versi, tanggal, desil, kode_kabkota)
       values ($1, 'DTSEN', '1', '2026-10-01', 1, '3201')`,
      [keluarga_id],
    )
  }
  await playMonth(regency, NOVEMBER)
  const waits = /Tanggal lahir belum tercatat/
  assert.match(await readTicket(untold), waits)
  const page = await readTicket(told)
  assert.doesNotMatch(page, waits)
  assert.match(page, /Rp300.000[^]*Jaminan kesehatan Belum menerima Menurut data, Anda memenuhi syarat/)
  assert.doesNotMatch(await readTicket(ended), /Rp|Disetujui|\b[Mm]enerima|pembayaran/)
})
