import assert from 'node:assert/strict'
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { findReceives } from '../../../src/core/kepesertaan/receives.ts'
import { faktaOf } from '../../../src/core/penduduk/individu.ts'
import { findNoKkBulk } from '../../../src/core/penduduk/keluarga/keluarga-store.ts'
import { findFaktaBulk } from '../../../src/core/penduduk/open-individu.ts'
import { addPetugas } from '../../../src/core/petugas/petugas-command.ts'
import { findActor } from '../../../src/core/petugas/petugas-store.ts'
import { loadWilayah } from '../../../src/core/wilayah/wilayah.ts'
import { imporUsulan } from '../../../src/intake/impor/impor-usulan.ts'
import { imporRegister } from '../../../src/intake/impor/register/impor-register.ts'
import { createImporFiles } from '../../../src/intake/impor/store/impor-files.ts'
import { type ActDeps, runAct } from '../../../src/platform/audit/act.ts'
import type { Actor } from '../../../src/platform/db/transaction.ts'
import { openFileStore } from '../../../src/platform/keys/file-store.ts'
import {
  isOpenQuestion,
  type TableAnswers,
  type TableQuestion,
} from '../../../src/platform/lib/formats/table/table-question.ts'
import { openDoors, type Upload } from './berkas-doors.ts'
import { createTestDatabase, type TestDatabase } from '../database.ts'
import { createKeystoreForTest } from '../keystore.ts'
import { actor, runWithout, WINDOW_OPEN } from '../regency.ts'

/** The files of data/berkas are about Kabupaten Bandung. */
const KABKOTA = '3204'

type Door = 'usulan' | 'register' | 'desil'
/** A path, or the content of a file. */
type Sent = string | { name: string; bytes: string | Buffer }

interface Sending {
  /** The sender's region; by default the regency. */
  wilayah?: string
  tanggal?: string
  asal?: string
  /** What the sender calls the list on the page, such as `penerima`. */
  isi?: string
  /** Answers by the parameter of their question, such as `{ 'kolom.4': 'status_dasar', kamus: 'dtks' }`. */
  jawaban?: TableAnswers
  /** For the API. */
  headers?: Record<string, string>
}

/** The answer with which a program goes on as an officer does from the sheet: the rows of failed checks wait. */
export const GO_ON = { 'periksa.baris': 'tahan' }

/** The parameters of the questions that hold a program's file. A failed check is named by its first answer. */
export function listOpen({ pertanyaan = [] }: { pertanyaan?: TableQuestion[] }): string[] {
  return pertanyaan
    .filter(isOpenQuestion)
    .map(({ parameter, pilihan }) => (parameter.startsWith('jawab.') ? (pilihan[0]?.nilai ?? '') : parameter))
}

/** The path of a file in data/berkas. */
export function berkas(name: string): string {
  return fileURLToPath(new URL(`../../../data/berkas/${name}`, import.meta.url))
}

/** An empty register of a regency on its own, with the doors of the import. Close it, which closes a given database too. */
export async function createDesk(given?: TestDatabase, keystore = createKeystoreForTest()) {
  const testDb = given ?? (await createTestDatabase())
  const dir = await mkdtemp(join(tmpdir(), 'setara-berkas-'))
  await testDb.setJam(WINDOW_OPEN)
  await runWithout({ testDb })
  const { db } = testDb
  const deps = {
    db,
    keystore,
    berkas: openFileStore(db, keystore),
    wilayah: loadWilayah(),
    files: createImporFiles(db),
  }
  const officers = new Map<string, Actor>()
  /** The same officer for each role and region. */
  async function officer(
    peran: 'operator_desa' | 'admin_kabkota' | 'verifikator' | 'kepala_opd',
    wilayah = KABKOTA,
  ): Promise<Actor> {
    const nama = `${peran} ${wilayah}`
    const appointment = { nama, peran, wilayah, dasar: 'SK 1/2026', mulai: '2020-01-01' }
    const found = officers.get(nama) ?? (await findActor(db, await addPetugas(deps, appointment)))
    officers.set(nama, found)
    return found
  }
  /** Sends a file as the command line does, and accepts the columns that are proposed. */
  async function send(door: Door, sent: Sent, sending: Sending = {}) {
    const path = typeof sent === 'string' ? sent : join(dir, sent.name)
    if (typeof sent !== 'string') await writeFile(path, sent.bytes)
    const { tanggal = '2026-11-10', asal = 'SIKS-NG' } = sending
    const { wilayah } = deps
    const input = {
      path,
      nama_berkas: 'kiriman',
      tanggal,
      kamus: 'siak',
      wilayah,
      acceptsColumns: true,
      isTerminal: true,
      said: sending.jawaban ? { jawaban: sending.jawaban } : {},
    } as const
    const sender = await officer(door === 'usulan' ? 'operator_desa' : 'admin_kabkota', sending.wilayah)
    const register = { deps, actor: sender }
    const report =
      door === 'usulan'
        ? await imporUsulan(input, register)
        : await imporRegister(
            { ...input, tujuan: door, asal, terdaftar_sejak: null, approver: sender },
            register,
          )
    return { ...report, text: report.laporan.join('\n') }
  }
  const doors = openDoors(testDb, deps)
  const senderOf = (door: Door, { wilayah }: Sending) =>
    officer(door === 'usulan' ? 'operator_desa' : 'admin_kabkota', wilayah)
  /** Sends a file through its page, accepts what is proposed, and gives the answers. */
  async function sendPage(door: Door, sent: Sent, sending: Sending = {}) {
    return doors.sendPage(await senderOf(door, sending), await uploadOf(door, sent, sending))
  }
  /** Sends a file through its page, and answers nothing. Returns its import's id. */
  async function sendForm(door: Door, sent: Sent, sending: Sending = {}) {
    return doors.sendForm(await senderOf(door, sending), await uploadOf(door, sent, sending))
  }
  /** Sends a file to the API, with the answers as parameters. */
  async function sendApi(door: Door, sent: Sent, sending: Sending = {}) {
    return doors.sendApi(await senderOf(door, sending), await uploadOf(door, sent, sending))
  }
  async function close(): Promise<void> {
    await doors.close()
    await testDb.close()
    await rm(dir, { recursive: true })
  }
  return {
    testDb,
    deps,
    officer,
    send,
    sendForm,
    sendPage,
    sendApi,
    doors,
    stored: (kabkota = KABKOTA) => findStored(testDb, deps, kabkota),
    close,
  }
}

async function uploadOf(door: Door, sent: Sent, sending: Sending): Promise<Upload> {
  const { tanggal = '2026-11-10', asal = 'SIKS-NG', jawaban = {} } = sending
  const { name, bytes } =
    typeof sent === 'string' ? { name: basename(sent), bytes: await readFile(sent) } : sent
  const purpose =
    door === 'usulan' ? {} : { tujuan: door, asal, tanggal, ...(sending.isi && { isi: sending.isi }) }
  return { name, bytes: Buffer.from(bytes), purpose, jawaban, headers: sending.headers }
}

/** Sends a file and its clean twin, each into an empty register, and compares what is stored. Returns the file's report. */
export async function assertAsTwin(door: Door, name: string, sending: Sending = {}) {
  const twin = await storeAlone(door, berkas(`bersih/${name.replace(/\.\w+$/, '.csv')}`), sending)
  const own = await storeAlone(door, berkas(name), sending)
  assert.ok(twin.stored.length > 0, twin.text)
  assert.deepEqual(own.stored, twin.stored)
  return own
}

async function storeAlone(door: Door, sent: Sent, sending: Sending) {
  const desk = await createDesk()
  try {
    const report = await desk.send(door, sent, sending)
    return { ...report, stored: await desk.stored() }
  } finally {
    await desk.close()
  }
}

interface Placed {
  individu_id: string
  keluarga_id: string | null
  hubungan: number | null
  status_hidup: string
  hunian: Record<string, number | null> | null
  desil: Record<string, number | null> | null
  usulan: string[]
}

const PLACED = `
  select i.individu_id, a.keluarga_id, a.hubungan_keluarga as hubungan, i.status_hidup,
    (select to_jsonb(h) from (select lantai, dinding, atap, air, penerangan, daya, jamban, luas_lantai
      from hunian where keluarga_id = a.keluarga_id and kode_kabkota = i.kode_kabkota order by versi desc limit 1) h) as hunian,
    (select to_jsonb(d) - '{keluarga_id,sumber,versi,tanggal,impor_id,ubahan_id,kode_kabkota,segel}'::text[] from desil d
      where keluarga_id = a.keluarga_id and kode_kabkota = i.kode_kabkota order by tanggal desc, versi desc limit 1) as desil,
    array(select status from perkara p where p.individu_id = i.individu_id and p.kode_kabkota = i.kode_kabkota
      order by 1) as usulan
  from individu i
  left join anggota_keluarga a on a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota and a.sampai is null`

/** Everybody in the register with all that an import can store about them, without ids, by name. */
async function findStored({ owner }: TestDatabase, deps: ActDeps, kode_kabkota: string) {
  const { rows } = await owner.query<Placed>(PLACED)
  const ids = rows.map((row) => row.individu_id)
  const { fakta, cards, aid } = await runAct(deps, actor('sistem'), async (act) => ({
    fakta: await findFaktaBulk(act, ids),
    cards: await findNoKkBulk(act, ids),
    aid: await findReceives(act, { kode_kabkota, assumed: 'waiting' }),
  }))
  const people = rows.map(({ individu_id, keluarga_id, ...placed }) => {
    const own = fakta.get(individu_id)
    assert.ok(own)
    const relatives = rows.filter((row) => keluarga_id !== null && row.keluarga_id === keluarga_id)
    const receives = aid.filter((one) =>
      one.individu_id === null ? one.keluarga_id === keluarga_id : one.individu_id === individu_id,
    )
    return {
      ...faktaOf(own),
      ...placed,
      no_kk: cards.get(individu_id) ?? null,
      keluarga: relatives.map((row) => fakta.get(row.individu_id)?.nama_lengkap ?? '').sort(),
      bantuan: receives.filter(({ status }) => status === 'ikut').map(({ program }) => program),
    }
  })
  const keyOf = (one: (typeof people)[number]) => `${one.nama_lengkap}/${one.nik}/${one.tanggal_lahir}`
  return people.sort((a, b) => keyOf(a).localeCompare(keyOf(b)))
}
