import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { uuidArray } from '../../../platform/db/statements/by-ids.ts'
import type { People } from '../../../core/kepesertaan/payee/dead-or-young.ts'
import { openTexts } from '../../../core/kepesertaan/payment-texts.ts'
import type { KeteranganKematian } from '../../../core/penduduk/kematian/kematian.ts'
import { readGoneText } from '../../../core/table/vocabulary/gone-remarks.ts'

export interface DeathStatement extends KeteranganKematian {
  individu_id: string
  tanggal_meninggal: string | null
  hari: string
  waktu: Date
}

/** By record, oldest first. */
export async function readDeathStatements(
  { tx }: Act,
  { kode_kabkota, individuIds }: People,
): Promise<Map<string, DeathStatement[]>> {
  const { rows } = await sql<DeathStatement>`
    select individu_id, arah, sumber, petugas_id, tanggal_meninggal, hari, waktu from kematian_keterangan
    where kode_kabkota = ${kode_kabkota} and individu_id = any (${uuidArray(individuIds)}) order by urutan`.execute(
    tx,
  )
  return Map.groupBy(rows, (row) => row.individu_id)
}

/** The newest statement of an officer that the person lives. */
export function findSeenAlive(said: readonly DeathStatement[] = []): DeathStatement | undefined {
  return said.findLast(({ arah, sumber }) => arah === 'hidup' && sumber !== 'dukcapil')
}

interface PayerRemark {
  individu_id: string
  hal: 'meninggal' | 'pindah'
  tanggal: string
}

interface RemarkRow extends Omit<PayerRemark, 'hal'> {
  pembayaran_id: string
  /** Null: the status is `exclude_meninggal`. */
  kata_pengirim: string | null
  kata_pengirim_enc: Buffer | null
  waktu: Date
}

/** In a bank's words, money and accounts move too. */
const MOVED_MONEY = /pindah\W*(ke\W+)?(buku|bank|rek|bayar|cabang|kantor|pos)/i

/**
 * The payment statuses that call one of these people dead or gone. One stands until an officer states that the person lives, or
 * the same programme reports a later payment to them.
 */
export async function readPayerRemarks(
  act: Act,
  { kode_kabkota, individuIds }: People,
  statements: ReadonlyMap<string, readonly DeathStatement[]>,
): Promise<PayerRemark[]> {
  const isLater = sql`q.kode_kabkota = p.kode_kabkota and q.program = p.program and q.keadaan = 'dibayar'
    and (q.tanggal, q.waktu) > (p.tanggal, p.waktu)`
  const { rows } = await sql<RemarkRow>`
    select p.pembayaran_id, coalesce(p.disebut_id, p.individu_id) as individu_id, p.kata_pengirim, p.kata_pengirim_enc,
      p.tanggal, p.waktu
    from pembayaran p
    where p.kode_kabkota = ${kode_kabkota} and p.keadaan in ('exclude_meninggal', 'lain') and p.berlaku
      and coalesce(p.disebut_id, p.individu_id) = any (${uuidArray(individuIds)})
      and not exists (select from pembayaran q where q.individu_id = p.individu_id and ${isLater})
      and not exists (select from pembayaran q
        where q.keluarga_id = p.keluarga_id and q.disebut_id = p.disebut_id and ${isLater})`.execute(act.tx)
  return openTexts(act, 'pembayaran', rows).flatMap(
    ({ individu_id, kata_pengirim, tanggal, waktu }): PayerRemark[] => {
      const alive = findSeenAlive(statements.get(individu_id))
      if (alive && alive.waktu >= waktu) return []
      const said = kata_pengirim === null ? 'meninggal' : readGoneText(kata_pengirim.replace(MOVED_MONEY, ''))
      return said ? [{ individu_id, hal: said === 'meninggal' ? said : 'pindah', tanggal }] : []
    },
  )
}
