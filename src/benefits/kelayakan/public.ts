// Reviews of eligibility: what other folders may use.

// The kind of case
export { KELAYAKAN_ENDINGS, KELAYAKAN_REVIEW } from './case-acts.ts'
export { hashKomponen, KOMPONEN, PROGRAM_KELAYAKAN, readKelayakan } from './details.ts'
export { kelayakan } from './steps.ts'

// Opening and following a review
export { findPlaces } from './find-places.ts'
export {
  findWholeReviews,
  isReferred,
  isReviewedSinceSql,
  type Review,
  reviewsProgramSql,
} from './find-reviews.ts'
export { openKelayakan, referKelayakan, referPerson, requestKelayakan } from './open-kelayakan.ts'
export { recordKunjungan } from './record-kunjungan.ts'
export { awaitsPersonSql, firstToldOnSql, isAnswerTimeOverSql, recordDiberitahu } from './record-told.ts'
export { referSplit } from './refer-split.ts'

// Ending and restoring aid
export { openStops, resumeStops } from './catatan-berhenti.ts'
export { closeKelayakan, grantKelayakan, oweRestored, reopenIfFree, tellEnd } from './end-kelayakan.ts'
export { openPenghentian, resumePenghentian, takeBackPenghentian } from './penghentian.ts'

// Limits on how many leave in a month
export { countGroups, type Member } from './count-groups.ts'
export { admitLeaving, recordLeaving } from './count-leaving.ts'
export { judgeLeaving, mostLeaving, NOBODY, sumVillages } from './leaving.ts'
export { lookFrozen, lookLeaving } from './look-leaving.ts'

// Showing a review
export { formatEnding } from './format-ending.ts'
export { lookKelayakan, nameOfTarget, tellOwed } from './look-kelayakan.ts'
export { carriedOffIdOf } from './look-rule.ts'
