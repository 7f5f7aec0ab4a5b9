import { Type } from 'typebox'
import { type Act, getFileStore } from '../../../platform/audit/act.ts'
import { LargeFileField, KodeKabkota, TABLE_FILES } from '../../../core/perkara/fields.ts'
import { defineRecordedAct } from '../../../core/perkara/recorded/pencatatan.ts'
import { wrongTable } from '../../../core/table/read-table.ts'
import { type Answered, openReading } from '../../../core/table/table-act.ts'
import {
  handAccount,
  handMisnamed,
  handWrong,
  MISNAMED,
  WRONG_ROWS,
  FILE_ACCOUNT,
} from '../../../core/perkara/tell-table.ts'
import { bpjsAnswerTable } from './bpjs-file.ts'
import { takeAnswers } from './record-jawaban.ts'
import { lookAnswer, readKnownAnswers } from './compare-answers.ts'
import { keepAnswerFile } from './take-back-bpjs.ts'
import { findUnggahan } from '../../../core/perkara/unggahan/unggahan-store.ts'
import { requireLetter } from '../../../core/table/checks/require-letter.ts'

const FIELD = 'berkas_jawaban_bpjs'

/**
 * Two officers record the file with which a BPJS that is not on this installation answered. It has the columns of `recordBerkasBpjs`.
 * Its wrong rows are treated as there; answers that are recorded already change nothing. Problem masukan.tidak_sah.
 */
export const recordDaftarBpjs = defineRecordedAct('peserta', 'recordDaftarBpjs', {
  correction: { by: 'takeBackBpjs' },
  pihak: 'bpjs',
  fields: { kode_kabkota: KodeKabkota, [FIELD]: LargeFileField(TABLE_FILES, 'rewritten') },
  hands: Type.Object({
    jawaban_dicatat: Type.Integer(),
    baris_dilewati: Type.Integer(),
    ...MISNAMED,
    ...WRONG_ROWS,
    ...FILE_ACCOUNT,
  }),
  table: { field: FIELD, open: openAnswers },
  preview: async (act, input, sheet) => lookAnswer(act, await readAnswers(act, input), sheet),
  async check(act, input) {
    const { rows } = await readAnswers(act, input)
    // cases may move on before the head confirms, and she can't change the figure
    if (!act.isSeconded)
      requireLetter(FIELD, input, { count: rows.filter(({ isAwaited }) => isAwaited).length })
  },
  async run(act, input) {
    const { peristiwa_id: unggahan_id, kode_kabkota } = input
    const answer = await readAnswers(act, input)
    const { rows, misnamed, wrong, account } = answer
    // a confirmation that is sent again must not revive a file that was taken back
    const fresh = (await findUnggahan(act, unggahan_id)) ? [] : rows
    await keepAnswerFile(act, { unggahan_id, tindakan: 'recordDaftarBpjs', kode_kabkota }, answer)
    const jawaban_dicatat = await takeAnswers(act, kode_kabkota, unggahan_id, fresh)
    const baris_dilewati = rows.length - jawaban_dicatat + misnamed.length + wrong.length
    return {
      jawaban_dicatat,
      baris_dilewati,
      ...handMisnamed(misnamed),
      ...handWrong(wrong),
      ...handAccount(account),
    }
  },
})

interface SentFile extends Answered {
  kode_kabkota: string
  [FIELD]: string
}

async function openAnswers(act: Act, sent: SentFile) {
  const bytes = await getFileStore(act).get(sent[FIELD])
  if (!bytes) throw wrongTable(FIELD, [[FIELD, 'galat.kolom_bpjs']])
  return openReading(act, bytes, bpjsAnswerTable(FIELD), sent)
}

async function readAnswers(act: Act, sent: SentFile) {
  const read = await readKnownAnswers(act, sent.kode_kabkota, await openAnswers(act, sent), FIELD)
  if (read.rows.length + read.misnamed.length === 0) throw wrongTable(FIELD, [[FIELD, 'galat.kolom_bpjs']])
  return read
}
