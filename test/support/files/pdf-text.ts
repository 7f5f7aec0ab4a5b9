import { inflateSync } from 'node:zlib'

const ESCAPES: Readonly<Record<string, string>> = { b: '\b', t: '\t', n: '\n', f: '\f', r: '\r' }
const A4_POINTS = 841.9

/** The bold words of one of our PDFs, page by page. Its pages begin with a bold heading, so that font is its first. */
export function readBoldText(pdf: Buffer): string[] {
  return readFont(pdf, 0)
}

/** The other words of such a PDF, page by page. */
export function readPlainText(pdf: Buffer): string[] {
  return readFont(pdf, 1)
}

/** Each page read with every font's letters: for finding a sentence in any font. The rest is noise. */
export function readAnyText(pdf: Buffer): string[] {
  const fonts = [0, 1, 2, 3]
  const ways = fonts.flatMap((font) => fonts.map((order) => readFont(pdf, font, order)))
  return (ways[0] ?? []).map((_, page) => ways.map((pages) => pages[page]).join('\n'))
}

/** All words of each page, in the order in which they were set, with single spaces. */
export function readText(pdf: Buffer): string[] {
  const found = pdf.toString('latin1').matchAll(/(?<=\n)(\d+) 0 obj\n([^]*?)\nendobj/g)
  const objects = new Map([...found].map(([, id = '', body = '']) => [id, body]))
  const follow = (from: string, name: string): string =>
    objects.get(new RegExp(`/${name} (\\d+) 0 R`).exec(from)?.[1] ?? '') ?? ''
  return [...objects.values()]
    .filter((one) => /\/Type \/Page\b/.test(one))
    .map((page) => {
      const [content = ''] = readStreams(follow(page, 'Contents'))
      const runs = [...content.matchAll(/\/(f\d+) [^(]*(.*) T[Jj]/g)].map(([, font = '', run = '']) => {
        const letters = readLetters(readStreams(follow(follow(page, font), 'ToUnicode')).join())
        return readGlyphs(run)
          .map((glyph) => letters.get(glyph))
          .join('')
      })
      return runs.join(' ').replaceAll(/\s+/g, ' ')
    })
}

/** The words of each of our letters, whatever the number of its sheets. Delivery sheets are left out. */
export function readLetterTexts(pdf: Buffer): string[] {
  const letters: string[] = []
  for (const sheet of readText(pdf).filter((one) => !one.startsWith('Daftar antar: '))) {
    const [, text = sheet, nomor = '1'] = /^(.*) Lembar (\d+) dari \d+$/.exec(sheet) ?? []
    const begun = nomor === '1' ? undefined : letters.pop()
    if (begun === undefined) letters.push(text)
    else {
      // a later sheet repeats the letter's title
      const [words, first] = [text.split(' '), begun.split(' ')]
      letters.push([begun, ...words.slice(words.findIndex((word, at) => word !== first[at]))].join(' '))
    }
  }
  return letters
}

/** The smallest type on each page, in points, from so many centimetres under its upper edge on. */
export function readSmallestType(pdf: Buffer, from_cm = 0): number[] {
  const pages = readStreams(pdf.toString('latin1')).filter((one) => / Tf\b/.test(one))
  const highest = A4_POINTS - (from_cm / 2.54) * 72
  return pages.map((page) => {
    const runs = [...page.matchAll(/([\d.]+) cm\b(?:(?!\bcm\b)[^])*?\/f\d+ ([\d.]+) Tf/g)]
    return Math.min(...runs.filter(([, y]) => Number(y) <= highest).map(([, , size]) => Number(size)))
  })
}

function readStreams(text: string): string[] {
  return [...text.matchAll(/stream\n([^]*?)\nendstream/g)].map(([, body = '']) =>
    body.startsWith('x') ? inflateSync(Buffer.from(body, 'latin1')).toString('latin1') : body,
  )
}

function readLetters(table: string): Map<number, string> {
  return new Map(
    [...table.matchAll(/<(\w{4})> <(\w+)>/g)].map(([, glyph = '', code = '']) => [
      Number.parseInt(glyph, 16),
      // a ligature stands for several letters
      Buffer.from(code, 'hex').swap16().toString('utf16le'),
    ]),
  )
}

function readFont(pdf: Buffer, font: number, order = font): string[] {
  const streams = readStreams(pdf.toString('latin1'))
  const letters = readLetters(streams.filter((one) => one.includes('beginbfchar'))[order] ?? '')
  const toWords = (run: string) =>
    readGlyphs(run)
      .map((glyph) => letters.get(glyph))
      .join('')
  const runs = new RegExp(`/f${font} [^[]*\\[(.*)\\] TJ`, 'g')
  return streams
    .filter((one) => one.includes('] TJ'))
    .map((page) => [...page.matchAll(runs)].map(([, run = '']) => toWords(run)).join(' '))
}

/** A run is strings of two bytes a glyph, with spacing between them. */
function readGlyphs(run: string): number[] {
  const text = joinStrings(run)
  const plain = text.replace(/\\(\d{3}|.)/g, (_, sign: string) =>
    sign.length === 3 ? String.fromCharCode(Number.parseInt(sign, 8)) : (ESCAPES[sign] ?? sign),
  )
  const bytes = Buffer.from(plain, 'latin1')
  return Array.from({ length: bytes.length / 2 }, (_, n) => bytes.readUInt16BE(2 * n))
}

/** Brackets that come in pairs stand in a string without a backslash. */
function joinStrings(run: string): string {
  let depth = 0
  let text = ''
  for (const [sign] of run.matchAll(/\\?[^]/g)) {
    if (sign === ')') depth -= 1
    if (depth > 0) text += sign
    if (sign === '(') depth += 1
  }
  return text
}
