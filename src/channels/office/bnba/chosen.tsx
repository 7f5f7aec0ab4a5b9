import { say } from '../../../platform/lib/language.ts'
import { type ConditionKey, conditionOf, type Reader, UNKNOWN } from '../../../measures/bnba/conditions.ts'
import { askedBy, type Filter } from '../../../measures/bnba/filter.ts'
import { findContradiction } from '../../../measures/bnba/contradictions.ts'
import { sayCondition, sayFilter } from '../../../measures/bnba/words.ts'
import { Marked } from '../frame/in-language.tsx'
import { changeFilter, hrefOf, type View } from './address.ts'
import { listAbove, sayPlace } from './places.ts'

/** The filter's place, after the way back up to the officer's own. */
export function Place({
  reader,
  filter,
  menurut,
}: { reader: Reader; filter: Filter } & Pick<View, 'menurut'>) {
  const whole = changeFilter(filter, { dusun: undefined, rw: undefined, rt: undefined })
  return (
    <span class="place">
      {listAbove(filter.wilayah, reader).map((wilayah) => (
        <>
          <a href={hrefOf({ ...whole, wilayah }, { menurut })}>
            <Marked text={sayPlace(wilayah, reader)} />
          </a>
          <span aria-hidden="true"> › </span>
        </>
      ))}
      <Marked text={sayPlace(filter.wilayah, reader)} />
    </span>
  )
}

/** Each condition in plain words. Its link takes it away. */
export function Chosen({ filter, menurut }: { filter: Filter } & Pick<View, 'menurut'>) {
  const [, ...phrases] = sayFilter(filter)
  if (phrases.length === 0) return null
  return (
    <ul class="chips">
      {askedBy(filter).map(([key], n) => (
        <li>
          <a href={hrefOf(changeFilter(filter, { [key]: undefined }), { menurut })}>
            {phrases[n]} <span aria-hidden="true">×</span>
            <span class="govuk-visually-hidden">{say('bnba.lepas')}</span>
          </a>
        </li>
      ))}
    </ul>
  )
}

/** Whoever lacks a fact that the filter asks is not in its number. A link leads to them, for each such fact. */
export function Unknowns({ reader, filter }: { reader: Reader; filter: Filter }) {
  const found = askedBy(filter).flatMap(([key, values]) => findUnknown(key, values, filter, reader))
  const links = [...new Map(found)].filter(([, other]) => findContradiction(other) === null)
  if (links.length === 0) return null
  return (
    <p class="unknowns dim">
      {say('bnba.belum_dihitung')}{' '}
      {links.map(([text, other]) => (
        <a href={hrefOf(other)}>{text}</a>
      ))}
    </p>
  )
}

function findUnknown(
  key: ConditionKey,
  values: readonly string[],
  filter: Filter,
  reader: Reader,
): [text: string, other: Filter][] {
  if (key === 'layak')
    return [[say('bnba.syarat_kurang'), changeFilter(filter, { layak: undefined, mungkin_layak: values })]]
  if (key === 'umur_dari' || key === 'umur_sampai') {
    const other = changeFilter(filter, { umur_dari: undefined, umur_sampai: undefined, umur: [UNKNOWN] })
    return [[say('bnba.kolom.umur'), other]]
  }
  const { choices, sealed } = conditionOf(key)
  const mayLack = sealed === 'alamat' || choices(reader).includes(UNKNOWN)
  return mayLack && !values.includes(UNKNOWN)
    ? [[sayCondition(key), changeFilter(filter, { [key]: [UNKNOWN] })]]
    : []
}
