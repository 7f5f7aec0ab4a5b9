import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { inRegency } from '../../platform/db/citus.ts'
import type { Keperluan } from '../../platform/audit/keperluan.ts'
import { fromIso, yearsBetween } from '../../platform/lib/date.ts'
import { phrase } from '../../platform/lib/language.ts'
import { findListedFakta } from '../../core/penduduk/list-individu.ts'
import { dateOf } from '../../core/periode/wib.ts'
import type { Lines, LookLines, Tone } from '../../core/perkara/look.ts'
import { DECIDERS } from '../../intake/usulan/look-usulan.ts'
import { findMarks, type Mark } from './marks.ts'

/** How a list tells a mark. The special path is not told: who reads over a shoulder need not know it. */
export const TAGS: Readonly<Record<Exclude<Mark, 'khusus'>, { text: string; tag: string; tone: Tone }>> = {
  disabilitas: { text: '', tag: 'disabilitas', tone: 'info' },
  hamil: { text: '', tag: 'hamil', tone: 'info' },
  lansia: { text: '', tag: 'lansia', tone: 'info' },
  tanpa_rumah: { text: '', tag: 'tanpa tempat tinggal', tone: 'info' },
  tanpa_nik: { text: '', tag: 'tanpa NIK', tone: 'warn' },
  anomali: { text: '', tag: 'data perlu dicek', tone: 'warn' },
}

/** Whom a case is about, how old they are, and what needs a look, for officers who decide. */
export const lineOrang: LookLines = (act, perkara_ids) => readLines(act, perkara_ids, 'diperiksa')

/** Whose papers these are, also for the village and the civil registry, who carry them. Protected people are left out. */
export const lineRujukan: LookLines = async (act, perkara_ids) => {
  if (DECIDERS.includes(act.actor.peran)) return lineOrang(act, perkara_ids)
  const rows = await findPeople(act, perkara_ids)
  const people = await findListedFakta(act, rows, 'perbaikan')
  const lines = rows.flatMap(({ perkara_id, individu_id }) => {
    const fakta = people.get(individu_id)
    if (!fakta) return []
    return [
      [
        perkara_id,
        { title: fakta.nama_lengkap, note: fakta.tanggal_lahir?.slice(0, 4) ?? '', cells: [] },
      ] as const,
    ]
  })
  return { columns: [], lines: new Map(lines) }
}

/** The same, for this purpose: the person can read who saw their name, and why. */
export async function readLines(
  act: Act,
  perkara_ids: readonly string[],
  keperluan: Keperluan,
): Promise<Lines> {
  if (!DECIDERS.includes(act.actor.peran)) return { columns: [], lines: new Map() }
  const rows = await findPeople(act, perkara_ids)
  const people = await findListedFakta(act, rows, keperluan)
  const marks = await findMarks(act, perkara_ids)
  const today = fromIso(dateOf(act.now))
  const lines = rows.flatMap(({ perkara_id, individu_id }) => {
    const fakta = people.get(individu_id)
    if (!fakta) return []
    const { nama_lengkap: title, jenis_kelamin, tanggal_lahir } = fakta
    const age = tanggal_lahir && phrase('{umur} th', { umur: yearsBetween(fromIso(tanggal_lahir), today) })
    const own = marks.get(perkara_id)
    const cells = Object.entries(TAGS).flatMap(([mark, cell]) =>
      own?.has(mark as Mark) ? [{ ...cell, tag: phrase(cell.tag) }] : [],
    )
    return [
      [
        perkara_id,
        {
          title,
          note: [jenis_kelamin && phrase(jenis_kelamin), age].filter(Boolean).join(', '),
          cells: [cells],
        },
      ] as const,
    ]
  })
  return { columns: [phrase('Perlu dilihat')], lines: new Map(lines) }
}

async function findPeople({ tx }: Act, perkara_ids: readonly string[]) {
  const { rows } = await sql<{ perkara_id: string; individu_id: string }>`
    select perkara_id, individu_id from perkara
    where perkara_id = any (${perkara_ids}::uuid[]) and individu_id is not null and ${inRegency(tx)}`.execute(
    tx,
  )
  return rows
}
