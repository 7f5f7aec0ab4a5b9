import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { openSubjectKeys } from '../../../platform/keys/keys-store.ts'
import { inRegencies, isAmong } from './declare.ts'
import type { Traces } from './find-traces.ts'
import { blankMarks, hasOwnNumber, isJson, isOwnName, type Marks } from './marks.ts'

type Whose = Pick<Traces, 'records' | 'families' | 'regencies' | 'villages' | 'marks'>

/** Where a request keeps the name that was typed into it: table, and the column that its ciphertext is bound to. */
const FORMS = {
  perubahan: 'perkara_id',
  sanggahan: 'perkara_id',
  pelayanan: 'perkara_id',
  catatan: 'catatan_id',
}

/**
 * The person's cases that have ended, with those that hang on them, such as a complaint. `isWaiting`: one of the latter
 * is still open, and keeps its key for now.
 */
export async function findCases(
  act: Act,
  whose: Whose,
): Promise<Pick<Traces, 'cases' | 'mentioning' | 'isWaiting'>> {
  const here = inRegencies(whose)
  const { rows: own } = await sql<{ perkara_id: string }>`
    select perkara_id from perkara where ${isAmong('individu_id', whose.records)} and ${here}`.execute(act.tx)
  const { theirs, mentioning } = await findUnrecognised(act, whose)
  const roots = [...own.map((row) => row.perkara_id), ...theirs]
  const { rows: below } = await sql<{ perkara_id: string; isOpen: boolean }>`
    select perkara_id, tenggat is not null as "isOpen" from perkara
    where individu_id is null and ${here}
      and (${isAmong('akar_id', roots)} or ${isAmong('keluarga_id', whose.families)})`.execute(act.tx)
  const ended = below.filter(({ isOpen }) => !isOpen).map((row) => row.perkara_id)
  return { cases: [...new Set([...roots, ...ended])], mentioning, isWaiting: ended.length < below.length }
}

/** Requests and objections of their village that name them, and ended without being tied to a record. */
async function findUnrecognised(act: Act, whose: Whose): Promise<Record<'theirs' | 'mentioning', string[]>> {
  const theirs: string[] = []
  const mentioning: string[] = []
  for (const [table, id] of Object.entries(FORMS)) {
    const { rows } = await sql<{ perkara_id: string; jenis: string; id: string; isi_enc: Buffer }>`
      select p.perkara_id, p.jenis, ${sql.ref(`f.${id}`)} as id, f.isi_enc from perkara p
      join ${sql.table(table)} f on f.perkara_id = p.perkara_id and f.kode_kabkota = p.kode_kabkota
      where p.kode_desa = any (${whose.villages}::text[]) and p.kode_kabkota = any (${whose.regencies}::text[])
        and p.individu_id is null and p.tenggat is null and p.jenis not in ('pengaduan', 'kejadian')`.execute(
      act.tx,
    )
    const keys = await openSubjectKeys(
      act,
      rows.map((row) => row.perkara_id),
    )
    for (const row of rows) {
      const key = keys.get(row.perkara_id)
      const text =
        key && act.keystore.decryptField(key, { table, column: 'isi_enc', id: row.id }, row.isi_enc)
      if (!text || blankMarks(text, whose.marks) === text) continue
      // a wish to leave keeps its form as a note, which has only the sender's own facts
      if (row.jenis === 'kelayakan' || (isJson(text) && isAbout(JSON.parse(text), whose.marks)))
        theirs.push(row.perkara_id)
      else mentioning.push(row.perkara_id)
    }
  }
  return { theirs, mentioning }
}

/** Whether a form gives their name or NIK as its person's. An objector is not the person of an objection. */
function isAbout(form: unknown, marks: Marks): boolean {
  if (typeof form !== 'object' || form === null) return false
  return Object.entries(form).some(
    ([name, value]) =>
      (name === 'nama_lengkap' && isOwnName(value, marks)) ||
      (name === 'nik' && hasOwnNumber(value, marks)) ||
      (name !== 'pembuat' && isAbout(value, marks)),
  )
}
