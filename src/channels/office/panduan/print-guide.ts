import { readFileSync } from 'node:fs'
import type { Block } from '../../../platform/lib/formats/markdown.ts'
import { renderPdf } from '../../../platform/lib/formats/render-pdf.ts'
import { findWords } from '../../../platform/lib/language.ts'
import { readPicture } from '../frame/guides.ts'

const TEMPLATE = readFileSync(new URL('panduan.typ', import.meta.url), 'utf8')

/** A procedure as a PDF, with its pictures. */
export function printGuide(blocks: readonly Block[]): Buffer {
  const isi = JSON.stringify(blocks, (_key, value: Block | { kind: 'code'; text: string }) => {
    if (value?.kind === 'code')
      return { ...value, text: findWords([`status.${value.text}`, value.text]) ?? value.text }
    if (value?.kind !== 'image') return value
    return { ...value, bytes: [...(readPicture(value.src.split('/').at(-1) ?? '') ?? [])] }
  })
  return renderPdf(TEMPLATE, { isi })
}
