import assert from 'node:assert/strict'
import { after, beforeEach, test } from 'node:test'
import { createCase } from '../../../../test/support/cases.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { act, createRegency, type OfficerName } from '../../../../test/support/regency.ts'
import { createRegistryApp } from '../../../../test/support/records/registry.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { recordRound } from '../../../records/padan/record-pemadanan.ts'
import type { StatusPadan } from '../../../records/padan/pemadanan.ts'
import { changeIndividu, sealIndividu } from '../../../core/penduduk/change-individu.ts'
import { recordCatatan } from '../../../core/perkara/catatan.ts'
import { getRow } from '../../../core/perkara/perkara-store.ts'
import { usulan } from '../../../intake/usulan/steps.ts'
import { writeForm } from '../../../intake/usulan/write-form.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const { app, dukcapil, asked, open } = createRegistryApp(regency)
beforeEach(() => {
  dukcapil.clear()
  asked.length = 0
})
after(async () => {
  await app.close()
  await testDb.close()
})

const source = { sumber: 'desa', tanggal_sumber: '2026-11-01' }
let nomor = 0

/** A proposal that waits for the verifikator, about somebody with a NIK. The registry has another mother's name. */
async function createWithNik(nama: string) {
  const { perkara_id, warga } = await createCase(regency, nama, 'terverifikasi_lapangan')
  const { individu_id } = warga
  const nik = `32010157086100${String(++nomor).padStart(2, '0')}`
  const fakta = { nik, nama_ibu_kandung: 'Tinah' }
  await act(regency, 'sistem', (a) => changeIndividu(a, { ...source, individu_id, fakta }))
  const data = { nama_lengkap: nama.toUpperCase(), tanggal_lahir: '1961-08-17', jenis_kelamin: 'P' } as const
  dukcapil.set(nik, { keadaan: 'aktif', data: { ...data, no_kk: null, nama_ibu_kandung: 'MBOK TINAH' } })
  return { perkara_id, individu_id, nik }
}

/** The registry's answer in a nightly round. */
function answer(individu_id: string, status: StatusPadan, kolom_beda: readonly string[] = []): Promise<void> {
  const person = { individu_id, kode_desa: '3201011001', kode_kabkota: '3201', versi: 2 }
  const said = { pemadanan_id: uuidFrom(individu_id), status, kolom_beda, berlaku_hari: 3, putaran_id: null }
  return act(regency, 'sistem', (a) => recordRound(a, [{ ...person, ...said, sumber: 'dukcapil' }]))
}

/**
 * The rows of the comparison, as text: what was declared, the register, the civil registry. If the page leads to the
 * registry's answer of now, as its link shows it.
 */
async function compare(who: OfficerName, perkara_id: string): Promise<Record<string, string[]>> {
  const known = await open(who, `/petugas/kasus/${perkara_id}`)
  const link = /href="([^"]+dukcapil=ya)" data-load/.exec(known)?.[1]
  return tableOf(link === undefined ? known : await open(who, link))
}

function tableOf(page: string): Record<string, string[]> {
  const [, table = ''] = page.split('<h2>Siapa orangnya</h2>')
  const rows = table.split('</table>')[0]?.split('<tr>').slice(1) ?? []
  const texts = rows.map((row) =>
    row
      .split(/<\/t[dh]>/)
      .map((cell) =>
        cell
          .replaceAll(/<[^>]+>/g, ' ')
          .replaceAll(/\s+/g, ' ')
          .trim(),
      )
      .slice(0, 4),
  )
  return Object.fromEntries(texts.map(([name = '', ...cells]) => [name, cells]))
}

test('what was declared stands beside the register and the civil registry, and the differences are marked', async () => {
  const { perkara_id, nik } = await createWithNik('Siti Aminah')
  const typed = {
    nama_lengkap: 'Siti Aminah',
    nik: null,
    jenis_kelamin: 'P',
    telepon: null,
    alamat: null,
  } as const
  const lahir = { tanggal_lahir: '1963-08-17', presisi_tanggal: 'hari', kode_desa: '3201011001' } as const
  await act(regency, 'sistem', async (a) => {
    const perkara = await getRow(a, perkara_id)
    const isi = writeForm({ ...typed, ...lahir, nama_ibu_kandung: 'Tinah' })
    await recordCatatan(a, usulan, [{ catatan_id: uuidFrom(perkara_id), perkara, jenis: 'pernyataan', isi }])
  })
  assert.deepEqual(await compare('budi', perkara_id), {
    Data: ['Diusulkan', 'Register', 'Dukcapil, 10 Nov'],
    NIK: ['–', nik, `${nik} sama`],
    'Nama lengkap': ['Siti Aminah', 'Siti Aminah', 'SITI AMINAH sama'],
    'Tanggal lahir': ['17 Agustus 1963', '17 Agustus 1961 beda', '17 Agustus 1961 sama'],
    'Jenis kelamin': ['Perempuan', 'Perempuan', 'Perempuan sama'],
    'Nomor KK': ['–', '–', '–'],
    'Nama ibu kandung': ['Tinah', 'Tinah', 'MBOK TINAH beda'],
  })
})

test('without a form, what was typed first counts as declared, also after a correction', async () => {
  const { perkara_id, individu_id } = await createWithNik('Bu Sumarni')
  await act(regency, 'sistem', (a) =>
    changeIndividu(a, { ...source, individu_id, fakta: { nama_lengkap: 'Sumarni Dewi' } }),
  )
  assert.deepEqual((await compare('hendra', perkara_id))['Nama lengkap']?.slice(0, 2), [
    'Bu Sumarni',
    'Sumarni Dewi beda',
  ])
})

test('when the civil registry does not answer, its last answer stands there with its day', async () => {
  const { perkara_id, individu_id } = await createWithNik('Bu Kartini')
  await testDb.setJam('2026-11-09T09:00:00+07:00')
  await answer(individu_id, 'padan_sebagian', ['nama_ibu_kandung'])
  await testDb.setJam('2026-11-10T09:00:00+07:00')
  dukcapil.clear()
  const rows = await compare('budi', perkara_id)
  assert.equal(rows['Data']?.[2], 'Dukcapil, 9 Nov')
  assert.equal(rows['Nama ibu kandung']?.[2], 'beda')
  assert.equal(rows['Nama lengkap']?.[2], 'sama')
})

test('the page does not wait for the registry: it shows the last answer, and a link to the one of now', async () => {
  const { perkara_id, individu_id } = await createWithNik('Bu Rukmini')
  await answer(individu_id, 'padan_sebagian', ['nama_ibu_kandung'])
  const page = await open('budi', `/petugas/kasus/${perkara_id}?wilayah=3201`)
  assert.deepEqual(asked, [])
  assert.equal(tableOf(page)['Nama ibu kandung']?.[2], 'beda')
  assert.match(page, /wilayah=3201&amp;dukcapil=ya" data-load/)
  dukcapil.clear()
  const silent = await open('budi', `/petugas/kasus/${perkara_id}?dukcapil=ya`)
  assert.equal(asked.length, 1)
  assert.match(silent, /dukcapil=ya">Dukcapil belum menjawab/, 'a script does not ask again and again')
})

test('the registry is not asked when everything agreed lately, nor about a sealed person', async () => {
  const settled = await createWithNik('Bu Lastri')
  await answer(settled.individu_id, 'padan')
  assert.equal((await compare('budi', settled.perkara_id))['Nama lengkap']?.[2], 'sama')
  const sealed = await createWithNik('Kak Rahasia')
  await act(regency, 'budi', (a) => sealIndividu(a, { ...source, individu_id: sealed.individu_id }))
  await compare('budi', sealed.perkara_id)
  assert.deepEqual(asked, [])
  await assert.rejects(open('rina', `/petugas/kasus/${sealed.perkara_id}`), { actual: 404 })
})

test('neighbours and officers who visit see no comparison', async () => {
  const { perkara_id } = await createCase(regency, 'Bu Ratmi', 'daftar_akhir')
  for (const who of ['rina', 'asep'] as const) assert.deepEqual(await compare(who, perkara_id), {})
  assert.deepEqual(asked, [])
})
