import { normalizeNama } from '../../../platform/lib/text/name.ts'
import type { IndividuFakta } from '../../../core/penduduk/individu.ts'
import { type LinkedRecord, pickTujuan } from '../telaah/telaah.ts'

/**
 * What kind of work an open pair is. A task when a case waits for it (`usulan`), or aid or protection depends on it
 * (`bantuan`). `pasti`: part of the batch. `luang`: an opportunity.
 */
export type Pilahan = 'usulan' | 'bantuan' | 'pasti' | 'luang'

/** What depends on one record. */
export interface Stakes extends LinkedRecord {
  keluarga_id: string | null
  status_hidup: string
  isSealed: boolean
  /** A list of recipients names it. */
  isPayee: boolean
  /** A case about its aid is open, or a doubt holds aid back. */
  isAwaited: boolean
  /** It has had a review of eligibility, or has or is a collector. A merge would pass that to the other record. */
  isBound: boolean
  /** The programmes that it or its family receives. */
  receives: readonly string[]
  /** Those whose place, payee or amount may change without this record. */
  carries: readonly string[]
}

/** `isCertain`: the facts agree as `areCertain` demands, and no officer has doubted it. */
export function triagePair(a: Stakes, b: Stakes, isCertain: boolean): Pilahan {
  if (a.isAwaited || b.isAwaited) return 'usulan'
  if (a.isSealed || b.isSealed || isAidInDoubt(a, b) || isAidInDoubt(b, a)) return 'bantuan'
  const areHere = a.status_hidup === 'hidup' && b.status_hidup === 'hidup'
  return isCertain && areHere && !mayMoveAid(a, b) ? 'pasti' : 'luang'
}

/** If the two are one person, the aid of `one` is given twice, goes to somebody who is gone, or names no NIK although one is known. */
function isAidInDoubt(one: Stakes, other: Stakes): boolean {
  if (one.status_hidup !== 'hidup' || one.carries.length === 0) return false
  if (other.status_hidup !== 'hidup' || (one.isPayee && !one.ada_nik && other.ada_nik)) return true
  const also = areTogether(one, other) ? other.carries : other.receives
  return one.carries.some((program) => also.includes(program))
}

function mayMoveAid(a: Stakes, b: Stakes): boolean {
  const { tujuan, lebur } = pickTujuan(a, b)
  // a record without a family enters that of the merged one
  const joinsAided = tujuan.keluarga_id === null && lebur.receives.length > 0
  return lebur.carries.length > 0 || lebur.isBound || joinsAided
}

export function areTogether(a: Stakes, b: Stakes): boolean {
  return a.keluarga_id !== null && a.keluarga_id === b.keluarga_id
}

/** The model's levels for one name that is written in two ways. */
const SPELLINGS: readonly string[] = ['satu_huruf', 'dua_huruf', 'bunyi', 'urutan', 'bagian', 'inisial']

/**
 * NIK, birth date and mother are equal. So are those of twins, one of whose rows was copied from the other. Therefore the
 * sex must agree and the name too: exactly within one family, and otherwise up to its spelling.
 */
export function areCertain(
  a: IndividuFakta,
  b: IndividuFakta,
  { nameLevel, isOneFamily }: { nameLevel: string; isOneFamily: boolean },
): boolean {
  return (
    a.nik !== null &&
    a.nik === b.nik &&
    a.tanggal_lahir !== null &&
    a.tanggal_lahir === b.tanggal_lahir &&
    a.jenis_kelamin === b.jenis_kelamin &&
    isSameName(a.nama_ibu_kandung, b.nama_ibu_kandung) &&
    (isSameName(a.nama_lengkap, b.nama_lengkap) || (!isOneFamily && SPELLINGS.includes(nameLevel)))
  )
}

function isSameName(a: string | null, b: string | null): boolean {
  const { norm } = normalizeNama(a ?? '')
  return norm !== '' && norm === normalizeNama(b ?? '').norm
}
