import { type RawBuilder, sql } from 'kysely'
import type { VNode } from 'preact'
import { Type } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import { say, showIn } from '../../../platform/lib/language.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { listRounds } from '../../../core/kepesertaan/anggaran.ts'
import { periodeOf } from '../../../core/periode/wib.ts'
import type { Cell, Link, Section } from '../../../core/perkara/look.ts'
import {
  addSums,
  formatRupiah,
  hasReport,
  listSchemes,
  type PeriodSums,
  reachesInto,
  readRegion,
  readsSums,
  type Region,
  type Scheme,
  sumTotals,
  tellOutstanding,
  tellPaid,
} from '../../../benefits/pembayaran/public.ts'
import { pickNewest, PROGRAMS } from '../../../core/aturan/load-programs.ts'
import { lookTerms } from '../../../core/aturan/look-rules.ts'
import {
  keepOffered,
  keepReadable,
  PROGRAM_PAGE,
  programAddress,
  publishProgram,
  readPrograms,
} from '../../../benefits/program/public.ts'
import type { Program } from '../../../core/aturan/program.ts'
import { readUsul } from '../forms/read-usul.ts'
import { hasPart } from '../../../core/perkara/act-roles.ts'
import type { OfficeDeps } from '../frame/office.ts'
import { listAcross } from '../../../core/perkara/office/pages.ts'
import type { Part, PartQuery, PartView } from '../parts/part.ts'
import { withQuery } from '../../../core/perkara/queue/queue-address.ts'
import { countItems, readWork } from '../../../core/work/read-work.ts'
import { listLocalActs } from '../../../benefits/anggaran/pages/local-part.tsx'
import { linkNext } from '../../../benefits/anggaran/pages/link-next.ts'
import { isOwner } from '../../../benefits/anggaran/own-anggaran.ts'
import { DAERAH_PAGE, hasOwnLists } from '../../../benefits/penetapan/public.ts'
import { Links, Years } from './overview-page.tsx'
import { RegionForm } from '../../../benefits/pembayaran/pages/region-form.tsx'
import { markLastYear, readLastYear } from './last-year.ts'
import { isVillageRegister } from '../../../platform/db/installation/pihak.ts'

export const Tahun = Type.String({ pattern: '^2[0-9]{3}$' })
/** Empty for all. */
export const Kabkota = Type.String({ pattern: '^([0-9]{4})?$' })

/** More programmes of villages are found by a search. */
const MOST_VILLAGES = 12

/** The programmes that concern an officer, with a year's sums and what waits. Rules are no secret. */
export function programPart(deps: OfficeDeps): Part {
  return {
    name: 'program',
    mayOpen: () => true,
    takes: { tahun: Type.Optional(Tahun), kode_kabkota: Type.Optional(Kabkota) },
    show: (act, query) => showPrograms(act, deps, query),
  }
}

async function showPrograms(act: Act, deps: OfficeDeps, query: PartQuery): Promise<PartView> {
  const periode = periodeOf(act.now)
  const { tahun = periode.slice(0, 4), cari = '' } = query
  const region = await readRegion(act, deps, query['kode_kabkota'])
  const files = isVillageRegister(act) ? [] : await listFiles(act, region)
  const waiting = await readWaiting(act, deps)
  const readable = (await listSchemes(act, region.kode_kabkota)).filter((one) => readsSums(act, one))
  const earlier =
    query['tahun'] || readable.length === 0 ? [] : await readLastYear(act, tahun, rowsSql(readable, region))
  const isRunning = (program: string): boolean =>
    waiting.has(program) || earlier.some((one) => one.program === program && !one.isClosed)
  const schemes = readable.filter(({ program, anggaran }) =>
    anggaran
      ? isRunning(program) || listRounds(anggaran).some(([first]) => first?.startsWith(tahun))
      : files.some((one) => one.program === program),
  )
  const ofVillages = schemes.filter(({ anggaran }) => anggaran?.kode_desa)
  const found = chooseVillages(deps, ofVillages, cari, waiting)
  const wider = schemes.filter((one) => !ofVillages.includes(one))
  const shown = [...wider.filter((one) => one.anggaran), ...wider.filter((one) => !one.anggaran), ...found]
  const others = files.filter(({ program }) => schemes.every((one) => one.program !== program))
  const kode_kabkota = region.choices.length > 0 ? region.kode_kabkota : undefined
  const begun = readable.flatMap(({ anggaran }) => anggaran?.mulai.slice(0, 4) ?? [])
  const years = [
    ...new Set([...begun, ...earlier.map((one) => one.periode.slice(0, 4)), periode.slice(0, 4), tahun]),
  ].toSorted()
  const hasMore = found.length < ofVillages.length
  const rows = [
    ...(await readRows(act, deps, shown, { tahun, region, waiting, earlier })),
    ...others.map((one) => describeRules(one, periode)),
  ]
  // on a telephone, the buttons would push a village's running programme off the first screen
  const isBusy = rows.some(({ next }) => next)
  return {
    title: say('program.judul'),
    acts: isBusy ? [] : listLocalActs(act),
    body: (
      <>
        <Years
          years={years}
          tahun={tahun}
          hrefOf={(year) => withQuery(PROGRAM_PAGE, { tahun: year, kode_kabkota })}
        />
        {shown.length > 0 && <RegionForm region={region} kept={query['tahun'] ? { tahun } : {}} />}
        {hasMore && <p class="dim">{say('buku.cari_desa', { jumlah: ofVillages.length })}</p>}
      </>
    ),
    find: hasMore || cari !== '' ? cari : undefined,
    kept: { tahun: query['tahun'], kode_kabkota },
    sections: [lookList(rows, tahun)],
    usulList: hasPart(publishProgram, act.actor.peran) ? await readUsul(act, deps, [publishProgram]) : [],
    footer: <Footer acts={isBusy ? listLocalActs(act) : []} across={await readAcross(act, deps)} />,
  }
}

/** The programmes in files that reach into the officer's region, each once. */
async function listFiles(act: Act, region: Region): Promise<Program[]> {
  const inForce = await readPrograms(act, periodeOf(act.now))
  const others = pickNewest(keepReadable(act, PROGRAMS)).filter(
    (one) => !inForce.some(({ program }) => program === one.program),
  )
  const near = [...inForce, ...others].filter((one) => reachesInto(act, region, one))
  return keepOffered(act, near, ({ program }) => program)
}

/** By programme: how many things wait for this officer on its pages. */
async function readWaiting(act: Act, deps: OfficeDeps): Promise<Map<string, number>> {
  const sources = deps.work.filter(({ href }) => href === PROGRAM_PAGE)
  const items = (await readWork(act, sources, 'owner')).flatMap((one) => one.items)
  const byProgram = Map.groupBy(items, ({ href = '' }) => href.split(/[/?]/)[3] ?? '')
  return new Map([...byProgram].map(([program, own]) => [program, countItems(own)]))
}

/** Those that a search finds; all, if they are few; else those in which something waits. */
function chooseVillages(
  deps: OfficeDeps,
  all: readonly Scheme[],
  cari: string,
  waiting: ReadonlyMap<string, number>,
): Scheme[] {
  const words = cari.toLowerCase().split(/\s+/).filter(Boolean)
  const isMeant = (one: Scheme): boolean =>
    words.length > 0
      ? words.every((word) => nameOf(deps, one).toLowerCase().includes(word))
      : all.length <= MOST_VILLAGES || waiting.has(one.program)
  // waiting work first; unplanned aid has no next round
  const rankOf = ({ program, anggaran }: Scheme): number =>
    waiting.has(program) ? -1 : Number(anggaran?.mendadak)
  return all
    .filter(isMeant)
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .slice(0, MOST_VILLAGES)
}

/** Many villages give their programme the same name, and several villages have one name. */
function nameOf({ wilayah }: OfficeDeps, { nama, anggaran }: Scheme): string {
  return [nama, ...(anggaran?.kode_desa ? wilayah.path(anggaran.kode_desa).slice(-2).toReversed() : [])].join(
    ', ',
  )
}

function rowsSql(schemes: readonly Scheme[], { kode_kabkota }: Region): RawBuilder<unknown> {
  return sql`program = any (${schemes.map(({ program }) => program)}::text[])
    and ${kode_kabkota ? sql`kode_kabkota = ${kode_kabkota}` : sql`true`}`
}

interface ShownYear {
  tahun: string
  region: Region
  waiting: ReadonlyMap<string, number>
  /** The periods of the year before, unless a year was chosen. */
  earlier: readonly PeriodSums[]
}

/** The heading of each column. */
const COLUMNS = {
  name: 'program',
  next: 'buku.berikutnya',
  paid: 'buku.tersalur',
  outstanding: 'buku.belum_keduanya',
  note: 'buku.keterangan',
} as const

type Row = Partial<Record<keyof typeof COLUMNS, Cell | undefined>>

async function readRows(
  act: Act,
  deps: OfficeDeps,
  schemes: readonly Scheme[],
  { tahun, region, waiting, earlier }: ShownYear,
): Promise<Row[]> {
  // another year's programme stands here while a round is open or something waits in it, with its own sums
  const byForm = schemes.flatMap(({ program, anggaran }) => (anggaran ? program : []))
  const which = sql`${rowsSql(schemes, region)} and (starts_with(periode, ${tahun}) or program = any (${byForm}::text[]))`
  const all = schemes.length > 0 ? await sumTotals(act, which) : []
  const kode_kabkota = region.choices.length > 0 ? region.kode_kabkota : undefined
  const isThisYear = periodeOf(act.now).startsWith(tahun)
  const steps = new Map<string, Link | undefined>()
  // a step is worked out from every line of a round, and a regency's rounds have thousands
  for (const { program, anggaran } of schemes)
    if (anggaran?.kode_desa && isOwner(act, anggaran)) steps.set(program, await linkNext(act, deps, anggaran))
  return schemes.map((scheme): Row => {
    const periods = all.filter(({ program }) => program === scheme.program)
    const before = earlier.filter(({ program }) => program === scheme.program)
    const isNew = !periods.some(hasReport) && before.some(hasReport)
    const sums = addSums(isNew ? before : periods)
    const amounts = [tellPaid(sums, undefined, formatRupiah), tellOutstanding(sums, formatRupiah)]
    const findings = sumBy(periods, ({ open }) => sumBy(open, ({ count }) => count))
    const text = findings > 0 ? `${say('buku.langkah.temuan', { jumlah: findings })} ` : ''
    const jumlah = waiting.get(scheme.program)
    const href = programAddress(scheme.program, { tahun: isThisYear ? undefined : tahun, kode_kabkota })
    const own = scheme.anggaran?.mulai.slice(0, 4) ?? tahun
    const [paid, outstanding] = amounts.map(({ value }) => (isNew ? markLastYear(value, tahun) : value))
    return {
      name: { text: own === tahun ? nameOf(deps, scheme) : `${nameOf(deps, scheme)} (${own})`, href },
      next: steps.get(scheme.program),
      paid,
      outstanding,
      note: jumlah ? { text, tag: say('buku.untuk_anda', { jumlah }), tone: 'warn' } : text,
    }
  })
}

/** A programme of which this officer reads no sums. Its terms have no English. */
function describeRules(program: Program, periode: string): Row {
  return {
    name: { text: program.nama, href: programAddress(program.program) },
    note: showIn('id', () => lookTerms(program, periode)),
  }
}

/** Without the columns that are empty for this officer. */
function lookList(rows: readonly Row[], tahun: string): Section {
  const keys = (Object.keys(COLUMNS) as (keyof Row)[]).filter((key) => rows.some((row) => row[key]))
  return {
    title: say('buku.tahun', { tahun }),
    columns: keys.map((key) => say(COLUMNS[key])),
    rows: rows.map((row) => keys.map((key) => row[key] ?? '')),
    isWordy: true,
  }
}

/** The regent's monthly lists exist only where a regency has a programme in a file. */
async function readAcross(act: Act, deps: OfficeDeps): Promise<Link[]> {
  const links = listAcross(act, deps)
  const others = links.filter(({ href }) => href !== DAERAH_PAGE)
  return others.length < links.length && (await hasOwnLists(act)) ? links : others
}

function Footer({ acts, across }: Record<'acts' | 'across', readonly Link[]>): VNode {
  return (
    <>
      {acts.length > 0 && (
        <p class="row">
          {acts.map(({ href, text }) => (
            <a class="button quiet" href={href}>
              {text}
            </a>
          ))}
        </p>
      )}
      {across.length > 0 && (
        <p class="links">
          <span class="dim">{say('buku.semua_program')}</span>
          <Links links={across} />
        </p>
      )}
    </>
  )
}
