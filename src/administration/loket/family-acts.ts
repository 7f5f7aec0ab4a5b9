import type { Act } from '../../platform/audit/act.ts'
import { readTogether } from '../../platform/db/read-together.ts'
import type { Family, Member } from '../../records/individu/public.ts'
import { POOR_AND_LISTED } from '../../benefits/pbi/grounds.ts'
import { findUninsured, proposePbi } from '../../benefits/pbi/propose-pbi.ts'
import { isOffered } from '../../core/perkara/act-roles.ts'
import type { Aid } from './family-aid.ts'
import { findOpenPrograms } from './family-programs.ts'
import { findProposable, proposeKeluarga } from './propose-keluarga.ts'
import { requestBpjs, requestDesil } from './village-requests.ts'

/** An act for several members. Its address fills in what is known. */
export interface FamilyAct {
  tindakan: string
  href: string
}

/** The proposals that this family can still make. Who is protected is proposed alone, from their own page. */
export async function findFamilyActs(act: Act, family: Family, aid: Aid): Promise<FamilyAct[]> {
  if (family.person.isSealed || family.members.length === 0) return []
  const offers = await readTogether(act, [
    async () => (isOffered(proposeKeluarga, act) ? offerUsulan(act, family, aid) : []),
    async () => (isOffered(proposePbi, act) ? offerInsurance(act, family, aid) : []),
  ])
  return [
    ...offers.flat(),
    ...[requestDesil, requestBpjs]
      .filter((one) => isOffered(one, act))
      .map(({ tindakan }) => ({ tindakan, href: hrefOf(family, tindakan, []) })),
  ]
}

async function offerUsulan(act: Act, family: Family, aid: Aid): Promise<FamilyAct[]> {
  const [unlisted, { open, hasUsulan }] = await readTogether(act, [
    () => findProposable(act, family),
    () => findOpenPrograms(act, family, aid),
  ])
  if (unlisted.length === 0 && open.length === 0) return []
  const query = unlisted.map(({ individu_id }): [string, string] => ['anggota_usul', individu_id])
  // a family whose proposal is under way is not invited to send one, only to add to it
  const tindakan = hasUsulan ? 'keluarga.tambah_usulan' : proposeKeluarga.tindakan
  return [{ tindakan, href: hrefOf(family, proposeKeluarga.tindakan, query) }]
}

/** The members who are not insured by anybody's word, and not proposed. */
export async function findInsurable(act: Act, family: Family, { receives }: Aid): Promise<Member[]> {
  const insured = receives.filter(({ program, status }) => program === 'PBI' && status === 'ikut')
  return (await findUninsured(act, family)).filter(
    ({ records }) => !insured.some(({ individu_id }) => records.includes(individu_id ?? '')),
  )
}

async function offerInsurance(act: Act, family: Family, aid: Aid): Promise<FamilyAct[]> {
  const uninsured = await findInsurable(act, family, aid)
  if (uninsured.length === 0) return []
  const chosen = family.isAsked && uninsured.includes(family.person) ? [family.person] : uninsured
  const query = chosen.map(({ individu_id }): [string, string] => ['anggota_pbi', individu_id])
  if (chosen.every(({ terdaftar_sejak }) => terdaftar_sejak !== null))
    query.push(['sumber_pbi', POOR_AND_LISTED])
  return [{ tindakan: proposePbi.tindakan, href: hrefOf(family, proposePbi.tindakan, query) }]
}

function hrefOf({ members, person }: Family, tindakan: string, query: readonly [string, string][]): string {
  const { individu_id } = members.includes(person) ? person : (members[0] ?? person)
  return `/petugas/individu/${tindakan}?${new URLSearchParams([['individu_id', individu_id], ...query])}`
}
