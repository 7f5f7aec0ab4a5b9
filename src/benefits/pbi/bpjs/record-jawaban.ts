import { isUtf8 } from 'node:buffer'
import { Type } from 'typebox'
import { Value } from 'typebox/value'
import { type Act, type ActDeps, requireTugas, runAct } from '../../../platform/audit/act.ts'
import { enqueue } from '../../../platform/db/jobs/enqueue.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { type Case, defineAct, defineOfficeAct } from '../../../core/perkara/act.ts'
import { Catatan, KodeKabkota, TableField } from '../../../core/perkara/fields.ts'
import { openSentTable, wrongTable } from '../../../core/table/read-table.ts'
import { type Answered, openReading } from '../../../core/table/table-act.ts'
import {
  handAccount,
  handMisnamed,
  handWrong,
  MISNAMED,
  WRONG_ROWS,
  FILE_ACCOUNT,
} from '../../../core/perkara/tell-table.ts'
import {
  ANSWER_FIELD,
  type AnswerRow,
  bpjsAnswerTable,
  readStoredAnswer,
  writeBpjsAnswer,
} from './bpjs-file.ts'
import { insertBpjsFile, openBpjsFile, sidikOf } from './bpjs-store.ts'
import { pbi } from '../steps.ts'
import { noteInsured } from '../note-insured.ts'
import { confirmInsured, insureBeside, releasePlaces } from '../tempat.ts'
import { insertCatatanBantuan } from '../../../core/penduduk/catatan-bantuan.ts'
import { listContrary, withoutContrary } from './contrary-answers.ts'
import { findCases, lookAnswer, readKnownAnswers } from './compare-answers.ts'
import { keepAnswerFile } from './take-back-bpjs.ts'
import { findUnggahan } from '../../../core/perkara/unggahan/unggahan-store.ts'
import { holdLists } from '../../../core/kepesertaan/lock-lists.ts'
import { awaitsBpjsSql } from './deliver-bpjs.ts'
import { endMerged } from '../mutasi/end-merged.ts'
import { requireLetter } from '../../../core/table/checks/require-letter.ts'

/** Job: takes the steps that an uploaded answer of BPJS calls for. */
export const ANSWER_JOB = 'pbi.jawaban'

/** BPJS has done what it was asked, or says why not. */
export const recordJawabanBpjs = defineAct(pbi, 'recordJawabanBpjs', {
  correction: { final: 'jawaban_bpjs' },
  noTask: awaitsBpjsSql,
  ke: { aktif: {}, nonaktif: {}, perlu_perbaikan: { kata: Type.Optional(Catatan) } },
  blocked: ({ rinci }, _act, ke) => (rinci.isMove && ke === 'nonaktif' ? 'pbi.hanya_pindah' : null),
  async write(act, cases) {
    // a mover's place is in the new regency
    const staying = cases.filter(({ perkara }) => !perkara.rinci.isMove)
    for (const [kode_kabkota, own] of Map.groupBy(staying, ({ perkara }) => perkara.kode_kabkota)) {
      const peopleOf = (ke: string) =>
        own
          .filter(({ input }) => input.ke === ke)
          .flatMap(({ perkara }: Pick<Case, 'perkara'>) => perkara.individu_id ?? [])
      const said = { kode_kabkota, tanggal: dateOf(act.now) }
      const [ended, active] = [peopleOf('nonaktif'), peopleOf('aktif')]
      await releasePlaces(act, kode_kabkota, ended)
      // an addition under an unknown quota has no place yet, also when the ministry has joined since
      await insureBeside(
        act,
        kode_kabkota,
        'di_luar',
        active.map((individu_id) => ({ individu_id, perkara_id: null })),
      )
      await confirmInsured(act, kode_kabkota, active, said.tanggal)
      for (const ke of ['nonaktif', 'aktif'] as const) {
        const answered = own.flatMap(({ perkara, input }) => (input.ke === ke ? perkara : []))
        await noteInsured(act, { tanggal: said.tanggal, ke }, answered)
        if (ke === 'nonaktif') await endMerged(act, said, answered)
      }
    }
  },
})

/**
 * An officer uploads BPJS's answer: a table with the columns `acuan`, `nik`, `status` (AKTIF, NONAKTIF, GAGAL) and
 * `keterangan`. Each error has its row and column; unless wrong rows are to be skipped, nothing is then stored. `sidik_bpjs`: the SHA-256 that BPJS
 * gives with the file, if it does. Answers that are recorded already change nothing, and those that are the opposite of what was
 * asked wait for a second human (`jawaban_menunggu`). Problem masukan.tidak_sah.
 */
export const recordBerkasBpjs = defineOfficeAct('peserta', 'recordBerkasBpjs', {
  correction: { by: 'takeBackBpjs' },
  dengan: 'bpjs',
  oleh: ['verifikator', 'kepala_opd', 'admin_kabkota'],
  fields: {
    kode_kabkota: KodeKabkota,
    sidik_bpjs: Type.Optional(Type.String({ pattern: '^[0-9a-fA-F]{64}$' })),
    jawaban_bpjs: TableField,
  },
  hands: Type.Object({
    jawaban_dicatat: Type.Integer(),
    jawaban_menunggu: Type.Optional(Type.Integer()),
    baris_dilewati: Type.Integer(),
    ...MISNAMED,
    ...WRONG_ROWS,
    ...FILE_ACCOUNT,
  }),
  table: { field: ANSWER_FIELD, open: async (act, input) => (await openSent(act, input)).reading },
  preview: async (act, input, sheet) => lookAnswer(act, (await readSent(act, input)).answer, sheet),
  async run(act, input) {
    const { peristiwa_id: berkas_id, kode_kabkota } = input
    const { bytes, isAsItStands, answer } = await readSent(act, input)
    const { rows, misnamed, wrong, account } = answer
    const awaited = rows.filter(({ isAwaited }) => isAwaited)
    const notes = listContrary({ berkas_id, kode_kabkota }, awaited)
    const hasil = {
      jawaban_dicatat: awaited.length - notes.length,
      ...(notes.length > 0 && { jawaban_menunggu: notes.length }),
      baris_dilewati: rows.length - awaited.length + misnamed.length + wrong.length,
      ...handMisnamed(misnamed),
      ...handWrong(wrong),
      ...handAccount(account),
    }
    if (awaited.length === 0) return hasil
    requireLetter(ANSWER_FIELD, input, { count: awaited.length })
    const file = { berkas_id, arah: 'jawaban', jumlah: rows.length, kode_kabkota } as const
    const isi =
      isAsItStands && account.format === 'csv' && isUtf8(bytes) ? bytes.toString() : writeBpjsAnswer(rows)
    if (!(await insertBpjsFile(act, { ...file, isi }, bytes))) return hasil
    await withScope(act, SCOPE.protected, () => insertCatatanBantuan(act, notes))
    await keepAnswerFile(act, { unggahan_id: berkas_id, tindakan: 'recordBerkasBpjs', kode_kabkota }, answer)
    await enqueue(act.tx, { nama: ANSWER_JOB, isi: { berkas_id, kode_kabkota }, key: berkas_id })
    return hasil
  },
})

interface SentAnswer extends Answered {
  kode_kabkota: string
  sidik_bpjs?: string
  jawaban_bpjs: string
}

async function openSent(act: Act, sent: SentAnswer) {
  const { kode_kabkota, sidik_bpjs } = sent
  requireTugas(act, kode_kabkota)
  const bytes = await openSentTable(act, ANSWER_FIELD, sent.jawaban_bpjs)
  if (sidik_bpjs !== undefined && sidik_bpjs.toLowerCase() !== sidikOf(bytes))
    throw wrongTable(ANSWER_FIELD, [['sidik_bpjs', 'galat.sidik']])
  return { bytes, reading: await openReading(act, bytes, bpjsAnswerTable(ANSWER_FIELD), sent) }
}

/** `isAsItStands`: the job, which reads by the headings alone, gets the same rows from the file. */
async function readSent(act: Act, sent: SentAnswer) {
  const { bytes, reading } = await openSent(act, sent)
  // BPJS's answer has the protected among the others: refusing their rows would single them out
  const answer = await withScope(act, SCOPE.protected, () =>
    readKnownAnswers(act, sent.kode_kabkota, reading, ANSWER_FIELD),
  )
  const isAsItStands = sent.bacaan === undefined && reading.layout === null && answer.misnamed.length === 0
  return { answer, bytes, isAsItStands }
}

const Uploaded = Type.Object({ berkas_id: Type.String(), kode_kabkota: Type.String() })

/** Job pbi.jawaban: records the answers of an uploaded file, for the cases that still wait for them. */
export async function runAnswers(setara: ActDeps, sistem: Actor, isi: unknown): Promise<void> {
  if (!Value.Check(Uploaded, isi)) throw new Error('an answer without its file')
  const { berkas_id, kode_kabkota } = isi
  await runAct(setara, { ...sistem, kabkota: kode_kabkota }, async (act) => {
    await holdLists(act, kode_kabkota)
    if ((await findUnggahan(act, berkas_id))?.penarik_id) return
    const { isi: tabel } = await openBpjsFile(act, berkas_id)
    const rows = await withoutContrary(act, isi, await readStoredAnswer(tabel))
    await takeAnswers(act, kode_kabkota, berkas_id, rows)
  })
}

/** Records the answers for the cases that still wait for them, and returns their number. `acuan`: the file or its record. */
export async function takeAnswers(
  act: Act,
  kode_kabkota: string,
  acuan: string,
  rows: readonly AnswerRow[],
): Promise<number> {
  const { rows: sound } = await findCases(act, kode_kabkota, rows)
  const inputs = sound.flatMap(({ perkara_id, ke, keterangan, isAwaited }) => {
    const about = { perkara_id, peristiwa_id: uuidFrom(acuan, perkara_id), acuan }
    if (!isAwaited) return []
    return [ke === 'perlu_perbaikan' ? { ...about, ke, kata: keterangan } : { ...about, ke }]
  })
  // removals first: their places become free for the others
  await recordJawabanBpjs.take(
    act,
    inputs.toSorted((a, b) => Number(a.ke !== 'nonaktif') - Number(b.ke !== 'nonaktif')),
  )
  return inputs.length
}
