import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'
import { normalizeNama } from '../../platform/lib/text/name.ts'
import { isLikeNama } from '../../platform/lib/text/name-similarity.ts'
import { hashLahirNama } from '../../core/penduduk/search/birth-name-key.ts'
import { findKeluargaByNoKkBulk } from '../../core/penduduk/keluarga/keluarga-store.ts'
import { findNikOwners } from '../../core/penduduk/nik-store.ts'
import { findFakta } from '../../core/penduduk/open-individu.ts'
import { kunciOf } from '../../core/penduduk/search/search-keys.ts'
import type { Identity } from './survei-store.ts'

/** A record of the register. A sealed one has no name. */
export interface Person {
  individu_id: string
  keluarga_id: string | null
  nama_lengkap: string | null
  nama_norm: string | null
  tanggal_lahir: string | null
  kode_desa: string
  kunci_cari: number[] | null
  lahir_nama_bi: Buffer | null
}

type Member = Identity['anggota'][number]

/**
 * For each family, the records that certainly are its members: by NIK or family card together with a name or birth date,
 * else by village, name and birth date. A NIK is also followed to other regencies and to sealed people, so show nobody
 * the result. `tersembunyi`: in a register without sealed people nobody would have been found. `isContested`: the register has a NIK or
 * the card of the family, whoever was found.
 */
export async function findLinks(
  act: Act,
  kode_kabkota: string,
  families: readonly { kode_desa: string; identity: Identity | null }[],
): Promise<{ tautan: string[]; wilayah_lain: string[]; tersembunyi: boolean; isContested: boolean }[]> {
  const identities = families.flatMap(({ identity }) => identity ?? [])
  const members = identities.flatMap(({ anggota }) => anggota)
  const byNik = await withScope(act, SCOPE.protected, () => findByNik(act, members))
  const shownByNik = await findByNik(act, members)
  const cards = await findKeluargaByNoKkBulk(
    act,
    identities.flatMap(({ no_kk }) => no_kk ?? []),
  )
  const onCards = await findPeople(act, sql`a.keluarga_id = any (${[...cards.values()]}::uuid[])`)
  const byCard = Map.groupBy(onCards, (one) => one.keluarga_id)
  const villages = [...new Set(families.map(({ kode_desa }) => kode_desa))]
  const named = await findPeople(
    act,
    sql`i.kode_desa = any (${villages}::text[]) and i.presisi_tanggal = 'hari' and i.digabung_ke is null
      and i.nama_norm collate "C" = any (${members.map(normOf)}::text[])`,
  )
  const byName = Map.groupBy(named, (one) => `${one.kode_desa}/${one.nama_norm}/${one.tanggal_lahir}`)
  return families.map(({ kode_desa, identity }) => {
    const ofCard = byCard.get(cards.get(identity?.no_kk ?? '') ?? '') ?? []
    const findWith = (owners: typeof byNik) =>
      (identity?.anggota ?? []).flatMap((member) => {
        const owner = owners.get(member.nik ?? '')
        if (owner && agrees(member, owner)) return [owner]
        const onCard = ofCard.find((one) => agrees(member, one))
        if (onCard) return [onCard]
        const same = byName.get(`${kode_desa}/${normOf(member)}/${member.tanggal_lahir}`) ?? []
        return same.length === 1 && member.tanggal_lahir !== null ? same : []
      })
    const found = findWith(byNik)
    const tersembunyi = found.length > 0 && findWith(shownByNik).length === 0
    const regencies = new Set(found.map((one) => one.kode_desa.slice(0, 4)))
    regencies.delete(kode_kabkota)
    return {
      tautan: [...new Set(found.map((one) => one.individu_id))],
      wilayah_lain: [...regencies],
      tersembunyi,
      isContested: ofCard.length > 0 || (identity?.anggota ?? []).some(({ nik }) => byNik.has(nik ?? '')),
    }
  })
}

const MOST_CANDIDATES = 6

/**
 * Who of the regency may be a member of each family, for a reviewer: in its village with a like name, or with the same
 * birth date and a word of the name; elsewhere with the same birth date and sound of the name. Never a sealed person.
 */
export async function findCandidates(
  act: Act,
  kode_kabkota: string,
  families: readonly (Pick<Identity, 'anggota'> & { kode_desa: string })[],
): Promise<Person[][]> {
  if (families.length === 0) return []
  const sought = families.map(({ kode_desa, anggota }) => {
    const asked = anggota.map((member) => ({
      nama_norm: normOf(member),
      tanggal_lahir: member.tanggal_lahir,
    }))
    const keys = asked.flatMap((one) => kunciOf({ ...one, kode_desa }))
    const sounds = asked.flatMap(
      (one) => hashLahirNama(act.keystore, { ...one, presisi_tanggal: 'hari' }) ?? [],
    )
    return { kode_desa, anggota, keys, sounds }
  })
  const inRegency = sql`i.kode_kabkota = ${kode_kabkota} and i.digabung_ke is null`
  const alike = await findPeople(
    act,
    sql`${inRegency} and i.lahir_nama_bi = any (${sought.flatMap(({ sounds }) => sounds)}::bytea[])`,
  )
  const bySound = Map.groupBy(alike, (one) => one.lahir_nama_bi?.toString('hex'))
  const byVillage = new Map<string, Person[]>()
  for (const [kode_desa, own] of Map.groupBy(sought, (one) => one.kode_desa)) {
    const keys = [...new Set(own.flatMap((one) => one.keys))]
    const where = sql`${inRegency} and i.kode_desa = ${kode_desa} and i.kunci_cari && ${keys}::integer[]`
    byVillage.set(kode_desa, await findPeople(act, where))
  }
  return sought.map(({ kode_desa, anggota, keys, sounds }) => {
    const wanted = new Set(keys)
    const near = [
      ...(byVillage.get(kode_desa) ?? []).filter((one) => one.kunci_cari?.some((key) => wanted.has(key))),
      ...sounds.flatMap((sound) => bySound.get(sound.toString('hex')) ?? []),
    ]
    return bestOf(anggota, [...new Map(near.map((one) => [one.individu_id, one])).values()])
  })
}

function bestOf(anggota: readonly Member[], near: readonly Person[]): Person[] {
  const scoreOf = (one: Person) =>
    Math.max(...anggota.map((member) => Number(isNamed(member, one)) + 2 * Number(isBorn(member, one))))
  const scored = near.map((one) => ({ one, score: scoreOf(one) })).filter(({ score }) => score > 0)
  const best = scored.sort((a, b) => b.score - a.score || (a.one.individu_id < b.one.individu_id ? -1 : 1))
  return best.slice(0, MOST_CANDIDATES).map(({ one }) => one)
}

async function findByNik(
  act: Act,
  members: readonly Member[],
): Promise<ReadonlyMap<string, Person | undefined>> {
  const owners = await findNikOwners(
    act,
    members.flatMap(({ nik }) => nik ?? []),
  )
  const ids = [...owners.values()].map((one) => one.individu_id)
  const regencies = [...owners.values()].map((one) => one.kode_kabkota)
  const people = await withScope(act, SCOPE.alsoRegencies(regencies), async () => {
    const rows = await findPeople(act, sql`i.individu_id = any (${ids}::uuid[])`)
    for (const row of rows) row.nama_lengkap ??= (await findFakta(act, row.individu_id)).nama_lengkap
    return new Map(rows.map((row) => [row.individu_id, row]))
  })
  return new Map([...owners].map(([nik, { individu_id }]) => [nik, people.get(individu_id)]))
}

async function findPeople({ tx }: Act, where: RawBuilder<unknown>): Promise<Person[]> {
  const { rows } = await sql<Person>`
    select i.individu_id, a.keluarga_id, i.nama_lengkap, i.nama_norm, i.tanggal_lahir, i.kode_desa,
      i.kunci_cari, i.lahir_nama_bi
    from individu i
    left join anggota_keluarga a on a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota and a.sampai is null
    where ${where}`.execute(tx)
  return rows
}

function agrees(member: Member, person: Person): boolean {
  return isBorn(member, person) || isNamed(member, person)
}

function isBorn({ tanggal_lahir }: Member, person: Person): boolean {
  return tanggal_lahir !== null && tanggal_lahir === person.tanggal_lahir
}

function isNamed({ nama_lengkap }: Member, person: Person): boolean {
  return person.nama_lengkap !== null && isLikeNama(nama_lengkap, person.nama_lengkap)
}

function normOf({ nama_lengkap }: Member): string {
  return normalizeNama(nama_lengkap).norm
}
