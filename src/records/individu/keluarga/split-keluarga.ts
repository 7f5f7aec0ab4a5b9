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
  const along = await findAlong(act, person, anggota_ikut)
  await createOwnKeluarga(act, person, place, [...along.keys()])
  for (const [individu_id, hubungan_keluarga] of along)
    await enterKeluarga(act, await findPerson(act, individu_id), { ...place, hubungan_keluarga })
}

const { suami, istri, anak, menantu, cucu, orang_tua, mertua } = HUBUNGAN

/** By what a newcomer is to the head: what the newcomer's own relatives are. */
const THROUGH: Readonly<Record<number, Readonly<Record<number, number>>>> = {
  [suami]: { [anak]: anak, [cucu]: cucu, [orang_tua]: mertua },
  [istri]: { [anak]: anak, [cucu]: cucu, [orang_tua]: mertua },
  [anak]: { [anak]: cucu, [suami]: menantu, [istri]: menantu },
  [menantu]: { [anak]: cucu, [suami]: anak, [istri]: anak },
  [orang_tua]: { [suami]: orang_tua, [istri]: orang_tua },
  [mertua]: { [suami]: mertua, [istri]: mertua },
}

/** A person enters another family with some members of their own. Problem keluarga.bukan_anggota. */
export async function enterTogether(
  act: Act,
  person: Person,
  place: Place,
  anggota_ikut: readonly string[],
): Promise<void> {
  // within one family nobody goes along, or its head could lose that place
  if (anggota_ikut.length > 0 && (await findKeluarga(act, person)) === place.keluarga_id)
    throw new Problem('keluarga.tidak_ada')
  const along = await findAlong(act, person, anggota_ikut)
  await enterKeluarga(act, person, place)
  const others = place.hubungan_keluarga > HUBUNGAN.famili_lain ? HUBUNGAN.lainnya : HUBUNGAN.famili_lain
  for (const [individu_id, relation] of along) {
    const hubungan_keluarga = THROUGH[place.hubungan_keluarga]?.[relation] ?? others
    await enterKeluarga(act, await findPerson(act, individu_id), { ...place, hubungan_keluarga })
  }
}

/** What each member who goes along is to this person. */
async function findAlong(
  act: Act,
  person: Person,
  anggota_ikut: readonly string[],
): Promise<Map<string, number>> {
  const members = await findAll(act, person)
  const isOwn = ({ individu_id }: FamilyMember) => person.records.includes(individu_id)
  const own = members.find(isOwn)
  const along = members.filter((one) => !isOwn(one) && anggota_ikut.includes(one.individu_id))
  if (along.length < new Set(anggota_ikut).size)
    throw new Problem('keluarga.bukan_anggota', { isian: 'anggota_ikut' })
  const relations = own ? relationsTo(own, [own, ...along]) : new Map<string, number>()
  return new Map(
    along.map(({ individu_id }) => [individu_id, relations.get(individu_id) ?? HUBUNGAN.famili_lain]),
  )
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
