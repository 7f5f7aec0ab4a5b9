import { Type } from 'typebox'
import { defineAct } from '../../../core/perkara/act.ts'
import { requirePhoneForCalls } from '../../../core/perkara/known-phone.ts'
import { Catatan } from '../../../core/perkara/fields.ts'
import { usulan } from '../../../intake/usulan/public.ts'
import { KunjunganList, requirePast } from '../verifikasi.ts'
import { insertVerifikasi } from '../verifikasi-store.ts'

/**
 * A field officer tried to reach a person without success: by a visit, by telephone or through a neighbour. The case
 * still waits for a visit, and the person gets a notice about the attempt.
 */
export const missVisit = defineAct(usulan, 'missVisit', {
  correction: 'takeBack',
  ke: { daftar_akhir: {}, diajukan: {}, perlu_verifikasi_ulang: {} },
  fields: { kunjungan: KunjunganList, bukti: Type.Optional(Catatan) },
  aside: true,
  kabar: 'usulan.belum_ditemui',
  follow: ({ status }) => status,
  async check(act, { perkara, input }) {
    requirePast(act, input.kunjungan)
    await requirePhoneForCalls(act, perkara, input.kunjungan)
  },
  write: (act, cases) =>
    insertVerifikasi(
      act,
      usulan,
      'lapangan',
      cases.map((one) => ({ ...one, hasil: 'tidak_ditemukan', kunjungan: one.input.kunjungan })),
    ),
})
