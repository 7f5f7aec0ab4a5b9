import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'
import { say } from '../../platform/lib/language.ts'
import type { Anggaran } from '../../core/kepesertaan/anggaran.ts'
import type { Nama, SignedLine } from '../../core/kepesertaan/keputusan.ts'
import { JOIN_LISTED_EVENT } from '../../intake/kejadian/details.ts'
import { isAmong, type Keluar, type Line, SHORTFALLS } from '../pembayaran/public.ts'

/** Which hand-out of unplanned aid: an event's, or without one the first or a further aid of a person's month. */
export interface HandOutName {
  kejadian_id?: string | undefined
  pembagian_ke: number
  /** The event's. */
  nama?: string
}

/** A place's line, its decree's row, and each time that it has gone out. */
export interface SentLine {
  line: Line
  signed: SignedLine
  keluar: readonly Keluar[]
}

export const MOST_HAND_OUTS = 99
export const HAND_OUT_KEY = '^[0-9]{1,2}(_[0-9a-f-]{36})?$'

/** In addresses and forms; '' for planned aid. */
export function keyOfHandOut(name: HandOutName | undefined): string {
  return [name?.pembagian_ke, name?.kejadian_id?.toLowerCase()].filter(Boolean).join('_')
}

export function parseHandOut(key: string): HandOutName {
  const [nomor, kejadian_id] = key.split('_')
  return { pembagian_ke: Number(nomor), ...(kejadian_id && { kejadian_id }) }
}

export function formatHandOut({ nama, pembagian_ke: nomor }: HandOutName): string {
  return nama ? say('salur.pembagian', { nama, nomor }) : say('salur.pembagian_orang', { nomor })
}

/** By row of a decree, the hand-out of an event that it belongs to. */
export async function findEventHandOuts(
  act: Act,
  { anggaran_id, kode_kabkota, mendadak, kode_desa }: Anggaran,
): Promise<Map<string, HandOutName>> {
  if (!mendadak || kode_desa) return new Map()
  const query = sql<HandOutName & { nama_id: string }>`
    select distinct b.nama_id, k.perkara_id as kejadian_id, b.pembagian as pembagian_ke, k.nama from kejadian_bantuan b
    ${JOIN_LISTED_EVENT}
    where b.anggaran_id = ${anggaran_id} and b.kode_kabkota = ${kode_kabkota}`
  const { rows } = await withScope(act, SCOPE.decrees, () => query.execute(act.tx))
  return new Map(rows.map(({ nama_id, ...name }) => [nama_id, name]))
}

/**
 * A month's line of unplanned aid as one line for each hand-out. `signed.jumlah` is the month's sum up to that hand-out, which
 * is how `anggaran_keluar` counts.
 */
export function divideLine(
  { line, signed, keluar }: SentLine,
  rows: ReadonlyMap<string, Nama>,
  events: ReadonlyMap<string, HandOutName>,
): (SentLine & { handOut: HandOutName })[] {
  const parts = line.handOuts ?? []
  let [jumlah, alone] = [0, 0]
  return parts.map(({ nama_id, owed, paid, cancelled, reports, isShort }, at) => {
    const before = jumlah
    jumlah += owed
    const own = keluar.flatMap((one) => {
      if (parts.every((part) => part.nama_id !== one.nama_id)) return at === 0 ? one : []
      // a stored sheet may have carried several hand-outs in one row
      return (one.sebelumnya ?? 0) < jumlah && one.jumlah > before ? { ...one, nama_id } : []
    })
    const findings = line.findings.filter(({ jenis }) => isShort || !isAmong(SHORTFALLS, jenis))
    if (!events.has(nama_id)) alone += 1
    return {
      line: { ...line, owed, paid, cancelled, outstanding: owed - paid - cancelled, reports, findings },
      signed: { ...(rows.get(nama_id) ?? signed), jumlah },
      keluar: own,
      handOut: events.get(nama_id) ?? { pembagian_ke: alone },
    }
  })
}
