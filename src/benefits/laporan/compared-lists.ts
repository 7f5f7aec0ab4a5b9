import { say } from '../../platform/lib/language.ts'
import { type AidKnowledge, type AidList, selectAidLists } from '../../core/kepesertaan/aid-lists.ts'
import { AID_LIST_MONTHS, formatAidAdvice } from '../../core/kepesertaan/say-aid-lists.ts'
import { addPeriode } from '../../core/periode/wib.ts'

/** Chooses the lists of other aid with which each payment is compared, and remembers them for the report. */
export class ComparedLists {
  readonly #lists: readonly AidList[]
  readonly #programs: readonly string[]
  readonly #chosen = new Map<string, AidList[]>()
  readonly #villages = new Set<string>()
  /** By programme, then by village: the day of the newest list that was used. */
  readonly #used = new Map<string, Map<string, string>>()
  #hasLater = false
  #hasOld = false

  constructor(lists: readonly AidList[], programs: readonly string[]) {
    this.#lists = lists
    this.#programs = programs
  }

  /** For each programme, the list that held on that day. An office may upload its first one only for the report, so else that one. */
  choose(kode_desa: string, hari: string): AidList[] {
    const key = `${kode_desa} ${hari}`
    const chosen = this.#chosen.get(key) ?? this.#programs.flatMap((one) => this.#use(one, kode_desa, hari))
    this.#chosen.set(key, chosen)
    this.#villages.add(kode_desa)
    return chosen
  }

  #use(program: string, kode_desa: string, hari: string): AidList[] {
    const own = selectAidLists(this.#lists, program, kode_desa)
    const month = hari.slice(0, 7)
    const list = own.findLast(({ tanggal }) => tanggal <= hari) ?? own[0]
    if (!list || list.tanggal.slice(0, 7) > addPeriode(month, AID_LIST_MONTHS)) return []
    this.#hasLater ||= list.tanggal > hari
    this.#hasOld ||= list.tanggal < addPeriode(month, -AID_LIST_MONTHS)
    const used = this.#used.get(program) ?? new Map<string, string>()
    if (list.tanggal > (used.get(kode_desa) ?? '')) used.set(kode_desa, list.tanggal)
    this.#used.set(program, used)
    return [list]
  }

  /** Empty for a programme that may be received beside every national one. */
  format(): string {
    const known = this.#programs.map((program): AidKnowledge => {
      const days = [...(this.#used.get(program)?.values() ?? [])].toSorted()
      const periode = days.at(-1)?.slice(0, 7) ?? null
      return { program, periode, desa: days.length, semua_desa: this.#villages.size }
    })
    return [
      formatAidAdvice(known),
      ...(this.#hasLater ? [say('lpj.periksa.ganda.sesudah')] : []),
      ...(this.#hasOld ? [say('lpj.periksa.ganda.usang')] : []),
    ].join(' ')
  }
}
