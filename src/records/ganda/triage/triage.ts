import { normalizeNama } from '../../../platform/lib/text/name.ts'
import type { Stakes } from '../../../core/kepesertaan/stakes.ts'
import type { IndividuFakta } from '../../../core/penduduk/individu.ts'
import { pickTujuan } from '../telaah/telaah.ts'

/**
 * What kind of work an open pair is. A task when a case waits for it (`usulan`), or aid or protection depends on it
 * (`bantuan`). `pasti`: part of the batch. `luang`: an opportunity.
 */
export type Pilahan = 'usulan' | 'bantuan' | 'pasti' | 'luang'

interface Findings {
  /** The facts agree as `areCertain` demands, and no officer has doubted it. */
  isCertain: boolean
  /** `mayBeComponent` holds for either record. */
  mayCount: boolean
}

export function triagePair(a: Stakes, b: Stakes, { isCertain, mayCount }: Findings): Pilahan {
  if (a.isAwaited || b.isAwaited) return 'usulan'
  if (a.isSealed || b.isSealed) return 'bantuan'
  const here = [a, b].filter(({ status_hidup }) => status_hidup === 'hidup')
  // aid may be going to somebody who has died or left
  if (here.length < 2) return here.some(({ carries }) => carries.length > 0) ? 'bantuan' : 'luang'
  const { tujuan, lebur } = pickTujuan(a, b)
  const moved = lebur.carries.filter((program) => program !== 'PBI' || !isInsuredOnce(tujuan, lebur))
  const lacksNik = !lebur.ada_nik && tujuan.ada_nik && moved.some((program) => lebur.paid.includes(program))
  if (lacksNik || moved.some((program) => isGivenTwice(program, tujuan, lebur, mayCount))) return 'bantuan'
  // a record without a family enters that of the merged one
  const joinsAided = tujuan.keluarga_id === null && lebur.keluarga_id !== null && lebur.receives.length > 0
  return isCertain && moved.length === 0 && !lebur.isBound && !joinsAided ? 'pasti' : 'luang'
}

/** BPJS insures a NIK. A file that says "insured" of both records tells of one membership, unless they have two NIKs. */
function isInsuredOnce(tujuan: Stakes, lebur: Stakes): boolean {
  const hasOneNik = lebur.nik_bi === null || lebur.nik_bi === tujuan.nik_bi
  return hasOneNik && tujuan.paid.includes('PBI') && !lebur.hasOwnInsurance
}

/** The person is paid twice, has a second place that rests on nobody else, or counts twice towards an amount. */
function isGivenTwice(program: string, tujuan: Stakes, lebur: Stakes, mayCount: boolean): boolean {
  if (!tujuan.receives.includes(program)) return false
  if (tujuan.paid.includes(program) && lebur.paid.includes(program)) return true
  if (!lebur.hasStandIn && !areTogether(tujuan, lebur)) return true
  return tujuan.carries.includes(program) && (program !== 'PKH' || mayCount)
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
