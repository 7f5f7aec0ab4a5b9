import { sql } from 'kysely'
import { Type } from 'typebox'
import { Value } from 'typebox/value'
import { type Act, type ActDeps, runAct } from '../../../platform/audit/act.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { withPencatatan } from '../../../core/perkara/recorded/pencatatan.ts'
import { IS_UNPROTECTED } from './daftar-padan.ts'
import { joinCurrent } from '../pemadanan-store.ts'
import type { FileAnswer } from './place-answers.ts'
import { closeIdle, type PadanResult } from '../record-padan.ts'
import { recordPemadanan, recordRound } from '../record-pemadanan.ts'
import { type PadanValidity, validDays } from '../tasks.ts'

const JobInput = Type.Object({ pencatatan_id: Type.String(), kode_kabkota: Type.String() })
const PEOPLE_AT_ONCE = 500
/** The source name of answers that came as a file. */
const FILE_SOURCE = 'berkas_dukcapil'

interface Recorded {
  pencatatan_id: string
  kode_kabkota: string
}

/**
 * Job pemadanan.berkas: gives the answers of a recorded file the effect that those of the web service have. Each part is saved
 * with the count of answers done, so an interruption loses nothing and repeats nothing.
 */
export async function runBerkasPadan(
  setara: ActDeps,
  sistem: Actor,
  isi: unknown,
  masa: PadanValidity,
): Promise<void> {
  const recorded = Value.Parse(JobInput, isi)
  const own = { ...sistem, kabkota: recorded.kode_kabkota }
  while (await runAct(setara, own, (act) => applyNext(act, recorded, masa)));
  await runAct(setara, own, (act) => closeIdle(act, recorded.kode_kabkota))
}

/** False when nothing was left. */
async function applyNext(act: Act, recorded: Recorded, masa: PadanValidity): Promise<boolean> {
  const { pencatatan_id, kode_kabkota } = recorded
  const { rows } = await sql<{ jawaban: FileAnswer[]; diterapkan: number }>`
    select jawaban, diterapkan from padan_berkas
    where pencatatan_id = ${pencatatan_id} and kode_kabkota = ${kode_kabkota} for update`.execute(act.tx)
  const { jawaban = [], diterapkan = 0 } = rows[0] ?? {}
  const part = jawaban.slice(diterapkan, diterapkan + PEOPLE_AT_ONCE)
  if (part.length === 0) return false
  const results = await toResults(act, recorded, part, masa)
  const recording = withPencatatan(act, { pencatatan_id, pihak: 'dukcapil' })
  const moved = await moveSent(recording, kode_kabkota, results)
  await recordRound(
    recording,
    results.filter(({ individu_id }) => !moved.has(individu_id)),
  )
  await sql`update padan_berkas set diterapkan = ${diterapkan + part.length}
    where pencatatan_id = ${pencatatan_id} and kode_kabkota = ${kode_kabkota}`.execute(act.tx)
  return true
}

/** Without those who got a newer answer, or protection, since the head confirmed the file. */
async function toResults(
  { tx }: Act,
  { pencatatan_id, kode_kabkota }: Recorded,
  part: readonly FileAnswer[],
  masa: PadanValidity,
): Promise<PadanResult[]> {
  const { rows } = await sql<{ individu_id: string; kode_desa: string; tanggal: string }>`
    select i.individu_id, i.kode_desa, c.tanggal from individu i
    join pencatatan c on c.pencatatan_id = ${pencatatan_id} and c.kode_kabkota = i.kode_kabkota
    ${joinCurrent('i')}
    where i.individu_id = any (${part.map(({ individu_id }) => individu_id)}::uuid[]) and i.kode_kabkota = ${kode_kabkota}
      and ${IS_UNPROTECTED} and (s.tanggal_jawaban is null or s.tanggal_jawaban <= c.tanggal)`.execute(tx)
  const people = new Map(rows.map((row) => [row.individu_id, row]))
  return part.flatMap((answer) => {
    const person = people.get(answer.individu_id)
    if (!person) return []
    return {
      ...answer,
      ...person,
      kode_kabkota,
      pemadanan_id: uuidFrom('pemadanan', pencatatan_id, answer.individu_id),
      putaran_id: null,
      berlaku_hari: validDays(answer.status, masa),
      sumber: FILE_SOURCE,
    }
  })
}

/** Proposals that stand at `dikirim` go on, or ask for a repair. Returns their people. */
async function moveSent(
  act: Act,
  kode_kabkota: string,
  results: readonly PadanResult[],
): Promise<Set<string>> {
  const resultOf = new Map(results.map((result) => [result.individu_id, result]))
  const { rows } = await sql<{ perkara_id: string; individu_id: string }>`
    select perkara_id, individu_id from perkara
    where individu_id = any (${[...resultOf.keys()]}::uuid[]) and kode_kabkota = ${kode_kabkota}
      and jenis = 'usulan' and status = 'dikirim'
    order by perkara_id for update`.execute(act.tx)
  const steps = rows.flatMap(({ perkara_id, individu_id }) => {
    const result = resultOf.get(individu_id)
    if (!result) return []
    const acuan = uuidFrom(perkara_id, result.pemadanan_id)
    const ke = result.status === 'padan' ? ('padan' as const) : ('perlu_perbaikan' as const)
    return [{ perkara_id, peristiwa_id: acuan, ke, acuan, jawaban: { ...result, pemadanan_id: acuan } }]
  })
  await recordPemadanan.take(act, steps)
  return new Set(rows.map(({ individu_id }) => individu_id))
}
