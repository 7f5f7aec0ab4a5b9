import { bahasaShown, langOf, say } from '../../../platform/lib/language.ts'
import type { Choice } from '../../../core/perkara/look.ts'
import {
  type ConditionKey,
  conditionOf,
  listConditions,
  OLDEST,
  type Reader,
  UNKNOWN,
} from '../conditions.ts'
import { HOUSE_ANSWERS, HOUSE_FACTS } from '../house.ts'
import { type Filter, filterQuery, type Query, UNITS, VILLAGE_DIGITS } from '../filter.ts'
import { sayCondition, sayUnit, sayValue } from '../words.ts'
import { BNBA } from './address.ts'
import { isOwnPlace, listPlaceChoices, sayPlace } from './places.ts'

interface FormProps {
  /** An answer above the form has the filled button. */
  isQuiet?: boolean
  reader: Reader
  /** Programmes that this register does not offer. */
  unoffered: readonly string[]
  /** What is chosen. It may be a filter that was refused. */
  query: Query
  /** The keys that a refusal names. */
  faulty?: readonly string[]
}

const FIRST: readonly ConditionKey[] = [
  'dusun',
  'rw',
  'rt',
  'terdaftar',
  'keluarga_terdaftar',
  'desil',
  'bantuan',
]
const GROUPS = ['bantuan', 'individu', 'keluarga', 'rumah'] as const
/** Deciles that are often asked together. */
const POOREST = ['1,2', '1,2,3,4', '1,2,3,4,5']
const HIGHEST_RT = 999

/** No field takes free text, so nobody can type a name into the address. A hamlet is chosen in the totals. */
export function FilterForm(props: FormProps) {
  const { reader, query, faulty = [] } = props
  const groups = Map.groupBy(listConditions(reader), groupOf)
  const fieldsOf = (keys: readonly ConditionKey[] = []) => keys.map((key) => <Field {...props} name={key} />)
  const units = UNITS.map((value) => ({ value, text: sayUnit(value) }))
  const wilayah = placeIn(props)
  const places = listPlaceChoices(wilayah, reader).map((value) => ({ value, text: sayPlace(value, reader) }))
  return (
    <form class="card" action={BNBA} aria-label={say('bnba.saring')}>
      {query['dilindungi'] === 'ya' && !faulty.includes('dilindungi') && (
        <input type="hidden" name="dilindungi" value="ya" />
      )}
      <div class="fields">
        <Select name="unit" label={say('bnba.isian.unit')} choices={units} chosen={String(query['unit'])} />
        <Select name="wilayah" label={say('bnba.isian.wilayah')} choices={places} chosen={wilayah} />
        {fieldsOf(groups.get(undefined))}
      </div>
      <div class="folds">
        {GROUPS.map((group) => (
          <details open={groups.get(group)?.some((key) => query[key]) ?? false}>
            <summary>{say(`bnba.kelompok.${group}`)}</summary>
            <div class="fields">{fieldsOf(groups.get(group))}</div>
          </details>
        ))}
        <button class={props.isQuiet ? 'button quiet last' : 'send last'}>{say('tampilkan')}</button>
      </div>
    </form>
  )
}

function groupOf(key: ConditionKey): (typeof GROUPS)[number] | undefined {
  const { kind, about } = conditionOf(key)
  if (FIRST.includes(key)) return undefined
  if ([...HOUSE_FACTS, ...HOUSE_ANSWERS, 'aset'].includes(key)) return 'rumah'
  if (kind === 'each' || key === 'jaminan' || key === 'gagal_bayar') return 'bantuan'
  return about
}

/** The chosen place, or all of the officer's own. */
function placeIn({ reader, query: { wilayah } }: FormProps): string {
  if (typeof wilayah === 'string' && /^\d+$/.test(wilayah) && isOwnPlace(wilayah, reader)) return wilayah
  return reader.tugas.length === 1 ? reader.tugas.join() : ''
}

function Field(props: FormProps & { name: ConditionKey }) {
  const { reader, query, faulty = [], name } = props
  const { kind, choices, read } = conditionOf(name)
  const offered = choices(reader)
  const asked = [query[name] ?? []].flat().flatMap((one) => one.split(','))
  const values = asked.filter((one) => offered.includes(one) || read?.(one))
  const chosen = values.join()
  const field = { name, label: sayCondition(name), chosen, isFaulty: faulty.includes(name) }
  if (kind === 'date') return <Typed {...field} />
  if (kind === 'number') return <Typed {...field} max={OLDEST} />
  const isNumbered = kind === 'text' && name !== 'dusun' && values.length < 2 && chosen !== UNKNOWN
  if (isNumbered && placeIn(props).length === VILLAGE_DIGITS) return <Typed {...field} max={HIGHEST_RT} />
  // these come from a click on a total
  if (chosen === '' && (kind === 'text' || name === 'umur')) return null
  const all = new Set([
    ...(name === 'desil' ? POOREST : []),
    ...offered.filter((one) => !props.unoffered.includes(one)),
    chosen,
  ])
  const options = [...all].flatMap((value) => (value === '' ? [] : { value, text: sayValues(name, value) }))
  return <Select {...field} choices={[{ value: '', text: '–' }, ...options]} />
}

function sayValues(key: ConditionKey, joined: string): string {
  if (!joined.includes(',')) return sayValue(key, joined)
  const type = conditionOf(key).kind === 'each' ? 'conjunction' : 'disjunction'
  return new Intl.ListFormat(bahasaShown(), { type }).format(
    joined.split(',').map((one) => sayValue(key, one)),
  )
}

interface ControlProps {
  name: string
  label: string
  chosen: string
  isFaulty?: boolean
}

export function Select({
  name,
  label,
  chosen,
  isFaulty,
  choices,
}: ControlProps & { choices: readonly Choice[] }) {
  return (
    <div>
      <label for={name}>{label}</label>
      <select id={name} name={name} aria-invalid={isFaulty || undefined}>
        {choices.map(({ value, text }) => (
          <option value={value} selected={value === chosen} lang={langOf(text)}>
            {text}
          </option>
        ))}
      </select>
    </div>
  )
}

/** A number up to `max`, or without it a date. */
function Typed({ name, label, chosen, isFaulty, max }: ControlProps & { max?: number }) {
  const kind = max === undefined ? ({ type: 'date' } as const) : ({ type: 'number', min: 0, max } as const)
  return (
    <div>
      <label for={name}>{label}</label>
      <input id={name} name={name} value={chosen} aria-invalid={isFaulty || undefined} {...kind} />
    </div>
  )
}

/** Carries a filter through a form that asks something else. */
export function HiddenFilter({ filter }: { filter: Filter }) {
  return [...new URLSearchParams(filterQuery(filter))].map(([name, value]) => (
    <input type="hidden" name={name} value={value} />
  ))
}
