import { Type } from 'typebox'
import { keberatan } from '../../../oversight/keberatan/steps.ts'
import { addDays } from '../../../platform/lib/date.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { Dasar, Uuid } from '../../../core/perkara/fields.ts'
import { getRow } from '../../../core/perkara/perkara-store.ts'
import { isOn } from '../../../core/perkara/steps.ts'
import { createPenelaah } from '../../../core/petugas/penelaah-store.ts'
import { createPetugas } from '../../../core/petugas/petugas-store.ts'
import { inviteOfficer, undanganPath } from '../../../core/petugas/undangan-store.ts'
import { invitedId } from '../petugas/petugas-acts.ts'
import { hasTaker } from './stuck-store.ts'

/** The one step that a reviewer from outside takes. */
export const REVIEW = 'reviewKeberatan'
/** A week for the link, and the five working days of a review. */
const PENELAAH_HARI = 14

/**
 * The head invites somebody from outside the office to review one appeal, when every verifikator had a part in its
 * case. An earlier reviewer of this appeal loses access. Problems: perkara.tidak_ada, penelaah.tidak_perlu.
 */
export const invitePenelaah = defineOfficeAct('penelaah', 'invitePenelaah', {
  correction: 'again',
  oleh: ['kepala_opd'],
  isFromRow: true,
  tanda: () => ({}),
  fields: {
    perkara_id: Uuid,
    nama: Type.String({ minLength: 1, maxLength: 200, pattern: '\\S' }),
    dasar: Dasar,
  },
  hands: Type.Object({ petugas_id: Uuid, undangan: Type.String() }),
  async run(act, { peristiwa_id, perkara_id, nama, dasar }) {
    if (act.actor.isUnconfirmed) throw new Problem('petugas.belum_diakui')
    const perkara = await getRow(act, perkara_id)
    const steps = keberatan
      .find(REVIEW, perkara.jalur, perkara.status)
      .filter((step) => step.jenis === perkara.jenis && step.peran === 'verifikator' && isOn(step, act.luar))
    if (await hasTaker(act, perkara, steps)) throw new Problem('penelaah.tidak_perlu')
    const petugas_id = await createPetugas(act, { petugas_id: invitedId(peristiwa_id), nama })
    await createPenelaah(act, perkara, { petugas_id, dasar, sampai: addDays(dateOf(act.now), PENELAAH_HARI) })
    const kode = await inviteOfficer(act, { petugas_id, undangan_id: peristiwa_id, isPenelaah: true })
    return { petugas_id, undangan: `${act.asal?.origin ?? ''}${undanganPath(kode)}` }
  },
})
