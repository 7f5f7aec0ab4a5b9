import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { parse } from 'csv-parse/sync'
import { createTestDatabase } from '../../../../test/support/database.ts'
import {
  createRegency,
  appointElsewhere,
  runWithout,
  DESA,
  DESA_LAIN,
  act,
  actor,
  type OfficerName,
} from '../../../../test/support/regency.ts'
import { createMitraApp, createMitra } from '../../../../test/support/aid/mitra.ts'
import {
  createAnswerDesk,
  createFamily,
  type Family,
  type Relative,
} from '../../../../test/support/aid/jawaban.ts'
import { confirmNotes, noteChanges } from '../../../../test/support/aid/catatan-bantuan.ts'
import { nextPeriode, addPeriode, readPeriode } from '../../../core/periode/wib.ts'
import { sendOffice } from '../../../../test/support/cases.ts'
import { answerPindah, sendPindah } from '../../../records/individu/pindah/move-regency.ts'
import { runPindah } from '../../pbi/move-insured.ts'
import { reportDeath, reportAlive } from '../../../../test/support/records/kematian.ts'
import { findTaken } from '../../../administration/bukaan/openings-store.ts'
import { createPasangan, mergePasangan, unmergePasangan } from '../../../../test/support/records/pasangan.ts'
import { runPassing } from './pass-aid.ts'
import { recordPerkawinan } from '../../../records/individu/events/family-events.ts'
import { sealIndividu } from '../../../records/individu/protection/seal-individu.ts'
import { recordPembayaran } from '../laporan/record-pembayaran.ts'
import { findUntaken } from '../list/untaken-lists.ts'
import { announceFalls } from '../../penetapan/nilai/announce-falls.ts'
import { readPerkara } from '../../../core/perkara/perkara-store.ts'
import { lookKelayakan } from '../../kelayakan/look-kelayakan.ts'
import { kelayakan } from '../../kelayakan/steps.ts'
import { readItems } from '../../../core/work/read-work.ts'
import { unansweredSpareWork, unansweredWork } from '../../../records/individu/unanswered-work.ts'

// Two regencies without the ministry. Each test takes further months of one register.
const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const tarno = await appointElsewhere(regency, 'tarno', '3301')
const partners = createMitraApp(regency)

/** A permit lasts a year at most. */
async function admitBank(hari_terakhir: string): Promise<string> {
  await runWithout(regency, [])
  const key = await createMitra(regency, {
    kode_mitra: `bank-${hari_terakhir}`,
    program_mitra: ['PKH', 'BPNT'],
    wilayah_mitra: '3201\n3301',
    hari_terakhir,
  })
  await runWithout(regency)
  return key
}

let bank = await admitBank('2027-10-31')
const desk = createAnswerDesk(regency)

type Row = Record<'nama_lengkap' | 'perubahan' | 'jumlah' | 'jumlah_tahap' | 'kode_desa' | 'periode', string>
let periode = '2026-11'
let minutes = 0
const tick = () =>
  testDb.setJam(new Date(Date.parse(`${periode}-12T01:00:00Z`) + (minutes += 1) * 60_000).toISOString())
const query = async (text: string, ...values: unknown[]) => (await testDb.owner.query(text, values)).rows
const aided = (nama: string, ...others: string[]) =>
  createFamily(regency, nama, DESA, { others, program: 'PKH' })
const unaided = (nama: string) => createFamily(regency, nama, DESA)
const confirm = () => tick().then(() => confirmNotes(regency))
const pass = () => runPassing(regency.setara, actor('sistem'), { kode_kabkota: '3201' })
const since = () => ({ mulai: `${periode}-02`, bukti: 'Suratnya.' })
const wifeOf = ({ others }: Family) => others[0] ?? assert.fail()

async function nextMonth(): Promise<void> {
  periode = nextPeriode(periode)
  await tick()
  if (periode.endsWith('-11')) bank = await admitBank(`${addPeriode(periode, 11)}-31`)
}

/** Goes on to the next month that is the first, second or third of its quarter. */
async function nextMonthOfQuarter(nth: 1 | 2 | 3): Promise<void> {
  do await nextMonth()
  while ((readPeriode(periode).bulan - nth) % 3 !== 0)
}

async function post(
  who: OfficerName,
  tindakan: string,
  { individu_id }: Relative,
  input: object,
): Promise<string> {
  await tick()
  const sent = { peristiwa_id: randomUUID(), individu_id, ...input }
  const answer = await desk.ask(who, 'POST', `/api/v1/individu/${tindakan}`, sent)
  assert.equal(answer.statusCode, 200, answer.body)
  return sent.peristiwa_id
}

const marry = (one: Relative, { nik }: Relative) =>
  post('rina', 'recordPerkawinan', one, { nomor_pasangan: nik, tinggal: 'keluarga_pasangan', ...since() })

async function move(one: Relative, sekeluarga = true): Promise<void> {
  const pindah_id = await post('budi', 'sendPindah', one, {
    sekeluarga,
    kode_kabkota_tujuan: '3301',
    ...since(),
  })
  const agreed = { pindah_id, setuju: true, bukti: 'Suratnya.', kode_desa: '3301012001' }
  await sendOffice(regency, tarno, answerPindah, { ...agreed, peristiwa_id: randomUUID() })
  await runPindah(regency.setara, actor('sistem'))
}

/** The bank's rows about these people. */
async function read(people: readonly Relative[], more = {}): Promise<Row[]> {
  const asked = new URLSearchParams({ program: 'PKH', periode, wilayah: '3201', ...more })
  const file = await partners.inject({
    url: `/mitra/penerima/daftar.csv?${asked}`,
    headers: { authorization: `Bearer ${bank}` },
  })
  assert.equal(file.statusCode, 200, file.body)
  return parse<Row>(file.body, { columns: true, bom: true }).filter((row) =>
    people.some(({ nama }) => nama === row.nama_lengkap),
  )
}

const paid = async (people: readonly Relative[], more = {}) =>
  (await read(people, more))
    .flatMap((row) => (row.perubahan === 'berakhir' ? [] : row.nama_lengkap))
    .toSorted()

const causesOf = async ({ keluarga_id }: Family) =>
  (
    await query(
      'select sebab from hak where tempat_id = $1 order by periode, kode_kabkota, urutan',
      keluarga_id,
    )
  ).map((row) => row.sebab)

test('downloads at once book one round, and a list of changes tells of deaths since the last one', async () => {
  const [ani, karto] = [await aided('Ani'), await aided('Karto', 'Sarmi')]
  const all = [ani, karto, wifeOf(karto)]
  const [one, other] = await Promise.all([read(all), read(all)])
  assert.deepEqual(one, other)
  assert.deepEqual(
    one.map(({ jumlah }) => jumlah),
    ['', ''],
    'the amount is unknown',
  )
  assert.deepEqual(await query('select periode from putaran order by urutan'), [
    { periode: '2026-10' },
    { periode },
  ])
  for (const { individu_id } of [ani, karto]) await reportDeath(regency, individu_id)
  await nextMonth()
  const changes = await read(all, { isi_daftar: 'perubahan' })
  assert.deepEqual(changes.map((row) => `${row.nama_lengkap} ${row.perubahan}`).toSorted(), [
    'Ani berakhir',
    'Sarmi berubah',
  ])
  assert.deepEqual(
    [await causesOf(ani), await causesOf(karto)],
    [
      ['dibuka', 'meninggal'],
      ['dibuka', 'penerima'],
    ],
  )
  const taken = await act(regency, 'sistem', (a) => findTaken(a, [wifeOf(karto).individu_id], '3201'))
  assert.equal(taken.length, 1, 'she was on no list of November')
  assert.deepEqual(await paid([ani], { periode: '2026-11' }), [], 'no download pays the dead')
  assert.deepEqual(await causesOf(ani), ['dibuka', 'meninggal'], 'November stays hers')
})

test('a month lost by a wrong death or a late answer goes out once: on its own list, or as an arrear', async () => {
  const [darmo, euis, fitri] = [await aided('Darmo'), await unaided('Euis'), await unaided('Fitri')]
  const all = [darmo, euis, fitri]
  await read(all)
  await nextMonth()
  await reportDeath(regency, darmo.individu_id)
  assert.deepEqual(await paid(all), [])
  const lost = { periode }
  const answer = async ({ individu_id }: Relative) =>
    desk.record(await desk.type(individu_id, 'PKH', 'menerima', { tanggal_jawaban: `${lost.periode}-20` }))
  await nextMonth()
  await answer(fitri)
  assert.deepEqual(await paid(all, lost), ['Fitri'])
  await answer(euis)
  await reportAlive(regency, darmo.individu_id)
  await confirm()
  for (const _ of [1, 2]) assert.deepEqual(await paid(all), ['Darmo', 'Euis', 'Fitri'])
  assert.deepEqual(await query('select individu_id, periode, sebab from susulan order by sebab'), [
    { individu_id: darmo.individu_id, ...lost, sebab: 'hidup' },
    { individu_id: euis.individu_id, ...lost, sebab: 'tertunda' },
  ])
  assert.deepEqual(await paid(all, lost), ['Fitri'])
})

test('aid follows a marriage once the head agrees, also to a man whom the ministry has stopped, and comes back if it is undone', async () => {
  const [gita, hadi] = [await aided('Gita'), await aided('Hadi')]
  const stop = await desk.type(hadi.individu_id, 'PKH', 'berhenti')
  await desk.record(stop)
  const both = [gita, hadi]
  const peristiwa_penting_id = await marry(gita, hadi)
  assert.deepEqual(await paid(both), ['Gita'])
  await confirm()
  assert.deepEqual(await paid(both), ['Gita'], 'this month has gone out')
  const wedding = { periode }
  await nextMonthOfQuarter(1)
  assert.deepEqual([await paid(both), await paid(both, wedding)], [['Hadi'], ['Gita']])
  assert.deepEqual((await desk.about(gita)).cases, [])
  await post('rina', 'undoPeristiwa', gita, { peristiwa_penting_id, bukti: 'Salah orang.' })
  assert.deepEqual(await paid(both), ['Hadi'])
  await confirm()
  await nextMonthOfQuarter(1)
  assert.deepEqual(await paid(both), ['Gita'])
  assert.deepEqual(await causesOf(gita), ['ditetapkan', 'beralih', 'beralih'])
})

test('two events before the head decides lose no aid, and no month goes out in both regencies', async () => {
  const [ikin, joko, kasan] = [
    await aided('Ikin', 'Imas'),
    await aided('Joko', 'Juju'),
    await aided('Kasan', 'Kokom'),
  ]
  const [lilis, maman, nana] = [await aided('Lilis'), await unaided('Maman'), await unaided('Nana')]
  const all = [ikin, joko, kasan, lilis, maman, nana].flatMap((one) => [one, ...one.others])
  const there = { wilayah: '3301' }
  assert.deepEqual(await paid(all), ['Ikin', 'Joko', 'Kasan', 'Lilis'])
  for (const { individu_id } of [ikin, joko]) await reportDeath(regency, individu_id)
  await marry(wifeOf(ikin), maman)
  await post('rina', 'recordPerceraian', wifeOf(kasan), since())
  await marry(lilis, nana)
  for (const one of [wifeOf(joko), wifeOf(kasan), lilis]) await move(one)
  assert.deepEqual(await paid(all, there), [])
  await confirm()
  await runPindah(regency.setara, actor('sistem'))
  await pass()
  assert.deepEqual(await paid(all, there), ['Kokom'])
  await nextMonthOfQuarter(1)
  assert.deepEqual(
    [await paid(all), await paid(all, there)],
    [
      ['Kasan', 'Maman'],
      ['Juju', 'Kokom', 'Nana'],
    ],
  )
  assert.deepEqual(await causesOf(ikin), ['ditetapkan', 'beralih'])
  assert.deepEqual(await causesOf(lilis), ['ditetapkan', 'bergabung', 'datang'])
  assert.deepEqual(await query(`select from susulan where kode_kabkota = '3301'`), [])
  await reportAlive(regency, ikin.individu_id)
  assert.deepEqual(await paid(all), ['Kasan', 'Maman'])
  await confirm()
  assert.deepEqual(await paid(all), ['Ikin', 'Kasan', 'Maman'])
})

test('the aid of a merged record goes to the one that stays, and back when they are parted', async () => {
  const stays = await unaided('Ningsih')
  await tick()
  const merged = await aided('Ningsi')
  const both = [stays, merged]
  const pasangan_id = await createPasangan(regency, stays.individu_id, merged.individu_id)
  await mergePasangan(regency, pasangan_id)
  assert.deepEqual(await paid(both), ['Ningsih'])
  await nextMonthOfQuarter(1)
  await unmergePasangan(regency, pasangan_id)
  await pass()
  assert.deepEqual(await desk.receive(...both), [true, false])
  await confirm()
  assert.deepEqual(await paid(both), ['Ningsi'])
})

test('a month that is booked late gives nobody a second place', async () => {
  await nextMonthOfQuarter(3)
  const [oom, parto] = [await aided('Oom'), await unaided('Parto')]
  const both = [oom, parto]
  await read(both)
  const first = { periode }
  await nextMonth()
  await marry(oom, parto)
  await confirm()
  assert.deepEqual(await paid(both), ['Parto'])
  await post('budi', 'recordKepesertaan', parto, {
    program_bantuan: 'PKH',
    status_kepesertaan: 'ikut',
    mulai: `${first.periode}-01`,
    bukti: 'Kartunya.',
  })
  await confirm()
  assert.deepEqual([await paid(both, first), await paid(both)], [['Oom', 'Parto'], ['Parto']])
})

test('a place outlasts its family, whoever recorded that and whichever event came last', async () => {
  const [rukmi, sumi, tati] = [
    await aided('Rukmi', 'Rasid'),
    await aided('Sumi'),
    await aided('Tati', 'Tarya'),
  ]
  const [udin, wawan] = [await unaided('Udin'), await unaided('Wawan')]
  const all = [rukmi, sumi, tati, udin, wawan].flatMap((one) => [one, ...one.others])
  await read(all)
  await nextMonthOfQuarter(1)
  await marry(rukmi, udin)
  await move(tati, false)
  const wedding = {
    individu_id: sumi.individu_id,
    nomor_pasangan: wawan.nik,
    tinggal: 'keluarga_pasangan',
    ...since(),
  }
  await sendOffice(regency, { ...actor('rina'), isUnconfirmed: true }, recordPerkawinan, {
    ...wedding,
    peristiwa_id: randomUUID(),
  })
  await pass()
  assert.deepEqual(await desk.receive(sumi, wawan), [true, false])
  await confirm()
  for (const one of [rukmi, tati]) await reportDeath(regency, wifeOf(one).individu_id)
  await pass()
  assert.deepEqual(await desk.receive(udin, wawan), [true, true], 'pages need no download')
  assert.deepEqual([await paid(all), await paid(all, { wilayah: '3301' })], [['Udin', 'Wawan'], ['Tati']])
  assert.deepEqual(await causesOf(rukmi), ['ditetapkan', 'beralih'])
  assert.deepEqual((await desk.about(sumi)).cases, [])
})

test('an answer that is taken back takes along what a marriage, a split or a move has passed on, and nothing else', async () => {
  const [yati, yusuf, zainab, zaenal] = [
    await unaided('Yati'),
    await unaided('Yusuf'),
    await unaided('Zainab'),
    await unaided('Zaenal'),
  ]
  const [asep, bibah] = [
    await createFamily(regency, 'Asep', DESA, { others: ['Atikah'] }),
    await aided('Bibah'),
  ]
  const all = [yati, yusuf, zainab, zaenal, asep, wifeOf(asep), bibah]
  const rows = [yati, zainab, zaenal, asep].map(({ nik, nama }) => `${nik},${nama},YA`)
  const jawaban_id = await desk.apply(['NIK,Nama,PKH', ...rows].join('\n'), DESA, {
    cakupan: 'sebagian',
    tanggal_jawaban: `${periode}-01`,
  })
  await marry(yati, yusuf)
  await marry(bibah, zaenal)
  await post('rina', 'recordPerceraian', wifeOf(asep), since())
  await move(zainab)
  await confirm()
  const both = async () => [...(await paid(all)), ...(await paid(all, { wilayah: '3301' }))]
  assert.deepEqual(await both(), ['Asep', 'Atikah', 'Yusuf', 'Zaenal', 'Zainab'])
  const readPage = async () =>
    (await desk.ask('budi', 'GET', `/petugas/keluarga/${yusuf.keluarga_id}?keperluan=dilayani`)).body
  assert.match(await readPage(), /PKH\)?: menerima/)
  assert.equal(await desk.takeBack(jawaban_id), null)
  await pass()
  assert.deepEqual(await both(), ['Zaenal'], 'he keeps what Bibah brought')
  const page = await readPage()
  assert.match(page, /Yusuf/)
  assert.doesNotMatch(page, /PKH\)?: menerima/, 'nor does the family’s history keep it')
})

test('one officer who undoes a marriage brings back no aid that the ministry has stopped since', async () => {
  const [fatma, galih] = [await aided('Fatma'), await unaided('Galih')]
  const peristiwa_penting_id = await marry(fatma, galih)
  await confirm()
  await pass()
  await tick()
  await desk.record(
    await desk.type(galih.individu_id, 'PKH', 'berhenti', { tanggal_jawaban: `${periode}-12` }),
  )
  await post('rina', 'undoPeristiwa', fatma, { peristiwa_penting_id, bukti: 'Salah orang.' })
  await noteChanges(regency)
  assert.deepEqual(await paid([fatma, galih]), [])
})

test('a confirmed split is owed the Sembako for which it has waited, and no PKH', async () => {
  const [cecep, dadang] = [
    await createFamily(regency, 'Cecep', DESA, { others: ['Cucu'], program: 'BPNT' }),
    await aided('Dadang', 'Dedeh'),
  ]
  const wives = [cecep, dadang].map(wifeOf)
  const both = async () => [...(await paid(wives, { program: 'BPNT' })), ...(await paid(wives))]
  for (const wife of wives) await post('rina', 'recordPerceraian', wife, since())
  assert.deepEqual(await both(), [])
  const waited = { periode }
  await nextMonth()
  await confirm()
  assert.deepEqual(await both(), ['Cucu', 'Dedeh'])
  assert.deepEqual(
    await query(
      'select program, periode from susulan where individu_id = any ($1)',
      wives.map(({ individu_id }) => individu_id),
    ),
    [{ program: 'BPNT', ...waited }],
  )
  assert.deepEqual(await paid(wives, { program: 'BPNT', ...waited }), [])
})

for (const order of [
  [DESA, DESA_LAIN],
  [DESA_LAIN, DESA],
])
  test(`who changes village between two villages’ downloads is on one list, with ${order[0]} first`, async () => {
    await nextMonth()
    const named = (nama: string) => `${nama} ${order[0] === DESA ? 'Awal' : 'Akhir'}`
    const [mover, bride] = [await aided(named('Gugun')), await aided(named('Halimah'))]
    const groom = await createFamily(regency, named('Iwan'), DESA_LAIN)
    const all = [mover, bride, groom]
    await read(all)
    await nextMonth()
    const first = await paid(all, { wilayah: order[0] })
    await post('budi', 'moveIndividu', mover, { kode_desa: DESA_LAIN, sekeluarga: true, ...since() })
    await post('budi', 'recordPerkawinan', bride, {
      nomor_pasangan: groom.nik,
      tinggal: 'keluarga_pasangan',
      ...since(),
    })
    await confirm()
    for (const _ of [1, 2])
      assert.deepEqual([...first, ...(await paid(all, { wilayah: order[1] }))], [mover.nama, bride.nama])
    await nextMonthOfQuarter(1)
    assert.deepEqual(
      [await paid(all, { wilayah: DESA }), await paid(all, { wilayah: DESA_LAIN })],
      [[], [mover.nama, groom.nama]],
    )
    assert.deepEqual(await paid(all, { isi_daftar: 'susulan' }), [])
  })

test('who leaves before one regency’s download and arrives after the other’s gets that month once', async () => {
  const karsih = await unaided('Karsih')
  await desk.record(
    await desk.type(karsih.individu_id, 'BPNT', 'menerima', { tanggal_jawaban: `${periode}-01` }),
  )
  const lela = await createFamily(regency, 'Lela', DESA, { program: 'BPNT' })
  const all = [karsih, lela]
  const sembako = { program: 'BPNT' }
  const there = { ...sembako, wilayah: '3301' }
  await createFamily(regency, 'Mumun', '3301012001', { program: 'BPNT' })
  await read(all, sembako)
  await read(all, there)
  await nextMonth()
  assert.deepEqual(await paid(all, there), [])
  for (const one of [karsih, lela]) await move(one)
  await confirm()
  const between = await paid(all, sembako)
  await nextMonth()
  assert.deepEqual([await paid(all, sembako), await paid(all, there)], [[], ['Karsih', 'Lela']])
  const owed = await paid(all, { ...there, isi_daftar: 'susulan' })
  assert.deepEqual([between, owed], [[], ['Karsih', 'Lela']])
  assert.deepEqual(await paid(all, { ...there, periode: addPeriode(periode, -1) }), [])
})

test('a month that is downloaded late moves nobody between two villages’ lists of the next', async () => {
  const [nining, otong] = [
    await aided('Nining'),
    await createFamily(regency, 'Otong', DESA_LAIN, { program: 'PKH' }),
  ]
  const both = [nining, otong]
  await read(both)
  const before = { periode }
  await nextMonth()
  assert.deepEqual(await paid(both, { wilayah: DESA }), ['Nining'])
  await post('budi', 'moveIndividu', nining, { kode_desa: DESA_LAIN, sekeluarga: true, ...since() })
  await post('budi', 'moveIndividu', otong, { kode_desa: DESA, sekeluarga: true, ...since() })
  await confirm()
  await read(both, before)
  assert.deepEqual(await paid(both, { wilayah: DESA_LAIN }), ['Otong'])
})

const owedTo = async (people: readonly Relative[], more = {}) =>
  (await read(people, { ...more, isi_daftar: 'susulan' })).flatMap((row) =>
    row.perubahan === 'baru' ? `${row.nama_lengkap} ${row.periode}` : [],
  )

test('a month of PKH between two regencies’ downloads is not owed when the old one has paid its quarter', async () => {
  await nextMonthOfQuarter(2)
  const popon = await aided('Popon')
  const there = { wilayah: '3301' }
  assert.deepEqual(await paid([popon]), ['Popon'])
  await nextMonth()
  await read([popon], there)
  await move(popon)
  await confirm()
  await nextMonth()
  assert.deepEqual(await paid([popon], there), ['Popon'])
  assert.deepEqual(await owedTo([popon], there), [])
})

for (const isMissed of [true, false])
  test(`a lost quarter of PKH goes out once when the own village’s last list comes ${isMissed ? 'before' : 'after'} another’s`, async () => {
    const one = await aided(isMissed ? 'Rohman' : 'Saepul')
    await nextMonthOfQuarter(3)
    await read([one])
    await reportDeath(regency, one.individu_id)
    await nextMonth()
    const quarter = [0, 1, 2].map((step) => `${one.nama} ${addPeriode(periode, step)}`)
    for (const _ of [1, 2]) {
      await read([one])
      await nextMonth()
    }
    if (isMissed) await read([one], { wilayah: DESA })
    await reportAlive(regency, one.individu_id)
    await confirm()
    await read([one], { wilayah: DESA_LAIN })
    const first = await owedTo([one])
    if (!isMissed) assert.deepEqual(await paid([one], { wilayah: DESA }), [one.nama])
    await nextMonth()
    await read([one])
    assert.deepEqual([...first, ...(await owedTo([one]))], isMissed ? quarter : [])
  })

test('a month that a late answer has missed is owed also when its holder has married since', async () => {
  const sembako = { program: 'BPNT' }
  const [titin, ujang] = [await unaided('Titin'), await unaided('Ujang')]
  const both = [titin, ujang]
  await read(both, sembako)
  const missed = { ...sembako, periode }
  await desk.record(
    await desk.type(titin.individu_id, 'BPNT', 'menerima', { tanggal_jawaban: `${periode}-01` }),
  )
  await nextMonth()
  await marry(titin, ujang)
  await confirm()
  assert.deepEqual(await paid(both, sembako), ['Ujang'])
  assert.deepEqual([await paid(both, missed), await owedTo(both, sembako)], [[], [`Ujang ${missed.periode}`]])
})

const changesOf = async (people: readonly Relative[]) =>
  (await read(people, { isi_daftar: 'perubahan' }))
    .map((row) => `${row.nama_lengkap} ${row.perubahan}`)
    .toSorted()

test('a quarter that has gone out is worth nothing more under an heir or in a new regency, and the next is paid again', async () => {
  await nextMonthOfQuarter(1)
  const [bride, groom, mover] = [await aided('Uun'), await unaided('Usep'), await aided('Uum')]
  const all = [bride, groom, mover]
  const readBoth = async (isi_daftar: string) =>
    [...(await read(all, { isi_daftar })), ...(await read(all, { isi_daftar, wilayah: '3301' }))]
      .filter((row) => row.perubahan !== 'berakhir')
      .map((row) => `${row.nama_lengkap} ${row.jumlah_tahap}`)
      .toSorted()
  assert.deepEqual(await paid(all), ['Uum', 'Uun'])
  await nextMonth()
  await marry(bride, groom)
  await move(mover)
  await confirm()
  for (const isi_daftar of ['perubahan', 'semua']) {
    assert.deepEqual(await readBoth(isi_daftar), ['Usep 0', 'Uum 0'])
    await nextMonth()
  }
  assert.deepEqual(await readBoth('semua'), ['Usep ', 'Uum '])
})

test('a quarter of which one list was taken is owed whole, and no late list pays it again', async () => {
  await nextMonthOfQuarter(3)
  const revived = await aided('Tatang')
  await read([revived])
  await reportDeath(regency, revived.individu_id)
  await nextMonth()
  const quarter = [0, 1, 2].map((step) => addPeriode(periode, step))
  assert.deepEqual(await paid([revived]), [])
  await nextMonthOfQuarter(1)
  await reportAlive(regency, revived.individu_id)
  await confirm()
  await read([revived])
  assert.deepEqual(
    [await owedTo([revived]), await paid([revived], { periode: quarter[1] })],
    [quarter.map((month) => `Tatang ${month}`), []],
  )
})

test('a mover is owed no month that her old regency has paid without a list, until a list of it lacks her', async () => {
  const sembako = { program: 'BPNT' }
  const there = { ...sembako, wilayah: '3301' }
  await nextMonth()
  const [unlisted, reported] = [
    await createFamily(regency, 'Wiwin', DESA, sembako),
    await createFamily(regency, 'Wida', DESA, sembako),
  ]
  const both = [unlisted, reported]
  await read(both, sembako)
  await nextMonth()
  const skipped = periode
  await read(both, there)
  const table = `nik,program,periode,keadaan,tanggal,jumlah\n${reported.nik},BPNT,${periode},dibayar,${periode}-10,200000\n`
  await sendOffice(regency, 'agus', recordPembayaran, {
    peristiwa_id: randomUUID(),
    berkas_pembayaran: await regency.setara.berkas.put(Buffer.from(table), 'expires'),
  })
  await nextMonth()
  for (const one of both) await move(one)
  await confirm()
  assert.deepEqual([await paid(both, there), await owedTo(both, there)], [['Wida', 'Wiwin'], []])
  assert.deepEqual(await paid(both, { ...sembako, periode: skipped }), [])
  await nextMonth()
  await read(both, there)
  assert.deepEqual(await owedTo(both, there), [`Wiwin ${skipped}`])
})

test('a second list of changes takes back what the first has told', async () => {
  const [wati, yayah] = [await aided('Wati'), await unaided('Yayah')]
  const both = [wati, yayah]
  await read(both)
  await nextMonth()
  await reportDeath(regency, wati.individu_id)
  const jawaban_id = await desk.type(yayah.individu_id, 'PKH', 'menerima', {
    tanggal_jawaban: `${periode}-01`,
  })
  await desk.record(jawaban_id)
  assert.deepEqual(await changesOf(both), ['Wati berakhir', 'Yayah baru'])
  await reportAlive(regency, wati.individu_id)
  await confirm()
  assert.equal(await desk.takeBack(jawaban_id), null)
  for (const _ of [1, 2]) assert.deepEqual(await changesOf(both), ['Wati baru', 'Yayah berakhir'])
})

test('a regency’s list of changes tells of a death between two villages’ lists of the month before', async () => {
  const adang = await aided('Adang', 'Amah')
  const both = [adang, wifeOf(adang)]
  await nextMonth()
  assert.deepEqual(await paid(both, { wilayah: DESA }), ['Adang'])
  await reportDeath(regency, adang.individu_id)
  await read(both, { wilayah: DESA_LAIN })
  await nextMonth()
  assert.deepEqual(await changesOf(both), ['Amah berubah'])
})

test('the head is reminded of a sealed woman who has left with her month unpaid, and not of one who came with it paid', async () => {
  await nextMonth()
  const sembako = { program: 'BPNT' }
  const leaver = await createFamily(regency, 'Cicih', DESA, sembako)
  const comer = await createFamily(regency, 'Dewi', '3301012001', sembako)
  const about = ({ individu_id }: Relative) => ({ peristiwa_id: randomUUID(), individu_id })
  await sendOffice(regency, 'budi', sealIndividu, { ...about(leaver), diminta_oleh: 'diri' })
  await sendOffice(regency, tarno, sealIndividu, { ...about(comer), diminta_oleh: 'diri' })
  for (const wilayah of ['3201', '3301']) await read([], { ...sembako, wilayah })
  await move(leaver)
  const isReminded = async () => (await act(regency, 'hendra', findUntaken)).length > 0
  assert.ok(await isReminded())
  const sent = { ...about(comer), sekeluarga: true, kode_kabkota_tujuan: '3201', ...since() }
  await sendOffice(regency, tarno, sendPindah, sent)
  const agreed = { pindah_id: sent.peristiwa_id, setuju: true, bukti: 'Suratnya.', kode_desa: DESA }
  await sendOffice(regency, 'budi', answerPindah, { ...agreed, peristiwa_id: randomUUID() })
  await runPindah(regency.setara, actor('sistem'))
  const taken = { ...sembako, peristiwa_id: randomUUID(), periode, isi_daftar: 'dilindungi', bentuk: 'csv' }
  await desk.ask('hendra', 'POST', '/api/v1/penerima/takePenerima', taken)
  const { body } = await desk.ask('hendra', 'GET', `/petugas/penerima/${taken.peristiwa_id}/daftar.csv`)
  assert.deepEqual(body.match(/Cicih|Dewi/g), ['Cicih'])
  assert.ok(!(await isReminded()))
})

for (const isBooked of [false, true])
  test(`a quarter that the new regency has paid as arrears is on no late list of the old one, ${isBooked ? 'though its month was booked with her' : 'which books its month then'}`, async () => {
    const there = { wilayah: '3301' }
    await nextMonthOfQuarter(3)
    const mover = await aided(isBooked ? 'Warsih' : 'Warni')
    await read([mover])
    await nextMonth()
    const quarter = [0, 1, 2].map((step) => addPeriode(periode, step))
    if (isBooked) await read([mover], { wilayah: DESA_LAIN })
    await nextMonth()
    await read([mover], there)
    await move(mover)
    await confirm()
    assert.deepEqual(await paid([mover]), [])
    await nextMonthOfQuarter(1)
    await read([mover], there)
    assert.deepEqual(
      await owedTo([mover], there),
      quarter.map((month) => `${mover.nama} ${month}`),
    )
    for (const month of quarter) assert.deepEqual(await paid([mover], { periode: month }), [], month)
  })

test('a mover is owed a month whose list her old regency takes without her, however late', async () => {
  const sembako = { program: 'BPNT' }
  const there = { ...sembako, wilayah: '3301' }
  const mover = await createFamily(regency, 'Wulan', DESA, sembako)
  await read([mover], sembako)
  await nextMonth()
  const skipped = periode
  await read([mover], there)
  await nextMonth()
  await move(mover)
  await confirm()
  assert.deepEqual(await paid([mover], there), ['Wulan'])
  for (const _ of [1, 2, 3, 4]) await nextMonth()
  await read([mover], there)
  assert.deepEqual(await paid([mover], { ...sembako, periode: skipped }), [])
  await nextMonth()
  await read([mover], there)
  assert.deepEqual(await owedTo([mover], there), [`Wulan ${skipped}`])
})

test('a family is asked once about school before its child outgrows a part of PKH', async () => {
  const enok = await aided('Enok', 'Entis')
  const [child] = enok.others
  const born = `${addPeriode(periode, 1 - 7 * 12)}-15`
  await query('update individu set tanggal_lahir = $2 where individu_id = $1', child?.individu_id, born)
  for (const _ of [1, 2]) await announceFalls(regency.setara, actor('sistem'), { kode_kabkota: '3201' })
  assert.deepEqual(await query(`select individu_id, alasan from kabar where alasan like 'nilai.%'`), [
    { individu_id: enok.individu_id, alasan: 'nilai.waktu' },
  ])
  assert.deepEqual(await query('select unnest(ditanya) as id from ramalan'), [{ id: child?.individu_id }])
  const work = await act(regency, 'budi', async (own) => [
    await readItems(own, unansweredWork),
    await readItems(own, unansweredSpareWork),
  ])
  assert.deepEqual(work, [[], [{ due: null, jumlah: 1 }]], 'no amount here waits for the answer')
})

test('a family that split off is reviewed once after the head agrees, and one that only moved is not', async () => {
  const [jajang, maman] = [await aided('Jajang', 'Yuyun'), await aided('Maman Suryana', 'Mimin')]
  const [eti, alone, hiding] = [await unaided('Eti'), await aided('Odah'), await aided('Oman', 'Onah')]
  const people = [jajang, wifeOf(jajang), maman, wifeOf(maman), eti, alone, hiding]
  const reviews = async () => {
    await pass()
    return query(
      `select perkara_id, individu_id, tenggat from perkara
       where jenis = 'kelayakan' and individu_id = any ($1) order by array_position($1, individu_id)`,
      people.map(({ individu_id }) => individu_id),
    )
  }
  await post('budi', 'sealIndividu', wifeOf(hiding), { diminta_oleh: 'diri' })
  for (const one of [jajang, maman]) await post('rina', 'recordPerceraian', one, since())
  await marry(maman, eti)
  for (const one of [alone, hiding])
    await post('budi', 'moveIndividu', one, { kode_desa: DESA_LAIN, sekeluarga: false, ...since() })
  assert.deepEqual(await reviews(), [])
  await confirm()
  const opened = await reviews()
  assert.deepEqual(await paid([jajang, eti]), ['Eti', 'Jajang'])
  assert.deepEqual(
    opened.map((one) => one.tenggat && one.individu_id),
    [jajang.individu_id, eti.individu_id],
  )
  const { perkara_id } = opened[0]
  const why = await act(regency, 'budi', async (a) => {
    const [perkara] = await readPerkara(a, kelayakan, [perkara_id])
    return JSON.stringify(perkara && (await lookKelayakan(a, perkara)))
  })
  assert.match(why, /berpisah dari keluarga yang menerima/)
  assert.deepEqual(await reviews(), opened)
})

test('a split family that is changing regency is reviewed once, where it lives when the move is over', async () => {
  const reviewsOf = async ({ nama }: Family): Promise<string[]> => {
    const jobs = await query(
      `delete from graphile_worker._private_jobs where key like 'pembayaran.beralih %' returning payload`,
    )
    for (const { payload } of jobs) await runPassing(regency.setara, actor('sistem'), payload)
    const rows = await query(
      'select kode_kabkota from kelayakan join individu using (individu_id, kode_kabkota) where nama_lengkap = $1',
      nama,
    )
    return rows.map((row) => row.kode_kabkota)
  }
  for (const [nama, setuju, kode] of [
    ['Ujang Perantau', true, '3301'],
    ['Dudung Tertolak', false, '3201'],
    ['Cecep Urung', null, '3201'],
  ] as const) {
    const one = await aided(nama, `Istri ${nama}`)
    await post('rina', 'recordPerceraian', one, since())
    const pindah_id = await post('budi', 'sendPindah', one, {
      sekeluarga: true,
      kode_kabkota_tujuan: '3301',
      ...since(),
    })
    await confirm()
    assert.deepEqual(await reviewsOf(one), [])
    const answer = { peristiwa_id: randomUUID(), pindah_id, bukti: 'Suratnya.', kode_desa: '3301012001' }
    if (setuju !== null) await sendOffice(regency, tarno, answerPindah, { ...answer, setuju })
    await runPindah(regency.setara, actor('sistem'), setuju === null ? { ditarik: pindah_id } : {})
    assert.deepEqual(await reviewsOf(one), [kode], nama)
    await pass()
    assert.deepEqual(await reviewsOf(one), [kode], nama)
  }
})
