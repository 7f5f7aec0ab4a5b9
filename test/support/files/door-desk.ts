import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { pino } from 'pino'
import { continueJawaban } from '../../../src/benefits/jawaban/jawaban-jobs.ts'
import { allOfficeRoutes } from '../office-routes.ts'
import { addPetugas } from '../../../src/core/petugas/petugas-command.ts'
import { findActor } from '../../../src/core/petugas/petugas-store.ts'
import { createOfficeDeps } from '../../../src/main/assembly/office.ts'
import type { Actor } from '../../../src/platform/db/transaction.ts'
import { createApp } from '../../../src/platform/http/app.ts'
import { openFileStore } from '../../../src/platform/keys/file-store.ts'
import { createDesk } from './berkas.ts'
import { confirmNotes } from '../aid/catatan-bantuan.ts'
import { clientOf, tokenOf } from '../office-client.ts'
import { actor, type Regency } from '../regency.ts'

/** The files of data/berkas-2 are about Kabupaten Banyumas. */
export const BANYUMAS = '3302'

const pathOf = (name: string) => fileURLToPath(new URL(`../../../data/berkas-2/${name}`, import.meta.url))
export const sampleFile = (name: string): Buffer => readFileSync(pathOf(name))

/** An office of Banyumas that works alone, with these files of `awal` in its register. Budi verifies, and Hendra is the head. */
export async function createDoorDesk(registers: readonly string[]) {
  const desk = await createDesk()
  const { testDb, deps } = desk
  const setara = { db: deps.db, keystore: deps.keystore, berkas: openFileStore(deps.db, deps.keystore) }
  const appoint = async (nama: string, peran: 'verifikator' | 'kepala_opd'): Promise<Actor> =>
    findActor(
      deps.db,
      await addPetugas(deps, { nama, peran, wilayah: BANYUMAS, dasar: 'SK 1/2026', mulai: '2020-01-01' }),
    )
  const [budi, hendra] = [await appoint('Budi', 'verifikator'), await appoint('Hendra', 'kepala_opd')]
  const app = createApp({
    logger: pino({ level: 'silent' }),
    findActor: async (token) => {
      const signedIn = token === tokenOf('budi') ? budi : hendra
      return { ...signedIn, nama: token, roles: [signedIn.peran] }
    },
    checkHealth: async () => ({ basis_data: true, migrasi: true, ruang: true }),
    isDemo: false,
    proxies: 0,
    perMinute: 1e9,
    routes: [allOfficeRoutes(createOfficeDeps(setara, deps.wilayah))],
  })
  const ask = clientOf(app)
  const regency = { testDb, setara } as Regency
  for (const name of registers)
    await desk.send('register', pathOf(`awal/${name}.csv`), { wilayah: BANYUMAS, tanggal: '2026-10-01' })
  await confirmNotes(regency, hendra)
  const work = () => continueJawaban(setara, actor('sistem'), { kode_kabkota: BANYUMAS })
  return {
    ...desk,
    app,
    ask,
    setara,
    hendra,
    work,
    confirmNotes: () => confirmNotes(regency, hendra),
    rowsOf: async (text: string) => (await testDb.owner.query({ text, rowMode: 'array' })).rows,
    /** Sends a file to an act's API. */
    async call(who: 'budi' | 'hendra', path: string, field: string, file: string | Buffer, more: object) {
      const sent = {
        peristiwa_id: randomUUID(),
        [field]: await setara.berkas.put(Buffer.from(file), 'expires'),
      }
      const answer = await ask(who, 'POST', `/api/v1/${path}`, { ...sent, ...more })
      return { id: sent.peristiwa_id, status: answer.statusCode, body: answer.json() }
    },
    /** Both officers record a compared answer, and the job carries it out. */
    async record(jawaban_id: string, more: object = {}): Promise<void> {
      const [url, peristiwa_id] = ['/api/v1/jawaban/recordJawaban', randomUUID()]
      const dokumen = { nomor_dokumen: '12/HUK/2026', tanggal_dokumen: '2026-11-10' }
      const prepared = await ask('budi', 'POST', url, { peristiwa_id, jawaban_id, ...dokumen, ...more })
      assert.equal(prepared.statusCode, 200, prepared.body)
      assert.equal((await ask('hendra', 'POST', url, { peristiwa_id })).statusCode, 200)
      await work()
    },
  }
}
