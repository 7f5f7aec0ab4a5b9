import type { ComponentChildren } from 'preact'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { periodeOf } from '../../../core/periode/wib.ts'
import type { Link } from '../../../core/perkara/look.ts'
import type { Scheme } from '../../../benefits/pembayaran/reconcile/scheme.ts'
import { addSums, hasReport, type Sums } from '../../../benefits/pembayaran/reconcile/sum-totals.ts'
import { SERVED } from '../../../benefits/program/load-programs.ts'
import { PROGRAM_PAGE, rulesAddress } from '../../../benefits/program/look-program.ts'
import { READERS } from '../../../measures/bnba/conditions.ts'
import { listRuled } from '../../../measures/bnba/programs.ts'
import { BNBA } from '../../../measures/bnba/pages/address.ts'
import type { OfficeDeps } from '../frame/office.ts'
import { withQuery } from '../../../core/perkara/queue/queue-address.ts'
import { showLocalPart } from '../../../benefits/anggaran/pages/local-part.tsx'
import { addPayoutSteps } from '../../../benefits/anggaran/pages/payout-steps.ts'
import { type NextSteps, readNextSteps } from '../../../benefits/pembayaran/pages/next-steps.ts'
import { type Details, findKuota, readDetails } from './read-details.ts'
import {
  choosePeriod,
  isRecorded,
  readPeriods,
  rowsOf,
  type ShownPeriod,
} from '../../../benefits/pembayaran/pages/read-periods.ts'
import type { Region } from '../../../benefits/pembayaran/pages/readers.ts'
import {
  tellBudget,
  tellOutstanding,
  tellOwed,
  tellPaid,
  tellReturned,
  type Tile,
} from '../../../benefits/pembayaran/pages/tell-sums.ts'
import { markLastYear, readLastYear } from './last-year.ts'
import { lookSent } from '../../../benefits/pembayaran/pages/look-sent.ts'

/** All that a programme's page shows. */
export interface Overview {
  scheme: Scheme
  region: Region
  tahun: string
  years: readonly string[]
  subtitle: string
  links: readonly Link[]
  /** The first is the budget, or what is owed. */
  tiles: readonly Tile[]
  periods: readonly ShownPeriod[]
  /** Undefined in a year without periods. */
  chosen: (ShownPeriod & { steps: NextSteps }) | undefined
  /** What a programme made by form needs next. It stands in place of a planned round's card. */
  card?: ComponentChildren
  details: Details
}

export async function readOverview(
  act: Act,
  deps: OfficeDeps,
  scheme: Scheme,
  asked: { region: Region; tahun?: string | undefined; periode?: string | undefined },
): Promise<Overview> {
  const { program, anggaran } = scheme
  const month = periodeOf(act.now)
  const tahun = (anggaran?.mulai ?? asked.periode ?? asked.tahun ?? month).slice(0, 4)
  const { periods, years } = await readPeriods(act, scheme, tahun)
  const period =
    periods.find(({ months }) => months.includes(asked.periode ?? '')) ?? choosePeriod(periods, act.now)
  const sums = addSums(periods.flatMap((one) => one.sums ?? []))
  const isExpected = isRecorded(act, program)
  const local = anggaran && (await showLocalPart(act, anggaran, deps))
  const first = anggaran
    ? tellBudget(anggaran, local?.committed ?? 0)
    : tellOwed(sums, await readKuota(act, scheme, period?.periode ?? `${tahun}-12`), isExpected)
  const isNew = !(anggaran || asked.periode || asked.tahun || hasReport(sums))
  const earlier = isNew ? await tellLastYear(act, scheme, tahun) : null
  const steps = period && (await readNextSteps(act, deps, scheme, period))
  const details = await readDetails(act, deps, scheme, anggaran === null)
  const sent = period ? await lookSent(act, deps, scheme, period) : []
  return {
    scheme,
    region: anggaran ? { kode_kabkota: scheme.kode_kabkota, choices: [] } : asked.region,
    tahun,
    years: [...new Set([...years, tahun])].toSorted(),
    subtitle: local?.subtitle ?? (scheme.kode_kabkota && deps.wilayah.nama(scheme.kode_kabkota)),
    links: [...(local?.links ?? []), ...listLinks(act, scheme, tahun)],
    card: local?.card,
    tiles: [first, ...(earlier ?? tellMoney(sums, anggaran?.pagu))],
    periods,
    chosen: period &&
      steps && { ...period, steps: local ? await addPayoutSteps(act, local.state, period, steps) : steps },
    details: { ...details, sections: [...sent, ...details.sections] },
  }
}

function tellMoney(sums: Sums, pagu?: number): Tile[] {
  return [tellPaid(sums, pagu), tellOutstanding(sums), tellReturned(sums)]
}

async function tellLastYear(act: Act, scheme: Scheme, tahun: string): Promise<Tile[] | null> {
  const sums = addSums(await readLastYear(act, tahun, rowsOf(act, scheme)))
  if (!hasReport(sums)) return null
  return tellMoney(sums).map((tile) => ({ ...tile, title: markLastYear(tile.title, tahun) }))
}

/** A regency's own programme may have its number of places in its file. */
async function readKuota(act: Act, scheme: Scheme, periode: string): Promise<number | null> {
  const kuota = SERVED.find(({ program }) => program === scheme.program)?.file.kuota
  const inFile = kuota?.tingkat === 'nasional' ? undefined : kuota?.jumlah
  return (await findKuota(act, scheme, periode)) ?? inFile ?? null
}

function listLinks({ actor }: Act, { program, anggaran, kode_kabkota }: Scheme, tahun: string): Link[] {
  const yearly = {
    href: withQuery(`${PROGRAM_PAGE}/${program}/laporan`, {
      tahun,
      kode_kabkota: actor.kabkota === kode_kabkota ? undefined : kode_kabkota,
    }),
    text: say('buku.tahunan'),
  }
  if (anggaran) return [yearly]
  const isListed = READERS.includes(actor.peran) && listRuled(actor).includes(program)
  const recipients = withQuery(BNBA, { wilayah: kode_kabkota, menerima: program })
  return [
    ...(isListed ? [{ href: recipients, text: say('buku.penerima') }] : []),
    { href: rulesAddress(program), text: say('buku.aturan') },
    yearly,
  ]
}
