import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { isSixteenDigits, nikBirth } from '../../platform/lib/fields/nik.ts'
import type { TableAnswers } from '../../platform/lib/formats/table/table-question.ts'
import { findNikOwners } from '../penduduk/nik-store.ts'
import { scopeOf } from '../wilayah/scope.ts'
import {
  holdsNikList,
  isBirthOf,
  isNoCard,
  isOneName,
  type SampledColumn,
  sampleColumns,
} from './checks/pair-columns.ts'
import { sumRows } from './table-choose.ts'
import type { Layout } from './table-layout.ts'
import { namesOther, splitHeading } from './table-relatives.ts'
import { isName } from './table-replace.ts'
import { findKolom } from './vocabulary/column-names.ts'

const LEAST_AGREEING = 0.8

/**
 * For a sheet without NIKs, names its only unread column of such numbers, if their holders have the rows' names or they carry the rows'
 * birth dates, or if its heading says NIK, or allows NIKs and none can be a card.
 * `names`: what each column is read as.
 */
export async function guessNik(
  act: Act,
  layout: Layout,
  names: readonly string[],
  said: TableAnswers = {},
): Promise<TableAnswers | null> {
  if (names.includes('nik')) return null
  const columns = sampleColumns(layout, names)
  const numbers = columns.filter(holdsNikList)
  const own = numbers.filter(holdsOwnNik)
  const [only, second] = own.length > 0 ? own : numbers
  if (!only?.cells || second || `kolom.${only.place}` in said) return null
  const holders = await findHolderNames(act, only.cells.filter(isSixteenDigits))
  const people = columns.find(({ sebagai }) => isName(sebagai))?.cells ?? []
  const births = columns.find(({ sebagai }) => sebagai === 'tanggal_lahir')?.cells ?? []
  const votes = only.cells.flatMap((nik, n) => {
    const [holder, nama] = [holders.get(nik), people[n]]
    return holder && nama ? isOneName(nama, holder) : (isBirthOf(births[n] ?? '', nik) ?? [])
  })
  const least = Math.max(only.filled / 2, votes.length * LEAST_AGREEING)
  const isHeaded = own.length > 0 || (namesNik(only.judul) && only.words.every(({ text }) => isNoCard(text)))
  const isPlain = isHeaded && votes.every(Boolean)
  return isPlain || votes.filter(Boolean).length >= least ? { [`kolom.${only.place}`]: 'nik' } : null
}

/** Most rows have a valid NIK, under a heading that says NIK and names no card and nobody else. */
function holdsOwnNik({ judul, words, rows }: SampledColumn): boolean {
  const heading = splitHeading(judul).join(' ')
  if (!/\bnik\b/.test(heading) || /kk\b|kartu/.test(heading) || namesOther(judul)) return false
  return sumRows(words.filter(({ text }) => isSixteenDigits(text) && nikBirth(text))) * 2 > rows
}

/** One of the heading's alternatives is the plain name, as in "NIK / Nomor KK". */
function namesNik(judul: string): boolean {
  return judul.split(/\/| atau /i).some((part) => findKolom(part) === 'nik')
}

/** Somebody protected, or outside the officer's region, bears nothing out. */
async function findHolderNames(
  act: Act,
  nikList: readonly string[],
): Promise<Map<string, string | undefined>> {
  const owners = [...(await findNikOwners(act, nikList))]
  const { rows } = await sql<{ individu_id: string; nama_lengkap: string; kode_desa: string }>`
    select individu_id, nama_lengkap, kode_desa from individu
    where individu_id = any (${owners.map(([, one]) => one.individu_id)}::uuid[])
      and protection_level = 'biasa' and nama_lengkap is not null`.execute(act.tx)
  const isOwn = scopeOf(act.actor)
  const seen = rows.filter(({ kode_desa }) => isOwn(kode_desa))
  const byId = new Map(seen.map((one) => [one.individu_id, one.nama_lengkap]))
  return new Map(owners.map(([nik, { individu_id }]) => [nik, byId.get(individu_id)]))
}
