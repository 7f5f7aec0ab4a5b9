import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { say, showIn } from '../../../platform/lib/language.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { retractKabar } from '../../../core/kabar/retract-kabar.ts'
import { countedSql, isUndecidedSql } from '../../../core/penduduk/catatan-bantuan.ts'
import { defineAct } from '../../../core/perkara/act.ts'
import { lookUndo } from '../../../core/perkara/unggahan/look-unggahan.ts'
import {
  defineFileTakeBack,
  type FileDoor,
  type Undo,
} from '../../../core/perkara/unggahan/take-back-file.ts'
import {
  findRepeated,
  insertUnggahan,
  readUndoData,
  type Unggahan,
} from '../../../core/perkara/unggahan/unggahan-store.ts'
import { compareAnswer, type KnownAnswer } from './compare-answers.ts'
import { pbi } from '../steps.ts'
import { type Insured, insureBeside, releasePlaces, takePlaces } from '../tempat.ts'
import { changeRows } from '../../../platform/db/stale/note-stale.ts'

export const TAKE_BACK_JOB = 'pbi.tarik'

export const BPJS_FILES: FileDoor = {
  noun: 'peserta',
  tindakan: 'takeBackBpjs',
  acts: ['recordPeserta', 'recordBerkasBpjs', 'recordDaftarBpjs'],
}

/** Two officers take back a list of members or a file of answers. BPJS is asked to end nobody's insurance by it. */
export const takeBackBpjs = defineFileTakeBack(BPJS_FILES, {
  job: TAKE_BACK_JOB,
  async preview(act, file) {
    const effect = say(
      file.tindakan === 'recordPeserta' ? 'unggahan.peserta.ditarik' : 'unggahan.bpjs.ditarik',
    )
    return lookUndo(act, await planBpjs(act, file), effect)
  },
})

/** The file with this answer was taken back, so the case waits for BPJS again. */
export const takeBackAnswer = defineAct(pbi, 'takeBackAnswer', { ke: { didaftarkan_bpjs: {} } })

interface Place extends Insured {
  kolom: string
  aktif_sejak: string | null
}

/** Notes a file of answers before it is applied, with the places that its people have now. */
export async function keepAnswerFile(
  act: Act,
  file: Pick<Unggahan, 'unggahan_id' | 'tindakan' | 'kode_kabkota'>,
  answer: KnownAnswer,
): Promise<void> {
  const awaited = answer.rows.filter(({ isAwaited }) => isAwaited)
  if (awaited.length === 0) return
  const { rows: semula } = await sql<Place>`select individu_id, perkara_id, kolom, aktif_sejak from pbi_tempat
    where individu_id = any (${awaited.map(({ known }) => known.individu_id)}::uuid[])
      and kode_kabkota = ${file.kode_kabkota}`.execute(act.tx)
  const perbedaan = showIn('id', () => compareAnswer(act, answer))
  await insertUnggahan(act, {
    ...file,
    perbedaan,
    judul: say('unggahan.bpjs.judul', { jumlah: awaited.length }),
    semula,
  })
}

/** What a file stored about somebody. */
interface Stored {
  individu_id: string
  kepesertaan_id: string | null
  isBuiltOn: boolean
}

export function planBpjs(act: Act, file: Unggahan): Promise<Undo> {
  return file.tindakan === 'recordPeserta' ? planMembers(act, file) : planAnswers(act, file)
}

async function planMembers(act: Act, file: Unggahan): Promise<Undo> {
  const { unggahan_id, kode_kabkota } = file
  const { rows } = await sql<Stored & { isConfirmed: boolean }>`
    select b.individu_id, b.kepesertaan_id, not ${isUndecidedSql('c', 'confirmed')} as "isConfirmed",
      ${isBuiltOnSql(file, sql`null::uuid`)} or exists (select from pbi_tempat t
        where t.individu_id = b.individu_id and t.kode_kabkota = b.kode_kabkota
          and (t.perkara_id is not null or t.aktif_sejak is distinct from b.tanggal_sumber)) as "isBuiltOn"
    from catatan_bantuan c
    join kepesertaan b on b.catatan_id = c.catatan_id and b.kode_kabkota = c.kode_kabkota
    join individu i on i.individu_id = b.individu_id and i.kode_kabkota = b.kode_kabkota
    where c.bundel_id = ${unggahan_id} and c.kode_kabkota = ${kode_kabkota}`.execute(act.tx)
  const repeated = await findRepeated(act, file, 'recordPeserta')
  const { gone, ...undo } = split(
    rows,
    (one) => one.isConfirmed && (one.isBuiltOn || repeated.has(one.individu_id)),
  )
  const seated = gone.flatMap(({ individu_id, isConfirmed }) => (isConfirmed ? individu_id : []))
  return { ...undo, restore: () => releasePlaces(act, kode_kabkota, seated) }
}

async function planAnswers(act: Act, file: Unggahan): Promise<Undo> {
  const { unggahan_id: acuan, kode_kabkota, waktu } = file
  const { rows } = await sql<Stored & { perkara_id: string; urutan: number }>`
    select p.perkara_id, p.urutan, p.individu_id, b.kepesertaan_id,
      p.urutan > e.urutan or ${isBuiltOnSql(file, sql`p.perkara_id`)} as "isBuiltOn"
    from perkara p
    join peristiwa e on e.perkara_id = p.perkara_id and e.kode_kabkota = p.kode_kabkota
    join individu i on i.individu_id = p.individu_id and i.kode_kabkota = p.kode_kabkota
    left join kepesertaan b on b.individu_id = p.individu_id and b.kode_kabkota = p.kode_kabkota
      and b.dasar_id = e.perkara_id and b.dasar_urutan = e.urutan
    where p.kode_kabkota = ${kode_kabkota} and p.jenis = 'pbi' and e.tindakan = 'recordJawabanBpjs' and e.acuan = ${acuan}`.execute(
    act.tx,
  )
  const repeated = await findRepeated(act, file, 'recordPeserta')
  const { gone, ...undo } = split(rows, (one) => one.isBuiltOn || repeated.has(one.individu_id))
  const restore = async (): Promise<void> => {
    await retractKabar(act, gone, ['pbi.aktif', 'pbi.berakhir'], {
      ralat: 'kabar.ditarik',
      dari: waktu.toISOString(),
    })
    const steps = gone.map(({ perkara_id, urutan }) => {
      const peristiwa_id = uuidFrom('takeBackAnswer', acuan, perkara_id)
      return { perkara_id, urutan, peristiwa_id, acuan, ke: 'didaftarkan_bpjs' as const }
    })
    await takeBackAnswer.take(act, steps)
    await restorePlaces(act, file, new Set(undo.undone))
  }
  return { ...undo, restore }
}

/**
 * Since the file stored the fact `b`, the person `i` has moved, has had another case or an appeal, or another source has spoken
 * of their insurance. The ministry's answer stores only what differs, so it counts wherever it may have named them.
 */
function isBuiltOnSql({ waktu, kode_kabkota }: Unggahan, ownCase: RawBuilder<unknown>): RawBuilder<unknown> {
  const theirs = sql`x.individu_id = i.individu_id and x.kode_kabkota = i.kode_kabkota`
  return sql`(i.status_hidup = 'pindah'
    or exists (select from perkara x where ${theirs} and x.perkara_id is distinct from ${ownCase} and x.status <> 'ditarik'
      and (x.jenis = 'pbi' or x.akar_id = ${ownCase}) and (x.tenggat is not null or x.created_at > ${waktu}))
    or exists (select from ${countedSql(sql`false`, null, sql`p.kode_kabkota = ${kode_kabkota}`)} x
      where ${theirs} and x.program = 'PBI' and x.kepesertaan_id <> b.kepesertaan_id
        and (x.created_at > b.created_at or x.status = b.status and x.sumber = 'bpjs' and x.tanggal_sumber = b.tanggal_sumber))
    or exists (select from jawaban_kementerian j
      where j.kode_kabkota = i.kode_kabkota and j.program = 'PBI' and j.tahap = 'selesai' and j.dicatat_pada > ${waktu}
        and (j.cakupan = 'lengkap' and starts_with(i.kode_desa, j.kode_wilayah)
          or exists (select from jawaban_butir x where ${theirs} and x.jawaban_id = j.jawaban_id))))`
}

function split<S extends Stored>(
  rows: readonly S[],
  stays: (one: S) => boolean,
): Omit<Undo, 'restore'> & { gone: S[] } {
  const gone = rows.filter((one) => !stays(one))
  return {
    gone,
    undone: gone.map(({ individu_id }) => individu_id),
    kept: rows.filter(stays).map(({ individu_id }) => individu_id),
    facts: gone.flatMap(({ kepesertaan_id }) => kepesertaan_id ?? []),
  }
}

/** Whose place has gone to somebody else is insured beside the quota. */
async function restorePlaces(act: Act, file: Unggahan, people: ReadonlySet<string>): Promise<void> {
  const { kode_kabkota } = file
  const before = (await readUndoData<Place>(act, file)).filter(({ individu_id }) => people.has(individu_id))
  const ids = before.map(({ individu_id }) => individu_id)
  await releasePlaces(act, kode_kabkota, [...people.difference(new Set(ids))])
  await insureBeside(
    act,
    kode_kabkota,
    'kelahiran',
    before.filter(({ kolom }) => kolom === 'kelahiran'),
  )
  await takePlaces(act, kode_kabkota, before)
  await insureBeside(act, kode_kabkota, 'di_luar', before)
  const unconfirmed = before.flatMap(({ individu_id, aktif_sejak }) => (aktif_sejak ? [] : individu_id))
  await changeRows(
    act.tx,
    'pbi_tempat',
    sql`update pbi_tempat set aktif_sejak = null
    where individu_id = any (${unconfirmed}::uuid[]) and kode_kabkota = ${kode_kabkota}`,
  )
}
