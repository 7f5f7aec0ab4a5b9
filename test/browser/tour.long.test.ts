import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, before, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import type { FastifyInstance } from 'fastify'
import { type DemoState, doorOf } from '../../src/main/demo/demo-door.ts'
import { endOfDate, previousPeriode } from '../../src/core/periode/wib.ts'
import { PERAN_PETUGAS } from '../../src/core/petugas/petugas.ts'
import { type Demo, startDemo } from '../../src/main/demo/demo.ts'
import type { DemoNotes } from '../../src/main/demo/demo-notes.ts'
import { STORIES } from '../../src/main/demo/stories.ts'
import type { StoryName } from '../../src/demo/simulasi/month/stage.ts'
import { ALASAN_TIDAK_LAYAK } from '../../src/core/aturan/alasan.ts'
import { API, type Daftar, type Ponsel } from '../../src/fieldwork/kiriman/protocol.ts'
import { findNilaiInside } from '../../src/measures/indikator/find-indikator.ts'
import { analyzeChanged } from '../support/analyze.ts'
import { crawl, shapeOf, traitsOf } from '../support/pages/crawl.ts'
import { createTestDatabase, type TestDatabase } from '../support/database.ts'
import { compareMonth } from '../support/recount/compare.ts'
import { copyRows, type Rows } from '../support/recount/rows.ts'
import { createRegency } from '../support/regency.ts'
import { createWholeApp } from '../support/whole-app.ts'
import { assertSentence, type Played } from '../flow/stories.ts'
import { textOf } from '../../src/platform/lib/words/words.ts'
import { assertMatchesLog } from '../support/aid/public-log.ts'
import type { Page } from 'playwright-core'
import type { Day } from '../../src/demo/simulasi/month/month.ts'
import { runJobs, skipTo } from '../../src/main/demo/demo-clock.ts'
import type { Setara } from '../../src/main/assembly/setara.ts'
import { IS_FULL } from '../support/pairwise.ts'
import { lendClock } from './quick-clock.ts'
import { type Walk, walkTour } from './walk-tour.ts'
import type { Totals } from '../../src/benefits/pembayaran/reconcile/totals.ts'
import { sumBy } from '../../src/platform/lib/sum.ts'
import { Reader } from '../support/browser.ts'
import { readMain } from '../support/citizen/client-upload.ts'
import { openChromium } from '../support/chromium.ts'
import { findSignedIn } from '../../src/core/petugas/session-store.ts'
import { runAct } from '../../src/platform/audit/act.ts'
import { readMatters } from '../../src/administration/tugas/matters.ts'
import { listInbox, listLate } from '../../src/administration/tugas/inbox.ts'
import { findActor, findPetugas } from '../../src/core/petugas/petugas-store.ts'
import { LOCAL_OFFICERS, OFFICERS } from '../../src/demo/simulasi/month/officers.ts'
import { addDays } from '../../src/platform/lib/date.ts'
import { DECLARED } from '../../src/main/assembly/features.ts'
import { isUrbanVillage } from '../../src/core/export/letterhead.ts'
import { loadWilayah } from '../../src/core/wilayah/wilayah.ts'

// The three months that `npm start` plays, with fewer families. They are played once, also for the tour's tests at the end.
const FIRST = '2026-10'
const SECOND = '2026-11'
const TODAY = '2026-12-23'
const PLAN = { kode_kabkota: '3201', periode: FIRST, today: TODAY, keluarga: 500, seed: 7 }

/** This visitor begins the tour while the months are played: a step before each of these scenes. */
const GUEST_SCENES: Day['nama'][] = ['adegan.usulSendiri', 'adegan.keDukcapil', 'adegan.dibekukan']
const GUEST: Walk = {
  bahasa: 'id',
  nama: 'Tumini Awal',
  periode: '2027-01',
  signed: FIRST,
  eligible: /layak|memenuhi/i,
  paid: /^Bantuan saya[^]*Januari 2027 sudah dibayar\s+Rp200\.000/,
}

const browser = await openChromium()
/** A visitor's month changes the register, so it waits for the tests of the played months. */
const examined = Promise.withResolvers<void>()
const broken: unknown[] = []
let guest: AsyncGenerator<Page, void>
let guestSaw = ''
let day: Day | null = null
let demo: Demo
const state: DemoState = {
  day: () => day,
  isPlaying: () => day !== null,
  ended: examined.promise,
  tryOuts: () => [],
  guests: () => demo.guests,
  helpers: () => ({
    ...demo.helpers,
    passMonth: (perkara_id) =>
      demo.helpers.passMonth(perkara_id).catch((error: unknown) => {
        broken.push(error)
        throw error
      }),
  }),
}

let whole: Setara
let address = ''
let testDb: TestDatabase
let played: DemoNotes
let early = ''
let app: FastifyInstance
let routes: readonly string[] = []
let register: Played
/** The register's rows as each month ended. */
const ended = new Map<string, Map<string, Rows>>()
let end = async () => {}
let takeClockBack = () => {}
before(async () => {
  testDb = await createTestDatabase()
  const made = createWholeApp(await createRegency(testDb), 'contoh', {}, state)
  ;({ app, routes, whole } = made)
  register = { app, setara: made.whole, owner: testDb.owner }
  address = await app.listen({ host: '127.0.0.1', port: 0 })
  if (!IS_FULL) takeClockBack = lendClock(testDb)
  guest = walkTour(browser, address, GUEST)
  demo = await startDemo(whole, address, PLAN, async (next) => {
    day = next
    await analyzeChanged(testDb.owner)
    if (next.hari.startsWith(FIRST) && GUEST_SCENES.includes(next.nama)) {
      const page = (await guest.next()).value
      guestSaw = (await page?.locator('main').innerText()) ?? ''
    }
    const periode = previousPeriode(next.hari.slice(0, 7))
    if (periode >= FIRST && !ended.has(periode)) ended.set(periode, await copyRows(testDb.owner))
  })
  early = await enterEarly()
  end = async () => {
    await demo.stop()
    await browser.close()
    await app.close()
    await testDb.close()
  }
  played = await demo.played
  takeClockBack()
  day = null
  await testDb.setJam(`${TODAY}T09:00:00+07:00`)
})
after(() => {
  takeClockBack()
  return end()
})

async function names(query: string): Promise<Set<string>> {
  const { rows } = await testDb.owner.query<{ nama: string }>(query)
  return new Set(rows.map(({ nama }) => nama))
}

async function assertNobody(query: string, values: readonly unknown[] = []): Promise<void> {
  const { rows } = await testDb.owner.query(query, [...values])
  assert.deepEqual(rows, [])
}

/** Signs in as soon as the demo's officers exist, months before its last day. */
async function enterEarly(): Promise<string> {
  for (;;) {
    const [cookie] = (await app.inject(doorOf('petugas_lapangan'))).cookies
    if (cookie) return cookie.value
    await sleep(250)
  }
}

/** A page of the demo's officer with this role. */
async function open(peran: string, page = ''): Promise<{ statusCode: number; body: string }> {
  const door = await app.inject(doorOf(peran, page))
  const url = String(door.headers.location)
  return app.inject({ url, cookies: { petugas: door.cookies[0]?.value ?? '' } })
}

test('the first month shows every final status of a proposal, and none of its cases is left unfinished', async () => {
  const found = await names(
    `select distinct status as nama from perkara
    where jenis = 'usulan' and kode_kabkota = '3201' and created_at < '${SECOND}-01'`,
  )
  for (const status of ['ditetapkan', 'tidak_layak', 'tidak_disepakati', 'ditarik'])
    assert.ok(found.has(status), status)
  for (const status of [
    'diajukan',
    'daftar_awal',
    'daftar_akhir',
    'terverifikasi_lapangan',
    'disahkan',
    'dikirim',
  ])
    assert.ok(!found.has(status), `somebody is left at ${status}`)
})

test('each reason for a refusal occurs, and a second officer confirmed each refusal', async () => {
  const found = await names(
    `select distinct alasan as nama from peristiwa where tindakan = 'confirmTidakLayak'`,
  )
  assert.deepEqual([...found].sort(), Object.keys(ALASAN_TIDAK_LAYAK).sort())
})

test('every proposed and listed person has a line in the decision', async () => {
  await assertNobody(`
    select perkara_id from perkara p where p.status = 'ditetapkan' and not exists (
      select from penetapan_butir b
      where b.individu_id = p.individu_id and b.kode_kabkota = p.kode_kabkota and b.program = 'DTKS')`)
})

test('each story has come to its end', async () => {
  const { rows } = await testDb.owner.query<{ stand: string }>(`
    select concat_ws(' ', jenis, jalur, status) as stand from perkara where jenis <> 'usulan' and created_at < '2026-12-01'`)
  const found = new Set(rows.map(({ stand }) => stand))
  for (const stand of [
    ...[
      'perubahan langsung diubah',
      'perubahan desa diubah',
      'kelayakan lain layak',
      'kelayakan lain dikecualikan',
    ],
    ...[
      'pbi hapus nonaktif',
      'pbi tambah aktif',
      'pbi darurat aktif',
      'kejadian umum berlaku',
      'rujukan umum selesai',
    ],
  ])
    assert.ok(found.has(stand), `${stand}, of ${[...found].sort().join(', ')}`)
  assert.deepEqual(
    await names(`select sumber_pbi as nama from pbi where sumber_pbi = 'bayi'`),
    new Set(['bayi']),
  )
  const moved = await names(`select distinct kode_kabkota as nama from individu where status_hidup = 'hidup'`)
  assert.ok(moved.has('3202'))
})

test("the history adds up: each month's register has grown by those who were approved, as far as rounding tells", async () => {
  const { rows } = await testDb.owner.query<{ lebih: number | null }>(`
    with a as materialized (select * from angka where length(kode_wilayah) = 4)
    select t.jumlah - lag(t.jumlah) over (partition by t.kode_wilayah order by t.periode) - coalesce(d.jumlah, 0) as lebih
    from a t left join a d on (d.periode, d.kode_wilayah, d.hal) = (t.periode, t.kode_wilayah, 'ditetapkan')
    where t.hal = 'terdaftar'`)
  const gaps = rows.flatMap(({ lebih }) => lebih ?? [])
  assert.equal(gaps.length, 4)
  assert.ok(
    gaps.every((one) => Math.abs(one) <= 20),
    gaps.join(),
  )
})

test('four regencies differ; payments, re-interviews, answers, outreach and a survey give figures', async () => {
  const counted = await names(
    `select kode as nama from indikator where periode = '${SECOND}' and kode_wilayah = ''`,
  )
  for (const kode of [
    'dibayar_penuh',
    'dibayar_tepat',
    'wawancara_sama',
    'berguna',
    'diberitahu',
    'akomodasi',
  ])
    assert.ok(counted.has(kode), kode)
  const punctual = await names(`select (100 * bagian / dari)::text as nama from indikator
    where periode = '${SECOND}' and kode = 'dibayar_tepat' and program = '' and length(kode_wilayah) = 4`)
  assert.equal(punctual.size, 4)
  assert.equal((await names('select kode_kabkota as nama from penjangkauan')).size, 4)
  assert.deepEqual(await names('select kode_wilayah as nama from survei_terbitan'), new Set(['3201']))
  const { body } = await app.inject(`/angka/${SECOND}?bagian=corong`)
  assert.match(body, /Indonesia: 4 dari 514[^]*Sementara, belum selesai[^]*triwulan 4 tahun 2026/)
})

test('nine in ten shares with a base of 100 are one number or a narrow bound, and only a hidden count makes a bound', async () => {
  const lines: Record<string, string | number | null>[] = []
  for (const periode of [FIRST, SECOND])
    lines.push(...(await app.inject(`/angka/indikator/indonesia/json?periode=${periode}`)).json().nilai)
  const large = lines.filter(({ dari }) => Number(dari) >= 100)
  const single = large.filter(
    ({ persen, bawah, atas }) => persen !== null || Number(atas) - Number(bawah) <= 14,
  )
  assert.ok(large.length > 100 && single.length >= 0.9 * large.length, `${single.length} of ${large.length}`)
  for (const { persen, bawah, atas } of large)
    assert.ok(persen === null ? bawah === 0 || atas === 100 : persen !== 0 && persen !== 100)
})

test('five groups and everybody else have the figure that their size allows, and unlike months are not compared', async () => {
  // A hidden rest leaves only a bound, a wide one under 100 people. With so few families, three of the regency's groups have about 30.
  const [one, share, few] = [/^(\d+% ±\d+|≥(8[6-9]|9\d)%)$/, /^(\d+% ±\d+|≥\d+%)$/, /^Terlalu sedikit/]
  for (const [place, expected] of Object.entries({
    '': [one, one, share, share, share, one],
    '/3201': [share, share, few, few, few, one],
  })) {
    const { body } = await app.inject(`/angka/${SECOND}${place}?bagian=cakupan`)
    const said = [...body.matchAll(/cakupan__(?:nilai|kosong redup)">([^<]*)/g)].map(([, text]) => text)
    for (const [at, form] of expected.entries()) assert.match(said[at] ?? '', form)
    assert.match(
      (await app.inject(`/angka/${SECOND}${place}?bagian=lima-t`)).body,
      /Tidak dibandingkan dengan Oktober 2026: susunan/,
      'the first month had no results to send',
    )
  }
})

test('the front page names these people; an officer and they themselves can open what it links to', async () => {
  for (const story of Object.keys(STORIES) as (keyof typeof STORIES)[]) {
    const { nama = '', halaman = '', tiket = '', pin = '' } = played.stories[story] ?? {}
    const page = await open('verifikator', halaman)
    assert.equal(page.statusCode, 200, story)
    assert.ok(page.body.includes(nama), `${story}: ${nama}`)
    const own = await app.inject({
      ...{ method: 'POST', url: '/kasus', payload: new URLSearchParams({ tiket, pin }).toString() },
      headers: { 'content-type': 'application/x-www-form-urlencoded', origin: 'http://localhost:80' },
    })
    assert.ok(own.statusCode < 400 && !own.body.includes('govuk-error-summary'), `${story}: ticket`)
  }
})

for (const name of Object.keys(STORIES) as StoryName[])
  for (const key of STORIES[name])
    test(`the story ${name} is true: ${textOf('en', key)}`, () =>
      assertSentence(register, [name, played.stories[name]], key))

test("the regency's own aid has a closed round, findings and a round that waits; the village's BLT is ticked off", async () => {
  const read = async (peran: string, path: string): Promise<string> => {
    const petugas = (await app.inject(doorOf(peran))).cookies[0]?.value ?? ''
    const { body } = await app.inject({ url: `/petugas/program${path}`, cookies: { petugas } })
    return body.replaceAll(/(<[^>]+>|\s)+/g, ' ')
  }
  const [bank, cash] = await names(
    'select program as nama from anggaran where not mendadak order by kode_desa nulls first',
  )
  const page = await read('kepala_opd', `/${bank}`)
  for (const said of [
    /Belum tersalur Rp1\.160\.000 .*Dikembalikan Rp400\.000/,
    /✓ Tahap 1 (\d+) dari \1 dibayar/,
    /Dibayar kurang 1 Rp360\.000 Belum diambil 2 Rp800\.000/,
    /Tahap 3 .*1 baru, 1 keluar.*Setujui/,
  ])
    assert.match(page, said)
  assert.doesNotMatch(page, /Menunggu laporan bank/)
  const [flood] = await names('select program as nama from anggaran where mendadak')
  assert.match(await read('kepala_opd', `/${flood}`), /Rp900\.000/)
  assert.match(
    await read('operator_desa', `/${cash}?periode=${SECOND}`),
    /✓ Tahap 1 .*Belum diambil 1 Rp300\.000/,
  )
  assert.match(
    await read('operator_desa', '?tahun=2027'),
    /Tahun 2026 .*?BLT [^R]* Rp2\.700\.000 dari Rp[\d.]+ Rp1\.800\.000 1 temuan .*?Cetak daftar tanda terima/,
  )
  const [desa = ''] = await names('select kode_desa as nama from anggaran where kode_desa is not null')
  assert.equal(/Dana Desa|Perkades/.test(await read('operator_desa', `/${cash}`)), !isUrbanVillage(desa))
  assert.match(await read('auditor', ''), /Bantuan Lansia/)
  assert.match(await read('auditor', `/${bank}`), /Laporan tahunan/)
  assert.match(await read('auditor', `/${bank}/laporan?tahun=2026`), /1\.160\.000/)
})

/** Of each regency's national places, the banks' reports leave fewer than one in five with a finding, and pay nobody too much. */
async function assertFewFindings(): Promise<void> {
  const { rows } = await testDb.owner.query<{ kode_kabkota: string; isi: Totals }>(
    `select kode_kabkota, isi from rekonsiliasi where lengkap and program in ('BPNT', 'PKH', 'PIP')`,
  )
  const regencies = Map.groupBy(rows, ({ kode_kabkota }) => kode_kabkota)
  assert.ok(regencies.size >= 4)
  for (const [kode, own] of regencies) {
    const found = sumBy(own, ({ isi }) => sumBy(isi.open, ({ count }) => count))
    const places = sumBy(own, ({ isi }) => isi.places)
    assert.ok(found * 5 <= places, `${kode}: ${found} of ${places}`)
    assert.equal(
      sumBy(own, ({ isi }) => isi.excess),
      0,
      kode,
    )
  }
}

test('the national programmes have a handful of findings', assertFewFindings)

test('only the months that were played have figures', async () => {
  assert.deepEqual(await names('select periode as nama from angka'), new Set([FIRST, SECOND]))
  assert.deepEqual(await names('select periode as nama from indikator'), new Set([FIRST, SECOND]))
})

test('an independent count of the rows gives every published figure, within the rule', async () => {
  const read = async <T>(url: string) => (await app.inject(url)).json<T>()
  const shared = { last: await copyRows(testDb.owner), keystore: register.setara.keystore, read }
  assert.deepEqual([...ended.keys()], [FIRST, SECOND])
  for (const [periode, regencies] of ended) {
    const stored = await findNilaiInside(testDb.db.publik, periode, '')
    const month = { periode, before: ended.get(previousPeriode(periode)), regencies, stored }
    const { wrong, compared } = await compareMonth({ ...shared, ...month })
    assert.deepEqual(wrong, [], periode)
    for (const kode of ['terdaftar', 'masuk', 'dibayar_tepat', 'mutakhir', 'corong_berjalan'])
      assert.ok(compared.has(kode), kode)
    // the second rounds are opened late, and fall due in the third month
    for (const kode of periode === FIRST ? ['dibayar_penuh', 'dibayar_tepat'] : ['dibayar_penuh'])
      assert.ok(compared.has(`${kode} BANTUAN_LOKAL`), `${periode} ${kode}`)
  }
})

test('nobody is in two families or two regencies on one day', async () => {
  await assertNobody(`
    select a.individu_id from anggota_keluarga a join anggota_keluarga b on b.individu_id = a.individu_id
      and b.kode_kabkota = a.kode_kabkota and b.keluarga_id <> a.keluarga_id
      and daterange(a.dari, a.sampai) && daterange(b.dari, b.sampai)`)
  // somebody who proposes elsewhere with the same NIK is a question to both regencies, and listed in one
  await assertNobody(`
    select nik_bi from individu where nik_bi is not null and terdaftar_sejak is not null and status_hidup = 'hidup'
    group by nik_bi having count(distinct kode_kabkota) > 1`)
  await assertNobody(`
    select i.individu_id from individu i
    join anggota_keluarga a on a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota and a.sampai is null
    where i.status_hidup <> 'hidup'`)
})

test('who left the register or a programme had a notice, 14 days, a second officer and a letter; or died or moved', async () => {
  const left = `
    select b.individu_id from penetapan_butir b
    left join penetapan_butir n on n.periode = $2 and n.program = b.program and n.kode_kabkota = b.kode_kabkota
      and (n.individu_id = b.individu_id or n.program <> 'DTKS' and n.keluarga_id = b.keluarga_id)
      and (n.nomor is not null or n.alasan = 'dtks.ditetapkan')
    join individu i on i.individu_id = b.individu_id and i.kode_kabkota = b.kode_kabkota
    where b.periode = $1 and (b.nomor is not null or b.alasan = 'dtks.ditetapkan') and n.periode is null
      and i.status_hidup = 'hidup' and i.digabung_ke is null`
  const { rows } = await testDb.owner.query(left, [FIRST, SECOND])
  assert.ok(rows.length > 0, 'somebody left')
  const same = (table: string) => `${table}.kode_kabkota = k.kode_kabkota`
  await assertNobody(
    `${left} and not exists (
      select from kelayakan k
      join kelayakan_setuju s on s.perkara_id = k.perkara_id and s.hari > s.hari_tahu + 14 and ${same('s')}
      join peristiwa p on p.perkara_id = k.perkara_id and p.urutan = s.usul_urutan and ${same('p')}
      join peristiwa c on c.perkara_id = k.perkara_id and c.urutan = s.urutan and c.petugas_id <> p.petugas_id and ${same('c')}
      join pengesahan_butir t on t.perkara_id = k.perkara_id and ${same('t')}
      join pengesahan l on l.pengesahan_id = t.pengesahan_id and l.status = 'disahkan' and ${same('l')}
      where k.individu_id = b.individu_id and k.kode_kabkota = b.kode_kabkota)`,
    [FIRST, SECOND],
  )
})

test('the ledger of health insurance adds up: no place twice, none above the decree', async () => {
  const { rows: decree } = await testDb.owner.query<{ jumlah: number }>(
    `select jumlah from kuota where program = 'PBI'`,
  )
  const { rows: places } = await testDb.owner.query<{ nomor: number | null; individu_id: string | null }>(
    'select nomor, individu_id from pbi_tempat',
  )
  const taken = places.flatMap(({ individu_id }) => individu_id ?? [])
  assert.equal(places.filter(({ nomor }) => nomor !== null).length, decree[0]?.jumlah)
  assert.equal(new Set(taken).size, taken.length)
  await assertNobody(`
    select p.perkara_id from perkara p join pbi d on d.perkara_id = p.perkara_id and d.kode_kabkota = p.kode_kabkota
    left join pbi_tempat t on t.individu_id = p.individu_id and t.kode_kabkota = p.kode_kabkota
    where p.status = 'aktif' and d.perubahan <> 'hapus' and t.tempat_id is null`)
})

test('who came in while the months were played is still signed in', async () => {
  assert.equal((await app.inject({ url: '/petugas', cookies: { petugas: early } })).statusCode, 200)
})

test('who enters the demo as an officer finds something that waits for them', async () => {
  const idle: string[] = []
  for (const peran of PERAN_PETUGAS) {
    const home = await open(peran)
    assert.equal(home.statusCode, 200, peran)
    if (!/id="(menunggu|peluang|terlambat)"((?!<\/section).)*href="\/petugas/s.test(home.body))
      idle.push(peran)
  }
  // the visitor freezes the month's list, as the head
  assert.deepEqual(idle, ['penandatangan'])
  assert.match((await open('penandatangan')).body, /datang ke sini setelah daftarnya dikunci/)
})

test('the office copes: each inbox is short, little is late, and citizens have written', async () => {
  for (const name of ['verifikator', 'kepala', 'lapangan', 'pusdatin'] as const) {
    const officer = (await findSignedIn(whole.db, played.tokens[name])) ?? assert.fail(name)
    await runAct(whole, officer, async (act) => {
      const matters = await readMatters(act, DECLARED)
      const tasks = listInbox(matters)
      const late = listLate(tasks, act.now)
      assert.ok(tasks.length <= 60 && late.length <= 12, `${name}: ${late.length} late of ${tasks.length}`)
      if (name === 'verifikator') assert.equal(matters.filter((one) => one.name === 'pesan').length, 3)
    })
  }
})

/** The work of which the officers leave nothing overdue. Findings about the local aid stay open for the tour. */
const ROUTINE = /^(beda|catatan_|telaah|penerima_mirip|terhalang|panggilan|tanya_|buka_tahap_desa|usulan\.qa)/

test('no officer’s routine work is more than two days late', async () => {
  const limit = endOfDate(addDays(TODAY, -2))
  for (const { nama } of [...Object.values(OFFICERS), ...LOCAL_OFFICERS]) {
    const [officer] = await findPetugas(whole.db, nama)
    const actor = await findActor(whole.db, officer?.petugas_id ?? '')
    const matters = await runAct(whole, actor, (act) => readMatters(act, DECLARED))
    const overdue = matters.filter(({ name, due }) => ROUTINE.test(name) && due !== null && due < limit)
    assert.deepEqual(overdue, [], nama)
  }
})

test('the companions have 25 clients or more, at every stage, and one whose refusal can still be appealed', async () => {
  const reader = new Reader(app)
  const list = readMain(await reader.get(doorOf('pendamping')))
  assert.ok(Number(/(\d+) keluarga dampingan/.exec(list)?.[1]) >= 25, list)
  for (const said of ['Dedi Mulyana', 'Bisa mengajukan keberatan', 'Keberatan: ', 'Sudah sampai di petugas'])
    assert.ok(list.includes(said), said)
  assert.match(list, /Masuk daftar [1-9].*Menerima bantuan [1-9]/)
})

test('an objection and an appeal wait for the verifier as whom a visitor enters', async () => {
  for (const jenis of ['sanggahan', 'keberatan'])
    assert.match(
      (await open('verifikator', `/petugas/tugas?jenis=${jenis}`)).body,
      /href="\/petugas\/kasus\//,
    )
})

test('the operator’s home is a village’s, the camat’s its district’s, and the head’s has rupiah', async () => {
  const [desa = ''] = await names('select kode_desa as nama from anggaran where kode_desa is not null')
  for (const [peran, kode] of Object.entries({ operator_desa: desa, camat: desa.slice(0, 6) }))
    assert.match((await open(peran)).body, new RegExp(`<h1[^>]*>[^<]*${loadWilayah().nama(kode)}`))
  assert.match((await open('kepala_opd')).body, /Tersalur 2026<\/a><b>Rp[1-9]/)
})

test('the field officer has a day waiting in the app, which their home page links to', async () => {
  assert.match((await open('petugas_lapangan')).body, /href="\/petugas\/lapangan\/"/)
  const door = await app.inject(doorOf('petugas_lapangan'))
  const session = {
    cookies: { petugas: door.cookies[0]?.value ?? '' },
    headers: { 'sec-fetch-site': 'same-origin' },
  }
  const post = (path: string, payload: object) =>
    app.inject({ ...session, method: 'POST', url: API + path, payload })
  const { ponsel_id } = (await post('/ponsel', { perangkat_id: randomUUID() })).json<Ponsel>()
  const { tugas } = (await post(`/ponsel/${ponsel_id}/daftar`, {})).json<Daftar>()
  const visits = tugas.filter(({ sasaran }) => sasaran.tujuan === 'kunjungan')
  assert.ok(visits.length >= 6, `${visits.length} families`)
  assert.ok(visits.some(({ anggota }) => anggota.length > 1))
})

test('a verifikator finds a normal day: many cases, most of them new and in time', async () => {
  const { rows } = await testDb.owner.query<{ jumlah: number; terlambat: number }>(`
    select count(*)::int as jumlah, count(*) filter (where tenggat < jam())::int as terlambat from perkara
    where (jenis, status) in (('usulan', 'terverifikasi_lapangan'), ('perubahan', 'diajukan'), ('kelayakan', 'diperiksa'),
      ('pbi', 'reaktivasi_diusulkan'), ('pbi', 'calon'))`)
  const { jumlah = 0, terlambat = 0 } = rows[0] ?? {}
  assert.ok(jumlah >= 12 && terlambat * 4 <= jumlah, `${terlambat} of ${jumlah} are late`)
})

const filtered = new Set<string>()

/** Each role opens every page that it reaches. Further filters of a page are left out once another role has tried them. */
function shareFilters(): (link: string) => boolean {
  const paths = new Set<string>()
  return (link) => {
    const shape = shapeOf(link)
    const [path = ''] = shape.split('?')
    const traits = traitsOf(shape)
    const isNew = IS_FULL || !paths.has(path) || traits.some((trait) => !filtered.has(trait))
    paths.add(path)
    for (const trait of traits) filtered.add(trait)
    return isNew
  }
}

// With a register behind them the pages' statements really run, which is what a cluster may refuse.
for (const peran of ['publik', ...PERAN_PETUGAS])
  test(`${peran}: no page fails, nor any that it links to`, async () => {
    const isPublic = peran === 'publik'
    const pages = routes.flatMap((route) => /^GET (?!\/(?:en|jv|su)\b)([^:*]+)$/.exec(route)?.[1] ?? [])
    const own = pages.filter((path) => /^\/(petugas|api\/v1)\b/.test(path) !== isPublic)
    const { rows: cases } = await testDb.owner.query<{ id: string }>(
      // a verifikator may open every case
      `select min(perkara_id::text) as id from perkara where kode_kabkota = '3201'
       group by jenis ${peran === 'verifikator' ? ', status' : ''}`,
    )
    const [cookie] = isPublic ? [] : (await app.inject(doorOf(peran))).cookies
    const visits = cookie
      ? await crawl(app, [...own, ...cases.map(({ id }) => `/petugas/kasus/${id}`)], {
          cookies: { petugas: cookie.value },
          within: /^\/petugas\b/,
          isWanted: shareFilters(),
        })
      : await crawl(app, own, { cookies: {}, within: /^\/(?!petugas|coba)/ })
    assert.ok(
      visits.some(({ url, statusCode }) => url === (isPublic ? '/' : '/petugas') && statusCode === 200),
    )
    const failed = visits.flatMap(({ url, statusCode }) => (statusCode >= 500 ? url : []))
    assert.deepEqual(failed, [])
  })

test('after three months of lawful acts the register matches the log', () =>
  assertMatchesLog(register.setara))

test('one officer has opened so many people that it raised an alarm', async () => {
  const { rows } = await testDb.owner.query(
    'select peran, cardinality(orang) as orang from bukaan where penuh_pada is not null',
  )
  assert.deepEqual(rows, [{ peran: 'petugas_lapangan', orang: 500 }])
})

test('who began the tour while the months were played saw how far they were, and is paid after them', async () => {
  await skipTo(whole, `${TODAY} 09:00`)
  examined.resolve()
  for await (const _ of guest) assert.deepEqual(broken, [])
  assert.match(guestSaw, /Bulan Anda menyusul bulan contoh[^]*adegan \d+ dari \d+/)
})

/**
 * One after the other, and each lets a month pass. The first visitor leaves the visit to the demo's officers, the second the
 * verification. Without `--full` the first leaves both, and walks alone.
 */
const WALKS: readonly Walk[] = [
  {
    bahasa: 'en',
    nama: 'Mary Newcomer',
    periode: '2027-02',
    eligible: IS_FULL ? /eligible|meet/i : null,
    paid: /^My aid[^]*Paid for February 2027\s+Rp200[.,]000/,
  },
  {
    bahasa: 'id',
    nama: 'Sariyem Tur',
    periode: '2027-03',
    eligible: null,
    paid: /^Bantuan saya[^]*Maret 2027 sudah dibayar\s+Rp200\.000/,
  },
]

for (const walk of IS_FULL ? WALKS : WALKS.slice(0, 1))
  test(`in ${walk.bahasa}: the Next button leads from one's own proposal to its payment, each step as the right person`, async () => {
    for await (const _ of walkTour(browser, address, walk)) assert.deepEqual(broken, [])
  })

test('the months that the visitors let pass add no flood of findings', async () => {
  await runJobs(whole, [])
  await assertFewFindings()
})
