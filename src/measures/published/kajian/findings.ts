import type { Share } from '../../../core/disclosure/share.ts'
import { type Change, LEAST_POINTS } from '../../indikator/change.ts'
import { type Corong, type Nilai, rangeOf } from '../../indikator/find-indikator.ts'
import { type KodeIndikator, LIMA_T, TAHAP, type Tahap } from '../../indikator/indikator.ts'
import { PAIRS } from '../../survei/ciri.ts'
import type { GroupResult, Taksiran } from '../../survei/published-store.ts'
import type { Cakupan } from '../../indikator/pages/cakupan.ts'
import { findLargestLoss, shareAt, splitCorong } from '../../indikator/pages/corong.ts'

// The rules of the study's first page. docs/reference/study.md and the report itself state them.

/** A figure in a comparison. `nama` is the code of a regency, programme, group or month; '' is everybody. */
export interface Side {
  nama: string
  share: Share
}

/** Two figures whose ranges lie at least `poin` points apart. */
export interface Gap {
  low: Side
  high: Side
  poin: number
}

/** A gap in one indicator. */
export type GapIn = Gap & { kode: KodeIndikator }

const MOST_CHANGES = 3

/** The four T that are counted. The fifth comes from surveys, which may each mean something else by poor. */
export const COUNTED_T = Object.values(LIMA_T).filter((kode) => kode !== LIMA_T.sasaran)
const LATER_STAGES = TAHAP.slice(1)

/** The only way to a claim: null unless the ranges prove the difference. */
export function gapOf(one: Side, other: Side): Gap | null {
  const [low, high] = one.share.atas <= other.share.atas ? [one, other] : [other, one]
  const poin = Math.floor(high.share.bawah - low.share.atas)
  return poin >= LEAST_POINTS ? { low, high, poin } : null
}

/** Groups of which fewer receive aid than of everybody else. Widest first. */
export function findUncovered({ lines, others }: Cakupan): Gap[] {
  const [rest] = sideOf(others.kelompok, others)
  const behind = lines.flatMap(({ nilai, isBehind }) => (isBehind ? sideOf(nilai.kelompok, nilai) : []))
  return widestFirst(behind.flatMap((one) => (rest && gapOf(one, rest)) ?? []))
}

/** For each T the two regencies that are furthest apart; with `own`, that regency and the one furthest from it. Widest first. */
export function findRegencyGaps(regencies: readonly Nilai[], own?: string): GapIn[] {
  return widestFirst(
    COUNTED_T.flatMap((kode) => {
      const figures = regencies.filter(
        (one) => one.kode === kode && one.program === '' && one.kelompok === '',
      )
      const sides = figures.flatMap((one) => sideOf(one.kode_wilayah, one))
      const gap = findWidest(own === undefined ? sides : sides.filter(({ nama }) => nama === own), sides)
      return gap ? [{ ...gap, kode }] : []
    }),
  )
}

/** For each T the two programmes of one place that are furthest apart in that month. Widest first. */
export function findProgramGaps(all: readonly Nilai[], periode: string): GapIn[] {
  return widestFirst(
    COUNTED_T.flatMap((kode) => {
      const figures = all.filter((one) => one.kode === kode && one.periode === periode && one.program !== '')
      const sides = figures.flatMap((one) => sideOf(one.program, one))
      const gap = findWidest(sides, sides)
      return gap ? [{ ...gap, kode }] : []
    }),
  )
}

/** Groups that a survey finds missed more often than their counterparts, or than all poor families where those have no figure. */
export function findMissedGroups(groups: readonly GroupResult[], everybody: Taksiran | null): Gap[] {
  const find = (nama: string) => {
    const found = nama === '' ? everybody : groups.find(({ golongan }) => golongan === nama)?.eksklusi
    return found ? { nama, share: shareOfTaksiran(found) } : null
  }
  return widestFirst(
    Object.values(PAIRS).flatMap(([first, second]) => {
      const [one, other] = [find(first) ?? find(''), find(second) ?? find('')]
      const gap = one && other && gapOf(one, other)
      return gap && gap.high.nama !== '' ? [gap] : []
    }),
  )
}

export function shareOfTaksiran({ persen, bawah, atas }: Taksiran): Share {
  return { nilai: persen, bawah, atas }
}

/** Groups of which fewer reach a stage than of everybody, each at the stage where that is clearest. Widest first. */
export function findGroupsBehind(corong: Corong): (Gap & { tahap: Tahap })[] {
  const { semua, groups } = splitCorong(corong)
  const gaps = groups.flatMap((group) => {
    const behind = LATER_STAGES.flatMap((tahap) => {
      const [own, all] = [shareAt(group, tahap), semua && shareAt(semua, tahap)]
      const gap = own && all && gapOf({ nama: group.kelompok, share: own }, { nama: '', share: all })
      return gap?.high.nama === '' ? [{ ...gap, tahap }] : []
    })
    return widestFirst(behind).slice(0, 1)
  })
  return widestFirst(gaps)
}

/** The stage before which more of a group stop than before any other, and how many of a hundred stop there. */
export interface Stop {
  kelompok: string
  tahap: Tahap
  share: Share
}

/** Everybody first. A group is left out where rounding could put another stage ahead. */
export function findStops(corong: Corong): Stop[] {
  const { semua, groups } = splitCorong(corong)
  return [...(semua ? [semua] : []), ...groups].flatMap((line) => {
    const most = findLargestLoss(line)
    return most ? [{ ...most, kelompok: line.kelompok }] : []
  })
}

type Shift = GapIn & { isBetter: boolean }

/** The changes for the better or the worse that are wide enough to be a finding. Widest first. */
export function rankChanges(changes: readonly Change[]): Shift[] {
  return widestFirst(
    changes.flatMap(({ before, now, isBetter }) => {
      const [from, to] = [before, now].flatMap((one) => sideOf(one.periode, one))
      const gap = from && to && gapOf(from, to)
      return gap && isBetter !== null ? [{ ...gap, kode: now.kode, isBetter }] : []
    }),
  )
}

/** The largest changes; if all of them go one way, the last gives its place to the largest that goes the other. */
export function pickChanges(changes: readonly Shift[]): Shift[] {
  const largest = changes.slice(0, MOST_CHANGES)
  const contrary = changes.find(({ isBetter }) => isBetter !== largest[0]?.isBetter)
  return contrary && !largest.includes(contrary) ? [...largest.slice(0, -1), contrary] : largest
}

export function widestFirst<G extends Gap>(gaps: readonly G[]): G[] {
  return gaps.toSorted((a, b) => b.poin - a.poin)
}

function sideOf(nama: string, nilai: Nilai): Side[] {
  const share = rangeOf(nilai)
  return share ? [{ nama, share }] : []
}

/** The widest gap that one of `own` has to one of `all`: it is to the surest top or to the surest bottom. */
function findWidest(own: readonly Side[], all: readonly Side[]): Gap | undefined {
  const top = all.toSorted((a, b) => b.share.bawah - a.share.bawah).slice(0, 1)
  const bottom = all.toSorted((a, b) => a.share.atas - b.share.atas).slice(0, 1)
  return widestFirst(own.flatMap((one) => [...top, ...bottom].flatMap((other) => gapOf(one, other) ?? [])))[0]
}
