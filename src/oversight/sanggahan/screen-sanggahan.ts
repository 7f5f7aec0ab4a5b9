import { sql } from 'kysely'
import { Type } from 'typebox'
import { Problem } from '../../platform/lib/problem.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { submitPengaduan } from '../pengaduan/submit-pengaduan.ts'
import { defineAct } from '../../core/perkara/act.ts'
import { Kata, Uuid } from '../../core/perkara/fields.ts'
import { readTexts, sayComplaint } from './isi.ts'
import { endSanggahan, enqueueFollow, regroup } from './open-store.ts'
import { sanggahan } from './steps.ts'
import { forgetPerson, reopenSanggahan } from './restore-sanggahan.ts'

/**
 * An officer reads the objection for abuse and private information, and chooses the person when the form did not
 * identify one.
 */
export const screenSanggahan = defineAct(sanggahan, 'screenSanggahan', {
  correction: 'takeBack',
  ke: { disaring: {} },
  fields: { individu_id: Type.Optional(Uuid) },
  async check(act, { perkara, input: { individu_id } }) {
    if (individu_id === undefined) return
    const found = await sql`select from individu
      where individu_id = ${individu_id} and kode_desa = ${perkara.kode_desa} and protection_level = 'biasa'`.execute(
      act.tx,
    )
    if (found.rows.length === 0 || individu_id !== perkara.individu_id)
      throw new Problem('masukan.tidak_sah', { isian: 'individu_id' })
  },
  async write(act, cases) {
    const named = cases.flatMap(({ perkara, input }) => (input.individu_id === undefined ? [] : [perkara]))
    if (named.length === 0) return
    await regroup(act, named)
    await enqueueFollow(act)
  },
  restore: forgetPerson,
})

/**
 * The objection is about a bribe, a cut in payments or an officer's conduct, and not about the person: it becomes a
 * complaint for the inspectorate, shown on the same ticket.
 */
export const divertSanggahan = defineAct(sanggahan, 'divertSanggahan', {
  correction: { final: 'dialihkan' },
  ke: { dialihkan: {} },
  aside: true,
  async write(act, cases) {
    const said = await readTexts(
      act,
      cases.map(({ perkara }) => perkara.perkara_id),
    )
    await submitPengaduan.take(
      act,
      cases.flatMap(({ perkara: { perkara_id: akar_id, kode_desa }, input: { peristiwa_id } }, n) => {
        const isi = said[n]
        if (!isi) throw new Error('an objection can no longer be read')
        return {
          ...{
            perkara_id: uuidFrom(akar_id, 'pengaduan'),
            peristiwa_id: uuidFrom(peristiwa_id, 'pengaduan'),
          },
          ...{ ke: 'diterima', kanal: 'loket', kode_desa, akar_id },
          ...{ jenis_pengaduan: 'lainnya', isi: sayComplaint(isi) },
        }
      }),
    )
    await endSanggahan(act, cases)
  },
})

/** Closes an objection when its person can't be identified, or when it has nothing that can be examined. */
export const closeSanggahan = defineAct(sanggahan, 'closeSanggahan', {
  correction: 'takeBack',
  ke: { tidak_cukup_bukti: { kata: Kata } },
  aside: true,
  write: endSanggahan,
  restore: reopenSanggahan,
})
