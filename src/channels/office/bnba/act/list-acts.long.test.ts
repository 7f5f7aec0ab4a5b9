import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createTestDatabase } from '../../../../../test/support/database.ts'
import { createFive, payFive } from '../../../../../test/support/records/family-of-five.ts'
import { createOfficeClient } from '../../../../../test/support/office-client.ts'
import { orang } from '../../../../../test/support/people.ts'
import {
  act,
  createCitizen,
  createRegency,
  DESA,
  DESA_LAIN,
  type OfficerName,
} from '../../../../../test/support/regency.ts'
import { sealIndividu } from '../../../../core/penduduk/change-individu.ts'
import { createIndividuBulk } from '../../../../core/penduduk/individu-store.ts'
import { ACT_PATH } from './list-acts.ts'
import { MOST_ROWS } from './take-on-list.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const ask = createOfficeClient(regency)
const poor = await createFive(regency, 'Amanah', { desil: 1 })
const served = await createFive(regency, 'Berkah', { desil: 1 })
const unlisted = await createFive(regency, 'Cahaya')
await payFive(regency, served, 'PKH', [])
const far = await createCitizen(regency, 'Pak Jauh', DESA_LAIN)
const hidden = await createCitizen(regency, 'Bu Rahasia')
await act(regency, 'budi', (a) =>
  sealIndividu(a, { individu_id: hidden.individu_id, sumber: 'petugas', tanggal_sumber: '2026-11-10' }),
)
const FAMILIES = `unit=keluarga&wilayah=${DESA}`

const textOf = (html: string): string =>
  (html.split('<main')[1] ?? '').replaceAll(/<[^>]+>/g, ' ').replaceAll(/\s+/g, ' ')

/** Opens the act's page; `send` sends its form as it stands, with these fields. */
async function open(who: OfficerName, query: string) {
  const url = `${ACT_PATH}?${query}`
  const { body } = await ask(who, 'GET', url)
  const valuesOf = (name: string): string[] =>
    Array.from(body.matchAll(new RegExp(`name="${name}" value="([^"]*)"`, 'g')), ([, value = '']) => value)
  const [berikut] = valuesOf('berikut')
  const form = {
    peristiwa_id: valuesOf('peristiwa_id')[0],
    pilih: valuesOf('pilih'),
    ...(berikut && { berikut }),
  }
  const post = async (fields: object = {}) => (await ask(who, 'POST', url, { ...form, ...fields })).body
  return { page: textOf(body), form, post, send: async (fields?: object) => textOf(await post(fields)) }
}

async function count(from: string): Promise<number> {
  return (await testDb.owner.query(`select count(*)::int as n from ${from}`)).rows[0].n
}

/** Sends a form twice at once and once more. All say the same. */
async function sendThrice(form: Awaited<ReturnType<typeof open>>, fields: object): Promise<string> {
  const [first, second] = await Promise.all([form.send(fields), form.send(fields)])
  const steps = await count('peristiwa')
  assert.deepEqual([second, await form.send(fields), await count('peristiwa')], [first, first, steps])
  return first
}

test('each role is offered only its own acts, and refused the others', async () => {
  const offered = async (who: OfficerName) =>
    Array.from(
      (await ask(who, 'GET', `${ACT_PATH}?${FAMILIES}`)).body.matchAll(/"tindakan" value="(\w+)/g),
      ([, name]) => name,
    ).join()
  assert.equal(await offered('rina'), 'kunjungan,musyawarah,program,sendiri,pbi,pelayanan,nik')
  assert.equal(await offered('hendra'), 'kunjungan,sendiri')
  assert.equal(await offered('asep'), 'pelayanan,nik')
  const { form } = await open('rina', `${FAMILIES}&tindakan=program`)
  const sent = await ask('hendra', 'POST', `${ACT_PATH}?${FAMILIES}&tindakan=program`, {
    ...form,
    diusulkan_untuk: 'PKH',
  })
  assert.deepEqual([sent.statusCode, await count('perkara')], [403, 0])
})

test('a list of people is visited by family, without a case or a notice', async () => {
  const ticked = await open('rina', `tindakan=kunjungan&pilih=${poor.of('Ibu')}&pilih=${poor.of('Bayi')}`)
  assert.match(ticked.page, /mengenai 1 keluarga, dari baris yang Anda centang/)
  assert.match(await ticked.send(), /Petugas lapangan/)
  assert.match(
    await ticked.send({ pengunjung_id: regency.petugas.budi }),
    /Tidak ada yang berubah.*tidak bertugas di desa ini/,
  )
  const pengunjung_id = regency.petugas.asep
  assert.match(await sendThrice(ticked, { pengunjung_id }), /Dilakukan untuk 1 keluarga\./)
  const all = await open('rina', 'unit=individu&tindakan=kunjungan')
  assert.match(all.page, /mengenai 3 keluarga\./)
  assert.match(
    await all.send({ pengunjung_id }),
    /Dilakukan untuk 2 keluarga\. Tidak dilakukan untuk 1 keluarga\..* Amanah Sudah menunggu/,
  )
  assert.deepEqual(
    [await count('kunjungan_keluarga'), await count('perkara'), await count('kabar')],
    [3, 0, 0],
  )
  assert.match((await ask('asep', 'GET', '/petugas/giliran')).body, /Bapak Cahaya/)
})

test('the list’s page offers the acts, and ties its ticks to their form', async () => {
  const { body } = await ask('rina', 'GET', `/petugas/bnba?${FAMILIES}&keperluan=diperiksa`)
  assert.match(body, new RegExp(`form="tindak" name="pilih" value="${poor.of('Bapak')}"`))
  assert.match(body, /action="\/petugas\/bnba\/tindak" id="tindak"[^]*value="musyawarah"/)
})

test('a protected person and one of another village are left out like somebody who does not exist', async () => {
  const sayFor = async (who: OfficerName, id: string) => {
    const form = await open(who, `${FAMILIES}&tindakan=program`)
    const { page } = await open(who, `tindakan=program&pilih=${id}`)
    return page + (await form.send({ pilih: id, diusulkan_untuk: 'PKH' }))
  }
  const unknown = await sayFor('rina', regency.petugas.rina)
  assert.match(unknown, /Tidak ada orang dalam daftar ini.*1 orang yang dipilih tidak ada lagi/)
  assert.deepEqual(
    [await sayFor('rina', hidden.individu_id), await sayFor('rina', far.individu_id)],
    [unknown, unknown],
  )
  assert.equal(await sayFor('budi', hidden.individu_id), await sayFor('budi', regency.petugas.rina))
  assert.equal(await count('perkara'), 0)
})

test('families are proposed once, with their unlisted members, and not for what they receive', async () => {
  const said = await sendThrice(await open('rina', `${FAMILIES}&tindakan=program`), {
    diusulkan_untuk: 'PKH',
  })
  assert.match(
    said,
    /Dilakukan untuk 2 keluarga\. Tidak dilakukan untuk 1 .*Berkah Sudah menerima program itu/,
  )
  assert.equal(said.match(/PIN \d/g)?.length, 2, 'one key for each family')
  assert.equal(await count('(select distinct coalesce(kunci, tiket) from tiket) k'), 2)
  assert.deepEqual([await count(`usulan where program = 'PKH'`), await count('usulan')], [2, 7])
})

test('the agenda takes the proposals that families have, or new ones', async () => {
  const agenda = async (diusulkan_untuk: string) =>
    sendThrice(await open('rina', `${FAMILIES}&tindakan=musyawarah`), { diusulkan_untuk })
  assert.match(await agenda('yang_ada'), /Dilakukan untuk 2 keluarga\..*Berkah Belum punya usulan/)
  assert.match(
    await agenda('PKH'),
    /Tidak ada yang berubah.*Amanah Sudah ada di daftar awal.*Berkah Sudah menerima/,
  )
  assert.match(await agenda('BPNT'), /Dilakukan untuk 3 keluarga\./)
  assert.equal(await count(`perkara where jenis = 'usulan' and status = 'daftar_awal'`), 10)
  assert.equal(await count('usulan'), 10)
})

test('insurance and help with a NIK go to the chosen people alone', async () => {
  const rows = `pilih=${poor.of('Ibu')}&pilih=${unlisted.of('Ibu')}`
  const insured = await sendThrice(await open('rina', `tindakan=pbi&${rows}`), {
    sumber_pbi: 'miskin_terdaftar',
  })
  assert.match(insured, /Dilakukan untuk 1 keluarga \(1 orang\).*Ibu Cahaya Belum terdaftar/)
  const referred = await sendThrice(await open('rina', `tindakan=nik&${rows}`), {})
  assert.match(
    referred,
    /Tidak dilakukan untuk 1 keluarga \(1 orang\).*Ibu Cahaya .*Ibu Amanah Rujukan dibuka/,
  )
  assert.equal(await count(`perkara where jenis = 'pbi'`), 1)
})

test('nobody is referred without their own consent, or twice for one service', async () => {
  const query = `unit=keluarga&tindakan=pelayanan&pilih=${served.of('Bapak')}`
  for (const [who, jenis_pelayanan] of [
    ['rina', 'alat_bantu'],
    ['budi', 'pelatihan'],
  ] as const) {
    const form = await open(who, query)
    const need = { jenis_pelayanan, kebutuhan: 'Kursi roda' }
    assert.match(await form.send(need), /Belum ada orang yang dipilih.*Kursi roda/)
    const given = { ...need, [`setuju.${served.of('Tengah')}`]: 'wali', [`setuju.${served.of('Ibu')}`]: '' }
    assert.match(await sendThrice(form, given), /\(1 orang\).*Tengah Berkah Permintaan dicatat\. Tiket/)
    assert.match(
      await (await open(who, query)).send(given),
      /Tengah Berkah Permintaannya untuk layanan itu sedang/,
    )
  }
  const care = {
    jenis_pelayanan: 'rehabilitasi',
    kebutuhan: 'Terapi',
    [`setuju.${served.of('Bayi')}`]: 'wali',
  }
  assert.doesNotMatch(await (await open('rina', query)).send(care), /dilakukan/i, 'a private service')
  assert.equal(await count(`pelayanan where cara_setuju = 'wali'`), 2)
})

test('a long list is taken part by part, and says so', async () => {
  const people = Array.from({ length: MOST_ROWS }, (_, n) => orang(`Warga ${n}`, { kode_desa: DESA_LAIN }))
  await act(regency, 'sistem', (a) => createIndividuBulk(a, people))
  const first = await open('mimin', 'tindakan=nik')
  assert.match(first.page, /\(100 orang\)\. Daftarnya masih berlanjut/)
  const [, next = ''] =
    /href="[^"?]*\?([^"]*)">Lanjut/.exec(await first.post({ pilih: first.form.pilih[0] })) ?? []
  const last = await open('mimin', next.replaceAll('&amp;', '&'))
  assert.equal(new Set([...first.form.pilih, ...last.form.pilih]).size, MOST_ROWS + 1)
})
