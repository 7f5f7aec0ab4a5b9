import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import { KEPERLUAN_ORANG, type KeperluanOrang } from '../../../platform/audit/keperluan.ts'
import { enterPlan } from '../../../platform/db/plans.ts'
import { say } from '../../../platform/lib/language.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { PERAN_CARI } from '../../../core/petugas/petugas.ts'
import {
  type Family,
  findRank,
  getFamily,
  lookCatatanBantuan,
  lookFamilyAkomodasi,
  lookKuasa,
  peopleOf,
  recordOpened,
} from '../../../records/individu/public.ts'
import { addPage, type Shown } from '../../../platform/http/add-page.ts'
import { readTogether } from '../../../platform/db/read-together.ts'
import type { Section } from '../../../core/perkara/look.ts'
import type { OfficeDeps } from '../frame/office.ts'
import { type FamilyAct, findFamilyActs } from '../../../administration/loket/family-acts.ts'
import { type Aid, findAid, formatAidLines, listAidLines } from '../../../administration/loket/family-aid.ts'
import { lookBundles } from './family-cases.ts'
import { FamilyPage } from './family-page.tsx'
import { lookAddress, lookBackground, lookFamilyPrints } from './look-family.ts'
import { findPersonActs } from './person-acts.ts'
import { askPurpose, offerEmergency } from './person-page.tsx'
import { findUnlessSealed } from './person-routes.tsx'
import { shownName } from '../../../core/penduduk/individu.ts'
import { lookFamilyFindings } from '../../../benefits/verifikasi/public.ts'
import { lookAmounts } from '../../../administration/loket/family-amounts.ts'
import { lookBalance, lookLocalBalance } from '../../../administration/loket/family-balance.ts'
import type { OpenWork } from '../../../core/work/read-work.ts'
import { lookFamilyWork } from './family-work.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { formatAidTile, formatDesilTile, formatInsuranceTile, formatPaidTile } from './fact-tiles.ts'
import { FamilyMembers } from './family-members.tsx'
import { formatPaymentRow, listPaymentHistory } from './history.ts'
import { lookReportedDeaths } from './reported-deaths.ts'

/**
 * GET /petugas/keluarga/:keluarga_id: what a family is asked about at the counter. It takes a member's id too, and then offers the
 * acts on that member. Asks for the purpose first.
 */
export function addFamilyPage(scope: FastifyInstance, deps: OfficeDeps): void {
  addPage(scope, deps, {
    path: '/petugas/keluarga/:keluarga_id',
    peran: PERAN_CARI,
    params: Type.Object({ keluarga_id: Uuid }),
    query: Type.Object({ keperluan: Type.Optional(Type.Enum([...KEPERLUAN_ORANG])) }),
    async show(act, { params, query: { keperluan }, frame }) {
      const id = params.keluarga_id
      enterPlan(act, 'byKeys')
      const family = await findUnlessSealed(act, id, getFamily)
      if (!family) return offerEmergency(id)
      return keperluan ? showFamily(act, deps, family, keperluan, frame.work) : askPurpose()
    },
  })
}

/** The family's own acts do the same for several members. */
const BY_FAMILY: readonly string[] = ['proposePerson', 'startPbi']

async function showFamily(
  act: Act,
  deps: OfficeDeps,
  family: Family,
  keperluan: KeperluanOrang,
  work: readonly OpenWork[],
): Promise<Shown> {
  const { person, members } = family
  const people = members.length > 0 ? members : [person]
  const { ofAid, ranks, bundles, ...read } = await readTogether(act, {
    opened: () => recordOpened(act, peopleOf(family), keperluan, person),
    ofAid: () => lookByAid(act, family),
    ranks: () => findRank(act, family.keluarga_id, family.kode_kabkota),
    bundles: () => lookBundles(act, deps, family),
    personActs: () => findPersonActs(act, deps, person),
    address: () => lookAddress(act, family, deps.wilayah),
    needs: () => lookFamilyAkomodasi(act, people),
    collectors: () => lookKuasa(act, members),
    findings: () => lookFamilyFindings(act, family),
    deaths: () => lookReportedDeaths(act, family),
  })
  const { aid, background, balances } = ofAid
  const lines = listAidLines(act, family, aid)
  const payments = listPaymentHistory(act, aid)
  const aidTiles = [formatAidTile(say('keluarga.bantuan'), lines), formatPaidTile(lines, payments)]
  const folded = [
    formatAidLines(lines),
    ...ofAid.amounts,
    ...balances.filter(({ isFolded }) => isFolded),
    ...background.details,
  ]
  const title = say('keluarga.judul', { nama: shownName((members[0] ?? person).fakta) })
  const body = (
    <FamilyPage
      title={title}
      address={read.address}
      person={person}
      keperluan={keperluan}
      hasAid={lines.some(({ isReceived, program }) => isReceived && program !== 'PBI')}
      familyActs={ofAid.acts}
      personActs={read.personActs.filter(({ tindakan }) => person.isSealed || !BY_FAMILY.includes(tindakan))}
      prints={lookFamilyPrints(act, family, ranks, keperluan)}
      tiles={[...aidTiles, formatDesilTile(ranks), formatInsuranceTile(people, aid)]}
      warnings={[
        ...read.needs,
        ...ofAid.held,
        ...read.collectors,
        ...balances.filter(({ isFolded }) => !isFolded),
        ...read.findings,
      ]}
      waiting={[...read.deaths, ...bundles.open, ...lookFamilyWork(act, work, family.keluarga_id)]}
      members={<FamilyMembers members={members} aid={aid} keperluan={keperluan} today={dateOf(act.now)} />}
      sections={[...bundles.typed, ...background.others]}
      folded={folded}
      history={[...bundles.ended, ...payments.map(formatPaymentRow), ...background.history]}
    />
  )
  return { title, body }
}

interface ByAid extends Record<'amounts' | 'balances' | 'held', Section[]> {
  aid: Aid
  background: Awaited<ReturnType<typeof lookBackground>>
  acts: FamilyAct[]
}

/** The family's aid, and the parts that depend on it. */
async function lookByAid(act: Act, family: Family): Promise<ByAid> {
  const aid = await findAid(act, family)
  const { national, local, ...read } = await readTogether(act, {
    background: () => lookBackground(act, family, aid),
    national: () => lookBalance(act, family, aid),
    local: () => lookLocalBalance(act, aid),
    amounts: () => lookAmounts(act, family, aid),
    acts: () => findFamilyActs(act, family, aid),
    held: () => lookCatatanBantuan(act, family.person, aid.withheld),
  })
  return { ...read, aid, balances: [...national, ...local] }
}
