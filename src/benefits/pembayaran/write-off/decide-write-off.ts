import type { Act } from '../../../platform/audit/act.ts'
import { insertGuarded } from '../../../platform/audit/ledger.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { lockText } from '../../../core/kepesertaan/payment-texts.ts'
import { monthOf } from '../../../core/periode/wib.ts'
import { type Book, openBook } from '../reconcile/book.ts'
import type { Evidence } from '../reconcile/find-findings.ts'
import { awaitsAnswer, type Line } from '../reconcile/line.ts'
import { reconcile } from '../reconcile/reconcile.ts'
import { findScheme, periodOf } from '../reconcile/scheme.ts'
import { BATCH } from '../reconcile/walk-lines.ts'
import { writeLine, type Written } from '../reconcile/write-line.ts'
import { signWriteOff } from './find-write-offs.ts'
import { tellLivingPayees } from '../tell-local-aid.ts'

/** A line that two officers can call no longer owed, or have called so. */
export interface WriteOffLine {
  line: Line
  temuan_id: string
  kode_kabkota: string
  months: number
  /** Something of it is unpaid. */
  isOpen: boolean
  /** A failure of it waits for `decideSusulan`. An answer then covers only what has failed. */
  hasFailure: boolean
}

/** Whose line, in the period of which month. */
export interface PayeeMonth {
  /** Or the holder. */
  individu_id: string
  /** Those that the payee's places may stand under. */
  families: readonly string[]
  periode: string
}

/** In the officer's regencies. */
export async function findWriteOffLines(
  act: Act,
  program: string,
  asked: readonly PayeeMonth[],
): Promise<WriteOffLine[]> {
  const found: WriteOffLine[] = []
  for (const kode_kabkota of asked.length > 0 ? act.actor.kabkota.split(',') : []) {
    const scheme = await findScheme(act, kode_kabkota, program)
    if (!scheme) continue
    for (const [periode = '', own] of Map.groupBy(
      asked,
      (one) => periodOf(scheme, monthOf(one.periode))[0],
    )) {
      const book = await openBook(act, scheme, [periode])
      for (let at = 0; at < own.length; at += BATCH)
        found.push(...(await readLines(act, book, own.slice(at, at + BATCH))))
    }
  }
  return [...new Map(found.map((one) => [one.temuan_id, one])).values()]
}

async function readLines(act: Act, book: Book, asked: readonly PayeeMonth[]): Promise<WriteOffLine[]> {
  const { program, kode_kabkota } = book.scheme
  const payees = new Set(asked.map(({ individu_id }) => individu_id))
  const families = new Set(asked.flatMap((one) => one.families))
  const found: WriteOffLine[] = []
  const collect = (evidence: Evidence): Written => {
    const line = writeLine(evidence)
    const { individu_id, holder_id, tempat_id = holder_id, period, balance } = evidence.place
    const isOpen = line.outstanding > 0 || (line.isUnknown && !['dibayar', 'gugur'].includes(line.state))
    // a family may have a second place, under another payee
    const isMeant = balance
      ? evidence.place.ids.some((id) => payees.has(id))
      : payees.has(individu_id ?? '') || families.has(holder_id)
    if (isMeant && (line.writeOff || (isOpen && !awaitsAnswer(line))))
      found.push({
        line,
        temuan_id:
          line.writeOff?.answer?.temuan_id ?? signWriteOff(book.sign, program, period.periode, tempat_id),
        kode_kabkota,
        months: period.months.length,
        isOpen,
        hasFailure:
          !line.writeOff && (balance?.claims.some(({ failure }) => failure?.waiting.length) ?? false),
      })
    return line
  }
  await reconcile(act, book, [...payees, ...families], collect)
  return found
}

interface Answer {
  peristiwa_id: string
  program: string
  /** `dibuka` takes a write-off back. */
  hasil: 'gugur' | 'dibuka'
  keterangan: string
  petugas_pertama: string | undefined
  sampai: Date
}

/** Each payee gets the notice of a local programme's write-off, which names no programme. */
export async function recordWriteOffs(
  act: Act,
  lines: readonly WriteOffLine[],
  answer: Answer,
): Promise<void> {
  const { peristiwa_id, ...said } = answer
  const rows = lines.map(({ line, temuan_id, kode_kabkota, months, hasFailure }) => {
    const putusan_id = uuidFrom(peristiwa_id, temuan_id)
    return {
      ...said,
      ...lockText(act, 'pembayaran_putusan', putusan_id, answer.keterangan),
      putusan_id,
      temuan_id,
      jenis: hasFailure ? 'gagal' : 'kurang',
      periode: line.periode,
      jumlah_bulan: months,
      petugas_id: act.actor.petugas_id,
      waktu: act.now,
      kode_kabkota,
    }
  })
  if (rows.length > 0) await insertGuarded(act, 'pembayaran_putusan', rows)
  if (answer.hasil !== 'gugur') return
  for (const [kode_kabkota, own] of Map.groupBy(lines, (one) => one.kode_kabkota)) {
    const payees = own.flatMap(({ line }) => line.individu_id ?? line.reports.at(-1)?.of.disebut_id ?? [])
    await tellLivingPayees(act, kode_kabkota, payees, 'anggaran.gugur')
  }
}
