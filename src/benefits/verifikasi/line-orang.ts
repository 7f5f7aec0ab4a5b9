import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { inRegency } from '../../platform/db/citus.ts'
import type { Keperluan } from '../../platform/audit/keperluan.ts'
import { fromIso, yearsBetween } from '../../platform/lib/date.ts'
import { say, sayCode } from '../../platform/lib/language.ts'
import { findListed } from '../../core/penduduk/list-individu.ts'
import { dateOf } from '../../core/periode/wib.ts'
import type { Cell, Line, Lines, LookLines, Tone } from '../../core/perkara/look.ts'
import { DECIDERS } from '../../intake/usulan/public.ts'
import { findMarks, type Mark } from './marks.ts'

/** How a list tells a mark. The special path is not told: who reads over a shoulder need not know it. */
const TONES: Readonly<Record<Exclude<Mark, 'khusus' | 'anomali' | 'kementerian'>, Tone>> = {
  disabilitas: 'info',
  hamil: 'info',
  lansia: 'info',
  tanpa_rumah: 'info',
  tanpa_nik: 'warn',
}

/** Roles that decide nothing, but meet the people whose cases wait for them. */
const MEETERS: readonly string[] = ['operator_desa', 'camat', 'petugas_lapangan', 'dukcapil']

/** Whom a case is about, how old they are, and for officers who decide what needs a look. */
export const lineOrang: LookLines = (act, perkara_ids, isOwnWork) =>
  readLines(act, perkara_ids, 'diperiksa', isOwnWork && MEETERS.includes(act.actor.peran))

/** Whose papers these are, also for the village and the civil registry, who carry them. Protected people are left out. */
export const lineRujukan: LookLines = (act, perkara_ids) =>
  readLines(act, perkara_ids, DECIDERS.includes(act.actor.peran) ? 'diperiksa' : 'perbaikan', true)

/**
 * The same, for this purpose: the person can read who saw their name, and why. `mayName`: an officer who decides nothing gets
 * the names too, without marks.
 */
export async function readLines(
  act: Act,
  perkara_ids: readonly string[],
  keperluan: Keperluan,
  mayName = false,
): Promise<Lines> {
  const isDecider = DECIDERS.includes(act.actor.peran)
  if (!isDecider && !mayName) return { columns: [], lines: new Map() }
  const rows = await findPeople(act, perkara_ids)
  const people = await findListed(act, rows, keperluan)
  const marks = await findMarks(act, perkara_ids)
  const today = fromIso(dateOf(act.now))
  const lines = rows.flatMap(({ perkara_id, individu_id }): [string, Line][] => {
    const person = people.get(individu_id)
    if (!person) return []
    const { nama_lengkap: title, jenis_kelamin, tanggal_lahir, status_hidup } = person
    const age =
      tanggal_lahir && say('lihat_verifikasi.umur', { umur: yearsBetween(fromIso(tanggal_lahir), today) })
    const own = marks.get(perkara_id)
    const cells = Object.entries(TONES).flatMap(([mark, tone]) =>
      own?.has(mark as Mark) ? [{ text: '', tag: say(`tanda_daftar.${mark}`), tone }] : [],
    )
    const doubts = formatGone(status_hidup)
    if (own?.has('anomali')) doubts.push({ text: '', tag: say('tanda_daftar.anomali'), tone: 'warn' })
    const note = [jenis_kelamin && sayCode(jenis_kelamin), age].filter(Boolean).join(', ')
    return [[perkara_id, { title, note, cells: isDecider ? [cells] : [], doubts }]]
  })
  return { columns: isDecider ? [say('label.perlu_dilihat')] : [], lines: new Map(lines) }
}

function formatGone(status_hidup: string): Cell[] {
  if (status_hidup === 'hidup') return []
  const tag =
    status_hidup === 'meninggal'
      ? say('lihat_verifikasi.tercatat_meninggal')
      : say('lihat_verifikasi.sudah_pergi')
  return [{ text: '', tag, tone: 'bad' }]
}

async function findPeople({ tx }: Act, perkara_ids: readonly string[]) {
  const { rows } = await sql<{ perkara_id: string; individu_id: string }>`
    select perkara_id, individu_id from perkara
    where perkara_id = any (${perkara_ids}::uuid[]) and individu_id is not null and ${inRegency(tx)}`.execute(
    tx,
  )
  return rows
}
