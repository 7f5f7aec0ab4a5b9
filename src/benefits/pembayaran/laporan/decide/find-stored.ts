import { sql } from 'kysely'
import type { Act } from '../../../../platform/audit/act.ts'
import { byIdsSql, uuidArray } from '../../../../platform/db/statements/by-ids.ts'
import { withPlan } from '../../../../platform/db/plans.ts'
import { SCOPE, withScope } from '../../../../platform/db/scopes.ts'
import type { Whose } from '../../payees/find-recipients.ts'
import type { Stored, Report, Placed } from '../report-types.ts'
import { openTexts } from '../../../../core/kepesertaan/payment-texts.ts'
import { isDeniedSql } from '../../../../core/kepesertaan/denied-reports.ts'

export async function findStoredReports(
  act: Act,
  kode_kabkota: string,
  all: readonly Placed[],
): Promise<Stored[]> {
  const distinct = (pick: (placed: Placed) => string[]): string[] => {
    const values = new Set<string>()
    for (const placed of all) for (const value of pick(placed)) values.add(value)
    return [...values]
  }
  const people = distinct(({ report, holder_id }) => listHolders(report, holder_id, 'individu_id'))
  const families = distinct(({ report, holder_id }) => listHolders(report, holder_id, 'keluarga_id'))
  const of = (column: string, ids: readonly string[]): unknown =>
    byIdsSql('pembayaran', column, uuidArray(ids), kode_kabkota)
  const query = sql<Stored>`
    select p.pembayaran_id, coalesce(p.individu_id, p.keluarga_id) as pemilik_id, coalesce(d.digabung_ke, p.disebut_id) as disebut_id,
      p.program, p.periode, p.keadaan, p.arti, p.kata_pengirim, p.tanggal, p.jumlah, p.lewat, p.jatuh_tempo, p.jumlah_bulan, p.berkas_id,
      p.kata_pengirim_enc, p.tanggal_ragu, p.baris, p.kiriman_id, p.mitra_id, p.ulangan, p.ditandai, p.berlaku,
      coalesce(p.putusan_susulan <> 'menunggu', false) or p.disangkal_pada is not null as "isDecided",
      p.diputus_pada as "decidedAt", p.disangkal_pada as "deniedAt", ${isDeniedSql('p')} as "isDenied"
    from (${of('individu_id', people)} union all ${of('keluarga_id', families)}) p
    left join (select individu_id, digabung_ke, kode_kabkota from individu where kode_kabkota = ${kode_kabkota}) d
      on d.individu_id = p.disebut_id and d.kode_kabkota = p.kode_kabkota
    where p.program = any (${distinct(({ report }) => [report.row.program])}::text[])
      and p.periode = any (${distinct(({ report }) => [report.row.periode])}::text[])
    order by p.waktu, p.ulangan, p.baris, p.pembayaran_id`
  return withScope(act, SCOPE.allReports, () =>
    withPlan(act, 'byKeys', async () => openTexts(act, 'pembayaran', (await query.execute(act.tx)).rows)),
  )
}

/** Sealing moves a family's reports to a person, and unsealing moves them back. */
function listHolders({ one, whose, apparent }: Report, holder_id: string, kind: keyof Whose): string[] {
  const own =
    kind === 'individu_id' ? [one.individu_id, holder_id === whose.keluarga_id ? null : holder_id] : []
  return [...own, whose[kind], apparent?.[kind]].filter((id) => typeof id === 'string')
}
