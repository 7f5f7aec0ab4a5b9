import { sql } from 'kysely'
import type { Act, ActDeps } from '../../../platform/audit/act.ts'
import { type AuditRow, openAudit, recordAuditBulk } from '../../../platform/audit/audit-store.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { recordMaker } from '../../../core/perkara/amend-cases.ts'
import type { PerkaraRow } from '../../../core/perkara/perkara-store.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import type { Pendamping } from '../pendamping.ts'
import { runPendamping } from '../run-pendamping.ts'
import { type ClientCase, listClientCases } from './client-store.ts'
import { listActivePendamping } from './give-consent.ts'
import { setHolder } from './persetujuan-store.ts'

const READ = 'persetujuan.read'
const MOST_READ = 200
const MOST_SHOWN = 4

/** Logs that a coordinator has read these cases. Those that she accompanies herself need no entry. */
export async function recordCoordinatorReading(
  act: Act,
  { nama }: Pendamping,
  cases: readonly ClientCase[],
): Promise<void> {
  const others = cases.filter(({ isOwn }) => !isOwn)
  await recordAuditBulk(
    act,
    others.map((one) => ({ ...aboutOf(one), jenis: READ, isi: { nama } })),
  )
}

function aboutOf({ perkara_id, individu_id, kode_kabkota }: ClientCase): {
  perkara_id: string
  subject_id: string
  kode_kabkota: string
} {
  return { perkara_id, subject_id: individu_id, kode_kabkota }
}

/** A coordinator, and a day on which she read a case. */
export interface CaseReading {
  nama: string
  hari: string
}

/** The last days on which a coordinator read this case, newest first. */
export async function findReadings(
  act: Act,
  { perkara_id, kode_kabkota }: PerkaraRow,
): Promise<CaseReading[]> {
  const { rows } = await sql<AuditRow>`
    select * from audit where perkara_id = ${perkara_id} and kode_kabkota = ${kode_kabkota} and jenis = ${READ}
    order by n desc limit ${MOST_READ}`.execute(act.tx)
  const days = [...Map.groupBy(rows, ({ waktu }) => dateOf(waktu))].slice(0, MOST_SHOWN)
  const readings: CaseReading[] = []
  for (const [hari, [entry]] of days) {
    const opened = entry && (await openAudit(act, entry))
    if (opened) readings.push({ hari, nama: JSON.parse(opened.payload).isi.nama })
  }
  return readings
}

/** Who may work for her organisation today, she included. */
export async function listColleagues(
  { db }: ActDeps,
  { lembaga_id, kode_kabkota }: Pendamping,
): Promise<Pendamping[]> {
  return (await listActivePendamping(db, kode_kabkota)).filter((one) => one.lembaga_id === lembaga_id)
}

/** The names of all who work or have worked for her organisation. */
export async function nameColleagues({ tx }: Act, { lembaga_id }: Pendamping): Promise<Map<string, string>> {
  const { rows } = await sql<Pick<Pendamping, 'pendamping_id' | 'nama'>>`
    select pendamping_id, nama from pendamping where lembaga_id = ${lembaga_id} order by nama`.execute(tx)
  return new Map(rows.map(({ pendamping_id, nama }) => [pendamping_id, nama]))
}

/**
 * A coordinator hands the chosen cases to a colleague, as far as their consents cover the organisation. Returns how many
 * changed hands. Problems: sesi.peran_salah, pendamping.tidak_ada.
 */
export async function handCases(
  deps: ActDeps,
  pendamping: Pendamping,
  pemegang_id: string,
  isChosen: (one: ClientCase) => boolean,
): Promise<number> {
  if (!pendamping.koordinator) throw new Problem('sesi.peran_salah')
  const colleague = (await listColleagues(deps, pendamping)).find((one) => one.pendamping_id === pemegang_id)
  if (!colleague) throw new Problem('pendamping.tidak_ada')
  return runPendamping(deps, pendamping, async (act) => {
    const all = await listClientCases(act, pendamping)
    const cases = all.filter((one) => one.isShared && one.pemegang_id !== pemegang_id && isChosen(one))
    await setHolder(
      act,
      cases.map(({ perkara_id }) => perkara_id),
      pemegang_id,
    )
    // a colleague who is also an officer takes no other part in them from now on
    for (const { perkara_id } of cases) await recordMaker(act, colleague, perkara_id, sql`do nothing`)
    const isi = { oleh: pendamping.pendamping_id, kepada: pemegang_id }
    await recordAuditBulk(
      act,
      cases.map((one) => ({ ...aboutOf(one), jenis: 'persetujuan.hand', isi })),
    )
    return cases.length
  })
}
