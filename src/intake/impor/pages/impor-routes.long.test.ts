import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { createImporClient, fileForm, part } from '../../../../test/support/files/impor.ts'
import { act, createRegency, DESA, type OfficerName } from '../../../../test/support/regency.ts'
import { assertDescribed, schemaAt } from '../../../../test/support/pages/described.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { readXlsx } from '../../../../test/support/files/workbook.ts'
import { createPenugasan, createPetugas } from '../../../core/petugas/petugas-store.ts'
import { listUsulan } from '../../usulan/small-acts.ts'
import { handOverImpor } from '../hand-over-impor.ts'
import { describeImpor } from '../describe-impor.ts'
import { COLUMNS } from '../../../core/table/vocabulary/header.ts'
import { takeBackImpor } from '../take-back-impor.ts'
import { IS_FULL } from '../../../../test/support/pairwise.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const client = await createImporClient(regency)
const { app, as, drain, accept, form, get } = client
const countFiles = async () => (await testDb.owner.query('select from berkas')).rowCount
after(async () => {
  await client.close()
  await testDb.close()
})

const CSV = `nik,nama_lengkap,kode_desa,nama_ibu_kandung\n12,Siti Aminah,${DESA},Nur Hasanah\n`
const send = (payload: string | Buffer, nama: OfficerName = 'rina', type = 'text/csv') =>
  app.inject({
    method: 'POST',
    url: '/impor/usulan?nama_berkas=usulan.csv&tanggal=2026-11-21',
    headers: { ...as(nama), 'content-type': type },
    payload,
  })

/** Runs all queued jobs and returns the import's state. */
async function finished(impor_id: string) {
  await drain()
  return (await get(`/impor/${impor_id}`)).json()
}

test('an upload is answered when the file is stored, then imported; the result can be downloaded', async () => {
  const sent = await send(CSV)
  assert.equal(sent.statusCode, 202)
  const { impor_id } = sent.json()
  assert.equal(sent.headers.location, `/impor/${impor_id}`)
  const answer = await finished(impor_id)
  assert.deepEqual([answer.tahap, answer.jumlah, answer.jumlah_tersimpan], ['selesai', 1, 1])
  const csv = await get(`/impor/${impor_id}/hasil.csv`)
  assert.equal(csv.statusCode, 200)
  assert.match(csv.body, /^\ufeffbaris,kode,temuan,"penjelasan"/)
  assert.match(csv.body, /\n2,A01,/)
  const xlsx = await get(`/impor/${impor_id}/hasil.xlsx`)
  assert.deepEqual([xlsx.statusCode, xlsx.rawPayload.subarray(0, 2).toString()], [200, 'PK'])
})

test('the same file again gives the same import, and its id can’t be computed from the file', async () => {
  const [first, second] = [await send(CSV), await send(CSV)]
  assert.equal(first.json().impor_id, second.json().impor_id)
  assert.equal((await testDb.owner.query('select from usulan')).rowCount, 1)
  const other = (await send(CSV, 'budi')).json()
  assert.notEqual(other.impor_id, first.json().impor_id)
  assert.equal(await countFiles(), 2)
})

test('only the uploader and the regency’s administrator can open the result; each access is logged', async () => {
  const { impor_id } = (await send(CSV)).json()
  await drain()
  const opened = async () =>
    (await testDb.owner.query(`select petugas_id from audit where jenis = 'impor.open' order by n`)).rows
  const before = (await opened()).length
  const may: Partial<Record<OfficerName, true>> = { rina: true, agus: true }
  // refused: another village's operator, other offices of the regency, the university, the registry, the ministry
  for (const nama of Object.keys(regency.petugas) as OfficerName[])
    for (const at of ['/impor', '/petugas/impor'])
      for (const name of ['', '/hasil.csv', '/hasil.xlsx']) {
        const { statusCode, body } = await get(`${at}/${impor_id}${name}`, nama)
        assert.equal(statusCode, may[nama] ? 200 : 404, `${nama} ${at}${name}`)
        if (!may[nama]) assert.doesNotMatch(body, /Siti|Nur Hasanah/)
      }
  const found = (await opened()).slice(before)
  assert.deepEqual(
    found.map(({ petugas_id }) => petugas_id),
    // the page shows examples, so it opens the file too
    [regency.petugas.rina, regency.petugas.agus].flatMap((id) => [id, id, id, id, id]),
  )
  assert.equal((await app.inject(`/impor/${impor_id}/hasil.csv`)).statusCode, 401)
})

test('among real people, only the uploader gets the result without a signature', async () => {
  const { impor_id } = (await send(CSV)).json()
  await drain()
  await testDb.owner.query(`update installation set jenis = 'nyata'`)
  const ask = async (at: string, nama: OfficerName) => {
    const { statusCode, headers } = await get(`${at}/${impor_id}/hasil.csv`, nama)
    return [statusCode, headers['location']]
  }
  assert.deepEqual(await ask('/impor', 'rina'), [200, undefined])
  assert.deepEqual(await ask('/impor', 'agus'), [403, undefined])
  assert.deepEqual(await ask('/petugas/impor', 'agus'), [303, `/petugas/impor/${impor_id}/tanda/hasil.csv`])
  await testDb.owner.query(`update installation set jenis = 'contoh'`)
})

test('the file of an officer of several regencies can’t be read by officers of one regency', async () => {
  const ratna = (await send(CSV, 'ratna')).json()
  assert.equal((await get(`/impor/${ratna.impor_id}`, 'ratna')).statusCode, 200)
  for (const nama of ['agus', 'rina', 'joko', 'lestari'] as const)
    assert.equal((await get(`/impor/${ratna.impor_id}/hasil.csv`, nama)).statusCode, 404, nama)
})

test('a damaged file gives the reason, the place, and what to do', async () => {
  const { impor_id } = (await send(CSV.replace('12,', '3.2E+15,'))).json()
  const answer = await finished(impor_id)
  assert.deepEqual([answer.tahap, answer.kolom, answer.baris], ['ditolak', 'nik', 2])
  assert.match(answer.langkah, /Teks/)
  assert.equal((await get(`/impor/${impor_id}/hasil.csv`)).statusCode, 409)
  const page = await get(`/petugas/impor/${impor_id}`)
  assert.match(page.body, /kolom nik, baris 2/)
})

test('only officers who may submit proposals', async () => {
  const headers = { 'content-type': 'text/csv' }
  const anonymous = await app.inject({ method: 'POST', url: '/impor/usulan', headers, payload: CSV })
  assert.equal(anonymous.statusCode, 401)
  for (const nama of ['asep', 'agus', 'wayan', 'putri', 'lestari'] as const)
    assert.equal((await send(CSV, nama)).statusCode, 403, nama)
  assert.equal((await get('/impor/bukan-nomor')).statusCode, 422)
  assert.ok((await send('{}', 'rina', 'application/json')).statusCode >= 400)
})

test('a form works without a script: upload, see the progress, download the result', async () => {
  const front = await get('/petugas/impor')
  assert.match(front.body, /enctype="multipart\/form-data"/)
  const lines = Array.from(
    { length: IS_FULL ? 3_000 : 300 },
    (_, n) => `,Orang ${'abcdefghij'[n % 10]}${'klm'[n % 3]},${DESA},\r\n`,
  )
  const file = `nik,nama_lengkap,kode_desa,nama_ibu_kandung\r\n${lines.join('')}`
  const sent = await accept(fileForm('usul/an.csv', file))
  assert.equal(sent.statusCode, 303)
  const at = String(sent.headers.location)
  assert.match((await get(at)).body, /Sedang diperiksa/)
  await drain()
  const page = await get(at)
  const count = RegExp.escape(lines.length.toLocaleString('id'))
  assert.match(page.body, new RegExp(`usul_an\\.csv.*Selesai.*>${count}<.*hasil\\.xlsx`, 's'))
  assert.match((await get('/petugas/impor')).body, /usul_an\.csv/)
  assert.equal((await get('/petugas/impor', 'wayan')).statusCode, 403)
  assert.match((await get('/petugas/impor', 'agus')).body, /usul_an\.csv/)
  assert.doesNotMatch((await get('/petugas/impor', 'mimin')).body, /usul_an\.csv/)
})

test('nothing is stored for an invalid or interrupted form', async () => {
  const before = await countFiles()
  const whole = part('name="berkas"; filename="a.csv"', CSV)
  const kind = part('name="isi"', 'usulan')
  for (const payload of ['', 'x', kind, kind + whole.slice(0, -3), `${whole}----batas--\r\n`])
    assert.equal((await form(payload)).statusCode, 422, payload)
  assert.equal(await countFiles(), before)
})

test('the template has the columns, with text cells that keep sixteen digits', async () => {
  const { rawPayload, statusCode } = await get('/petugas/impor/contoh.xlsx')
  assert.equal(statusCode, 200)
  const rows: string[][] = []
  const source = async function* () {
    yield rawPayload
  }
  for await (const batch of readXlsx(source)) rows.push(...batch.map(({ cells }) => cells))
  assert.deepEqual(rows[0], [...COLUMNS, 'tersegel', 'nama_pilihan'])
  assert.ok(rows.length > 1 && rows.slice(1).every((cells) => cells.join('') === ''))
})

test('findings are grouped by kind with examples; a row corrected on the page is checked again and stays one proposal', async () => {
  const lines = [
    `12,Bu Sariyem,${DESA},Mbah Karni,21-11-1950`,
    `,Pak Karto,${DESA},ibu,1961`,
    `3201014108610005,Mama Yohana,,Maria,01-08-1961`,
  ]
  const file = ['nik,nama_lengkap,kode_desa,nama_ibu_kandung,tanggal_lahir', ...lines].join('\r\n')
  const sent = await accept(fileForm('perbaiki.csv', file))
  const at = String(sent.headers.location)
  await drain()
  const before = (await get(at)).body
  assert.match(before, /NIK: 1 baris[\s\S]*16 angka[\s\S]*Perbaiki baris 2<\/a>: tertulis &quot;12&quot;/)
  assert.match(before, /Kode desa: 1 baris belum disimpan[\s\S]*Perbaiki baris 4<\/a>: kosong/)
  const count = async () => (await testDb.owner.query('select from usulan')).rowCount ?? 0
  const cases = await count()

  const mend = async (baris: number, change: Record<string, string>) => {
    const { body } = await get(`${at}/baris/${baris}`)
    const shown = [...body.matchAll(/name="(\w+)"[^>]*? value="([^"]*)"/g)].map(
      ([, name = '', value = '']) => [name, value],
    )
    const headers = { ...as('rina'), 'content-type': 'application/x-www-form-urlencoded' }
    const payload = new URLSearchParams({ ...Object.fromEntries(shown), ...change }).toString()
    return app.inject({ method: 'POST', url: `${at}/baris/${baris}`, headers, payload })
  }
  // changes name and NIK, so no identifying data are left unchanged; it is still the same proposal
  const mended = await mend(2, {
    nik: '3201016111500007',
    nama_lengkap: 'Sariyem binti Karto',
    tanggal_lahir: '21-11-1951',
  })
  assert.deepEqual([mended.statusCode, mended.headers.location], [303, at], mended.body)
  assert.equal(await count(), cases)
  const { rows } = await testDb.owner.query(`select from individu where nama_lengkap = 'Sariyem binti Karto'`)
  assert.equal(rows.length, 1)
  assert.doesNotMatch((await get(at)).body, /Perbaiki baris 2<\/a>: tertulis &quot;12&quot;/)

  await mend(4, { kode_desa: DESA })
  assert.equal(await count(), cases + 1, 'a row that was not stored becomes a proposal')
  await mend(4, { nama_ibu_kandung: 'Maria Goreti' })
  assert.equal(await count(), cases + 1, 'mended again it is the same')
  assert.doesNotMatch((await get(at)).body, /belum disimpan/)

  const broken = await mend(3, { nik: '3.2E+15' })
  assert.equal(broken.statusCode, 422)
  assert.match(broken.body, /Baris ini belum disimpan[\s\S]*value="Pak Karto"/)
  assert.equal((await get(`${at}/baris/99`)).statusCode, 404)
  assert.equal((await get(`${at}/baris/2`, 'agus')).statusCode, 403)
  assert.equal((await get(`${at}/baris/2`, 'mimin')).statusCode, 404)
  assert.equal(
    (await get('/petugas/impor')).body.split('perbaiki.csv').length,
    2,
    'mendings are not in the list of files',
  )
})

test('an import can be withdrawn until one of its proposals is on a list; the same file can be sent again', async () => {
  const csv = (nama: string) =>
    `nama_lengkap,kode_desa,tanggal_lahir\n${nama},${DESA},1959\nIbu ${nama},${DESA},1931\n`
  const statuses = async (impor_id: string) =>
    (
      await testDb.owner.query(
        'select p.status from perkara p join usulan u using (perkara_id, kode_kabkota) where u.impor_id = $1',
        [impor_id],
      )
    ).rows.map(({ status }) => status)
  const take = (impor_id: string, kunci: string, nama: OfficerName = 'rina') =>
    act(regency, nama, async (a) =>
      takeBackImpor.call(a, { peristiwa_id: uuidFrom(kunci), impor_id } as object),
    )
  const { impor_id } = (await send(csv('Wagiman'))).json()
  await drain()
  await assert.rejects(take(impor_id, 'orang lain', 'mimin'), { code: 'impor.tidak_ada' })
  await take(impor_id, 'tarik')
  await take(impor_id, 'tarik')
  assert.deepEqual(await statuses(impor_id), ['ditarik', 'ditarik'])
  assert.match((await get(`/petugas/impor/${impor_id}`)).body, /Ditarik kembali/)
  assert.equal((await get(`/petugas/impor/${impor_id}/baris/2`)).statusCode, 409)

  const again = (await send(csv('Wagiman'))).json()
  assert.notEqual(again.impor_id, impor_id)
  await drain()
  assert.deepEqual(await statuses(again.impor_id), ['diajukan', 'diajukan'])
  const { rows } = await testDb.owner.query('select perkara_id from usulan where impor_id = $1 limit 1', [
    again.impor_id,
  ])
  const listed = {
    perkara_id: rows[0]?.perkara_id,
    peristiwa_id: uuidFrom('daftar'),
    ke: 'daftar_awal' as const,
  }
  await act(regency, 'rina', (a) => listUsulan.take(a, [listed]))
  await assert.rejects(take(again.impor_id, 'terlambat'), { code: 'impor.sudah_berjalan' })
  assert.deepEqual((await statuses(again.impor_id)).toSorted(), ['daftar_awal', 'diajukan'])
})

test('when whoever sent a file leaves before it is stored, the administrator gives it to a colleague', async () => {
  const csv = `nama_lengkap,kode_desa,tanggal_lahir\nBu Wartini,${DESA},1960\n`
  const { impor_id } = (await send(csv)).json()
  const at = `/petugas/impor/${impor_id}`
  const until = (day: string | null) =>
    testDb.owner.query(`update penugasan set sampai = $1 where petugas_id = $2`, [day, regency.petugas.rina])
  await until('2026-11-10')
  await drain()
  const seen = await get(at, 'agus')
  assert.match(seen.body, /Terhenti: menunggu petugas lain[\s\S]*handOverImpor/)
  const give = (penerus_id: string) =>
    act(regency, 'agus', (a) =>
      handOverImpor.call(a, { peristiwa_id: uuidFrom('lanjut', penerus_id), impor_id, penerus_id } as object),
    )
  await assert.rejects(give(regency.petugas.asep), { code: 'petugas.pengganti_salah' })
  const wati = await act(regency, 'sistem', async (a) => {
    const petugas_id = await createPetugas(a, { nama: 'Wati' })
    await createPenugasan(a, {
      ...{ petugas_id, peran: 'operator_desa', kode_wilayah: DESA },
      ...{ mulai: '2026-01-01', sampai: null, dasar: 'SK 7/2026' },
    })
    return petugas_id
  })
  await give(wati)
  await drain()
  assert.equal((await get(`/impor/${impor_id}`, 'agus')).json().jumlah_tersimpan, 1)
  await until(null)
})

test('an OpenSID export is imported as it is; its people live in the operator’s village', async () => {
  const file = `alamat,dusun,rw,rt,nama,no_kk,nik,sex,tempatlahir,tanggallahir,kk_level,nama_ibu
Jl. Melati 3,Krajan,2,1,SUPARMI,3201011203150007,3201015207550003,2,Bogor,1955-07-12,1,KARSINAH\n`
  const { impor_id } = (await send(file)).json()
  const { tahap, jumlah_tersimpan } = await finished(impor_id)
  assert.deepEqual([tahap, jumlah_tersimpan], ['selesai', 1])
  const { rows } = await testDb.owner.query(
    `select kode_desa, jenis_kelamin, tanggal_lahir::text as lahir from individu where nama_lengkap = 'SUPARMI'`,
  )
  assert.deepEqual(rows, [{ kode_desa: DESA, jenis_kelamin: 'P', lahir: '1955-07-12' }])
  assert.match((await get(`/petugas/impor/${impor_id}`)).body, /Tidak ada yang perlu diperbaiki/)
})

test('the answers about an import are as the API describes them', async () => {
  for (const text of [CSV.replace('Siti Aminah', 'Orang Impor'), 'a;b\n1;2\n']) {
    const sent = await send(text)
    assertDescribed(schemaAt(describeImpor(), '/impor/usulan', 'post', 'responses', '202'), sent.json())
    const state = (await get(String(sent.headers.location))).json()
    assertDescribed(schemaAt(describeImpor(), '/impor/{impor_id}', 'get', 'responses', '200'), state)
  }
})

test('a month without proposals is the template’s head alone, and asks no question', async () => {
  // he works in the whole regency, so no village could be assumed
  const { impor_id } = (await send(`${COLUMNS.join()}\r\n`, 'yanto')).json()
  await drain()
  const { tahap, jumlah } = (await get(`/impor/${impor_id}`, 'yanto')).json()
  assert.deepEqual([tahap, jumlah], ['selesai', 0])
})
