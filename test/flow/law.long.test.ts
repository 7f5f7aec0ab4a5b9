import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { citeAt } from '../../src/core/periode/law.ts'
import { sistemOf } from '../../src/main/assembly/job-list.ts'
import { readConfig } from '../../src/main/settings/config.ts'
import { recordAudit } from '../../src/platform/audit/audit-store.ts'
import { openCase } from '../support/browser.ts'
import { caseWeb } from '../support/citizen/case-web.ts'
import { sendOffice, WORDS } from '../support/cases.ts'
import { createSampleApp } from '../support/citizen/citizen-app.ts'
import { createTestDatabase } from '../support/database.ts'
import { createOfficeClient, doorsOf } from '../support/office-client.ts'
import { askAgain, createByNik, createInsured } from '../support/aid/pbi.ts'
import { act, createRegency, DESA, type OfficerName } from '../support/regency.ts'
import { REZIM } from '../../src/core/periode/rezim.ts'
import { addressOf, BAHASA, listWordKeys, textOf } from '../../src/platform/lib/words/words.ts'
import { reaktivasiRoutes } from '../../src/benefits/pbi/reaktivasi/reaktivasi-routes.ts'
import { confirmInsured } from '../../src/benefits/pbi/tempat.ts'
import { sealIndividu } from '../../src/records/individu/protection/seal-individu.ts'
import { readBoldText, readPlainText } from '../support/files/pdf-text.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const { setara } = regency
const app = createSampleApp({ setara, cases: caseWeb(setara) })
const ask = createOfficeClient(regency, doorsOf(regency), reaktivasiRoutes(setara))
after(async () => {
  await app.close()
  await testDb.close()
})

const TODAY = '2026-11-10T09:00:00+07:00'

test('an act of the system cites the rule of its month, unless the installation names its own decree', async () => {
  const [usual, own] = [sistemOf(readConfig({})), sistemOf(readConfig({ SETARA_DASAR: 'SK 7/2026' }))]
  for (const [time, sistem] of [
    ['2025-11-30T23:59:00+07:00', usual],
    ['2025-12-01T00:00:00+07:00', usual],
    [TODAY, own],
  ] as const) {
    await testDb.setJam(time)
    const entry = { jenis: 'uji.dasar', kode_kabkota: '3201', subject_id: null, isi: {} }
    await act(regency, sistem, (a) => recordAudit(a, entry))
  }
  const { rows } = await testDb.owner.query<{ isi: string }>(
    `select isi from audit where jenis = 'uji.dasar' order by waktu`,
  )
  assert.deepEqual(
    rows.map(({ isi }) => JSON.parse(isi).dasar),
    ['Kepmensos 150/HUK/2022', 'Permensos 3/2025', 'SK 7/2026'],
  )
})

test('a reason cites the rule that was in force when it was given', async () => {
  const { individu_id } = await createInsured(regency, 'Pak Darto')
  const id = randomUUID()
  await ask('budi', 'POST', `/api/v1/perkara/${id}/proposePenghapusan`, {
    peristiwa_id: randomUUID(),
    ke: 'penghapusan_diusulkan',
    individu_id,
    alasan: 'pindah_segmen',
    bukti: 'Catatan BPJS bulan Oktober.',
    kata: WORDS,
  })
  const [{ tiket }] = (await testDb.owner.query('select tiket from tiket where perkara_id = $1', [id])).rows
  const given = await ask('rina', 'POST', '/api/v1/tiket/givePin', { peristiwa_id: randomUUID(), tiket })
  const { body } = await openCase(app, given.json().hasil)
  assert.match(body, /PP 76\/2015; Permensos 3\/2026/)
  const former = 'Permensos 3/2021; Permensos 21/2019'
  assert.equal(citeAt(former, new Date('2025-11-30T23:59:00+07:00')), former)
  assert.equal(citeAt(former, new Date('2026-01-31T23:59:00+07:00')), 'Permensos 3/2025; Permensos 21/2019')
})

test('citizens read the register’s name of the newest rule, in every language', async () => {
  const name = REZIM.at(-1)?.nama_register ?? assert.fail()
  const former = REZIM.map(({ nama_register }) => nama_register).filter((one) => one !== name)
  // the glossary explains the former name, and published files keep their label
  const kept = ['bantuan.topik.istilah.bagian.0.isi.1', 'angka.cara.terdaftar.nama']
  for (const bahasa of BAHASA) {
    for (const path of ['/usul', '/bantuan/istilah'])
      assert.ok((await app.inject(addressOf(bahasa, path))).body.includes(name), `${bahasa} ${path}`)
    const outdated = listWordKeys().filter(
      (key) => !kept.includes(key) && former.some((one) => textOf(bahasa, key).includes(one)),
    )
    assert.deepEqual(outdated, [])
  }
})

async function take(who: OfficerName, perkara_id: string, tindakan: string, fields: object) {
  return ask(who, 'POST', `/api/v1/perkara/${perkara_id}/${tindakan}`, {
    peristiwa_id: randomUUID(),
    ...fields,
  })
}
const grant = (who: OfficerName, id: string) => take(who, id, 'decideReaktivasi', { ke: 'didaftarkan_bpjs' })
const print = (who: OfficerName, id: string) => ask(who, 'GET', `/petugas/kasus/${id}/reaktivasi.pdf`)

test('who reports to the Dinas Sosial gets the certificate of reactivation once another officer has granted it', async () => {
  const [id, nik] = [randomUUID(), '3201015708610011']
  const individu_id = await createByNik(regency, 'Sumarni', nik)
  const asked = await take('budi', id, 'startReaktivasi', {
    ke: 'reaktivasi_diusulkan',
    nik,
    keperluan_reaktivasi: 'kronis',
    bukti: 'Surat RSUD 445/12/2026.',
  })
  assert.ok((await grant('budi', id)).statusCode >= 400)
  assert.equal((await print('budi', id)).json().code, 'pbi.tanpa_surat')
  await grant('hendra', id)
  assert.match((await openCase(app, asked.json().hasil)).body, /Minta surat keterangan pengaktifan kembali/)
  assert.match((await ask('budi', 'GET', `/petugas/kasus/${id}`)).body, /reaktivasi\.pdf/)
  const pdf = (await print('budi', id)).rawPayload
  const [bold = '', ...morePages] = readBoldText(pdf)
  assert.deepEqual(morePages, [])
  assert.match(bold, /Kabupaten Bogor.*Sumarni.*3201015708610011.*10 November 2026/s)
  assert.match(readPlainText(pdf).join(), /Pasal 20 Peraturan Menteri Sosial Nomor 3 Tahun 2026/)
  assert.doesNotMatch(bold + readPlainText(pdf).join(), /Pondok Rajeg|RSUD|menahun|kronis/)
  for (const who of ['rina', 'warni'] as const) assert.equal((await print(who, id)).statusCode, 403)
  await testDb.owner.query('delete from pbi_tempat where individu_id = $1', [individu_id])
  assert.equal((await print('budi', id)).json().code, 'pbi.tanpa_surat', 'the insurance has ended since')
})

test('a protected person’s certificate is the same paper as before, and only her case team prints it', async () => {
  const individu_id = await createByNik(regency, 'Wartini', '3201015708610012')
  const id = await askAgain(regency, { individu_id })
  await grant('budi', id)
  const before = await print('sri', id)
  assert.equal(before.statusCode, 200)
  await sendOffice(regency, 'budi', sealIndividu, {
    peristiwa_id: randomUUID(),
    individu_id,
    diminta_oleh: 'diri',
  })
  assert.ok((await print('budi', id)).rawPayload.equals(before.rawPayload))
  assert.equal((await print('sri', id)).statusCode, 404)
})

async function reactivate(who: OfficerName, nama: string, nik: string) {
  const id = randomUUID()
  const individu_id = await createByNik(regency, nama, nik)
  await testDb.owner.query(`update individu set terdaftar_sejak = '2026-01' where individu_id = $1`, [
    individu_id,
  ])
  const asked = await take(who, id, 'startReaktivasi', {
    ke: 'reaktivasi_diusulkan',
    nik,
    keperluan_reaktivasi: 'darurat',
    bukti: 'Surat RSUD 445/13/2026.',
  })
  const receipt: { tiket: string; pin: string } = asked.json().hasil
  return { id, individu_id, receipt }
}

test('a ticket that a hospital was handed shows its case alone; the village’s opens the family’s aid', async () => {
  for (const [who, nama, nik, isTied] of [
    ['rina', 'Karsih', '3201015708610013', true],
    ['warni', 'Darsih', '3201015708610014', false],
  ] as const) {
    const { id, receipt } = await reactivate(who, nama, nik)
    await grant('budi', id)
    const { body, reader, sesi } = await openCase(app, receipt)
    assert.match(body, /Menunggu jawaban BPJS/)
    assert.doesNotMatch(body, new RegExp(`${nama}|Pondok Rajeg`))
    for (const part of ['id="saya"', 'id="bantuan"', '/kasus/surat', 'Siapa yang membuka'])
      assert.equal(body.includes(part), isTied, `${who} ${part}`)
    assert.doesNotMatch(body, /\(desil\)/)
    const letter = await reader.post('/kasus/surat', { sesi, cara: 'pdf' })
    assert.equal(letter.statusCode === 200, isTied)
    await reader.post('/kasus/lapor', { sesi, id: randomUUID(), kolom: 'pembayaran', isi: 'Dipotong.' })
    assert.equal(
      (await testDb.owner.query('select from tiket where asal_id = $1', [id])).rowCount,
      Number(isTied),
    )
  }
})

test('a stored ticket that was made with a hospital’s shows its case alone too', async () => {
  const { id, receipt } = await reactivate('warni', 'Narsih', '3201015708610015')
  const other = await reactivate('rina', 'Tarsih', '3201015708610016')
  const { reader, sesi } = await openCase(app, other.receipt)
  await reader.post('/kasus/lapor', { sesi, id: randomUUID(), kolom: 'pembayaran', isi: 'Dipotong.' })
  const [{ tiket }] = (await testDb.owner.query('select tiket from tiket where asal_id = $1', [other.id]))
    .rows
  const given = await ask('budi', 'POST', '/api/v1/tiket/givePin', { peristiwa_id: randomUUID(), tiket })
  const storeOrigin = (asal_id: string, origin: string) =>
    testDb.owner.query(
      'update tiket set asal_id = $1, asal_pin_bi = (select pin_bi from tiket where tiket = $2) where tiket = $3',
      [asal_id, origin, tiket],
    )
  await storeOrigin(other.id, other.receipt.tiket)
  assert.match((await openCase(app, given.json().hasil)).body, /id="saya"/)
  await storeOrigin(id, receipt.tiket)
  const { body, statusCode } = await openCase(app, given.json().hasil)
  assert.equal(statusCode, 200)
  assert.doesNotMatch(body, /id="saya"/)
})

test('asking again with a hospital’s ticket does not tell whether the person is listed', async () => {
  for (const [who, nama, nik, begun] of [
    ['rina', 'Parsih', '3201015708610019', 0],
    ['warni', 'Sarsih', '3201015708610020', 1],
  ] as const) {
    const { id, individu_id, receipt } = await reactivate(who, nama, nik)
    await testDb.owner.query('update individu set terdaftar_sejak = null where individu_id = $1', [
      individu_id,
    ])
    await take(who, id, 'withdrawPbi', { ke: 'ditarik' })
    await (await openCase(app, receipt)).press('startPbi', { sumber_pbi: 'miskin_terdaftar' })
    const { rowCount } = await testDb.owner.query(
      `select from perkara where akar_id = $1 and status = 'calon'`,
      [id],
    )
    assert.equal(rowCount, begun, who)
  }
})

test('insurance reads as received only once BPJS has said so', async () => {
  const { id, individu_id, receipt } = await reactivate('rina', 'Warsih', '3201015708610017')
  await grant('budi', id)
  const { body } = await openCase(app, receipt)
  assert.doesNotMatch(body, />Menerima<|Anda tercatat menerima/)
  assert.match(body, /Menunggu jawaban BPJS/)
  await act(regency, 'sistem', (a) => confirmInsured(a, '3201', [individu_id], '2026-11-10'))
  assert.match((await openCase(app, receipt)).body, />Menerima</)
})

test('an officer’s note does not read as the holder’s own', async () => {
  const { receipt } = await reactivate('rina', 'Marsih', '3201015708610018')
  assert.doesNotMatch((await openCase(app, receipt)).body, /Anda menambah keterangan/)
})

test('the help page and a check’s answer point to Cek Bansos and Perlinsos, in every language', async () => {
  const payload = { kode_desa: DESA, nama_lengkap: 'Sariyem', hari: '17', bulan: '8', tahun: '1961' }
  for (const bahasa of BAHASA) {
    const help = await app.inject(addressOf(bahasa, '/bantuan'))
    const answer = await app.inject({ method: 'POST', url: addressOf(bahasa, '/cek'), payload })
    for (const { body } of [help, answer])
      for (const site of ['cekbansos', 'perlinsos'])
        assert.ok(
          body.includes(`href="https://${site}.kemensos.go.id/" rel="noreferrer"`),
          `${bahasa} ${site}`,
        )
  }
})

test('the page of assumed rules lists every rule that the product or its manuals cite', () => {
  const root = join(import.meta.dirname, '..', '..')
  const rule = /\b(?:UU|PP|PMK|Inpres|Perpres|Permen[a-z]+|Kepmensos) \d+\/\d{4}/g
  const readRules = (path: string): string[] =>
    readFileSync(join(root, path), 'utf8').replaceAll('/HUK', '').match(rule) ?? []
  const files = globSync(['src/**/*.{ts,tsx,typ}', 'src/**/id.json', 'program/**/*.*', 'docs/**/*.md'], {
    cwd: root,
  })
  const cited = new Set(files.filter((path) => !path.includes('.test.')).flatMap(readRules))
  assert.ok(cited.has('PP 33/2026'))
  assert.deepEqual([...cited.difference(new Set(readRules('docs/reference/law.md')))], [])
})
