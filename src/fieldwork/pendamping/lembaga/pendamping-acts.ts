import { Type } from 'typebox'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { requireConfirmed } from '../../../core/perkara/approval/approval.ts'
import { Tanggal, Uuid } from '../../../core/perkara/fields.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { derivedKode } from '../../../platform/keys/one-time-code.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import {
  createKode,
  createPendamping,
  endPendamping as end,
  endUnusedKode,
  isKodeMade,
  revokeKunci,
  setCoordinator,
  suspendPendamping as suspend,
} from '../pendamping-store.ts'
import { BY_THE_HEAD, isSameName, Nama, refuse, requireAfter, SIGNED } from './act-rules.ts'
import { chooseOfficers } from './look-lembaga.ts'
import { getLembaga, getPendamping, listPendamping, stopOf } from './read-lembaga.ts'

const Invitation = Type.Object({ tautan_pendamping: Type.String(), kode_pendaftaran: Type.String() })

/** Adds a companion from today on, and returns the link with which they make a passkey. The head hands it over. */
export const invitePendamping = defineOfficeAct('lembaga', 'invitePendamping', {
  ...SIGNED,
  correction: { by: 'suspendPendamping' },
  fields: {
    lembaga_id: Uuid,
    nama: Nama,
    tanggal_kode_etik: Tanggal,
    sampai: Type.Optional(Tanggal),
    juga_petugas: Type.Optional(Uuid),
  },
  hands: Type.Object({ pendamping_id: Uuid, ...Invitation.properties }),
  async run(act, { peristiwa_id, lembaga_id, nama, tanggal_kode_etik, sampai = null, juga_petugas = null }) {
    requireConfirmed(act)
    const pendamping_id = uuidFrom('pendamping', peristiwa_id)
    const kode = kodeOf(act, peristiwa_id, pendamping_id)
    if (await isKodeMade(act, kode)) return { pendamping_id, ...invitationOf(act, kode) }
    const mulai = dateOf(act.now)
    const lembaga = await getLembaga(act, lembaga_id)
    if (stopOf(lembaga, mulai)) throw refuse({ lembaga_id: 'galat.lembaga_berhenti' })
    if (
      (await listPendamping(act)).some((one) => one.lembaga_id === lembaga_id && isSameName(one.nama, nama))
    )
      throw refuse({ nama: 'galat.pendamping_ada' })
    if (tanggal_kode_etik > mulai) throw refuse({ tanggal_kode_etik: 'galat.kode_etik_nanti' })
    requireAfter(mulai, sampai)
    if (juga_petugas !== null && !(await chooseOfficers(act)).some(({ value }) => value === juga_petugas))
      throw refuse({ juga_petugas: 'galat.enum' })
    const term = { tanggal_kode_etik, mulai, sampai, petugas_id: juga_petugas }
    await createPendamping(act, { ...lembaga, ...term, pendamping_id, nama: nama.trim() })
    await createKode(act, pendamping_id, kode)
    return { pendamping_id, ...invitationOf(act, kode) }
  },
})

/** A new link, which ends the unused ones. `perangkat_hilang`: the passkeys and sessions end too. */
export const renewPendamping = defineOfficeAct('lembaga', 'renewPendamping', {
  ...SIGNED,
  correction: 'again',
  isFromRow: true,
  fields: { pendamping_id: Uuid, perangkat_hilang: Type.Optional(Type.Boolean()) },
  hands: Invitation,
  async run(act, { peristiwa_id, pendamping_id, perangkat_hilang = false }) {
    requireConfirmed(act)
    const pendamping = await getPendamping(act, pendamping_id)
    const kode = kodeOf(act, peristiwa_id, pendamping_id)
    // a page that is loaded again must not revoke the passkey that its link has made
    if (await isKodeMade(act, kode)) return invitationOf(act, kode)
    const today = dateOf(act.now)
    if (stopOf(pendamping, today) ?? stopOf(await getLembaga(act, pendamping.lembaga_id), today))
      throw refuse({ pendamping_id: 'galat.pendamping_berhenti' })
    if (perangkat_hilang) await revokeKunci(act, pendamping_id)
    await endUnusedKode(act, pendamping_id)
    await createKode(act, pendamping_id, kode)
    return invitationOf(act, kode)
  },
})

/** Stops a companion at once. Their clients' cases go on. It is not signed, because it may be urgent. */
export const suspendPendamping = defineOfficeAct('lembaga', 'suspendPendamping', {
  ...BY_THE_HEAD,
  correction: { by: 'restorePendamping' },
  isFromRow: true,
  fields: { pendamping_id: Uuid },
  async run(act, { pendamping_id }) {
    requireConfirmed(act)
    if (!(await getPendamping(act, pendamping_id)).isSuspended) await suspend(act, pendamping_id)
  },
})

export const restorePendamping = defineOfficeAct('lembaga', 'restorePendamping', {
  ...SIGNED,
  correction: { by: 'suspendPendamping' },
  isFromRow: true,
  fields: { pendamping_id: Uuid },
  async run(act, { pendamping_id }) {
    requireConfirmed(act)
    if ((await getPendamping(act, pendamping_id)).isSuspended) await suspend(act, pendamping_id, true)
  },
})

/** She then reads all cases whose consent covers the organisation, and hands them to colleagues. */
export const appointCoordinator = defineOfficeAct('lembaga', 'appointCoordinator', {
  ...SIGNED,
  correction: { by: 'relieveCoordinator' },
  isFromRow: true,
  fields: { pendamping_id: Uuid },
  async run(act, { pendamping_id }) {
    requireConfirmed(act)
    if (!(await getPendamping(act, pendamping_id)).koordinator) await setCoordinator(act, pendamping_id, true)
  },
})

/** She keeps her own clients. It is not signed, because it may be urgent. */
export const relieveCoordinator = defineOfficeAct('lembaga', 'relieveCoordinator', {
  ...BY_THE_HEAD,
  correction: { by: 'appointCoordinator' },
  isFromRow: true,
  fields: { pendamping_id: Uuid },
  async run(act, { pendamping_id }) {
    requireConfirmed(act)
    if ((await getPendamping(act, pendamping_id)).koordinator) await setCoordinator(act, pendamping_id, false)
  },
})

/** Sets the first day after a companion's term. A later day extends it, also after it has ended. */
export const endPendamping = defineOfficeAct('lembaga', 'endPendamping', {
  ...SIGNED,
  correction: 'again',
  isFromRow: true,
  fields: { pendamping_id: Uuid, sampai: Tanggal },
  async run(act, { pendamping_id, sampai }) {
    requireConfirmed(act)
    requireAfter((await getPendamping(act, pendamping_id)).mulai, sampai)
    await end(act, pendamping_id, sampai)
  },
})

/** The same form gives the same code, but only to the same officer. */
function kodeOf({ keystore, actor }: Act, peristiwa_id: string, pendamping_id: string): string {
  return derivedKode(keystore, `pendamping/${peristiwa_id}/${pendamping_id}/${actor.petugas_id}`)
}

function invitationOf({ asal }: Act, kode: string) {
  return { tautan_pendamping: `${asal?.origin ?? ''}/pendamping/daftar?kode=${kode}`, kode_pendaftaran: kode }
}
