import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { kodeOf } from '../../../platform/lib/uuid.ts'
import { findNeeds } from '../../../core/penduduk/akomodasi/akomodasi-store.ts'
import { formatInstructions } from '../../../core/penduduk/akomodasi/instructions.ts'
import type { Cell } from '../../../core/perkara/look.ts'
import { type Meant, payoutAddress } from '../export-tahap.ts'
import type { State } from '../own-anggaran.ts'
import { isDue, type Payable, readPayout } from '../read-payable.ts'
import { formatTahap } from '../say-anggaran.ts'
import { findPayment, formatHandover, formatStanding, listNamed, sumToTick } from '../say-payable.ts'
import { findCollectors } from '../../pembayaran/laporan/record-cash.ts'
import { formatRupiah } from '../../pembayaran/reconcile/tell-findings.ts'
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
  /** Its round's first month and its payee. */
  key: string
  /** "Tick all" includes it. */
  isUsual: boolean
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
export async function readTicks(act: Act, state: State, tahap: number, asked: TicksAsked): Promise<Ticks> {
  const { anggaran } = state
  const isApart = asked.daftar !== undefined
  const kode_desa = anggaran.kode_desa ? undefined : asked.desa
  const all = (await readPayout(act, state, { tahap, isApart, kode_desa })).lines.filter(isCash)
  const isOpen = (one: Payable): boolean => one.standing !== 'settled' || keyOf(one) === asked.ralat
  const meant = asked.ralat ? all.filter((one) => keyOf(one) === asked.ralat) : all
  const end = Number(asked.halaman ?? 1) * PAGE_ROWS
  const shown = meant.toSorted((a, b) => Number(isOpen(b)) - Number(isOpen(a))).slice(end - PAGE_ROWS, end)
  const named = isApart ? [] : shown
  await recordShown(
    act,
    state,
    named.flatMap(listNamed).map(({ individu_id }) => individu_id),
    [],
  )
  const collectors = await findCollectors(
    act,
    anggaran.kode_kabkota,
    named.flatMap((one) => findPayment(one)?.ids ?? []),
  )
  // who became due after the sheet was printed is not on it
  const hasSheet = all.some((one) => one.tahap === tahap && one.keluar.length > 0)
  const needs = await findNeeds(
    act,
    named.filter(isOpen).map(({ signed }) => signed.individu_id),
  )
  const rowOf = (one: Payable): TickRow => ({
    ...showLine(
      state,
      { ...asked, tahap, hasSheet },
      one,
      collectors,
      formatHandover(act, one, needs),
      formatInstructions(act, needs.of(one.signed.individu_id)),
    ),
    isUsual: one.withheld === null && (one.standing === 'out' || (one.standing === 'due' && !hasSheet)),
  })
  return {
    open: shown.filter(isOpen).map(rowOf),
    done: shown.filter((one) => !isOpen(one)).map(rowOf),
    hasMore: meant.length > end,
    isPrinted: !all.some(isDue),
  }
}

function isCash({ lewat }: Payable): boolean {
  return lewat === 'tunai'
}

function keyOf({ periode, signed }: Payable): string {
  return `${periode}.${signed.individu_id}`
}

/** The head reads a protected name only in a file that he signs for, so his page has the sheet's codes. */
function showLine(
  { anggaran }: State,
  asked: TicksAsked & { tahap: number; hasSheet: boolean },
  one: Payable,
  collectors: ReadonlyMap<string, string>,
  handover: string,
  instructions: readonly string[],
): Omit<TickRow, 'isUsual'> {
  const { standing, withheld, payee, line } = one
  const [key, payment] = [keyOf(one), findPayment(one)]
  const collector = payment?.ids.map((id) => collectors.get(id)).find(Boolean)
  const facts = [
    formatRupiah(standing === 'settled' ? line.paid : sumToTick(one)),
    !asked.daftar && payee.fakta.alamat,
    !asked.daftar && standing !== 'settled' && handover,
    instructions.join(' '),
    standing === 'settled' && formatStanding(one),
    collector && say('salur.diambil_oleh', { nama: collector }),
  ]
  const doubts = [
    one.tahap !== asked.tahap && formatTahap(anggaran, one.tahap),
    standing !== 'settled' && (withheld !== null || standing === 'back') && formatStanding(one),
    isDue(one) && one.jumlah === line.outstanding && asked.hasSheet && say('salur.belum_dicetak'),
  ]
  const isText = (said: unknown): said is string => typeof said === 'string' && said !== ''
  return {
    key,
    nama: asked.daftar ? say('salur.kode', { kode: kodeOf(one.signed.nama_id) }) : payee.fakta.nama_lengkap,
    facts: facts.filter(isText),
    doubts: doubts.filter(isText),
    links: payment ? [{ href: payoutAddress(asked, 'tunai', { ralat: key }), text: say('salur.ralat') }] : [],
    tanggal: payment?.tanggal,
    collector,
  }
}

/** The villages in which a regency's round has cash, each with how many are unpaid. */
export async function listVillages(
  act: Act,
  { wilayah }: PageDeps,
  state: State,
  asked: Meant & { tahap: number },
): Promise<Cell[][]> {
  const { lines } = await readPayout(act, state, { tahap: asked.tahap, isApart: false })
  return [...Map.groupBy(lines.filter(isCash), ({ signed }) => signed.kode_desa)].map(([desa, own]) => [
    {
      text: wilayah.path(desa).slice(-2).toReversed().join(', '),
      href: payoutAddress({ ...asked, desa }, 'tunai'),
    },
    say('salur.dari', {
      jumlah: own.filter(({ standing }) => standing !== 'settled').length,
      semua: own.length,
    }),
  ])
}
