import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { uuidArray } from '../../../platform/db/statements/by-ids.ts'
import { say } from '../../../platform/lib/language.ts'
import { listAllLines } from '../../../core/kepesertaan/keputusan.ts'
import { findIndividuByNik } from '../../../core/penduduk/nik-store.ts'
import type { PageDeps } from '../../../core/perkara/office/page-deps.ts'
import { levelFor, readPayeeGroups, schemeOf } from '../../pembayaran/public.ts'
import { findNameable } from '../find-people.ts'
import type { State } from '../own-anggaran.ts'
import { type Roster, narrowState } from './read-roster.ts'

export const NAME_FILTERS = ['draf', 'belum', 'temuan', 'dilaporkan', 'pergi', 'berhenti'] as const
export const NAME_SORTS = ['nama', 'desa', 'diterima'] as const

type Filter = (typeof NAME_FILTERS)[number]

interface Wanted {
  cari: string
  saring: string
  urut: string
  isDescending: boolean
}

interface Selection {
  /** The payees of all pages, in their order. */
  ids: string[]
  chips: { saring: string; text: string; count: number | undefined }[]
}

/** Who has no name here stands last in every order, and in no filter that a payment or a death decides. */
export async function selectNames(
  act: Act,
  deps: PageDeps,
  state: State,
  roster: Roster,
  view: Wanted,
): Promise<Selection> {
  const sorted = await sortNamed(act, deps, state, roster, view)
  const all = [...sorted, ...roster.unnamed]
  const search = (): Promise<Set<string>> => searchNames(act, state, roster, view.cari)
  const sought =
    view.cari === ''
      ? null
      : await (roster.moved.length > 0 ? withScope(act, SCOPE.movers, search) : search())
  const found = sought ? all.filter((id) => sought.has(id)) : all
  const filters = listFilters(act, state, roster)
  const isCounted = state.opened.every(({ periode }) => roster.groups.some((one) => one.periode === periode))
  const selection: Selection = {
    ids: found,
    chips: [{ saring: '', text: say('daftar_nama.semua'), count: found.length }],
  }
  for (const saring of NAME_FILTERS) {
    const ids = filters[saring].size === 0 ? [] : found.filter((id) => filters[saring].has(id))
    const isKnown = isCounted || (saring !== 'belum' && saring !== 'temuan')
    if (saring === view.saring) selection.ids = ids
    if (saring === view.saring || ids.length > 0)
      selection.chips.push({
        saring,
        text: say(`daftar_nama.saring.${saring}`),
        count: isKnown ? ids.length : undefined,
      })
  }
  return selection
}

async function sortNamed(
  act: Act,
  { wilayah }: PageDeps,
  { anggaran }: State,
  { named, rowsOf }: Roster,
  { urut, isDescending }: Wanted,
): Promise<readonly string[]> {
  if (urut === 'nama') return isDescending ? named.toReversed() : named
  const sign = isDescending ? -1 : 1
  if (urut === 'desa') {
    const villages = Map.groupBy(named, (id) => rowsOf.get(id)?.at(-1)?.kode_desa ?? '')
    return [...villages]
      .toSorted(([a], [b]) => sign * wilayah.nama(a).localeCompare(wilayah.nama(b), 'id'))
      .flatMap(([, ids]) => ids)
  }
  const level = levelFor(act.actor, schemeOf(anggaran))
  const sums = new Map<string, number>()
  for (const { ids, diterima } of await readPayeeGroups(
    act,
    anggaran,
    sql`diterima <> 0 and tingkat <= ${level}`,
  ))
    for (const id of ids) sums.set(id, (sums.get(id) ?? 0) + diterima)
  return named.toSorted((a, b) => sign * ((sums.get(a) ?? 0) - (sums.get(b) ?? 0)))
}

/** A sealed person is found only by her NIK, and only by her case team. */
async function searchNames(
  act: Act,
  { anggaran }: State,
  { named }: Roster,
  cari: string,
): Promise<Set<string>> {
  const nik = cari.replaceAll(/[\s.]/g, '')
  if (/^\d{16}$/.test(nik)) {
    const owner = await findIndividuByNik(act, nik)
    const people = await findNameable(act, anggaran, owner ? [owner.individu_id] : [])
    return new Set(
      [...people].flatMap(([id, one]) =>
        [id, one.individu_id].filter((own) => one.isSealed || named.includes(own)),
      ),
    )
  }
  const words = cari.split(/\s+/).map((word) => sql`strpos(lower(nama_lengkap), lower(${word})) > 0`)
  const { rows } = await sql<{ individu_id: string }>`select individu_id from individu
    where kode_kabkota = ${anggaran.kode_kabkota} and individu_id = any (${uuidArray(named)}) and ${sql.join(words, sql` and `)}`.execute(
    act.tx,
  )
  return new Set(rows.map(({ individu_id }) => individu_id))
}

function listFilters(act: Act, state: State, roster: Roster): Record<Filter, Set<string>> {
  const { anggaran, frozen, draft } = state
  const unnamed = new Set(roster.unnamed)
  const level = levelFor(act.actor, schemeOf(anggaran))
  const having = (what: 'belum' | 'temuan'): Set<string> =>
    new Set(roster.groups.flatMap((one) => (one[what] && one.tingkat <= level ? one.ids : []))).difference(
      unnamed,
    )
  const berhenti = findStopped(state)
  // to a village, whoever has no name has left
  const gone = anggaran.kode_desa ? roster.gone.union(unnamed) : roster.gone
  return {
    draf: new Set((frozen?.names ?? draft).map(({ individu_id }) => individu_id)),
    belum: having('belum'),
    temuan: having('temuan'),
    dilaporkan: new Set(roster.reported).difference(berhenti),
    pergi: gone.difference(berhenti),
    berhenti,
  }
}

/** Whom an amendment has left without a place in the last round. */
function findStopped(state: State): Set<string> {
  const { anggaran, signed } = narrowState(state, new Set())
  const rounds = listAllLines(anggaran, signed).slice(anggaran.mendadak ? 0 : -1)
  const stopped = new Set(signed.flatMap(({ names }) => names.map(({ individu_id }) => individu_id)))
  for (const lines of rounds) for (const { individu_id } of lines.values()) stopped.delete(individu_id)
  return stopped
}
