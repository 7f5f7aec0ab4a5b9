import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createCase } from '../../../../test/support/cases.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'
import { act, createRegency } from '../../../../test/support/regency.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { changeIndividu, sealIndividu } from '../../../core/penduduk/change-individu.ts'
import { createHunianBulk } from '../../../core/penduduk/hunian/hunian-store.ts'
import type { IndividuFakta } from '../../../core/penduduk/individu.ts'
import { tickedKriteria } from '../../../core/penduduk/keluarga/keluarga.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const ask = createOfficeClient(regency)
const source = { sumber: 'petugas', tanggal_sumber: '2026-11-10' } as const
const YOUNG = { tanggal_lahir: '1990-01-01' }

/** A proposal on the verifikator's desk, about somebody of whom this is known. */
async function createPerson(nama: string, fakta: Partial<IndividuFakta>, jalur: 'desa' | 'khusus' = 'desa') {
  const { perkara_id, warga } = await createCase(regency, nama, 'terverifikasi_lapangan', jalur)
  const { individu_id } = warga
  await act(regency, 'sistem', (a) =>
    changeIndividu(a, { ...source, individu_id, fakta: { nik: newNik(), ...YOUNG, ...fakta } }),
  )
  return { perkara_id, ...warga }
}

let nomor = 0
const newNik = () => `32010141019000${String(++nomor).padStart(2, '0')}`

/** The names in the queue with this filter. */
async function namesOf(siapa: string): Promise<string[]> {
  const { statusCode, body } = await ask('budi', 'GET', `/petugas/tugas?jenis=usulan&siapa=${siapa}`)
  assert.equal(statusCode, 200)
  return [...body.matchAll(/<td><a href="\/petugas\/kasus\/[^"]+">([^<]+)</g)]
    .map(([, nama = '']) => nama)
    .sort()
}

test('a verifikator filters the queue by person; each filter tells how many, and nobody sealed is in one', async () => {
  await createPerson('Tanpa Tanda', {})
  await createPerson('Tanpa Nik', { nik: null })
  await createPerson('Enam Puluh', { tanggal_lahir: '1966-11-10' })
  await createPerson('Besok Enam Puluh', { tanggal_lahir: '1966-11-11' })
  await createPerson('Pak Netra', { disabilitas: ['melihat'] })
  await createPerson('Bu Hamil', { hamil_sampai: '2026-11-10' })
  await createPerson('Sudah Lahir', { hamil_sampai: '2026-11-09' })
  await createPerson('Lewat Lembaga', {}, 'khusus')
  const { keluarga_id } = await createPerson('Di Terminal', {})
  const nothing = { lantai: null, dinding: null, atap: null, air: null, penerangan: null, daya: null }
  await act(regency, 'sistem', (a) =>
    createHunianBulk(a, [
      {
        ...{ ...nothing, jamban: null, luas_lantai: null, aset: null, ...source, keluarga_id },
        ...{ ...tickedKriteria([]), tanpa_tempat_tinggal: true, hunian_id: uuidFrom('hunian', keluarga_id) },
        kode_kabkota: '3201',
      },
    ]),
  )
  const hidden = await createPerson('Kak Rahasia', { nik: null, disabilitas: ['fisik'] }, 'khusus')
  await act(regency, 'budi', (a) => sealIndividu(a, { ...source, individu_id: hidden.individu_id }))
  const found = {
    tanpa_nik: ['Tanpa Nik'],
    lansia: ['Enam Puluh'],
    disabilitas: ['Pak Netra'],
    hamil: ['Bu Hamil'],
    khusus: ['Lewat Lembaga'],
    tanpa_rumah: ['Di Terminal'],
    anomali: [],
  }
  for (const [siapa, names] of Object.entries(found)) assert.deepEqual(await namesOf(siapa), names, siapa)
  const { body } = await ask('budi', 'GET', '/petugas/tugas?jenis=usulan')
  assert.match(body, /siapa=disabilitas">Disabilitas 1</)
  assert.doesNotMatch(body, /siapa=anomali/, 'a filter that finds nobody is left out')
})

test('who visits, and who is a neighbour, can’t filter by person', async () => {
  for (const who of ['asep', 'rina'] as const) {
    assert.equal((await ask(who, 'GET', '/petugas/tugas?jenis=usulan&siapa=disabilitas')).statusCode, 403)
    assert.doesNotMatch((await ask(who, 'GET', '/petugas/tugas?jenis=usulan')).body, /siapa=/)
  }
  assert.equal((await ask('budi', 'GET', '/petugas/tugas?jenis=usulan&siapa=miskin')).statusCode, 422)
})

test('the next page goes on after the last person of this one', async () => {
  for (let n = 0; n < 26; n++)
    await createPerson(`Lansia ${String(n).padStart(2, '0')}`, { tanggal_lahir: '1940-01-01' })
  const first = await ask('budi', 'GET', '/api/v1/usulan?siapa=lansia')
  const { perkara, sesudah } = first.json<{ perkara: { perkara_id: string }[]; sesudah: string }>()
  assert.equal(perkara.length, 25)
  const next = await ask('budi', 'GET', `/api/v1/usulan?siapa=lansia&sesudah=${sesudah}`)
  const rest = next.json<{ perkara: { perkara_id: string }[]; sesudah: string | null }>()
  assert.equal(rest.sesudah, null)
  assert.equal(new Set([...perkara, ...rest.perkara].map((one) => one.perkara_id)).size, 27)
})
