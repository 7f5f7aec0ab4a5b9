import { sql } from 'kysely'
import type { Act } from '../../../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../../../platform/db/scopes.ts'
import { regencyOfCode } from '../../../../core/kepesertaan/anggaran.ts'
import { findMonthsLines } from '../../../../core/kepesertaan/hak/entries.ts'
import type { Nama } from '../../../../core/kepesertaan/keputusan.ts'
import type { IndividuVersi } from '../../../../core/penduduk/individu.ts'
import { findVersionsBulk } from '../../../../core/penduduk/open-individu.ts'
import { findPeople, type Recipient } from '../../payees/find-recipients.ts'
import type { PaymentRow } from '../payment-row.ts'

/**
 * The bank file of a programme made by form has the NIK and name of its decree. Returns the payee of each row that has them, where her
 * record has been changed or merged since and the session sees it.
 */
export async function findSigned(act: Act, rows: readonly PaymentRow[]): Promise<Map<PaymentRow, Recipient>> {
  const found = new Map<PaymentRow, Recipient>()
  for (const [program, all] of Map.groupBy(rows, (row) => row.program)) {
    const kode_kabkota = regencyOfCode(program)
    if (!kode_kabkota) continue
    const outdated = await findOutdated(act, kode_kabkota, program)
    const named = all.filter(({ nik }) => outdated.has(nik))
    for (const [periode, own] of Map.groupBy(named, (row) => row.periode)) {
      const ids = own.flatMap(({ nik }) => outdated.get(nik) ?? []).map((one) => one.individu_id)
      const lines = await findMonthsLines(act, { kode_kabkota, program, periode }, ids)
      const people = await findPeople(
        act,
        lines.map((one) => one.individu_id),
      )
      for (const row of own) {
        const signed = outdated.get(row.nik)?.findLast(({ individu_id }) => people.has(individu_id))
        const one = people.get(signed?.individu_id ?? '')
        const hasOldName = !one?.isSealed && row.nama === signed?.nama_lengkap
        if (one) found.set(row, hasOldName ? { ...one, nama_lengkap: row.nama ?? null } : one)
      }
    }
  }
  return found
}

/** By NIK, the identities that a programme's decrees have frozen, of records that are no longer the same. */
function findOutdated(
  act: Act,
  kode_kabkota: string,
  program: string,
): Promise<Map<string | null, IndividuVersi[]>> {
  return withScope(act, SCOPE.decrees, async () => {
    const { rows } = await sql<Pick<Nama, 'individu_id' | 'versi'>>`
      select distinct n.individu_id, n.versi from anggaran_nama n
      join anggaran g on g.anggaran_id = n.anggaran_id and g.kode_kabkota = n.kode_kabkota
      join individu i on i.individu_id = n.individu_id and i.kode_kabkota = n.kode_kabkota
      where n.kode_kabkota = ${kode_kabkota} and g.program = ${program} and n.sk_id is not null
        and (i.versi > n.versi or i.digabung_ke is not null) order by 1, 2`.execute(act.tx)
    const versions = await findVersionsBulk(act, [...new Set(rows.map((one) => one.individu_id))])
    const frozen = rows.flatMap(
      (nama) => versions.get(nama.individu_id)?.findLast(({ versi }) => versi <= nama.versi) ?? [],
    )
    return Map.groupBy(frozen, ({ nik }) => nik ?? null)
  })
}
