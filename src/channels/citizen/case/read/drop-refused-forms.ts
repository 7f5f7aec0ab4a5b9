import { Type } from 'typebox'
import type { Act } from '../../../../platform/audit/act.ts'
import { Problem } from '../../../../platform/lib/problem.ts'
import type { CaseAct } from '../../../../core/perkara/act.ts'
import { pageOf } from '../../../../core/perkara/citizen/citizen-texts.ts'
import type { Perkara } from '../../../../core/perkara/perkara-store.ts'
import type { HolderForm } from '../own-case.ts'

/** A form to ask again keeps only the grounds that its act's own check accepts for this person, and goes with the last of them. */
export async function dropRefusedForms(
  act: Act,
  perkara: Perkara,
  acts: readonly CaseAct[],
  forms: readonly HolderForm[],
): Promise<HolderForm[]> {
  const again = pageOf(perkara.jenis).askAgain?.[perkara.status] ?? {}
  const kept: HolderForm[] = []
  for (const form of forms) {
    const declared = acts.find(({ tindakan }) => tindakan === form.tindakan && Object.hasOwn(again, tindakan))
    const [name, choice] = Object.entries(form.fields).find(([, schema]) => Type.IsEnum(schema)) ?? []
    if (!declared || !name || !Type.IsEnum(choice)) {
      kept.push(form)
      continue
    }
    const grounds: string[] = []
    for (const ground of choice.enum.map(String))
      if (await isAccepted(act, declared, perkara, { [name]: ground })) grounds.push(ground)
    if (grounds.length > 0) kept.push({ ...form, fields: { ...form.fields, [name]: Type.Enum(grounds) } })
  }
  return kept
}

async function isAccepted(
  act: Act,
  declared: CaseAct,
  perkara: Perkara,
  chosen: Readonly<Record<string, string>>,
): Promise<boolean> {
  const { perkara_id } = perkara
  const first = declared.kind.steps.find(({ tindakan }) => tindakan === declared.tindakan)
  if (!first) return false
  const input = { ...chosen, perkara_id, peristiwa_id: perkara_id, ke: first.ke }
  try {
    await declared.check?.(act, { perkara: { ...perkara, jalur: first.jalur }, input })
    return true
  } catch (error) {
    if (error instanceof Problem) return false
    throw error
  }
}
