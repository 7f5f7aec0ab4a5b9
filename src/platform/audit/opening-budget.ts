import { sql } from 'kysely'
import { HOUR_MS } from '../lib/duration.ts'
import { insertRows } from '../db/insert-rows.ts'
import { Problem } from '../lib/problem.ts'
import { uuidFrom } from '../lib/uuid.ts'
import type { Act } from './act.ts'
import { type AuditEntry, NASIONAL } from './entry.ts'
import { KEPERLUAN_ORANG } from './keperluan.ts'

/** How many people's records an officer may open within an hour without giving a reason. */
const MOST: Readonly<Record<string, number>> = { verifikator: 600, pusdatin: 600 }
const MOST_OTHERS = 500
/** The same for names in search results and lists. */
export const MOST_NAMES = 5000
/** So many names raise the alarm, though the officer may go on. */
export const ALARM_NAMES = 3000
/**
 * Openings of any kind within an hour that no work explains. They raise an alarm and are not refused: people wait for their
 * cases.
 */
export const MOST_OPENINGS = 3000

/** The officer chose these people. All other purposes follow from cases that wait for the officer. */
const CHOSEN: readonly string[] = ['cari', 'cocok', 'formulir', 'pengawasan', ...KEPERLUAN_ORANG]

export function budgetOf(peran: string): number {
  return MOST[peran] ?? MOST_OTHERS
}

/** The officer's hour: its row and its first moment. */
export function hourOf({ actor, now }: Pick<Act, 'actor' | 'now'>) {
  const { petugas_id, peran, kabkota } = actor
  const pukul = new Date(Math.floor(now.getTime() / HOUR_MS) * HOUR_MS)
  const bukaan_id = uuidFrom('bukaan', petugas_id ?? '', peran, pukul.toISOString())
  return {
    bukaan_id,
    petugas_id,
    peran,
    pukul,
    kode_kabkota: kabkota === '*' ? NASIONAL : kabkota.slice(0, 4),
  }
}

/**
 * Counts the people whom these entries say an officer has seen, each once an hour: opened records and listed names apart. What
 * uses up a budget still succeeds, and raises the alarm; the next is refused with bukaan.habis until the officer gives a reason.
 */
export async function countOpenings(act: Act, entries: readonly AuditEntry[]): Promise<void> {
  if (act.actor.petugas_id === null) return
  const seen = entries.filter(({ subject_id, isi }) => subject_id !== null && isi['keperluan'] !== undefined)
  if (seen.length === 0) return
  const chosen = seen.filter(({ isi }) => CHOSEN.some((one) => one === isi['keperluan']))
  const named = chosen.filter(isNameOnly)
  const orang = subjectsOf(chosen.filter((one) => !isNameOnly(one)))
  const tampil = subjectsOf(named)
  const most = budgetOf(act.actor.peran)
  const isAlarm = orang.length >= most || tampil.length >= ALARM_NAMES
  const row = {
    ...hourOf(act),
    orang,
    tampil,
    jumlah: seen.length - named.length,
    penuh_pada: isAlarm ? act.now : null,
  }
  // A family's page costs one opening, so it opens also when lists have used up the names.
  const isList = orang.length === 0 && tampil.length > 0
  const [column, batas] = isList ? [sql`tampil`, MOST_NAMES] : [sql`orang`, most]
  const written = await insertRows(
    act.tx,
    'bukaan',
    [row],
    sql`(bukaan_id, petugas_id, kode_kabkota) do update set
      orang = gabung(bukaan.orang, excluded.orang), jumlah = bukaan.jumlah + excluded.jumlah,
      tampil = case when cardinality(excluded.tampil) = 0 then bukaan.tampil else gabung(bukaan.tampil, excluded.tampil) end,
      penuh_pada = coalesce(bukaan.penuh_pada, case when bukaan.jumlah + excluded.jumlah >= ${MOST_OPENINGS}::int
        or cardinality(gabung(bukaan.orang, excluded.orang)) >= ${most}::int
        or (cardinality(bukaan.tampil) + cardinality(excluded.tampil) >= ${ALARM_NAMES}::int
          and cardinality(gabung(bukaan.tampil, excluded.tampil)) >= ${ALARM_NAMES}::int) then ${act.now}::timestamptz end)
      where cardinality(bukaan.${column}) < ${batas}::int * (1 + bukaan.izin) or excluded.${column} <@ bukaan.${column}`,
  )
  if (written === 0) throw new Problem('bukaan.habis', { batas })
}

function isNameOnly({ jenis, isRelative }: AuditEntry): boolean {
  return isRelative === true || jenis === 'individu.find' || jenis.endsWith('.list')
}

function subjectsOf(entries: readonly AuditEntry[]): string[] {
  return [...new Set(entries.flatMap(({ subject_id }) => subject_id ?? []))]
}

export const BUKAAN_JOB = 'bukaan.hapus'

/** Job: deletes hours that are over and raised no alarm. */
export async function deleteOldHours({ tx }: Pick<Act, 'tx'>): Promise<void> {
  await sql`delete from bukaan where pukul < jam() - interval '1 day' and penuh_pada is null`.execute(tx)
}
