import { WIB_MS } from '../../platform/lib/duration.ts'
import type { Database } from '../../platform/db/pool.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { runAct } from '../../platform/audit/act.ts'
import type { Keystore } from '../../platform/keys/keys.ts'
import { hashKode } from '../../platform/keys/one-time-code.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { uuid7 } from '../../platform/lib/uuid.ts'
import { hasKunci, revokeKunciAll } from './kunci-store.ts'
import { findUnconfirmed, recordPengakuan } from './pengakuan-store.ts'
import { createPenugasan, createPetugas, endPenugasan, findPetugas } from './petugas-store.ts'
import { createToken, hasToken, revokeToken } from './token-store.ts'
import { inviteOfficer, undanganPath } from './undangan-store.ts'
import { sql } from 'kysely'

interface Setara {
  db: Database
  keystore: Keystore
}

/** At the command line the operator acts as the system, under the decree named in the command. */
function operator(dasar: string): Actor {
  return { petugas_id: null, peran: 'sistem', tugas: [], kabkota: '*', desa: '', dasar }
}

function formatWibDay(now: Date): string {
  return new Date(now.getTime() + WIB_MS).toISOString().slice(0, 10)
}

export interface AddPetugas {
  nama: string
  peran: string
  /** '' is the whole nation. */
  wilayah: string
  dasar: string
  mulai?: string
  sampai?: string
  /** Only for a pemilik_program. */
  program?: string
}

/**
 * `setara petugas tambah`: creates an officer with a role. If an officer with this name exists, adds the role to that
 * officer. Returns the officer's id. Throws `petugas.peran_tidak_ada` and `petugas.nama_ganda`.
 */
export async function addPetugas(setara: Setara, input: AddPetugas): Promise<string> {
  const known = await findPetugas(setara.db, input.nama)
  if (known.length > 1) throw new Problem('petugas.nama_ganda')
  return runAct(setara, operator(input.dasar), async (act) => {
    const petugas_id = known[0]?.petugas_id ?? (await createPetugas(act, { nama: input.nama }))
    await createPenugasan(act, {
      petugas_id,
      peran: input.peran,
      kode_wilayah: input.wilayah,
      mulai: input.mulai ?? formatWibDay(act.now),
      sampai: input.sampai ?? null,
      dasar: input.dasar,
      program: input.program ?? null,
    })
    return petugas_id
  })
}

/** Ends all appointments of an officer today. */
export async function dismissPetugas(setara: Setara, petugas_id: string): Promise<void> {
  await runAct(setara, operator('pasang'), async (act) => {
    const { rows } = await sql<{ penugasan_id: string }>`
      select penugasan_id from penugasan where petugas_id = ${petugas_id} and sampai is null`.execute(act.tx)
    for (const { penugasan_id } of rows) await endPenugasan(act, penugasan_id, formatWibDay(act.now))
  })
}

/**
 * `setara petugas token`: creates a token for the officer with this name or id, valid for `hari` days. It can be
 * shown only once.
 */
export async function tokenPetugas(setara: Setara, namaOrId: string, hari: number): Promise<string> {
  const petugas_id = await getPetugasId(setara.db, namaOrId)
  return runAct(setara, operator('petugas token'), (act) => createToken(act, { petugas_id, hari }))
}

/**
 * `setara petugas undang`: the path of an invitation for the officer with this name or id, also for one who has lost
 * all keys: those stop working.
 */
export async function invitePetugas(setara: Setara, namaOrId: string): Promise<string> {
  const petugas_id = await getPetugasId(setara.db, namaOrId)
  return runAct(setara, operator('petugas undang'), async (act) => {
    const kode = await inviteOfficer(act, { petugas_id })
    await revokeKunciAll(act, petugas_id, hashKode(kode))
    return undanganPath(kode)
  })
}

/**
 * `setara petugas akui`: the operator has made sure whose account this is. False when its key or token needed no confirmation.
 * Throws `pengakuan.tidak_menunggu` while its link is unused: nobody can tell yet who will use it.
 */
export async function confirmAccount(setara: Setara, namaOrId: string): Promise<boolean> {
  const petugas_id = await getPetugasId(setara.db, namaOrId)
  return runAct(setara, operator('petugas akui'), async (act) => {
    const waiting = (await findUnconfirmed(act)).filter((one) => one.petugas_id === petugas_id)
    if (waiting.length > 0) await recordPengakuan(act, uuid7(act.now), waiting)
    else if (!(await hasKunci(act, petugas_id)) && !(await hasToken(act, petugas_id)))
      throw new Problem('pengakuan.tidak_menunggu')
    return waiting.length > 0
  })
}

/** `setara petugas token --cabut`: revokes all tokens of the officer. Returns how many. */
export async function revokeTokens(setara: Setara, namaOrId: string): Promise<number> {
  const petugas_id = await getPetugasId(setara.db, namaOrId)
  return runAct(setara, operator('petugas token --cabut'), (act) => revokeToken(act, petugas_id))
}

/** Throws `petugas.tidak_ada`, and `petugas.nama_ganda` when two officers have the name. */
export async function getPetugasId(db: Database, namaOrId: string): Promise<string> {
  const [petugas, second] = await findPetugas(db, namaOrId)
  if (!petugas) throw new Problem('petugas.tidak_ada')
  if (second) throw new Problem('petugas.nama_ganda')
  return petugas.petugas_id
}
