import { recordDesilBulk } from '../../../src/core/penduduk/hunian/hunian-store.ts'
import { createIndividuBulk } from '../../../src/core/penduduk/individu-store.ts'
import { addAnggotaBulk, createKeluargaBulk } from '../../../src/core/penduduk/keluarga/keluarga-store.ts'
import { HUBUNGAN } from '../../../src/core/penduduk/keluarga/keluarga.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { storeEarlier } from '../aid/catatan-bantuan.ts'
import { orang } from '../people.ts'
import { act, DESA } from '../regency.ts'
import type { Office } from './office.ts'
import {
  createFamily,
  familiesOf,
  type Family,
  membersOf,
  type Person,
  placeOf,
  type Program,
  regencyOf,
  type Story,
} from './story.ts'

export type Member = Pick<Person, 'nama' | 'jenis_kelamin' | 'tanggal_lahir'> & Partial<Person>

/** A family as the register has it before the first month. */
export interface Cast {
  members: readonly Member[]
  desil: number
  aid: readonly Program[]
  kode_desa?: string
}

export const WIFE: Member = { nama: 'Siti', jenis_kelamin: 'P', tanggal_lahir: '1992-03-14' }
export const HUSBAND: Member = { nama: 'Joko', jenis_kelamin: 'L', tanggal_lahir: '1988-06-09' }
const SYLLABLES = ['ba', 'di', 'gu', 'ka', 'lo', 'mi', 'nu', 'ra', 'so', 'ti']

/** The first family is hers, the others those of her suitors. */
export function createStory(title: string, casts: readonly Cast[], number: number): Story {
  const story: Story = {
    title,
    surname: `Su${String(number)
      .padStart(3, '0')
      .replaceAll(/\d/g, (digit) => SYLLABLES[Number(digit)] ?? '')}`,
    people: [],
    suitors: [],
    records: new Map(),
    places: [],
    ended: [],
    debts: [],
    quarters: [],
    confirmed: { people: new Map(), changedIn: '', periode: '' },
    verdict: 'confirm',
    changedIn: '',
    diary: [],
    faults: [],
  }
  for (const [at, { members, desil, aid, kode_desa = DESA }] of casts.entries()) {
    const family = createFamily(kode_desa, desil)
    const people = members.map((one) => {
      const nik = `320101${String(number).padStart(6, '0')}${1001 + story.people.length}`
      return addPerson(story, family, { nik, ...one })
    })
    if (at > 0) story.suitors.push(...people.slice(0, 1))
    story.places.push(...aid.map((program) => placeOf(story, family, program)))
    const names = people.map(({ nama, tanggal_lahir }) => `${nama} (${tanggal_lahir})`)
    story.diary.push(`${names.join(', ')}: decile ${desil}, in ${kode_desa}`)
  }
  return story
}

export function addPerson(story: Story, family: Family, member: Member): Person {
  const namesakes = story.people.filter((one) => one.nama.startsWith(member.nama)).length
  const nama = `${member.nama}${namesakes > 0 ? SYLLABLES[namesakes] : ''} ${story.surname}`
  const person = {
    individu_id: uuidFrom('individu', nama),
    nik: null,
    hamil_sampai: null,
    mulai_sekolah: null,
    isDisabled: false,
    isDead: false,
    isSealed: false,
    desil: family.desil,
    ...member,
    nama,
    family,
  }
  story.people.push(person)
  story.records.set(person.individu_id, nama)
  return person
}

/** Stores the families with their deciles and their aid, as an imported register has them. */
export async function populate(office: Office, stories: readonly Story[]): Promise<void> {
  const { regency } = office
  const families = stories.flatMap((story) =>
    familiesOf(story).map((family, at) => {
      const key = { keluarga_id: uuidFrom(story.surname, String(at)), kode_kabkota: regencyOf(family) }
      const places = story.places.filter((place) => place.family === family)
      return { ...family, key, places, members: membersOf(story, family) }
    }),
  )
  const rank = { sumber: 'DTSEN', versi: '1', tanggal: '2026-10-01' }
  await act(regency, 'sistem', async (sistem) => {
    await createIndividuBulk(
      sistem,
      families.flatMap(({ members }) => members.map(toRecord)),
    )
    await createKeluargaBulk(
      sistem,
      families.map(({ key, kode_desa }) => ({ ...key, kode_desa, no_kk: null, sumber: 'impor' })),
    )
    const memberships = families.flatMap(({ key, members }) =>
      members.map((one) => ({
        ...key,
        individu_id: one.individu_id,
        hubungan_keluarga: relationOf(one, members),
        dari: '2026-01-01',
      })),
    )
    await addAnggotaBulk(sistem, memberships)
    await recordDesilBulk(
      sistem,
      families.map(({ key, desil }) => ({ ...key, ...rank, desil })),
    )
  })
  const said = { status: 'ikut', sumber: 'siks', tanggal_sumber: '2026-11-01', individu_id: null }
  const aid = families.flatMap(({ key, places }) =>
    places.map(({ program }) => ({
      ...key,
      ...said,
      program,
      kepesertaan_id: uuidFrom(key.keluarga_id, program),
    })),
  )
  await storeEarlier(regency, aid)
  // months pass faster than autovacuum comes, and without statistics each act reads the whole register
  await office.query('analyze individu, keluarga, anggota_keluarga, desil, kepesertaan')
}

function toRecord(person: Person): ReturnType<typeof orang> {
  const { individu_id, nik, jenis_kelamin, tanggal_lahir, hamil_sampai, mulai_sekolah } = person
  return orang(person.nama, {
    individu_id,
    nik,
    jenis_kelamin,
    tanggal_lahir,
    hamil_sampai,
    mulai_sekolah,
    kode_desa: person.family.kode_desa,
    terdaftar_sejak: '2026-10',
  })
}

function relationOf(person: Person, members: readonly Person[]): number {
  const head = members.find(({ nama }) => nama.startsWith(HUSBAND.nama)) ?? members[0] ?? person
  if (person === head) return HUBUNGAN.kepala_keluarga
  if (person.nama.startsWith(WIFE.nama)) return HUBUNGAN.istri
  return person.tanggal_lahir > head.tanggal_lahir ? HUBUNGAN.anak : HUBUNGAN.famili_lain
}
