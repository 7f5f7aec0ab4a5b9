import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { takesCases } from '../../../platform/db/installation/layanan.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { findToldBulk } from '../../../core/kabar/find-told.ts'
import { audienceOf } from '../../../core/perkara/citizen/audience.ts'
import { findShownDue } from '../../../core/perkara/read-due.ts'
import { dateOf, lastOf } from '../../../core/periode/wib.ts'
import { REFUSED, usulan } from '../../../intake/usulan/public.ts'
import { findOnTheirWay } from '../../../benefits/pengesahan/public.ts'
import { findLastDays } from '../../../oversight/keberatan/contest-aid.ts'
import { type ListedKeberatan, listKeberatanOf } from '../../../oversight/keberatan/list-keberatan.ts'
import { isForwarded } from '../../../oversight/keberatan/steps.ts'
import type { ClientCase } from '../../../fieldwork/pendamping/client/client-store.ts'
import type { Party } from '../../citizen/case/own-case.ts'
import { findParty } from '../../citizen/case/read/read-turns.ts'

/** How far a case has come. */
export const CLIENT_STAGES = ['dikirim', 'dikunjungi', 'diputuskan', 'terdaftar', 'menerima'] as const
export type ClientStage = (typeof CLIENT_STAGES)[number]

/** Who has to act, and until which day. `anda` is the client, and so her companion. */
export interface ClientTurn {
  party: Party
  task?: 'keberatan' | 'lengkapi'
  until: string | null
}

/** A client's case in one line, by the rules of her own page. */
export interface ClientStanding {
  /** As the client reads it; `selesai` where its cause is closed to the companion. */
  shown: string
  stage: ClientStage
  isRefused: boolean
  turn: ClientTurn | null
  /** The last day to contest the refusal; null when there is none, or it was contested. */
  contestUntil: string | null
  /** Oldest first. */
  appeals: readonly ListedKeberatan[]
  /** The code of the refusal's reason, where the consent opens it. */
  alasan: string | null
  /** When it was refused or listed. */
  decided: Date | null
}

const LISTED: readonly string[] = ['ditetapkan', 'ditetapkan_daerah']
const UNVISITED: readonly string[] = [
  'diajukan',
  'perlu_dilengkapi',
  'daftar_awal',
  'daftar_akhir',
  'diketik',
  'ditarik',
  'duplikat',
]
const UNDECIDED: readonly string[] = ['terverifikasi_lapangan', 'usul_tidak_layak', 'perlu_verifikasi_ulang']
/** Why these ended may be that she was recorded before, or has died. */
const ENDED: readonly string[] = ['ditarik', 'duplikat']

export function isListedCase({ status }: Pick<ClientCase, 'status'>): boolean {
  return LISTED.includes(status)
}

/** What the client has sent in secret, beside a case that is not, is only for her own companion, once she is heard. */
export function hidesSecretsOf({ jalur, isHeard, isOwn }: ClientCase): boolean {
  return jalur !== 'khusus' && !(isHeard && isOwn)
}

/** Adds to each case where it stands, in a few queries for any number. */
export function readClientStandings<T extends ClientCase>(
  act: Act,
  cases: readonly T[],
): Promise<(T & ClientStanding)[]> {
  const kode_kabkota = act.actor.kabkota
  return withScope(act, SCOPE.allCases, async () => {
    const onTheirWay = await findOnTheirWay(act, kode_kabkota, cases)
    const decisions = await findDecisions(
      act,
      cases.filter((one) => isListedCase(one) || REFUSED.includes(one.status)),
    )
    const informed = cases.filter(({ hasNews }) => hasNews)
    const all = await listKeberatanOf(
      act,
      kode_kabkota,
      informed.map(({ perkara_id }) => perkara_id),
    )
    const byId = new Map(informed.map((one) => [one.perkara_id, one]))
    const readable = all.filter(({ akar_id, program, jalur }) => {
      const client = byId.get(akar_id)
      return (
        client &&
        (client.isHeard || program === null) &&
        !(jalur.endsWith('khusus') && hidesSecretsOf(client))
      )
    })
    const appeals = Map.groupBy(readable, ({ akar_id }) => akar_id)
    const uncontested = informed.filter(
      ({ status, perkara_id, urutan }) =>
        REFUSED.includes(status) && !appeals.get(perkara_id)?.some((one) => one.atas_urutan === urutan),
    )
    const lastDays = await findContestEnds(act, uncontested, decisions)
    const partyOf = rememberParties(act)
    return cases.map((one) => {
      const decision = decisions.get(one.perkara_id)
      const way = onTheirWay.get(one.perkara_id)
      const shown = showStatus(one, way?.status)
      const known = {
        shown,
        appeals: appeals.get(one.perkara_id) ?? [],
        contestUntil: lastDays.get(one.perkara_id) ?? null,
      }
      const hasDue = way?.status !== shown || way.hasDue
      return {
        ...one,
        ...known,
        stage: findStage(one),
        isRefused: REFUSED.includes(one.status),
        turn: findTurn(act, { ...one, ...known }, hasDue, partyOf),
        alasan: one.isHeard ? (decision?.alasan ?? null) : null,
        decided: decision?.waktu ?? null,
      }
    })
  })
}

function showStatus(one: ClientCase, onItsWay: string | undefined): string {
  const own = audienceOf(one.jenis, one).status(one.status, usulan)
  if (one.isHeard) return onItsWay ?? own
  // only somebody who is protected is asked whether her case may leave
  if (onItsWay?.endsWith('_izin')) return own === 'layak' ? own : 'belum_diserahkan'
  return ENDED.includes(own) ? 'selesai' : (onItsWay ?? own)
}

function findStage(one: ClientCase): ClientStage {
  if (isListedCase(one)) return one.isHeard && one.bantuan?.keadaan === 'menerima' ? 'menerima' : 'terdaftar'
  if (UNVISITED.includes(one.status)) return 'dikirim'
  return UNDECIDED.includes(one.status) ? 'dikunjungi' : 'diputuskan'
}

type PartyOf = (status: string, jalur: string) => Party

function rememberParties(act: Act): PartyOf {
  const known = new Map<string, Party>()
  return (status, jalur) =>
    known.getOrInsertComputed(`${status} ${jalur}`, () => findParty(act, usulan, { status, jalur }))
}

function findTurn(
  act: Act,
  one: ClientCase & Pick<ClientStanding, 'shown' | 'appeals' | 'contestUntil'>,
  hasDue: boolean,
  partyOf: PartyOf,
): ClientTurn | null {
  const dayOf = (limit: Date | null): string | null => limit && dateOf(lastOf(limit))
  const latest = one.appeals.findLast(({ tenggat }) => tenggat !== null)
  if (latest) {
    const isAway = isForwarded(latest, act.luar)
      ? latest.status === 'diteruskan'
      : latest.jalur.startsWith('kementerian')
    // nobody here can promise when a ministry that is not on the installation answers
    return {
      party: isAway ? 'kementerian' : 'dinas',
      until: latest.status === 'diteruskan' ? null : dayOf(latest.tenggat),
    }
  }
  if (one.contestUntil !== null && one.contestUntil >= dateOf(act.now))
    return { party: 'anda', task: 'keberatan', until: one.contestUntil }
  if (one.tenggat === null || one.shown === 'tanpa_izin' || !takesCases(act, one.kode_desa)) return null
  const until = hasDue ? dayOf(findShownDue(act, one)) : null
  const party = partyOf(one.shown, one.jalur)
  return party === 'anda' ? { party, task: 'lengkapi', until } : { party, until }
}

interface Decision {
  waktu: Date
  alasan: string | null
}

async function findDecisions(
  { tx, actor }: Act,
  cases: readonly ClientCase[],
): Promise<Map<string, Decision>> {
  if (cases.length === 0) return new Map()
  const { rows } = await sql<Decision & { perkara_id: string }>`
    select e.perkara_id, e.waktu, e.alasan
    from perkara p join peristiwa e on e.perkara_id = p.perkara_id and e.urutan = p.urutan and e.kode_kabkota = p.kode_kabkota
    where p.perkara_id = any (${cases.map(({ perkara_id }) => perkara_id)}::uuid[]) and p.kode_kabkota = ${actor.kabkota}`.execute(
    tx,
  )
  return new Map(rows.map((row) => [row.perkara_id, row]))
}

/**
 * The time runs from when the reason has reached her. How it reached her could tell that the register knew her telephone,
 * so a companion who is not heard gets the earliest end, counted from the decision.
 */
async function findContestEnds(
  act: Act,
  cases: readonly ClientCase[],
  decisions: ReadonlyMap<string, Decision>,
): Promise<Map<string, string | undefined>> {
  if (cases.length === 0) return new Map()
  const told = await findToldBulk(act, cases)
  const starts = cases.map(
    ({ perkara_id, isHeard }) =>
      (isHeard ? told.get(perkara_id) : decisions.get(perkara_id)?.waktu) ?? act.now,
  )
  const days = await findLastDays(act, act.actor.kabkota, starts)
  return new Map(cases.map(({ perkara_id }, at) => [perkara_id, days[at]]))
}
