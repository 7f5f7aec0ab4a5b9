import { isDerived, officeActsOf } from '../../../core/perkara/office/declared.ts'
import type { OfficeDeps } from '../frame/office.ts'
import { duePart } from '../individu/due-part.tsx'
import { kantorPart } from '../kantor/kantor-part.tsx'
import { agreementPart } from '../lists/agreement-part.ts'
import { programPart } from '../program/program-part.tsx'
import { kematianPart } from './kematian-part.ts'
import { nounPart } from './noun-part.ts'
import type { Part } from './part.ts'

/** Every part: one for each noun whose page is derived, and those that are written by hand. */
export function listParts(deps: OfficeDeps): Part[] {
  const nouns = [...new Set(officeActsOf(deps.acts).map(({ noun }) => noun))]
  return [
    ...nouns.filter((noun) => isDerived(noun, deps)).map((noun) => nounPart(deps, noun)),
    kantorPart(deps),
    programPart(deps),
    duePart(deps),
    kematianPart,
    agreementPart,
  ]
}
