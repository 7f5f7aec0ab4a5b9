import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { sql } from 'kysely'
import { sendKabar } from '../../src/channels/citizen/sms/gateway/send-sms.ts'
import { insertKabar } from '../../src/core/kabar/kabar-store.ts'
import { sendLetters } from '../../src/core/kabar/send-letters.ts'
import { saveTarget } from '../../src/core/kabar/sms-target.ts'
import { findFakta } from '../../src/core/penduduk/open-individu.ts'
import { kejadian } from '../../src/intake/kejadian/steps.ts'
import type { Step } from '../../src/core/perkara/steps.ts'
import { mendProtection } from '../../src/records/individu/protection/mend-protection.ts'
import { type FormAnswers, fillQuestions, openCase, Reader, receiptOf } from '../support/browser.ts'
import { beginCase } from '../support/acts/first-case.ts'
import { createKeystoreForTest } from '../support/keystore.ts'
import { createFieldClient, createWaitingFamily, MET } from '../support/field/lapangan.ts'
import { act, actor, DESA, WINDOW_OPEN } from '../support/regency.ts'
import { askForShelter } from '../support/aid/pelayanan.ts'
import { enterFamily, seal, type Sought, woman } from '../support/twin/people.ts'
import { openRegister } from '../support/twin/registers.ts'
import { loadWilayah } from '../../src/core/wilayah/wilayah.ts'
import { openResult } from '../../src/intake/impor/result-store.ts'
import { createImporFiles } from '../../src/intake/impor/store/impor-files.ts'
import { getImpor } from '../../src/intake/impor/store/impor-store.ts'
import type { ImporRun } from '../../src/intake/impor/store/impor-run.ts'

// Secrecy through files and officers' forms; and what a secret request, a sealing and a forgotten answer lead to.
const register = await openRegister(createKeystoreForTest())
const field = createFieldClient(register)
after(async () => {
  await field.app.close()
  await register.close()
})
const { app, testDb } = register
const read = async (text: string, ...values: unknown[]) => (await testDb.owner.query(text, values)).rows

async function ask(role: string, url: string, payload?: object | string, type?: string) {
  const headers = {
    authorization: `Bearer ${register.tokens.get(role)}`,
    origin: 'http://localhost:80',
    ...(type && { 'content-type': type }),
  }
  const answer = await app.inject({ url, headers, ...(payload && { method: 'POST', payload }) })
  assert.ok(answer.statusCode < 400 || type === FORM, `${url}: ${answer.body}`)
  return answer
}
const FORM = 'application/x-www-form-urlencoded'
const send = (role: string, path: string, fields: object) =>
  ask(role, `/api/v1/${path}`, { peristiwa_id: randomUUID(), ...fields })

/** The names that the village reads. */
async function readNames(): Promise<string> {
  const { rows } = await act(register, 'rina', ({ tx }) =>
    sql`select nama_lengkap from individu order by 1 desc`.execute(tx),
  )
  return JSON.stringify(rows)
}

/** The hidden cases in which the Dinas Sosial is asked to protect somebody. */
async function findWishes({ individu_id }: Pick<Sought, 'individu_id'>): Promise<string[]> {
  await register.work()
  const rows = await read(
    `select perkara_id from perkara where individu_id = $1 and jalur = 'laporan_khusus'`,
    individu_id,
  )
  return rows.map(({ perkara_id }) => perkara_id)
}

async function enter(nama: string, nomor: number): Promise<Sought> {
  const her = woman(nama, nomor)
  await enterFamily(register, [her])
  return her
}

const HEAD = 'nik,no_kk,nama_lengkap,tanggal_lahir,kode_desa,nama_ibu_kandung,alamat,tersegel,nama_pilihan\n'
const rowOf = (one: Sought, wish = ',', kode_desa = DESA) =>
  `${one.nik},${one.no_kk},${one.nama_lengkap},${one.tanggal_lahir},${kode_desa},Nur Hasanah,Jalan Sunyi 1,${wish}\n`

async function importFile(role: string, rows: readonly string[], purpose = ''): Promise<string> {
  const sent = await ask(role, `/impor/usulan?nama_berkas=a.csv${purpose}`, HEAD + rows.join(''), 'text/csv')
  const { impor_id } = sent.json<{ impor_id: string }>()
  await register.work()
  if (purpose) await send(role, 'impor/approveImpor', { impor_id })
  await register.work()
  assert.deepEqual(await read('select tahap from impor where impor_id = $1', impor_id), [
    { tahap: 'selesai' },
  ])
  return impor_id
}

test('a file of proposals seals whom it brings, with her children, and passes on the wish of somebody known', async () => {
  const known = await enter('Lama Dikenal', 10)
  const mother = woman('Ibu Berkas', 11)
  const child = { ...woman('Anak Berkas', 12, 2020), no_kk: mother.no_kk }
  const impor_id = await importFile('operator_desa', [
    rowOf(mother, 'Ya,Kak Melur'),
    rowOf(child),
    rowOf(known, 'sendiri,'),
    rowOf(woman('Kata Asing', 13), 'tolong,'),
    rowOf(woman('Desa Keliru', 14), 'ya,', '99'),
    rowOf(woman('Biasa Saja', 15), 'tidak,'),
  ])
  const mend = (baris: number, one: Sought) => {
    const cells = { kali: '0', nik: one.nik, nama_lengkap: one.nama_lengkap, kode_desa: DESA }
    return ask(
      'operator_desa',
      `/petugas/impor/${impor_id}/baris/${baris}`,
      `${new URLSearchParams(cells)}`,
      FORM,
    )
  }
  const readAsSender = async () => {
    const paths = ['', '/hasil.csv', '/kolom', ...[2, 3, 4, 5, 6, 7].map((baris) => `/baris/${baris}`)]
    const pages = []
    for (const path of paths) pages.push(await ask('operator_desa', `/petugas/impor/${impor_id}${path}`))
    assert.deepEqual(new Set(pages.map(({ statusCode }) => statusCode)), new Set([200]))
    return pages.map(({ body }) => body).join()
  }
  assert.match(await readAsSender(), /value="Desa Keliru"/, 'a row that is not stored must be mended')
  assert.equal((await mend(6, woman('Desa Keliru', 14))).statusCode, 303)
  assert.match((await mend(3, child)).body, /Baris ini rahasia/)
  assert.match(await readNames(), /Lama Dikenal.*Biasa Saja/)
  assert.doesNotMatch(await readNames(), /Berkas|Asing|Keliru/)
  assert.deepEqual(
    await read(`select jalur, count(*)::int from perkara where kanal = 'impor' group by 1 order by 1`),
    [
      { jalur: 'desa', count: 1 },
      { jalur: 'khusus', count: 5 },
    ],
  )
  assert.equal((await act(register, 'sistem', (a) => findFakta(a, known.individu_id))).alamat, 'RT 02 RW 05')
  assert.equal((await findWishes(known)).length, 1)
  const shown = await readAsSender()
  for (const secret of [
    'Ibu Berkas',
    'Melur',
    'Anak Berkas',
    'Lama Dikenal',
    'Kata Asing',
    'Desa Keliru',
    mother.nik,
  ])
    assert.ok(!shown.includes(secret), secret)
  assert.match(shown, /value="Biasa Saja"/)
  const result = (await ask('operator_desa', `/impor/${impor_id}/hasil.csv`)).body
  assert.equal(result.match(/Baris ini rahasia/g)?.length, 5)
  const files = createImporFiles(testDb.db)
  const run: ImporRun = {
    ...register.setara,
    files,
    wilayah: loadWilayah(),
    act: (fn) => act(register, 'agus', fn),
  }
  const { records } = await openResult(run, await run.act((a) => getImpor(a, impor_id)))
  const names = (await Array.fromAsync(records())).flat().map(({ cells }) => cells[2])
  assert.deepEqual(names, ['nama_lengkap', 'Biasa Saja'], 'the administrator reads no secret row')
  const whole: ImporRun = { ...run, act: (fn) => act(register, 'sistem', fn) }
  const kept = await openResult(whole, await whole.act((a) => getImpor(a, impor_id)))
  assert.equal((await Array.fromAsync(kept.records())).flat().length, 7, 'no row is deleted')
})

test('a register’s file does the same, and changes no fact of somebody known who asks for secrecy', async () => {
  const known = await enter('Lama Register', 20)
  const rows = [
    rowOf(woman('Baru Register', 21), 'ya,'),
    rowOf(known, 'ya,'),
    rowOf(woman('Biasa Register', 22)),
  ]
  await importFile('admin_kabkota', rows, '&tujuan=register&asal=SIKS-NG&tanggal=2026-11-01')
  assert.match(await readNames(), /Biasa Register/)
  assert.doesNotMatch(await readNames(), /Baru Register/)
  assert.equal((await act(register, 'sistem', (a) => findFakta(a, known.individu_id))).versi, 1)
  assert.equal((await findWishes(known)).length, 1)
})

test('the list of a disaster seals a family, or one person without showing her tent through the others', async () => {
  const kejadian_id = await beginCase(register, kejadian, kejadian.steps[0] as Step, 'Banjir')
  const orang = [
    { nama_lengkap: 'Ibu Tenda', tersegel: 'ya' },
    { nama_lengkap: 'Anak Tenda', satu_keluarga: true },
    { nama_lengkap: 'Pak Terbuka' },
    { nama_lengkap: 'Putri Tenda', satu_keluarga: true, tersegel: 'sendiri' },
  ]
  const list = { peristiwa_id: randomUUID(), kejadian_id, kode_desa: DESA, tempat_sekarang: 'Tenda 3', orang }
  const first = (await send('operator_desa', 'pendataan/addPeople', list)).json().hasil
  assert.deepEqual((await send('operator_desa', 'pendataan/addPeople', list)).json().hasil, first)
  const phone = await field.openPhone('rina')
  const anggota = [{ nama_lengkap: 'Ponsel Tenda', tersegel: 'ya', nama_pilihan: 'Kak Melur' }]
  const receipt = await phone.send(
    (await phone.begin(kejadian_id))({ versi: 2, jawaban: { kode_desa: DESA }, anggota }),
  )
  assert.equal(receipt.tiket.length, 1)
  assert.doesNotMatch(await readNames(), /Tenda/)
  assert.deepEqual(await read('select count(*)::int from kejadian_orang'), [{ count: 5 }])
  const [{ individu_id }] = await read(`select individu_id from individu where nama_lengkap = 'Pak Terbuka'`)
  assert.equal((await act(register, 'sistem', (a) => findFakta(a, individu_id))).alamat, null)
})

test('a wish at a visit becomes a hidden case, in which a verifier seals her and ends the case', async () => {
  const { keluarga_id, members } = await createWaitingFamily(register, ['Ibu Kunjungan'])
  const [her = assert.fail()] = members
  const phone = await field.openPhone('asep')
  const kiriman = {
    kiriman_id: randomUUID(),
    nomor: 1,
    versi: 2,
    daftar_id: (await phone.download()).daftar_id,
    sasaran: {
      tujuan: 'kunjungan',
      kode_wilayah: DESA,
      keluarga_id,
      perkara: [{ perkara_id: her.perkara_id, urutan: 1 }],
    },
    tanggal: '2026-11-10',
    jawaban: MET,
    anggota: [{ individu_id: her.individu_id, keberadaan: 'tinggal', tersegel: 'ya' }],
    foto: [],
  } as const
  assert.equal((await phone.send(kiriman)).status, 'diterapkan')
  const [wish] = await findWishes(her)
  assert.match(
    (await ask('verifikator', `/petugas/kasus/${wish}`)).body,
    /Kerahasiaan.*sealIndividu\?individu_id/s,
  )
  await seal(register, her)
  await send('verifikator', `perkara/${wish}/checkPerubahan`, {
    ke: 'diubah',
    menurut: 'warga',
    bukti: 'Ia ditelepon.',
  })
  assert.deepEqual(await read('select status from perkara where perkara_id = $1', wish), [
    { status: 'diubah' },
  ])
})

test('health insurance: a village and a hospital pass the wish on, and a verifier grants it at once', async () => {
  const acts = [
    ['operator_desa', `perkara/${randomUUID()}/startPbi`, { ke: 'calon', sumber_pbi: 'phk' }],
    [
      'petugas_faskes',
      `perkara/${randomUUID()}/startReaktivasi`,
      { ke: 'reaktivasi_diusulkan', keperluan_reaktivasi: 'darurat', bukti: 'Surat 12.' },
    ],
    ['petugas_faskes', 'peserta/recordPerawatan', { dirawat_sampai: '2026-11-20' }],
    ['verifikator', `perkara/${randomUUID()}/startPbi`, { ke: 'calon', sumber_pbi: 'phk' }],
  ] as const
  const results = []
  for (const [n, [role, path, fields]] of acts.entries()) {
    const her = await enter(`Jaminan ${'ABCD'[n]}`, 30 + n)
    await send(role, path, { ...fields, nik: her.nik, tersegel: 'sendiri' })
    results.push([(await findWishes(her)).length, (await readNames()).includes(her.nama_lengkap)])
  }
  assert.deepEqual(results, [
    [1, true],
    [1, true],
    [1, true],
    [0, false],
  ])
})

function about(her: Sought, more: FormAnswers): FormAnswers {
  return {
    untuk: { untuk: 'diri' },
    minta: { minta: 'masuk_dtks' },
    tempat: { kode_desa: DESA, alamat_jenis: 'tetap', alamat: 'Tempat baru 7' },
    nama: { nama_lengkap: her.nama_lengkap },
    lahir: { hari: '12', bulan: '6', tahun: '1990', umur: '' },
    kelamin: { kelamin: 'P' },
    punya_nik: { punya_nik: 'ada' },
    nik: { nik: her.nik },
    ibu: {},
    kk: {},
    keadaan: {},
    kesulitan: {},
    cara: {},
    kabar: {},
    ...more,
  }
}

async function sendForm(her: Sought, more: FormAnswers = {}) {
  const { body } = await fillQuestions(new Reader(app), '/usul', about(her, more))
  await register.work()
  const [found] = await read(
    'select perkara_id, individu_id from tiket join perkara using (perkara_id) where tiket = $1',
    receiptOf(body).tiket,
  )
  return found as { perkara_id: string; individu_id: string }
}

/** Writes a notice and lets the jobs deliver it. Returns the way that it took. */
async function tell({ individu_id }: Sought, perkara_id: string | null): Promise<string> {
  const kabar_id = randomUUID()
  const notice = {
    kode: 'individu.berubah',
    pembawa: 'desa',
    periode: '2026-11',
    kode_desa: DESA,
    kode_kabkota: '3201',
  } as const
  await act(register, 'sistem', (a) => insertKabar(a, [{ ...notice, kabar_id, individu_id, perkara_id }]))
  const carrier = { send: async () => 'id', close: async () => {} }
  await sendKabar({ ...register.setara, open: { sms: async () => carrier } }, actor('sistem'))
  await sendLetters(register.setara, actor('sistem'), { hasSms: true, hasWhatsapp: false })
  const [{ kanal, status }] = await read('select kanal, status from kabar where kabar_id = $1', kabar_id)
  return `${kanal} ${status}`
}

test('a secret request keeps only its own case from the stored number; all SMS stop when an officer seals her', async () => {
  const her = await enter('Wartini Pesan', 40)
  const target = { individu_id: her.individu_id, kode_kabkota: '3201', nomor: '6281200000040' }
  await act(register, 'sistem', (a) => saveTarget(a, [target]))
  const correct = (telepon: string) =>
    sendForm(her, {
      minta: { minta: 'perubahan' },
      keliru: { keliru: 'pekerjaan' },
      benar: { benar: 'petani' },
      tunjuk: {},
      kabar: { telepon, tersegel: 'ya' },
    })
  const [own, other] = [await correct('081200000040'), await correct('081299999999')]
  assert.deepEqual(
    [await tell(her, null), await tell(her, own.perkara_id), await tell(her, other.perkara_id)],
    ['sms terkirim', 'sms terkirim', 'surat antre'],
  )
  await seal(register, her)
  assert.equal(await tell(her, null), 'surat antre')
})

test('a request for a safe house is kept from the stored number too, without her asking for secrecy', async () => {
  const her = await enter('Sumarni Aman', 49)
  const target = { individu_id: her.individu_id, kode_kabkota: '3201', nomor: '6281200000049' }
  await act(register, 'sistem', (a) => saveTarget(a, [target]))
  const perkara_id = await askForShelter(register, her.individu_id)
  assert.deepEqual([await tell(her, null), await tell(her, perkara_id)], ['sms terkirim', 'surat antre'])
  await seal(register, her)
  assert.equal(await tell(her, null), 'surat antre')
})

test('a form that is not secret says so above its button, and links to the question', async () => {
  const review = async (cara: FormAnswers[string]) => {
    const reader = new Reader(app)
    const answers = about(woman('Siapa Saja', 41), { cara })
    let page = await reader.post('/usul/mulai')
    while (!reader.path.endsWith('/periksa'))
      page = await reader.post(reader.path, answers[reader.path.split('/').at(-1) ?? ''])
    return page.body
  }
  assert.match(
    await review({}),
    /Formulir ini tidak rahasia.*href="\/usul\/cara">Minta dirahasiakan.*\/usul\/kirim/s,
  )
  assert.doesNotMatch(await review({ tersegel: 'ya' }), /Formulir ini tidak rahasia/)
})

test('when she forgets to ask, her team reads it on its home page and seals the new record in one step', async () => {
  const her = await enter('Lestari Lupa', 42)
  await seal(register, her)
  const WARNING = /Catatan baru dengan NIK orang yang dilindungi|dilindungi yang NIK-nya dipakai/
  const insurance = { minta: { minta: 'jaminan' }, jaminan: { jaminan: 'kronis' } }
  const { perkara_id, individu_id } = await sendForm(her, insurance)
  assert.match((await ask('verifikator', '/petugas')).body, WARNING)
  for (const url of ['/petugas/individu', `/petugas/kasus/${perkara_id}`]) {
    assert.ok((await ask('verifikator', url)).body.includes(`sealIndividu?individu_id=${individu_id}`), url)
    assert.doesNotMatch((await ask('operator_desa', url)).body, WARNING)
  }
  await send('verifikator', 'individu/sealIndividu', { individu_id, diminta_oleh: 'diri' })
  assert.doesNotMatch(await readNames(), /Lestari Lupa/)
  assert.doesNotMatch((await ask('verifikator', '/petugas')).body, WARNING)
})

test('after an upgrade the PINs end that she got before her protection: at once, or when a case can no longer be appealed', async (t) => {
  t.after(() => testDb.setJam(WINDOW_OPEN))
  const her = await enter('Pinah Lama', 50)
  const { individu_id } = her
  const hand = async (role: string, tindakan: string, fields: object) => {
    const perkara_id = randomUUID()
    const { hasil } = (
      await send(role, `perkara/${perkara_id}/${tindakan}`, { individu_id, ...fields })
    ).json()
    return { perkara_id, opens: async () => (await openCase(app, hasil)).sesi !== '' }
  }
  const access = { ke: 'diserahkan', dikenal: 'KTP' }
  const tickets = [
    await hand('operator_desa', 'openAkses', access),
    await hand('verifikator', 'startPbi', { ke: 'calon', sumber_pbi: 'phk' }),
  ]
  const mend = async (at: string) => {
    await testDb.setJam(at)
    await mendProtection(register.setara, actor('sistem'))
    return Promise.all(tickets.map(({ opens }) => opens()))
  }
  // as an earlier version sealed: with no end of PINs
  await testDb.setJam('2026-11-10T10:00:00+07:00')
  const pins = await read(
    'select tiket, pin_bi from tiket join perkara using (perkara_id) where individu_id = $1',
    individu_id,
  )
  await seal(register, her)
  for (const { tiket, pin_bi } of pins)
    await read('update tiket set pin_bi = $2 where tiket = $1', tiket, pin_bi)
  assert.equal(await tickets[0]?.opens(), true)
  await read(`update migrasi set diterapkan_at = '2026-11-11'`)
  await testDb.setJam('2026-11-12T09:00:00+07:00')
  tickets.push(await hand('verifikator', 'openAkses', access))
  assert.deepEqual(await mend('2026-11-13T09:00:00+07:00'), [false, true, true])
  await send('verifikator', `perkara/${tickets[1]?.perkara_id}/withdrawPbi`, { ke: 'ditarik' })
  assert.deepEqual(await mend('2026-12-13T09:00:00+07:00'), [false, true, true], 'she may still appeal')
  assert.deepEqual(await mend('2027-03-13T09:00:00+07:00'), [false, false, true])
})
