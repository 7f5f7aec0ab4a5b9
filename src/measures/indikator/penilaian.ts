import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { uuid7 } from '../../platform/lib/uuid.ts'
import { periodeOf } from '../../core/periode/wib.ts'
import type { PerkaraRow } from '../../core/perkara/perkara-store.ts'
import { startOf } from './rows/month.ts'
import { enqueueRecount } from '../../core/kepesertaan/enqueue-recount.ts'

/** The scorecard's questions, in their order: did the aid arrive, in full, on time, and could it be used? */
export const QUESTIONS = ['sampai', 'utuh', 'tepat_waktu', 'berguna'] as const
export type Question = (typeof QUESTIONS)[number]

/** Null: not answered, or not known. */
export type Answers = Readonly<Record<Question, boolean | null>> & { sampai: boolean }

export interface Penilaian {
  program: string
  /** The family whose place it is; null for aid to one person. */
  keluarga_id: string | null
  answers: Answers
  kanal: 'web' | 'sms'
}

/**
 * Stores what a recipient says about their own aid, in the session of their case. It changes nobody's aid. Of aid that has not arrived
 * nothing more is kept. The same answers again in one month are stored once.
 */
export async function recordPenilaian(act: Act, perkara: PerkaraRow, said: Penilaian): Promise<void> {
  const { perkara_id, kode_desa, kode_kabkota } = perkara
  const { program, keluarga_id, kanal } = said
  const answers: Answers = said.answers.sampai
    ? said.answers
    : { sampai: false, utuh: null, tepat_waktu: null, berguna: null }
  const { rows } = await sql<Answers & { urutan: number }>`
    select sampai, utuh, tepat_waktu, berguna, urutan from penilaian
    where perkara_id = ${perkara_id} and kode_kabkota = ${kode_kabkota} and program = ${program}
      and waktu >= ${startOf({ periode: periodeOf(act.now) })}
    order by urutan desc limit 1`.execute(act.tx)
  const [last] = rows
  if (last && QUESTIONS.every((one) => last[one] === answers[one])) return
  const whose = { keluarga_id, individu_id: keluarga_id === null ? perkara.individu_id : null }
  const row = {
    penilaian_id: uuid7(act.now),
    urutan: (last?.urutan ?? 0) + 1,
    program,
    perkara_id,
    kanal,
    boleh_dialihkan: true,
    kode_desa,
    kode_kabkota,
  }
  await insertRows(act.tx, 'penilaian', [{ ...row, ...whose, ...answers }])
  if (!answers.sampai) await enqueueRecount(act, kode_kabkota, 'aduan')
  await recordAudit(act, {
    jenis: 'penilaian.record',
    kode_kabkota,
    subject_id: perkara.individu_id,
    perkara_id,
    isi: { program, kanal },
  })
}
