import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from '../cluster.ts'

/** A page of `docs`, by its path there. */
export function readDocument(path: string): string {
  return readFileSync(join(root, 'docs', path), 'utf8')
}

/** The fenced blocks: all, or those of a language, which is '' where they name none. */
export function listBlocks(markdown: string, language?: string): string[] {
  return [...markdown.matchAll(/^```(\w*)\n(.*?)\n```$/gms)]
    .filter(([, own]) => own === (language ?? own))
    .map(([, , text = '']) => text)
}

/** The rows of the table whose first heading is this, without its head. */
export function listRows(markdown: string, heading: string): string[] {
  const table = markdown.split('\n\n').find((part) => part.startsWith(`| ${heading} |`))
  assert.ok(table, `no table is headed "${heading}"`)
  return table.trim().split('\n').slice(2)
}

/** What a text has between backticks, outside its blocks. */
export function listSpans(text: string): string[] {
  return [...text.matchAll(/`([^`\n]+)`/g)].map(([, span = '']) => span)
}

/** The one text that fits. Fails if an edit has left none, or made it ambiguous. */
export function getOnly(texts: readonly string[], pattern: RegExp): string {
  const [found, ...others] = texts.filter((text) => pattern.test(text))
  assert.ok(found !== undefined && others.length === 0, `exactly one example must fit ${pattern}`)
  return found
}
