import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import { isVillageRegister } from '../../../platform/db/installation/pihak.ts'
import { insertGuarded } from '../../../platform/audit/ledger.ts'
import { NASIONAL } from '../../../platform/audit/entry.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { withPlan } from '../../../platform/db/plans.ts'
import { isUndecidedSql, type JenisCatatanBantuan } from '../../../core/penduduk/catatan-bantuan.ts'
import { ACT_KINDS, actStandsSql } from './act-notes.ts'
import { hasOpenChangesSql } from '../../../core/penduduk/ubahan/settle-changes.ts'
import { PASSED_ON } from '../../../core/kepesertaan/passed-on.ts'
import { findHeldFiles, findImportNames, listUnsettled } from '../../../intake/impor/public.ts'
import { isInReach } from '../../../platform/db/outage.ts'

/** A stored note about aid. */
export interface Catatan {
  catatan_id: string
  jenis: JenisCatatanBantuan
  bundel_id: string
  keluarga_id: string | null
  individu_id: string | null
  versi: number | null
  pencatat_id: string
  peran_pencatat: string
  waktu: Date
  kode_kabkota: string
}

/** The note `c` shows a difference that lists hold back. A refusal does not end that. */
const IS_HELD = sql`(c.jenis = 'ubahan' and ${hasOpenChangesSql()})`

/** The fact `b` of the note `c` waits for no verifier. As `not exists`, it would read all that waits once for each note. */
const IS_SETTLED = sql.join(
  listUnsettled().map(
    ({ holder, rows }) => sql`(select true ${rows} and a.kode_kabkota = b.kode_kabkota
      and ${sql.ref(`a.${holder}`)} = ${sql.ref(`b.${holder}`)} and c.jenis = 'impor' and b.status = 'ikut' limit 1) is null`,
  ),
  sql` and `,
)

/**
 * Notes `c` that nobody has decided. Those of a file that was taken back have no facts left, and wait for nothing. One about an
 * unsettled family or person, or from a file whose reading is in doubt, comes up once that is settled.
 */
function waitingSql(
  { tx }: Act,
  heldFiles: ReadonlyMap<string, unknown>,
  isOpen = isUndecidedSql('c'),
): RawBuilder<unknown> {
  // without the nation's worker, any file of the ministry may be held
  const isKnown = isInReach(tx, NASIONAL) ? sql`true` : sql`c.peran_pencatat <> 'pusdatin'`
  const isRead = sql`(c.jenis not in ('impor', 'ubahan') or ${isKnown} and c.bundel_id <> all (${[...heldFiles.keys()]}::uuid[]))`
  const hasMatter = sql`c.jenis in ('penerima', 'identitas', 'lama') or (select b.kepesertaan_id from kepesertaan b
      where b.catatan_id = c.catatan_id and b.kode_kabkota = c.kode_kabkota and ${IS_SETTLED} limit 1) is not null or ${IS_HELD}`
  return sql`${inRegency(tx, 'c')} and ${isOpen} and ${isRead} and ${actStandsSql(hasMatter)}`
}

/** The head decides what others have noted, and a verifikator what a head has. */
function isMineSql(act: Act): RawBuilder<unknown> {
  const { petugas_id, peran } = act.actor
  const isAuthor = sql`c.pencatat_id = ${petugas_id} or c.jenis = 'ubahan' and ${hasOpenChangesSql(sql`u.pencatat_id = ${petugas_id}`)}`
  return sql`not (${isAuthor}) ${peran === 'kepala_opd' ? sql`` : sql`and ${isByHeadSql(act)}`}`
}

/** A village's head records a death as a verifikator, and has no head above him. */
function isByHeadSql(act: Act): RawBuilder<unknown> {
  if (!isVillageRegister(act)) return sql`c.peran_pencatat = 'kepala_opd'`
  return sql`c.peran_pencatat in ('kepala_opd', 'verifikator')
    and c.pencatat_id in (select g.petugas_id from penugasan g where g.peran = 'kepala_opd')`
}

/**
 * A condition for the notes `c` that wait for this officer; null when all are decided. Nearly all notes are, so those are set aside
 * first: in one statement the planner asks of each of them whether its act still stands.
 */
export async function findMineSql(
  act: Act,
  whose: RawBuilder<unknown> = isMineSql(act),
): Promise<RawBuilder<unknown> | null> {
  const undecided = sql<{ catatan_id: string }>`
    select c.catatan_id from catatan_bantuan c
    where ${inRegency(act.tx, 'c')} and ${whose} and ${isUndecidedSql('c')}`
  const { rows } = await withPlan(act, 'hashJoins', () => undecided.execute(act.tx))
  if (rows.length === 0) return null
  const heldFiles = await findHeldFiles(act, act.actor.kabkota)
  return sql`c.catatan_id = any (${rows.map(({ catatan_id }) => catatan_id)}::uuid[]) and ${waitingSql(act, heldFiles)}`
}

/** The bundles that wait for this officer: acts that are due, then files, then families, then samples, each oldest first. */
export async function findBundles(act: Act, most: number): Promise<string[]> {
  const mine = await findMineSql(act)
  if (!mine) return []
  const { rows } = await sql<{ bundel_id: string }>`
    select c.bundel_id from catatan_bantuan c where ${mine}
    group by c.bundel_id
    order by bool_or(c.jenis = any (${ACT_KINDS}::text[])) desc, bool_and(c.catatan_id = any (${await findSampled(act)}::uuid[])),
      bool_or(c.individu_id is not null), min(c.waktu), c.bundel_id limit ${most}`.execute(act.tx)
  return rows.map(({ bundel_id }) => bundel_id)
}

/** The notes that only a sample, or a refusal in one, has called for. */
export async function findSampled({ tx }: Act): Promise<string[]> {
  const { rows } = await sql<{ catatan_id: string }>`
    select s.catatan_id from ubahan_catatan s where s.tinjauan is not null and ${inRegency(tx, 's')}`.execute(
    tx,
  )
  return rows.map(({ catatan_id }) => catatan_id)
}

/** The notes of these bundles that wait for this officer, oldest first. A refused difference can still be confirmed. */
export async function findWaiting(
  act: Act,
  bundles: readonly string[],
  to: 'confirm' | 'refuse' = 'confirm',
): Promise<Catatan[]> {
  const heldFiles = await findHeldFiles(act, act.actor.kabkota)
  const isOpen = to === 'confirm' ? sql`(c.jenis = 'ubahan' or ${isUndecidedSql('c')})` : isUndecidedSql('c')
  const { rows } = await sql<Catatan>`
    select c.* from catatan_bantuan c
    where c.bundel_id = any (${bundles}::uuid[]) and ${waitingSql(act, heldFiles, isOpen)} and ${isMineSql(act)}
    order by c.waktu, c.catatan_id`.execute(act.tx)
  return rows
}

/** The refused differences whose facts nobody has repaired yet, oldest refusal first. */
export async function findUnrepaired(
  act: Act,
): Promise<(Catatan & { ditolak_pada: Date; isMine: boolean })[]> {
  const { rows } = await sql<Catatan & { ditolak_pada: Date; isMine: boolean }>`
    select c.*, p.waktu as ditolak_pada, ${isMineSql(act)} as "isMine" from ubahan_catatan s
    join catatan_putusan p on p.catatan_id = s.catatan_id and p.kode_kabkota = s.kode_kabkota and not p.diterima
    join catatan_bantuan c on c.catatan_id = s.catatan_id and c.kode_kabkota = s.kode_kabkota
    where ${IS_HELD} order by p.waktu, c.catatan_id`.execute(act.tx)
  return rows
}

/** With the refused changes about the same families and people: confirming how the register stands now ends those too. */
export async function withRefused(act: Act, notes: readonly Catatan[]): Promise<Catatan[]> {
  const families = notes.flatMap(({ keluarga_id }) => keluarga_id ?? [])
  const people = notes.flatMap(({ jenis, individu_id }) => (jenis === 'identitas' && individu_id) || [])
  const { rows } = await sql<Catatan>`
    select c.* from catatan_bantuan c
    where (c.keluarga_id = any (${families}::uuid[]) or c.jenis = 'identitas' and c.individu_id = any (${people}::uuid[]))
      and ${inRegency(act.tx, 'c')} and ${isUndecidedSql('c', 'confirmed')} and not ${isUndecidedSql('c')}
      and ${isMineSql(act)}`.execute(act.tx)
  return [...notes, ...rows]
}

/** The notes that a decision which was sent before found waiting. */
export async function findDecided(
  { tx }: Act,
  putusan_id: string,
  bundles: readonly string[],
): Promise<string[]> {
  const { rows } = await sql<{ catatan_id: string }>`
    select p.catatan_id from catatan_bantuan c
    join catatan_putusan p on p.catatan_id = c.catatan_id and p.kode_kabkota = c.kode_kabkota
    where (c.bundel_id = any (${bundles}::uuid[]) or c.jenis = 'ubahan') and ${inRegency(tx, 'c')}
    group by p.catatan_id
    having bool_and(p.putusan_id = ${putusan_id}) or bool_or(p.putusan_id = ${putusan_id} and p.jenis = 'ubahan')`.execute(
    tx,
  )
  return rows.map(({ catatan_id }) => catatan_id)
}

export async function insertPutusan(
  act: Act,
  decision: { putusan_id: string; diterima: boolean },
  notes: readonly Catatan[],
): Promise<void> {
  const by = { ...decision, pemutus_id: act.actor.petugas_id, peran_pemutus: act.actor.peran, waktu: act.now }
  const pihak_luar = isVillageRegister(act) && act.actor.peran === 'verifikator' ? 'dinas' : null
  const rows = notes.map(({ catatan_id, jenis, bundel_id, pencatat_id, peran_pencatat, kode_kabkota }) => {
    return { catatan_id, jenis, bundel_id, pencatat_id, peran_pencatat, pihak_luar, kode_kabkota, ...by }
  })
  await insertGuarded(act, 'catatan_putusan', rows)
}

/** For the head: the names of the imported files among these bundles. */
export async function findFileNames(act: Act, ids: readonly string[]): Promise<Map<string, string>> {
  if (ids.length === 0 || act.actor.peran !== 'kepala_opd') return new Map()
  const homes = [...act.actor.kabkota.split(','), NASIONAL]
  const rows = await withScope(act, SCOPE.notedFiles(homes.join()), () => findImportNames(act, ids, homes))
  return new Map(rows.map(({ impor_id, nama_berkas }) => [impor_id, nama_berkas]))
}

/** How many facts of a note say the same. */
export interface Said {
  catatan_id: string
  program: string
  status: 'ikut' | 'berhenti' | 'menolak'
  sumber: string
  tanggal_sumber: string
  jumlah: number
}

/** What these notes say, counted. */
export async function countSaid({ tx }: Act, notes: readonly Catatan[]): Promise<Said[]> {
  const counted = sql`program, status, sumber, max(tanggal_sumber) as tanggal_sumber, count(*)::int as jumlah`
  const { rows } = await sql<Said>`
    select catatan_id, ${counted} from kepesertaan b
    where catatan_id = any (${notes.map((note) => note.catatan_id)}::uuid[]) and ${inRegency(tx, 'b')}
    group by 1, 2, 3, 4 order by 2, 3, 4`.execute(tx)
  for (const { catatan_id, kode_kabkota } of notes.filter(({ jenis }) => jenis === 'lama')) {
    const earlier = await sql<Omit<Said, 'catatan_id'>>`
      select ${counted} from kepesertaan where kode_kabkota = ${kode_kabkota} and warisan and pencatatan_id is null
        and sumber <> all (${PASSED_ON}::text[])
      group by 1, 2, 3 order by 1, 2, 3`.execute(tx)
    rows.push(...earlier.rows.map((row) => ({ ...row, catatan_id })))
  }
  return rows
}
