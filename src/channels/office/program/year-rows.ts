import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { showIn } from '../../../platform/lib/language.ts'
import { listRounds } from '../../../core/kepesertaan/anggaran.ts'
import { periodeOf } from '../../../core/periode/wib.ts'
import type { Cell, Link } from '../../../core/perkara/look.ts'
import { lookTerms } from '../../../core/aturan/look-rules.ts'
import type { Program } from '../../../core/aturan/program.ts'
import { countItems } from '../../../core/work/read-work.ts'
import type { WorkItem } from '../../../core/work/work.ts'
import {
  hasReport,
  isRecorded,
  type PeriodSums,
  type Region,
  type Scheme,
  sumTotals,
} from '../../../benefits/pembayaran/public.ts'
import { programAddress } from '../../../benefits/program/public.ts'
import { linkNext } from '../../../benefits/anggaran/pages/link-next.ts'
import { isOwner } from '../../../benefits/anggaran/own-anggaran.ts'
import type { OfficeDeps } from '../frame/office.ts'
import { yearBefore } from './last-year.ts'

/** One programme in one year. */
export interface YearRow {
  tahun: string
  name: Link
  /** Undefined where the officer reads no sums of it. */
  periods?: readonly PeriodSums[]
  /** In place of sums. */
  terms?: Cell
  /** A ministry elsewhere decides what is owed. */
  isExpected?: boolean
  next?: Link | undefined
  /** How many things wait in it for this officer. */
  tasks: number
  isEnded: boolean
}

interface ShownYear {
  tahun: string
  region: Region
  files: readonly Program[]
  waiting: ReadonlyMap<string, readonly WorkItem[]>
  /** The periods of the year before, unless a year was chosen. */
  earlier: readonly PeriodSums[]
}

/** The rows of these programmes, then the terms of the other programmes in files. */
export async function readYearRows(
  act: Act,
  deps: OfficeDeps,
  schemes: readonly Scheme[],
  shown: ShownYear,
): Promise<YearRow[]> {
  const { tahun, region, files, waiting } = shown
  const month = periodeOf(act.now)
  // another year's programme is listed while a round is open or something waits in it
  const byForm = schemes.flatMap(({ program, anggaran }) => (anggaran ? program : []))
  const which = sql`${schemesSql(schemes, region)} and (starts_with(periode, ${tahun}) or program = any (${byForm}::text[]))`
  const all = schemes.length > 0 ? await sumTotals(act, which) : []
  const kode_kabkota = region.choices.length > 0 ? region.kode_kabkota : undefined
  const rows: YearRow[] = []
  for (const scheme of schemes) {
    const { program, anggaran } = scheme
    const own = all.filter((one) => one.program === program)
    // a step is worked out from every line of a round, and a regency's rounds have thousands
    const next =
      anggaran?.kode_desa && isOwner(act, anggaran) ? await linkNext(act, deps, anggaran) : undefined
    const years = anggaran
      ? [{ tahun: anggaran.mulai.slice(0, 4), periods: own, tasks: countItems(waiting.get(program) ?? []) }]
      : splitYears(program, own, shown)
    const file = files.find((one) => one.program === program)
    for (const year of years) {
      const asked = anggaran || month.startsWith(year.tahun) ? undefined : year.tahun
      const href = programAddress(program, { tahun: asked, kode_kabkota })
      const row = {
        ...year,
        name: { text: formatSchemeName(deps, scheme), href },
        next,
        isExpected: isRecorded(act, program),
      }
      const isIdle = year.tasks === 0 && year.periods.length === 0
      if (file && isIdle && hasEnded(file, `${year.tahun}-01`)) rows.push(describeRules(file, tahun, month))
      else rows.push({ ...row, isEnded: month.startsWith(year.tahun) && isSettled(scheme, row, month) })
    }
  }
  const others = files.filter(({ program }) => schemes.every((one) => one.program !== program))
  return [...rows, ...others.map((one) => describeRules(one, tahun, month))]
}

export function schemesSql(schemes: readonly Scheme[], { kode_kabkota }: Region): RawBuilder<unknown> {
  return sql`program = any (${schemes.map(({ program }) => program)}::text[])
    and ${kode_kabkota ? sql`kode_kabkota = ${kode_kabkota}` : sql`true`}`
}

type Year = Required<Pick<YearRow, 'tahun' | 'periods' | 'tasks'>>

/** The year before is listed too until this one has a report, and while it has findings or tasks. */
function splitYears(program: string, periods: readonly PeriodSums[], shown: ShownYear): Year[] {
  const tahun = yearBefore(shown.tahun)
  const before = shown.earlier.filter((one) => one.program === program)
  const items = shown.waiting.get(program) ?? []
  const year = { tahun: shown.tahun, periods, tasks: countItems(items) }
  const tasks = countItems(items.filter(({ href }) => href?.includes(`periode=${tahun}-`)))
  const isNew = !periods.some(hasReport) && before.some(hasReport)
  if (!isNew && !before.some(({ open }) => open.length > 0 || tasks > 0)) return [year]
  return [
    { ...year, tasks: year.tasks - tasks },
    { tahun, periods: before, tasks },
  ]
}

/** Many villages give their programme the same name, and several villages have one name. */
export function formatSchemeName({ wilayah }: OfficeDeps, { nama, anggaran }: Scheme): string {
  const place = anggaran?.kode_desa ? wilayah.path(anggaran.kode_desa).slice(-2).toReversed() : []
  return [nama, ...place].join(', ')
}

function hasEnded({ berlaku: { sampai } }: Program, month: string): boolean {
  return sampai !== null && sampai < month
}

/** A programme made by form whose rounds are all past and closed, with nothing left to pay or answer. */
function isSettled({ anggaran }: Scheme, { periods, tasks }: Year, month: string): boolean {
  if (!anggaran || tasks > 0) return false
  return listRounds(anggaran).every((months) => {
    const sums = periods.find(({ periode }) => periode === months[0])
    return months.every((one) => one < month) && sums?.isClosed && sums.open.length + sums.outstanding === 0
  })
}

/** A programme without sums to show. Its terms have no English. */
function describeRules(program: Program, tahun: string, month: string): YearRow {
  return {
    tahun,
    name: { text: program.nama, href: programAddress(program.program) },
    terms: showIn('id', () => lookTerms(program, month)),
    tasks: 0,
    isEnded: hasEnded(program, month.startsWith(tahun) ? month : `${tahun}-01`),
  }
}
