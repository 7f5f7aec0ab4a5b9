import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { bahasaShown, say } from '../../../platform/lib/language.ts'
import { formatTanggal, formatTanggalOf } from '../../../platform/lib/words/format.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { HELD, isAmong, type Resolution } from '../reconcile/line.ts'
import type { LineEvent } from './replay-line.ts'
import type { TracedFinding } from './trace-findings.ts'
import { codeOfReport } from '../meaning/meaning.ts'

type Signed = Pick<Resolution, 'petugas_pertama' | 'petugas_id'>

/** Names, by `petugas_id`. */
export type Officers = Map<string, string>

/** Adds the officers whom these findings name. */
export async function readOfficers(
  { tx }: Act,
  officers: Officers,
  findings: readonly TracedFinding[],
): Promise<void> {
  const ids = findings
    .flatMap(({ putusan, earlier = [], ending }) => [putusan, ...earlier, ending?.reversal])
    .flatMap((one) => [one?.petugas_pertama, one?.petugas_id])
    .filter((id) => id && !officers.has(id))
  if (ids.length === 0) return
  const { rows } = await sql<{ petugas_id: string; nama: string }>`
    select petugas_id, nama from petugas where petugas_id = any (${[...new Set(ids)]}::uuid[])`.execute(tx)
  for (const { petugas_id, nama } of rows) officers.set(petugas_id, nama)
}

export function formatOfficers(officers: Officers, { petugas_pertama, petugas_id }: Signed): string {
  const [pertama = '', kedua] = [petugas_pertama, petugas_id].flatMap((id) => officers.get(id ?? '') ?? [])
  return kedua ? say('lpj.dua_petugas', { pertama, kedua }) : pertama
}

/** Who answered, and on which day. */
export function formatAnswerers(officers: Officers, answer: Resolution): string {
  const by = answer.petugas_id === null ? say('lpj.dengan_sendirinya') : formatOfficers(officers, answer)
  return `${by}, ${formatTanggalOf(bahasaShown(), answer.waktu)}`
}

export function formatAnswer({ jenis, putusan, ending }: TracedFinding): string {
  if (putusan?.hasil === 'dibawa' && isAmong(HELD, jenis)) return say('lpj.jawaban_ulang')
  if (putusan) return formatResult(putusan.hasil)
  return say(ending === undefined ? 'lpj.belum_dijawab' : 'lpj.tanpa_jawaban')
}

function formatResult(hasil: string): string {
  return say(`jawaban_temuan.${hasil}`)
}

/** `hasWords`: with the officers' own, which may name somebody. */
export function formatEarlier(
  officers: Officers,
  { earlier = [] }: TracedFinding,
  hasWords: boolean,
): string {
  return earlier
    .flatMap((answer) => [
      say('lpj.jawaban_lama', {
        oleh: formatAnswerers(officers, answer),
        jawaban: formatResult(answer.hasil),
      }),
      hasWords && answer.keterangan,
    ])
    .filter(Boolean)
    .join(' ')
}

/** What ended a finding, without day, amount or the sender's words. Empty while it stands. */
export function formatEnding(
  officers: Officers,
  { ending, isStillOwed, isStillOver }: TracedFinding,
): string {
  if (ending === undefined) return ''
  const oleh = ending?.reversal ? formatOfficers(officers, ending.reversal) : ''
  const cause = say(`lpj.akhir.${ending ? causeOf(ending) : 'data'}`, { oleh })
  if (isStillOver) return say('lpj.masih_lebih', { sebab: cause })
  return isStillOwed ? say('lpj.belum_lunas', { sebab: cause }) : cause
}

function causeOf({ sebab, report }: LineEvent): string {
  if (report && codeOfReport(report) === 'gagal_omspan') return 'gagal'
  return report?.keadaan === 'dibayar' || report?.keadaan === 'dikembalikan' ? report.keadaan : sebab
}

/** Of a report, the day that it states, or else the day on which it was stored. */
export function findEndingDay({ ending }: TracedFinding): string | null {
  if (!ending) return null
  const { report, waktu } = ending
  return report && report.tanggal_ragu !== 'kosong' ? report.tanggal : dateOf(waktu)
}

/** The first and the last of these days. */
export function formatDays(days: ReadonlySet<string>): string {
  return [...days]
    .toSorted()
    .filter((_, n) => n === 0 || n === days.size - 1)
    .map((day) => formatTanggal(bahasaShown(), day))
    .join(' – ')
}
