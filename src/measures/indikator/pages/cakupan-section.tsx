import type { ComponentChildren } from 'preact'
import { formatPeriode } from '../../../platform/lib/words/format.ts'
import { type Bahasa, wordsIn } from '../../../platform/lib/words/words.ts'
import { type Nilai, pickNilai, rangeOf, trendOf } from '../find-indikator.ts'
import { sayIndikator, sayLabel } from '../indikator-words.ts'
import { CAKUPAN_LINES } from '../rows/cakupan-rows.ts'
import { type Cakupan, type CakupanLine, cakupanOf, sayBase, sayLine, sayUnranked } from './cakupan.ts'
import { Bar, FigureTable } from './charts.tsx'
import type { FiguresProps } from './lima-t.tsx'

/** Who receives aid: each group beside everybody else. `children` are links to stand below it. */
export function CakupanSection(props: Omit<FiguresProps, 'hrefOf'> & { children: ComponentChildren }) {
  const { bahasa, periode, all, children } = props
  const kata = wordsIn(bahasa).angka.cakupan
  const cakupan = cakupanOf(all, periode)
  return (
    <section id="cakupan">
      <h2>{kata.judul}</h2>
      {cakupan?.kode === 'cakupan_tanpa_desil' && <p>{kata.desilKurang}</p>}
      <p>{cakupan ? sayIndikator(bahasa, cakupan.kode).arti : kata.belum}</p>
      {cakupan && <CakupanChart bahasa={bahasa} cakupan={cakupan} />}
      <p class="cakupan__tautan">{children}</p>
    </section>
  )
}

/** A list, so that it reads the same without its bars. */
export function CakupanChart({ bahasa, cakupan }: { bahasa: Bahasa; cakupan: Cakupan }) {
  const { acuan, batas } = wordsIn(bahasa).angka.cakupan
  const unranked = sayUnranked(bahasa, cakupan)
  return (
    <>
      <ul class="cakupan">
        {cakupan.lines.map((line) => (
          <Line bahasa={bahasa} line={line} others={cakupan.others} />
        ))}
      </ul>
      {unranked !== '' && (
        <p>
          <strong>{unranked}</strong>
        </p>
      )}
      <p class="redup">{`${acuan} ${batas}`}</p>
    </>
  )
}

function Line({ bahasa, line, others }: { bahasa: Bahasa; line: CakupanLine; others: Nilai }) {
  const { nilai, isBehind } = line
  const [share, rest] = [rangeOf(nilai), rangeOf(others)]
  const shade = nilai.kelompok === others.kelompok ? 1 : 2
  return (
    <li>
      <span class="cakupan__siapa">
        <strong>{sayLabel(bahasa, nilai.kelompok)}</strong>{' '}
        {isBehind && <span class="arah--buruk">{wordsIn(bahasa).angka.cakupan.tertinggal}</span>}
      </span>{' '}
      <span class={share ? 'cakupan__nilai' : 'cakupan__kosong redup'}>{sayLine(bahasa, nilai)}</span>{' '}
      {share && (
        <Bar
          parts={[{ width: share.nilai ?? share.bawah, shade }]}
          margin={share}
          acuan={rest?.nilai ?? undefined}
        />
      )}
      <span class="cakupan__dasar redup">{sayBase(bahasa, line)}</span>
    </li>
  )
}

/** Every group in each month, and in each of the `places` inside. */
export function CakupanTables(
  props: Omit<FiguresProps, 'hrefOf'> & {
    kode: Cakupan['kode']
    places: readonly (readonly [name: ComponentChildren, figures: readonly Nilai[]])[]
  },
) {
  const { bahasa, periode, all, kode, places } = props
  const { t, wilayah } = wordsIn(bahasa).angka
  const head = CAKUPAN_LINES.map((one) => sayLabel(bahasa, one))
  const cellsOf = (figures: readonly Nilai[], month: string): string[] => {
    const isCounted = pickNilai(figures, { kode, periode: month }).dari > 0
    return CAKUPAN_LINES.map((kelompok) =>
      isCounted
        ? sayLine(bahasa, pickNilai(figures, { kode, periode: month, kelompok }))
        : sayLabel(bahasa, 'tidak_diketahui'),
    )
  }
  const months = trendOf(all, { kode, periode })
    .filter(rangeOf)
    .map((one) => [formatPeriode(bahasa, one.periode), ...cellsOf(all, one.periode)])
  const regions = places.map(([name, figures]) => [name, ...cellsOf(figures, periode)])
  return (
    <>
      {months.length > 0 && (
        <FigureTable caption={t.tren} head={[t.bulan, ...head]} rows={months.toReversed()} />
      )}
      {regions.length > 0 && <FigureTable caption={t.daerah} head={[wilayah, ...head]} rows={regions} />}
    </>
  )
}
