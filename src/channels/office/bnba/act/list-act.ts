import type { Static, TObject, TProperties } from 'typebox'
import { Value } from 'typebox/value'
import type { Act } from '../../../../platform/audit/act.ts'
import type { KeperluanOrang } from '../../../../platform/audit/keperluan.ts'
import type { OfficeKey } from '../../../../platform/lib/language.ts'
import type { Problem } from '../../../../platform/lib/problem.ts'
import { uuidFrom } from '../../../../platform/lib/uuid.ts'
import type { AnyAct, CaseAct } from '../../../../core/perkara/act.ts'
import { TiketAndPin } from '../../../../core/perkara/citizen/tiket.ts'
import type { Choice } from '../../../../core/perkara/look.ts'
import { readForm, readOffice } from '../../../../core/perkara/read-input.ts'
import type { FormBody } from '../../../../core/perkara/office/form-state.ts'
import type { Relatives } from './targets.ts'

/** What came of an act for a person, or for the family that they stand for. */
export type Outcome = { individu_id: string } & (
  | { tickets: readonly Ticket[] }
  | { why: OfficeKey | Problem }
)

export interface Ticket {
  tiket: string
  pin: string | null
  /** What the case asks for, where a family gets several. */
  program?: string
  nama_lengkap?: string
}

/** One family's share of a sent form. */
export interface Turn<Input> {
  /** The same when the form is sent again. */
  peristiwa_id: string
  people: Relatives
  input: Input
  /** For an act that needs consent: how each person gave it. */
  consents: ReadonlyMap<string, string>
}

interface Spec<F extends TProperties> {
  /** The existing act that does the work. Its roles are offered this. */
  declared: AnyAct
  /** `keluarga`: once for each family. `individu`: for each chosen member. `setuju`: for each member who consents. */
  scope: 'keluarga' | 'individu' | 'setuju'
  /** Why the names are shown. */
  keperluan: KeperluanOrang
  /** Asked once for the whole list. */
  fields: F
  /** Options that only this form has, by field. Without any to choose, the act is not offered. */
  choose?(act: Act): Readonly<Record<string, readonly Choice[]>>
  /** Runs in a transaction of its own. A thrown Problem leaves the whole family as it was. */
  take(act: Act, turn: Turn<Static<TObject<F>>>): Promise<Outcome[]>
}

/** An existing act, as it is taken on a list. */
export interface ListAct extends Omit<Spec<TProperties>, 'take'> {
  /** Validates the form once, and returns what takes the act on one family. Problem masukan.tidak_sah. */
  read(body: FormBody): (act: Act, turn: Omit<Turn<never>, 'input'>) => Promise<Outcome[]>
}

export function defineListAct<F extends TProperties>(spec: Spec<F>): ListAct {
  return {
    ...spec,
    read(body) {
      const sent = { ...readForm(spec.fields, body, ''), peristiwa_id: String(body['peristiwa_id']) }
      const input = readOffice(spec.fields, sent) as Static<TObject<F>>
      // the same form with other answers is another act
      const answers = JSON.stringify(input)
      return (act, turn) =>
        spec.take(act, { ...turn, input, peristiwa_id: uuidFrom(turn.peristiwa_id, answers) })
    },
  }
}

/** Takes the first step of a case for one person. */
export async function openCase(
  act: Act,
  declared: CaseAct,
  perkara_id: string,
  fields: { individu_id: string },
): Promise<Outcome> {
  const { individu_id } = fields
  const peristiwa_id = uuidFrom(perkara_id, declared.tindakan)
  const [verdict] = await declared.call(act, { perkara: [{ ...fields, perkara_id, peristiwa_id }] })
  if (verdict?.masalah) return { individu_id, why: verdict.masalah }
  return { individu_id, tickets: Value.Check(TiketAndPin, verdict?.hasil) ? [verdict.hasil] : [] }
}
