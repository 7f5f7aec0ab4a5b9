import type { FastifyInstance, FastifyRequest } from 'fastify'
import type { VNode } from 'preact'
import { type Act, runAct } from '../../platform/audit/act.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { readCookie, setCookie } from '../../platform/http/cookie.ts'
import { chosenBahasa, isOfficeAddress } from '../../platform/http/office-language.ts'
import { findNotice, showNotice } from '../../platform/http/page-context.ts'
import type { OfficeBahasa } from '../../platform/lib/language.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { addressOf, formatText, textOf } from '../../platform/lib/words/words.ts'
import { WAITING_PAGE } from '../../core/perkara/approval/approval-work.ts'
import { kindsOf } from '../../core/perkara/office/declared.ts'
import { findOptions } from '../../core/perkara/options.ts'
import { getPerkara } from '../../core/perkara/perkara-store.ts'
import { isUuidText } from '../../core/perkara/read-input.ts'
import { findTurns } from '../../core/perkara/queue/queue-store.ts'
import { findActor, findPetugas } from '../../core/petugas/petugas-store.ts'
import { readWork } from '../../core/work/read-work.ts'
import { COLLEAGUES, type Colleague } from '../../demo/simulasi/month/officers.ts'
import { ACTS, WORK } from '../assembly/features.ts'
import type { Setara } from '../assembly/setara.ts'
import { doorOf } from './demo-door.ts'

const CASE_PAGE = '/petugas/kasus/'
const APPROVAL_PAGES = [WAITING_PAGE, '/petugas/catatan_bantuan']
const APPROVALS = WORK.filter(({ cost }) => cost.kind === 'persetujuan' && cost.class !== 'opportunity')
/** Carries what a form was about to the next page. */
const COOKIE = 'kedua'
const LIFE = { site: 'Strict', age_s: 60 } as const
const MOST_IDS = 4

/** The page on which something waits for this officer; '' if it does not, and null if it waits for nobody. */
type FindWaiting = (act: Act) => Promise<string | null>

/**
 * Where the case on a page, or what a visitor has just sent, waits for another of the demo's officers, the page begins
 * with a link that signs in as that officer and opens it.
 */
export function offerSecondOfficer(app: FastifyInstance, setara: Setara): void {
  const isVisitor = (request: FastifyRequest): boolean =>
    isOfficeAddress(request) && !request.headers.authorization
  app.addHook('preHandler', async (request) => {
    if (!request.actor || !isVisitor(request) || request.method !== 'GET') return
    for (const find of listSearches(request)) {
      const offer = await findOffer(setara, request.actor, find)
      if (!offer) continue
      return showNotice(
        request,
        <Offer {...offer} before={findNotice(request)} bahasa={chosenBahasa(request)} />,
      )
    }
  })
  app.addHook('onSend', async (request, reply) => {
    if (!request.actor || !isVisitor(request)) return
    if (request.method === 'POST') {
      const values = [request.params, request.body].flatMap((one) => Object.values(Object(one)).flat())
      setCookie(request, reply, [COOKIE, listIds(values).join('.')], LIFE)
    } else if (readCookie(request, COOKIE) !== '' && String(reply.getHeader('content-type')).includes('html'))
      setCookie(request, reply, [COOKIE, ''], LIFE)
  })
}

function listIds(values: readonly unknown[]): string[] {
  return values
    .filter((one) => typeof one === 'string')
    .filter(isUuidText)
    .slice(0, MOST_IDS)
}

/** What was just sent comes first. Most pages need no search. */
function* listSearches(request: FastifyRequest): Generator<FindWaiting> {
  const path = request.url.split('?')[0] ?? ''
  const sent = listIds(readCookie(request, COOKIE).split('.'))
  if (sent[0]) {
    yield findStep(sent[0])
    yield findApproval((href) => sent.some((id) => href.includes(id)))
  }
  const [shown] = path.startsWith(CASE_PAGE) ? listIds([path.slice(CASE_PAGE.length)]) : []
  if (shown) yield findStep(shown)
  if (APPROVAL_PAGES.includes(path)) yield findApproval((href) => href.startsWith(request.url))
}

function findStep(perkara_id: string): FindWaiting {
  return async (act) => {
    const { perkara, of } = await getPerkara(act, kindsOf(ACTS), perkara_id)
    if (perkara.tenggat === null) return null
    const turn = findTurns(act, of.acts).find(({ status }) => status === perkara.status)
    const names = turn?.steps.map(({ tindakan }) => tindakan) ?? []
    // a visitor can't wait for the days that the person has to answer: who brings the letter hears the answer
    if (act.actor.peran === 'petugas_lapangan') names.push('answerSanggahan')
    const acts = of.acts.filter(({ tindakan }) => names.includes(tindakan))
    return findOptions(act, perkara, acts).some(({ problem }) => !problem) ? CASE_PAGE + perkara_id : ''
  }
}

function findApproval(isMeant: (href: string) => boolean): FindWaiting {
  return async (act) => {
    const items = (await readWork(act, APPROVALS, 'owner')).flatMap((one) => one.items)
    return items.find(({ href }) => href && isMeant(href))?.href ?? ''
  }
}

type Offered = Colleague & { href: string }

/** The first colleague for whom it waits, unless it waits for the visitor. */
async function findOffer(setara: Setara, visitor: Actor, find: FindWaiting): Promise<Offered | undefined> {
  if ((await runAct(setara, visitor, find).catch(ignoreRefusal)) !== '') return undefined
  for (const colleague of COLLEAGUES) {
    const [known] = await findPetugas(setara.db, colleague.nama)
    if (!known || known.petugas_id === visitor.petugas_id) continue
    const href = await findActor(setara.db, known.petugas_id)
      .then((actor) => runAct(setara, actor, find))
      .catch(ignoreRefusal)
    if (href) return { ...colleague, href }
  }
  return undefined
}

/** The id is not that of a case which the officer may read, or a visitor has ended the officer's appointment. */
function ignoreRefusal(error: unknown): '' {
  if (error instanceof Problem) return ''
  throw error
}

function Offer(props: Offered & { before: VNode | undefined; bahasa: OfficeBahasa }): VNode {
  const { nama, peran, href, before, bahasa } = props
  const jabatan = textOf(bahasa, `contoh.pintu.${peran}.judul`)
  return (
    <>
      {before}
      <p class="card second-officer screen" lang={bahasa}>
        {textOf(bahasa, 'contoh.kedua.kata')}{' '}
        <a class="button quiet" href={addressOf(bahasa, doorOf(peran, href, nama))}>
          {formatText(bahasa, 'contoh.kedua.tautan', { nama, jabatan })}
        </a>
      </p>
    </>
  )
}
