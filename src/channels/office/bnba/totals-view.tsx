import { bahasaShown, say } from '../../../platform/lib/language.ts'
import { formatAngka } from '../../../platform/lib/words/format.ts'
import { wordsIn } from '../../../platform/lib/words/words.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { type ConditionKey, listDimensions, type Reader, UNKNOWN } from '../../../measures/bnba/conditions.ts'
import {
  type Count,
  type Level,
  LEVELS,
  type PlaceCount,
  type Totals,
} from '../../../measures/bnba/totals.ts'
import { sayCondition, sayUnit, sayValue } from '../../../measures/bnba/words.ts'
import type { Batas } from '../../../measures/peta/batas-store.ts'
import { Figures } from '../../../measures/indikator/pages/lima-t.tsx'
import { type Coverage, nameCovered } from '../../../measures/peta/pages/coverage.ts'
import { ShadedPeta } from '../../../measures/peta/pages/shaded-peta.tsx'
import { Marked } from '../../../platform/web/in-language.tsx'
import { OfficeCard } from '../../../platform/web/office/card.tsx'
import { CaveatTag } from '../../../platform/web/office/caveat.tsx'
import { PartMeter } from '../../../platform/web/office/meter.tsx'
import { BNBA, hrefOf, namesHref } from '../../../measures/bnba/pages/address.ts'
import { HiddenFilter, Select } from '../../../measures/bnba/pages/filter-form.tsx'
import { listOwnLevels, sayCounted } from '../../../measures/bnba/pages/places.ts'

interface TotalsProps {
  reader: Reader
  totals: Totals
  level: Level
  menurut: ConditionKey | undefined
  /** Of the regions that the map shows; none within a village, or without real boundaries. */
  shapes: readonly Batas[]
  /** On a map of provinces: how much of each takes cases. */
  coverage?: ((provinsi: string) => Coverage) | undefined
}

/** A row of the bar chart. `href`: where its name leads. */
interface Line extends Count {
  text: string
  href?: string | undefined
  isUnknown?: boolean
}

/** Bars beside the map: of the places, or of a dimension, whose numbers by place then follow in a table. */
export function TotalsView(props: TotalsProps) {
  const { totals, level, menurut, shapes } = props
  const lines = menurut ? listCells(totals, menurut) : sortPlaces(props).map((place) => lineOf(place, props))
  return (
    <>
      <Splitter {...props} />
      {lines.length + shapes.length > 0 && (
        <div class="split">
          <OfficeCard>
            <Bars
              head={menurut ? sayCondition(menurut) : say(`bnba.tingkat.${level}`)}
              totals={totals}
              lines={lines}
            />
            {menurut === 'menerima' && (
              <CaveatTag tag={say('bnba.tumpang_singkat')}>{say('bnba.tumpang')}</CaveatTag>
            )}
          </OfficeCard>
          {shapes.length > 0 && (
            <Figures>
              <Peta {...props} />
            </Figures>
          )}
        </div>
      )}
      {totals.places.length === 0 ? (
        <SplitLinks {...props} />
      ) : (
        menurut && <CrossTable {...props} menurut={menurut} />
      )}
    </>
  )
}

function SplitLinks({ reader, totals: { filter }, menurut }: TotalsProps) {
  return (
    <p class="row">
      {listOwnLevels(filter, reader).map((per) => (
        <a class="button quiet" href={hrefOf(filter, { per, menurut })}>
          {say(`bnba.rinci.${per === 'rt' ? 'rt' : 'dusun'}`)}
        </a>
      ))}
    </p>
  )
}

function Splitter({ reader, totals: { filter, places }, level, menurut }: TotalsProps) {
  const levels = listOwnLevels(filter, reader).map((value) => ({ value, text: say(`bnba.tingkat.${value}`) }))
  const keys = listDimensions(reader, filter.unit).map((value) => ({ value, text: sayCondition(value) }))
  const none = { value: '', text: '–' }
  const per =
    places.length > 0 ? { choices: levels, chosen: level } : { choices: [none, ...levels], chosen: '' }
  return (
    <form class="row splitter" action={BNBA} aria-label={say('bnba.rinci')}>
      <HiddenFilter filter={filter} />
      <Select name="per" label={say('bnba.isian.per')} {...per} />
      <Select
        name="menurut"
        label={say('bnba.isian.menurut')}
        choices={[none, ...keys]}
        chosen={menurut ?? ''}
      />
      <button class="plain">{say('bnba.rinci')}</button>
    </form>
  )
}

function listCells({ cells }: Totals, menurut: ConditionKey): Line[] {
  return cells.map((cell) => ({
    ...cell,
    text: sayValue(menurut, cell.value),
    isUnknown: cell.value === UNKNOWN,
  }))
}

/** Regions with the most come first. Hamlets and RTs keep the order of a walk. */
function sortPlaces({ totals: { places }, level }: TotalsProps): readonly PlaceCount[] {
  return LEVELS[level].parts.length > 0 ? places : places.toSorted((a, b) => b.total - a.total)
}

function lineOf(place: PlaceCount, { level, menurut }: TotalsProps): Line {
  const { total, filter, parts } = place
  const href = level === 'rt' ? undefined : hrefOf(filter, { menurut })
  return { total, filter, text: sayCounted(place), href, isUnknown: (parts.rt ?? parts.dusun) === UNKNOWN }
}

function Bars({ head, totals, lines }: { head: string; totals: Totals; lines: readonly Line[] }) {
  const most = Math.max(...lines.map(({ total }) => total))
  return (
    <table class="bars">
      <thead>
        <tr>
          <th scope="col">{head}</th>
          <th scope="col" class="n">
            {sayUnit(totals.filter.unit)}
          </th>
          <td />
        </tr>
      </thead>
      <tbody>
        {lines.map((line) => (
          <tr class={line.isUnknown ? 'unknown' : undefined}>
            <RowHead {...line} />
            <Total count={line} />
            <td>
              <PartMeter value={line.total} max={most} />
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}

function RowHead({ text, href }: Line) {
  const name = <Marked text={text} />
  return <th scope="row">{href === undefined ? name : <a href={href}>{name}</a>}</th>
}

/** A number leads to its names. */
function Total({ count }: { count: Count | undefined }) {
  if (!count) return <td class="n dim">0</td>
  return (
    <td class="n">
      <a href={namesHref(count.filter)}>{formatAngka(bahasaShown(), count.total)}</a>
    </td>
  )
}

function Peta({ totals: { filter, places }, menurut, shapes, coverage }: TotalsProps) {
  const shapeOf = new Map(shapes.map(({ kode, bentuk }) => [kode, bentuk]))
  const totalOf = new Map(places.map(({ kode, total }) => [kode, total]))
  const areas = [...new Set([...shapeOf.keys(), ...totalOf.keys()])].map((kode) => {
    const value = totalOf.get(kode) ?? 0
    const href = hrefOf({ ...filter, wilayah: kode }, { menurut })
    const text = formatAngka(bahasaShown(), value)
    const [nama, bentuk, own] = [loadWilayah().nama(kode), shapeOf.get(kode) ?? null, coverage?.(kode)]
    if (own?.jumlah === 0 && value === 0)
      return { nama, text: wordsIn(bahasaShown()).peta.tidakDihitung, value: null, href: null, bentuk }
    return { ...nameCovered(nama, own), nama, text, value, href, bentuk }
  })
  const note = menurut && say('bnba.warna_peta')
  return <ShadedPeta bahasa={bahasaShown()} areas={areas} origins={shapes} note={note} />
}

function CrossTable(props: TotalsProps & { menurut: ConditionKey }) {
  const { totals, level, menurut } = props
  return (
    <div class="slide" tabIndex={0} role="region" aria-label={sayCondition(menurut)}>
      <table class="cross">
        <thead>
          <tr>
            <th scope="col">{say(`bnba.tingkat.${level}`)}</th>
            {[say('semua'), ...totals.cells.map(({ value }) => sayValue(menurut, value))].map((text) => (
              <th scope="col" class="n">
                <Marked text={text} />
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {sortPlaces(props).map((place) => (
            <tr>
              <RowHead {...lineOf(place, props)} />
              <Total count={place} />
              {totals.cells.map(({ value }) => (
                <Total count={place.cells.find((cell) => cell.value === value)} />
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}
