// People and families in the register: what other folders may use.

// Opening and showing a person
export { lookAkomodasi, lookFamilyAkomodasi } from './akomodasi/look-akomodasi.ts'
export { findQuestions } from './find-questions.ts'
export { lookHealth } from './look-health.ts'
export { lookPerson } from './look-person.ts'
export {
  findPerson,
  findRecord,
  findRecordBulk,
  mayOpen,
  openPerson,
  type Person,
  requireKept,
} from './open-person.ts'
export { FACT_NAMES, type FactName, findMissing, tellFact, tellSource } from './tell-facts.ts'

// Reading a family and its dwelling
export { addFotoHunian, listFotoHunian, openFotoHunian } from './hunian/foto-hunian.ts'
export { formatKriteria, lookHunian } from './hunian/look-hunian.ts'
export { lookSerumah } from './hunian/share-hunian.ts'
export { findKeluarga } from './keluarga/enter-keluarga.ts'
export {
  findEverMembers,
  findFamilyChanges,
  findStays,
  findWhoLeft,
  leaversSql,
  leftOrJoinedSql,
  type Stay,
} from './keluarga/family-changes.ts'
export { birthOf, findLikely, type Likely, mayBeMember } from './keluarga/find-likely.ts'
export { lookKeluarga } from './keluarga/look-keluarga.ts'
export {
  type Family,
  findShownMembers,
  getFamily,
  getFamilyOfPerson,
  type Member,
  peopleOf,
  recordOpened,
} from './keluarga/open-family.ts'

// Changing a person or a family
export { type ChangedValue, findChangedValues } from './changed-values.ts'
export { correctIndividu, VISIT_FACTS } from './correct-individu.ts'
export { addAnggota, addedBy } from './keluarga/add-anggota.ts'
export {
  Followers,
  joinKeluarga,
  leaveKeluarga,
  moveIndividu,
  protectMovers,
} from './keluarga/change-keluarga.ts'
export { chooseFamily, findFamily } from './keluarga/split-keluarga.ts'
export { findRepairs, mendIndividu, type Repair } from './mend-individu.ts'

// Life events
export { relationOfChild, reportKelahiran } from './events/family-events.ts'
export {
  findKesulitan,
  recordDisabilitas,
  recordKehamilan,
  recordKepergian,
  recordSekolah,
} from './events/life-events.ts'
export { mayReturn } from './events/look-peristiwa.ts'
export {
  findAway,
  findPeristiwa,
  isPrivate,
  isSamePlace,
  type Peristiwa,
} from './events/peristiwa-penting.ts'
export { KEMATIAN_SECTION, listConfirmable, lookWaitingKematian } from './events/waiting-kematian.ts'

// Moves between regencies
export { findAwaitedMoves } from './pindah/awaited-moves.ts'
export type { Moved } from './pindah/carry-out-pindah.ts'
export { departedPlacesSql } from './pindah/carry-places.ts'
export { findCutOff } from './pindah/cut-off.ts'
export {
  findArrivalMoves,
  findDeparting,
  findMembersMoves,
  findMoveRegencies,
  findMovesInto,
  findPartingMoves,
  findUnnotedDepartures,
  hasLeftInstallationSql,
  hasMoveEndedSince,
  moveOriginSql,
  type PartingMove,
} from './pindah/find-moves.ts'
export { lookLembar } from './pindah/lembar-pindah.ts'
export { askPindah, findAnswering, findOpenPindah, PINDAH_JOB, sendPindah } from './pindah/move-regency.ts'
export { nameOthers } from './pindah/other-regency.ts'
export { printLembar, readLembarWords } from './pindah/print-pindah.ts'
export { recordPindahKeluar } from './pindah/record-pindah.ts'
export { runMoves } from './pindah/run-moves.ts'

// Proposing people who are in the register
export { chooseMembers, FamilyReceipt, type FamilyTickets, lockFamily } from './keluarga/family-usulan.ts'
export { findUnlisted, PersonTicket, proposePeople, proposePerson } from './propose-person.ts'

// Deciles, and the visits that are due
export { assignFamilies } from './keluarga/assign-families.ts'
export { type FamilyCounts, readFamilyCounts, readListedCounts } from './keluarga/family-counts.ts'
export {
  closeFamilyVisit,
  type FamilyVisit,
  findFamilyVisits,
  findVillageVisits,
  getFamilyVisit,
  lockOpenVisit,
  madeVisitsSql,
  passOpenVisits,
} from './keluarga/kunjungan-store.ts'
export { MACHINES } from './ranking/due-families.ts'
export { type FamilyRank, findFamilyRank, findRank, formatWaiting, versionOf } from './ranking/family-rank.ts'
export { lookDue, lookOwnVisits } from './ranking/look-due.ts'
export { lookListedUnranked } from './ranking/look-unranked.ts'
export { findRankDue, findUnranked } from './ranking/unranked-store.ts'

// Recorded aid, and who collects it
export { type Exclusion, findExclusions } from './aid/exclusions.ts'
export { findCollectorTerms, findEverCollectors, hasAnyKuasa } from './aid/find-collectors.ts'
export { findPaid } from './aid/find-paid.ts'
export { kuasaAddress } from './aid/kuasa-work.ts'
export { formatBantuan, lookCatatanBantuan } from './aid/look-catatan-bantuan.ts'
export { formatAidState, hasEnded } from './aid/aid-state.ts'
export { lookKepesertaan } from './aid/look-kepesertaan.ts'
export { lookKuasa } from './aid/look-kuasa.ts'
export { isRequestUnasked } from './aid/record-kuasa.ts'
export { formatLocalName, formatLocalState } from './aid/look-local-aid.ts'
export { mayStopCollector } from './aid/may-stop-collector.ts'
export { unpayableWork } from './aid/unpayable-work.ts'
export { findBarred } from './barred.ts'

// Sealed people
export { type ChosenPlace, findChosenPlaces, placeCell } from './chosen-place.ts'
export { compareHidden, findHidden } from './protection/find-hidden.ts'
export {
  findSealings,
  hasProtected,
  isJustUnsealed,
  isSealedSince,
  type Sealing,
} from './protection/find-sealings.ts'
export { followTicked } from './protection/follow-ticked.ts'
export { endHandedPins } from './protection/handed-pins.ts'
export { lookProtection } from './protection/look-protection.ts'
export { type Answered, heedWish, requireOffered, storeProtected } from './protection/offer-protection.ts'
export { findUnparted, protectPeople } from './protection/protect-people.ts'
export { releaseTicked } from './protection/release-ticked.ts'
export { findCovered } from './protection/seal-individu.ts'
export {
  ANSWERS,
  findTickedUsulan,
  recordTicked,
  recordTickedAnswer,
  SECRECY,
  TICKED,
  type TickedUsulan,
} from './protection/ticked-store.ts'
export {
  findUnsettledUnsealed,
  settleUnsealed,
  type Unsealed,
  unsettledRegenciesSql,
} from './protection/unsealed-store.ts'

// Cards, entry codes and the letter of listing
export { openByCode, WAY_IN } from './akses.ts'
export { issueKartu } from './keluarga/kartu.ts'
export { drawQr, linkOf, printSurat, wordsOfSurat } from './surat/print-surat-terdaftar.ts'
export { readSurat, type SignedSurat, suratKeys } from './surat/sign-surat.ts'
export {
  addDesil,
  createSuratTerdaftar,
  findListed,
  giveSurat,
  lookSurat,
  type Surat,
} from './surat/surat-terdaftar.ts'

// Erasure
export { eraseIndividu } from './erasure/erase-individu.ts'
export { ERASED_ID, lockErased } from './erasure/erase-kept-lists.ts'
export { findLosses } from './erasure/find-losses.ts'
export { formatErased } from './erasure/format-erased.ts'
export { eraseUnrecorded } from './files/erase-files.ts'
export { bpjsCell } from './files/erase-in-bpjs.ts'
export { openWithheld } from './files/expire-files.ts'
export { readVillageEffects } from './keluarga/family-counts.ts'
