import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { ownKabkota } from '../../../core/perkara/approval/usul-store.ts'
import { listPeriod, MONTHS_IN } from '../../../core/aturan/owed-months.ts'
import { addPeriode, monthOf } from '../../../core/periode/wib.ts'
import { findWriteOffLines, type WriteOffLine } from './decide-write-off.ts'
import { meansExcluded, meansSql } from '../meaning/meaning.ts'

/** The unpaid lines of a period whose newest report says that the ministry has excluded the payee. */
export async function findExcludedLines(act: Act, program: string, periode: string): Promise<WriteOffLine[]> {
  const last = listPeriod(program, monthOf(periode)).at(-1) ?? monthOf(periode)
  const { rows } = await sql<{ id: string }>`
    select distinct coalesce(individu_id, keluarga_id) as id from pembayaran
    where kode_kabkota = ${ownKabkota(act)} and program = ${program} and ${meansSql('dikeluarkan')}
      and periode between ${addPeriode(last, 1 - MONTHS_IN.tahun)} and ${last}`.execute(act.tx)
  const lines = await findWriteOffLines(
    act,
    program,
    rows.map(({ id }) => ({ individu_id: id, families: [id], periode })),
  )
  return lines.filter(
    ({ isOpen, hasFailure, line }) => isOpen && !hasFailure && meansExcluded(line.reports.at(-1)?.of),
  )
}
