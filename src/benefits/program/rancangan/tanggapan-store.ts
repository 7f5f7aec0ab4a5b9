import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { NASIONAL } from '../../../platform/audit/entry.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { formatTanggal } from '../../../core/periode/calendar.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import type { Section } from '../../../core/perkara/look.ts'

/** What somebody thinks of a change of a programme's numbers. `nama`: who says so, if they say it. */
export interface Tanggapan {
  nama: string
  isi: string
}

/** Stores what somebody wrote while the draft is open, once. Problem halaman.tidak_ada when it is not. */
export async function addTanggapan(act: Act, rancangan_id: string, { nama, isi }: Tanggapan): Promise<void> {
  const { rows } = await sql<{ sampai: string; kode_wilayah: string }>`
    select sampai, kode_wilayah from rancangan where rancangan_id = ${rancangan_id} and sampai >= ${dateOf(act.now)}::date`.execute(
    act.tx,
  )
  const [draft] = rows
  if (!draft) throw new Problem('halaman.tidak_ada')
  const tanggapan_id = uuidFrom('tanggapan', rancangan_id, nama, isi)
  const isi_enc = act.keystore.encryptField(keyOf(act), cellOf(tanggapan_id), JSON.stringify({ nama, isi }))
  const row = { tanggapan_id, rancangan_id, ...draft, isi_enc, waktu: act.now }
  if ((await insertRows(act.tx, 'tanggapan', [row], sql`do nothing`)) === 0) return
  await recordAudit(act, {
    jenis: 'program.comment',
    kode_kabkota: NASIONAL,
    subject_id: null,
    isi: { rancangan_id, tanggapan_id },
  })
}

/** What people wrote about a draft, newest first. `most`: null for all. */
export async function lookTanggapan(act: Act, rancangan_id: string, most: number | null): Promise<Section> {
  const { rows } = await sql<{ tanggapan_id: string; isi_enc: Buffer; waktu: Date }>`
    select tanggapan_id, isi_enc, waktu from tanggapan where rancangan_id = ${rancangan_id}
    order by waktu desc ${most === null ? sql`` : sql`limit ${most}`}`.execute(act.tx)
  return {
    title: rows.length === most ? `${most} tanggapan terbaru` : `Tanggapan yang masuk: ${rows.length}`,
    columns: ['Hari', 'Dari', 'Pendapatnya'],
    isWordy: true,
    rows: rows.map(({ tanggapan_id, isi_enc, waktu }) => {
      const { nama, isi } = open(act, tanggapan_id, isi_enc)
      return [formatTanggal(dateOf(waktu)), nama || 'tidak disebut', isi]
    }),
  }
}

export async function hasTanggapanAfter({ tx }: Act, rancangan_id: string, waktu: Date): Promise<boolean> {
  const { rows } = await sql`
    select waktu from tanggapan where rancangan_id = ${rancangan_id} and waktu > ${waktu} limit 1`.execute(tx)
  return rows.length > 0
}

function open(act: Act, tanggapan_id: string, isi_enc: Buffer): Tanggapan {
  return JSON.parse(act.keystore.decryptField(keyOf(act), cellOf(tanggapan_id), isi_enc))
}

function keyOf({ keystore }: Pick<Act, 'keystore'>) {
  return keystore.sharedKey('tanggapan', '')
}

function cellOf(id: string) {
  return { table: 'tanggapan', column: 'isi_enc', id }
}
