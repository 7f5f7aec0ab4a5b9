import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { periodeOf } from '../../../core/periode/wib.ts'
import type { Link } from '../../../core/perkara/look.ts'
import {
  addSums,
  choosePeriod,
  hasReport,
  isRecorded,
  lookOwedCorrections,
  lookSent,
  type NextSteps,
  readNextSteps,
  readPeriods,
  type Region,
  rowsOf,
  type Scheme,
  type ShownPeriod,
  tellLocal,
  tellMoney,
  tellOwed,
  type Tile,
} from '../../../benefits/pembayaran/public.ts'
import { SERVED } from '../../../core/aturan/load-programs.ts'
import { PROGRAM_PAGE, rulesAddress } from '../../../benefits/program/public.ts'
import { READERS } from '../../../measures/bnba/conditions.ts'
import { listRuled } from '../../../measures/bnba/programs.ts'
import { BNBA } from '../../../measures/bnba/pages/address.ts'
import type { OfficeDeps } from '../frame/office.ts'
import { withQuery } from '../../../core/perkara/queue/queue-address.ts'
import { showLocalPart, type LocalPart } from '../../../benefits/anggaran/pages/local-part.tsx'
import { type Details, findKuota, readDetails } from './read-details.ts'
import { markLastYear, readLastYear } from './last-year.ts'
import type { TableQuery } from '../../../platform/web/table-view.ts'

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
  /** Of a programme made by form. */
  local: LocalPart | null
  details: Details
}

export async function readOverview(
  act: Act,
  deps: OfficeDeps,
  scheme: Scheme,
  asked: TableQuery & { region: Region; tahun?: string | undefined; periode?: string | undefined },
): Promise<Overview> {
  const { program, anggaran } = scheme
  const month = periodeOf(act.now)
  const tahun = (anggaran?.mulai ?? asked.periode ?? asked.tahun ?? month).slice(0, 4)
  const { periods, years } = await readPeriods(act, scheme, tahun)
  const period =
    periods.find(({ months }) => months.includes(asked.periode ?? '')) ??
    choosePeriod(scheme, periods, act.now)
  const sums = addSums(periods.flatMap((one) => one.sums ?? []))
  const isExpected = isRecorded(act, program)
  const local = anggaran && (await showLocalPart(act, anggaran, deps, asked))
  const isNew = !(anggaran || asked.periode || asked.tahun || hasReport(sums))
  const earlier = isNew ? await tellLastYear(act, scheme, tahun) : null
  const tiles = anggaran
    ? tellLocal(
        anggaran,
        local?.committed ?? 0,
        periods.flatMap((one) => one.sums ?? []),
      )
    : [
        tellOwed(sums, await readKuota(act, scheme, period?.periode ?? `${tahun}-12`), isExpected),
        ...(earlier ?? tellMoney(sums)),
      ]
  const steps = period && (await readNextSteps(act, deps, scheme, period))
  const details = await readDetails(act, deps, scheme, anggaran === null)
  const sent = period
    ? [
        ...(await lookSent(act, deps, scheme, period)),
        ...(await lookOwedCorrections(act, scheme, period.periode)),
      ]
    : []
  return {
    scheme,
    region: anggaran ? { kode_kabkota: scheme.kode_kabkota, choices: [] } : asked.region,
    tahun,
    years: [...new Set([...years, tahun])].toSorted(),
    subtitle: local?.subtitle ?? (scheme.kode_kabkota && deps.wilayah.nama(scheme.kode_kabkota)),
    links: listLinks(act, scheme, tahun),
    local,
    tiles,
    periods,
    chosen: period && steps && { ...period, steps: local ? await local.addSteps(period, steps) : steps },
    details: { ...details, sections: [...sent, ...details.sections] },
  }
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
