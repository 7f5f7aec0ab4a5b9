import { sql } from 'kysely'
import { type Act, getFileStore } from '../../../platform/audit/act.ts'
import { enqueue } from '../../../platform/db/jobs/enqueue.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { LargeFileField, TABLE_FILES } from '../../../core/perkara/fields.ts'
import { defineRecordedAct } from '../../../core/perkara/recorded/pencatatan.ts'
import { requireAnswered } from '../../../core/table/read-table.ts'
import { type Answered, openReading } from '../../../core/table/table-act.ts'
import { listLacking } from '../../../core/table/table-reading.ts'
import { FILE_JOB } from '../enqueue-padan.ts'
import { joinCurrent } from '../pemadanan-store.ts'
import { type FileAnswer, type PlacedRow, placeAnswers } from './place-answers.ts'
import {
  ANSWER_FIELD,
  ANSWER_TABLE,
  type AnswerSheet,
  readAnswerFile,
  wrongFile,
} from './read-answer-file.ts'
import { compareAnswer, markAnswerFile, tellAnswerFile } from './tell-answer-file.ts'
import { say } from '../../../platform/lib/language.ts'
import { formatTanggal } from '../../../core/periode/calendar.ts'
import { lookComparison, summarizeRows } from '../../../core/perkara/unggahan/compared-rows.ts'
import { insertUnggahan } from '../../../core/perkara/unggahan/unggahan-store.ts'
import { findCurrent } from './take-back-padan.ts'

interface SentFile extends Answered {
  peristiwa_id: string
  berkas_padan: string
  tanggal_dokumen: string
}

/**
 * Two officers record the file in which the local civil registry office answers a list. Both see first how it was understood.
 * The answers that the head has confirmed are kept, and a job gives them their effect (apply-berkas-padan.ts). Problems:
 * pemadanan.berkas_sudah, pemadanan.tanpa_jawaban.
 */
export const recordBerkasPadan = defineRecordedAct('pemadanan', 'recordBerkasPadan', {
  correction: { by: 'takeBackPadan' },
  pihak: 'dukcapil',
  fields: { [ANSWER_FIELD]: LargeFileField(TABLE_FILES, 'rewritten') },
  table: { field: ANSWER_FIELD, open: openSent },
  // who signs sees the preview with it, and signs these very answers
  tanda: async (act, input) => ({ jawaban: JSON.stringify((await readSent(act, input)).answers) }),
  async preview(act, input, sheet) {
    const { sheets, placed, answers } = await readSent(act, input)
    if (sheet) markAnswerFile(sheet, placed)
    return [
      ...(await lookComparison(act, summarizeRows(placed.flatMap(compareAnswer)))),
      ...tellAnswerFile(sheets, placed, await countUnanswered(act, answers)),
    ]
  },
  async run(act, input) {
    const { peristiwa_id: pencatatan_id, berkas_padan: berkas } = input
    const kode_kabkota = act.actor.kabkota.slice(0, 4)
    if ((await findRecorded(act, berkas)) === pencatatan_id) return
    const { placed, answers } = await readSent(act, input)
    if (answers.length === 0) throw new Problem('pemadanan.tanpa_jawaban')
    const row = { pencatatan_id, berkas, jawaban: answers, jumlah: answers.length, kode_kabkota }
    await insertRows(act.tx, 'padan_berkas', [row])
    await insertUnggahan(act, {
      unggahan_id: pencatatan_id,
      tindakan: 'recordBerkasPadan',
      judul: say('unggahan.padan.judul', {
        hari: formatTanggal(input.tanggal_dokumen),
        jumlah: answers.length,
      }),
      semula: await findCurrent(act, kode_kabkota, answers),
      diulang: placed.flatMap(
        ({ outcome, person }) => (outcome === 'sudah_tercatat' && person?.individu_id) || [],
      ),
      kode_kabkota,
    })
    await enqueue(act.tx, { nama: FILE_JOB, isi: { pencatatan_id, kode_kabkota }, key: pencatatan_id })
  },
})

async function openSent(act: Act, sent: Pick<SentFile, 'berkas_padan' | 'bacaan'>) {
  const bytes = await getFileStore(act).get(sent.berkas_padan)
  if (!bytes) throw wrongFile('galat.padan_kolom')
  return openReading(act, bytes, ANSWER_TABLE, sent)
}

async function readSent(
  act: Act,
  sent: SentFile,
): Promise<{ sheets: AnswerSheet[]; placed: PlacedRow[]; answers: FileAnswer[] }> {
  const { peristiwa_id, berkas_padan, tanggal_dokumen: tanggal } = sent
  const recorded = await findRecorded(act, berkas_padan)
  if (recorded !== null && recorded !== peristiwa_id) throw new Problem('pemadanan.berkas_sudah')
  const reading = await openSent(act, sent)
  const sheets = await readAnswerFile(reading)
  const isEmpty = sheets.every(({ columns }) => columns.length === 0)
  if (isEmpty || listLacking(reading).length === 0) requireAnswered(reading, ANSWER_TABLE)
  if (isEmpty) throw wrongFile('galat.padan_kolom')
  const placed = await placeAnswers(act, sheets, { kode_kabkota: act.actor.kabkota.slice(0, 4), tanggal })
  const answers = placed.flatMap(({ outcome }) => (typeof outcome === 'string' ? [] : [outcome]))
  return { sheets, placed, answers }
}

/** The record that this file came with, or null. */
async function findRecorded({ tx }: Act, berkas: string): Promise<string | null> {
  const { rows } = await sql<{ pencatatan_id: string }>`
    select pencatatan_id from padan_berkas where berkas = ${berkas}`.execute(tx)
  return rows[0]?.pencatatan_id ?? null
}

/** People of the newest list about whom neither this file nor an earlier one says anything. A cut-off file shows here. */
async function countUnanswered({ tx, actor }: Act, answers: readonly FileAnswer[]): Promise<number> {
  const kode_kabkota = actor.kabkota.slice(0, 4)
  const { rows } = await sql<{ individu_id: string }>`
    select distinct d.individu_id from padan_daftar d
    ${joinCurrent('d')}
    where d.kode_kabkota = ${kode_kabkota} and (s.diperiksa_pada is null or s.diperiksa_pada < d.waktu)
      and d.waktu = (select max(waktu) from padan_daftar where kode_kabkota = ${kode_kabkota})`.execute(tx)
  const answered = new Set(answers.map(({ individu_id }) => individu_id))
  return rows.filter(({ individu_id }) => !answered.has(individu_id)).length
}
