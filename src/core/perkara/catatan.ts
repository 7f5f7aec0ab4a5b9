import { createHash } from 'node:crypto'
import { NEIGHBOURS } from '../../platform/db/protection.ts'
import { dropConfidential } from '../bahaya/drop-confidential.ts'
import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { recordAuditBulk } from '../../platform/audit/audit-store.ts'
import { jenisOf } from '../../platform/audit/entry.ts'
import { inRegency } from '../../platform/db/citus.ts'
import { insertReturning } from '../../platform/db/insert-rows.ts'
import { PLAN_ONCE } from '../../platform/db/statements/plan-once.ts'
import { getSubjectKey, openedSubjectKey, openSubjectKeys } from '../../platform/keys/keys-store.ts'
import { Problem } from '../../platform/lib/problem.ts'
import type { PerkaraRow } from './perkara-store.ts'
import type { Kind } from './steps.ts'
import { subjectOf } from './write-steps.ts'

/**
 * `pernyataan` is the form as it was sent, `jawaban` an answer to a question. The other types are sent separately.
 */
export type JenisCatatan = 'pernyataan' | 'jawaban' | 'bukti' | 'belum_selesai'

/** An officer's reason for leaving a member out of a family's decision. It is not among the notes of the case. */
export const EXCEPTED = 'dikecualikan'

/** What was asked about secrecy and a chosen name (protection-wish.ts). It is not among the notes either. */
export const PROTECTION = 'perlindungan'

/** A verifier's words on how to approach a house. Only visitors and those who send them read it. */
export const APPROACH = 'arahan'

/** What a disaster's list says of somebody's house and urgent needs, as JSON. Only the social office reads it. */
export const EMERGENCY = 'darurat'

export interface NewCatatan {
  /** Chosen by the caller: a note sent twice with one id is stored once. */
  catatan_id: string
  perkara: Pick<PerkaraRow, 'perkara_id' | 'akar_id' | 'individu_id' | 'kode_kabkota'>
  jenis: JenisCatatan | typeof EXCEPTED | typeof PROTECTION | typeof APPROACH | typeof EMERGENCY
  isi: string
  /** It was sent with the ticket that a letter gave the person (outsider-tickets.ts). */
  isFromLetter?: boolean
}

const MAX_CHARACTERS = 8_000

/**
 * Stores notes in cases, encrypted with each case's key. They do not change the case; the officers who work on it
 * read them. Problem masukan.tidak_sah when a note is empty or longer than 8,000 characters.
 */
export async function recordCatatan(
  act: Act,
  kind: Pick<Kind, 'jenis' | 'subject'>,
  list: readonly NewCatatan[],
): Promise<void> {
  if (list.some(({ isi }) => isi.trim() === '' || isi.length > MAX_CHARACTERS))
    throw new Problem('masukan.tidak_sah', { isian: 'isi' })
  await openSubjectKeys(
    act,
    list.map(({ perkara }) => subjectOf(kind, perkara)),
  )
  const { petugas_id, peran } = act.actor
  const rows = list.map(({ catatan_id, perkara, jenis, isi, isFromLetter }) => {
    const { perkara_id, akar_id, kode_kabkota } = perkara
    const key = openedSubjectKey(act, subjectOf(kind, perkara))
    const isi_enc = act.keystore.encryptField(key, catatanCell(catatan_id), isi)
    const dari_surat = isFromLetter || null
    return { catatan_id, perkara_id, akar_id, jenis, isi_enc, petugas_id, peran, dari_surat, kode_kabkota }
  })
  const written = await insertReturning<{ catatan_id: string }>(
    act.tx,
    'catatan',
    rows,
    'catatan_id',
    sql`do nothing`,
  )
  const fresh = new Set(written.map((row) => row.catatan_id))
  const entries = list
    .filter(({ catatan_id }) => fresh.has(catatan_id))
    .map(({ catatan_id, perkara, jenis, isi }) => ({
      jenis: jenisOf(kind.jenis, 'recordCatatan'),
      ...{ kode_kabkota: perkara.kode_kabkota, perkara_id: perkara.perkara_id },
      subject_id: subjectOf(kind, perkara),
      isi: { catatan_id, jenis, sidik: createHash('sha256').update(isi).digest('hex') },
    }))
  await recordAuditBulk(act, entries)
}

export interface Catatan {
  catatan_id: string
  jenis: JenisCatatan
  waktu: Date
  isi: string
}

/** The notes of a case that this session may read, oldest first. The village's offices read none that tells of a danger. */
export async function findCatatan(
  act: Act,
  kind: Pick<Kind, 'subject'>,
  perkara: Pick<PerkaraRow, 'perkara_id' | 'individu_id'>,
): Promise<Catatan[]> {
  const { rows } = await sql<Omit<Catatan, 'isi'> & { isi_enc: Buffer }>`
    select catatan_id, jenis, waktu, isi_enc from catatan
    where perkara_id = ${perkara.perkara_id} and jenis not in (${EXCEPTED}, ${PROTECTION}, ${APPROACH}, ${EMERGENCY}) order by waktu, catatan_id`.execute(
    act.tx,
  )
  if (rows.length === 0) return []
  const key = await getSubjectKey(act, subjectOf(kind, perkara))
  const notes = rows.map(({ isi_enc, ...row }) => ({
    ...row,
    isi: act.keystore.decryptField(key, catatanCell(row.catatan_id), isi_enc),
  }))
  if (!NEIGHBOURS.includes(act.actor.peran)) return notes
  return notes.map((note) => ({ ...note, isi: dropConfidential(note.isi) })).filter(({ isi }) => isi !== '')
}

/** The newest note on how to approach. */
export async function findApproach(
  act: Act,
  kind: Pick<Kind, 'subject'>,
  perkara: Pick<PerkaraRow, 'perkara_id' | 'individu_id' | 'kode_kabkota'>,
): Promise<string | undefined> {
  const { rows } = await sql<{ catatan_id: string; isi_enc: Buffer }>`
    select catatan_id, isi_enc from catatan
    where perkara_id = ${perkara.perkara_id} and kode_kabkota = ${perkara.kode_kabkota} and jenis = ${APPROACH}
    order by waktu desc, catatan_id desc limit 1`.execute(act.tx)
  const [row] = rows
  if (!row) return undefined
  const key = await getSubjectKey(act, subjectOf(kind, perkara))
  return act.keystore.decryptField(key, catatanCell(row.catatan_id), row.isi_enc)
}

/** Those of these cases that have a note on how to approach. */
export async function findCasesWithApproach({ tx }: Act, cases: readonly string[]): Promise<Set<string>> {
  if (cases.length === 0) return new Set()
  const { rows } = await sql<{ perkara_id: string }>`
    select perkara_id from catatan
    where perkara_id = any (${cases}::uuid[]) and jenis = ${APPROACH} and ${inRegency(tx)}`.execute(tx)
  return new Set(rows.map(({ perkara_id }) => perkara_id))
}

/** The emergency notes that this session may read, by case. */
export async function findEmergencyNotes(
  act: Act,
  cases: readonly { perkara_id: string; individu_id: string }[],
): Promise<Map<string, string>> {
  const people = new Map(cases.map((one) => [one.perkara_id, one.individu_id]))
  const { rows } = await sql<{ perkara_id: string; catatan_id: string; isi_enc: Buffer }>`
    select perkara_id, catatan_id, isi_enc from catatan
    where perkara_id = any (${[...people.keys()]}::uuid[]) and jenis = ${EMERGENCY} and ${inRegency(act.tx)}`.execute(
    act.tx,
  )
  const keys = await openSubjectKeys(
    act,
    rows.flatMap(({ perkara_id }) => people.get(perkara_id) ?? []),
  )
  return new Map(
    rows.flatMap(({ perkara_id, catatan_id, isi_enc }) => {
      const key = keys.get(people.get(perkara_id) ?? '')
      return key
        ? [[perkara_id, act.keystore.decryptField(key, catatanCell(catatan_id), isi_enc)] as const]
        : []
    }),
  )
}

/** Why these cases were left out of their family's decision at the step where they still stand, by case. */
export async function findExceptions(
  act: Act,
  kind: Pick<Kind, 'subject'>,
  perkara_ids: readonly string[],
): Promise<Map<string, string>> {
  const { rows } = await sql<
    Pick<PerkaraRow, 'perkara_id' | 'individu_id'> & { catatan_id: string; isi_enc: Buffer }
  >`${PLAN_ONCE}
    select c.perkara_id, p.individu_id, c.catatan_id, c.isi_enc from catatan c
    join perkara p on p.perkara_id = c.perkara_id and p.kode_kabkota = c.kode_kabkota
    join peristiwa e on e.perkara_id = p.perkara_id and e.urutan = p.urutan and e.kode_kabkota = p.kode_kabkota
    where c.perkara_id = any (${perkara_ids}::uuid[]) and c.jenis = ${sql.lit(EXCEPTED)} and c.waktu >= e.waktu
      and ${inRegency(act.tx, 'c')}
    order by c.waktu`.execute(act.tx)
  const keys = await openSubjectKeys(
    act,
    rows.map((row) => subjectOf(kind, row)),
  )
  return new Map(
    rows.flatMap((row) => {
      const key = keys.get(subjectOf(kind, row))
      return key
        ? [[row.perkara_id, act.keystore.decryptField(key, catatanCell(row.catatan_id), row.isi_enc)]]
        : []
    }),
  )
}

export function catatanCell(catatan_id: string) {
  return { table: 'catatan', column: 'isi_enc', id: catatan_id }
}
