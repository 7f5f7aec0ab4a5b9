import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { after, test, type TestContext } from 'node:test'
import { fileURLToPath } from 'node:url'
import { createTestDatabase } from '../../../test/support/database.ts'
import { runAct } from '../../platform/audit/act.ts'
import { roleUrls } from '../../platform/db/prepare-database.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { openKeystore } from '../../platform/keys/keys.ts'
import { readChunks } from '../../platform/lib/formats/csv/csv-file.ts'
import { findFakta } from '../../core/penduduk/open-individu.ts'
import { addPetugas } from '../../core/petugas/petugas-command.ts'
import { findActor } from '../../core/petugas/petugas-store.ts'
import { loadWilayah } from '../../core/wilayah/wilayah.ts'
import { kodeOf } from './read/values/codes.ts'
import { createImporFiles } from './store/impor-files.ts'
import { findMasks, type Impor } from './store/impor-store.ts'
import { type ImporInput, refusalOf, resumeImpor, runImpor, startImpor } from './run-impor.ts'
import { IS_FULL } from '../../../test/support/pairwise.ts'

const testDb = await createTestDatabase()
const dir = await mkdtemp(join(tmpdir(), 'setara-impor-'))
after(async () => {
  await testDb.close()
  await rm(dir, { recursive: true })
})
const keystore = openKeystore(join(dir, 'kunci'))
const deps = { db: testDb.db, keystore, wilayah: loadWilayah(), files: createImporFiles(testDb.db) }

async function officer(nama: string, peran: string, wilayah: string): Promise<Actor> {
  const petugas_id = await addPetugas(deps, {
    nama,
    peran,
    wilayah,
    dasar: 'SK 1/2026',
    mulai: '2020-01-01',
  })
  return findActor(testDb.db, petugas_id)
}
await testDb.setJam('2026-11-20T03:00:00Z')
const rina = await officer('Rina', 'operator_desa', '3204')
const tono = await officer('Tono', 'pusdatin', '')

/** So many proposals of one village are asked about. */
const MANY = { said: { jawaban: { 'periksa.desa': 'lewati' } } }

let files = 0
async function importText(actor: Actor, text: string, input: Partial<ImporInput> = {}) {
  const path = join(dir, `usulan-${(files += 1)}.csv`)
  await writeFile(path, text)
  const nama = { nama_berkas: 'usulan.csv', tanggal: '2026-11-21' }
  return runImpor(deps, actor, { chunks: readChunks(path), ...nama, ...input })
}
async function codesOf(actor: Actor, impor: Impor): Promise<string[]> {
  const masks = await runAct(deps, actor, (act) => findMasks(act, impor, 1, 99))
  return [...masks].toSorted(([a], [b]) => a - b).map(([baris, mask]) => `${baris} ${kodeOf(mask).join(' ')}`)
}
async function rows<T = Record<string, unknown>>(query: string, values: unknown[] = []): Promise<T[]> {
  return (await testDb.owner.query(query, values)).rows
}
const countOf = async (table: string) =>
  Number((await rows<{ count: string }>(`select count(*) from ${table}`))[0]?.count)

const HEADER =
  'nik,no_kk,nama_lengkap,tanggal_lahir,jenis_kelamin,nama_ibu_kandung,hubungan_keluarga,kode_desa,alasan\n'
const SITI =
  '3204015505900001,3204010101100001,Siti Aminah,1990-05-15,P,Nur Hasanah,kepala keluarga,3204092005,sakit\n'
const ALI = ',3204010101100001,Ali,2015-05-15,L,Siti Aminah,anak,3204092005,\n'

test('a family is stored as people, one family and proposals, with audit entries for each', async () => {
  const impor = await importText(rina, HEADER + SITI + ALI)
  assert.deepEqual([impor.tahap, impor.jumlah, impor.jumlah_tersimpan, impor.kursor], ['selesai', 2, 2, 3])
  const people = await rows(`select i.nama_lengkap, i.nomor_sementara is null as has_nik, a.hubungan_keluarga,
      p.status, u.baris, p.periode, p.jalur, p.kanal, k.no_kk_bi is not null as has_kk
    from individu i join anggota_keluarga a using (individu_id, kode_kabkota) join keluarga k using (keluarga_id, kode_kabkota)
    join perkara p using (individu_id, kode_kabkota) join usulan u using (perkara_id, kode_kabkota) order by u.baris`)
  const common = { status: 'diajukan', periode: '2026-12', jalur: 'desa', kanal: 'impor', has_kk: true }
  assert.deepEqual(people, [
    { nama_lengkap: 'Siti Aminah', has_nik: true, hubungan_keluarga: 1, baris: 2, ...common },
    { nama_lengkap: 'Ali', has_nik: false, hubungan_keluarga: 4, baris: 3, ...common },
  ])
  assert.equal(await countOf('usulan where pesan_enc is not null'), 1)
  assert.equal(await countOf('keluarga'), 1)
  assert.equal(await countOf('tiket where pin_bi is null'), 2)
  assert.equal(await countOf('audit where perkara_id is not null'), 2)
})

test('importing the same file again changes nothing', async () => {
  const before = [await countOf('usulan'), await countOf('audit'), await countOf('impor')]
  const impor = await importText(rina, HEADER + SITI + ALI, { tanggal: '2027-01-01', kamus: 'dtks' })
  assert.deepEqual([impor.tahap, impor.tanggal, impor.kamus], ['selesai', '2026-11-21', 'siak'])
  assert.deepEqual([await countOf('usulan'), await countOf('audit'), await countOf('impor')], before)
  assert.equal(await countOf('berkas'), 1)
})

test('a person with this NIK and name is recognised, with any title; another name gives A04 and does not claim the NIK', async () => {
  const [people, cases] = [await countOf('individu'), await countOf('usulan')]
  await importText(rina, `${HEADER}${SITI.replace('Siti Aminah', 'Hj. SITI AMINAH')}`)
  assert.deepEqual([await countOf('individu'), await countOf('usulan')], [people, cases])
  const impor = await importText(
    rina,
    HEADER + SITI.replace('Siti Aminah', 'Budi').replace('kepala keluarga', 'saudara'),
  )
  assert.equal(await countOf('individu'), people + 1)
  const [budi] = await rows<{ individu_id: string; nik_bi: Buffer | null; nomor_sementara: string }>(
    `select individu_id, nik_bi, nomor_sementara from individu where nama_lengkap = 'Budi'`,
  )
  assert.ok(budi?.nik_bi === null && budi.nomor_sementara.startsWith('T-'))
  const fakta = await runAct(deps, rina, (act) => findFakta(act, budi.individu_id))
  assert.equal(fakta.nik, '3204015505900001', 'kept as it was written')
  assert.equal(await countOf('nik_indeks'), 1)
  assert.deepEqual(await codesOf(rina, impor), ['2 A04'])
})

test('a head in the register counts: a child alone in a later file does not mean a family without a head', async () => {
  const impor = await importText(rina, HEADER + ALI.replace('Ali', 'Umar'))
  assert.ok((await codesOf(rina, impor)).every((codes) => !codes.includes('A10')))
  assert.equal(await countOf('keluarga where no_kk_bi is not null'), 1)
})

test('duplicate and refused rows and rows of other regions are reported, not stored', async () => {
  const before = await countOf('usulan')
  const first = SITI.replace('5505900001', '5505900007').replace('Siti Aminah', 'Wati')
  const elsewhere = SITI.replace('3204092005', '7371101007').replace('5505900001', '5505900002')
  const impor = await importText(rina, `${HEADER}${first}${first}${elsewhere},,,,,,,,\n,,X,,,,,1,\n`)
  assert.deepEqual([impor.jumlah, impor.jumlah_ditolak, impor.jumlah_tersimpan], [4, 1, 1])
  assert.equal(await countOf('usulan'), before + 1)
  const told = (await codesOf(rina, impor)).flatMap(
    (codes) => /^(\d+) .*\b(GANDA|LUAR_WILAYAH|DITOLAK)/.exec(codes)?.slice(1).join(' ') ?? [],
  )
  assert.deepEqual(told, ['3 GANDA', '4 LUAR_WILAYAH', '6 DITOLAK'])
})

test('an old village code is stored as its successor, an unknown word as unknown, and a year as a year', async () => {
  const header =
    'nama_lengkap,kode_desa,tanggal_lahir,hubungan_keluarga,pekerjaan,program_usulan,sumber_usulan,disabilitas,hamil,jenis_kelamin,rt'
  const row = 'Cut Nyak,11.12.03.2018,1970,2,tukang ojek,BPNT,warga,"netra, grahita",ya,P,003'
  const impor = await importText(tono, `${header}\n${row}\n`, { kamus: 'dtks' })
  const [stored] = await rows(
    `select i.individu_id, i.kode_desa, i.kode_kabkota, i.tanggal_lahir::text, i.presisi_tanggal,
       a.hubungan_keluarga, u.program, u.sumber_usulan, p.jalur
     from usulan u join perkara p using (perkara_id, kode_kabkota) join individu i using (individu_id, kode_kabkota)
     join anggota_keluarga a using (individu_id, kode_kabkota) where u.impor_id = $1`,
    [impor.impor_id],
  )
  const { individu_id, ...columns } = stored ?? {}
  assert.deepEqual(columns, {
    kode_desa: '1112092011',
    kode_kabkota: '1112',
    tanggal_lahir: '1970-01-01',
    presisi_tanggal: 'tahun',
    hubungan_keluarga: 3,
    program: 'BPNT',
    sumber_usulan: 'warga',
    jalur: 'langsung',
  })
  const { alamat, pekerjaan, disabilitas, hamil_sampai } = await runAct(deps, tono, (act) =>
    findFakta(act, String(individu_id)),
  )
  assert.deepEqual({ alamat, pekerjaan }, { alamat: 'RT 003', pekerjaan: null })
  assert.deepEqual(
    { disabilitas, hamil_sampai },
    { disabilitas: ['melihat', 'belajar'], hamil_sampai: '2027-08-28' },
  )
  const codes = await rows(`select kode from anomali where kode_kabkota = '1112' order by kode`)
  assert.deepEqual(
    codes.map(({ kode }) => kode),
    ['A11', 'A15', 'PEKERJAAN_TAK_DIKENAL', 'TAHUN_SAJA', 'TANPA_NIK'],
  )
})

test('a national officer adds the rows of the same file that a village officer could not store, and no row twice', async () => {
  const before = await countOf('usulan')
  const text = `${HEADER}${SITI.replace('5505900001', '5505900008').replace('Siti', 'Tuti')}${ALI.replace('Ali', 'Zaki').replace('3204092005', '7371101007')}`
  const first = await importText(rina, text)
  const second = await importText(tono, text)
  assert.deepEqual([first.jumlah_tersimpan, second.jumlah_tersimpan], [1, 1])
  assert.equal(await countOf('usulan'), before + 2)
})

test('the file’s content is not readable in the tables', async () => {
  const impor = await importText(rina, `${HEADER}${SITI.replace('3204015505900001', '9998887776')}`)
  const stored = await rows(
    `select * from impor join impor_baris using (impor_id, kode_kabkota) where impor_id = $1`,
    [impor.impor_id],
  )
  assert.doesNotMatch(JSON.stringify(stored), /9998887776|Siti/)
  for (const { isi } of await rows<{ isi: Buffer }>('select isi from berkas'))
    assert.ok(!isi.includes('9998887776'))
})

test('a damaged file is refused completely; only the refusal and its place are stored', async () => {
  const before = await countOf('usulan')
  const impor = await importText(rina, `${HEADER}${SITI.replace('3204015505900001', '3.2E+15')}`)
  assert.equal(impor.tahap, 'ditolak')
  const { alasan, kolom, baris } = refusalOf(impor) ?? {}
  assert.deepEqual([alasan, kolom, baris], ['notasi_ilmiah', 'nik', 2])
  assert.equal(await countOf('usulan'), before)
})

test('an upload that was only started is resumed from the stored file', async () => {
  const path = join(dir, 'unggahan.csv')
  await writeFile(path, HEADER + ALI.replace('Ali', 'Hasan'))
  const input = { chunks: readChunks(path), nama_berkas: 'a.csv', tanggal: '2026-11-21' }
  const begun = await startImpor(deps, rina, input)
  await rm(path)
  const impor = await resumeImpor(deps, rina, begun)
  assert.deepEqual([impor.tahap, impor.jumlah_tersimpan], ['selesai', 1])
})

/** A file of `count` families of three people, some with errors, all in one regency. */
function bigFile(count: number): string {
  const lines = [HEADER]
  for (let i = 0; i < count; i += 1) {
    const no_kk = `32040101011${String(i).padStart(5, '0')}`
    for (const [k, hubungan] of ['kepala keluarga', 'istri', 'anak'].entries()) {
      const nik = i % 7 === 0 ? '' : `320401${k === 1 ? '55' : '15'}0590${String(i * 3 + k).padStart(4, '0')}`
      const sex = k === 1 ? 'P' : 'L'
      const lahir = k === 2 ? '2015-05-15' : '1990-05-15'
      lines.push(
        `${nik},${no_kk},Orang ${'abcdefghij'[i % 10]}${'klm'[k]},${lahir},${sex},Ibu Sari,${hubungan},3204092005,\n`,
      )
    }
  }
  return lines.join('')
}

test('while a large file is checked, its import says how many rows were read', async () => {
  const seen: number[] = []
  const files = {
    ...deps.files,
    read: (...which: Parameters<typeof deps.files.read>) => {
      const source = deps.files.read(...which)
      return async function* () {
        yield* source()
        const found = await rows<{ jumlah: number }>(`select jumlah from impor where tahap = 'diperiksa'`)
        seen.push(...found.map(({ jumlah }) => jumlah))
      }
    },
  }
  const elsewhere = ALI.replace('3204092005', '3201011003').repeat(12_000)
  const input = { chunks: Readable.from([Buffer.from(HEADER + elsewhere)]), nama_berkas: 'banyak.csv' }
  const impor = await runImpor({ ...deps, files }, rina, { ...input, ...MANY })
  assert.deepEqual([impor.tahap, impor.jumlah, impor.jumlah_tersimpan], ['selesai', 12_000, 0])
  assert.ok(
    seen.some((jumlah) => jumlah >= 10_000),
    seen.join(),
  )
})

/** Runs `body` in the transaction that stores each new person, until the test ends. */
async function onNewPerson(t: TestContext, body: string): Promise<void> {
  await rows(`create function beside() returns trigger language plpgsql security definer set search_path = public
      as $$ begin ${body} return new; end $$;
    create trigger beside before insert on individu for each row execute function beside()`)
  t.after(() => rows('drop function beside cascade'))
}

test('a batch that needs a lock of the next one, which waits for its turn, does not hang', async (t) => {
  await rows('create sequence meetings')
  await onNewPerson(
    t,
    `if new.nama_lengkap = 'Awal' and nextval('meetings') = 1 then
      while not exists (select from pg_locks where locktype = 'advisory' and (classid, objid) = (0, 42)
        and database = (select oid from pg_database where datname = current_database()))
      loop perform pg_sleep(0.01); end loop;
    end if;
    perform pg_advisory_xact_lock(42);`,
  )
  const person = (nama: string, card: string) => ALI.replace('Ali', nama).replace('100001', card)
  const elsewhere = ALI.replace('3204092005', '3201011003').repeat(2_000)
  const impor = await importText(
    rina,
    HEADER + person('Awal', '100771') + elsewhere + person('Zainal', '100772'),
    MANY,
  )
  assert.deepEqual([impor.tahap, impor.kursor, impor.jumlah_tersimpan], ['selesai', 2_003, 2])
  assert.equal(impor.macet_di, null, 'no time limit has ended it')
  assert.equal(await countOf(`individu where nama_lengkap in ('Awal', 'Zainal')`), 2)
})

test('an import that waits too long for a lock says so, and goes on by itself', async (t) => {
  await onNewPerson(
    t,
    `if current_setting('lock_timeout') <> '0'
      and exists (select from impor where nama_berkas = 'tertahan.csv' and macet_di is null)
    then raise lock_not_available; end if;`,
  )
  const chunks = Readable.from([
    Buffer.from(HEADER + ALI.replace('Ali', 'Sabar').replace('100001', '100773')),
  ])
  const told: string[] = []
  const impor = await runImpor(deps, rina, { chunks, nama_berkas: 'tertahan.csv' }, (kursor, _, isStalled) =>
    told.push(`${isStalled ? 'stalled' : 'stored'} ${kursor}`),
  )
  assert.deepEqual(told, ['stalled 0', 'stored 2'])
  assert.deepEqual([impor.tahap, impor.jumlah_tersimpan], ['selesai', 1])
})

test('killed in the middle and started again: nothing is lost or stored twice', async () => {
  const path = join(dir, 'besar.csv')
  // a batch has 2,000 rows
  const [count, kills] = IS_FULL ? [7_200, [1, 2_100]] : [2_100, [1]]
  await writeFile(path, bigFile(count / 3))
  const before = { usulan: await countOf('usulan'), audit: await countOf('audit') }
  const child = fileURLToPath(import.meta.resolve('./impor-for-test.ts'))
  const urls = JSON.stringify(roleUrls(testDb.url))
  for (const killAt of kills) {
    const args = [child, dir, path, tono.petugas_id ?? '', urls, JSON.stringify(MANY), String(killAt)]
    const running = spawn(process.execPath, args, { stdio: ['ignore', 'ignore', 'inherit'] })
    assert.deepEqual(await once(running, 'exit'), [null, 'SIGKILL'])
  }
  const [middle] = await rows<{ kursor: number; jumlah_tersimpan: number }>(
    `select kursor, jumlah_tersimpan from impor where nama_berkas = 'besar.csv'`,
  )
  const stored = (await countOf('usulan')) - before.usulan
  assert.ok(middle && middle.kursor > 0 && middle.kursor <= count, 'killed in the middle')
  assert.equal(stored, middle.jumlah_tersimpan)
  const impor = await runImpor(deps, tono, { chunks: readChunks(path), nama_berkas: 'besar.csv', ...MANY })
  assert.deepEqual([impor.tahap, impor.jumlah, impor.kursor], ['selesai', count, count + 1])
  assert.equal((await countOf('usulan')) - before.usulan, impor.jumlah_tersimpan)
  assert.equal((await countOf('audit')) - before.audit, impor.jumlah_tersimpan + 1)
  const twice = await rows(
    `select baris from usulan where impor_id = $1 group by baris having count(*) > 1`,
    [impor.impor_id],
  )
  assert.deepEqual(twice, [])
  const families = await rows(
    `select no_kk_bi from keluarga group by no_kk_bi, kode_kabkota having count(*) > 1 and no_kk_bi is not null`,
  )
  assert.deepEqual(families, [])
})

test('two processes with the same file store each row once', async () => {
  const path = join(dir, 'sama.csv')
  await writeFile(
    path,
    bigFile(300)
      .replaceAll('Orang', 'Warga')
      .replaceAll('-05-15', '-06-15')
      .replaceAll('3204010101', '3204020202')
      .replaceAll(/320401(\d\d)0590/g, '320402$10690'),
  )
  const send = () => runImpor(deps, tono, { chunks: readChunks(path), nama_berkas: 'sama.csv', ...MANY })
  const results = await Promise.all([send(), send()])
  assert.deepEqual(
    results.map((impor) => [impor.tahap, impor.kursor]),
    [
      ['selesai', 901],
      ['selesai', 901],
    ],
  )
  const [first] = results
  const list = await rows(`select baris from usulan where impor_id = $1`, [first?.impor_id])
  assert.equal(list.length, first?.jumlah_tersimpan)
  assert.ok(list.length > 700, `${list.length} rows`)
})
