import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import type { CaseAct, CaseInput } from '../../../core/perkara/act.ts'
import { findBundles, type Member } from '../../../core/perkara/bundle.ts'
import { isUuidText } from '../../../core/perkara/read-input.ts'
import type { Verdict } from '../../../core/perkara/take.ts'
import type { FormState } from '../../../core/perkara/office/form-state.ts'
import { countShownSql, shownUrutan } from '../../../core/perkara/hidden-steps.ts'

/** The hidden field in which a form carries the bundle as it was shown. */
export const SHOWN_FIELD = 'shown_bundle'

/** A bundle as a page showed it. */
export interface Shown {
  /** Every case of it. */
  all: readonly string[]
  /** Those to which the decision applies, each with the last step that the officer saw. */
  taken: readonly Member[]
}

/** The value of SHOWN_FIELD: the ids, with `:urutan` behind those to which the decision applies. */
export function formatShown({ all, taken }: Shown): string {
  const seen = new Map(taken.map((one) => [one.perkara_id, `${one.perkara_id}:${shownUrutan(one)}`]))
  return all.map((id) => seen.get(id) ?? id).join(' ')
}

/** The bundle that a form showed for a case; null when it showed none. Problem masukan.tidak_sah. */
export function readShown(body: FormState['body'], perkara_id: string): Shown | null {
  const text = body[`${perkara_id}.${SHOWN_FIELD}`]
  if (typeof text !== 'string') return null
  const cases = text.split(' ').map((one) => one.split(':'))
  if (cases.some(([id, urutan = '0']) => !isUuidText(id) || !/^\d{1,6}$/.test(urutan)))
    throw new Problem('masukan.tidak_sah')
  return {
    all: cases.map(([id = '']) => id),
    taken: cases.flatMap(([id = '', urutan]) => (urutan ? [{ perkara_id: id, urutan: Number(urutan) }] : [])),
  }
}

/** One decision about a family. */
export interface SentBundle {
  /** The case under whose name the form has its fields. */
  lead: string
  shown: Shown
  input: Partial<CaseInput>
}

/** Ends the transaction of a form that would have left a family half decided. */
export class HalfDecided extends Error {
  readonly verdicts: Verdict[]

  constructor(verdicts: Verdict[]) {
    super('a family would have been half decided')
    this.verdicts = verdicts
  }
}

/**
 * Takes an act on every case of these bundles. A family is decided whole or not at all: one that has changed since it was shown
 * is left as it is. Throws HalfDecided when only some members of a family could take the step.
 */
export async function takeBundles(
  act: Act,
  declared: CaseAct,
  bundles: readonly SentBundle[],
  idOf: (perkara_id: string) => string,
): Promise<Verdict[]> {
  const changed = await findChanged(act, declared, bundles)
  const perkara = bundles
    .filter((one) => !changed.includes(one))
    .flatMap(({ shown, input }) =>
      shown.taken.map((member) => ({ ...input, ...member, peristiwa_id: idOf(member.perkara_id) })),
    )
  const verdicts = new Map((await declared.call(act, { perkara })).map((one) => [one.perkara_id, one]))
  const results = bundles.map((bundle) => {
    const { lead, shown } = bundle
    const own = changed.includes(bundle)
      ? [{ perkara_id: lead, masalah: new Problem('perkara.keluarga_berubah') }]
      : shown.taken.flatMap(({ perkara_id }) => verdicts.get(perkara_id) ?? [])
    return { done: own.filter(({ masalah }) => !masalah), failed: listProblems(lead, own) }
  })
  if (results.some(({ done, failed }) => done.length > 0 && failed.length > 0))
    throw new HalfDecided(results.flatMap(({ failed }) => failed))
  return results.flatMap(({ done, failed }) => [...done, ...failed])
}

/** The id of one member's step in an act that a form sent under `peristiwa_id`. */
export function memberStepId(peristiwa_id: string): (perkara_id: string) => string {
  return (perkara_id) => uuidFrom(peristiwa_id, perkara_id)
}

/** What all members share is said once, under the case that has the form's fields. */
function listProblems(lead: string, verdicts: readonly Verdict[]): Verdict[] {
  const failed = verdicts.flatMap(({ perkara_id, masalah }) => (masalah ? [{ perkara_id, masalah }] : []))
  const [first] = failed
  if (first && verdicts.every(({ masalah }) => masalah?.code === first.masalah.code))
    return [{ ...first, perkara_id: lead }]
  // a member's problem stands beside their name, not beside a field that is right for the others
  return failed.map(({ perkara_id, masalah }) => {
    if (perkara_id === lead) return { perkara_id, masalah }
    const { isian: _field, ...data } = masalah.data
    return { perkara_id, masalah: new Problem(masalah.code, data) }
  })
}

/** The bundles whose members are no longer those that were shown. */
async function findChanged(
  act: Act,
  { kind }: CaseAct,
  bundles: readonly SentBundle[],
): Promise<SentBundle[]> {
  const ids = bundles.flatMap(({ shown }) => shown.taken[0]?.perkara_id ?? [])
  const now = await findBundles(act, kind, ids)
  // read last, so that the first of two equal forms can't end between the two readings unnoticed
  const { rows } = await sql<Member>`select perkara_id, ${countShownSql(act)} as urutan from perkara p
    where perkara_id = any (${ids}::uuid[]) and ${inRegency(act.tx)}`.execute(act.tx)
  return bundles.filter(
    ({
      shown: {
        all,
        taken: [first],
      },
    }) => {
      // a case that has moved on is the act's to judge: it may be this very form, sent twice
      if (!first || !rows.some((row) => row.perkara_id === first.perkara_id && row.urutan === first.urutan))
        return false
      const members = (now.get(first.perkara_id) ?? [first]).map(({ perkara_id }) => perkara_id)
      return members.length !== all.length || members.some((id) => !all.includes(id))
    },
  )
}
