import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { say } from '../../../platform/lib/language.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { lookUndo } from '../../../core/perkara/unggahan/look-unggahan.ts'
import {
  defineFileTakeBack,
  type FileDoor,
  type Undo,
} from '../../../core/perkara/unggahan/take-back-file.ts'
import { findRepeated, readUndoData, type Unggahan } from '../../../core/perkara/unggahan/unggahan-store.ts'
import type { FileAnswer } from './place-answers.ts'
import { TAKEN_BACK } from '../pemadanan.ts'
import { type PadanResult, recordPadan } from '../record-padan.ts'

export const TAKE_BACK_JOB = 'pemadanan.tarik'

export const PADAN_FILES: FileDoor = {
  noun: 'pemadanan',
  tindakan: 'takeBackPadan',
  acts: ['recordBerkasPadan'],
}

/** Two officers take back a file of the civil registry office: its people have their earlier answer again, or none. */
export const takeBackPadan = defineFileTakeBack(PADAN_FILES, {
  job: TAKE_BACK_JOB,
  pihak: 'dukcapil',
  preview: async (act, file) => lookUndo(act, await planPadan(act, file), say('unggahan.padan.ditarik')),
})

/** A row of `padan_individu`, with its answer. */
interface Current extends Omit<PadanResult, 'kode_desa' | 'putaran_id' | 'berlaku_hari'> {
  diperiksa_pada: string
  kedaluwarsa: string
  tanggal_jawaban: string | null
}

/** The answers that these people have now. */
export async function findCurrent(
  { tx }: Act,
  kode_kabkota: string,
  people: readonly { individu_id: string }[],
): Promise<Current[]> {
  const { rows } = await sql<Current>`
    select s.individu_id, s.pemadanan_id, s.versi, s.diperiksa_pada::text, s.kedaluwarsa::text, s.tanggal_jawaban,
      s.kode_kabkota, m.status, m.kolom_beda, m.sumber
    from padan_individu s join pemadanan m on m.pemadanan_id = s.pemadanan_id and m.kode_kabkota = s.kode_kabkota
    where s.individu_id = any (${people.map((one) => one.individu_id)}::uuid[]) and s.kode_kabkota = ${kode_kabkota}`.execute(
    tx,
  )
  return rows
}

/** Who has had a later answer keeps it. */
export async function planPadan(act: Act, file: Unggahan): Promise<Undo> {
  const { unggahan_id, kode_kabkota } = file
  const own = sql`b.pencatatan_id = ${unggahan_id} and b.kode_kabkota = ${kode_kabkota}`
  const { rows } = await sql<{ jawaban: FileAnswer[]; diterapkan: number; tanggal: string }>`
    select b.jawaban, b.diterapkan, c.tanggal from padan_berkas b
    join pencatatan c on c.pencatatan_id = b.pencatatan_id and c.kode_kabkota = b.kode_kabkota where ${own}`.execute(
    act.tx,
  )
  const { jawaban = [], diterapkan = 0, tanggal } = rows[0] ?? {}
  const said = new Map(jawaban.slice(0, diterapkan).map((one) => [one.individu_id, one]))
  const repeated = await findRepeated(act, file, file.tindakan)
  const undone = (await findCurrent(act, kode_kabkota, [...said.values()]))
    .filter((now) => now.tanggal_jawaban === tanggal && now.status === said.get(now.individu_id)?.status)
    .flatMap(({ individu_id }) => (repeated.has(individu_id) ? [] : individu_id))
  const restore = async (): Promise<void> => {
    // a file is recorded once under its name, which is now free again
    const { numAffectedRows } =
      await sql`update padan_berkas b set berkas = ${unggahan_id}, diterapkan = jumlah
      where ${own} and b.diterapkan = ${diterapkan}`.execute(act.tx)
    if (numAffectedRows !== 1n) throw new Error('the file is still being applied')
    await restoreAnswers(act, file, undone)
  }
  return { undone, kept: [...new Set(said.keys()).difference(new Set(undone))], restore }
}

async function restoreAnswers(act: Act, file: Unggahan, ids: readonly string[]): Promise<void> {
  const { unggahan_id, kode_kabkota } = file
  const before = await findEarlier(act, file)
  const theirs = (some: readonly string[]): RawBuilder<unknown> =>
    sql`individu_id = any (${some}::uuid[]) and kode_kabkota = ${kode_kabkota}`
  const { rows: people } = await sql<Pick<PadanResult, 'individu_id' | 'kode_desa' | 'versi'>>`
    select individu_id, kode_desa, versi from individu where ${theirs(ids)}`.execute(act.tx)
  const results = people.map((person): PadanResult => {
    const {
      status = 'belum_dicek',
      kolom_beda = [],
      sumber = TAKEN_BACK,
    } = before.get(person.individu_id) ?? {}
    const pemadanan_id = uuidFrom('ditarik', unggahan_id, person.individu_id)
    return {
      ...person,
      status,
      kolom_beda,
      sumber,
      pemadanan_id,
      kode_kabkota,
      putaran_id: null,
      berlaku_hari: 0,
    }
  })
  await recordPadan(act, results, { isCase: false, isUndo: true })
  await sql`delete from padan_individu where ${theirs(ids.filter((id) => !before.has(id)))}`.execute(act.tx)
  const earlier = ids.flatMap((id) => before.get(id) ?? [])
  await insertRows(
    act.tx,
    'padan_individu',
    earlier.map(({ status: _status, kolom_beda: _kolom, sumber: _sumber, ...row }) => row),
    sql`(individu_id, kode_kabkota) do update set versi = excluded.versi, diperiksa_pada = excluded.diperiksa_pada,
      kedaluwarsa = excluded.kedaluwarsa, tanggal_jawaban = excluded.tanggal_jawaban`,
  )
}

/** What each person had before this file. Where that came from a file which was taken back meanwhile, what they had before that. */
async function findEarlier(act: Act, file: Unggahan): Promise<Map<string, Current>> {
  const byPerson = (list: readonly Current[]): Map<string, Current> =>
    new Map(list.map((one) => [one.individu_id, one]))
  const before = byPerson(await readUndoData<Current>(act, file))
  const { rows } = await sql<{ semula: Current[]; tetap: string[]; tanggal: string }>`
    select u.semula, u.tetap, c.tanggal from unggahan u
    join pencatatan c on c.pencatatan_id = u.unggahan_id and c.kode_kabkota = u.kode_kabkota
    where u.kode_kabkota = ${file.kode_kabkota} and u.tindakan = ${file.tindakan} and cardinality(u.tetap) > 0
    order by u.n desc`.execute(act.tx)
  for (const { semula, tetap, tanggal } of rows) {
    const earlier = byPerson(semula)
    for (const id of tetap.filter((one) => before.get(one)?.tanggal_jawaban === tanggal)) {
      const answer = earlier.get(id)
      if (answer) before.set(id, answer)
      else before.delete(id)
    }
  }
  return before
}
