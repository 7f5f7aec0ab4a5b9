import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { kodeOf } from '../../../platform/lib/uuid.ts'
import { formatPayeeName } from '../../../core/kepesertaan/open-payees.ts'
import { findNeeds } from '../../../core/penduduk/akomodasi/akomodasi-store.ts'
import { formatInstructions } from '../../../core/penduduk/akomodasi/instructions.ts'
import type { Cell, Section } from '../../../core/perkara/look.ts'
import { type Meant, payoutAddress } from '../export-tahap.ts'
import type { State } from '../own-anggaran.ts'
import { formatHandOut, type HandOutName, keyOfHandOut } from '../divide-lines.ts'
import { sortForSheet } from '../print-sheet.ts'
import { isDue, mayTick, type Payable, readPayout } from '../read-payable.ts'
import { formatOwnRounds, type Joined, joinLines, type Span } from '../joint-rounds.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { findPayment, formatHandover, formatStanding, listNamed } from '../say-payable.ts'
import {
  findCollectors,
  findGoneReports,
  formatGoneReport,
  formatRupiah,
  type GoneReport,
} from '../../pembayaran/public.ts'
import { recordShown, type ShownName } from './read-names.ts'
import type { PageDeps } from '../../../core/perkara/office/page-deps.ts'

const PAGE_ROWS = 200

export interface TicksAsked extends Meant {
  halaman?: string | undefined
  /** Everybody who is expected is ticked beforehand. */
  semua?: 'ya' | undefined
  /** The key of the one row whose tick was wrong. */
  ralat?: string | undefined
}

export interface TickRow extends ShownName {
  /** Its rounds' first months and its payee: `2026-01_2026-02.<id>`. Of unplanned aid also its hand-out. */
  key: string
  /** "Tick all" includes it. */
  isUsual: boolean
  /** Reported dead or gone, and not confirmed. */
  isReported?: true
  /** Of its payment. */
  tanggal: string | undefined
  collector: string | undefined
}

interface Ticks {
  open: TickRow[]
  done: TickRow[]
  hasMore: boolean
  isPrinted: boolean
}

/** One page of a round's cash: first who is unpaid, in the order of the sheet. */
export async function readTicks(act: Act, state: State, span: Span, asked: TicksAsked): Promise<Ticks> {
  const { anggaran } = state
  const isApart = asked.daftar !== undefined
  const kode_desa = anggaran.kode_desa ? undefined : asked.desa
  const { lines } = await readPayout(act, state, { ...span, isApart, kode_desa, pembagian: asked.pembagian })
  const { shelters, sorted: all } = await sortForSheet(act, anggaran, lines.filter(isCash), isApart)
  const payments = isApart ? [] : all.flatMap((one) => findPayment(one)?.ids ?? [])
  const collectors = await findCollectors(act, anggaran.kode_kabkota, payments)
  const collectorOf = (one: Payable): string | undefined =>
    findPayment(one)
      ?.ids.map((id) => collectors.get(id))
      .find(Boolean)
  // who became due after the sheet was printed is not on it
  const hasSheet = all.some((one) => one.tahap >= span.dari && one.keluar.length > 0)
  const rows = joinLines({ ...span, isApart }, all, (one) => [
    one.standing,
    one.withheld,
    findPayment(one)?.tanggal,
    collectorOf(one),
  ])
  const isOpen = (row: Joined): boolean => row[0].standing !== 'settled' || keyOf(row) === asked.ralat
  const meant = asked.ralat
    ? rows.filter((row) => keyOf(row) === asked.ralat && mayTick(row[0], isApart))
    : rows
  const end = Number(asked.halaman ?? 1) * PAGE_ROWS
  const shown = meant.toSorted((a, b) => Number(isOpen(b)) - Number(isOpen(a))).slice(end - PAGE_ROWS, end)
  const named = isApart ? [] : shown
  await recordShown(
    act,
    state,
    named.flatMap(([one]) => listNamed(one)).map(({ individu_id }) => individu_id),
    [],
  )
  const needs = await findNeeds(
    act,
    named.filter(isOpen).map(([{ signed }]) => signed.individu_id),
  )
  const gone = await findGoneReports(act, {
    kode_kabkota: anggaran.kode_kabkota,
    individuIds: shown.map(([{ signed }]) => signed.individu_id),
  })
  const rowOf = (row: Joined): TickRow =>
    showRow(
      state,
      { ...asked, ...span, hasSheet, shelters },
      row,
      collectorOf(row[0]),
      formatHandover(act, row[0], needs),
      formatInstructions(act, needs.of(row[0].signed.individu_id)),
    )
  return {
    open: shown.filter(isOpen).map((row) => markReported(rowOf(row), gone.get(row[0].signed.individu_id))),
    done: shown
      .filter((one) => !isOpen(one))
      .map((row) => markReported(rowOf(row), gone.get(row[0].signed.individu_id))),
    hasMore: meant.length > end,
    isPrinted: !all.some(isDue),
  }
}

/** The report may be wrong, or a relative may have collected, so he can still be ticked by himself. */
function markReported(row: TickRow, report: GoneReport | undefined): TickRow {
  return report
    ? { ...row, doubts: [formatGoneReport(report), ...row.doubts], isUsual: false, isReported: true }
    : row
}

function isCash({ lewat }: Payable): boolean {
  return lewat === 'tunai'
}

function keyOf(row: Joined): string {
  const months = row.map(({ periode }) => periode).join('_')
  return [months, row[0].signed.individu_id, keyOfHandOut(row[0].handOut)].filter(Boolean).join('.')
}

/** The head reads a protected name only in a file that he signs for, so his page has the sheet's codes. */
function showRow(
  { anggaran }: State,
  asked: TicksAsked & Span & { hasSheet: boolean; shelters: ReadonlyMap<string, string> },
  row: Joined,
  collector: string | undefined,
  handover: string,
  instructions: readonly string[],
): TickRow {
  const [one] = row
  const { standing, withheld, payee } = one
  const [key, payment] = [keyOf(row), findPayment(one)]
  const pembagian = keyOfHandOut(one.handOut)
  const facts = [
    formatRupiah(sumBy(row, (part) => (standing === 'settled' ? part.line.paid : part.jumlah))),
    !asked.daftar && (asked.shelters.get(one.signed.nama_id) || payee.shown.alamat),
    payee.hasMoved && !asked.daftar && say('anggaran.ragu.pindah'),
    !asked.daftar && standing !== 'settled' && handover,
    instructions.join(' '),
    standing === 'settled' && formatStanding(one),
    collector && say('salur.diambil_oleh', { nama: collector }),
  ]
  const doubts = [
    formatOwnRounds(anggaran, asked, row),
    standing !== 'settled' && (withheld !== null || standing === 'back') && formatStanding(one),
    isDue(one) && asked.hasSheet && say('salur.belum_dicetak'),
  ]
  const isText = (said: unknown): said is string => typeof said === 'string' && said !== ''
  return {
    key,
    nama: asked.daftar ? say('salur.kode', { kode: kodeOf(one.signed.nama_id) }) : formatPayeeName(payee),
    facts: facts.filter(isText),
    doubts: doubts.filter(isText),
    gaps: [],
    links:
      payment && mayTick(one, asked.daftar !== undefined)
        ? [
            {
              href: payoutAddress({ ...asked, pembagian }, 'tunai', { ralat: key }),
              text: say('salur.ralat'),
            },
          ]
        : [],
    isUsual: withheld === null && (standing === 'out' || (standing === 'due' && !asked.hasSheet)),
    tanggal: payment?.tanggal_ragu === 'kosong' ? undefined : payment?.tanggal,
    collector,
  }
}

/** What a page of ticks is about. While there are several lists to choose from, each has a row with how many are unpaid. */
export async function findTickLists(
  act: Act,
  { wilayah }: PageDeps,
  state: State,
  asked: Meant & Span,
): Promise<{ handOut?: HandOutName | undefined; choice?: Section }> {
  const { mendadak, kode_desa } = state.anggaran
  const hasVillage = Boolean(kode_desa ?? asked.desa ?? asked.daftar)
  if (hasVillage && !mendadak) return {}
  const { tahap, desa, daftar, pembagian } = asked
  const meant = { tahap, pembagian, isApart: daftar !== undefined, kode_desa: kode_desa ? undefined : desa }
  const lines = (await readPayout(act, state, meant)).lines.filter(isCash)
  const describeList = (text: string, list: Partial<Meant>, own: readonly Payable[]): Cell[] => [
    { text, href: payoutAddress({ ...asked, ...list }, 'tunai') },
    say('salur.dari', {
      jumlah: own.filter(({ standing }) => standing !== 'settled').length,
      semua: own.length,
    }),
  ]
  const inTurn = lines.toSorted((a, b) => (a.handOut?.pembagian_ke ?? 0) - (b.handOut?.pembagian_ke ?? 0))
  const handOuts = [...Map.groupBy(inTurn, (one) => keyOfHandOut(one.handOut))].flatMap(([key, own]) =>
    own[0]?.handOut ? [describeList(formatHandOut(own[0].handOut), { pembagian: key }, own)] : [],
  )
  if (handOuts.length > 1)
    return {
      choice: {
        title: say('salur.pilih_pembagian'),
        columns: [say('salur.pembagian_mana'), say('salur.belum')],
        rows: handOuts,
      },
    }
  const handOut = lines[0]?.handOut
  const rows = [...Map.groupBy(lines, ({ signed }) => signed.kode_desa)].map(([kode, own]) =>
    describeList(wilayah.path(kode).slice(-2).toReversed().join(', '), { desa: kode }, own),
  )
  // an event's sheet goes by shelter
  if (hasVillage || handOut?.kejadian_id || rows.length < 2) return { handOut }
  return {
    handOut,
    choice: { title: say('salur.pilih_desa'), columns: [say('desa'), say('salur.belum')], rows },
  }
}
