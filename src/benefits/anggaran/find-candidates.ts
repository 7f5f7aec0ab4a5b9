import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { say } from '../../platform/lib/language.ts'
import { holderOfNama } from '../../core/kepesertaan/keputusan.ts'
import { listKriteria } from '../../core/penduduk/protection/readable-kriteria.ts'
import { findIndividuByNik } from '../../core/penduduk/nik-store.ts'
import type { Program } from '../../core/aturan/program.ts'
import { findTaken, LAST_ROUND } from './add-penerima.ts'
import { checkPeople, compareDraft } from './checks/check-people.ts'
import { askRules, type Judged } from './find-doubts.ts'
import { findNameable, findResidents, IS_OFFERED, type Resident } from './find-people.ts'
import { findKriteriaSigns, type KriteriaSign } from './kriteria/find-signs.ts'
import type { State } from './own-anggaran.ts'
import { findSuggestingRules } from './suggesting-rules.ts'

export const MOST_CANDIDATES = 30

const ANSWERS = ['ya', 'belum', 'tidak']
const CHECKED_AT_ONCE = 200

export interface Found extends Resident {
  /** Why they are suggested. Somebody who was searched for has none. */
  reasons?: readonly string[]
}

/** Living people by their NIK or a part of their name. Without a text, a village's first by the rules who have no place yet. */
export async function findCandidates(
  act: Act,
  state: State,
  text: string,
  most: number = MOST_CANDIDATES,
): Promise<Found[]> {
  const { anggaran, opened } = state
  if (/^\d{16}$/.test(text)) {
    const owner = await findIndividuByNik(act, text)
    return findLiving(act, state, owner ? [owner.individu_id] : [])
  }
  if (text !== '')
    return findResidents(
      act,
      anggaran,
      sql`${IS_OFFERED} and strpos(lower(i.nama_lengkap), lower(${text})) > 0`,
      most,
    )
  // a regency finds its names by BNBA, which ranks without opening every family
  if (anggaran.kode_desa === null || anggaran.mendadak) return []
  const mulai_tahap = Math.min(opened.length + 1, anggaran.jumlah_tahap)
  const taken = await findTaken(act, state, { mulai_tahap, sampai_tahap: LAST_ROUND })
  const residents = await findResidents(act, anggaran, IS_OFFERED)
  const byHolder = Map.groupBy(residents, (one) => holderOfNama(anggaran, one))
  const free = [...byHolder].flatMap(([holder, people]) => (taken.has(holder) ? [] : people.slice(0, 1)))
  const judged = await askRules(act, anggaran, free)
  const rules = findSuggestingRules(anggaran.aturan)
  const signsOf = await findKriteriaSigns(act, anggaran, residents)
  const ranked = free
    .map((person) => {
      const own = judged.get(holderOfNama(anggaran, person))
      const signs = signsOf.get(person.keluarga_id) ?? []
      return { ...person, keys: rankOf(rules, own, signs), reasons: [sayReason(act, rules, own, signs)] }
    })
    .toSorted((a, b) => a.keys.map((key, at) => key - (b.keys[at] ?? 0)).find(Boolean) ?? 0)
  return takeUnflaggedFirst(act, state, ranked, most)
}

/** Those of these people who are alive, and whom this officer may name. */
export async function findLiving(act: Act, { anggaran }: State, ids: readonly string[]): Promise<Resident[]> {
  if (ids.length === 0) return []
  const found = await findNameable(act, anggaran, ids)
  return [...found.values()].filter(({ status_hidup }) => status_hidup === 'hidup')
}

/** Opens no more families than it takes to fill the page. */
async function takeUnflaggedFirst(
  act: Act,
  state: State,
  ranked: readonly Required<Found>[],
  most: number,
): Promise<Found[]> {
  const compared = { ...compareDraft(state), rows: [] }
  const clear: Found[] = []
  const flagged: Found[] = []
  for (let at = 0; at < ranked.length && clear.length < most; at += CHECKED_AT_ONCE) {
    const people = ranked.slice(at, at + CHECKED_AT_ONCE)
    const warnings = await checkPeople(act, state, people, compared)
    for (const one of people)
      if (warnings.get(one.individu_id)?.length)
        flagged.push({ ...one, reasons: [...one.reasons, say('anggaran.alasan.di_akhir')] })
      else clear.push(one)
  }
  return [...clear, ...flagged].slice(0, most)
}

/** The answer and the facts that rank, as far as a village may read them: nothing that was confided at a visit. */
function sayReason(
  { actor }: Act,
  rules: Program | null,
  judged: Judged | undefined,
  signs: readonly KriteriaSign[],
): string {
  if (!rules && signs.length === 0) return say('anggaran.alasan.tanpa_aturan')
  const facts = judged?.keluarga ?? {}
  const told: Readonly<Record<string, string | number>> = {
    desil: [facts['desil'], facts['desil_sampai']].filter(Boolean).join('-'),
    kriteria_262: listKriteria(actor).filter((kode) => facts[kode]).length,
    bulan_menunggu: Number(facts['bulan_menunggu']),
    jumlah_anggota: Number(facts['jumlah_anggota']),
  }
  const names = (rules?.urutan ?? []).flatMap(({ key }) => (key.kind === 'fact' ? key.ref.name : []))
  const reasons = [
    ...(judged?.jawaban === 'ya' ? [say('anggaran.alasan.syarat')] : []),
    ...names.flatMap((name) => (told[name] ? say([`anggaran.alasan.${name}`], { nilai: told[name] }) : [])),
    ...signs.map((sign) => say(`anggaran.alasan.${sign}`)),
  ]
  return reasons.length > 0
    ? say('anggaran.alasan', { kata: reasons.join(', ') })
    : say('anggaran.alasan.tanpa_data')
}

/** Lower is earlier: by the answer, without a decile by the criteria, then by those of the file's keys that are a fact of the family. */
function rankOf(rules: Program | null, judged: Judged | undefined, signs: readonly KriteriaSign[]): number[] {
  const keys = (rules?.urutan ?? []).map(({ key, arah, belum }) => {
    const value = key.kind === 'fact' ? Number(judged?.keluarga[key.ref.name] ?? belum) : 0
    return arah === 'naik' ? value : -value
  })
  return [ANSWERS.indexOf(judged?.jawaban ?? 'belum'), judged?.keluarga['desil'] ? 0 : -signs.length, ...keys]
}
