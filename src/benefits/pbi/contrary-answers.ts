import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { isUndecidedSql, type NewCatatanBantuan } from '../../core/penduduk/catatan-bantuan.ts'
import type { AnswerRow } from './bpjs-file.ts'
import { isRemoval } from './held-rows.ts'

// One officer uploads BPJS's answer. A row that says what was asked for counts at once. One that says the opposite would give or
// take insurance by that one hand, so it waits for a second human.

interface AnswerFile {
  berkas_id: string
  kode_kabkota: string
}

/** A note for each of these rows that says the opposite of what its case asked for. */
export async function findContrary(
  { tx }: Act,
  { berkas_id, kode_kabkota }: AnswerFile,
  answers: readonly AnswerRow[],
): Promise<NewCatatanBantuan[]> {
  const { rows } = await sql<{ perkara_id: string; individu_id: string; isRemoval: boolean }>`
    select p.perkara_id, p.individu_id, ${isRemoval} as "isRemoval" from perkara p
    where p.kode_kabkota = ${kode_kabkota}
      and p.perkara_id = any (${answers.map(({ perkara_id }) => perkara_id)}::uuid[])`.execute(tx)
  const answerOf = new Map(answers.map(({ perkara_id, ke }) => [perkara_id, ke]))
  return rows.flatMap(({ perkara_id, individu_id, isRemoval: isEnd }) => {
    const contrary = isEnd ? 'aktif' : 'nonaktif'
    if (answerOf.get(perkara_id) !== contrary) return []
    const catatan_id = uuidFrom(berkas_id, perkara_id)
    return {
      catatan_id,
      jenis: `jawaban_${contrary}`,
      bundel_id: berkas_id,
      individu_id,
      kode_kabkota,
    } as const
  })
}

/** The rows of a stored file without those whose note is unconfirmed. */
export async function withoutContrary(
  { tx }: Act,
  { berkas_id, kode_kabkota }: AnswerFile,
  answers: readonly AnswerRow[],
): Promise<AnswerRow[]> {
  const { rows } = await sql<{ catatan_id: string }>`
    select c.catatan_id from catatan_bantuan c
    where c.bundel_id = ${berkas_id} and c.kode_kabkota = ${kode_kabkota} and ${isUndecidedSql('c', 'confirmed')}`.execute(
    tx,
  )
  const held = new Set(rows.map(({ catatan_id }) => catatan_id))
  return answers.filter(({ perkara_id }) => !held.has(uuidFrom(berkas_id, perkara_id)))
}
