import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { PeranPetugas } from '../../src/core/petugas/petugas.ts'
import { PIHAK } from '../../src/platform/db/pihak.ts'
import { createCase } from '../support/cases.ts'
import { partOf } from '../support/follow-joined.ts'
import { linksOf, navOf, openEveryRole } from '../support/menu.ts'
import { runWithout } from '../support/regency.ts'
import { mainOf, textOf } from '../support/visitor.ts'

const { regency, ask, send } = await openEveryRole()
const read = async (peran: PeranPetugas, url: string): Promise<string> => (await ask(peran, url)).body

function partsOf(html: string): string[] {
  return [...html.matchAll(/<div id="(\w+)" class="joined">/g)].map(([, name = '']) => name)
}

test('a joined page has the parts of the role, and only those that have a use on this installation', async () => {
  assert.deepEqual(partsOf(await read('kepala_opd', '/petugas/bulan')), ['pengesahan'])
  assert.deepEqual(partsOf(await read('pusdatin', '/petugas/penetapan')).toSorted(), [
    'benih',
    'penetapan',
    'perpanjangan',
  ])
  await runWithout(regency, PIHAK)
  const month = ['pengesahan', 'izin', 'penyerahan', 'jawaban', 'musyawarah', 'perpanjangan']
  assert.deepEqual(partsOf(await read('kepala_opd', '/petugas/bulan')), month)
  assert.deepEqual(partsOf(await read('verifikator', '/petugas/pengesahan')), month)
  const asked = await read('kepala_opd', '/petugas/bulan?bagian=selisih')
  assert.deepEqual(partsOf(asked), [...month, 'selisih'])
  assert.deepEqual(partsOf(await read('operator_desa', '/petugas/individu')), ['individu', 'kematian'])
})

test('the address of a part leads to its place with its query, for the roles that had it', async () => {
  const location = async (peran: PeranPetugas, url: string) => (await send(peran, url)).headers.location
  assert.equal(await location('kepala_opd', '/petugas/jawaban'), '/petugas/bulan?bagian=jawaban#jawaban')
  assert.equal(
    await location('verifikator', '/petugas/lintas?halaman=2'),
    '/petugas/telaah?halaman=2&bagian=lintas#lintas',
  )
  const found = partOf(await read('admin_kabkota', '/petugas/petugas?cari=hendra'), 'petugas')
  assert.deepEqual([/>hendra</.test(found), />budi</.test(found)], [true, false])
  for (const url of ['/petugas/jawaban', '/petugas/lintas', '/petugas/bulan?bagian=jawaban'])
    assert.equal((await send('camat', url)).statusCode, 403, url)
})

test('asking for a part that the role lacks shows nothing of it', async () => {
  const page = await read('kepala_opd', '/petugas/kantor?bagian=petugas&cari=budi')
  assert.ok(!partsOf(page).includes('petugas'))
  assert.doesNotMatch(page, /endPenugasan/)
})

test('a role with one of the parts keeps it as a page', async () => {
  for (const [peran, url] of [
    ['penandatangan', '/petugas/pengesahan'],
    ['operator_desa', '/petugas/lintas'],
    ['dpo', '/petugas/pengakuan'],
  ] as const) {
    const { statusCode, body } = await send(peran, url)
    assert.deepEqual([statusCode, partsOf(body)], [200, []], url)
  }
})

test('a part in which something waits stands first, and the top of the page says so', async () => {
  await runWithout(regency, [])
  await createCase(regency, 'Bu Euis', 'disahkan', 'langsung')
  await runWithout(regency, PIHAK)
  const page = await read('kepala_opd', '/petugas/bulan')
  assert.deepEqual(partsOf(page).slice(0, 3), ['penyerahan', 'bulan', 'pengesahan'])
  assert.match(
    textOf(mainOf(page), ' '),
    /Di halaman ini: Penyerahan ke kementerian 1 menunggu Surat pengesahan/,
  )
})

test('the acts on an officer or a holiday start from their row, and no button asks whom they are about', async () => {
  const links = linksOf(mainOf(await read('admin_kabkota', '/petugas/kantor')))
  const acts = ['createToken', 'revokeToken', 'handOverWork']
  for (const tindakan of [...acts, 'removeHoliday', 'endPenandatangan'])
    assert.ok(!links.some(({ href }) => href.endsWith(`/${tindakan}`)), tindakan)
  const all = links.findLast(({ text }) => text === 'Tampilkan semua baris') ?? assert.fail('not shortened')
  assert.match(await read('admin_kabkota', all.href), /removeHoliday\?tanggal=\d{4}-08-17"/)
  const { href: own } = links.find(({ text }) => text === 'budi') ?? assert.fail('no row')
  const offered = linksOf(partOf(await read('admin_kabkota', own), 'petugas'))
  for (const tindakan of acts) {
    const link = offered.find(({ href }) => href.includes(`/${tindakan}?`)) ?? assert.fail(tindakan)
    assert.match(await read('admin_kabkota', link.href), /<option[^>]* selected[^>]*>budi,/, tindakan)
  }
})

test('the inbox offers the paper forms that begin a case, and the menu marks the page of a part’s form', async () => {
  const papers = async (url: string) =>
    linksOf(mainOf(await read('verifikator', url))).flatMap(
      ({ href }) => /formulir\/(\w+)/.exec(href)?.[1] ?? [],
    )
  assert.deepEqual(await papers('/petugas/tugas'), ['sanggahan', 'keberatan'])
  assert.deepEqual(await papers('/petugas/tugas?jenis=keberatan'), ['keberatan'])
  const form = await read('kepala_opd', '/petugas/pengesahan/freezeBatch')
  assert.match(form, /<a href="\/petugas\/bulan" aria-current="true">Bulan ini/)
  assert.equal(navOf(form).length, 8)
})
