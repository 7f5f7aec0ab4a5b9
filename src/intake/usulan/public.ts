// Proposals to list a person: what other folders may use.

// The kind of case, and its steps
export { USULAN_INTAKE } from './case-acts.ts'
export { REFUSED } from './citizen.ts'
export type { Usulan } from './details.ts'
export { completeUsulan, listUsulan, skipMusyawarah, withdrawUsulan } from './small-acts.ts'
export { BEFORE_DAERAH, usulan } from './steps.ts'

// Making a proposal
export { type Declared, declareUsulan } from './declare-usulan.ts'
export { describeCover, type Described, enterIndividu, newIndividuOf } from './enter-individu.ts'
export { proposeIndividu, type UsulIndividu } from './propose-individu.ts'
export { submitLapangan } from './submit-lapangan.ts'
export { submitPendataan } from './submit-pendataan.ts'
export { submitUsulan } from './submit-usulan.ts'
export { writeForm } from './write-form.ts'

// Reading a proposal
export { namesProgram, splitPrograms } from './family-program.ts'
export {
  asksForAidSql,
  asksForSql,
  countAwaitingRegent,
  findAskedPrograms,
  findAskingFor,
  findOpenlyAsked,
  findOpenRequest,
  findOpenSenders,
  findProgramsInStatus,
  findReceiptLines,
  type Proposed,
} from './find-asked.ts'
export {
  BPJS_REQUEST,
  DESIL_REQUEST,
  findUsulanRequests,
  isVillageRequestSql,
  joinRequests,
  type UsulanRequest,
  VILLAGE_REQUESTS,
} from './requests.ts'
export { DECIDERS, lookUsulan, suggestRefusalWords } from './look-usulan.ts'

// Proposals that came from a file
export {
  findImportedCases,
  findImportedRows,
  findMessages,
  findOpenAmong,
  findOpenListings,
  findProposingImports,
  type OpenUsulan,
} from './find-imported.ts'

// Its photos
export { deleteOldFoto, FOTO_JOB } from './foto-jobs.ts'
export { addFoto, type Foto, fotoIdsSql, listFoto, openFoto, readFoto } from './foto-store.ts'

// The appointment for a visit
export {
  findPertemuan,
  insertPertemuan,
  type Janji,
  type Pertemuan,
  type Stored,
} from './pertemuan/pertemuan-store.ts'
export { findComing, findTold } from './pertemuan/read-janji.ts'

// Anomalies, such as a NIK that somebody else holds
export {
  type Anomali,
  closeAnomaliOfCase,
  closeAnomaliOfPeople,
  countHardAnomali,
  endAnomali,
  findAnomali,
  hasOpenAnomaliSql,
} from './anomali-store.ts'
export { enqueueKlaim, FOR_TEAM, markSecondHolders, PEMADANAN_KLAIM } from './record-nik-elsewhere.ts'
export { skipVisit } from './submit-pendataan.ts'
export { UNTYPED_SHEET } from './record-typing.ts'
export { describeTypedUsulan, lookTyping } from './typed-usulan.ts'
