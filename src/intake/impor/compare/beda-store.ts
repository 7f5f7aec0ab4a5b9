import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import type { Cell } from '../../../platform/keys/keys.ts'
import { openSubjectKeys } from '../../../platform/keys/keys-store.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { dueAfter } from '../../../core/work/work.ts'
import type { Impor } from '../store/impor-store.ts'
import { type Beda, type Hal, STAYS, WORK } from './beda.ts'
import type { FieldStates, Field } from './field-states.ts'
import { findRepeats, followOlder } from './follow-older.ts'
import { type Sorted, sortWork } from './sort-work.ts'
import { isSecretRow } from '../read/values/wish.ts'
import { type Placed, readPrograms } from '../register/aid.ts'
import type { BatchContext } from '../store/store-batch.ts'

export const DUE_DAYS = 14

/** The encrypted part. `keluarga_id`: where the person was. `tanggal` and `asal` are the file's. */
type Content = Omit<Beda, 'baris' | 'hal' | 'person' | 'event'> &
  Pick<Impor, 'tanggal' | 'asal'> & { keluarga_id: string | null }

interface Row {
  impor_id: string
  baris: number
  hal: Hal
  individu_id: string
  beda_id: string
  tenggat: Date | null
  hasil: 'sama' | 'lain' | 'diterapkan' | 'diabaikan' | 'dibatalkan' | 'tak_beda' | null
  kolom: FieldStates | null
  pengganti_id: string | null
  ditarik: boolean
  kode_desa: string
  kode_kabkota: string
  /** Null for a sealed person. */
  nama_lengkap: string | null
  isOpen: boolean
}

export type StoredBeda = Row & Content

/** The differences `b` with their people `i`. */
export const WITH_PEOPLE = sql`impor_beda b join individu i on i.individu_id = b.individu_id and i.kode_kabkota = b.kode_kabkota`

const IS_STILL_THERE = sql`i.status_hidup = 'hidup' and i.kode_desa = b.kode_desa`

/** It waits for an officer. What was recorded on the person's own page meanwhile needs no second word. */
export const IS_OPEN = sql`(b.tenggat is not null and b.pengganti_id is null and (b.ditarik or case b.hal
  when 'ragu' then true
  when 'hidup' then i.status_hidup in ('meninggal', 'pindah')
  when 'diganti' then i.status_hidup in ('hidup', 'meninggal')
  when 'pindah' then ${IS_STILL_THERE}
  when 'absen' then ${IS_STILL_THERE}
  else i.status_hidup = 'hidup' end))`

const MAY_BE_REPLACED = sql`hal in ('diganti', 'meninggal', 'pindah')`

/** Replaces what an earlier comparison found in these rows. Answers and work stay. */
export async function saveCompared(
  act: Act,
  impor: Impor,
  rows: readonly { baris: number }[],
  list: readonly Beda[],
): Promise<void> {
  await sql`delete from impor_beda where ${inRange(act, impor, rows)} and tenggat is null and hasil is null`.execute(
    act.tx,
  )
  await insertBeda(act, impor, list, null)
}

/** For the head, who can't read the file: its new people and their aid. Where most are new, only those that its sender was shown. */
export async function saveNew(
  act: Act,
  placed: readonly Placed[],
  { impor, extra }: BatchContext,
): Promise<void> {
  const { counts = {}, rows = {} } = impor.ringkasan ?? {}
  const isFew = (counts.baru ?? 0) < (counts.sama ?? 0)
  const shown = new Set(Object.values(rows).flat())
  const list = placed
    .filter(({ isNew, simpan }) => isNew && (isFew || shown.has(simpan.baris)) && !isSecretRow(simpan))
    .map(({ simpan: { baris, cells, kode_desa }, individu_id, keluarga_id }): Beda => {
      const menjadi = { kode_desa, program: readPrograms(cells, extra) }
      return { baris, hal: 'baru', person: { individu_id, keluarga_id, kode_desa }, semula: {}, menjadi }
    })
  const aid = list.flatMap(({ menjadi: { program = [] }, ...one }): Beda[] =>
    program.length > 0 ? [{ ...one, hal: 'bantuan', menjadi: { program } }] : [],
  )
  await insertBeda(act, impor, [...list, ...aid], null)
}

/** Makes work of what storing these rows has left open. It takes the place of what older files said about the same. */
export async function saveWork(
  act: Act,
  impor: Impor,
  rows: readonly { baris: number }[],
  list: readonly Beda[],
): Promise<void> {
  if (rows.length === 0) return
  const kinds = impor.tujuan === 'usulan' ? WORK : [...WORK, 'ragu']
  await sql`delete from impor_beda where ${inRange(act, impor, rows)} and hasil is null
    and baris = any (${rows.map(({ baris }) => baris)}::int[]) and hal = any (${kinds}::text[])`.execute(
    act.tx,
  )
  await addWork(act, impor, list)
}

/** The same for those whom these rows replace. The work about their replacements stays. */
export async function saveReplaced(
  act: Act,
  impor: Impor,
  rows: readonly { baris: number }[],
  list: readonly Beda[],
): Promise<void> {
  await sql`delete from impor_beda where ${inRange(act, impor, rows)} and hasil is null and tenggat is null
    and baris = any (${rows.map(({ baris }) => baris)}::int[]) and ${MAY_BE_REPLACED}`.execute(act.tx)
  await addWork(act, impor, list)
}

/** What an earlier reading of the same sheets said of a death or a move in these rows waits no longer. */
export async function replaceGone(act: Act, impor: Impor, rows: readonly { baris: number }[]): Promise<void> {
  const { impor_id, kode_kabkota, sidik_lama, susunan } = impor
  const { rows: earlier } = await sql<{ impor_id: string }>`select impor_id from impor
    where kode_kabkota = ${kode_kabkota} and sidik_lama = ${sidik_lama} and impor_id <> ${impor_id} and tahap = 'selesai'
      and susunan -> 'lembar' = ${JSON.stringify(susunan?.lembar ?? null)}::jsonb`.execute(act.tx)
  if (earlier.length === 0) return
  await withScope(act, SCOPE.protected, () =>
    sql`update impor_beda set pengganti_id = ${impor_id}
    where impor_id = any (${earlier.map((one) => one.impor_id)}::uuid[]) and ${inRegency(act.tx)}
      and baris = any (${rows.map(({ baris }) => baris)}::int[]) and hal in ('meninggal', 'pindah')
      and tenggat is not null and pengganti_id is null and not ditarik`.execute(act.tx),
  )
}

async function addWork(act: Act, impor: Impor, list: readonly Beda[]): Promise<void> {
  if (list.length === 0) return
  const { impor_id } = impor
  const people = list.map(({ person }) => person.individu_id)
  const older = await findBeda(
    act,
    sql`b.individu_id = any (${people}::uuid[]) and b.impor_id <> ${impor_id}
    and (b.tenggat is not null or b.hasil is not null) and not b.ditarik and b.hal <> 'ragu'`,
  )
  const sorted = await sortWork(act, list, older, impor.tanggal)
  const { work, replaced } = followOlder(sorted, older, impor.tanggal)
  await putBehind(act, impor_id, replaced)
  await insertBeda(act, impor, work, dueAfter(act.now, DUE_DAYS))
}

/** These differences are not asked, unless that file is taken back. */
async function putBehind({ tx }: Act, impor_id: string, list: readonly StoredBeda[]): Promise<void> {
  if (list.length === 0) return
  await sql`update impor_beda set pengganti_id = ${impor_id}
    where beda_id = any (${list.map((one) => one.beda_id)}::uuid[]) and ${inRegency(tx)}
      and beda_id::text || baris::text = any (${list.map((one) => `${one.beda_id}${one.baris}`)}::text[])`.execute(
    tx,
  )
}

/** Lines for what storing has done itself, where the comparison has left none. */
export function saveCompleted(act: Act, impor: Impor, list: readonly Beda[]): Promise<void> {
  return insertBeda(act, impor, list, null)
}

/** The new state of a waiting difference. With `hasil` it ends. */
export interface Outcome extends Pick<Row, 'kolom' | 'hasil'> {
  row: StoredBeda
}

/** Applying a difference makes the register agree with it, so a decision replaces `tak_beda`. */
export async function saveOutcomes({ tx }: Act, list: readonly Outcome[]): Promise<void> {
  const alike = Map.groupBy(list, ({ kolom, hasil }) => JSON.stringify([kolom, hasil]))
  for (const own of alike.values()) {
    const { kolom, hasil } = own[0] ?? {}
    await sql`update impor_beda
      set kolom = ${JSON.stringify(kolom)}::jsonb ${hasil ? sql`, hasil = ${hasil}, tenggat = null` : sql``}
      where beda_id = any (${own.map(({ row }) => row.beda_id)}::uuid[]) and ${inRegency(tx)}
        and (tenggat is not null or hasil = 'tak_beda')
        and beda_id::text || baris::text = any (${own.map(({ row }) => `${row.beda_id}${row.baris}`)}::text[])`.execute(
      tx,
    )
  }
}

/** Makes work of people who stay when their file is taken back. Their rows are not known any more. */
export async function saveStaying(act: Act, impor: Impor, people: readonly Beda['person'][]): Promise<void> {
  const list = people.map((person): Beda => ({ ...STAYS, baris: 0, person }))
  await insertBeda(act, impor, list, dueAfter(act.now, DUE_DAYS))
}

/** Makes work of people whom a file lacks, and ends what earlier files asked about those whom it has again. */
export async function saveAbsent(
  act: Act,
  impor: Impor,
  { absent, returned }: { absent: readonly Beda['person'][]; returned: readonly StoredBeda[] },
): Promise<void> {
  await putBehind(act, impor.impor_id, returned)
  const said = { baris: 0, hal: 'absen', semula: { status: 'hidup' }, menjadi: { status: 'absen' } } as const
  const list = absent.map((person): Beda => ({ ...said, person }))
  if (list.length > 0) await insertBeda(act, impor, list, dueAfter(act.now, DUE_DAYS))
}

async function insertBeda(
  act: Act,
  impor: Impor,
  list: readonly Sorted[],
  tenggat: Date | null,
): Promise<void> {
  const { impor_id, tanggal, asal } = impor
  const keys = await openSubjectKeys(
    act,
    list.map(({ person }) => person.individu_id),
  )
  const rows = list.flatMap(
    ({ baris, hal, person, event, kolom = {}, isDismissed, due, pengganti_id = null, ...said }) => {
      const { individu_id, kode_desa, keluarga_id } = person
      const key = keys.get(individu_id)
      if (!key) return []
      // an event's text may hold a card's number
      const name = event
        ? act.keystore.blindIndex('berkas', event).toString('hex')
        : `${baris} ${individu_id}`
      const beda_id = uuidFrom(impor_id, hal, name)
      const content: Content = { ...said, keluarga_id, tanggal, asal }
      const isi_enc = act.keystore.encryptField(key, cellOf(beda_id), JSON.stringify(content))
      const kode_kabkota = kode_desa.slice(0, 4)
      const ditarik = hal === 'tetap'
      return {
        impor_id,
        baris,
        hal,
        individu_id,
        beda_id,
        isi_enc,
        kolom,
        tenggat: isDismissed ? null : (due ?? tenggat),
        pengganti_id,
        hasil: isDismissed ? 'diabaikan' : null,
        ditarik,
        kode_desa,
        kode_kabkota,
      }
    },
  )
  await insertRows(act.tx, 'impor_beda', rows, sql`do nothing`)
}

/** `rest`: a condition on `WITH_PEOPLE`, with any order and limit. Writes no audit entry. */
export async function findBeda(act: Act, rest: RawBuilder<unknown>): Promise<StoredBeda[]> {
  const { rows } = await sql<Row & { isi_enc: Buffer }>`
    select b.*, i.nama_lengkap, ${IS_OPEN} as "isOpen" from ${WITH_PEOPLE}
    where ${inRegency(act.tx, 'b')} and b.isi_enc is not null and ${rest}`.execute(act.tx)
  const keys = await openSubjectKeys(
    act,
    rows.map((row) => row.individu_id),
  )
  return rows.flatMap(({ isi_enc, ...row }) => {
    const key = keys.get(row.individu_id)
    if (!key) return []
    const content: Content = JSON.parse(act.keystore.decryptField(key, cellOf(row.beda_id), isi_enc))
    return { ...row, ...content }
  })
}

/** The numbers of those of these rows in which the comparison found anything. */
export async function findDiffering(
  act: Act,
  impor: Impor,
  list: readonly { baris: number }[],
): Promise<Set<number>> {
  const { rows } = await sql<{ baris: number }>`
    select baris from impor_beda where ${inRange(act, impor, list)} and hal <> 'bantuan'`.execute(act.tx)
  return new Set(rows.map(({ baris }) => baris))
}

/** The rows that are not stored until an officer says whom they mean, and those that one has left out. */
export async function findWaitingRows({ tx }: Act, { impor_id }: Impor): Promise<Set<number>> {
  const { rows } = await sql<{
    baris: number
  }>`select baris from impor_beda where impor_id = ${impor_id} and hal = 'ragu'
    and (hasil is null or hasil = 'diabaikan') and ${inRegency(tx)}`.execute(tx)
  return new Set(rows.map(({ baris }) => baris))
}

/** What an officer has said about who these rows mean. A row that is stored later has the answers of its first file. */
export async function findAnswers(
  { tx }: Act,
  { impor_id, mengganti_id, mengganti_baris }: Impor,
  barisList: readonly number[],
): Promise<(baris: number) => Map<string, Row['hasil']>> {
  const { rows } = await sql<Pick<Row, 'baris' | 'individu_id' | 'hasil'>>`
    select baris, individu_id, hasil from impor_beda
    where (impor_id = ${impor_id} and baris = any (${barisList}::int[]) or impor_id = ${mengganti_id} and baris = ${mengganti_baris})
      and hal = 'ragu' and hasil is not null and ${inRegency(tx)}`.execute(tx)
  const byRow = Map.groupBy(rows, (row) => mengganti_baris ?? row.baris)
  return (baris) => new Map(byRow.get(mengganti_baris ?? baris)?.map((row) => [row.individu_id, row.hasil]))
}

/** The rows of files that were taken to mean or to replace these people, however they write them. */
export async function findMatchedRows(
  { tx }: Act,
  ids: readonly string[],
): Promise<Pick<Row, 'impor_id' | 'baris' | 'hal'>[]> {
  const { rows } = await sql<
    Pick<Row, 'impor_id' | 'baris' | 'hal'>
  >`select impor_id, baris, hal from impor_beda
    where individu_id = any (${ids}::uuid[]) and (hal in ('mungkin', 'diganti') or hasil = 'sama')`.execute(
    tx,
  )
  return rows
}

/** For erased rows: one in doubt is quoted under the key of each person whom it might have meant. Of those `shared` with a replaced person, that work stays. */
export async function eraseBeda(
  { tx }: Act,
  { impor_id }: Impor,
  barisList: readonly number[],
  shared: readonly number[],
): Promise<void> {
  await sql`delete from impor_beda where impor_id = ${impor_id} and baris = any (${barisList}::int[])
    and not (baris = any (${shared}::int[]) and ${MAY_BE_REPLACED} and (tenggat is not null or hasil is not null))`.execute(
    tx,
  )
}

/** The file is taken back: its open work ends, older work is open again, and a verifier is asked to undo what was applied. */
export async function withdrawBeda(act: Act, impor_id: string): Promise<void> {
  const { tx, now } = act
  // the fields that were applied in groups are undone in groups, and no others
  await sql`update impor_beda set hasil = 'diterapkan', pengganti_id = null,
      kolom = replace(regexp_replace(kolom::text, '"(sampel|penuh|sendiri)"', '"diabaikan"', 'g'), '"diterapkan"', '"sampel"')::jsonb
    where impor_id = ${impor_id} and not ditarik and jsonb_path_exists(kolom, '$.* ? (@ == "diterapkan")')
      and ${inRegency(tx)}`.execute(tx)
  await sql`update impor_beda
    set ditarik = true, tenggat = case when hasil = 'diterapkan' then ${dueAfter(now, DUE_DAYS)}::timestamptz end
    where impor_id = ${impor_id} and not ditarik and ${inRegency(tx)}`.execute(tx)
  const { rows } = await sql<Pick<Row, 'beda_id' | 'impor_id'>>`update impor_beda set pengganti_id = null
    where tenggat is not null and pengganti_id = ${impor_id} and ${inRegency(tx)} returning beda_id, impor_id`.execute(
    tx,
  )
  if (new Set(rows.map((row) => row.impor_id)).size < 2) return
  const ids = rows.map(({ beda_id }) => beda_id)
  const opened = await findBeda(act, sql`b.beda_id = any (${ids}::uuid[]) and not b.ditarik and ${IS_OPEN}`)
  for (const [older, repeats] of findRepeats(opened)) await putBehind(act, older, repeats)
}

function inRange({ tx }: Act, { impor_id }: Impor, rows: readonly { baris: number }[]): RawBuilder<unknown> {
  const numbers = rows.map(({ baris }) => baris)
  const last = Math.max(0, ...numbers)
  return sql`impor_id = ${impor_id} and baris between ${Math.min(last, ...numbers)} and ${last} and ${inRegency(tx)}`
}

function cellOf(beda_id: string): Cell {
  return { table: 'impor_beda', column: 'isi_enc', id: beda_id }
}

export async function lockBeda(
  { tx }: Pick<Act, 'tx'>,
  kode_kabkota: string,
  ids: readonly string[],
): Promise<void> {
  await sql`select from impor_beda b where b.beda_id = any (${ids}::uuid[]) and kode_kabkota = ${kode_kabkota} order by beda_id, baris for update`.execute(
    tx,
  )
}

export async function lockOpenBeda(
  { tx }: Pick<Act, 'tx'>,
  kode_kabkota: string,
  impor_id: string,
): Promise<void> {
  await sql`select from impor_beda where impor_id = ${impor_id} and kode_kabkota = ${kode_kabkota} and tenggat is not null
    order by beda_id, baris for update`.execute(tx)
}

/** From now on every row of this group is read. */
export async function doubtGroup({ tx }: Act, impor_id: string, field: Field): Promise<void> {
  await sql`update impor_beda set kolom = kolom || ${JSON.stringify({ [field]: 'penuh' })}::jsonb
    where impor_id = ${impor_id} and kolom ->> ${field}::text = 'sampel' and ${inRegency(tx)}`.execute(tx)
}

/** The people whom a file calls dead or gone, or lacks (`hal`), while no officer has decided on it, or has recorded another village. */
export function undecidedGoneSql(kode_kabkota: string): RawBuilder<unknown> {
  return sql`select b.individu_id, b.hal from ${WITH_PEOPLE}
    where b.kode_kabkota = ${kode_kabkota} and i.kode_kabkota = ${kode_kabkota} and b.tenggat is not null
      and b.pengganti_id is null and not b.ditarik and (b.hal = 'meninggal' or b.hal in ('pindah', 'absen') and b.kode_desa = i.kode_desa)`
}

/** What stored files say of these people's deaths, unless an officer has dismissed it. `hari` is the file's date. */
export async function findFileDeaths(
  act: Act,
  individuIds: readonly string[],
): Promise<{ individu_id: string; hari: string; tanggal_meninggal: string | null }[]> {
  const rows = await findBeda(
    act,
    sql`b.individu_id = any (${individuIds}::uuid[]) and b.hal = 'meninggal' and not b.ditarik and b.pengganti_id is null
      and coalesce(b.hasil <> 'diabaikan', b.tenggat is not null)`,
  )
  return rows.map(({ individu_id, tanggal, menjadi }) => ({
    individu_id,
    hari: tanggal,
    tanggal_meninggal: menjadi.tanggal_meninggal ?? null,
  }))
}

/** By programme, the one of these people in whose row a file last brought it. Of one file's rows the first counts. */
export async function findNamedRecipients(
  act: Act,
  individuIds: readonly string[],
): Promise<Map<string, string>> {
  const rows = await findBeda(
    act,
    sql`b.individu_id = any (${individuIds}::uuid[]) and b.hal = 'bantuan' and not b.ditarik order by b.baris desc`,
  )
  const oldestFirst = rows.toSorted((a, b) => a.tanggal.localeCompare(b.tanggal))
  return new Map(
    oldestFirst.flatMap(({ menjadi, individu_id }) =>
      (menjadi.program ?? []).map((one) => [one, individu_id] as const),
    ),
  )
}

/** The people in whose rows these files bring aid, in the order of the rows. */
export async function findListedRecipients(
  act: Act,
  imporIds: readonly string[],
): Promise<{ individu_id: string; keluarga_id: string | null; programs: readonly string[] }[]> {
  const rows = await findBeda(
    act,
    sql`b.impor_id = any (${imporIds}::uuid[]) and b.hal = 'bantuan' and not b.ditarik order by b.baris`,
  )
  return rows.map(({ individu_id, keluarga_id, menjadi }) => ({
    individu_id,
    keluarga_id,
    programs: menjadi.program ?? [],
  }))
}
