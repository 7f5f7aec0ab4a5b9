import { grantKelayakan } from '../kelayakan/end-kelayakan.ts'
import { type CaseAct, defineAct } from '../perkara/act.ts'
import { grantPbi } from '../pbi/judge-pbi.ts'
import { grantPerubahan } from '../perubahan/settle-perubahan.ts'
import type { PerkaraRow } from '../perkara/perkara-store.ts'
import { usulan } from '../usulan/steps.ts'

/**
 * The effect of a granted appeal on the decided case: it continues from where the decision stopped it. A reviewer who
 * recommends this takes the step first (`paraf`), and the decider completes it.
 */
export const grantKeberatan = defineAct(usulan, 'grantKeberatan', {
  ke: { daftar_akhir: {}, layak: {}, lolos_daerah: {}, lolos: {} },
  through: 'keberatan/decideKeberatan',
})

/** What a granted appeal does to a case, for each kind whose decisions can be contested. */
const GRANTS: readonly CaseAct[] = [grantKeberatan, grantPerubahan, grantKelayakan, grantPbi]

/**
 * The step by which an appeal can undo a case's current decision: its act, its target status and the role that takes it. Null
 * when there is no decision to contest.
 */
export function findRemedy({
  jenis,
  jalur,
  status,
}: Pick<PerkaraRow, 'jenis' | 'jalur' | 'status'>): { grant: CaseAct; ke: string; peran: string } | null {
  const grant = GRANTS.find(({ kind }) => kind.jenis === jenis)
  const [step] = grant?.kind.find('grantKeberatan', jalur, status) ?? []
  return grant && step ? { grant, ke: step.ke, peran: step.peran } : null
}

/** The kind of a decided case: its texts are encrypted with this kind's key. */
export function kindOfDecided({ jenis }: Pick<PerkaraRow, 'jenis'>): CaseAct['kind'] {
  return (GRANTS.find(({ kind }) => kind.jenis === jenis) ?? grantKeberatan).kind
}
