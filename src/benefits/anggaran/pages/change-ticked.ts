import type { Act } from '../../../platform/audit/act.ts'
import type { FieldFault } from '../../../platform/lib/fields/field-fault.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { type Nama, holderOfNama, listAllLines } from '../../../core/kepesertaan/keputusan.ts'
import type { FormBody } from '../../../core/perkara/office/form-state.ts'
import { changePenerima, dropPenerima, endPenerima } from '../change-penerima.ts'
import { findCandidates } from '../find-candidates.ts'
import { type State, refuse } from '../own-anggaran.ts'
import { narrowState } from './read-roster.ts'

/** What can be done with the ticked rows of a programme's table. */
export const CHANGES = ['ganti', 'ubah', 'hentikan', 'hapus'] as const
export type Change = (typeof CHANGES)[number]

export const ACT_OF = {
  ganti: changePenerima,
  ubah: changePenerima,
  hentikan: endPenerima,
  hapus: dropPenerima,
} as const

/** A sent form. A person's fields are named `field.id`. */
export interface Ticked {
  change: Change
  /** Each ticked payee's newest row. */
  rows: readonly Nama[]
  body: FormBody
}

/** Takes the act for each ticked person. Problem masukan.tidak_sah, by their ids: then nothing may be committed. */
export async function changeTicked(act: Act, state: State, ticked: Ticked): Promise<void> {
  const faults: Record<string, FieldFault> = {}
  for (const row of ticked.rows) {
    try {
      await ACT_OF[ticked.change].call(act, await readInput(act, state, ticked, row))
    } catch (problem) {
      const [fault] = problem instanceof Problem ? Object.values(problem.fields ?? {}) : []
      if (!fault) throw problem
      faults[row.individu_id] = fault
    }
  }
  if (Object.keys(faults).length > 0) throw new Problem('masukan.tidak_sah', {}, undefined, faults)
}

async function readInput(act: Act, state: State, { change, body }: Ticked, row: Nama): Promise<object> {
  const id = row.individu_id
  const typed = (field: string): string => String(body[`${field}.${id}`] ?? '').trim()
  const place = {
    peristiwa_id: uuidFrom(String(body['peristiwa_id']), id),
    anggaran_id: row.anggaran_id,
    tercantum_id: id,
  }
  if (change === 'hapus') return place
  const from = { ...place, mulai_tahap: Number(typed('mulai_tahap')) }
  if (change === 'hentikan') return from
  const nilai = typed('nilai_penerima')
    .replace(/^rp\.?\s*/i, '')
    .replaceAll(/\.(?=\d{3}(\.|$))/g, '')
  if (!/^\d*$/.test(nilai)) throw refuse(id, 'daftar_nama.galat.rupiah')
  return {
    ...from,
    ...(change === 'ganti' && {
      calon_id: await getReplacement(act, state, typed('calon_id'), typed('cari')),
    }),
    ...(nilai !== '' && { nilai_penerima: Number(nilai) }),
    ...(typed('kriteria_blt') !== '' && { kriteria_blt: typed('kriteria_blt') }),
    ...(typed('nama_bank') !== '' && { nama_bank: typed('nama_bank') }),
    ...(typed('nomor_rekening') !== '' && { nomor_rekening: typed('nomor_rekening') }),
  }
}

/** A NIK means one person. A name only fills the list, from which the officer chooses. */
async function getReplacement(act: Act, state: State, chosen: string, cari: string): Promise<string> {
  if (chosen !== '') return chosen
  const [found] = cari === '' ? [] : await findCandidates(act, state, cari)
  if (found && /^\d{16}$/.test(cari)) return found.individu_id
  throw refuse('calon_id', found || cari === '' ? 'daftar_nama.galat.pengganti' : 'galat.calon_tidak_ada')
}

/** The round from which a change of this row usually counts. */
export function suggestRound(state: State, row: Nama): number {
  const { anggaran, signed, opened } = narrowState(state, new Set([row.individu_id]))
  if (row.sk_id === null || anggaran.mendadak) return row.mulai_tahap
  const held = listAllLines(anggaran, signed).flatMap((lines, at) =>
    lines.get(holderOfNama(anggaran, row))?.individu_id === row.individu_id ? at + 1 : [],
  )
  return held.find((tahap) => tahap > opened.length) ?? held.at(-1) ?? row.mulai_tahap
}
