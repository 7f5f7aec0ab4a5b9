// Village meetings, home visits and desk verification: what other folders may use.

// Steps, and their checks
export { USULAN_VERIFICATION } from './case-acts.ts'
export { updateHolds } from './hold-usulan.ts'
export { Kriteria, recordCopiedVisit, recordVerifikasiLapangan } from './record-verifikasi-lapangan.ts'
export { insertVerifikasi, isVisitedSinceSql, lastMeetingSql } from './verifikasi-store.ts'
export { type Kunjungan, KunjunganList, Refusal, requirePast, visitToday } from './verifikasi.ts'
export { requireGrounds, requireOutsideReport } from './verify-usulan.ts'

// Showing a verification
export { findFamilyRefusals, findRefusalsIn } from './family-refusals.ts'
export { lineOrang, readLines } from './line-orang.ts'
export { lookFamilyRefusal } from './look-family-refusal.ts'
export { lookHeld, lookRefusedSince } from './look-held.ts'
export { lookVerifikasi } from './look-verifikasi.ts'
export { findQueueMarks, type Mark, MARKS } from './marks.ts'

// Village meetings
export { NEW_MEETING } from './musyawarah/look-musyawarah.ts'
export { getMusyawarah } from './musyawarah/musyawarah-store.ts'

// Planning visits
export { compareAddress } from './kunjungan/address-order.ts'
export { handOverVisits } from './kunjungan/assign-visits.ts'
export { type CaseVisit, findVisitPositions } from './kunjungan/find-positions.ts'
export { missVisit } from './kunjungan/miss-visit.ts'
export { findTries, VISIT_OF } from './kunjungan/visit-people.ts'
export { findVisitVillages, type VisitVillage, WAITING } from './kunjungan/visit-villages.ts'

// What a visit found, and its follow-up
export { recordSenderAnswer } from './kunjungan/exclude-sender.ts'
export { recordVisitFacts } from './kunjungan/record-visit-facts.ts'
export { lookFotoKiriman, lookTemuan } from './kunjungan/look-temuan.ts'
export {
  FINDING_PAGE,
  formatFinding,
  formatState,
  linkFinding,
  lookAbsence,
  lookFamilyFindings,
  onePerGroup,
} from './kunjungan/look-tindak-lanjut.ts'
export { createPositionCell, readPosition } from './kunjungan/position-cell.ts'
export {
  findAdvice,
  findPictured,
  findPlaced,
  findTitikBulk,
  hasTemuanSql,
  insertTemuan,
  listTitikBulk,
  readTemuan,
  type Temuan,
  type TemuanContent,
  type TitikRumah,
} from './kunjungan/temuan-store.ts'
export {
  absentPeopleSql,
  endTindakLanjut,
  findAbsent,
  type FindingContent,
  hasTindakLanjutSql,
  insertTindakLanjut,
  isAbsentSql,
  listTindakLanjut,
  listWaiting,
  lockFindings,
  type NewTindakLanjut,
  type TindakLanjut,
} from './kunjungan/tindak-lanjut-store.ts'

// Appointments, and the needs of who is visited
export { requireSearchStands } from './pertemuan/held-refusal.ts'
export { formatJanji, hideMeeting } from './pertemuan/look-pertemuan.ts'
export { confirmNeeds, MEETING, recordMeetings } from './pertemuan/record-meetings.ts'
export { requireSearched, whyRefusalWaits, whyUnheard } from './pertemuan/unmet-needs.ts'
export { lookApproach } from './kunjungan/record-arahan.ts'
export { type DtsenFindings, type DtsenSubject, readDtsenAnswers } from './kunjungan/dtsen-answers.ts'
export type { DtsenAnswers } from './kunjungan/temuan-store.ts'
export { findAgreedCases, findUntypedCases } from './musyawarah/musyawarah-names.ts'
