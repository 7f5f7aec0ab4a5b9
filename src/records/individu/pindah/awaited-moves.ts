import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { findWaitingUsul } from '../../../core/perkara/approval/usul-store.ts'
import { findReachablePindah } from './move-regency.ts'

interface AwaitedMove {
  individu_id: string
  awaits: 'verifikator' | 'kepala_opd' | 'daerah_tujuan' | 'kasus'
}

/**
 * Everybody whose move out of this regency has been begun and not carried out, with what it waits for. A protected person's
 * move is left out for her relatives too.
 */
export async function findAwaitedMoves(act: Act, kode_kabkota: string): Promise<AwaitedMove[]> {
  const moves: (AwaitedMove & { sekeluarga: boolean })[] = []
  for (const [first, second] of await findReachablePindah(act)) {
    if (first?.kode_kabkota_asal !== kode_kabkota) continue
    const asked = first.sisi === 'asal' ? 'daerah_tujuan' : 'verifikator'
    moves.push({ ...first, awaits: second || first.isRecorded ? 'kasus' : asked })
  }
  for (const { isi } of await findWaitingUsul(act, false, ['recordPindahKeluar']))
    moves.push({
      individu_id: String(Reflect.get(isi, 'individu_id')),
      sekeluarga: Reflect.get(isi, 'sekeluarga') === true,
      awaits: 'kepala_opd',
    })
  if (moves.length === 0) return []
  const { rows } = await sql<{ individu_id: string; relative_id: string | null }>`
    select i.individu_id, m.individu_id as relative_id from individu i
    left join anggota_keluarga a on a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota and a.sampai is null
    left join anggota_keluarga m on m.keluarga_id = a.keluarga_id and m.kode_kabkota = a.kode_kabkota and m.sampai is null
    where i.kode_kabkota = ${kode_kabkota} and i.protection_level = 'biasa'
      and i.individu_id = any (${moves.map((one) => one.individu_id)}::uuid[])`.execute(act.tx)
  const families = Map.groupBy(rows, (row) => row.individu_id)
  return moves.flatMap(({ individu_id, sekeluarga, awaits }) =>
    (families.get(individu_id) ?? []).map(({ relative_id }) => ({
      individu_id: (sekeluarga && relative_id) || individu_id,
      awaits,
    })),
  )
}
