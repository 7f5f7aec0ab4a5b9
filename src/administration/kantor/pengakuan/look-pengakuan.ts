import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { inReach } from '../../../platform/db/outage.ts'
import { say } from '../../../platform/lib/language.ts'
import type { Cell, Choice, Link, Look } from '../../../core/perkara/look.ts'
import type { OfficeSection } from '../../../core/petugas/home.ts'
import { findUnconfirmed, type Unconfirmed } from '../../../core/petugas/pengakuan-store.ts'
import { formatMinute } from '../../../core/periode/clock.ts'
import { confirmPetugas, isOwnAccountOpen } from './confirm-petugas.ts'
import { defineWork, type Work } from '../../../core/work/work.ts'
import { dueAfterWorkingDays, findDaysOffBulk, NATION } from '../../../core/periode/holidays.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { daerahOf } from '../../../core/petugas/regency-signatures.ts'
import { isOffered } from '../../../core/perkara/act-roles.ts'
import { IS_PENGAKUAN_REQUIRED, isReal } from '../../../platform/db/installation/installation-store.ts'

const PAGE = { path: '/petugas/pengakuan', nama: 'noun.pengakuan', isDerived: true } as const

/** The heads and Pusdatin confirm; those who watch the office get the alarms. */
export const PENGAKUAN_SECTIONS: readonly OfficeSection[] = [
  {
    ...PAGE,
    keterangan: 'pengakuan.untuk_kepala',
    peran: ['kepala_opd', 'pusdatin'],
  },
  { ...PAGE, keterangan: 'pengakuan.untuk_dpo', peran: ['dpo', 'auditor'] },
]

const WORKING_DAYS = 2
/** Their ids stand in an address, which proxies limit to 8 kB. */
const MOST_TICKED = 100

export const PENGAKUAN_WORK: readonly Work[] = [
  defineWork('pengakuan', {
    cost: { kind: 'kantor', class: 'task', unit: 'office', minutes: 2 },
    owners: confirmPetugas.oleh,
    whenLate: ['dpo'],
    href: PAGE.path,
    async waiting(act, reader) {
      const awaited = await findAwaited(act)
      if (reader === 'owner' && awaited.length > 0 && isOwnAccountOpen(act, await findUnconfirmed(act)))
        return []
      const own = awaited.filter((ways) => reader === 'supervisor' || mayConfirm(ways))
      const kode_kabkota = daerahOf(act) ?? NATION
      const starts = own.map(([first]) => ({
        kode_kabkota,
        nama: first?.nama ?? null,
        waktu: first?.created_at ?? act.now,
      }))
      const daysOffOf = await findDaysOffBulk(act, starts)
      return starts.map((start) => ({
        due: dueAfterWorkingDays(start.waktu, WORKING_DAYS, daysOffOf(start)),
        subject: start.nama,
      }))
    },
  }),
  defineWork('pengakuan_alarm', {
    cost: { kind: 'kantor', class: 'task', unit: 'office', minutes: 10 },
    owners: ['dpo', 'auditor'],
    whenLate: [],
    href: PAGE.path,
    undated: 'It ends with the confirmation, which has its own deadline.',
    async waiting(act) {
      const accounts = await findAccounts(act)
      return [...(await findUsed(act, accounts)).keys()].map((id) => ({
        due: null,
        subject: accounts.get(id)?.[0]?.nama ?? null,
      }))
    },
  }),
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
  const next = await findConfirmLink(act)
  const effects = [
    [say('pengakuan.belum'), say('pengakuan.tertutup')],
    ...(hasOlder ? [[say('pengakuan.lama'), say(rule)]] : []),
  ]
  return {
    sections: [
      { title: say('pengakuan.menunggu'), columns, rows, ...(next && { next }) },
      { title: say('pengakuan.akibat'), rows: effects },
    ],
  }
}

/** The accounts that this head may confirm. */
export async function chooseUnconfirmed(act: Act): Promise<(Choice & { isPlain: boolean })[]> {
  const accounts = [...(await findAccounts(act))].filter(([, ways]) => mayConfirm(ways))
  const namesakes = await findNamesakes(act)
  return accounts.map(([value, ways]) => {
    const notes = [...ways.map(tellWay), ...(namesakes.has(value) ? [say('pengakuan.senama')] : [])]
    return {
      value,
      text: `${ways[0]?.nama}, ${tellRoles(ways)} (${notes.join('; ')})`,
      isPlain: !namesakes.has(value) && ways.every(({ program }) => program === null),
    }
  })
}

/** The form with the team ticked. A token, and what may be somebody's second account, is ticked only by hand. */
export async function findConfirmLink(act: Act): Promise<Link | undefined> {
  const accounts = isOffered(confirmPetugas, act) ? await chooseUnconfirmed(act) : []
  if (accounts.length === 0) return undefined
  const ticked = accounts.filter(({ isPlain }) => isPlain).slice(0, MOST_TICKED)
  const query = new URLSearchParams(ticked.map(({ value }) => ['akun_diakui', value]))
  return {
    href: `${PAGE.path}/confirmPetugas?${query}`,
    text: say('pengakuan.semua', { jumlah: accounts.length }),
  }
}

function mayConfirm(ways: readonly Unconfirmed[]): boolean {
  return ways.every(({ isOwnWork }) => !isOwnWork)
}

/** The accounts that share their name with another of the same regency. */
async function findNamesakes(act: Act): Promise<Set<string>> {
  const { rows } = await sql<{ ids: string[] }>`
    select array_agg(distinct p.petugas_id::text) as ids from petugas p join penugasan g on g.petugas_id = p.petugas_id
    where starts_with(g.kode_wilayah, ${daerahOf(act) ?? ''}) and (g.sampai is null or g.sampai > ${dateOf(act.now)}::date)
    group by lower(replace(p.nama, ' ', '')), left(g.kode_wilayah, 4)
    having count(distinct p.petugas_id) > 1`.execute(act.tx)
  return new Set(rows.flatMap(({ ids }) => ids))
}

/** The accounts that wait for a confirmation. Invented officers who can work are nobody's task. */
async function findAwaited(act: Act): Promise<Unconfirmed[][]> {
  const accounts = [...(await findAccounts(act)).values()]
  const isTask = accounts.length > 0 && (await isReal(act))
  return accounts.filter((ways) => isTask || ways.some(({ isWaiting }) => isWaiting))
}

/** The roles of each of them. */
export async function findUnconfirmedRoles(act: Act): Promise<string[][]> {
  return (await findAwaited(act)).map(([first]) => first?.roles ?? [])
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
