import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { FIGURES_ONLY } from '../../../core/petugas/petugas.ts'
import { isAidUnrecorded } from '../../../core/kepesertaan/say-aid-lists.ts'
import { listAskedAid, readAidBasis } from '../../../measures/bnba/aid-basis.ts'
import { READERS } from '../../../measures/bnba/conditions.ts'
import type { Filter, Query } from '../../../measures/bnba/filter.ts'
import { findReady } from '../../../measures/bnba/ready-lists.ts'
import { listCounted } from '../../../measures/bnba/rows.ts'
import { showNames } from '../../../measures/bnba/show-names.ts'
import { countBnba, LEVELS } from '../../../measures/bnba/totals.ts'
import { findBatasBulk } from '../../../measures/peta/batas-store.ts'
import { addPage, type Shown } from '../../../platform/http/add-page.ts'
import type { OfficeDeps } from '../frame/office.ts'
import { BNBA, findShortHref, readAddress, type View } from '../../../measures/bnba/pages/address.ts'
import { findUnoffered } from '../../../benefits/program/public.ts'
import { AnswerPage, RoundedPage, UnansweredPage } from './bnba-page.tsx'
import { AskPurpose, NamesTable } from './names-table.tsx'
import { listOwnLevels, listRegions } from '../../../measures/bnba/pages/places.ts'
import { mayTake } from '../../../measures/bnba/pages/take-along.tsx'
import { findServedCoverage } from '../../../measures/peta/pages/coverage.ts'
import { TotalsView } from './totals-view.tsx'
import { findLacking, isUnrecorded } from '../../../measures/bnba/pages/unknowns.tsx'

/** `readAddress` checks the rest, so that a fault is shown beside the form. */
const AnyQuery = Type.Record(Type.String(), Type.Union([Type.String(), Type.Array(Type.String())]))

/** GET /petugas/bnba: the totals of any filter, and with a purpose its names. */
export function addBnbaPage(scope: FastifyInstance, deps: OfficeDeps): void {
  addPage(scope, deps, {
    path: BNBA,
    peran: [...READERS, ...FIGURES_ONLY],
    query: AnyQuery,
    movedTo: (_act, query) => findShortHref(query),
    async show(act, { query }) {
      if (FIGURES_ONLY.includes(act.actor.peran)) return { title: say('menu.bnba'), body: <RoundedPage /> }
      const unoffered = await findUnoffered(act)
      try {
        return await showAnswer(act, query, unoffered)
      } catch (problem) {
        if (!isOfFilter(problem)) throw problem
        const body = <UnansweredPage act={act} query={query} unoffered={unoffered} problem={problem} />
        return { title: say('menu.bnba'), body, status: problem.status }
      }
    },
  })
}

function isOfFilter(error: unknown): error is Problem {
  return error instanceof Problem && (error.code.startsWith('bnba.') || error.code === 'sesi.di_luar_wilayah')
}

async function showAnswer(act: Act, query: Query, unoffered: readonly string[]): Promise<Shown> {
  const { filter, view } = readAddress(query, act.actor)
  const ready = findReady(act, filter)
  const title = ready ? say(`bnba.siap.${ready.key}`) : say('menu.bnba')
  const isStart = Object.keys(query).length === 0
  // a click in the menu must not count the nation
  if (isStart && act.actor.tugas.includes(''))
    return { title, body: <UnansweredPage act={act} query={query} unoffered={unoffered} /> }
  const isNames = view.lihat !== undefined || view.keperluan !== undefined
  const { total, content } = await (isNames ? readNames : readTotals)(act, filter, view)
  const lacking = await findLacking(act, filter, total)
  const asked = listAskedAid(filter, view.keperluan && total > 0 ? 'bantuan' : view.menurut)
  // reading a village's lists anew takes a third of the page's time, and matters where people are counted as without aid
  const trustsStored =
    total > 0 && listAskedAid(filter, view.menurut).every((one) => filter.conditions.menerima?.includes(one))
  const aid = await readAidBasis(act, filter.wilayah, asked, { trustsStored })
  const lacksList =
    !filter.dilindungi && filter.conditions.menerima !== undefined && isAidUnrecorded(aid.known)
  const body = (
    <AnswerPage
      act={act}
      unoffered={unoffered}
      title={title}
      filter={filter}
      view={view}
      total={total}
      lacking={lacking}
      aid={aid}
      isUnrecorded={total === 0 && (lacksList || (await isUnrecorded(act, filter, lacking)))}
      isStart={isStart}
      isNames={isNames}
    >
      {total > 0 && content}
    </AnswerPage>
  )
  return { title, body }
}

/** Each address has a key of its own, so a longer list is split by hamlet only on request. */
const MOST_ADDRESSES = 300

async function readTotals(act: Act, filter: Filter, { per, menurut }: View) {
  const levels = listOwnLevels(filter, act.actor)
  let level = per ?? levels[0] ?? 'desa'
  const mostAddresses = per ? undefined : MOST_ADDRESSES
  let totals = await countBnba(act, filter, { by: level, and: menurut, mostAddresses })
  // a town has no hamlets
  if (!per && level === 'dusun' && totals.places.length === 1) {
    level = 'rt'
    totals = await countBnba(act, filter, { by: level, and: menurut })
  }
  const regions = LEVELS[level].parts.length > 0 ? [] : listRegions(filter.wilayah, level, act.actor)
  const found = regions.length > 1 ? await findBatasBulk(act, regions) : []
  // invented boundaries make no map
  const shapes = found.every(({ buatan }) => buatan) ? [] : found
  const coverage = level === 'provinsi' && shapes.length > 0 ? await findServedCoverage(act) : undefined
  const content = (
    <TotalsView
      reader={act.actor}
      totals={totals}
      level={level}
      menurut={menurut}
      shapes={shapes}
      coverage={coverage}
    />
  )
  return { total: totals.total, content }
}

async function readNames(act: Act, filter: Filter, { keperluan, sesudah }: View) {
  if (!keperluan)
    return { total: (await countBnba(act, filter)).total, content: <AskPurpose filter={filter} /> }
  const { total, ...names } = await showNames(act, filter, { keperluan, after: sesudah }, listCounted)
  return {
    total,
    content: (
      <NamesTable
        filter={filter}
        total={total}
        hasFiles={mayTake(act.actor)}
        names={names}
        keperluan={keperluan}
      />
    ),
  }
}
