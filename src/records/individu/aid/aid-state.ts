import { say } from '../../../platform/lib/language.ts'
import type { Receives } from '../../../core/kepesertaan/receives.ts'
import type { Cell } from '../../../core/perkara/look.ts'

/** The dead person whom a page is about. */
export interface Deceased {
  records: readonly string[]
  /** The page shows no living member. So a sealed survivor looks like one who has moved. */
  isLast: boolean
}

/** Lists and recorded aid keep a dead holder until the next answer. `holder`: null for a family's aid. */
export function hasEnded(deceased: Deceased | undefined, holder: string | null): boolean {
  return deceased !== undefined && (holder === null ? deceased.isLast : deceased.records.includes(holder))
}

export function formatAidState(state: Receives['status'] | 'berakhir'): Cell {
  return { text: '', tag: say(`keadaan_bantuan.${state}`), tone: state === 'ikut' ? 'good' : 'info' }
}
