import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { test, type TestContext } from 'node:test'
import { Logger, runOnce } from 'graphile-worker'
import { decreeFor } from '../../../../test/support/aid/anggaran.ts'
import type { Family } from '../../../../test/support/aid/jawaban.ts'
import { createMitra, createMitraApp } from '../../../../test/support/aid/mitra.ts'
import { createOffice, ELDER } from '../../../../test/support/aid/paying-office.ts'
import { openCase } from '../../../../test/support/browser.ts'
import { sendOffice } from '../../../../test/support/cases.ts'
import { findCard } from '../../../../test/support/citizen/aid-page.ts'
import { caseWeb } from '../../../../test/support/citizen/case-web.ts'
import { createSampleApp } from '../../../../test/support/citizen/citizen-app.ts'
import { textOf } from '../../../../test/support/pages/visitor.ts'
import { reportDeath } from '../../../../test/support/records/kematian.ts'
import { act, actor, appointElsewhere } from '../../../../test/support/regency.ts'
import { enqueueRecount, RECOUNT_JOB } from '../../../core/kepesertaan/enqueue-recount.ts'
import { taskListOf } from '../../../main/worker/worker.ts'
import { openAkses } from '../../../records/individu/akses.ts'
import { recordPerkawinan } from '../../../records/individu/events/family-events.ts'
import { openTahap } from '../../anggaran/open-tahap.ts'
import { recordPembayaran } from '../laporan/record-pembayaran.ts'
import { openBook } from './book.ts'
import { findStale } from './find-stale.ts'
import { reconcile } from './reconcile.ts'
import { runRecount } from './recount.ts'
import { findScheme } from './scheme.ts'
import { isInTurn } from '../../../../test/support/turns.ts'

const HEAD = 'nik,periode,tanggal,jumlah,keadaan,nik_pengganti,nik_ahli_waris,program'

/** The cells of `HEAD`. Without a status it is paid. */
type Row = [
  nik: string,
  periode: string,
  tanggal: string,
  jumlah: number,
  keadaan?: string,
  pengganti?: string,
  ahliWaris?: string,
]

async function openOffice(t: TestContext, program: 'PKH' | 'BPNT', isAlone: boolean) {
  const office = await createOffice(t, program, isAlone)
  const { regency, ask } = office
  const formatTable = (rows: Row[], kode: string = program): string =>
    [
      HEAD,
      ...rows.map(([nik, periode, tanggal, jumlah, keadaan = 'dibayar', pengganti = '', ahliWaris = '']) =>
        [nik, periode, tanggal, jumlah, keadaan, pengganti, ahliWaris, kode].join(),
      ),
    ].join('\n')
  const put = (rows: Row[], kode?: string): Promise<string> =>
    regency.setara.berkas.put(Buffer.from(formatTable(rows, kode)), 'expires')
  return {
    ...office,
    formatTable,
    put,
    async upload(time: string, rows: Row[], kode?: string): Promise<void> {
      await regency.testDb.setJam(`${time}:00+07:00`)
      const sent = {
        peristiwa_id: randomUUID(),
        berkas_pembayaran: await put(rows, kode),
        bacaan: { 'semua.ralat': 'tidak' },
      }
      const { statusCode, body } = await ask('agus', 'POST', '/api/v1/pembayaran/recordPembayaran', sent)
      assert.equal(statusCode, 200, body)
    },
    /** What a family was paid for a period, and its open findings. */
    read: ({ keluarga_id }: Family, month: string, kode: string = program): Promise<string> =>
      act(regency, 'hendra', async (own) => {
        const book = await openBook(own, (await findScheme(own, '3201', kode)) ?? assert.fail(), [month])
        const lines = await reconcile(own, book, [keluarga_id])
        const said = lines.flatMap(({ paid, findings }) => [
          paid,
          ...findings.flatMap(({ jenis, jumlah, putusan }) => (putusan ? [] : `${jenis} ${jumlah}`)),
        ])
        return said.join(', ')
      }),
    async oweAgain({ individu_id }: Family, periode: string): Promise<void> {
      const sent = { peristiwa_id: randomUUID(), individu_id, program, periode, putusan_susulan: 'terutang' }
      for (const who of ['hendra', 'budi'] as const) {
        const { statusCode, body } = await ask(who, 'POST', '/api/v1/penerima/decideSusulan', sent)
        assert.ok(statusCode < 300, body)
      }
    },
  }
}

const widowOf = ({ others: [widow] }: Family): string => widow?.nik ?? assert.fail()

// each turn has both programmes, and both ways
for (const [program, isAlone, whole, first, turn] of [
  ['BPNT', true, 200_000, '2026-12', 0],
  ['BPNT', false, 200_000, '2026-12', 1],
  ['PKH', true, 600_000, '2026-10', 1],
  ['PKH', false, 600_000, '2026-10', 0],
] as const) {
  const aid = `${isAlone ? 'recorded' : 'decided'} ${program}`

  if (isInTurn(0, turn))
    test(`${aid}: what reaches the widow is no finding, and what stays with her late husband is one`, async (t) => {
      const { add, decide, take, upload, read, oweAgain, regency } = await openOffice(t, program, isAlone)
      const couple = (nama: string): Promise<Family> => add(nama, { head: ELDER, others: [`Janda ${nama}`] })
      const [failed, returned, part] = [await couple('Gagal'), await couple('Retur'), await couple('Separuh')]
      const [replaced, kept, again] = [await couple('Ganti'), await couple('Tetap'), await couple('Lagi')]
      const inherited = await couple('Waris')
      await decide('2026-12')
      const acuan = (await take()).find((row) => row['nama_lengkap'] === 'Tetap')?.['acuan'] ?? ''
      for (const { individu_id } of [failed, returned, part, replaced, kept, again, inherited])
        await reportDeath(regency, individu_id, '2026-12-20')
      await upload('2026-12-28T10:00', [
        [failed.nik, first, '2026-12-22', whole, 'gagal_omspan'],
        [again.nik, first, '2026-12-22', whole, 'gagal_omspan'],
        [returned.nik, first, '2026-12-22', whole],
        [returned.nik, first, '2026-12-23', whole, 'dikembalikan'],
        [part.nik, first, '2026-12-19', whole],
        [part.nik, first, '2026-12-23', whole / 2, 'dikembalikan'],
        [replaced.nik, first, '2026-12-22', whole, 'dibayar', widowOf(replaced)],
        [inherited.nik, first, '2026-12-22', whole, 'dibayar', '', widowOf(inherited)],
        [acuan, first, '2026-12-22', whole],
      ])
      for (const family of [failed, returned, part, again]) await oweAgain(family, first)
      await decide('2027-01')
      await take()
      const arrears = (await take('susulan')).map((row): Row => {
        const who =
          { 'Janda Retur': row['nik'], 'Janda Lagi': again.nik }[row['nama_lengkap'] ?? ''] ?? row['acuan']
        return [who ?? '', row['periode'] ?? '', '2027-01-29', Number(row['jumlah_tahap'] || row['jumlah'])]
      })
      await upload('2027-01-30T10:00', arrears)
      for (const family of [failed, returned, part, replaced, inherited])
        assert.equal(await read(family, first), `${whole}`, family.nama)
      for (const family of [kept, again])
        assert.equal(await read(family, first), `${whole}, meninggal ${whole}`, family.nama)
    })

  if (isInTurn(1, turn))
    test(`${aid}: parts that add up are no finding, and anything more is one`, async (t) => {
      const { add, decide, take, upload, read } = await openOffice(t, program, isAlone)
      const elder = (nama: string): Promise<Family> => add(nama, { head: ELDER })
      const [halves, unequal] = [await elder('Paruh'), await elder('Timpang')]
      const [twice, thrice] = [await elder('Ganda'), await elder('Tiga')]
      await decide('2026-12')
      await take()
      const half = whole / 2
      await upload('2026-12-28T10:00', [
        [halves.nik, first, '2026-12-10', half],
        [unequal.nik, first, '2026-12-20', whole / 4],
        [twice.nik, first, '2026-12-10', whole],
        [thrice.nik, first, '2026-12-10', half],
        [thrice.nik, first, '2026-12-11', half],
      ])
      const isUnknown = isAlone && program === 'PKH'
      assert.equal(await read(halves, first), isUnknown ? `${half}` : `${half}, kurang ${half}`)
      await upload('2026-12-28T11:00', [
        [halves.nik, first, '2026-12-20', half],
        [unequal.nik, first, '2026-12-10', (whole * 3) / 4],
        [twice.nik, '2026-12', '2026-12-20', whole],
        [thrice.nik, first, '2026-12-20', half],
      ])
      for (const family of [halves, unequal]) assert.equal(await read(family, first), `${whole}`, family.nama)
      assert.equal(await read(twice, first), `${2 * whole}, dua_kali ${whole}`)
      assert.equal(await read(thrice, first), `${3 * half}, dua_kali ${half}`)
    })

  if (isInTurn(2, turn))
    test(`${aid}: what both of a mover's regencies pay is a finding, whichever comes first`, async (t) => {
      const { add, decide, take, upload, read, move, readElsewhere, regency } = await openOffice(
        t,
        program,
        isAlone,
      )
      const [early, late] = [await add('Dini', { head: ELDER }), await add('Lambat', { head: ELDER })]
      await decide('2026-12')
      await take()
      for (const { individu_id } of [early, late]) await move(individu_id, true)
      await upload('2027-01-03T10:00', [[early.nik, '2027-01', '2027-01-03', whole]])
      assert.equal(await read(early, '2027-01'), `${whole}`, 'so far she is paid once')
      await decide('2027-01')
      await runRecount(regency.setara, actor('sistem'), {})
      assert.equal((await readElsewhere('2027-01')).length, 2)
      if (isAlone) {
        const [stale] = await act(regency, 'sistem', (own) => findStale(own, '3201'))
        assert.ok(stale?.sources.has('2027-01'), 'the old regency counts the period again')
      }
      await upload('2027-01-28T10:00', [[late.nik, '2027-01', '2027-01-28', whole]])
      for (const family of [early, late])
        assert.equal(await read(family, '2027-01'), `${whole}, tanpa_hak ${whole}`, family.nama)
    })
}

for (const isAlone of [true, false])
  test(`a ${isAlone ? 'recorded' : 'decided'} quarter that was paid without a list is a finding once her new regency orders it`, async (t) => {
    const { add, decide, upload, read, move, readElsewhere } = await openOffice(t, 'PKH', isAlone)
    const siti = await add('Siti', { head: ELDER })
    await decide('2027-01')
    await upload('2027-01-28T09:11', [[siti.nik, '2027-01', '2027-01-20', 600_000]])
    await move(siti.individu_id, true)
    assert.equal(await read(siti, '2027-01'), '600000')
    await decide('2027-02')
    assert.deepEqual(await readElsewhere('2027-02'), [isAlone ? 'Siti ' : 'Siti 600000'])
    assert.equal(await read(siti, '2027-01'), '600000, tanpa_hak 600000')
  })

test('a month that her old regency has ordered and paid is paid twice once the new one reports it too', async (t) => {
  const { add, decide, pay, move, read, put, regency } = await openOffice(t, 'BPNT', true)
  const siti = await add('Siti')
  await decide('2026-12')
  await pay()
  await move(siti.individu_id, true)
  assert.equal(await read(siti, '2026-12'), '200000')
  await sendOffice(
    regency,
    await appointElsewhere(regency, 'warno', '3301', 'kepala_opd'),
    recordPembayaran,
    {
      peristiwa_id: randomUUID(),
      berkas_pembayaran: await put([[siti.nik, '2026-12', '2026-12-28', 200_000]]),
    },
  )
  assert.equal(await read(siti, '2026-12'), '200000, dua_kali 200000')
})

test('a mover who marries into a family that was paid there was not paid twice', async (t) => {
  const { add, decide, pay, move, read, regency } = await openOffice(t, 'BPNT', true)
  const [siti, joko] = [await add('Siti'), await add('Joko')]
  await decide('2026-12')
  await move(joko.individu_id, true)
  await pay()
  await move(siti.individu_id, true)
  const warno = await appointElsewhere(regency, 'warno', '3301', 'kepala_opd')
  const table = `${HEAD}\n${joko.nik},2026-12,2026-12-28,200000,dibayar,,,BPNT`
  const berkas_pembayaran = await regency.setara.berkas.put(Buffer.from(table), 'expires')
  await sendOffice(regency, warno, recordPembayaran, { peristiwa_id: randomUUID(), berkas_pembayaran })
  const { rows } = await regency.testDb.owner.query(
    `select individu_id from individu where kode_kabkota = '3301' and nama_lengkap = 'Siti'`,
  )
  const wedding = { individu_id: rows[0].individu_id, nomor_pasangan: joko.nik, tinggal: 'keluarga_pasangan' }
  await sendOffice(regency, await appointElsewhere(regency, 'wati', '3301'), recordPerkawinan, {
    ...wedding,
    peristiwa_id: randomUUID(),
    mulai: '2026-12-28',
    bukti: 'Buku nikah dilihat.',
  })
  assert.equal(await read(siti, '2026-12'), '200000')
})

test('halves that could each be a whole are parts only by the members on record, or by the quarter before', async (t) => {
  const { add, decide, take, upload, read, formatTable, regency } = await openOffice(t, 'PKH', true)
  const toddler = { head: { tanggal_lahir: '2024-01-01' }, others: ['Ibu Balita'] }
  const [known, blank] = [await add('Balita', toddler), await add('Kosong')]
  const [less, monthly] = [await add('Kurang', { ...toddler, others: ['Ibu Kurang'] }), await add('Bulanan')]
  const twins = await add('Kembar', { ...toddler, others: ['Ibu Kembar', 'Adik Kembar'] })
  await regency.testDb.owner.query(
    `update individu set tanggal_lahir = '2024-01-01' where individu_id = $1`,
    [twins.others[1]?.individu_id],
  )
  await decide('2026-12')
  await take()
  await upload('2026-12-28T10:00', [
    [less.nik, '2026-07', '2026-08-10', 375_000],
    [monthly.nik, '2026-10', '2026-10-10', 250_000],
    [monthly.nik, '2026-11', '2026-11-10', 250_000],
  ])
  assert.equal(await read(monthly, '2026-10'), '500000')
  // the ministry may know only one of the twins, and then has paid her twice
  await upload(
    '2026-12-28T11:00',
    ['10', '20'].map((day): Row => [twins.nik, '2026-10', `2026-12-${day}`, 750_000]),
  )
  assert.equal(await read(twins, '2026-10'), '1500000, dua_kali 750000')
  const halves = [known, blank, less].flatMap(({ nik }) =>
    ['10', '20'].map((day): Row => [nik, '2026-10', `2026-12-${day}`, 375_000]),
  )
  const key = await createMitra(
    regency,
    {
      kode_mitra: 'pos',
      program_mitra: ['PKH'],
      hari_terakhir: '2027-10-31',
    },
    true,
  )
  const answer = await createMitraApp(regency).inject({
    method: 'POST',
    url: '/mitra/pembayaran',
    headers: { authorization: `Bearer ${key}`, 'content-type': 'text/csv' },
    payload: formatTable([...halves, [monthly.nik, '2026-12', '2026-12-10', 250_000]]),
  })
  assert.deepEqual(answer.json().daftar_temuan?.[0]?.baris, [4, 5, 6, 7], answer.body)
  for (const family of [known, monthly]) assert.equal(await read(family, '2026-10'), '750000', family.nama)
  for (const family of [blank, less]) assert.equal(await read(family, '2026-10'), '750000, dua_kali 375000')
})

test('a local round in two parts reads as partly paid, and then as paid; a widow may replace its payee', async (t) => {
  const { add, upload, read, regency } = await openOffice(t, 'BPNT', true)
  const app = createSampleApp({ cases: caseWeb(regency.setara) })
  t.after(() => app.close())
  await regency.testDb.setJam('2026-12-01T09:00:00+07:00')
  const [siti, karto] = [await add('Siti'), await add('Karto', { others: ['Janda Karto'] })]
  const living = await add('Hidup', { others: ['Istri Hidup'] })
  const terms = { bulan_pertama: 12, jumlah_tahap: 1 }
  const { anggaran_id, program } = await decreeFor(regency, 'budi', [siti, karto, living], terms)
  const opening = { anggaran_id, peristiwa_id: randomUUID(), nomor_tahap: 1 }
  for (const who of ['budi', 'hendra'] as const) await sendOffice(regency, who, openTahap, opening)
  await reportDeath(regency, karto.individu_id, '2026-12-01')
  const ids = { perkara_id: randomUUID(), peristiwa_id: randomUUID(), individu_id: siti.individu_id }
  const [made] = await act(regency, 'budi', (own) =>
    openAkses.take(own, [{ ...ids, ke: 'diserahkan', dikenal: 'KTP-nya dilihat.' }]),
  )
  const ticket = { tiket: made?.hasil?.tiket ?? '', pin: made?.hasil?.pin ?? '' }
  const readCard = async (): Promise<string> => findCard((await openCase(app, ticket)).body, program)
  await upload('2026-12-05T10:00', [[siti.nik, '2026-12', '2026-12-04', 150_000]], program)
  assert.match(await readCard(), /Desember 2026 dibayar sebagian.*Rp150\.000/s)
  const replaced = [karto, living].map(
    (one): Row => [one.nik, '2026-12', '2026-12-09', 300_000, 'dibayar', widowOf(one)],
  )
  await upload('2026-12-10T10:00', [[siti.nik, '2026-12', '2026-12-09', 150_000], ...replaced], program)
  assert.match(await readCard(), /Desember 2026 sudah dibayar.*Rp300\.000/s)
  for (const family of [siti, karto]) assert.equal(await read(family, '2026-12', program), '300000')
  assert.equal(await read(living, '2026-12', program), '300000, pengambil_lain 300000')
})

test('a payment without a day is not dated by its neighbours, neither against a death nor on a page', async (t) => {
  const { add, decide, take, upload, read, ask, regency } = await openOffice(t, 'BPNT', true)
  const [before, early, late] = [await add('Lama'), await add('Awal'), await add('Akhir')]
  const dated = await add('Tepat')
  await decide('2026-12')
  await take()
  await reportDeath(regency, before.individu_id, '2026-11-20')
  await reportDeath(regency, early.individu_id, '2026-12-05')
  await reportDeath(regency, late.individu_id, '2026-12-15')
  const undated = [before.nik, early.nik, late.nik, '3201015708619999'].map(
    (nik): Row => [nik, '2026-12', '1970-01-01', 200_000],
  )
  await upload('2026-12-28T10:00', [[dated.nik, '2026-12', '2026-12-11', 200_000], ...undated])
  assert.match(await read(before, '2026-12'), /, meninggal 200000/)
  for (const family of [early, late]) {
    assert.match(await read(family, '2026-12'), /dicatat_meninggal 200000/)
    assert.doesNotMatch(await read(family, '2026-12'), /, meninggal/)
  }
  const findings = '/petugas/program/BPNT/temuan?periode=2026-12&kode_kabkota=3201&jenis='
  for (const url of [`${findings}meninggal`, `${findings}tanpa_hak`]) {
    const { body } = await ask('hendra', 'GET', url)
    assert.match(body, /tanggal tidak diketahui/, url)
    assert.doesNotMatch(body, /11 Desember 2026/, url)
  }
})

test('halves of a quarter whose amount has changed are parts, and the new amount twice is not', async (t) => {
  const { add, decide, take, upload, read, regency } = await openOffice(t, 'PKH', true)
  const elder = async (nama: string, born: string): Promise<Family> => {
    const family = await add(nama, { head: ELDER, others: [`Kerabat ${nama}`] })
    await regency.testDb.owner.query(
      `with born as (update individu set tanggal_lahir = $2 where individu_id = $1)
       update anggota_keluarga set dari = $2 where individu_id = $1`,
      [family.others[0]?.individu_id, born],
    )
    return family
  }
  // an elder gets Rp600,000, and a child under seven Rp750,000
  const [baby, twice] = [await elder('Lahir', '2026-08-15'), await elder('Ganda', '2026-08-15')]
  const [learnt, unknown] = [await elder('Tahu', '2024-01-01'), await elder('Lain', '2026-08-15')]
  const [grown, same] = [await elder('Besar', '2019-08-15'), await elder('Tetap', '1990-01-01')]
  const cases: [Family, before: number, each: number, expected: string][] = [
    [baby, 600_000, 675_000, '1350000'],
    [twice, 600_000, 1_350_000, '2700000, dua_kali 1350000'],
    // the ministry has learnt of the toddler only now, or counts somebody whom the register doesn't
    [learnt, 600_000, 675_000, '1350000'],
    [unknown, 750_000, 750_000, '1500000'],
    [await elder('Dini', '2026-08-15'), 1_350_000, 1_050_000, '2100000, dua_kali 1050000'],
    [grown, 1_350_000, 600_000, '1200000, dua_kali 600000'],
    [same, 600_000, 600_000, '1200000, dua_kali 600000'],
  ]
  await decide('2026-12')
  await take()
  await upload(
    '2026-12-28T10:00',
    cases.flatMap(([{ nik }, before, each]): Row[] => [
      [nik, '2026-07', '2026-08-10', before],
      [nik, '2026-10', '2026-12-10', each],
      [nik, '2026-10', '2026-12-20', each],
    ]),
  )
  const found: string[] = []
  for (const [family] of cases) found.push(await read(family, '2026-10'))
  assert.deepEqual(
    found,
    cases.map((one) => one[3]),
  )
})

test('a payment for a month without a rule is counted, and a programme that fails stops no other', async (t) => {
  const { add, decide, pay, move, upload, ask, regency } = await openOffice(t, 'BPNT', true)
  const { owner } = regency.testDb
  const [siti, mover] = [await add('Siti'), await add('Pindah')]
  await decide('2026-12')
  await pay()
  await move(mover.individu_id, true)
  await upload('2027-01-10T10:00', [[siti.nik, '2027-01', '2027-01-09', 300_000]], 'BLT_DESA')
  const readPaid = async (): Promise<string[]> =>
    (
      await owner.query(`select concat_ws(' ', program, periode, isi ->> 'paid') as paid from rekonsiliasi
        where lengkap and kode_kabkota = '3201' and (isi ->> 'paid')::int > 0 order by 1`)
    ).rows.map(({ paid }) => paid)
  /** The job's third attempt, after which a failure is shown. */
  const runQueued = async (): Promise<void> => {
    await owner.query('delete from graphile_worker._private_jobs')
    await act(regency, 'sistem', (own) => enqueueRecount(own, '3201'))
    await owner.query('update graphile_worker._private_jobs set attempts = 2')
    const jobs = taskListOf({
      [RECOUNT_JOB]: { run: (isi) => runRecount(regency.setara, actor('sistem'), isi) },
    })
    await runOnce(
      {
        connectionString: regency.testDb.url('setara_pekerja'),
        logger: new Logger(() => () => {}),
        noHandleSignals: true,
      },
      jobs,
    )
  }
  const all = ['BLT_DESA 2027-01 300000', 'BPNT 2026-12 400000']
  for (const broken of ['BLT_DESA', 'BPNT']) {
    await owner.query('delete from rekonsiliasi')
    await owner.query(`alter table rekonsiliasi add constraint rusak check (program <> '${broken}')`)
    await runQueued().finally(() => owner.query('alter table rekonsiliasi drop constraint rusak'))
    const { body } = await ask('agus', 'GET', '/petugas/kantor')
    assert.match(
      textOf(body, ' '),
      /Mencocokkan pembayaran.*Gagal 3 kali \(pembayaran\.rekonsiliasi 23514\)/s,
    )
    assert.deepEqual(
      await readPaid(),
      all.filter((one) => !one.startsWith(broken)),
    )
  }
  await runRecount(regency.setara, actor('sistem'), {})
  assert.deepEqual(await readPaid(), all)
})
