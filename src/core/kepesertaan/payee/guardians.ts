import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { isListableSql } from '../../penduduk/awaited.ts'
import { findFaktaPenerima } from '../../penduduk/identitas-penerima.ts'
import { FIRST_PAID, candidatesSql } from '../../penduduk/penerima.ts'
import { type People, findUnderAge } from './dead-or-young.ts'
import { type Kuasa, findKuasa } from './kuasa.ts'

interface Member {
  individu_id: string
  keluarga_id: string
  /** Their family before the changes that no second officer has seen. */
  asal_id: string | null
  isSealed: boolean
  /** A note keeps them as the family's payee. */
  isHeld: boolean
}

/**
 * The children among these people, each with who is paid for them, or null. That is the guardian whom officers named, or else
 * the family's first adult: none whom one officer has put with the child, and for a sealed child only a sealed one.
 */
export async function findGuardians(act: Act, people: People): Promise<Map<string, Kuasa | null>> {
  const children = { ...people, individuIds: [...(await findUnderAge(act, people))] }
  if (children.individuIds.length === 0) return new Map()
  const named = await findKuasa(act, children)
  const members = await findMembers(act, children)
  const individuIds = members.map(({ individu_id }) => individu_id)
  const young = await findUnderAge(act, { ...people, individuIds })
  const facts = await findFaktaPenerima(
    act,
    individuIds.filter((id) => !young.has(id)),
  )
  const adults = Map.groupBy(
    members.filter((one) => facts.has(one.individu_id)),
    (one) => one.keluarga_id,
  )
  const own = Map.groupBy(members, (one) => one.individu_id)
  const standIn = (id: string): Kuasa | null => {
    const [child, ...more] = own.get(id) ?? []
    if (!child || [child, ...more].some((one) => one.isHeld)) return null
    const home = child.asal_id ?? child.keluarga_id
    const adult = adults
      .get(child.keluarga_id)
      ?.find((one) => one.asal_id === home && (one.isSealed || !child.isSealed))
    const wakil = adult && facts.get(adult.individu_id)
    if (!wakil) return null
    const byFamily = adult.isSealed === child.isSealed ? 'plain' : 'hidden'
    return { cara_terima: 'wali', wakil, waktu: new Date(0), isLapsed: false, byFamily }
  }
  return new Map(
    children.individuIds.map((id) => {
      const kuasa = named.get(id)
      return [id, kuasa?.wakil ? kuasa : standIn(id)]
    }),
  )
}

/** The living members of these people's families, in the order in which they are paid. */
async function findMembers({ tx }: Act, { kode_kabkota, individuIds }: People): Promise<Member[]> {
  const { rows } = await sql<Member>`
    select a.individu_id, a.keluarga_id, i.protection_level = 'tersegel' as "isSealed", a.ditahan is not null as "isHeld",
      (array(select u.keluarga_id from ubahan u where u.tentang_id = a.individu_id and u.kode_kabkota = ${kode_kabkota}
        and u.hal = 'anggota' and u.pemutus_id is null order by u.n) || a.keluarga_id)[1] as asal_id
    from ${candidatesSql()} a join individu i on i.individu_id = a.individu_id and i.kode_kabkota = a.kode_kabkota
    where a.kode_kabkota = ${kode_kabkota} and ${isListableSql('i', { kode_kabkota })} and a.keluarga_id = any (array(
      select m.keluarga_id from anggota_keluarga m
      where m.kode_kabkota = ${kode_kabkota} and m.individu_id = any (${individuIds}::uuid[]) and m.sampai is null))
    order by ${FIRST_PAID}`.execute(tx)
  return rows
}
