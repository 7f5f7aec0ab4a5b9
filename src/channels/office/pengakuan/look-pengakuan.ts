import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { inReach } from '../../../platform/db/outage.ts'
import { say } from '../../../platform/lib/language.ts'
import type { Cell, Choice, Look } from '../../../core/perkara/look.ts'
import type { OfficeSection } from '../../../core/petugas/home.ts'
import {
  findUnconfirmed,
  IS_PENGAKUAN_REQUIRED,
  type Unconfirmed,
} from '../../../core/petugas/pengakuan-store.ts'
import { isReal } from '../../../core/petugas/tanda-kunci.ts'
import { formatMinute } from '../frame/clock.ts'
import { confirmPetugas } from './confirm-petugas.ts'

const PAGE = { path: '/petugas/pengakuan', nama: 'noun.pengakuan', isDerived: true } as const

/** The heads and Pusdatin confirm; those who watch the office get the alarms. */
export const PENGAKUAN_SECTIONS: readonly OfficeSection[] = [
  {
    ...PAGE,
    keterangan: 'pengakuan.untuk_kepala',
    peran: ['kepala_opd', 'pusdatin'],
    count: countUnconfirmed,
  },
  { ...PAGE, keterangan: 'pengakuan.untuk_dpo', peran: ['dpo', 'auditor'], count: countAlarms },
]

/** The accounts that nobody has confirmed, and an alarm for each that is used all the same. */
export async function lookPengakuan(act: Act): Promise<Look> {
  const accounts = await findAccounts(act)
  const used = await findUsed(act, accounts)
  const rows = [...accounts].map(([petugas_id, ways]): Cell[] => [
    ways[0]?.nama ?? '',
    tellRoles(ways),
    ways.map(tellWay).join('\n'),
    tellState(act, ways, used.get(petugas_id)),
  ])
  const columns = ['nama', 'peran', 'cara_masuk', 'kolom.keadaan'].map((key) => say(key))
  const rule = (await isRequired(act)) ? 'pengakuan.wajib' : 'pengakuan.hanya_alarm'
  const hasOlder = [...accounts.values()].flat().some(({ isWaiting }) => !isWaiting)
  const effects = [
    [say('pengakuan.belum'), say('pengakuan.tertutup')],
    ...(hasOlder ? [[say('pengakuan.lama'), say(rule)]] : []),
  ]
  return {
    sections: [
      { title: say('pengakuan.menunggu'), columns, rows },
      { title: say('pengakuan.akibat'), rows: effects },
    ],
  }
}

/** The accounts that this head may confirm. */
export async function chooseUnconfirmed(act: Act): Promise<Choice[]> {
  return [...(await findAccounts(act))]
    .filter(([, ways]) => ways.every(({ isOwnWork }) => !isOwnWork))
    .map(([value, ways]) => ({
      value,
      text: `${ways[0]?.nama}, ${tellRoles(ways)} (${ways.map(tellWay).join('; ')})`,
    }))
}

/** The roles of each account that waits for a confirmation. Invented officers who can work are nobody's task. */
export async function findUnconfirmedRoles(act: Act): Promise<string[][]> {
  const accounts = [...(await findAccounts(act)).values()]
  const isTask = accounts.length > 0 && (await isReal(act))
  return accounts
    .filter((ways) => isTask || ways.some(({ isWaiting }) => isWaiting))
    .map(([first]) => first?.roles ?? [])
}

/** How many accounts wait for a confirmation. */
async function countUnconfirmed(act: Act): Promise<number> {
  return (await findUnconfirmedRoles(act)).length
}

/** How many unconfirmed accounts are used where nothing refuses them. */
async function countAlarms(act: Act): Promise<number> {
  return (await findUsed(act, await findAccounts(act))).size
}

async function findAccounts(act: Act): Promise<Map<string, Unconfirmed[]>> {
  return Map.groupBy(await findUnconfirmed(act), ({ petugas_id }) => petugas_id)
}

async function isRequired({ tx }: Act): Promise<boolean> {
  const { rows } = await sql<{ wajib: boolean }>`select ${IS_PENGAKUAN_REQUIRED} as wajib`.execute(tx)
  return rows[0]?.wajib === true
}

/** The last day on which each of these accounts was on duty, on a register that lets them. A village fills in forms. */
async function findUsed(
  act: Act,
  accounts: ReadonlyMap<string, readonly Unconfirmed[]>,
): Promise<ReadonlyMap<string, string>> {
  const petugas_ids = [...accounts].flatMap(([id, ways]) =>
    ways.every(({ isWaiting }) => isWaiting) ? [] : id,
  )
  if (petugas_ids.length === 0 || (await isRequired(act)) || !(await isReal(act))) return new Map()
  const { rows } = await sql<{ petugas_id: string; hari: string }>`
    select petugas_id, max(hari) as hari from penugasan_hari
    where petugas_id = any (${petugas_ids}::uuid[]) and peran <> 'operator_desa' and ${inReach(act.tx)}
    group by petugas_id`.execute(act.tx)
  return new Map(rows.map(({ petugas_id, hari }) => [petugas_id, hari]))
}

function tellRoles([first]: readonly Unconfirmed[]): string {
  return first?.roles.map((peran) => say(`peran.${peran}`)).join(', ') || say('penelaah.luar')
}

export function tellWay({ perangkat, program, created_at }: Unconfirmed): string {
  const kapan = formatMinute(created_at)
  if (program !== null) return say('pengakuan.token', { pemakai: program, kapan })
  return say('pengakuan.kunci', { alat: perangkat ?? '', kapan })
}

function tellState({ actor }: Act, ways: readonly Unconfirmed[], hari: string | undefined): Cell {
  if (hari !== undefined) return { text: hari, tag: say('pengakuan.alarm'), tone: 'bad' }
  const isForOther =
    confirmPetugas.oleh.some((peran) => peran === actor.peran) && ways.some(({ isOwnWork }) => isOwnWork)
  return {
    text: isForOther ? `${say('pengakuan.oleh_lain')} ` : '',
    tag: say(ways.some(({ isWaiting }) => isWaiting) ? 'pengakuan.belum' : 'pengakuan.lama'),
    tone: 'warn',
  }
}
