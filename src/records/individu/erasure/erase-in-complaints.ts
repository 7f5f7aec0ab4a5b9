import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { openSubjectKeys } from '../../../platform/keys/keys-store.ts'
import type { Traces } from './find-traces.ts'
import { blankMarks } from './marks.ts'

/**
 * Stores beside an open complaint its text without the person, for when it has ended. Such a text from an earlier erasure
 * loses this person too.
 */
export async function prepareComplaintTexts(act: Act, { regencies, villages, marks }: Traces): Promise<void> {
  const { rows } = await sql<{
    perkara_id: string
    kode_kabkota: string
    kode_desa: string
    isi_enc: Buffer
  }>`
    select d.perkara_id, d.kode_kabkota, p.kode_desa, coalesce(d.isi_akhir_enc, d.isi_enc) as isi_enc from pengaduan d
    join perkara p on p.perkara_id = d.perkara_id and p.kode_kabkota = d.kode_kabkota
    where d.kode_kabkota = any (${regencies}::text[]) and (p.tenggat is not null or d.isi_akhir_enc is not null)`.execute(
    act.tx,
  )
  const keys = await openSubjectKeys(
    act,
    rows.map(({ perkara_id }) => perkara_id),
  )
  for (const { perkara_id, kode_kabkota, kode_desa, isi_enc } of rows) {
    const key = keys.get(perkara_id)
    if (!key) continue
    const cell = { table: 'pengaduan', column: 'isi_enc', id: perkara_id }
    const text = act.keystore.decryptField(key, cell, isi_enc)
    const blanked = blankMarks(text, marks, villages.includes(kode_desa))
    if (blanked === text) continue
    await sql`update pengaduan set isi_akhir_enc = ${act.keystore.encryptField(key, cell, blanked)}
      where perkara_id = ${perkara_id} and kode_kabkota = ${kode_kabkota}`.execute(act.tx)
  }
}

/** Gives each complaint that has ended the text that erasures have left for it. */
export async function replaceEndedComplaints(act: Act): Promise<void> {
  const { rows } = await sql<{ perkara_id: string; kode_kabkota: string }>`
    select d.perkara_id, d.kode_kabkota from pengaduan d
    join perkara p on p.perkara_id = d.perkara_id and p.kode_kabkota = d.kode_kabkota
    where d.isi_akhir_enc is not null and p.tenggat is null`.execute(act.tx)
  for (const { perkara_id, kode_kabkota } of rows)
    await withScope(act, SCOPE.erasure, () =>
      sql`update pengaduan set isi_enc = isi_akhir_enc, isi_akhir_enc = null
        where perkara_id = ${perkara_id} and kode_kabkota = ${kode_kabkota} and isi_akhir_enc is not null`.execute(
        act.tx,
      ),
    )
}
