import { sql } from 'kysely'
import { Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { findPerson } from '../../records/individu/public.ts'
import { findPembawa } from '../../core/kabar/kabar.ts'
import { insertKabar } from '../../core/kabar/kabar-store.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { type Case, defineAct } from '../../core/perkara/act.ts'
import { Catatan, Kata, Uuid, CitizenText } from '../../core/perkara/fields.ts'
import { handTiket } from '../../core/perkara/citizen/tiket.ts'
import {
  insertVerifikasi,
  KunjunganList,
  MEETING,
  recordMeetings,
  Refusal,
  requireGrounds,
  requirePast,
  whyRefusalWaits,
} from '../verifikasi/public.ts'
import { closeKelayakan, reopenKelayakan } from './end-kelayakan.ts'
import { requirePhoneForCalls } from '../../core/perkara/known-phone.ts'
import { findPlaces } from './find-places.ts'
import { kelayakan } from './steps.ts'

/** An officer of another village visits or calls the person, where papers don't settle it. */
export const verifyKelayakan = defineAct(kelayakan, 'verifyKelayakan', {
  correction: 'takeBack',
  ke: { diperiksa: {} },
  aside: true,
  fields: {
    hasil: Type.Enum(['ditemui', 'tidak_ditemukan']),
    kunjungan: KunjunganList,
    bukti: Kata,
    ...MEETING,
  },
  async check(act, { perkara, input }) {
    requirePast(act, input.kunjungan)
    await requirePhoneForCalls(act, perkara, input.kunjungan)
  },
  async write(act, cases) {
    await insertVerifikasi(
      act,
      kelayakan,
      'lapangan',
      cases.map(({ perkara, input }) => ({ perkara, input, ...input })),
    )
    await recordMeetings(act, cases)
  },
})

/** Chosen from a list when the request did not find the person. */
const WHO = { individu_id: Type.Optional(Uuid) }

/**
 * The desk check: the person still qualifies, or it is proposed that they leave. Then they get a letter with the
 * reason, and their own ticket and PIN for the answer. Nothing changes yet. Problems: kelayakan.belum_dikenal,
 * usulan.kunjungan_kurang; kelayakan.tanpa_tempat when there is nothing that could end, or no longer.
 */
export const assessKelayakan = defineAct(kelayakan, 'assessKelayakan', {
  correction: ({ ke }) => (ke === 'layak' ? 'takeBack' : { by: 'stopKelayakan' }),
  ke: { layak: { bukti: Type.Optional(Catatan) }, diusulkan_tidak_layak: Refusal },
  fields: WHO,
  async admit(act, { individu_id }) {
    if (individu_id !== undefined) await findPerson(act, individu_id)
  },
  async check(act, one) {
    const { perkara, input } = one
    if (input.ke === 'layak') return
    if (perkara.individu_id === null) throw new Problem('kelayakan.belum_dikenal')
    const places = await findPlaces(act, await findPerson(act, perkara.individu_id))
    if (!places.includes(perkara.rinci.program)) throw new Problem('kelayakan.tanpa_tempat')
    await requireGrounds(act, one)
  },
  waitsFor: whyRefusalWaits,
  async write(act, cases) {
    await insertVerifikasi(act, kelayakan, 'meja', cases)
    const [kept, proposed] = [
      cases.filter(({ input }) => input.ke === 'layak'),
      cases.filter(({ input }) => input.ke !== 'layak'),
    ]
    await closeKelayakan(act, kept)
    await identify(act, proposed)
    await handTiket(
      act,
      proposed.map(({ perkara: { perkara_id, kode_kabkota } }) => {
        return { perkara_id, kode_kabkota, kiriman_id: uuidFrom(perkara_id, 'subjek'), sebagai: 'subjek' }
      }),
    )
    const notices = proposed.map(({ perkara, input }) => {
      const { individu_id } = perkara
      if (individu_id === null) throw new Problem('kelayakan.belum_dikenal')
      const alasan = 'alasan' in input ? input.alasan : null
      return {
        ...{ ...perkara, individu_id, alasan, kode: 'kelayakan.diusulkan' as const },
        pembawa: findPembawa(perkara),
      }
    })
    await insertKabar(act, notices)
  },
  restore: reopenKelayakan,
})

/** From now on it is known whose wish this is, and no other case about the same may be open. */
async function identify(act: Act, cases: readonly Pick<Case, 'perkara'>[]): Promise<void> {
  for (const { perkara } of cases)
    await sql`update kelayakan set individu_id = ${perkara.individu_id}
      where perkara_id = ${perkara.perkara_id} and individu_id is null`.execute(act.tx)
}

/**
 * The person's answer in any form: with their ticket, or to the village office or a field officer, who write it down.
 * They may answer several times.
 */
export const answerKelayakan = defineAct(kelayakan, 'answerKelayakan', {
  correction: { final: 'keterangan' },
  ke: { diusulkan_tidak_layak: { kata: CitizenText() } },
  aside: true,
})
