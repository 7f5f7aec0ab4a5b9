import { sql } from 'kysely'
import { Type } from 'typebox'
import { type Act, getFileStore, requireTugas } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { enqueue } from '../../platform/db/jobs/enqueue.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { findPerson } from '../../records/individu/public.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { readDesilCell } from '../../core/penduduk/desil.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { LargeFileField, TABLE_FILES, Tanggal, Uuid } from '../../core/perkara/fields.ts'
import { requireAnswered } from '../../core/table/read-table.ts'
import type { Answered } from '../../core/table/table-act.ts'
import type { Reading } from '../../core/table/table-reading.ts'
import { ANSWER_FIELD, answerTable, type Column, openAnswer } from './answer-table.ts'
import { compareFile, compareTyped } from './compare-jawaban.ts'
import { findById } from './find-people.ts'
import { JAWABAN_JOB, type Jawaban, MINISTRY_PROGRAMS } from './jawaban.ts'
import { getJawaban } from './jawaban-store.ts'
import type { Row } from './read-rows.ts'
import { todayOf } from '../../core/periode/local-day.ts'
import { markAnswer } from './mark-answer.ts'

const ProgramField = Type.String({ pattern: '^[A-Z][A-Z0-9_]+$', maxLength: 24 })
/** A larger file is compared by a job, so that no request waits for it. */
const BYTES_AT_ONCE = 200_000

/**
 * Takes the ministry's file and compares it with the register. Nothing changes until two officers record it (`recordJawaban`).
 * Problems: masukan.tidak_sah; jawaban.sudah_dicatat.
 */
export const checkJawaban = defineOfficeAct('jawaban', 'checkJawaban', {
  correction: { final: 'tanpa_ubah' },
  oleh: ['verifikator'],
  pihak: 'kementerian',
  fields: {
    cakupan: Type.Enum(['lengkap', 'sebagian']),
    program_jawaban: ProgramField,
    wilayah: Type.String({ pattern: '^[0-9]{4}([0-9]{2}([0-9]{4})?)?$' }),
    tanggal_jawaban: Tanggal,
    berkas_jawaban: LargeFileField(TABLE_FILES, 'rewritten'),
  },
  table: { field: ANSWER_FIELD, open: openSent },
  async preview(act, input, sheet) {
    if (sheet) await markAnswer(act, sheet, describeUnstored(act, input), await openSent(act, input))
    return []
  },
  async run(act, input) {
    const reading = await openSent(act, input)
    const sent = { ...describeSent(input), bacaan: reading.answers }
    requireAnswered(reading, answerTable(sent))
    const jawaban = await createJawaban(act, sent)
    if (!jawaban) return
    await requireUnrecorded(act, jawaban)
    const { kode_kabkota } = jawaban
    const bytes = await getFileStore(act).measure(input.berkas_jawaban)
    if (bytes <= BYTES_AT_ONCE) await compareFile(act, jawaban)
    else await enqueue(act.tx, { nama: JAWABAN_JOB, isi: { kode_kabkota }, key: kode_kabkota })
  },
})

interface SentFile extends Answered {
  peristiwa_id: string
  cakupan: Jawaban['cakupan']
  program_jawaban: string
  wilayah: string
  tanggal_jawaban: string
  berkas_jawaban: string
}

async function openSent(act: Act, sent: SentFile): Promise<Reading<Column>> {
  const program = sent.program_jawaban
  requireScope(act, { program, kode_wilayah: sent.wilayah, tanggal: sent.tanggal_jawaban })
  return openAnswer(act, sent.berkas_jawaban, { ...sent, program })
}

function describeSent(input: SentFile): Sent {
  return {
    jawaban_id: input.peristiwa_id,
    cakupan: input.cakupan,
    program: input.program_jawaban,
    kode_wilayah: input.wilayah,
    tanggal: input.tanggal_jawaban,
    berkas: input.berkas_jawaban,
    bacaan: input.bacaan ?? null,
  }
}

/** The answer as `createJawaban` would store it. */
function describeUnstored({ now }: Act, input: SentFile): Jawaban {
  return {
    ...describeSent(input),
    tahap: 'dibandingkan',
    galat: null,
    ringkasan: null,
    jumlah: 0,
    urutan_dilihat: null,
    urutan: null,
    versi: null,
    kursor: 0,
    pencatatan_id: null,
    pembatal_id: null,
    waktu: now,
    kode_kabkota: input.wilayah.slice(0, 4),
  }
}

const MARK_OF = { menerima: 'ikut', ditolak: 'ditolak', berhenti: 'tidak' } as const

/** The same for one person's answer, typed from the ministry's screen. Problem individu.tidak_ada. */
export const typeJawaban = defineOfficeAct('jawaban', 'typeJawaban', {
  correction: { final: 'tanpa_ubah' },
  oleh: ['verifikator'],
  pihak: 'kementerian',
  fields: {
    individu_id: Uuid,
    perkara_id: Type.Optional(Uuid),
    program_jawaban: ProgramField,
    isi_jawaban: Type.Enum(['menerima', 'ditolak', 'berhenti']),
    kata_kementerian: Type.Optional(Type.String({ maxLength: 1_000 })),
    desil_jawaban: Type.Optional(Type.Integer({ minimum: 1, maximum: 10 })),
    desil_sampai: Type.Optional(Type.Integer({ minimum: 1, maximum: 10 })),
    tanggal_jawaban: Tanggal,
  },
  async run(act, { peristiwa_id, perkara_id, program_jawaban: program, tanggal_jawaban: tanggal, ...typed }) {
    const { individu_id, kode_kabkota } = await findPerson(act, typed.individu_id)
    const [person] = await findById(act, kode_kabkota, [individu_id])
    if (!person) throw new Problem('individu.tidak_ada')
    const kode_wilayah = person.kode_desa
    const jawaban = await createJawaban(act, {
      jawaban_id: peristiwa_id,
      cakupan: 'satu',
      program,
      kode_wilayah,
      tanggal,
      berkas: null,
      bacaan: null,
    })
    const row: Row = {
      baris: null,
      nik: '',
      no_kk: '',
      nama_lengkap: '',
      tanggal_lahir: '',
      kode_desa: '',
      desil: typedDesil(typed),
      mark: MARK_OF[typed.isi_jawaban],
      kata: typed.kata_kementerian ?? '',
    }
    if (jawaban) await compareTyped(act, jawaban, { row, person, perkara_id })
  },
})

type Sent = Pick<
  Jawaban,
  'jawaban_id' | 'cakupan' | 'program' | 'kode_wilayah' | 'tanggal' | 'berkas' | 'bacaan'
>

/** Null: the same form was sent before. */
async function createJawaban(act: Act, sent: Sent): Promise<Jawaban | null> {
  const { jawaban_id, cakupan, program, kode_wilayah, tanggal } = sent
  requireScope(act, sent)
  const kode_kabkota = kode_wilayah.slice(0, 4)
  const row = { ...sent, petugas_id: act.actor.petugas_id, kode_kabkota }
  if ((await insertRows(act.tx, 'jawaban_kementerian', [row], sql`do nothing`)) === 0) return null
  const isi = { cakupan, jawaban_id, program, tanggal }
  await recordAudit(act, { jenis: 'jawaban.check', kode_kabkota, subject_id: null, isi })
  return getJawaban(act, jawaban_id)
}

function requireScope(
  act: Act,
  { program, kode_wilayah, tanggal }: Pick<Sent, 'program' | 'kode_wilayah' | 'tanggal'>,
): void {
  requireTugas(act, kode_wilayah)
  if (tanggal > todayOf(act))
    throw new Problem('masukan.tidak_sah', {}, undefined, { tanggal_jawaban: 'galat.belum_tiba' })
  if (MINISTRY_PROGRAMS.every((one) => one.program !== program))
    throw new Problem('masukan.tidak_sah', {}, undefined, { program_jawaban: 'galat.enum' })
}

/** The same file, scope and day count once, unless the first record was taken back. */
export async function requireUnrecorded(act: Act, jawaban: Jawaban): Promise<void> {
  const { berkas, cakupan, program, kode_wilayah, tanggal, kode_kabkota } = jawaban
  const { rows } = await sql`select jawaban_id from jawaban_kementerian
    where berkas = ${berkas ?? ''} and cakupan = ${cakupan} and program = ${program} and kode_wilayah = ${kode_wilayah}
      and tanggal = ${tanggal} and kode_kabkota = ${kode_kabkota} and tahap in ('dicatat', 'selesai')`.execute(
    act.tx,
  )
  if (rows.length > 0) throw new Problem('jawaban.sudah_dicatat')
}

/** The tenth or the range, as a file would write it. Problem masukan.tidak_sah for an end that fits no beginning. */
function typedDesil({
  desil_jawaban,
  desil_sampai,
}: {
  desil_jawaban?: number
  desil_sampai?: number
}): string {
  if (desil_sampai === undefined) return String(desil_jawaban ?? '')
  const range = `${desil_jawaban ?? ''}-${desil_sampai}`
  if (!readDesilCell(range)) throw new Problem('masukan.tidak_sah', { isian: 'desil_sampai' })
  return range
}
