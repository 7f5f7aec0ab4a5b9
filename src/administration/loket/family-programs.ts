import { Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { HUBUNGAN } from '../../core/penduduk/keluarga/keluarga.ts'
import { dateOf, periodeOf } from '../../core/periode/wib.ts'
import { isUuidText } from '../../core/perkara/read-input.ts'
import type { FindChoices } from '../../core/perkara/look.ts'
import { findOpenlyAsked, submitUsulan } from '../../intake/usulan/public.ts'
import { type Family, getFamily, type Member } from '../../records/individu/public.ts'
import { ageOn } from '../../core/penduduk/age.ts'
import { isOfVillage, kabkotaOf } from '../../core/aturan/daerah.ts'
import { programsOf } from '../../core/aturan/load-programs.ts'
import { type Aid, findAid, formatProgram } from './family-aid.ts'

/** Codes of programmes that a family asks for as a whole. */
export const ProgramKeluarga = Type.Array(Type.String({ maxLength: 40 }), { uniqueItems: true })

/** The national programmes for families that take proposals. */
const NATIONAL: readonly string[] = ['PKH', 'BPNT']
/** The age of an identity card, which an account for the aid needs. */
const ADULT_YEARS = 17
const HEAD_OR_SPOUSE: readonly (number | null)[] = [HUBUNGAN.kepala_keluarga, HUBUNGAN.suami, HUBUNGAN.istri]

/** The programmes for families that can be asked for in these regencies this month. */
export function listFamilyPrograms({ now }: Act, regencies: readonly string[]): string[] {
  const local = programsOf(periodeOf(now)).filter(
    (one) => !one.isPersonal && !isOfVillage(one) && regencies.includes(kabkotaOf(one) ?? ''),
  )
  return [...NATIONAL, ...local.map(({ program }) => program)]
}

/** The programmes that this family neither receives nor has asked for, and whether any proposal of it is under way. */
export async function findOpenPrograms(
  act: Act,
  { members, kode_kabkota }: Family,
  { receives }: Aid,
): Promise<{ open: string[]; hasUsulan: boolean }> {
  const rows = await findOpenlyAsked(
    act,
    kode_kabkota,
    members.flatMap(({ records }) => records),
  )
  const taken = [
    ...rows,
    ...receives.filter(({ status, isFollowed }) => status === 'ikut' && !isFollowed),
  ].map(({ program }) => program)
  const open = listFamilyPrograms(act, [kode_kabkota]).filter((program) => !taken.includes(program))
  return { open, hasUsulan: rows.length > 0 }
}

/** For a known family only what it can still ask for. */
export const chooseFamilyPrograms: FindChoices = async (act, _chosen, { individu_id } = {}) => {
  const family = isUuidText(individu_id) ? await getFamily(act, String(individu_id)) : null
  const programs = family
    ? (await findOpenPrograms(act, family, await findAid(act, family))).open
    : listFamilyPrograms(act, act.actor.kabkota.split(','))
  return programs.map((value) => ({ value, text: formatProgram(value) }))
}

/** How a proposal from the counter goes on: from the village through its meeting, from the social office to a visit. */
export function routeOf({ actor }: Act) {
  return actor.peran === 'operator_desa'
    ? ({ kanal: 'loket', jalur: 'desa', sumber_usulan: 'musdes' } as const)
    : ({ kanal: 'loket', jalur: 'langsung', sumber_usulan: 'dinsos' } as const)
}

/** Asks for each programme once, in the name of one adult. The case's id is `uuidFrom(peristiwa_id, program)`. Problem keluarga.tanpa_dewasa. */
export async function proposePrograms(
  act: Act,
  family: Family,
  programs: readonly string[],
  peristiwa_id: string,
): Promise<void> {
  if (programs.length === 0) return
  const recipient = { ...getRecipient(family, dateOf(act.now)), keluarga_id: family.keluarga_id }
  const cases = programs.map((program) => ({ perkara_id: uuidFrom(peristiwa_id, program), program }))
  await proposeMember(act, recipient, cases)
}

/** Opens these cases in one member's name. */
export async function proposeMember(
  act: Act,
  { individu_id, keluarga_id, kode_desa }: Member & Pick<Family, 'keluarga_id'>,
  cases: readonly { perkara_id: string; program: string }[],
): Promise<void> {
  await submitUsulan.take(
    act,
    cases.map(({ perkara_id, program }) => ({
      ...routeOf(act),
      perkara_id,
      peristiwa_id: uuidFrom(perkara_id, 'submitUsulan'),
      ke: 'diajukan' as const,
      individu_id,
      keluarga_id,
      kode_desa,
      jenis_usulan: 'bansos' as const,
      program,
    })),
  )
}

/** The first adult in the family's order who has a NIK, else the first adult. Without a birth date only the head or a spouse counts as one. */
function getRecipient({ members }: Family, today: string): Member {
  const adults = members.filter(({ tanggal_lahir, hubungan_keluarga }) =>
    tanggal_lahir === null
      ? HEAD_OR_SPOUSE.includes(hubungan_keluarga)
      : ageOn(today, tanggal_lahir) >= ADULT_YEARS,
  )
  const recipient = adults.find(({ hasNik }) => hasNik) ?? adults[0]
  if (!recipient) throw new Problem('keluarga.tanpa_dewasa')
  return recipient
}
