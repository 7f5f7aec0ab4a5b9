import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { NEIGHBOURS } from '../../../platform/db/protection.ts'
import { listFotoHunian, type Person } from '../../../records/individu/public.ts'
import { nameOfTarget, tellOwed } from '../../../benefits/kelayakan/public.ts'
import { say } from '../../../platform/lib/language.ts'
import { kodeOf } from '../../../platform/lib/uuid.ts'
import { findLines } from '../../../benefits/penetapan/public.ts'
import { formatPeriode, formatTanggal } from '../../../core/periode/calendar.ts'
import { dateOf, lastOf, monthOf } from '../../../core/periode/wib.ts'
import type { Cell, Link, Section } from '../../../core/perkara/look.ts'
import { isQuietSql } from '../../../core/perkara/citizen/quiet.ts'
import { findAlasan } from '../../../core/aturan/find-alasan.ts'
import { PERAN_FOTO } from '../../../core/foto/foto.ts'
import { type Foto, listFoto } from '../../../intake/usulan/public.ts'
import { daysUntil, formatDay } from '../../../core/periode/clock.ts'
import { REAKTIVASI } from '../../../benefits/pbi/grounds.ts'
import { isOffered } from '../../../core/perkara/act-roles.ts'
import { kindsOf } from '../../../core/perkara/office/declared.ts'
import type { OfficeDeps } from '../frame/office.ts'
import { isShownSql } from '../../../core/perkara/hidden-steps.ts'
import type { DatedRow, RecordRow } from './history.ts'

/** The oldest month with decisions in the database. */
const FIRST_MONTH = '2022-01'

export interface CaseRow {
  perkara_id: string
  individu_id: string
  jenis: string
  jalur: string
  tak_rahasia: boolean
  status: string
  /** The act of the last step. */
  tindakan: string
  /** The first of two officers has initialled the next step. */
  hasParaf: boolean
  /** The programme that a proposal asks for. */
  program: string | null
  tenggat: Date | null
  created_at: Date
  waktu: Date
}

/** What neighbours may see. Objections and health stay closed to them, and so does a kind that is not named here. */
const OPEN_KINDS: readonly string[] = [
  'usulan',
  'perbaikan',
  'rujukan',
  'perubahan',
  'kelayakan',
  'akses',
  'pengaduan',
  'pbi',
  'kejadian',
]

/**
 * A person's open cases, and the decisions about them: the finished cases, the newest line of each programme, and what is owed.
 * `before`: as it stood then; without it, as it stands now.
 */
export async function lookCases(
  act: Act,
  deps: OfficeDeps,
  person: Person & { keluarga_id: string | null },
  before: Date | null,
): Promise<{ open: RecordRow[]; ended: DatedRow[]; owed: Section[]; photos: Section[] }> {
  const kinds = kindsOf(deps.acts)
  const rows = await readCases(act, deps, person, before)
  const isOpen = ({ jenis, status, tenggat }: CaseRow) =>
    before === null
      ? tenggat !== null
      : kinds.some(({ kind }) => kind.jenis === jenis && Object.hasOwn(kind.tempo, status))
  const open = rows.filter(isOpen).map((row): RecordRow => {
    const notes = [say(`status.${row.status}`), say('orang.masuk', { hari: formatDay(row.created_at) })]
    return { ...linkCase(row), icon: 'clock', notes, end: before ? '' : formatCaseDue(act, [row]) }
  })
  const ended = rows
    .filter((row) => !isOpen(row))
    .map((row): DatedRow => {
      const hari = dateOf(row.waktu)
      return {
        ...linkCase(row),
        hari,
        icon: 'file-text',
        notes: [formatTanggal(hari), say(`status.${row.status}`)],
      }
    })
  const isNeighbour = NEIGHBOURS.includes(act.actor.peran)
  const owed = isNeighbour || before ? [] : await tellOwed(act, person)
  return {
    open,
    ended: [...ended, ...(isNeighbour ? [] : await tellLines(act, person, before))],
    owed: owed.length > 0 ? [{ title: say('orang.terutang'), rows: owed }] : [],
    photos: before ? [] : await lookPhotos(act, person, rows),
  }
}

/** The earliest deadline of these open cases. */
export function formatCaseDue({ now }: Act, cases: readonly Pick<CaseRow, 'tenggat'>[]): Cell {
  const last = lastOf(new Date(Math.min(...cases.flatMap(({ tenggat }) => tenggat?.getTime() ?? []))))
  const hari = -daysUntil(now, last)
  const text = say('keluarga.sampai', { hari: formatDay(last) })
  return hari > 0 ? { text, tag: say('terlambat', { hari }), tone: 'bad' } : text
}

/** Each case of these records that this role may read, with its last step, or the last one before an instant. Newest first. */
export async function readCases(
  act: Act,
  deps: OfficeDeps,
  { records, kode_kabkota }: Pick<Person, 'records' | 'kode_kabkota'>,
  before: Date | null,
): Promise<CaseRow[]> {
  const kinds = kindsOf(deps.acts).filter(({ acts }) => acts.some((one) => isOffered(one, act)))
  const { rows } = await sql<CaseRow>`
    select p.perkara_id, p.individu_id, p.jenis, p.jalur, p.tak_rahasia, t.ke as status, t.tindakan, u.program, p.tenggat, p.created_at, t.waktu,
      p.paraf_urutan is not null as "hasParaf"
    from perkara p
    left join usulan u on u.perkara_id = p.perkara_id and u.kode_kabkota = p.kode_kabkota and u.jenis_usulan = 'bansos'
    join lateral (
      select e.ke, e.tindakan, e.waktu from peristiwa e where e.perkara_id = p.perkara_id and e.kode_kabkota = p.kode_kabkota
        and (${before}::timestamptz is null or e.waktu < ${before}::timestamptz)
        and e.kode_kabkota = ${kode_kabkota} and ${isShownSql(act, kode_kabkota)}
      order by e.urutan desc limit 1) t on true
    where p.individu_id = any (${records}::uuid[]) and p.kode_kabkota = ${kode_kabkota}
      and p.jenis = any (${kinds.map(({ kind }) => kind.jenis)}::text[]) and not ${isQuietSql('p')}
    order by t.waktu desc, p.perkara_id`.execute(act.tx)
  if (!NEIGHBOURS.includes(act.actor.peran)) return rows
  return rows.filter(
    ({ jenis, jalur }) => OPEN_KINDS.includes(jenis) && !REAKTIVASI.some((one) => one === jalur),
  )
}

/** The photos of the home: those of the newest visit without a case, else of the newest case, for roles that may see them. */
async function lookPhotos(
  act: Act,
  { keluarga_id, kode_kabkota }: { keluarga_id: string | null; kode_kabkota: string },
  cases: readonly CaseRow[],
): Promise<Section[]> {
  if (!PERAN_FOTO.includes(act.actor.peran)) return []
  const seen = keluarga_id === null ? [] : await listFotoHunian(act, { keluarga_id, kode_kabkota })
  if (seen.length > 0)
    return [
      tellPhotos(
        '/petugas/foto-hunian',
        seen.map((one) => ({ ...one, isByPetugas: true })),
      ),
    ]
  for (const { perkara_id, jenis } of cases) {
    const photos = jenis === 'usulan' ? await listFoto(act, perkara_id) : []
    const kept = photos.filter(({ isAda }) => isAda)
    if (kept.length > 0) return [tellPhotos('/petugas/foto', kept)]
  }
  return []
}

function tellPhotos(
  path: string,
  photos: readonly Pick<Foto, 'foto_id' | 'waktu' | 'isByPetugas'>[],
): Section {
  const rows = photos.map(({ foto_id, waktu, isByPetugas }, n): Cell[] => [
    { text: `${say(isByPetugas ? 'foto' : 'foto.warga')} ${n + 1}`, href: `${path}/${foto_id}` },
    formatDay(waktu),
  ])
  return { title: say('foto.rumah'), rows }
}

function linkCase({ perkara_id, jenis }: CaseRow): Link {
  return { text: `${say(`jenis.${jenis}`)} ${kodeOf(perkara_id)}`, href: `/petugas/kasus/${perkara_id}` }
}

async function tellLines(
  act: Act,
  { records, kode_kabkota }: Person,
  before: Date | null,
): Promise<DatedRow[]> {
  const whose = { individu_ids: records, kode_kabkota, since: FIRST_MONTH }
  const lines = await findLines(act, { ...whose, ...(before && { before }) })
  return lines.map(({ program, alasan, periode }) => ({
    hari: monthOf(periode),
    icon: 'list-checks',
    text: nameOfTarget(program),
    notes: [formatPeriode(periode), findAlasan(alasan, program).kata],
  }))
}
