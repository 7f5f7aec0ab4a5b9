import { type Static, Type } from 'typebox'
import { Value } from 'typebox/value'
import type { Act } from '../../platform/audit/act.ts'
import { tellPhone } from '../../core/kabar/follow-phone.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { changeIndividu } from '../../core/penduduk/change-individu.ts'
import type { IndividuFakta, Sumber } from '../../core/penduduk/individu.ts'
import { findFakta, findFaktaRiwayat, lockIndividu } from '../../core/penduduk/open-individu.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { Kata, Tanggal, Uuid } from '../../core/perkara/fields.ts'
import { NEIGHBOURS } from '../../platform/db/protection.ts'
import { findPerson } from './open-person.ts'
import { recordPeristiwa } from './events/peristiwa-penting.ts'
import { requirePast } from '../../core/periode/require-past.ts'
import { isDatedAhead } from '../../platform/lib/date.ts'
import { isMissing } from './tell-facts.ts'
import { PROTECTION_FIELDS, Tersegel } from '../../core/perkara/protection/protection-wish.ts'
import { requireOffered, storeProtected } from './protection/offer-protection.ts'

const Text = Type.String({ minLength: 1, maxLength: 200, pattern: '\\S' })
const codes = (maximum: number) => Type.Integer({ minimum: 1, maximum })

/** Facts that the village office may correct alone. */
const SMALL = {
  telepon: Type.Optional(Type.String({ pattern: '^[0-9+][0-9 -]{5,18}$' })),
  alamat: Type.Optional(Text),
  pendidikan: Type.Optional(codes(10)),
  pekerjaan: Type.Optional(codes(89)),
}
/** Facts that identify a person: a verifikator corrects them. */
const IDENTITY = {
  nama_lengkap: Type.Optional(Text),
  nama_pilihan: PROTECTION_FIELDS.nama_pilihan,
  nik: Type.Optional(Type.String({ pattern: '^[0-9]{16}$' })),
  tempat_lahir: Type.Optional(Text),
  tanggal_lahir: Type.Optional(Tanggal),
  jenis_kelamin: Type.Optional(Type.Enum(['L', 'P'])),
  nama_ibu_kandung: Type.Optional(Text),
  status_kawin: Type.Optional(codes(4)),
}
/** For somebody who knows no date of birth: her age in years on the day `mulai`. */
const Umur = Type.Optional(Type.Integer({ minimum: 0, maximum: 110 }))
/** The fields for what a visitor asks when the register lacks it. */
export const VISIT_FACTS = {
  tanggal_lahir: IDENTITY.tanggal_lahir,
  umur: Umur,
  jenis_kelamin: IDENTITY.jenis_kelamin,
  nama_ibu_kandung: IDENTITY.nama_ibu_kandung,
  alamat: SMALL.alamat,
  telepon: SMALL.telepon,
}
const FACTS = Type.Object({ ...SMALL, ...IDENTITY })
const CORRECTABLE = Object.keys(FACTS.properties) as (keyof Static<typeof FACTS>)[]
const SOURCES = ['warga', 'dokumen', 'kunjungan'] as const
const CLEARABLE = [
  ...['telepon', 'alamat', 'pendidikan', 'pekerjaan', 'nik', 'tempat_lahir', 'tanggal_lahir'],
  ...['jenis_kelamin', 'nama_ibu_kandung', 'status_kawin'],
  'nama_pilihan',
] as const

/**
 * Corrects facts about a person, who is told. Only the fields that were sent change, and those in `kosongkan` become unknown; the
 * earlier values stay in the history, and it can be undone. Problems: individu.tidak_ada, individu.perlu_verifikator,
 * individu.nik_dipakai, individu.lebih_baru.
 */
export const correctIndividu = defineOfficeAct('individu', 'correctIndividu', {
  correction: { by: 'undoPeristiwa' },
  oleh: ['operator_desa', 'petugas_lapangan', 'verifikator'],
  fields: {
    individu_id: Uuid,
    menurut: Type.Enum([...SOURCES]),
    bukti: Kata,
    mulai: Tanggal,
    ...SMALL,
    ...IDENTITY,
    umur: Umur,
    kosongkan: Type.Optional(Type.Array(Type.Enum([...CLEARABLE]))),
    tersegel: Tersegel,
  },
  async run(act, { peristiwa_id, individu_id, menurut, bukti, mulai, kosongkan = [], tersegel, ...sent }) {
    const told = Value.Clean(FACTS, { ...sent }) as Static<typeof FACTS>
    const cleared: Partial<IndividuFakta> = Object.fromEntries(kosongkan.map((name) => [name, null]))
    const estimate = told.tanggal_lahir === undefined ? estimateBirth(sent.umur, mulai) : {}
    const fakta: Partial<IndividuFakta> = { ...cleared, ...estimate, ...told }
    const person = await findPerson(act, individu_id)
    requirePast(act, mulai)
    if (Object.keys(fakta).length === 0)
      throw new Problem('masukan.tidak_sah', {}, undefined, { nama_lengkap: 'galat.satu_isian' })
    await requireAllowed(act, person.individu_id, Object.keys(fakta))
    const answered = { peristiwa_id, ...(tersegel && { tersegel }) }
    if (told.alamat !== undefined || told.telepon !== undefined) await requireOffered(act, person, answered)
    const event = { peristiwa_penting_id: peristiwa_id, jenis: 'perbaikan', mulai, bukti } as const
    const correct = async () => {
      const source = { sumber: menurut, tanggal_sumber: mulai, bukti }
      await requireNewest(act, person.individu_id, fakta, source)
      const change = { ...fakta, ...precisionOf(fakta, told.tanggal_lahir !== undefined) }
      await changeIndividu(act, { ...source, individu_id: person.individu_id, fakta: change })
      await tellPhone(act, person.individu_id, fakta)
    }
    await storeProtected(act, person, answered, () => recordPeristiwa(act, [person], event, correct))
  },
})

function estimateBirth(umur: number | undefined, mulai: string): Partial<IndividuFakta> {
  return umur === undefined ? {} : { tanggal_lahir: `${Number.parseInt(mulai, 10) - umur}-01-01` }
}

/** Who visits a person writes down an identity that is unknown, but does not change a known one. */
async function requireAllowed(act: Act, individu_id: string, names: readonly string[]): Promise<void> {
  const { peran } = act.actor
  const identity = names.filter((name) => name in IDENTITY) as (keyof typeof IDENTITY)[]
  if (identity.length === 0 || peran === 'verifikator') return
  const known = await findFakta(act, individu_id)
  if (NEIGHBOURS.includes(peran) || identity.some((name) => !isMissing(name, known)))
    throw new Problem('individu.perlu_verifikator')
}

/**
 * What held on an earlier day does not replace a later word about the same fact. The day of a visit is when it was seen,
 * so any later source counts. Else `mulai` may be long before a wrong entry: only later corrections of what changes in
 * a life count.
 */
async function requireNewest(
  act: Act,
  individu_id: string,
  fakta: Partial<IndividuFakta>,
  { sumber, tanggal_sumber }: Sumber,
): Promise<void> {
  await lockIndividu(act, individu_id)
  const versions = await findFaktaRiwayat(act, individu_id)
  const isVisit = sumber === 'kunjungan'
  const names = (Object.keys(fakta) as (keyof IndividuFakta)[]).filter(
    (name) => (isVisit || name in SMALL) && fakta[name] !== versions[0]?.[name],
  )
  for (const [n, version] of versions.entries()) {
    const before = versions[n + 1]
    const isCorrection = before !== undefined && SOURCES.some((one) => one === version.sumber)
    if (version.tanggal_sumber <= tanggal_sumber || !(isVisit || isCorrection)) continue
    if (isDatedAhead(version.tanggal_sumber, act.now)) continue
    const isChanged = (name: keyof IndividuFakta) => (version[name] ?? null) !== (before?.[name] ?? null)
    // a correction that changed nothing has confirmed what stood there
    const isConfirmed = isCorrection && !CORRECTABLE.some(isChanged)
    if (names.some((name) => isChanged(name) || (isConfirmed && version[name] !== null)))
      throw new Problem('individu.lebih_baru', { tanggal: version.tanggal_sumber })
  }
}

/** A birth date that somebody can show is known to the day. */
function precisionOf({ tanggal_lahir }: Partial<IndividuFakta>, isShown: boolean): Partial<IndividuFakta> {
  if (tanggal_lahir === undefined) return {}
  return { presisi_tanggal: isShown ? 'hari' : 'perkiraan' }
}
