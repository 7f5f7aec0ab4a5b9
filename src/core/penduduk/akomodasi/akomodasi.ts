import { type Need, NEEDS } from '../../form/need-question.ts'

/** Somebody whom she trusts. Nothing goes to them until she has told an officer so herself. */
export interface Supporter {
  nama: string
  telepon: string | null
  isConfirmed: boolean
}

/** How somebody is to be met, called and written to. */
export interface Akomodasi {
  needs: readonly Need[]
  note: string
  supporter: Supporter | null
  /** She lets the village's office read the instructions, or has told it herself. */
  isShared: boolean
  /** The day on which an officer last heard it from her; null while none has. */
  confirmedOn: string | null
}

export const NO_NEEDS: Akomodasi = {
  needs: [],
  note: '',
  supporter: null,
  isShared: false,
  confirmedOn: null,
}

/**
 * How far an entry holds. `kasus`: for its case only, because its sender may be anybody. `tambah`: it adds to her record and
 * removes nothing. `tetap`: it is her whole record, and ends all earlier entries.
 */
export type Taraf = 'kasus' | 'tambah' | 'tetap'

export interface Entry extends Akomodasi {
  taraf: Taraf
  perkara_id: string | null
}

/** What holds after these entries of one person, oldest first, when an officer works on these cases. */
export function combineEntries(entries: readonly Entry[], cases: readonly string[]): Akomodasi {
  const last = entries.findLastIndex(({ taraf }) => taraf === 'tetap')
  const later = entries.slice(last + 1)
  // a case's sender may change what they asked
  const standing = later.filter(
    ({ perkara_id }, at) =>
      perkara_id === null || !later.slice(at + 1).some((one) => one.perkara_id === perkara_id),
  )
  const added = standing.filter(
    ({ taraf, perkara_id }) => taraf === 'tambah' || cases.includes(perkara_id ?? ''),
  )
  const record = entries[last]
  const all = [...(record ? [record] : []), ...added].filter((one) => !isEmpty(one))
  const supporters = all.flatMap(({ supporter }) => supporter ?? [])
  return {
    needs: NEEDS.filter((need) => all.some(({ needs }) => needs.includes(need))),
    note: [...new Set(all.map(({ note }) => note).filter(Boolean))].join(' '),
    supporter: supporters.find(({ isConfirmed }) => isConfirmed) ?? supporters.at(-1) ?? null,
    isShared: all.length > 0 && all.every(({ isShared }) => isShared),
    confirmedOn: record?.confirmedOn ?? null,
  }
}

export function isEmpty({ needs, note, supporter }: Akomodasi): boolean {
  return needs.length === 0 && note === '' && supporter === null
}

/** A voice call does not reach her, so it is no attempt to reach her either. */
export function takesNoCalls({ needs }: Pick<Akomodasi, 'needs'>): boolean {
  return needs.includes('isyarat') || needs.includes('tulisan')
}
