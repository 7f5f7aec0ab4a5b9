import type { Act } from '../../../src/platform/audit/act.ts'
import { PIHAK, type Pihak } from '../../../src/platform/db/installation/pihak.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { defineRecordedAct, type RecordingAct } from '../../../src/core/perkara/recorded/pencatatan.ts'
import { isOn, type Kind, type Step, tanpaOf } from '../../../src/core/perkara/steps.ts'
import type { PeranPetugas } from '../../../src/core/petugas/petugas.ts'
import { readCase, takeBare, WORDS } from '../cases.ts'
import { act, actor, type OfficerName, type Regency, runWithout } from '../regency.ts'
import { isOfficer, OFFICERS, walk, wayTo } from './walk.ts'

/** The fields of a record's document, of a day before every clock of the tests. */
export const DOKUMEN_SAMPLE = { nomor_dokumen: '470/12/2026', tanggal_dokumen: '2026-10-30' } as const

/**
 * Takes a case to the start of a step that exists only without a party, and leaves the installation with nobody else on
 * it. As far as it can, the case goes the way that it had while everybody was there.
 */
export async function walkWithout(
  regency: Regency,
  kind: Kind,
  perkara_id: string,
  goal: Step,
): Promise<void> {
  const { status } = await readCase(regency, perkara_id)
  for (const step of findWay(kind, status, goal)) {
    const isUsual = isOn(step, [])
    await runWithout(regency, isUsual ? [] : listAbsentFor(step))
    await (isUsual ? walk(regency, kind, perkara_id, [step]) : takeWithout(regency, kind, perkara_id, step))
  }
  await runWithout(regency, listAbsentFor(goal))
}

function listAbsentFor(step: Step): readonly Pihak[] {
  return tanpaOf(step) === 'dinas' ? [...PIHAK, 'dinas'] : PIHAK
}

function findWay(kind: Kind, from: string, goal: Step): Step[] {
  try {
    return wayTo(kind, from, goal)
  } catch {
    // the status exists only without a party
    return wayTo(kind, from, goal, kind.steps)
  }
}

async function takeWithout(regency: Regency, kind: Kind, perkara_id: string, step: Step): Promise<void> {
  const { tindakan, ke, peran, kelas, beralasan } = step
  const input = {
    perkara_id,
    peristiwa_id: uuidFrom(perkara_id, tindakan, ke),
    ke,
    ...(beralasan.startsWith('alasan') && { alasan: 'mampu' }),
    ...(beralasan.endsWith('kata') && { kata: WORDS }),
  }
  const take = (own: Act) => takeBare(own, kind, tindakan, [input])
  if (peran === 'luar') return recordBare(regency, kelas as Pihak, input.peristiwa_id, take)
  const who = isOfficer(peran) ? actor(await findFree(regency, perkara_id, peran, kelas), peran) : 'sistem'
  await act(regency, who, take)
}

/** Budi prepares a record of a list, Hendra confirms it, and `fn` runs with it. */
export async function recordBare(
  regency: Regency,
  pihak: Pihak,
  peristiwa_id: string,
  fn: (recording: RecordingAct) => Promise<unknown>,
): Promise<void> {
  const bare = defineRecordedAct('daftar', 'recordBare', {
    pihak,
    fields: {},
    run: async (recording) => void (await fn(recording)),
  })
  const sent = { peristiwa_id, ...DOKUMEN_SAMPLE }
  for (const who of ['budi', 'hendra'] as const) await act(regency, who, (own) => bare.call(own, sent))
}

/** An officer of this role who has no other class on the case. */
export async function findFree(
  { testDb, petugas }: Regency,
  perkara_id: string,
  peran: PeranPetugas,
  kelas: string,
): Promise<OfficerName> {
  const { rows } = await testDb.owner.query<{ petugas_id: string }>(
    `select a.petugas_id from pelaku a join perkara p using (akar_id, kode_kabkota)
     where p.perkara_id = $1 and a.kelas <> $2`,
    [perkara_id, kelas],
  )
  return OFFICERS[peran].find((nama) => rows.every((row) => row.petugas_id !== petugas[nama])) ?? 'yanto'
}
