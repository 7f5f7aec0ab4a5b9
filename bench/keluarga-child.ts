// Sets up the register of `bench keluarga` in SETARA_DATA. A copy runs in the other commit, so it imports only what that
// has too.
import { writeFileSync } from 'node:fs'
import { sql } from 'kysely'
import { recordVerifikasiLapangan } from '../src/benefits/verifikasi/record-verifikasi-lapangan.ts'
import { dateOf } from '../src/core/periode/wib.ts'
import { addPetugas, tokenPetugas } from '../src/core/petugas/petugas-command.ts'
import { findActor } from '../src/core/petugas/petugas-store.ts'
import { startSession } from '../src/core/petugas/session-store.ts'
import { submitUsulan } from '../src/intake/usulan/submit-usulan.ts'
import { openSetara } from '../src/main/assembly/setara.ts'
import { runCommandLine } from '../src/main/commands/run-command-line.ts'
import { recordInstallation } from '../src/main/install/install-register.ts'
import { readConfig } from '../src/main/settings/config.ts'
import { type Act, runAct } from '../src/platform/audit/act.ts'
import { uuidFrom } from '../src/platform/lib/uuid.ts'
import { withClient } from '../src/platform/db/prepare-database.ts'

/** A verifier's and a head's session, a member of each of some families, and some waiting cases. */
export interface Prepared {
  sessions: { verifier: string; head: string }
  people: string[]
  cases: string[]
}

interface Member {
  individu_id: string
  keluarga_id: string
  kode_desa: string
}

const REGENCY = '3201'
const OPENED_FAMILIES = 300
/** Every second of them waits for the verifier. */
const isWaiting = (_family: unknown, n: number): boolean => n % 2 === 0

const [peopleFile = '', preparedFile = ''] = process.argv.slice(2)
const setara = await openSetara(readConfig(process.env))
try {
  await recordInstallation(setara, { kode_wilayah: REGENCY, pengelola: 'Dinas', kontak: 'dinas@example.org' })
  await appoint('admin', 'admin_kabkota')
  const options = ['--petugas', 'admin', '--asal', 'DTKS', '--simpan']
  process.exitCode = await runCommandLine(['impor', 'register', peopleFile, ...options], process.env)
  const clerk = await findActor(setara.db, await appoint('loket', 'verifikator'))
  const visitor = await findActor(setara.db, await appoint('lapangan', 'petugas_lapangan'))
  const verifier = await appoint('verifikator', 'verifikator')
  const head = await appoint('kepala', 'kepala_opd')
  const families = await runAct(setara, clerk, listFamilies)
  for (const members of families.filter(isWaiting)) {
    await runAct(setara, clerk, (act) => propose(act, members))
    await runAct(setara, visitor, (act) => visit(act, members))
  }
  // autovacuum would do this at a time of its own
  await withClient(setara.urls.setara_migrasi, (owner) => owner.query('vacuum analyze'))
  const sessions = { verifier: await signIn(verifier), head: await signIn(head) }
  const people = families.flatMap(([first]) => first?.individu_id ?? [])
  const cases = people.filter(isWaiting).map((id) => uuidFrom(id, 'usulan'))
  writeFileSync(preparedFile, JSON.stringify({ sessions, people, cases } satisfies Prepared))
} finally {
  await setara.close()
}

function appoint(nama: string, peran: string): Promise<string> {
  return addPetugas(setara, { nama, peran, wilayah: REGENCY, dasar: 'SK 1' })
}

async function signIn(petugas_id: string): Promise<string> {
  const begun = await startSession(setara.db, await tokenPetugas(setara, petugas_id, 1))
  if (!begun) throw new Error('an officer could not sign in')
  return begun.session
}

/** Ordered by what the file says, so that both commits take the same families. */
async function listFamilies({ tx }: Act): Promise<Member[][]> {
  const { rows } = await sql<Member>`select individu_id, a.keluarga_id, i.kode_desa
    from individu i join anggota_keluarga a using (individu_id, kode_kabkota)
    order by a.hubungan_keluarga, md5(i.kode_desa || i.tanggal_lahir), i.nama_norm`.execute(tx)
  return [...Map.groupBy(rows, (row) => row.keluarga_id).values()].slice(0, OPENED_FAMILIES)
}

async function propose(act: Act, members: readonly Member[]): Promise<void> {
  await submitUsulan.take(
    act,
    members.map((member) => ({
      ...member,
      perkara_id: uuidFrom(member.individu_id, 'usulan'),
      peristiwa_id: uuidFrom(member.individu_id, 'submitUsulan'),
      ke: 'diajukan',
      jalur: 'langsung',
      kanal: 'loket',
      jenis_usulan: 'masuk_dtks',
      sumber_usulan: 'warga',
    })),
  )
}

async function visit(act: Act, members: readonly Member[]): Promise<void> {
  await recordVerifikasiLapangan.take(
    act,
    members.map(({ individu_id }) => ({
      perkara_id: uuidFrom(individu_id, 'usulan'),
      peristiwa_id: uuidFrom(individu_id, 'kunjungan'),
      ke: 'terverifikasi_lapangan',
      hasil: 'ditemui',
      kunjungan: [{ tanggal: dateOf(act.now), cara: 'kunjungan' }],
      bukti: 'Ditemui di rumah bersama ketua RT.',
    })),
  )
}
