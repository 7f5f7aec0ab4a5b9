import { sql } from 'kysely'
import { type Act, requireTugas } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { openSubjectKeys } from '../../../platform/keys/keys-store.ts'
import { isDate } from '../../../platform/lib/date.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { todayOf } from '../../../core/periode/local-day.ts'
import { findPeople, type Recipient } from '../payees/find-recipients.ts'
import type { PaymentRow } from './payment-row.ts'
import { recount } from '../reconcile/recount.ts'
import { periodOf, type Scheme } from '../reconcile/scheme.ts'
import { findAllowedCollectors, isCollectedByStranger } from './person/find-strangers.ts'
import type { Report } from './report-types.ts'
import { addTouched, createSending, signSending } from './sending.ts'
import { placeReports } from './person/place-reports.ts'
import { decideReports } from './decide/decide-reports.ts'
import { collectorCell, storeReports } from './store/store-reports.ts'

/** What became of one place's cash. */
export interface Tick {
  /** The payee, and the family under which the list has them. */
  individu_id: string
  keluarga_id: string | null
  /** Rupiah handed over. Null: it was not collected. */
  jumlah: number | null
  tanggal: string
  /** Who collected it, if the payee did not: a member of the family, or a name. */
  collector?: Report['collector']
  /** Of unplanned aid: the decree's row that was handed out. */
  nama_id?: Report['nama_id']
  /** Stored reports that stand beside this one. */
  kept?: readonly string[]
  /** It replaces the stored payment even if only the collector differs. */
  isCorrection?: boolean
  /** A sheet of its round was printed, so it settles only a line that was on one. */
  needsOrder?: boolean
  /** It is dated before its round was opened, and nobody has said that this is true. */
  isEarly?: boolean
}

export interface Ticked {
  /** The id of the act. The batch can be reversed under it. */
  berkas_id: string
  periode: string
  ticks: readonly Tick[]
}

/**
 * Stores a round's ticks for a programme made by form. A tick that differs from a stored payment corrects it. Problem
 * masukan.tidak_sah, which names a wrong tick as `ticks.<index>.<field>`.
 */
export async function recordCash(
  act: Act,
  scheme: Scheme,
  { berkas_id, periode, ticks }: Ticked,
): Promise<{ dicatat: number; diralat: number }> {
  const { program, kode_kabkota, anggaran } = scheme
  if (!anggaran) throw refuse('program', 'galat.program_lain')
  requireTugas(act, anggaran.kode_desa ?? kode_kabkota)
  const people = await findPeople(
    act,
    ticks.flatMap(({ individu_id, collector }) =>
      collector && 'individu_id' in collector ? [individu_id, collector.individu_id] : individu_id,
    ),
  )
  await openSubjectKeys(
    act,
    ticks.flatMap(({ individu_id, collector }) => (collector && 'nama' in collector ? individu_id : [])),
  )
  const reports = ticks.map((tick, n) => readTick(act, { scheme, periode, people }, tick, n))
  const collectorOf = await findAllowedCollectors(act, reports)
  for (const report of reports)
    if (isCollectedByStranger(report, collectorOf(report))) report.ditandai = 'pengambil_lain'
  const taken = new Set(ticks.flatMap(({ kept = [] }) => kept))
  const sending = createSending(act, { berkas_id, isCash: true, isCorrection: true, taken })
  const decided = await decideReports(act, await placeReports(act, reports), sending)
  const fresh = (await storeReports(act, decided, sending)).filter(({ fate }) => fate === 'new')
  for (const { row } of reports) addTouched(sending.touched, kode_kabkota, row)
  await signSending(act, sending)
  const counts = { dicatat: fresh.length, diralat: fresh.filter(({ rival }) => rival.length > 0).length }
  if (fresh.length === 0) return counts
  const isi = { ...counts, berkas_id, program, periode }
  // an entry about a sealed person is hidden with her
  const subject_id = reports.find(({ one }) => one.isSealed)?.one.individu_id ?? null
  if (subject_id) await openSubjectKeys(act, [subject_id])
  await recordAudit(act, { jenis: 'pembayaran.record_cash', kode_kabkota, subject_id, isi })
  await recount(act, scheme, [periode])
  return counts
}

interface Round {
  scheme: Scheme
  periode: string
  people: ReadonlyMap<string, Recipient>
}

function readTick(act: Act, { scheme, periode, people }: Round, tick: Tick, n: number): Report {
  const { individu_id, keluarga_id, jumlah, tanggal } = tick
  const one = people.get(individu_id)
  if (one?.kode_kabkota !== scheme.kode_kabkota) throw refuse(`ticks.${n}.individu_id`, 'galat.required')
  if (!isDate(tanggal)) throw refuse(`ticks.${n}.tanggal`, 'galat.hari')
  if (tanggal > todayOf(act)) throw refuse(`ticks.${n}.tanggal`, 'galat.belum_terjadi')
  const collector = jumlah === null ? undefined : tick.collector
  const nama =
    collector && ('nama' in collector ? collector.nama : people.get(collector.individu_id)?.nama_lengkap)
  if (collector && nama === undefined) throw refuse(`ticks.${n}.collector`, 'galat.required')
  const months = periodOf(scheme, periode)
  const row: PaymentRow = {
    baris: n + 1,
    lembar: '',
    nik: '',
    program: scheme.program,
    periode: months[0] ?? periode,
    jumlah_bulan: months.length,
    keadaan: jumlah === null ? 'tidak_transaksi' : 'dibayar',
    arti: null,
    kata_pengirim: null,
    tanggal,
    tanggal_ragu: tick.isEarly && jumlah !== null ? 'dini' : null,
    jumlah,
    lewat: scheme.anggaran?.kode_desa ? 'desa' : null,
    jatuh_tempo: null,
    ...(nama && { pengambil: { nik: '', nama } }),
  }
  const isFamily = !scheme.isPersonal && keluarga_id !== null && keluarga_id !== individu_id
  const whose = isFamily ? { individu_id: null, keluarga_id } : { individu_id, keluarga_id: null }
  return {
    row,
    one,
    whose,
    apparent: null,
    doubt: null,
    ditandai: null,
    collector,
    isReplacing: tick.isCorrection,
    nama_id: tick.nama_id,
    needsOrder: tick.needsOrder ?? false,
  }
}

function refuse(field: string, fault: string): Problem {
  return new Problem('masukan.tidak_sah', {}, undefined, { [field]: fault })
}

/** By `pembayaran_id`, the names of who collected these payments, as far as the session sees them and nobody was erased. */
export async function findCollectors(
  act: Act,
  kode_kabkota: string,
  ids: readonly string[],
): Promise<Map<string, string>> {
  const { rows } = await sql<{
    id: string
    disebut_id: string
    pengambil_enc: Buffer | null
    nama: string | null
  }>`
    select p.pembayaran_id as id, p.disebut_id, p.pengambil_enc, i.nama_lengkap as nama from pembayaran p
    left join individu i on i.individu_id = p.pengambil_id and i.kode_kabkota = p.kode_kabkota
    where p.kode_kabkota = ${kode_kabkota} and p.pembayaran_id = any (${ids}::uuid[])
      and (p.pengambil_id is not null or p.pengambil_enc is not null)`.execute(act.tx)
  const keys = await openSubjectKeys(
    act,
    rows.flatMap(({ disebut_id, pengambil_enc }) => (pengambil_enc ? disebut_id : [])),
  )
  return new Map(
    rows.flatMap(({ id, disebut_id, pengambil_enc, nama }) => {
      const key = keys.get(disebut_id)
      const name =
        pengambil_enc && key ? act.keystore.decryptField(key, collectorCell(id), pengambil_enc) : nama
      return name === null ? [] : [[id, name] as const]
    }),
  )
}
