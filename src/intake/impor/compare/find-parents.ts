import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import { fromIso } from '../../../platform/lib/date.ts'
import { normalizeNama } from '../../../platform/lib/text/name.ts'
import { lastAdultBirth } from '../../../core/penduduk/keluarga/at-home.ts'
import { findByNikBulk } from '../../../core/penduduk/nik-store.ts'
import { ageOf } from '../check/check-row.ts'
import type { RowToStore } from '../read/facts.ts'
import { isSecretRow } from '../read/values/wish.ts'
import type { BatchContext } from '../store/store-batch.ts'
import { inVillages, isNamed } from './find-candidates.ts'
import { findRegistered, type Registered } from './registered.ts'
import { isOfFile } from '../store/row-ids.ts'

/** `isSure`: the row names two adults of this family, and of no other. One name may be a stranger's, or the midwife's. */
export interface Parent {
  person: Registered
  isSure: boolean
}

const CHILD_YEARS = 17
const BETWEEN_NAMES = /[/,;&+:\n]| - | dan /i
const NIK = /\b\d{16}\b/g
const ROWS_AT_ONCE = 100

/** For each new child that would be a family of one: an adult whom its row names, or null. */
export async function findParents(
  act: Act,
  fresh: readonly RowToStore[],
  { impor, header, extra }: Pick<BatchContext, 'impor' | 'header' | 'extra'>,
): Promise<Map<RowToStore, Parent | null>> {
  const children = fresh.filter((row) => isAlone(row) && isChild(row, impor.tanggal) && !isSecretRow(row))
  const own = new Set([...Object.values(header), ...extra.values()])
  own.delete(header.nama_ibu_kandung)
  const parents = new Map<RowToStore, Parent | null>()
  for (let at = 0; at < children.length; at += ROWS_AT_ONCE) {
    const rows = children.slice(at, at + ROWS_AT_ONCE)
    const texts = rows.map(({ cells }) => cells.filter((_, column) => !own.has(column)).join('/'))
    const named = await findNamed(act, rows, texts)
    const people = await findRegistered(
      act,
      named.flat().filter((id) => !isOfFile(impor.sidik_bi, id)),
    )
    for (const [n, row] of rows.entries()) {
      const adults = [...new Set(named[n])].flatMap((id) => people.get(id) ?? [])
      parents.set(
        row,
        choose(adults.filter((one) => one.nama_lengkap && row.kode_desa.startsWith(one.kode_kabkota))),
      )
    }
  }
  return parents
}

function isAlone({ read, numbered }: RowToStore): boolean {
  return !read.no_kk_well_formed && (numbered?.members.length ?? 1) === 1
}

function isChild({ fakta, read }: RowToStore, tanggal: string): boolean {
  const year = read.nik_birth && `${2000 + read.nik_birth.tahun_dua_angka}-01-01`
  const born = fakta.tanggal_lahir ?? year
  return born !== null && (ageOf(fromIso(born), fromIso(tanggal)) ?? CHILD_YEARS) < CHILD_YEARS
}

/** For each row, who has a NIK in its text, and the adults of its village who have a name in it. */
async function findNamed(
  act: Act,
  list: readonly RowToStore[],
  texts: readonly string[],
): Promise<string[][]> {
  const names = texts.map((text) =>
    text.split(BETWEEN_NAMES).flatMap((part) => normalizeNama(part).norm || []),
  )
  const numbers = texts.map((text) => [...(text.match(NIK) ?? [])])
  const { rows } = await sql<{ individu_id: string; kode_desa: string; nama_norm: string }>`
    select individu_id, kode_desa, nama_norm from individu
    where ${inVillages(list)} and ${isNamed(names.flat())} and digabung is null and ${inRegency(act.tx)}
      and coalesce(tanggal_lahir <= ${lastAdultBirth(act.now)}, true)`.execute(act.tx)
  const holders = await findByNikBulk(act, numbers.flat())
  return list.map(({ kode_desa }, n) => {
    const byName = rows.filter((one) => one.kode_desa === kode_desa && names[n]?.includes(one.nama_norm))
    const byNik = (numbers[n] ?? []).flatMap((nik) => holders.get(nik) ?? [])
    return [...byNik, ...byName].map((one) => one.individu_id)
  })
}

function choose(adults: readonly Registered[]): Parent | null {
  const placed = adults.filter((one) => one.keluarga_id !== null)
  placed.sort((a, b) => Number(a.hubungan_keluarga) - Number(b.hubungan_keluarga))
  const families = [...Map.groupBy(placed, (one) => one.keluarga_id).values()]
  const couples = families.filter((named) => named.length > 1)
  const [[person] = [], ...others] = couples.length > 0 ? couples : families
  return person && others.length === 0 ? { person, isSure: couples.length > 0 } : null
}
