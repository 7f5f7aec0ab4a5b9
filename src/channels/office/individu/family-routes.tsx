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
  findRecordBulk,
  getFamily,
  lookCatatanBantuan,
  lookFamilyAkomodasi,
  lookKuasa,
  peopleOf,
  recordOpened,
} from '../../../records/individu/public.ts'
import { addPage, type Shown } from '../../../platform/http/add-page.ts'
import type { OfficeDeps } from '../frame/office.ts'
import { findFamilyActs } from '../../../administration/loket/family-acts.ts'
import { findAid, formatAidLines, listAidLines } from '../../../administration/loket/family-aid.ts'
import { lookBundles } from './family-cases.ts'
import { FamilyPage } from './family-page.tsx'
import { lookAddress, lookBackground, lookFamilyPrints } from './look-family.ts'
import { findPersonActs } from './person-acts.ts'
import { askPurpose, offerEmergency } from './person-page.tsx'
import { isSealedFrom } from './person-routes.tsx'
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
      await enterPlan(act, 'byKeys')
      const [asked] = await findRecordBulk(act, [id])
      if (asked?.isSealed && (await isSealedFrom(act, id))) return offerEmergency(id)
      const family = await getFamily(act, id)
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
  await recordOpened(act, peopleOf(family), keperluan, person)
  const aid = await findAid(act, family)
  const lines = listAidLines(act, family, aid)
  const payments = listPaymentHistory(act, aid)
  const aidTiles = [formatAidTile(say('keluarga.bantuan'), lines), formatPaidTile(lines, payments)]
  const ranks = await findRank(act, family.keluarga_id, family.kode_kabkota)
  const bundles = await lookBundles(act, deps, family)
  const background = await lookBackground(act, family, aid)
  const balances = [...(await lookBalance(act, family, aid)), ...(await lookLocalBalance(act, aid))]
  const folded = [
    formatAidLines(lines),
    ...(await lookAmounts(act, family, aid)),
    ...balances.filter(({ isFolded }) => isFolded),
    ...background.details,
  ]
  const personActs = await findPersonActs(act, deps, person)
  const people = members.length > 0 ? members : [person]
  const title = say('keluarga.judul', { nama: shownName((members[0] ?? person).fakta) })
  const body = (
    <FamilyPage
      title={title}
      address={await lookAddress(act, family, deps.wilayah)}
      person={person}
      keperluan={keperluan}
      hasAid={lines.some(({ isReceived, program }) => isReceived && program !== 'PBI')}
      familyActs={await findFamilyActs(act, family, aid)}
      personActs={personActs.filter(({ tindakan }) => person.isSealed || !BY_FAMILY.includes(tindakan))}
      prints={lookFamilyPrints(act, family, ranks, keperluan)}
      tiles={[...aidTiles, formatDesilTile(ranks), formatInsuranceTile(people, aid)]}
      warnings={[
        ...(await lookFamilyAkomodasi(act, people)),
        ...(await lookCatatanBantuan(act, person, aid.withheld)),
        ...(await lookKuasa(act, members)),
        ...balances.filter(({ isFolded }) => !isFolded),
        ...(await lookFamilyFindings(act, family)),
      ]}
      waiting={[
        ...(await lookReportedDeaths(act, family)),
        ...bundles.open,
        ...lookFamilyWork(act, work, family.keluarga_id),
      ]}
      members={<FamilyMembers members={members} aid={aid} keperluan={keperluan} today={dateOf(act.now)} />}
      sections={[...bundles.typed, ...background.others]}
      folded={folded}
      history={[...bundles.ended, ...payments.map(formatPaymentRow), ...background.history]}
    />
  )
  return { title, body }
}
