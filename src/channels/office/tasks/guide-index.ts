import { readFileSync } from 'node:fs'
import { createMemo } from '../../../platform/lib/memory/memoize.ts'
import { splitWords } from '../../../platform/lib/text/everyday.ts'
import { findGuide, GUIDES, VILLAGE_GUIDE } from '../frame/guides.ts'
import { hrefOfSection } from '../panduan/guide-page.tsx'
import type { Task } from './list-tasks.ts'
import { rootsOf } from './word-roots.ts'

/** What stands under one heading of the handbook. */
export interface GuideSection {
  guide: string
  heading: string
  href: string
  /** The buttons and pages that it names, in bold or by address. */
  labels: readonly string[]
  /** Each word, with how much its place counts. */
  words: ReadonlyMap<string, number>
}

/** The sections of each task, by its key. */
export type GuideLinks = ReadonlyMap<string, readonly GuideSection[]>

/** How well a typed word fits. */
export interface WordFit {
  weight: number
  isSure: boolean
}

interface GuideIndex {
  sections: readonly GuideSection[]
  /** The handbook's words that may have this root, and where each stands. */
  byRoot: ReadonlyMap<string, readonly { word: string; sections: readonly GuideSection[] }[]>
}

const FOLDER = new URL('../../../../docs/panduan/', import.meta.url)
/** They speak of every task, so their words tell none from another. */
const OVERVIEWS: readonly string[] = ['antrean', 'siks-ng', VILLAGE_GUIDE]
/** The people and places of its examples. */
const PROPER_NOUN = /(?<=[a-z,;:] "?)[A-Z][a-z]+/g
/** They are about what is done on each programme's page. */
const OF_PROGRAM: readonly string[] = ['program', 'program-sendiri', 'laporan-tahunan']
const WEIGHT = { heading: 2.2, title: 1.8, label: 1.4, text: 1, lead: 0.8 }
const RELATED = 0.7
/** A word of more procedures counts less. */
const RARE_GUIDES = 4
/** A shorter word that is typed alone is too often a name as well. */
const SHORTEST_SURE = 5

/** The sections in which a typed word stands, itself or by one of the roots that it may mean. */
export function findGuideSections(
  typed: string,
  meant: Iterable<string>,
  isInPhrase: boolean,
): Map<GuideSection, WordFit> {
  const written = [...meant].flatMap((root) => recallIndex().byRoot.get(root) ?? [])
  const guides = new Set(written.flatMap(({ sections }) => sections.map(({ guide }) => guide)))
  const rarity = Math.min(1, Math.sqrt(RARE_GUIDES / guides.size))
  const found = new Map<GuideSection, WordFit>()
  for (const { word, sections } of written)
    for (const section of sections) {
      const weight = (section.words.get(word) ?? 0) * rarity * (word === typed ? 1 : RELATED)
      const before = found.get(section)
      const isSure = before?.isSure || (word === typed && (isInPhrase || word.length >= SHORTEST_SURE))
      found.set(section, { weight: Math.max(weight, before?.weight ?? 0), isSure })
    }
  return found
}

const knownLinks = createMemo<GuideLinks>()

/** The sections that name each task's Indonesian title or its address. A page has its whole procedure too. */
export function linkGuideSections(tasks: readonly Task[]): GuideLinks {
  return knownLinks(tasks, '', () => new Map(tasks.map((task) => [task.key, listSections(task)])))
}

function listSections({ key, text, href }: Task): GuideSection[] {
  const ofPage = findGuide(`/petugas/${key}`, '')
  // that is also the answer for a page without a procedure
  const own = key === 'program' ? OF_PROGRAM : [ofPage === 'usulan' ? key : ofPage]
  return recallIndex().sections.filter(
    ({ guide, labels }) => own.includes(guide) || labels.includes(text) || labels.includes(href),
  )
}

let index: GuideIndex | undefined

function recallIndex(): GuideIndex {
  if (index) return index
  const sections = GUIDES.filter((guide) => !OVERVIEWS.includes(guide)).flatMap(readSections)
  const places = sections.flatMap((section) => [...section.words.keys()].map((word) => ({ word, section })))
  const rooted = [...Map.groupBy(places, ({ word }) => word)].flatMap(([word, own]) =>
    rootsOf(word).map((root) => ({ root, word, sections: own.map(({ section }) => section) })),
  )
  index = { sections, byRoot: Map.groupBy(rooted, ({ root }) => root) }
  return index
}

/** The title and the first paragraph of a procedure say what all its sections are about. */
function readSections(guide: string): GuideSection[] {
  const source = readFileSync(new URL(`${guide}.md`, FOLDER), 'utf8').replace(/\]\([^)]*\)/g, '')
  const [title = '', lead = ''] = source.split(/\n\s*\n/)
  const parts = source.split(/^#+ /m).slice(1)
  return parts.map((text) => {
    const [heading = ''] = text.split(/\r?\n/)
    const labels = [...text.matchAll(/\*\*(.+?)\*\*|`(\/petugas.+?)`/g)].map(
      ([, bold, path]) => bold ?? path ?? '',
    )
    // from the lightest to the heaviest, so that a word keeps its best place
    const places = { lead, text: text.replace(PROPER_NOUN, ''), label: labels.join(' '), title, heading }
    const words = Object.entries(places).flatMap(([place, written]) =>
      splitWords(written).map((word) => [word, WEIGHT[place as keyof typeof places]] as const),
    )
    return { guide, heading, href: hrefOfSection(guide, heading), labels, words: new Map(words) }
  })
}
