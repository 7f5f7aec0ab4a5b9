import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { createCase, sendOffice, visit } from '../../../../test/support/cases.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import {
  createFive,
  type Five,
  payFive,
  type Relative,
} from '../../../../test/support/records/family-of-five.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'
import { askAgain } from '../../../../test/support/aid/pbi.ts'
import { act, createRegency, DESA, type OfficerName, runWithout } from '../../../../test/support/regency.ts'
import { orang } from '../../../../test/support/people.ts'
import { createIndividuBulk } from '../../../core/penduduk/individu-store.ts'
import { createOfficeDeps } from '../../../main/assembly/office.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { sealIndividu } from '../../../records/individu/protection/seal-individu.ts'
import type { CaseRow } from './look-cases.ts'
import { formatNextActor } from './next-actor.ts'
import { confirmNotes } from '../../../../test/support/aid/catatan-bantuan.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const ask = createOfficeClient(regency)
const EVERYBODY: readonly Relative[] = ['Bapak', 'Ibu', 'Sulung', 'Tengah', 'Bayi']

const htmlOf = async (who: OfficerName, id: string, page = 'keluarga') =>
  (await ask(who, 'GET', `/petugas/${page}/${id}?keperluan=dilayani`)).body.split('<main')[1] ?? ''
const read = async (who: OfficerName, id: string, page?: string) =>
  (await htmlOf(who, id, page)).replaceAll(/<[^>]+>/g, ' ').replaceAll(/\s+/g, ' ')

/** Returns the id of the form. */
async function propose(family: Five, who: readonly Relative[], program_keluarga: string[] = []) {
  const peristiwa_id = randomUUID()
  const sent = {
    peristiwa_id,
    individu_id: family.of('Sulung'),
    anggota_usul: who.map((one) => family.of(one)),
    program_keluarga,
  }
  const { statusCode, body } = await ask('budi', 'POST', '/api/v1/individu/proposeKeluarga', sent)
  assert.equal(statusCode, 200, body)
  return peristiwa_id
}

const seal = (individu_id: string, anak_tidak_ikut: string[] = []) =>
  sendOffice(regency, 'budi', sealIndividu, {
    peristiwa_id: randomUUID(),
    individu_id,
    diminta_oleh: 'diri',
    anak_tidak_ikut,
  })

test('the page says who, where, the decile, each programme once and its last payment', async () => {
  const family = await createFive(regency, 'Amanah', { desil: 2 })
  await payFive(regency, family, 'PKH', ['dibayar', 'gagal_omspan'])
  const page = await read('budi', family.keluarga_id)
  assert.match(page, /Keluarga Bapak Amanah .*Keluarga: 5 orang .*Bapak Amanah .*Ibu Amanah .*Sulung/)
  assert.equal(page.match(/Sulung/g)?.length, 1, 'members are listed once')
  assert.match(page, /Kampung Sawah RT 2 RW 5, Pondok Rajeg, Cibinong .*Desil 2 DTSEN.* 5 dari 5 terdaftar/)
  assert.match(
    page,
    /\(PKH\) keluarganya menerima 5 Oktober 2026, Rp600\.000 November 2026: GAGAL OMSPAN .*Tidak ada kasus yang berjalan/,
  )
  assert.match(
    page,
    /Bantuan PKH Terakhir dibayar 5 Oktober 2026 PKH, Rp600\.000 PKH, November 2026: GAGAL OMSPAN Desil/,
    'a failed payment is not folded away',
  )
})

test('the village reads listing, decile and aid, but no reason, amount, health or history', async () => {
  const family = await createFive(regency, 'Berkah', { desil: 3 })
  await payFive(regency, family, 'BPNT', ['dibayar', 'exclude_pekerjaan'])
  await askAgain(regency, { individu_id: family.of('Ibu') }, 'kronis')
  assert.match(await read('budi', family.keluarga_id), /EXCLUDE PEKERJAAN .*\(PBI-JKN\) Ibu Berkah/)
  const page = await read('rina', family.keluarga_id)
  assert.match(
    page,
    /Desil 3 .*5 dari 5 terdaftar .*\(BPNT\) keluarganya menerima 5 Oktober 2026 Tidak ada kasus/,
  )
  assert.doesNotMatch(page, /EXCLUDE|Rp|Riwayat/)
  assert.doesNotMatch(await read('rina', family.of('Ibu'), 'individu'), /PBI-JKN/)
  const statusOf = async (who: OfficerName) =>
    (await ask(who, 'GET', `/petugas/keluarga/${family.keluarga_id}`)).statusCode
  assert.deepEqual([await statusOf('mimin'), await statusOf('darma')], [404, 403])
})

test('seven open cases are one line, one visit is one row, and nobody is told to send a proposal', async () => {
  const family = await createFive(regency, 'Cahaya')
  assert.match(await read('budi', family.keluarga_id), /Usulkan keluarga ini/)
  assert.match(await read('budi', family.of('Ibu'), 'individu'), /Ajukan usulan/)
  const form = await propose(family, EVERYBODY, ['PKH', 'BPNT'])
  const page = await read('budi', family.keluarga_id)
  assert.match(
    page,
    /berjalan Usulan: BPNT, PKH semuanya, 5 orang · [\w ]+ · giliran: petugas lapangan paling lambat 20 Nov Rujukan NIK semuanya/,
  )
  assert.doesNotMatch(page, /Usulkan keluarga ini|Usulkan masuk daftar/)
  assert.doesNotMatch(await read('budi', family.of('Ibu'), 'individu'), /Ajukan usulan|Usulkan masuk daftar/)
  for (const [n, one] of EVERYBODY.entries()) {
    await visit(regency, uuidFrom(form, family.of(one)), 'asep')
    await testDb.owner.query(
      `insert into hunian (hunian_id, keluarga_id, versi, lantai_tanah, sumber, tanggal_sumber, kode_kabkota)
       values (gen_random_uuid(), $1, $2, true, 'kunjungan', '2026-11-10', '3201')`,
      [family.keluarga_id, 10 + n],
    )
  }
  const visited = await read('budi', family.keluarga_id)
  assert.deepEqual(visited.match(/November 2026 · (Kunjungan|Keadaan rumah)/g), ['November 2026 · Kunjungan'])
  assert.match(visited, /Kunjungan · Memenuhi 1 dari 1 kriteria/)
})

async function recordAid(
  individu_id: string,
  program_bantuan: string,
  status_kepesertaan: string,
  mulai: string,
): Promise<void> {
  const sent = {
    individu_id,
    program_bantuan,
    status_kepesertaan,
    mulai,
    bukti: 'Kartunya.',
    peristiwa_id: randomUUID(),
  }
  const { statusCode, body } = await ask('budi', 'POST', '/api/v1/individu/recordKepesertaan', sent)
  assert.equal(statusCode, 200, body)
  await confirmNotes(regency)
}

test('the tiles count only what is received, and insurance without a record is unknown', async () => {
  const family = await createFive(regency, 'Jujur')
  await recordAid(family.of('Bapak'), 'PKH', 'berhenti', '2026-09-01')
  await recordAid(family.of('Bapak'), 'PBI', 'ikut', '2026-08-01')
  await recordAid(family.of('Ibu'), 'PBI', 'berhenti', '2026-08-01')
  const page = await read('budi', family.keluarga_id)
  assert.match(page, /Bantuan kini tidak tercatat menerima PKH: berhenti Terakhir dibayar belum ada laporan/)
  assert.match(page, /PBI 1 dari 5 1 orang: berhenti 3 orang: belum diketahui/)
  assert.match(page, /belum ada PBI Ibu Jujur .* PBI: berhenti Sulung/)
  assert.match(await read('budi', family.of('Bapak'), 'individu'), /Jaminan kesehatan PBI terjamin/)
  assert.match(await read('budi', family.of('Bayi'), 'individu'), /Jaminan kesehatan PBI belum diketahui/)
})

test('one history has payments, changes and visits by date, and folds the older ones', async () => {
  const family = await createFive(regency, 'Kurnia')
  await payFive(regency, family, 'BPNT', ['dibayar', 'gagal_omspan'])
  await recordAid(family.of('Tengah'), 'PIP', 'ikut', '2026-10-20')
  for (const [one, mulai] of [
    ['Bapak', '2025-03-01'],
    ['Ibu', '2024-03-01'],
    ['Sulung', '2023-03-01'],
  ] as const)
    await recordAid(family.of(one), 'PBI', 'ikut', mulai)
  await visit(regency, uuidFrom(await propose(family, ['Bayi']), family.of('Bayi')), 'asep')
  assert.match(
    await read('budi', family.keluarga_id),
    /Riwayat Kunjungan.* Sembako: GAGAL OMSPAN.* 20 Oktober 2026.* Sembako: dibayar.* 5 Oktober 2026.* 3 catatan sebelumnya.* 1 Maret 2025.* 1 Maret 2024.* 1 Maret 2023/,
  )
})

test('the purpose is asked once, for family and members, and everybody shown counts toward the hour', async () => {
  const family = await createFive(regency, 'Damai')
  const counted = async () => {
    const { rows } = await testDb.owner.query(
      'select orang || tampil as orang from bukaan where petugas_id = $1',
      [regency.petugas.dewi],
    )
    return rows[0]?.orang.length ?? 0
  }
  const asked = await ask('dewi', 'GET', `/petugas/keluarga/${family.keluarga_id}`)
  assert.match(asked.body, /Untuk apa data orang ini dibuka/)
  assert.deepEqual([asked.body.includes('Damai'), await counted()], [false, 0])
  const ibu = family.of('Ibu')
  assert.ok(
    (await htmlOf('dewi', family.keluarga_id)).includes(`/petugas/individu/${ibu}?keperluan=dilayani`),
  )
  assert.equal(await counted(), 5)
  assert.ok((await htmlOf('dewi', ibu, 'individu')).includes(`/petugas/keluarga/${ibu}?keperluan=dilayani`))
})

test('somebody without a family gets the same first screen', async () => {
  const alone = orang('Mbah Sendiri', { kode_desa: DESA })
  await act(regency, 'sistem', (a) => createIndividuBulk(a, [alone]))
  assert.match(
    await read('budi', alone.individu_id),
    /Bantuan belum ada yang tercatat Terakhir dibayar belum ada laporan Desil belum diketahui Jaminan kesehatan PBI belum diketahui Keluarga: 1 orang belum terdaftar/,
  )
  assert.match(await htmlOf('budi', alone.individu_id), /<a class="button"[^>]*>Usulkan keluarga ini/)
})

for (const [nama, relative] of [
  ['Elok', 'Ibu'],
  ['Fajar', 'Bapak'],
] as const)
  test(`with a sealed ${relative}, the page reads as that of a family which never had this member`, async () => {
    const family = await createFive(regency, nama)
    const twin = await createFive(regency, `${nama}x`, { without: relative })
    const individu_id = family.of(relative)
    const form = await propose(family, [relative, 'Bayi'])
    await propose(twin, ['Bayi'])
    await visit(regency, uuidFrom(form, individu_id), 'asep')
    const aid = {
      individu_id,
      program_bantuan: 'PIP',
      status_kepesertaan: 'ikut',
      mulai: '2026-08-01',
      bukti: 'Kartunya.',
    }
    await ask('budi', 'POST', '/api/v1/individu/recordKepesertaan', { ...aid, peristiwa_id: randomUUID() })
    await confirmNotes(regency)
    assert.match(await read('budi', family.keluarga_id), /\(PIP\).*Kunjungan untuk usulan/)
    await seal(individu_id, [family.of('Tengah'), family.of('Bayi')])
    for (const who of ['rina', 'sri', 'budi'] as const)
      assert.equal(
        await read(who, family.keluarga_id),
        (await read(who, twin.keluarga_id)).replaceAll(`${nama}x`, nama),
      )
    const closed = await ask('sri', 'GET', `/petugas/keluarga/${individu_id}`)
    assert.deepEqual([closed.statusCode, closed.body.includes('openDarurat')], [404, true])
    assert.match(
      await read('budi', individu_id),
      /Namanya dilindungi .*Keluarga: 5 orang/,
      'her case team, asking for her',
    )
  })

test('a case on the special path shows only when its own person is asked for, and never to the village', async () => {
  const family = await createFive(regency, 'Hening')
  const { warga } = await createCase(regency, 'Nenek Hening', 'diajukan', 'khusus')
  await testDb.owner.query(
    'update anggota_keluarga set keluarga_id = $1, hubungan_keluarga = 7 where individu_id = $2',
    [family.keluarga_id, warga.individu_id],
  )
  const pages = [
    await read('budi', warga.individu_id),
    await read('budi', family.of('Bapak')),
    await read('rina', warga.individu_id),
  ]
  assert.deepEqual(
    pages.map((page) => page.includes('Tidak ada kasus yang berjalan')),
    [false, true, true],
  )
})

test('an amount, which counts the members, is left out when one of them is sealed', async () => {
  const family = await createFive(regency, 'Gembira', { desil: 1 })
  await payFive(regency, family, 'PKH', ['dibayar'])
  await seal(family.of('Tengah'))
  const page = await read('sri', family.keluarga_id)
  assert.match(page, /4 dari 4 terdaftar .*menerima 5 Oktober 2026/)
  assert.doesNotMatch(page, /Rp/)
})

test('who acts next follows the step table, and who is on the installation', async () => {
  const deps = createOfficeDeps(regency.setara, loadWilayah())
  const next = (jenis: string, jalur: string, status: string, tindakan = '') =>
    act(regency, 'budi', async (a) =>
      formatNextActor(a, deps, { jenis, jalur, status, tindakan, hasParaf: false } as CaseRow),
    )
  assert.equal(await next('usulan', 'desa', 'diajukan'), 'operator desa')
  assert.equal(await next('usulan', 'desa', 'terverifikasi_lapangan'), 'verifikator')
  assert.equal(await next('usulan', 'desa', 'layak'), 'kepala dinas sosial')
  assert.equal(await next('usulan', 'desa', 'lolos'), 'Menteri Sosial')
  await runWithout(regency)
  assert.equal(await next('usulan', 'desa', 'disahkan'), 'dinas sosial menyerahkannya')
  assert.equal(await next('usulan', 'desa', 'dikirim', 'recordPenyerahan'), 'Kementerian Sosial')
  assert.equal(await next('pbi', 'tambah', 'disahkan', 'recordPenyerahan'), 'Kementerian Sosial')
  assert.equal(await next('pbi', 'tambah', 'didaftarkan_bpjs', 'deliverBpjs'), 'BPJS Kesehatan')
  assert.equal(await next('sanggahan', 'tidak_layak', 'menunggu_jawaban'), 'orangnya')
})

test('the list by name has the address that only a child has, unless she is protected', async () => {
  const family = await createFive(regency, 'Wening', { addressed: 'Sulung' })
  const rowOf = async (query = ''): Promise<string> => {
    const url = `/petugas/bnba?unit=keluarga&wilayah=${DESA}${query}&keperluan=diperiksa`
    return /Bapak Wening.*?<\/tr>/s.exec((await ask('budi', 'GET', url)).body)?.[0] ?? ''
  }
  assert.match(await rowOf('&rt=2'), /Kampung Sawah RT 2 RW 5/)
  await seal(family.of('Sulung'))
  assert.match(await rowOf(), /^Bapak Wening(?!.*Kampung Sawah)/s)
  assert.equal(await rowOf('&rt=2'), '')
})

test('a report of a member’s death is shown while it waits, but not that of a protected member', async () => {
  const family = await createFive(regency, 'Lestari')
  const tell = async (who: Relative, arah: string): Promise<void> => {
    const sent = {
      peristiwa_id: randomUUID(),
      individu_id: family.of(who),
      arah,
      sumber: 'desa',
      bukti: 'Surat desa',
    }
    const { statusCode, body } = await ask('rina', 'POST', '/api/v1/individu/tellKematian', sent)
    assert.equal(statusCode, 200, body)
  }
  await tell('Bapak', 'meninggal')
  await tell('Sulung', 'meninggal')
  for (const who of ['budi', 'rina'] as const)
    assert.match(
      await read(who, family.keluarga_id),
      /Dikabarkan meninggal Bapak Lestari menunggu dipastikan petugas kedua/,
    )
  await tell('Bapak', 'hidup')
  await seal(family.of('Sulung'))
  assert.doesNotMatch(await read('budi', family.keluarga_id), /Dikabarkan meninggal/)
})
