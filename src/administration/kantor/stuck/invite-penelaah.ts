import { Type } from 'typebox'
import { keberatan } from '../../../oversight/keberatan/steps.ts'
import { addDays } from '../../../platform/lib/date.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { findDaysOff } from '../../../core/periode/holidays.ts'
import { addWorkingDays, dateOf } from '../../../core/periode/wib.ts'
import type { Act } from '../../../platform/audit/act.ts'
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
/** A week for the link, and the five working days of a review: 14 days, and more over holidays. */
const PENELAAH_HARI = 14
const LINK_DAYS = 7
const REVIEW_DAYS = 5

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
    await createPenelaah(act, perkara, {
      petugas_id,
      dasar,
      sampai: await findEnd(act, perkara.kode_kabkota),
    })
    const kode = await inviteOfficer(act, { petugas_id, undangan_id: peristiwa_id, isPenelaah: true })
    return { petugas_id, undangan: `${act.asal?.origin ?? ''}${undanganPath(kode)}` }
  },
})

/** The day after the reviewer's last one. */
async function findEnd(act: Act, kode_kabkota: string): Promise<string> {
  const today = dateOf(act.now)
  const daysOff = await findDaysOff(act, kode_kabkota, act.now)
  const last = addWorkingDays(addDays(today, LINK_DAYS - 1), REVIEW_DAYS, daysOff)
  const usual = addDays(today, PENELAAH_HARI)
  return last < usual ? usual : addDays(last, 1)
}
