import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { parse } from 'csv-parse/sync'
import * as fc from 'fast-check'
import { textOf } from '../../../../test/support/files/berkas-doors.ts'
import {
  appointSecondAdmin,
  confirmChanges,
  confirmNotes,
  secondTakeBack,
} from '../../../../test/support/aid/catatan-bantuan.ts'
import { inventRows, registerRows } from '../../../../test/support/growth/crowd.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { createImporClient, fieldsOf, fileForm, resultsOf } from '../../../../test/support/files/impor.ts'
import { reportDeath } from '../../../../test/support/records/kematian.ts'
import { judge, mergePasangan } from '../../../../test/support/records/pasangan.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'
import {
  act,
  actor,
  appointElsewhere,
  createRegency,
  DESA,
  type OfficerName,
  runWithout,
} from '../../../../test/support/regency.ts'
import { moveAway } from '../../../../test/support/twin/people.ts'
import { csvLine } from '../../../platform/lib/formats/csv/csv-write.ts'
import { ALIKE_WORK } from '../../../benefits/anggaran/twice-work.ts'
import { sealIndividu } from '../../../core/penduduk/change-individu.ts'
import { SECOND_HOLDER_JOB } from '../../../core/penduduk/search/second-holder.ts'
import { pairSecondHolders } from '../../../records/ganda/pair-second-holders.ts'
import { openModelIndividu } from '../../../records/linkage/model-individu.ts'
import { DESIL_JOB, runDesil } from '../../../records/individu/ranking/copy-desil.ts'
import { eraseIndividu } from '../../../records/individu/erasure/erase-individu.ts'
import { eraseUnrecorded } from '../../../records/individu/files/erase-files.ts'
import { IS_FULL } from '../../../../test/support/pairwise.ts'
import { isInTurn } from '../../../../test/support/turns.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
await runWithout(regency)
const { app, as, close, drain: drainImpor, form, get, submit, deps } = await createImporClient(regency)
const office = createOfficeClient(regency)
after(async () => {
  await close()
  await testDb.close()
})

type Row = Record<string, string>
interface Line {
  jenis: string
  baris: number
  hal: string
  beda_id: string
  semula: string
}

const villages = [...deps.wilayah.values()]
  .map(({ kode }) => kode)
  .filter((kode) => /^3201\d{6}$/.test(kode) && kode !== DESA)
const FIRST_LINES = 20
const GIVEN = ['Sukirno', 'Darsinah', 'Wartini', 'Bambang']
const SURNAMES = ['Harja', 'Mulyadi', 'Santosa', 'Wibowo', 'Kusuma', 'Pratiknyo', 'Lesmana', 'Gunawan']
let [serial, minute] = [1001, 0]

const read = async (text: string, ...values: unknown[]): Promise<Row[]> =>
  (await testDb.owner.query(text, values)).rows
const newCard = (): string => `320101010110${(serial += 2)}`
const page = async (impor_id: string, who: OfficerName = 'agus'): Promise<string> =>
  textOf((await get(`/petugas/impor/${impor_id}`, who)).body)
const linesOf = async (impor_id: string): Promise<Line[]> =>
  (await get(`/impor/${impor_id}/beda`, 'agus')).json().beda
const tick = (): Promise<unknown> =>
  testDb.setJam(new Date(Date.UTC(2026, 10, 10, 2, (minute += 1))).toISOString())

function person(n: number, surname: string, family: Row): Row {
  const [year, isMan] = [n < 2 ? 1980 + n : 2010 + n, n % 3 === 0]
  return {
    ...family,
    nik: `320101${isMan ? 15 : 55}03${year % 100}${(serial += 2)}`,
    nama_lengkap: `${GIVEN[n] ?? 'Nayla'} ${surname}`,
    tanggal_lahir: `${year}-03-15`,
    jenis_kelamin: isMan ? 'L' : 'P',
    hubungan_keluarga: ['1', '3'][n] ?? '4',
  }
}

/** Of the other jobs, only the copy of a decile and the making of pairs bear on these tests. */
async function drain(): Promise<void> {
  const queued = await read('select task_identifier as nama from graphile_worker.jobs')
  const others = Object.fromEntries(queued.map(({ nama }) => [nama, () => {}]))
  await drainImpor({
    ...others,
    [DESIL_JOB]: (isi) => runDesil(deps, actor('sistem'), isi),
    [SECOND_HOLDER_JOB]: (isi) =>
      pairSecondHolders({ ...deps, openModel: openModelIndividu }, actor('sistem'), isi),
  })
}

async function post(who: OfficerName, path: string, input: object, status = 200): Promise<void> {
  await tick()
  const answer = await office(who, 'POST', `/api/v1/${path}`, { peristiwa_id: randomUUID(), ...input })
  assert.equal(answer.statusCode, status, answer.body)
  await drain()
}

function formatRows(rows: readonly Row[]): string {
  const head = [...new Set(rows.flatMap((row) => Object.keys(row)))]
  return [head, ...rows.map((row) => head.map((name) => row[name] ?? ''))].map(csvLine).join('')
}

async function send(rows: readonly Row[], fields: Row = {}, who: OfficerName = 'agus'): Promise<string> {
  await tick()
  const text = formatRows(rows)
  const sent = await form(
    fileForm('warga.csv', text, { tujuan: 'register', asal: 'SIKS-NG', tanggal: '2026-11-01', ...fields }),
    who,
  )
  const at = String(sent.headers.location)
  const impor_id = /[0-9a-f-]{36}/.exec(at)?.[0] ?? assert.fail(sent.body)
  if (!at.endsWith('/kolom')) return impor_id
  let { body } = await get(at, who)
  const said = { ...fieldsOf(body), ...(fields.daftar && { daftar: fields.daftar }) }
  if (fields.daftar) ({ body } = await submit(at, { ...said, tampilkan: '0.1.' }, who))
  const answer = await submit(at, said, who)
  assert.equal(answer.statusCode, 303, textOf(answer.body))
  await drain()
  await assertForetold(resultsOf(body), impor_id, who)
  return impor_id
}

/** Each file of these tests checks that its sheet has said what the comparison then finds. */
async function assertForetold(results: Row, impor_id: string, who: OfficerName): Promise<void> {
  const lines: Line[] = (await get(`/impor/${impor_id}/beda`, who)).json().beda
  for (const [baris, result] of Object.entries(results)) {
    const kinds = lines.filter((one) => one.baris === Number(baris)).map(({ jenis }) => jenis)
    const told = `row ${baris}: ${result}, but ${kinds.join()}`
    if (kinds.includes('ragu')) assert.match(result, /^Perlu dilihat/, told)
    else if (kinds.includes('berubah'))
      assert.match(result, /^Berubah|dilaporkan|menggantikan|sebelumnya/, told)
    else if (kinds.includes('baru')) assert.match(result, /^Baru|disimpan untuk dicek|sebelumnya/, told)
    else if (kinds.includes('bantuan')) assert.match(result, /^Berubah|^Baru/, told)
    else if (lines.length < FIRST_LINES) assert.doesNotMatch(result, /^Berubah/, told)
  }
}

async function store(rows: readonly Row[], fields: Row = {}): Promise<string> {
  const impor_id = await send(rows, fields)
  await post('agus', 'impor/approveImpor', { impor_id })
  return impor_id
}

async function exported(kode_desa = ''): Promise<Row[]> {
  const { body } = await office(
    'agus',
    'GET',
    `/petugas/impor/register/ekspor.csv?kode_desa=${kode_desa}&bentuk=siks`,
  )
  return parse(body, { columns: true, bom: true })
}

/** Stores families of four in a village of their own, and returns its export. */
async function settle(
  families = 1,
  kode_desa = villages.pop() ?? '',
): Promise<[Row, Row, Row, Row, ...Row[]]> {
  const rows = SURNAMES.slice(0, families).flatMap((surname, n) => {
    const family = {
      no_kk: newCard(),
      kode_desa,
      alamat: `Kp. Babakan RT ${n + 1} RW 2`,
      pekerjaan: '1',
      desil: '3',
    }
    return GIVEN.map((_, member) => person(member, surname, family))
  })
  await tick()
  // as a program, because a sheet costs more than the storing
  const sent = await app.inject({
    method: 'POST',
    url: '/impor/usulan?tujuan=register&asal=SIKS-NG&tanggal=2026-10-01',
    headers: { ...as('agus'), 'content-type': 'text/csv' },
    payload: formatRows(rows),
  })
  assert.equal(sent.statusCode, 202, sent.body)
  await drain()
  await post('agus', 'impor/approveImpor', { impor_id: sent.json().impor_id })
  const [a = {}, b = {}, c = {}, d = {}, ...others] = await exported(kode_desa)
  return [a, b, c, d, ...others]
}

async function decide(impor_id: string, putusan_beda = 'diterapkan', status = 200): Promise<void> {
  const open = await read(
    "select distinct beda_id from impor_beda where impor_id = $1 and tenggat is not null and hal <> 'pindah'",
    impor_id,
  )
  const beda_dipilih = open.map(({ beda_id }) => beda_id)
  if (open.length > 0)
    await post(
      'budi',
      'beda/decideBeda',
      { beda_dipilih, putusan_beda, bukti: 'Sesuai kartu keluarga' },
      status,
    )
}

const only = (row: Row, ...names: string[]): Row =>
  Object.fromEntries(['nama_lengkap', 'kode_desa', ...names].map((name) => [name, row[name] ?? '']))
const aided = async ({ kode_desa }: Row): Promise<string[]> =>
  (await exported(kode_desa)).filter(({ pkh }) => pkh).map(({ nama_lengkap = '' }) => nama_lengkap)
const sorted = (rows: readonly Row[]): string[] =>
  rows
    .map((row) => Object.values(only(row, 'nik', 'no_kk', 'hubungan_keluarga', 'alamat', 'pekerjaan')).join())
    .toSorted()

/** What each event changes in the row of a family's nth member, and the difference that this is. */
const EVENTS: Record<
  string,
  (n: number, at: { card: string; host: string; desa: string }) => [string, Row] | false
> = {
  nothing: () => false,
  divorce: (n, { card }) =>
    (n === 1 || n === 2) && ['keluarga', { no_kk: card, hubungan_keluarga: n === 1 ? '1' : '4' }],
  fostering: (n, { host }) => n === 3 && ['keluarga', { no_kk: host, hubungan_keluarga: '9' }],
  renumbering: (_, { card }) => ['keluarga', { no_kk: card }],
  newHead: (n) => n < 2 && ['keluarga', { hubungan_keluarga: String(2 - n) }],
  address: () => ['alamat', { alamat: 'Jl. Melati RT 9 RW 4' }],
  village: (_, { desa }) => ['alamat', { kode_desa: desa }],
  job: (n) => n === 0 && ['data', { pekerjaan: '9' }],
  death: (n) => n === 3 && ['meninggal', { status_dasar: 'meninggal' }],
  leaving: (n) => n === 2 && ['pindah', { status_dasar: 'pindah' }],
}

const SLIPS: Record<string, (nama: string, nik: string) => Row> = {
  letter: (nama) => ({ nama_lengkap: `${nama.slice(0, -1)}e` }),
  dropped: (nama) => ({ nama_lengkap: nama.slice(0, 2) + nama.slice(3) }),
  initial: (nama) => ({ nama_lengkap: nama.replace(/ (.).*/, ' $1.') }),
  short: (nama) => ({ nama_lengkap: nama.replace(/ .*/, '') }),
  mask: (_, nik) => ({ nik: `${nik.slice(0, 6)}******${nik.slice(12)}` }),
}

test('an export with random life events and misspellings gives exactly those differences, and no twin', async () => {
  const slip = fc.option(fc.constantFrom(...Object.keys(SLIPS)), { freq: 2 })
  const family = fc.record({
    event: fc.constantFrom(...Object.keys(EVENTS)),
    slips: fc.tuple(slip, slip, slip, slip),
    hasBaby: fc.boolean(),
  })
  const property = fc.property(fc.array(family, { minLength: 4, maxLength: 4 }), async (families) => {
    const before = await settle(families.length + 1)
    const desa = villages.pop() ?? ''
    const [truth, file] = [before.slice(0, 4), before.slice(0, 4)]
    const expected: string[] = []
    for (const [f, { event, slips, hasBaby }] of families.entries()) {
      const at = { card: newCard(), host: before[0].no_kk ?? '', desa }
      for (const [n, row] of before.slice(4 * f + 4, 4 * f + 8).entries()) {
        const [hal, change] = EVENTS[event]?.(n, at) || []
        const slipped = SLIPS[slips[n] ?? '']?.(row.nama_lengkap ?? '', row.nik ?? '')
        const isRenamed = ['letter', 'dropped', 'short'].includes(slips[n] ?? '') && !change?.status_dasar
        truth.push({ ...row, ...change, ...(isRenamed && slipped) })
        file.push({ ...row, ...change, ...slipped })
        for (const one of new Set([hal, slipped && 'mungkin', isRenamed && 'data']))
          if (one) expected.push(`${file.length + 1} ${one}`)
      }
      const babies = hasBaby ? [person(16, SURNAMES[f] ?? '', truth.at(-3) ?? {})] : []
      for (const list of [truth, file]) list.push(...babies)
    }
    const impor_id = await send(file)
    const { ringkasan, beda } = (await get(`/impor/${impor_id}/beda`, 'agus')).json()
    assert.deepEqual(beda.map(({ baris, hal }: Line) => `${baris} ${hal}`).toSorted(), expected.toSorted())
    assert.equal(ringkasan.baru, truth.length - before.length)
    await post('agus', 'impor/approveImpor', { impor_id })
    await decide(impor_id)
    assert.deepEqual(
      sorted([...(await exported(before[0].kode_desa)), ...(await exported(desa))]),
      sorted(truth),
    )
  })
  await fc.assert(property, { seed: 72, numRuns: IS_FULL ? 6 : 3, endOnFailure: true })
})

test('a divorced woman’s aid and decile wait for a verifier and the head, never reach her husband, and leave with the file', async () => {
  const before = await settle()
  const [husband, wife, child, son] = before
  const hers = { no_kk: newCard(), pkh: 'ya', desil: '1' }
  const impor_id = await store([
    { ...wife, ...hers, hubungan_keluarga: '1' },
    { ...child, ...hers },
    husband,
    son,
  ])
  const beside = new RegExp(`Darsinah Harja Nomor KK: ${wife.no_kk} .* Nomor KK: ${hers.no_kk}`)
  assert.match(await page(impor_id), beside)
  assert.match(await page(`${impor_id}/beda`, 'hendra'), beside)
  assert.match(
    textOf((await office('budi', 'GET', '/petugas/beda')).body),
    /Darsinah Harja, Wartini Harja.*tidak ikut: 2/,
  )
  await confirmChanges(regency)
  assert.deepEqual(await exported(wife.kode_desa), before)
  await decide(impor_id)
  assert.deepEqual(await aided(wife), [])
  await confirmChanges(regency)
  assert.deepEqual(await aided(wife), ['Darsinah Harja', 'Wartini Harja'])
  for (const { no_kk, desil } of await exported(wife.kode_desa))
    assert.equal(desil, no_kk === hers.no_kk ? '1' : '3')
  await appointSecondAdmin(regency)
  await post('agus', 'impor/takeBackRegister', { impor_id, sebab_ditarik: 'Berkas yang keliru.' })
  await secondTakeBack(office, impor_id)
  await drain()
  assert.match(
    textOf((await office('budi', 'GET', '/petugas/beda')).body),
    new RegExp(`Wartini Harja Nomor KK: ${hers.no_kk} .* seperti semula .Nomor KK: ${wife.no_kk}`),
  )
  await decide(impor_id)
  await confirmChanges(regency)
  assert.deepEqual(await exported(wife.kode_desa), before)
})

test('aid that two officers of the ministry store counts at once, but not for a family that is coming apart', async () => {
  const [husband, wife] = await settle()
  const [neighbour] = await settle()
  const rows = [
    { ...wife, no_kk: newCard(), hubungan_keluarga: '1' },
    { ...husband, pkh: 'ya' },
    { ...neighbour, pkh: 'ya' },
  ]
  await post('joko', 'impor/approveImpor', {
    impor_id: await send(rows, { terdaftar_sejak: '2026-09' }, 'ratna'),
  })
  assert.deepEqual([(await aided(husband)).length, (await aided(neighbour)).length], [0, 4])
})

test('a row in doubt waits beside the known name, and is stored with its aid by the answer, before or after the file', async () => {
  const [, first, , , , second = {}, third = {}] = await settle(2)
  const rows = [
    { ...only(first, 'nik'), nama_lengkap: 'Mak Ijah', pkh: 'ya' },
    { ...only(second), pkh: 'ya' },
    only(third),
  ]
  const impor_id = await send(rows)
  assert.match(await page(impor_id), /Perlu dipastikan orangnya 3 .*Baris 2: Mak Ijah Darsinah Harja/)
  const ids = (await linesOf(impor_id)).map(({ beda_id }) => beda_id)
  const answer = (n: number, orangnya: string): Promise<void> =>
    post('agus', 'impor/answerImpor', { impor_id, baris_ragu: [ids[n]], orangnya })
  await answer(0, 'sama')
  await post('agus', 'impor/approveImpor', { impor_id })
  await confirmNotes(regency)
  assert.deepEqual([(await aided(first)).length, (await exported(first.kode_desa)).length], [4, 8])
  assert.match((await get(`/impor/${impor_id}/hasil.csv`, 'agus')).body, /\n3,.*belum dipastikan/)
  await answer(1, 'sama')
  await answer(2, 'lain')
  await confirmNotes(regency)
  assert.deepEqual([(await aided(first)).length, (await exported(first.kode_desa)).length], [8, 9])
})

test('a newer file replaces open work, a take-back reopens it, and no file overrides a later correction', async () => {
  const [head] = await settle()
  const older = await store([{ ...head, alamat: 'Jl. Mawar' }])
  const newer = await store([{ ...head, alamat: 'Jl. Kenanga' }], { tanggal: '2026-11-05' })
  const waiting = async (): Promise<unknown> =>
    (await office('budi', 'GET', '/petugas/beda?cari=Sukirno')).body.match(/Mawar|Kenanga/g)
  assert.deepEqual(await waiting(), ['Kenanga'])
  await post('agus', 'impor/takeBackRegister', { impor_id: newer, sebab_ditarik: 'Berkas yang keliru.' })
  assert.deepEqual(await waiting(), ['Mawar'])
  const [who] = await read('select individu_id from impor_beda where impor_id = $1', older)
  await post('budi', 'individu/correctIndividu', {
    ...who,
    alamat: 'Jl. Dahlia',
    menurut: 'warga',
    bukti: 'Katanya sendiri',
    mulai: '2026-11-09',
  })
  await decide(older, 'diterapkan', 409)
  await decide(older, 'diabaikan')
  assert.equal(await waiting(), null)
})

test('the new card of the one member whom a list names can hold for her whole family', async () => {
  const [, wife] = await settle()
  const no_kk = newCard()
  await decide(await store([{ ...only(wife, 'nik'), no_kk, pkh: 'ya' }]), 'sekeluarga')
  await confirmChanges(regency)
  assert.deepEqual(
    (await exported(wife.kode_desa)).map((row) => `${row.no_kk} ${row.pkh}`),
    GIVEN.map(() => `${no_kk} ya`),
  )
})

test('a child whose row names one adult joins her by a verifier’s word; one that names nobody is work too', async () => {
  const [, { kode_desa = '', nama_lengkap = '', no_kk }] = await settle()
  const child = (surname: string): Row => only(person(14, surname, { kode_desa }), 'nik', 'tanggal_lahir')
  await decide(await store([{ ...child('Putri'), nama_ibu_kandung: nama_lengkap }]))
  assert.equal((await exported(kode_desa)).filter((row) => row.no_kk === no_kk).length, 5)
  assert.match(
    await page(await store([child('Sebatang')])),
    /Nayla Sebatang .*Keluarganya perlu dicari: menunggu verifikator/,
  )
})

test('no page of differences tells of a sealed person, whoever sent the file and whenever she was sealed', async () => {
  // the wives of `settle` share name and birthday, and would be doubted beside her
  const wife = person(1, 'Hanggara', { kode_desa: villages.pop() ?? '', no_kk: newCard() })
  await store([{ ...wife, alamat: 'Kp. Babakan' }], { tanggal: '2026-10-01' })
  const earlier = await store([{ ...wife, alamat: 'Jl. Rahasia' }])
  const [{ individu_id = '' } = {}] = await read(
    'select individu_id from impor_beda where impor_id = $1',
    earlier,
  )
  await act(regency, 'budi', (own) =>
    sealIndividu(own, { individu_id, sumber: 'petugas', tanggal_sumber: '2026-11-10' }),
  )
  const row = { ...wife, nama_lengkap: 'Darsina H.', alamat: 'Jl. Lain', no_kk: newCard() }
  const pages = [
    await page(`${earlier}/beda`),
    await page(`${earlier}/beda`, 'hendra'),
    (await office('budi', 'GET', '/petugas/beda?cari=Hanggara')).body,
  ]
  for (const text of pages) assert.doesNotMatch(text, /Jl. Rahasia/)
  for (const who of ['agus', 'ratna'] as const)
    assert.deepEqual((await get(`/impor/${await send([row], {}, who)}/beda`, who)).json().beda, [])
})

test('proposals that differ from the register wait for their sender, and a misspelt name proposes the known person', async () => {
  const [, wife] = await settle(1, DESA)
  const impor_id = await send(
    [{ ...only(wife, 'nik'), nama_lengkap: 'Darsinah Harjo', alamat: 'Jl. Baru' }],
    { tujuan: 'usulan' },
    'rina',
  )
  const proposed = (): Promise<Row[]> =>
    read(
      "select nama_lengkap from perkara join individu using (individu_id, kode_kabkota) where jenis = 'usulan'",
    )
  assert.match(await page(impor_id, 'rina'), /Simpan usulannya.*Darsinah Harjo Darsinah Harja/)
  assert.deepEqual(await proposed(), [])
  await post('rina', 'impor/confirmImpor', { impor_id })
  assert.deepEqual(await proposed(), [{ nama_lengkap: 'Darsinah Harja' }])
  assert.match(await page(impor_id, 'rina'), /Pindah alamat: menunggu verifikator/)
})

test('taking proposals back undoes what they changed about somebody who was proposed before', async () => {
  const row = person(0, 'Diusulkan', { kode_desa: DESA, no_kk: newCard(), alamat: 'Jl. Lama' })
  await send([row], { tujuan: 'usulan' }, 'rina')
  const before = sorted(await exported(DESA))
  const impor_id = await send(
    [{ ...row, no_kk: newCard(), alamat: 'Jl. Keliru' }],
    { tujuan: 'usulan' },
    'rina',
  )
  await post('rina', 'impor/confirmImpor', { impor_id })
  assert.match(sorted(await exported(DESA)).join(), /Keliru/)
  await post('rina', 'impor/takeBackImpor', { impor_id })
  assert.deepEqual(sorted(await exported(DESA)), before)
})

const openWork = (impor_id: string): Promise<Row[]> =>
  read('select hal, beda_id from impor_beda where impor_id = $1 and tenggat is not null', impor_id)

test('a village’s “not pregnant” reaches the verifier, and tells the village nothing', async () => {
  const row = person(1, 'Mengandung', { kode_desa: DESA, no_kk: newCard() })
  await send([{ ...row, hamil: 'ya' }], { tujuan: 'usulan' }, 'rina')
  const impor_id = await send([{ ...row, hamil: 'tidak' }], { tujuan: 'usulan' }, 'rina')
  assert.deepEqual((await get(`/impor/${impor_id}/beda`, 'rina')).json().beda, [])
  assert.match((await office('budi', 'GET', '/petugas/beda?cari=Mengandung')).body, /Tidak hamil/)
  const beda_dipilih = (await openWork(impor_id)).map(({ beda_id }) => beda_id)
  await post('budi', 'beda/decideBeda', {
    beda_dipilih,
    putusan_beda: 'diterapkan',
    bukti: 'Kata bidan desa',
  })
  assert.deepEqual(await openWork(await send([{ ...row, hamil: '2' }], { tujuan: 'usulan' }, 'rina')), [])
})

test('what proposals changed about somebody who was sealed since is work when they are taken back', async () => {
  const row = person(1, 'Berlindung', { kode_desa: DESA, no_kk: newCard(), alamat: 'Jl. Lama' })
  await send([row], { tujuan: 'usulan' }, 'rina')
  const impor_id = await send([{ ...row, alamat: 'Jl. Keliru' }], { tujuan: 'usulan' }, 'rina')
  await post('rina', 'impor/confirmImpor', { impor_id })
  const [{ individu_id = '' } = {}] = await read(
    'select individu_id from impor_beda where impor_id = $1',
    impor_id,
  )
  await act(regency, 'budi', (own) =>
    sealIndividu(own, { individu_id, sumber: 'desa', tanggal_sumber: '2026-11-10' }),
  )
  await post('rina', 'impor/takeBackImpor', { impor_id })
  assert.equal((await openWork(impor_id)).length, 1)
  assert.doesNotMatch(await page(impor_id, 'rina'), /Keliru|Berlindung/)
})

test('a file of deciles shows the old beside the new, and finds a family by a masked NIK', async () => {
  const [, { nik = '', nama_lengkap = '' }, , , other = {}] = await settle(2)
  const rows = [
    { nik: `3201********${nik.slice(12)}`, nama_lengkap, desil: '7' },
    { nik: other.nik ?? '', nama_lengkap: 'Sukirna Mulyadi', desil: '3' },
  ]
  assert.match(
    await page(await send(rows, { tujuan: 'desil' })),
    /Sama 1 Berubah 1 .*Sukirno Harja Desil: 3 Desil: 7/,
  )
})

test('a list of the dead, even of the register’s own day, is one report for each known person, and adds nobody', async () => {
  const before = await settle()
  const [head] = before
  const rows = [head, person(1, 'Asing', head)].map((row) => ({
    ...only(row, 'nik'),
    tanggal_meninggal: '2026-09-20',
  }))
  const impor_id = await send(rows, { tanggal: '2026-10-01', isi: 'pergi', daftar: 'meninggal' })
  const shown = await page(impor_id)
  assert.match(shown, /Berubah 1 Tidak ada di register 1 .*Sukirno Harja .*Meninggal/)
  assert.doesNotMatch(shown, /mungkin rusak|orang baru masuk/)
  await post('agus', 'impor/approveImpor', { impor_id })
  await decide(impor_id)
  assert.deepEqual(await exported(head.kode_desa), before)
  const reports = await read(
    'select sumber, tanggal_meninggal::text from kematian_keterangan where kode_desa = $1',
    head.kode_desa,
  )
  assert.deepEqual(reports, [{ sumber: 'desa', tanggal_meninggal: '2026-09-20' }])
})

test('the head sees a file’s new recipients, and a village learns nothing about health from what differs', async () => {
  const row = person(1, 'Tunanetra', { kode_desa: DESA, no_kk: newCard() })
  const impor_id = await store([{ ...row, disabilitas: 'netra', pkh: 'ya' }])
  assert.match(
    (await office('hendra', 'GET', '/petugas/catatan_bantuan')).body,
    new RegExp(`${impor_id}/beda`),
  )
  assert.match(await page(`${impor_id}/beda`, 'hendra'), /Darsinah Tunanetra .*PKH/)
  assert.match(
    await page(await send([{ ...row, disabilitas: 'tidak' }], { tujuan: 'usulan' }, 'rina'), 'rina'),
    /Berubah 0/,
  )
})

test('sender and head read the same about whose aid changes, for known and new people', async () => {
  const [head] = await settle()
  const { kode_desa = '', no_kk = '' } = head
  const impor_id = await send([
    { ...head, bpnt: 'ya' },
    { ...person(4, 'Anyar', { kode_desa, no_kk }), pkh: 'ya' },
  ])
  const aidOf = (text: string): string => /bisa berubah Siapa (.*?) Baru Siapa/.exec(text)?.[1] ?? ''
  const shown = aidOf(await page(impor_id))
  assert.match(shown, /Sukirno Harja .*BPNT.* Nayla Anyar .*PKH.*dibayarkan kepada kepala keluarga/)
  await post('agus', 'impor/approveImpor', { impor_id })
  assert.equal(aidOf(await page(`${impor_id}/beda`, 'hendra')), shown)
})

test('a row without the right NIK of a sealed child reaches the verifiers as a pair, and her namesake does not', async () => {
  const row = person(2, 'Terlindung', { kode_desa: villages.pop() ?? '', no_kk: newCard() })
  await store([{ ...row, pbi: 'ya' }])
  await confirmNotes(regency)
  const [{ individu_id = '' } = {}] = await read(
    'select individu_id from individu where kode_desa = $1',
    row.kode_desa,
  )
  await act(regency, 'budi', (own) =>
    sealIndividu(own, { individu_id, sumber: 'petugas', tanggal_sumber: '2026-11-10' }),
  )
  await store([
    { ...row, nik: mask(row.nik), pbi: 'ya' },
    { ...only(row, 'tanggal_lahir'), nama_lengkap: 'Wartini Terlindong' },
    { ...only(row), kode_desa: villages.pop() ?? '', tanggal_lahir: '1961-08-17' },
    { ...row, nik: mistype(row.nik, 12), nama_lengkap: 'Terlindung Wartini' },
  ])
  const paired = await read(
    `select i.nama_lengkap from pasangan p
     join individu i on i.individu_id in (p.individu_id, p.individu_id_lain) and i.kode_kabkota = p.kode_kabkota
     where $1 in (p.individu_id, p.individu_id_lain) and i.individu_id <> $1 order by 1`,
    individu_id,
  )
  assert.deepEqual(
    paired.map((one) => one.nama_lengkap),
    ['Terlindung Wartini', 'Wartini Terlindong', 'Wartini Terlindung'],
  )
  const work = await act(regency, 'budi', async (own) => ALIKE_WORK.waiting(own, 'owner'))
  assert.equal([work].flat().length, 3)
  await confirmNotes(regency)
  assert.deepEqual(
    (await exported(row.kode_desa)).filter(({ pbi }) => pbi),
    [],
  )
})

for (const putusan of ['sama', 'beda'] as const)
  test(`a file’s aid for a second record of a sealed woman is on no open list until the pair is judged: ${putusan}`, async () => {
    const family = { kode_desa: villages.pop() ?? '', no_kk: newCard() }
    const row = {
      ...person(1, putusan === 'sama' ? 'Mengungsi' : 'Berlindung', family),
      hubungan_keluarga: '1',
    }
    await store([row])
    const [{ individu_id = '' } = {}] = await read(
      'select individu_id from individu where kode_desa = $1',
      family.kode_desa,
    )
    await act(regency, 'budi', (own) =>
      sealIndividu(own, { individu_id, sumber: 'petugas', tanggal_sumber: '2026-11-10' }),
    )
    const neighbour = person(0, `Tetangga ${putusan}`, { ...family, no_kk: newCard() })
    await store([
      { ...row, no_kk: newCard(), pkh: 'ya' },
      { ...neighbour, pkh: 'ya' },
    ])
    await confirmChanges(regency)
    assert.deepEqual(await aided(family), [neighbour.nama_lengkap])
    const [{ pasangan_id = '' } = {}] = await read(
      'select pasangan_id from pasangan where $1 in (individu_id, individu_id_lain)',
      individu_id,
    )
    await (putusan === 'sama'
      ? mergePasangan(regency, pasangan_id)
      : judge(regency, 'budi', pasangan_id, putusan))
    await confirmChanges(regency)
    assert.equal((await aided(family)).length, putusan === 'sama' ? 1 : 2)
    const counted = await read(
      `select b.program from kepesertaan b join catatan_putusan using (catatan_id, kode_kabkota)
       join keluarga k on k.keluarga_id = b.keluarga_id and k.kode_kabkota = b.kode_kabkota where k.kode_desa = $1 and b.sumber = 'impor'`,
      family.kode_desa,
    )
    assert.equal(counted.length, 2, 'her aid is not lost')
  })

const mistype = (number = '', at = 15): string =>
  number.slice(0, at) + ((Number(number[at]) + 1) % 10) + number.slice(at + 1)
const mask = (number = ''): string => `${number.slice(0, 6)}******${number.slice(12)}`

/** A second file's row about a wife, which gives PKH, and its difference. */
const HELD: Record<string, [hal: string, rowOf: (wife: Row, husband: Row) => Row]> = {
  'a wrong digit in her NIK': ['ragu', (wife) => ({ ...only(wife), nik: mistype(wife.nik) })],
  'two swapped digits': ['ragu', (wife) => ({ ...only(wife), nik: `320110${wife.nik?.slice(6)}` })],
  'a wrong digit and a new card': ['ragu', (wife) => ({ ...wife, nik: mistype(wife.nik), no_kk: newCard() })],
  'a wrong digit and a wrong letter': [
    'ragu',
    (wife) => ({ ...wife, nik: mistype(wife.nik, 5), nama_lengkap: 'Darsimah Harja' }),
  ],
  'a wrong serial digit and a wrong letter': [
    'ragu',
    (wife) => ({ ...wife, nik: mistype(wife.nik), nama_lengkap: 'Darsimah Harja' }),
  ],
  'another NIK on her card': ['ragu', (wife) => ({ ...only(wife, 'no_kk'), nik: '3201024107799123' })],
  'her husband’s NIK': ['ragu', (wife, { nik = '' }) => ({ ...only(wife), nik })],
  'only a misspelt name': ['ragu', (wife) => ({ ...only(wife), nama_lengkap: 'Darsimah Harja' })],
  'a nickname on her card': ['ragu', (wife) => ({ ...wife, nik: '', nama_lengkap: 'Mak Ijah' })],
  'a masked name and NIK': [
    'ragu',
    (wife) => ({ ...only(wife), nik: mask(wife.nik), nama_lengkap: 'D******H H***A' }),
  ],
  'a divorce without a card': ['keluarga', (wife) => ({ ...only(wife, 'nik'), status_kawin: 'cerai hidup' })],
  'a new card that is masked': ['keluarga', (wife) => ({ ...only(wife, 'nik'), no_kk: mask(newCard()) })],
}

for (const [n, [name, [hal, rowOf]]] of Object.entries(HELD).entries())
  test(`${name} makes no twin, and her aid waits for an officer`, async () => {
    const [husband, wife] = await settle()
    const impor_id = await store([{ ...rowOf(wife, husband), pkh: 'ya' }])
    await confirmNotes(regency)
    assert.deepEqual([(await exported(wife.kode_desa)).length, await aided(wife)], [4, []])
    const own = (await linesOf(impor_id)).filter((line) => line.hal === hal)
    const baris_ragu = own.filter(({ semula }) => semula.includes('Darsinah')).map(({ beda_id }) => beda_id)
    if (hal === 'ragu') {
      assert.notDeepEqual(baris_ragu, [])
      // the answer works alike for every doubt
      if (!isInTurn(n, 2, 3)) return
      await post('agus', 'impor/answerImpor', { impor_id, baris_ragu, orangnya: 'sama' })
    }
    for (const work of await read(
      "select impor_id from impor_beda where kode_desa = $1 and hal = 'keluarga'",
      wife.kode_desa,
    ))
      await decide(work.impor_id ?? '')
    await confirmChanges(regency)
    const names = await aided(wife)
    assert.ok(names.includes('Darsinah Harja'))
    assert.equal(names.length, /new card|divorce/.test(name) ? 1 : 4)
    assert.equal((await exported(wife.kode_desa)).length, 4)
  })

for (const [how, putusan, isLater, relation] of [
  ['she becomes its head', 'diterapkan', false, '1'],
  ['her row is unchanged', 'diterapkan', false, '3'],
  ['a later file gives it', 'diterapkan', true, '3'],
  ['the verifier dismisses his row', 'diabaikan', false, '3'],
] as const)
  test(`aid for a family that the husband leaves waits for the verifier, when ${how}`, async () => {
    const [[husband, wife], [neighbour]] = [await settle(), await settle()]
    const left = { ...husband, no_kk: newCard() }
    const given = [
      { ...wife, hubungan_keluarga: relation, pkh: 'ya' },
      { ...neighbour, pkh: 'ya' },
    ]
    const impor_id = await store(isLater ? [left] : [left, ...given])
    if (isLater) await store(given)
    else assert.match(await page(impor_id), /Darsinah Harja .*PKH.*Bergantung pada perubahan/)
    await confirmChanges(regency)
    assert.deepEqual([await aided(wife), (await aided(neighbour)).length], [[], 4])
    await decide(impor_id, putusan)
    await confirmChanges(regency)
    const names = await aided(wife)
    assert.deepEqual(
      [names.includes('Darsinah Harja'), names.includes('Sukirno Harja')],
      [true, putusan === 'diabaikan'],
    )
  })

for (const [nama_lengkap, hal, orangnya, count] of [
  ['Wartina Harja', 'ragu', 'lain', 5],
  ['Warthini Harja', 'mungkin', 'lain', 5],
  ['Warthini Harja', 'mungkin', 'sama', 4],
  ['Warthini Harja', 'mungkin', 'diabaikan', 4],
] as const)
  test(`a twin without a NIK is ${hal} as ${nama_lengkap}, and the sender can answer ${orangnya}`, async () => {
    const [, , twin] = await settle()
    const impor_id = await send([{ ...twin, nik: '', nama_lengkap }])
    const line = (await linesOf(impor_id)).find((one) => one.hal === hal) ?? assert.fail()
    assert.match((await get(`/petugas/impor/${impor_id}`, 'agus')).body, /answerImpor/)
    await post('agus', 'impor/answerImpor', { impor_id, baris_ragu: [line.beda_id], orangnya })
    await post('agus', 'impor/approveImpor', { impor_id })
    assert.equal((await exported(twin.kode_desa)).length, count)
    assert.doesNotMatch((await get(`/petugas/impor/${impor_id}`, 'agus')).body, /answerImpor/)
  })

test('twins stay two people, and one’s name under the other’s NIK is asked about', async () => {
  const [, , twin] = await settle()
  const sister = { ...twin, nik: mistype(twin.nik), nama_lengkap: 'Wartina Harja' }
  const impor_id = await store([sister])
  assert.match((await linesOf(impor_id))[0]?.semula ?? '', /NIK: \d{6}\*{10}$/)
  const baris_ragu = (await linesOf(impor_id)).map(({ beda_id }) => beda_id)
  await post('agus', 'impor/answerImpor', { impor_id, baris_ragu, orangnya: 'lain' })
  assert.equal((await exported(twin.kode_desa)).length, 5)
  const mixed = await send([{ ...only(sister), nik: twin.nik ?? '', pbi: 'ya' }])
  assert.deepEqual(
    (await linesOf(mixed)).map(({ hal }) => hal),
    ['ragu', 'ragu'],
  )
})

test('a masked card that fits changes nothing, and a child who moves alone takes no aid from her parents', async () => {
  const [[head, , child], [{ no_kk = '', kode_desa = '' }]] = [await settle(), await settle()]
  const moved = { ...child, no_kk, kode_desa, hubungan_keluarga: '6' }
  await decide(await store([{ ...head, nik: mask(head.nik), no_kk: mask(head.no_kk), pkh: 'ya' }, moved]))
  await confirmChanges(regency)
  assert.deepEqual([(await aided(head)).length, await aided(moved)], [3, []])
  assert.equal((await exported(kode_desa)).filter((row) => row.no_kk === no_kk).length, 5)
})

test('aid in the row of somebody who has died is among the differences', async () => {
  const head = person(0, 'Mendiang', { kode_desa: DESA, no_kk: newCard() })
  await store([head, person(1, 'Mendiang', head)])
  const [{ individu_id = '' } = {}] = await read(
    "select * from individu where nama_lengkap = 'Sukirno Mendiang'",
  )
  await reportDeath(regency, individu_id)
  assert.deepEqual(
    (await linesOf(await store([{ ...head, pkh: 'ya' }]))).map(({ hal }) => hal),
    ['hidup', 'bantuan'],
  )
})

test('erasure reaches a row that was only matched, and one that stands beside somebody else', async () => {
  const [head, wife] = await settle()
  const nik = mistype(head.nik)
  const impor_id = await store([
    { ...only(wife), nik: mask(wife.nik), nama_lengkap: 'Darsimah Harja' },
    { ...only(head), nik },
  ])
  const shown = async (): Promise<string> =>
    (await page(impor_id)) + (await get(`/impor/${impor_id}/hasil.csv`, 'agus')).body
  const [{ individu_id = '' } = {}] = await read(
    'select individu_id from impor_beda where impor_id = $1 order by baris',
    impor_id,
  )
  assert.match(await page(impor_id), new RegExp(`${nik}.*Darsimah`))
  await act(regency, 'sistem', (own) => eraseIndividu(own, individu_id))
  await act(regency, 'sistem', (own) => eraseUnrecorded(own, { nik }))
  assert.doesNotMatch(await shown(), new RegExp(`${nik}|Darsi`))
  assert.deepEqual(await read('select from impor_beda where impor_id = $1', impor_id), [])
})

test('a village’s files say the same of a woman who is sealed as of one who has moved away', async () => {
  await appointElsewhere(regency, 'tarno', '3301')
  const seen: unknown[] = []
  for (const surname of ['Tersembunyi', 'Merantau']) {
    const row = person(1, surname, { kode_desa: DESA, no_kk: newCard(), alamat: 'Jl. Lama' })
    await store([row])
    const propose = (one: Row): Promise<string> => send([one], { tujuan: 'usulan' }, 'rina')
    const files = [await propose({ ...row, alamat: 'Jl. Lain' })]
    const [{ individu_id = '' } = {}] = await read(
      'select individu_id from impor_beda where impor_id = $1',
      files[0],
    )
    if (surname === 'Merantau') await moveAway(regency, { individu_id }, '2026-11-10')
    else
      await act(regency, 'budi', (own) =>
        sealIndividu(own, { individu_id, sumber: 'petugas', tanggal_sumber: '2026-11-10' }),
      )
    for (const one of [{ ...row, nik: mask(row.nik) }, row]) files.push(await propose(one))
    const answers = await Promise.all(files.map((id) => get(`/impor/${id}/beda`, 'rina')))
    seen.push(answers.map(({ body }) => body.replaceAll(surname, '').replace(/[\da-f-]{16,}/g, '')))
  }
  assert.deepEqual(seen[0], seen[1])
})

test('a death in a second register of the same date is a verifier’s work, and takes nobody out', async () => {
  const before = await settle()
  const [head, wife] = before
  const impor_id = await store([head, { ...wife, status_dasar: 'meninggal' }], { tanggal: '2026-10-01' })
  assert.match(await page(impor_id), /Darsinah Harja .*Laporan kematian: menunggu verifikator/)
  assert.deepEqual(await exported(head.kode_desa), before)
})

test('a misspelt name with a first or mistyped NIK and no card makes nobody new, whichever side has a birth date', async () => {
  const [stored, sent]: [Row[], Row[]] = [[], []]
  for (const hasNik of [false, true])
    for (const known of ['1981-03-15', '1981', ''])
      for (const said of ['1981-03-15', ''])
        for (const nama_lengkap of ['Darsimah Wiryo', 'Tarsinah Wiryo']) {
          const row = person(1, 'Wiryo', { kode_desa: villages.pop() ?? '', no_kk: newCard() })
          stored.push({ ...row, tanggal_lahir: known, ...(!hasNik && { nik: '' }) })
          sent.push({ ...only(row), nama_lengkap, nik: mistype(row.nik), tanggal_lahir: said })
        }
  assert.match(await page(await store(stored)), /Orang baru 24 /)
  const stranger = only(person(0, 'Wiryo', stored[0] ?? {}), 'nik')
  assert.match(await page(await store([...sent, stranger])), /Orang baru 1 .*Perlu dipastikan orangnya 24 /)
})

test('a page counts each row once, and alike before and after storing', async () => {
  const [head, wife, child, son] = await settle()
  const impor_id = await send([
    { ...head, nik: mistype(head.nik) },
    { ...only(wife), nik: mistype(wife.nik) },
    { ...child, status_dasar: 'meninggal' },
    { ...only(son), status_dasar: 'meninggal' },
    { ...person(0, 'Jauh', {}), kode_desa: '3204052001' },
  ])
  const before = await page(impor_id)
  assert.match(before, /1 dari 5 baris belum bisa disimpan/)
  await post('agus', 'impor/approveImpor', { impor_id })
  for (const shown of [before, await page(impor_id)]) {
    assert.match(
      shown,
      /Belum bisa disimpan 1 Perlu dipastikan orangnya 2 Meninggal atau pergi menurut berkas 1 /,
    )
    assert.match(shown, /orang yang sama 1 Perlu dipastikan orangnya 2 Berubah 2 /)
    assert.match(
      shown,
      /Dari 5 orang: 1 bisa disimpan, 2 perlu dipastikan orangnya, 1 di luar wilayah Anda, 1 disebut/,
    )
    assert.doesNotMatch(shown, /halaman orangnya|tepat satu kepala/)
  }
})

test('a new person who stands in a file three times is counted as new once', async () => {
  const row = person(2, 'Berulang', { kode_desa: villages.pop() ?? '' })
  const impor_id = await send([row, row, row])
  assert.equal((await get(`/impor/${impor_id}`, 'agus')).json().ringkasan.baru, 1)
})

test('a list of known people is not asked for the columns that it lacks', async () => {
  const [head] = await settle()
  assert.match(await page(await send([only(head, 'nik')])), /Tidak ada yang perlu diperbaiki/)
})

test('a shortened name without any number is asked about, and makes nobody new', async () => {
  const [head] = await settle()
  const rows = ['Sukirno', 'Darsinah H.', 'Wartini Harja Putri'].map((nama_lengkap) => ({
    ...only(head),
    nama_lengkap,
  }))
  const lines = await linesOf(await store(rows))
  assert.deepEqual(
    lines.map(({ hal }) => hal),
    ['ragu', 'ragu', 'ragu'],
  )
  assert.equal((await exported(head.kode_desa)).length, 4)
})

test('on an institution’s card of sixty, a shortened or misspelt name makes nobody new either', async () => {
  const [home = '', elsewhere = ''] = villages.splice(-2)
  const names = ['Nurhaliza Rahmawati', 'Zulkarnain Abdurrahim']
  const residents = inventRows(['family'], 60).map((row, n) => ({ ...row, nama: names[n] ?? row.nama }))
  await registerRows(regency, residents, home)
  const card = { no_kk: residents[0]?.no_kk ?? '', kode_desa: elsewhere }
  await store(['Nurhaliza R.', 'Zulkarnaim Abdurahman'].map((nama_lengkap) => ({ ...card, nama_lengkap })))
  assert.equal((await read('select from individu where kode_desa = any ($1)', [home, elsewhere])).length, 60)
})

test('among many namesakes of one birthday a row finds its own by any clue, and without one it is asked about', async () => {
  const same = { nama_lengkap: 'Siti Aminah', tanggal_lahir: '1960-07-01', kode_desa: villages.pop() ?? '' }
  const crowd = Array.from({ length: 40 }, (_, n) => ({
    ...same,
    nik: `320101410760${7001 + n}`,
    no_kk: newCard(),
    nama_ibu_kandung: n === 39 ? 'Rukmini' : 'Karsih',
  }))
  await store(crowd, { tanggal: '2026-10-01' })
  const clues: Row[] = [
    { nik: '320101******7038' },
    { no_kk: crowd[38]?.no_kk ?? '' },
    { nama_ibu_kandung: 'Rukmini' },
  ]
  const impor_id = await store(
    [...clues, { nama_ibu_kandung: 'Karsih' }, {}].map((clue) => ({ ...same, ...clue, pkh: 'ya' })),
  )
  const asked = (await linesOf(impor_id)).filter(({ hal }) => hal === 'ragu')
  assert.deepEqual([...new Set(asked.map(({ baris }) => baris))], [5, 6])
  await confirmNotes(regency)
  const stored = await exported(same.kode_desa)
  assert.deepEqual(stored.flatMap(({ pkh, nik = '' }) => (pkh ? nik.slice(-4) : [])).toSorted(), [
    '7038',
    '7039',
    '7040',
  ])
  await post('agus', 'impor/answerImpor', { impor_id, baris_ragu: [asked.at(-1)?.beda_id], orangnya: 'sama' })
  await confirmNotes(regency)
  assert.deepEqual([(await aided(same)).length, (await exported(same.kode_desa)).length], [4, 40])
})

test('days of death are read in their column’s own order, and with a month’s name', async () => {
  const people = await settle()
  const rows = ['10/3/2026', '10/14/2026', '5 Okt 2026'].map((tanggal_meninggal, n) => ({
    ...only(people[n] ?? {}, 'nik'),
    tanggal_meninggal,
  }))
  const shown = await page(await send(rows, { isi: 'pergi', daftar: 'meninggal' }))
  assert.match(shown, /: 3 Oktober 2026 .*: 14 Oktober 2026 .*: 5 Oktober 2026 /)
})

test('the sender of proposals is asked about rows in doubt first, and reads what becomes of each without an answer', async () => {
  const rows = [0, 1].map((n) => person(n, 'Diragukan', { kode_desa: DESA, no_kk: newCard() }))
  await store(rows)
  const doubted = rows.map((row, n) => ({
    ...only(row),
    nik: mistype(row.nik),
    status_dasar: n ? 'meninggal' : '',
  }))
  const impor_id = await send(doubted, { tujuan: 'usulan' }, 'rina')
  assert.match(
    await page(impor_id, 'rina'),
    /Pastikan orangnya dahulu.*sesudah verifikator membandingkan.*Tidak diusulkan/,
  )
  const baris_ragu = (await linesOf(impor_id)).map(({ beda_id }) => beda_id)
  await post('rina', 'impor/answerImpor', { impor_id, baris_ragu, orangnya: 'diabaikan' })
  assert.doesNotMatch(await page(impor_id, 'rina'), /Pastikan orangnya dahulu/)
})

test('a date far down a list decides the order of its column, and one that contradicts it leaves doubtful days unread', async () => {
  for (const [early, expected] of [
    ['10/10/2026', /Meninggal · [^:]*: 3 Oktober 2026 /],
    ['14/10/2026', /Meninggal Laporan kematian/],
  ] as const) {
    const [head] = await settle()
    const others = Array.from({ length: 1_010 }, (_, n) => ({
      nama_lengkap: 'Orang Lain',
      kode_desa: head.kode_desa ?? '',
      nik: `320102010140${1001 + n}`,
      tanggal_meninggal: n < 1_009 ? early : '10/14/2026',
    }))
    const rows = [{ ...only(head, 'nik'), tanggal_meninggal: '10/3/2026' }, ...others]
    const impor_id = await send(rows, { isi: 'pergi', daftar: 'meninggal' })
    assert.match(await page(impor_id), expected)
    await post('agus', 'impor/approveImpor', { impor_id })
    assert.match(await page(impor_id), expected)
  }
})

test('a book of changes needs one answer: a death and a move become work, and who came can be stored from her row', async () => {
  const [head, wife] = await settle()
  const came = person(1, 'Pendatang', only(head))
  const book = [
    'Nama,NIK,Kode Desa,Penambahan,,Pengurangan,,,',
    ',,,Datang Dari,Tanggal,Pindah Ke,Tanggal,Meninggal,Tanggal',
    `${head.nama_lengkap},${head.nik},${head.kode_desa},,,Bekasi,02/10/2026,,`,
    `${wife.nama_lengkap},${wife.nik},${head.kode_desa},,,,,Rumah,14/10/2026`,
    `${came.nama_lengkap},${came.nik},${head.kode_desa},Cilacap,05/10/2026,,,,\n`,
  ]
  const fields = { tujuan: 'register', isi: 'pergi', asal: 'Desa', tanggal: '2026-11-01' }
  const at = String((await form(fileForm('mutasi.csv', book.join('\n'), fields), 'agus')).headers.location)
  const { body } = await get(at, 'agus')
  assert.equal(fieldsOf(body)['daftar'], 'pergi')
  assert.equal((await submit(at, fieldsOf(body), 'agus')).statusCode, 303)
  await drain()
  const impor_id = at.split('/').at(-2) ?? ''
  await post('agus', 'impor/approveImpor', { impor_id })
  assert.deepEqual(
    (await linesOf(impor_id)).map(({ hal }) => hal),
    ['pindah', 'meninggal'],
  )
  const [row = ''] =
    /\/petugas\/impor\/[^"]*\/5(?=")/.exec((await get(`/petugas/impor/${impor_id}`, 'agus')).body) ?? []
  const saved = await submit(row, fieldsOf((await get(row, 'agus')).body), 'agus')
  await post('agus', 'impor/approveImpor', {
    impor_id: /[\da-f-]{36}/.exec(String(saved.headers.location))?.[0],
  })
  assert.equal((await exported(head.kode_desa)).length, 5)
})

test('a wife who takes over the card is no second head, if the file says what became of the first', async () => {
  const [head, wife, child] = await settle()
  const fates: Row[] = [
    { no_kk: newCard() },
    { status_dasar: 'meninggal' },
    { hubungan_keluarga: '2' },
    {},
    { hubungan_keluarga: '' },
  ]
  const found: boolean[] = []
  for (const fate of fates) {
    const impor_id = await send([{ ...head, ...fate }, { ...wife, hubungan_keluarga: '1' }, child])
    found.push((await page(impor_id)).includes('tepat satu kepala'))
  }
  assert.deepEqual(found, [false, false, false, true, true])
})

test('one press stores a file, and its page says whom it waits for until they have decided', async () => {
  const [head, wife, child] = await settle()
  const aid = await send([{ ...only(head, 'nik'), tempat_lahir: 'Bogor', pkh: 'ya' }])
  assert.match(
    await page(aid),
    /Simpan ke register.*Tempat lahir belum diisi.*Belum tercatat sebagai penerima/,
  )
  const { body } = await get(`/petugas/impor/${aid}`, 'agus')
  const [, action = '', fields = ''] = /action="([^"]*approveImpor)"(.*?)<\/form>/s.exec(body) ?? []
  for (const press of ['first', 'second']) {
    const { headers } = await office('agus', 'POST', action, fieldsOf(fields))
    assert.equal(headers.location, `/petugas/impor/${aid}`, press)
  }
  await drain()
  assert.match(await page(aid), /Keadaan Tersimpan, menunggu kepala dinas /)
  await confirmNotes(regency)
  assert.match(await page(aid), /Keadaan Selesai /)

  const death = await store([{ ...only(child, 'nik'), status_dasar: 'mati' }])
  assert.match(await page(death), /Tersimpan, menunggu verifikator Baris dibaca 1 Belum bisa disimpan 0 /)
  assert.ok((await get('/petugas/impor', 'agus')).body.includes('Tersimpan, menunggu verifikator'))
  const task = await office('budi', 'GET', `/petugas/beda?cari=${(await linesOf(death))[0]?.beda_id}`)
  assert.match(task.body, /Putuskan perubahan ini.*Lihat semua perubahan yang menunggu/s)
  await decide(death)
  assert.match(await page(death), /Keadaan Selesai /)

  const [{ individu_id = '' } = {}] = await read(
    'select individu_id from individu where nama_lengkap = $1 and kode_desa = $2',
    wife.nama_lengkap,
    wife.kode_desa,
  )
  await act(regency, 'budi', (own) =>
    sealIndividu(own, { individu_id, sumber: 'petugas', tanggal_sumber: '2026-11-10' }),
  )
  // somebody sealed gives the state that a stranger gives
  for (const one of [wife, person(1, 'Pendatang', only(wife))]) {
    const row = only(one, 'nik')
    assert.match(await page(await store([{ ...row, status_dasar: 'mati' }])), /Keadaan Tidak ada baris yang /)
    assert.match(await page(await store([{ ...row, pbi: 'ya' }])), /menunggu kepala dinas Baris/)
  }
})
