import type { Act } from '../../platform/audit/act.ts'
import { type Butir, isStop } from './efek.ts'
import type { Summary } from './jawaban.ts'
import { insertButir, type JawabanKey } from './jawaban-store.ts'

/** Stores the differences of an answer as they are found, and counts them. */
export class Differences {
  readonly jumlah: Summary['jumlah'] = {}
  readonly rentan: Summary['rentan'] = { disabilitas: 0, lansia: 0, anak: 0, hamil: 0 }
  /** By village: the stops that the regency did not ask for. */
  readonly leaving = new Map<string, number>()
  /** The cases that got their end. */
  readonly ended = new Set<string>()
  last = 0
  readonly #act: Act
  readonly #jawaban: JawabanKey
  readonly #kept: Butir[] | undefined

  /** `kept`: for a preview, it gets them in place of the database. */
  constructor(act: Act, jawaban: JawabanKey, kept?: Butir[]) {
    this.#kept = kept
    this.#act = act
    this.#jawaban = jawaban
  }

  async add(list: readonly Butir[]): Promise<void> {
    if (list.length === 0) return
    if (this.#kept) for (const one of list) this.#kept.push(one)
    else await insertButir(this.#act, this.#jawaban, this.last, list)
    this.last += list.length
    for (const { efek, perkara_id, kode_desa } of list) {
      this.jumlah[efek] = (this.jumlah[efek] ?? 0) + 1
      if (efek === 'perkara' && perkara_id) this.ended.add(perkara_id)
      if (isStop(efek) && !perkara_id && kode_desa)
        this.leaving.set(kode_desa, (this.leaving.get(kode_desa) ?? 0) + 1)
    }
  }
}
