import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { sql } from 'kysely'
import { decreeFor, type Made, signDraft, termsOf } from '../../../test/support/aid/anggaran.ts'
import { createFamily } from '../../../test/support/aid/jawaban.ts'
import { createNumbered } from '../../../test/support/aid/large-anggaran.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { readBoldText } from '../../../test/support/files/pdf-text.ts'
import { clientOf, createOfficeApp, doorsOf, postForm } from '../../../test/support/office-client.ts'
import { mainOf, textOf } from '../../../test/support/pages/visitor.ts'
import { reportDeath } from '../../../test/support/records/kematian.ts'
import {
  act,
  actor,
  createRegency,
  DESA,
  type OfficerName,
  runWithout,
} from '../../../test/support/regency.ts'
import { listLateWork } from '../../administration/tugas/late-work.ts'
import { loadWilayah } from '../../core/wilayah/wilayah.ts'
import { DECLARED } from '../../main/assembly/features.ts'
import { FINDINGS_WORK } from '../pembayaran/reconcile/findings-work.ts'
import { runRecount } from '../pembayaran/reconcile/recount.ts'
import { readTotals } from '../pembayaran/reconcile/totals.ts'
import { MOST_CANDIDATES } from './find-candidates.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
await runWithout(regency)
const app = createOfficeApp(doorsOf(regency))
const ask = clientOf(app)
const OFFICE: OfficerName[] = ['budi', 'hendra']
const DAY = '2026-11-10'
const turnTo = (day: string) => testDb.setJam(`${day}T09:00:00+07:00`)
const recount = () => runRecount(regency.setara, actor('sistem'), { kode_kabkota: '3201' })
await turnTo(DAY)
const sari = await createFamily(regency, 'Sariyem', DESA)

interface Payee {
  individu_id: string
}

async function post(officers: OfficerName[], path: string, input: object): Promise<void> {
  const sent = { peristiwa_id: randomUUID(), ...input }
  for (const nama of officers) {
    const { statusCode, body } = await ask(nama, 'POST', `/api/v1/${path}`, sent)
    if (statusCode >= 300) throw new Error(body)
  }
}

/** A programme whose rounds end with November, all opened on the 10th. */
async function open(
  owner: 'rina' | 'budi',
  nama_program: string,
  people: Payee[],
  rounds = 1,
): Promise<Made> {
  await turnTo(DAY)
  const made = await decreeFor(regency, owner, people, {
    nama_program,
    bulan_pertama: 12 - rounds,
    jumlah_tahap: rounds,
  })
  const asked = { anggaran_id: made.anggaran_id, nomor_tahap: rounds }
  if (owner === 'rina') await post(['rina'], 'anggaran/openTahapDesa', asked)
  else await post(OFFICE, 'anggaran/openTahap', asked)
  return made
}

const tick = (
  nama: OfficerName,
  { anggaran_id }: Made,
  who: Payee,
  tanggal_serah: string,
  more: object = {},
) =>
  post([nama], 'anggaran/recordTunai', {
    anggaran_id,
    periode: '2026-11',
    tanggal_serah,
    penerima_tunai: [{ tercantum_id: who.individu_id, hasil_tunai: 'diserahkan' }],
    ...more,
  })

/** Of each round: the rupiah paid, and its open findings or else whether it is closed. */
async function sumUp({ program }: Made, nama: OfficerName = 'hendra'): Promise<string[]> {
  const all = await act(regency, nama, (own) => readTotals(own, sql`program = ${program}`))
  return all.map(({ paid, closed, open: kinds }) => {
    const findings = kinds.map(({ jenis, count }) => `${jenis} ${count}`).toSorted()
    return `${paid} ${findings.join() || (closed ? 'closed' : 'open')}`
  })
}

test('ticks from before their round opened are one finding, and none if the officer says that the date is true', async () => {
  const [dini, esa, fitri] = [
    await createFamily(regency, 'Dini', DESA),
    await createFamily(regency, 'Esa', DESA),
    await createFamily(regency, 'Fitri', DESA),
  ]
  const made = await open('rina', 'Dini', [dini, esa, fitri], 2)
  const page = (periode: string) => `/petugas/program/${made.program}/tahap/${periode}/tunai`
  const tickOnPage = (who: Payee, periode: string, tanggal_serah: string, more: object = {}) =>
    postForm(app, 'rina', page(periode), {
      peristiwa_id: randomUUID(),
      serah: `${periode}.${who.individu_id}`,
      tanggal_serah,
      ...more,
    })
  assert.match((await ask('rina', 'GET', page('2026-11'))).body, /name="sebelum_dibuka"/)
  // October was entered late
  await tick('rina', made, dini, '2026-10-01', { periode: '2026-10' })
  await tick('rina', made, esa, '2026-09-30', { periode: '2026-10', sebelum_dibuka: true })
  await tickOnPage(fitri, '2026-10', '2026-09-30', { sebelum_dibuka: 'ya' })
  await tick('rina', made, dini, '2026-11-09')
  await tickOnPage(esa, '2026-11', '2026-11-08')
  await tick('rina', made, fitri, DAY)
  assert.deepEqual(await sumUp(made), ['900000 closed', '900000 sebelum_dibuka 1'])
  const inbox = (await ask('rina', 'GET', '/petugas/tugas')).body
  assert.equal(inbox.match(/Dini, November 2026: Disalurkan sebelum tahap dibuka/g)?.length, 1)
  const findings = `/petugas/program/${made.program}/temuan?periode=2026-11&jenis=sebelum_dibuka`
  const { body } = await ask('rina', 'GET', findings)
  const ids = [...body.matchAll(/temuan_id=([\w-]+)/g)].map(([, id]) => id)
  assert.deepEqual([ids.length, new Set(ids).size], [2, 1])
  await post(['rina', 'budi'], 'pembayaran/resolveTemuan', {
    program: made.program,
    periode: '2026-11',
    jenis_temuan: 'sebelum_dibuka',
    temuan_id: ids[0],
    jawaban_temuan: 'sesuai',
    keterangan_temuan: 'Cocok dengan daftar tanda terima.',
  })
  assert.deepEqual(await sumUp(made), ['900000 closed', '900000 closed'])
  await turnTo('2026-11-11')
  await tick('rina', made, fitri, '2026-11-08', { ralat_tunai: true })
  assert.equal((await sumUp(made))[1], '900000 diralat 1,sebelum_dibuka 1')
})

test('no date hides cash for a dead man, also when his death is reported after the tick', async () => {
  const karto = await createFamily(regency, 'Karto', DESA)
  const ujang = await createFamily(regency, 'Ujang', DESA)
  const made = await open('rina', 'Wafat', [karto, ujang], 2)
  const october = { periode: '2026-10' }
  await reportDeath(regency, karto.individu_id, '2026-11-05')
  await tick('rina', made, karto, '2026-10-20', { ...october, sebelum_dibuka: true })
  await turnTo('2026-11-11')
  await tick('rina', made, ujang, DAY, october)
  await turnTo('2026-11-12')
  await tick('rina', made, ujang, DAY)
  await reportDeath(regency, ujang.individu_id, '2026-11-11')
  await recount()
  assert.deepEqual(await sumUp(made), ['600000 dicatat_meninggal 1', '300000 dicatat_meninggal 1,ditahan 1'])
  const answer = {
    jenis_temuan: 'dicatat_meninggal',
    jawaban_temuan: 'sesuai',
    keterangan_temuan: 'Ia sendiri yang menerima.',
  }
  await post(OFFICE, 'pembayaran/resolveTemuan', { ...october, ...answer, program: made.program })
  assert.equal((await sumUp(made))[0], '600000 closed')
  await tick('rina', made, karto, '2026-11-04')
  assert.equal((await sumUp(made))[1], '600000 dicatat_meninggal 2,sebelum_dibuka 1')
})

test('a quarter has one signature and one tick for each person, with or without a NIK', async () => {
  const inah = await createFamily(regency, 'Inah', DESA, { head: { nik: null } })
  const made = await open('rina', 'Triwulan', [sari, inah], 3)
  const address = (what: string) => `/petugas/program/${made.program}/tahap/2026-11/${what}?sejak=2026-09`
  const { rawPayload } = await ask('rina', 'GET', address('tanda-terima.pdf'))
  assert.match(
    readBoldText(rawPayload).join(' '),
    /jempol Inah Sariyem Untuk diserahkan: 2 bantuan, Rp1\.800\.000/,
  )
  const { body } = await ask('rina', 'GET', address('tunai'))
  assert.match(textOf(mainOf(body), ' '), /Tahap 1–3 .* Inah Rp900\.000 .* Sariyem Rp900\.000/)
  const keys = [...body.matchAll(/name="serah" value="([^"]+)"/g)].map(([, key = '']) => key)
  assert.equal(keys.length, 2)
  const send = (query: string, fields: Record<string, string>) =>
    postForm(app, 'rina', address('tunai') + query, {
      peristiwa_id: randomUUID(),
      tanggal_serah: DAY,
      ...fields,
    })
  for (const serah of keys) await send('', { serah })
  assert.deepEqual(await sumUp(made, 'rina'), Array(3).fill('600000 closed'))
  await post(['rina'], 'pembayaran/closeTahap', { program: made.program, periode: '2026-09' })
  const [wrong = ''] = keys
  assert.equal((await ask('rina', 'GET', `${address('tunai')}&ralat=${wrong}`)).statusCode, 200)
  await send(`&ralat=${wrong}`, { tidak: wrong })
  assert.deepEqual(await sumUp(made, 'rina'), Array(3).fill('300000 diralat 1,tidak_dipakai 1'))
  const page = await ask('rina', 'GET', `/petugas/program/${made.program}?periode=2026-10`)
  assert.match(page.body, /Daftar September 2026, Oktober 2026, November 2026.*Rp600\.000 untuk tahap ini/s)
  assert.match(page.body, /attachTandaTerima\?[^"]*tahap_lembar=2026-09&amp;tahap_lembar=2026-11/)
})

test('who misses a quarter is one task, and one answer covers the rounds that it names', async () => {
  const late = await createFamily(regency, 'Telat', DESA, { head: { nik: null } })
  const made = await open('rina', 'Susulan', [sari, late], 3)
  const { program } = made
  const months = ['2026-09', '2026-10', '2026-11']
  const listTasks = async () => {
    const work = FINDINGS_WORK.find(({ name }) => name === 'temuan_desa') ?? assert.fail()
    const items = await act(regency, 'rina', async (own) => work.waiting(own, 'owner'))
    assert.ok(Array.isArray(items))
    return items.filter(({ href }) => href.includes(program))
  }
  for (const periode of months) await tick('rina', made, sari, DAY, { periode })
  assert.match(
    (await listTasks()).map(({ subject }) => subject).join('|'),
    /^[^|]*September[^|]*Oktober[^|]*November 2026$/,
  )
  const penerima_tunai = [{ tercantum_id: late.individu_id, hasil_tunai: 'tidak_diambil' }]
  for (const periode of months) await tick('rina', made, late, DAY, { periode, penerima_tunai })
  const [task, ...others] = await listTasks()
  assert.deepEqual([task.individu_id, others], [late.individu_id, []])
  const temuan_id = /temuan_id=([\w-]+)/.exec((await ask('rina', 'GET', task.href)).body)?.[1]
  const answer = (
    jawaban_temuan: string,
    tahap_temuan: string[],
    officers: OfficerName[] = ['rina', 'budi'],
  ) =>
    post(officers, 'pembayaran/resolveTemuan', {
      program,
      periode: '2026-09',
      jenis_temuan: 'tidak_dipakai',
      temuan_id,
      tahap_temuan,
      jawaban_temuan,
      keterangan_temuan: 'Ia sedang di luar kota.',
    })
  await assert.rejects(answer('dibawa', ['2026-12'], ['rina']), /temuan_tahap/)
  await answer('dibawa', ['2026-10'])
  assert.deepEqual(await sumUp(made), ['300000 open', '300000 open', '300000 tidak_dipakai 1'])
  await turnTo('2026-11-11')
  await answer('dibuka', ['2026-10'])
  assert.deepEqual(await sumUp(made), Array(3).fill('300000 tidak_dipakai 1'))
  await turnTo('2026-11-12')
  await answer('gugur', months.slice(1))
  assert.deepEqual(await listTasks(), [])
})

test('a ticked candidate stays ticked on the next page, unless she has been sealed', async () => {
  const { program } = await open('rina', 'Calon', [sari], 2)
  for (let nomor = 0; nomor <= MOST_CANDIDATES; nomor++) await createFamily(regency, `Banyak ${nomor}`, DESA)
  const { individu_id } = await createFamily(regency, 'Nining', DESA, { head: { nik: null } })
  const send = async (halaman: string) => {
    const form = { cari: 'banyak', halaman, calon_dipilih: individu_id }
    return mainOf((await postForm(app, 'rina', `/petugas/program/${program}/calon`, form)).body)
  }
  const [first, second] = [await send('1'), await send('2')]
  assert.match(first, /name="halaman" value="2"/)
  assert.equal(new Set(`${first}${second}`.match(/Banyak \d+/g)).size, MOST_CANDIDATES + 1)
  assert.match(second, new RegExp(`value="${individu_id}" checked.*Nining`))
  await post(['budi'], 'individu/sealIndividu', { individu_id, diminta_oleh: 'diri' })
  assert.doesNotMatch(await send('2'), /Nining|checked/)
})

test('a ticked name that cannot be added is named with its reason, and nobody is added until the officer has chosen', async () => {
  const { program } = await open('rina', 'Serumah', [sari], 2)
  const ahmad = await createFamily(regency, 'Ahmad', DESA, { others: ['Siti'] })
  const siti = ahmad.others[0] ?? assert.fail()
  const page = `/petugas/program/${program}`
  const add = (people: Payee[], peristiwa_id = randomUUID()) =>
    postForm(app, 'rina', `${page}/calon`, [
      ...Object.entries({ cari: '', mulai_tahap: '2', peristiwa_id }),
      ...people.map((one): [string, string] => ['calon_dipilih', one.individu_id]),
    ])
  const both = await add([siti, ahmad, sari])
  assert.equal(both.statusCode, 422)
  assert.match(both.body, /Ahmad dan Siti satu keluarga.*Sariyem: Orang ini atau keluarganya sudah ada/)
  assert.equal(both.body.match(/" checked/g)?.length, 3)
  assert.doesNotMatch((await ask('rina', 'GET', page)).body, /nama dalam draf/)
  const pressed = randomUUID()
  for (const press of ['first', 'again'])
    assert.equal((await add([siti], pressed)).headers.location, `${page}/penerima`, press)
  assert.match((await add([ahmad])).body, /Ahmad: Orang ini atau keluarganya sudah ada/)
})

test('a village’s decree is named in the inbox, and is held only when neither a camat nor a verifier is there', async () => {
  const { anggaran_id } = await open('rina', 'Tanpa Camat', [sari], 2)
  const { individu_id } = await createFamily(regency, 'Susulan', DESA)
  await post(['rina'], 'anggaran/addPenerima', { anggaran_id, calon_dipilih: [individu_id], mulai_tahap: 2 })
  const read = async (nama: OfficerName, path: string) => textOf((await ask(nama, 'GET', path)).body, ' ')
  const isHeld = async (): Promise<boolean> =>
    (await act(regency, 'hendra', (own) => listLateWork(own, { ...DECLARED, wilayah: loadWilayah() }))).some(
      ({ text }) => text.includes('diajukan desa kepada camat'),
    )
  const end = (peran: string, sampai: string | null) =>
    testDb.owner.query('update penugasan set sampai = $2 where peran = $1', [peran, sampai])
  await signDraft(regency, 'rina', { anggaran_id }, {}, async () => {
    assert.match(
      await read('budi', '/petugas/tugas'),
      /Catat SK yang ditandatangani: Tanpa Camat.{0,9}Pondok Rajeg/,
    )
    await end('camat', '2026-11-01')
    assert.equal(await isHeld(), false)
    await end('verifikator', '2026-11-01')
    assert.equal(await isHeld(), true)
    for (const peran of ['camat', 'verifikator']) await end(peran, null)
  })
})

test('the total and the signatures of a sheet never stand on a page without a name', async () => {
  const nine = (await createNumbered(regency, 18)).filter(({ kode_desa }) => kode_desa === DESA)
  const { program } = await open('rina', 'Sembilan', nine)
  const sheet = await ask('rina', 'GET', `/petugas/program/${program}/tahap/2026-11/tanda-terima.pdf`)
  assert.match(readBoldText(sheet.rawPayload)[1] ?? '', /Warga Aaq .*9 bantuan/)
})

test('a kelurahan is warned that it has no village fund', async () => {
  for (const [sumber_dana, isWarned] of [
    ['Dana Desa', true],
    ['APBDes', true],
    ['APBD', false],
  ] as const) {
    const peristiwa_id = randomUUID()
    await post(['rina'], 'anggaran/createAnggaran', {
      ...termsOf(2026),
      nama_program: 'Santunan',
      sumber_dana,
      peristiwa_id,
    })
    const { rows } = await testDb.owner.query('select program from anggaran where anggaran_id = $1', [
      peristiwa_id,
    ])
    const { body } = await ask('rina', 'GET', `/petugas/program/${rows[0].program}`)
    assert.equal(body.includes('Kelurahan tidak punya Dana Desa'), isWarned, sumber_dana)
  }
})

test('a round stays open for a sealed woman, and no outside role can tell', async () => {
  const wati = await createFamily(regency, 'Wati', DESA)
  const made = await open('budi', 'Segel', [sari, wati])
  await post(['budi'], 'individu/sealIndividu', { individu_id: wati.individu_id, diminta_oleh: 'diri' })
  await tick('budi', made, sari, DAY)
  assert.deepEqual(
    [await sumUp(made), await sumUp(made, 'melati')],
    [['300000 tanpa_kabar 1'], ['300000 closed']],
  )
  const readOutside = () => act(regency, 'melati', (own) => readTotals(own, sql`program = ${made.program}`))
  const before = await readOutside()
  await turnTo('2026-11-11')
  await tick('hendra', made, wati, DAY)
  assert.deepEqual([await sumUp(made), await readOutside()], [['600000 closed'], before])
})

test('the job closes what an earlier release left paid and open, and reversing every payment opens it again', async () => {
  const made = await open('budi', 'Lama', [sari])
  const peristiwa_id = randomUUID()
  await tick('budi', made, sari, DAY, { peristiwa_id })
  for (const table of ['pembayaran_putusan', 'rekonsiliasi'])
    await testDb.owner.query(`delete from ${table} where program = $1`, [made.program])
  await recount()
  assert.deepEqual(await sumUp(made), ['300000 closed'])
  await post(OFFICE, 'pembayaran/reverseLaporan', {
    berkas_laporan_id: peristiwa_id,
    sebab_batal_laporan: 'Salah memilih program.',
  })
  assert.deepEqual(await sumUp(made), ['0 open'])
})
