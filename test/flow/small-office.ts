import type { Act } from '../../src/platform/audit/act.ts'
import { PIHAK, type Pihak, PIHAK_OF } from '../../src/platform/db/installation/pihak.ts'
import { type Appointed, maySee, type Standing } from '../../src/administration/kantor/stuck/find-missing.ts'
import { WINDOWED_KEGIATAN } from '../../src/core/periode/rezim.ts'
import type { CaseAct } from '../../src/core/perkara/act.ts'
import { findOptions, type Option } from '../../src/core/perkara/options.ts'
import type { Perkara } from '../../src/core/perkara/perkara-store.ts'
import { DESA } from '../support/regency.ts'

// The smallest office without a database: who is there, and what findOptions lets each of them do to a case.

/** All that the rules know of a case. */
export interface State extends Standing {
  jalur: string
  status: string
  asal: string
}

/** Every combination of absent parties. */
export const INSTALLATIONS: readonly (readonly Pihak[])[] = PIHAK.reduce<Pihak[][]>(
  (sets, pihak) => sets.flatMap((set) => [set, [...set, pihak]]),
  [[]],
)

const KABKOTA = DESA.slice(0, 4)
/** Humans of one group can stand in for each other. Only of these is remembered what they have done. */
const GROUPS = [
  { ids: ['head', 'deputy'], roles: ['kepala_opd'] },
  { ids: ['first', 'second', 'third'], roles: ['petugas_lapangan', 'verifikator'] },
  { ids: ['inspector'], roles: ['pengawas'] },
] as const
const KNOWN: readonly string[] = GROUPS.flatMap(({ ids }) => ids)

/** Somebody in this role who has had no part in the case. */
export function newcomer(peran: string, n = 1): Appointed {
  return { petugas_id: `new ${peran} ${n}`, peran, tugas: [peran === 'operator_desa' ? DESA : KABKOTA] }
}

/** The five, the inspector, the village, a hospital, and as many people as a present party needs. */
export function officersOf(luar: readonly Pihak[]): Appointed[] {
  const present = Object.entries(PIHAK_OF).filter(([, pihak]) => !luar.includes(pihak))
  return [
    ...GROUPS.flatMap(({ ids, roles }) =>
      ids.flatMap((petugas_id) => roles.map((peran) => ({ petugas_id, peran, tugas: [KABKOTA] }))),
    ),
    newcomer('operator_desa'),
    newcomer('petugas_faskes'),
    ...present.flatMap(([peran]) => [newcomer(peran), newcomer(peran, 2)]),
  ]
}

/** An act without a transaction: the rules that are asked here are pure. */
export function actOf(who: Appointed | string, luar: readonly Pihak[], pihak?: Pihak): Act {
  const actor = typeof who === 'string' ? { petugas_id: null, peran: who, tugas: [] } : who
  const pure: Partial<Act> = {
    actor: { ...actor, kabkota: KABKOTA, desa: '' },
    luar,
    ...(pihak && { pencatatan: { pencatatan_id: '', pihak } }),
  }
  return pure as Act
}

/** Acts without their conditions on a case's own data and on time, which pass by waiting or by an answer. */
export function withoutWaiting(acts: readonly CaseAct[]): CaseAct[] {
  return acts.map((declared) => {
    const { applies: _applies, blocked: _blocked, follow: _follow, ...rest } = declared
    const goesBack = declared.kind.steps.some(
      ({ tindakan, syarat }) => tindakan === declared.tindakan && syarat === 'kembali',
    )
    return goesBack ? { ...rest, follow: ({ asal }) => asal } : rest
  })
}

const PERIODE = '2026-11'
const ALL_OPEN = WINDOWED_KEGIATAN.map((jendela) => ({ jendela, kode_wilayah: '0000', periode: PERIODE }))

/** What this actor may do now. */
export function findOpen(act: Act, state: State, acts: readonly CaseAct[]): Option[] {
  const { petugas_id, peran } = act.actor
  if (!maySee(peran, state.jalur)) return []
  const langkah_saya = state.sekali.filter((one) => one.petugas_id === petugas_id).map((one) => one.tindakan)
  const perkara: Partial<Perkara> = { ...state, langkah_saya, periode: PERIODE, jendela: ALL_OPEN }
  // the others would only be refused, and a refusal costs more than all else here
  const own = acts.filter(
    ({ kind, tindakan, derived }) =>
      derived ||
      kind
        .find(tindakan, state.jalur, state.status)
        .some((step) => step.peran === peran || step.peran_kedua === peran || step.peran === 'luar'),
  )
  return findOptions(act, perkara as Perkara, own).filter(({ problem }) => problem === null)
}

/** The case after this option, as writeSteps leaves it. */
export function take({ actor }: Act, state: State, { step, isParaf }: Option, keepsAsal: boolean): State {
  const { tindakan } = step
  const id = actor.petugas_id ?? ''
  const isKnown = KNOWN.includes(id) && (isParaf || step.peran !== 'luar')
  const pelaku = isKnown ? { ...state.pelaku, [id]: isParaf ? step.kelas_kedua : step.kelas } : state.pelaku
  if (isParaf) {
    const own = { tindakan, petugas_id: isKnown ? id : 'earlier' }
    const others = state.paraf.filter((one) => one.tindakan !== tindakan || one.petugas_id !== own.petugas_id)
    return { ...state, pelaku, paraf: [...others, own] }
  }
  const sekali =
    isKnown && step.syarat === 'sekali' ? [...state.sekali, { tindakan, petugas_id: id }] : state.sekali
  return { ...state, status: step.ke, asal: keepsAsal ? state.status : '', pelaku, paraf: [], sekali }
}

function listDone(list: State['paraf'], id: string): string[] {
  return list.flatMap((one) => (one.petugas_id === id ? one.tindakan : [])).toSorted()
}

function partOf({ pelaku, paraf, sekali }: State, id: string): string {
  return [pelaku[id] ?? '-', ...listDone(sekali, id), ...listDone(paraf, id)].join('+')
}

/** One of each role and part in this case. The others' steps lead to cases with the same keys. */
export function listUnlike(officers: readonly Appointed[], state: State): Appointed[] {
  const alike = Map.groupBy(officers, ({ peran, petugas_id }) => `${peran} ${partOf(state, petugas_id)}`)
  return [...alike.values()].flatMap((same) => same.slice(0, 1))
}

/** The same for cases that differ only in which human of a group did what. */
export function keyOf(state: State): string {
  const { jalur, status, asal, paraf } = state
  const groups = GROUPS.map(({ ids }) =>
    ids
      .map((id) => partOf(state, id))
      .toSorted()
      .join(),
  )
  return [jalur, status, asal, ...groups, ...listDone(paraf, 'earlier')].join(' ')
}
