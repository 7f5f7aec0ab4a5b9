import type { Act } from '../../platform/audit/act.ts'
import { isWellFormed } from '../../platform/lib/fields/nik.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import type { Bahasa } from '../../platform/lib/words/words.ts'
import {
  findChosenBulk,
  findSameBulk,
  findSameForPublic,
  type Same,
} from '../../core/penduduk/search/find-same.ts'
import { createHunianBulk } from '../../core/penduduk/hunian/hunian-store.ts'
import { type IndividuFakta, NOT_ASKED, type ProtectionLevel } from '../../core/penduduk/individu.ts'
import { createIndividuBulk } from '../../core/penduduk/individu-store.ts'
import { ADULT_YEARS } from '../../core/penduduk/keluarga/find-children.ts'
import { HUBUNGAN, type Kriteria262, type NewKeluarga } from '../../core/penduduk/keluarga/keluarga.ts'
import {
  addAnggotaBulk,
  addFirstAnggota,
  createKeluargaBulk,
  findKeluargaByNoKkBulk,
} from '../../core/penduduk/keluarga/keluarga-store.ts'
import { dateOf } from '../../core/periode/wib.ts'
import { requireServed } from '../../core/wilayah/require-served.ts'
import { isSecret, type ProtectionWish } from '../../core/form/protection-question.ts'
import type { Anggota } from '../../core/penduduk/anggota/anggota.ts'
import type { Pengusul } from '../../core/perkara/citizen/tiket.ts'

/**
 * How strictly to match a proposal with a person in the register. `semua`: by all facts (the proposer is not told the
 * result, and an officer visits before any decision), except for somebody who asks to be sealed: their old record shows their new case
 * to the old village and to whoever proposed them before, so they get a record of their own, which an officer compares. `nik_nama`: by the NIK and exactly this name, typed by an
 * officer from a card. `tidak`: not at all, for a proposal by SMS.
 */
type MatchBy = 'semua' | 'nik_nama' | 'tidak'

/** A person as a form describes them. */
export interface Described {
  /**
   * Chosen by the caller: a form sent twice with one id is one case. A citizen's session must include this id.
   */
  perkara_id: string
  fakta: IndividuFakta
  no_kk: string | null
  kriteria: Kriteria262
  /** The others in a family that is new. Nobody is added to a known family by a form. */
  anggota?: readonly Anggota[]
  /** The proposal, sent together with this one, of whose family they are: so is a new person entered with a new family. */
  familyOf?: string | undefined
  /** Their place in that new family, as a SIAK code. */
  hubungan_keluarga?: number | null
  /** The family, already stored, of somebody who has none yet. Only an officer says so, who has the whole family before them. */
  joins?: { keluarga_id: string; hubungan_keluarga: number | null }
  /** The person asks not to appear in any list that others can read. */
  tersegel: boolean
  /** The branch of their case. On the special path, somebody new is sealed without asking for it. */
  jalur?: string
  /** The protection does not cover the others whom the form names. */
  isAlone?: boolean
  /** Where the facts come from. */
  sumber_usulan: string
  kenal: MatchBy
  /** The number in a third person's form may find her, but it stays on the case: her village and she read her record. */
  pengusul?: Pengusul
  /** A person in the register whom an officer chose from a list. */
  dipilih?: string | undefined
  /** The language in which the person or their family asked. Like the facts, it changes nothing about a known person. */
  bahasa?: Bahasa | undefined
}

/** The answer to the question about secrecy, as a description has it. */
export function describeCover(wish: ProtectionWish): Pick<Described, 'tersegel' | 'isAlone'> {
  return { tersegel: isSecret(wish), isAlone: wish.tersegel === 'sendiri' }
}

/** A described person with the ids of their records. */
export type Entered<T extends Described = Described> = T & {
  individu_id: string
  keluarga_id: string
  kode_kabkota: string
  /** The person was not found in the register and was created now. */
  isNew: boolean
  /** They were in the register already, and protected. */
  isSealed: boolean
  hasKeluarga: boolean
}

/**
 * Finds each person in the register, or enters them with their family. Whoever typed the facts must not learn which.
 * Only new records are sealed here: anybody can type a NIK, so a known person is sealed by an officer.
 * `taken`: the new people whose NIK already belongs to somebody else.
 */
export async function enterIndividu<T extends Described>(
  act: Act,
  inputs: readonly T[],
): Promise<{ placed: Entered<T>[]; taken: ReadonlyMap<string, string> }> {
  for (const { fakta } of inputs) requireServed(act, fakta.kode_desa)
  const placed = await place(act, inputs)
  const taken = await createIndividu(
    act,
    placed.filter(({ isNew }) => isNew),
  )
  await createKeluarga(act, placed)
  return { placed, taken }
}

async function place<T extends Described>(act: Act, inputs: readonly T[]): Promise<Entered<T>[]> {
  const findSame = act.actor.peran === 'pembuat' ? findSameForPublic : findSameBulk
  const found = await findSame(
    act,
    inputs.map(({ fakta }) => fakta),
  )
  const chosen = await findChosenBulk(
    act,
    inputs.flatMap(({ dipilih }) => dipilih ?? []),
  )
  const placed = inputs.map((input, at) => {
    const sama = chosen.get(input.dipilih ?? '') ?? knownBy(input, found[at] ?? null)
    return {
      ...input,
      individu_id: sama?.individu_id ?? newIndividuOf(input.perkara_id),
      keluarga_id: sama?.keluarga_id ?? input.joins?.keluarga_id ?? uuidFrom('keluarga', input.perkara_id),
      kode_kabkota: input.fakta.kode_desa.slice(0, 4),
      isNew: sama === null,
      isSealed: sama?.isSealed ?? false,
      hasKeluarga: sama !== null && sama.keluarga_id !== null,
    }
  })
  const together = placed.filter(({ isNew, familyOf }) => isNew && familyOf !== undefined)
  const families = new Map(together.map(({ perkara_id, keluarga_id }) => [perkara_id, keluarga_id]))
  for (const one of together) one.keluarga_id = families.get(one.familyOf ?? '') ?? one.keluarga_id
  return placed
}

/** The id of the record that a form creates when its person is not found. */
export function newIndividuOf(perkara_id: string): string {
  return uuidFrom('individu', perkara_id)
}

/** The person found in the register, if this channel's matching rule accepts the match. */
function knownBy({ kenal, tersegel }: Described, sama: Same | null): Same | null {
  switch (kenal) {
    case 'semua':
      return tersegel && !sama?.isSealed ? null : sama
    case 'nik_nama':
      return sama?.cocok === 'nik_nama' ? sama : null
    case 'tidak':
      return null
  }
}

/**
 * Creates the families that these proposals declare. The card number is stored only if no family has it yet: a form
 * can't add somebody to another family.
 */
async function createKeluarga(act: Act, placed: readonly Entered[]): Promise<void> {
  const rows = placed.filter(({ hasKeluarga }) => !hasKeluarga)
  const cards = rows.flatMap(({ no_kk }) => (no_kk !== null && isWellFormed(no_kk) ? [no_kk] : []))
  const known = new Set(cards.length === 0 ? [] : (await findKeluargaByNoKkBulk(act, cards)).keys())
  const made = new Set<string>()
  const families = rows.filter(({ keluarga_id, joins }) => !joins && made.size < made.add(keluarga_id).size)
  await createKeluargaBulk(
    act,
    families.map(({ keluarga_id, no_kk, fakta, sumber_usulan }): NewKeluarga => {
      const isFree = no_kk !== null && isWellFormed(no_kk) && !known.has(no_kk)
      if (isFree) known.add(no_kk)
      return { keluarga_id, kode_desa: fakta.kode_desa, sumber: sumber_usulan, no_kk: isFree ? no_kk : null }
    }),
  )
  const dari = dateOf(act.now)
  const others = await createAnggota(act, rows)
  const addAnggota = rows.some(({ joins }) => joins) ? addAnggotaBulk : addFirstAnggota
  await addAnggota(
    act,
    [...rows.map((one) => ({ ...one, hubungan_keluarga: relationOf(act, one) })), ...others].map((one) => ({
      ...one,
      dari,
    })),
  )
  const seen = rows.filter(
    ({ isNew, kriteria }) => isNew && Object.values(kriteria).some((jawaban) => jawaban !== null),
  )
  await createHunianBulk(
    act,
    seen.map(({ keluarga_id, kriteria, kode_kabkota, sumber_usulan }) => ({
      ...kriteria,
      hunian_id: uuidFrom('hunian', keluarga_id),
      ...{ keluarga_id, kode_kabkota, sumber: sumber_usulan, tanggal_sumber: dari },
      ...{ lantai: null, dinding: null, atap: null, air: null, penerangan: null, daya: null, jamban: null },
      ...{ luas_lantai: null, aset: null },
    })),
  )
}

/** Where a form does not say who the head is, a man who lists his wife, and no other head or husband, has said so. */
function relationOf({ now }: Act, one: Entered): number | null {
  const { joins, isNew, fakta, anggota = [] } = one
  if (joins) return joins.hubungan_keluarga
  // the others are not entered with a known person
  if (!isNew && anggota.length > 0) return null
  if (one.hubungan_keluarga !== undefined) return one.hubungan_keluarga
  const lists = (kode: number): boolean => anggota.some((other) => other.hubungan_keluarga === kode)
  const years = Number.parseInt(dateOf(now), 10) - Number.parseInt(fakta.tanggal_lahir ?? '0', 10)
  const mayBeHusband = fakta.jenis_kelamin !== 'P' && years >= ADULT_YEARS
  const hasOther = lists(HUBUNGAN.kepala_keluarga) || lists(HUBUNGAN.suami)
  const isHead = mayBeHusband && lists(HUBUNGAN.istri) && !hasOther
  return isHead ? HUBUNGAN.kepala_keluarga : null
}

/** Creates people who are new in the register. Returns those whose NIK already belongs to somebody else. */
function createIndividu(act: Act, fresh: readonly Entered[]): Promise<ReadonlyMap<string, string>> {
  return createIndividuBulk(
    act,
    fresh.map((one) => ({
      ...one.fakta,
      telepon: one.pengusul === 'lain' ? null : one.fakta.telepon,
      individu_id: one.individu_id,
      sumber: one.sumber_usulan,
      tanggal_sumber: dateOf(act.now),
      protection_level: protectionOf(one),
      bahasa: one.bahasa,
    })),
  )
}

/** Whom the register first meets through the special path is sealed, whatever the door. */
function protectionOf({ tersegel, jalur }: Pick<Described, 'tersegel' | 'jalur'>): ProtectionLevel {
  return tersegel || jalur === 'khusus' ? 'tersegel' : 'biasa'
}

/** The other members that the forms name, each a person of their own. An officer sees them at the visit. */
async function createAnggota(act: Act, rows: readonly Entered[]) {
  const others = rows.flatMap(({ perkara_id, isNew, anggota = [], ...family }) =>
    (isNew ? anggota : []).map((one, at) => ({
      ...{ ...family, ...one, individu_id: uuidFrom('anggota', perkara_id, String(at)) },
    })),
  )
  if (others.length === 0) return []
  await createIndividuBulk(
    act,
    others.map(({ individu_id, fakta, sumber_usulan, isAlone, ...own }) => ({
      ...{ ...NOT_ASKED, nik: null, nama_ibu_kandung: null, jenis_kelamin: null, telepon: null },
      kode_desa: fakta.kode_desa,
      // a member who is not covered must not lead to her door
      alamat: isAlone ? null : fakta.alamat,
      nama_lengkap: own.nama_lengkap,
      ...{ tanggal_lahir: own.tanggal_lahir, presisi_tanggal: own.presisi_tanggal, individu_id },
      ...{ sumber: sumber_usulan, tanggal_sumber: dateOf(act.now) },
      protection_level: isAlone ? 'biasa' : protectionOf(own),
      bahasa: own.bahasa,
    })),
  )
  return others
}
