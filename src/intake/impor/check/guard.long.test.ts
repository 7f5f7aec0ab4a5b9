import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { parse } from 'csv-parse/sync'
import { berkas, createDesk } from '../../../../test/support/files/berkas.ts'
import { textOf } from '../../../../test/support/files/berkas-doors.ts'
import { fieldsOf } from '../../../../test/support/files/impor.ts'
import {
  CILEUNYI_WETAN,
  csvOf,
  inventFamilies as inventAlike,
  type Member,
  tableOf,
  xlsxOf,
} from '../../../../test/support/aid/invented-lists.ts'
import { actor } from '../../../../test/support/regency.ts'
import { runAct } from '../../../platform/audit/act.ts'
import { eraseIndividu } from '../../../records/individu/erasure/erase-individu.ts'
import { listInTurn } from '../../../../test/support/turns.ts'
import { listPairwise } from '../../../../test/support/pairwise.ts'

const desk = await createDesk()
after(() => desk.close())

type Sent = Parameters<typeof desk.send>[1]
type Answers = Record<string, string>

/** One officer's door: `send` goes through the page, `call` through the API. */
async function openDoor(door: 'register' | 'usulan', wilayah: string) {
  const officer = await desk.officer(door === 'usulan' ? 'operator_desa' : 'admin_kabkota', wilayah)
  const get = (url: string) => desk.doors.request(officer, url)
  return {
    get,
    async send(sent: Sent, jawaban: Answers = {}) {
      const { impor_id, preview, open } = await desk.sendPage(door, sent, { wilayah, jawaban })
      const impor = (await get(`/impor/${impor_id}`)).json()
      return { at: `/petugas/impor/${impor_id}`, asked: preview, open, impor }
    },
    call: async (sent: Sent, jawaban: Answers = {}) =>
      (await desk.sendApi(door, sent, { wilayah, jawaban })).progress(),
    /** Opens a row that waits, and stores it as it stands. */
    async storeRow(url: string) {
      const payload = new URLSearchParams(fieldsOf((await get(url)).body)).toString()
      const sent = await desk.doors.request(officer, url, {
        type: 'application/x-www-form-urlencoded',
        payload,
      })
      await desk.doors.finish(officer, String(sent.headers.location).split('/').at(-1) ?? '')
    },
  }
}

const banyumas = await openDoor('register', '3302')
const village = await openDoor('usulan', '3302202014')
const register = await openDoor('register', '3204')
const proposals = await openDoor('usulan', CILEUNYI_WETAN)
const DOORS = [register, proposals]

const sample = (name: string) => berkas(`../berkas-2/${name}`)
const inVillage = async (kode: string) => (await desk.stored('3302')).filter((one) => one.kode_desa === kode)
const namesOf = (people: readonly { nama_lengkap: string }[]) => people.map((one) => one.nama_lengkap).sort()
const storedOf = async (people: readonly { nama_lengkap: string }[]) =>
  (await desk.stored()).filter((one) => namesOf(people).includes(one.nama_lengkap))
const familiesOf = (stored: readonly { keluarga: string[] }[]) =>
  [...new Set(stored.map((one) => one.keluarga.join()))].sort()
const asInvented = (families: readonly (readonly { nama_lengkap: string }[])[]) =>
  families.map((family) => namesOf(family).join()).sort()
const withoutCard = (one: Member) => ({ ...one, no_kk: '' })
/** With the same mother and birth, names that sound alike would be one person. */
const inventFamilies = (count = 2) =>
  inventAlike(count).map((family) =>
    family.map((one) => ({ ...one, nama_ibu_kandung: `Ibunya ${one.nama_lengkap}` })),
  )
const countPeople = async () => (await desk.testDb.owner.query('select from individu')).rowCount

test('of six people, the two whose remark says dead or gone wait; the officer stores one of them later', async () => {
  const { at, asked } = await banyumas.send(sample('05-meninggal-di-keterangan.xlsx'))
  assert.match(asked, /Perlu dilihat:[^:]*WARTINI REKANATA.*Meninggal atau pindah\? Belum tahu/)
  const four = ['NARYO REKATAMA', 'RAKIM REKAGUNA', 'RASITO REKAGUNA', 'TUMINI REKAWATI']
  assert.deepEqual(namesOf(await inVillage('3302202013')), four)
  const page = textOf((await banyumas.get(at)).body)
  assert.match(page, /2 menunggu.*Perbaiki baris 3 : tertulis "Meninggal".*Perbaiki baris 6/)
  assert.equal((await banyumas.get(`${at}/baris/2`)).statusCode, 403, 'a stored row is a person by now')
  await banyumas.storeRow(`${at}/baris/6`)
  const moved = (await inVillage('3302202013')).find((one) => one.nama_lengkap === 'TUMINI REKAMULYA')
  assert.deepEqual(moved?.keluarga, ['RASITO REKAGUNA', 'TUMINI REKAMULYA', 'TUMINI REKAWATI'])
  assert.doesNotMatch(textOf((await banyumas.get(at)).body), /Perbaiki baris 6/)
})

test('each remark is decided by its own answer, or else by that for its column', async () => {
  const people = inventFamilies().flat()
  const file = csvOf(
    tableOf(people.map((one, n) => ({ ...one, catatan: n < 5 ? 'pindah ke Garut' : 'suami meninggal' }))),
  )
  const { at } = await proposals.send(file, { 'keterangan.13': 'simpan', 'baris.3': 'pergi' })
  assert.deepEqual(namesOf(await storedOf(people)), namesOf(people.toSpliced(1, 1)))
  assert.match((await proposals.get(`${at}/hasil.csv`)).body, /\n3,,[A-Z_ ]*BUKAN_PENDUDUK/)
})

test('struck rows are named and not proposed, unless the officer says so', async () => {
  const { asked, impor } = await village.send(sample('06-baris-dicoret.xlsx'))
  assert.match(asked, /3 baris dicoret/)
  assert.ok(impor.rincian.includes('Yang dicoret: baris 5, 6, 7.'), impor.rincian.join('\n'))
  assert.deepEqual(
    (await inVillage('3302202014')).map((one) => [one.nama_lengkap, one.usulan.length]),
    [
      ['SUKINI REKANATA', 1],
      ['TOHIR REKAJAYA', 1],
      ['TOHIR REKASARI', 1],
    ],
  )
  for (const [dicoret, count] of [
    ['tidak', 2],
    ['ya', 3],
  ] as const) {
    const people = inventFamilies(1).flat()
    const file = await xlsxOf({ A: tableOf(people) }, ([sheet]) => {
      // a name, and somebody else's address
      for (const cell of sheet ? [sheet.getCell('C3'), sheet.getCell('J4')] : []) cell.font = { strike: true }
    })
    await register.send(file, { dicoret })
    assert.equal((await storedOf(people)).length, count)
  }
})

test('a family number that is no card joins families without a card, and PKH is the whole family’s', async () => {
  await banyumas.send(sample('07-id-keluarga.xlsx'))
  assert.deepEqual(
    (await inVillage('3302202015')).map(
      (one) => `${one.nama_lengkap} ${one.no_kk} ${one.keluarga[0]} ${one.bantuan}`,
    ),
    [
      'DASIM REKAMULYA null DASIM REKAMULYA PKH',
      'DASINAH REKAWAN null DASINAH REKAWAN ',
      'JUMADI REKATAMA null DASINAH REKAWAN ',
      'SAKUM REKASARI null DASIM REKAMULYA PKH',
      'SUKINI REKAGUNA null DASINAH REKAWAN ',
      'TARWEN REKAPUTRA null DASIM REKAMULYA PKH',
    ],
  )
})

test('numbers that restart on each sheet or within one, and those of another file, join no strangers', async () => {
  for (const door of listInTurn(0, DOORS)) {
    const families = inventFamilies(5)
    const numbered = (...numbers: [number, string][]) =>
      tableOf(
        numbers.flatMap(([n, nomor]) =>
          (families[n] ?? []).map((one) => ({ ...withoutCard(one), 'No Urut Keluarga': nomor })),
        ),
      )
    await door.send(
      await xlsxOf({ 'RW 1': numbered([0, '1'], [1, '2'], [2, '1']), 'RW 2': numbered([3, '1']) }),
    )
    await door.send(csvOf(numbered([4, '1'])))
    assert.deepEqual(familiesOf(await storedOf(families.flat())), asInvented(families))
  }
})

test('a heading that may mean either joins families without relations, and its numbers are no cards', async () => {
  for (const judul of ['No Rumah Tangga', 'no_kk']) {
    const families = inventFamilies()
    const rows = families.flatMap((family, n) =>
      family.map((one) => [
        `${n + 1}`,
        one.nama_lengkap,
        one.nik,
        judul === 'no_kk' ? one.hubungan_keluarga : '',
      ]),
    )
    await proposals.send(csvOf([[judul, 'Nama', 'NIK', 'Hubungan'], ...rows]))
    const stored = await storedOf(families.flat())
    assert.deepEqual(familiesOf(stored), asInvented(families))
    assert.deepEqual(
      stored.filter((one) => one.no_kk !== null),
      [],
    )
  }
})

test('a number is found by its cells; the file sent again with a baby makes no second family', async () => {
  for (const door of listInTurn(1, DOORS)) {
    const families = inventFamilies()
    const rows = families.flatMap((family, n) =>
      family.map((one) => ({ ...withoutCard(one), Kelompok: `K-${n}` })),
    )
    const [babies = [], others = []] = [true, false].map((is) =>
      rows.filter((one) => one.nama_lengkap.startsWith('Darsa') === is),
    )
    await door.send(csvOf(tableOf(others)))
    const before = (await desk.testDb.owner.query('select from keluarga')).rowCount
    await door.send(csvOf(tableOf([...babies, ...others])))
    assert.deepEqual(familiesOf(await storedOf(rows)), asInvented(families))
    assert.equal((await desk.testDb.owner.query('select from keluarga')).rowCount, before)
  }
})

test('a head who waited joins his numbered family later; a secret mother’s child is sealed with her', async () => {
  for (const door of DOORS) {
    const [family = [], hidden = []] = inventFamilies()
    const rows = [
      ...family.map((one, n) => ({
        ...withoutCard(one),
        id_keluarga: 'A',
        rahasia: '',
        ket: n === 0 ? 'pindah ke Garut' : '',
      })),
      ...hidden.slice(1).map((one, n) => ({
        ...withoutCard(one),
        ...(n > 0 && { tanggal_lahir: '2020-11-03' }),
        id_keluarga: 'B',
        rahasia: n === 0 ? 'ya' : '',
        ket: '',
      })),
    ]
    const { at, open } = await door.send(csvOf(tableOf(rows)))
    assert.deepEqual(open, [])
    await door.storeRow(`${at}/baris/2`)
    assert.deepEqual(familiesOf(await storedOf(family)), asInvented([family]))
  }
  const { rowCount } = await desk.testDb.owner.query(
    `select from individu where protection_level = 'tersegel'`,
  )
  assert.equal(rowCount, 4)
})

test('wives and children do not become families of one unasked; a later file with numbers joins them', async () => {
  const [followed, alone] = [inventFamilies(), inventFamilies()]
  const fileOf = (families: Member[][]) => csvOf(tableOf(families.flat().map(withoutCard)))
  assert.match(
    (await register.send(fileOf(followed))).asked,
    /tanpa nomor KK ikut kepala keluarga di atasnya/,
  )
  assert.deepEqual(familiesOf(await storedOf(followed.flat())), asInvented(followed))
  await register.send(fileOf(alone), { tanpa_kk: 'sendiri' })
  assert.equal(familiesOf(await storedOf(alone.flat())).length, 6)
  await register.send(
    csvOf(
      tableOf(
        alone.flatMap((family, n) => family.map((one) => ({ ...withoutCard(one), id_keluarga: `F${n}` }))),
      ),
    ),
  )
  assert.deepEqual(familiesOf(await storedOf(alone.flat())), asInvented(alone))
})

test('one child without a card, or one second husband among many families, stops no program', async () => {
  const people = inventFamilies(3).flat()
  const changes = [{}, { hubungan_keluarga: 'suami' }, { no_kk: 'BELUM JADI' }]
  const impor = await proposals.call(csvOf(tableOf(people.map((one, n) => ({ ...one, ...changes[n] })))))
  assert.equal(impor.jumlah_tersimpan, 9)
  assert.match(
    impor.rincian.join(),
    /1 istri, suami, atau anak tanpa nomor KK.*baris 4.*1 orang menjadi suami kedua.*baris 3/,
  )
  assert.equal((await storedOf(people.slice(2, 3)))[0]?.no_kk, null, 'a card number of letters is none')
})

test('families with two husbands are asked about', async () => {
  const people = inventFamilies().flat()
  const file = csvOf(
    tableOf(
      people.map((one) => ({ ...one, hubungan_keluarga: one.hubungan_keluarga.replace('istri', 'suami') })),
    ),
  )
  assert.equal((await register.call(file)).tahap, 'disusun')
  await register.call(file, { dua_suami: 'kosong' })
  assert.deepEqual(
    (await storedOf(people)).map((one) => one.hubungan),
    [4, 4, null, null, 1, 1],
  )
})

test('the guards read a long file to its end before anything is stored', async () => {
  const before = await countPeople()
  const row = (nama: string, hubungan = '', ket = '', id = '') =>
    `${nama},${hubungan},${CILEUNYI_WETAN},${ket},${id}\n`
  const start = `nama_lengkap,hubungan_keluarga,kode_desa,ket,id_keluarga\n${row('Orang Jauh').repeat(30_000)}`
  const end =
    row('Pak Akhir', 'suami', '', 'A1') + row('Pak Lain', 'suami', '', 'A1') + row('Mbah Akhir', '', 'wafat')
  const impor = await proposals.call(
    { name: 'panjang.csv', bytes: start + end },
    { 'periksa.desa': 'lewati' },
  )
  assert.equal(impor.tahap, 'disusun')
  assert.match(JSON.stringify(impor), /"parameter":"dua_suami".*"parameter":"baris.30004"/)
  assert.equal(await countPeople(), before)
})

test('members get card and address from the parent sheet of a Kobo export', async () => {
  const { impor } = await banyumas.send(sample('08-lembar-induk-dan-anggota.xlsx'), {
    kode_desa: '3302202001',
  })
  assert.deepEqual(
    (await inVillage('3302202001')).map(
      (one) => `${one.nama_lengkap} ${one.no_kk} ${one.alamat} ${one.keluarga.length}`,
    ),
    [
      'KARSEM REKAYASA 3302200902184065 JL. REKA 4 3',
      'NARYO REKAWAN 3302202312174301 JL. REKA 3 3',
      'SARTI REKAWAN 3302200902184065 JL. REKA 4 3',
      'TARSUN REKAWAN 3302202312174301 JL. REKA 3 3',
      'WARTINI REKASARI 3302202312174301 JL. REKA 3 3',
      'WIRYO REKASARI 3302200902184065 JL. REKA 4 3',
    ],
  )
  assert.match(impor.rincian.join(), /2 digabung ke baris anggotanya.*"Pendataan Keluarga" digabung/)
})

test('ODK’s keys and Kobo’s uuid join too, without a card, also where the head stands on the parent sheet', async () => {
  for (const [key, link, from] of [
    ['KEY', 'PARENT_KEY', 0],
    ['_uuid', '_submission__uuid', 0],
    ['_index', '_parent_index', 1],
  ] as const) {
    const families = inventFamilies()
    const person = ({ nama_lengkap, nik, hubungan_keluarga }: Member) => ({
      nama_lengkap,
      nik,
      hubungan_keluarga,
    })
    const parents = families.flatMap((family, n) =>
      family.slice(0, 1).map((head) => ({
        ...person(head),
        alamat: head.alamat,
        kode_desa: CILEUNYI_WETAN,
        [key]: `uuid:${n}`,
      })),
    )
    const members = families.flatMap((family, n) =>
      family.slice(from).map((one) => ({ ...person(one), [link]: `uuid:${n}` })),
    )
    await register.send(await xlsxOf({ data: tableOf(parents.toReversed()), anggota: tableOf(members) }))
    const stored = await storedOf(families.flat())
    assert.deepEqual(familiesOf(stored), asInvented(families), link)
    assert.deepEqual(
      stored.map((one) => one.alamat),
      stored.map((one) => `Gang ${one.nama_lengkap.split(' ')[1]}`),
    )
  }
})

test('a row with only a known NIK is that person, and her family gets the aid', async () => {
  await banyumas.send(sample('awal/19.csv'))
  const { impor } = await banyumas.send(sample('19-hanya-nik.csv'), { kode_desa: '3302212004' })
  assert.deepEqual([impor.jumlah_tersimpan, impor.jumlah_diperbarui], [0, 1])
  assert.deepEqual(await inVillage('3302212004'), [])
  const aided = (await inVillage('3302212011')).filter((one) => one.bantuan.includes('PKH'))
  assert.deepEqual(namesOf(aided), ['SAKUM REKAWAN', 'WARTINI REKAGUNA', 'WASIS REKASANTI'])
})

test('nobody is stored without a name, and a second holder of a NIK is announced or asked about', async () => {
  for (const door of DOORS) {
    const [[known, second, unknown] = [], [twice] = []] = inventFamilies()
    assert.ok(known && second && unknown && twice)
    await register.send(csvOf(tableOf([known, second])))
    const before = (await countPeople()) ?? 0
    const rows = [
      [`${known.nik}.0`, ''],
      [unknown.nik, '#REF!'],
      ['', '12'],
      [twice.nik, twice.nama_lengkap],
      [twice.nik, ''],
      [second.nik, 'Anak 2'],
    ]
    const { at, impor } = await door.send(
      csvOf([['nik', 'nama_lengkap', 'kode_desa'], ...rows.map((row) => [...row, CILEUNYI_WETAN])]),
    )
    const asked = Number(door === register)
    assert.equal(await countPeople(), before + 2 - asked)
    assert.equal(impor.jumlah_ditolak, 2 + asked)
    assert.match(impor.rincian.join(), /1 baris memakai NIK yang juga ada.*: baris 7\./)
    assert.match((await door.get(`${at}/hasil.csv`)).body, /\n3,[^"]*TANPA_NAMA.*\n4,[^"]*TANPA_NAMA/)
    const [stored] = await storedOf([known])
    assert.deepEqual([stored?.usulan.length, stored?.keluarga.length], [Number(door === proposals), 2])
  }
})

test('an archive is not stored unasked, whether it comes first or is the only list', async () => {
  const [old = [], now = [], only = []] = inventFamilies(3)
  await proposals.call(await xlsxOf({ 'Arsip 2023': tableOf(old), Sheet2: tableOf(now) }))
  const file = await xlsxOf({ Petunjuk: [['Isi dengan huruf besar']], 'Tidak Layak': tableOf(only) })
  assert.equal((await proposals.call(file)).tahap, 'disusun')
  assert.deepEqual(namesOf(await storedOf([...old, ...now, ...only])), namesOf(now))
  await proposals.call(file, { lembar: 'Tidak Layak', daftar: 'usulan' })
  assert.equal((await storedOf(only)).length, 3)
})

test('a wife and child without a card follow their head, and get a task if a program says otherwise', async () => {
  const countTasks = async () =>
    (
      await desk.testDb.owner.query(
        `select from anomali where kode = 'A10' union all select from anomali_individu where 'A10' = any (kode)`,
      )
    ).rowCount ?? 0
  for (const [door, send] of listPairwise(0, ['usulan', 'register'] as const, [desk.send, desk.sendApi])) {
    const [people, before] = [inventFamilies(1).flat().map(withoutCard), await countTasks()]
    const isAlone = send === desk.sendApi
    await send(door, csvOf(tableOf(people)), { jawaban: isAlone ? { tanpa_kk: 'sendiri' } : {} })
    assert.deepEqual([(await storedOf(people)).length, await countTasks()], [3, before + (isAlone ? 2 : 0)])
  }
})

test('every row of the result has as many cells as its head, and an erased person’s row is empty', async () => {
  const people = inventFamilies(1).flat()
  const [head = [], first = [], ...rest] = tableOf(people.map((one) => ({ ...one, catatan: 'lansia' })))
  const { at } = await register.send(csvOf([head, first.slice(0, -1), ...rest, ['', '', 'Tanpa Desa']]))
  const download = async (): Promise<string[][]> =>
    parse((await register.get(`${at}/hasil.csv`)).body, { bom: true })
  assert.equal((await download()).length, 5)
  const { rows } = await desk.testDb.owner.query('select individu_id from individu where nama_lengkap = $1', [
    people[1]?.nama_lengkap,
  ])
  await runAct(desk.deps, actor('sistem'), (act) => eraseIndividu(act, rows[0].individu_id))
  const [, , erased = [], kept = []] = await download()
  assert.deepEqual(erased.filter(Boolean), ['3', 'Data orang ini sudah dihapus.'])
  assert.ok(kept.includes(people[2]?.nik ?? ''))
})

test('so they do where the file’s other families have their cards, also above its first head', async () => {
  const [above = [], below = [], ...others] = inventFamilies(8)
  const tasks = `select from anomali_individu where 'A10' = any (kode)`
  const before = (await desk.testDb.owner.query(tasks)).rows.length
  const people = [...above.toReversed().map(withoutCard), ...others.flat(), ...below.map(withoutCard)]
  await desk.send('register', csvOf(tableOf(people)))
  assert.equal((await desk.testDb.owner.query(tasks)).rows.length, before + 4)
})
