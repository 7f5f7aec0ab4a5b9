import type { Actor } from '../../platform/db/transaction.ts'
import { type ActDeps, runAct } from '../../platform/audit/act.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { getPetugasId } from '../../core/petugas/petugas-command.ts'
import { dateOf } from '../../core/periode/wib.ts'
import {
  createKode,
  createLembaga,
  createPendamping,
  findLembaga,
  endLembaga,
  endPendamping,
  findPendamping,
  revokeKunci,
  suspendPendamping,
} from './pendamping-store.ts'

function operator(dasar: string): Actor {
  return { petugas_id: null, peran: 'sistem', tugas: [], kabkota: '*', desa: '', dasar }
}

export interface AddLembaga {
  nama: string
  dasar: string
  kecamatan: readonly string[]
  mulai?: string
  sampai?: string
}

/** `setara lembaga tambah`: accredits an organisation on the basis of a decree. Returns its id. */
export function addLembaga(setara: ActDeps, input: AddLembaga): Promise<string> {
  return runAct(setara, operator(input.dasar), (act) =>
    createLembaga(act, { ...input, mulai: input.mulai ?? dateOf(act.now), sampai: input.sampai ?? null }),
  )
}

/**
 * `setara lembaga akhiri`: ends an accreditation; `sampai` is the first day without it. Problem
 * `pendamping.tidak_ada`.
 */
export async function closeLembaga(
  setara: ActDeps,
  input: { nama: string; dasar: string; sampai: string },
): Promise<void> {
  const [lembaga, second] = await findLembaga(setara.db, input.nama)
  if (!lembaga || second) throw new Problem('pendamping.tidak_ada')
  await runAct(setara, operator(input.dasar), (act) => endLembaga(act, { ...lembaga, sampai: input.sampai }))
}

export interface AddPendamping {
  nama: string
  /** Name or id. */
  lembaga: string
  tanggal_kode_etik: string
  mulai?: string
  sampai?: string
  /** Name or id of the officer, when the companion is also an officer. */
  petugas?: string
  /** A device was lost: the existing passkeys stop working. */
  ganti?: boolean
}

/**
 * `setara pendamping tambah`: adds a companion to an organisation and creates a one-time code for a passkey. An
 * existing companion gets a new code, for a second or lost device, and with `sampai` a new end. Problems:
 * `pendamping.tidak_ada` for an unknown organisation, `petugas.tidak_ada`.
 */
export async function addPendamping(
  setara: ActDeps,
  input: AddPendamping,
): Promise<{ pendamping_id: string; kode: string }> {
  const [lembaga, secondLembaga] = await findLembaga(setara.db, input.lembaga)
  if (!lembaga || secondLembaga) throw new Problem('pendamping.tidak_ada')
  const [known, second] = await findPendamping(setara.db, input.nama, lembaga.lembaga_id)
  if (second) throw new Problem('pendamping.tidak_ada')
  const petugas_id = input.petugas === undefined ? null : await getPetugasId(setara.db, input.petugas)
  return runAct(setara, operator('pendamping tambah'), async (act) => {
    const days = { mulai: input.mulai ?? dateOf(act.now), sampai: input.sampai ?? null }
    const pendamping_id =
      known?.pendamping_id ?? (await createPendamping(act, { ...input, ...days, ...lembaga, petugas_id }))
    if (known && input.sampai) await endPendamping(act, pendamping_id, input.sampai)
    if (input.ganti) await revokeKunci(act, pendamping_id)
    return { pendamping_id, kode: await createKode(act, pendamping_id) }
  })
}

/**
 * `setara pendamping tangguhkan`: suspends a companion at once; with `kembali` the companion may work again. Problem
 * `pendamping.tidak_ada`.
 */
export async function pausePendamping(setara: ActDeps, namaOrId: string, kembali = false): Promise<void> {
  const [pendamping, second] = await findPendamping(setara.db, namaOrId)
  if (!pendamping || second) throw new Problem('pendamping.tidak_ada')
  await runAct(setara, operator('pendamping tangguhkan'), (act) =>
    suspendPendamping(act, pendamping.pendamping_id, kembali),
  )
}
