import type { FoundVillage, VillageSearch } from '../../../core/wilayah/village-search.ts'
import { type Answers, leaveRest, type Question } from '../../../core/form/journey.ts'
import { readNama, readPhone, readTyped } from '../../../core/form/read-fields.ts'
import type { FieldFaults } from '../../../platform/lib/fields/field-fault.ts'
import type { Danger } from '../../../core/bahaya/danger.ts'
import { FOR_WHOM } from '../propose/questions.ts'
import { readProtection } from '../../../core/form/protection-question.ts'
import { readNeeds } from '../../../core/form/need-question.ts'
import { formatText, wordsIn } from '../../../platform/lib/words/words.ts'

/** The fields of the page, as they were typed. */
export interface TypedVisit {
  untuk?: string
  nama_lengkap: string
  /** The village by name. */
  desa: string
  /** The village that was chosen among several of that name. */
  kode_desa?: string
  alamat: string
  telepon: string
  cerita: string
  /** The ticked dangers. */
  bahaya?: string | readonly string[]
  akomodasi?: string | readonly string[]
  tersegel?: string
  nama_pilihan?: string
}

export type VisitFaults = FieldFaults

const MAX_ADDRESS = 200
const MAX_STORY = 2_000

/**
 * The answers of a proposal, with all that the page does not ask left empty; or the errors by field (keys of
 * the texts), with the villages to choose from, and the one that is certainly meant.
 */
export function readVisit(
  questions: readonly Question[],
  typed: TypedVisit,
  search: (cari: string) => VillageSearch,
):
  | { answers: Answers; desa: readonly FoundVillage[] }
  | { galat: VisitFaults; desa: readonly FoundVillage[]; kode_desa: string | undefined } {
  const { bahaya: _ticked, akomodasi, ...given } = typed
  const found = search(typed.desa)
  const desa = found.desa.filter(({ kode }) => kode === typed.kode_desa)
  const sure = found.hasil !== 'mirip' && found.desa.length === 1 ? found.desa : desa
  const untuk = FOR_WHOM.find((one) => one === typed.untuk)
  const readings = [
    readNama(given, 'nama_lengkap'),
    readTyped(given, 'alamat', MAX_ADDRESS),
    readPhone(given, 'telepon'),
    readTyped(given, 'cerita', MAX_STORY),
  ]
  const galat: VisitFaults = {
    ...(untuk === undefined && { untuk: 'pilih' }),
    ...Object.assign({}, ...readings.map((reading) => ('galat' in reading ? reading.galat : {}))),
    ...(sure.length === 0 &&
      (found.desa.length > 0
        ? { kode_desa: 'kode_desa' }
        : { desa: typed.desa.trim() === '' ? 'desaKosong' : 'desa' })),
  }
  if (untuk === undefined || Object.keys(galat).length > 0)
    return { galat, desa: found.desa, kode_desa: sure[0]?.kode }
  const said: Record<string, string> = Object.assign(
    {},
    ...readings.map((reading) => ('jawaban' in reading ? reading.jawaban : {})),
  )
  const { nama_lengkap = '', alamat = '', telepon = '', telepon_catatan, cerita = '' } = said
  const answers = leaveRest(questions, {
    untuk: { untuk },
    minta: { minta: 'masuk_dtks' },
    tempat: { kode_desa: sure[0]?.kode ?? '', alamat },
    nama: { nama_lengkap },
    akomodasi: { akomodasi: readNeeds(akomodasi).join() },
    cara: { cerita, tersegel: '', ...readProtection(typed) },
    kabar: { telepon, ...(telepon_catatan && { telepon_catatan }) },
  })
  return { answers, desa: found.desa }
}

/** The dangers that the page asks about. The answer goes to an officer, and not into the proposal. */
export const ASKED_DANGERS = ['hunger', 'medical', 'violence', 'despair'] as const

export function readTicked({ bahaya = [] }: TypedVisit): Danger[] {
  return ASKED_DANGERS.filter((one) => [bahaya].flat().includes(one))
}

/** What a page with mistakes says all the same. The village stands in the address while it is not found. */
export function answersSoFar(
  { untuk = '', nama_lengkap, desa, alamat, telepon, cerita }: TypedVisit,
  kode_desa = '',
): Answers {
  return {
    untuk: { untuk },
    tempat: { kode_desa, alamat: [alamat, kode_desa === '' ? desa : ''].filter(Boolean).join(', ') },
    nama: { nama_lengkap },
    cara: { cerita },
    kabar: { telepon },
  }
}

/** For the officer who gets a request that could not be filed. A telephone that can't be read stays as typed. */
export function formatRefused({ desa, telepon, cerita, akomodasi }: TypedVisit): string {
  const needs = readNeeds(akomodasi).map((need) => `${wordsIn('id').akomodasi.pilihan[need].teks}.`)
  return formatText('id', 'kantor.kunjungan_tertunda', {
    desa: desa || '-',
    telepon: telepon || '-',
    cerita: [...needs, cerita].join(' '),
  }).trim()
}
