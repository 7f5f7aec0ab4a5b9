import type { Actor } from '../../../src/platform/db/transaction.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import type { PeranPetugas } from '../../../src/core/petugas/petugas.ts'
import { type Kind, type Step, stepsOn } from '../../../src/core/perkara/steps.ts'
import { WORDS, takeBare } from '../cases.ts'
import { act, actor, type OfficerName, type Regency } from '../regency.ts'

/**
 * Which officers play each role. One person can have only one class on a case, so each class of a role needs another
 * person.
 */
export const OFFICERS: Readonly<Record<PeranPetugas, readonly OfficerName[]>> = {
  operator_desa: ['rina'],
  camat: ['darma'],
  petugas_lapangan: ['asep', 'dewi'],
  verifikator: ['budi', 'sri'],
  kepala_opd: ['hendra', 'yanto'],
  admin_kabkota: ['agus'],
  pengawas: ['tuti', 'nani'],
  dpo: ['intan'],
  penandatangan: ['surya'],
  auditor: ['melati'],
  pemilik_program: ['galih'],
  provinsi: ['gita'],
  kemendagri: ['dian'],
  perguruan_tinggi: ['wayan'],
  peneliti: ['ayu', 'bayu'],
  dukcapil: ['putri'],
  petugas_faskes: ['warni'],
  pusdatin: ['ratna', 'joko'],
  menteri: ['lestari'],
}

export function isOfficer(peran: string): peran is PeranPetugas {
  return peran in OFFICERS
}

/** An officer with this role, for acts that are not about a case. */
export function playerOf(peran: string): OfficerName {
  if (!isOfficer(peran)) throw new Error(`no officer is a ${peran}`)
  return OFFICERS[peran][0] ?? 'yanto'
}

/** The officer who plays a class in a role. */
export function officerFor(kind: Kind, peran: PeranPetugas, kelas: string): OfficerName {
  const steps = stepsOn(kind, []).flatMap((step) => [
    [step.peran, step.kelas],
    [step.peran_kedua, step.kelas_kedua],
  ])
  const classes = [...new Set(steps.filter(([role]) => role === peran).map(([, one]) => one))]
  const names = OFFICERS[peran]
  // an appeal belongs to a case that the first officers decided
  const shift = kind.jenis === 'keberatan' ? 1 : 0
  return names[(classes.indexOf(kelas) + shift) % names.length] ?? names[0] ?? 'yanto'
}

export function actorFor(kind: Kind, peran: string, kelas: string): Actor {
  return isOfficer(peran) ? actor(officerFor(kind, peran, kelas), peran) : actor('sistem')
}

/** The shortest way through the step table from a status to the start of a step. */
export function wayTo(
  kind: Kind,
  from: string,
  goal: Step,
  steps: readonly Step[] = stepsOn(kind, []),
): Step[] {
  // a step that returns to the previous status is reached from that status
  const isBack = goal.syarat === 'kembali'
  const target = isBack ? goal.ke : goal.dari
  const ways = new Map<string, Step[]>([[from, []]])
  const usable = steps.filter(
    (row) =>
      row.jalur === goal.jalur &&
      row.peran_kedua === '' &&
      row.syarat !== 'kembali' &&
      !['skipPemadanan', 'passOn'].includes(row.tindakan) &&
      (isOfficer(row.peran) || ['sistem', 'luar'].includes(row.peran)),
  )
  for (const [status, way] of ways)
    for (const row of usable) if (row.dari === status && !ways.has(row.ke)) ways.set(row.ke, [...way, row])
  const way = ways.get(target)
  if (!way) throw new Error(`no way leads to ${target} on ${goal.jalur}`)
  const back = usable.find((row) => row.dari === target && row.ke === goal.dari)
  return isBack && back ? [...way, back] : way
}

/** Takes a case through these steps, each without the record that its act would write. */
export async function walk(
  regency: Regency,
  kind: Kind,
  perkara_id: string,
  way: readonly Step[],
): Promise<void> {
  for (const { tindakan, ke, peran, kelas, beralasan } of way)
    await act(regency, actorFor(kind, peran, kelas), (a) =>
      takeBare(a, kind, tindakan, [
        {
          ...{ perkara_id, peristiwa_id: uuidFrom(perkara_id, tindakan, ke), ke },
          ...(beralasan.startsWith('alasan') && { alasan: 'mampu' }),
          ...(beralasan.endsWith('kata') && { kata: WORDS }),
        },
      ]),
    )
}
