import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { after, afterEach, test } from 'node:test'
import { createCase, readCase } from '../../../../test/support/cases.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import {
  decideMonth,
  type Month,
  playMonth,
  prepareMonth,
  send,
  writeLists,
} from '../../../../test/support/aid/ministry.ts'
import { act, actor, createRegency, DESA, type Regency } from '../../../../test/support/regency.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { ALASAN } from '../../../core/aturan/alasan.ts'
import { openBenih, promiseBenih } from '../sample/benih.ts'
import { determineMonth } from './determine-month.ts'
import { lookPenetapan } from '../look-penetapan.ts'
import { recordKuota } from '../record-kuota.ts'
import { repeatList, runRepeat } from '../list/repeat-list.ts'

const NOVEMBER: Month = {
  ...{ periode: '2026-11', benih: 'padi menguning di Cibinong', dasar: 'Kepmensos 210/HUK/2026', kuota: 2 },
}
const DESEMBER: Month = { ...NOVEMBER, periode: '2026-12', benih: 'jagung muda', kuota: 3 }

const KELUARGA = [
  ...(['Siti Aminah', 'Wayan Sudana', 'Maria Goreti', 'Ujang', 'Rosmawati', 'Yohanes', 'Halimah'] as const),
]
const perkaraOf = (nama: string) => uuidFrom('usulan', nama)

const opened: Regency[] = []
// the first serves all tests; the next test can have another's database, with its plans
afterEach(async () => {
  for (const regency of opened.splice(1)) await regency.testDb.close()
})
after(() => Promise.all(opened.map((regency) => regency.testDb.close())))

/** Seven families whose cases have passed: five ask to be listed, two ask for Sembako; there are two places. */
async function openRegency(desilOfUjang: number | null = 4): Promise<Regency> {
  const regency = await createRegency(await createTestDatabase())
  opened.push(regency)
  const { owner } = regency.testDb
  const desil = [1, 2, 4, desilOfUjang, null, 3, 7]
  for (const [i, nama] of KELUARGA.entries()) {
    await createCase(regency, nama, 'lolos')
    await setDesil(regency, nama, desil[i] ?? null, '2026-1')
  }
  await owner.query(
    `update usulan set jenis_usulan = 'bansos', program = 'BPNT' where perkara_id = any ($1)`,
    [KELUARGA.slice(5).map(perkaraOf)],
  )
  await owner.query('update individu set nik_bi = sha256(individu_id::text::bytea) where individu_id <> $1', [
    uuidFrom('individu', 'Wayan Sudana'),
  ])
  return regency
}

async function setDesil(regency: Regency, nama: string, desil: number | null, versi: string): Promise<void> {
  await regency.testDb.owner.query(
    `insert into desil (keluarga_id, sumber, versi, tanggal, desil, kode_kabkota)
     values ($1, 'DTSEN', $2, '2026-10-01', $3, '3201')`,
    [uuidFrom('keluarga', nama), versi, desil],
  )
}

/** The month's list as anybody can hash it: the lines of each village, in order. */
async function listOf(regency: Regency, { periode }: Month = NOVEMBER): Promise<string> {
  const { rows } = await regency.testDb.owner.query<{ baris: string }>(
    `select concat_ws(',', keluarga_id, individu_id, program, alasan) as baris from penetapan_butir
     where periode = $1 order by kode_desa, keluarga_id, individu_id, program collate "C"`,
    [periode],
  )
  return rows.map((row) => row.baris).join('\n')
}

async function nameOf(regency: Regency, { periode }: Month = NOVEMBER) {
  const { rows } = await regency.testDb.owner.query<{ akar: string; jumlah: number; manifes: string }>(
    `select encode(akar, 'hex') as akar, jumlah, manifes from penetapan_kabkota where periode = $1`,
    [periode],
  )
  return rows[0]
}

const regency = await openRegency()
const { owner } = regency.testDb
await owner.query(
  `insert into sms_tujuan (individu_id, pengirim_bi, nomor_enc, kode_kabkota) values ($1, '', '', '3201')`,
  [uuidFrom('individu', 'Siti Aminah')],
)
await playMonth(regency, NOVEMBER)

test('each family has the line that the decree requires, and each line has a reason with a text', async () => {
  const { rows } = await owner.query<{ alasan: string; jumlah: number }>(
    `select alasan, count(*)::int as jumlah from penetapan_butir where program in ('DTKS', 'BPNT')
     group by alasan order by alasan collate "C"`,
  )
  assert.deepEqual(
    rows.map((row) => [row.alasan, row.jumlah]),
    [
      ['dtks.ditetapkan', 7],
      ['program.desil_di_luar_sasaran', 1],
      ['program.di_luar_kuota', 2],
      ['program.masuk_kuota', 2],
      ['program.menunggu_desil', 1],
      ['program.menunggu_nik', 1],
    ],
  )
  for (const row of rows) assert.ok(ALASAN[row.alasan], row.alasan)
})

test('the root is the SHA-256 of the village hashes, and each of those is the hash of its lines', async () => {
  const sha256 = (text: string) => createHash('sha256').update(text).digest('hex')
  const name = await nameOf(regency)
  assert.equal(name?.akar, sha256(`${DESA} ${sha256(await listOf(regency))}`))
  assert.equal(name?.jumlah, (await listOf(regency)).split('\n').length)
})

test('cases end or stay open: in the register, within the quota, or refused with a reason', async () => {
  const statusOf = async (nama: string) => (await readCase(regency, perkaraOf(nama))).status
  for (const nama of KELUARGA.slice(0, 6)) assert.equal(await statusOf(nama), 'ditetapkan', nama)
  assert.equal(await statusOf('Halimah'), 'tidak_ditetapkan')
  const { rows } = await owner.query(
    `select alasan, acuan = (select penetapan_id from penetapan) as acuan, petugas_id from peristiwa
     where perkara_id = $1 and tindakan = 'determine'`,
    [perkaraOf('Halimah')],
  )
  assert.deepEqual(rows, [
    { alasan: 'program.desil_di_luar_sasaran', acuan: true, petugas_id: regency.petugas.lestari },
  ])
})

test('people are in the register from this month on, and each gets one notice; the audit log has the root', async () => {
  const listed = await owner.query(`select distinct terdaftar_sejak from individu`)
  assert.deepEqual(listed.rows, [{ terdaftar_sejak: '2026-11' }])
  const told = await owner.query(
    `select count(*)::int as n, count(distinct individu_id)::int as orang from kabar where kode = 'penetapan.hasil'`,
  )
  assert.deepEqual(told.rows, [{ n: 7, orang: 7 }])
  const sms = await owner.query(
    `select individu_id from kabar where kode = 'penetapan.hasil' and kanal = 'sms'`,
  )
  assert.deepEqual(
    sms.rows,
    [{ individu_id: uuidFrom('individu', 'Siti Aminah') }],
    'who asked for SMS gets it so',
  )
  const { rows } = await owner.query(`select isi from audit where jenis = 'penetapan.write_list'`)
  assert.equal(rows.length, 1)
  assert.equal(JSON.parse(rows[0].isi).isi.akar, (await nameOf(regency))?.akar)
})

test('repeating any step changes nothing; a different decision for the same month is refused', async () => {
  const before = await listOf(regency)
  await decideMonth(regency, NOVEMBER)
  await writeLists(regency)
  const other = { periode: NOVEMBER.periode, dasar: 'Kepmensos lain' }
  await assert.rejects(decideMonth(regency, other), { code: 'penetapan.sudah_ada' })
  assert.equal(await listOf(regency), before)
})

test('a quota applies from a month that is not over; a seed is committed once and published unchanged', async () => {
  const kuota = { program: 'BPNT', kode_kabkota: '3201', jumlah: 9, dasar: 'SK 10/2026' }
  const record = (periode: string) => send(regency, 'ratna', recordKuota, { ...kuota, periode })
  await assert.rejects(record('2026-10'), { code: 'masukan.tidak_sah' })
  const { periode, benih } = NOVEMBER
  await send(regency, 'ratna', promiseBenih, { periode, benih })
  const other = { periode, benih: 'jagung muda' }
  await assert.rejects(send(regency, 'ratna', promiseBenih, other), { code: 'benih.sudah_dijanjikan' })
  await assert.rejects(send(regency, 'ratna', openBenih, other), { code: 'benih.tidak_dijanjikan' })
})

test('the ministry sees the progress of the lists', async () => {
  const [months, causes, waiting] = (await act(regency, 'lestari', lookPenetapan)).sections
  const done = { text: '1 dari 1', tag: 'selesai', tone: 'good' }
  const again = { text: 'Hitung ulang', href: '/petugas/penetapan/repeatList?periode=2026-11' }
  assert.deepEqual(months?.rows, [['November 2026', NOVEMBER.dasar, done, '21', again]])
  assert.equal(causes?.title, 'Yang berubah di November 2026, dan sebabnya')
  const count = async (query: string) =>
    (await regency.testDb.owner.query<{ jumlah: number }>(query)).rows[0]?.jumlah
  assert.equal(
    await count('select sum(jumlah)::int as jumlah from penetapan_sebab'),
    await count('select count(*)::int as jumlah from penetapan_butir where baru'),
  )
  assert.equal(waiting, undefined)
})

test('a repeat on a fresh database gives identical bytes; changing one desil changes only the lines that depend on it', async () => {
  const again = await openRegency()
  await playMonth(again, NOVEMBER)
  const [first, second] = [await nameOf(regency), await nameOf(again)]
  assert.deepEqual(second, first)
  const list = await listOf(regency)
  assert.equal(await listOf(again), list)

  const other = await openRegency(1)
  await playMonth(other, NOVEMBER)
  assert.notEqual((await nameOf(other))?.akar, first?.akar)
  const old = new Set(list.split('\n'))
  const changed = (await listOf(other)).split('\n').filter((line) => !old.has(line))
  const line = (nama: string, alasan: string) =>
    `${uuidFrom('keluarga', nama)},${uuidFrom('individu', nama)},BPNT,program.${alasan}`
  assert.deepEqual(
    changed.toSorted(),
    [line('Ujang', 'masuk_kuota'), line('Yohanes', 'di_luar_kuota')].toSorted(),
  )
  assert.equal((await readCase(other, perkaraOf('Yohanes'))).status, 'lolos')
})

test('next month: recipients keep their place, the ranking fills the free one, and only people with a change get a notice', async () => {
  await setDesil(regency, 'Siti Aminah', 5, '2026-2')
  await setDesil(regency, 'Ujang', 3, '2026-2')
  await playMonth(regency, DESEMBER)
  const { rows } = await owner.query<{ individu_id: string; alasan: string; sejak: string }>(
    `select individu_id, alasan, sejak from penetapan_butir
     where periode = '2026-12' and program = 'BPNT' and nomor is not null`,
  )
  const of = (nama: string) => rows.find((row) => row.individu_id === uuidFrom('individu', nama))
  assert.equal(rows.length, 3)
  assert.deepEqual([of('Siti Aminah')?.alasan, of('Siti Aminah')?.sejak], ['program.ditinjau', '2026-11'])
  assert.deepEqual([of('Yohanes')?.alasan, of('Yohanes')?.sejak], ['program.masuk_kuota', '2026-11'])
  assert.deepEqual([of('Ujang')?.alasan, of('Ujang')?.sejak], ['program.masuk_kuota', '2026-12'])
  const told = await owner.query(
    `select alasan from kabar where kode = 'penetapan.hasil' and periode = '2026-12' order by alasan`,
  )
  assert.deepEqual(
    told.rows.map((row) => row.alasan),
    ['program.ditinjau', 'program.masuk_kuota'],
  )
  const manifes = JSON.parse((await nameOf(regency, DESEMBER))?.manifes ?? '')
  assert.deepEqual(manifes.lalu, { periode: '2026-11', akar: (await nameOf(regency))?.akar })
})

test('no month is decided while the file of a programme is missing that the last one had: its recipients would lose it unseen', async () => {
  const own = await openRegency()
  await playMonth(own, NOVEMBER)
  await prepareMonth(own, DESEMBER)
  await own.testDb.owner.query(
    `insert into penetapan_program (periode, program, kuota, dipegang, penerima, kode_kabkota)
     values ('2026-11', 'SUSU_BALITA', 3, 0, 3, '3201')`,
  )
  await assert.rejects(decideMonth(own, DESEMBER), { code: 'penetapan.berkas_hilang' })
  await own.testDb.owner.query(`delete from penetapan_program where program = 'SUSU_BALITA'`)
  await decideMonth(own, DESEMBER)
})

test('a programme that is decided for the first time: only who gets it now is told, not who had it by a file of that month', async () => {
  const own = await openRegency()
  const { owner: db } = own.testDb
  await db.query(`update usulan set jenis_usulan = 'masuk_dtks', program = null`)
  await own.testDb.setJam('2026-11-10T09:00:00+07:00')
  await send(own, 'ratna', recordKuota, {
    ...{ program: 'PKH', kode_kabkota: '3201', periode: '2026-11', jumlah: 1, dasar: 'SK 9/2026' },
  })
  await playMonth(own, { ...NOVEMBER, kuota: null })
  await db.query(
    `insert into kepesertaan (kepesertaan_id, program, status, keluarga_id, sumber, tanggal_sumber, kode_kabkota, warisan)
     values (gen_random_uuid(), 'BPNT', 'ikut', $1, 'daftar lama', '2026-12-01', '3201', true)`,
    [uuidFrom('keluarga', 'Yohanes')],
  )
  await playMonth(own, { ...DESEMBER, kuota: 2 })
  const lines = await db.query(`select nomor from penetapan_butir where program = 'BPNT' and baru`)
  assert.ok(lines.rows.length > 2)
  assert.equal(lines.rows.filter(({ nomor }) => nomor !== null).length, 2)
  const { rows } = await db.query(
    `select individu_id from kabar where kode = 'penetapan.hasil' and periode = '2026-12'`,
  )
  assert.deepEqual(rows, [{ individu_id: uuidFrom('individu', 'Siti Aminah') }])
})

test('a list can be computed again from what was kept with it, whatever has changed in the register since', async () => {
  await owner.query('update individu set terdaftar_sejak = null, nik_bi = null')
  await owner.query('delete from anggota_keluarga')
  await owner.query('delete from desil')
  const repeat = async ({ periode }: Month) => {
    const which = { periode, kode_kabkota: '3201' }
    await send(regency, 'ratna', repeatList, which)
    await regency.testDb.setJam(`2026-12-${periode === '2026-11' ? 28 : 29}T09:00:00+07:00`)
    await runRepeat(regency.setara, actor('sistem'), which)
  }
  const results = async () => {
    const { sections } = await act(regency, 'lestari', lookPenetapan)
    const repeated = sections.find(({ title }) => title === 'Daftar yang dihitung ulang')
    return repeated?.rows.map(([bulan, , , hasil]) => [bulan, typeof hasil === 'object' && hasil.tag])
  }
  await repeat(NOVEMBER)
  await repeat(DESEMBER)
  const same = [
    ['Desember 2026', 'sama persis'],
    ['November 2026', 'sama persis'],
  ]
  assert.deepEqual(await results(), same)
  await owner.query("update penetapan_kabkota set akar = sha256('x') where periode = '2026-12'")
  assert.deepEqual(await results(), [['Desember 2026', 'berbeda'], same[1]])
  const none = send(regency, 'ratna', repeatList, { periode: '2027-01', kode_kabkota: '3201' })
  await assert.rejects(none, { code: 'penetapan.belum_ada' })
})

test('no decision without a quota, a seed and the second officer', async () => {
  const bare = await createRegency(await createTestDatabase())
  opened.push(bare)
  const { periode, dasar } = NOVEMBER
  await bare.testDb.setJam('2026-11-25T09:00:00+07:00')
  await assert.rejects(send(bare, 'lestari', determineMonth, { periode, dasar }), {
    code: 'perkara.tanpa_paraf',
  })
  await assert.rejects(send(bare, 'hendra', determineMonth, { periode, dasar }), {
    code: 'perkara.peran_lain',
  })
  await assert.rejects(decideMonth(bare, NOVEMBER), { code: 'penetapan.kuota_tidak_ada' })
  await prepareMonth(bare, NOVEMBER)
  await assert.rejects(decideMonth(bare, { ...DESEMBER, dasar }), { code: 'penetapan.belum_waktunya' })
  await bare.testDb.setJam('2026-12-01T09:00:00+07:00')
  await assert.rejects(decideMonth(bare, DESEMBER), { code: 'benih.belum_dibuka' })
  assert.equal((await bare.testDb.owner.query('select from penetapan')).rowCount, 0)
})
