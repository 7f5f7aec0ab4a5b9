import { sql } from 'kysely'
import { Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { Uuid } from '../../core/perkara/fields.ts'
import { referUsulan } from '../../intake/rujukan/open-rujukan.ts'
import { isVillageRequestSql, submitUsulan } from '../../intake/usulan/public.ts'
import { findPerson } from './open-person.ts'
import { listedSinceSql } from '../../core/penduduk/listed-since.ts'

const TICKET = { tiket: Type.String(), pin: Type.Union([Type.String(), Type.Null()]) }
const Ticket = Type.Object(TICKET)
/** What each person of a group receives. */
export const PersonTicket = Type.Object({ nama_lengkap: Type.String(), ...TICKET })

interface Unlisted {
  individu_id: string
  nama_lengkap: string | null
  keluarga_id: string | null
  kode_desa: string
  isSealed: boolean
  hasNik: boolean
}

/**
 * Those of these people who live, are not on the list, and have no proposal under way, except one that this same act has made.
 */
export async function findUnlisted(
  act: Pick<Act, 'tx' | 'luar'>,
  ids: readonly string[],
  peristiwa_id = '',
): Promise<Unlisted[]> {
  const own = ids.map((individu_id) => uuidFrom(peristiwa_id, individu_id))
  const { rows } = await sql<Unlisted>`
    select i.individu_id, i.nama_lengkap, a.keluarga_id, i.kode_desa, i.protection_level = 'tersegel' as "isSealed",
      i.nik_bi is not null as "hasNik"
    from individu i left join anggota_keluarga a
      on a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota and a.sampai is null
    where i.individu_id = any (${ids}::uuid[]) and i.status_hidup = 'hidup' and ${listedSinceSql(act)} is null
      and i.digabung_ke is null and not exists (select from perkara p where p.individu_id = i.individu_id
        and p.kode_kabkota = i.kode_kabkota and p.jenis = 'usulan' and p.tenggat is not null
        and p.perkara_id <> all (${own}::uuid[]) and not ${isVillageRequestSql(act)})
    order by i.nama_norm, i.individu_id`.execute(act.tx)
  return rows
}

/**
 * Proposes people for the list who are in the register already, with what is known of them. From the village they go through its
 * meeting, from the social office they are visited at once.
 */
export async function proposePeople(act: Act, people: readonly Unlisted[], peristiwa_id: string) {
  const isVillage = act.actor.peran === 'operator_desa'
  const path = isVillage ? ('desa' as const) : ('langsung' as const)
  const list = people.map(({ individu_id, keluarga_id, kode_desa, isSealed }) => {
    const perkara_id = uuidFrom(peristiwa_id, individu_id)
    return {
      ...{ perkara_id, peristiwa_id: uuidFrom(perkara_id, 'submitUsulan'), ke: 'diajukan' as const },
      ...{ individu_id, keluarga_id, kode_desa, kanal: 'loket' as const },
      ...{ jalur: isSealed ? ('khusus' as const) : path },
      ...{
        jenis_usulan: 'masuk_dtks' as const,
        sumber_usulan: isVillage ? ('musdes' as const) : ('dinsos' as const),
      },
    }
  })
  const verdicts = await submitUsulan.take(act, list)
  const withoutNik = new Set(people.flatMap((one) => (one.hasNik ? [] : one.individu_id)))
  await referUsulan(
    act,
    list.filter((one) => withoutNik.has(one.individu_id)).map((one) => ({ ...one, bukti: [] })),
  )
  return people.map(({ nama_lengkap }, at) => {
    const { tiket = '', pin = null } = verdicts[at]?.hasil ?? {}
    return { nama_lengkap: nama_lengkap ?? '', tiket, pin }
  })
}

/** Somebody who is in the register asks for a place on the list. Problem usulan.sudah_ada: listed, or proposed already. */
export const proposePerson = defineOfficeAct('individu', 'proposePerson', {
  correction: { by: 'usulan/withdrawUsulan' },
  oleh: ['operator_desa', 'verifikator'],
  fields: { individu_id: Uuid },
  hands: Ticket,
  async run(act, { peristiwa_id, individu_id }) {
    const person = await findPerson(act, individu_id)
    const people = await findUnlisted(act, [person.individu_id], peristiwa_id)
    const [ticket] = await proposePeople(act, people, peristiwa_id)
    if (!ticket) throw new Problem('usulan.sudah_ada')
    const { tiket, pin } = ticket
    return { tiket, pin }
  },
})
