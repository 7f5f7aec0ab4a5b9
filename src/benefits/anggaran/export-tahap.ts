import { sql } from 'kysely'
import { Type } from 'typebox'
import type { Act, ActDeps } from '../../platform/audit/act.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { say, showIn } from '../../platform/lib/language.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { defineExport, type ExportFile } from '../../core/export/define-export.ts'
import type { Row } from '../../core/export/write-file.ts'
import { type Anggaran, findAnggaran, regencyOfCode } from '../../core/kepesertaan/anggaran.ts'
import { requireConfirmed } from '../../core/perkara/approval/approval.ts'
import { KodeDesa, KodeProgram, Periode } from '../../core/perkara/fields.ts'
import { requireLogged, runAsSystem } from '../log/require-logged.ts'
import { findNeeds } from '../../core/penduduk/akomodasi/akomodasi-store.ts'
import { handoverOf, insertKeluar, noteCopied, refreshTotals, schemeOf } from '../pembayaran/public.ts'
import { PROGRAM_PAGE, programAddress } from '../program/public.ts'
import { HAND_OUT_KEY } from './divide-lines.ts'
import { lockState, OWNERS } from './own-anggaran.ts'
import { describeSheet, type Taken } from './print-sheet.ts'
import { isDue, mayPay, type Payable, readPayout } from './read-payable.ts'
import { formatStanding, isToPay, listNamed, showKuasa } from './say-payable.ts'
import { orderLines } from './round-orders.ts'
import type { OrderPeriod } from '../../core/kepesertaan/perintah/order-store.ts'
import { getSpan } from './joint-rounds.ts'

export const PAYOUT_PATH = `${PROGRAM_PAGE}/:program/tahap/:periode`
export const PAYOUT_PARAMS = { program: KodeProgram, periode: Periode }
export const PAYOUT_QUERY = {
  sejak: Type.Optional(Periode),
  desa: Type.Optional(KodeDesa),
  daftar: Type.Optional(Type.Literal('dilindungi')),
  pembagian: Type.Optional(Type.String({ pattern: HAND_OUT_KEY })),
}

export interface Meant {
  program: string
  periode: string
  /** The first month of several rounds that are paid at once. `periode` is then of the last. */
  sejak?: string | undefined
  desa?: string | undefined
  daftar?: 'dilindungi' | undefined
  /** One hand-out of unplanned aid. */
  pembagian?: string | undefined
}

/** `what`: a file's name, or `tunai` for the page of ticks. */
export function payoutAddress(
  { program, periode, sejak, desa, daftar, pembagian }: Meant,
  what: string,
  more: Readonly<Record<string, string>> = {},
): string {
  const query = new URLSearchParams({
    ...(sejak && { sejak }),
    ...(desa && { desa }),
    ...(daftar && { daftar }),
    ...(pembagian && { pembagian }),
    ...more,
  })
  return `${PROGRAM_PAGE}/${program}/tahap/${periode}/${what}${query.size > 0 ? `?${query}` : ''}`
}

const SHARED = {
  roles: OWNERS,
  people: { purpose: 'penyaluran' },
  params: PAYOUT_PARAMS,
  query: { ...PAYOUT_QUERY, guna_daftar: Type.Optional(Type.Enum(['serahkan', 'lihat'])) },
  before: compareWithLog,
} as const

const BANK_COLUMNS = [
  ['program', 20],
  ['periode', 9],
  ['nik', 18],
  ['nama_lengkap', 28],
  ['bank_tujuan', 14],
  ['nomor_rekening', 20],
  ['jumlah', 12],
  ['status', 12],
  ['tanggal', 12],
  ['nik_wakil', 18],
  ['nama_wakil', 28],
  ['sudah_keluar', 50],
  ['cara_terima', 12],
] as const

/** A round's transfers. The bank fills in `status` and `tanggal`, and the same file is its report. */
export const exportBank = defineExport('tahap_bank', {
  ...SHARED,
  path: `${PAYOUT_PATH}/bank.:bentuk`,
  formats: ['xlsx', 'csv'],
  async open(act, meant) {
    const taken = await takeLines(act, meant, 'bank')
    const asking = taken.lines.flatMap(({ kuasa, signed }) =>
      kuasa?.isDeliveryAsked ? signed.individu_id : [],
    )
    const needs = await findNeeds(act, asking)
    const lines = taken.lines.map((one) => ({ ...one, kuasa: showKuasa(act, one, needs) }))
    const rows = showIn('id', () => lines.map((one) => formatTransfer(taken, one)))
    const tables = [{ name: 'Transfer', columns: BANK_COLUMNS, rows }]
    return { ...describeFile(meant, taken, 'bank'), tables, isFixedLayout: true }
  },
})

/** A round's cash or goods, to be signed for. Each village has its own pages. */
export const exportTandaTerima = defineExport('tahap_tanda_terima', {
  ...SHARED,
  path: `${PAYOUT_PATH}/tanda-terima.pdf`,
  formats: ['pdf'],
  async open(act, meant, wilayah) {
    const taken = await takeLines(act, meant, 'tunai')
    const content = await showIn('id', () => describeSheet(act, taken, wilayah))
    return { ...describeFile(meant, taken, 'tanda-terima'), ...content }
  },
})

async function compareWithLog(deps: ActDeps, { tugas }: Actor, { program }: Meant): Promise<void> {
  const kode_kabkota = regencyOfCode(program)
  if (!kode_kabkota || !tugas.some((kode) => kode.startsWith(kode_kabkota))) return
  // a file also carries what is left of earlier rounds
  const { rows: rounds } = await runAsSystem(deps, ({ tx }) =>
    sql<OrderPeriod>`select kode_kabkota, program, periode from anggaran_tahap
      where kode_kabkota = ${kode_kabkota} and program = ${program}`.execute(tx),
  )
  await requireLogged(deps, [{ kode_kabkota, isLedger: true }, ...rounds])
}

/**
 * The lines that are due, which from now on have gone out. When none is, a copy with every line marked: a payer never gets new
 * and old lines in one file. A look has the same lines, and changes nothing. Problem halaman.tidak_ada.
 */
async function takeLines(
  act: Act,
  meant: Meant & { guna_daftar?: string },
  lewat: Anggaran['lewat'],
): Promise<Taken> {
  const isApart = meant.daftar !== undefined
  const anggaran = await findAnggaran(act, meant.program)
  if (!anggaran || !mayPay(act, anggaran, isApart)) throw new Problem('halaman.tidak_ada')
  requireConfirmed(act)
  const state = await lockState(act, anggaran.anggaran_id, 'second')
  const span = getSpan(state, meant)
  const kode_desa = anggaran.kode_desa ? undefined : meant.desa
  const { lines: all, unnamed } = await readPayout(act, state, {
    ...span,
    isApart,
    kode_desa,
    pembagian: meant.pembagian,
  })
  // a bank is not told of whom it has never had to pay
  const own = all.filter(
    (one) => one.lewat === lewat && (lewat === 'tunai' || one.standing !== 'due' || isDue(one)),
  )
  if (own.length === 0) throw new Problem('halaman.tidak_ada')
  const isCopy = !own.some(isDue)
  const lines = isCopy ? own : own.filter(({ standing }) => standing === 'due')
  const taken = { ...span, state, lines, unnamed, isCopy, isApart, isLook: meant.guna_daftar === 'lihat' }
  if (taken.isLook) return taken
  await adoptLines(act, anggaran, [...groupByLine(all).keys()])
  if (isCopy) await noteCopied(act, anggaran, lines.filter(isToPay))
  else await handOver(act, taken, kode_desa ?? anggaran.kode_kabkota)
  return taken
}

async function handOver(
  act: Act,
  { state: { anggaran }, dari, lines, isApart }: Taken,
  region: string,
): Promise<void> {
  const byLine = groupByLine(lines.filter(isDue))
  const due = [...byLine.keys()]
  await insertKeluar(
    act,
    anggaran,
    [...byLine].flatMap(([whole, parts]) =>
      parts.map((one, at) => ({
        periode: one.periode,
        holder_id: one.holder_id,
        urutan: whole.keluar.length + at + 1,
        nama_id: one.signed.nama_id,
        laporan_id: one.laporan_id,
        jumlah: one.signed.jumlah,
        sebelumnya: one.signed.jumlah - one.jumlah,
        lewat: one.lewat,
        terpisah: isApart,
        // unplanned aid is given one by one, so one sheet says nothing about the next
        kode_wilayah: one.tahap >= dari && !anggaran.mendadak ? region : null,
      })),
    ),
  )
  await orderLines(act, anggaran, due, { dilindungi: isApart, waktu: act.now })
  await refreshTotals(
    act,
    schemeOf(anggaran),
    due.map(({ periode }) => periode),
  )
}

/** A month's hand-outs share one order. */
function groupByLine(lines: readonly Payable[]): Map<Payable, Payable[]> {
  return Map.groupBy(lines, (one) => one.whole ?? one)
}

/** Writes the orders of lines that a release without orders has sent. */
async function adoptLines(act: Act, anggaran: Anggaran, lines: readonly Payable[]): Promise<void> {
  const older = lines.filter(({ hasOrder, standing }) => !hasOrder && standing !== 'due')
  for (const own of Map.groupBy(older, ({ keluar }) => keluar.at(-1)?.waktu.getTime()).values()) {
    const last = own[0]?.keluar.at(-1)
    if (last) await orderLines(act, anggaran, own, { dilindungi: last.terpisah, waktu: last.waktu })
  }
}

function describeFile(
  { program, periode, desa }: Meant,
  { state, dari, tahap, isCopy, isLook }: Taken,
  what: string,
): Pick<ExportFile, 'name' | 'kode_kabkota' | 'from' | 'purpose'> {
  return {
    name: [
      what,
      program,
      `tahap${dari}`,
      dari < tahap && tahap,
      desa,
      isCopy && 'salinan',
      isLook && 'bukan-untuk-pembayaran',
    ]
      .filter(Boolean)
      .join('-'),
    kode_kabkota: state.anggaran.kode_kabkota,
    from: programAddress(program, { periode }),
    ...(isLook && { purpose: 'lihat_daftar' }),
  }
}

function formatTransfer({ state, isLook }: Taken, one: Payable): Row {
  const { fakta, rekening } = one.payee
  const { cara_terima, nik_wakil, nama_wakil } = handoverOf(one.kuasa)
  const cells = [
    state.anggaran.program,
    one.periode,
    fakta.nik,
    fakta.nama_lengkap,
    rekening?.bank ?? null,
    rekening?.nomor ?? null,
    isToPay(one) ? one.jumlah : null,
    null,
    null,
    nik_wakil,
    nama_wakil,
    [isLook && say('penerima.bukan_untuk_bayar'), formatStanding(one)].filter(Boolean).join(' ') || null,
    cara_terima,
  ]
  return { cells, people: listNamed(one) }
}
