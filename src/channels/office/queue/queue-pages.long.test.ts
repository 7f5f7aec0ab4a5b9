import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createCase, holderOf, paraf } from '../../../../test/support/cases.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'
import {
  act,
  actor,
  createRegency,
  createCitizen,
  type OfficerName,
} from '../../../../test/support/regency.ts'
import { objectTo } from '../../../../test/support/citizen/sanggahan.ts'
import { submitKeberatan } from '../../../oversight/keberatan/submit-keberatan.ts'
import { kodeOf, uuidFrom } from '../../../platform/lib/uuid.ts'
import { sealIndividu } from '../../../core/penduduk/change-individu.ts'
import { ACTS } from '../../../main/assembly/features.ts'
import { submitUsulan } from '../../../intake/usulan/submit-usulan.ts'
import { say } from '../../../platform/lib/language.ts'
import { WORK_KINDS } from '../../../core/work/cost.ts'
import { kindsOf } from '../../../core/perkara/office/declared.ts'
import { countWaiting, findTurns, PAGE } from '../../../core/perkara/queue/queue-store.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const ask = createOfficeClient(regency)
const read = async (nama: OfficerName, url: string) => (await ask(nama, 'GET', url)).body

/** The tasks on the home page, by kind. */
async function waits(nama: OfficerName): Promise<Record<string, number>> {
  const kinds = (await read(nama, '/petugas')).matchAll(/ · (\d+)<\/b> <span class="hint">([^<]+)/g)
  const counts: Record<string, number> = {}
  for (const [, n, text] of kinds) {
    const kind = WORK_KINDS.find((one) => say(`golongan.${one}`) === text)
    if (kind) counts[kind] = (counts[kind] ?? 0) + Number(n)
  }
  return counts
}

test('the home page counts the work that waits for this officer', async () => {
  assert.deepEqual(await waits('budi'), {})
  assert.match(await read('budi', '/petugas'), /Tidak ada yang menunggu Anda sekarang/)
  await createCase(regency, 'Mama Yohana', 'terverifikasi_lapangan')
  await createCase(regency, 'Bu Sariyem', 'diajukan', 'langsung')
  await createCitizen(regency, 'Siti Sariyem')
  await objectTo(regency, 'Siti Sariyem', { perkara_id: uuidFrom('sanggahan') })
  const { perkara_id: akar_id } = await createCase(regency, 'Pak Made', 'tidak_layak')
  const ids = { perkara_id: uuidFrom('keberatan'), peristiwa_id: uuidFrom('kirim'), ke: 'diajukan' } as const
  await act(regency, holderOf(akar_id), (a) =>
    submitKeberatan.take(a, [{ ...ids, akar_id, kanal: 'web', isi: 'Rumah itu bukan milik saya.' }]),
  )
  assert.deepEqual(await waits('sri'), { jawab: 2, putusan: 1, surat: 1 })
  assert.deepEqual(
    await waits('budi'),
    { jawab: 1, putusan: 1, surat: 1 },
    'he decided the case of the appeal',
  )
  assert.deepEqual(await waits('asep'), { kunjungan: 1 })
  const visits = /href="\/petugas\/rute">.*?<b>Kunjungi keluarga yang mengusulkan ·/
  assert.match(await read('asep', '/petugas'), visits, 'his route has the names, the queue has not')
  assert.equal((await waits('rina'))['putusan'], undefined, 'who came by themselves is visited first')
})

test('two proposals of one person: the merge waits for the head of the office once a verifikator has agreed, not before', async () => {
  const { warga } = await createCase(regency, 'Rukmini', 'daftar_awal')
  const twin = {
    ...warga,
    perkara_id: uuidFrom('kembaran'),
    peristiwa_id: uuidFrom('kembaran'),
    ke: 'diajukan',
  } as const
  const asked = {
    kanal: 'loket',
    jalur: 'desa',
    jenis_usulan: 'masuk_dtks',
    sumber_usulan: 'musdes',
  } as const
  await act(regency, 'rina', (a) => submitUsulan.take(a, [{ ...twin, ...asked, periode: '2026-11' }]))
  const marked = async (status: string) =>
    /mungkin sudah ada/.test(await read('sri', `/petugas/tugas?jenis=usulan&bagian=semua&status=${status}`))
  assert.deepEqual([await marked('daftar_awal'), await marked('diajukan')].toSorted(), [false, true])
  const waits = async () =>
    /Putuskan penggabungan usulan ganda/.test((await ask('hendra', 'GET', '/petugas')).body)
  assert.equal(await waits(), false)
  await paraf(regency, twin.perkara_id, 'budi', 'mergeUsulan', 'duplikat')
  assert.equal(await waits(), true)
})

test('cases of another regency are not counted', async () => {
  const turns = (a: Parameters<typeof findTurns>[0]) =>
    findTurns(
      a,
      kindsOf(ACTS).flatMap(({ acts }) => acts),
    )
  const count = (kabkota: string) =>
    act(regency, { ...actor('budi'), kabkota, tugas: [kabkota] }, (a) => countWaiting(a, turns(a)))
  assert.notDeepEqual(await count('3201'), [])
  assert.deepEqual(await count('3301'), [])
})

test('the ministry chooses a province, then one of its regencies, and only then sees all open cases', async () => {
  const first = await read('ratna', '/petugas/tugas?jenis=usulan')
  assert.match(first, /<option value="32">/)
  assert.doesNotMatch(first, /bagian=semua|<option value="3201">/)
  const province = await read('ratna', '/petugas/tugas?jenis=usulan&wilayah=32')
  assert.match(province, /<option value="3201">/)
  const [all = ''] = /\/petugas\/tugas\?[^"]*bagian=semua[^"]*/.exec(province) ?? []
  assert.match(await read('ratna', all.replaceAll('&amp;', '&')), /\/petugas\/kasus\//)
})

test('who visits and the village read names, but not how a person is visited, and no sealed name', async () => {
  const plain = await createCase(regency, 'Bu Wati', 'diajukan', 'langsung')
  const other = await createCase(regency, 'Kak Sinta', 'diajukan', 'khusus')
  const list = await read('asep', '/petugas/tugas?jenis=usulan')
  const rowOf = (id: string, nama: string) => {
    const rows = list.split('<tr>').slice(1)
    const row =
      rows.find((part) => part.includes(id) && part.includes(nama)) ?? assert.fail('not in the list')
    return row.split('</tr>')[0]?.replaceAll(id, '').replace(nama, '')
  }
  assert.equal(rowOf(other.perkara_id, 'Kak Sinta'), rowOf(plain.perkara_id, 'Bu Wati'))
  const village = await read('rina', '/petugas/tugas?jenis=usulan&bagian=semua')
  assert.match(village, /Bu Wati/)
  assert.doesNotMatch(village, /Sinta|Buka [0-9A-F]{6}/)
  const all = await read('asep', '/petugas/tugas?jenis=usulan&bagian=semua')
  assert.doesNotMatch(all, /Wati|Sinta/, 'cases that do not wait for him')
  const source = { sumber: 'petugas', tanggal_sumber: '2026-11-10' } as const
  const { individu_id } = other.warga
  await act(regency, 'budi', (a) => sealIndividu(a, { individu_id, ...source }))
  assert.doesNotMatch(await read('asep', '/petugas/tugas?jenis=usulan'), /Sinta/)
})

test('the inbox has every kind, and the address of a kind’s queue leads to its filter', async () => {
  const inbox = await read('sri', '/petugas/tugas')
  for (const row of [
    /Verifikasi usulan<\/b> <[^>]+>Mama Yohana/,
    /Saring sanggahan baru<\/b> <[^>]+>Siti Sariyem/,
    /Telaah keberatan baru<\/b> <[^>]+>Pak Made/,
  ])
    assert.match(inbox, row)
  const { statusCode, headers } = await ask('sri', 'GET', '/petugas/sanggahan?urut=lama')
  assert.deepEqual([statusCode, headers.location], [303, '/petugas/tugas?jenis=sanggahan&urut=lama'])
  assert.doesNotMatch(await read('sri', String(headers.location)), /Mama Yohana/)
  assert.equal((await ask('rina', 'GET', '/petugas/pengaduan')).statusCode, 403)
  for (const query of ['jenis=usulan', 'bagian=semua'])
    assert.equal((await ask('intan', 'GET', `/petugas/tugas?${query}`)).statusCode, 403, query)
})

test('a verifikator chooses from the list: who, how old, what the visit found, what needs a look', async () => {
  const { perkara_id, warga } = await createCase(regency, 'Nenek Sumi', 'terverifikasi_lapangan')
  const list = await read('budi', '/petugas/tugas?jenis=usulan')
  const row =
    list
      .split('<tr>')
      .slice(1)
      .find((part) => part.includes(perkara_id)) ?? assert.fail('not in the list')
  const text = row.replaceAll(/<[^>]+>/g, ' ').replaceAll(/\s+/g, ' ')
  assert.match(text, /Nenek Sumi P, 65 th/)
  assert.match(text, /DTSEN .*ditemui .*tanpa NIK/)
  const shown = async () => {
    const { rows } = await testDb.owner.query(
      "select from audit where subject_id = $1 and jenis = 'individu.find_listed'",
      [warga.individu_id],
    )
    return rows.length
  }
  assert.equal(await shown(), 1, 'she can read who saw her name')
  await read('budi', '/petugas/tugas?jenis=usulan')
  assert.equal(await shown(), 1, 'once a day for each officer')
  const source = { sumber: 'petugas', tanggal_sumber: '2026-11-10' } as const
  await act(regency, 'budi', (a) => sealIndividu(a, { individu_id: warga.individu_id, ...source }))
  const sealed = await read('budi', '/petugas/tugas?jenis=usulan')
  assert.doesNotMatch(sealed, /Nenek Sumi/)
  assert.match(sealed, new RegExp(`Buka ${kodeOf(perkara_id)}`))
})

test('pages of twenty-five cases, earliest due date first, and each case on exactly one page', async () => {
  const idsOn = (body: string) =>
    [...body.matchAll(/<td><a href="\/petugas\/kasus\/([0-9a-f-]{36})/g)].map(([, id]) => id)
  for (const letter of 'ABCDEFGHIJKLMNOPQRSTUVWX')
    await createCase(regency, `Warga ${letter}`, 'diajukan', 'langsung')
  await testDb.setJam('2026-11-12T09:00:00+07:00')
  const { perkara_id } = await createCase(regency, 'Bu Terakhir', 'diajukan', 'langsung')
  const first = await read('asep', '/petugas/tugas?jenis=usulan')
  assert.equal(idsOn(first).length, PAGE)
  const next = /href="([^"]+)">Halaman berikutnya/.exec(first)?.[1]?.replaceAll('&amp;', '&') ?? ''
  const second = await read('asep', next)
  assert.equal(idsOn(second).at(-1), perkara_id)
  assert.equal(new Set([...idsOn(first), ...idsOn(second)]).size, 28)
  assert.doesNotMatch(second, /Halaman berikutnya/)
  const broken = `/petugas/tugas?jenis=usulan&sesudah=${'9'.repeat(24)}_${perkara_id}`
  assert.equal((await ask('asep', 'GET', broken)).statusCode, 422)
})
