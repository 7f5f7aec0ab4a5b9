import { say } from '../../../platform/lib/language.ts'
import type { Reader } from '../conditions.ts'
import { askedBy, type Filter } from '../filter.ts'
import { sayFilter } from '../words.ts'
import { Marked } from '../../../platform/web/in-language.tsx'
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
