import { commit } from '../../platform/audit/entry.ts'
import type { BothKeys } from './both-keys.ts'
import { copy, type Part, type Row } from './part.ts'

interface Entry extends Row {
  audit_id: string
  subject_id: string | null
  komitmen: Buffer
  isi: string | null
  isi_enc: Buffer | null
  _salt: Buffer
}

/** The content stays as it was, letter for letter. Its salt is stored with it today, and a public entry has none. */
function convertEntry(row: Entry, keys: BothKeys): Row {
  const { audit_id: id, subject_id, isi_enc, _salt } = row
  const content =
    subject_id !== null && isi_enc !== null
      ? keys.open(subject_id, { table: 'jejak', column: 'isi_enc', id }, isi_enc)
      : Buffer.from(row.isi ?? '')
  if (!commit(_salt, content.toString()).equals(row.komitmen))
    throw new RangeError(`isi jejak ${id} berubah sesudah ditulis`)
  if (subject_id === null) return { ...row, komitmen: commit(Buffer.alloc(0), content.toString()) }
  const cell = { table: 'audit', column: 'isi_enc', id }
  return { ...row, isi_enc: keys.seal(subject_id, cell, Buffer.concat([_salt, content])) }
}

export const AUDIT: Part = copy<Entry>({
  nama: 'catatan audit',
  from: 'jejak',
  into: 'audit',
  select: `select jejak_id as audit_id, j.jenis, j.waktu, j.petugas_id, j.peran, j.subjek_id as subject_id, j.subjek_id as _subject,
      j.usulan_id as perkara_id, j.versi, j.komitmen, j.isi, j.isi_enc, j.periode, kode_kabkota, k.garam as _salt
    from jejak j join kunci.kunci_jejak k using (jejak_id, kode_kabkota) order by j.n`,
  convert: convertEntry,
})
