import type { VNode } from 'preact'
import { isAidUnrecorded } from '../../../core/kepesertaan/say-aid-lists.ts'
import { type AidBasis, formatAidNote } from '../aid-basis.ts'

/** Which lists a number about aid rests on. It is a warning only where there is none. */
export function AidNote(props: { basis: AidBasis; now: Date; isZero?: boolean }): VNode | null {
  const { basis, now, isZero } = props
  const text = formatAidNote(basis, now, isZero)
  return text ? <p class={isAidUnrecorded(basis.known) ? 'note warn' : 'dim'}>{text}</p> : null
}
