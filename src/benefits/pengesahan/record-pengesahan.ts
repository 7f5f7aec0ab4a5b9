import { sql } from 'kysely'
import { Type } from 'typebox'
import { type Act, getFileStore } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { sidikOf } from '../../platform/keys/file-store.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { FileField, Uuid } from '../../core/perkara/fields.ts'
import { BATCH_KINDS, takeBatchStep } from './batch/batch-kinds.ts'
import { akarOf } from './pengesahan.ts'
import {
  findButir,
  getPengesahan,
  lockCases,
  lockPengesahan,
  type PengesahanRow,
  updatePengesahan,
} from './pengesahan-store.ts'
import { requireSigned } from './require-signed.ts'

/**
 * The regency's endorsement: records the signed letter, and the cases of its batch continue. A verifikator uploads
 * the signed PDF or a scan of the paper, compares it with the batch and types its check code; then the head of the
 * office endorses. An electronic signature is always verified. But no program can tell who signed a scanned paper, or
 * whether the text of a signed paper was changed, so two officers must look at the letter in both cases. Cases that
 * left the batch in the meantime are not endorsed. Problems: pengesahan.tidak_ada, pengesahan.tidak_beku,
 * pengesahan.belum_dicetak, pengesahan.penandatangan_salah, pengesahan.tanggal_salah, pengesahan.bukan_surat_asli,
 * pengesahan.pindaian_salah, pengesahan.kode_cek_salah, pengesahan.kosong, pengesahan.akar_belum_ada,
 * pengesahan.tanpa_sertifikat, pengesahan.tanda_tangan_rusak, pengesahan.penandatangan_lain,
 * pengesahan.sertifikat_dicabut, pengesahan.tulisan_tertutup, pengesahan.tambahan_asing,
 * pengesahan.sertifikat_asing, pengesahan.sertifikat_kedaluwarsa, pengesahan.cap_waktu_salah,
 * pengesahan.nomor_dipakai (the file has endorsed another batch; from a database constraint), and those of the step.
 */
export const recordPengesahan = defineOfficeAct('pengesahan', 'recordPengesahan', {
  isFromRow: true,
  correction: { final: 'disahkan' },
  oleh: ['kepala_opd'],
  kedua: 'verifikator',
  fields: {
    pengesahan_id: Uuid,
    tanda_tangan: Type.Enum(['elektronik', 'basah']),
    berkas: FileField('application/pdf,image/jpeg,image/png', 'nobody'),
    kode_cek: Type.String({ minLength: 9, maxLength: 20 }),
  },
  async tanda(act, { pengesahan_id }) {
    const { akar, jumlah } = await getPengesahan(act, pengesahan_id)
    return { akar: akar.toString('hex'), jumlah }
  },
  hands: Type.Object({ disahkan: Type.Integer(), keluar: Type.Integer() }),
  async check(act, input) {
    await requireSigned(act, await getPengesahan(act, input.pengesahan_id), input)
  },
  barsSecond: async (act, { pengesahan_id }) =>
    hasOtherPart(act, await getPengesahan(act, String(pengesahan_id))),
  async run(act, { peristiwa_id: usul_id, ...signed }, first) {
    const row = await lockPengesahan(act, signed.pengesahan_id)
    if (row.berkas === signed.berkas) return countResult(act, row)
    const verified = await requireSigned(act, row, signed)
    await requireAkar(act, row)
    const ids = await lockCases(act, row, 'menunggu_pengesahan')
    if (ids.length === 0) throw new Problem('pengesahan.kosong')
    await takeBatchStep(act, row, 'recordPengesahan', ids)
    const { tanda_tangan, berkas } = signed
    await updatePengesahan(act, row, {
      ...{
        status: 'disahkan',
        tanda_tangan,
        ...verified,
        berkas,
        usul_id,
        pembanding_id: first?.petugas_id ?? null,
      },
      ...{ disahkan_oleh: act.actor.petugas_id, disahkan_at: act.now },
    })
    const hasil = { disahkan: ids.length, keluar: row.jumlah - ids.length }
    const cap_waktu = verified.cap_waktu?.toISOString() ?? null
    await recordPublic(act, row, { ...hasil, berkas, tanda_tangan, cap_waktu })
    return hasil
  },
})

/** This head has visited, checked or filed a case of the batch in another role. */
async function hasOtherPart({ tx, actor }: Act, row: PengesahanRow): Promise<boolean> {
  const { pengesahan_id, kode_kabkota, kegiatan } = row
  const steps = BATCH_KINDS[kegiatan].steps.recordPengesahan?.kind.steps ?? []
  const classes = steps.filter(({ tindakan }) => tindakan === 'recordPengesahan').map(({ kelas }) => kelas)
  const { rows } = await sql`
    select from pengesahan_butir b
    join perkara p on p.perkara_id = b.perkara_id and p.kode_kabkota = b.kode_kabkota
    join pelaku a on a.akar_id = p.akar_id and a.kode_kabkota = p.kode_kabkota
    where b.pengesahan_id = ${pengesahan_id} and b.kode_kabkota = ${kode_kabkota} and p.status = 'menunggu_pengesahan'
      and a.petugas_id = ${actor.petugas_id} and a.kelas <> all (${classes}::text[]) limit 1`.execute(tx)
  return rows.length > 0
}

/** Checks before the endorsement that the stored items still give the root on the letter. */
async function requireAkar(act: Act, row: PengesahanRow): Promise<void> {
  const butirList = await findButir(act, row.pengesahan_id)
  if (butirList.length !== row.jumlah || !akarOf(butirList).equals(row.akar))
    throw new Error('the items of a batch no longer add up to its root')
}

/** How many cases were endorsed with this letter, and how many had left the batch before (withdrawn or merged). */
async function countResult(
  act: Act,
  { pengesahan_id, kode_kabkota, jumlah }: PengesahanRow,
): Promise<{ disahkan: number; keluar: number }> {
  const { rows } = await sql<{ disahkan: number }>`
    select count(*)::int as disahkan from pengesahan_butir b
    join peristiwa p on p.perkara_id = b.perkara_id and p.kode_kabkota = b.kode_kabkota
    where b.pengesahan_id = ${pengesahan_id} and b.kode_kabkota = ${kode_kabkota}
      and p.tindakan = 'recordPengesahan' and p.acuan = b.pengesahan_id`.execute(act.tx)
  const disahkan = rows[0]?.disahkan ?? 0
  return { disahkan, keluar: jumlah - disahkan }
}

/** The entry for the letter in the public log: the batch and the file, without names of people. */
async function recordPublic(
  act: Act,
  row: PengesahanRow,
  {
    berkas,
    ...endorsed
  }: {
    disahkan: number
    keluar: number
    berkas: string
    tanda_tangan: string
    cap_waktu: string | null
  },
): Promise<void> {
  const { kode_kabkota, pengesahan_id, periode, kegiatan, jumlah, nomor_surat } = row
  const akar = row.akar.toString('hex')
  const sidik = sidikOf((await getFileStore(act).get(berkas)) ?? Buffer.alloc(0))
  const isi = { ...endorsed, sidik, akar, jumlah, kegiatan, nomor_surat, pengesahan_id, periode }
  await recordAudit(act, { jenis: 'pengesahan.record_pengesahan', kode_kabkota, subject_id: null, isi })
}
