import { Type } from 'typebox'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { requireConfirmed } from '../../../core/perkara/approval/approval.ts'
import { Dasar, Tanggal, Uuid } from '../../../core/perkara/fields.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { HIGHEST_A_DAY } from '../pendamping.ts'
import {
  createLembaga,
  endLembaga as end,
  suspendLembaga as suspend,
  updateLembaga,
} from '../pendamping-store.ts'
import { BY_THE_HEAD, isSameName, Nama, refuse, requireAfter, SIGNED } from './act-rules.ts'
import { chooseKecamatan } from './look-lembaga.ts'
import { getLembaga, listLembaga } from './read-lembaga.ts'

const Kecamatan = Type.String({ pattern: '^[0-9]{6}$' })

/** Accredits an organisation from today on, by a decree, for some districts of the head's regency. */
export const accreditLembaga = defineOfficeAct('lembaga', 'accreditLembaga', {
  ...SIGNED,
  correction: { by: 'changeLembaga' },
  fields: {
    nama_lembaga: Nama,
    dasar: Dasar,
    kecamatan_lembaga: Type.Array(Kecamatan, { minItems: 1, maxItems: 100 }),
    sampai: Type.Optional(Tanggal),
  },
  hands: Type.Object({ lembaga_id: Uuid }),
  async run(act, { peristiwa_id, nama_lembaga, dasar, kecamatan_lembaga, sampai = null }) {
    requireConfirmed(act)
    const lembaga_id = uuidFrom('lembaga', peristiwa_id)
    const known = await listLembaga(act)
    if (known.some((one) => one.lembaga_id === lembaga_id)) return { lembaga_id }
    if (known.some(({ nama }) => isSameName(nama, nama_lembaga)))
      throw refuse({ nama_lembaga: 'galat.lembaga_ada' })
    const mulai = dateOf(act.now)
    requireAfter(mulai, sampai)
    const kecamatan = await readKecamatan(act, kecamatan_lembaga)
    await createLembaga(act, { lembaga_id, nama: nama_lembaga.trim(), dasar, mulai, sampai, kecamatan })
    return { lembaga_id }
  },
})

/** Sets how many families each companion may enter in a day. Districts that are given replace the earlier ones. */
export const changeLembaga = defineOfficeAct('lembaga', 'changeLembaga', {
  ...SIGNED,
  correction: 'again',
  isFromRow: true,
  fields: {
    lembaga_id: Uuid,
    batas_harian: Type.Integer({ minimum: 1, maximum: HIGHEST_A_DAY }),
    kecamatan_lembaga: Type.Optional(Type.Array(Kecamatan, { maxItems: 100 })),
  },
  async run(act, { lembaga_id, batas_harian, kecamatan_lembaga = [] }) {
    requireConfirmed(act)
    const lembaga = await getLembaga(act, lembaga_id)
    const kecamatan =
      kecamatan_lembaga.length > 0
        ? await readKecamatan(act, kecamatan_lembaga, lembaga.kode_kabkota)
        : lembaga.kecamatan
    await updateLembaga(act, { ...lembaga, batas_harian, kecamatan })
  },
})

/** Stops all its companions at once. Their clients' cases go on. It is not signed, because it may be urgent. */
export const suspendLembaga = defineOfficeAct('lembaga', 'suspendLembaga', {
  ...BY_THE_HEAD,
  correction: { by: 'restoreLembaga' },
  isFromRow: true,
  fields: { lembaga_id: Uuid },
  async run(act, { lembaga_id }) {
    requireConfirmed(act)
    const lembaga = await getLembaga(act, lembaga_id)
    if (!lembaga.isSuspended) await suspend(act, lembaga)
  },
})

export const restoreLembaga = defineOfficeAct('lembaga', 'restoreLembaga', {
  ...SIGNED,
  correction: { by: 'suspendLembaga' },
  isFromRow: true,
  fields: { lembaga_id: Uuid },
  async run(act, { lembaga_id }) {
    requireConfirmed(act)
    const lembaga = await getLembaga(act, lembaga_id)
    if (lembaga.isSuspended) await suspend(act, lembaga, true)
  },
})

/** Sets the first day without the accreditation. A later day extends it, also after it has ended. */
export const endLembaga = defineOfficeAct('lembaga', 'endLembaga', {
  ...SIGNED,
  correction: 'again',
  isFromRow: true,
  fields: { lembaga_id: Uuid, sampai: Tanggal, dasar: Dasar },
  async run(act, { lembaga_id, sampai, dasar }) {
    requireConfirmed(act)
    const lembaga = await getLembaga(act, lembaga_id)
    requireAfter(lembaga.mulai, sampai)
    await end(act, { ...lembaga, sampai, dasar_akhir: dasar })
  },
})

/** Current districts of one of the head's regencies, each once. */
async function readKecamatan(
  act: Act,
  chosen: readonly string[],
  kode_kabkota = chosen[0]?.slice(0, 4) ?? '',
): Promise<string[]> {
  const own = (await chooseKecamatan(act)).map(({ value }) => value)
  if (!chosen.every((kode) => own.includes(kode) && kode.startsWith(kode_kabkota)))
    throw refuse({ kecamatan_lembaga: 'galat.kecamatan_lain' })
  return [...new Set(chosen)]
}
