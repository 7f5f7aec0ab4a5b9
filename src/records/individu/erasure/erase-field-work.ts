import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { eraseSubject, openSubjectKeys } from '../../../platform/keys/keys-store.ts'
import { inRegencies } from './declare.ts'
import type { Traces } from './find-traces.ts'
import { blankMarks, hasOwnNumber, isJson, isOwnName } from './marks.ts'

type Answers = Record<string, unknown>
type IsPerson = (member: Answers) => boolean

interface Stored {
  id: string
  stored: Buffer
  kode_wilayah: string
  kode_kabkota: string
}

/** An age that a visitor estimates may be off by so many years. */
const AGE_ERROR = 10

/**
 * Field work that was held or returned, and a new member who waits, name a person without their id. The person is taken
 * out, and the others in it stay. Work about nobody else loses its key.
 */
export async function eraseFieldWork(act: Act, traces: Traces): Promise<void> {
  if (traces.marks.names === null && traces.marks.numbers === null) return
  for (const column of ['isi_enc', 'balasan_enc']) {
    const cell = sql.ref(column)
    const query = sql`select terima_id as id, ${cell} as stored, kode_wilayah, kode_kabkota from kiriman
      where ${cell} is not null and ${inRegencies(traces)}`
    for (const row of await findNaming(act, traces, { table: 'kiriman', column }, query)) {
      const rest = takeOut(row.text, row.isPerson, row.blank)
      if (rest === null) await eraseSubject(act, row.id)
      else if (rest !== row.text)
        await sql`update kiriman set ${cell} = ${row.encrypt(rest)}
          where terima_id = ${row.id} and kode_kabkota = ${row.kode_kabkota} and ${cell} is not null`.execute(
          act.tx,
        )
    }
  }
  const waiting = sql`select tindak_lanjut_id as id, isi_enc as stored, kode_desa as kode_wilayah, kode_kabkota
    from tindak_lanjut where jenis = 'baru' and isi_enc is not null and ${inRegencies(traces)}`
  for (const row of await findNaming(act, traces, { table: 'tindak_lanjut', column: 'isi_enc' }, waiting))
    if (row.isPerson(Object(JSON.parse(row.text).orang))) await eraseSubject(act, row.id)
}

interface Naming extends Stored {
  text: string
  isPerson: IsPerson
  blank: (text: string) => string
  encrypt: (text: string) => Buffer
}

/** Those of these rows that have one of the person's numbers, or their name and village. */
async function findNaming(
  act: Act,
  traces: Traces,
  of: { table: string; column: string },
  query: RawBuilder<unknown>,
): Promise<Naming[]> {
  const { marks, villages } = traces
  const { rows } = await sql<Stored>`${query}`.execute(act.tx)
  const keys = await openSubjectKeys(
    act,
    rows.map((row) => row.id),
  )
  return rows.flatMap((row): Naming[] => {
    const key = keys.get(row.id)
    if (!key) return []
    const cell = { ...of, id: row.id }
    const text = act.keystore.decryptBytes(key, cell, row.stored).toString()
    const isNear = villages.some((kode) => kode === row.kode_wilayah || text.includes(`"${kode}"`))
    if (blankMarks(text, marks, isNear) === text) return []
    return [
      {
        ...row,
        text,
        isPerson: (member) => isSamePerson(act, traces, member),
        blank: (part) => blankMarks(part, marks),
        encrypt: (rest) => act.keystore.encryptField(key, cell, rest),
      },
    ]
  })
}

/** A namesake of another age keeps their proposal. */
function isSamePerson({ now }: Act, { marks }: Traces, member: Answers): boolean {
  const { nik, nama_lengkap, tanggal_lahir, umur } = member
  if (hasOwnNumber(nik, marks)) return true
  const year =
    typeof tanggal_lahir === 'string'
      ? Number(tanggal_lahir.slice(0, 4))
      : now.getUTCFullYear() - Number(umur)
  const { birthYears } = marks
  const isOtherAge = birthYears.length > 0 && birthYears.every((own) => Math.abs(own - year) > AGE_ERROR)
  return isOwnName(nama_lengkap, marks) && !isOtherAge
}

/** The text without the person; null when it has nobody else. */
function takeOut(text: string, isPerson: IsPerson, blank: Naming['blank']): string | null {
  if (!isJson(text)) return blank(text)
  let isEmptied = false
  const rest = JSON.stringify(JSON.parse(text), (name, value: unknown) => {
    if (Array.isArray(value) && (name === 'anggota' || name === 'tiket')) {
      const members = value.map((one): Answers => Object(one))
      const others = members.filter((one) => !isPerson(one))
      if (others.length === members.length) return value
      isEmptied ||= name === 'anggota' && others.length === 0
      // their wish for secrecy covered the whole family
      const isSecret = members.some((one) => one['tersegel'] === 'ya')
      return isSecret ? others.map((one) => ({ ...one, tersegel: 'ya' })) : others
    }
    if (typeof value !== 'string' || name === 'nama_lengkap' || name === 'alamat') return value
    // a telephone that is no number would keep the others' proposal from being applied
    return name === 'telepon' && blank(value) !== value ? undefined : blank(value)
  })
  return isEmptied ? null : rest
}
