import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'
import type { Anggaran } from '../../core/kepesertaan/anggaran.ts'
import { dateOf } from '../../core/periode/wib.ts'
import { FAILED, saysRefused } from '../pembayaran/keadaan.ts'
import type { Line } from '../pembayaran/reconcile/line.ts'
import { isFoundShort, type StoredReport } from '../pembayaran/laporan/stored-reports.ts'

/** A row of `anggaran_keluar`: a line went out on a bank file or a signature sheet. */
export interface Keluar {
  periode: string
  holder_id: string
  urutan: number
  nama_id: string
  /** The failure that let it go out again. */
  laporan_id: string | null
  /** What the decrees owed for it then. */
  jumlah: number
  lewat: Anggaran['lewat']
  /** It was on the head's own list. */
  terpisah: boolean
  /** The region in which "paid" needs an order from then on. */
  kode_wilayah?: string | null
  waktu: Date
}

/** Returns a function that gives each time that a line of these holders went out, oldest first. */
export async function findKeluar(
  act: Act,
  { program, kode_kabkota }: Anggaran,
  periods: readonly string[],
  holders: readonly string[],
): Promise<(periode: string, holder_id: string) => readonly Keluar[]> {
  const { rows } = await withScope(act, SCOPE.decrees, () =>
    sql<Keluar>`select * from anggaran_keluar where kode_kabkota = ${kode_kabkota} and program = ${program}
      and periode = any (${periods}::text[]) and holder_id = any (${holders}::uuid[]) order by urutan`.execute(
      act.tx,
    ),
  )
  const byLine = Map.groupBy(rows, ({ periode, holder_id }) => `${periode} ${holder_id}`)
  return (periode, holder_id) => byLine.get(`${periode} ${holder_id}`) ?? []
}

export async function insertKeluar(
  act: Act,
  { program, kode_kabkota }: Anggaran,
  lines: readonly (Omit<Keluar, 'waktu'> & { sebelumnya: number })[],
): Promise<void> {
  const own = { program, kode_kabkota, waktu: act.now, petugas_id: act.actor.petugas_id }
  const rows = lines.map((line) => ({ ...line, ...own }))
  await withScope(act, SCOPE.localLedger(program), () => insertRows(act.tx, 'anggaran_keluar', rows))
}

/** Whoever withdraws these lines must know that a copy has repeated their amounts. */
export async function noteCopied(
  act: Act,
  { program, kode_kabkota }: Anggaran,
  lines: readonly Pick<Keluar, 'periode' | 'holder_id'>[],
): Promise<void> {
  for (const [periode, own] of Map.groupBy(lines, (one) => one.periode))
    await withScope(act, SCOPE.localLedger(program), () =>
      sql`update anggaran_keluar set disalin = ${act.now} where kode_kabkota = ${kode_kabkota} and program = ${program}
        and periode = ${periode} and holder_id = any (${own.map(({ holder_id }) => holder_id)}::uuid[])`.execute(
        act.tx,
      ),
    )
}

/** Whether a receipt sheet of this round was printed for a line's village, or on the head's own list. */
export async function findPrinted(
  act: Act,
  { program, kode_kabkota }: Anggaran,
  periode: string,
  isApart: boolean,
): Promise<(kode_desa: string) => boolean> {
  const { rows } = await withScope(act, SCOPE.decrees, () =>
    sql<{ kode_wilayah: string }>`select distinct kode_wilayah from anggaran_keluar
      where kode_kabkota = ${kode_kabkota} and program = ${program} and periode = ${periode}
        and lewat = 'tunai' and terpisah = ${isApart} and kode_wilayah is not null`.execute(act.tx),
  )
  return (kode_desa) => rows.some(({ kode_wilayah }) => kode_desa.startsWith(kode_wilayah))
}

/** The report by which a line's money is with the office again, unless the line has gone out since. */
export function findFailure(
  { reports }: Line,
  keluar: readonly Keluar[],
  lewat: Anggaran['lewat'],
): StoredReport | undefined {
  const [report, last] = [reports.at(-1)?.of, keluar.at(-1)]
  if (!report || keluar.some(({ laporan_id }) => report.ids.includes(laporan_id ?? ''))) return undefined
  // late news of the attempt before says nothing about this one
  if (last && (report.waktu < last.waktu || (last.laporan_id && report.tanggal < dateOf(last.waktu))))
    return undefined
  const { keadaan, kata_pengirim } = report
  // a transfer that nobody has withdrawn lies in the payee's account
  const isUncollected = lewat === 'tunai' && keadaan === 'tidak_transaksi'
  return isFoundShort(report) || FAILED.includes(keadaan) || isUncollected || saysRefused(kata_pengirim ?? '')
    ? report
    : undefined
}
