import { Type } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { findProof, isBeforeBirth } from '../../../core/penduduk/kematian/kematian.ts'
import { findFakta, lockIndividu } from '../../../core/penduduk/open-individu.ts'
import { findKematian } from '../../../core/penduduk/kematian/record-kematian.ts'
import { enqueueCheck } from '../enqueue-padan.ts'
import { followKematian } from './follow-kematian.ts'
import { defineAct, defineOfficeAct } from '../../../core/perkara/act.ts'
import { Kata, Tanggal, Uuid } from '../../../core/perkara/fields.ts'
import { subjectOf } from '../../../core/perkara/write-steps.ts'
import { findTugasKematian } from '../perbaikan/perbaikan-store.ts'
import { perbaikan } from '../steps.ts'
import { isDisputed } from '../../../core/penduduk/kematian/bantahan-kematian.ts'

/**
 * The source of the information, and its evidence. The registry is not in this list: it speaks only through its
 * answers.
 */
const KABAR = {
  sumber: Type.Enum(['keluarga', 'desa', 'fasilitas_kesehatan', 'kunjungan']),
  bukti: Kata,
}
const CONDOLENCE = { ...KABAR, tanggal_meninggal: Type.Optional(Tanggal) }

/**
 * Answers the question whether a person has died, as the registry says. A second source confirms it, and the death takes effect;
 * or the person is alive, which counts at once. (Then the task stays open until the registry corrects its record, or two
 * officers accept the difference.) Problem kematian.satu_sumber: somebody said that the person is alive, so the registry's earlier
 * answer no longer counts, and another officer must have said it too. Problem kematian.dibantah: the person's own "I am alive" is open.
 */
export const settleKematian = defineAct(perbaikan, 'settleKematian', {
  correction: { by: 'tellKematian' },
  ke: { meninggal: CONDOLENCE, terbuka: KABAR },
  async check(act, { perkara, input }) {
    if (input.ke === 'terbuka') return
    const { sumber, tanggal_meninggal } = input
    await requireBorn(act, subjectOf(perbaikan, perkara), tanggal_meninggal)
    if (await isDisputed(act, perkara.individu_id)) throw new Problem('kematian.dibantah')
    const said = await findKematian(act, subjectOf(perbaikan, perkara))
    if (findProof([...said, { arah: 'meninggal', sumber, petugas_id: act.actor.petugas_id }]).length === 0)
      throw new Problem('kematian.satu_sumber')
  },
  async write(act, cases) {
    for (const { perkara, input } of cases) {
      const { ke, peristiwa_id: keterangan_id, sumber, bukti } = input
      const said = { keterangan_id, individu_id: subjectOf(perbaikan, perkara), sumber, bukti }
      if (ke === 'terbuka') await followKematian(act, { ...said, arah: 'hidup' })
      else await followKematian(act, { ...said, arah: 'meninggal', ...dayOf(input) })
    }
  },
})

async function requireBorn(act: Act, individu_id: string, died: string | undefined): Promise<void> {
  if (died !== undefined && isBeforeBirth(died, await findFakta(act, individu_id)))
    throw new Problem('masukan.tidak_sah', {}, undefined, { tanggal_meninggal: 'galat.sebelum_lahir' })
}

function dayOf({ tanggal_meninggal }: { tanggal_meninggal?: string }) {
  return tanggal_meninggal === undefined ? {} : { tanggal_meninggal }
}

/**
 * Records information that a person has died or is alive, with or without an answer of the registry. A death takes effect with the
 * second source; until then the registry is asked, and the family is on the list of visits. When it takes effect, an open
 * task from the registry's answer is closed.
 */
export const tellKematian = defineOfficeAct('individu', 'tellKematian', {
  correction: 'again',
  oleh: ['operator_desa', 'petugas_lapangan', 'verifikator'],
  fields: { individu_id: Uuid, arah: Type.Enum(['meninggal', 'hidup']), ...CONDOLENCE },
  hands: Type.Enum(['hidup', 'meninggal']),
  async run(act, { peristiwa_id, individu_id, arah, sumber, bukti, tanggal_meninggal }) {
    if (arah === 'meninggal') await requireBorn(act, individu_id, tanggal_meninggal)
    const said = { sumber, bukti, ...dayOf({ ...(tanggal_meninggal && { tanggal_meninggal }) }) }
    const status = await followKematian(act, { keterangan_id: peristiwa_id, individu_id, arah, ...said })
    // perhaps the registry is the second source
    if (arah === 'meninggal' && status === 'hidup')
      await enqueueCheck(act.tx, await lockIndividu(act, individu_id))
    const perkara_id = status === 'meninggal' ? await findTugasKematian(act, individu_id) : null
    if (perkara_id) await settleKematian.take(act, [{ perkara_id, peristiwa_id, ke: 'meninggal', ...said }])
    return status
  },
})
