import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { recordAuditBulk } from '../../../platform/audit/audit-store.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { NEIGHBOURS } from '../../../platform/db/protection.ts'
import { openedSubjectKey, openSubjectKeys } from '../../../platform/keys/keys-store.ts'
import { NEEDS } from '../../form/need-question.ts'
import { findSeorangBulk } from '../merged-store.ts'
import { type Akomodasi, combineEntries, type Entry, NO_NEEDS, type Taraf } from './akomodasi.ts'
import { routeLetters } from './route-letters.ts'

/** The needs of some people, read at once. */
export interface NeedsOf {
  /** What holds for this person. What a form has asked for a known person counts only with its case among `cases`. */
  of(individu_id: string, cases?: readonly string[]): Akomodasi
  /** Oldest first, with those of merged records. With `until`: only those that were recorded by then. */
  entries(individu_id: string, until?: Date): readonly Entry[]
}

interface Row extends Pick<Entry, 'taraf' | 'perkara_id'> {
  akomodasi_id: string
  individu_id: string
  urutan: number
  waktu: Date
  isi_enc: Buffer
}

/**
 * Reads everything, for the program's own decisions. Officers read it through `formatInstructions`, and a key's holder
 * never reads "see me alone".
 */
export async function findNeeds(act: Act, people: readonly string[]): Promise<NeedsOf> {
  const asked = (await mayHaveEntries(act, people)) ? [...new Set(people)] : []
  const recordsOf = await findSeorangBulk(act, asked)
  const rows = await readRows(act, [...recordsOf.values()].flat())
  const keys = await openSubjectKeys(
    act,
    rows.map(({ individu_id }) => individu_id),
  )
  const opened = rows.flatMap(({ akomodasi_id, individu_id, isi_enc, taraf, perkara_id, waktu }, at) => {
    const key = keys.get(individu_id)
    if (!key) return []
    const said = unpack(act.keystore.decryptField(key, akomodasiCell(akomodasi_id), isi_enc))
    return [{ at, individu_id, waktu, entry: { ...said, taraf, perkara_id } }]
  })
  const byRecord = Map.groupBy(opened, ({ individu_id }) => individu_id)
  const entries = (individu_id: string, until?: Date): Entry[] =>
    (recordsOf.get(individu_id) ?? [])
      .flatMap((id) => byRecord.get(id) ?? [])
      .filter(({ waktu }) => until === undefined || waktu <= until)
      .toSorted((a, b) => a.at - b.at)
      .map(({ entry }) => entry)
  return { entries, of: (individu_id, cases = []) => combineEntries(entries(individu_id), cases) }
}

/** Most people have neither an entry nor a merged record, and pages ask for everybody: that costs one statement. */
async function mayHaveEntries({ tx }: Act, people: readonly string[]): Promise<boolean> {
  if (people.length === 0) return false
  const ids = sql`any (${people}::uuid[])`
  const { rows } = await sql`
    select individu_id from akomodasi where individu_id = ${ids} and ${inRegency(tx)}
    union all select individu_id from individu where individu_id = ${ids} and digabung_ke is not null and ${inRegency(tx)}
    union all select individu_id from individu where digabung_ke = ${ids} and ${inRegency(tx)}
    limit 1`.execute(tx)
  return rows.length > 0
}

async function readRows({ tx }: Act, records: readonly string[]): Promise<Row[]> {
  if (records.length === 0) return []
  const { rows } = await sql<Row>`
    select akomodasi_id, individu_id, perkara_id, taraf, urutan, waktu, isi_enc from akomodasi
    where individu_id = any (${records}::uuid[]) and ${inRegency(tx)}
    order by waktu, urutan, akomodasi_id`.execute(tx)
  return rows
}

export interface NewEntry extends Partial<Akomodasi> {
  /** Chosen by the caller: an entry that is sent twice is stored once. */
  akomodasi_id: string
  individu_id: string
  kode_kabkota: string
  taraf: Taraf
  /** A citizen's or companion's session must name its own case. */
  perkara_id: string | null
}

/** Stores what people have asked. What the village's office has typed, it may also read. */
export async function recordNeeds(act: Act, list: readonly NewEntry[]): Promise<void> {
  if (list.length === 0) return
  const people = list.map(({ individu_id }) => individu_id)
  const records = [...(await findSeorangBulk(act, people)).values()].flat()
  const earlier = await readRows(act, records)
  const known = new Set(earlier.map(({ akomodasi_id }) => akomodasi_id))
  const fresh = list.filter(({ akomodasi_id }) => !known.has(akomodasi_id))
  const last = earlier.reduce((most, { urutan }) => Math.max(most, urutan), 0)
  await openSubjectKeys(act, people)
  const { petugas_id, peran } = act.actor
  const rows = fresh.map(({ akomodasi_id, individu_id, kode_kabkota, taraf, perkara_id, ...said }, at) => {
    const isi = pack({ ...NO_NEEDS, isShared: NEIGHBOURS.includes(peran), ...said })
    const key = openedSubjectKey(act, individu_id)
    const isi_enc = act.keystore.encryptField(key, akomodasiCell(akomodasi_id), isi)
    const urutan = last + at + 1
    const soal_kuasa = said.needs?.some((need) => need === 'di_rumah' || need === 'sendirian') ?? false
    return {
      akomodasi_id,
      individu_id,
      perkara_id,
      petugas_id,
      urutan,
      taraf,
      isi_enc,
      soal_kuasa,
      kode_kabkota,
    }
  })
  const before = await findNeeds(act, records)
  await insertRows(act.tx, 'akomodasi', rows)
  const after = await findNeeds(act, records)
  await routeLetters(act, records, after, before)
  await recordAuditBulk(
    act,
    fresh.map(({ akomodasi_id, individu_id, kode_kabkota, taraf }) => ({
      jenis: 'individu.record_akomodasi',
      kode_kabkota,
      subject_id: individu_id,
      isi: { akomodasi_id, taraf },
    })),
  )
}

function akomodasiCell(akomodasi_id: string): { table: string; column: string; id: string } {
  return { table: 'akomodasi', column: 'isi_enc', id: akomodasi_id }
}

/** One digit for each need, so that the ciphertext's length does not tell them. New needs go at the end of NEEDS. */
function pack({ needs, note, supporter, isShared, confirmedOn }: Akomodasi): string {
  const digits = NEEDS.map((need) => Number(needs.includes(need))).join('')
  return JSON.stringify({ digits, note, supporter, isShared, confirmedOn })
}

function unpack(text: string): Akomodasi {
  const { digits, ...rest }: Omit<Akomodasi, 'needs'> & { digits: string } = JSON.parse(text)
  return { ...rest, needs: NEEDS.filter((_, at) => digits[at] === '1') }
}
