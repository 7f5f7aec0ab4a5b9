import { namesAddress } from '../../../benefits/anggaran/say-anggaran.ts'
import { PROGRAM_PAGE, programAddress } from '../../../benefits/program/public.ts'
import { shownName } from '../../../core/penduduk/individu.ts'
import { findFakta } from '../../../core/penduduk/open-individu.ts'
import type { OfficeAct } from '../../../core/perkara/act.ts'
import type { ApprovalRequest } from '../../../core/perkara/approval/approval.ts'
import { supervisorOf } from '../../../core/perkara/approval/approval-work.ts'
import type { Card } from '../../../core/perkara/approval/card.ts'
import {
  type Approval,
  findLapsedRequests,
  findRequests,
  listApprovals,
  mayAnswerRequest,
  mayConfirm,
  type OpenRequest,
} from '../../../core/perkara/approval/requests.ts'
import type { Cell } from '../../../core/perkara/look.ts'
import { findRefusedUsul } from '../../../core/perkara/approval/usul-store.ts'
import { findOfficerNames } from '../../../core/petugas/officer-names.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { findRecordBulk, mayOpen, openPerson } from '../../../records/individu/public.ts'
import type { OfficeDeps } from '../frame/office.ts'
import { tellAct } from './button-words.ts'
import { formatProposer, offerAnswers } from '../../../core/perkara/approval/card-answers.ts'
import { tellBody } from './card-words.ts'
import { readSentChoices } from './choices.ts'
import { formatActCorrections } from './correction-words.ts'
import { LIST_CHANGES } from './list-changes.ts'
import { readWarnings } from './list-warnings.ts'
import { PERSON_CHANGES } from './person-changes.ts'
import { RULE_CHANGES } from './rule-changes.ts'
import { eventAidAddress } from '../../../intake/kejadian/look-kejadian.ts'

/** The cards of these acts: the requests that wait for a second officer, and one's own that were ended. `isMeant` gets each one's input. */
export async function readUsul(
  act: Act,
  deps: OfficeDeps,
  acts: readonly OfficeAct[],
  isMeant?: (isi: object) => Promise<boolean>,
): Promise<Card[]> {
  return readCards(act, deps, await findReadable(act, acts, isMeant))
}

const CARDS_A_PAGE = 50

/** One page of them: that with the request `shown`, or the first. `previous` and `next` are requests on the pages around it. */
export async function readUsulPage(
  act: Act,
  deps: OfficeDeps,
  acts: readonly OfficeAct[],
  shown: string | undefined,
): Promise<{ cards: Card[] } & Record<'previous' | 'next', string | undefined>> {
  const requests = await findReadable(act, acts)
  const at = Math.max(
    0,
    requests.findIndex(({ usul_id }) => usul_id === shown),
  )
  const first = at - (at % CARDS_A_PAGE)
  // the asked one stands first, so that no other's button stands above it
  const page = requests
    .slice(first, first + CARDS_A_PAGE)
    .toSorted((a, b) => Number(b.usul_id === shown) - Number(a.usul_id === shown))
  return {
    cards: await readCards(act, deps, page),
    previous: requests[first - CARDS_A_PAGE]?.usul_id,
    next: requests[first + CARDS_A_PAGE]?.usul_id,
  }
}

async function findReadable(
  act: Act,
  acts: readonly OfficeAct[],
  isMeant?: (isi: object) => Promise<boolean>,
): Promise<OpenRequest[]> {
  // another pair's request may be about a sealed person
  const approvals = listApprovals(acts, act.luar).filter((one) => !one.declared.pairs || follows(act, one))
  if (approvals.length === 0) return []
  const refused = (await findRefusedUsul(act)).flatMap((usul) =>
    approvals
      .filter(({ declared }) => declared.tindakan === usul.tindakan)
      .slice(0, 1)
      .map((one) => ({ ...usul, ...one })),
  )
  const lapsed = await findLapsedRequests(act, approvals)
  const requests: OpenRequest[] = [...(await findRequests(act, approvals)), ...refused, ...lapsed]
  const readable: OpenRequest[] = []
  for (const one of requests) {
    if (isMeant && !(await isMeant(one.isi))) continue
    if (mayAnswerRequest(act, one) || !(await isClosedTo(act, one))) readable.push(one)
  }
  return readable
}

async function readCards(act: Act, deps: OfficeDeps, requests: readonly OpenRequest[]): Promise<Card[]> {
  if (requests.length === 0) return []
  const names = await findOfficerNames(
    act,
    requests.map((one) => one.petugas_id),
  )
  const cards: Card[] = []
  for (const one of requests) {
    const { declared, usul_id, isi, petugas_id, waktu } = one
    const isMine = mayAnswerRequest(act, one)
    const isOwn = petugas_id === act.actor.petugas_id
    const href = pageOfRequest(one)
    const file = { text: say('pencatatan.unduh'), href: `/petugas/dokumen/${usul_id}` }
    const isNamed = (isMine || isOwn) && !one.sebab_penolakan
    cards.push({
      id: usul_id,
      title: say(declared.tindakan),
      by: formatProposer({ nama: names.get(petugas_id) ?? '', waktu }),
      rows: [
        ...(await tellRequest(act, deps, one, isNamed)),
        ...('berkas_dokumen' in isi ? [[say('berkas_dokumen'), file]] : []),
      ],
      changes: isNamed ? await readChanges(act, deps, one) : [],
      ...(isNamed && (await readWarnings(act, declared.tindakan, { ...isi }))),
      effect: say(`akibat.${declared.tindakan}`),
      page: href && hasPart(act, one) ? { href, text: say('lihat_dulu') } : undefined,
      ...offerAnswers(one, isOwn, isMine && (mayConfirm(act, one) ? offerConfirm(one) : explainBar(act))),
    })
  }
  return cards
}

/** `isNamed`: the reader is one of its two officers, and learns whom it is about. */
async function tellRequest(
  act: Act,
  deps: OfficeDeps,
  { declared, isi }: OpenRequest,
  isNamed: boolean,
): Promise<Card['rows']> {
  const about = isNamed ? await declared.about?.(act, { ...isi }, declared.tindakan) : null
  const all = Object.entries(declared.fields)
  const fields = Object.fromEntries(all.filter(([name]) => !(name in (about?.chosen ?? {}))))
  const choices = { ...(await readSentChoices(act, deps, [declared.fields], { ...isi })) }
  // the second officer reads an answer in the words in which the first chose it
  for (const [name, own] of Object.entries(about?.choices ?? {}))
    choices[name] = [...(choices[name] ?? []), ...own]
  return [
    ...(isNamed ? await readNamedPerson(act, isi) : []),
    ...(about?.chosen ? about.sections.flatMap(({ rows }) => rows) : []),
    ...tellBody({ ...isi }, choices, { ...declared, fields }),
  ]
}

async function readChanges(
  act: Act,
  deps: OfficeDeps,
  { declared, isi }: OpenRequest,
): Promise<Card['rows']> {
  const read =
    PERSON_CHANGES[declared.tindakan] ?? LIST_CHANGES[declared.tindakan] ?? RULE_CHANGES[declared.tindakan]
  // an administrator may ask to reverse a payer's file, but reads no recipient's name
  if (!read || act.actor.peran === 'admin_kabkota') return []
  try {
    return await read(act, { ...isi }, deps.wilayah)
  } catch (error) {
    // a request that the register has overtaken keeps its card, so that it can be refused
    if (error instanceof Problem) return []
    throw error
  }
}

/** The acts whose requests this officer begins, confirms or supervises. */
export function listFollowed(act: Act, deps: OfficeDeps): OfficeAct[] {
  const followed = listApprovals(deps.acts, act.luar).filter((one) => follows(act, one))
  return [...new Set(followed.map(({ declared }) => declared))]
}

function follows({ actor }: Act, { first, second }: Approval): boolean {
  return [...first, ...second, ...second.map(supervisorOf)].includes(actor.peran)
}

function hasPart({ actor }: Act, { first, second }: OpenRequest): boolean {
  return [...first, ...second].some((peran) => peran === actor.peran)
}

function explainBar({ actor }: Act): Pick<Card, 'hints'> {
  return { hints: [say(actor.isUnconfirmed ? 'pengakuan.akun_anda' : 'menunggu_kedua.orang_lain')] }
}

function offerConfirm({ declared, usul_id, isi }: OpenRequest): Pick<Card, 'confirm' | 'hints'> {
  const { noun, tindakan, approval } = declared
  const other = approval?.confirmedBy
  if (other)
    return {
      confirm: {
        href: `/petugas/${noun}/${other.tindakan}?${other.field}=${usul_id}`,
        text: tellAct(other.tindakan),
      },
    }
  const fields = { ...(approval && isi), peristiwa_id: usul_id }
  const text = say(declared.preview && !declared.isSigned ? 'periksa_lalu_ambil' : 'ambil')
  return {
    confirm: { href: `/petugas/${noun}/${tindakan}`, text, fields },
    hints: formatActCorrections(declared),
  }
}

/** A request about a sealed person, such as where they move to, is for its two officers and the case team only. */
export async function isClosedTo(act: Act, { isi, petugas_id }: ApprovalRequest): Promise<boolean> {
  return 'individu_id' in isi && petugas_id !== act.actor.petugas_id && !(await maySee(act, isi.individu_id))
}

async function maySee(act: Act, individu_id: unknown): Promise<boolean> {
  const [person] = await findRecordBulk(act, [String(individu_id)])
  return person !== undefined && mayOpen(act, person)
}

/** The two officers read the name, and the person can read that they did. */
export async function readNamedPerson(act: Act, isi: object): Promise<Cell[][]> {
  if (!('individu_id' in isi)) return []
  if (!(await maySee(act, isi.individu_id))) return [[say('nama'), say('catatan_bantuan.tanpa_nama')]]
  const { individu_id } = await openPerson(act, String(isi.individu_id), 'diperiksa')
  return [[say('nama'), shownName(await findFakta(act, individu_id))]]
}

function pageOfRequest({ declared: { noun }, isi }: OpenRequest): string | undefined {
  if ('kejadian_id' in isi) return eventAidAddress(String(isi.kejadian_id))
  // their pages count what a decision would change
  if (noun === 'daerah' || noun === 'penetapan') return `/petugas/${noun}`
  if (noun === 'pembayaran' && 'program' in isi && 'periode' in isi)
    return programAddress(String(isi.program), { periode: String(isi.periode) })
  return noun === 'program' ? draftHref(isi) : pageOfThing(noun, isi)
}

/** Nouns whose things each have their own page, a letter or a person, with the start of its address. */
const PAGES: Readonly<Record<string, string>> = {
  pengesahan: '/petugas/pengesahan/',
  penyerahan: '/petugas/penyerahan/',
  individu: '/petugas/individu/',
  impor: '/petugas/impor/',
  jawaban: '/petugas/jawaban/',
  kelompok: '/petugas/kelompok?cari=',
  survei: '/petugas/survei?cari=',
}

/** The page of the thing that an act was about, found by the id in the sent form. */
export function pageOfThing(noun: string, sent: object): string | undefined {
  const id = Object.entries(sent).find(([name]) => name === `${noun}_id`)?.[1]
  if (id && noun === 'anggaran') return namesAddress(String(id))
  const start = PAGES[noun]
  return id && start ? start + String(id) : undefined
}

/** Where the effect of a proposed change can be seen before it is published. `isi`: the form as it was sent. */
function draftHref(isi: object): string {
  const sent: Readonly<Record<string, unknown>> = { ...isi }
  const program = String(sent['kode_program'])
  return `${PROGRAM_PAGE}/${program}/coba?${new URLSearchParams({ angka_baru: String(sent['angka_baru']) })}`
}
