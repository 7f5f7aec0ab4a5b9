import { X509Certificate } from 'node:crypto'
import { sql } from 'kysely'
import { Type } from 'typebox'
import { type Act, getFileStore, requireDuty } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { Dasar, FileField, KodeKabkota, Tanggal, Uuid } from '../../core/perkara/fields.ts'
import { keyHashOf } from './signature/signature-fault.ts'

/**
 * Records by decree who may sign for a regency, and from which day. `sampai` is the day after the last. Only
 * signatures with the key of `sertifikat` are accepted. When the certificate is renewed with another key, the
 * signatory must be recorded again. Only the administrator records a certificate: the head of the office, who endorses
 * the letter, must not decide whose signature counts. Problems pengesahan.sertifikat_salah,
 * pengesahan.sertifikat_oleh_admin.
 */
export const recordPenandatangan = defineOfficeAct('penandatangan', 'recordPenandatangan', {
  correction: { by: 'endPenandatangan' },
  oleh: ['admin_kabkota', 'kepala_opd'],
  fields: {
    kode_kabkota: KodeKabkota,
    nama: Type.String({ minLength: 1, maxLength: 200, pattern: '\\S' }),
    jabatan: Type.Enum(['kepala_daerah', 'wakil', 'sekda_an']),
    dasar: Dasar,
    mulai: Tanggal,
    sampai: Type.Optional(Tanggal),
    sertifikat: Type.Optional(FileField('application/pkix-cert,application/x-x509-ca-cert', 'nobody')),
  },
  async run(act, { peristiwa_id: penandatangan_id, ...said }) {
    const { kode_kabkota, dasar, jabatan, mulai, sampai = null, sertifikat: berkas } = said
    if (sampai !== null && sampai < mulai) throw new Problem('masukan.tidak_sah', { isian: 'sampai' })
    requireDuty(act, kode_kabkota)
    if (berkas !== undefined && act.actor.peran !== 'admin_kabkota')
      throw new Problem('pengesahan.sertifikat_oleh_admin', { isian: 'sertifikat' })
    const certificate = berkas === undefined ? null : await readCertificate(act, berkas)
    const sidik_kunci = certificate && keyHashOf(certificate)
    const row = { ...said, sampai, penandatangan_id, sertifikat: certificate?.raw ?? null, sidik_kunci }
    if ((await insertRows(act.tx, 'penandatangan', [row], sql`do nothing`)) === 0) return
    const isi = { dasar_jabatan: dasar, jabatan, mulai, penandatangan_id, sampai, sidik_kunci }
    await recordAudit(act, {
      jenis: 'penandatangan.record_penandatangan',
      kode_kabkota,
      subject_id: null,
      isi,
    })
  },
})

async function readCertificate(act: Act, berkas: string): Promise<X509Certificate> {
  try {
    return new X509Certificate((await getFileStore(act).get(berkas)) ?? '')
  } catch (cause) {
    throw new Problem('pengesahan.sertifikat_salah', { isian: 'sertifikat' }, cause)
  }
}

/** Ends a signatory's term: `sampai` is the first day on which they may not sign. */
export const endPenandatangan = defineOfficeAct('penandatangan', 'endPenandatangan', {
  isFromRow: true,
  correction: { by: 'recordPenandatangan' },
  oleh: ['admin_kabkota', 'kepala_opd'],
  fields: { penandatangan_id: Uuid, sampai: Tanggal, dasar: Dasar },
  async run(act, { penandatangan_id, sampai, dasar }) {
    const { rows } = await sql<{ kode_kabkota: string }>`
      update penandatangan set sampai = greatest(mulai, ${sampai}::date)
      where penandatangan_id = ${penandatangan_id} and sampai is distinct from greatest(mulai, ${sampai}::date)
      returning kode_kabkota`.execute(act.tx)
    const [ended] = rows
    if (!ended) return
    requireDuty(act, ended.kode_kabkota)
    const isi = { dasar_jabatan: dasar, penandatangan_id, sampai }
    await recordAudit(act, {
      ...{
        jenis: 'penandatangan.end_penandatangan',
        kode_kabkota: ended.kode_kabkota,
        subject_id: null,
        isi,
      },
    })
  },
})
