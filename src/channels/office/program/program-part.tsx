import { Type } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { MenuButton } from '../../../platform/web/office/menu-button.tsx'
import { listRounds } from '../../../core/kepesertaan/anggaran.ts'
import { periodeOf } from '../../../core/periode/wib.ts'
import type { Link } from '../../../core/perkara/look.ts'
import {
  listSchemes,
  reachesInto,
  readRegion,
  readsSums,
  type Region,
  type Scheme,
} from '../../../benefits/pembayaran/public.ts'
import { pickNewest, PROGRAMS } from '../../../core/aturan/load-programs.ts'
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
import { readWork } from '../../../core/work/read-work.ts'
import type { WorkItem } from '../../../core/work/work.ts'
import { listLocalActs } from '../../../benefits/anggaran/pages/local-part.tsx'
import { DAERAH_PAGE, hasOwnLists } from '../../../benefits/penetapan/public.ts'
import { Years } from './overview-page.tsx'
import { RegionForm } from '../../../benefits/pembayaran/pages/region-form.tsx'
import { readLastYear } from './last-year.ts'
import { formatSchemeName, readYearRows, schemesSql } from './year-rows.ts'
import { YearTables } from './year-tables.tsx'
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
  const { registers = [], files = [] } = Object.groupBy(
    isVillageRegister(act) ? [] : await listFiles(act, region),
    ({ file }) => (file.bentuk === 'daftar' ? 'registers' : 'files'),
  )
  const waiting = await readWaiting(act, deps)
  const readable = (await listSchemes(act, region.kode_kabkota)).filter((one) => readsSums(act, one))
  const earlier =
    query['tahun'] || readable.length === 0
      ? []
      : await readLastYear(act, tahun, schemesSql(readable, region))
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
  const kode_kabkota = region.choices.length > 0 ? region.kode_kabkota : undefined
  const begun = readable.flatMap(({ anggaran }) => anggaran?.mulai.slice(0, 4) ?? [])
  const years = [
    ...new Set([...begun, ...earlier.map((one) => one.periode.slice(0, 4)), periode.slice(0, 4), tahun]),
  ].toSorted()
  const hasMore = found.length < ofVillages.length
  const rows = await readYearRows(act, deps, shown, { tahun, region, files, waiting, earlier })
  const isBusy = rows.some(({ next }) => next)
  const isOneYear = rows.every((row) => row.tahun === tahun)
  return {
    title: say('program.judul'),
    ...(await offerActs(act, deps, registers, isBusy)),
    body: (
      <>
        <Years
          years={years}
          tahun={isOneYear ? tahun : query['tahun']}
          hrefOf={(year) => withQuery(PROGRAM_PAGE, { tahun: year, kode_kabkota })}
        />
        {shown.length > 0 && <RegionForm region={region} kept={query['tahun'] ? { tahun } : {}} />}
        {hasMore && <p class="dim">{say('buku.cari_desa', { jumlah: ofVillages.length })}</p>}
      </>
    ),
    find: hasMore || cari !== '' ? cari : undefined,
    kept: { tahun: query['tahun'], kode_kabkota },
    usulList: hasPart(publishProgram, act.actor.peran) ? await readUsul(act, deps, [publishProgram]) : [],
    footer: <YearTables rows={rows} />,
  }
}

/** `isBusy`: a village's programme has a next step, which buttons would push off a telephone's first screen. */
async function offerActs(
  act: Act,
  deps: OfficeDeps,
  registers: readonly Program[],
  isBusy: boolean,
): Promise<Pick<PartView, 'acts' | 'menus'>> {
  const creating = listLocalActs(act)
  const rules = registers.map(({ program }) => ({
    href: programAddress(program),
    text: say('buku.syarat_register'),
  }))
  const others = [...(isBusy ? [] : creating.slice(1)), ...(await readAcross(act, deps)), ...rules]
  return {
    acts: isBusy ? [] : creating.slice(0, 1),
    menus: [
      isBusy && <MenuButton title={say('buku.buat')} icon="plus" links={creating} />,
      <MenuButton title={say('buku.lainnya')} links={others} />,
    ],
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

/** By programme: what waits for this officer on its pages. */
async function readWaiting(act: Act, deps: OfficeDeps): Promise<Map<string, WorkItem[]>> {
  const sources = deps.work.filter(({ href }) => href === PROGRAM_PAGE)
  const items = (await readWork(act, sources, 'owner')).flatMap((one) => one.items)
  return Map.groupBy(items, ({ href = '' }) => href.split(/[/?]/)[3] ?? '')
}

/** Those that a search finds; all, if they are few; else those in which something waits. */
function chooseVillages(
  deps: OfficeDeps,
  all: readonly Scheme[],
  cari: string,
  waiting: ReadonlyMap<string, unknown>,
): Scheme[] {
  const words = cari.toLowerCase().split(/\s+/).filter(Boolean)
  const isMeant = (one: Scheme): boolean =>
    words.length > 0
      ? words.every((word) => formatSchemeName(deps, one).toLowerCase().includes(word))
      : all.length <= MOST_VILLAGES || waiting.has(one.program)
  // waiting work first; unplanned aid has no next round
  const rankOf = ({ program, anggaran }: Scheme): number =>
    waiting.has(program) ? -1 : Number(anggaran?.mendadak)
  return all
    .filter(isMeant)
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .slice(0, MOST_VILLAGES)
}

/** The regent's monthly lists exist only where a regency has a programme in a file. */
async function readAcross(act: Act, deps: OfficeDeps): Promise<Link[]> {
  const links = listAcross(act, deps)
  const others = links.filter(({ href }) => href !== DAERAH_PAGE)
  return others.length < links.length && (await hasOwnLists(act)) ? links : others
}
