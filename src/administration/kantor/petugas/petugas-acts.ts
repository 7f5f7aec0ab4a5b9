import { sql } from 'kysely'
import { Type } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import { hashKode } from '../../../platform/keys/one-time-code.ts'
import { say } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { defineOfficeAct, type OfficeInput } from '../../../core/perkara/act.ts'
import { Dasar, Tanggal, Uuid } from '../../../core/perkara/fields.ts'
import { PERAN_PETUGAS } from '../../../core/petugas/petugas.ts'
import { createPenugasan, createPetugas, endPenugasan as end } from '../../../core/petugas/petugas-store.ts'
import { revokeKunciAll } from '../../../core/petugas/kunci-store.ts'
import { requireOwnAccount, requireOwnKeys } from '../../../core/petugas/require-account.ts'
import { createToken as create, hasToken, revokeToken as revoke } from '../../../core/petugas/token-store.ts'
import { sendSurel, SurelField } from '../../../core/petugas/surel.ts'
import {
  inviteOfficer,
  needsMinistryLink,
  UNDANGAN_HARI,
  undanganPath,
} from '../../../core/petugas/undangan-store.ts'

/** The regency's admin appoints inside the regency, the ministry in the whole nation. */
export const ADMIN = ['admin_kabkota', 'pusdatin'] as const
/** Officers sign every change of who may do what; the signature covers the form. */
const TANDA = () => ({})
const KodeWilayah = Type.String({ pattern: '^([0-9]{2}|[0-9]{4}|[0-9]{6}|[0-9]{10})$' })
/** How long a token is valid. */
const Hari = Type.Integer({ minimum: 1, maximum: 366 })
const Peran = Type.Enum([...PERAN_PETUGAS])
const KodeProgram = Type.String({ pattern: '^[A-Z][A-Z0-9_]{1,23}$' })
const Nama = Type.String({ minLength: 1, maxLength: 200, pattern: '\\S' })

/** A role in a region, by decree. Without a region it is the whole nation. */
const TUGAS = {
  peran: Peran,
  kode_wilayah: Type.Optional(KodeWilayah),
  program_dipegang: Type.Optional(KodeProgram),
  mulai: Tanggal,
  sampai: Type.Optional(Tanggal),
  dasar: Dasar,
}
const INVITED = { nama: Nama, ...TUGAS, surel: Type.Optional(SurelField) }

/**
 * Creates an officer with a role, and the link with which they set their own key. Problems: those of createPenugasan;
 * masukan.tidak_sah for an unknown region.
 */
export const invitePetugas = defineOfficeAct('petugas', 'invitePetugas', {
  correction: { by: 'endPenugasan' },
  tanda: TANDA,
  oleh: ADMIN,
  fields: INVITED,
  hands: Type.Object({ petugas_id: Uuid, undangan: Type.String() }),
  run: inviteNew,
})

/** Invites one new officer, from a form or from a row of a list. */
export async function inviteNew(act: Act, { nama, surel, ...tugas }: OfficeInput<typeof INVITED>) {
  const petugas_id = invitedId(tugas.peristiwa_id)
  await createPetugas(act, { petugas_id, nama, surel: surel ?? null })
  await giveRole(act, petugas_id, tugas)
  const undangan = await inviteOfficer(act, { petugas_id, undangan_id: tugas.peristiwa_id })
  return { petugas_id, undangan: await handLink(act, undangan, surel) }
}

/** The officer whom this invitation makes. */
export function invitedId(peristiwa_id: string): string {
  return uuidFrom('petugas', peristiwa_id)
}

/** A new link for an officer who has no key yet, because the old one was lost or is too old. */
export const renewUndangan = defineOfficeAct('petugas', 'renewUndangan', {
  correction: 'again',
  isFromRow: true,
  tanda: TANDA,
  oleh: ADMIN,
  fields: { petugas_id: Uuid, surel: Type.Optional(SurelField) },
  hands: Type.Object({ undangan: Type.String() }),
  async run(act, { peristiwa_id: undangan_id, petugas_id, surel }) {
    return { undangan: await handLink(act, await inviteOfficer(act, { petugas_id, undangan_id }), surel) }
  },
})

/**
 * Lets in an officer who has lost all keys: these stop working, and a new link is created. It needs two administrators,
 * because one alone could take over the account.
 */
export const recoverPetugas = defineOfficeAct('petugas', 'recoverPetugas', {
  correction: 'again',
  isFromRow: true,
  tanda: TANDA,
  oleh: ['admin_kabkota', 'pusdatin'],
  kedua: 'admin_kabkota',
  fields: { petugas_id: Uuid },
  hands: Type.Object({ undangan: Type.String() }),
  check: (act, { petugas_id }) => requireOwnAccount(act, petugas_id),
  barsSecond: (act, { petugas_id }) => needsMinistryLink(act, String(petugas_id)),
  async run(act, { peristiwa_id: undangan_id, petugas_id }, first) {
    const saksi_petugas_id = first?.petugas_id ?? ''
    const kode = await inviteOfficer(act, { petugas_id, undangan_id, saksi_petugas_id })
    await requireOwnKeys(act, petugas_id)
    await revokeKunciAll(act, petugas_id, hashKode(kode))
    return { undangan: await handLink(act, kode) }
  },
})

/** The link of an invitation, for whoever makes it; with `surel` it is sent to the officer too. */
async function handLink(act: Act, kode: string, surel?: string): Promise<string> {
  const tautan = `${act.asal?.origin ?? ''}${undanganPath(kode)}`
  if (surel !== undefined)
    await sendSurel(act, uuidFrom('surel', kode), {
      ...{ ke: surel, judul: say('surel.undangan.judul') },
      teks: say('surel.undangan', { tautan, hari: UNDANGAN_HARI }),
      isAsked: true,
    })
  return tautan
}

/**
 * Gives an existing officer (`petugas_id`) or a new one (`nama`, for example a program) a role in a region. `hari`:
 * also creates a token, as createToken does. Problems: those of invitePetugas.
 */
export const appointPetugas = defineOfficeAct('petugas', 'appointPetugas', {
  correction: { by: 'endPenugasan' },
  tanda: TANDA,
  oleh: ADMIN,
  fields: {
    petugas_id: Type.Optional(Uuid),
    nama: Type.Optional(Nama),
    ...TUGAS,
    hari: Type.Optional(Hari),
  },
  hands: Type.Object({ petugas_id: Uuid, token: Type.Optional(Type.String()) }),
  async run(act, { nama, petugas_id: known, hari, ...tugas }) {
    const petugas_id = known ?? uuidFrom('petugas', tugas.peristiwa_id)
    if (known === undefined) {
      if (nama === undefined)
        throw new Problem('masukan.tidak_sah', {}, undefined, { nama: 'galat.required' })
      await createPetugas(act, { petugas_id, nama })
    }
    await requireOwnAccount(act, petugas_id, { isAppointing: true })
    await giveRole(act, petugas_id, tugas)
    if (hari === undefined) return { petugas_id }
    return { petugas_id, token: await create(act, { petugas_id, hari, token_id: tugas.peristiwa_id }) }
  },
})

export async function giveRole(
  act: Act,
  petugas_id: string,
  tugas: OfficeInput<typeof TUGAS>,
): Promise<void> {
  const { peristiwa_id: penugasan_id, peran, kode_wilayah = '', mulai, sampai = null, dasar } = tugas
  await requireWilayah(act, kode_wilayah)
  const term = { mulai, sampai, dasar, program: tugas.program_dipegang ?? null }
  await createPenugasan(act, { penugasan_id, petugas_id, peran, kode_wilayah, ...term })
}

async function requireWilayah(act: Act, kode: string): Promise<void> {
  if (kode === '') return
  const { rows } = await sql`select from wilayah where kode = ${kode}`.execute(act.tx)
  if (rows.length === 0) throw new Problem('masukan.tidak_sah', {}, undefined, { kode_wilayah: 'galat.enum' })
}

/** Ends a role: `sampai` is the first day without it. */
export const endPenugasan = defineOfficeAct('petugas', 'endPenugasan', {
  correction: { by: 'appointPetugas' },
  isFromRow: true,
  tanda: TANDA,
  oleh: ADMIN,
  fields: { penugasan_id: Uuid, sampai: Tanggal },
  run: (act, { penugasan_id, sampai }) => end(act, penugasan_id, sampai),
})

/**
 * Creates a token with which a program acts for an officer: named, for one role if wanted, with an end. It is shown
 * only once.
 */
export const createToken = defineOfficeAct('petugas', 'createToken', {
  isFromRow: true,
  correction: { by: 'revokeToken' },
  tanda: TANDA,
  oleh: ADMIN,
  fields: { petugas_id: Uuid, hari: Hari, program_pemakai: Type.Optional(Nama), peran: Type.Optional(Peran) },
  hands: Type.Object({ token: Type.String() }),
  async run(act, { peristiwa_id: token_id, petugas_id, hari, program_pemakai: nama, peran }) {
    return {
      token: await create(act, {
        petugas_id,
        hari,
        token_id,
        ...(nama && { nama }),
        ...(peran && { peran }),
      }),
    }
  },
})

/** Revokes an officer's tokens and ends their sessions. `token_lain`: one that another party made still works. */
export const revokeToken = defineOfficeAct('petugas', 'revokeToken', {
  isFromRow: true,
  correction: { by: 'createToken' },
  oleh: ADMIN,
  fields: { petugas_id: Uuid },
  hands: Type.Object({ token_lain: Type.Optional(Type.Enum(['berlaku'])) }),
  async run(act, { petugas_id }) {
    const revoked = await revoke(act, petugas_id)
    if (!(await hasToken(act, petugas_id))) return {}
    if (revoked === 0) throw new Problem('petugas.token_pihak_lain')
    return { token_lain: 'berlaku' as const }
  },
})
