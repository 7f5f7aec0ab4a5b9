import type { VNode } from 'preact'
import { say } from '../../../platform/lib/language.ts'
import { CaveatTag } from '../../../platform/web/office/caveat.tsx'
import { hasAidGaps, isAidUnrecorded } from '../../../core/kepesertaan/say-aid-lists.ts'
import { type AidBasis, formatAidNote } from '../aid-basis.ts'

/** Which lists a number about aid rests on. It stands open only where there is none. */
export function AidNote(props: { basis: AidBasis; now: Date; isZero?: boolean }): VNode | null {
  const { basis, now, isZero } = props
  const text = formatAidNote(basis, now, isZero)
  if (!text) return null
  if (isAidUnrecorded(basis.known)) return <p class="note warn">{text}</p>
  const gap = basis.known.some(({ desa, semua_desa }) => desa < semua_desa) ? 'kurang' : 'lama'
  const hasGaps = hasAidGaps(basis.known, now)
  return (
    <CaveatTag tag={say(`daftar_bantuan.${hasGaps ? gap : 'menurut'}`)} tone={hasGaps ? 'warn' : undefined}>
      {text}
    </CaveatTag>
  )
}
