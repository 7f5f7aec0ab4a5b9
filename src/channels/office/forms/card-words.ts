import { say } from '../../../platform/lib/language.ts'
import { sayValue } from '../frame/words.ts'
import type { FormState } from '../../../core/perkara/office/form-state.ts'
import { formatMinute } from '../../../core/periode/clock.ts'

/** Ids and hashes are hidden, because they mean nothing to people; programs get them from the API. */
export const NOT_SAID = /^[0-9a-f]{8}-?[0-9a-f-]{24,}$/

const RUPIAH = /^(nilai_(bantuan|tahap|penerima|baru)|pagu_(program|baru)|rupiah_(kurang|hak))$/

/** A sent form in words: the names of its fields, and the chosen options as the form showed them. */
export function tellBody(
  body: Readonly<Record<string, unknown>>,
  choices: FormState['choices'],
  { tindakan = '', fields = body }: { tindakan?: string; fields?: object } = {},
): [name: string, value: string][] {
  return Object.keys(fields).flatMap((name): [string, string][] => {
    const told = name === 'tindakan' || name === 'bacaan' ? '' : tellValue(name, body[name] ?? '', choices)
    return told === '' ? [] : [[say([`${tindakan}.${name}`, name]), told]]
  })
}

function tellValue(name: string, value: unknown, choices: FormState['choices']): string {
  if (Array.isArray(value))
    return value
      .flatMap((one) => tellValue(name, one, choices) || [])
      .join(typeof value[0] === 'object' ? '; ' : ', ')
  if (typeof value === 'object' && value !== null)
    return tellBody({ ...value }, choices)
      .map((row) => row.join(': '))
      .join(', ')
  const sent = String(value)
  if (RUPIAH.test(name) && /^\d+$/.test(sent)) return say('buku.rupiah', { jumlah: Number(sent) })
  if (name === 'terdata_sampai' && !Number.isNaN(Date.parse(sent))) return formatMinute(new Date(sent))
  const text = choices[name]?.find((choice) => choice.value === sent)?.text ?? sayValue(name, sent)
  return NOT_SAID.test(text) ? '' : text
}
