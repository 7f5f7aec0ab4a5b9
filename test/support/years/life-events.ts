import assert from 'node:assert/strict'
import { arrivedIdOf } from '../../../src/core/penduduk/leavers.ts'
import { addDays } from '../../../src/platform/lib/date.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { DESA, DESA_LAIN } from '../regency.ts'
import { type Office, type Officer, officersOf } from './office.ts'
import { addPerson } from './populate.ts'
import { schoolYearOf } from './price.ts'
import {
  ageIn,
  copyPeople,
  resetPeople,
  createFamily,
  type Family,
  HOME,
  isAdult,
  livingIn,
  membersOf,
  type Person,
  regencyOf,
  type Story,
} from './story.ts'

export interface Scene {
  office: Office
  story: Story
  /** The woman whom the story follows; after her death, the next of its people. */
  she: Person
  /** The others of her family. */
  adults: Person[]
  children: Person[]
}

/** Sends an event to the API, and plays it in the story. False: this family has nobody to whom it could happen. */
export type LifeEvent = (scene: Scene) => false | Promise<unknown>

export const BUKTI = 'Suratnya dilihat di loket.'
export const AWAY_DESA = '3301012001'
const AWAY_DESA_LAIN = '3301012002'

/** What one officer records alone. */
export const LONE_EVENTS = {
  'she gives birth': (scene) => isWoman(scene) && bear(scene),
  'she is pregnant': (scene) => isWoman(scene) && conceive(scene),
  'a child’s class is recorded': recordClass,
  'she can no longer walk': disable,
  'she divorces': (scene) => isWoman(scene) && split(scene, 'recordPerceraian', scene.she, scene.children),
  'another adult leaves': (scene) => !!scene.adults[0] && split(scene, 'leaveKeluarga', scene.adults[0], []),
  'she marries into a family without aid': (scene) => marry(scene, 'keluarga_pasangan'),
  'she marries into a family with aid': (scene) => marry(scene, 'keluarga_pasangan'),
  'she marries, and he moves in': (scene) => marry(scene, 'keluarga_sendiri'),
  'she marries, and they start a family': (scene) => marry(scene, 'keluarga_baru'),
  'the payee goes abroad': goAbroad,
  'they move to another village': moveVillage,
} satisfies Record<string, LifeEvent>

export const LIFE_EVENTS = {
  ...LONE_EVENTS,
  'the payee dies': (scene) => die(scene, payeeOf(scene)),
  'a child dies': (scene) => !!scene.children[0] && die(scene, scene.children[0]),
  'they move to another regency': (scene) => moveRegency(scene, scene.she, true),
  'another adult moves to another regency': (scene) =>
    !!scene.adults[0] && moveRegency(scene, scene.adults[0], false),
  'she is sealed': (scene) => isWoman(scene) && !scene.she.isSealed && seal(scene),
} satisfies Record<string, LifeEvent>

export function sceneOf(office: Office, story: Story): Scene {
  const she =
    livingIn(story).find((one) => !story.suitors.some(({ family }) => family === one.family)) ??
    story.people[0] ??
    assert.fail('a story without people')
  const others = membersOf(story, she.family).filter((one) => one !== she)
  const adults = others.filter((one) => isAdult(office.periode, one))
  return { office, story, she, adults, children: others.filter((one) => !adults.includes(one)) }
}

function isWoman({ she, story }: Scene): boolean {
  return she === story.people[0]
}

function payeeOf({ story, she, adults }: Scene): Person {
  return adults.find((one) => story.places.some(({ payee }) => payee === one)) ?? she
}

/** The village's operator where she sees the whole story, and otherwise a verifier. */
function clerkOf({ story }: Scene, { family }: Person): Officer {
  const isPlain = !story.hasMoved && story.people.every(({ isSealed }) => !isSealed)
  return isPlain && family.kode_desa === DESA ? 'rina' : officersOf(regencyOf(family)).verifier
}

export async function record(scene: Scene, tindakan: string, person: Person, fields: object): Promise<void> {
  const { office, story } = scene
  const clerk = clerkOf(scene, person)
  const about = { individu_id: person.individu_id, bukti: BUKTI }
  const { id } = await office.post(clerk, `individu/${tindakan}`, {
    ...about,
    mulai: office.today,
    ...fields,
  })
  const before = copyPeople(story)
  story.undo = async () => {
    // the village's office cannot read a pregnancy again
    const undoer = tindakan === 'recordKehamilan' ? officersOf(regencyOf(person.family)).verifier : clerk
    await office.post(undoer, 'individu/undoPeristiwa', { ...about, peristiwa_penting_id: id })
    resetPeople(story, before)
  }
}

/** Who leaves nobody behind brings the family's claims along. */
export function rehouse(story: Story, people: readonly Person[], to: Family): void {
  for (const person of people) {
    const from = person.family
    person.family = to
    if (membersOf(story, from).length === 0) to.claims = to.claims.union(from.claims)
  }
}

function branchOff({ family, desil }: Person): Family {
  return { ...createFamily(family.kode_desa, desil), isNew: true, claims: new Set(family.claims) }
}

async function bear(scene: Scene): Promise<void> {
  const { office, story, she } = scene
  const peristiwa_id = office.newId()
  const { nama, jenis_kelamin } = addPerson(story, she.family, {
    nama: 'Putri',
    individu_id: uuidFrom('kelahiran', peristiwa_id),
    jenis_kelamin: 'P',
    tanggal_lahir: office.today,
    isSealed: she.isSealed,
  })
  await record(scene, 'reportKelahiran', she, {
    peristiwa_id,
    nama_lengkap: nama,
    jenis_kelamin,
    kembar: true,
  })
  she.hamil_sampai = null
}

const DAYS_TO_BIRTH = 70
const CHILDBED_DAYS = 60

async function conceive(scene: Scene): Promise<void> {
  const perkiraan_lahir = addDays(scene.office.today, DAYS_TO_BIRTH)
  await record(scene, 'recordKehamilan', scene.she, { perkiraan_lahir, mulai: undefined })
  scene.she.hamil_sampai = addDays(perkiraan_lahir, CHILDBED_DAYS)
}

function recordClass(scene: Scene): ReturnType<LifeEvent> {
  const { periode } = scene.office
  const pupil = scene.children.find((one) => ageIn(periode, one) >= 7)
  if (!pupil) return false
  const kelas_sekolah = ageIn(periode, pupil) - 6
  return record(scene, 'recordSekolah', pupil, { kelas_sekolah }).then(() => {
    pupil.mulai_sekolah = schoolYearOf(periode) - kelas_sekolah + 1
  })
}

async function disable(scene: Scene): Promise<void> {
  await record(scene, 'recordDisabilitas', scene.she, { kesulitan: { berjalan: 'tidak_bisa' } })
  scene.she.isDisabled = true
}

export async function split(
  scene: Scene,
  tindakan: string,
  person: Person,
  along: readonly Person[],
): Promise<void> {
  await record(scene, tindakan, person, { anggota_ikut: along.map((one) => one.individu_id) })
  rehouse(scene.story, [person, ...along], branchOff(person))
}

/** Her children go where she goes, and his where he goes. */
function marry(scene: Scene, tinggal: string): ReturnType<LifeEvent> {
  const { story, she, children } = scene
  const groom = isWoman(scene) && story.suitors.shift()
  if (!groom) return false
  const said = {
    nomor_pasangan: groom.nik,
    tinggal,
    anggota_ikut: children.map((one) => one.individu_id),
  }
  const host = tinggal === 'keluarga_pasangan' ? groom : she
  if (host === she && tinggal !== 'keluarga_baru') story.unseen = groom
  const home = tinggal === 'keluarga_baru' ? branchOff(she) : host.family
  return record(scene, 'recordPerkawinan', she, said).then(() =>
    rehouse(story, [she, ...children, ...membersOf(story, groom.family)], home),
  )
}

async function goAbroad(scene: Scene): Promise<void> {
  const payee = payeeOf(scene)
  await record(scene, 'recordKepergian', payee, { kepergian: 'pekerja_migran' })
  payee.isAbroad = true
}

async function moveVillage(scene: Scene): Promise<void> {
  const { family } = scene.she
  const villages = regencyOf(family) === HOME ? [DESA, DESA_LAIN] : [AWAY_DESA, AWAY_DESA_LAIN]
  const kode_desa = villages.find((one) => one !== family.kode_desa) ?? DESA
  scene.story.hasMoved = true
  await record(scene, 'moveIndividu', scene.she, { kode_desa, sekeluarga: true })
  family.kode_desa = kode_desa
  // they would lead to her new home
  if (scene.she.isSealed) for (const one of membersOf(scene.story, family)) one.isSealed = true
}

export async function die({ office }: Scene, person: Person, tanggal_meninggal?: string): Promise<void> {
  const { verifier, colleague } = officersOf(regencyOf(person.family))
  const said = { individu_id: person.individu_id, arah: 'meninggal', bukti: BUKTI, tanggal_meninggal }
  await office.post(verifier, 'individu/tellKematian', { ...said, sumber: 'desa' })
  await office.post(colleague, 'individu/tellKematian', { ...said, sumber: 'kunjungan' })
  person.isDead = true
}

async function moveRegency({ office, story }: Scene, person: Person, sekeluarga: boolean): Promise<void> {
  const { family, individu_id } = person
  const kode_desa = regencyOf(family) === HOME ? AWAY_DESA : DESA
  const kode_kabkota_tujuan = regencyOf({ kode_desa })
  const move = { individu_id, kode_kabkota_tujuan, sekeluarga, mulai: office.today, bukti: BUKTI }
  const { id } = await office.post(officersOf(regencyOf(family)).verifier, 'individu/sendPindah', move)
  const answer = { pindah_id: id, setuju: true, kode_desa, bukti: BUKTI }
  await office.post(officersOf(kode_kabkota_tujuan).verifier, 'individu/answerPindah', answer)
  if (sekeluarga) family.kode_desa = kode_desa
  else leaveAlone(story, person, kode_desa)
  story.hasMoved = true
  story.leftIn = office.periode
  for (const one of membersOf(story, person.family)) {
    one.individu_id = arrivedIdOf(id, one.individu_id)
    // who moves with a sealed person would lead to her
    one.isSealed ||= person.isSealed
    story.records.set(one.individu_id, one.nama)
  }
}

/** The places stay with those who stay. */
function leaveAlone(story: Story, person: Person, kode_desa: string): void {
  person.family = createFamily(kode_desa, person.desil)
  for (const place of [...story.places, ...story.debts.map((debt) => debt.place)]) {
    const others = place.members.filter((one) => one !== person && !one.isDead)
    if (others.length > 0) place.members = others
  }
}

async function seal({ office, she, children }: Scene): Promise<void> {
  await office.post(officersOf(regencyOf(she.family)).verifier, 'individu/sealIndividu', {
    individu_id: she.individu_id,
    diminta_oleh: 'diri',
    anggota_lain: children.map((one) => one.individu_id),
  })
  for (const one of [she, ...children]) one.isSealed = true
}
