import type { ComponentChildren, VNode } from 'preact'
import type { Act } from '../../../platform/audit/act.ts'
import { findWords, say } from '../../../platform/lib/language.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { formatPeriode } from '../../../core/periode/calendar.ts'
import type { Link } from '../../../core/perkara/look.ts'
import {
  answeredAddress,
  findingsAddress,
  findRoundNumber,
  formatPeriod,
  formatRupiah,
  hasReport,
  mayList,
  NAME_READERS,
  type PeriodSums,
  type Scheme,
  type ShownPeriod,
  tellOutstanding,
  tellPaid,
  type Tile,
} from '../../../benefits/pembayaran/public.ts'
import { programAddress } from '../../../benefits/program/public.ts'
import { MainButton } from '../../../benefits/anggaran/pages/next-card.tsx'
import { ApprovalCard } from '../../../core/perkara/approval/approval-card.tsx'
import type { Shown } from '../../../platform/http/add-page.ts'
import { formatMinute } from '../../../core/periode/clock.ts'
import { Marked } from '../../../platform/web/in-language.tsx'
import { MenuButton } from '../../../platform/web/office/menu-button.tsx'
import { PartMeter } from '../../../platform/web/office/meter.tsx'
import { PageHeading } from '../../../platform/web/office/page-heading.tsx'
import { ListRow, RowList } from '../../../platform/web/office/row.tsx'
import { FigureTile, FigureTiles } from '../../../platform/web/office/tile.tsx'
import { Sections } from '../../../core/perkara/sections.tsx'
import type { Details } from './read-details.ts'
import type { Overview } from './read-overview.ts'
import { RegionForm } from '../../../benefits/pembayaran/pages/region-form.tsx'

export type Chosen = NonNullable<Overview['chosen']>

/** A programme's year: its sums, its periods, and what to do next. */
export function showOverview(reader: Pick<Act, 'actor'>, view: Overview): Shown {
  const { scheme, region, tahun, years, tiles, chosen, details } = view
  const kode_kabkota = region.choices.length > 0 ? region.kode_kabkota : undefined
  const next = chosen ? <NextCard scheme={scheme} chosen={chosen} /> : <p>{say('buku.tahun_kosong')}</p>
  const body = (
    <div class="month program">
      <ProgramHeading view={view}>
        {chosen?.steps.main && <MainButton {...chosen.steps.main} />}
      </ProgramHeading>
      <Years
        years={years}
        tahun={tahun}
        hrefOf={(year) => programAddress(scheme.program, { tahun: year, kode_kabkota })}
      />
      <RegionForm region={region} kept={{ tahun }} />
      <SumTiles tiles={tiles} />
      {chosen && <Periods {...view} />}
      <div class="two">
        <div>{next}</div>
        <div class="counts">{chosen && <FindingsCard reader={reader} scheme={scheme} chosen={chosen} />}</div>
      </div>
      <DetailsPart {...details} />
    </div>
  )
  return { title: formatTitle(view), body }
}

export function formatTitle({ scheme, tahun }: Overview): string {
  return scheme.nama.includes(tahun) ? scheme.nama : `${scheme.nama} ${tahun}`
}

/** `children`: the next step. The first of the programme's other pages is a button too, and the rest is a menu. */
export function ProgramHeading({ view, children }: { view: Overview; children: ComponentChildren }): VNode {
  const { subtitle, links, local, details } = view
  const changes = local?.links ?? []
  return (
    <PageHeading title={<Marked text={formatTitle(view)} />} lead={subtitle && <Marked text={subtitle} />}>
      {children}
      {links.slice(0, 1).map(QuietLink)}
      <MenuButton
        title={say(changes.length > 0 ? 'buku.kelola' : 'buku.lainnya')}
        links={[...changes, ...links.slice(1), ...details.acts]}
      />
    </PageHeading>
  )
}

export function QuietLink({ href, text }: Link): VNode {
  return (
    <a class="button quiet" href={href}>
      {text}
    </a>
  )
}

export function Years(props: {
  years: readonly string[]
  /** The chosen one. */
  tahun: string | undefined
  hrefOf: (tahun: string) => string
}): VNode | null {
  if (props.years.length < 2) return null
  return (
    <ul class="chips">
      {props.years.map((year) => (
        <li>
          <a href={props.hrefOf(year)} aria-current={year === props.tahun || undefined}>
            {year}
          </a>
        </li>
      ))}
    </ul>
  )
}

export function SumTiles({ tiles }: { tiles: readonly Tile[] }): VNode {
  return (
    <FigureTiles>
      {tiles.map(({ title, value, hints, share, href }) => (
        <FigureTile
          label={title}
          value={value}
          isWords={!/\d/.test(value)}
          hint={hints.join(' · ')}
          href={href}
        >
          {share !== undefined && <PartMeter value={share} max={1} />}
        </FigureTile>
      ))}
    </FigureTiles>
  )
}

export function Periods({ scheme, region, periods, chosen }: Overview): VNode {
  const kode_kabkota = region.choices.length > 0 ? region.kode_kabkota : undefined
  return (
    <ol class="month-steps">
      {periods.map((period) => (
        <li class={period.stage === 'ditutup' ? 'done' : undefined}>
          <a
            href={programAddress(scheme.program, { periode: period.periode, kode_kabkota })}
            aria-current={period.periode === chosen?.periode ? 'step' : undefined}
          >
            <b>
              {period.stage === 'ditutup' && '✓ '}
              {nameShort(scheme, period)}
            </b>{' '}
            {tellStage(period)}
          </a>
        </li>
      ))}
    </ol>
  )
}

/** "Tahap 2", "Nov", "Okt–Des". */
function nameShort(scheme: Scheme, { periode, months }: ShownPeriod): string {
  const nomor = findRoundNumber(scheme, periode)
  if (nomor > 0) return say('buku.tahap_ke', { nomor })
  const ends = new Set([periode, months.at(-1) ?? periode])
  return [...ends].map((month) => formatPeriode(month).slice(0, 3)).join('–')
}

function tellStage({ stage, sums }: ShownPeriod): string {
  if (stage === 'temuan' || !sums || !hasReport(sums))
    return say(`buku.langkah.${stage}`, { jumlah: sumBy(sums?.open ?? [], ({ count }) => count) })
  return say('buku.dibayar_dari', { jumlah: sums.dibayar, semua: sums.places })
}

/** How far the chosen period is. */
export function describeChosen(
  scheme: Scheme,
  { periode, stage, sums, steps }: Chosen,
): { title: string; hint: string | undefined } {
  const jumlah = sumBy(sums?.open ?? [], ({ count }) => count)
  const keadaan = say(`buku.langkah.${steps.stage ?? stage}`, { jumlah })
  return {
    title: say('buku.judul_tahap', { tahap: formatPeriod(scheme, periode), keadaan }),
    hint: steps.hint ?? findWords(`buku.langkah.${stage}.petunjuk`),
  }
}

function NextCard({ scheme, chosen }: { scheme: Scheme; chosen: Chosen }): VNode {
  const { sums, steps } = chosen
  const { title, hint } = describeChosen(scheme, chosen)
  return (
    <section class="card next">
      <h2>{title}</h2>
      {sums && <Facts sums={sums} />}
      <p class="dim">{hint}</p>
      {steps.others.length > 0 && <div class="row">{steps.others.map(QuietLink)}</div>}
      {steps.waiting.length > 0 && (
        <>
          <h3>{say('buku.juga_menunggu')}</h3>
          <RowList>
            {steps.waiting.map(({ href, text }) => (
              <ListRow href={href} title={text} />
            ))}
          </RowList>
        </>
      )}
    </section>
  )
}

/** The period's own sums, to the rupiah. */
export function Facts({ sums }: { sums: PeriodSums }): VNode {
  const rows: Tile[] = [
    { title: say('buku.penerima'), value: say('buku.angka', { jumlah: sums.places }), hints: [] },
    tellPaid(sums, undefined, formatRupiah),
    tellOutstanding(sums, formatRupiah),
  ]
  for (const name of ['cancelled', 'adjusted'] as const)
    if (sums[name] !== 0)
      rows.push({ title: say(`buku.${name}`), value: formatRupiah(sums[name]), hints: [] })
  return (
    <table>
      <tbody>
        {rows.map(({ title, value, hints }) => (
          <tr>
            <th scope="row">{title}</th>
            <td>
              {value} <span class="hint">{hints.join(' · ')}</span>
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}

export function FindingsCard(props: { reader: Pick<Act, 'actor'>; scheme: Scheme; chosen: Chosen }): VNode {
  const { reader, scheme, chosen } = props
  const { periode, sums, steps } = chosen
  const { program, kode_kabkota } = scheme
  const readsNames = NAME_READERS.includes(reader.actor.peran)
  const rows = sums?.open.map(({ jenis, count, rupiah }) => (
    <tr>
      <th scope="row">
        {readsNames && mayList(reader, jenis) ? (
          <a href={findingsAddress(program, periode, jenis, kode_kabkota)}>{say(`jenis_temuan.${jenis}`)}</a>
        ) : (
          say(`jenis_temuan.${jenis}`)
        )}
      </th>
      <td class="n">{say('buku.angka', { jumlah: count })}</td>
      <td class="n">{rupiah > 0 ? formatRupiah(rupiah) : '–'}</td>
    </tr>
  ))
  return (
    <section class="card">
      <h2>{say('buku.temuan_tahap', { tahap: nameShort(scheme, chosen) })}</h2>
      {rows?.length ? (
        <table>
          <tbody>{rows}</tbody>
        </table>
      ) : (
        <p class="dim">
          {sums
            ? say(hasReport(sums) ? 'buku.tanpa_temuan' : 'buku.tanpa_laporan')
            : say('buku.tanpa_hitungan')}
        </p>
      )}
      {sums && sums.resolved > 0 && readsNames && (
        <p>
          <a href={answeredAddress(program, periode, kode_kabkota)}>
            {say('buku.sudah_dijawab', { jumlah: sums.resolved })}
          </a>
        </p>
      )}
      {steps.upload && <p>{QuietLink(steps.upload)}</p>}
      {sums && <span class="hint">{say('buku.dihitung', { kapan: formatMinute(sums.waktu) })}</span>}
    </section>
  )
}

export function DetailsPart({ cards, sections }: Pick<Details, 'cards' | 'sections'>): VNode {
  return (
    <>
      {cards.map((card) => (
        <ApprovalCard {...card} />
      ))}
      <Sections sections={sections} />
    </>
  )
}
