import { sql } from 'kysely'
import { dateOf } from '../../core/periode/wib.ts'
import type { Act } from '../../platform/audit/act.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'

export interface Appointment {
  penugasan_id: string
  petugas_id: string
  peran: string
  kode_wilayah: string
  mulai: string
  sampai: string | null
}

/** A row that an officer may have made. */
export interface Signed {
  petugas_id: string | null
  peran: string
  waktu: string
  kode_desa?: string
  kode_kabkota: string
}

interface Duties {
  act: Act
  appointments: ReadonlyMap<string, readonly Appointment[]>
}

/** Adds `tugas` to each row, and records the days of duty that the rows will refer to. Format 1 kept neither. */
export async function signRows<R extends Signed>(
  { act, appointments }: Duties,
  rows: readonly R[],
): Promise<(R & { tugas: string | null })[]> {
  const signed = rows.map((row) => ({
    ...row,
    tugas: row.petugas_id === null ? null : getAppointment(appointments, row).kode_wilayah,
  }))
  const days = signed.flatMap(({ petugas_id, peran, tugas, waktu, kode_kabkota }) =>
    tugas === null
      ? []
      : { petugas_id, peran, kode_wilayah: tugas, hari: dateOf(new Date(waktu)), kode_kabkota },
  )
  await insertRows(act.tx, 'penugasan_hari', days, sql`do nothing`)
  return signed
}

/** The appointment under which an officer made a row: one for that place, or else for another village of its regency. */
export function getAppointment(appointments: Duties['appointments'], row: Signed): Appointment {
  const { petugas_id, peran, kode_kabkota, kode_desa = kode_kabkota } = row
  const hari = dateOf(new Date(row.waktu))
  const own = (appointments.get(petugas_id ?? '') ?? []).filter((one) => one.peran === peran)
  const fitting = [
    ...own.filter(({ kode_wilayah }) => kode_desa.startsWith(kode_wilayah)),
    ...own.filter(({ kode_wilayah }) => kode_wilayah.startsWith(kode_kabkota)),
  ]
  const found =
    fitting.find(({ mulai, sampai }) => mulai <= hari && (sampai === null || hari < sampai)) ?? fitting[0]
  if (!found)
    throw new RangeError(`petugas ${petugas_id} tidak pernah bertugas sebagai ${peran} di ${kode_kabkota}`)
  return found
}
