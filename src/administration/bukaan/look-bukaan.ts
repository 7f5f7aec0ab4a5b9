import { sql } from 'kysely'
import { WIB_MS } from '../../platform/lib/duration.ts'
import { inRegency } from '../../platform/db/citus.ts'
import type { Act } from '../../platform/audit/act.ts'
import { budgetOf, hourOf, MOST_NAMES } from '../../platform/audit/opening-budget.ts'
import { say } from '../../platform/lib/language.ts'
import { formatTanggal } from '../../core/periode/calendar.ts'
import { dateOf } from '../../core/periode/wib.ts'
import type { Cell, Choice, Look, Section } from '../../core/perkara/look.ts'
import { type Work, defineWork, dueAfterSql } from '../../core/work/work.ts'

interface Alarm {
  bukaan_id: string
  nama: string
  peran: string
  pukul: Date
  orang: number
  tampil: number
  jumlah: number
  /** In how many villages these people live, and how many of them have an open case. Auditors see no persons. */
  desa: number
  berkasus: number
  sebab: string | null
  hasil: string | null
}

const NEWEST = 100
/** Who sees the alarms: those who examine them, and auditors. */
const WATCHERS: readonly string[] = ['dpo', 'auditor', 'pusdatin']
/** They look nobody up. */
const GUARDS: readonly string[] = ['dpo', 'auditor']

/** For officers: how many people they looked up in this hour. For the data protection officer: who looked up too many. */
export async function lookBukaan(act: Act): Promise<Look> {
  const { peran } = act.actor
  const findings = { href: '/petugas/temuan_bukaan', text: say('noun.temuan_bukaan') }
  return {
    sections: [
      ...(GUARDS.includes(peran) ? [] : [await lookOwn(act)]),
      ...(WATCHERS.includes(peran) ? [{ ...(await lookAlarms(act)), next: findings }] : []),
    ],
  }
}

async function lookOwn(act: Act): Promise<Section> {
  const { rows } = await sql<{ orang: number; tampil: number; izin: number }>`
    select cardinality(orang) as orang, cardinality(tampil) as tampil, izin from bukaan
    where bukaan_id = ${hourOf(act).bukaan_id} and ${inRegency(act.tx)}`.execute(act.tx)
  const { orang = 0, tampil = 0, izin = 0 } = rows[0] ?? {}
  return {
    title: say('bukaan.jam_ini'),
    rows: [
      [say('bukaan.dicari'), String(orang)],
      [say('bukaan.batas'), String(budgetOf(act.actor.peran) * (1 + izin))],
      [say('bukaan.tampil'), String(tampil)],
      [say('bukaan.batas_tampil'), String(MOST_NAMES * (1 + izin))],
    ],
  }
}

async function lookAlarms(act: Act): Promise<Section> {
  const alarms = await findAlarms(act)
  const isAuditor = act.actor.peran === 'auditor'
  const columns = [
    'nama',
    'peran',
    'bukaan.pukul',
    'bukaan.dicari',
    ...(isAuditor ? [] : ['bukaan.siapa']),
    'bukaan.tampil',
    'bukaan.semua',
    'sebab_bukaan',
    'hasil_bukaan',
  ]
  if (alarms.length === 0) return { title: say('bukaan.tenang'), rows: [] }
  return {
    title: say('bukaan.alarm'),
    columns: columns.map((key) => say(key)),
    rows: alarms.map((one) => tellAlarm(one, act.actor.peran)),
  }
}

/** Not examined first, then the newest. */
async function findAlarms(act: Act): Promise<Alarm[]> {
  const { rows } = await sql<Omit<Alarm, 'desa' | 'berkasus'> & { ids: string[] }>`
    select b.bukaan_id, p.nama, b.peran, b.pukul, cardinality(b.orang) as orang, b.jumlah, b.sebab, c.hasil,
      cardinality(b.tampil) as tampil, gabung(b.orang, b.tampil) as ids
    from bukaan b join petugas p on p.petugas_id = b.petugas_id
    left join bukaan_periksa c on c.bukaan_id = b.bukaan_id and c.kode_kabkota = b.kode_kabkota
    where b.penuh_pada is not null and b.petugas_id <> ${act.actor.petugas_id} and ${inRegency(act.tx, 'b')}
    order by c.hasil is not null, b.pukul desc, b.bukaan_id limit ${NEWEST}`.execute(act.tx)
  // asked apart: on Citus these people may be on another machine than the alarm
  const { rows: people } = await sql<{ individu_id: string; kode_desa: string; hasCase: boolean }>`
    select i.individu_id, i.kode_desa, exists (select from perkara k
      where k.individu_id = i.individu_id and k.kode_kabkota = i.kode_kabkota and k.tenggat is not null) as "hasCase"
    from individu i where i.individu_id = any (${rows.flatMap((row) => row.ids)}::uuid[])`.execute(act.tx)
  const byId = Map.groupBy(people, (one) => one.individu_id)
  return rows.map(({ ids, ...alarm }) => {
    const own = ids.flatMap((id) => byId.get(id) ?? [])
    const desa = new Set(own.map((one) => one.kode_desa)).size
    return { ...alarm, desa, berkasus: own.filter((one) => one.hasCase).length }
  })
}

function tellAlarm(alarm: Alarm, by: string): Cell[] {
  const { bukaan_id, nama, peran, pukul, orang, tampil, desa, berkasus, jumlah, sebab, hasil } = alarm
  const check = { text: say('checkBukaan'), href: `/petugas/bukaan/checkBukaan?bukaan_id=${bukaan_id}` }
  const whom = by === 'auditor' ? [] : [say('bukaan.siapa_kata', { desa, berkasus })]
  const open = by === 'auditor' ? say('bukaan.belum_diperiksa') : check
  return [
    ...[nama, say(`peran.${peran}`), tellHour(pukul), String(orang), ...whom, String(tampil), String(jumlah)],
    sebab === null ? say('bukaan.tanpa_sebab') : say(`sebab_bukaan.${sebab}`),
    hasil === null ? open : say(`hasil_bukaan.${hasil}`),
  ]
}

function tellHour(pukul: Date): string {
  const hour = new Date(pukul.getTime() + WIB_MS).getUTCHours()
  return `${formatTanggal(dateOf(pukul))}, ${String(hour).padStart(2, '0')}.00`
}

/** The alarms that nobody has examined. */
export async function chooseBukaan(act: Act): Promise<Choice[]> {
  const waiting = (await findAlarms(act)).filter(({ hasil }) => hasil === null)
  return waiting.map(({ bukaan_id, nama, pukul }) => ({
    value: bukaan_id,
    text: `${nama}, ${tellHour(pukul)}`,
  }))
}

export const alarmsWork: Work = defineWork('bukaan', {
  cost: { kind: 'kantor', class: 'task', unit: 'office', minutes: 10 },
  owners: ['dpo'],
  whenLate: ['auditor'],
  href: '/petugas/bukaan',
  waiting: ({ tx, actor }) => sql`
    select ${dueAfterSql('b.pukul', 3)} as due, b.pukul as since from bukaan b
    left join bukaan_periksa c on c.bukaan_id = b.bukaan_id and c.kode_kabkota = b.kode_kabkota
    where b.penuh_pada is not null and c.hasil is null and b.petugas_id <> ${actor.petugas_id} and ${inRegency(tx, 'b')}`,
})
