import { Value } from 'typebox/value'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { textOf } from '../../../platform/lib/words/words.ts'
import { formatTanggal } from '../../../core/periode/calendar.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import type { Cell, FindChoices, Section } from '../../../core/perkara/look.ts'
import { NEIGHBOURS } from '../../../platform/db/protection.ts'
import { readTogether } from '../../../platform/db/read-together.ts'
import { findPerson, type Person } from '../open-person.ts'
import { findShared, findWords } from './other-events.ts'
import { findAway, findPeristiwa, mayRead, type Peristiwa } from './peristiwa-penting.ts'
import { classOn, sayClass } from '../../../core/penduduk/sekolah.ts'
import { undoPeristiwa } from './undo-peristiwa.ts'

const AWAY: Readonly<Record<string, string>> = {
  pekerja_migran: 'bekerja di luar negeri',
  tahanan: 'ditahan',
  lainnya: 'di tempat lain',
}

/**
 * What happened in a person's life as the register had it before an instant, and where they are and go to school because of it.
 * An event is its day, what happened, the proof, and its state or the way to undo it.
 */
export async function lookPeristiwa(
  act: Act,
  person: Person,
  hari: string,
  before: Date,
): Promise<{ sections: Section[]; events: Cell[][] }> {
  const [all, shared, words] = await readTogether(act, [
    () => findPeristiwa(act, person, before),
    () => findShared(act, person, before),
    () => findWords(act, person, before),
  ])
  const seen = all.filter((one) => mayRead(act, one))
  const held = seen.filter(({ dibatalkan, mulai }) => !dibatalkan && mulai <= hari)
  const now = [...tellSchool(held, hari), ...tellAway(held)]
  const events = [
    ...seen.map((one) => tellEvent(act, person, one)),
    ...shared.map((one) => tellEvent(act, one, one)),
    ...words,
  ]
  return { sections: now.length > 0 ? [{ title: 'Sekarang', rows: now }] : [], events }
}

/**
 * May the page offer to record that they are home again? Neighbours in the village office don't learn who is away, so for them it
 * always does.
 */
export async function mayReturn(act: Act, person: Person): Promise<boolean> {
  if (NEIGHBOURS.includes(act.actor.peran)) return true
  return findAway(await findPeristiwa(act, person)) !== undefined
}

function tellSchool(held: readonly Peristiwa[], hari: string): Cell[][] {
  const last = held.find(({ jenis }) => jenis === 'sekolah')
  return last ? [['Sekolah', sayClass(classOn(Number(last.rincian), last.mulai, hari)), last.mulai]] : []
}

function tellAway(held: readonly Peristiwa[]): Cell[][] {
  const last = findAway(held)
  return last ? [['Tidak di rumah', AWAY[last.rincian ?? ''] ?? 'di tempat lain', last.mulai]] : []
}

function tellEvent({ actor }: Act, { individu_id }: Pick<Person, 'individu_id'>, event: Peristiwa): Cell[] {
  const { peristiwa_penting_id, mulai, jenis, bukti, dibatalkan } = event
  const ids = new URLSearchParams({ individu_id, peristiwa_penting_id })
  const undo = { text: 'Batalkan', href: `/petugas/individu/undoPeristiwa?${ids}` }
  const mayUndo = jenis !== 'pembatalan' && undoPeristiwa.oleh.some((peran) => peran === actor.peran)
  const last = dibatalkan ? { text: '', tag: 'dibatalkan', tone: 'info' as const } : mayUndo && undo
  return [mulai, textOf('id', `kantor.macam_peristiwa.${jenis}`), bukti, last || '']
}

/** The events of the person whose page the form came from: nobody knows one by its code. */
export const choosePeristiwa: FindChoices = async (act, _chosen, { individu_id } = {}) => {
  if (typeof individu_id !== 'string' || !Value.Check(Uuid, individu_id)) return []
  const events = await findPeristiwa(act, await findPerson(act, individu_id))
  return events
    .filter((one) => one.jenis !== 'pembatalan' && !one.dibatalkan && mayRead(act, one))
    .map(({ peristiwa_penting_id: value, jenis, mulai }) => {
      return { value, text: `${say(`macam_peristiwa.${jenis}`)}, ${formatTanggal(mulai)}` }
    })
}
