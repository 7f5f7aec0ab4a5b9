import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { test, type TestContext } from 'node:test'
import { sql } from 'kysely'
import { decreeFor } from '../../../../test/support/aid/anggaran.ts'
import type { Family } from '../../../../test/support/aid/jawaban.ts'
import { send } from '../../../../test/support/aid/ministry.ts'
import { createOffice, ELDER, listAmounts } from '../../../../test/support/aid/paying-office.ts'
import { openCase } from '../../../../test/support/browser.ts'
import { caseWeb } from '../../../../test/support/citizen/case-web.ts'
import { createSampleApp } from '../../../../test/support/citizen/citizen-app.ts'
import { readSheets } from '../../../../test/support/files/sheets.ts'
import { textOf } from '../../../../test/support/pages/visitor.ts'
import { reportAlive, reportDeath } from '../../../../test/support/records/kematian.ts'
import { act, actor, type OfficerName } from '../../../../test/support/regency.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { RECOUNT_JOB } from '../../../core/kepesertaan/enqueue-recount.ts'
import { openAkses } from '../../../records/individu/akses.ts'
import { confirmCatatan } from '../catatan/decide-catatan.ts'
import { runRecount } from '../reconcile/recount.ts'
import { readTotals } from '../reconcile/totals.ts'
import { runArrears } from '../susulan/follow-arrears.ts'
import { isInTurn, listInTurn } from '../../../../test/support/turns.ts'

const MONTH = '2026-12'
const RECEIVES = /\(BPNT\) keluarganya menerima/
const keterangan_temuan = 'Suratnya sudah dilihat.'

async function createDesk(t: TestContext, program: 'BPNT' | 'PKH', isAlone: boolean) {
  const office = await createOffice(t, program, isAlone)
  const { regency, post, ask } = office
  const periode = program === 'PKH' ? '2026-10' : MONTH
  const byTwo = async (path: string, fields: object, pair: OfficerName[] = ['hendra', 'budi']) => {
    const peristiwa_id = randomUUID()
    for (const who of pair) await post(who, path, { ...fields, peristiwa_id })
  }
  const read = async (path: string, who: OfficerName = 'hendra') => {
    const { statusCode, body } = await ask(who, 'GET', `/petugas/${path}`)
    assert.equal(statusCode, 200, body)
    return body
  }
  return {
    ...office,
    byTwo,
    read,
    async report(...rows: [Family, string, number?][]): Promise<void> {
      const lines = rows.map(
        ([{ nik }, keadaan, jumlah = '']) => `${nik},${program},${periode},${keadaan},2026-12-28,${jumlah}`,
      )
      const table = ['nik,program,periode,keadaan,tanggal,jumlah', ...lines].join('\n')
      const berkas_pembayaran = await regency.setara.berkas.put(Buffer.from(table), 'expires')
      await post('agus', 'pembayaran/recordPembayaran', {
        berkas_pembayaran,
        bacaan: { 'semua.ralat': 'tidak' },
      })
    },
    answer: ({ individu_id }: Family, putusan_susulan: string) =>
      byTwo('penerima/decideSusulan', { individu_id, program, periode, putusan_susulan, keterangan_temuan }),
    /** After the night's jobs: paid, outstanding and cancelled in thousands, and the open findings. */
    async sumUp(code: string = program): Promise<(number | string)[]> {
      await runArrears(regency.setara, actor('sistem'), {})
      await runRecount(regency.setara, actor('sistem'), {})
      const [totals = assert.fail()] = await act(regency, 'hendra', (own) =>
        readTotals(own, sql`program = ${code} and periode = ${periode}`),
      )
      const { owed, excess, paid, outstanding, cancelled, open } = totals
      assert.equal(owed + excess, paid + outstanding + cancelled)
      const findings = open.map(({ jenis, count }) => `${jenis} ${count}`).toSorted()
      return [paid / 1000, outstanding / 1000, cancelled / 1000, ...findings]
    },
    async readOwnPage({ individu_id }: Family): Promise<string> {
      const app = createSampleApp({ cases: caseWeb(regency.setara) })
      t.after(() => app.close())
      const ids = { perkara_id: randomUUID(), peristiwa_id: randomUUID(), individu_id }
      const [made] = await act(regency, 'budi', (own) =>
        openAkses.take(own, [{ ...ids, ke: 'diserahkan', dikenal: 'KTP-nya dilihat.' }]),
      )
      const { body } = await openCase(app, { tiket: made?.hasil?.tiket ?? '', pin: made?.hasil?.pin ?? '' })
      return textOf(body, ' ')
    },
  }
}

const WAYS = [
  ['decided here', false, true],
  ['recorded', true, true],
  ['recorded, without a list', true, false],
] as const

for (const [turn, [way, isAlone, hasList]] of WAYS.entries()) {
  if (isInTurn(2, turn, WAYS.length))
    test(`${way}: a lone death ends what did not reach her, until it is taken back`, async (t) => {
      const { regency, add, decide, take, report, sumUp, read, post } = await createDesk(t, 'BPNT', isAlone)
      const [early, late, idle] = [await add('Awal'), await add('Akhir'), await add('Diam')]
      const widower = await add('Duda', { others: ['Anak Duda'] })
      await decide(MONTH)
      if (hasList) await take()
      await reportDeath(regency, early.individu_id, '2026-12-05')
      await report(
        [early, 'dikembalikan', 200_000],
        [late, 'gagal_omspan'],
        [idle, 'tidak_transaksi'],
        [widower, 'dikembalikan'],
      )
      const said = { individu_id: late.individu_id, arah: 'meninggal', bukti: 'Dilihat sendiri.' }
      await post('rina', 'individu/tellKematian', { ...said, sumber: 'desa' })
      assert.deepEqual(await sumUp(), [0, 600, 200, 'gagal 2'])

      await regency.testDb.setJam('2027-01-10T09:00:00+07:00')
      for (const one of [late, idle, widower]) await reportDeath(regency, one.individu_id, '2027-01-05')
      assert.deepEqual(await sumUp(), [0, 200, 600, 'gagal 1'])
      const answered = await read(`program/BPNT/temuan?periode=${MONTH}`)
      assert.match(
        textOf(answered, ' '),
        /Diam.*?penerima meninggal, tanpa anggota keluarga lain \(uangnya belum dilaporkan kembali\)/,
      )
      assert.match(
        await read(`program/BPNT?periode=${MONTH}`),
        /1 bantuan yang gugur belum dilaporkan kembali/,
      )

      await reportAlive(regency, late.individu_id)
      await send(regency, 'hendra', confirmCatatan, {
        catatan_dipilih: [uuidFrom('hidup', late.individu_id)],
      })
      assert.deepEqual(await sumUp(), [0, 400, 400, 'gagal 2'])
    })

  if (isInTurn(1, turn, WAYS.length))
    test(`${way}: two officers end what an excluded civil servant was owed, and can take that back`, async (t) => {
      const desk = await createDesk(t, 'BPNT', isAlone)
      const { add, decide, take, report, answer, sumUp, read, post, byTwo, ask } = desk
      const [servant, second, third] = [await add('Pegawai'), await add('Kedua'), await add('Ketiga')]
      await decide(MONTH)
      if (hasList) await take()
      await report(
        [servant, 'exclude_pekerjaan'],
        [second, 'exclude_pekerjaan'],
        [third, 'overlap_sdm_kesos'],
      )
      assert.deepEqual(await sumUp(), [0, 600, 0, 'gagal 3'])
      const open = await read(`program/BPNT/temuan?periode=${MONTH}&jenis=gagal`)
      const forms = [`decideSusulan\\?individu_id=${servant.individu_id}`, 'decideSusulanBulk']
      for (const form of forms) {
        const href = new RegExp(`penerima/${form}[^"]+`).exec(open)?.[0] ?? assert.fail(form)
        assert.match(await read(href.replaceAll('&amp;', '&')), /tidak terutang lagi: gugur/)
      }
      const fields = {
        individu_id: servant.individu_id,
        program: 'BPNT',
        periode: MONTH,
        putusan_susulan: 'gugur',
        keterangan_temuan,
      }
      const peristiwa_id = await post('hendra', 'penerima/decideSusulan', fields)
      assert.deepEqual(await sumUp(), [0, 600, 0, 'gagal 3'])
      await post('budi', 'penerima/decideSusulan', { ...fields, peristiwa_id })
      assert.deepEqual(await sumUp(), [0, 400, 200, 'gagal 2'])
      const told = await desk.regency.testDb.owner.query(
        `select individu_id from kabar where kode = 'anggaran.gugur'`,
      )
      assert.deepEqual(told.rows, [{ individu_id: servant.individu_id }])
      const page = await desk.readOwnPage(servant)
      assert.match(
        page,
        /tidak lagi menjadi hak Anda\. Yang belum dibayar untuk Desember 2026 tidak akan dibayar/,
      )
      assert.doesNotMatch(page, /Suratnya sudah dilihat/)

      const round = {
        program: 'BPNT',
        periode: MONTH,
        sebab_susulan: 'dikeluarkan',
        jumlah_susulan: 2,
        keterangan_temuan,
      }
      await assert.rejects(
        byTwo('penerima/decideSusulanBulk', { ...round, putusan_susulan: 'terutang' }),
        /hanya_gugur/,
      )
      await byTwo('penerima/decideSusulanBulk', { ...round, putusan_susulan: 'gugur' })
      assert.deepEqual(await sumUp(), [0, 0, 600])
      await post('hendra', 'pembayaran/closeTahap', { program: 'BPNT', periode: MONTH })
      const account = await ask('melati', 'GET', '/petugas/program/BPNT/laporan-nama.xlsx?tahun=2026')
      assert.match(
        JSON.stringify(await readSheets(account.rawPayload)),
        /sisanya gugur.*Suratnya sudah dilihat/,
      )

      await answer(second, 'terutang')
      assert.deepEqual(await sumUp(), [0, 200, 400, 'gagal 1'])
      await report([servant, 'dibayar', 200_000])
      assert.deepEqual(await sumUp(), [200, 200, 400, 'gagal 1', 'lebih 1'])
      assert.doesNotMatch(await desk.readOwnPage(servant), /tidak akan dibayar/)
    })
}

test('returned money is written off in bulk or in part, and an arrear ends with the last of its family', async (t) => {
  const { regency, add, decide, take, report, answer, sumUp, byTwo, read } = await createDesk(
    t,
    'BPNT',
    false,
  )
  const [moved, refused, part, lone] = [
    await add('Pergi'),
    await add('Menolak'),
    await add('Separuh'),
    await add('Sendiri'),
  ]
  const silent = await add('Sunyi')
  await decide(MONTH)
  await take()
  await report(
    [moved, 'dikembalikan'],
    [refused, 'dikembalikan'],
    [part, 'dikembalikan', 50_000],
    [lone, 'gagal_omspan'],
  )
  await answer(lone, 'terutang')
  const round = { program: 'BPNT', periode: MONTH, sebab_susulan: 'dikembalikan', jumlah_susulan: 3 }
  await byTwo('penerima/decideSusulanBulk', { ...round, putusan_susulan: 'gugur', keterangan_temuan })
  await report([part, 'dibayar', 150_000])
  assert.deepEqual(await sumUp(), [150, 400, 450, 'tanpa_kabar 1'])
  // she may have collected what no report mentions
  for (const one of [lone, silent]) await reportDeath(regency, one.individu_id, '2026-12-20')
  assert.deepEqual(await sumUp(), [150, 200, 650, 'tanpa_kabar 1'])
  await answer(silent, 'gugur')
  assert.deepEqual(await sumUp(), [150, 0, 850])
  const letters = await regency.testDb.owner.query(
    `select from kabar where kode = 'anggaran.gugur' and individu_id = $1`,
    [silent.individu_id],
  )
  assert.equal(letters.rowCount, 0, 'nobody writes to the dead')
  assert.doesNotMatch(await read('penerima'), /dilaporkan gagal|susulan belum diserahkan/)
  await answer(refused, 'terutang')
  assert.deepEqual(
    (await take('susulan')).map((row) => `${row['nama_lengkap']} ${row['jumlah']}`),
    ['Menolak 200000'],
  )
})

for (const isAlone of [false, true])
  test(`a quarter of ${isAlone ? 'an unknown' : 'a known'} amount ends in the same ways`, async (t) => {
    const { regency, add, decide, take, report, answer, sumUp } = await createDesk(t, 'PKH', isAlone)
    const [lone, servant] = [await add('Nenek', { head: ELDER }), await add('Pensiunan', { head: ELDER })]
    await decide(MONTH)
    await take()
    await report([lone, 'dikembalikan', 600_000], [servant, 'exclude_pekerjaan'])
    await reportDeath(regency, lone.individu_id, '2026-12-20')
    await answer(servant, 'gugur')
    assert.deepEqual(await sumUp(), [0, 0, isAlone ? 600 : 1200])
    // an older program may still answer her failure
    await answer(lone, 'terutang')
    assert.deepEqual((await sumUp()).slice(3), [])
  })

test("a local programme's last round: a lone death ends by itself, and a carried debt is work until it ends", async (t) => {
  const { regency, add, post, byTwo, sumUp, read, readOwnPage } = await createDesk(t, 'BPNT', true)
  const [lone, away, late] = [await add('Nenek'), await add('Merantau'), await add('Terlambat')]
  await regency.testDb.setJam('2026-12-01T09:00:00+07:00')
  const terms = { bulan_pertama: 12, jumlah_tahap: 1 }
  const { anggaran_id, program } = await decreeFor(regency, 'rina', [lone, away, late], terms)
  await post('rina', 'anggaran/openTahapDesa', { anggaran_id, nomor_tahap: 1 })
  const tick = (people: Family[], hasil_tunai: string) =>
    post('rina', 'anggaran/recordTunai', {
      anggaran_id,
      periode: MONTH,
      tanggal_serah: '2026-12-28',
      penerima_tunai: people.map(({ individu_id }) => ({ tercantum_id: individu_id, hasil_tunai })),
    })
  await tick([lone, away, late], 'tidak_diambil')
  await reportDeath(regency, lone.individu_id, '2026-12-28')
  assert.deepEqual(await sumUp(program), [0, 600, 300, 'tidak_dipakai 2'])
  const finding = { program, periode: MONTH, jenis_temuan: 'tidak_dipakai', keterangan_temuan }
  await byTwo('pembayaran/resolveTemuan', { ...finding, jawaban_temuan: 'dibawa' })
  const hasTask = async () => /bayar yang masih terutang, atau gugurkan/.test(await read('tugas', 'rina'))
  assert.equal(await hasTask(), true)
  await tick([late], 'diserahkan')
  assert.deepEqual([await sumUp(program), await hasTask()], [[300, 300, 300], true])
  const answered = await read(`program/${program}/temuan?periode=${MONTH}`, 'rina')
  const query =
    /resolveTemuan\?([^"]+)">Buka lagi atau gugurkan/.exec(answered)?.[1]?.replaceAll('&amp;', '&') ??
    assert.fail()
  assert.match(await read(`pembayaran/resolveTemuan?${query}`, 'rina'), /sisanya gugur/)
  const named = Object.fromEntries(new URLSearchParams(query))
  await byTwo('pembayaran/resolveTemuan', { ...named, keterangan_temuan, jawaban_temuan: 'gugur' }, [
    'rina',
    'darma',
  ])
  assert.deepEqual([await sumUp(program), await hasTask()], [[300, 0, 600], false])
  const page = await readOwnPage(away)
  assert.match(page, /Desember 2026 tidak akan dibayar/)
  assert.doesNotMatch(page, /Giliran Anda/)
})

test('cash of a round that was opened after her death ends without a tick', async (t) => {
  const { regency, add, post, sumUp, read } = await createDesk(t, 'BPNT', true)
  const [before, since] = [await add('Dahulu'), await add('Kemudian')]
  await regency.testDb.setJam('2026-12-01T09:00:00+07:00')
  const { anggaran_id, program } = await decreeFor(regency, 'rina', [before, since], {
    bulan_pertama: 12,
    jumlah_tahap: 1,
  })
  await post('rina', 'anggaran/openTahapDesa', { anggaran_id, nomor_tahap: 1 })
  await read(`program/${program}/tahap/${MONTH}/tanda-terima.pdf`, 'rina')
  await reportDeath(regency, before.individu_id, '2026-12-15')
  await reportDeath(regency, since.individu_id, '2026-12-28')
  assert.deepEqual((await sumUp(program)).slice(0, 3), [0, 300, 300])
})

test('what is written off before its order reads Rp0, and a death ends no month that another list may have paid', async (t) => {
  const { regency, add, decide, take, answer, sumUp, post } = await createDesk(t, 'BPNT', false)
  const [refusing, lone] = [await add('Menolak'), await add('Sendiri')]
  await decide(MONTH)
  await answer(refusing, 'gugur')
  await reportDeath(regency, lone.individu_id, '2026-12-20')
  assert.deepEqual(await sumUp(), [0, 200, 200])
  const fields = { program: 'BPNT', periode: MONTH, individu_id: refusing.individu_id, keterangan_temuan }
  const correction = { ...fields, jenis_temuan: 'hak_keliru', jawaban_temuan: 'diralat', rupiah_hak: 100_000 }
  await assert.rejects(post('budi', 'pembayaran/resolveTemuan', correction), /hak_gugur/)
  assert.deepEqual(listAmounts(await take()), ['Menolak 0'])
  assert.deepEqual(await sumUp(), [0, 0, 400])
  await answer(refusing, 'terutang')
  assert.deepEqual(listAmounts(await take()), ['Menolak 200000'])
})

test('a bank that takes only changes reads the amount again in the month after a write-off', async (t) => {
  const { add, decide, take, answer } = await createDesk(t, 'BPNT', false)
  const refusing = await add('Menolak')
  await decide(MONTH)
  await answer(refusing, 'gugur')
  assert.deepEqual(listAmounts(await take()), ['Menolak 0'])
  await decide('2027-01')
  assert.deepEqual(listAmounts(await take('perubahan')), ['Menolak 200000'])
})

test('a village can’t tell a dead man’s sealed wife from one who has moved', async (t) => {
  const { regency, add, post, move, sumUp } = await createDesk(t, 'BPNT', true)
  const [karto, parto] = [
    await add('Karto', { others: ['Sembunyi'] }),
    await add('Parto', { others: ['Pindah'] }),
  ]
  await post('budi', 'individu/sealIndividu', {
    individu_id: karto.others[0]?.individu_id,
    diminta_oleh: 'diri',
  })
  await move(parto.others[0]?.individu_id ?? '', false)
  await regency.testDb.owner.query(
    `update anggota_keluarga set sampai = '2026-11-20', dari = '2026-01-01' where sampai is not null`,
  )
  const { anggaran_id, program } = await decreeFor(regency, 'rina', [karto, parto], {
    bulan_pertama: 12,
    jumlah_tahap: 1,
  })
  await post('rina', 'anggaran/openTahapDesa', { anggaran_id, nomor_tahap: 1 })
  const penerima_tunai = [karto, parto].map(({ individu_id }) => ({
    tercantum_id: individu_id,
    hasil_tunai: 'tidak_diambil',
  }))
  await post('rina', 'anggaran/recordTunai', {
    anggaran_id,
    periode: MONTH,
    tanggal_serah: '2026-12-28',
    penerima_tunai,
  })
  for (const { individu_id } of [karto, parto]) await reportDeath(regency, individu_id, '2026-12-28')
  assert.deepEqual((await sumUp(program)).slice(0, 3), [0, 600, 0])
})

for (const [way, isAlone, hasList] of listInTurn(0, WAYS))
  test(`${way}: a lone death is counted at once, and her pages and findings say what became of her aid`, async (t) => {
    const { regency, add, decide, take, report, sumUp, read } = await createDesk(t, 'BPNT', isAlone)
    const [back, silent, paid] = [await add('Kembali'), await add('Senyap'), await add('Lunas')]
    const widower = await add('Duda', { others: ['Anak Duda'] })
    await decide(MONTH)
    if (hasList) await take()
    await report([back, 'dikembalikan', 200_000], [paid, 'dibayar', 200_000], [widower, 'dibayar', 200_000])
    const takeRecounts = async (): Promise<number | null> =>
      (
        await regency.testDb.owner.query(`delete from graphile_worker._private_jobs where key ^@ $1`, [
          RECOUNT_JOB,
        ])
      ).rowCount
    const readText = async (path: string): Promise<string> =>
      textOf(await read(path), ' ').replaceAll(/\s+/g, ' ')
    await takeRecounts()
    await reportDeath(regency, back.individu_id, '2026-12-05')
    const recounts = await takeRecounts()
    await regency.testDb.setJam('2027-01-10T09:00:00+07:00')
    for (const one of [silent, widower]) await reportDeath(regency, one.individu_id, '2027-01-05')
    const sums = await sumUp()
    const page = await readText(`keluarga/${back.individu_id}?keperluan=diperiksa`)
    const own = await readText(`individu/${back.individu_id}?keperluan=diperiksa`)
    const unreported = await readText(`program/BPNT/temuan?periode=${MONTH}&jenis=tanpa_kabar`)
    assert.equal(recounts, 1)
    assert.deepEqual(sums, [400, 200, 200, 'tanpa_kabar 1'])
    for (const text of [page, own]) {
      assert.match(text, /\(BPNT\) (keluarganya )?berakhir/)
      assert.doesNotMatch(text, /Ikut pindah/)
    }
    if (hasList) assert.match(page, /Gugur .*\(BPNT\) Desember 2026 Rp200\.000 Rp0 Rp200\.000/)
    assert.match(await readText(`keluarga/${widower.individu_id}?keperluan=diperiksa`), RECEIVES)
    assert.match(unreported, /Senyap.*Meninggal 5 Januari 2027/)

    await reportAlive(regency, back.individu_id)
    await takeRecounts()
    await send(regency, 'hendra', confirmCatatan, { catatan_dipilih: [uuidFrom('hidup', back.individu_id)] })
    assert.equal(await takeRecounts(), 1)
    assert.match(await readText(`keluarga/${back.individu_id}?keperluan=diperiksa`), RECEIVES)
  })
