import { checkLimit, LIMITS } from '../../limits.ts'
import type { Merge } from '../table/table-sheet.ts'
import { unpackPart, type XlsxPackage } from './xlsx-package.ts'

const TAG = /<(?:\w{1,20}:)?(mergeCell|col)\s([^<>]{1,500})>/g
const TAG_CHARS_MAX = 600
const RANGE = /\bref=["']([A-Z]{1,3})(\d{1,7}):([A-Z]{1,3})(\d{1,7})/
const COLUMN = /^[A-Z]{1,3}/
const LETTERS = 26

/**
 * The merged cells and hidden columns of a sheet. Merged cells stand after the rows, so they are searched for before the rows
 * are streamed; a search is many times faster than parsing the sheet twice.
 */
export async function readLayout(
  file: XlsxPackage,
  path: string,
): Promise<{ merges: Merge[]; hiddenColumns: number[] }> {
  const merges: Merge[] = []
  const hidden = new Set<number>()
  let rest = ''
  for await (const bytes of unpackPart(file, path)) {
    const text = rest + bytes.toString('latin1')
    const end = text.lastIndexOf('>') + 1
    rest = text.slice(Math.max(end, text.length - TAG_CHARS_MAX))
    if (!text.includes('mergeCell') && !text.includes('min=')) continue
    for (const [, name, attributes = ''] of text.matchAll(TAG)) {
      const [, left = '', top, right = '', bottom] = RANGE.exec(attributes) ?? []
      if (name === 'mergeCell' && top)
        merges.push({
          top: Number(top),
          bottom: Number(bottom),
          left: columnOf(left),
          right: columnOf(right),
        })
      if (name === 'col' && /\bhidden=["'](1|true)/.test(attributes)) {
        const [min, max] = [/\bmin=["'](\d+)/.exec(attributes), /\bmax=["'](\d+)/.exec(attributes)]
        for (let n = Number(min?.[1]); n <= Math.min(Number(max?.[1]), LIMITS.columns); n += 1)
          hidden.add(n - 1)
      }
    }
    checkLimit('mergedCells', merges.length)
  }
  return { merges, hiddenColumns: [...hidden] }
}

/** Column index of a cell reference: A1 = 0, AA7 = 26; -1 when it is not a reference. */
export function columnOf(reference: string): number {
  let column = 0
  for (const letter of COLUMN.exec(reference)?.[0] ?? '')
    column = column * LETTERS + letter.charCodeAt(0) - 64
  return column - 1
}
