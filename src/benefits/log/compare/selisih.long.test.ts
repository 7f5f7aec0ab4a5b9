import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { direct } from '../../../../test/guards/guard.ts'
import { openCase } from '../../../../test/support/browser.ts'
import { createCase, handAtOffice, type TestCase } from '../../../../test/support/cases.ts'
import { confirmNotes } from '../../../../test/support/aid/catatan-bantuan.ts'
import { runCommand } from '../../../../test/support/command.ts'
import { playList } from '../../../../test/support/aid/daerah.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { createAnswerDesk, createFamily } from '../../../../test/support/aid/jawaban.ts'
import { playMonth } from '../../../../test/support/aid/ministry.ts'
import { createMitra, createMitraApp, messageOf, searchOf } from '../../../../test/support/aid/mitra.ts'
import { openPublicLog, writeEntries } from '../../../../test/support/aid/public-log.ts'
import { decideLists } from '../../../../test/support/aid/recipients.ts'
import {
  act,
  actor,
  createRegency,
  DESA,
  type OfficerName,
  runWithout,
} from '../../../../test/support/regency.ts'
import { openSalinanDoors } from '../../../../test/support/acts/salinan.ts'
import { createWholeApp } from '../../../../test/support/whole-app.ts'
import { createRecoveryKey } from '../../../platform/cadangan/recovery-key.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { eraseIndividu } from '../../../records/individu/erasure/erase-individu.ts'
import { sealIndividu } from '../../../records/individu/protection/seal-individu.ts'
import { compareRegister } from './compare-register.ts'
import { runLogLines } from '../log-lines.ts'
import { replaceKey } from '../renew-log.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const log = await openPublicLog(regency)
const { app } = createWholeApp(regency)
const partners = createMitraApp(regency)
const salinan = openSalinanDoors(regency)
const { ask } = salinan
const folder = mkdtempSync(join(tmpdir(), 'setara-selisih-'))
after(async () => {
  await Promise.all([log.close(), app.close(), partners.close()])
  await testDb.close()
  rmSync(folder, { recursive: true })
})
const query = async (text: string) => (await testDb.owner.query(text)).rows

// Five families that are alike, and three places.
const NAMES = ['Siti Aminah', 'Wayan Sudana', 'Maria Goreti', 'Ujang', 'Rosmawati']
const cases = new Map<string, TestCase>()
for (const nama of NAMES)
  cases.set(nama, await handAtOffice(regency, await createCase(regency, nama, 'lolos')))
const refused = await handAtOffice(regency, await createCase(regency, 'Halimah', 'tidak_layak'))
await query(`update individu set nik_bi = sha256(individu_id::text::bytea)`)
await query(`insert into desil (keluarga_id, sumber, versi, tanggal, desil, kode_kabkota)
  select keluarga_id, 'DTSEN', '2026-1', '2026-10-01', 1, '3201' from keluarga`)
await playMonth(regency, { periode: '2026-11', benih: 'padi menguning', dasar: 'SK 1/2026', kuota: 3 })
await decideLists(regency, true, 'Perbup Bogor 12/2026')
const headers = { authorization: `Bearer ${await createMitra(regency)}` }
const copy = uuidFrom('salinan')
await salinan.request('melati', copy, '3201 2026-11', createRecoveryKey().publik)
for (const who of ['budi', 'hendra'] as const) await salinan.release(who, copy)

let sent = 0
const nextId = () => uuidFrom('kirim', String((sent += 1)))
async function pay(program = 'BPNT', periode = '2026-11') {
  const peristiwa_id = nextId()
  const list = { peristiwa_id, program, periode, isi_daftar: 'semua', bentuk: 'csv' }
  const asked = await ask('agus', 'POST', '/api/v1/penerima/takePenerima', list)
  assert.equal(asked.statusCode, 200, asked.body)
  return ask('agus', 'GET', `/petugas/penerima/${peristiwa_id}/daftar.csv`)
}
const everybody = { response_entity: 'Member', query_type: 'predicate', query: 'person.age >= 0' }
const DOORS = {
  village: () => app.inject(`/daftar?wilayah=${DESA}`),
  search: () =>
    partners.inject({
      method: 'POST',
      url: '/registry/sync/search',
      headers,
      payload: messageOf('search', searchOf(everybody)),
    }),
  payment: pay,
  partner: () =>
    partners.inject({ url: '/mitra/penerima/daftar.csv?program=BPNT&periode=2026-11&wilayah=3201', headers }),
  auditor: () => salinan.download('melati', copy),
}
const publicPage = async () => (await app.inject('/log')).body
const check = async (...argv: string[]) => {
  const { code, stdout, stderr } = await runCommand('no-register', 'log', 'periksa', ...argv)
  return `${code} ${stdout}${stderr}`
}
const night = async () =>
  (await compareRegister(regency.setara)).filter(({ isUsable }) => !isUsable).map(({ hal }) => hal)

/** As the database's owner, who drops the foreign keys that are in the way. Returns what puts the rows back. */
async function tamper(tables: readonly string[], change: string): Promise<() => Promise<void>> {
  const before = []
  for (const table of tables) {
    const keys = await query(`select conrelid::regclass as owner, conname from pg_constraint
      where contype = 'f' and '${table}'::regclass in (conrelid, confrelid)`)
    for (const { owner, conname } of keys) await query(`alter table ${owner} drop constraint ${conname}`)
    before.push(await readRows(table))
  }
  await query(change)
  const undo: [text: string, values: unknown[]][] = []
  for (const { table, names, rows } of before) {
    const now = (await readRows(table)).rows
    const same = names.map((name, n) => `${name} is not distinct from $${n + 1}`).join(' and ')
    for (const row of now.difference(rows)) undo.push([`delete from ${table} where ${same}`, JSON.parse(row)])
    const values = `overriding system value values (${names.map((_, n) => `$${n + 1}`).join()})`
    for (const row of rows.difference(now))
      undo.push([`insert into ${table} (${names.join()}) ${values}`, JSON.parse(row)])
  }
  return async () => {
    for (const [text, values] of undo) await testDb.owner.query(text, values)
  }
}

async function readRows(table: string): Promise<{ table: string; names: string[]; rows: Set<string> }> {
  const columns = await query(`select attname from pg_attribute
    where attrelid = '${table}'::regclass and attnum > 0 and not attisdropped and attgenerated = ''`)
  const names: string[] = columns.map(({ attname }) => attname)
  const rows = await query(`select ${names.map((name) => `${name}::text`).join()} from ${table}`)
  return { table, names, rows: new Set(rows.map((row) => JSON.stringify(Object.values(row)))) }
}

async function accept(first: OfficerName, second: OfficerName): Promise<void> {
  const [{ selisih_id }] = await query(`select selisih_id from log_selisih where keadaan = 'berbeda'`)
  assert.match(
    (await ask(first, 'GET', '/petugas/selisih')).body,
    new RegExp(`acceptSelisih\\?selisih_id=${selisih_id}`),
  )
  const input = { peristiwa_id: nextId(), selisih_id, dasar: 'Berita acara 3/2026' }
  const post = (who: OfficerName) => ask(who, 'POST', '/api/v1/selisih/acceptSelisih', input)
  assert.match((await post(second)).body, /tanpa_paraf/)
  for (const who of [first, second]) assert.equal((await post(who)).statusCode, 200)
}

const LINES = ['penetapan_butir']
const BPNT = `program = 'BPNT' and periode = '2026-11'`
const GIVE = `update penetapan_butir set individu_id = '${refused.warga.individu_id}' where ${BPNT} and nomor = 1`
const SWAP = `update penetapan_butir set nomor = case when nomor is null then 1 end
  where ${BPNT} and (nomor = 1 or keluarga_id = (select min(keluarga_id::text)::uuid from penetapan_butir where ${BPNT} and nomor is null))`
const REHASH = `update penetapan_kabkota set akar = (select sha256(convert_to(kode_desa || ' ' || encode(sha256(convert_to(
  string_agg(concat_ws(',', keluarga_id, individu_id, program, alasan), E'\\n' order by keluarga_id, individu_id, program collate "C"),
  'UTF8')), 'hex'), 'UTF8')) from penetapan_butir group by kode_desa)`

test('a list is paid before the log has it, and is guarded already', async () => {
  assert.equal((await pay()).statusCode, 200)
  const restore = await tamper(LINES, SWAP)
  assert.equal((await pay()).statusCode, 409)
  await restore()
})

test('a list from before the check is paid if it is the logged one', async () => {
  await query('delete from log_daftar')
  assert.equal((await pay()).statusCode, 200)
  await log.sequence()
  for (const [tables, change] of [
    [LINES, SWAP],
    [[...LINES, 'penetapan_kabkota'], `${GIVE}; ${REHASH}`],
  ] as const) {
    const restore = await tamper(tables, change)
    assert.equal((await pay()).statusCode, 409, change)
    await restore()
  }
  assert.deepEqual(await night(), [])
  for (const open of Object.values(DOORS)) assert.equal((await open()).statusCode, 200)
})

test('a place given to somebody else stops every door, is public, and ends when the row is restored', async () => {
  for (const [name, open] of Object.entries(DOORS)) {
    const restore = await tamper(LINES, GIVE)
    const { statusCode, body } = await open()
    assert.deepEqual([statusCode, body.includes('Halimah')], [409, false], name)
    assert.match(body, /Daftar ini ditahan/)
    const page = await publicPage()
    assert.match(page, /Daftar bulanan, November 2026, Kabupaten Bogor.*Belum selesai/s)
    assert.ok(!page.includes(DESA))
    await log.sequence()
    assert.match(await check(log.address), /^1 TIDAK SAH: .*daftar 3201 2026-11/)
    await restore()
    assert.equal((await pay()).statusCode, 200)
    assert.equal((await open()).statusCode, 200, name)
  }
  assert.match(await publicPage(), /tidak ada perbedaan.*sudah cocok lagi/s)
  await log.sequence()
  assert.match(await check(log.address), /^0 SAH/)
})

for (const [what, tables, change] of [
  ['a place moved to a waiting family', LINES, SWAP],
  ['a deleted line', LINES, `delete from penetapan_butir where ${BPNT} and nomor = 2`],
  [
    'an added line',
    LINES,
    `insert into penetapan_butir select '${refused.warga.keluarga_id}', '${refused.warga.individu_id}', 4, baru, periode,
    sejak, program, alasan, null, kode_desa, kode_kabkota from penetapan_butir where ${BPNT} and nomor = 1`,
  ],
  ['a line in no village', LINES, `update penetapan_butir set kode_desa = 'x' where ${BPNT} and nomor = 1`],
  ['a changed root', ['penetapan_kabkota'], `update penetapan_kabkota set akar = sha256('x')`],
  ['a deleted head', ['penetapan_kabkota'], 'delete from penetapan_kabkota'],
  [
    'a line with a root to fit, and no signature',
    [...LINES, 'penetapan_kabkota', 'log_daftar'],
    `${GIVE}; ${REHASH}; delete from log_daftar`,
  ],
] as const)
  test(`${what} stops the payment list`, async () => {
    const restore = await tamper(tables, change)
    assert.match((await pay()).body, /Daftar ini ditahan/)
    assert.match(await publicPage(), /Belum selesai/)
    await restore()
    assert.deepEqual(await night(), [])
  })

const REASON = `update peristiwa set alasan = 'meninggal' where alasan = 'mampu'`
const NEWEST = `(select baris_id from log_baris where tabel = 'audit' and kode_kabkota = '3201'
  and blok = (select max(blok) from log_baris where tabel = 'audit' and kode_kabkota = '3201'))`
for (const [what, hal, tables, change] of [
  ['a changed reason', 'peristiwa', ['peristiwa'], REASON],
  [
    'a deleted step',
    'peristiwa',
    ['peristiwa'],
    `delete from peristiwa where tindakan = 'freezeBatch' or ke = 'ditetapkan'`,
  ],
  [
    'a step put in',
    'peristiwa',
    ['peristiwa'],
    `insert into peristiwa (perkara_id, urutan, peristiwa_id, akar_id, jenis, jalur, dari, tindakan,
      ke, peran, kelas, dasar, periode, waktu, kode_desa, kode_kabkota)
    select perkara_id, 99, gen_random_uuid(), akar_id, jenis, jalur, dari, tindakan, ke, peran, kelas, dasar, periode, waktu - interval '40 days',
      kode_desa, kode_kabkota from peristiwa where peran = 'sistem' limit 1`,
  ],
  ['deleted audit rows', 'audit', ['audit'], `delete from audit where perkara_id = '${refused.perkara_id}'`],
  [
    'the newest audit rows deleted with their fingerprints',
    'audit',
    ['audit', 'log_baris'],
    `delete from audit where audit_id in ${NEWEST}; delete from log_baris where baris_id in ${NEWEST}`,
  ],
  [
    'a rewritten audit entry',
    'audit',
    ['audit'],
    `update audit set isi = replace(isi, 'Perbup', 'Perda') where jenis = 'daftar.decide'`,
  ],
  [
    'another officer in an audit entry',
    'audit',
    ['audit'],
    `update audit set petugas_id = audit_id where jenis = 'daftar.decide'`,
  ],
] as const)
  test(`the night finds ${what}, and says so in public without stopping a payment`, async () => {
    await log.sequence()
    const restore = await tamper(tables, change)
    assert.deepEqual(await night(), [hal])
    assert.match(await publicPage(), /Belum selesai/)
    assert.equal((await pay()).statusCode, 200)
    await restore()
    assert.deepEqual(await night(), [])
  })

test('a citizen proves her steps and her line offline, and the file tells of nobody else', async () => {
  await runLogLines(regency.setara, actor('sistem'), 1, {
    kode_kabkota: '3201',
    periode: '2026-11',
    program: '',
  })
  const { vkey } = await log.remote.readKey()
  const prove = async (kasus: TestCase, change = (file: string) => file) => {
    const { reader, sesi } = await openCase(app, kasus)
    const { body } = await reader.post('/kasus/catatan', { sesi })
    for (const id of body.match(/[0-9a-f]{8}-[0-9a-f-]{27}/g) ?? [])
      assert.ok([kasus.perkara_id, kasus.warga.keluarga_id].includes(id), id)
    writeFileSync(join(folder, 'catatan.txt'), change(body))
    return check('--kunci', vkey, '--bukti', join(folder, 'catatan.txt'))
  }
  const said = []
  for (const kasus of cases.values()) said.push(await prove(kasus))
  for (const one of said)
    assert.match(one, /^0 SAH: langkah submitUsulan.*langkah recordPengesahan.*daftar BPNT 2026-11/s)
  assert.equal(said.filter((one) => /BPNT 2026-11, keluarga \S+ mendapat tempat/.test(one)).length, 3)
  assert.match(await prove(refused), /^0 .*hasil tidak_layak/s)
  assert.doesNotMatch(await prove(refused), /usul_ditolak|daftar /)
  assert.match(
    await prove(refused, (file) => file.replace('hasil tidak_layak', 'hasil layak')),
    /^1 TIDAK SAH/,
  )
})

test('sealing, erasure, a new key and the next month raise no alarm', async () => {
  const idOf = (nama: string) => uuidFrom('individu', nama)
  const asked = { peristiwa_id: nextId(), individu_id: idOf('Ujang'), diminta_oleh: 'diri' }
  await act(regency, 'budi', (a) => sealIndividu.call(a, asked))
  await decideLists(regency, true, 'Atas permintaan Halimah')
  await log.sequence()
  await act(regency, 'sistem', (a) => eraseIndividu(a, idOf('Halimah')))
  await act(regency, 'sistem', replaceKey)
  await testDb.setJam('2026-12-05T09:00:00+07:00')
  await playList(regency, { kode_program: 'BLT_DESA', periode: '2026-12' })
  await playMonth(regency, { periode: '2026-12', benih: 'jagung muda', dasar: 'SK 2/2026', kuota: 4 })
  for (let round = 0; round < 2; round++) {
    assert.deepEqual(await night(), [])
    for (const program of ['BPNT', 'BLT_DESA']) assert.equal((await pay(program, '2026-12')).statusCode, 200)
    await log.sequence()
  }
})

test('two officers accept a regency’s own list as it is; the log says so, and the next change stops it again', async () => {
  const own = `program = 'BLT_DESA' and periode = '2026-12' and nomor is not null`
  await query(`update penetapan_butir set sejak = '2026-01' where ${own}`)
  assert.equal((await pay('BLT_DESA', '2026-12')).statusCode, 409)
  assert.equal((await pay('BPNT', '2026-12')).statusCode, 200)
  const alone = `update log_selisih set keadaan = 'diterima', dasar = 'SK', petugas_id = $1, petugas_kedua_id = $1, tanda = $1`
  await assert.rejects(direct(testDb, actor('lestari'), [[alone, regency.petugas.lestari]]), {
    constraint: 'selisih_dua_orang',
  })
  const forged = `update log_selisih set keadaan = 'diterima', dasar = 'SK', petugas_id = selisih_id, petugas_kedua_id = '${nextId()}',
    tanda = selisih_id where keadaan = 'berbeda'`
  await query(forged)
  assert.equal((await pay('BLT_DESA', '2026-12')).statusCode, 409)
  await accept('ratna', 'lestari')
  assert.equal((await pay('BLT_DESA', '2026-12')).statusCode, 200)
  assert.match(await publicPage(), /Dua petugas menerima/)
  await log.sequence()
  assert.match(
    await check(log.address),
    /^0 SAH.*Dua petugas menerima sebuah selisih: daftar 3201 2026-12 BLT_DESA/s,
  )
  const restore = await tamper(LINES, `delete from penetapan_butir where ${own}`)
  assert.equal((await pay('BLT_DESA', '2026-12')).statusCode, 409)
  await restore()
  assert.deepEqual(await night(), [])
})

test('a list made from recorded answers stops when a fact is added, changed or deleted', async () => {
  await runWithout(regency)
  await testDb.setJam('2027-01-10T09:00:00+07:00')
  const desk = createAnswerDesk(regency)
  const [wati, yati] = [
    await createFamily(regency, 'Bu Wati', DESA),
    await createFamily(regency, 'Bu Yati', DESA),
  ]
  const euis = await createFamily(regency, 'Bu Euis', DESA)
  const answer = { cakupan: 'sebagian', program_jawaban: 'PKH', tanggal_jawaban: '2027-01-05' }
  await desk.record(await desk.compare(`nik,status\n${wati.nik},YA\n${euis.nik},YA\n`, DESA, answer))
  const FACTS = ['kepesertaan']
  const hers = `keluarga_id = '${wati.keluarga_id}'`
  for (const isLogged of [false, true]) {
    if (isLogged) await log.sequence()
    for (const [tables, change] of [
      [FACTS, `update kepesertaan set keluarga_id = '${yati.keluarga_id}' where ${hers}`],
      [FACTS, `delete from kepesertaan where ${hers}`],
      [
        FACTS,
        `insert into kepesertaan (kepesertaan_id, program, status, keluarga_id, sumber, tanggal_sumber, pencatatan_id, kode_kabkota)
        select gen_random_uuid(), program, status, '${yati.keluarga_id}', sumber, tanggal_sumber, pencatatan_id, kode_kabkota
        from kepesertaan where ${hers}`,
      ],
      ...(isLogged
        ? [
            [
              [...FACTS, 'log_baris'],
              `delete from kepesertaan where ${hers}; delete from log_baris where tabel = 'kepesertaan'`,
            ] as const,
          ]
        : []),
    ] as const) {
      const restore = await tamper(tables, change)
      assert.equal((await pay('PKH', '2027-01')).statusCode, 409, change)
      assert.equal((await DOORS.village()).statusCode, 409)
      assert.match(await publicPage(), /Catatan penerima bantuan, Kabupaten Bogor.*Belum selesai/s)
      await restore()
      assert.match((await pay('PKH', '2027-01')).body, /Bu Wati/)
    }
  }
})

test('a note that two officers confirm is paid, and one that the owner confirms stops the list', async () => {
  const { individu_id } = await createFamily(regency, 'Bu Nunung', DESA)
  const note = {
    peristiwa_id: nextId(),
    individu_id,
    program_bantuan: 'PKH',
    status_kepesertaan: 'ikut',
    mulai: '2027-01-08',
    bukti: 'Kartu KKS',
  }
  const noted = await ask('budi', 'POST', '/api/v1/individu/recordKepesertaan', note)
  assert.equal(noted.statusCode, 200, noted.body)
  assert.doesNotMatch((await pay('PKH', '2027-01')).body, /Nunung|ditahan/)
  const restore = await tamper(
    ['catatan_putusan'],
    `insert into catatan_putusan (catatan_id, diterima, putusan_id, jenis, bundel_id, pencatat_id, peran_pencatat, pemutus_id,
       peran_pemutus, kode_kabkota)
     select catatan_id, true, catatan_id, jenis, bundel_id, pencatat_id, peran_pencatat, '${regency.petugas.hendra}', 'kepala_opd',
       kode_kabkota from catatan_bantuan where individu_id = '${individu_id}'`,
  )
  assert.equal((await DOORS.village()).statusCode, 409)
  assert.equal((await pay('PKH', '2027-01')).statusCode, 409)
  await restore()
  await confirmNotes(regency)
  assert.match((await pay('PKH', '2027-01')).body, /Bu Nunung/)
  await log.sequence()
  assert.deepEqual(await night(), [])
})

test('an older state of the check, put back to hide the newest rows, is a difference too', async () => {
  await query('create table earlier as table log_keadaan')
  await writeEntries(regency, 3)
  await log.sequence()
  await query('delete from log_keadaan; insert into log_keadaan table earlier')
  assert.equal((await pay('PKH', '2027-01')).statusCode, 409)
  await log.sequence()
  assert.match(await publicPage(), /pemeriksaan ini sendiri.*Belum selesai/s)
  await accept('budi', 'hendra')
  assert.equal((await pay('PKH', '2027-01')).statusCode, 200)
  await log.sequence()
  assert.deepEqual(await night(), [])
})
