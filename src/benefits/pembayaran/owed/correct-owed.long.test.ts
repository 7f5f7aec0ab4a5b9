import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { test, type TestContext } from 'node:test'
import { createFamily, type Family } from '../../../../test/support/aid/jawaban.ts'
import { createOffice, ELDER, listAmounts } from '../../../../test/support/aid/paying-office.ts'
import { act, actor, DESA } from '../../../../test/support/regency.ts'
import { compareLedger } from '../../log/compare/compare-ledger.ts'
import { decreeFor } from '../../../../test/support/aid/anggaran.ts'
import { openCase, Reader, sesiOf } from '../../../../test/support/browser.ts'
import { createWholeApp } from '../../../../test/support/whole-app.ts'
import { createOfficeApp, doorsOf, postForm } from '../../../../test/support/office-client.ts'
import { seal } from '../../../../test/support/twin/people.ts'
import { reportDeath } from '../../../../test/support/records/kematian.ts'
import { direct } from '../../../../test/guards/guard.ts'
import { openAkses } from '../../../records/individu/akses.ts'

const WORDS = 'Tiga ralat bersilangan, dihitung ulang dengan tangan.'
const PATH = 'pembayaran/resolveTemuan'

async function createDesk(t: TestContext, program: 'PKH' | 'BPNT', isAlone = false) {
  const office = await createOffice(t, program, isAlone)
  /** Without an amount it undoes. */
  const inputOf = ({ individu_id }: Family, periode: string, rupiah_hak?: number) => ({
    program,
    periode,
    individu_id,
    jenis_temuan: 'hak_keliru',
    ...(rupiah_hak === undefined ? { jawaban_temuan: 'dibuka' } : { jawaban_temuan: 'diralat', rupiah_hak }),
    keterangan_temuan: WORDS,
  })
  return {
    ...office,
    inputOf,
    async set(...asked: Parameters<typeof inputOf>): Promise<void> {
      const peristiwa_id = await office.post('budi', PATH, inputOf(...asked))
      await office.post('hendra', PATH, { ...inputOf(...asked), peristiwa_id })
    },
    async refuse(input: object): Promise<string> {
      const answer = await office.ask('budi', 'POST', `/api/v1/${PATH}`, {
        peristiwa_id: randomUUID(),
        ...input,
      })
      assert.notEqual(answer.statusCode, 200, answer.body)
      return answer.body
    },
    async totals(periode: string): Promise<unknown[]> {
      const { rows } = await office.regency.testDb.owner.query(
        'select isi from rekonsiliasi where lengkap and program = $1 and periode = $2',
        [program, periode],
      )
      const { owed, paid, excess, outstanding, open } = rows[0].isi
      return [owed, paid, excess, outstanding, open.map(({ jenis }: { jenis: string }) => jenis).toSorted()]
    },
  }
}

test('a quarter falls before its order, rises after it once, and is an excess when it falls after payment', async (t) => {
  const { add, decide, set, pay, take, account, totals, regency, ask } = await createDesk(t, 'PKH')
  const [ani, cici, dedeh] = [
    await add('Ani', { head: ELDER }),
    await add('Cici', { head: ELDER }),
    await add('Dedeh', { head: ELDER }),
  ]
  await decide('2027-01')
  await set(ani, '2027-02', 400_000)
  await set(dedeh, '2027-01', 0)
  await set(dedeh, '2027-01')
  assert.deepEqual(await pay(), ['Ani 400000', 'Cici 600000', 'Dedeh 600000'])
  assert.deepEqual(await account(ani, '2027-01'), [400_000, 0, 0])

  await set(cici, '2027-01', 900_000)
  await set(cici, '2027-01', 850_000)
  await set(ani, '2027-01')
  await set(dedeh, '2027-01', 500_000)
  assert.deepEqual(listAmounts(await take()), ['Ani 400000', 'Cici 600000', 'Dedeh 600000'], 'a copy')
  assert.deepEqual(await pay('susulan'), ['Ani 200000', 'Cici 250000'])
  assert.deepEqual(await account(cici, '2027-01'), [850_000, 0, 0])
  assert.deepEqual(await totals('2027-01'), [1_950_000, 2_050_000, 100_000, 0, ['lebih']])

  await decide('2027-02')
  assert.deepEqual(await take('susulan'), [])
  await set(cici, '2027-01')
  await set(dedeh, '2027-01')
  assert.deepEqual(await account(cici, '2027-01'), [600_000, 0, 250_000])
  assert.deepEqual(await account(dedeh, '2027-01'), [600_000, 0, 0])
  await decide('2027-04')
  assert.deepEqual(listAmounts(await take()), ['Ani 600000', 'Cici 600000', 'Dedeh 600000'])

  const family = await ask('budi', 'GET', `/petugas/keluarga/${ani.individu_id}?keperluan=dilayani`)
  assert.match(family.body, /diralat oleh dua petugas.*Rp400\.000 untuk tahap ini/s)
  assert.deepEqual(await act(regency, 'sistem', (own) => compareLedger(own, '3201')), [])
  await regency.testDb.owner.query(
    'update hak_putusan set nilai_enc = pokok_enc where nomor = 2 and not batal',
  )
  assert.match((await act(regency, 'sistem', (own) => compareLedger(own, '3201'))).join(), /putusan hak PKH/)
})

test('recorded food aid is corrected before any list, and a row of Rp0 comes back as an arrear', async (t) => {
  const { add, decide, set, pay, take, account } = await createDesk(t, 'BPNT', true)
  const [ani, cici] = [await add('Ani'), await add('Cici')]
  await decide('2026-12')
  await set(ani, '2026-12', 0)
  await set(cici, '2026-12', 150_000)
  assert.deepEqual(listAmounts(await take()), ['Ani 0', 'Cici 150000'])
  assert.deepEqual(await account(cici, '2026-12'), [150_000, 150_000, 0])
  await set(ani, '2026-12')
  assert.deepEqual(listAmounts(await take()), ['Ani 0', 'Cici 150000'], 'a copy')
  assert.deepEqual(await pay('susulan'), ['Ani 200000'])
  assert.deepEqual(await account(ani, '2026-12'), [200_000, 0, 0])
  await decide('2027-01')
  assert.deepEqual(listAmounts(await take('perubahan')), ['Ani 200000', 'Cici 200000'])
})

test('a failure that was sent again at a lower amount is topped up when that is undone', async (t) => {
  const { regency, add, decide, set, pay, take, post, account } = await createDesk(t, 'BPNT', true)
  const ani = await add('Ani')
  await decide('2026-12')
  await take()
  const table = `nik,program,periode,keadaan,tanggal\n${ani.nik},BPNT,2026-12,gagal_omspan,2026-12-28`
  await post('agus', 'pembayaran/recordPembayaran', {
    berkas_pembayaran: await regency.setara.berkas.put(Buffer.from(table), 'expires'),
  })
  await set(ani, '2026-12', 150_000)
  const again = {
    individu_id: ani.individu_id,
    program: 'BPNT',
    periode: '2026-12',
    putusan_susulan: 'terutang',
  }
  const peristiwa_id = await post('hendra', 'penerima/decideSusulan', again)
  await post('budi', 'penerima/decideSusulan', { ...again, peristiwa_id })
  assert.deepEqual(await pay('susulan'), ['Ani 150000'])
  await set(ani, '2026-12')
  await decide('2027-01')
  assert.deepEqual(await pay('susulan'), ['Ani 50000'])
  assert.deepEqual(await account(ani, '2026-12'), [200_000, 0, 0])
})

test('recorded PKH, whose amount only the bank’s report shows, is raised by the difference', async (t) => {
  const { add, decide, set, pay, take, post, account, regency } = await createDesk(t, 'PKH', true)
  const ani = await add('Ani')
  await decide('2027-01')
  await take()
  const table = `nik;program;periode;keadaan;tanggal;jumlah\n${ani.nik};PKH;2027-01;dibayar;2027-01-28;600000`
  const berkas_pembayaran = await regency.setara.berkas.put(Buffer.from(table), 'expires')
  await post('agus', 'pembayaran/recordPembayaran', { berkas_pembayaran })
  await set(ani, '2027-01', 750_000)
  assert.deepEqual(await pay('susulan'), ['Ani 150000'])
  assert.deepEqual(await account(ani, '2027-01'), [750_000, 0, 0])
})

test('a month that left a recipient out is one arrear, and a set amount outlasts the ledger’s own correction', async (t) => {
  const { add, decide, set, pay, account, regency } = await createDesk(t, 'BPNT')
  const ani = await add('Ani')
  await decide('2027-01')
  await pay()
  const cici = await add('Cici')
  await decide('2027-02')
  await pay()
  await set(cici, '2027-01', 200_000)
  assert.deepEqual(await pay('susulan'), ['Cici 200000'])
  assert.deepEqual(await account(cici, '2027-01'), [200_000, 0, 0])

  await set(ani, '2027-01', 150_000)
  await reportDeath(regency, ani.individu_id, '2026-12-31')
  assert.deepEqual(await account(ani, '2027-01'), [150_000, 0, 50_000])
  await set(ani, '2027-01')
  assert.deepEqual(await account(ani, '2027-01'), [0, 0, 200_000])
})

test('officers find the form, the auditor reads their words, and the family a fixed reason that it may contest', async (t) => {
  const { add, decide, set, pay, account, regency, ask, post, inputOf } = await createDesk(t, 'BPNT')
  const [ani, cici] = [await add('Ani'), await add('Cici')]
  await decide('2027-01')
  await pay()
  const read = async (who: Parameters<typeof ask>[0], url: string): Promise<string> => {
    const { statusCode, body } = await ask(who, 'GET', url.replaceAll('&amp;', '&'))
    assert.equal(statusCode, 200, body)
    return body
  }
  const linkIn = (body: string, part: string): string =>
    new RegExp(`href="(/petugas/pembayaran/resolveTemuan[^"]*${part}[^"]*)"`).exec(body)?.[1] ?? 'no link'
  const family = await read('budi', `/petugas/keluarga/${ani.individu_id}?keperluan=dilayani`)
  assert.match(await read('budi', linkIn(family, 'hak_keliru')), /name="periode".*name="rupiah_hak"/s)
  const unused = { temuan_id: '', tahap_temuan: '', rupiah_kurang: '' }
  const fields = { ...inputOf(ani, '2027-01', 0), ...unused, rupiah_hak: '0', peristiwa_id: randomUUID() }
  await postForm(createOfficeApp(doorsOf(regency)), 'budi', `/petugas/${PATH}`, fields)
  assert.deepEqual(await account(ani, '2027-01'), [200_000, 0, 0], 'one officer')
  await post('hendra', PATH, { ...inputOf(ani, '2027-01', 0), peristiwa_id: fields.peristiwa_id })
  assert.deepEqual(await account(ani, '2027-01'), [0, 0, 200_000])
  const findings = await read('budi', '/petugas/program/BPNT/temuan?periode=2027-01&jenis=tanpa_hak')
  const answer = await read('budi', linkIn(findings, 'temuan_id'))
  assert.match(await read('budi', linkIn(answer, 'hak_keliru')), /Hak semula.*Rp200\.000.*Batalkan ralat/s)

  const opening = { perkara_id: randomUUID(), peristiwa_id: randomUUID(), individu_id: ani.individu_id }
  const [made] = await act(regency, 'budi', (own) =>
    openAkses.take(own, [{ ...opening, ke: 'diserahkan', dikenal: 'KTP-nya dilihat.' }]),
  )
  const { app } = createWholeApp(regency)
  const { body } = await openCase(app, { tiket: made?.hasil?.tiket ?? '', pin: made?.hasil?.pin ?? '' })
  assert.match(body, /Dua petugas memeriksa bantuan untuk Januari 2027/)
  assert.ok(!body.includes(WORDS))
  const isi = /value="(Saya tidak setuju dengan ralat[^"]*)"/.exec(body)?.[1] ?? ''
  await new Reader(app).post('/kasus/lapor', {
    sesi: sesiOf(body),
    id: randomUUID(),
    kolom: 'lainnya',
    program: 'BPNT',
    isi,
  })
  const { rows } = await regency.testDb.owner.query(
    `select kode as said from kabar where individu_id = $1 and kode = 'jumlah.ralat'
     union all select jenis from perkara where individu_id = $1 and jenis not in ('akses', 'usulan') order by 1`,
    [ani.individu_id],
  )
  assert.deepEqual(
    rows.map(({ said }) => said),
    ['jumlah.ralat', 'perubahan'],
  )

  await set(cici, '2027-01', 100_000)
  const page = '/petugas/program/BPNT?periode=2027-01'
  assert.match(await read('melati', page), new RegExp(`Cici.*Rp200\\.000.*Rp100\\.000.*${WORDS}`, 's'))
  await seal(regency, cici)
  const audited = await read('melati', page)
  assert.ok(!audited.includes('Cici'))
  assert.equal(audited.split(WORDS).length - 1, 1, 'only Ani’s')
})

test('bad input, a missing passkey and one officer alone change nothing', async (t) => {
  const { add, decide, account, regency, post, inputOf, refuse } = await createDesk(t, 'BPNT')
  const ani = await add('Ani')
  await decide('2027-01')
  const asked = inputOf(ani, '2027-01', 100_000)
  assert.match(await refuse({ ...asked, rupiah_hak: 200_001 }), /rupiah_hak/)
  assert.match(await refuse({ ...asked, rupiah_hak: undefined }), /rupiah_hak/)
  assert.match(await refuse({ ...asked, periode: '2027-09' }), /periode/)
  assert.match(await refuse({ ...asked, jenis_temuan: 'lebih' }), /jenis_temuan/)
  assert.match(await refuse(inputOf(ani, '2027-01')), /jawaban_temuan/)
  const { program } = await decreeFor(regency, 'budi', [ani], { bulan_pertama: 1, jumlah_tahap: 1 })
  assert.match(await refuse({ ...asked, program }), /Ubah atau ganti penerima|hak_setempat/)

  const peristiwa_id = await post('budi', PATH, asked)
  await post('budi', PATH, { ...asked, peristiwa_id })
  const { budi, hendra } = regency.petugas
  const forge = (nama: 'budi' | 'hendra', putusan_id: string, petugas_pertama: string) =>
    direct(regency.testDb, actor(nama), [
      [
        `insert into hak_putusan (putusan_id, petugas_pertama, petugas_id, tempat_id, keluarga_id, individu_id, tanda,
         nomor, batal, program, periode, bulan, kode_kabkota)
       values ('${putusan_id}', '${petugas_pertama}', '${regency.petugas[nama]}', '${ani.keluarga_id}', '${ani.keluarga_id}',
         '${ani.individu_id}', '${putusan_id}', 1, true, 'BPNT', '2027-01', '{}', '3201')`,
      ],
    ])
  await assert.rejects(forge('budi', peristiwa_id, budi), { constraint: 'hak_putusan_dua_orang' })
  await assert.rejects(forge('budi', peristiwa_id, hendra), { constraint: 'hak_putusan_diusulkan' })
  await assert.rejects(forge('hendra', randomUUID(), budi), { constraint: 'hak_putusan_diusulkan' })

  await regency.testDb.owner.query(`update installation set jenis = 'nyata'`)
  assert.match(await refuse(asked), /perlu_tanda/)
  await assert.rejects(post('hendra', PATH, { ...asked, peristiwa_id }), /perlu_tanda/)
  const typed = { ...asked, rupiah_hak: '100000', peristiwa_id: randomUUID() }
  const signing = await postForm(
    createOfficeApp(
      doorsOf({
        ...regency,
        setara: { ...regency.setara, asal: { origin: 'http://localhost', rpID: 'localhost' } },
      }),
    ),
    'budi',
    `/petugas/${PATH}`,
    typed,
  )
  assert.match(signing.body, /Yang Anda tandatangani.*Ani.*Rp200\.000.*Rp100\.000/s)
  assert.deepEqual(await account(ani, '2027-01'), [200_000, 200_000, 0])
})

test('a pupil’s year is corrected before its list', async (t) => {
  const { decide, post, regency, ask } = await createDesk(t, 'BPNT', true)
  const ani = await createFamily(regency, 'Ani', DESA, { program: 'PIP', isHeadsOwn: true })
  await decide('2027-01')
  const asked = {
    program: 'PIP',
    periode: '2027-01',
    individu_id: ani.individu_id,
    jenis_temuan: 'hak_keliru',
  }
  const input = { ...asked, jawaban_temuan: 'diralat', rupiah_hak: 225_000, keterangan_temuan: WORDS }
  await post('hendra', PATH, { ...input, peristiwa_id: await post('budi', PATH, input) })
  const list = { program: 'PIP', periode: '2027-01', isi_daftar: 'semua', bentuk: 'csv' }
  const id = await post('hendra', 'penerima/takePenerima', list)
  assert.match((await ask('hendra', 'GET', `/petugas/penerima/${id}/daftar.csv`)).body, /Ani.*225000/)
})
