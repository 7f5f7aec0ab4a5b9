import { Type } from 'typebox'
import { type Act, getFileStore } from '../../platform/audit/act.ts'
import { FileField, KodeKabkota, TABLE_FILES } from '../../core/perkara/fields.ts'
import { defineRecordedAct } from '../../core/perkara/pencatatan.ts'
import { wrongTable } from '../../core/table/read-table.ts'
import { type Answered, openReading } from '../../core/table/table-act.ts'
import { handAccount, handWrong, WRONG_ROWS, RINCIAN } from '../../core/perkara/tell-table.ts'
import { bpjsAnswerTable, tellBpjsAnswer } from './bpjs-file.ts'
import { readKnownAnswers, takeAnswers } from './record-jawaban.ts'

const FIELD = 'berkas_jawaban_bpjs'

/**
 * Two officers record the file with which a BPJS that is not on this installation answered. It has the columns of `recordBerkasBpjs`.
 * Its wrong rows are treated as there; answers that are recorded already change nothing. Problem masukan.tidak_sah.
 */
export const recordDaftarBpjs = defineRecordedAct('peserta', 'recordDaftarBpjs', {
  correction: { final: 'jawaban_bpjs' },
  pihak: 'bpjs',
  fields: { kode_kabkota: KodeKabkota, [FIELD]: FileField(TABLE_FILES, 'rewritten') },
  hands: Type.Object({
    jawaban_dicatat: Type.Integer(),
    baris_dilewati: Type.Integer(),
    ...WRONG_ROWS,
    ...RINCIAN,
  }),
  table: { field: FIELD, open: openAnswers },
  async preview(act, input) {
    const { answer, waiting } = await readAnswers(act, input)
    return tellBpjsAnswer(answer, waiting)
  },
  async check(act, input) {
    await readAnswers(act, input)
  },
  async run(act, input) {
    const { rows, wrong, account } = (await readAnswers(act, input)).answer
    const jawaban_dicatat = await takeAnswers(act, input.kode_kabkota, input.peristiwa_id, rows)
    const baris_dilewati = rows.length - jawaban_dicatat + wrong.length
    return { jawaban_dicatat, baris_dilewati, ...handWrong(wrong), ...handAccount(account) }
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
  if (read.answer.rows.length === 0) throw wrongTable(FIELD, [[FIELD, 'galat.kolom_bpjs']])
  return read
}
