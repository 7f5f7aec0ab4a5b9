import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { cp, mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, afterEach, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { createTestDatabase, type TestDatabase } from '../../../../test/support/database.ts'
import { registerFile } from '../../../../test/support/files/register-file.ts'
import { runAct } from '../../../platform/audit/act.ts'
import { enterValues } from '../../../platform/db/session.ts'
import { roleUrls } from '../../../platform/db/prepare-database.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import { openKeystore } from '../../../platform/keys/keys.ts'
import { readChunks } from '../../../platform/lib/formats/csv/csv-file.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { addPetugas } from '../../../core/petugas/petugas-command.ts'
import { findActor } from '../../../core/petugas/petugas-store.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { createImporFiles } from '../store/impor-files.ts'
import { type Impor, lockImpor } from '../store/impor-store.ts'
import { refusalOf, resumeImpor, runImpor } from '../run-impor.ts'
import { approveImpor } from './approve-impor.ts'
import { GO_ON } from '../../../../test/support/files/berkas.ts'
import { IS_FULL } from '../../../../test/support/pairwise.ts'

const wilayah = loadWilayah()
const dir = await mkdtemp(join(tmpdir(), 'setara-register-'))
const keystore = openKeystore(join(dir, 'kunci'))
const open: TestDatabase[] = []
// the first serves all tests; the next test can have another's database, with its plans
afterEach(async () => {
  for (const one of open.splice(1)) await one.close()
})
after(async () => {
  for (const one of open) await one.close()
  await rm(dir, { recursive: true })
})

const REGISTER = { tujuan: 'register', asal: 'SIKS-NG', tanggal: '2026-11-21' } as const
/** A batch has 2,000 rows. These families fill three, or else two, and a process is killed after each but the last. */
const [FAMILIES, KILLS] = IS_FULL ? [1_800, [1, 2_100]] : [900, [1]]
/** Without families in which somebody resembles a person before, or has their NIK: whether those are one, an officer must say. */
const WHOLE = [...registerFile(FAMILIES)].filter(isUnlike())
let files = 0

function isUnlike(): (family: string, n: number) => boolean {
  const seen = new Set<string>()
  return (family, n) => {
    const people = [...family.matchAll(/^"[^"]*","([^"]*)","(.)[^"]*","[^"]*","([^"]*)"/gm)]
    const isDated = people.every(([, , , day]) => day !== '')
    const own = people.flatMap(([, nik = '', letter = '', day = '']) =>
      nik === '' ? [letter + day] : [nik, letter + day],
    )
    const isNew = isDated && own.every((one) => !seen.has(one))
    for (const one of own) seen.add(one)
    return isNew || n === 0
  }
}

/** An empty register of its own, with two administrators of the regency. */
async function openRegister() {
  const testDb = await createTestDatabase()
  open.push(testDb)
  const berkas = join(dir, `berkas-${(files += 1)}`)
  const deps = { db: testDb.db, keystore, wilayah, files: createImporFiles(testDb.db) }
  // the same keys, so that numbers can be compared
  await cp(join(dir, 'kunci'), join(berkas, 'kunci'), { recursive: true })
  const appoint = async (nama: string) => {
    const term = { peran: 'admin_kabkota', wilayah: '3201', dasar: 'SK 1/2026', mulai: '2020-01-01' }
    return findActor(testDb.db, await addPetugas(deps, { nama, ...term }))
  }
  const officers = { agus: await appoint('Agus'), wati: await appoint('Wati') }
  const check = async (actor: Actor, text: string | Buffer, said = {}): Promise<Impor> => {
    const path = join(dir, `${(files += 1)}.csv`)
    await writeFile(path, text)
    return runImpor(deps, actor, { chunks: readChunks(path), nama_berkas: 'besar.csv', ...REGISTER, said })
  }
  const approve = async (actor: Actor, { impor_id }: Impor) => {
    await runAct(deps, actor, (act) =>
      approveImpor.run(act, { peristiwa_id: uuidFrom(impor_id), impor_id }, null),
    )
  }
  const store = async (actor: Actor, impor: Impor) => {
    await approve(actor, impor)
    return resumeImpor(deps, actor, { ...impor, tahap: 'disimpan' })
  }
  const read = async (query: string) => (await testDb.owner.query(query)).rows
  return { ...{ testDb, deps, berkas, check, approve, store, read }, ...officers }
}
type Register = Awaited<ReturnType<typeof openRegister>>

/** Everybody with family, relation, aid and rank. Each file that waits for the head notes the aid itself, but only once. */
const PEOPLE = `
  select i.nama_lengkap, i.tanggal_lahir::text, i.kode_desa, encode(i.nik_bi, 'hex') as nik, a.hubungan_keluarga,
    encode(k.no_kk_bi, 'hex') as no_kk, d.desil,
    (select string_agg(program, ' ' order by program) from (
      select distinct p.program, p.kode_kabkota, row_number() over (partition by p.kode_kabkota, c.bundel_id, p.program)
      from kepesertaan p left join catatan_bantuan c on c.catatan_id = p.catatan_id and c.kode_kabkota = p.kode_kabkota
      where (p.individu_id = i.individu_id or p.keluarga_id = k.keluarga_id) and p.kode_kabkota = i.kode_kabkota) b) as bantuan
  from individu i
  left join anggota_keluarga a on a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota and a.sampai is null
  left join keluarga k on k.keluarga_id = a.keluarga_id and k.kode_kabkota = i.kode_kabkota
  left join desil d on d.keluarga_id = a.keluarga_id and d.kode_kabkota = i.kode_kabkota
  order by 1, 2, 3, 4, 5, 6`
const countPeople = async ({ read }: Register) =>
  Number((await read('select count(*) from individu'))[0]?.count)

const inOneGo = await openRegister()
const stored = await inOneGo.store(inOneGo.agus, await inOneGo.check(inOneGo.agus, WHOLE.join('')))
assert.equal(stored.jumlah, stored.jumlah_tersimpan + stored.jumlah_diperbarui + stored.jumlah_ditolak)
const everybody = await inOneGo.read(PEOPLE)

test('killed in the middle of checking and while storing, then started again: the same people as in one go, and no plain text on the disk', async () => {
  const register = await openRegister()
  const { agus, approve, berkas, deps, read, testDb } = register
  const path = join(dir, 'besar.csv')
  await writeFile(path, WHOLE.join(''))
  const work = join(berkas, 'kerja')
  await mkdir(work)
  /** Imports in another process, which ends as by kill -9 when it has stored so many records. */
  const start = (killAt = Number.POSITIVE_INFINITY) => {
    const child = fileURLToPath(import.meta.resolve('../impor-for-test.ts'))
    const urls = JSON.stringify(roleUrls(testDb.url))
    const args = [berkas, path, agus.petugas_id ?? '', urls, JSON.stringify(REGISTER), String(killAt)]
    const env = { ...process.env, TMPDIR: work }
    return spawn(process.execPath, [child, ...args], {
      stdio: ['ignore', 'ignore', 'inherit'],
      cwd: work,
      env,
    })
  }
  const checking = start()
  while ((await read('select from impor')).length === 0) await sleep(5)
  checking.kill('SIGKILL')
  await once(checking, 'exit')
  await once(start(), 'exit')
  const [checked] = await read('select * from impor')
  assert.equal(checked?.tahap, 'ditinjau')
  await approve(agus, checked)
  for (const killAt of KILLS) assert.deepEqual(await once(start(killAt), 'exit'), [null, 'SIGKILL'])
  // in one statement: the server may still be finishing what the killed process had sent
  const [middle] = await read(
    'select kursor, jumlah_tersimpan, (select count(*)::int from individu) as orang from impor',
  )
  assert.ok(middle.kursor > 0 && middle.kursor < stored.kursor, 'killed in the middle')
  assert.equal(middle.orang, middle.jumlah_tersimpan)
  const nik = /"(\d{16})"/.exec(WHOLE[1] ?? '')?.[1] ?? ''
  for (const name of await readdir(berkas, { recursive: true, withFileTypes: true }))
    if (name.isFile()) assert.ok(!(await readFile(join(name.parentPath, name.name))).includes(nik), name.name)
  const done = await resumeImpor(deps, agus, { ...checked, ...middle, tahap: 'disimpan' })
  assert.deepEqual([done.tahap, done.jumlah_tersimpan], ['selesai', stored.jumlah_tersimpan])
  assert.deepEqual(await register.read(PEOPLE), everybody)
})

test('the same file again, by the same officer or by another, adds nobody and changes nothing', async () => {
  const { agus, wati, check, store, read } = inOneGo
  assert.equal((await check(agus, WHOLE.join(''))).tahap, 'selesai')
  const again = await store(wati, await check(wati, WHOLE.join('')))
  assert.deepEqual([again.jumlah_tersimpan, again.jumlah_diperbarui > FAMILIES * 1.4], [0, true])
  assert.deepEqual(await read(PEOPLE), everybody)
})

test('two officers who import at once, one of them the file as a spreadsheet saved it, store everybody once', async () => {
  const register = await openRegister()
  const { agus, wati, check, store } = register
  const saved = WHOLE.join('').replaceAll('\n', '\r\n')
  const [one, other] = [await check(agus, WHOLE.join('')), await check(wati, saved)]
  const both = await Promise.all([store(agus, one), store(wati, other)])
  assert.equal(both[0].jumlah_tersimpan + both[1].jumlah_tersimpan, stored.jumlah_tersimpan)
  assert.deepEqual(await register.read(PEOPLE), everybody)
})

test('a file that was cut off is refused with its last row, however its cells are written; nothing is stored', async () => {
  const register = await openRegister()
  const { agus, check } = register
  const text = WHOLE.join('')
  const half = Math.floor(text.length / 2)
  const inCell = text.indexOf('","', half) + 5
  const lines = text.slice(0, inCell).split('\n').length
  for (const cut of [text.slice(0, inCell), text.slice(0, inCell).replaceAll('"', '')]) {
    const { alasan, baris } = refusalOf(await check(agus, cut)) ?? {}
    assert.deepEqual([alasan, baris], ['terpotong', lines])
  }
  const whole = await check(agus, text.slice(0, text.indexOf('\n', half)))
  assert.equal(whole.tahap, 'ditinjau', 'a last row without a line break is whole')
  assert.equal(await countPeople(register), 0)
})

test('a file whose second half is lost or broken: holes are refused; rows that say nothing are told before anything is stored, and left out', async () => {
  const register = await openRegister()
  const { agus, check, store } = register
  const half = WHOLE.slice(0, FAMILIES / 2).join('')
  const hole = Buffer.concat([Buffer.from(half), Buffer.alloc(100_000)])
  const refused = refusalOf(await check(agus, hole))
  assert.deepEqual([refused?.alasan, refused?.baris], ['berlubang', half.split('\n').length])
  // the columns have slipped to the right
  const rest = WHOLE.slice(FAMILIES / 2).join('')
  const slipped = await check(agus, half + rest.replaceAll(/^/gm, '"",').replace(/"",$/, ''), {
    jawaban: GO_ON,
  })
  assert.equal(slipped.jumlah_ditolak, rest.split('\n').length - 1)
  const { jumlah_tersimpan, jumlah_diperbarui } = await store(agus, slipped)
  assert.equal(jumlah_tersimpan + jumlah_diperbarui, half.split('\n').length - 2)
  const later = await store(agus, await check(agus, WHOLE.join('')))
  assert.equal(later.jumlah_tersimpan + jumlah_tersimpan, stored.jumlah_tersimpan)
  assert.deepEqual(await register.read(PEOPLE), everybody)
})

test('a batch is stored while a later one, which waits for it, refers to the import', async () => {
  const { testDb, deps, agus, check } = await openRegister()
  const impor = await check(agus, WHOLE.slice(0, 3).join(''))
  // what a foreign key to the import takes
  await testDb.owner.query('begin; select from impor for key share')
  try {
    const locked = await runAct(deps, agus, async (act) => {
      enterValues(act.tx, { lock_timeout: '5s' })
      return lockImpor(act, impor)
    })
    assert.equal(locked.kursor, impor.kursor)
  } finally {
    await testDb.owner.query('commit')
  }
})
