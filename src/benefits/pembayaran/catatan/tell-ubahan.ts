import type { Act } from '../../../platform/audit/act.ts'
import type { Catatan } from './catatan-store.ts'
import { findShown, type Shown, type ShownChange } from '../../penetapan/ubahan/shown-store.ts'
import type { Standing, Effect } from '../../penetapan/ubahan/effects.ts'
import { findNames, findVillages } from './find-names.ts'
import { findOfficerNames } from '../../../core/petugas/officer-names.ts'
import { formatProgram } from '../../penetapan/look-pratinjau.ts'
import { say, sayCode } from '../../../platform/lib/language.ts'

/** A difference in words. */
export interface ToldDifference {
  /** Who did what. */
  lines: string[]
  /** The day of the first change. */
  hari: string | undefined
  /** It is about a sealed person, to whom any other name would lead. */
  isHidden: boolean
  /** The programme, and a holder's standing before and after. */
  rows: [string, string, string][]
}

type NameOf = (id: string | null) => string

/** Families that are named for one file. Its count is complete. */
const MOST_NAMED = 200

/** By note, for those of the kind `ubahan`. Of somebody whose name is not shown, neither facts nor village are. */
export async function describeDifferences(
  act: Act,
  notes: readonly Catatan[],
): Promise<Map<string, ToldDifference>> {
  const bundles = Map.groupBy(
    notes.filter(({ jenis }) => jenis === 'ubahan'),
    ({ bundel_id }) => bundel_id,
  )
  const named = [...bundles.values()].flatMap((own) => own.slice(0, MOST_NAMED))
  const shown = await findShown(
    act,
    named.map(({ catatan_id }) => catatan_id),
  )
  if (shown.size === 0) return new Map()
  const changes = [...shown.values()].flatMap((one) => one.changes)
  const standings = [...shown.values()]
    .flatMap(({ effects }) => effects.flatMap(({ before, after }) => [before, after]))
    .filter((one) => one !== null)
  const nameOf = await findNames(act, [
    ...changes.flatMap(({ individu_id }) => individu_id ?? []),
    ...standings.flatMap(({ individu_id, members }) => [individu_id, ...members]),
  ])
  const officers = await findOfficerNames(
    act,
    changes.map(({ pencatat_id }) => pencatat_id),
  )
  const villages = await findVillages(act, standings)
  const tell = (one: Shown): ToldDifference => {
    const isUrgent = one.changes.some((change) => change.isUrgent)
    const isHidden = isUrgent || one.changes.some(({ individu_id: id }) => id && nameOf(id) === nameOf(null))
    const name: NameOf = (id) => nameOf(isHidden ? null : id)
    const lines = one.changes.flatMap((change) =>
      formatChange(change, officers.get(change.pencatat_id) ?? '', name),
    )
    return {
      isHidden,
      hari: one.changes[0]?.hari,
      lines: isUrgent ? [...lines, say('ubahan.segera')] : lines,
      rows: one.effects.map(({ program, per, before, after }) => [
        formatProgram(program),
        formatStanding([before, after], per, name, villages),
        formatStanding([after, before], per, name, villages),
      ]),
    }
  }
  return new Map([...shown].map(([catatan_id, one]) => [catatan_id, tell(one)]))
}

function formatChange({ what, individu_id, facts }: ShownChange, petugas: string, nameOf: NameOf): string[] {
  const nama = nameOf(individu_id)
  if (what !== 'fakta') return [say(`ubahan.${what}`, { petugas, nama })]
  if (facts.length === 0) return []
  if (nama === nameOf(null)) return [say('ubahan.tanpa_rincian', { petugas, nama })]
  return [
    say('ubahan.fakta', {
      petugas,
      nama,
      rincian: facts.map((name) => say(`ubahan.kolom.${name}`)).join(', '),
    }),
  ]
}

/** Place, payee and amount always; the rest where it differs from the `other` side. */
function formatStanding(
  [own, other]: [Standing | null, Standing | null],
  per: Effect['per'],
  nameOf: NameOf,
  villages: ReadonlyMap<string, string>,
): string {
  if (own === null) return say('ubahan.tempat.tidak')
  const { place, isEligible, individu_id, kode_desa, nilai, rank, members } = own
  const nama = nameOf(individu_id)
  const parts = [say(`ubahan.tempat.${place}`, { nama })]
  if (per && nilai > 0) parts.push(say(`ubahan.nilai.${per}`, { jumlah: nilai }))
  const isLower = nilai === 0 || nilai < (other?.nilai ?? 0)
  if (per && isLower && (place === 'dapat' || place === 'pecah')) parts.push(say('ubahan.nilai.dijaga'))
  if (!isEligible && place !== 'menunggu') parts.push(say('ubahan.tidak_memenuhi'))
  if (nama === nameOf(null)) return parts.join('; ')
  if (other && other.kode_desa !== kode_desa) parts.push(villages.get(kode_desa) ?? kode_desa)
  if (other && other.members.join() !== members.join())
    parts.push(say('ubahan.anggota', { rincian: members.map(nameOf).join(', ') }))
  const keys = Object.entries(rank).filter(([kode, value]) => value !== null && value !== other?.rank[kode])
  const ranks = keys.map(
    ([kode, value]) =>
      `${sayCode(kode)} ${typeof value === 'boolean' ? say(value ? 'ubahan.ya' : 'ubahan.bukan') : value}`,
  )
  // a holder keeps the place at any rank
  if (place === 'antre' && ranks.length > 0) parts.push(say('ubahan.urutan', { rincian: ranks.join(', ') }))
  return parts.join('; ')
}
