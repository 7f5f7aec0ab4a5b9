import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createCase, sendOffice } from '../../../../test/support/cases.ts'
import { askForHelp } from '../../../../test/support/citizen/pertolongan.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { createVisitedFamily, sealMember } from '../../../../test/support/field/visited-family.ts'
import { clientOf, createOfficeApp, doorsOf } from '../../../../test/support/office-client.ts'
import { readMenuCount, readTaskRows } from '../../../../test/support/pages/inbox.ts'
import { linksOf } from '../../../../test/support/pages/menu.ts'
import { mainOf, textOf } from '../../../../test/support/pages/visitor.ts'
import {
  act,
  actor,
  createRegency,
  DESA,
  DESA_LAIN,
  NOTHING_KNOWN,
  type OfficerName,
} from '../../../../test/support/regency.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { familyHref } from '../../../core/penduduk/keluarga/family-href.ts'
import { recordNeeds } from '../../../core/penduduk/akomodasi/akomodasi-store.ts'
import { tellKematian } from '../../../records/padan/kematian/settle-kematian.ts'
import { countProgress } from '../../../administration/kemajuan/count-progress.ts'
import { fillForm } from '../../../../test/support/acts/forms.ts'
import { createWholeApp } from '../../../../test/support/whole-app.ts'
import { createIndividuBulk } from '../../../core/penduduk/individu-store.ts'
import { tokenPetugas } from '../../../core/petugas/petugas-command.ts'
import { startSession } from '../../../core/petugas/session-store.ts'
import { submitUsulan } from '../../../intake/usulan/submit-usulan.ts'
import { recordVerifikasiLapangan } from '../../../benefits/verifikasi/record-verifikasi-lapangan.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const app = createOfficeApp(doorsOf(regency))
const ask = clientOf(app)
const read = async (who: OfficerName, url: string) => (await ask(who, 'GET', url)).body
const rowsOf = (who: OfficerName, url?: string) => readTaskRows((one) => read(who, one), url)

const [, , , dead, sealed] = await createVisitedFamily(regency, ['Slamet', 'Sumi', 'Dewi', 'Bayu', 'Rahasia'])
for (const { individu_id } of [dead, sealed])
  await sendOffice(regency, 'asep', tellKematian, {
    individu_id,
    arah: 'meninggal',
    sumber: 'kunjungan',
    bukti: 'Kata tetangga.',
    peristiwa_id: uuidFrom('duka', individu_id),
  })
await sealMember(regency, sealed)
await testDb.setJam('2026-11-19T09:00:00+07:00')
await createVisitedFamily(regency, ['Karta', 'Euis'])
const { warga: deaf } = await createCase(regency, 'Bu Darmi', 'diajukan', 'langsung')
await act(regency, 'budi', (own) =>
  recordNeeds(own, [
    {
      akomodasi_id: uuidFrom('isyarat'),
      individu_id: deaf.individu_id,
      kode_kabkota: '3201',
      taraf: 'tetap',
      perkara_id: null,
      needs: ['isyarat', 'sendirian'],
    },
  ]),
)
for (let n = 10; n < 36; n++) await askForHelp(regency, `Pertanyaan ${n}`, { telepon: `628000008${n}` })
await askForHelp(regency, 'saya dipukul', { bahaya: ['violence'], telepon: '62800000901' })

test('danger stands first, above work that is late', async () => {
  const [first = '', second = ''] = await rowsOf('budi')
  assert.match(first, /Hubungi warga dalam bahaya.*sekarang/)
  assert.match(second, /lewat \d+ hari/)
})

test('messages of one minute are told apart, and each row opens its own without quoting it', async () => {
  const links = (await rowsOf('budi', '/petugas/tugas?golongan=jawab')).flatMap(linksOf)
  assert.equal(new Set(links.map(({ text }) => text)).size, 26)
  for (const { text } of links) assert.match(text, /^Jawab pesan warga (?!.*Pertanyaan \d)/)
  const pages = await Promise.all(links.slice(0, 2).map(({ href }) => read('budi', href)))
  assert.equal(new Set(pages.flatMap((page) => /Pertanyaan \d+/.exec(page) ?? [])).size, 2)
})

test('the inbox’s button opens the list, which ranks by gravity, and reading the subjects is recorded', async () => {
  const countReadings = async () =>
    (await regency.testDb.owner.query("select from audit where jenis = 'pertolongan.read'")).rowCount ?? 0
  const before = await countReadings()
  assert.match(await read('budi', '/petugas/tugas'), /<a class="button" href="\/petugas\/pertolongan">/)
  assert.ok((await countReadings()) > before)
})

test('the head is given danger, and no ordinary message that is not late', async () => {
  const rows = (await rowsOf('hendra')).join()
  assert.match(rows, /Hubungi warga dalam bahaya/)
  assert.doesNotMatch(rows, /Jawab pesan warga/)
})

test('a family is one task, each of its matters has one link, and its page lists them too', async () => {
  const [row = '', ...others] = (await rowsOf('budi')).filter((one) => /Slamet|Sumi|Dewi|Bayu/.test(one))
  assert.deepEqual(others, [])
  assert.match(textOf(row, ' '), /Verifikasi usulan Keluarga Slamet · (Pondok Rajeg · )?4 orang /)
  assert.match(textOf(row, ' '), /Pastikan laporan kematian Bayu/)
  assert.equal(linksOf(row).length, 2)
  const page = textOf(await read('budi', familyHref(dead.individu_id, 'diperiksa')), ' ')
  assert.match(page, /Pastikan laporan kematian Tugas Anda untuk keluarga ini/)
})

test('what concerns a sealed member stands alone, without her name', async () => {
  const rows = await rowsOf('budi')
  assert.doesNotMatch(rows.join(), /Rahasia/)
  const coded = rows.filter((row) => /Kode [0-9A-F]{6}/.test(row))
  assert.equal(coded.filter((row) => row.includes(sealed.perkara_id)).length, 1)
  const late = textOf(await read('hendra', '/petugas'), ' ')
  assert.match(late, /Pastikan laporan kematian \D+ 2 terlambat dari 2 /, 'her report does not join Bayu’s')
})

test('the visitor reads how to meet her, but no list says that she wants to be alone', async () => {
  const row = (await rowsOf('asep')).find((one) => one.includes('Darmi')) ?? ''
  assert.match(row, /juru bahasa isyarat/)
  assert.doesNotMatch(row, /sendiri/i)
  assert.doesNotMatch(await read('rina', '/petugas/tugas'), /isyarat/)
})

test('each count of the home page and the inbox opens that many rows, and every page has the same total', async () => {
  for (const who of ['budi', 'hendra', 'asep'] as const) {
    const home = mainOf(await read(who, '/petugas'))
    const kinds = home.matchAll(/href="([^"]+golongan=\w+)".*?<td class="n">(\d+)/g)
    const links = linksOf(home + mainOf(await read(who, '/petugas/tugas')))
    const counted = [
      ...[...kinds].map(([, href = '', text = '']) => ({ href, text })),
      ...links.filter(({ href, text }) => href.startsWith('/petugas/tugas') && /\d/.test(text)),
    ]
    assert.ok(counted.length >= 4, who)
    for (const { href, text } of counted)
      assert.equal((await rowsOf(who, href)).length, Number(/\d+/.exec(text)), `${who}: ${href}`)
    const { length } = await rowsOf(who)
    for (const url of ['/petugas', '/petugas/tugas?jenis=usulan', '/petugas/kematian', '/petugas/individu'])
      assert.equal(readMenuCount(await read(who, url)), length, `${who}: ${url}`)
  }
})

test('what blocks no aid is offered beside the tasks, and is none of them', async () => {
  assert.match(await read('agus', '/petugas/tugas'), /0 tugas.*Bila ada waktu.*Lengkapi urusan kantor/s)
  assert.equal(readMenuCount(await read('agus', '/petugas')), 0)
})

test('a village’s rows can be chosen, and a page past the end is the last one', async () => {
  const rows = (await rowsOf('budi', `/petugas/tugas?desa=${DESA}`)).join()
  assert.match(rows, /Slamet.*Karta/)
  assert.deepEqual(await rowsOf('budi', '/petugas/tugas?desa=3201011002'), [])
  assert.deepEqual(await rowsOf('budi', '/petugas/tugas?halaman=99'), (await rowsOf('budi')).slice(25))
})

test('the head and Progress count late families, as many as their link opens', async () => {
  await countProgress(regency.setara, actor('sistem'))
  const progress = await read('hendra', '/petugas/kemajuan')
  for (const page of [await read('hendra', '/petugas'), progress])
    assert.match(textOf(page, ' '), /Verifikasi usulan \D+ 2 terlambat dari 3 /)
  const station = progress
    .split('<tr>')
    .find((row) => row.includes('/petugas/usulan?status=terverifikasi_lapangan'))
  assert.match(textOf(station ?? '', ' '), /verifikator 3 2 /)
  const { href } =
    linksOf(progress).find(({ text }) => text === 'Verifikasi usulan') ?? assert.fail('no link')
  assert.equal((await rowsOf('hendra', href)).length, 3)
})

test('an officer with two roles reads the work of both, and opens a task under the role that it needs', async (t) => {
  const { app: whole } = createWholeApp(regency, 'contoh')
  t.after(() => whole.close())
  const begun = await startSession(testDb.db, await tokenPetugas(regency.setara, regency.petugas.yanto, 1))
  const headers = { cookie: `petugas=${begun?.session}`, origin: 'http://localhost:80' }
  const open = async (url: string) => (await whole.inject({ url, headers })).body
  const [home, inbox] = [await open('/petugas'), await open('/petugas/tugas')]
  assert.match(home, /Menunggu Anda sebagai verifikator/)
  assert.doesNotMatch(home, /Tidak ada yang menunggu Anda/)
  const page = textOf(mainOf(inbox), ' ')
  const [, ke = ''] =
    /value="verifikator".*?name="ke" value="(\/petugas\/kasus[^"]+)"/s.exec(inbox) ?? assert.fail(page)
  const take = (to: string) =>
    whole.inject({
      method: 'POST',
      url: '/petugas/peran',
      headers,
      payload: { peran: 'verifikator', ke: to },
    })
  assert.equal((await take('//example.org/petugas')).headers.location, undefined)
  assert.equal((await take(ke)).headers.location, ke)
  assert.equal((await whole.inject({ url: ke, headers })).statusCode, 200)
  const all = await readTaskRows(open)
  const late = await readTaskRows(open, '/petugas/tugas?lewat=ya')
  assert.match(
    page,
    new RegExp(`sebagai verifikator ${all.length} tugas ${late.length} terlambat \\D*[Bb]ahaya`),
  )
})

/** So many people without a family, whose proposals wait for the verifier. */
async function createVisited(count: number): Promise<string[]> {
  const people = Array.from({ length: count }, (_, n) => ({
    individu_id: uuidFrom('antre', String(n)),
    perkara_id: uuidFrom('usulan antre', String(n)),
    kode_desa: DESA_LAIN,
  }))
  const facts = {
    ...NOTHING_KNOWN,
    nama_lengkap: 'Warga Antre',
    sumber: 'warga',
    tanggal_sumber: '2026-11-01',
  }
  await act(regency, 'sistem', (own) =>
    createIndividuBulk(
      own,
      people.map((one) => ({ ...facts, ...one })),
    ),
  )
  await act(regency, 'sri', (own) =>
    submitUsulan.take(
      own,
      people.map((one) => ({
        ...one,
        peristiwa_id: one.perkara_id,
        ke: 'diajukan',
        jalur: 'langsung',
        kanal: 'loket',
        jenis_usulan: 'masuk_dtks',
        sumber_usulan: 'warga',
      })),
    ),
  )
  await act(regency, 'asep', (own) =>
    recordVerifikasiLapangan.take(
      own,
      people.map(({ perkara_id }) => ({
        perkara_id,
        peristiwa_id: uuidFrom(perkara_id, 'kunjungan'),
        ke: 'terverifikasi_lapangan',
        hasil: 'ditemui',
        kunjungan: [{ tanggal: '2026-11-19', cara: 'kunjungan' }],
        bukti: 'Ditemui di rumah bersama ketua RT.',
      })),
    ),
  )
  return people.map(({ perkara_id }) => perkara_id)
}

test('a long queue is counted and listed to its end, and every page follows the officer’s own step', async () => {
  const [first = ''] = await createVisited(410)
  const lastPage = `/petugas/tugas?desa=${DESA_LAIN}&golongan=putusan&halaman=17`
  assert.match(await read('budi', lastPage), /410 tugas/)
  assert.equal((await rowsOf('budi', lastPage)).length, 10)
  const total = readMenuCount(await read('budi', '/petugas'))
  assert.equal(readMenuCount(await read('budi', '/petugas/individu')), total)
  const sent = await fillForm(app, 'budi', `/petugas/kasus/${first}`, [
    [`${first}.langkah`, 'verifyUsulan.layak'],
  ])
  assert.equal(sent.statusCode, 303)
  assert.equal(readMenuCount(await read('budi', '/petugas/individu')), total - 1)
  assert.match(await read('budi', lastPage), /409 tugas/)
})

test('the menu follows a step that was sent to the API, and Progress then reads all work again', async () => {
  const { perkara_id } = await createCase(regency, 'Pak Odang', 'terverifikasi_lapangan')
  const total = readMenuCount(await read('budi', '/petugas'))
  const step = { ke: 'layak', peristiwa_id: uuidFrom('odang') }
  assert.equal(
    (await ask('budi', 'POST', `/api/v1/perkara/${perkara_id}/verifyUsulan`, step)).statusCode,
    200,
  )
  assert.equal(readMenuCount(await read('budi', '/petugas/individu')), total - 1)
  await askForHelp(regency, 'Pertanyaan baru', { telepon: '62800000902' })
  for (const url of ['/petugas/kemajuan', '/petugas/individu', '/petugas'])
    assert.equal(readMenuCount(await read('budi', url)), total, url)
})
