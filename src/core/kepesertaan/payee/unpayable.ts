import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { findDead, type People } from './dead-or-young.ts'
import { findDeadElsewhere } from './deaths.ts'
import type { Kuasa } from './kuasa.ts'
import { findGuardians } from './guardians.ts'
import { findLoneChildren } from './lone-children.ts'

export type Unpayable = 'meninggal' | 'anak'

export interface Payees extends People {
  /** Of those who need one, as `findGuardians` gives them. */
  guardians: ReadonlyMap<string, Kuasa | null>
  /** When the list that names them was approved. */
  approved?: Date | undefined
}

/** Those of these payees whom no list may pay today, and why. A payee is a living adult, or has a guardian. */
export async function findUnpayable(act: Act, payees: Payees): Promise<Map<string, Unpayable>> {
  const found = new Map<string, Unpayable>()
  for (const [id, guardian] of payees.guardians) if (!guardian) found.set(id, 'anak')
  for (const id of await findDead(act, payees, payees.approved)) found.set(id, 'meninggal')
  for (const id of (await findDeadElsewhere(act, payees)).keys()) found.set(id, 'meninggal')
  return found
}

/** A row of `penahanan`. */
export interface Penahanan {
  tempat_id: string
  individu_id: string
  program: string
  periode: string
  sebab: Unpayable
  hasil: 'ditahan' | 'sudah_keluar' | 'tetap'
  waktu: Date
  kode_kabkota: string
}

/** Keeps the rows `p` of `penahanan` whose place runs, and names that payee. */
const STILL_NAMED = sql`join lateral (
  select h.individu_id, h.berjalan from hak h
  where h.tempat_id = p.tempat_id and h.program = p.program and h.kode_kabkota = p.kode_kabkota
  order by h.periode desc, h.urutan desc limit 1) n on n.berjalan and n.individu_id = p.individu_id`

/** What downloads have found and is still so: the place names that payee, who can't be paid. Each once, oldest first. */
export async function findUnresolved(act: Act, kode_kabkota: string): Promise<Penahanan[]> {
  const { rows } = await sql<Penahanan>`
    select distinct on (p.tempat_id, p.program, p.sebab) p.* from penahanan p ${STILL_NAMED}
    where p.kode_kabkota = ${kode_kabkota}
    order by p.tempat_id, p.program, p.sebab, p.hasil, p.waktu`.execute(act.tx)
  if (rows.length === 0) return []
  const alone = new Set(await findLoneChildren(act, kode_kabkota))
  const individuIds = rows.map(({ individu_id }) => individu_id).filter((id) => !alone.has(id))
  const guardians = await findGuardians(act, { kode_kabkota, individuIds })
  const causes = await findUnpayable(act, { kode_kabkota, individuIds, guardians })
  return rows
    .filter(({ individu_id, sebab }) => (alone.has(individu_id) ? 'anak' : causes.get(individu_id)) === sebab)
    .toSorted((a, b) => a.waktu.getTime() - b.waktu.getTime())
}

/**
 * A download has withheld a place that still names this child, and a list could name nobody for him today. A sealed adult
 * counts as none, so the answer tells nothing of her.
 */
export async function isAwaitingGuardian(act: Act, { kode_kabkota, individuIds }: People): Promise<boolean> {
  const { rows } = await sql<Pick<Penahanan, 'individu_id'>>`
    select distinct p.individu_id from penahanan p ${STILL_NAMED}
    where p.kode_kabkota = ${kode_kabkota} and p.individu_id = any (${individuIds}::uuid[])
      and p.sebab = 'anak' and p.hasil <> 'tetap'`.execute(act.tx)
  const guardians = await findGuardians(act, {
    kode_kabkota,
    individuIds: rows.map((one) => one.individu_id),
  })
  return [...guardians.values()].some((one) => one === null || one.byFamily === 'hidden')
}
