import { KOLOM } from '../read/column-names.ts'
import type { Layout } from '../read/lay-out.ts'
import { hasPlace } from '../read/susunan.ts'
import { isWordColumn } from '../read/word-columns.ts'
import { choicesOf, type WordMap } from '../read/words.ts'
import type { Confirmed } from '../susunan/susunan-store.ts'

type Body = Readonly<Record<string, string>>

/** The field for what a word means. `kolom` is 'desa' for the name of a village. */
export function wordField(kolom: string, kata: string): string {
  return `kata.${kolom}.${Buffer.from(kata).toString('base64url')}`
}

/** How the officer wants the file read. What the form did not ask stays as it was proposed. */
export function readSusunanForm(body: Body, { susunan }: Confirmed, layout: Layout): Confirmed {
  const isYes = (name: string, proposed = false) =>
    body[name] === undefined ? proposed : body[name] === 'ya'
  const kolom = susunan.kolom.map((_, n) => KOLOM.find((one) => one === body[`kolom.${n}`]) ?? '')
  const lembar = layout.sheets.flatMap(({ head }, n) =>
    head && isYes(`lembar.${n}`, susunan.lembar?.includes(n)) ? [n] : [],
  )
  return {
    kamus: body['kamus'] === 'dtks' ? 'dtks' : 'siak',
    susunan: {
      ...susunan,
      ...readWords(body),
      kolom,
      lembar,
      kode_desa: hasPlace(kolom) ? '' : body['kode_desa'] || susunan.kode_desa,
      bulan_dulu: isYes('bulan_dulu'),
      tersembunyi: isYes('tersembunyi', susunan.tersembunyi),
      kk_turun: isYes('kk_turun', susunan.kk_turun),
    },
  }
}

function readWords(body: Body): { kata: WordMap; desa: Record<string, string> } {
  const kata: WordMap = {}
  const desa: [string, string][] = []
  for (const [name, arti] of Object.entries(body)) {
    const [field, kolom = '', coded = ''] = name.split('.')
    if (field !== 'kata') continue
    const word = Buffer.from(coded, 'base64url').toString().replaceAll('\0', '')
    if (kolom === 'desa' && /^\d{10}$/.test(arti)) desa.push([word, arti])
    if (isWordColumn(kolom) && choicesOf(kolom).some(({ value }) => value === arti))
      kata[kolom] = { ...kata[kolom], [word]: arti }
  }
  return { kata, desa: Object.fromEntries(desa) }
}
