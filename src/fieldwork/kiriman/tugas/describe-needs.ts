import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import type { Need } from '../../../core/form/need-question.ts'
import { findNeeds, type NeedsOf } from '../../../core/penduduk/akomodasi/akomodasi-store.ts'
import { formatInstructions } from '../../../core/penduduk/akomodasi/instructions.ts'
import { findCasesWithApproach } from '../../../core/perkara/catatan.ts'
import { findCaseAlarms } from '../../../intake/pertolongan/find-alarms.ts'
import { findComing, type Janji, type Stored } from '../../../intake/usulan/public.ts'
import { formatJanji } from '../../../benefits/verifikasi/public.ts'
import { hasTujuan } from '../roles.ts'
import type { Family } from './find-families.ts'

/** What people have asked for, and what was arranged, by case. */
interface Wishes {
  needs: NeedsOf
  coming: ReadonlyMap<string, Stored<Janji>>
  /** The cases about whose person there is an alarm. */
  alarmed: ReadonlySet<string>
  /** Those on which a verifier has written how to approach. */
  advised: ReadonlySet<string>
}

export async function readWishes(
  act: Act,
  families: readonly Family[],
  people: readonly string[],
): Promise<Wishes> {
  const ids = families.flatMap(({ cases }) => cases.map(({ perkara_id }) => perkara_id))
  const alarmed = new Set((await findCaseAlarms(act, ids)).map(({ perkara_id }) => perkara_id))
  const advised = await findCasesWithApproach(act, hasTujuan(act, 'kunjungan') ? ids : [])
  return { needs: await findNeeds(act, people), coming: await findComing(act, ids), alarmed, advised }
}

/** `arahan`: what the visitor reads first. It is carried into the house, so for an alarm or a verifier's note it only points to the case. */
export function describeNeeds(
  act: Act,
  { cases }: Family,
  { needs, coming, alarmed, advised }: Wishes,
  people: readonly { individu_id: string; nama: string }[],
): { arahan: string[]; needsOf: (individu_id: string) => readonly Need[] } {
  const ids = cases.map(({ perkara_id }) => perkara_id)
  const arranged = ids
    .flatMap((id) => coming.get(id) ?? [])
    .toSorted((a, b) => Number(a.waktu) - Number(b.waktu))
  const atRisk = cases.filter(({ perkara_id }) => alarmed.has(perkara_id)).map((one) => one.individu_id)
  const instructions = people.flatMap(({ individu_id, nama }) => {
    if (atRisk.includes(individu_id)) return []
    const janji = arranged.findLast((one) => one.individu_id === individu_id)
    const texts = [
      formatInstructions(act, needs.of(individu_id, ids)).join(' '),
      janji ? `${say('pertemuan.janji')}: ${formatJanji(janji)}` : '',
    ]
    return texts.filter(Boolean).map((text) => (people.length > 1 ? `${nama}: ${text}` : text))
  })
  const hasMore = atRisk.length > 0 || ids.some((id) => advised.has(id))
  const arahan = hasMore ? [say('arahan.buka_kasus'), ...instructions] : instructions
  return { arahan, needsOf: (id) => (atRisk.includes(id) ? [] : needs.of(id, ids).needs) }
}
