import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { NEIGHBOURS } from '../../../records/individu/case-team.ts'
import { findKeluarga } from '../../../records/individu/enter-keluarga.ts'
import { listFotoHunian } from '../../../records/individu/foto-hunian.ts'
import type { Person } from '../../../records/individu/open-person.ts'
import { nameOfTarget, tellOwed } from '../../../benefits/kelayakan/look-kelayakan.ts'
import { kodeOf } from '../../../platform/lib/uuid.ts'
import { findLines } from '../../../benefits/penetapan/find-lines.ts'
import { formatPeriode } from '../../../core/periode/calendar.ts'
import type { Cell, Section } from '../../../core/perkara/look.ts'
import { findAlasan } from '../../../benefits/program/alasan.ts'
import { PERAN_FOTO } from '../../../intake/usulan/foto.ts'
import { type Foto, listFoto } from '../../../intake/usulan/foto-store.ts'
import { formatDay } from '../frame/clock.ts'
import { lastOf } from '../../../core/periode/wib.ts'
import { isOffered, type KindOfCase, kindsOf, type OfficeDeps } from '../frame/office.ts'
import { say } from '../frame/words.ts'

/** The oldest month with decisions in the database. */
const FIRST_MONTH = '2022-01'

interface Row {
  perkara_id: string
  jenis: string
  status: string
  tenggat: Date | null
  created_at: Date
  waktu: Date
}

/**
 * A person's open cases, and the decisions about them: the finished cases, the newest line of each programme, and what is owed.
 * `before`: as it stood then; without it, as it stands now.
 */
export async function lookCases(
  act: Act,
  deps: OfficeDeps,
  person: Person,
  before: Date | null,
): Promise<Section[]> {
  const kinds = kindsOf(deps.acts).filter(({ acts }) => acts.some((one) => isOffered(one, act)))
  const rows = await readCases(act, person, kinds, before)
  const isOpen = ({ jenis, status, tenggat }: Row) =>
    before === null
      ? tenggat !== null
      : kinds.some(({ kind }) => kind.jenis === jenis && Object.hasOwn(kind.tempo, status))
  const open = rows.filter(isOpen)
  const ended = rows.filter((row) => !isOpen(row))
  const isNeighbour = NEIGHBOURS.includes(act.actor.peran)
  const sections = [
    {
      title: say('orang.berjalan'),
      columns: ['kasus', 'keadaan', 'masuk', ...(before ? [] : ['tenggat'])].map((key) =>
        say(`kolom.${key}`),
      ),
      rows: open.map((row) => [
        ...tellCase(row),
        formatDay(row.created_at),
        ...(before ? [] : [formatDay(row.tenggat ? lastOf(row.tenggat) : row.waktu)]),
      ]),
    },
    {
      title: say('orang.keputusan'),
      columns: ['kasus', 'keadaan', 'tanggal'].map((key) => say(`kolom.${key}`)),
      rows: [
        ...ended.map((row) => [...tellCase(row), formatDay(row.waktu)]),
        ...(isNeighbour ? [] : await tellLines(act, person, before)),
      ],
    },
  ]
  const shown = sections.map((one) =>
    one.rows.length > 0 ? one : { title: `${one.title}: ${say('tidak_ada')}`, rows: [] },
  )
  if (before) return shown
  const owed = isNeighbour ? [] : await tellOwed(act, person)
  return [
    ...shown,
    ...(owed.length > 0 ? [{ title: say('orang.terutang'), rows: owed }] : []),
    ...(await lookPhotos(act, person, rows)),
  ]
}

/** Each case with its last step, or the last one before an instant. */
async function readCases(
  { tx }: Act,
  { records, kode_kabkota }: Person,
  kinds: readonly KindOfCase[],
  before: Date | null,
): Promise<Row[]> {
  const { rows } = await sql<Row>`
    select p.perkara_id, p.jenis, t.ke as status, p.tenggat, p.created_at, t.waktu from perkara p
    join lateral (
      select e.ke, e.waktu from peristiwa e where e.perkara_id = p.perkara_id and e.kode_kabkota = p.kode_kabkota
        and (${before}::timestamptz is null or e.waktu < ${before}::timestamptz)
      order by e.urutan desc limit 1) t on true
    where p.individu_id = any (${records}::uuid[]) and p.kode_kabkota = ${kode_kabkota}
      and p.jenis = any (${kinds.map(({ kind }) => kind.jenis)}::text[])
    order by t.waktu desc, p.perkara_id`.execute(tx)
  return rows
}

/** The photos of the home: those of the newest visit without a case, else of the newest case, for roles that may see them. */
async function lookPhotos(act: Act, person: Person, cases: readonly Row[]): Promise<Section[]> {
  if (!PERAN_FOTO.includes(act.actor.peran)) return []
  const { kode_kabkota } = person
  const keluarga_id = await findKeluarga(act, person)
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

function tellCase({ perkara_id, jenis, status }: Row): Cell[] {
  const text = `${say(`jenis.${jenis}`)} ${kodeOf(perkara_id)}`
  return [{ text, href: `/petugas/kasus/${perkara_id}` }, say(`status.${status}`)]
}

async function tellLines(
  act: Act,
  { records, kode_kabkota }: Person,
  before: Date | null,
): Promise<Cell[][]> {
  const whose = { individu_ids: records, kode_kabkota, since: FIRST_MONTH }
  const lines = await findLines(act, { ...whose, ...(before && { before }) })
  return lines.map(({ program, alasan, periode }) => [
    nameOfTarget(program),
    findAlasan(alasan, program).kata,
    formatPeriode(periode),
  ])
}
