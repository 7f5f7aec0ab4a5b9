import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import { HUSBAND, KEPALA_KELUARGA, SPOUSE, WIFE } from '../../../core/penduduk/cells/code-tables.ts'
import { FamilyNumbers, type Member } from '../read/values/family-numbers.ts'
import type { CardlessFamily, RowToStore } from '../read/facts.ts'
import { readHeader } from '../../../core/table/vocabulary/header.ts'
import type { ReadRecords } from '../read/open-file.ts'
import { barisReader } from '../read/row.ts'
import type { Impor } from './impor-store.ts'
import { findKnown } from './known-store.ts'
import { idsOf } from './row-ids.ts'
import { isAlike } from '../compare/judge-person.ts'

/** The numbered families of a whole file, by their rows: members may stand anywhere in it. */
export async function readNumberedFamilies(
  records: ReadRecords,
  { sidik_bi, kamus, tanggal }: Pick<Impor, 'sidik_bi' | 'kamus' | 'tanggal'>,
): Promise<ReadonlyMap<number, CardlessFamily>> {
  let numbers: FamilyNumbers | undefined
  let read: ReturnType<typeof barisReader> | null = null
  for await (const batch of records())
    for (const { baris, cells } of batch) {
      if (numbers && read) {
        if (numbers.mayHaveNumber(cells)) numbers.see(baris, cells, read(cells))
        else numbers.endRun()
        continue
      }
      const header = readHeader(cells)
      read = header && barisReader(header, kamus, Number(tanggal.slice(0, 4)))
      numbers = new FamilyNumbers(cells)
    }
  const families = (numbers?.list() ?? []).filter((family) => family.length > 1)
  return new Map(
    families.flatMap((family) => {
      const numbered = { sidik_bi, members: family.toSorted((a, b) => rankOf(a) - rankOf(b)) }
      return family.map(({ baris }) => [baris, numbered] as const)
    }),
  )
}

function rankOf({ hubungan_keluarga }: Member): number {
  if (hubungan_keluarga === KEPALA_KELUARGA) return 0
  return [HUSBAND, WIFE, SPOUSE].includes(hubungan_keluarga) ? 1 : 2
}

/**
 * The family in the register of each of these rows' numbered families: that of the first member who is in one. So an earlier batch is found,
 * and a file that is sent again. `known`: the people whom rows of this batch mean.
 */
export async function findNumberedFamilies(
  act: Act,
  rows: readonly RowToStore[],
  known: readonly { simpan: RowToStore; individu_id: string }[],
): Promise<Map<CardlessFamily, string>> {
  const numberedFamilies = new Map(
    rows.flatMap(({ numbered, kode_desa }) => (numbered ? [[numbered, kode_desa]] : [])),
  )
  if (numberedFamilies.size === 0) return new Map()
  const members = [...numberedFamilies.keys()].flatMap((one) => one.members)
  const holders = await findKnown(act, members.map(({ nik }) => nik).filter(Boolean))
  const matched = new Map(known.map(({ simpan, individu_id }) => [simpan.baris, individu_id]))
  const recordsOf = ({ sidik_bi }: CardlessFamily, { baris, nik, nama_lengkap }: Member) => {
    const holder = holders.get(nik)
    const named =
      holder?.nama_lengkap && isAlike(holder.nama_lengkap, nama_lengkap) ? holder.individu_id : undefined
    return [matched.get(baris), idsOf(sidik_bi, baris).individu_id, named].filter((id) => id !== undefined)
  }
  const records = new Map(
    [...numberedFamilies.keys()].flatMap((one) =>
      one.members.map((member) => [member, recordsOf(one, member)] as const),
    ),
  )
  const places = await findPlaces(act, [...records.values()].flat())
  const found = new Map<CardlessFamily, string>()
  for (const [numbered, kode_desa] of numberedFamilies) {
    const [first] = numbered.members.flatMap((member) =>
      (records.get(member) ?? [])
        .flatMap((id) => places.get(id) ?? [])
        // a daughter may have married, and her new family is not that of her parents
        .filter((one) => one.kode_desa === kode_desa && (rankOf(member) < 2 || !one.has_card)),
    )
    if (first) found.set(numbered, first.keluarga_id)
  }
  return found
}

interface Place {
  individu_id: string
  keluarga_id: string
  kode_desa: string
  has_card: boolean
}

async function findPlaces({ tx }: Act, ids: readonly string[]): Promise<ReadonlyMap<string, Place>> {
  const { rows } = await sql<Place>`
    select a.individu_id, a.keluarga_id, k.kode_desa, k.no_kk_bi is not null as has_card
    from anggota_keluarga a join keluarga k on k.keluarga_id = a.keluarga_id and k.kode_kabkota = a.kode_kabkota
    where a.individu_id = any (${ids}::uuid[]) and a.sampai is null and ${inRegency(tx, 'a')}`.execute(tx)
  return new Map(rows.map((row) => [row.individu_id, row]))
}
