import { type RawBuilder, sql } from 'kysely'
import { Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { Kata, Tanggal, Uuid } from '../../core/perkara/fields.ts'
import { applyHeld } from './apply/apply-held.ts'
import type { Sebab } from './bagian.ts'
import { Betulan, correctHeld, findCorrectable } from './correct-held.ts'
import { findAbout } from './find-about.ts'
import { isApplied } from './judge-kiriman.ts'
import { type KirimanRow, lockKiriman, openBalasan, recordOutcome } from './kiriman-store.ts'
import { openFindings } from './findings/open-findings.ts'
import { readHeld } from './read-held.ts'
import type { Read } from './read-kiriman.ts'
import { recordTemuan } from './apply/record-temuan.ts'
import { hasTujuan, SETTLERS, SUPERVISORS } from './roles.ts'

const PUTUSAN = ['diterapkan', 'dilampirkan', 'dikembalikan', 'disisihkan'] as const
type Putusan = (typeof PUTUSAN)[number]

/**
 * Ends the wait of held work, with a reason that its sender reads: it is applied, with a corrected day or answers if
 * need be, attached to its cases as evidence, returned, or set aside. What the register had taken of it stays, and so do
 * its findings. When only a part can be applied, the rest stays held. Problems: kiriman.tidak_ada,
 * kiriman.sudah_selesai, kiriman.putusan_salah, perkara.orang_sama; those of `correctHeld` and `applyHeld`.
 */
export const settleKiriman = defineOfficeAct('kiriman', 'settleKiriman', {
  correction: { final: 'kiriman' },
  oleh: SETTLERS,
  isFromRow: true,
  fields: {
    terima_id: Uuid,
    putusan_kiriman: Type.Enum([...PUTUSAN]),
    tanggal: Type.Optional(Tanggal),
    betulan: Type.Optional(Betulan),
    kata: Kata,
  },
  async run(act, { terima_id, putusan_kiriman: putusan, kata, ...corrections }) {
    const row = await lockKiriman(act, terima_id)
    if (!isSupervised(act, row)) throw new Problem('kiriman.tidak_ada')
    if (row.tenggat === null) {
      if (row.status === putusan && (await openBalasan(act, row)).kata === kata) return
      throw new Problem('kiriman.sudah_selesai')
    }
    if (!maySettle(act, row)) throw new Problem('perkara.orang_sama')
    const held = await readHeld(act, row)
    if (!findPutusan(act, row, held).includes(putusan)) throw new Problem('kiriman.putusan_salah')
    const mended = held && putusan === 'diterapkan' ? correctHeld(act, row, held, corrections) : null
    const read = mended?.read ?? held
    if (read) await openFindings(act, row, read.kiriman)
    const applied = mended && (await applyHeld(act, row, mended.read, mended.changed))
    if (read && putusan === 'dilampirkan') await attach(act, row, read, kata)
    const dibetulkan = mended?.changed ?? []
    await recordOutcome(act, row, {
      ...applied,
      ...(mended && { corrected: mended.read.kiriman }),
      status: applied?.bagian.some(({ sebab }) => sebab !== null) ? 'ditahan' : putusan,
      balasan: { ...applied?.balasan, kata, ...(dibetulkan.length > 0 && { dibetulkan }) },
      penyelesai_id: act.actor.petugas_id,
    })
    const isi = { terima_id, putusan, dibetulkan: dibetulkan.length }
    await recordAudit(act, { jenis: 'kiriman.settle', kode_kabkota: row.kode_kabkota, subject_id: null, isi })
  },
})

/** A visit that is held for these alone has come too late, and no second try helps. */
const TOO_LATE: readonly (Sebab | null)[] = [
  null,
  'perkara.berubah',
  'sudah_dicatat',
  'lebih_baru',
  'sasaran',
]

/** The ways in which this officer can end it. */
export function findPutusan(act: Act, { bagian }: KirimanRow, read: Read | null): Putusan[] {
  const tujuan = read?.kiriman.sasaran.tujuan
  const isSound = read !== null && findCorrectable(read) !== null && read.kiriman.jawaban['setuju'] !== false
  const isLate = bagian.length > 0 && bagian.every(({ sebab }) => TOO_LATE.includes(sebab))
  const mayRelease = tujuan === 'kunjungan' && act.actor.peran === 'verifikator' && !isLate
  return PUTUSAN.filter((putusan) => {
    if (putusan === 'diterapkan')
      return tujuan !== undefined && isSound && (mayRelease || hasTujuan(act, tujuan))
    return putusan !== 'dilampirkan' || tujuan === 'kunjungan' || tujuan === 'wawancara'
  })
}

/** In the office nobody settles their own work. */
export function maySettle(act: Act, row: KirimanRow): boolean {
  const { peran, petugas_id } = act.actor
  return SETTLERS.some((one) => one === peran) && (row.penelitian || row.petugas_id !== petugas_id)
}

/** The same for the submission `k`, of an officer who has such a role. */
export function maySettleSql({ actor }: Act): RawBuilder<unknown> {
  return sql`(k.penelitian or k.petugas_id <> ${actor.petugas_id})`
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

async function attach(act: Act, row: KirimanRow, read: Read, lampiran: string): Promise<void> {
  // work of which a part was taken has its findings already
  if (isApplied(row)) return
  const about = await findAbout(act, read.kiriman.sasaran)
  if (about === null) throw new Problem('kiriman.putusan_salah')
  await recordTemuan(act, row, read, { about, lampiran })
}
