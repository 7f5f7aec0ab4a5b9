import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { lacksCopy } from '../../platform/cadangan/off-machine.ts'
import { addDays } from '../../platform/lib/date.ts'
import { say } from '../../platform/lib/language.ts'
import type { Cell, Look, Section } from '../../core/perkara/look.ts'
import { calendarOf, formatPeriode, formatTanggal } from '../../core/periode/calendar.ts'
import { findPlace } from '../../core/periode/periode-store.ts'
import { addPeriode, dateOf, periodeOf } from '../../core/periode/wib.ts'
import { findInterpreters } from '../../core/petugas/find-interpreters.ts'
import { currentKantor, hasKantorSql } from '../../core/petugas/kantor-store.ts'
import { listPermintaan, type Permintaan } from '../../core/petugas/permintaan-store.ts'
import { inForce } from '../../core/petugas/petugas-store.ts'
import { findUnconfirmedRoles } from './pengakuan/look-pengakuan.ts'
import { findAppointed } from './stuck/stuck-store.ts'
import { findLacking } from './find-lacking.ts'
import { KANTOR } from './kantor.ts'
import { findFailed } from './kerja-acts.ts'
import { isBackupLate } from './look-installation.ts'
import { defineWork, type Work } from '../../core/work/work.ts'
import { TEAM_PAGE } from './petugas/team-rows.ts'
import { findOptionWords } from '../../core/aturan/say-program.ts'
import { hasValidKunciSql, hasValidTokenSql } from '../../core/petugas/ways-in.ts'
import { hasPenandatanganSql } from '../../benefits/pengesahan/public.ts'
import { asksDtsen } from '../../core/petugas/asks-dtsen.ts'

/** What an administrator should see to, with the page where it is done. */
export interface Todo {
  text: string
  href: string
}

export const KANTOR_WORK: Work = defineWork('kantor', {
  cost: { kind: 'kantor', class: 'opportunity', unit: 'office', minutes: 10 },
  owners: ['admin_kabkota'],
  whenLate: [],
  href: KANTOR,
  undated: 'Nothing records since when the office lacks something.',
  waiting: async (act) => (await findTodos(act)).map(() => ({ due: null })),
})

const SOON_DAYS = 30

interface Counts {
  admins: number
  peran: readonly string[]
  lockedOut: number
  ending: number
}

/** What is missing or ends soon in the administrator's regency; nothing for others who read the page. */
export async function findTodos(act: Act): Promise<Todo[]> {
  if (act.actor.peran !== 'admin_kabkota') return []
  const kabkota = regencyOf(act)
  const { rows } = await sql<Counts>`
    with tugas as (
      select distinct petugas_id, peran, sampai from penugasan where left(kode_wilayah, 4) = ${kabkota} and ${inForce()})
    select count(distinct petugas_id) filter (where peran = 'admin_kabkota')::int as admins,
      (select coalesce(array_agg(peran), '{}') from (select distinct peran, petugas_id from tugas) p) as peran,
      count(distinct petugas_id) filter (where not ${hasValidKunciSql('t')} and not ${hasValidTokenSql('t')}
      )::int as "lockedOut",
      count(*) filter (where sampai <= ${addDays(dateOf(act.now), SOON_DAYS)}::date)::int as ending
    from tugas t`.execute(act.tx)
  const { admins = 0, lockedOut = 0, ending = 0 } = rows[0] ?? {}
  const { hasSignatory, hasKantor } = await readOfficeFacts(act)
  const failed = await findFailed(act)
  const missing = findLacking(await findAppointed(act, kabkota))
  const unconfirmed = await findUnconfirmedRoles(act)
  const heads = (rows[0]?.peran ?? []).filter((one) => one === 'kepala_opd').length
  const isHeadless = heads > 0 && unconfirmed.filter((roles) => roles.includes('kepala_opd')).length >= heads
  const todos: [isDue: boolean, name: string, jumlah: number, href: string][] = [
    [missing.length > 0, 'petugas', 0, TEAM_PAGE],
    [isHeadless, 'akui_kepala', 0, '/petugas/panduan/kantor'],
    [unconfirmed.length > 0, 'akui', unconfirmed.length, '/petugas/panduan/kantor'],
    [!hasKantor, 'kontak', 0, '/petugas/kantor/recordKantor'],
    [!hasSignatory, 'penandatangan', 0, '/petugas/penandatangan/recordPenandatangan'],
    [admins < 2 && !act.luar.includes('kementerian'), 'admin', 0, '/petugas/petugas'],
    [lockedOut > 0, 'belum_masuk', lockedOut, '/petugas/petugas'],
    [ending > 0, 'berakhir', ending, '/petugas/petugas'],
    [await isBackupLate(act), 'cadangan', 0, `${KANTOR}#cadangan`],
    [await lacksCopy(act), 'salinan', 0, `${KANTOR}#cadangan`],
    [failed.length > 0, 'kerja', failed.length, `${KANTOR}#kerja`],
  ]
  return todos
    .filter(([isDue]) => isDue)
    .map(([, name, jumlah, href]) => ({
      text: say(`kantor.perlu.${name}`, { jumlah, hari: SOON_DAYS, kurang: missing.join(', ') }),
      href,
    }))
}

/** An administrator works for one regency. */
function regencyOf({ actor }: Pick<Act, 'actor'>): string {
  return actor.kabkota.split(',')[0] ?? ''
}

/** Apart from the query about keys, which lie on a cluster's coordinator. */
export async function readOfficeFacts(act: Act): Promise<{ hasKantor: boolean; hasSignatory: boolean }> {
  const { rows } = await sql<{ hasKantor: boolean; hasSignatory: boolean }>`
    select ${hasPenandatanganSql(regencyOf(act))} as "hasSignatory",
      ${hasKantorSql(regencyOf(act))} as "hasKantor"`.execute(act.tx)
  return rows[0] ?? { hasKantor: false, hasSignatory: false }
}

/** The office's details, by the fields of the form. */
export async function findContact(act: Act): Promise<Record<string, string>> {
  const { rows } = await currentKantor(regencyOf(act)).execute(act.tx)
  const { nama, alamat_kantor, jam_buka, nomor_telepon, whatsapp, sms } = rows[0] ?? {}
  const juru_isyarat = (await findInterpreters(act, regencyOf(act))).names.join('; ')
  const lines = {
    nama_kantor: nama,
    alamat_kantor,
    jam_buka,
    nomor_telepon,
    whatsapp,
    nomor_sms: sms,
    juru_isyarat,
    tanya_dtsen: nama && ((await asksDtsen(act, regencyOf(act))) ? 'ya' : 'tidak'),
  }
  return Object.fromEntries(Object.entries(lines).flatMap(([name, text]) => (text ? [[name, text]] : [])))
}

export async function lookKantor(act: Act): Promise<Look> {
  const rows = Object.entries(await findContact(act)).map(([name, text]) => [say(name), text])
  return { sections: [{ title: say('noun.kantor'), rows }] }
}

/** The windows of this month and the next, with this regency's extensions. */
export async function lookCalendar(act: Act): Promise<Section> {
  const tempat = await findPlace(act.tx, regencyOf(act))
  const periode = periodeOf(act.now)
  const months = [periode, addPeriode(periode, 1)]
  const rows = months.flatMap((month) =>
    calendarOf(month, act.now, tempat).map((row): Cell[] => {
      const more = row.perpanjangan.map(
        ({ dari, sampai }) => `${formatTanggal(dari)} - ${formatTanggal(addDays(sampai, -1))}`,
      )
      const state: Cell = row.keadaan === 'buka' ? { text: '', tag: say('kantor.buka'), tone: 'good' } : ''
      return [formatPeriode(month), row.nama, row.hari_pertama, row.hari_terakhir, more.join('; '), state]
    }),
  )
  const columns = [
    'periode',
    'jendela',
    'hari_pertama',
    'hari_terakhir',
    'noun.perpanjangan',
    'kolom.keadaan',
  ]
  return { title: say('kantor.jadwal'), columns: columns.map((key) => say(key)), rows }
}

/** What regencies ask of the ministry. Pusdatin gets links to record the decree or to refuse. */
export async function lookPermintaan(act: Act): Promise<Look> {
  const canAnswer = act.actor.peran === 'pusdatin'
  const rows = (await listPermintaan(act)).map((one): Cell[] => [
    ...(canAnswer ? [one.wilayah] : []),
    ...[tellAsked(one), one.sebab, dateOf(one.waktu)],
    ...(canAnswer && one.dikabulkan === null
      ? answerLinks(one)
      : [tellAnswer(one), ...(canAnswer ? [''] : [])]),
  ])
  const columns = [
    ...(canAnswer ? ['kode_kabkota'] : []),
    ...['kantor.diminta', 'sebab_permintaan', 'kolom.tanggal', 'kantor.jawaban'],
    ...(canAnswer ? ['refusePermintaan'] : []),
  ]
  return { sections: [{ title: say('noun.permintaan'), columns: columns.map((key) => say(key)), rows }] }
}

function tellAsked({ jenis, periode, isi }: Permintaan): string {
  const values = Object.entries(isi).map(([name, value]) => [name, tellValue(name, value)] as const)
  return say(`permintaan.${jenis}`, { ...Object.fromEntries(values), periode: formatPeriode(periode) })
}

function tellValue(name: string, value: string | number): string | number {
  if (typeof value === 'number') return value
  return /^\d{4}-\d\d-\d\d$/.test(value) ? formatTanggal(value) : (findOptionWords(name, value) ?? value)
}

function tellAnswer({ dikabulkan, jawaban }: Permintaan): Cell {
  if (dikabulkan === null) return { text: '', tag: say('kantor.menunggu'), tone: 'warn' }
  const tag = dikabulkan
    ? ({ tag: say('kantor.dikabulkan'), tone: 'good' } as const)
    : { tag: say('kantor.ditolak') }
  return { text: `${jawaban ?? ''} `, ...tag }
}

/** Links to the acts that answer a request, with its values filled in. */
function answerLinks({ permintaan_id, jenis, periode, isi, kode_kabkota }: Permintaan): Cell[] {
  const act = jenis === 'kuota' ? 'kuota/recordKuota' : 'perpanjangan/extendWindow'
  const values = Object.entries(isi).map(([name, value]) => [name, String(value)])
  const query = new URLSearchParams({ permintaan_id, periode, kode_kabkota, ...Object.fromEntries(values) })
  return [
    { text: say('kantor.catat_surat'), href: `/petugas/${act}?${query}` },
    {
      text: say('refusePermintaan'),
      href: `/petugas/permintaan/refusePermintaan?permintaan_id=${permintaan_id}`,
    },
  ]
}
