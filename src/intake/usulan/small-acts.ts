import { defineAct } from '../../core/perkara/act.ts'
import { recordCatatan } from '../../core/perkara/catatan.ts'
import { Catatan, Kata, CitizenText } from '../../core/perkara/fields.ts'
import { Type } from 'typebox'
import { BEFORE_FREEZE, usulan } from './steps.ts'
import { findForeignEntry } from '../../core/perkara/own-entry.ts'

/**
 * Asks the maker for missing information. If there is no answer, the case only becomes late; it is never rejected for
 * that.
 */
export const requestCompletion = defineAct(usulan, 'requestCompletion', {
  correction: 'takeBack',
  ke: { perlu_dilengkapi: { kata: Kata } },
  aside: true,
})

/** The missing information was given: the case returns to its previous status. */
export const completeUsulan = defineAct(usulan, 'completeUsulan', {
  correction: 'takeBack',
  ke: { diajukan: {}, daftar_awal: {}, daftar_akhir: {}, terverifikasi_lapangan: {} },
  fields: { jawaban: Type.Optional(CitizenText(Catatan)) },
  follow: ({ asal }) => asal,
  async write(act, cases) {
    const said = cases.flatMap(({ perkara, input: { peristiwa_id, jawaban } }) =>
      jawaban?.trim() ? [{ catatan_id: peristiwa_id, perkara, jenis: 'jawaban' as const, isi: jawaban }] : [],
    )
    await recordCatatan(act, usulan, said)
  },
})

/** Puts proposals on the village's first list. */
export const listUsulan = defineAct(usulan, 'listUsulan', {
  correction: 'takeBack',
  ke: { daftar_awal: {} },
  bulk: ['daftar_awal'],
})

/** In a village's own register, a sick person's request for health insurance is typed at once. */
export const skipMusyawarah = defineAct(usulan, 'skipMusyawarah', {
  through: 'individu/requestBpjs',
  ke: { daftar_akhir: {} },
  aside: true,
})

/**
 * The maker withdraws the proposal. After the regent's letter, a verifikator must first confirm the withdrawal by a
 * call or a visit, so that nobody can withdraw another person's proposal.
 */
export const withdrawUsulan = defineAct(usulan, 'withdrawUsulan', {
  correction: ({ dari }) => (BEFORE_FREEZE.includes(dari) ? 'takeBack' : { final: 'dari_daftar' }),
  ke: { ditarik: {} },
  aside: true,
  // later a verifikator only initials somebody else's withdrawal
  blocked: (perkara, act) =>
    ['diajukan', 'ditarik'].includes(perkara.status) ? findForeignEntry(perkara, act) : null,
})

/**
 * Two officers decide that this proposal and an older one are about the same person. The older one continues, and
 * both tickets stay valid.
 */
export const mergeUsulan = defineAct(usulan, 'mergeUsulan', {
  correction: ({ dari }) => (BEFORE_FREEZE.includes(dari) ? 'takeBack' : { final: 'dari_daftar' }),
  ke: { duplikat: {} },
  aside: true,
  refer: ({ rinci }) => rinci.kembaran,
  blocked: ({ rinci, status }) =>
    rinci.kembaran === null && status !== 'duplikat' ? 'perkara.belum_ganda' : null,
})
