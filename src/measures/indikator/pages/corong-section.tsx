import { formatShare, formatSpan, type Share, type Span } from '../../../core/disclosure/share.ts'
import { formatPeriode } from '../../../platform/lib/words/format.ts'
import { type Bahasa, fill, wordsIn } from '../../../platform/lib/words/words.ts'
import { type Corong, corongOf, pickNilai, runningCorongOf } from '../find-indikator.ts'
import { TAHAP } from '../indikator.ts'
import { sayLabel } from '../indikator-words.ts'
import { Bar, FigureTable } from './charts.tsx'
import { type Baris, findBehind, findLargestLoss, shareAt, splitCorong } from './corong.ts'
import type { FiguresProps } from './lima-t.tsx'
import { sayMargin, saySum, sayTriwulan } from './say-nilai.ts'

type SectionProps = Omit<FiguresProps, 'hrefOf'> & Partial<Pick<FiguresProps, 'hrefOf'>>

/** From being proposed to being paid: the last finished cohort, then those so far. `hrefOf` is left out where a group leads nowhere. */
export function CorongSection(props: SectionProps) {
  const { bahasa, periode, all } = props
  const { corong: kata } = wordsIn(bahasa).angka
  const [largest, ...others] = runningCorongOf(all, periode)
  const shown = [corongOf(all, periode), largest].flatMap((one) =>
    one && splitCorong(one).semua ? [one] : [],
  )
  return (
    <section id="corong">
      <h2>{kata.judul}</h2>
      {shown.length === 0 && <p>{kata.belum}</p>}
      {shown.map((corong) => (
        <Funnel {...props} corong={corong} />
      ))}
      {others.map((corong) => (
        <details>
          <summary>{`${kata.berjalan}: ${sayTriwulan(bahasa, corong.diusulkan_pada)}`}</summary>
          <FigureTable caption={sayCohort(bahasa, corong)} {...tableOfCorong(bahasa, corong.baris, true)} />
        </details>
      ))}
    </section>
  )
}

/** Everybody, then each group beside everybody. */
function Funnel({ bahasa, all, hrefOf, corong }: SectionProps & { corong: Corong }) {
  const { corong: kata, t } = wordsIn(bahasa).angka
  const { semua, groups, routes } = splitCorong(corong)
  if (!semua) return null
  const nameOf = ({ kelompok, tahap }: Baris) => {
    const name = sayLabel(bahasa, kelompok)
    if (!hrefOf || tahap.diusulkan === 0 || corong.isRunning) return name
    return <a href={hrefOf(pickNilai(all, { kode: 'corong', periode: corong.periode, kelompok }))}>{name}</a>
  }
  return (
    <>
      <p>
        {corong.isRunning && <strong>{`${kata.berjalan}. `}</strong>}
        {sayPeople(bahasa, corong)} <strong>{sayBehind(bahasa, semua, groups)}</strong>
      </p>
      <div class="kotak">
        <div>
          <h3>{nameOf(semua)}</h3>
          <Stages bahasa={bahasa} semua={semua} />
          <p class="redup">{kata.batas}</p>
        </div>
        <div>
          <h3>{kata.kelompok}</h3>
          <ul class="baris-batang">
            {groups.map((one) => (
              <li>
                <span>{nameOf(one)}</span> <Group bahasa={bahasa} one={one} semua={semua} />
              </li>
            ))}
          </ul>
          <p class="redup">{kata.acuan}</p>
        </div>
      </div>
      <details>
        <summary>{routes.length > 0 ? kata.tabel : t.tabelnya}</summary>
        <FigureTable caption={t.kelompok} {...tableOfCorong(bahasa, [semua, ...groups], corong.isRunning)} />
        {routes.length > 0 && <FigureTable caption={kata.jalur} {...tableOfCorong(bahasa, routes)} />}
        {corong.isRunning && <p>{kata.caraBerjalan}</p>}
        <p>{sayLabel(bahasa, 'tidak_ditanya')}</p>
      </details>
    </>
  )
}

/** Whose funnel it is and until when; of a running one, that it is unfinished. */
export function sayCohort(bahasa: Bahasa, corong: Corong): string {
  const mark = corong.isRunning ? `${wordsIn(bahasa).angka.corong.berjalan}. ` : ''
  return mark + sayPeople(bahasa, corong)
}

function sayPeople(bahasa: Bahasa, { periode, diusulkan_pada, isRunning }: Corong): string {
  const { pembuka, pembukaBerjalan } = wordsIn(bahasa).angka.corong
  const triwulan = sayTriwulan(bahasa, diusulkan_pada)
  if (!isRunning) return fill(pembuka, { triwulan })
  return fill(pembukaBerjalan, { triwulan, bulan: formatPeriode(bahasa, periode) })
}

/** A group that is surely behind, or empty. It is not called the furthest: one with a wider range may be further. */
export function sayBehind(bahasa: Bahasa, semua: Baris, groups: readonly Baris[]): string {
  const behind = findBehind(semua, groups)
  const paid = shareAt(semua, 'dibayar')
  const own = behind && shareAt(behind, 'dibayar')
  if (!behind || !own || paid === null) return ''
  return fill(wordsIn(bahasa).angka.corong.temuan, {
    semua: formatShare(bahasa, paid, ''),
    kelompok: sayLabel(bahasa, behind.kelompok),
    nilai: formatShare(bahasa, own, ''),
  })
}

function Stages({ bahasa, semua }: { bahasa: Bahasa; semua: Baris }) {
  return (
    <ol class="baris-batang baris-batang--tebal">
      {TAHAP.map((stage, shade) => (
        <li>
          <span>{sayLabel(bahasa, stage)}</span> <strong>{sayStage(bahasa, semua, stage)}</strong>
          <Bar parts={[{ width: widthAt(semua, stage), shade }]} margin={findBound(semua, stage)} />
        </li>
      ))}
    </ol>
  )
}

function Group({ bahasa, one, semua }: { bahasa: Bahasa; one: Baris; semua: Baris }) {
  const { tahap } = one
  if (tahap.diusulkan === 0)
    return <span class="redup">{`${sayLabel(bahasa, 'diusulkan')}: ${saySum(bahasa, 0)}`}</span>
  const paid = shareAt(one, 'dibayar')
  if (paid === null) return <span class="redup">{sayLabel(bahasa, 'sedikit')}</span>
  return (
    <>
      <strong>{formatShare(bahasa, paid) + sayMargin(paid)}</strong>
      <Bar
        parts={TAHAP.map((stage, shade) => ({ width: widthAt(one, stage), shade }))}
        margin={findBound(one, 'dibayar')}
        acuan={findBound(semua, 'dibayar') ? undefined : widthAt(semua, 'dibayar')}
      />
    </>
  )
}

/** Of a bound only what is sure is filled: the part can be nobody. */
function widthAt(one: Baris, stage: (typeof TAHAP)[number]): number {
  return findBound(one, stage)?.bawah ?? (one.tahap[stage] / one.tahap.diusulkan) * 100
}

function findBound(one: Baris, stage: (typeof TAHAP)[number]): Share | undefined {
  const share = one.nilai?.[stage] && shareAt(one, stage)
  return share?.isOneSided ? share : undefined
}

/** A count without a share is given as all that it can be: "10, 10" would read as everybody. */
function sayStage(bahasa: Bahasa, one: Baris, stage: (typeof TAHAP)[number]): string {
  const count = one.tahap[stage]
  const sayAs = (span: Span | undefined) => (span ? formatSpan(bahasa, span) : saySum(bahasa, count))
  if (stage === 'diusulkan') {
    const hasShares = TAHAP.slice(1).every((later) => shareAt(one, later) !== null)
    return sayAs(hasShares ? undefined : one.nilai?.diverifikasi?.batas?.whole)
  }
  const share = shareAt(one, stage)
  if (one.nilai?.[stage]?.bagian === null) return saySum(bahasa, 0)
  const said = sayAs(share && count > 0 && !share.isOneSided ? undefined : one.nilai?.[stage]?.batas?.part)
  return share ? `${said} (${formatShare(bahasa, share)})` : said
}

/** How many of each reached each stage, and where most of them stopped. */
export function tableOfCorong(
  bahasa: Bahasa,
  list: readonly Baris[],
  isRunning = false,
): { head: string[]; rows: string[][] } {
  const { corong } = wordsIn(bahasa).angka
  return {
    head: [
      corong.siapa,
      ...TAHAP.map((stage) => sayLabel(bahasa, stage)),
      isRunning ? corong.menunggu : corong.gugur,
    ],
    rows: list.map((one) => {
      const loss = findLargestLoss(one)
      const stages = TAHAP.map((stage) => sayStage(bahasa, one, stage))
      return [sayLabel(bahasa, one.kelompok), ...stages, loss === null ? '–' : sayLabel(bahasa, loss.tahap)]
    }),
  }
}
