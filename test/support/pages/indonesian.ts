import EN from '../../../src/platform/lib/words/en.json' with { type: 'json' }
import ID from '../../../src/platform/lib/words/id.json' with { type: 'json' }
import { hasText } from '../../../src/platform/lib/words/words.ts'

/** Placeholders, codes with digits, and what is typed as it stands: quoted values, the columns of a file, a command. */
const LITERAL =
  /\{[^}]*\}|"[^"]*"|[^.]*\b(columns?|setara (pasang|auditor|--)).*|\b(WIB|English)\b|[\w-]*\d[\w-]*/gi

function wordsOf(text: string): string[] {
  return (
    text
      .replace(LITERAL, ' ')
      .toLowerCase()
      .match(/\p{L}{2,}/gu) ?? []
  )
}

/** The public's English pages keep some nouns of the law, so only their figures and forms count as English here. */
const SHARED = Object.entries(EN).flatMap(([key, text]) =>
  /^(kantor|angka|indikator|usul|formulir|umum|petugas|pendamping\.kaki|masalah|bantuan\.\w+\.\w*\.?judul)/.test(
    key,
  )
    ? text
    : [],
)
const ON_PAGES = Object.entries(ID).flatMap(([key, text]) =>
  /^(kantor|masalah)\./.test(key) || hasText('jv', key) ? text : [],
)
const ENGLISH = new Set(SHARED.flatMap(wordsOf))
const INDONESIAN = new Set(ON_PAGES.flatMap(wordsOf).filter((word) => !ENGLISH.has(word)))

const VOID = /^(br|hr|img|input|link|meta)$/
const SPOKEN = /\s(?:aria-label|placeholder|alt|title|data-tombol|data-kolom)="([^"]*)"/g

/** The texts of a page, also those that only screen readers and scripts show, each with the language that it is marked with. */
export function readTexts(html: string): { text: string; lang: string }[] {
  const texts: { text: string; lang: string }[] = []
  const open: string[] = []
  const body = html.replace(/<(script|style)\b[^]*?<\/\1>|<!doctype html>/g, '')
  for (const [, slash, name = '', rest = '', after = ''] of body.matchAll(/<(\/?)(\w+)([^>]*)>([^<]*)/g)) {
    const lang = /\slang="(\w+)"/.exec(rest)?.[1] ?? open.at(-1) ?? ''
    if (slash) open.pop()
    else if (!VOID.test(name) && !rest.endsWith('/')) open.push(lang)
    for (const [, text = ''] of rest.matchAll(SPOKEN)) texts.push({ text, lang })
    if (after.trim() !== '') texts.push({ text: after.trim(), lang: open.at(-1) ?? '' })
  }
  return texts.map(({ text, lang }) => ({ text: text.replaceAll('&quot;', '"'), lang }))
}

/** The texts that have an Indonesian word and are not marked as Indonesian. `names`: people and places, which have no language. */
export function findIndonesian(html: string, names: RegExp): string[] {
  return readTexts(html)
    .filter(
      ({ text, lang }) =>
        lang === 'en' && wordsOf(text.replace(names, '')).some((word) => INDONESIAN.has(word)),
    )
    .map(({ text }) => text)
}
