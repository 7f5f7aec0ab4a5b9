import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import type { CaseAct } from '../../../core/perkara/act.ts'
import { type Step, stepsOn } from '../../../core/perkara/steps.ts'
import type { OfficeDeps } from '../frame/office.ts'
import type { CaseRow } from './look-cases.ts'

/** Nobody waits for these: they end a case early, or go back. */
const NOT_AWAITED = /^(withdraw|merge|request|close|stop|takeBack|undo|dissolve|reopen)/

/** In these statuses an absent party waits for the office, until this act has recorded the delivery. */
const DELIVERY: Readonly<Record<string, string>> = {
  disahkan: 'recordPenyerahan',
  didaftarkan_bpjs: 'deliverBpjs',
}

/** Who has to act on an open case now, by its step table: people, else an absent party, else the program. */
export function formatNextActor(act: Act, deps: OfficeDeps, row: CaseRow): string {
  const acts = deps.acts
    .filter((one): one is CaseAct => 'kind' in one)
    .filter(({ kind }) => kind.jenis === row.jenis)
  const kind = acts[0]?.kind
  const steps = (kind ? stepsOn(kind, act.luar) : []).filter(
    ({ dari, jalur, tindakan }) => dari === row.status && jalur === row.jalur && !NOT_AWAITED.test(tindakan),
  )
  const delivery = DELIVERY[row.status]
  if (row.tindakan !== delivery && steps.some(({ tindakan }) => tindakan === delivery))
    return say('keluarga.giliran_dinas')
  const onward = steps.filter(({ dari, ke }) => dari !== ke)
  const main = onward.filter(
    (step) => !acts.some(({ tindakan, aside }) => aside && tindakan === step.tindakan),
  )
  const awaited = main.length > 0 ? main : onward
  const human = awaited.filter(({ peran }) => peran !== 'sistem' && peran !== 'luar')
  if (human.length > 0) return formatRoles(human, row.hasParaf)
  if (steps.some(({ peran, tindakan }) => peran === 'subjek' && tindakan.startsWith('answer')))
    return say('peran.subjek')
  const absent = awaited.findLast(({ peran }) => peran === 'luar')
  return say(absent ? `pihak.${absent.kelas}` : 'keluarga.giliran_sistem')
}

/** The roles of the first act. Of two officers, the one who initials comes first. */
function formatRoles(steps: readonly Step[], hasParaf: boolean): string {
  const roles = steps
    .filter(({ tindakan }) => tindakan === steps[0]?.tindakan)
    .map(({ peran, peran_kedua }) => (hasParaf ? peran : peran_kedua || peran))
  return [...new Set(roles)].map((peran) => say(`peran.${peran}`)).join(' / ')
}
