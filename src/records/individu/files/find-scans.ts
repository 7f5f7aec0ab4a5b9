import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { openSubjectKeys } from '../../../platform/keys/keys-store.ts'
import { preparedCell } from '../../../core/perkara/approval/prepared-store.ts'
import { findRelatives, type Sought } from '../../../core/table/erase/marks.ts'
import { listLinesSql } from '../../../core/kepesertaan/ask/list-lines.ts'
import { ANY_REGENCY } from '../../../core/kepesertaan/ask/regency.ts'

/** The scans that are about a person, by their names in the file store. */
export interface Scans {
  /** About nobody else. */
  own: ReadonlySet<string>
  /** About a family, a meeting or a list that they are in; or also the document of somebody else. */
  shared: ReadonlySet<string>
}

/** A document with the act that took it. */
interface Taken {
  nama: string
  peristiwa_id: string
}

/**
 * Nobody can search a picture, so scans are found by the acts that took them, of this version or an earlier one. `tables`: the stored
 * tables that had the person's rows; the letter that came with one may have them too.
 */
export async function findScans(act: Act, sought: Sought, tables: readonly string[]): Promise<Scans> {
  const relatives = await findRelatives(act, sought.records)
  const hasFamily = relatives.some(({ isErased }) => !isErased)
  const ofPerson = await findDocuments(act, [...sought.records, ...sought.cases])
  const ofRelatives = await findDocuments(
    act,
    relatives.map((one) => one.individu_id),
  )
  const family = [...ofPerson, ...ofRelatives].filter(({ isOfFamily }) => isOfFamily)
  const own = [
    ...ofPerson.filter(({ isOfFamily }) => !isOfFamily),
    ...(await findPrepared(act, sought)),
    ...(hasFamily ? [] : family),
  ]
  const shared = [
    ...(hasFamily ? family : []),
    ...(await findDocuments(act, [...tables, ...(await findLists(act, sought, tables))])),
    ...(await findListRecords(act, sought)),
    ...(await findOtherUses(act, own)),
  ]
  return { own: new Set(own.map(({ nama }) => nama)), shared: new Set(shared.map(({ nama }) => nama)) }
}

/** The documents of two officers' acts whose input has one of these ids, whether they wait, were confirmed or were refused. */
async function findDocuments(
  { tx }: Act,
  ids: readonly string[],
): Promise<(Taken & { isOfFamily: boolean })[]> {
  if (ids.length === 0) return []
  const { rows } = await sql<Taken & { isOfFamily: boolean }>`
    select isi ->> 'berkas_dokumen' as nama, usul_id as peristiwa_id,
      coalesce(isi ->> 'sekeluarga' = 'true', false) as "isOfFamily"
    from usul_tindakan
    where isi ->> 'berkas_dokumen' is not null and isi::text like any (${ids.map((id) => `%"${id}"%`)}::text[])
  `.execute(tx)
  return rows
}

/** The documents of steps that were recorded for one of the person's cases. Until a head confirms it, the name is encrypted. */
async function findPrepared(act: Act, { records, cases }: Sought): Promise<Taken[]> {
  const { rows } = await sql<{ usul_id: string; isi_enc: Buffer; berkas: string | null }>`
    select u.usul_id, u.isi_enc, c.berkas from usul_tindakan u
    left join pencatatan c on c.pencatatan_id = u.usul_id and c.kode_kabkota = u.kode_kabkota
    where u.perkara_id = any (${cases}::uuid[])`.execute(act.tx)
  const subjects = [...records, ...cases]
  const opened = await openSubjectKeys(act, subjects)
  const keys = subjects.flatMap((id) => opened.get(id) ?? [])
  return rows.flatMap(({ usul_id, isi_enc, berkas }) => {
    const sent = keys.flatMap((key): { berkas_dokumen?: string }[] => {
      try {
        return [JSON.parse(act.keystore.decryptField(key, preparedCell(usul_id), isi_enc))]
      } catch {
        // the kind of case says which of these keys it is
        return []
      }
    })
    const nama = berkas ?? sent[0]?.berkas_dokumen
    return nama ? [{ nama, peristiwa_id: usul_id }] : []
  })
}

/** The ids of the lists that the person is on, as the acts about them name them. */
async function findLists(
  { tx }: Act,
  { records, cases }: Sought,
  tables: readonly string[],
): Promise<string[]> {
  const people = sql`any (${records}::uuid[])`
  const { rows } = await sql<{ id: string }>`
    select jawaban_id as id from jawaban_butir where individu_id = ${people}
    union select jawaban_id from jawaban_kementerian where berkas = any (${tables}::text[])
    union select berkas_id from bpjs_butir where perkara_id = any (${cases}::uuid[])
    union select u.usul_daerah_id from usul_daerah u where u.calon && ${records}::uuid[] or exists (
      select b.program from (${listLinesSql(ANY_REGENCY)}) b
      where b.periode = u.periode and b.kode_kabkota = u.kode_kabkota
        and b.program = u.program and b.individu_id = ${people})`.execute(tx)
  return rows.map(({ id }) => id)
}

/** The minutes of meetings that decided on the person, their receipt sheets and signed consents, and the documents of records that moved their case together with others. */
async function findListRecords({ tx }: Act, { records, cases }: Sought): Promise<Pick<Taken, 'nama'>[]> {
  const { rows } = await sql<Pick<Taken, 'nama'>>`
    select m.berkas as nama from peristiwa e
    join musyawarah_berkas m on m.musyawarah_id = e.acuan and m.kode_kabkota = e.kode_kabkota
    where e.perkara_id = any (${cases}::uuid[])
    union select c.berkas from peristiwa e
    join pencatatan c on c.pencatatan_id = e.pencatatan_id and c.kode_kabkota = e.kode_kabkota
    where e.perkara_id = any (${cases}::uuid[]) and c.untuk = '' and c.berkas is not null
    union select encode(bukti_sidik, 'hex') from persetujuan
    where individu_id = any (${records}::uuid[]) and cara = 'daftar' and bukti_sidik <> sha256('')
    union select berkas from anggaran_foto where tercantum && ${records}::uuid[]
    union select c.berkas from padan_berkas p
    join pencatatan c on c.pencatatan_id = p.pencatatan_id and c.kode_kabkota = p.kode_kabkota
    where p.jawaban::text like any (${records.map((id) => `%${id}%`)}::text[]) and c.berkas is not null`.execute(
    tx,
  )
  return rows
}

/** The same bytes have the same name, so one scan can be the document of several people. */
async function findOtherUses(act: Act, own: readonly Taken[]): Promise<Taken[]> {
  const acts = new Set(own.map(({ peristiwa_id }) => peristiwa_id))
  const uses = await findUses(
    act,
    own.map(({ nama }) => nama),
  )
  return uses.filter(({ peristiwa_id }) => !acts.has(peristiwa_id))
}

/** The acts that took these files as a document. */
export async function findUses({ tx }: Act, names: readonly string[]): Promise<Taken[]> {
  const named = sql`any (${names}::text[])`
  const { rows } = await sql<Taken>`
    select nama, peristiwa_id from berkas_dipakai where nama = ${named} and aturan = 'destroyed'
    union select berkas, pencatatan_id from pencatatan where berkas = ${named}
    union select berkas, musyawarah_id from musyawarah_berkas where berkas = ${named}
    union select isi ->> 'berkas_dokumen', usul_id from usul_tindakan where isi ->> 'berkas_dokumen' = ${named}
  `.execute(tx)
  return rows
}
