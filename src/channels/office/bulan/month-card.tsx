import type { VNode } from 'preact'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { StepMeter } from '../../../platform/web/office/meter.tsx'
import { periodeOf } from '../../../core/periode/wib.ts'
import { sectionsOf } from '../../../core/perkara/office/declared.ts'
import type { Waiting } from '../../../core/perkara/queue/queue-store.ts'
import { BULAN_SECTION, MINISTRY, type Month } from './bulan.ts'
import { findListTurns, readListSteps } from './list-steps.ts'
import { readMinistrySteps } from './ministry-steps.ts'
import { tellAwaited, tellButton, tellState } from './tell-step.ts'

export interface MonthCardProps extends Month {
  now: Date
}

export function hasMonth(act: Act): boolean {
  return sectionsOf(act, { sections: [BULAN_SECTION] }).length > 0
}

/** How far this month's proposals are; null for a role without a part in it. `waiting` are the officer's own queues. */
export async function readMonthCard(
  act: Act,
  waiting: readonly Waiting[] = [],
): Promise<MonthCardProps | null> {
  if (!hasMonth(act)) return null
  const { now, actor } = act
  const periode = periodeOf(now)
  if (MINISTRY.includes(actor.peran)) return { ...(await readMinistrySteps(act, periode)), now }
  const list = { kegiatan: 'usulan', periode, kode_kabkota: actor.kabkota.slice(0, 4) } as const
  const month = await readListSteps(act, list, await findListTurns(act, ['usulan']), waiting)
  return { ...month, now }
}

/** The month on the home page. */
export function MonthCard({ steps, at, now }: MonthCardProps): VNode {
  const step = steps[at]
  const mine = steps.flatMap(({ own }) => (own ? tellButton(own) : []))
  const isOver = steps.every((one) => one.isDone)
  return (
    <a class="card" href={BULAN_SECTION.path}>
      <h2>{say('bulan.kartu', { nomor: at + 1, semua: steps.length })}</h2>
      <StepMeter
        steps={steps.map(({ isDone }, n) => (n === at && !isOver ? 'now' : isDone ? 'done' : undefined))}
      />
      {step && <p>{[`${tellState(step)}.`, ...tellAwaited(step, now)].join(' ')}</p>}
      {mine.length > 0 && (
        <p>
          <b>{`${say('bulan.giliran')}:`}</b> {`${mine.join(', ')}.`}
        </p>
      )}
    </a>
  )
}
