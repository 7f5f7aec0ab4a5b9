import { auditFigures, type Stored } from '../../../src/measures/indikator/publish.ts'

/** What the job stores, without its pauses. */
export function publishFigures(...given: Parameters<typeof auditFigures>): Stored[] {
  return [...auditFigures(...given)].flat()
}
