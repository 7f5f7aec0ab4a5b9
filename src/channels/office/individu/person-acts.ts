import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { readTogether } from '../../../platform/db/read-together.ts'
import { listOwn } from '../../../benefits/anggaran/own-anggaran.ts'
import { findPlaces } from '../../../benefits/kelayakan/public.ts'
import { findInsured } from '../../../benefits/pbi/tempat.ts'
import { mayBeMother } from '../../../core/penduduk/kehamilan.ts'
import { MARITAL } from '../../../core/penduduk/keluarga/keluarga.ts'
import { findFakta } from '../../../core/penduduk/open-individu.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import type { AnyAct } from '../../../core/perkara/act.ts'
import { hasUsableNik } from '../../../intake/rujukan/open-rujukan.ts'
import {
  findAnswering,
  findUnlisted,
  mayReturn,
  type Member,
  type Person,
} from '../../../records/individu/public.ts'
import { isOffered } from '../../../core/perkara/act-roles.ts'
import { kindsOf, officeActsOf } from '../../../core/perkara/office/declared.ts'
import type { OfficeDeps } from '../frame/office.ts'

/** An act that begins at a person, by its address. */
export interface Startable {
  noun: string
  tindakan: string
}

/** The acts that this officer can start, and that can apply to this person today. */
export async function findPersonActs(
  act: Act,
  deps: OfficeDeps,
  person: Person | Member,
): Promise<Startable[]> {
  const today = dateOf(act.now)
  const offered = [...officeActsOf(deps.acts), ...kindsOf(deps.acts).flatMap(({ acts }) => acts)].filter(
    (one) => mayChange(one, person, today) && isOffered(one, act),
  )
  const tests = { ...listIdleActs(act, person), ...listIdleEvents(act, person) }
  const asked = offered.flatMap(({ tindakan }) =>
    tests[tindakan] ? [[tindakan, tests[tindakan]] as const] : [],
  )
  const isIdle = await readTogether<Record<string, boolean>>(act, Object.fromEntries(asked))
  return offered
    .filter(({ tindakan }) => !isIdle[tindakan])
    .map(({ noun, tindakan, ...one }) => ({ tindakan, noun: 'kind' in one ? one.kind.jenis : noun }))
}

/** By act: whether it is of no use. Most ask the database, so only those of offered acts run. */
type IdleTests = Readonly<Record<string, () => boolean | Promise<boolean>>>

/** Nobody asks for what they have, or leaves what they don't have. */
function listIdleActs(act: Act, person: Person): IdleTests {
  const { individu_id, kode_kabkota } = person
  let places: ReturnType<typeof findInsured> | undefined
  const insured = () => (places ??= findInsured(act, kode_kabkota, [individu_id]))
  // the head confirms these, and starts none
  const isHead = (): boolean => act.actor.peran === 'kepala_opd'
  return {
    sendPindah: async () =>
      act.luar.includes('kementerian') && (await findAnswering(act)).every((kode) => kode === kode_kabkota),
    grantBantuan: async () => !(await listOwn(act)).some(({ mendadak }) => mendadak),
    recordPindahKeluar: isHead,
    recordPindahMasuk: isHead,
    recordKuasa: isHead,
    openKelayakan: async () =>
      person.terdaftar_sejak === null && (await findPlaces(act, person)).length === 0,
    proposePerson: async () => (await findUnlisted(act, [individu_id])).length === 0,
    openRujukan: async () => !(await needsRujukan(act, person)),
    startReaktivasi: async () => Boolean((await insured()).get(individu_id)),
    startPbi: async () => (await insured()).size > 0,
    proposePenghapusan: async () => (await insured()).size === 0,
  }
}

async function needsRujukan(act: Act, { individu_id, kode_kabkota, isSealed }: Person): Promise<boolean> {
  if (isSealed || (await hasUsableNik(act, individu_id))) return false
  const { rows } = await sql`
    select from perkara where individu_id = ${individu_id} and kode_kabkota = ${kode_kabkota}
      and jenis = 'rujukan' and tenggat is not null`.execute(act.tx)
  return rows.length === 0
}

/** Younger than the law allows, because such marriages happen and must be recorded. */
const MARRIES_FROM = 12
/** Late enough for a birth that is reported years afterwards. */
const MOTHER_UNTIL = 60
const AT_SCHOOL = { from: 4, until: 25 }

/** Events that can't happen to somebody of this age, or in this family. What is unknown rules out nothing. */
function listIdleEvents(act: Act, person: Person | Member): IdleTests {
  const { individu_id, tanggal_lahir } = person
  const age =
    tanggal_lahir === null ? null : Number(dateOf(act.now).slice(0, 4)) - Number(tanggal_lahir.slice(0, 4))
  const isChild = (): boolean => age !== null && age < MARRIES_FROM
  const isOld = (): boolean => age !== null && age > MOTHER_UNTIL
  const isUnmarried = async (): Promise<boolean> => {
    const { status_kawin } = 'fakta' in person ? person.fakta : await findFakta(act, individu_id)
    return status_kawin !== null && status_kawin !== MARITAL.kawin
  }
  return {
    recordKepulangan: async () => !(await mayReturn(act, person)),
    recordPerkawinan: isChild,
    recordPerceraian: () => isChild() || isUnmarried(),
    recordSekolah: () => age !== null && (age < AT_SCHOOL.from || age > AT_SCHOOL.until),
    ...Object.fromEntries(MOTHERS.map((tindakan) => [tindakan, isOld])),
    leaveKeluarga: () => isOnlyMember(act, person),
  }
}

async function isOnlyMember({ tx }: Act, { individu_id, records, kode_kabkota }: Person): Promise<boolean> {
  const { rows } = await sql`
    select individu_id from anggota_keluarga where kode_kabkota = ${kode_kabkota} and sampai is null
      and keluarga_id = (select a.keluarga_id from anggota_keluarga a
        where a.individu_id = any (${records}::uuid[]) and a.kode_kabkota = ${kode_kabkota} and a.sampai is null
        order by a.individu_id <> ${individu_id} limit 1)
    limit 2`.execute(tx)
  return rows.length === 1
}

/** These have links of their own on the family's or the person's page; `proposePerson` stands for `submitUsulan`. */
const LINKED_ELSEWHERE: readonly string[] = [
  'proposeKeluarga',
  'proposePbi',
  'askPelayanan',
  'submitUsulan',
  'requestDesil',
  'requestBpjs',
]

/** Not on the page of a man or a child. */
const MOTHERS: readonly string[] = ['recordKehamilan', 'reportKelahiran']

/** Acts about somebody who has died: that they live after all, and the end of what they received. */
const ABOUT_DEAD: readonly string[] = ['tellKematian', 'openKelayakan', 'proposePenghapusan', 'typeJawaban']

/** Who has moved away is changed by their new regency; a child who was recorded by mistake by nobody. */
export const GONE: readonly string[] = ['pindah', 'batal']

/** Acts that begin at a person. */
function mayChange(declared: AnyAct, person: Person, today: string): boolean {
  const { noun, tindakan, fields } = declared
  const { isSealed, status_hidup } = person
  if (!('individu_id' in fields) || GONE.includes(status_hidup)) return false
  if (status_hidup === 'meninggal') return ABOUT_DEAD.includes(tindakan)
  if (LINKED_ELSEWHERE.includes(tindakan)) return false
  if ('begin' in declared || ['recordPerawatan', 'typeJawaban', 'grantBantuan'].includes(tindakan))
    return true
  // one begins at the event that was a mistake, the other at a page that stays closed
  if (noun !== 'individu' || ['undoPeristiwa', 'openDarurat'].includes(tindakan)) return false
  if (MOTHERS.includes(tindakan)) return mayBeMother(person, today)
  if (tindakan === 'createSuratTerdaftar') return !isSealed && person.terdaftar_sejak !== null
  return tindakan !== (isSealed ? 'sealIndividu' : 'unsealIndividu')
}
