import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { type Rank, readDesilCell, tellDesil } from '../../../core/penduduk/desil.ts'
import type { NewDesil } from '../../../core/penduduk/keluarga/keluarga.ts'
import { findKeluargaOfCards } from '../../../core/penduduk/keluarga/keluarga-store.ts'
import { findDeciles } from '../../../core/penduduk/ubahan/uploads.ts'
import type { ComparedRow } from '../../../core/perkara/unggahan/compared-rows.ts'
import type { ReadRow } from '../../../core/table/read-table.ts'
import { findMeant } from '../../../records/linkage/compare/judge-name.ts'
import { SUCCESSION } from '../../../core/penduduk/keluarga/head-keluarga.ts'

export const BATCH = 5000

type Row = ReadRow<'no_kk' | 'desil' | 'nama'>
export type Version = Pick<NewDesil, 'sumber' | 'versi' | 'tanggal' | 'kode_kabkota'>

export interface ComparedDesil extends ComparedRow {
  /** What is to be stored. */
  rank?: Rank & { keluarga_id: string }
  /** The family has this version already, and keeps it. */
  isLoaded?: true
}

interface Member {
  keluarga_id: string
  individu_id: string
  nama_lengkap: string
}

/** A table of deciles beside those that count today. */
export async function compareDesil(
  act: Act,
  version: Version,
  rows: readonly Row[],
): Promise<ComparedDesil[]> {
  const compared: ComparedDesil[] = []
  for (let at = 0; at < rows.length; at += BATCH)
    compared.push(...(await compareBatch(act, version, rows.slice(at, at + BATCH))))
  return compared
}

async function compareBatch(act: Act, version: Version, rows: readonly Row[]): Promise<ComparedDesil[]> {
  const { kode_kabkota, sumber, versi, tanggal } = version
  const found = await findKeluargaOfCards(
    act,
    rows.map(({ no_kk }) => no_kk),
  )
  const families = found.filter((one) => one.kode_kabkota === kode_kabkota)
  const familyOf = new Map(families.map(({ no_kk, keluarga_id }) => [no_kk, keluarga_id]))
  const deciles = await findDeciles(act, kode_kabkota, families)
  const members = await findMembers(act, kode_kabkota, [...familyOf.values()])
  const [none, counts, isOld] = [
    say('sebutan.belum_ada'),
    say('unggahan.desil.berlaku'),
    say('unggahan.desil.lama'),
  ]
  return rows.map(({ baris, lembar, no_kk, nama, desil }) => {
    const rank = readDesilCell(desil)
    const row = { baris, lembar, nomor: no_kk, nama, after: (rank && tellDesil(rank)) || none }
    const keluarga_id = familyOf.get(no_kk)
    if (keluarga_id === undefined || !rank) return { ...row, kind: 'tak_ada' }
    const people = members.get(keluarga_id) ?? []
    const {
      meant: [person],
      isAlike,
    } = findMeant(people.length > 0 ? nama : '', people)
    if (!person && isAlike) return { ...row, kind: 'ragu', individu_id: people[0]?.individu_id }
    const known = deciles.get(keluarga_id) ?? []
    if (known.some((one) => one.sumber === sumber && one.versi === versi))
      return { ...row, kind: 'sama', isLoaded: true }
    const now = known.find(({ isOpen }) => !isOpen)
    const before = (now && tellDesil(now)) || none
    const stored = {
      ...row,
      individu_id: person?.individu_id,
      isAlike,
      before,
      rank: { ...rank, keluarga_id },
    }
    if (before === row.after) return { ...stored, kind: 'sama' }
    const movesAid = !now || `${now.tanggal} ${now.versi}` <= `${tanggal} ${versi}`
    return {
      ...stored,
      kind: before === none ? 'baru' : 'berubah',
      movesAid,
      effect: movesAid ? counts : isOld,
    }
  })
}

/** The head first. Former members count, since a list goes on naming a head who has died; a protected name is never confirmed. */
async function findMembers(
  { tx }: Act,
  kode_kabkota: string,
  families: readonly string[],
): Promise<Map<string, Member[]>> {
  const { rows } = await sql<Member>`
    select a.keluarga_id, i.individu_id, i.nama_lengkap from anggota_keluarga a
    join individu i on i.individu_id = a.individu_id and i.kode_kabkota = a.kode_kabkota
    where a.keluarga_id = any (${families}::uuid[]) and a.kode_kabkota = ${kode_kabkota}
      and i.protection_level = 'biasa' and i.nama_lengkap is not null
    order by a.sampai desc nulls first, ${SUCCESSION}`.execute(tx)
  return Map.groupBy(rows, ({ keluarga_id }) => keluarga_id)
}

/** For an officer who may not read deciles: "the same" or "changed" would tell the stored one. */
export function hideRanks(rows: readonly ComparedDesil[]): ComparedDesil[] {
  const effect = say('unggahan.desil.tertutup')
  return rows.map((row) => (row.rank ? { ...row, kind: 'baru', before: '', movesAid: false, effect } : row))
}
