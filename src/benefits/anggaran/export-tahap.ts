import { sql } from 'kysely'
import { Type } from 'typebox'
import type { Act, ActDeps } from '../../platform/audit/act.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { showIn } from '../../platform/lib/language.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { defineExport } from '../../core/export/define-export.ts'
import type { Row } from '../../core/export/write-file.ts'
import { type Anggaran, findAnggaran, regencyOfCode } from '../../core/kepesertaan/anggaran.ts'
import { requireConfirmed } from '../../core/perkara/approval/approval.ts'
import { KodeDesa, Periode } from '../../core/perkara/fields.ts'
import { requireLogged, runAsSystem } from '../log/require-logged.ts'
import { findNeeds } from '../../core/penduduk/akomodasi/akomodasi-store.ts'
import { handoverOf } from '../pembayaran/handover.ts'
import { KodeProgram } from '../pembayaran/reconcile/decide-findings.ts'
import { PROGRAM_PAGE, programAddress } from '../program/look-program.ts'
import { insertKeluar } from './keluar-store.ts'
import { lockState, OWNERS } from './own-anggaran.ts'
import { describeSheet, type Taken } from './print-sheet.ts'
import { findOpened, isDue, mayPay, type Payable, readPayout } from './read-payable.ts'
import { formatStanding, isToPay, listNamed, showKuasa } from './say-payable.ts'
import { orderLines } from './round-orders.ts'
import type { OrderPeriod } from '../../core/kepesertaan/perintah/order-store.ts'

export const PAYOUT_PATH = `${PROGRAM_PAGE}/:program/tahap/:periode`
export const PAYOUT_PARAMS = { program: KodeProgram, periode: Periode }
export const PAYOUT_QUERY = {
  desa: Type.Optional(KodeDesa),
  daftar: Type.Optional(Type.Literal('dilindungi')),
}

export interface Meant {
  program: string
  periode: string
  desa?: string | undefined
  daftar?: 'dilindungi' | undefined
}

/** `what`: a file's name, or `tunai` for the page of ticks. */
export function payoutAddress(
  { program, periode, desa, daftar }: Meant,
  what: string,
  more: Readonly<Record<string, string>> = {},
): string {
  const query = new URLSearchParams({ ...(desa && { desa }), ...(daftar && { daftar }), ...more })
  return `${PROGRAM_PAGE}/${program}/tahap/${periode}/${what}${query.size > 0 ? `?${query}` : ''}`
}

const SHARED = {
  roles: OWNERS,
  people: { purpose: 'penyaluran' },
  params: PAYOUT_PARAMS,
  query: PAYOUT_QUERY,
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
    const rows = showIn('id', () => lines.map((one) => formatTransfer(taken.state.anggaran, one)))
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
 * and old lines in one file. Problem halaman.tidak_ada.
 */
async function takeLines(act: Act, meant: Meant, lewat: Anggaran['lewat']): Promise<Taken> {
  const isApart = meant.daftar !== undefined
  const anggaran = await findAnggaran(act, meant.program)
  if (!anggaran || !mayPay(act, anggaran, isApart)) throw new Problem('halaman.tidak_ada')
  requireConfirmed(act)
  const state = await lockState(act, anggaran.anggaran_id, 'second')
  const tahap = findOpened(state, meant.periode)
  if (tahap === undefined) throw new Problem('halaman.tidak_ada')
  const kode_desa = anggaran.kode_desa ? undefined : meant.desa
  const { lines: all, unnamed } = await readPayout(act, state, { tahap, isApart, kode_desa })
  // a bank is not told of whom it has never had to pay
  const own = all.filter(
    (one) => one.lewat === lewat && (lewat === 'tunai' || one.standing !== 'due' || isDue(one)),
  )
  if (own.length === 0) throw new Problem('halaman.tidak_ada')
  const due = own.filter(isDue)
  await insertKeluar(
    act,
    anggaran,
    due.map(({ periode, holder_id, keluar, signed: { nama_id, jumlah }, laporan_id }) => {
      const urutan = keluar.length + 1
      return { periode, holder_id, urutan, nama_id, laporan_id, jumlah, lewat, terpisah: isApart }
    }),
  )
  await adoptLines(act, anggaran, all)
  await orderLines(act, anggaran, due, { dilindungi: isApart, waktu: act.now })
  const isCopy = due.length === 0
  const lines = isCopy ? own : own.filter(({ standing }) => standing === 'due')
  return { state, tahap, lines, unnamed, isCopy, isApart }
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
  { state, tahap, isCopy }: Taken,
  what: string,
): { name: string; kode_kabkota: string; from: string } {
  return {
    name: [what, program, `tahap${tahap}`, desa, isCopy && 'salinan'].filter(Boolean).join('-'),
    kode_kabkota: state.anggaran.kode_kabkota,
    from: programAddress(program, { periode }),
  }
}

function formatTransfer({ program }: Anggaran, one: Payable): Row {
  const { fakta, rekening } = one.payee
  const { cara_terima, nik_wakil, nama_wakil } = handoverOf(one.kuasa)
  const cells = [
    program,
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
    formatStanding(one) || null,
    cara_terima,
  ]
  return { cells, people: listNamed(one) }
}
