import { type RawBuilder, sql } from 'kysely'
import { Value } from 'typebox/value'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import type { Cell, Choice, FindChoices, Look, Section } from '../../../core/perkara/look.ts'
import { BY_MINISTRY, listAbsentRoles, PERAN_PETUGAS } from '../../../core/petugas/petugas.ts'
import { chooseKodeProgram } from '../../../benefits/program/public.ts'
import { sayProgram } from '../../../core/aturan/say-program.ts'
import { TEAM_PAGE } from './team-rows.ts'
import { isOffered } from '../../../core/perkara/act-roles.ts'
import { invitePetugas } from './petugas-acts.ts'
import { lookAbsences } from '../look-absences.ts'
import {
  hasValidKunciSql,
  hasValidUndanganSql,
  hasValidTokenSql,
  hasEverHadKunciSql,
} from '../../../core/petugas/ways-in.ts'

const MOST = 100

interface Row {
  penugasan_id: string
  petugas_id: string
  nama: string
  peran: string
  wilayah: string | null
  program: string | null
  mulai: string
  sampai: string | null
  dasar: string
  /** How the officer signs in: with a key, an open invitation, a program's token, or not at all. */
  cara_masuk: 'kunci' | 'undangan' | 'token' | 'belum'
  /** Who ever had a key is let in again by two administrators. */
  pernah_berkunci: boolean
}

/** Current roles in the officer's region, by name. */
async function findRoles(act: Act, find: string, id = ''): Promise<Row[]> {
  const { tugas } = act.actor
  const within: RawBuilder<unknown>[] = tugas.map((kode) => sql`starts_with(g.kode_wilayah, ${kode})`)
  const { rows } = await sql<Row>`
    select g.penugasan_id, p.petugas_id, p.nama, g.peran, w.nama as wilayah, g.program, g.mulai, g.sampai, g.dasar,
      case when ${hasValidKunciSql('p')} then 'kunci'
        when ${hasValidUndanganSql('p')} then 'undangan'
        when ${hasValidTokenSql('p')} then 'token'
        else 'belum' end as cara_masuk,
      ${hasEverHadKunciSql('p')} as pernah_berkunci
    from penugasan g join petugas p on p.petugas_id = g.petugas_id left join wilayah w on w.kode = g.kode_wilayah
    where (${sql.join(within, sql` or `)}) and (g.sampai is null or g.sampai > (jam() at time zone 'Asia/Jakarta')::date)
      and strpos(lower(p.nama), lower(${find})) > 0 and ${id} in ('', p.petugas_id::text, g.penugasan_id::text)
    order by p.nama, g.peran, g.penugasan_id limit ${MOST + 1}`.execute(act.tx)
  return rows
}

/**
 * The officers of the region with their roles, by name, how they sign in, and links to the possible acts on each. An
 * officer's id shows that one, with every act on them.
 */
export async function lookPetugas(act: Act, find: string): Promise<Look> {
  const isOne: boolean = Value.Check(Uuid, find)
  const rows = isOne ? await findRoles(act, '', find) : await findRoles(act, find)
  const [first] = rows
  const columns = [
    'nama',
    'peran',
    'wilayah',
    'mulai',
    'sampai',
    'dasar',
    'cara_masuk',
    ...(act.actor.peran === 'kepala_opd' ? [] : ['kolom.bantu', 'kolom.akhiri']),
  ]
  const table = { title: say('noun.petugas'), columns: columns.map((key) => say(key)) }
  const team = { title: say('tim.beberapa'), rows: [], next: { href: TEAM_PAGE, text: say('tim.undang') } }
  return {
    hasMore: rows.length > MOST,
    sections: [
      ...(find === '' ? await lookAbsences(act) : []),
      ...(isOne && first ? [formatActs(act, first)] : []),
      ...(find === '' && isOffered(invitePetugas, act) ? [team] : []),
      { ...table, rows: rows.slice(0, MOST).map((row) => tellRow(row).slice(0, columns.length)) },
    ],
  }
}

function formatActs({ actor }: Act, { nama, petugas_id }: Row): Section {
  const own =
    actor.peran === 'kepala_opd' ? ['recordAbsence'] : ['appointPetugas', 'createToken', 'revokeToken']
  // Pusdatin has no visits and files of a regency to hand over
  const acts = actor.peran === 'admin_kabkota' ? ['recordAbsence', 'handOverWork', ...own] : own
  return {
    title: nama,
    rows: acts.map((tindakan) => [
      { text: say(tindakan), href: `/petugas/petugas/${tindakan}?petugas_id=${petugas_id}` },
    ]),
    next: { href: '/petugas/petugas', text: say('kantor.semua_petugas') },
  }
}

/** What an administrator can do about the way in which an officer signs in. */
const HELP = {
  kunci: 'recoverPetugas',
  undangan: 'renewUndangan',
  belum: 'renewUndangan',
  token: 'revokeToken',
} as const satisfies Record<Row['cara_masuk'], string>

function tellRow(row: Row): Cell[] {
  const { penugasan_id, petugas_id, nama, wilayah, mulai, sampai, dasar, cara_masuk } = row
  const help = row.pernah_berkunci && cara_masuk !== 'token' ? HELP.kunci : HELP[cara_masuk]
  const state = { text: '', tag: say(`cara_masuk.${cara_masuk}`) }
  return [
    { text: nama, href: `/petugas/petugas?cari=${petugas_id}` },
    ...[tellPeran(row), wilayah ?? say('nasional'), mulai, sampai ?? '', dasar],
    cara_masuk === 'belum' ? { ...state, tone: 'warn' } : state,
    { text: say(help), href: `/petugas/petugas/${help}?petugas_id=${petugas_id}` },
    { text: say('endPenugasan'), href: `/petugas/petugas/endPenugasan?penugasan_id=${penugasan_id}` },
  ]
}

/** The roles that this officer may give: those of the ministry are given by the ministry. */
export async function choosePeran({ actor, luar }: Act): Promise<Choice[]> {
  const own = PERAN_PETUGAS.filter((peran) => actor.peran === 'pusdatin' || !BY_MINISTRY.includes(peran))
  const absent = listAbsentRoles(luar)
  return own
    .filter((peran) => !absent.includes(peran))
    .map((value) => ({ value, text: say(`peran.${value}`) }))
}

/** The programmes that somebody may answer for, for those who may appoint them. */
export const chooseProgramDipegang: FindChoices = async (act, ...more) =>
  act.actor.peran === 'pusdatin' ? chooseKodeProgram(act, ...more) : []

/** The officers of the region as options, or only the chosen one, because long lists are cut. */
export async function choosePetugas(act: Act, chosen = ''): Promise<Choice[]> {
  const rows = await findRoles(act, '', chosen)
  return [...Map.groupBy(rows, ({ petugas_id }) => petugas_id)].flatMap(([value, [first]]) =>
    first ? [{ value, text: tellRole(first) }] : [],
  )
}

/** The roles as options, or only the chosen one. */
export async function choosePenugasan(act: Act, chosen = ''): Promise<Choice[]> {
  const rows = await findRoles(act, '', chosen)
  return rows.map((row) => ({ value: row.penugasan_id, text: tellRole(row) }))
}

function tellRole(row: Row): string {
  return [row.nama, tellPeran(row), row.wilayah ?? say('nasional')].join(', ')
}

function tellPeran({ peran, program }: Row): string {
  return [say(`peran.${peran}`), program && sayProgram(program)].filter(Boolean).join(' ')
}
