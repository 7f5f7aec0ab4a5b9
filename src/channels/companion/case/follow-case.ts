import { type ActDeps, runAct } from '../../../platform/audit/act.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import type { CaseAct } from '../../../core/perkara/act.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import type { Access } from '../../../administration/akses/ticket/access.ts'
import { holderActor } from '../../../administration/akses/ticket/holder.ts'
import type { ClientCase, TypedClient } from '../../../fieldwork/pendamping/client/client-store.ts'
import { findContestable } from '../../../fieldwork/pendamping/client/contest-client.ts'
import { recordCoordinatorReading } from '../../../fieldwork/pendamping/client/coordinate.ts'
import {
  type CaseAid,
  type ConsentOfCase,
  listConsentsOfCase,
  saveCaseAid,
} from '../../../fieldwork/pendamping/client/persetujuan-store.ts'
import type { Pendamping } from '../../../fieldwork/pendamping/pendamping.ts'
import { getClient, runAsRegency } from '../../../fieldwork/pendamping/run-pendamping.ts'
import type { OwnCase } from '../../citizen/case/own-case.ts'
import { dropPromises } from '../../citizen/case/read/drop-promises.ts'
import { readOwnCase } from '../../citizen/case/read/read-case.ts'
import { summarise } from '../../citizen/case/summary.ts'
import type { ListedClient } from '../list/filters.ts'
import { hidesSecretsOf, isListedCase, readClientStandings } from '../list/standing.ts'
import { getPerkara } from '../../../core/perkara/perkara-store.ts'

export interface FollowDeps extends ActDeps {
  caseActs: readonly CaseAct[]
}

/** A case as its companion reads it. */
export interface FollowedCase {
  client: ListedClient & TypedClient
  /** The client's own page, as far as her consent opens it. */
  own: OwnCase
  /** Those that she gave to this organisation, oldest first. */
  consents: readonly ConsentOfCase[]
  mayContest: boolean
  today: string
}

/** This one case, whatever else its ticket opens. */
const CONSENTED: Partial<Access> = {
  reach: 'case',
  isOwn: false,
  isPrivate: false,
  mayRate: false,
  isCard: false,
  hidesReason: false,
}

/** Reads a client's case. It marks no notice as delivered, so it starts no time to appeal. Problem perkara.tidak_ada. */
export async function followCase(
  deps: FollowDeps,
  pendamping: Pendamping,
  typed: string,
): Promise<FollowedCase> {
  const named = await getClient(deps, pendamping, typed)
  const own = await readConsented(deps, named)
  const bantuan = await noteClientAid(deps, named, own)
  return runAct(deps, holderActor(named), async (act) => {
    const [client] = await readClientStandings(act, [{ ...named, bantuan }])
    if (!client) throw new Problem('perkara.tidak_ada')
    await recordCoordinatorReading(act, pendamping, [client])
    const consents = (await listConsentsOfCase(act, client)).filter(
      ({ asal_id }) => asal_id === pendamping.lembaga_id,
    )
    const isOpen = client.isRefused
      ? client.turn?.task === 'keberatan' ||
        (!client.isHeard && !client.appeals.some((one) => one.atas_urutan === client.urutan))
      : own.forms.some(({ tindakan }) => tindakan === 'contestAid')
    const mayContest = client.mayComplete && isOpen && (await findContestable(act, client)).length > 0
    return { client, own, consents, mayContest, today: dateOf(act.now) }
  })
}

/** The page that the client's ticket opens, without what her consent keeps closed. */
export function readConsented(deps: FollowDeps, client: ClientCase): Promise<OwnCase> {
  return runAct(deps, holderActor(client), async (act) => {
    const { perkara } = await getPerkara(act, deps.caseActs, client.akar_id)
    const rights = { ...CONSENTED, hidesSecrets: hidesSecretsOf(client) }
    const own = await dropPromises(act, perkara, await readOwnCase(act, client, deps.caseActs, rights))
    if (!client.isHeard) return closeToUnheard(client, own)
    // a place that the case only confirmed is aid that the household had before
    const list = own.bantuan?.list.filter(({ isPlaceOnly }) => !isPlaceOnly) ?? []
    return { ...own, bantuan: own.bantuan && list.length > 0 ? { ...own.bantuan, list } : null }
  })
}

/** Steps that tell that she was recorded before, or has died. So would an ending without a withdrawal. */
const TELLING = /^(merge|hold|release|withdraw)Usulan$|Deceased$/

/** Status and steps, what an officer asks, and with news how far an appeal is. */
function closeToUnheard({ hasNews, keperluan }: ClientCase, own: OwnCase): OwnCase {
  // an appeal about a programme tells of her aid
  const related = hasNews && own.related?.isKeberatan && !own.related.isAboutAid ? own.related : null
  const isAsked = own.status === 'perlu_dilengkapi' && keperluan.includes('melengkapi')
  return {
    ...own,
    part: {},
    reason: null,
    criterion: null,
    reply: null,
    bantuan: null,
    usulan: null,
    forms: [],
    words: isAsked ? own.words : null,
    steps: own.steps.filter(
      ({ jenis, tindakan }) => (jenis === related?.jenis || jenis === own.jenis) && !TELLING.test(tindakan),
    ),
    related: related && { ...related, words: null, isReasonClosed: false },
  }
}

/** Stores for the list what the page says about the aid, if that has changed. */
export async function noteClientAid(
  deps: ActDeps,
  client: ClientCase,
  own: OwnCase,
): Promise<CaseAid | null> {
  if (!client.isHeard || !isListedCase(client)) return null
  const aid = summariseAid(own)
  const flatten = (one: CaseAid | null): string => [one?.keadaan, one?.program, one?.dibayar].join()
  if (flatten(aid) !== flatten(client.bantuan))
    await runAsRegency(deps, client, (act) => saveCaseAid(act, client, aid))
  return aid
}

/** Money counts as received once a payment is reported; insurance and goods once they are granted. */
function summariseAid(own: OwnCase): CaseAid {
  const { gets, held, paid } = summarise(own)
  const given = gets ?? []
  const dibayar = paid && paid !== 'unknown' ? paid.tanggal : null
  const tell = (keadaan: CaseAid['keadaan'], list: readonly { program: string }[]): CaseAid => ({
    keadaan,
    program: list.map(({ program }) => program),
    dibayar,
  })
  const cash = given.filter(({ isCash }) => isCash)
  const arrived = given.filter(
    ({ isCash, aid }) => !isCash || aid?.payments.some(({ keadaan }) => keadaan === 'dibayar'),
  )
  if (held.length > 0) return tell('tertahan', held)
  const blocked = cash.filter(({ aid }) => aid?.awaitsNik)
  if (blocked.length > 0) return tell('menunggu_nik', blocked)
  if (cash.length > 0 && dibayar === null) return tell('menunggu_bayar', cash)
  return tell(arrived.length > 0 ? 'menerima' : 'tidak_ada', arrived)
}
