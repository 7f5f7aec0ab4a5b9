import { sql } from 'kysely'
import { listMonthsFrom, listPeriod } from '../../../core/aturan/owed-months.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { seesProtected } from '../../../platform/db/protection.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { uuidArray } from '../../../platform/db/statements/by-ids.ts'
import type { PaymentRow } from '../laporan/payment-row.ts'
import type { Report } from '../laporan/report-types.ts'

/**
 * BERHASIL means paid only for a row that has gone out, as an order or as an arrear. Any other report gets a new row with its
 * sender's word. The head's own lists count only for whoever may know of them, so that no count tells of a sealed payee.
 */
export async function requireOwnOrder(act: Act, reports: readonly Report[]): Promise<void> {
  const doubted = reports.filter(({ row }) => row.successWord !== undefined && row.asal === undefined)
  const keyOf = ({ one, row }: Report): string =>
    `${one.kode_kabkota} ${row.program} ${row.periode} ${row.jumlah_bulan}`
  for (const [first, ...others] of Map.groupBy(doubted, keyOf).values()) {
    if (!first) continue
    const own = [first, ...others]
    const sent = await findSentHolders(act, first, own.flatMap(listHolderIds))
    for (const report of own) {
      const maySee = report.one.isSealed || seesProtected(act.actor)
      if (listHolderIds(report).some((id) => sent.has(id) && (maySee || !sent.get(id)))) continue
      report.row = asCalledPaid(report.row)
      report.ditandai = null
    }
  }
}

function listHolderIds({ one, whose }: Report): string[] {
  return [whose.keluarga_id, whose.individu_id, one.individu_id].filter((id) => id !== null)
}

/** The families and payees whose money of a report's periods has gone out, and whether only on the head's lists. */
async function findSentHolders(
  act: Act,
  { one: { kode_kabkota }, row }: Report,
  holderIds: readonly string[],
): Promise<Map<string, boolean>> {
  const { program, periode, jumlah_bulan } = row
  const months = listMonthsFrom(periode, jumlah_bulan ?? 1).flatMap((month) => listPeriod(program, month))
  const ids = uuidArray(new Set(holderIds))
  const { rows } = await withScope(act, SCOPE.reconciliation, () =>
    sql<{ id: string; isProtected: boolean }>`
      select id, bool_and(dilindungi) as "isProtected" from (
        select unnest(array[o.keluarga_id, o.individu_id]) as id, s.dilindungi from perintah o
        join perintah_serah s on s.program = o.program and s.periode = o.periode and s.nomor = o.serah and s.kode_kabkota = o.kode_kabkota
        where o.kode_kabkota = ${kode_kabkota} and o.program = ${program} and o.periode = any (${months}::text[]) and o.batal = 0
          and (o.keluarga_id = any (${ids}) or o.individu_id = any (${ids}))
        union all select unnest(array[k.keluarga_id, k.individu_id]), k.lewat = 'susulan_dilindungi' from susulan_keluar k
        join susulan u on u.susulan_id = k.susulan_id and u.kode_kabkota = k.kode_kabkota
        where k.kode_kabkota = ${kode_kabkota} and u.program = ${program} and u.periode = any (${months}::text[])
          and k.berkas_id is not null and (k.keluarga_id = any (${ids}) or k.individu_id = any (${ids}))) h
      group by id`.execute(act.tx),
  )
  return new Map(rows.map(({ id, isProtected }) => [id, isProtected]))
}

function asCalledPaid({ successWord = '', keterangan: _remark, ...row }: PaymentRow): PaymentRow {
  const tanggal_ragu = row.tanggal_ragu ? 'berkas' : null
  return { ...row, keadaan: 'lain', arti: 'disebut_dibayar', kata_pengirim: successWord, tanggal_ragu }
}
