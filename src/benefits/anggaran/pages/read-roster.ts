import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { isVillageRegister } from '../../../platform/db/installation/pihak.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { uuidArray } from '../../../platform/db/statements/by-ids.ts'
import { type Nama, holderOfNama } from '../../../core/kepesertaan/keputusan.ts'
import { PAYEE_AGE } from '../../../core/penduduk/penerima.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { findGoneReports, type PayeeGroup, readPayeeGroups } from '../../pembayaran/public.ts'
import { HINT_KEY } from '../checks/hints.ts'
import type { State } from '../own-anggaran.ts'

/** What a programme's page knows of all its names at once. It has protected people, and is never shown as it is. */
export interface Roster {
  /** The rows of the decrees and the draft, by payee, oldest first. */
  rowsOf: ReadonlyMap<string, readonly Nama[]>
  /** Whom `openPayees` would name, in the order of their names. */
  named: readonly string[]
  /** The others, in the order of the decrees, which tells nothing of their names. */
  unnamed: readonly string[]
  /** Of those named, who has died or moved away. */
  gone: ReadonlySet<string>
  /** Of those named, who has left a village that has its own register. */
  moved: readonly string[]
  /** Of those named, whose death or move is reported and not confirmed. */
  reported: ReadonlySet<string>
  /** Whose own record may decide how or whether they are paid. */
  unusual: ReadonlySet<string>
  /** Who may be too young to be paid without a guardian. */
  young: readonly string[]
  /** Whose record has been changed, with its version. */
  changed: ReadonlyMap<string, number>
  /** While there is a draft: each payee's `HINT_KEY`, so that its checks need not read their records again. */
  keys: ReadonlyMap<string, string> | undefined
  /** With the ids of who is unpaid or has a finding. */
  groups: readonly PayeeGroup[]
}

type Lists = Record<
  'named' | 'gone' | 'moved' | 'unusual' | 'young' | 'changed' | 'keyed' | 'keys',
  string | null
>

/** Decrypts nothing, and reconciles nothing. Ids come as one text, because thousands of rows cost more than the page. */
export async function readRoster(act: Act, { anggaran, signed, frozen, draft }: State): Promise<Roster> {
  const { kode_kabkota, kode_desa } = anggaran
  const rows = Array<Nama>().concat(...signed.map(({ names }) => names), frozen?.names ?? draft)
  const rowsOf = Map.groupBy(rows, ({ individu_id }) => individu_id)
  const isHere = kode_desa === null ? sql`true` : sql`kode_desa = ${kode_desa} and status_hidup <> 'pindah'`
  const isNamed = sql`protection_level = 'biasa' and dihapus_pada is null and ${isVillageRegister(act) ? sql`true` : isHere}`
  const isUnusual = sql`status_hidup <> 'hidup' or coalesce(pindah_id, digabung_ke) is not null or nik_bi is null`
  const isYoung = sql`tanggal_lahir >= ${dateOf(act.now)}::date - make_interval(years => ${sql.lit(PAYEE_AGE)})`
  const hasDraft = (frozen?.names ?? draft).length > 0
  const {
    rows: [lists],
  } = await withScope(act, SCOPE.decrees, () =>
    sql<Lists>`
      select string_agg(individu_id::text, ' ' order by lower(nama_lengkap) collate "C", individu_id) filter (where ${isNamed}) as named,
        string_agg(individu_id::text, ' ') filter (where status_hidup <> 'hidup' and ${isNamed}) as gone,
        string_agg(individu_id::text, ' ') filter (where not (${isHere}) and ${isNamed}) as moved,
        string_agg(concat_ws(' ', individu_id, digabung_ke), ' ') filter (where ${isUnusual}) as unusual,
        string_agg(individu_id::text, ' ') filter (where ${isYoung}) as young,
        string_agg(individu_id::text, ' ') filter (where ${sql.lit(hasDraft)}) as keyed,
        string_agg(${HINT_KEY}, ' ') filter (where ${sql.lit(hasDraft)}) as keys,
        string_agg(concat(individu_id, ':', versi), ' ') filter (where versi > 1) as changed
      from individu i where kode_kabkota = ${kode_kabkota} and individu_id = any (${uuidArray(rowsOf.keys())})`.execute(
      act.tx,
    ),
  )
  const split = (name: keyof Lists): string[] => lists?.[name]?.split(' ') ?? []
  const named = split('named')
  const keys = split('keys')
  const versions = split('changed').map((one) => one.split(':'))
  const reports = await findGoneReports(act, { kode_kabkota, individuIds: named })
  return {
    rowsOf,
    named,
    unnamed: named.length === rowsOf.size ? [] : [...new Set(rowsOf.keys()).difference(new Set(named))],
    gone: new Set([...split('gone'), ...split('moved')]),
    moved: split('moved'),
    reported: new Set(reports.keys()),
    unusual: new Set(split('unusual')),
    young: split('young'),
    changed: new Map(versions.map(([id = '', versi]) => [id, Number(versi)])),
    keys: hasDraft ? new Map(split('keyed').map((id, at) => [id, keys[at] ?? ''])) : undefined,
    groups: await readPayeeGroups(act, anggaran, sql`belum or temuan`),
  }
}

/** The programme with only the signed rows on which these payees' lines depend. Other people's lines in it mean nothing. */
export function narrowState(state: State, payees: ReadonlySet<string>): State {
  const { anggaran, signed, frozen, draft } = state
  const holders = new Set<string>()
  for (const { names } of [...signed, { names: frozen?.names ?? draft }])
    for (const one of names) {
      if (one.ganti_id !== null) holders.add(one.ganti_id)
      if (one.ganti_id !== null || payees.has(one.individu_id)) holders.add(holderOfNama(anggaran, one))
    }
  const isKept = (one: Nama): boolean => holders.size > 0 && holders.has(holderOfNama(anggaran, one))
  return { ...state, signed: signed.map((sk) => ({ ...sk, names: sk.names.filter(isKept) })) }
}
