import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { test, type TestContext } from 'node:test'
import { decreeFor, termsOf } from '../../../test/support/aid/anggaran.ts'
import { confirmChanges } from '../../../test/support/aid/catatan-bantuan.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createDesk } from '../../../test/support/files/berkas.ts'
import { fieldsOf } from '../../../test/support/files/impor.ts'
import { inventOpenSidRows } from '../../../test/support/files/opensid-export.ts'
import { createOfficeClient } from '../../../test/support/office-client.ts'
import { mainOf, textOf } from '../../../test/support/pages/visitor.ts'
import { runQueued } from '../../../test/support/queued-jobs.ts'
import {
  act,
  createRegency,
  DESA,
  DESA_LAIN,
  listAbsentWith,
  type OfficerName,
  runWithout,
} from '../../../test/support/regency.ts'
import { PASS_JOB } from '../../core/kepesertaan/passed-on.ts'
import { findReceives } from '../../core/kepesertaan/receives.ts'
import { splitAddress } from '../../core/penduduk/cells/split-address.ts'
import { readWork } from '../../core/work/read-work.ts'
import { WORK } from '../../main/assembly/features.ts'
import { PINDAH_JOB } from '../../records/individu/pindah/move-regency.ts'
import { isOtherName } from './compare/is-other-name.ts'
import { joinAddress } from './compare/join-address.ts'
import { TAKE_BACK_JOB } from './take-back/run-take-back.ts'

type Row = ReturnType<typeof inventOpenSidRows>[number]

const BUKTI = 'Menurut OpenSID.'
const [DEAD, MOVED] = ['2', '3']

/** Families of three, most of whose streets bear their hamlet's name. */
function inventVillage(families: number): Row[] {
  return inventOpenSidRows(families).map((row, n) => {
    const family = Math.floor(n / 3)
    const street = family % 5 === 4 ? 'MAWAR' : row.dusun.toUpperCase()
    const [nik, no_kk] = [row.nik, row.no_kk].map((number) => DESA.slice(0, 6) + number.slice(6))
    return { ...row, nik: nik ?? '', no_kk: no_kk ?? '', alamat: `JL. ${street} ${family + 1}` }
  })
}

/** A village's own register, where Budi is the operator, and Sri and Hendra are the head. */
async function openVillage(t: TestContext, families: number) {
  const regency = await createRegency(await createTestDatabase())
  const { testDb } = regency
  const desk = await createDesk(testDb, regency.setara.keystore)
  t.after(() => desk.close())
  await runWithout(regency, listAbsentWith('dinas'))
  const ask = createOfficeClient(regency)
  const people = inventVillage(families)
  let [month, today] = [0, '']
  const at = (n: number): Row => people[n] ?? assert.fail()
  async function open(url: string, nama: OfficerName = 'budi'): Promise<string> {
    const { statusCode, body } = await ask(nama, 'GET', url)
    assert.equal(statusCode, 200, url)
    return mainOf(body)
  }
  async function post(nama: OfficerName, path: string, input: object): Promise<void> {
    const sent = { peristiwa_id: randomUUID(), ...input }
    const { statusCode, body } = await ask(nama, 'POST', `/api/v1/${path}`, sent)
    assert.equal(statusCode, 200, body)
  }
  async function sendFile(rows: readonly object[], isi = '', jawaban = {}) {
    const bytes = [Object.keys(rows[0] ?? {}), ...rows.map((row) => Object.values(row))].join('\n')
    const sending = { wilayah: DESA, tanggal: today, asal: `OpenSID ${month}`, isi, jawaban }
    const sent = await desk.sendPage('register', { name: 'penduduk.csv', bytes }, sending)
    assert.equal(sent.tahap, 'selesai', sent.text)
    return sent
  }
  /** The head confirms what waits, and the worker follows. */
  async function confirm(): Promise<void> {
    await runQueued(regency, PINDAH_JOB)
    await confirmChanges(regency)
    await runQueued(regency, PASS_JOB)
  }
  async function idOf({ nama }: Row): Promise<string> {
    const { rows } = await testDb.owner.query('select individu_id from individu where nama_lengkap = $1', [
      nama,
    ])
    return rows[0]?.individu_id ?? assert.fail(nama)
  }
  return {
    regency,
    people,
    at,
    open,
    post,
    confirm,
    idOf,
    sendFile,
    today: () => today,
    stored: () => desk.stored(DESA.slice(0, 4)),
    /** Sends the next month's export. */
    async send(rows: readonly object[]) {
      month += 1
      today = `2027-${String(month).padStart(2, '0')}-05`
      await testDb.setJam(`${today}T09:00:00+07:00`)
      // the same bytes would be the same import
      return sendFile([...rows.slice(month % rows.length), ...rows.slice(0, month % rows.length)])
    },
    async givePkh(...rows: Row[]): Promise<void> {
      await sendFile(rows.map(({ nik, nama }) => ({ nik, nama_lengkap: nama, pkh: 'ya' })))
      await confirm()
    },
    async listPkh(): Promise<string[]> {
      const all = await desk.stored(DESA.slice(0, 4))
      return all.filter(({ bantuan }) => bantuan.includes('PKH')).map((one) => one.nama_lengkap)
    },
    /** The operator's tasks from files: each one's kind and page. */
    async tasks(): Promise<{ name: string; href: string }[]> {
      const sources = WORK.filter(({ name }) => /^(beda|bantuan_pisah)/.test(name))
      const found = await act(regency, 'budi', (own) => readWork(own, sources, 'owner'))
      return found.flatMap(({ work, items }) =>
        items.map(({ href = work.href }) => ({ name: work.name, href })),
      )
    },
  }
}

type Village = Awaited<ReturnType<typeof openVillage>>

const namesOf = (rows: readonly Row[]): string[] =>
  rows.map(({ nama }) => nama).toSorted((a, b) => a.localeCompare(b))
const kindsOf = async (village: Village): Promise<string[]> => (await village.tasks()).map(({ name }) => name)

async function openTask(village: Village, name: string): Promise<string> {
  const task = (await village.tasks()).find((one) => one.name === name) ?? assert.fail(`no task ${name}`)
  return village.open(task.href)
}

/** Follows the link to an act in somebody's row, and returns what its form has filled in. */
async function follow(
  village: Village,
  page: string,
  { nama }: Row,
  path: string,
): Promise<Record<string, string>> {
  const row =
    page.split('<tr').find((one) => one.includes(nama) && one.includes(path)) ??
    assert.fail(`${nama} ${path}`)
  const [, href = ''] = new RegExp(`href="(/petugas/[^"]*${path}[^"]*)"`).exec(row) ?? []
  return fieldsOf(await village.open(href.replaceAll('&amp;', '&')))
}

async function applyChanges(village: Village): Promise<void> {
  const form = await village.open('/petugas/beda')
  const [, href] = /href="(\/petugas\/beda\/decideBeda[^"]*beda_dipilih[^"]*)"/.exec(form) ?? []
  const beda_dipilih = new URL(href?.replaceAll('&amp;', '&') ?? '', 'http://localhost').searchParams.getAll(
    'beda_dipilih',
  )
  if (beda_dipilih.length > 0)
    await village.post('budi', 'beda/decideBeda', { beda_dipilih, putusan_beda: 'diterapkan', bukti: BUKTI })
  for (const task of (await village.tasks()).filter(({ name }) => name === 'beda_kolom')) {
    const { kumpulan_id, undian_id } = fieldsOf(await village.open(task.href))
    await village.post('budi', 'beda/decideKolom', {
      kumpulan_id,
      undian_id,
      putusan_kolom: 'diterapkan',
      bukti: BUKTI,
    })
  }
  await village.confirm()
}

async function recordDeath(village: Village, page: string, row: Row): Promise<void> {
  const { individu_id, arah } = await follow(village, page, row, 'tellKematian')
  await village.post('budi', 'individu/tellKematian', { individu_id, arah, sumber: 'desa', bukti: BUKTI })
}

async function confirmDeath(village: Village, row: Row): Promise<void> {
  const said = {
    individu_id: await village.idOf(row),
    arah: 'meninggal',
    sumber: 'kunjungan',
    bukti: 'Melayat.',
  }
  await village.post('sri', 'individu/tellKematian', said)
  await village.confirm()
}

async function recordMove(village: Village, page: string, row: Row, path: string): Promise<void> {
  const { individu_id, sekeluarga, mulai, peristiwa_id } = await follow(village, page, row, path)
  const move = { peristiwa_id, individu_id, sekeluarga: sekeluarga === 'true', mulai }
  if (path === 'moveIndividu')
    await village.post('budi', 'individu/moveIndividu', { ...move, kode_desa: DESA_LAIN, bukti: BUKTI })
  else {
    const letter = {
      ...move,
      kode_kabkota_tujuan: '3301',
      nomor_dokumen: `SKP/${row.nik.slice(-4)}`,
      tanggal_dokumen: mulai,
    }
    await village.post('budi', `individu/${path}`, letter)
    assert.match(await village.open((await village.tasks())[0]?.href ?? ''), /Sudah dicatat, menunggu/)
    await village.post('hendra', `individu/${path}`, letter)
  }
  await village.confirm()
}

function giveCard(row: Row, serial: number, kk_level = '1'): void {
  Object.assign(row, { no_kk: `${DESA.slice(0, 6)}010127900${serial}`, kk_level })
}

test('a village’s register follows six monthly exports, and then equals the last one', async (t) => {
  const village = await openVillage(t, 12)
  const { at, people } = village
  const gone = new Set<Row>()
  const here = (): Row[] => people.filter((row) => !gone.has(row))
  const leave = (...numbers: number[]): unknown => numbers.map((n) => gone.add(at(n)))
  const bear = (mother: Row, nama: string, born: string): number => {
    const nik = `${DESA.slice(0, 6)}${born.slice(8)}${born.slice(5, 7)}270001`
    return people.push({
      ...mother,
      nama,
      nik,
      sex: '1',
      tanggallahir: born,
      kk_level: '4',
      status_kawin: '1',
    })
  }
  await village.send(here())
  await village.givePkh(at(1), at(4))

  // a birth, a corrected name, and a grown son's own card
  bear(at(7), 'Arkan Nugraha', '2027-01-20')
  at(9).nama = at(9).nama.replace('Candra', 'Chandra')
  giveCard(at(2), 1)
  await village.send(here())
  await applyChanges(village)
  assert.deepEqual(await kindsOf(village), [])

  // the export drops a dead head, whose widow has a new card, and marks a family as moved
  leave(3)
  giveCard(at(4), 2)
  giveCard(at(5), 2, '4')
  at(4).status_kawin = '4'
  for (const n of [12, 13, 14]) at(n).status_dasar = MOVED
  await village.send(here())
  await applyChanges(village)
  assert.deepEqual(await kindsOf(village), ['beda', 'beda_absen'])
  await recordMove(village, await openTask(village, 'beda'), at(12), 'moveIndividu')
  await recordDeath(village, await openTask(village, 'beda_absen'), at(3))
  await confirmDeath(village, at(3))
  assert.deepEqual(await kindsOf(village), [])

  // the moved are still marked; a whole family is dropped, and somebody by mistake; a name has a slip
  leave(15, 16, 17)
  const right = at(19).nama
  await village.send(
    here().flatMap((row) => (row === at(20) ? [] : row === at(19) ? { ...row, nama: `${right}h` } : row)),
  )
  await applyChanges(village)
  await recordMove(village, await openTask(village, 'beda_absen'), at(15), 'recordPindahKeluar')
  assert.deepEqual(await kindsOf(village), ['beda_absen'])

  // both mistakes are mended; a marked death, another birth, a new job and a new street
  leave(12, 13, 14)
  at(23).status_dasar = DEAD
  bear(at(25), 'Bagas Pratama', '2027-04-11')
  at(27).pekerjaan_id = '15'
  for (const n of [30, 31, 32]) at(n).alamat = 'GG. MELATI 2'
  await village.send(here())
  await applyChanges(village)
  await confirmDeath(village, at(23))

  // a daughter marries into another family, and one son moves away alone
  leave(23)
  Object.assign(at(26), {
    no_kk: at(33).no_kk,
    kk_level: '5',
    status_kawin: '2',
    alamat: at(33).alamat,
    dusun: at(33).dusun,
    rt: at(33).rt,
  })
  leave(29)
  await village.send(here())
  await applyChanges(village)
  await recordMove(village, await openTask(village, 'beda_absen'), at(29), 'moveIndividu')

  assert.deepEqual(await kindsOf(village), [])
  const living = (await village.stored()).filter(
    (one) => one.status_hidup === 'hidup' && one.kode_desa === DESA,
  )
  const lines = living.map((one) => {
    const { jalan, dusun, rw, rt } = splitAddress(one.alamat)
    const { nama_lengkap, nik, no_kk, hubungan, tanggal_lahir, status_kawin, pekerjaan } = one
    return [
      nama_lengkap,
      nik,
      no_kk,
      hubungan,
      tanggal_lahir,
      status_kawin,
      pekerjaan,
      jalan,
      dusun,
      rw,
      rt,
    ].join()
  })
  const columns = [
    'nama',
    'nik',
    'no_kk',
    'kk_level',
    'tanggallahir',
    'status_kawin',
    'pekerjaan_id',
    'alamat',
    'dusun',
    'rw',
    'rt',
  ] as const
  assert.deepEqual(
    lines.toSorted(),
    here()
      .map((row) => columns.map((name) => row[name]).join())
      .toSorted(),
  )
  assert.deepEqual(await village.listPkh(), namesOf([0, 1, 4, 5].map(at)))
})

test('whom the next export lacks is one task with recipients first, and a mark that stops nothing', async (t) => {
  const village = await openVillage(t, 12)
  const { at, people, open, post } = village
  await village.send(people)
  await village.givePkh(at(12))
  const [anggaran_id, widow] = [randomUUID(), await village.idOf(at(1))]
  await post('rina', 'anggaran/createAnggaran', { ...termsOf(2027), peristiwa_id: anggaran_id })
  await post('rina', 'anggaran/addPenerima', { anggaran_id, calon_dipilih: [widow] })
  const { rows } = await village.regency.testDb.owner.query('select program from anggaran')
  const readDraft = async (): Promise<string> =>
    textOf(await open(`/petugas/program/${rows[0].program}`, 'rina'), ' ')
  const mark = /Tidak ada lagi di berkas penduduk: meninggal atau pindah\?/

  // one hamlet; one RT; a few people; another source
  await village.send(people.filter(({ dusun }) => dusun === 'Kalisari'))
  await village.send(people.filter(({ rt }) => rt === '002'))
  await village.send(people.slice(0, 9))
  await village.sendFile(people.slice(3).map(({ nik, nama, no_kk }) => ({ nik, nama, no_kk })))
  // rows that she leaves out are in the file all the same
  await village.sendFile(people, '', { 'rentang.0.2.3.ikut': 'tidak' })
  assert.deepEqual(await kindsOf(village), [])

  await decreeFor(village.regency, 'budi', [{ individu_id: await village.idOf(at(8)) }], {
    tahun_anggaran: 2027,
    nama_program: 'Beras',
  })
  // a row that cannot be stored is still on the list
  await village.send(
    people.map((row) => (row === at(4) ? { ...row, status_dasar: 'xyz', nama: '???' } : row)),
  )
  assert.deepEqual(await kindsOf(village), [])

  const lacking = people.filter((row) => ![1, 8, 12].map(at).includes(row))
  await village.send(lacking)
  await village.send(lacking)
  assert.deepEqual(await kindsOf(village), ['beda_absen'])
  const page = await openTask(village, 'beda_absen')
  assert.match(
    textOf(page, ' '),
    new RegExp(
      `3 orang tidak tercantum.*${at(8).nama} +Beras.*${at(12).nama} +Program Keluarga.*${at(1).nama}`,
    ),
  )
  assert.equal((await follow(village, page, at(12), 'moveIndividu'))['sekeluarga'], 'false')
  assert.match(await readDraft(), new RegExp(`${at(1).nama}.*${mark.source}`))
  assert.deepEqual(await village.listPkh(), namesOf([12, 13, 14].map(at)))

  await recordDeath(village, page, at(8))
  assert.match(await openTask(village, 'beda_absen'), /Sudah dilaporkan, menunggu sumber kedua/)
  await confirmDeath(village, at(8))
  const { beda_dipilih, putusan_beda } = await follow(village, page, at(1), 'decideBeda')
  await post('budi', 'beda/decideBeda', {
    beda_dipilih: [beda_dipilih],
    putusan_beda,
    bukti: 'Ia ada di rumah.',
  })
  assert.doesNotMatch(await readDraft(), mark)
  // the file has him again, and still lacks her who was found at home
  const { impor_id } = await village.send([...lacking, at(12)])
  assert.deepEqual(await kindsOf(village), [])
  await post('agus', 'impor/takeBackRegister', { impor_id, sebab_ditarik: 'Ekspor bulan lalu.' })
  await runQueued(village.regency, TAKE_BACK_JOB)
  assert.match(textOf(await openTask(village, 'beda_absen'), ' '), /1 orang tidak tercantum/)
})

test('an export that gains, loses or reorders a column is still asked whom it lacks, and a list of recipients is not', async (t) => {
  const village = await openVillage(t, 4)
  const { people } = village
  await village.send(people)
  await village.send(people.slice(3).map((row) => ({ ...row, pkh: 'ya' })))
  assert.deepEqual(await kindsOf(village), [])
  const changes: ((row: Row) => object)[] = [
    ({ pekerjaan_id: _lost, ...row }) => row,
    (row) => ({ ...row, nama_ibu: 'Sariyem', suku: 'Jawa' }),
    ({ nik, ...row }) => ({ nik, ...row }),
  ]
  for (const [n, change] of changes.entries()) {
    await village.send(people.slice(n + 1).map(change))
    assert.deepEqual(await kindsOf(village), Array(n + 1).fill('beda_absen'))
  }
})

test('undoing a split gives the aid back, whether or not the head had confirmed that it went along', async (t) => {
  const village = await openVillage(t, 3)
  const { at, people, post, confirm } = village
  await village.send(people)
  await village.givePkh(at(1), at(4), at(7))
  async function split(row: Row, tindakan: string): Promise<() => Promise<void>> {
    const [peristiwa_id, individu_id] = [randomUUID(), await village.idOf(row)]
    const said = { individu_id, bukti: BUKTI }
    await post('budi', `individu/${tindakan}`, { ...said, peristiwa_id, mulai: village.today() })
    return () => post('budi', 'individu/undoPeristiwa', { ...said, peristiwa_penting_id: peristiwa_id })
  }
  const setHour = (hour: number) => village.regency.testDb.setJam(`${village.today()}T${hour}:00:00+07:00`)
  await setHour(10)
  const confirmed = [await split(at(1), 'leaveKeluarga'), await split(at(4), 'recordPerceraian')]
  await confirm()
  assert.deepEqual(await village.listPkh(), namesOf([1, 4, 6, 7, 8].map(at)))
  const waiting = await split(at(7), 'leaveKeluarga')
  await setHour(11)
  for (const undo of [...confirmed, waiting]) await undo()
  await confirm()
  assert.deepEqual(await village.listPkh(), namesOf(people))
  // the emptied families keep nothing
  const words = await act(village.regency, 'sistem', (own) =>
    findReceives(own, { kode_kabkota: DESA.slice(0, 4) }),
  )
  assert.equal(words.filter(({ status }) => status === 'ikut').length, 3)
})

test('a task ends when the register is corrected by hand, and a family’s move only with its last member', async (t) => {
  const village = await openVillage(t, 4)
  const { at, people, post } = village
  await village.send(people)
  const [first, son] = [await village.idOf(at(0)), await village.idOf(at(5))]
  at(0).nama += ' Setiyadi'
  at(5).kk_level = '6'
  for (const n of [7, 8]) at(n).status_dasar = MOVED
  await village.send(people)
  await village.send(people)
  assert.deepEqual(await kindsOf(village), ['beda', 'beda', 'beda'])
  const since = { mulai: village.today(), bukti: 'KTP.' }
  const rename = (nama_lengkap: string) =>
    post('budi', 'individu/correctIndividu', {
      ...since,
      individu_id: first,
      menurut: 'dokumen',
      nama_lengkap,
    })
  await rename(at(0).nama.replace('Setiyadi', 'Setiadi'))
  assert.equal((await village.tasks()).length, 3)
  await rename(at(0).nama.toUpperCase())
  await post('budi', 'individu/joinKeluarga', {
    ...since,
    individu_id: son,
    nomor_anggota: at(3).nik,
    hubungan_keluarga: 6,
  })
  await recordMove(village, await openTask(village, 'beda'), at(7), 'moveIndividu')
  await recordMove(village, await openTask(village, 'beda'), at(8), 'recordPindahKeluar')
  await village.send(people)
  assert.deepEqual(await kindsOf(village), [])
})

test('recorded aid stays with its payee, and the splits of an earlier version are asked about once', async (t) => {
  const village = await openVillage(t, 4)
  const { at, people, regency } = village
  await village.send(people)
  await village.givePkh(at(1), at(4), at(7), at(10))
  // a regency gives it to both halves, as an earlier version did here
  await runWithout(regency)
  giveCard(at(2), 1)
  giveCard(at(5), 2)
  await village.send(people)
  await applyChanges(village)
  assert.deepEqual(await kindsOf(village), [])
  assert.deepEqual(await village.listPkh(), namesOf(people))

  await runWithout(regency, listAbsentWith('dinas'))
  // the list named both wives: a husband leaves one, and the other leaves hers
  giveCard(at(6), 3)
  at(7).kk_level = '1'
  giveCard(at(10), 4)
  await village.send(people)
  await applyChanges(village)
  assert.deepEqual(await kindsOf(village), ['bantuan_pisah'])
  for (const [n, answer] of [
    [2, 'berhenti'],
    [5, 'ikut'],
  ] as const) {
    const page = await openTask(village, 'bantuan_pisah')
    assert.doesNotMatch(page, new RegExp(at(6).nama))
    const form = await follow(village, page, at(n), `status_kepesertaan=${answer}`)
    const { individu_id, program_bantuan, status_kepesertaan, mulai } = form
    await village.post('budi', 'individu/recordKepesertaan', {
      individu_id,
      program_bantuan,
      status_kepesertaan,
      mulai,
      bukti: 'SIKS-NG.',
    })
  }
  assert.deepEqual(await kindsOf(village), [])
  await village.confirm()
  assert.deepEqual(await village.listPkh(), namesOf([0, 1, 3, 4, 5, 7, 8, 10].map(at)))
})

test('a street does not hide its hamlet, and the next export gives it to those stored without', async (t) => {
  const village = await openVillage(t, 2)
  const streets = [
    'JL. KRAJAN 9',
    'KRAJAN',
    'Jl. Dusun Krajan 4',
    'JL. KAMPUNG BARU 3',
    'Dsn. Krajan',
    'JL. RAYA',
  ]
  const rows = village.people.map((row, n) => ({ ...row, alamat: streets[n], dusun: 'KRAJAN' }))
  await village.send(rows.map((row) => ({ ...row, dusun: '' })))
  for (let month = 0; month < 2; month += 1) {
    await village.send(rows)
    const hamlets = (await village.stored()).map(({ alamat }) => splitAddress(alamat).dusun.toUpperCase())
    assert.deepEqual(hamlets, Array(6).fill('KRAJAN'))
    assert.deepEqual(await kindsOf(village), [])
  }
  assert.equal(joinAddress('JL. KRAJAN 9 RT 1', 'Dusun Krajan'), 'JL. KRAJAN 9 RT 1 Dusun Krajan')
  assert.equal(joinAddress('JL. KRAJAN 9 Dusun Krajan', 'Jl Krajan 9'), 'JL. KRAJAN 9 Dusun Krajan')
})

test('every letter of a name is news; case, spacing, titles and abbreviation are not', () => {
  const isNews = (pair: string): boolean => {
    const [stored = '', said = ''] = pair.split(' > ')
    return isOtherName(stored, said)
  }
  // biome-ignore format: lists of names
  const [news, same] = [
    ['BUDI SETIADI > BUDI SETIYADI', 'SITI AMINAH > SITI AMINA', 'SOEKARNO > SUKARNO', 'MUHAMAD ALI > MUHAMMAD ALI',
      'M. RIZKI > MUHAMMAD RIZKI', 'SRI > SRI WAHYUNI', 'NUR HIDAYAT > HIDAYAT NUR', 'AULIA RAHMA > AULIA S.', 'SUPARJO > SUPARDJO, S.Pd',
      'SITI NUR AMINAH > SITI AMINAH', 'SITI AMINAH > SITI NUR AMINAH', 'KARSEM REKAHARJA > KARSEM', 'MUHAMMAD NUR RIZKI > M. RIZKI',
      'M. RIZKI > RIZKI', 'AMINAH, SITI > AMINAH, SRI', 'AMINAH > AMINAH, SITI', 'AMINAH, SITI, S.Pd > AMINAH, S.Pd'],
    ['Budi Setiadi > BUDI  SETIADI', 'NUR HAYATI > NURHAYATI', 'AMINAH > Hj. Aminah', 'H. SUPARJO > SUPARJO', 'SUPARJO > Drs. SUPARJO, M.Pd.',
      'SUPARJO > SUPARJO S.Pd', 'MUHAMMAD RIZKI > M. RIZKI', 'MUHAMMAD RIZKI > MOH RIZKI', 'ABDUL AZIZ > ABD. AZIZ', 'SITI AMINAH > ST AMINAH',
      'AULIA RAHMA > AULIA R.', "MA'RUF > MARUF", 'SITI AMINAH > S**I A****H', 'SUPARJO > ', 'SUPARJO > K.H. SUPARJO',
      'SUPARJO > SUPARJO S.E.', 'SUPARJO > SUPARJO (ALM)', 'SUPARJO, S.I.Kom, MA > SUPARJO', 'AULIA RAHMA > AULIA R., S.I.Kom',
      'RINA AMINAH > R. AMINAH', 'AULIA SARI HATI > AULIA S.H.', 'MUHAMMAD NUR HADI > M. NURHADI', 'AMINAH SITI > AMINAH, SITI',
      'SUPARJO S.Pd.I > Drs., SUPARJO', 'SUPARJO S Pd > SUPARJO'],
  ]
  assert.deepEqual(
    news.filter((pair) => !isNews(pair)),
    [],
  )
  assert.deepEqual(same.filter(isNews), [])
})
