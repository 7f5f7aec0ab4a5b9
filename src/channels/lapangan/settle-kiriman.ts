import { sql } from 'kysely'
import { Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { Kata, Uuid } from '../../core/perkara/fields.ts'
import { tellSebab } from './bagian.ts'
import { findAbout } from './find-about.ts'
import { applyKiriman, isApplied } from './judge-kiriman.ts'
import {
  type KirimanRow,
  lockKiriman,
  openBalasan,
  openBytes,
  type Outcome,
  recordOutcome,
} from './kiriman-store.ts'
import { type Read, readEnvelope, readKiriman } from './read-kiriman.ts'
import { recordTemuan } from './record-temuan.ts'
import { hasTujuan, SETTLERS, SUPERVISORS } from './roles.ts'

const PUTUSAN = ['diterapkan', 'dilampirkan', 'dikembalikan', 'disisihkan'] as const
type Putusan = (typeof PUTUSAN)[number]

/**
 * Ends the wait of held work, with a reason that its sender reads: it is run in this officer's own name, attached to
 * its cases as evidence, returned, or set aside. What the register had taken of it stays. Problems: kiriman.tidak_ada,
 * kiriman.sudah_selesai, kiriman.putusan_salah, perkara.orang_sama.
 */
export const settleKiriman = defineOfficeAct('kiriman', 'settleKiriman', {
  correction: { final: 'kiriman' },
  oleh: SETTLERS,
  isFromRow: true,
  fields: { terima_id: Uuid, putusan_kiriman: Type.Enum([...PUTUSAN]), kata: Kata },
  async run(act, { terima_id, putusan_kiriman: putusan, kata }) {
    const row = await lockKiriman(act, terima_id)
    if (!isSupervised(act, row)) throw new Problem('kiriman.tidak_ada')
    if (row.tenggat === null) {
      if (row.status === putusan && (await openBalasan(act, row)).kata === kata) return
      throw new Problem('kiriman.sudah_selesai')
    }
    if (!maySettle(act, row)) throw new Problem('perkara.orang_sama')
    const read = await readHeld(act, row)
    if (!findPutusan(act, read).includes(putusan)) throw new Problem('kiriman.putusan_salah')
    const applied = read && putusan === 'diterapkan' ? await applyAll(act, row, read) : {}
    if (read && putusan === 'dilampirkan') await attach(act, row, read, kata)
    const balasan = { ...applied.balasan, kata }
    await recordOutcome(act, row, {
      ...applied,
      status: putusan,
      balasan,
      penyelesai_id: act.actor.petugas_id,
    })
    const isi = { terima_id, putusan }
    await recordAudit(act, { jenis: 'kiriman.settle', kode_kabkota: row.kode_kabkota, subject_id: null, isi })
  },
})

/** The ways in which this officer can end it. Only field officers visit, so a verifikator never applies a visit. */
export function findPutusan(act: Act, read: Read | null): Putusan[] {
  const tujuan = read?.kiriman.sasaran.tujuan
  const isSound = read?.faults.length === 0 && read.kiriman.jawaban['setuju'] !== false
  return PUTUSAN.filter((putusan) => {
    if (putusan === 'diterapkan') return tujuan !== undefined && isSound && hasTujuan(act, tujuan)
    return putusan !== 'dilampirkan' || tujuan === 'kunjungan' || tujuan === 'wawancara'
  })
}

/** In the office nobody settles their own work. */
export function maySettle(act: Act, row: KirimanRow): boolean {
  const { peran, petugas_id } = act.actor
  return SETTLERS.some((one) => one === peran) && (row.penelitian || row.petugas_id !== petugas_id)
}

export function isSupervised({ actor }: Act, { kode_wilayah }: KirimanRow): boolean {
  const overlaps = (kode: string) => kode_wilayah.startsWith(kode) || kode.startsWith(kode_wilayah)
  return SUPERVISORS.includes(actor.peran) && actor.tugas.some(overlaps)
}

/** The same as a condition on the rows `k`. */
export function supervisedSql({ actor }: Act) {
  const overlaps = actor.tugas.map(
    (kode) => sql`starts_with(k.kode_wilayah, ${kode}) or starts_with(${kode}, k.kode_wilayah)`,
  )
  return sql`k.kode_kabkota = any (${actor.kabkota.split(',')}::text[]) and (${sql.join(overlaps, sql` or `)})`
}

/** Null when it is damaged, of an unknown version, or erased. */
export async function readHeld(act: Act, row: KirimanRow): Promise<Read | null> {
  const bytes = await openBytes(act, row)
  const sent = bytes && readEnvelope(bytes, row.kiriman_id)
  return sent && readKiriman(sent)
}

async function applyAll(act: Act, row: KirimanRow, read: Read): Promise<Omit<Outcome, 'status'>> {
  const applied = await applyKiriman(act, row, read)
  const sebab = applied.bagian.find((one) => one.sebab !== null)?.sebab
  if (!sebab) return applied
  const refusal = new Problem('kiriman.putusan_salah')
  refusal.message = `${refusal.pesan} ${tellSebab(sebab)}`
  throw refusal
}

async function attach(act: Act, row: KirimanRow, read: Read, lampiran: string): Promise<void> {
  // work of which a part was taken has its findings already
  if (isApplied(row)) return
  const about = await findAbout(act, read.kiriman.sasaran)
  if (about === null) throw new Problem('kiriman.putusan_salah')
  await recordTemuan(act, row, read, { about, lampiran })
}
