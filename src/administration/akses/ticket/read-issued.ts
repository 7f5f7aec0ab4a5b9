import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import type { AuditRow } from '../../../platform/audit/audit-store.ts'
import { NEIGHBOURS } from '../../../platform/db/protection.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import type { PerkaraRow } from '../../../core/perkara/perkara-store.ts'
import type { Route } from '../../../core/perkara/citizen/tiket.ts'
import { openEntries } from '../../bukaan/openings-store.ts'
import type { Holder } from './holder.ts'
import { pageOf } from '../../../core/perkara/citizen/citizen-texts.ts'

/** How a ticket came to its holder. */
interface Issued {
  route: Route
  /** It stands for several cases on a family's receipt. */
  isShared: boolean
  /** No letter, receipt or companion has shown its PIN to others. */
  isUnseen: boolean
  /** It was sent from another key's page, and only its sender can open it. */
  isReport: boolean
}

interface Row extends Pick<PerkaraRow, 'perkara_id' | 'jenis' | 'jalur' | 'kanal' | 'kode_kabkota'> {
  sebagai: Holder['sebagai']
  kiriman_id: string
  lewat: Route | null
  kunci: string | null
  pin_sendiri: boolean | null
  asal_id: string | null
  asal_pin_bi: Buffer | null
}

export function readIssued(
  act: Act,
  { tiket, kode_kabkota }: Pick<Holder, 'tiket' | 'kode_kabkota'>,
): Promise<Issued> {
  return withScope(act, SCOPE.allCases, async () => {
    const { rows } = await sql<Row>`
      select t.*, p.jenis, p.jalur, p.kanal from tiket t
      join perkara p on p.perkara_id = t.perkara_id and p.kode_kabkota = t.kode_kabkota
      where t.tiket = ${tiket} and t.kode_kabkota = ${kode_kabkota}`.execute(act.tx)
    const [row] = rows
    if (!row) throw new Problem('perkara.tidak_ada')
    return {
      route: await findRoute(act, row),
      isShared: row.kunci !== null && row.asal_id === null,
      isReport: row.asal_id !== null,
      isUnseen: pageOf(row.jenis).isKeyOnly ?? (row.pin_sendiri === true && row.kanal !== 'pendamping'),
    }
  })
}

/** Earlier versions store no route, also after a failed upgrade, so the log is read too. Doubt counts as the village. */
async function findRoute(act: Act, row: Row): Promise<Route> {
  if (row.jalur === 'kartu' || row.lewat === 'desa') return 'desa'
  if (row.jalur === 'telepon') return row.lewat ?? 'desa'
  const mayBeInLetter =
    row.lewat === null && !pageOf(row.jenis).isKeyOnly && (row.sebagai === 'subjek' || row.kanal === 'impor')
  const { rows: entries } = await sql<AuditRow>`
    select * from audit
    where perkara_id = ${row.perkara_id} and kode_kabkota = ${row.kode_kabkota} and petugas_id is not null
      and (jenis like '%.issue_pin'
        or ${mayBeInLetter} and jenis = 'individu.open' and peran = any (${NEIGHBOURS}::text[]))
    order by n`.execute(act.tx)
  const last = entries.findLastIndex(({ jenis }) => jenis !== 'individu.open')
  const opened = await openEntries(act, entries.slice(last + 1))
  const isPrinted = opened.some(({ keperluan }) => keperluan === 'surat')
  if (isPrinted || NEIGHBOURS.includes(entries[last]?.peran ?? '')) return 'desa'
  return row.lewat ?? (last < 0 && (await isMadeByVillage(act, row)) ? 'desa' : 'langsung')
}

async function isMadeByVillage(act: Act, row: Row): Promise<boolean> {
  const { perkara_id, kiriman_id, asal_id, asal_pin_bi, kode_kabkota } = row
  if (asal_id !== null) {
    const { rows } = await sql<{ tiket: string }>`
      select tiket from tiket
      where perkara_id = ${asal_id} and kode_kabkota = ${kode_kabkota} and pin_bi = ${asal_pin_bi}`.execute(
      act.tx,
    )
    const tiket = rows[0]?.tiket
    return tiket !== undefined && (await readIssued(act, { tiket, kode_kabkota })).route === 'desa'
  }
  const { rows } = await sql<{ peran: string }>`
    select peran from peristiwa where perkara_id = ${perkara_id} and kode_kabkota = ${kode_kabkota}
    order by peristiwa_id = ${kiriman_id} desc, urutan limit 1`.execute(act.tx)
  return NEIGHBOURS.includes(rows[0]?.peran ?? '')
}
