import { readFileSync } from 'node:fs'
import type { Block } from '../../../platform/lib/formats/markdown.ts'
import { renderPdf } from '../../../platform/lib/formats/render-pdf.ts'
import { readPicture } from '../frame/guides.ts'

const TEMPLATE = readFileSync(new URL('panduan.typ', import.meta.url), 'utf8')

/** A procedure as a PDF, with its pictures. */
export function printGuide(blocks: readonly Block[]): Buffer {
  const isi = JSON.stringify(blocks, (_key, value: Block) => {
    if (value?.kind !== 'image') return value
    return { ...value, bytes: [...(readPicture(value.src.split('/').at(-1) ?? '') ?? [])] }
  })
  return renderPdf(TEMPLATE, { isi })
}
