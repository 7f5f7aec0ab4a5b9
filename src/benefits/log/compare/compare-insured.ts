import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { HAS_PLACE, type Jejak, recordJejak } from '../../pbi/jejak-store.ts'
import { areRowsSigned, compareSigned, type Differences, summarise } from './compare-rows.ts'
import type { LedgerState } from '../ledger-state.ts'
import { PAGE } from '../log-rows.ts'

/** After every regency's code. */
export const ALL_REGENCIES = '9999'
/** One run of the sequencer begins no further regency after so many rows: tickets wait for it. */
const ROWS_A_RUN = 20_000

/** A regency's places and cases of health insurance against their signed changes, and those against the log. */
export async function compareInsured(
  act: Act,
  state: LedgerState | 'belum',
  kode_kabkota: string,
): Promise<Differences> {
  const found = await compareSigned(act, state, kode_kabkota, ['pbi_jejak'])
  if (!isGuarded(state, kode_kabkota)) return found
  const unbalanced = sql`
    select coalesce(perkara_id, individu_id) as baris_id, case when lebih > 0 then 'ditambah' else 'dihapus' end as cara,
      concat_ws(' ', individu_id, keadaan, lebih) as sidik
    from (${balanceSql(kode_kabkota)}) b`
  // the file for BPJS takes what is asked from these details
  const turned = sql`
    select p.perkara_id as baris_id, 'diubah' as cara, d.perubahan as sidik from perkara p
    left join pbi d on d.perkara_id = p.perkara_id and d.kode_kabkota = p.kode_kabkota
    where p.kode_kabkota = ${kode_kabkota} and p.jenis = 'pbi'
      and d.perubahan is distinct from case when p.jalur in ('tambah', 'hapus') then p.jalur else 'reaktivasi' end`
  return [
    ...found,
    ...(await summarise(act, 'pbi_tempat, perkara', unbalanced)),
    ...(await summarise(act, 'pbi', turned)),
  ]
}

/** Whether these people's places and cases are as they were signed. */
export async function areInsuredSigned(
  act: Act,
  state: LedgerState | 'belum',
  { kode_kabkota, ids }: { kode_kabkota: string; ids: readonly string[] },
): Promise<boolean> {
  if (!isGuarded(state, kode_kabkota)) return true
  const theirs = sql`individu_id = any (${ids}::uuid[])`
  const { rows } = await balanceSql(kode_kabkota, theirs).execute(act.tx)
  return rows.length === 0 && areRowsSigned(act, state, 'pbi_jejak', kode_kabkota, theirs)
}

/** Takes what earlier versions stored as it is, regency by regency, and notes in `state` how far that has come. */
export async function signEarlierInsured(act: Act, state: LedgerState): Promise<void> {
  const done = state.pbi ?? ''
  const { rows: regencies } = await sql<{ kode_kabkota: string }>`
    select distinct kode_kabkota from pbi_tempat where kode_kabkota > ${done}
    union select distinct kode_kabkota from pbi where kode_kabkota > ${done}
    union select distinct kode_kabkota from pbi_jejak where kode_kabkota > ${done}
    order by 1`.execute(act.tx)
  let count = 0
  for (const { kode_kabkota } of regencies) {
    const { rows } = await balanceSql(kode_kabkota).execute(act.tx)
    const changes = rows.flatMap(({ perkara_id, individu_id, keadaan, lebih }) => {
      const [dari, ke] = lebih > 0 ? [null, keadaan] : [keadaan, null]
      const change: Jejak = { perkara_id, individu_id, dari, ke, kode_kabkota }
      return Array.from({ length: Math.abs(lebih) }, () => change)
    })
    for (let at = 0; at < changes.length; at += PAGE) await recordJejak(act, changes.slice(at, at + PAGE))
    state.pbi = kode_kabkota
    count += changes.length
    if (count >= ROWS_A_RUN) return
  }
  state.pbi = ALL_REGENCIES
}

function isGuarded(state: LedgerState | 'belum', kode_kabkota: string): boolean {
  return state !== 'belum' && kode_kabkota <= (state.pbi ?? '')
}

interface Balance extends Pick<Jejak, 'perkara_id' | 'individu_id'> {
  keadaan: string
  /** How much more often the state is stored than it has begun without ending. */
  lebih: number
}

/** The states that don't add up. A step that is taken from a forged state ends one that never began, so the difference stays. */
function balanceSql(kode_kabkota: string, whose: RawBuilder<unknown> = sql`true`): RawBuilder<Balance> {
  const own = sql`kode_kabkota = ${kode_kabkota} and ${whose}`
  return sql<Balance>`
    select perkara_id, individu_id, keadaan, sum(n)::int as lebih from (
      select null::uuid as perkara_id, individu_id, ${HAS_PLACE}::text as keadaan, 1 as n from pbi_tempat
      where ${own} and individu_id is not null
      union all select perkara_id, individu_id, jalur || ' ' || status, 1 from perkara where ${own} and jenis = 'pbi'
      union all select perkara_id, individu_id, ke, -1 from pbi_jejak where ${own} and ke is not null
      union all select perkara_id, individu_id, dari, 1 from pbi_jejak where ${own} and dari is not null) s
    group by 1, 2, 3 having sum(n) <> 0`
}
