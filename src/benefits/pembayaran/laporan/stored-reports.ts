import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { byIdsSql, uuidArray } from '../../../platform/db/statements/by-ids.ts'
import { addPeriode } from '../../../core/periode/wib.ts'
import { MONTHS_IN } from '../../../core/aturan/owed-months.ts'
import type { KodeKeadaan } from '../keadaan.ts'
import { regencyOfCode } from '../../../core/kepesertaan/anggaran.ts'
import { openRemark, openTexts } from '../../../core/kepesertaan/payment-texts.ts'
import { divideReports, type Reporting } from './divide-reports.ts'
import { FAILURE_DECISION, meansCalledPaid, meansFailed, type ReportStatus } from '../meaning/meaning.ts'

/** One thing that a programme said about a family or person. News that was sent again with more columns is one. */
export interface StoredReport extends ReportStatus {
  /** Its rows in `pembayaran`. */
  ids: string[]
  pemilik_id: string
  /** The person whom the row named. */
  disebut_id: string | null
  /** Who collected it instead, if the register has them. */
  pengambil_id?: string | null
  /** Of a tick of unplanned aid: the decree's row that it is about. */
  nama_id?: string | null
  periode: string
  /** How many months it is for, if it says so. */
  months: number | null
  kata_pengirim: string | null
  jumlah: number | null
  tanggal: string
  tanggal_ragu?: 'kosong' | 'berkas' | 'dini' | null
  waktu: Date
  berkas_id: string
  /** These keep equal payments apart. */
  ulangan?: number
  lewat?: string | null
  /** Null: an earlier release stored it. */
  baris: number | null
  /** `sebagian`: the part of a denied payment that two officers have found received. */
  ditandai:
    | 'pengambil_lain'
    | 'pengganti'
    | 'ralat'
    | 'nama_lain'
    | 'keterangan'
    | 'rekening_lain'
    | 'sebagian'
    | null
  /** When a correction last repeated it in place of other payments. */
  correctedAt?: Date | undefined
  /** Of a payment: its cells about which nobody was asked. */
  keterangan?: string | undefined
  /** Of a failure: what the head has said. Null: it is older than the ledger. */
  putusan: 'menunggu' | 'terutang' | 'dibayar' | null
  diputus_pada?: Date | null
  /** Missing or false: a release without orders stored it. */
  needsOrder?: boolean
  /** The months that two officers have found paid without an order, and those that they have found not paid. */
  accepted?: string[] | null
  denied?: string[] | null
  deniedAt?: Date | null
  /** Set by `selectReports` on a payment that was denied for the period. Its `keadaan` is then `lain`. */
  isDenied?: true
  /** Set in the same way on one that went to another account, until two officers have answered. */
  isHeld?: true
  /** Set in the same way on a return from that other account, which takes nothing from the payee. */
  isRecovered?: true
  /** By month, the rupiah of a sum for several periods. Missing: it is divided evenly. */
  parts?: ReadonlyMap<string, number>
}

type Row = StoredReport & {
  pembayaran_id: string
  ulangan: number
  lewat: string | null
  kata_pengirim_enc: Buffer | null
}

/** By holder: at least the reports that touch these months, in the order of the events. */
export async function readReports(
  act: Act,
  scheme: Reporting,
  ids: readonly string[],
  months: readonly string[],
  which: RawBuilder<unknown> = sql`true`,
): Promise<Map<string, StoredReport[]>> {
  const { tx, keystore } = act
  const { kode_kabkota, program } = scheme
  const sorted = months.toSorted()
  const [first, last] = [sorted[0], sorted.at(-1)]
  if (ids.length === 0 || first === undefined) return new Map()
  const before = Array.from({ length: MONTHS_IN.tahun - 1 }, (_, back) => addPeriode(first, -back - 1))
  const of = (column: string): unknown => byIdsSql('pembayaran', column, uuidArray(ids), kode_kabkota)
  const { rows: stored } = await sql<Omit<Row, 'ids'>>`
    select pembayaran_id, coalesce(individu_id, keluarga_id) as pemilik_id, disebut_id, pengambil_id, periode, jumlah_bulan as months,
      keadaan, arti, kata_pengirim, jumlah, tanggal, waktu, berkas_id, baris, ulangan, lewat, ditandai,
      ${FAILURE_DECISION} as putusan,
      diputus_pada, tanggal_ragu, kata_pengirim_enc, perlu_perintah as "needsOrder", bulan_diakui as accepted, bulan_disangkal as denied,
      disangkal_pada as "deniedAt", nama_id
    from (${of('keluarga_id')} union all ${of('individu_id')}) b
    where program = ${program} and ${which} and periode between ${before.at(-1)} and ${last}
      and (periode >= ${first} or jumlah_bulan > array_position(${before}::text[], periode) or keadaan <> 'dibayar')`.execute(
    tx,
  )
  const rows = stored.map((row): Row => Object.assign(row, { ids: [row.pembayaran_id] }))
  for (const row of openTexts({ keystore }, 'pembayaran', rows)) {
    // returns add up, in whatever words
    if (row.arti === 'dikembalikan') row.keadaan = row.arti
    if (row.keadaan === 'dibayar' && row.kata_pengirim_enc)
      row.keterangan = openRemark({ keystore }, row.pembayaran_id, row.kata_pengirim_enc)
  }
  const reports = new Map<string, StoredReport[]>()
  for (const [id, own] of Map.groupBy(rows, ({ pemilik_id }) => pemilik_id))
    reports.set(
      id,
      own.length === 1 ? own : holdRetried(groupSame(own).flatMap(joinRows), program).toSorted(byTime),
    )
  await divideReports(act, scheme, [...reports.values()].flat())
  return reports
}

/**
 * A worded failure is not sent again while a later report calls an amount paid, even one that does not count. Without an amount
 * the head decides, except in a programme made by form, where a failure asks for no such decision.
 */
function holdRetried(reports: StoredReport[], program: string): StoredReport[] {
  const calledPaid = new Map(
    reports
      .filter((one) => meansCalledPaid(one) && (one.jumlah !== null || regencyOfCode(program) !== null))
      .toSorted(byTime)
      .map(({ periode, tanggal }) => [periode, tanggal]),
  )
  return reports.map((one) => {
    const isWaiting = one.arti !== null && meansFailed(one) && one.putusan === 'menunggu'
    const isRetried = isWaiting && one.tanggal <= (calledPaid.get(one.periode) ?? '')
    return isRetried ? { ...one, keadaan: 'lain', arti: 'tertahan', putusan: null } : one
  })
}

export type News = Pick<
  Row,
  'pemilik_id' | 'periode' | 'keadaan' | 'kata_pengirim' | 'jumlah' | 'tanggal' | 'ulangan' | 'lewat'
>

/** The rows of each report of a programme. An earlier release kept two payments apart only by their payers. */
export function groupSame<T extends News>(rows: readonly T[]): T[][] {
  if (rows.length === 1) return [[...rows]]
  return [...Map.groupBy(rows, keyOfReport).values()].flatMap((same) => {
    const [first] = same.flatMap(({ lewat }) => lewat ?? []).toSorted()
    return [...Map.groupBy(same, ({ lewat }) => lewat ?? first).values()]
  })
}

export function keyOfReport(row: News): string {
  const { pemilik_id, periode, keadaan, kata_pengirim, jumlah, tanggal, ulangan } = row
  return `${pemilik_id} ${periode} ${keadaan} ${jumlah} ${tanggal} ${ulangan} ${kata_pengirim}`
}

function joinRows(same: readonly Row[]): StoredReport[] {
  const [first] = same.toSorted((a, b) => a.waktu.getTime() - b.waktu.getTime())
  if (!first) return []
  const marks = same.flatMap(({ ditandai }) => ditandai ?? [])
  const said = same.flatMap(({ putusan }) => putusan ?? []).toSorted()
  return [
    {
      ...first,
      ids: same.flatMap(({ ids }) => ids).toSorted(),
      correctedAt: same
        .filter(({ ditandai }) => ditandai === 'ralat')
        .toSorted(byTime)
        .at(-1)?.waktu,
      ditandai:
        marks.find((one) => one === 'rekening_lain') ??
        marks.find((one) => one !== 'keterangan') ??
        marks[0] ??
        null,
      pengambil_id: same.find(({ pengambil_id }) => pengambil_id)?.pengambil_id ?? null,
      keterangan: same.find(({ keterangan }) => keterangan)?.keterangan,
      months: Math.max(...same.map(({ months }) => months ?? 0)) || null,
      putusan: said.findLast((one) => one !== 'menunggu') ?? said[0] ?? null,
    },
  ]
}

type Timed = Pick<StoredReport, 'tanggal' | 'waktu' | 'keadaan'>

/** On one day and in one file, money goes out before it comes back, and after it was announced. */
export function byTime(a: Timed, b: Timed): number {
  if (a.tanggal !== b.tanggal) return a.tanggal < b.tanggal ? -1 : 1
  return a.waktu.getTime() - b.waktu.getTime() || IN_TURN.indexOf(a.keadaan) - IN_TURN.indexOf(b.keadaan)
}

const IN_TURN: readonly KodeKeadaan[] = ['dibayar', 'dikembalikan', 'gagal_omspan']

/** Whether two officers' answer about these months of a report holds for this one. Without a number of months, it has one period. */
export function isAnswered(
  { months }: StoredReport,
  answered: readonly string[] | null | undefined,
  month: string,
): boolean {
  return answered?.some((one) => months === null || one === month) ?? false
}

/** Two officers have found that all or a part of a payment did not arrive. */
export function isFoundShort({ isDenied, ditandai }: StoredReport): boolean {
  return isDenied ?? ditandai === 'sebagian'
}

/** Two officers had called this failure paid in another way before that payment was stored. */
export function wasMadeGood(failure: StoredReport, payment: StoredReport): boolean {
  return failure.putusan === 'dibayar' && (failure.diputus_pada ?? Infinity) <= payment.waktu
}
