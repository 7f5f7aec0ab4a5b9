import { hash } from 'node:crypto'
import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { createSubjectKeys, getSubjectKey, openSubjectKeys } from '../../platform/keys/keys-store.ts'
import { isSecret } from '../../core/form/protection-question.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { findWorkingDue } from '../../core/periode/holidays.ts'
import type { Bagian } from './bagian.ts'
import type { Tujuan } from './instrumen/instrumen.ts'
import type { Tanda } from './apply/mark-visit.ts'
import type { PonselRow } from './ponsel-store.ts'
import type { Kiriman, StatusKiriman, TandaTerima } from './protocol.ts'
import { hideExact, readEnvelope } from './read-kiriman.ts'
import { isResearcher } from './roles.ts'

export interface KirimanRow {
  terima_id: string
  kiriman_id: string
  sidik: string
  kembar: boolean
  ponsel_id: string | null
  petugas_id: string
  /** The name of who did the work. */
  oleh: string
  dari_berkas: boolean
  penelitian: boolean
  tujuan: Tujuan | null
  kode_wilayah: string
  mengganti: string | null
  foto: Kiriman['foto']
  isi_enc: Buffer | null
  balasan_enc: Buffer | null
  status: StatusKiriman
  bagian: readonly Bagian[]
  tanda: readonly Tanda[]
  waktu: Date
  /** Null when nothing waits. */
  tenggat: Date | null
  kode_kabkota: string
}

/** What goes back to who sent it. */
export interface Balasan {
  ikut?: readonly string[]
  kata?: string
  /** What the officer should know of a proposal. */
  pesan?: readonly string[]
  tiket?: TandaTerima['tiket']
  /** The questions whose answers were corrected by who applied it. */
  dibetulkan?: readonly string[]
  /** The answers, for a correction to begin from. */
  isian?: Kiriman
}

export interface Arrival {
  kiriman_id: string
  bytes: Buffer
  /** Null from the plain page. */
  ponsel: PonselRow | null
  dari_berkas: boolean
}

/** Held work is due after so many working days. */
const HELD_DAYS = 5
const UUIDS = /[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/g

/** Stores any bytes, encrypted. The same bytes under the same id are stored once. Judges nothing. */
export async function storeKiriman(
  act: Act,
  arrival: Arrival,
): Promise<{ terima_id: string; isNew: boolean }> {
  const { kiriman_id, bytes, ponsel, dari_berkas } = arrival
  const petugas_id = ponsel?.petugas_id ?? act.actor.petugas_id ?? ''
  const sidik = hash('sha256', bytes)
  const terima_id = uuidFrom('kiriman', petugas_id, kiriman_id, sidik)
  await sql`select pg_advisory_xact_lock(hashtext(${kiriman_id}))`.execute(act.tx)
  const earlier = await listKiriman(act, sql`k.kiriman_id = ${kiriman_id}`)
  if (earlier.some((one) => one.terima_id === terima_id)) return { terima_id, isNew: false }
  const sent = readEnvelope(bytes, kiriman_id)
  const kode_wilayah = placeOf(act, sent, ponsel)
  const kode_kabkota = kode_wilayah.slice(0, 4)
  await createSubjectKeys(act, [{ subject_id: terima_id, kode_kabkota }])
  const row = {
    terima_id,
    kiriman_id,
    sidik,
    // bytes that were damaged on their way don't stand against those that come whole
    kembar: earlier.some(({ tujuan }) => tujuan !== null),
    ponsel_id: ponsel?.ponsel_id ?? null,
    nomor: sent?.nomor ?? null,
    petugas_id,
    pengunggah_id: act.actor.petugas_id,
    dari_berkas,
    penelitian: isResearcher(act),
    // the row outlives the survey's names, and must not say that its people were asked
    tujuan: sent?.sasaran.tujuan === 'tawaran' ? 'usulan' : (sent?.sasaran.tujuan ?? null),
    kode_wilayah,
    tentang: [...new Set(bytes.toString('latin1').match(UUIDS))],
    mengganti: sent?.mengganti ?? null,
    foto: sent?.foto.map(({ label, sidik: own }) => ({ label, sidik: own })) ?? [],
    isi_enc: await sealCell(act, terima_id, 'isi_enc', bytes),
    tenggat: await findWorkingDue(act, kode_kabkota, HELD_DAYS),
    kode_kabkota,
  }
  await insertRows(act.tx, 'kiriman', [row])
  const isi = { terima_id, dari_berkas }
  await recordAudit(act, { jenis: 'kiriman.receive', kode_kabkota, subject_id: null, isi })
  return { terima_id, isNew: true }
}

/** Where the work was done; if that is unreadable or out of this officer's reach, where they work. */
function placeOf({ actor }: Act, sent: Kiriman | null, ponsel: PonselRow | null): string {
  const said = sent?.sasaran.kode_wilayah
  if (said && actor.kabkota.split(',').includes(said.slice(0, 4))) return said
  return ponsel?.kode_kabkota ?? actor.kabkota.slice(0, 4)
}

/** The rows `k` that meet a condition, by default newest first. */
export async function listKiriman(
  { tx }: Act,
  where: ReturnType<typeof sql>,
  tail = sql`order by k.waktu desc, k.nomor desc, k.terima_id`,
): Promise<KirimanRow[]> {
  const { rows } = await sql<KirimanRow>`
    select k.terima_id, k.kiriman_id, k.sidik, k.kembar, k.ponsel_id, k.petugas_id, g.nama as oleh, k.dari_berkas,
      k.penelitian, k.tujuan, k.kode_wilayah, k.mengganti, k.foto, k.isi_enc, k.balasan_enc, k.status, k.bagian, k.tanda,
      k.waktu, k.tenggat, k.kode_kabkota
    from kiriman k join petugas g on g.petugas_id = k.petugas_id where ${where} ${tail}`.execute(tx)
  return rows
}

/** Problem kiriman.tidak_ada. */
export async function getKiriman(act: Act, terima_id: string): Promise<KirimanRow> {
  const [row] = await listKiriman(act, sql`k.terima_id = ${terima_id}`)
  if (!row) throw new Problem('kiriman.tidak_ada')
  return row
}

/** The same for who changes it: they take turns. */
export async function lockKiriman(act: Act, terima_id: string): Promise<KirimanRow> {
  await sql`select pg_advisory_xact_lock(hashtext(${terima_id}))`.execute(act.tx)
  return getKiriman(act, terima_id)
}

/** The bytes as they arrived; null when the copy was erased, or somebody in it. */
export function openBytes(act: Act, { terima_id, isi_enc }: KirimanRow): Promise<Buffer | null> {
  return openCell(act, terima_id, 'isi_enc', isi_enc)
}

export async function openBalasan(act: Act, { terima_id, balasan_enc }: KirimanRow): Promise<Balasan> {
  const bytes = await openCell(act, terima_id, 'balasan_enc', balasan_enc)
  return bytes === null ? {} : JSON.parse(bytes.toString())
}

export interface Outcome {
  status: StatusKiriman
  bagian?: readonly Bagian[]
  tanda?: readonly Tanda[]
  balasan?: Balasan
  /** People whom it brought into the register. */
  tentang?: readonly string[]
  penyelesai_id?: string | null
  /** The answers as who settles it has corrected them. */
  corrected?: Kiriman
}

/** Writes what came of a submission. Unless it is held, the inbox's copy is erased. */
export async function recordOutcome(act: Act, row: KirimanRow, outcome: Outcome): Promise<void> {
  const { terima_id, kode_kabkota } = row
  const {
    status,
    bagian = row.bagian,
    tanda = row.tanda,
    tentang = [],
    penyelesai_id = null,
    corrected,
  } = outcome
  const hasKey = (await openSubjectKeys(act, [terima_id])).has(terima_id)
  const isian = await keepAnswers(act, row, outcome)
  const balasan = { ...(await openBalasan(act, row)), ...outcome.balasan, ...(isian && { isian }) }
  const balasan_enc =
    Object.keys(balasan).length > 0 && hasKey
      ? await sealCell(act, terima_id, 'balasan_enc', JSON.stringify(balasan))
      : row.balasan_enc
  const held = corrected ? await sealCell(act, terima_id, 'isi_enc', JSON.stringify(corrected)) : row.isi_enc
  const ended = sql`isi_enc = null, tenggat = null, selesai_pada = ${act.now}, penyelesai_id = ${penyelesai_id}`
  await sql`
    update kiriman set status = ${status}, bagian = ${JSON.stringify(bagian)}::jsonb,
      tanda = ${JSON.stringify(tanda)}::jsonb, balasan_enc = ${balasan_enc}, tentang = tentang || ${tentang}::uuid[],
      ${status === 'ditahan' ? sql`isi_enc = ${held}` : ended}
    where terima_id = ${terima_id} and kode_kabkota = ${kode_kabkota}`.execute(act.tx)
}

/**
 * Returned work keeps its answers as long as the reply is kept, and so does work that was used. Not a survey's listing,
 * which no erasure would find, nor a list that has entered somebody who hides.
 */
async function keepAnswers(
  act: Act,
  row: KirimanRow,
  { status, corrected }: Outcome,
): Promise<Kiriman | null> {
  const isUsed = status === 'diterapkan' || status === 'dilampirkan'
  const bytes = isUsed || status === 'dikembalikan' ? await openBytes(act, row) : null
  const sent = bytes && (corrected ?? readEnvelope(bytes, row.kiriman_id))
  if (!sent) return null
  const isHidden = row.tujuan !== 'kunjungan' && [sent.jawaban, ...sent.anggota].some(isSecret)
  if (isUsed && (row.tujuan === 'cacah' || isHidden)) return null
  const { titik: _place, ...placeless } = sent.jawaban
  // a visit without a family may be on the special path, where no place is kept
  const isAlone = sent.sasaran.perkara !== undefined && sent.sasaran.keluarga_id === undefined
  return { ...sent, jawaban: isAlone ? placeless : hideExact(sent.jawaban) }
}

async function sealCell(act: Act, id: string, column: string, text: Buffer | string): Promise<Buffer> {
  return act.keystore.encryptField(await getSubjectKey(act, id), { table: 'kiriman', column, id }, text)
}

async function openCell(act: Act, id: string, column: string, sealed: Buffer | null): Promise<Buffer | null> {
  const key = sealed && (await openSubjectKeys(act, [id])).get(id)
  return sealed && key ? act.keystore.decryptBytes(key, { table: 'kiriman', column, id }, sealed) : null
}
