import { sql } from 'kysely'
import { findSilenced } from '../../../core/kabar/silence.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { CODE_WORDS } from '../../../core/penduduk/cells/code-tables.ts'
import type { Rank } from '../../../core/penduduk/desil.ts'
import type { IndividuVersi } from '../../../core/penduduk/individu.ts'
import { HUBUNGAN } from '../../../core/penduduk/keluarga/keluarga.ts'
import { findNoKkBulk } from '../../../core/penduduk/keluarga/keluarga-store.ts'
import { findFaktaPenerima } from '../../../core/penduduk/identitas-penerima.ts'
import { monthOf } from '../../../core/periode/wib.ts'
import { type KolomMitra, maySee, type Mitra } from '../mitra.ts'
import { toPseudonym } from '../pseudonym.ts'
import { recordSight } from '../record-sight.ts'
import { type Found, monthlyOf } from './find-people.ts'
import { withSuccessors } from '../../../core/penduduk/with-successors.ts'
import { isListableSql } from '../../../core/penduduk/awaited.ts'
import { followPayees, homesSql, type AskedFamily } from '../../../core/kepesertaan/follow-payees.ts'

/** A record of the standard: only what the partner may see. */
export type DciRecord = Readonly<Record<string, unknown>>

/** The identifier that only this partner knows. */
export const PSEUDONYM = 'SETARA'

interface Person {
  individu_id: string
  keluarga_id: string
  hubungan_keluarga: number | null
  kode_kabkota: string
}

interface Known {
  act: Act
  mitra: Mitra
  facts: ReadonlyMap<string, IndividuVersi>
  /** A partner would call or write to these numbers, which have asked for silence. */
  silenced: ReadonlySet<string>
  cards: ReadonlyMap<string, string>
  ranks: ReadonlyMap<string, Rank>
  aid: ReadonlyMap<string, readonly string[]>
}

/** Whom a message tells of. */
interface Telling {
  entity: 'Group' | 'Member'
  found: readonly Found[]
  /** People read one entry for each message, however often it is sent. */
  pesan: string
}

/**
 * The people or families as the standard has them, with the allowed facts, in the same order. Everybody who is shown gets an entry
 * that they can read, one for each message. Who is protected is not in it.
 */
export async function tellPeople(
  act: Act,
  mitra: Mitra,
  { entity, found, pesan }: Telling,
): Promise<DciRecord[]> {
  const isWhole = entity === 'Group' && maySee(mitra, { kolom: 'keluarga' })
  const people = isWhole ? await findMembers(act, found) : found.map(alone)
  await recordSight(act, mitra, people, pesan)
  const ids = people.map(({ individu_id }) => individu_id)
  const families = found.map(({ keluarga_id }) => keluarga_id)
  const may = (kolom: KolomMitra) => maySee(mitra, { kolom })
  const facts = await findFaktaPenerima(act, ids)
  const numbers = may('telepon') ? [...facts.values()].flatMap(({ telepon }) => telepon ?? []) : []
  const known: Known = {
    act,
    mitra,
    facts,
    silenced: await findSilenced(act, numbers),
    cards: may('no_kk') ? await findNoKkBulk(act, ids) : new Map(),
    ranks: may('desil') ? await findRanks(act, families) : new Map(),
    aid: may('bantuan') ? await findAidOf(act, mitra, found) : new Map(),
  }
  if (entity === 'Member')
    return found.map((one) => ({
      ...tellMember(known, alone(one)),
      ...tellSince(one),
      ...tellAid(known, one),
    }))
  const familyOf = Map.groupBy(people, ({ keluarga_id }) => keluarga_id)
  return found.map((one) => tellGroup(known, one, familyOf.get(one.keluarga_id) ?? [alone(one)], isWhole))
}

/**
 * Who has no place any more: only the ids, because the partner has no reason to see more. They too can read that it was told
 * something about them.
 */
export async function tellGone(
  act: Act,
  mitra: Mitra,
  { entity, found, pesan }: Telling,
): Promise<DciRecord[]> {
  await recordSight(act, mitra, found.map(alone), pesan)
  const { keystore } = act
  return found.map(({ keluarga_id, individu_id }) =>
    entity === 'Group'
      ? {
          '@type': entity,
          group_identifier: [identifier(PSEUDONYM, toPseudonym(keystore, mitra, 'keluarga', keluarga_id))],
        }
      : {
          '@type': entity,
          member_identifier: [identifier(PSEUDONYM, toPseudonym(keystore, mitra, 'individu', individu_id))],
        },
  )
}

function alone({ individu_id, keluarga_id, kode_desa }: Found): Person {
  return { individu_id, keluarga_id, hubungan_keluarga: null, kode_kabkota: kode_desa.slice(0, 4) }
}

/** Living members, the head first. Somebody without a known family is one alone. */
async function findMembers(act: Act, found: readonly Found[]): Promise<Person[]> {
  const ids = found.map(({ keluarga_id }) => keluarga_id)
  const { rows } = await sql<Person>`
    select a.individu_id, a.keluarga_id, a.hubungan_keluarga, a.kode_kabkota from anggota_keluarga a
    join individu i on i.individu_id = a.individu_id and i.kode_kabkota = a.kode_kabkota
    where a.keluarga_id = any (${ids}::uuid[]) and a.sampai is null
      and ${isListableSql('i')}
    order by a.keluarga_id, a.hubungan_keluarga, a.individu_id`.execute(act.tx)
  const known = new Set(rows.map(({ keluarga_id }) => keluarga_id))
  const members = await withSuccessors(act, rows)
  return [...members, ...found.filter(({ keluarga_id }) => !known.has(keluarga_id)).map(alone)]
}

async function findRanks({ tx }: Act, ids: readonly string[]): Promise<Map<string, Rank>> {
  const { rows } = await sql<Rank & { keluarga_id: string }>`
    select distinct on (keluarga_id) keluarga_id, desil, desil_sampai from desil where keluarga_id = any (${ids}::uuid[])
    order by keluarga_id, tanggal desc, versi desc`.execute(tx)
  return new Map(
    rows.flatMap(({ keluarga_id, ...rank }) => (rank.desil === null ? [] : [[keluarga_id, rank]])),
  )
}

/** The partner's programmes that each family, or one of its members, receives, and those that its payee has brought along. */
async function findAidOf(act: Act, mitra: Mitra, found: readonly Found[]): Promise<Map<string, string[]>> {
  const people = [...found.map(alone), ...(await findMembers(act, found))]
  const monthly = monthlyOf(mitra.program)
  const aid = new Map<string, string[]>()
  for (const [kode_kabkota, here] of Map.groupBy(people, (one) => one.kode_kabkota)) {
    const familyOf = new Map(here.map(({ individu_id, keluarga_id }) => [individu_id, keluarga_id]))
    const keluargaIds = [...new Set(here.map(({ keluarga_id }) => keluarga_id))]
    const asked = { kode_kabkota, individuIds: [...familyOf.keys()], keluargaIds }
    const { rows: homes } = await homesSql(kode_kabkota, asked.individuIds).execute(act.tx)
    const emptied = await findEmptied(
      act,
      asked,
      homes.map(({ keluarga_id }) => keluarga_id),
    )
    for (const { status, program, isFollowed, ...one } of await followPayees(act, asked, homes)) {
      if (status !== 'ikut' || !monthly.includes(program)) continue
      if (isFollowed && !emptied.has(one.keluarga_id ?? '')) continue
      const holder = (isFollowed ? one.penerima_id : (one.keluarga_id ?? one.individu_id)) ?? ''
      const id = familyOf.get(holder) ?? holder
      aid.set(id, [...new Set([...(aid.get(id) ?? []), program])])
    }
  }
  return aid
}

/** Those of these other families in which nobody has stayed to keep a place. */
async function findEmptied({ tx }: Act, asked: AskedFamily, homes: readonly string[]): Promise<Set<string>> {
  const left = new Set(homes).difference(new Set(asked.keluargaIds))
  if (left.size === 0) return left
  const { rows } = await sql<{ keluarga_id: string }>`
    select keluarga_id from anggota_keluarga
    where kode_kabkota = ${asked.kode_kabkota} and keluarga_id = any (${[...left]}::uuid[]) and sampai is null`.execute(
    tx,
  )
  return left.difference(new Set(rows.map(({ keluarga_id }) => keluarga_id)))
}

function tellGroup(known: Known, found: Found, members: readonly Person[], isWhole: boolean): DciRecord {
  const { act, mitra, ranks, cards } = known
  const { keluarga_id, individu_id, kode_desa } = found
  const [first = alone(found)] = members
  const rank = ranks.get(keluarga_id)
  const no_kk = members.map((one) => cards.get(one.individu_id)).find((card) => card !== undefined)
  const head = members.find((one) => one.hubungan_keluarga === HUBUNGAN.kepala_keluarga) ?? first
  return {
    '@type': 'Group',
    group_identifier: [
      identifier(PSEUDONYM, toPseudonym(act.keystore, mitra, 'keluarga', keluarga_id)),
      ...(no_kk === undefined ? [] : [identifier('KK', no_kk)]),
    ],
    group_type: 'family',
    ...(maySee(mitra, { kolom: 'kode_desa' }) && {
      address: [{ '@type': 'Address', region_code: kode_desa }],
    }),
    ...(rank !== undefined && { poverty_score: rank.desil, poverty_score_type: 'desil' }),
    ...(rank?.desil_sampai && { poverty_score_max: rank.desil_sampai }),
    group_head_info: tellMember(known, isWhole ? head : { ...first, individu_id }),
    ...(isWhole && { group_size: members.length, member_list: members.map((one) => tellMember(known, one)) }),
    ...tellSince(found),
    ...tellAid(known, found),
  }
}

function tellSince({ sejak }: Found): DciRecord {
  return { registration_date: `${monthOf(sejak)}-01T00:00:00+07:00` }
}

function tellAid({ aid }: Known, { keluarga_id }: Found): DciRecord {
  const program = aid.get(keluarga_id) ?? []
  return program.length === 0
    ? {}
    : { additional_attributes: program.map((value) => ({ key: 'program', value })) }
}

const MARITAL_WORDS = [undefined, 'single', 'married', 'divorced', 'widowed']

function tellMember(known: Known, { individu_id }: Person): DciRecord {
  const { act, mitra, cards } = known
  const fakta = known.facts.get(individu_id)
  const may = <T>(kolom: KolomMitra, value: T | null | undefined): T | undefined =>
    value !== null && value !== undefined && maySee(mitra, { kolom }) ? value : undefined
  const nik = may('nik', fakta?.nik)
  const no_kk = cards.get(individu_id)
  const own = [
    identifier(PSEUDONYM, toPseudonym(act.keystore, mitra, 'individu', individu_id)),
    ...(nik === undefined ? [] : [identifier('NIK', nik)]),
    ...(no_kk === undefined ? [] : [identifier('KK', no_kk)]),
  ]
  const nama = may('nama_lengkap', fakta?.nama_lengkap)
  const sex = may('jenis_kelamin', fakta?.jenis_kelamin)
  const kode_desa = may('kode_desa', fakta?.kode_desa)
  const alamat = may('alamat', fakta?.alamat)
  const telepon = known.silenced.has(fakta?.telepon ?? '') ? undefined : may('telepon', fakta?.telepon)
  const disabilitas = may('disabilitas', fakta?.disabilitas)
  return dropUnknown({
    '@type': 'Member',
    member_identifier: own,
    demographic_info: dropUnknown({
      '@type': 'SRPerson',
      identifier: own,
      // most people have one name, which is not a surname
      name: nama === undefined ? undefined : { '@type': 'Name', surname: '', given_name: nama },
      sex: sex === undefined ? undefined : { L: 'male', P: 'female' }[sex],
      birth_date: may('tanggal_lahir', fakta && birthOf(fakta)),
      address:
        kode_desa === undefined && alamat === undefined
          ? undefined
          : [
              dropUnknown({
                '@type': 'Address',
                address_line_1: alamat,
                region_code: kode_desa,
                country_code: 'ID',
              }),
            ],
      phone_number: telepon === undefined ? undefined : [telepon],
    }),
    is_disabled: disabilitas === undefined ? undefined : disabilitas.length > 0,
    marital_status: MARITAL_WORDS[may('status_kawin', fakta?.status_kawin) ?? 0],
    education_level: CODE_WORDS.pendidikan[(may('pendidikan', fakta?.pendidikan) ?? 0) - 1],
    occupation: CODE_WORDS.pekerjaan[(may('pekerjaan', fakta?.pekerjaan) ?? 0) - 1],
  })
}

/** As exact as it is known: `1961` when only the year is. */
function birthOf({ tanggal_lahir, presisi_tanggal }: IndividuVersi): string | null {
  return presisi_tanggal === 'hari' ? tanggal_lahir : (tanggal_lahir?.slice(0, 4) ?? null)
}

function identifier(identifier_type: string, identifier_value: string): DciRecord {
  return { '@type': 'Identifier', identifier_type, identifier_value }
}

function dropUnknown(record: DciRecord): DciRecord {
  return Object.fromEntries(Object.entries(record).filter(([, value]) => value !== undefined))
}
