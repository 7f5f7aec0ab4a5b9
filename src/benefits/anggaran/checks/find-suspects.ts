import type { Act } from '../../../platform/audit/act.ts'
import { isUnderAge } from '../../../core/penduduk/penerima.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { findGoneReports, schemeOf } from '../../pembayaran/public.ts'
import type { State } from '../own-anggaran.ts'
import { type Compared, findPartedOfficials, readPhones, spanOf } from './check-people.ts'
import { bucketOf } from './hints.ts'
import { findRepeated, narrowByAccount, readRelatives, type Relative } from './narrow-list.ts'
import { findOtherAid } from './other-aid.ts'
import { type CheckName, CHECKS } from './rules.ts'

/** The payees in question about whom `checkPeople` may have something to say. It need not decrypt the others. */
export async function findSuspects(act: Act, state: State, compared: Compared): Promise<string[]> {
  const { anggaran } = state
  const ids = [...new Set([...compared.list, ...compared.rows].map((one) => one.individu_id))]
  const members = await readRelatives(act, anggaran, ids)
  const families = Map.groupBy(members, (one) => one.place)
  const familyOf = ({ place }: Relative): Relative[] => families.get(place) ?? []
  const known = members.filter(
    (one) => one.individu_id === ids[one.place] && familyOf(one).every(({ hint }) => hint),
  )
  const places = new Set(known.map((one) => one.place))
  const others = await readPhones(
    act,
    anggaran,
    ids.filter((_, place) => !places.has(place)),
  )
  const homes = [...new Map(known.map((one) => [one.keluarga_id, familyOf(one)])).values()]
  const phones = findRepeated([
    ...homes.flatMap((family) => [...new Set(family.map(({ hint }) => hint?.bucket))]),
    ...others.map(({ number }) => bucketOf(number)),
  ])
  const sharing = await narrowByAccount(act, compared.list, compared.rows)
  const accounts = new Set(sharing.map((one) => one.individu_id))
  const aid = await findOtherAid(act, schemeOf(anggaran), homes.flat(), spanOf(act, state, compared))
  const parted = await findPartedOfficials(act, anggaran, known, familyOf)
  const gone = await findGoneReports(act, { kode_kabkota: anggaran.kode_kabkota, individuIds: ids })
  const today = dateOf(act.now)
  const mayWarn: Record<CheckName, (payee: Relative) => boolean> = {
    meninggal: ({ individu_id, status_hidup }) => status_hidup !== 'hidup' || gone.has(individu_id),
    pegawai: (payee) =>
      familyOf(payee).some(({ hint }) => hint?.wasOfficial) || Boolean(parted.get(payee.individu_id)?.length),
    anak: ({ tanggal_lahir }) => isUnderAge(tanggal_lahir, today),
    telepon: (payee) => familyOf(payee).some(({ hint }) => phones.has(hint?.bucket)),
    rekening: ({ individu_id }) => accounts.has(individu_id),
    ganda: ({ keluarga_id }) => aid.has(keluarga_id),
  }
  const suspects = new Set(compared.rows.map((one) => one.individu_id))
  for (const payee of known)
    if (!CHECKS.some((name) => mayWarn[name](payee))) suspects.delete(payee.individu_id)
  return [...suspects]
}
