import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { gzipSync } from 'node:zlib'
import { fillQuestions, openCase, Reader, receiptOf } from '../../../../test/support/browser.ts'
import { createCase, sendOffice } from '../../../../test/support/cases.ts'
import { runCommand } from '../../../../test/support/command.ts'
import { storeCounts, storeFigures } from '../../../../test/support/measures/figures.ts'
import { createPengesahanTest, freeze, print, sign, upload } from '../../../../test/support/aid/pengesahan.ts'
import { openPublicLog } from '../../../../test/support/aid/public-log.ts'
import { DESA } from '../../../../test/support/regency.ts'
import { createWholeApp } from '../../../../test/support/whole-app.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { recordPengesahan } from '../../pengesahan/record-pengesahan.ts'
import { readOpenLeaf } from '../leaves.ts'
import { readCheckpoint } from '../note.ts'
import { openLeavesOf } from '../open-leaves.ts'
import { openPromise, openProof } from './receipt.ts'
import { promiseTicket } from './receipt-store.ts'
import { readEntries } from '../witness/remote-log.ts'
import { GROWTH_STEP } from '../sequence.ts'

const { testDb, regency } = await createPengesahanTest()
const log = await openPublicLog(regency, GROWTH_STEP)
const { app } = createWholeApp(regency)
const folder = mkdtempSync(join(tmpdir(), 'setara-bukti-'))
after(async () => {
  await Promise.all([log.close(), app.close()])
  rmSync(folder, { recursive: true })
})

const query = async (text: string) => (await testDb.owner.query(text)).rows
const head = async () => readCheckpoint(await log.remote.readNote()) ?? assert.fail()
function save(content: string | Buffer): string {
  writeFileSync(join(folder, 'berkas'), content)
  return join(folder, 'berkas')
}
const check = async (...argv: string[]) => {
  const { code, stdout, stderr } = await runCommand('no-register', 'log', 'periksa', ...argv)
  return `${code} ${stdout}${stderr}`
}

const earlier = await createCase(regency, 'Bu Wati', 'layak')
await log.sequence()
const key = await log.remote.readKey()

const SARIYEM = {
  untuk: { untuk: 'diri' },
  minta: { minta: 'masuk_dtks' },
  tempat: { kode_desa: DESA, alamat_jenis: 'tidak_tetap', alamat: 'Dekat pasar' },
  nama: { nama_lengkap: 'Sariyem' },
  lahir: { hari: '', bulan: '', tahun: '1951', umur: '' },
  kelamin: { kelamin: 'P' },
  punya_nik: { punya_nik: 'belum' },
  bukti: { bukti: ['dua_saksi'] },
  ibu: { nama_ibu_kandung: 'Tukiyem' },
  keadaan: { keadaan: ['lantai_tanah'] },
  kesulitan: { kesulitan: [], hamil_bulan: '' },
  cara: { cara: [], cerita: '' },
  kabar: { telepon: '' },
}

async function download(casePage: string): Promise<string> {
  const [, bukti = ''] = /name="bukti" value="([^"]+)"/.exec(casePage) ?? []
  return (await new Reader(app).post('/bukti', { bukti })).body
}

test('the ticket comes with a signed promise, and after the next round the case page gives a proof of that ticket', async () => {
  const { body } = await fillQuestions(new Reader(app), '/usul', SARIYEM)
  const ticket = receiptOf(body)
  const promise = decodeURIComponent(/href="data:text\/plain;charset=utf-8,([^"]+)"/.exec(body)?.[1] ?? '')
  assert.equal(openPromise(promise, key)?.tiket, ticket.tiket)
  assert.match((await openCase(app, ticket)).body, /Kami berjanji tiket Anda/)
  const before = (await head()).size
  await log.sequence()
  assert.equal((await head()).size - before, GROWTH_STEP, 'the growth does not tell whether she was known')
  const page = (await openCase(app, ticket, '/en/kasus')).body
  assert.match(page, /Your ticket is in the public log[^]*aria-label="QR code/)
  for (const html of [body, page]) assert.ok(gzipSync(html).length < 7_000, `${gzipSync(html).length} bytes`)
  const proof = await download(page)
  assert.match(await check(log.address, '--bukti', save(promise)), /^0 SAH: janji .* ditepati: entri/)
  assert.match(await check(log.address, '--bukti', save(proof)), new RegExp(`^0 SAH: tiket ${ticket.tiket} `))
  assert.match(await check('--kunci', key.vkey, '--bukti', save(proof.replaceAll('\n', '\r\n'))), /^0 SAH/)
  assert.match(await check('--kunci', key.vkey, '--bukti', save(proof.slice(0, -9))), /^1 TIDAK SAH/)
  // the last digit of a base64 text has bits that mean nothing
  for (const [file, open] of [
    [proof, openProof],
    [promise, openPromise],
  ] as const)
    for (const { index } of file.matchAll(/[^\n](?!=)/g)) {
      const damaged = file.slice(0, index) + (file[index] === '1' ? '2' : '1') + file.slice(index + 1)
      if (file[index] !== '=') assert.equal(open(damaged, key), null, damaged)
    }
})

test('a case from before the log has a proof too, and its steps are sealed', async () => {
  assert.equal(openProof(await download((await openCase(app, earlier)).body), key)?.tiket, earlier.tiket)
  assert.equal((await query(`select from audit where jenis = 'perkara.seal_steps'`)).length > 0, true)
})

test('a witness takes promises, and raises its alarm only for one that is due and not kept', async (t) => {
  const witness = await log.startWitness()
  const give = async (body: string) => (await fetch(`${witness.url}/janji`, { method: 'POST', body })).status
  const promiseOf = async (tiket: string) => (await promiseTicket(regency.setara, tiket))?.promise ?? ''
  const [kept, dropped] = [await promiseOf(earlier.tiket), await promiseOf('3201DROPPED0')]
  assert.deepEqual([await give(kept), await give(dropped.replace(/\n\d/, '\n9'))], [202, 422])
  const later = Date.now() + 302_000
  const followLater = async () => {
    t.mock.timers.enable({ apis: ['Date'], now: later })
    await witness.own.follow().finally(() => t.mock.timers.reset())
  }
  await followLater()
  assert.equal(await give(dropped), 202)
  await witness.own.follow()
  assert.equal(witness.own.alarm, '')
  await followLater()
  for (const evidence of [dropped, (await head()).text]) assert.ok(witness.own.alarm.includes(evidence))
})

test("a regent's letter is checked by its file or its code, and the steps of its batch are sealed", async () => {
  const { pengesahan_id, kode_cek } = await freeze(regency, 'November')
  const letter = sign(await print(regency, pengesahan_id))
  const berkas = await upload(regency, letter)
  const sent = { peristiwa_id: uuidFrom(berkas), pengesahan_id, tanda_tangan: 'elektronik', berkas, kode_cek }
  for (const who of ['sri', 'hendra'] as const) await sendOffice(regency, who, recordPengesahan, sent)
  assert.match(await check(log.address, '--surat', kode_cek), /^1 TIDAK SAH/)
  await log.sequence()
  for (const named of [kode_cek.toLowerCase(), save(letter)])
    assert.match(await check(log.address, '--surat', named), /^0 SAH: surat ini tercatat/)
  assert.match(
    await check(log.address, '--surat', save(Buffer.concat([letter, Buffer.of(0)]))),
    /^1 TIDAK SAH/,
  )
  const [{ line }] = await query(`select concat_ws(',', perkara_id, urutan, tindakan, ke, alasan) as line
    from peristiwa where tindakan = 'freezeBatch'`)
  const akar = createHash('sha256').update(createHash('sha256').update(line).digest()).digest('hex')
  assert.equal((await query(`select from audit where isi like '%${akar}%'`)).length, 1)
})

test('a downloaded table is checked in each format, and a changed number is found in the file and on the site', async () => {
  await testDb.setJam('2026-12-02T09:00:00+07:00')
  await storeFigures(regency, '2026-11')
  await storeCounts(regency, '2026-11')
  await log.sequence()
  const checkFile = (file: string | Buffer) => check(log.address, '--tabel', save(file))
  for (const path of ['2026-11/indonesia', 'indikator/3201'])
    for (const format of ['csv', 'xlsx', 'json'])
      assert.match(
        await checkFile((await app.inject(`/angka/${path}/${format}`)).rawPayload),
        /^0 SAH: \d+ angka/,
      )
  const ranges = (await app.inject('/angka/indikator/3201/csv')).body
  assert.match(
    await checkFile(ranges.replace(/"\d+","rentang"/, '"99","rentang"')),
    /^1 TIDAK SAH: .*indikator_batas/,
  )
  const { body } = await app.inject('/angka/2026-11/3201/csv')
  assert.match(await checkFile(body.replace('2550', '2560')), /^1 TIDAK SAH: angka "3201,terdaftar,2560"/)
  assert.match(await checkFile('nama\nSiti\n'), /tidak memuat angka/)
  await query(`update angka set jumlah = 2560 where jumlah = 2550`)
  await log.sequence()
  assert.match(await checkFile(body.replace('2550', '2560')), /^1 TIDAK SAH: .* diubah sesudah masuk log/)
})

test('no leaf tells anything about a person: it is a bare commitment, or has only public fields and no count', async () => {
  const PUBLIC: Readonly<Record<string, string>> = {
    mulai: 'origin t v',
    aturan: 'program sidik t v',
    surat: 'akar kode_kabkota periode sidik t v',
    tabel: 'kode_kabkota nama periode sidik t v',
    terbit: 'nama periode t v',
  }
  const seen = new Set<unknown>()
  for await (const bundle of readEntries(log.remote.readTile, 0, (await head()).size))
    for (const entry of bundle) {
      const leaf = readOpenLeaf(entry)
      if (leaf) assert.equal(Object.keys(leaf).join(' '), PUBLIC[String(leaf['t'])])
      else assert.match(String(entry), /^\{"c":"[\w+/]{43}=","v":1\}$/)
      seen.add(leaf?.['t'])
    }
  assert.deepEqual(
    seen,
    new Set([undefined, ...Object.keys(PUBLIC)]).difference(new Set(['surat'])),
    'a small letter',
  )
  const manifes = JSON.stringify({ program: [{ program: 'PKH', aturan: 'ab', kuota: 7 }] })
  const isi = JSON.stringify({ isi: { akar: 'cd', jumlah: 3, keluar: 1, manifes, periode: '2026-11' } })
  const row = { audit_id: '', komitmen: Buffer.of(), perkara_id: null, kode_kabkota: '3201', isi }
  const letterOf = (jumlah: number) =>
    openLeavesOf(regency.setara, {
      ...row,
      waktu: new Date(),
      jenis: 'pengesahan.record_pengesahan',
      isi: JSON.stringify({ isi: { akar: 'cd'.repeat(32), sidik: 'ef', jumlah, periode: '2026-11' } }),
    }).map((leaf) => Object.keys(readOpenLeaf(leaf) ?? {}).join(' '))
  assert.deepEqual([letterOf(9), letterOf(10)], [['', ''], ['akar kode_kabkota periode sidik t v']])
  assert.deepEqual(
    openLeavesOf(regency.setara, { ...row, waktu: new Date(), jenis: 'penetapan.write_list' }).map(
      readOpenLeaf,
    ),
    [
      {
        t: 'daftar',
        kode_kabkota: '3201',
        periode: '2026-11',
        akar: 'cd',
        manifes: createHash('sha256').update(manifes).digest('hex'),
        aturan: { PKH: 'ab' },
        v: 1,
      },
    ],
  )
})
