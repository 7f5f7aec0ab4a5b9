// Monthly batches and the regent’s letter: what other folders may use.

// Batches
export { BATCH_KINDS } from './batch/batch-kinds.ts'
export { KELAYAKAN_BATCH, USULAN_BATCH } from './batch/batch-steps.ts'
export { warnUnasked } from './batch/look-ready.ts'
export { isReadySql } from './batch/read-batch.ts'
export { isUnaskedSql, UNFINISHED } from './batch/unfinished.ts'
export {
  type BatchAsk,
  findEndorsedBatch,
  findLastEndorsedMonth,
  findOfMonth,
  hasPenandatanganSql,
  type PengesahanRow,
} from './pengesahan-store.ts'
export {
  type Butir,
  hashButir,
  KEGIATAN_PENGESAHAN,
  type KegiatanPengesahan,
  LETTER_READERS,
  nameOfKegiatan,
} from './pengesahan.ts'
export { countNamed, isSignatory, peopleOfListSql } from './read-listed.ts'
export { findOnTheirWay, findShown } from './shown-status.ts'

// The letter and its annex
export { defineLampiran } from './surat/export-lampiran.ts'
export { findAnnexParts, type Lampiran } from './surat/print-lampiran.ts'

// Whose turn it is in the month
export {
  closeOfList,
  findFreezeTurns,
  findLetterTurns,
  freezeHref,
  type FreezeTime,
  freezeTimeOf,
  lookDelayed,
  systemFreezeOf,
} from './letter-work.ts'
export { defineMonthWork, MONTH_PAGE, type MonthTurn, turnOf } from './month-turn.ts'

// What may be handed to the ministry
export { ENDORSED_USULAN, isDeclined, isUndelivered, RENEWING } from './hand-over-state.ts'
export { isForMinistry, lastSetuju, mayLeave } from './izin-store.ts'
