import { checkPeople, compareDraft, type Compared } from '../../../benefits/anggaran/checks/check-people.ts'
import { findSuspects } from '../../../benefits/anggaran/checks/find-suspects.ts'
import { listClashingPrograms } from '../../../benefits/anggaran/checks/other-aid.ts'
import { findNameable } from '../../../benefits/anggaran/find-people.ts'
import { findServed, type State } from '../../../benefits/anggaran/own-anggaran.ts'
import { recordShown } from '../../../benefits/anggaran/pages/read-names.ts'
import { getShownState } from '../../../benefits/anggaran/pages/shown-state.ts'
import { listLines } from '../../../core/kepesertaan/keputusan.ts'
import { openPayees } from '../../../core/kepesertaan/open-payees.ts'
import { formatAidGaps } from '../../../core/kepesertaan/say-aid-lists.ts'
import { shownName } from '../../../core/penduduk/individu.ts'
import { findFakta } from '../../../core/penduduk/open-individu.ts'
import type { Card } from '../../../core/perkara/approval/card.ts'
import { readAidBasis } from '../../../measures/bnba/aid-basis.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'

type Sent = Readonly<Record<string, unknown>>
type Warnings = Card['warnings']

const CHECKED: Readonly<Record<string, (act: Act, state: State, isi: Sent) => Promise<Warnings>>> = {
  async recordKeputusan(act, state, { draf_id }) {
    return state.frozen?.sidik === draf_id ? checkRows(act, state, compareDraft(state)) : undefined
  },
  openTahap(act, state, { nomor_tahap }) {
    const mulai_tahap = Number(nomor_tahap)
    const lines = listLines(state.anggaran, state.signed, mulai_tahap)
    const rows = [...lines.values()].map((one) => ({ ...one, mulai_tahap }))
    return checkRows(act, state, { rows, list: rows })
  },
  grantBantuan: (act, state, { individu_id }) => checkGrant(act, state, String(individu_id)),
}

/** What the year's checks say about everybody to whom a request gives local aid. Empty: nobody was checked. */
export async function readWarnings(
  act: Act,
  tindakan: string,
  isi: Sent,
): Promise<Pick<Card, 'warnings' | 'unchecked'>> {
  const check = CHECKED[tindakan]
  if (!check) return {}
  try {
    const anggaran = await findServed(act, isi['anggaran_id'])
    if (!anggaran) return {}
    const warnings = await check(act, await getShownState(act, anggaran), isi)
    const { program, kode_desa, kode_kabkota } = anggaran
    const { known } = await readAidBasis(
      act,
      kode_desa ?? kode_kabkota,
      listClashingPrograms({ anggaran, program }),
    )
    return { warnings, unchecked: formatAidGaps(known, act.now) }
  } catch (error) {
    // the request keeps its card, so that it can be refused
    if (error instanceof Problem) return {}
    throw error
  }
}

async function checkRows(act: Act, state: State, compared: Compared): Promise<Warnings> {
  const { anggaran } = state
  const people = await findNameable(act, anggaran, await findSuspects(act, state, compared))
  if (people.size === 0) return (await canNameAny(act, state, compared)) ? [] : undefined
  const found = await checkPeople(act, state, [...people.values()], compared)
  const textsOf = (id: string): string[] => found.get(people.get(id)?.individu_id ?? '') ?? []
  const rows = new Map(compared.rows.map((one) => [one.individu_id, one]))
  const flagged = [...rows.values()].filter(({ individu_id }) => textsOf(individu_id).length > 0)
  const sealedIds = flagged.map((one) => one.individu_id).filter((id) => people.get(id)?.isSealed)
  const named = [...(await openPayees(act, anggaran, flagged, sealedIds)).values()].map(({ fakta }) => fakta)
  await recordShown(
    act,
    state,
    named.map((one) => one.individu_id),
    sealedIds,
  )
  const pairs = named
    .toSorted((a, b) => a.nama_lengkap.localeCompare(b.nama_lengkap, 'id'))
    .flatMap(({ individu_id, nama_lengkap }) => textsOf(individu_id).map((text) => ({ text, nama_lengkap })))
  return [...Map.groupBy(pairs, ({ text }) => text)]
    .map(([text, own]) => ({ text, names: own.map((one) => one.nama_lengkap) }))
    .toSorted((a, b) => a.names.length - b.names.length || a.text.localeCompare(b.text))
}

async function canNameAny(act: Act, { anggaran }: State, { rows }: Compared): Promise<boolean> {
  const ids = rows.map((one) => one.individu_id)
  // the first nearly always answers it
  for (const some of [ids.slice(0, 1), ids])
    if ((await findNameable(act, anggaran, some)).size > 0) return true
  return false
}

/** The card has named this person already, on record. */
async function checkGrant(act: Act, state: State, asked: string): Promise<Warnings> {
  const person = (await findNameable(act, state.anggaran, [asked])).get(asked)
  if (!person) return undefined
  const { individu_id, keluarga_id } = person
  const { list } = compareDraft(state)
  const found = await checkPeople(act, state, [person], { rows: [], list })
  const helped = await findNameable(
    act,
    state.anggaran,
    list.map((one) => one.individu_id),
  )
  const isAgain = [...helped.values()].some((one) => one.keluarga_id === keluarga_id)
  const texts = [...(found.get(individu_id) ?? []), ...(isAgain ? [say('anggaran.ragu.sudah_dibantu')] : [])]
  const names = [shownName(await findFakta(act, individu_id))]
  return texts.map((text) => ({ text, names }))
}
