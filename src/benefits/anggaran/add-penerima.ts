import { Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { openSubjectKeys } from '../../platform/keys/keys-store.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { holderOfNama, listAllLines, type Nama } from '../../core/kepesertaan/keputusan.ts'
import type { KriteriaBlt } from '../../core/kepesertaan/kriteria-blt.ts'
import { type Rekening, sealKriteria, sealRekening } from '../../core/kepesertaan/open-payees.ts'
import { findAkarBulk } from '../../core/penduduk/merged-store.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { Uuid } from '../../core/perkara/fields.ts'
import { insertDraft, recordAbout } from './draft-store.ts'
import { findNameable, findUnjudged, type Resident } from './find-people.ts'
import { hasKriteria, KRITERIA_FIELD } from './kriteria/say-kriteria.ts'
import { lockDraft, OWNERS, refuse, type State } from './own-anggaran.ts'

export const MOST_ADDED = 1000
export const NomorTahap = Type.Integer({ minimum: 1, maximum: 12 })
export const REKENING = {
  nama_bank: Type.Optional(Type.String({ minLength: 2, maxLength: 60 })),
  nomor_rekening: Type.Optional(Type.String({ pattern: '^[0-9][0-9 .-]{3,32}[0-9]$' })),
}

/** Somebody who is to be added. Without `nilai` they get the programme's rate. */
export interface Wanted {
  individu_id: string
  nilai?: number | undefined
  rekening?: Rekening | null
  kriteria?: KriteriaBlt | undefined
  /** Whom they replace. While that place runs, both would be paid. */
  first?: Resident | undefined
}

export type Refusal = 'tidak_ada' | 'meninggal' | 'sudah_ada' | 'ganda' | 'pengganti'

/**
 * Adds people to the draft, for a family each as its payee. `kriteria_blt` holds for all of them. Who is on the list already stays
 * as they are. Problem masukan.tidak_sah.
 */
export const addPenerima = defineOfficeAct('anggaran', 'addPenerima', {
  isFromRow: true,
  correction: { by: 'dropPenerima' },
  oleh: OWNERS,
  fields: {
    anggaran_id: Uuid,
    calon_dipilih: Type.Array(Uuid, { minItems: 1, maxItems: MOST_ADDED }),
    mulai_tahap: Type.Optional(NomorTahap),
    ...KRITERIA_FIELD,
  },
  async run(act, input) {
    const wanted = input.calon_dipilih.map((individu_id) => ({ individu_id, kriteria: input.kriteria_blt }))
    const refused = (await addNames(act, input, wanted)).find(
      (why) => typeof why === 'string' && why !== 'sudah_ada',
    )
    if (typeof refused === 'string') throw refuse('calon_dipilih', `galat.calon_${refused}`)
  },
})

interface Sent {
  peristiwa_id: string
  anggaran_id: string
  mulai_tahap?: number
}

/** Adds those who can be added. Returns what `judgeNames` does. */
export async function addNames(act: Act, sent: Sent, wanted: readonly Wanted[]): Promise<(Nama | Refusal)[]> {
  const state = await lockDraft(act, sent.anggaran_id)
  const judged = await judgeNames(act, state, sent, wanted)
  const stored = new Set(state.draft.map(({ nama_id }) => nama_id))
  const names = judged.filter((one) => typeof one !== 'string').filter(({ nama_id }) => !stored.has(nama_id))
  await insertDraft(act, names)
  await recordAbout(act, state.anggaran, 'add_penerima', names)
  return judged
}

/** Somebody who can't be added. `rival_id`: who is asked for with them, and would get their family's place. */
export interface LeftOut {
  individu_id: string
  why: Refusal
  rival_id: string | undefined
}

/** Whom these calls of `addPenerima`, about one programme and round, would refuse or pass over. Stores nothing. */
export async function findLeftOut(
  act: Act,
  sent: Sent,
  calls: readonly { peristiwa_id: string; calon_dipilih: readonly string[] }[],
): Promise<LeftOut[]> {
  const state = await lockDraft(act, sent.anggaran_id)
  const stored = new Set(state.draft.map(({ nama_id }) => nama_id))
  const ids = calls.flatMap((call) => call.calon_dipilih.filter((_, at) => !stored.has(namaIdOf(call, at))))
  const wanted = ids.map((individu_id) => ({ individu_id }))
  const judged = await judgeNames(act, state, sent, wanted)
  const refused = ids.flatMap((individu_id, at) => {
    const why = judged[at]
    return typeof why === 'string' ? { individu_id, why } : []
  })
  const passed = refused.flatMap(({ individu_id, why }) => (why === 'sudah_ada' ? individu_id : []))
  const people = await findNameable(act, state.anggaran, passed)
  const places = new Map(
    judged
      .filter((one) => typeof one !== 'string')
      .map((one) => [holderOfNama(state.anggaran, one), one.individu_id]),
  )
  return refused.map((one) => {
    const person = people.get(one.individu_id)
    return { ...one, rival_id: person && places.get(holderOfNama(state.anggaran, person)) }
  })
}

/** For each the row that it would become, or why it can't. Stores nothing. */
export async function judgeNames(
  act: Act,
  state: State,
  sent: Sent,
  wanted: readonly Wanted[],
): Promise<(Nama | Refusal)[]> {
  const { anggaran, draft } = state
  if (anggaran.mendadak) throw refuse('anggaran_id', 'galat.anggaran_mendadak')
  const mulai_tahap = getFirstRound(state, sent.mulai_tahap)
  // the head gives a sealed person aid without learning her name
  const people = await findNameable(
    act,
    anggaran,
    wanted.map((one) => one.individu_id),
    act.actor.peran === 'kepala_opd',
  )
  const keys = await openSubjectKeys(
    act,
    [...people.values()].map((one) => one.individu_id),
  )
  const taken = await findTaken(act, state, { mulai_tahap, sampai_tahap: LAST_ROUND })
  const isTaken = (one: Resident): boolean =>
    taken.has(holderOfNama(anggaran, one)) || taken.has(one.individu_id)
  const unjudged = await findUnjudged(act, anggaran, [...people.values()])
  const again = new Map(draft.map((one) => [one.nama_id, one]))
  return wanted.map((one, at) => {
    const nama_id = namaIdOf(sent, at)
    const person = people.get(one.individu_id)
    if (!person || !keys.has(person.individu_id)) return 'tidak_ada'
    if (person.status_hidup !== 'hidup')
      return person.status_hidup === 'meninggal' ? 'meninggal' : 'tidak_ada'
    if (isTaken(person)) return again.get(nama_id) ?? 'sudah_ada'
    if (unjudged.has(person.individu_id)) return 'ganda'
    if (one.first && isTaken(one.first)) return 'pengganti'
    taken.add(holderOfNama(anggaran, person))
    return { ...describeNama(act, state, person, one), nama_id, mulai_tahap }
  })
}

/** The same when a call is sent again. */
function namaIdOf({ peristiwa_id }: Pick<Sent, 'peristiwa_id'>, at: number): string {
  return uuidFrom(peristiwa_id, String(at))
}

/** A row that has no end of its own holds until the programme's last round. */
export const LAST_ROUND = 12

/** A new place in all rounds. The payee's key must be open. Problem masukan.tidak_sah. */
export function describeNama(
  act: Act,
  { anggaran }: State,
  person: Resident,
  { nilai, rekening, kriteria }: Omit<Wanted, 'individu_id'>,
): Omit<Nama, 'nama_id'> {
  if (kriteria && !hasKriteria(anggaran)) throw refuse('kriteria_blt', 'galat.kriteria_blt')
  const { anggaran_id, kode_kabkota } = anggaran
  const { individu_id, keluarga_id, kode_desa, versi } = person
  return {
    anggaran_id,
    sk_id: null,
    keluarga_id,
    individu_id,
    ganti_id: null,
    petugas_id: act.actor.petugas_id ?? '',
    versi,
    nilai: nilai ?? null,
    mulai_tahap: 1,
    sampai_tahap: LAST_ROUND,
    berjalan: true,
    rekening_enc: rekening ? sealRekening(act, { anggaran_id, individu_id }, rekening) : null,
    kriteria_enc: kriteria ? sealKriteria(act, { anggaran_id, individu_id }, kriteria) : null,
    kode_desa,
    kode_kabkota,
  }
}

/** The round that was asked, or the first that is not open yet. After the last one somebody has to say which. */
export function getFirstRound({ anggaran, opened }: State, asked: number | undefined): number {
  const tahap = asked ?? opened.length + 1
  if (tahap > anggaran.jumlah_tahap) throw refuse('mulai_tahap', 'galat.pilih_tahap')
  return tahap
}

/** The holders and payees that have a place in one of these rounds, with the draft as it stands, also under a merged record's root. */
export async function findTaken(
  act: Act,
  state: State,
  rounds: Pick<Nama, 'mulai_tahap' | 'sampai_tahap'>,
  except?: Nama,
): Promise<Set<string>> {
  const { anggaran, signed, draft } = state
  const ruling = { ...anggaran, mulai_tahap: 1, keperluan: null, names: draft }
  const lines = listAllLines(anggaran, [...signed, ruling]).slice(rounds.mulai_tahap - 1, rounds.sampai_tahap)
  const taken = new Set<string>()
  for (const round of lines) for (const [holder, { individu_id }] of round) taken.add(holder).add(individu_id)
  for (const id of except ? [holderOfNama(anggaran, except), except.individu_id] : []) taken.delete(id)
  return taken.union(new Set((await findAkarBulk(act, [...taken])).values()))
}

/** Problem masukan.tidak_sah for a bank without a number, or a number without a bank. */
export function readRekening({
  nama_bank,
  nomor_rekening,
}: {
  nama_bank?: string
  nomor_rekening?: string
}): Rekening | null {
  if (!nama_bank && !nomor_rekening) return null
  if (!nama_bank || !nomor_rekening)
    throw refuse(nama_bank ? 'nomor_rekening' : 'nama_bank', 'galat.required')
  return { bank: nama_bank.trim(), nomor: nomor_rekening.replaceAll(/\D/g, '') }
}
