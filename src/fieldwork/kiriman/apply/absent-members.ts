import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { formatTanggal } from '../../../core/periode/calendar.ts'
import { tellKematian } from '../../../records/padan/public.ts'
import { findAbsent, listTindakLanjut } from '../../../benefits/verifikasi/public.ts'
import { attempt } from '../../../core/perkara/attempt.ts'
import type { KirimanRow } from '../kiriman-store.ts'
import { isFinding } from '../findings/open-findings.ts'
import type { Kiriman } from '../protocol.ts'
import { textOf } from '../read-kiriman.ts'

/**
 * The members whose cases a visit leaves as they are: the dead, and who has left while that finding waits. Once the
 * office has recorded the departure, the visit counts for their case, or it would wait for visits without end.
 */
export async function findResting(act: Act, { anggota }: Kiriman): Promise<ReadonlySet<string>> {
  const absent = anggota.filter(isFinding)
  const ids = absent.flatMap((one) => textOf(one, 'individu_id') ?? [])
  if (ids.length === 0) return new Set()
  const found = await listTindakLanjut(act, sql`t.jenis = 'pergi' and t.individu_id = any (${ids}::uuid[])`)
  return new Set(
    ids.filter((id) => {
      const states = found.filter(({ individu_id }) => individu_id === id).map(({ status }) => status)
      const isDead = absent.some((one) => one['individu_id'] === id && one['keberadaan'] === 'meninggal')
      const isRecorded = states.includes('dilaksanakan') || states.includes('tercatat')
      return isDead || (states.includes('menunggu') && !isRecorded)
    }),
  )
}

/** The household answers the questions, so this is its word. If the report is refused, the finding still waits. */
export async function reportDeaths(
  act: Act,
  { terima_id }: KirimanRow,
  { anggota, tanggal }: Kiriman,
): Promise<void> {
  const dead = anggota.filter(({ keberadaan }) => keberadaan === 'meninggal')
  const waiting = await findAbsent(
    act,
    dead.flatMap((one) => textOf(one, 'individu_id') ?? []),
  )
  for (const individu_id of waiting.keys()) {
    const sejak = textOf(dead.find((one) => one['individu_id'] === individu_id) ?? {}, 'sejak')
    const input = {
      peristiwa_id: uuidFrom(terima_id, `kematian/${individu_id}`),
      individu_id,
      arah: 'meninggal',
      sumber: 'keluarga',
      bukti: `Kunjungan ${formatTanggal(tanggal)}`,
    }
    const dated = { ...input, ...(sejak !== undefined && { tanggal_meninggal: sejak }) }
    // a day that can't be true does not stop the report
    if ((await attempt(act, () => tellKematian.call(act, dated))) instanceof Problem)
      await attempt(act, () => tellKematian.call(act, input))
  }
}
