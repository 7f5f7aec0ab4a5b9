import { type Static, Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { dateOf } from '../../core/periode/wib.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { Uuid } from '../../core/perkara/fields.ts'
import type { FindChoices } from '../../core/perkara/look.ts'
import { joinTickets, handTiket } from '../../core/perkara/citizen/tiket.ts'
import {
  chooseMembers,
  type Family,
  FamilyReceipt,
  findUnlisted,
  lockFamily,
  type Member,
  proposePeople,
} from '../../records/individu/public.ts'
import { findAid } from './family-aid.ts'
import { findOpenPrograms, ProgramKeluarga, proposePrograms } from './family-programs.ts'
import { findReceiptLines, findUsulanRequests } from '../../intake/usulan/public.ts'

/**
 * Proposes a family of the register in one go: members for the list, and each programme once. `individu_id`: any member.
 * Problems: keluarga.berubah, keluarga.tanpa_pilihan, keluarga.tanpa_dewasa.
 */
export const proposeKeluarga = defineOfficeAct('individu', 'proposeKeluarga', {
  correction: { by: 'usulan/withdrawUsulan' },
  oleh: ['operator_desa', 'verifikator'],
  fields: {
    individu_id: Uuid,
    anggota_usul: Type.Array(Uuid, { uniqueItems: true }),
    program_keluarga: ProgramKeluarga,
  },
  hands: FamilyReceipt,
  async run(act, { peristiwa_id, individu_id, anggota_usul, program_keluarga }) {
    const ids = [...anggota_usul, ...program_keluarga].map((one) => uuidFrom(peristiwa_id, one))
    if (ids.length === 0) throw new Problem('keluarga.tanpa_pilihan')
    const family = await lockFamily(act, individu_id)
    const before = await handReceipt(act, ids)
    if (before.length > 0) return before
    const members = family.members.map((one) => one.individu_id).filter((id) => anggota_usul.includes(id))
    const people = await findUnlisted(act, members)
    const { open } = await findOpenPrograms(act, family, await findAid(act, family))
    if (people.length < anggota_usul.length || program_keluarga.some((one) => !open.includes(one)))
      throw new Problem('keluarga.berubah')
    await proposePeople(act, people, peristiwa_id)
    await proposePrograms(act, family, program_keluarga, peristiwa_id)
    return handReceipt(act, ids)
  },
})

/** The members who are neither listed nor proposed. */
export async function findProposable(act: Act, { members }: Family): Promise<Member[]> {
  const unlisted = await findUnlisted(
    act,
    members.map(({ individu_id }) => individu_id),
  )
  return members.filter(({ individu_id }) => unlisted.some((one) => one.individu_id === individu_id))
}

export const chooseProposable: FindChoices = chooseMembers(findProposable)

/** The tickets of those of these proposals that exist, in their order. A form that is sent again gets the same. */
export async function handReceipt(
  act: Act,
  perkaraIds: readonly string[],
): Promise<Static<typeof FamilyReceipt>> {
  const rows = await findReceiptLines(act, perkaraIds)
  const made = perkaraIds.flatMap((id) => rows.find(({ perkara_id }) => perkara_id === id) ?? [])
  const tickets = await handTiket(
    act,
    made.map(({ perkara_id, kode_kabkota }) => {
      return {
        perkara_id,
        kode_kabkota,
        kiriman_id: uuidFrom(perkara_id, 'submitUsulan'),
        sebagai: 'pembuat',
      }
    }),
  )
  await joinTickets(act, tickets)
  const requests = await findUsulanRequests(act, perkaraIds)
  return made.map(({ perkara_id, individu_id, nama_lengkap, program, created_at }, at) => {
    const { tiket = '', pin = null } = tickets[at] ?? {}
    const line = { individu_id, nama_lengkap, program, tanggal: dateOf(created_at), tiket, pin }
    return requests.get(perkara_id)?.isSick ? { ...line, tanpa_musyawarah: true } : line
  })
}
