import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { type FamilyMember, findMembers } from '../../../core/penduduk/keluarga/head-keluarga.ts'
import { HUBUNGAN } from '../../../core/penduduk/keluarga/keluarga.ts'
import { relationsTo } from '../../../core/penduduk/keluarga/new-head.ts'
import { findFaktaBulk } from '../../../core/penduduk/open-individu.ts'
import { formatTanggal } from '../../../core/periode/calendar.ts'
import type { FindChoices } from '../../../core/perkara/look.ts'
import { createOwnKeluarga, enterKeluarga, findKeluarga, type Place } from './enter-keluarga.ts'
import { findPerson, findRecord, mayOpen, type Person } from '../open-person.ts'
import { shownName } from '../../../core/penduduk/individu.ts'

interface Split extends Omit<Place, 'hubungan_keluarga'> {
  /** Members who go along. */
  anggota_ikut?: readonly string[]
}

/**
 * A person leaves a family with some of its members, and is from then on the head of their own. The others are what they are to them:
 * a son's wife is now the wife of the head. Problem keluarga.bukan_anggota.
 */
export async function splitKeluarga(
  act: Act,
  person: Person,
  { anggota_ikut = [], ...place }: Split,
): Promise<void> {
  const members = await findAll(act, person)
  const isOwn = ({ individu_id }: FamilyMember) => person.records.includes(individu_id)
  const own = members.find(isOwn)
  const along = members.filter((one) => !isOwn(one) && anggota_ikut.includes(one.individu_id))
  if (along.length < new Set(anggota_ikut).size)
    throw new Problem('keluarga.bukan_anggota', { isian: 'anggota_ikut' })
  const relations = own ? relationsTo(own, [own, ...along]) : new Map<string, number>()
  await createOwnKeluarga(act, person, place)
  for (const { individu_id } of along) {
    const hubungan_keluarga = relations.get(individu_id) ?? HUBUNGAN.famili_lain
    await enterKeluarga(act, await findPerson(act, individu_id), { ...place, hubungan_keluarga })
  }
}

async function findAll(act: Act, person: Person): Promise<FamilyMember[]> {
  const keluarga_id = await findKeluarga(act, person)
  return keluarga_id === null ? [] : findMembers(act, keluarga_id, person.kode_kabkota)
}

/** The other members of a person's family. */
export async function findFamily(act: Act, person: Person): Promise<FamilyMember[]> {
  return (await findAll(act, person)).filter(({ individu_id }) => !person.records.includes(individu_id))
}

/** Who of the family of the person on this form can go along. Protected people are named to nobody but their case team. */
export const chooseFamily: FindChoices = async (act, _chosen, { individu_id } = {}) => {
  if (typeof individu_id !== 'string') return []
  const found = []
  for (const one of await findFamily(act, await findPerson(act, individu_id)))
    if (await mayOpen(act, await findRecord(act, one.individu_id))) found.push(one.individu_id)
  const facts = await findFaktaBulk(act, found)
  return found.flatMap((value) => {
    const fakta = facts.get(value)
    if (!fakta) return []
    const { tanggal_lahir } = fakta
    const nama_lengkap = shownName(fakta)
    return [
      {
        value,
        text: tanggal_lahir
          ? say('label.nama_lahir', { nama: nama_lengkap, lahir: formatTanggal(tanggal_lahir) })
          : nama_lengkap,
      },
    ]
  })
}
