import type { Act } from '../../platform/audit/act.ts'
import type { Perkara } from '../../core/perkara/perkara-store.ts'
import type { Keberatan } from './details.ts'
import { isForwarded, keberatan } from './steps.ts'

/** What the page of a case says about an appeal against it. */
export interface Contest {
  /** A ministry that is not on the installation has the last word. */
  isMinistrys: boolean
  /** The decision was recorded by mistake, and taken back since. */
  isMoot: boolean
  /** It contests a month's decision about a programme, and not the decision of the case. */
  isAboutAid: boolean
}

/** Null when `child` is no appeal. `steps` are those that stand in the case that it belongs to. */
export function readContest(
  { luar }: Act,
  child: Perkara,
  steps: readonly { urutan: number; tindakan: string; ke: string }[],
): Contest | null {
  if (child.jenis !== keberatan.jenis) return null
  const { atas, atas_urutan, program } = child.rinci as Keberatan
  const since = steps.filter(({ urutan }) => urutan > atas_urutan)
  const isTakenBack = since[0]?.tindakan === 'takeBackDecision' || since.at(-1)?.ke === 'dibatalkan'
  return {
    isMinistrys: isForwarded(child, luar),
    isMoot: program === null && isTakenBack && !since.some(({ ke }) => ke === atas),
    isAboutAid: program !== null,
  }
}
