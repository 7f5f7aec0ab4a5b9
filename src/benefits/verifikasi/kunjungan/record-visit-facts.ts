import { type Static, Type } from 'typebox'
import { Value } from 'typebox/value'
import type { Act } from '../../../platform/audit/act.ts'
import { readPhoneNumber } from '../../../platform/lib/fields/phone-number.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { ageOn } from '../../../core/penduduk/age.ts'
import type { IndividuFakta } from '../../../core/penduduk/individu.ts'
import { findFakta } from '../../../core/penduduk/open-individu.ts'
import { formatTanggal } from '../../../core/periode/calendar.ts'
import { correctIndividu, VISIT_FACTS } from '../../../records/individu/public.ts'

const VisitFacts = Type.Object(VISIT_FACTS)
type Said = Static<typeof VisitFacts>

/** Where and when a visitor heard facts about one person. `tersegel`: her answer about secrecy. */
interface Heard {
  peristiwa_id: string
  individu_id: string
  tanggal: string
  tersegel?: string | undefined
}

/**
 * Stores the facts among `answers` that are new to the register. Problems: individu.perlu_verifikator when the register knows
 * another birth, sex or mother; masukan.tidak_sah for a birth after the visit; those of correctIndividu.
 */
export async function recordVisitFacts(act: Act, heard: Heard, answers: object): Promise<void> {
  const said = Value.Clean(VisitFacts, { ...answers }) as Said
  if (Object.keys(said).length === 0) return
  const { peristiwa_id, individu_id, tanggal: mulai, tersegel } = heard
  if ((said.tanggal_lahir ?? '') > mulai)
    throw new Problem('masukan.tidak_sah', {}, undefined, { tanggal_lahir: 'galat.belum_terjadi' })
  const known = await findFakta(act, individu_id)
  const news = (Object.keys(said) as (keyof Said)[]).filter((name) => isNew(name, said, known, mulai))
  if (news.length === 0) return
  // also a verifikator who applies held work must not replace these in passing
  const isIdentityKnown = (name: keyof Said): boolean =>
    name !== 'alamat' && name !== 'telepon' && known[name === 'umur' ? 'tanggal_lahir' : name] !== null
  if (news.some(isIdentityKnown)) throw new Problem('individu.perlu_verifikator')
  const input = {
    ...Object.fromEntries(news.map((name) => [name, said[name]])),
    ...(tersegel !== undefined && { tersegel }),
    peristiwa_id,
    individu_id,
    mulai,
    menurut: 'kunjungan',
    bukti: `Kunjungan ${formatTanggal(mulai)}`,
  }
  await correctIndividu.call(act, input)
}

function isNew(name: keyof Said, said: Said, known: IndividuFakta, tanggal: string): boolean {
  if (name === 'umur')
    return known.tanggal_lahir === null || ageOn(tanggal, known.tanggal_lahir) !== said.umur
  if (name === 'telepon' && known.telepon !== null)
    return readPhoneNumber(said.telepon ?? '') !== readPhoneNumber(known.telepon)
  return said[name] !== known[name]
}
