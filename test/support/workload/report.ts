import { sumBy } from '../../../src/platform/lib/sum.ts'
import type { Workload } from './play-workload.ts'
import { isDesk } from './officers.ts'
import { type Entry, type Load, type Period, REGENCY_FAMILIES } from './tally.ts'

/** Per 1,000 families. Hours and letters are the means of all months. */
export interface Figures {
  deskHours: number
  headHours: number
  letters: number
  /** Dated items of all roles that each import left. */
  items: Record<keyof Workload['imports'], number>
  /** The desk's open hours at each month's end. */
  backlog: number[]
}

export function computeFigures({ imports, months }: Workload): Figures {
  const desk = months.flatMap(({ arrived }) => selectDesk(arrived))
  const { first, repeated, withRtRw } = imports
  const letters = desk.filter(({ source }) => source === 'surat_keputusan')
  return {
    deskHours: hoursOf(desk) / months.length,
    headHours: hoursOf(desk.filter(({ peran }) => peran === 'kepala_opd')) / months.length,
    letters: perThousand(letters, 'rows') / months.length,
    items: { first: countRaised(first), repeated: countRaised(repeated), withRtRw: countRaised(withRtRw) },
    backlog: months.map(({ backlog }) => hoursOf(selectDesk(backlog))),
  }
}

function selectDesk(entries: readonly Entry[]): Entry[] {
  return entries.filter((one) => one.isDated && isDesk(one))
}

/** Approving the file is part of sending it. */
export function countRaised({ arrived }: Period): number {
  return perThousand(
    arrived.filter(({ isDated, source }) => isDated && source !== 'impor_dibaca'),
    'items',
  )
}

function perThousand(entries: readonly Entry[], what: keyof Load): number {
  return (sumBy(entries, (one) => one[what]) * 1000) / REGENCY_FAMILIES
}

function hoursOf(entries: readonly Entry[]): number {
  return perThousand(entries, 'minutes') / 60
}

/** Tables by source and role, per 1,000 families. */
export function formatWorkload({ imports, firstList, months }: Workload): string {
  return [
    formatImports(imports),
    formatEntries('The first list and its payment', firstList.arrived),
    formatEntries(
      'A month',
      months.flatMap(({ arrived }) => arrived),
      months.length,
    ),
    formatEntries('Open at the end', months.at(-1)?.backlog ?? []),
  ].join('\n\n')
}

export function formatImports(imports: Workload['imports']): string {
  return [
    formatEntries('First import', imports.first.arrived),
    formatEntries('The same file again', imports.repeated.arrived),
    formatEntries('The file with RT/RW', imports.withRtRw.arrived),
  ].join('\n\n')
}

export function formatMonth(periode: string, month: Period): string {
  const [arrived, open] = [month.arrived, month.backlog].map((all) => hoursOf(selectDesk(all)).toFixed(2))
  return `${periode}: ${arrived} desk hours came, ${open} are open. Stuck: ${listObstacles(month).join('; ') || 'nothing'}`
}

/** The open dated work that has no handler, or whose act was refused. */
export function listObstacles({ backlog }: Period): string[] {
  const stuck = backlog.filter(({ isDated, obstacle }) => isDated && obstacle)
  return [...new Set(stuck.map(({ source, obstacle }) => `${source} (${obstacle})`))]
}

function formatEntries(title: string, entries: readonly Entry[], months = 1): string {
  const placeOf = (one: Entry): string => (isDesk(one) ? 'desk' : 'outside')
  const groups = Map.groupBy(
    entries,
    (one) => `${one.isDated ? placeOf(one) : 'opportunity'} | ${one.source} | ${one.peran}`,
  )
  const lines = [...groups]
    .toSorted(([, a], [, b]) => hoursOf(selectDesk(b)) - hoursOf(selectDesk(a)) || hoursOf(b) - hoursOf(a))
    .map(([name, own]) => {
      const figures = [perThousand(own, 'items'), perThousand(own, 'rows'), hoursOf(own)]
      return `| ${name} | ${figures.map((one) => (one / months).toFixed(2)).join(' | ')} |`
    })
  return [
    `${title}, per 1,000 families:`,
    '| counts as | source | role | items | rows | hours |',
    '|---|---|---|---|---|---|',
    ...lines,
  ].join('\n')
}
