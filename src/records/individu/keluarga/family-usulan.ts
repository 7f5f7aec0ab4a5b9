import { type Static, Type } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { lockKeluarga } from '../../../core/penduduk/keluarga/head-keluarga.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import type { FindChoices } from '../../../core/perkara/look.ts'
import { isUuidText } from '../../../core/perkara/read-input.ts'
import { type Family, getFamily, type Member, recordOpened } from './open-family.ts'

/** What a family takes home: a ticket for each case. `program` is DTKS for a place on the list. */
export const FamilyReceipt = Type.Array(
  Type.Object({
    individu_id: Uuid,
    nama_lengkap: Type.String(),
    program: Type.String(),
    tanggal: Type.String(),
    tiket: Type.String(),
    pin: Type.Union([Type.String(), Type.Null()]),
    // asked for in secret: no village meeting follows
    tersegel: Type.Optional(Type.Literal(true)),
    // a sick person's request in a village's own register
    tanpa_musyawarah: Type.Optional(Type.Literal(true)),
  }),
)
export type FamilyTickets = Static<typeof FamilyReceipt>

/**
 * The family of this person, locked until the commit, so that two officers take turns. Problems: individu.tidak_ada;
 * keluarga.dilindungi, because a family's receipt would name a protected person.
 */
export async function lockFamily(act: Act, individu_id: string): Promise<Family> {
  const { keluarga_id, kode_kabkota, person } = await getFamily(act, individu_id)
  if (person.isSealed) throw new Problem('keluarga.dilindungi')
  await lockKeluarga(act, keluarga_id === null ? [] : [keluarga_id], kode_kabkota)
  return getFamily(act, individu_id)
}

/** The choices of a form that was opened for a person: those members of their family whom `find` returns. */
export function chooseMembers(find: (act: Act, family: Family) => Promise<Member[]>): FindChoices {
  return async (act, _chosen, { individu_id } = {}) => {
    if (!isUuidText(individu_id)) return []
    const members = await find(act, await getFamily(act, String(individu_id)))
    await recordOpened(act, members, 'keluarga')
    return members.map(({ individu_id: value, fakta, terdaftar_sejak }) => {
      const listing =
        terdaftar_sejak === null ? say('lihat_individu.belum_terdaftar') : say('lihat_individu.terdaftar')
      const about = [fakta.tanggal_lahir?.slice(0, 4) ?? [], listing].flat()
      return { value, text: `${fakta.nama_lengkap} (${about.join(', ')})` }
    })
  }
}
