import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { maxBy, sumBy } from '../../../platform/lib/sum.ts'
import type { Link } from '../../../core/perkara/look.ts'
import { type Meant, payoutAddress } from '../export-tahap.ts'
import { linkSheets } from '../foto/look-sheets.ts'
import { sayEarly } from '../look-anggaran.ts'
import type { State } from '../own-anggaran.ts'
import { findOpened, isDue, mayPay, type Payable, type Payout } from '../read-payable.ts'
import { hasMeeting, nameTahap } from '../say-anggaran.ts'
import { formatRupiah, type NextSteps, type ShownPeriod } from '../../pembayaran/public.ts'
import type { Step } from './next-card.tsx'
import { readProgress } from './read-progress.ts'
import type { CountPayout } from './count-payout.ts'
import { findSpan, firstMonthOf, formatSpan, listNumbers, mayJoin, type Span } from '../joint-rounds.ts'

/** What can be done with one list of a round. */
interface Offers {
  /** What is to be done, in its order. */
  todo: Link[]
  others: Link[]
  hints: string[]
  awaitsBank: boolean
}

/** Puts paying a round out before its findings and its closing. */
export async function addPayoutSteps(
  act: Act,
  state: State,
  count: CountPayout,
  period: ShownPeriod,
  steps: NextSteps,
): Promise<NextSteps> {
  const { anggaran } = state
  const { periode, stage, sums } = period
  const tahap = findOpened(state, periode)
  if (tahap === undefined) return steps
  const span = mayJoin(anggaran)
    ? await findSpan(act, state, tahap, (await readProgress(act, state)).running)
    : { dari: tahap, tahap }
  const meant = addressSpan(state, span)
  const { lines: apart } = mayPay(act, anggaran, true) ? await countSpan(count, span, true) : { lines: [] }
  const waiting = [...steps.waiting, ...linkApart(meant, apart)]
  const joint = listNumbers(span).map((nomor) => firstMonthOf(anggaran, nomor))
  const sheets = await linkSheets(act, anggaran, periode, joint)
  if (!mayPay(act, anggaran, false)) return { ...steps, waiting, others: [...steps.others, ...sheets] }
  const { lines, unnamed } = await countSpan(count, span, false)
  const { todo, others, hints, awaitsBank } = listOffers(meant, lines)
  if (lines.some(({ lewat, standing }) => lewat === 'tunai' && standing !== 'due')) others.push(...sheets)
  if (hasMeeting(anggaran) && lines.some((one) => one.lewat === 'tunai' && isAwaited(one)))
    others.push({ href: payoutAddress(meant, 'undangan'), text: say('undangan_salur.judul') })
  const upload = stage === 'keluar' || stage === 'sebagian' ? steps.main : steps.upload
  // one answer makes a round look ready, though others may not have been paid at all
  const isUntouched = (one: Payable): boolean => isAwaited(one) && one.line.findings.length === 0
  const isFinished = stage === 'ditutup' || (stage === 'siap' && !lines.some(isUntouched))
  // what is carried forward has a card of its own
  const isPaying =
    !isFinished && lines.some((one) => isAwaited(one) && !(one.isCarried && one.tahap >= span.dari))
  const paying = isPaying ? [...todo, ...(awaitsBank && upload ? [upload] : [])] : []
  const ending = paying[0] ?? chooseEnding(period, steps)
  const isPutOff = ending && ending === steps.close && hasCarriedWork(meant, lines)
  if (isPutOff) others.push(ending)
  const main = isPutOff ? (todo.length === 0 ? upload : undefined) : ending
  const together = meant.sejak ? [say('salur.sekaligus', { tahap: formatSpan(anggaran, span) })] : []
  const held = lines.filter(({ withheld, standing }) => withheld && standing === 'due').length
  // whom the office has still to pay is unreported, and needs a payment rather than an answer
  const isUnderWay =
    (stage === 'temuan' || stage === 'siap') &&
    isPaying &&
    sums?.open.every(({ jenis }) => jenis === 'tanpa_kabar')
  return {
    ...steps,
    stage: isUnderWay ? 'sebagian' : undefined,
    main,
    waiting,
    others: [...todo, ...linkFirstAlone(state, span, lines), ...others].filter((one) => one !== main),
    upload: upload !== main && anggaran.lewat === 'bank' ? upload : undefined,
    hint: isPaying ? [...together, hints[0]].join(' ') : undefined,
    notes: [
      held > 0 ? say('salur.langkah.ditahan', { jumlah: held }) : [],
      unnamed > 0
        ? say(anggaran.kode_desa ? 'salur.langkah.pergi' : 'salur.langkah.terhapus', { jumlah: unnamed })
        : [],
    ].flat(),
  }
}

function addressSpan({ anggaran }: State, { dari, tahap }: Span): Meant {
  const sejak = dari < tahap ? firstMonthOf(anggaran, dari) : undefined
  return { program: anggaran.program, periode: firstMonthOf(anggaran, tahap), sejak }
}

async function countSpan(count: CountPayout, span: Span, isApart: boolean): Promise<Payout> {
  const all: Payout[] = []
  for (const tahap of listNumbers(span)) {
    const { lines, unnamed } = await count({ tahap, isApart })
    // each round repeats what the earlier ones carry forward
    all.push({ unnamed, lines: lines.filter((one) => tahap === span.dari || one.tahap === tahap) })
  }
  return { lines: all.flatMap(({ lines }) => lines), unnamed: maxBy(all, ({ unnamed }) => unnamed) }
}

/** Once nobody is left to pay. Closing is offered only where no line is unreported, or answers have been given. */
function chooseEnding({ stage, sums }: ShownPeriod, steps: NextSteps): Link | undefined {
  if (stage === 'temuan') return steps.main
  if (stage === 'ditutup') return undefined
  return stage === 'siap' || sums?.belum === 0 ? steps.close : undefined
}

/** What is carried forward has still to go out or to be reported, so closing is possible but not the next step. */
function hasCarriedWork(meant: Meant, lines: readonly Payable[]): boolean {
  const { todo, awaitsBank } = listOffers(
    meant,
    lines.filter((one) => one.isCarried && isAwaited(one)),
  )
  return todo.length > 0 || awaitsBank
}

/** A village may open a quarter, and still pay it month by month. */
function linkFirstAlone(state: State, { dari, tahap }: Span, lines: readonly Payable[]): Link[] {
  if (dari === tahap || !lines.some((one) => one.tahap === dari && isDue(one))) return []
  const href = payoutAddress(addressSpan(state, { dari, tahap: dari }), 'tanda-terima.pdf')
  return [{ href, text: say('salur.cetak_satu', { nomor: dari }) }]
}

function isAwaited({ standing, withheld }: Payable): boolean {
  return withheld === null && (standing === 'due' || standing === 'out')
}

/** The bank has said that it paid a part, or that the money lies untouched: that is a finding, and no report is missing. */
function isAnswered({ line }: Payable): boolean {
  const keadaan = line.reports.at(-1)?.of.keadaan
  return keadaan === 'dibayar' || keadaan === 'tidak_transaksi'
}

function listOffers(meant: Meant, lines: readonly Payable[]): Offers {
  const link = (what: string, text: string): Link => ({ href: payoutAddress(meant, what), text })
  const look = (what: string, text: string): Link => ({
    href: payoutAddress(meant, what, { guna_daftar: 'lihat' }),
    text,
  })
  const offers: Offers = { todo: [], others: [], hints: [], awaitsBank: false }
  const { bank = [], tunai = [] } = Object.groupBy(lines, ({ lewat }) => lewat)
  const [transfers, handovers] = [bank.filter(isDue).length, tunai.filter(isDue).length]
  if (transfers > 0) {
    offers.todo.push(link('bank.xlsx', say('salur.ambil', { jumlah: transfers })))
    offers.others.push(link('bank.csv', say('salur.ambil_csv')), look('bank.xlsx', say('salur.lihat_bank')))
    offers.hints.push(say('salur.langkah.ambil'))
  } else if (bank.some(({ standing }) => standing !== 'due'))
    offers.others.push(link('bank.xlsx', say('salur.salinan_bank')))
  if (handovers > 0) {
    const text = meant.sejak ? say('salur.cetak_ini') : say('salur.cetak', { jumlah: handovers })
    offers.todo.push(link('tanda-terima.pdf', text))
    offers.others.push(look('tanda-terima.pdf', say('salur.lihat_daftar')))
    offers.hints.push(say('salur.langkah.cetak'))
  }
  if (tunai.some(({ standing, withheld }) => standing === 'out' && !withheld)) {
    offers.todo.push(link('tunai', say('recordTunai')))
    offers.hints.push(say('salur.langkah.tandai'))
  } else if (tunai.length > 0) {
    const isOpen = tunai.some(({ standing }) => standing !== 'settled')
    offers.others.push(link('tunai', say(isOpen ? 'recordTunai' : 'salur.lihat')))
  }
  offers.awaitsBank = bank.some((one) => one.standing === 'out' && !isAnswered(one))
  if (offers.awaitsBank) offers.hints.push(say('salur.langkah.bank'))
  return offers
}

function linkApart(meant: Meant, lines: readonly Payable[]): Link[] {
  const { todo, others } = listOffers({ ...meant, daftar: 'dilindungi' }, lines)
  return [...todo, ...others].map(({ href, text }) => ({ href, text: say('salur.khusus', { teks: text }) }))
}

/** What two officers have said is still to be paid, and with which round it goes. */
export async function readCarried(act: Act, state: State, count: CountPayout): Promise<Step | null> {
  const { anggaran } = state
  const [lines, others]: [string[], Link[]] = [[], []]
  let meanwhile: Link | undefined
  for (const isApart of [false, true].filter((one) => mayPay(act, anggaran, one))) {
    const all = (await count({ tahap: null, isApart })).lines
    const open = all.filter(isAwaited)
    for (const [periode, own] of Map.groupBy(open, (one) => one.periode)) {
      const meant = { program: anggaran.program, periode }
      const nomor = own[0]?.tahap ?? 0
      const tahap = nameTahap(anggaran, nomor)
      const carrier = isApart ? undefined : await findCarrier(act, state, count, nomor)
      const told = tellCarried(own, tahap, carrier)
      lines.push(...told.map((teks) => (isApart ? say('salur.khusus', { teks }) : teks)))
      const alone = carrier ? own.filter((one) => !isDue(one)) : own
      const links = (isApart ? linkApart(meant, own) : listOffers(meant, alone).todo).map(
        ({ href, text }) => ({
          href,
          text: say('salur.dari_tahap', { teks: text, tahap }),
        }),
      )
      others.push(...links)
      if (!isApart) meanwhile ??= links[0]
    }
  }
  return lines.length > 0
    ? { title: say('salur.susulan'), lines, others, ...(meanwhile && { meanwhile }) }
    : null
}

/** The next opened round that has begun, and whose file or sheet is still to be taken. */
async function findCarrier(
  act: Act,
  state: State,
  count: CountPayout,
  tahap: number,
): Promise<number | undefined> {
  const { anggaran } = state
  if (anggaran.mendadak) return undefined
  const { running } = await readProgress(act, state)
  for (const later of running.filter((one) => one > tahap && !sayEarly(act, anggaran, one))) {
    const { lines } = await count({ tahap: later, isApart: false })
    if (lines.some((one) => one.tahap === later && isDue(one) && !one.isCarried)) return later
  }
  return undefined
}

function tellCarried(own: readonly Payable[], tahap: string, berikut: number | undefined): string[] {
  return [...Map.groupBy(own, isDue)].map(([isWaiting, lines]) => {
    const rupiah = formatRupiah(sumBy(lines, ({ jumlah }) => jumlah))
    const sums = { tahap, jumlah: lines.length, rupiah }
    if (!isWaiting) return say('salur.susulan.keluar', sums)
    return berikut ? say('salur.susulan.ikut', { ...sums, berikut }) : say('salur.susulan.sendiri', sums)
  })
}
