// File imports: what other folders may use.

// Running an import
export { describeImpor } from './describe-impor.ts'
export { handOverFiles } from './hand-over-impor.ts'
export { checkUsulan, imporUsulan, type ImporUsulanInput, type ImporUsulanReport } from './impor-usulan.ts'
export { mayTake, NO_SOURCE, PAYMENTS_FORM } from './lead-impor.ts'
export { imporRegister } from './register/impor-register.ts'
export { mayImport } from './run-impor.ts'
export { createImporFiles } from './store/impor-files.ts'
export type { ImporDeps } from './store/impor-run.ts'

// Reading a file as an import does
export { accountOf, toTableAccount } from './account/account.ts'
export type { PersonRecord } from './read/guard-answers.ts'
export { arrangeColumns } from './read/layout/arrange-cells.ts'
export { layOut, type Layout } from './read/layout/lay-out.ts'
export { arrangeRecords } from './read/open-file.ts'
export { Tally } from './read/tally.ts'
export type { Kode } from './read/values/codes.ts'
export { CODED, isWordColumn } from './read/values/word-columns.ts'
export { choicesOf, type WordMap } from './read/values/words.ts'
export { findSheets, isAnswer, pickAnswers } from './susunan/apply-answers.ts'
export { ACCEPTS } from './susunan/ask-program.ts'
export { guessSusunan } from './susunan/guess-susunan.ts'
export type { Said } from './susunan/propose-susunan.ts'

// What an import has stored or holds back
export { listUnsettled } from './compare/unsettled.ts'
export { findImportNames, findNamingFiles, findOpenImport } from './find-files.ts'
export { lookHeldFile } from './look-held-file.ts'
export { isFamilyAid } from './register/aid.ts'
export { enqueueRecipients } from './register/list-recipients.ts'
export { writeOpensid } from './register/opensid.ts'
export { readPeople } from './register/read-people.ts'
export { requireHandedOver } from './result-store.ts'
export { findHeldFiles, findUnconfirmedUsulan } from './store/held-files.ts'
export { findImpor } from './store/impor-store.ts'
export { fileOf } from './store/row-ids.ts'
export { IDLE_JOB } from './take-back/close-opened.ts'
export { findProtected } from './take-back/find-kept.ts'

// Faults in stored records
export { CATALOGUE } from './check/catalogue.ts'
export { recheckAnomali, tellAnomali } from './check/recheck-anomali.ts'
export { findPeopleAnomali, recheckPeople } from './check/recheck-people.ts'
export { openNames } from './mend/tell-ralat.ts'

// Differences between a file and the register
export { decideEvents } from './beda/decide-events.ts'
export { decideGroup } from './beda/decide-group.ts'
export {
  bedaWork,
  chooseBeda,
  type EventRows,
  isUndoneByHand,
  lookBeda,
  MOST_EVENTS,
} from './beda/look-beda.ts'
export { absentWork } from './beda/look-gone.ts'
export { aboutGroup, groupsWork } from './beda/look-groups.ts'
export {
  findFileDeaths,
  findListedRecipients,
  findNamedRecipients,
  type StoredBeda,
  undecidedGoneSql,
} from './compare/beda-store.ts'
export { closeAgreed } from './compare/close-agreed.ts'
export type { Values } from './compare/beda.ts'
export { listFields, WAITING } from './compare/field-states.ts'
export { changeDwelling, isOfDwelling } from './register/dwelling.ts'

// Erasing a person in imported files
export { eraseInImports, listImports, readOwnRows } from './erase-in-imports.ts'
