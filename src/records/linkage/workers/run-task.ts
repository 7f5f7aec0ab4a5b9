import type { Blok } from '../blocking.ts'
import { encodeColumn, type Encoded } from '../columns/encode.ts'
import type { Frequencies } from '../columns/frequency.ts'
import type { ModelPadan } from '../model.ts'
import type { Comparator } from '../compare/comparators.ts'
import type { SetPadan } from '../data-set.ts'
import { blockBy, comparePairs, createComparator, type Scored, Scorer, type Prepared } from './task.ts'

/** A task for a thread. `siapan` and `penilai` prepare the thread for later tasks. */
export type Tugas =
  | {
      kerja: 'encode'
      set: SetPadan
      which: readonly number[]
      withTruth: boolean
      frekuensi: readonly Frequencies[] | null
    }
  | { kerja: 'siapan'; siapan: Prepared }
  | { kerja: 'compare'; a: Int32Array; b: Int32Array }
  | { kerja: 'blok'; aturan: readonly string[] }
  | { kerja: 'penilai'; model: ModelPadan; blok: readonly Blok[] }
  | { kerja: 'nilai'; from: number; to: number; floor: number }

export interface TaskResult {
  encode: Encoded
  siapan: null
  compare: Uint16Array
  blok: Blok
  penilai: null
  nilai: Scored
}

/** What the thread was prepared with. A thread serves only one run. */
const state: { siapan: Prepared | null; comparator: Comparator | null; penilai: Scorer | null } = {
  siapan: null,
  comparator: null,
  penilai: null,
}

export async function runTugas(tugas: Tugas): Promise<TaskResult[Tugas['kerja']]> {
  switch (tugas.kerja) {
    case 'encode':
      return encodeColumn(tugas.set, tugas.which, tugas.withTruth, tugas.frekuensi)
    case 'siapan':
      state.siapan = tugas.siapan
      state.comparator = createComparator(tugas.siapan)
      return null
    case 'compare': {
      const { siapan, comparator } = state
      if (!siapan || !comparator) throw new Error('not prepared')
      return comparePairs(comparator, siapan.data, tugas.a, tugas.b)
    }
    case 'blok': {
      const { siapan } = state
      if (!siapan) throw new Error('not prepared')
      return blockBy(siapan.data, siapan.pasangan, tugas.aturan)
    }
    case 'penilai': {
      const { siapan } = state
      if (!siapan) throw new Error('not prepared')
      state.comparator = null
      state.penilai = new Scorer(siapan, tugas.model, tugas.blok)
      return null
    }
    case 'nilai': {
      if (!state.penilai) throw new Error('not prepared')
      return state.penilai.score(tugas.from, tugas.to, tugas.floor)
    }
  }
}
