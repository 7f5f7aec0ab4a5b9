import type { VNode } from 'preact'
import { say } from '../../../platform/lib/language.ts'
import { CaveatTag } from '../../../platform/web/office/caveat.tsx'
import { formatAidGapTag, hasAidGaps, isAidUnrecorded } from '../../../core/kepesertaan/say-aid-lists.ts'
import { type AidBasis, formatAidNote } from '../aid-basis.ts'

/** Which lists a number about aid rests on. It stands open only where there is none. */
export function AidNote(props: { basis: AidBasis; now: Date; isZero?: boolean }): VNode | null {
  const { basis, now, isZero } = props
  const text = formatAidNote(basis, now, isZero)
  if (!text) return null
  if (isAidUnrecorded(basis.known)) return <p class="note warn">{text}</p>
  const hasGaps = hasAidGaps(basis.known, now)
  return (
    <CaveatTag
      tag={hasGaps ? formatAidGapTag(basis.known) : say('daftar_bantuan.menurut')}
      tone={hasGaps ? 'warn' : undefined}
    >
      {text}
    </CaveatTag>
  )
}
