import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { NASIONAL } from '../../platform/audit/entry.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { formatTanggal } from '../../core/periode/calendar.ts'
import { dateOf } from '../../core/periode/wib.ts'
import type { Section } from '../../core/perkara/look.ts'

const MOST = 200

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
    ...{ jenis: 'program.comment', kode_kabkota: NASIONAL, subject_id: null },
    isi: { rancangan_id, tanggapan_id },
  })
}

/** The drafts of a programme that were opened to everybody, newest first, and what people wrote. */
export async function lookTanggapan(act: Act, program: string): Promise<Section[]> {
  const { rows } = await sql<{ rancangan_id: string; angka_baru: string; sampai: string }>`
    select rancangan_id, angka_baru, sampai from rancangan where program = ${program} order by waktu desc limit 5`.execute(
    act.tx,
  )
  const { rows: written } = await sql<{
    tanggapan_id: string
    rancangan_id: string
    isi_enc: Buffer
    waktu: Date
  }>`
    select tanggapan_id, rancangan_id, isi_enc, waktu from tanggapan
    where rancangan_id = any (${rows.map((row) => row.rancangan_id)}::uuid[]) order by waktu desc limit ${MOST}`.execute(
    act.tx,
  )
  return rows.map(({ rancangan_id, angka_baru, sampai }) => ({
    title: `Tanggapan sampai ${formatTanggal(sampai)}: ${angka_baru.replaceAll('\n', '; ')}`,
    columns: ['Hari', 'Dari', 'Pendapatnya'],
    rows: written
      .filter((one) => one.rancangan_id === rancangan_id)
      .map(({ tanggapan_id, isi_enc, waktu }) => {
        const { nama, isi } = open(act, tanggapan_id, isi_enc)
        return [formatTanggal(dateOf(waktu)), nama || 'tidak disebut', isi]
      }),
  }))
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
