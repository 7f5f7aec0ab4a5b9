import { Type } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { Followers } from '../keluarga/change-keluarga.ts'
import { findFollowing } from './covered.ts'
import { findPerson, findRecordBulk, mayOpen, type Person } from '../open-person.ts'
import { coveredIdOf, protectPeople, recordProtection, unprotectPeople } from './protect-people.ts'
import { releaseTicked } from './release-ticked.ts'
import { recordTickedAnswer } from './ticked-store.ts'
import { findFamily } from '../keluarga/split-keluarga.ts'

/** Her children follow unless they are named in `anak_tidak_ikut`; other members only when named in `anggota_lain`. */
const COVERED = { anak_tidak_ikut: Followers, anggota_lain: Followers }

/**
 * Hides a person, and those covered with her, from every outside role at once. Who did it, and who works on the
 * person's cases, still open their page. Nobody is asked why: the reason would give away what is to be protected.
 * Problem keluarga.bukan_anggota.
 */
export const sealIndividu = defineOfficeAct('individu', 'sealIndividu', {
  correction: { by: 'unsealIndividu' },
  oleh: ['verifikator', 'kepala_opd'],
  fields: { individu_id: Uuid, diminta_oleh: Type.Enum(['diri', 'wali', 'petugas']), ...COVERED },
  async run(act, { peristiwa_id, individu_id, diminta_oleh, ...said }) {
    const person = await findPerson(act, individu_id)
    const covered = await findCovered(act, person, said)
    await protectPeople(act, [person.individu_id, ...covered], {
      perlindungan_id: peristiwa_id,
      diminta_oleh,
    })
  },
})

/** Lets the name stand in lists again, because the person wishes it: one of their case team says so, another human confirms it. */
export const unsealIndividu = defineOfficeAct('individu', 'unsealIndividu', {
  correction: { by: 'sealIndividu' },
  oleh: ['kepala_opd'],
  kedua: 'verifikator',
  fields: { individu_id: Uuid, diminta_oleh: Type.Enum(['diri', 'wali']), ...COVERED },
  async check(act, { individu_id, ...said }) {
    const members = await findCovered(act, await findPerson(act, individu_id), said)
    if (act.actor.peran !== 'verifikator') return
    // the head confirms what somebody of each member's own team has proposed
    for (const one of await findRecordBulk(act, members))
      if (said.anggota_lain?.includes(one.individu_id) && !(await mayOpen(act, one)))
        throw new Problem('keluarga.bukan_anggota', { isian: 'anggota_lain' })
  },
  async run(act, { peristiwa_id, individu_id, diminta_oleh, ...said }, first) {
    const person = await findPerson(act, individu_id)
    const members = person.isSealed ? await findRecordBulk(act, await findCovered(act, person, said)) : []
    const petugas_pertama = first?.petugas_id ?? null
    const asked = { perlindungan_id: peristiwa_id, diminta_oleh }
    await recordProtection(act, person, { ...asked, arah: 'biasa', petugas_pertama })
    for (const member of members.filter(({ isSealed }) => isSealed))
      await recordProtection(act, member, {
        perlindungan_id: coveredIdOf(peristiwa_id, member),
        diminta_oleh,
        arah: 'biasa',
        ikut_id: peristiwa_id,
        ikut_pertama: petugas_pertama,
      })
    await unprotectPeople(act, [person, ...members])
    await recordTickedAnswer(act, person, said.anak_tidak_ikut ?? [], 'tetap')
    await releaseTicked(act, person.kode_kabkota)
  },
})

interface Said {
  anak_tidak_ikut?: readonly string[]
  anggota_lain?: readonly string[]
}

export async function findCovered(
  act: Act,
  person: Person,
  { anak_tidak_ikut = [], anggota_lain = [] }: Said,
): Promise<string[]> {
  const family = (await findFamily(act, person)).map(({ individu_id }) => individu_id)
  for (const [isian, named] of Object.entries({ anak_tidak_ikut, anggota_lain }))
    if (named.some((id) => !family.includes(id))) throw new Problem('keluarga.bukan_anggota', { isian })
  const following = await findFollowing(act, person)
  return [...following, ...anggota_lain].filter((id) => !anak_tidak_ikut.includes(id))
}
