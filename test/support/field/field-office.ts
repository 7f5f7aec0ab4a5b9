import assert from 'node:assert/strict'
import { uuid7, uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { createIndividuBulk } from '../../../src/core/penduduk/individu-store.ts'
import { addAnggotaBulk, createKeluargaBulk } from '../../../src/core/penduduk/keluarga/keluarga-store.ts'
import { startSession } from '../../../src/core/petugas/session-store.ts'
import { tokenPetugas } from '../../../src/core/petugas/petugas-command.ts'
import { submitUsulan } from '../../../src/intake/usulan/submit-usulan.ts'
import { actOn, sendOffice } from '../cases.ts'
import { createTestDatabase } from '../database.ts'
import { act, createRegency, DESA, NOTHING_KNOWN, type OfficerName } from '../regency.ts'
import { createWholeApp } from '../whole-app.ts'
import { recordKantor } from '../../../src/administration/kantor/record-kantor.ts'

export interface Family {
  nama: string
  keluarga_id: string
  /** One waiting case for each member. */
  cases: readonly string[]
}

export type FieldOffice = Awaited<ReturnType<typeof createFieldOffice>>

/** The whole server with a regency, for tests of the field app. */
export async function createFieldOffice() {
  const testDb = await createTestDatabase()
  const regency = await createRegency(testDb)
  const { app } = createWholeApp(regency)
  const tokenOf = (nama: OfficerName) => tokenPetugas(regency.setara, regency.petugas[nama], 366)
  const askDtsen = (tanya_dtsen: 'ya' | 'tidak') =>
    sendOffice(regency, 'agus', recordKantor, {
      peristiwa_id: uuid7(new Date(++switches)),
      kode_kabkota: '3201',
      tanya_dtsen,
      nama_kantor: 'Dinas Sosial',
      alamat_kantor: 'Jl. Tegar 2',
      jam_buka: '08.00-15.00',
    })
  let switches = 0
  // the short interview, unless a test asks for more
  await askDtsen('tidak')
  const count = async (from: string, ...values: unknown[]): Promise<number> =>
    (await testDb.owner.query(`select count(*)::int as n from ${from}`, values)).rows[0].n
  return {
    askDtsen,
    testDb,
    regency,
    app,
    tokenOf,
    count,

    /** The cookie of a real session, which ends as any does. */
    async signIn(nama: OfficerName): Promise<string> {
      const begun = await startSession(testDb.db, await tokenOf(nama))
      assert.ok(begun)
      return begun.session
    },

    async ask(nama: OfficerName, url: string, payload?: object, headers: object = {}) {
      const authorization = `Bearer ${await tokenOf(nama)}`
      return app.inject({
        method: payload ? 'POST' : 'GET',
        url,
        headers: { authorization, ...headers },
        ...(payload && { payload }),
      })
    },

    /** How often each case of the family has taken this step. */
    countSteps({ cases }: Family, tindakan = 'recordVerifikasiLapangan'): Promise<number[]> {
      return Promise.all(
        cases.map((id) => count('peristiwa where perkara_id = $1 and tindakan = $2', id, tindakan)),
      )
    },

    /** People who proposed themselves and wait for a visit. The head has the family's name. */
    async createFamily(nama: string, size = 1, born: readonly string[] = []): Promise<Family> {
      const home = { keluarga_id: uuidFrom('keluarga', nama), kode_desa: DESA }
      const people = Array.from({ length: size }, (_, n) => ({
        ...home,
        individu_id: uuidFrom('individu', nama, String(n)),
        tanggal_lahir: born[n] ?? NOTHING_KNOWN.tanggal_lahir,
        nama_lengkap: n === 0 ? nama : `Anak ${'ABCDEFGH'[n]} ${nama}`,
      }))
      await act(regency, 'sistem', async (sistem) => {
        const source = { sumber: 'warga', tanggal_sumber: '2026-11-01' } as const
        await createIndividuBulk(
          sistem,
          people.map((one) => ({
            ...NOTHING_KNOWN,
            ...one,
            ...source,
            pekerjaan: 1,
            alamat: 'Jl. Melati 3 RT 04/RW 02',
          })),
        )
        await createKeluargaBulk(sistem, [{ ...home, no_kk: null, sumber: 'warga' }])
        await addAnggotaBulk(
          sistem,
          people.map((one, n) => ({
            ...one,
            hubungan_keluarga: n === 0 ? 1 : 4,
            dari: '2020-01-01',
            kode_kabkota: DESA.slice(0, 4),
          })),
        )
      })
      const cases: string[] = []
      for (const { individu_id } of people) {
        const perkara_id = uuidFrom('usulan', individu_id)
        const how = {
          ke: 'diajukan',
          jalur: 'langsung',
          kanal: 'web',
          jenis_usulan: 'masuk_dtks',
          sumber_usulan: 'warga',
        } as const
        const input = {
          ...home,
          ...how,
          individu_id,
          perkara_id,
          peristiwa_id: uuidFrom(perkara_id, 'submitUsulan'),
        }
        await actOn(regency, perkara_id, 'warga', (a) => submitUsulan.take(a, [input]))
        cases.push(perkara_id)
      }
      return { nama, keluarga_id: home.keluarga_id, cases }
    },

    async close(): Promise<void> {
      await app.close()
      await testDb.close()
    },
  }
}
