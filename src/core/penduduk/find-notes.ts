import { sql } from 'kysely'
import { inRegency } from '../../platform/db/citus.ts'
import type { Act } from '../../platform/audit/act.ts'
import { type AuditRow, openAudit } from '../../platform/audit/audit-store.ts'
import { isUndecidedSql, type NewCatatanBantuan } from './catatan-bantuan.ts'

/** People whose recorded death one officer has undone, whether or not that was confirmed. */
export async function findRevived({ tx }: Pick<Act, 'tx'>, kode_kabkota: string): Promise<string[]> {
  const { rows } = await sql<{ individu_id: string }>`
    select individu_id from catatan_bantuan where kode_kabkota = ${kode_kabkota} and jenis = 'hidup'`.execute(
    tx,
  )
  return rows.map((row) => row.individu_id)
}

/** Is the last step of the case, as it is given, a restoring that no second human has confirmed? A take-back has changed its row already. */
export async function isRestoreWaiting(
  { tx }: Act,
  { perkara_id, urutan, kode_kabkota }: { perkara_id: string; urutan: number; kode_kabkota: string },
): Promise<boolean> {
  const { rows } = await sql`
    select w.catatan_id from peristiwa e
    join catatan_bantuan w on w.catatan_id = e.peristiwa_id and w.kode_kabkota = e.kode_kabkota
    where e.perkara_id = ${perkara_id} and e.urutan = ${urutan} and e.kode_kabkota = ${kode_kabkota}
      and ${isUndecidedSql('w', 'confirmed')}`.execute(tx)
  return rows.length > 0
}

/** The ids of a bundle's notes that wait or were refused. */
export async function findUnconfirmedInBundle(
  { tx }: Pick<Act, 'tx'>,
  bundel_id: string,
  kode_kabkota: string,
): Promise<string[]> {
  const { rows } = await sql<{ catatan_id: string }>`
    select c.catatan_id from catatan_bantuan c
    where c.bundel_id = ${bundel_id} and c.kode_kabkota = ${kode_kabkota} and ${isUndecidedSql('c', 'confirmed')}`.execute(
    tx,
  )
  return rows.map((row) => row.catatan_id)
}

/** Who entered or voided this birth, as far as nobody has confirmed it. */
export async function findUnconfirmedBirthNotes(
  { tx }: Pick<Act, 'tx'>,
  individu_id: string,
  kode_kabkota: string,
): Promise<{ jenis: string; pencatat_id: string }[]> {
  const { rows } = await sql<{ jenis: string; pencatat_id: string }>`
    select c.jenis, c.pencatat_id from catatan_bantuan c
    where c.individu_id = ${individu_id} and c.kode_kabkota = ${kode_kabkota} and c.jenis in ('kelahiran', 'batal_lahir')
      and ${isUndecidedSql('c', 'confirmed')}`.execute(tx)
  return rows
}

/** Those of these bundles in which a note waits that is not about a change in the register. */
export async function findWaitingBundles(
  { tx }: Pick<Act, 'tx'>,
  kode_kabkota: string,
  ids: readonly string[],
): Promise<string[]> {
  const { rows } = await sql<{ bundel_id: string }>`
    select c.bundel_id from catatan_bantuan c
    where c.bundel_id = any (${ids}::uuid[]) and c.kode_kabkota = ${kode_kabkota} and c.jenis <> 'ubahan'
      and ${isUndecidedSql('c')}`.execute(tx)
  return rows.map((row) => row.bundel_id)
}

/** Those of these notes that a second officer has refused. */
export async function findRefusedNotes(
  { tx }: Act,
  kode_kabkota: string,
  ids: readonly string[],
): Promise<Set<string | null>> {
  if (ids.length === 0) return new Set()
  const { rows } = await sql<{ catatan_id: string }>`
    select catatan_id from catatan_putusan
    where catatan_id = any (${ids}::uuid[]) and kode_kabkota = ${kode_kabkota} and not diterima`.execute(tx)
  return new Set(rows.map(({ catatan_id }) => catatan_id))
}

/** Deaths and merges that one officer has undone alone, oldest first. A merge has `tujuan_id`. */
export async function findUnconfirmedUndoings(
  { tx }: Pick<Act, 'tx'>,
  kode_kabkota: string,
): Promise<{ individu_id: string; tujuan_id: string | null }[]> {
  const { rows } = await sql<{ individu_id: string; tujuan_id: string | null }>`
    select c.individu_id, c.tujuan_id from catatan_bantuan c
    where c.kode_kabkota = ${kode_kabkota} and c.jenis in ('hidup', 'pisah') and ${isUndecidedSql('c', 'confirmed')}
    order by c.waktu`.execute(tx)
  return rows
}

export type Unmerge = Record<'catatan_id' | 'individu_id' | 'tujuan_id', string>

/** Undone merges on which a second officer has decided since that day. */
export async function findDecidedUnmerges(
  { tx }: Pick<Act, 'tx'>,
  kode_kabkota: string,
  firstDay: string,
): Promise<Unmerge[]> {
  const { rows } = await sql<Unmerge>`
    select c.catatan_id, c.individu_id, c.tujuan_id from catatan_bantuan c
    join catatan_putusan p on p.catatan_id = c.catatan_id and p.kode_kabkota = c.kode_kabkota
    where c.kode_kabkota = ${kode_kabkota} and c.jenis = 'pisah' and p.waktu >= ${firstDay}::date
    order by c.waktu`.execute(tx)
  return rows
}

/** The ids of the notes that were confirmed after `since`, up to and including `until`. */
export async function findConfirmedBetween(
  { tx }: Pick<Act, 'tx'>,
  kode_kabkota: string,
  since: Date,
  until: Date,
): Promise<string[]> {
  const { rows } = await sql<{ catatan_id: string }>`
    select catatan_id from catatan_putusan where kode_kabkota = ${kode_kabkota} and waktu > ${since}
      and waktu <= ${until} and diterima`.execute(tx)
  return rows.map((row) => row.catatan_id)
}

export async function hasConfirmedNote(
  { tx }: Pick<Act, 'tx'>,
  kode_kabkota: string,
  bundel_id: string,
): Promise<boolean> {
  const { rows } = await sql`
    select p.catatan_id from catatan_putusan p where p.kode_kabkota = ${kode_kabkota} and p.bundel_id = ${bundel_id} and p.diterima limit 1`.execute(
    tx,
  )
  return rows.length > 0
}

/** What an officer wrote as the evidence of each of these notes, by `catatan_id`. It stands in the audit, under the person's key. */
export async function findEvidence(
  act: Act,
  notes: readonly Pick<NewCatatanBantuan, 'catatan_id' | 'jenis'>[],
): Promise<Map<string, string>> {
  const typed = notes.filter(({ jenis }) => jenis === 'petugas')
  if (typed.length === 0) return new Map()
  const { rows } = await sql<
    Pick<AuditRow, 'audit_id' | 'subject_id' | 'isi' | 'isi_enc'> & { catatan_id: string }
  >`
    select c.catatan_id, a.audit_id, a.subject_id, a.isi, a.isi_enc from catatan_bantuan c
    join audit a on a.subject_id = c.individu_id and a.kode_kabkota = c.kode_kabkota
      and a.petugas_id = c.pencatat_id and a.waktu = c.waktu
    where c.catatan_id = any (${typed.map(({ catatan_id }) => catatan_id)}::uuid[])
      and a.jenis = 'individu.record_kepesertaan' order by a.n`.execute(act.tx)
  const found = new Map<string, string>()
  for (const row of rows) {
    const entry: { isi?: { bukti?: string } } = JSON.parse((await openAudit(act, row))?.payload ?? '{}')
    if (entry.isi?.bukti) found.set(row.catatan_id, entry.isi.bukti)
  }
  return found
}

/** The bundles of open changes of these families, or with these notes. No family leads to a sealed person's. */
export async function findLinkedBundles({ tx, luar }: Act, ids: readonly string[]): Promise<string[]> {
  if (!luar.includes('kementerian')) return []
  const chosen = sql`any (${ids}::uuid[])`
  const { rows } = await sql<{ bundel_id: string }>`
    select distinct c.bundel_id from ubahan u
    join catatan_bantuan c on c.catatan_id = u.catatan_id and c.kode_kabkota = u.kode_kabkota
    where ${inRegency(tx, 'u')} and u.pemutus_id is null
      and (u.catatan_id = ${chosen} or c.segel <> 2 and (u.keluarga_id = ${chosen} or u.tujuan_id = ${chosen}))`.execute(
    tx,
  )
  return rows.map(({ bundel_id }) => bundel_id)
}

/** Whom these notes are about, unless a note or its changes touch somebody who is hidden. */
export async function findNameablePeople(
  { tx }: Pick<Act, 'tx'>,
  ids: readonly string[],
): Promise<{ bundel_id: string; individu_id: string | null }[]> {
  const { rows } = await sql<{ bundel_id: string; individu_id: string | null }>`
    select c.bundel_id, c.individu_id from catatan_bantuan c
    where c.catatan_id = any (${ids}::uuid[]) and ${inRegency(tx, 'c')} and c.segel = 0
      and (select u.n from ubahan u
        left join anggota_keluarga m on m.keluarga_id in (u.keluarga_id, u.tujuan_id) and m.kode_kabkota = u.kode_kabkota
          and u.hal = 'anggota' and m.sampai is null
        where u.catatan_id = c.catatan_id and u.kode_kabkota = c.kode_kabkota and (u.segel > 0 or m.segel > 0)
        limit 1) is null`.execute(tx)
  return rows
}

export async function findImportsWithWaitingAid(
  { tx }: Pick<Act, 'tx'>,
  ids: readonly string[],
): Promise<{ impor_id: string }[]> {
  const { rows } = await sql<{ impor_id: string }>`
    select distinct c.bundel_id as impor_id from catatan_bantuan c
    where c.bundel_id = any (${ids}::uuid[]) and c.jenis = 'impor' and ${isUndecidedSql('c')}
      and ${inRegency(tx, 'c')}`.execute(tx)
  return rows
}

interface NoteSource {
  catatan_id: string
  bundel_id: string
  /** Where its deciles come from; null if it changes none. */
  sumber: string | null
}

export async function findNoteSources(
  { tx }: Pick<Act, 'tx'>,
  ids: readonly string[],
): Promise<NoteSource[]> {
  const { rows } = await sql<NoteSource>`
    select c.catatan_id, c.bundel_id, (select min(u.sumber_desil) from ubahan u
      where u.catatan_id = c.catatan_id and u.kode_kabkota = c.kode_kabkota and ${inRegency(tx, 'u')}) as sumber
    from catatan_bantuan c where c.catatan_id = any (${ids}::uuid[]) and ${inRegency(tx, 'c')}`.execute(tx)
  return rows
}
