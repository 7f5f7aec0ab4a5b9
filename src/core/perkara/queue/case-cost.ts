import type { WorkCost } from '../../work/cost.ts'
import type { Step } from '../steps.ts'
import type { Turn } from './queue-store.ts'

const SECOND_SIGNATURE = { kind: 'persetujuan', minutes: 2 } as const
const VISIT = { kind: 'kunjungan', minutes: 45 } as const
const VISITORS: readonly string[] = ['petugas_lapangan', 'perguruan_tinggi']

/** What a family that waits at this step asks of an officer in this role. */
export function costOfTurn(peran: string, { kind: { work }, status, steps }: Turn): WorkCost {
  const isSigning = steps.length > 0 && steps.every((step) => isSecondHand(peran, step))
  const declared = isSigning ? SECOND_SIGNATURE : (work.statuses?.[status] ?? work)
  const { kind, minutes } = VISITORS.includes(peran) ? VISIT : declared
  return { kind, minutes, class: 'task', unit: 'family' }
}

function isSecondHand(peran: string, step: Step): boolean {
  if (step.peran === 'luar') return peran === 'kepala_opd'
  return step.peran === peran && step.peran_kedua !== '' && step.peran_kedua !== peran
}
