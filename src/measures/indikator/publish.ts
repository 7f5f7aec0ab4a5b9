import type { KeyObject } from 'node:crypto'
import { setImmediate } from 'node:timers/promises'
import type { Pair } from '../../core/disclosure/add-shares.ts'
import { MOST_HIDDEN, perturb, type Perturbed, STEP, type Tally } from '../../core/disclosure/cell-key.ts'
import { ANY, createReader, type Sum, type Told } from '../../core/disclosure/find-exposed.ts'
import {
  addSpans,
  boundApart,
  type Bounds,
  boundSpans,
  boundsOf,
  isPerturbed,
  type Span,
} from '../../core/disclosure/share.ts'
import { ENTRANTS, type Exact, type Figure, nameOf, type Side, SIDES, tallyOf } from './exact.ts'
import { countOf, familyOf, listSums, listTens } from './relations.ts'
import { isTriwulan } from './triwulan.ts'

/** A published figure: `bagian` of `dari`. */
export interface Stored extends Figure, Pair {
  /** What the exact counts can be. Without it: each was rounded down to tens. */
  batas?: Bounds
}

/** The lowest number that a whole of 50 can get. The exact whole decides nothing, or the threshold would tell it. */
const LEAST_BASE = 49
/** So many draws are tried before a count's step is doubled. */
const DRAWS = 30
const WIDEST_STEP = 64
const LEVELS = [4, 2, 0]

/** How often the count of some records was drawn again, and how often it was the largest of a proof. */
interface Draws {
  draw: number
  strikes: number
  result?: Perturbed | undefined
}

interface Noise {
  secret: KeyObject
  /** By count and cell key, so that the same records have one number wherever they stand. */
  cells: Map<string, Draws>
}

/**
 * The figures as they may be published after `earlier`. Each count, totals too, gets the noise of its own cell key. Bounded noise can
 * fall so that sums and differences prove a count of 1 to 9; the counts of such a proof are drawn again. Yields before each round,
 * and with the rows of each family of figures.
 */
export function* auditFigures(
  secret: KeyObject,
  figures: readonly Exact[],
  earlier: readonly Stored[] = [],
): Generator<Stored[]> {
  const before = Map.groupBy(earlier, familyOf)
  for (const [family, own] of Map.groupBy(figures, familyOf)) {
    const noise = { secret, cells: new Map() }
    const past = withHidden(before.get(family) ?? [], own)
    // most proofs stay inside a regency, where a round is cheap
    for (const length of LEVELS) {
      const placeOf = ({ kode_wilayah }: Figure): string => kode_wilayah.slice(0, length)
      const known = Map.groupBy(past, placeOf)
      for (const [place, inside] of Map.groupBy(own, placeOf))
        if (place.length === length) yield* settle(noise, inside, known.get(place) ?? [])
    }
    yield own
      .filter(isPublished)
      .map((one) => drawFigure(noise, one).row)
      .filter(({ dari }) => dari > 0)
  }
}

/** All those figures. The process does its other work between two rounds. */
export async function publishInTurns(...given: Parameters<typeof auditFigures>): Promise<Stored[]> {
  const parts: Stored[][] = []
  for (const rows of auditFigures(...given)) parts.push(await setImmediate(rows))
  return parts.flat()
}

function isPublished({ kelompok }: Figure): boolean {
  return kelompok !== ENTRANTS
}

/** That a figure had no line in an earlier month tells that it was small. Months have no channels, routes or removals by group. */
function withHidden(earlier: readonly Stored[], figures: readonly Exact[]): Stored[] {
  const monthly = figures.filter((one) =>
    one.diusulkan_pada ? isPublished(one) && !one.kelompok.includes('.') : !isTriwulan(one.periode),
  )
  const hidden = [...new Set(earlier.map(({ periode }) => periode))].flatMap((periode) =>
    monthly.map((one) => ({
      ...figureOf(one),
      periode,
      bagian: 0,
      dari: 0,
      batas: boundsOf(0, 0, MOST_HIDDEN),
    })),
  )
  return [...new Map([...hidden, ...earlier].map((one) => [nameOf(one), one])).values()]
}

function figureOf({ part: _part, rest: _rest, tens: _tens, unlisted: _unlisted, ...figure }: Exact): Figure {
  return figure
}

/** Draws again until nothing is proved that was not before. */
function* settle(noise: Noise, figures: readonly Exact[], earlier: readonly Stored[]): Generator<Stored[]> {
  const tens = listTens(figures)
  const sums = [...listSums([...earlier, ...figures]), ...tens.sums]
  const known = [...tens.facts, ...earlier.flatMap(listTold)]
  const findExposed = withLists(createReader(dropUntrue(sums, figures, known)), figures)
  const already = findExposed(known)
  for (;;) {
    yield []
    const drawn = new Map(figures.filter(isPublished).flatMap((one) => drawFigure(noise, one).facts))
    const redrawn = new Set<Draws>()
    for (const [name, proof] of findExposed([...known, ...drawn.keys()])) {
      const cells = [...proof]
        .flatMap((told) => drawn.get(told) ?? [])
        .toSorted((a, b) => b.count - a.count)
        .map((tally) => drawsOf(noise, tally))
      // a wider step costs the largest count the fewest points
      const largest = cells.find((cell) => stepOf(cell) <= WIDEST_STEP)
      if (already.has(name) || !largest || cells.some((cell) => redrawn.has(cell))) continue
      largest.strikes += 1
      for (const cell of cells) redrawn.add(Object.assign(cell, { draw: cell.draw + 1, result: undefined }))
    }
    if (redrawn.size === 0) return
  }
}

type Reader = ReturnType<typeof createReader>

/** Adds a second reader: an officer who subtracts the exact totals of her lists, which leaves counts of the sealed. The same sums hold. */
function withLists(read: Reader, figures: readonly Exact[]): Reader {
  if (!figures.some(({ unlisted }) => unlisted && tallyOf(unlisted, 'whole').count > 0)) return read
  const listed = new Map<string, number>()
  for (const one of figures)
    for (const side of SIDES)
      if (one.unlisted)
        listed.set(countOf(one, side), tallyOf(one, side).count - tallyOf(one.unlisted, side).count)
  return (facts) => {
    const sources = new Map<Told, Told>()
    for (const told of facts) {
      const known = listed.get(told.name)
      if (known !== undefined)
        sources.set({ name: told.name, span: [told.span[0] - known, told.span[1] - known] }, told)
    }
    const exposed = read(facts)
    for (const [name, proof] of read([...sources.keys()]))
      exposed.set(`${name} unlisted`, new Set([...proof].flatMap((told) => sources.get(told) ?? [])))
    return exposed
  }
}

/** Deaths and corrections break sums between months. What follows from a broken one is not true, and would only widen steps. */
function dropUntrue(sums: readonly Sum[], figures: readonly Exact[], known: readonly Told[]): Sum[] {
  const spans = new Map(known.map(({ name, span }) => [name, span]))
  for (const one of figures)
    for (const side of SIDES) {
      const { count } = tallyOf(one, side)
      spans.set(countOf(one, side), [count, count])
    }
  const spanOf = (name: string): Span => spans.get(name) ?? [0, ANY]
  return sums.filter(({ total, parts }) => {
    const [own, sum] = [spanOf(total), addSpans(parts.map(spanOf))]
    return own[0] <= sum[1] && sum[0] <= own[1]
  })
}

function listTold(row: Stored): Told[] {
  const { bagian, dari, batas } = row
  const shown = { part: bagian, rest: dari - bagian, whole: dari }
  return SIDES.flatMap((side) => {
    const span = batas?.[side]
    if (!span) return []
    const isKeyed = isPerturbed(row) && span[1] - span[0] < 2 * STEP
    return { name: countOf(row, side), span, shown: isKeyed ? shown[side] : undefined }
  })
}

/** A figure's row, and all that it tells a reader. Beside a hidden part or rest stands the whole, which says nothing about it. */
function drawFigure(noise: Noise, exact: Exact): { row: Stored; facts: [Told, Tally][] } {
  const draw = (side: Side): Perturbed & { fact: [Told, Tally] } => {
    const tally = tallyOf(exact, side)
    const cell = drawsOf(noise, tally)
    cell.result ??= perturb(noise.secret, tally, cell.draw, stepOf(cell))
    const { shown, span } = cell.result
    const told = { name: countOf(exact, side), span, shown: stepOf(cell) === STEP ? shown : undefined }
    return { shown, span, fact: [told, tally] }
  }
  const [part, rest, whole] = [draw('part'), draw('rest'), draw('whole')]
  const row = { ...figureOf(exact), bagian: 0, dari: whole.shown }
  if (whole.shown < LEAST_BASE || part.shown + rest.shown === 0)
    return { row: { ...row, batas: boundSpans([0, whole.span[1]], whole.span) }, facts: [whole.fact] }
  if (part.shown === 0)
    return { row: { ...row, batas: boundSpans(part.span, whole.span) }, facts: [part.fact, whole.fact] }
  if (rest.shown === 0) {
    const mirrored = boundSpans(rest.span, whole.span)
    const batas = { ...mirrored, part: mirrored.rest, rest: mirrored.part }
    return { row: { ...row, bagian: whole.shown, batas }, facts: [rest.fact, whole.fact] }
  }
  const base: Told = { name: whole.fact[0].name, span: [Math.min(whole.span[0], LEAST_BASE - STEP + 1), ANY] }
  return {
    row: {
      ...row,
      bagian: part.shown,
      dari: part.shown + rest.shown,
      batas: boundApart(part.span, rest.span),
    },
    facts: [part.fact, rest.fact, [base, whole.fact[1]]],
  }
}

function drawsOf({ cells }: Noise, { count, key }: Tally): Draws {
  const id = `${count} ${key}`
  const cell = cells.get(id) ?? { draw: 0, strikes: 0 }
  cells.set(id, cell)
  return cell
}

function stepOf({ strikes }: Draws): number {
  return STEP * 2 ** Math.floor(strikes / DRAWS)
}
