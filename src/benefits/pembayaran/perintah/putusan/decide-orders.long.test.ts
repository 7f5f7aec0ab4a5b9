import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { test, type TestContext } from 'node:test'
import { parse } from 'csv-parse/sync'
import { confirmChanges } from '../../../../../test/support/aid/catatan-bantuan.ts'
import { createFamily, type Family } from '../../../../../test/support/aid/jawaban.ts'
import { NOVEMBER } from '../../../../../test/support/aid/kelayakan.ts'
import { playMonth, send } from '../../../../../test/support/aid/ministry.ts'
import { createMitra, createMitraApp } from '../../../../../test/support/aid/mitra.ts'
import { sendOffice } from '../../../../../test/support/cases.ts'
import { createTestDatabase } from '../../../../../test/support/database.ts'
import { mainOf, textOf } from '../../../../../test/support/pages/visitor.ts'
import { createOfficeClient } from '../../../../../test/support/office-client.ts'
import { reportDeath } from '../../../../../test/support/records/kematian.ts'
import {
  act,
  actor,
  appointElsewhere,
  createRegency,
  DESA,
  listCitizen,
  type OfficerName,
  runWithout,
} from '../../../../../test/support/regency.ts'
import { findTaken } from '../../../../administration/bukaan/openings-store.ts'
import { answerPindah } from '../../../../records/individu/pindah/move-regency.ts'
import { runPindah } from '../../../pbi/move-insured.ts'
import { recordKuota } from '../../../penetapan/record-kuota.ts'
import { runRecount } from '../../reconcile/recount.ts'
import { readSheets } from '../../../../../test/support/files/sheets.ts'
import { readMenuCount } from '../../../../../test/support/pages/inbox.ts'

const BOTH: OfficerName[] = ['hendra', 'budi']
const WORD = { keterangan_penyalur: 'Kepala cabang, surat 12/2027.' }

/** An old person alone gets Rp600,000 of PKH a quarter. Sembako, Rp200,000 a month, is recorded without the ministry. */
async function createOffice(t: TestContext, program: 'PKH' | 'BPNT') {
  const testDb = await createTestDatabase()
  t.after(() => testDb.close())
  const regency = await createRegency(testDb)
  const ask = createOfficeClient(regency)
  const periode = program === 'PKH' ? '2027-01' : '2026-11'
  if (program === 'BPNT') await runWithout(regency)
  else
    await send(regency, 'ratna', recordKuota, {
      program,
      kode_kabkota: '3201',
      periode,
      jumlah: 20,
      dasar: 'SK 9/2026',
    })
  const post = async (officers: OfficerName[], path: string, input: object) => {
    const sent = { peristiwa_id: randomUUID(), ...input }
    for (const who of officers) {
      const { statusCode, body } = await ask(who, 'POST', `/api/v1/${path}`, sent)
      if (statusCode >= 300) throw new Error(body)
    }
    return sent.peristiwa_id
  }
  const select = async (query: string) =>
    (await testDb.owner.query({ text: query, rowMode: 'array' })).rows.flat()
  return {
    regency,
    ask,
    post,
    select,
    onDay: (day: number) => testDb.setJam(`${periode}-${day}T09:00:00+07:00`),
    async take(more: object = {}) {
      const id = await post(['hendra'], 'penerima/takePenerima', {
        program,
        periode,
        isi_daftar: 'semua',
        bentuk: 'csv',
        ...more,
      })
      return { id, rows: amountsOf(await ask('hendra', 'GET', `/petugas/penerima/${id}/daftar.csv`)) }
    },
    decide: (officers: OfficerName[], tindakan: string, penerima_id: unknown, more: object = {}) =>
      post(officers, `penerima/${tindakan}`, { penerima_id, sebab_perintah: 'Berkasnya hilang.', ...more }),
    async read(who: OfficerName) {
      await runRecount(regency.setara, actor('sistem'), {})
      return textOf(
        mainOf(
          (await ask(who, 'GET', `/petugas/program/${program}?periode=${periode}&kode_kabkota=3201`)).body,
        ),
        ' ',
      )
    },
    async add(nama: string): Promise<Family> {
      if (program === 'BPNT') return createFamily(regency, nama, DESA, { program })
      const family = await createFamily(regency, nama, DESA, { head: { tanggal_lahir: '1950-03-15' } })
      await listCitizen(regency, family.individu_id, '2026-10')
      await testDb.owner.query(
        `insert into desil (keluarga_id, sumber, versi, tanggal, desil, kode_kabkota) values ($1, 'DTSEN', '1', '2026-10-01', 1, '3201')`,
        [family.keluarga_id],
      )
      return family
    },
    async admit(kode_mitra: string, membayar: string) {
      const key = await createMitra(regency, { kode_mitra, nama_mitra: kode_mitra, membayar }, true)
      const request = { url: '/mitra/penerima/daftar.csv', query: { program, periode, wilayah: '3201' } }
      const app = createMitraApp(regency)
      return async () =>
        amountsOf(await app.inject({ ...request, headers: { authorization: `Bearer ${key}` } }))
    },
  }
}

function amountsOf({ statusCode, body }: { statusCode: number; body: string }): string[] {
  assert.equal(statusCode, 200, body)
  return parse<Record<string, string>>(body, { bom: true, columns: true })
    .filter((row) => row['perubahan'] !== 'berakhir')
    .map((row) => `${row['nama_lengkap']} ${row['jumlah_tahap'] || row['jumlah']}`)
    .toSorted()
}

test('a lost file is withdrawn with its copy, and what it kept from a mover, a sealed and a dead payee is free again', async (t) => {
  const { regency, add, ask, decide, onDay, post, read, select, take } = await createOffice(t, 'PKH')
  const [ani, mover, sealed, dead] = [
    await add('Ani'),
    await add('Bibah'),
    await add('Cucu'),
    await add('Dedeh'),
  ]
  const tarno = await appointElsewhere(regency, 'tarno', '3301')
  await playMonth(regency, { ...NOVEMBER, periode: '2027-01' })
  await onDay(27)
  await take({ guna_daftar: 'lihat' })
  assert.match(
    await read('hendra'),
    /Serahkan kepada penyalur.* daftar siap .* Lihat daftar .* hanya untuk dilihat/,
  )
  const [opened] = await act(regency, actor('sistem'), (own) => findTaken(own, [ani.individu_id], '3201'))
  assert.equal(opened?.keperluan, 'lihat_daftar')
  const lost = await take()
  await onDay(28)
  await post(['budi'], 'individu/sealIndividu', { individu_id: sealed.individu_id, diminta_oleh: 'diri' })
  for (const who of ['hendra', 'ratna'] as const)
    assert.match(await read(who), /4 baris: Rp2\.400\.000 .* pada penyalur Rp0/)
  for (const who of ['agus', 'galih'] as const)
    assert.match(await read(who), /3 baris: Rp1\.800\.000 .* pada penyalur Rp0/)
  await reportDeath(regency, dead.individu_id)
  const move = { individu_id: mover.individu_id, mulai: '2027-01-28', sekeluarga: true, bukti: 'Suratnya.' }
  const pindah_id = await post(['budi'], 'individu/sendPindah', { ...move, kode_kabkota_tujuan: '3301' })
  await sendOffice(regency, tarno, answerPindah, {
    peristiwa_id: randomUUID(),
    pindah_id,
    setuju: true,
    kode_desa: '3301012001',
    bukti: 'Suratnya.',
  })
  await runPindah(regency.setara, actor('sistem'))
  await confirmChanges(regency)
  assert.deepEqual((await take({ isi_daftar: 'dilindungi' })).rows, ['Cucu 0'])
  const copy = await take()
  const peristiwa_id = await decide(['hendra'], 'withdrawPerintah', lost.id)
  const live = 'select distinct kode_kabkota from perintah where batal = 0 order by 1'
  assert.deepEqual(await select(live), ['3201', '3301'])
  assert.match(
    await read('budi'),
    /Ikut ditarik.* 28 Januari 2027 Bisa diserahkan lagi 4 baris: Rp2\.400\.000/,
  )
  await decide(['budi'], 'withdrawPerintah', lost.id, { peristiwa_id })
  assert.deepEqual(await select(live), [])
  assert.deepEqual(await select(`select periode from susulan where individu_id = '${dead.individu_id}'`), [
    '2027-01',
  ])
  assert.equal((await ask('hendra', 'GET', `/petugas/penerima/${copy.id}/daftar.csv`)).statusCode, 404)
  const readWork = async () => {
    await read('hendra')
    return (await ask('hendra', 'GET', '/petugas/tugas')).body
  }
  assert.match(await readWork(), /Januari 2027: serahkan lagi daftarnya/)
  assert.deepEqual((await take()).rows, ['Ani 600000', 'Bibah 600000'])
  const arrears = await take({ isi_daftar: 'susulan_dilindungi' })
  assert.deepEqual(arrears.rows, ['Cucu 200000', 'Cucu 200000', 'Cucu 200000'])
  assert.match(await read('hendra'), /2 baris: Rp1\.200\.000/)
  assert.doesNotMatch(await read('agus'), /dilindungi/)
  assert.doesNotMatch(await readWork(), /serahkan lagi daftarnya/)
  await decide(BOTH, 'withdrawPerintah', arrears.id)
  assert.deepEqual((await take({ isi_daftar: 'susulan_dilindungi' })).rows, arrears.rows)
})

test('each withdrawn list is one task, also the head’s own, and no page counts it after its download', async (t) => {
  const { add, ask, decide, onDay, post, read, take } = await createOffice(t, 'BPNT')
  const [, { individu_id }] = [await add('Ani'), await add('Bibah')]
  await post(['budi'], 'individu/sealIndividu', { individu_id, diminta_oleh: 'diri' })
  const count = async (path: string) => readMenuCount((await ask('hendra', 'GET', `/petugas/${path}`)).body)
  const recount = async () => {
    await read('hendra')
    return count('tugas')
  }
  await onDay(20)
  const [banks, own] = [await take(), await take({ isi_daftar: 'dilindungi' })]
  await onDay(21)
  const before = await recount()
  await decide(BOTH, 'withdrawPerintah', own.id)
  assert.equal(await recount(), before + 1)
  await decide(BOTH, 'withdrawPerintah', banks.id)
  const again = { program: 'BPNT', periode: '2026-11', isi_daftar: 'dilindungi', bentuk: 'csv' }
  const id = await post(['hendra'], 'penerima/takePenerima', again)
  assert.equal(await recount(), before + 2)
  await ask('hendra', 'GET', `/petugas/penerima/${id}/daftar.csv`)
  for (const path of ['individu', 'kemajuan', 'tugas']) assert.equal(await count(path), before + 1, path)
})

test('a partner’s orders move or end only on its word, and never one that is reported paid', async (t) => {
  const { regency, add, admit, decide, onDay, post, read, select } = await createOffice(t, 'BPNT')
  const [ani] = [await add('Ani'), await add('Bibah')]
  const [bank, pos, reader] = [
    await admit('bank', 'ya'),
    await admit('pos', 'ya'),
    await admit('riset', 'tidak'),
  ]
  const [bankId, posId, readerId] = await select('select mitra_id from mitra order by kode')
  await onDay(20)
  await createMitra(regency, { mitra_id: readerId, kode_mitra: 'riset', membayar: undefined }, true)
  assert.deepEqual(await select('select membayar from mitra_izin order by waktu desc limit 1'), ['tidak'])
  await reader()
  await onDay(21)
  assert.deepEqual(
    [await bank(), await pos()],
    [
      ['Ani 200000', 'Bibah 200000'],
      ['Ani 0', 'Bibah 0'],
    ],
  )
  const table = `nik,program,periode,keadaan,tanggal,jumlah\n${ani.nik},BPNT,2026-11,dibayar,2026-11-21,200000\n`
  await post(['agus'], 'pembayaran/recordPembayaran', {
    berkas_pembayaran: await regency.setara.berkas.put(Buffer.from(table), 'expires'),
  })
  const [file] = await select(`select berkas_id from penerima_berkas where pengambil_id = '${bankId}'`)
  await assert.rejects(decide(BOTH, 'withdrawPerintah', file), /tanpa_pernyataan/)
  await assert.rejects(decide(BOTH, 'reassignPerintah', file, { penyalur_baru: posId }), /tanpa_pernyataan/)
  await assert.rejects(
    decide(BOTH, 'reassignPerintah', file, { ...WORD, penyalur_baru: readerId }),
    /perintah.tidak_ada/,
  )
  await decide(BOTH, 'reassignPerintah', file, { ...WORD, penyalur_baru: posId })
  assert.match(
    await read('hendra'),
    /bank 21 November 2026 1 baris: Rp200\.000 .* Dialihkan kepada pos 21 November 2026 1 baris/,
  )
  const peristiwa_id = await decide(['hendra'], 'withdrawPerintah', file, WORD)
  await onDay(22)
  assert.deepEqual(
    [await bank(), await pos()],
    [
      ['Ani 200000', 'Bibah 0'],
      ['Ani 0', 'Bibah 200000'],
    ],
  )
  await assert.rejects(decide(['budi'], 'withdrawPerintah', file, { ...WORD, peristiwa_id }), /diunduh_lagi/)
  await decide(BOTH, 'withdrawPerintah', file, WORD)
  assert.match(await read('agus'), /pada penyalur Rp200\.000/)
  assert.deepEqual(
    [await bank(), await pos()],
    [
      ['Ani 200000', 'Bibah 200000'],
      ['Ani 0', 'Bibah 0'],
    ],
  )

  const guards = {
    perintah_dua_orang: 'perintah_putusan set petugas_pertama = petugas_id',
    perintah_dinyatakan: 'perintah_putusan set dinyatakan = false',
    perintah_diusulkan: 'perintah_putusan set berkas_id = putusan_id',
    perintah_serah_diputus: `perintah_serah set jenis = 'tarik'`,
    penerima_berkas_ditarik: `penerima_berkas set guna = 'ditarik'`,
  }
  for (const [constraint, change] of Object.entries(guards))
    await assert.rejects(select(`update ${change}`), new RegExp(constraint))
})

test('the account adds up line by line, and calls nothing returned or unreported that was not', async (t) => {
  const { regency, add, ask, onDay, post, read, take } = await createOffice(t, 'PKH')
  const [ani, bibah, cucu] = [await add('Ani'), await add('Bibah'), await add('Cucu')]
  await playMonth(regency, { ...NOVEMBER, periode: '2027-01' })
  await onDay(27)
  assert.match(await read('hendra'), /Belum tersalur Rp1\.800\.000 3 belum ada di daftar/)
  await take()
  const report = async (day: number, rows: string[]) => {
    const lines = rows.map((row) => `PKH,2027-01,3,2027-01-${day},${row}`)
    const table = ['program,periode,jumlah_bulan,tanggal,nik,keadaan,jumlah', ...lines].join('\n')
    await onDay(day)
    await post(['agus'], 'pembayaran/recordPembayaran', {
      berkas_pembayaran: await regency.setara.berkas.put(Buffer.from(table), 'expires'),
      bacaan: { 'semua.ralat': 'tidak' },
    })
  }
  await report(28, [`${ani.nik},dibayar,600000`, `${bibah.nik},dibayar,690000`, `${cucu.nik},dibayar,600000`])
  // Ani's "paid" was false, and Bibah gives her excess back
  await report(29, [`${ani.nik},gagal_omspan,600000`, `${bibah.nik},dikembalikan,`])
  // Cucu was sent Rp600,000 that she is not owed, and Dedeh is owed as much and was not sent it
  await reportDeath(regency, cucu.individu_id, '2026-12-20')
  await confirmChanges(regency)
  await add('Dedeh')
  await playMonth(regency, { ...NOVEMBER, periode: '2027-02', benih: 'padi Februari' })
  const page = await read('hendra')
  assert.match(page, /Hak penerima Rp1\.800\.000 .*Tersalur Rp600\.000 .*kelebihan bayar Rp600\.000/)
  assert.match(page, /Belum tersalur Rp1\.200\.000 1 belum ada di daftar .*1 gagal Dikembalikan Rp90\.000/)
  assert.match(page, /3 baris: Rp1\.800\.000 .* pada penyalur Rp600\.000/)
  const workbook = await ask('hendra', 'GET', '/petugas/program/PKH/laporan-nama.xlsx?tahun=2027')
  assert.match(JSON.stringify(await readSheets(workbook.rawPayload)), /Dedeh[^}]*Belum ada di daftar/)
  assert.match((await ask('hendra', 'GET', '/petugas/tugas')).body, /serahkan lagi daftarnya/)
  assert.doesNotMatch((await ask('budi', 'GET', '/petugas/tugas')).body, /Tanyakan pembayaran/)
})
