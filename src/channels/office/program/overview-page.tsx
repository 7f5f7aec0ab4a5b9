import type { VNode } from 'preact'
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
import { ApprovalCard } from '../../../core/perkara/approval/approval-card.tsx'
import type { Shown } from '../../../platform/http/add-page.ts'
import { formatMinute } from '../../../core/periode/clock.ts'
import { Marked } from '../../../platform/web/in-language.tsx'
import { Sections } from '../../../core/perkara/sections.tsx'
import type { Details } from './read-details.ts'
import type { Overview } from './read-overview.ts'
import { RegionForm } from '../../../benefits/pembayaran/pages/region-form.tsx'

export type Chosen = NonNullable<Overview['chosen']>

/** A programme's year: its sums, its periods, and what to do next. */
export function showOverview(reader: Pick<Act, 'actor'>, view: Overview): Shown {
  const { scheme, tiles, chosen, details } = view
  const title = formatTitle(view)
  const next = chosen ? <NextCard scheme={scheme} chosen={chosen} /> : <p>{say('buku.tahun_kosong')}</p>
  const body = (
    <div class="month program">
      <Heading {...view} title={title} />
      <div class="tiles">
        {tiles.map((tile) => (
          <TileCard {...tile} />
        ))}
      </div>
      {chosen && <Periods {...view} />}
      <div class="two">
        <div>{next}</div>
        <div class="counts">{chosen && <FindingsCard reader={reader} scheme={scheme} chosen={chosen} />}</div>
      </div>
      <DetailsPart {...details} />
    </div>
  )
  return { title, body }
}

export function formatTitle({ scheme, tahun }: Overview): string {
  return scheme.nama.includes(tahun) ? scheme.nama : `${scheme.nama} ${tahun}`
}

function Heading({
  title,
  subtitle,
  links,
  scheme,
  region,
  tahun,
  years,
}: Overview & { title: string }): VNode {
  const kode_kabkota = region.choices.length > 0 ? region.kode_kabkota : undefined
  return (
    <>
      <div class="row">
        <h1>
          <Marked text={title} />
        </h1>
        <span class="dim">
          <Marked text={subtitle} />
        </span>
        <span class="last links">
          <Links links={links} />
        </span>
      </div>
      <Years
        years={years}
        tahun={tahun}
        hrefOf={(year) => programAddress(scheme.program, { tahun: year, kode_kabkota })}
      />
      <RegionForm region={region} kept={{ tahun }} />
    </>
  )
}

export function Links({ links }: { links: readonly Link[] }): VNode[] {
  return links.map(({ href, text }) => <a href={href}>{text}</a>)
}

export function Years(props: {
  years: readonly string[]
  tahun: string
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

export function TileCard({ title, value, hints, share, href }: Tile): VNode {
  return (
    <div class="card">
      {title}{' '}
      <b class={/\d/.test(value) ? undefined : 'words'}>{href ? <a href={href}>{value}</a> : value}</b>{' '}
      {share !== undefined && <progress value={share} aria-hidden="true" />}
      <span class="hint">{hints.join(' · ')}</span>
    </div>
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
      <div class="row">
        {steps.main && (
          <a class="button" href={steps.main.href}>
            {steps.main.text}
          </a>
        )}
        <Links links={steps.others} />
      </div>
      {steps.waiting.length > 0 && (
        <>
          <h3>{say('buku.juga_menunggu')}</h3>
          <ul>
            {steps.waiting.map(({ href, text }) => (
              <li>
                <a href={href}>{text}</a>
              </li>
            ))}
          </ul>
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
      {steps.upload && (
        <p>
          <a class="button quiet" href={steps.upload.href}>
            {steps.upload.text}
          </a>
        </p>
      )}
      {sums && <span class="hint">{say('buku.dihitung', { kapan: formatMinute(sums.waktu) })}</span>}
    </section>
  )
}

export function DetailsPart({ cards, sections, acts }: Details): VNode {
  return (
    <>
      {cards.map((card) => (
        <ApprovalCard {...card} />
      ))}
      <Sections sections={sections} />
      {acts.length > 0 && (
        <p class="links">
          <Links links={acts} />
        </p>
      )}
    </>
  )
}
