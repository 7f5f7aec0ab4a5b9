import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { regencyOfCode } from '../../../core/kepesertaan/anggaran.ts'
import { defineWork, type Work, type WorkItem } from '../../../core/work/work.ts'
import { PROGRAM_PAGE, programAddress } from '../../program/public.ts'
import { say } from '../../../platform/lib/language.ts'
import { formatPeriode } from '../../../core/periode/calendar.ts'
import { nameOfProgram } from '../../../core/aturan/load-programs.ts'
import {
  ABOUT_ROUND,
  ASKED_OF_PAYER,
  COMPLAINTS,
  type FindingKind,
  isAmong,
  type Owner,
  type Sender,
} from './line.ts'
import { findScheme } from './scheme.ts'
import { type OpenFindings, readTotals, type StoredTotals } from './totals.ts'
import { monthOf } from '../../../core/periode/wib.ts'
import { listPeriod } from '../../../core/aturan/owed-months.ts'
import { findUntaken } from '../list/untaken-lists.ts'

/** The page that lists a period's open findings of one kind. An officer of one regency needs no `kode_kabkota`. */
export function findingsAddress(
  program: string,
  periode: string,
  jenis: FindingKind,
  kode_kabkota = '',
): string {
  return `${answeredAddress(program, periode, kode_kabkota)}&jenis=${jenis}`
}

/** The page that lists a period's answered findings. */
export function answeredAddress(program: string, periode: string, kode_kabkota = ''): string {
  return `${PROGRAM_PAGE}/${program}/temuan?${new URLSearchParams({ periode, ...(kode_kabkota && { kode_kabkota }) })}`
}

export const FINDINGS_WORK: readonly Work[] = [
  defineWork('temuan_bayar', {
    cost: { kind: 'pembayaran', class: 'task', unit: 'family', minutes: 6 },
    owners: ['verifikator'],
    whenLate: ['kepala_opd'],
    href: PROGRAM_PAGE,
    waiting: (act) => listTasks(act, 'verifikator'),
  }),
  defineWork('tanya_penyalur', {
    cost: { kind: 'pembayaran', class: 'batch', unit: 'round', minutes: 6 },
    owners: ['verifikator'],
    whenLate: ['kepala_opd'],
    href: PROGRAM_PAGE,
    waiting: listQuestions,
  }),
  defineWork('temuan_desa', {
    cost: { kind: 'pembayaran', class: 'task', unit: 'family', minutes: 6 },
    owners: ['operator_desa'],
    whenLate: ['camat', 'verifikator'],
    href: PROGRAM_PAGE,
    waiting: (act) => listTasks(act, 'operator_desa'),
  }),
  defineWork('temuan_warga', {
    cost: { kind: 'pembayaran', class: 'task', unit: 'family', minutes: 6 },
    owners: ['kepala_opd'],
    whenLate: [],
    href: PROGRAM_PAGE,
    waiting: (act) => listTasks(act, 'kepala_opd'),
  }),
]

/** A period's open findings of one kind, with their page. */
interface Waiting {
  open: OpenFindings
  item: WorkItem
  scheme: Pick<StoredTotals, 'program' | 'periode' | 'kode_desa' | 'kode_kabkota'>
}

/** The periods that have findings for this owner, a list to hand over, or a carried debt. */
function readOwn(act: Act, owner: Owner): Promise<StoredTotals[]> {
  const isOwn = sql`kode_kabkota = any (${act.actor.kabkota.split(',')}::text[]) and tenggat is not null
    and (isi -> 'open' @> ${JSON.stringify([{ owner }])}::jsonb or isi -> 'handover' ->> ${owner}::text is not null
      or isi -> 'carried' ->> ${owner}::text is not null)`
  return readTotals(act, isOwn)
}

/** The lists that the head has to hand over, because they were withdrawn or have missed somebody. */
export async function findHeadsHandovers(act: Act): Promise<WorkItem[]> {
  if (act.actor.peran !== 'kepala_opd') return []
  const all = await readOwn(act, 'kepala_opd')
  // the head's own list is a task already while it counts as not taken
  const untaken = all.some(({ isHandoverSealed }) => isHandoverSealed) ? await findUntaken(act) : []
  const isUntaken = ({ program, periode, kode_kabkota }: StoredTotals): boolean =>
    untaken.some(
      (one) =>
        one.program === program &&
        one.wilayah === kode_kabkota &&
        listPeriod(program, periode).includes(monthOf(one.periode)),
    )
  const others = all.filter((one) => !one.isHandoverSealed || !isUntaken(one))
  return listHandovers(act, others, 'kepala_opd')
}

async function listHandovers(act: Act, all: readonly StoredTotals[], owner: Sender): Promise<WorkItem[]> {
  const items: WorkItem[] = []
  for (const totals of all) {
    const { program, periode, handover } = totals
    const due = handover?.[owner]
    if (!due) continue
    const subject = `${await formatRound(act, totals)}: ${say('perintah.serahkan_lagi')}`
    items.push({ due: new Date(due), subject, href: programAddress(program, { periode }) })
  }
  return items
}

/** One item for a round. Its page has the file, the sheet and the ticks, and leads to the answers that can be written off. */
async function listCarried(act: Act, all: readonly StoredTotals[], owner: Owner): Promise<WorkItem[]> {
  const items: WorkItem[] = []
  for (const totals of all) {
    const { program, periode } = totals
    const { count: jumlah, due } = totals.carried?.[owner] ?? {}
    if (!jumlah || !due) continue
    const subject = `${await formatRound(act, totals)}: ${say('buku.bayar_atau_gugurkan')}`
    items.push({ due: new Date(due), jumlah, subject, href: programAddress(program, { periode }) })
  }
  return items
}

function selectWaiting(act: Act, all: readonly StoredTotals[], owner: Owner): Waiting[] {
  const hasSeveral = act.actor.kabkota.includes(',')
  return all.flatMap(({ program, periode, open: kinds, kode_desa, kode_kabkota }) =>
    kinds.flatMap((open) => {
      if (open.owner !== owner || open.due === null) return []
      const count = open.count - (open.toHandOver ?? 0)
      if (count === 0) return []
      // an office that pays by itself finds the file, the sheet and the ticks on the programme's page
      const href =
        open.jenis === 'tanpa_kabar' && regencyOfCode(program)
          ? programAddress(program, { periode })
          : findingsAddress(program, periode, open.jenis, hasSeveral ? kode_kabkota : '')
      return {
        open: { ...open, count },
        item: { due: new Date(open.due), href },
        scheme: { program, periode, kode_desa, kode_kabkota },
      }
    }),
  )
}

/**
 * One item for each finding that the totals name, and one for the rest. A complaint is an item that names nobody. In a village's
 * programme one answer covers a payee's rounds, and one list of ticks the rounds that wait for the same people.
 */
async function listTasks(act: Act, owner: Owner): Promise<WorkItem[]> {
  const all = await readOwn(act, owner)
  const items = owner === 'operator_desa' ? await listHandovers(act, all, owner) : []
  items.push(...(await listCarried(act, all, owner)))
  const joint = new Map<string, WorkItem>()
  const add = ({ scheme, open }: Waiting, whom: readonly unknown[] | null, item: WorkItem): void => {
    const key = JSON.stringify([scheme.program, open.jenis, whom])
    const earlier = scheme.kode_desa && whom ? joint.get(key) : undefined
    if (earlier) joinRound(earlier, item, scheme.periode)
    else {
      joint.set(key, item)
      items.push(item)
    }
  }
  for (const waiting of selectWaiting(act, all, owner)) {
    const { open, item } = waiting
    if (isQuestion(waiting)) continue
    const isUnreported = open.jenis === 'tanpa_kabar'
    // a village is its own payer, and ticks a round on one sheet
    const isOneDecision =
      isUnreported || isAmong(ABOUT_ROUND, open.jenis) || (open.jenis === 'tanpa_perintah' && open.count > 1)
    const named = isOneDecision ? [] : (open.tasks ?? []).filter((one) => one.individu_id ?? one.keluarga_id)
    for (const { due, ...whom } of named)
      add(waiting, [whom.individu_id, whom.keluarga_id], {
        ...item,
        ...whom,
        due: due ? new Date(due) : item.due,
      })
    const jumlah = open.count - named.length
    if (jumlah === 0) continue
    const rest = { ...item, subject: await formatSubject(act, waiting) }
    const holders = isOneDecision && open.holders.length === jumlah ? open.holders.toSorted() : null
    if (isAmong(COMPLAINTS, open.jenis)) items.push(...Array.from({ length: jumlah }, () => ({ ...rest })))
    else add(waiting, holders, { ...rest, jumlah })
  }
  return items
}

/** The item keeps the first round's page, and takes the earliest deadline. */
function joinRound(item: WorkItem, { due }: WorkItem, periode: string): void {
  if (due && item.due && due < item.due) item.due = due
  if (item.subject)
    item.subject = say('buku.juga_bulan', { teks: item.subject, bulan: formatPeriode(periode) })
}

/** In its own programme, the office looks after each card itself. */
function isQuestion({ open: { owner, jenis }, scheme }: Waiting): boolean {
  const isOwnCard = jenis === 'kartu' && Boolean(regencyOfCode(scheme.program))
  return owner === 'verifikator' && isAmong(ASKED_OF_PAYER, jenis) && !isOwnCard
}

/** The payer is asked once about a period, so the office handles one question and reads no names. */
async function listQuestions(act: Act): Promise<WorkItem[]> {
  const items: WorkItem[] = []
  const all = await readOwn(act, 'verifikator')
  for (const waiting of selectWaiting(act, all, 'verifikator').filter(isQuestion))
    items.push({
      ...waiting.item,
      jumlah: waiting.open.count,
      drawn: 1,
      subject: await formatSubject(act, waiting),
    })
  return items
}

async function formatSubject(act: Act, { open, scheme }: Waiting): Promise<string> {
  return `${await formatRound(act, scheme)}: ${say(`jenis_temuan.${open.jenis}`)}`
}

async function formatRound(act: Act, { program, periode, kode_kabkota }: Waiting['scheme']): Promise<string> {
  const nama = regencyOfCode(program)
    ? (await findScheme(act, kode_kabkota, program))?.nama
    : nameOfProgram(program)
  return `${nama ?? program}, ${formatPeriode(periode)}`
}
