import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { after, test } from 'node:test'
import * as fc from 'fast-check'
import { sql } from 'kysely'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { fillForm } from '../../../../test/support/acts/forms.ts'
import { playMonth, send as sendOffice } from '../../../../test/support/aid/ministry.ts'
import { clientOf } from '../../../../test/support/office-client.ts'
import { createPasangan, judge, modelOf, putModel } from '../../../../test/support/records/pasangan.ts'
import {
  act,
  actor,
  createCitizen,
  createRegency,
  DESA,
  type OfficerName,
  runWithout,
} from '../../../../test/support/regency.ts'
import { createRegisterDesk, type RegisterRow } from '../../../../test/support/files/register-files.ts'
import { insertKabar } from '../../../core/kabar/kabar-store.ts'
import { findReceives } from '../../../core/kepesertaan/receives.ts'
import { sealIndividu } from '../../../core/penduduk/change-individu.ts'
import { findFaktaBulk } from '../../../core/penduduk/open-individu.ts'
import { openRujukan } from '../../rujukan/open-rujukan.ts'
import {
  appointSecondAdmin,
  confirmNotes,
  secondTakeBack,
  noteChanges,
} from '../../../../test/support/aid/catatan-bantuan.ts'
import { decreeFor } from '../../../../test/support/aid/anggaran.ts'
import { assertMatchesLog } from '../../../../test/support/aid/public-log.ts'
import { nameOfficers } from '../../../records/care/name-officers.ts'
import { listApprovalWork, WAITING_PAGE } from '../../../core/perkara/approval/approval-work.ts'
import { confirmCatatan } from '../../../benefits/pembayaran/catatan/decide-catatan.ts'
import { readItems } from '../../../core/work/read-work.ts'
import { takeBackRegister } from './take-back-register.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const desk = await createRegisterDesk(regency)
const { app, askBack, close, drain, open, send, wait } = desk
await appointSecondAdmin(regency)
after(async () => {
  await close()
  await testDb.close()
})

const read = async (text: string, ...values: unknown[]) => (await testDb.owner.query(text, values)).rows
const personOf = async (nama: string) =>
  (await read('select * from individu where nama_lengkap = $1 and batal_id is null', nama))[0]
/** Those of other features, which this file does not run. */
const dropJobs = () => read('delete from graphile_worker._private_jobs')
const cardOf = (n: number): string => `320101010110${String(n).padStart(4, '0')}`
const nikOf = (n: number): string => `320101420780${String(n).padStart(4, '0')}`
const api = (nama: OfficerName, tindakan: string, input: object) =>
  clientOf(app)(nama, 'POST', `/api/v1/impor/${tindakan}`, { peristiwa_id: randomUUID(), ...input })

/** Stores a file, and lets the head confirm its aid. */
async function store(...file: Parameters<typeof desk.store>): Promise<string> {
  const impor_id = await desk.store(...file)
  await confirmNotes(regency)
  await read(`delete from graphile_worker._private_jobs where key like 'pbi.%'`)
  await drain()
  return impor_id
}

/** A second administrator follows the first where the file's aid counts. */
async function takeBack(impor_id: string, ...officers: OfficerName[]): Promise<string> {
  const preview = await desk.takeBack(impor_id, ...officers)
  if (officers.length > 0 || !preview.includes('Petugas kedua')) return preview
  await secondTakeBack(clientOf(app), impor_id)
  await drain()
  return preview
}

/** Everything that a register file can change, as its readers see it. */
async function readFacts() {
  const people =
    await read(`select individu_id, terdaftar_sejak, nik_bi, nama_norm, nomor_sementara, lahir_nama_bi
    from individu where batal_id is null order by 1`)
  const ids = people.map((one) => one.individu_id)
  const facts = await act(regency, 'sistem', (a) => findFaktaBulk(a, ids))
  return {
    people: people.map((one) => ({ ...one, ...facts.get(one.individu_id), versi: null })),
    claims: await read('select * from nik_indeks order by 1'),
    members: await read('select * from anggota_keluarga where sampai is null order by individu_id'),
    cards: await read('select * from keluarga where no_kk_enc is not null order by 1'),
    homes: await read('select * from hunian order by keluarga_id, versi'),
    ranks: await read('select * from desil order by 1, 2, 3'),
    aid: await act(regency, 'sistem', (a) => findReceives(a, { kode_kabkota: '3201' })),
  }
}

const NAMES = ['Sariyem', 'Paijah', 'Tuminah', 'Wagini', 'Lasmi', 'Darmi']
const cell = (...values: string[]) => fc.constantFrom('', ...values)
const drawnRows = fc.uniqueArray(
  fc.record({
    who: fc.nat(NAMES.length - 1),
    card: fc.nat(2),
    hasNik: fc.boolean(),
    row: fc.record({
      nama_ibu_kandung: cell('Karsih'),
      hubungan_keluarga: cell('kepala keluarga', 'famili lain'),
      pkh: cell('YA'),
      pbi: cell('YA'),
      lantai: cell('tanah'),
      dinding: cell('bambu'),
      desil: cell('2', '9'),
    }),
  }),
  { selector: ({ who }) => who, minLength: 4, maxLength: NAMES.length },
)

test('after a register is taken back, every fact reads as before it', async () => {
  const samples = await fc.sample(fc.tuple(drawnRows, drawnRows), { seed: 46, numRuns: 6 })
  for (const [run, drawn] of samples.entries()) {
    const [earlier = [], wrong = []] = drawn.map((list) =>
      list.map(
        ({ who, card, hasNik, row }): RegisterRow => ({
          ...row,
          no_kk: card === 0 ? '' : cardOf(run * 10 + card),
          nik: hasNik ? `32010142078${run}${String(who + 1).padStart(4, '0')}` : '',
          nama_lengkap: `${NAMES[who]} ${NAMES[run]}`,
          tanggal_lahir: `198${run}-07-02`,
        }),
      ),
    )
    const isMinistry = run % 3 === 0
    await runWithout(regency, isMinistry ? [] : undefined)
    await store(earlier)
    const before = await readFacts()
    const tanggal = run % 2 === 0 ? '2026-11-01' : '2026-10-01'
    const impor_id = await store(wrong, { tanggal, ...(isMinistry && { terdaftar_sejak: '2026-09' }) })
    assert.notDeepEqual(await readFacts(), before, `run ${run} changed nothing`)
    await takeBack(impor_id, ...(isMinistry ? (['joko', 'ratna'] as const) : []))
    assert.deepEqual(await readFacts(), before, `run ${run}`)
  }
  const noted = await read('select distinct hal from impor_jejak order by 1')
  assert.deepEqual(
    noted.map(({ hal }) => hal),
    ['anggota', 'kartu', 'penerima', 'terdaftar'],
    'the samples reach each kind of change, and nobody stayed',
  )
})

test('its people are not found any more, what it opened is closed, and the same file can be stored again', async () => {
  await runWithout(regency)
  const rows = [
    { no_kk: cardOf(101), nik: nikOf(101), nama_lengkap: 'Yohana Kogoya', pkh: 'YA', desil: '1' },
    {
      no_kk: cardOf(101),
      nama_lengkap: 'Mince Kogoya',
      hubungan_keluarga: 'famili lain',
      nama_ibu_kandung: '-',
    },
  ]
  const isFound = async () =>
    (await read(`select cek_status($1, 'yohana kogoya', '1980-07-02') as ada`, DESA))[0]?.ada
  const impor_id = await store(rows)
  assert.equal(await isFound(), true)
  const { individu_id } = await personOf('Mince Kogoya')
  await act(regency, 'sistem', async (a) => {
    await openRujukan.take(a, [
      { perkara_id: individu_id, peristiwa_id: individu_id, ke: 'dibuka', individu_id },
    ])
    const notice = { kode: 'individu.berubah', pembawa: 'desa', periode: '2026-11' } as const
    await insertKabar(a, [{ ...notice, individu_id, kode_desa: DESA, kode_kabkota: '3201' }])
  })
  await putModel(regency, modelOf('uji'))
  const pair = await createPasangan(
    regency,
    individu_id,
    (await createCitizen(regency, 'Mince K')).individu_id,
    { model: modelOf('uji') },
  )
  const page = `/petugas/impor/${impor_id}`
  assert.match(await open('agus', page), /takeBackRegister[^]*?Tarik kembali berkas ini/)
  assert.match(await askBack(impor_id), /2 orang baru[^]*Keluar dari register[^]*tidak ada yang tetap/)
  await secondTakeBack(clientOf(app), impor_id)
  assert.match(await open('agus', page), /Sedang ditarik kembali/)
  await drain()
  assert.match(await open('agus', page), /Ditarik kembali[^]*Berkas kabupaten tetangga/)
  assert.equal(await isFound(), false)
  assert.deepEqual(
    await read(
      `select p.status, k.status as kabar, a.tenggat from perkara p join kabar k using (individu_id)
       join anomali_individu a using (individu_id) where individu_id = $1`,
      individu_id,
    ),
    [{ status: 'ditarik', kabar: 'batal', tenggat: null }],
  )
  await assert.rejects(judge(regency, 'budi', pair, 'sama'), { code: 'telaah.tidak_ada' })
  assert.notEqual(await store(rows), impor_id)
  assert.equal(await isFound(), true)
})

test('whoever was built on stays with their family and is named; a protected person stays and is not', async () => {
  const family = (n: number, names: readonly string[]): RegisterRow[] =>
    names.map((nama_lengkap, at) => ({
      no_kk: cardOf(n),
      nik: nikOf(n * 10 + at),
      nama_lengkap,
      hubungan_keluarga: at === 0 ? 'kepala keluarga' : 'famili lain',
      nama_ibu_kandung: at === 0 ? '-' : 'Karsih',
      pkh: 'YA',
    }))
  const later = family(203, ['Nur Halimah'])
  const impor_id = await store([
    ...family(201, ['Ketut Sari', 'Made Sari']),
    ...family(202, ['Ani Rahayu', 'Siti Sembunyi', 'Umi Rahayu']),
    ...later,
  ])
  await fillForm(app, 'rina', `/petugas/perbaiki/${(await personOf('Ketut Sari')).individu_id}`, [
    ['nama_ibu_kandung', 'Ni Luh'],
  ])
  await dropJobs()
  const hidden = await personOf('Siti Sembunyi')
  await act(regency, 'budi', (a) =>
    sealIndividu(a, { ...hidden, sumber: 'desa', tanggal_sumber: '2026-11-10' }),
  )
  await store(later, { tanggal: '2026-11-01' })
  const preview = await takeBack(impor_id)
  const page = await open('agus', `/petugas/impor/${impor_id}`)
  for (const shown of [preview, page]) {
    assert.match(shown, /3 orang (tetap|tidak ikut)/)
    for (const nama of ['Ketut Sari', 'Made Sari', 'Nur Halimah']) assert.ok(shown.includes(nama), nama)
    assert.doesNotMatch(shown, /Rahayu|Sembunyi/)
  }
  assert.equal((await personOf('Made Sari')).terdaftar_sejak, '2026-10')
  assert.equal(await personOf('Ani Rahayu'), undefined)
  assert.deepEqual(
    await read(
      'select status_hidup, terdaftar_sejak from individu where individu_id = $1',
      hidden.individu_id,
    ),
    [{ status_hidup: 'hidup', terdaftar_sejak: '2026-10' }],
  )
})

const resident = (n: number, nama_lengkap: string): RegisterRow => ({
  no_kk: cardOf(n),
  nik: nikOf(n),
  nama_lengkap,
})
const workOf = (impor_id: string) =>
  read(
    'select hal, beda_id from impor_beda where impor_id = $1 and tenggat is not null order by hal',
    impor_id,
  )
const kindsOf = async (impor_id: string): Promise<string> =>
  (await workOf(impor_id)).map(({ hal }) => hal).join()

async function factsOf({ nama_lengkap = '' }: RegisterRow): Promise<Record<string, unknown>> {
  const { individu_id } = await personOf(nama_lengkap)
  const [home] = await read(
    'select lantai, dinding from hunian join anggota_keluarga using (keluarga_id) where individu_id = $1 order by versi desc',
    individu_id,
  )
  return {
    ...(await act(regency, 'sistem', (a) => findFaktaBulk(a, [individu_id]))).get(individu_id),
    ...home,
  }
}

/** The verifier applies a file's open work. */
async function applyWork(impor_id: string, status = 200): Promise<void> {
  await wait()
  const answer = await clientOf(app)('budi', 'POST', '/api/v1/beda/decideBeda', {
    peristiwa_id: randomUUID(),
    beda_dipilih: (await workOf(impor_id)).map(({ beda_id }) => beda_id),
    putusan_beda: 'diterapkan',
    bukti: 'Sesuai kartu keluarga',
  })
  assert.equal(answer.statusCode, status, answer.body)
  await dropJobs()
}

test('what a row adds to an address is stored, shown, and leaves with the file', async () => {
  const row = resident(701, 'Ginem Cobalemah')
  await store([{ ...row, alamat: 'Jl Uji 7', rt: '5' }])
  const cases: [RegisterRow, string, string][] = [
    [{ alamat: 'Jl Uji 7 Dusun Ciuyah', rt: '5', rw: '6' }, 'Jl Uji 7 Dusun Ciuyah RT 5 RW 6', ''],
    [{ rt: '005', rw: '6' }, 'Jl Uji 7 RT 5 RW 6', ''],
    [{ alamat: 'Jl Uji 7 Dusun 7' }, 'Jl Uji 7 Dusun 7 RT 5', ''],
    [{ alamat: 'JALAN UJI NO. 7' }, 'Jl Uji 7 RT 5', ''],
    [{ alamat: 'Jl Uji 7', rt: '4', rw: '6' }, 'Jl Uji 7 RT 5', 'alamat'],
  ]
  for (const [said, alamat, work] of cases) {
    const impor_id = await store([{ ...row, ...said }])
    assert.deepEqual([(await factsOf(row)).alamat, await kindsOf(impor_id)], [alamat, work])
    const page = await open('agus', `/petugas/impor/${impor_id}`)
    assert.equal(page.includes(`Alamat: ${alamat}`), said.alamat !== 'JALAN UJI NO. 7')
    assert.doesNotMatch(page, /salah terbaca/)
    await takeBack(impor_id)
    assert.equal((await factsOf(row)).alamat, 'Jl Uji 7 RT 5')
  }
  await applyWork(await store([{ ...row, alamat: 'Gang Mawar 2' }]))
  const later = await store([{ ...row, rt: '1', rw: '2' }])
  assert.equal(await kindsOf(later), '', 'detail contradicts no officer’s address')
  assert.equal((await factsOf(row)).alamat, 'Gang Mawar 2 RT 1 RW 2')
  await store([{ ...row, alamat: 'Gang Mawar 2 No 3' }])
  assert.equal(await kindsOf(await store([{ ...row, alamat: 'Gang Mawar 3 No 2' }])), 'alamat')
  assert.equal(await kindsOf(await store([{ ...row, alamat: 'Gg. Mawar 2/3' }])), '')
})

test('a fuller or other mother, birthplace or dwelling is work, and another spelling is not', async () => {
  const row = {
    ...resident(702, 'Yuli Cobatebu'),
    nama_ibu_kandung: 'Siti Djumini',
    tempat_lahir: 'Bandung',
    lantai: 'tanah',
  }
  await store([row])
  const respelt: RegisterRow[] = [
    { nama_ibu_kandung: 'SITI JUMINI' },
    { nama_ibu_kandung: 'S. Djumini' },
    { tempat_lahir: 'Kab. Bandung' },
  ]
  for (const said of respelt) assert.equal(await kindsOf(await store([{ ...row, ...said }])), '')
  const before = await factsOf(row)
  for (const [name, cell, value] of [
    ['nama_ibu_kandung', 'Siti Djumini Lestari', 'Siti Djumini Lestari'],
    ['tempat_lahir', 'Badung', 'Badung'],
    ['tempat_lahir', 'Bandung Barat', 'Bandung Barat'],
    ['lantai', 'keramik', 2],
  ] as const) {
    const impor_id = await store([{ ...row, [name]: cell }])
    assert.match(await open('budi', `/petugas/beda?cari=${row.nama_lengkap}`), new RegExp(cell, 'i'))
    await applyWork(impor_id)
    assert.equal((await factsOf(row))[name], value)
    await takeBack(impor_id)
    await applyWork(impor_id)
    assert.equal((await factsOf(row))[name], before[name])
  }
})

test('what a file added to somebody who stays is a verifier’s work to undo', async () => {
  const row = { ...resident(703, 'Beti Cobabayu'), alamat: 'Jl Uji 2', lantai: 'tanah' }
  await store([row])
  const before = await factsOf(row)
  const added = { disabilitas: 'Tuna rungu', pekerjaan: 'Petani', rt: '3', rw: '4', dinding: 'bambu' }
  const impor_id = await store([{ ...row, ...added, tanggal_lahir: '1970-07-02', lantai: 'keramik' }])
  await applyWork(impor_id)
  await takeBack(impor_id)
  assert.equal(await kindsOf(impor_id), 'data,lengkap')
  assert.doesNotMatch(await open('agus', `/petugas/impor/${impor_id}`), /Berkasnya ditarik kembali/)
  await applyWork(impor_id)
  const now = await factsOf(row)
  for (const name of ['tanggal_lahir', 'disabilitas', 'pekerjaan', 'alamat', 'lantai', 'dinding'])
    assert.equal(now[name], before[name], name)
})

test('aid and a new member that stay with their family are work for the person’s page', async () => {
  const row = resident(704, 'Cici Cobaagni')
  await store([row])
  const aunt = { ...resident(705, 'Diah Wulandari'), no_kk: cardOf(704), hubungan_keluarga: 'famili lain' }
  const impor_id = await store([{ ...row, pkh: 'YA' }, aunt])
  await store([{ ...row, tempat_lahir: 'Bogor' }], { tanggal: '2026-11-01' })
  await takeBack(impor_id)
  assert.equal(await kindsOf(impor_id), 'bantuan,baru')
  assert.match(await open('budi', '/petugas/beda?cari=Diah'), /tetap di register/)
  await applyWork(impor_id, 409)
})

test('a recipient is listed as long as one file with her aid stands, however the files were confirmed', async () => {
  await runWithout(regency)
  const rows = ['Eha Julaeha', 'Fitri Lubis', 'Gita Sinaga'].map((nama, n) => resident(720 + n, nama))
  const [eha, fitri, gita] = rows.map((row) => ({ ...row, pkh: 'YA' }))
  assert.ok(eha && fitri && gita)
  const listed = () =>
    Array.fromAsync(rows, async (row) => (await personOf(row.nama_lengkap ?? '')).terdaftar_sejak)
  await store(rows)
  const first = await desk.store([eha, gita])
  const second = await store([fitri, gita], { tanggal: '2026-09-01' })
  assert.deepEqual(await listed(), ['2026-10', '2026-09', '2026-09'])
  await takeBack(second)
  assert.deepEqual(await listed(), ['2026-10', null, '2026-10'])
  await takeBack(first)
  assert.deepEqual(await listed(), [null, null, null])

  const confirmedLast = await desk.store([eha])
  const confirmedFirst = await desk.store([eha, fitri], { tanggal: '2026-11-01' })
  for (const impor_id of [confirmedFirst, confirmedLast]) {
    const sent = { peristiwa_id: randomUUID(), catatan_dipilih: [impor_id] }
    await act(regency, 'hendra', (a) => confirmCatatan.call(a, sent))
    await drain()
  }
  await takeBack(confirmedFirst)
  assert.deepEqual(await listed(), ['2026-10', null, null])
  await takeBack(confirmedLast)
  assert.deepEqual(await listed(), [null, null, null])

  await desk.store([gita], { tanggal: '2026-08-01' })
  const beforeMinistry = await store([eha, gita], { tanggal: '2026-08-02' })
  await runWithout(regency, [])
  await takeBack(beforeMinistry)
  await runWithout(regency)
  assert.deepEqual(await listed(), [null, null, '2026-08'])
})

test('a listing that an earlier version noted under the wrong file, or under none, ends with its own file', async () => {
  await runWithout(regency)
  const rows = ['Hani Marlina', 'Ika Nasution', 'Juju Pohan', 'Kokom Ritonga'].map((nama, n) =>
    resident(730 + n, nama),
  )
  const [hani, ika, juju, kokom] = rows.map((row) => ({ ...row, pkh: 'YA' }))
  assert.ok(hani && ika && juju && kokom)
  const listed = () =>
    Promise.all(rows.map(async (row) => Boolean((await personOf(row.nama_lengkap ?? '')).terdaftar_sejak)))
  await store(rows.slice(0, 3))
  const earlier = await desk.store([hani])
  const claiming = await desk.store([ika, { ...kokom, pkh: '' }])
  const later = await store([juju, kokom])
  const { individu_id: own } = await personOf('Kokom Ritonga')
  await read(`delete from impor_jejak where hal = 'penerima' and individu_id = $1`, own)
  await read(
    `update impor_jejak set impor_id = $1 where hal = 'penerima' and impor_id = any ($2)`,
    claiming,
    [earlier, later],
  )
  await read(readFileSync('migrations/0261-jejak-penerima.sql', 'utf8'))
  await takeBack(later)
  assert.deepEqual(await listed(), [true, true, false, false])
  await takeBack(claiming)
  rows.pop()
  assert.deepEqual(await listed(), [true, false, false])
  await takeBack(earlier)
  assert.deepEqual(await listed(), [false, false, false])
})

test('a “no” to a stored pregnancy or disability is work, and an empty cell is not', async () => {
  const row = resident(706, 'Euis Cobasari')
  await store([{ ...row, hamil: 'ya', disabilitas: 'Tuna rungu' }])
  for (const hamil of ['', '--', 'ya']) assert.equal(await kindsOf(await store([{ ...row, hamil }])), '')
  const earlier = await store([{ ...row, hamil: 'tidak' }], { tanggal: '2026-01-01' })
  assert.equal(await kindsOf(earlier), '', 'she was not pregnant yet')
  const impor_id = await store([{ ...row, hamil: 'tidak hamil', disabilitas: 'tidak' }])
  assert.match(await open('agus', `/petugas/impor/${impor_id}`), /Tidak hamil/)
  assert.notEqual((await factsOf(row)).hamil_sampai, null)
  await applyWork(impor_id)
  const { hamil_sampai, disabilitas } = await factsOf(row)
  assert.deepEqual([hamil_sampai, disabilitas], [null, []])
})

test('a new person without a line is work too, and a sealed one only for her officer', async () => {
  const names = NAMES.flatMap((first) => NAMES.map((last) => `${first} Tinggal ${last}`))
  const rows = names.map((nama, n) => ({
    ...resident(800 + n, nama),
    nik: `3201014207${40 + n}0001`,
    tanggal_lahir: `19${40 + n}-07-02`,
  }))
  const impor_id = await store(rows)
  const [hidden, last] = [await personOf(names[0] ?? ''), await personOf(names.at(-1) ?? '')]
  await store(rows.slice(-1), { tanggal: '2026-11-01' })
  await act(regency, 'budi', (a) =>
    sealIndividu(a, { ...hidden, sumber: 'desa', tanggal_sumber: '2026-11-10' }),
  )
  await takeBack(impor_id)
  assert.equal(await kindsOf(impor_id), 'tetap,tetap')
  const isListed = async (nama: OfficerName, id: string): Promise<boolean> =>
    (await open(nama, '/petugas/beda')).includes(id)
  assert.ok(await isListed('budi', last.individu_id))
  assert.ok(!(await isListed('budi', hidden.individu_id)))
  await nameOfficers(regency.setara, actor('sistem'))
  await read(
    'update penanggung set petugas_id = $1 where individu_id = $2',
    regency.petugas.budi,
    hidden.individu_id,
  )
  assert.ok(await isListed('budi', hidden.individu_id))
  const seen = await act(regency, 'agus', ({ tx }) =>
    sql`select baris from impor_beda where individu_id = ${hidden.individu_id}`.execute(tx),
  )
  assert.deepEqual(seen.rows, [])
  await applyWork(impor_id, 409)
})

test('whom a decree names stays', async () => {
  const impor_id = await store([{ no_kk: cardOf(251), nik: nikOf(2510), nama_lengkap: 'Darmi Tercantum' }])
  await decreeFor(regency, 'rina', [await personOf('Darmi Tercantum')])
  await dropJobs()
  assert.match(await takeBack(impor_id), /1 orang (tetap|tidak ikut)/)
  assert.equal((await personOf('Darmi Tercantum')).status_hidup, 'hidup')
})

test('a file that listed people needs two officers, also in the database', async () => {
  await runWithout(regency, [])
  const rows = [{ no_kk: cardOf(301), nik: nikOf(301), nama_lengkap: 'Wa Ode Ratna' }]
  await store(rows)
  const impor_id = await store(rows, { terdaftar_sejak: '2026-09' })
  await takeBack(impor_id, 'ratna', 'ratna')
  const { individu_id, terdaftar_sejak } = await personOf('Wa Ode Ratna')
  assert.equal(terdaftar_sejak, '2026-09')
  assert.match(
    await open('joko', WAITING_PAGE),
    /Diajukan oleh ratna[^]*kabupaten tetangga[^]*Tolak, dengan/i,
  )
  await read('update impor_tarik set menentukan = true where impor_id = $1', impor_id)
  await assert.rejects(
    act(regency, 'sistem', ({ tx }) =>
      sql`select tarik_impor(${impor_id}, '3201', null, '{}', ${[individu_id]}, '{}', '{}', false)`.execute(
        tx,
      ),
    ),
    /not taken back/,
  )
  await read('update impor_tarik set menentukan = false where impor_id = $1', impor_id)
  await takeBack(impor_id, 'joko')
  assert.equal(
    (await personOf('Wa Ode Ratna')).terdaftar_sejak,
    null,
    'the regency’s own import of the file stands',
  )
})

test('a request that was withdrawn or refused leaves no word that an earlier release would count', async () => {
  const impor_id = await store([{ nik: nikOf(303), nama_lengkap: 'Ina Tetap' }], {
    terdaftar_sejak: '2026-09',
  })
  // all that such a release and `tarik_impor()` read, and all that it writes for a request
  const words = () => read('select tarik_id, menentukan from impor_tarik where impor_id = $1', impor_id)
  for (const [asker, ender] of [
    ['ratna', 'ratna'],
    ['joko', 'ratna'],
  ] as const) {
    await takeBack(impor_id, asker)
    const [{ tarik_id, menentukan }] = await words()
    assert.equal(menentukan, false)
    assert.doesNotMatch(await open('agus', WAITING_PAGE), /kabupaten tetangga/)
    await fillForm(app, ender, `${WAITING_PAGE}/refuseUsul?usul_id=${tarik_id}`, [
      ['sebab_penolakan', 'Sudah benar.'],
    ])
    assert.deepEqual(await words(), [])
    assert.match(await open(asker, `/petugas/impor/${impor_id}`), /tidak dijalankan \(Sudah benar/)
  }
  assert.equal((await personOf('Ina Tetap')).terdaftar_sejak, '2026-09')
})

test('a request that lapses is news for who asked, until they ask again', async () => {
  const impor_id = await store([{ nik: nikOf(384), nama_lengkap: 'Oma Menanti' }], {
    terdaftar_sejak: '2026-09',
  })
  const isTold = async (nama: OfficerName) =>
    /tidak menjawab pada waktunya/.test(await open(nama, WAITING_PAGE))
  const age = (days: string) =>
    read('update impor_tarik set waktu = jam() - $2::interval where impor_id = $1', impor_id, days)
  const news =
    listApprovalWork([takeBackRegister]).find(({ name }) => name === 'usul_berakhir') ?? assert.fail()
  const countNews = async () => (await act(regency, 'ratna', (a) => readItems(a, news))).length
  await takeBack(impor_id, 'ratna')
  await age('14 days')
  const before = await countNews()
  assert.equal(await isTold('ratna'), false)
  await age('15 days')
  assert.deepEqual(
    [await isTold('ratna'), await isTold('joko'), await countNews()],
    [true, false, before + 1],
  )
  await takeBack(impor_id, 'ratna', 'joko')
  assert.equal(await isTold('ratna'), false)
})

test('another officer who sends a file that was taken back stores its people anew', async () => {
  const rows = [{ no_kk: cardOf(302), nik: nikOf(302), nama_lengkap: 'Andi Tenri' }]
  const waiting = await send(rows, { terdaftar_sejak: '2026-09' }, 'ratna')
  await takeBack(await store(rows))
  assert.match((await api('joko', 'approveImpor', { impor_id: waiting })).body, /impor\.ditarik/)
  await store(rows, { terdaftar_sejak: '2026-09' })
  assert.equal((await personOf('Andi Tenri')).terdaftar_sejak, '2026-09')
})

test('a file of deciles, and a file that took somebody out as dead, are undone too', async () => {
  const rows = [401, 402].map((n) => ({
    no_kk: cardOf(n),
    nik: nikOf(n),
    nama_lengkap: n === 401 ? 'Ibu Komalasari' : 'Ibu Rohaya',
    desil: '2',
  }))
  // only what the first reading stored can be taken out
  await read('update impor set sidik_lama = null where impor_id = $1', await store(rows))
  const before = await readFacts()
  const ranks = await store([{ ...rows[0], desil: '9' }], { tujuan: 'desil', tanggal: '2026-11-01' })
  assert.notDeepEqual(await readFacts(), before)
  await noteChanges(regency)
  await sendOffice(regency, 'hendra', confirmCatatan, { catatan_dipilih: [ranks] })
  assert.match(await takeBack(ranks), /Petugas kedua/, 'since the head has confirmed it')
  assert.ok(await personOf('Ibu Rohaya'))
  const dead = await store([{ ...rows[1], status_dasar: 'mati' }])
  assert.equal(await personOf('Ibu Rohaya'), undefined)
  await takeBack(dead)
  assert.deepEqual(await readFacts(), before)
})

test('a file of an earlier version loses its own people; whom it may have listed stays and is named', async () => {
  await runWithout(regency)
  const known = [501, 502].map((n) => ({
    no_kk: cardOf(n),
    nik: nikOf(n),
    nama_lengkap: `Nenek ${NAMES[n - 500]}`,
  }))
  await store(known)
  const impor_id = await store(
    [
      { ...known[0], pkh: 'YA' },
      { ...known[1], desil: '9' },
      { no_kk: cardOf(503), nama_lengkap: 'Nenek Baru', pkh: 'YA' },
    ],
    { tanggal: '2026-09-01' },
  )
  await read('delete from impor_jejak where impor_id = $1', impor_id)
  await read('update desil set impor_id = null where impor_id = $1', impor_id)
  await read('update impor set berjejak = null where impor_id = $1', impor_id)
  assert.match(await takeBack(impor_id), /Disimpan oleh versi lama[^]*1 orang tetap[^]*Nenek Paijah/)
  assert.equal(await personOf('Nenek Baru'), undefined)
  assert.deepEqual(await read(`select from desil where versi = '2026-09-01' and desil = 9`), [])
})

test('only a stored register can be taken back, and none is stored meanwhile', async () => {
  const sebab_ditarik = 'Berkas kabupaten tetangga.'
  const impor_id = await store([{ nama_lengkap: 'Lina Marlina' }])
  const waiting = await send([{ nama_lengkap: 'Euis Komariah' }])
  assert.match(
    (await api('agus', 'takeBackRegister', { impor_id: waiting, sebab_ditarik })).body,
    /impor\.belum_tersimpan/,
  )
  assert.match(
    (await api('budi', 'takeBackRegister', { impor_id, sebab_ditarik })).body,
    /perkara\.peran_lain/,
  )
  await askBack(impor_id)
  await wait()
  assert.match((await api('agus', 'approveImpor', { impor_id: waiting })).body, /impor\.sedang_ditarik/)
  await drain()
})

test('Pusdatin takes its deciles back alone, and the minister is no longer asked about them', async () => {
  await runWithout(regency, [])
  const row = { no_kk: cardOf(551), nik: nikOf(551), nama_lengkap: 'Ibu Keliru' }
  await store([row])
  const before = await readFacts()
  const impor_id = await send([{ ...row, desil: '9' }], { tujuan: 'desil', asal: 'Keliru' }, 'ratna')
  assert.equal((await api('ratna', 'approveImpor', { impor_id })).statusCode, 200)
  await drain()
  assert.match(await open('lestari', '/petugas/penetapan'), /\(Keliru\)/)
  await takeBack(impor_id, 'ratna')
  assert.deepEqual(await readFacts(), before)
  assert.doesNotMatch(await open('lestari', '/petugas/penetapan'), /\(Keliru\)/)
})

test('the next decision knows nobody of a file that was taken back, and whoever it has listed stays', async () => {
  await runWithout(regency, [])
  const listed = { terdaftar_sejak: '2026-09' }
  await takeBack(await store([{ nik: nikOf(601), nama_lengkap: 'Rukmini Ditarik' }], listed), 'ratna', 'joko')
  const impor_id = await store([{ nik: nikOf(602), nama_lengkap: 'Sulastri Diputus' }], listed)
  await playMonth(regency, { periode: '2026-11', benih: 'ab'.repeat(32), dasar: 'SK 11/2026', kuota: 10 })
  await dropJobs()
  const lines =
    await read(`select distinct nama_lengkap from penetapan_butir join individu using (individu_id)
    where nama_lengkap ~ 'Rukmini|Sulastri'`)
  assert.deepEqual(lines, [{ nama_lengkap: 'Sulastri Diputus' }])
  assert.match(await takeBack(impor_id, 'ratna', 'joko'), /1 orang tetap[^]*Sulastri Diputus/)
  assert.equal((await personOf('Sulastri Diputus')).terdaftar_sejak, '2026-09')
})

test('imports that were taken back raise no alarm in the log', () => assertMatchesLog(regency.setara))
