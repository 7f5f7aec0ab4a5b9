import { Type } from 'typebox'
import { type Act, getFileStore } from '../../platform/audit/act.ts'
import { FileField, KodeKabkota, TABLE_FILES } from '../../core/perkara/fields.ts'
import { defineRecordedAct } from '../../core/perkara/pencatatan.ts'
import { wrongTable } from '../../core/perkara/read-table.ts'
import { handAccount, RINCIAN } from '../../core/perkara/tell-table.ts'
import { readBpjsAnswer, tellBpjsAnswer } from './bpjs-file.ts'
import { findWaiting, takeAnswers } from './record-jawaban.ts'

const FIELD = 'berkas_jawaban_bpjs'

/**
 * Two officers record the file with which a BPJS that is not on this installation answered. It has the columns of `recordBerkasBpjs`.
 * With one error nothing is stored; answers that are recorded already change nothing. Problem masukan.tidak_sah.
 */
export const recordDaftarBpjs = defineRecordedAct('peserta', 'recordDaftarBpjs', {
  correction: { final: 'jawaban_bpjs' },
  pihak: 'bpjs',
  fields: { kode_kabkota: KodeKabkota, [FIELD]: FileField(TABLE_FILES, 'rewritten') },
  hands: Type.Object({ jawaban_dicatat: Type.Integer(), baris_dilewati: Type.Integer(), ...RINCIAN }),
  async preview(act, input) {
    const answer = await readAnswers(act, input[FIELD])
    return tellBpjsAnswer(answer, await findWaiting(act, input.kode_kabkota, answer.rows, FIELD))
  },
  async check(act, input) {
    await findWaiting(act, input.kode_kabkota, (await readAnswers(act, input[FIELD])).rows, FIELD)
  },
  async run(act, input) {
    const { rows, account } = await readAnswers(act, input[FIELD])
    const jawaban_dicatat = await takeAnswers(act, input.kode_kabkota, input.peristiwa_id, rows)
    return { jawaban_dicatat, baris_dilewati: rows.length - jawaban_dicatat, ...handAccount(account) }
  },
})

async function readAnswers(act: Act, berkas: string) {
  const bytes = await getFileStore(act).get(berkas)
  const answer = bytes && (await readBpjsAnswer(bytes, FIELD))
  if (!answer?.rows.length) throw wrongTable(FIELD, [[FIELD, 'galat.kolom_bpjs']])
  return answer
}
