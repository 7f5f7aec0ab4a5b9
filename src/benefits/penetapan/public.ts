// The monthly decision: what other folders may use.

// A family’s aid, and why
export { hasRecentList } from './absent-payees.ts'
export { type Aid, type Decided, type FamilyAid, findAid } from './find-aid.ts'
export { type AmountNote, findAmountNotes, formatAmountNotes, hasUnseen } from './nilai/show-amounts.ts'
export { findPayeesAway } from './since-list.ts'

// Steps of the decision
export { USULAN_DECISION, USULAN_SKIPS } from './case-acts.ts'
export { readDecision } from './month/decision-work.ts'
export { endAid } from './month/determine-kelayakan.ts'
export { determine } from './month/determine-usulan.ts'
export { RECEIVES } from './rule.ts'
export { drawSample, recordQa } from './sample/draw-sample.ts'
export { runUnmatched, UNMATCHED_JOB } from './sample/skip-checks.ts'

// A regency’s own programmes
export { type Daerah, DAERAH_PAGE, findDaerah, listOwnUndecided } from './daerah/daerah-store.ts'
export { endAidDaerah } from './daerah/determine-daerah.ts'
export { findRecipients } from './daerah/lampiran-daerah.ts'
export { hasOwnLists, linkOwnMonth, lookOwnProgram } from './daerah/look-daerah.ts'

// Lists, and the proof that they are unchanged
export {
  type ArrivalElsewhere,
  type ArrivedPlace,
  findArrivalsElsewhere,
  findArrivedPlaces,
} from './list/arrived-places.ts'
export { rootSql, villagesSql } from './list/close-list.ts'
export { findLines } from './list/find-lines.ts'
export { computeRoot } from './list/repeat-list.ts'
export {
  digestList,
  digestPlaces,
  inListSql,
  type ListDigest,
  type ListHead,
  type ListKey,
  signatureOf,
  type SignedList,
  signedRowOf,
} from './list/sign-list.ts'
export { findOpenLists } from './penetapan-store.ts'

// The facts that a list was decided on
export { FACT_TABLES } from './facts/facts.ts'
export {
  fillFacts,
  insertLines,
  listSavedFacts,
  type Loaded,
  partsOf,
  readPieces,
  REPEATABLE_RULES,
  type Saved,
  type Which,
} from './facts/saved-facts.ts'
export {
  BIRTH_YEAR,
  type Ciri,
  createOpener,
  openSealedOf,
  type Packed,
  SEALED_ROW,
} from './facts/sealed-facts.ts'

// What is owed, and its corrections
export { openLedger } from './owed/book-list.ts'
export { type Debt, findDebts, oweDebt } from './owed/owe-debt.ts'
export { oweStayers } from './owed/owe-stayers.ts'
export {
  entryIn,
  findHistories,
  findInstalments,
  hasComponents,
  isFirstMonth,
  markTopUps,
  type PricedEntry,
  pricePeriod,
} from './owed/period-price.ts'
export { correctLedger } from './ralat/correct-ledger.ts'
export { followCorrections } from './ralat/follow-corrections.ts'
export { findMemberships } from './ralat/later-facts.ts'
export { findWithPayer } from './ralat/gone-out.ts'

// Previews, quotas and the effects of uploads
export { findKuota, sumKuota } from './find-kuota.ts'
export { AGREEMENT_READERS, lookAgreement } from './look-agreement.ts'
export { lookNewestKuota } from './look-penetapan.ts'
export { formatProgram, summarizePratinjau } from './preview/look-pratinjau.ts'
export type { Effect, Standing } from './ubahan/effects.ts'
export { lookReranked, lookSentDeciles, rerankedHref } from './ubahan/look-uploads.ts'
export { comparePending } from './ubahan/note-differences.ts'
export { findShown, type Shown } from './ubahan/shown-store.ts'
