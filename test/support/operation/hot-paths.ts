import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { AS_GENERATED, writeUsulanFile } from '../../../bench/berkas-massal.ts'
import { writeForms } from '../../../bench/isian.ts'
import { recordVerifikasiLapangan } from '../../../src/benefits/verifikasi/record-verifikasi-lapangan.ts'
import { createIndividuBulk } from '../../../src/core/penduduk/individu-store.ts'
import { HUBUNGAN } from '../../../src/core/penduduk/keluarga/keluarga.ts'
import { addAnggotaBulk, createKeluargaBulk } from '../../../src/core/penduduk/keluarga/keluarga-store.ts'
import { dateOf } from '../../../src/core/periode/wib.ts'
import { addPetugas } from '../../../src/core/petugas/petugas-command.ts'
import { findActor } from '../../../src/core/petugas/petugas-store.ts'
import { loadWilayah } from '../../../src/core/wilayah/wilayah.ts'
import { runImpor } from '../../../src/intake/impor/run-impor.ts'
import { createImporFiles } from '../../../src/intake/impor/store/impor-files.ts'
import { submitUsulan } from '../../../src/intake/usulan/submit-usulan.ts'
import { readChunks } from '../../../src/platform/lib/formats/csv/csv-file.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { createSampleApp } from '../citizen/citizen-app.ts'
import { createOfficeClient } from '../office-client.ts'
import { orang } from '../people.ts'
import { act, DESA, type Regency } from '../regency.ts'

/** What most people do with the register. Each call does it once more, and fails unless it was done. */
export interface HotPaths {
  check: (kode_desa: string, nama_lengkap: string, lahir: string, says: RegExp) => Promise<void>
  propose: () => Promise<void>
  /** A verifikator's first page of proposals. */
  openQueue: () => Promise<void>
  openFamily: () => Promise<void>
  openPerson: () => Promise<void>
  /** A verifikator finds a proposal eligible. */
  decide: () => Promise<void>
  /** A file of so many new people, from its upload to its last row. */
  importRows: (jumlah: number) => Promise<void>
  close: () => Promise<void>
}

const FORM = { 'content-type': 'application/x-www-form-urlencoded' }

/** `forms` can be proposed, in `villages` in turn, and `cases` decided. */
export async function createHotPaths(
  regency: Regency,
  size: { forms: number; cases: number; villages?: readonly string[] },
): Promise<HotPaths> {
  const { setara } = regency
  const forms = await writeForms(setara, size.forms, size.villages)
  const cases = await writeVisited(regency, size.cases)
  const app = createSampleApp({ publik: setara.db.publik, setara })
  const ask = createOfficeClient(regency)
  const dir = mkdtempSync(join(tmpdir(), 'setara-jalur-'))
  return {
    async check(kode_desa, nama_lengkap, lahir, says) {
      const [tahun = '', bulan = '', hari = ''] = lahir.split('-')
      const payload = new URLSearchParams({ kode_desa, nama_lengkap, hari, bulan, tahun }).toString()
      const { statusCode, body } = await app.inject({ method: 'POST', url: '/cek', headers: FORM, payload })
      assert.equal(statusCode, 200)
      assert.match(body, says)
    },
    async propose() {
      const headers = { ...FORM, cookie: `isian_usul=${forms.pop()?.kode}` }
      const answer = await app.inject({ method: 'POST', url: '/usul/kirim', headers, payload: '' })
      assert.equal(answer.headers.location, '/usul/tanda-terima')
    },
    async openQueue() {
      assert.match((await ask('budi', 'GET', '/petugas/tugas?jenis=usulan')).body, /Warga antre/)
    },
    async openFamily() {
      const path = `/petugas/keluarga/${uuidFrom('keluarga antre', '0')}?keperluan=dilayani`
      assert.match((await ask('budi', 'GET', path)).body, /Warga antre 0/)
    },
    async openPerson() {
      const path = `/petugas/individu/${uuidFrom('orang', 'Warga antre 0')}?keperluan=dilayani`
      assert.match((await ask('budi', 'GET', path)).body, /Warga antre 0/)
    },
    async decide() {
      const id = String(cases.pop())
      const sent = { ke: 'layak', peristiwa_id: uuidFrom(id, 'layak') }
      const { statusCode, body } = await ask('budi', 'POST', `/api/v1/perkara/${id}/verifyUsulan`, sent)
      assert.equal(statusCode, 200, body)
    },
    importRows: await createImporter(regency, join(dir, 'usulan.csv')),
    async close() {
      await app.close()
      rmSync(dir, { recursive: true })
    },
  }
}

async function createImporter({ setara }: Regency, path: string): Promise<HotPaths['importRows']> {
  const deps = { ...setara, wilayah: loadWilayah(), files: createImporFiles(setara.db) }
  const tugas = { peran: 'operator_desa', wilayah: '3204', dasar: 'SK 1', mulai: '2020-01-01' }
  await addPetugas(setara, { ...tugas, nama: 'Verifikator Bandung', peran: 'verifikator' })
  const actor = await findActor(setara.db, await addPetugas(setara, { nama: 'Operator Bandung', ...tugas }))
  let written = 0
  return async (jumlah) => {
    await writeUsulanFile(path, jumlah, deps.wilayah, written)
    written += jumlah
    const done = await runImpor(deps, actor, {
      chunks: readChunks(path),
      nama_berkas: 'usulan.csv',
      ...AS_GENERATED,
    })
    assert.ok(done.jumlah_tersimpan > jumlah / 2, `${done.jumlah_tersimpan} of ${jumlah} rows were stored`)
  }
}

/** Proposals that have had their visit and wait for a verifikator. Returns their ids. */
async function writeVisited(regency: Regency, jumlah: number): Promise<string[]> {
  const list = Array.from({ length: jumlah }, (_, n) => ({
    ...orang(`Warga antre ${n}`, { kode_desa: DESA, tanggal_lahir: '1961-08-17', jenis_kelamin: 'P' }),
    keluarga_id: uuidFrom('keluarga antre', `${n}`),
    perkara_id: uuidFrom('usulan antre', `${n}`),
  }))
  await act(regency, 'sri', async (sri) => {
    await createIndividuBulk(sri, list)
    await createKeluargaBulk(
      sri,
      list.map(({ keluarga_id }) => ({ keluarga_id, kode_desa: DESA, no_kk: null, sumber: 'warga' })),
    )
    const head = { hubungan_keluarga: HUBUNGAN.kepala_keluarga, dari: '2020-01-01', kode_kabkota: '3201' }
    await addAnggotaBulk(
      sri,
      list.map(({ keluarga_id, individu_id }) => ({ ...head, keluarga_id, individu_id })),
    )
    await submitUsulan.take(
      sri,
      list.map(({ perkara_id, individu_id, keluarga_id }) => ({
        perkara_id,
        individu_id,
        keluarga_id,
        kode_desa: DESA,
        peristiwa_id: uuidFrom(perkara_id, 'submitUsulan'),
        ke: 'diajukan',
        jalur: 'langsung',
        kanal: 'loket',
        jenis_usulan: 'masuk_dtks',
        sumber_usulan: 'warga',
      })),
    )
  })
  await act(regency, 'asep', (asep) =>
    recordVerifikasiLapangan.take(
      asep,
      list.map(({ perkara_id }) => ({
        perkara_id,
        peristiwa_id: uuidFrom(perkara_id, 'kunjungan'),
        ke: 'terverifikasi_lapangan',
        hasil: 'ditemui',
        kunjungan: [{ tanggal: dateOf(asep.now), cara: 'kunjungan' }],
        bukti: 'Ditemui di rumah bersama ketua RT.',
      })),
    ),
  )
  return list.map(({ perkara_id }) => perkara_id)
}
