import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { holderOfNama } from '../../core/kepesertaan/keputusan.ts'
import { findIndividuByNik } from '../../core/penduduk/nik-store.ts'
import type { Program } from '../program/program.ts'
import { findTaken, LAST_ROUND } from './add-penerima.ts'
import { askRules, findRules, type Judged } from './find-doubts.ts'
import { findNameable, findResidents, IS_OFFERED, type Resident } from './find-people.ts'
import type { State } from './own-anggaran.ts'

export const MOST_CANDIDATES = 30

const ANSWERS = ['ya', 'belum', 'tidak']

/** Living people by their NIK or a part of their name. Without a text, a village's first by the rules who have no place yet. */
export async function findCandidates(act: Act, state: State, text: string): Promise<Resident[]> {
  const { anggaran, opened } = state
  if (/^\d{16}$/.test(text)) {
    const owner = await findIndividuByNik(act, text)
    const found = await findNameable(act, anggaran, owner ? [owner.individu_id] : [])
    return [...found.values()].filter(({ status_hidup }) => status_hidup === 'hidup')
  }
  if (text !== '')
    return findResidents(
      act,
      anggaran,
      sql`${IS_OFFERED} and strpos(lower(i.nama_lengkap), lower(${text})) > 0`,
      MOST_CANDIDATES,
    )
  // a regency finds its names by BNBA, which ranks without opening every family
  if (anggaran.kode_desa === null || anggaran.mendadak) return []
  const mulai_tahap = Math.min(opened.length + 1, anggaran.jumlah_tahap)
  const taken = await findTaken(act, state, { mulai_tahap, sampai_tahap: LAST_ROUND })
  const byHolder = Map.groupBy(await findResidents(act, anggaran, IS_OFFERED), (one) =>
    holderOfNama(anggaran, one),
  )
  const free = [...byHolder].flatMap(([holder, people]) => (taken.has(holder) ? [] : people.slice(0, 1)))
  const judged = await askRules(act, anggaran, free)
  const rules = findRules(anggaran.aturan)
  const ranked = free.map((person) => ({
    person,
    keys: rankOf(rules, judged.get(holderOfNama(anggaran, person))),
  }))
  return ranked
    .toSorted((a, b) => a.keys.map((key, at) => key - (b.keys[at] ?? 0)).find(Boolean) ?? 0)
    .slice(0, MOST_CANDIDATES)
    .map(({ person }) => person)
}

/** Lower is earlier: by the answer, then by those of the file's keys that are a fact of the family. */
function rankOf(rules: Program | null, judged: Judged | undefined): number[] {
  const keys = (rules?.urutan ?? []).map(({ key, arah, belum }) => {
    const value = key.kind === 'fact' ? Number(judged?.keluarga[key.ref.name] ?? belum) : 0
    return arah === 'naik' ? value : -value
  })
  return [ANSWERS.indexOf(judged?.jawaban ?? 'belum'), ...keys]
}
