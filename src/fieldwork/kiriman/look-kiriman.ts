import { sql } from 'kysely'
import { DAY_MS } from '../../platform/lib/duration.ts'
import type { Act } from '../../platform/audit/act.ts'
import { kodeOf } from '../../platform/lib/uuid.ts'
import { textOf } from '../../platform/lib/words/words.ts'
import { dateOf, lastOf } from '../../core/periode/wib.ts'
import type { Cell, Look, Section, Tone } from '../../core/perkara/look.ts'
import { type KirimanRow, listKiriman } from './kiriman-store.ts'
import { lookWaitingFindings } from './findings/look-findings.ts'
import { tellTanda } from './apply/mark-visit.ts'
import type { StatusKiriman } from './protocol.ts'
import { KEPT_DAYS, statusOf, tellHeld } from './receive-kiriman.ts'
import { RESCUERS, SENDERS, SUPERVISORS } from './roles.ts'
import { supervisedSql } from './settle-kiriman.ts'

export const INBOX = '/petugas/kiriman'

const STATUS: Readonly<Record<StatusKiriman, readonly [string, Tone]>> = {
  diterima: ['tersimpan, belum diterapkan', 'info'],
  diterapkan: ['diterapkan', 'good'],
  ditahan: ['ditahan', 'warn'],
  dilampirkan: ['dilampirkan sebagai bukti', 'info'],
  dikembalikan: ['dikembalikan', 'bad'],
  disisihkan: ['disisihkan', 'bad'],
  diganti: ['diganti koreksinya', 'info'],
}
const MOST = 100
/** A phone that has work and was not heard from for so many days is marked. */
export const SILENT_DAYS = 3
const RECENT = sql`jam() - ${KEPT_DAYS} * interval '1 day'`

/** The inbox: for a supervisor held work, phones and odd visits; for who sends, their own work. `find`: a slip's code. */
export async function lookKiriman(act: Act, find: string): Promise<Look> {
  const { peran, petugas_id } = act.actor
  const isSupervisor = SUPERVISORS.includes(peran)
  const own = sql`k.petugas_id = ${petugas_id}`
  const newest = sql`order by k.waktu desc, k.nomor desc, k.terima_id limit ${MOST}`
  if (find.trim() !== '') {
    const code = sql`right(k.kiriman_id::text, 6) = ${find.trim().toLowerCase()}`
    const found = await listKiriman(act, sql`${code} and ${isSupervisor ? supervisedSql(act) : own}`, newest)
    return { sections: [listSection('Kiriman dengan kode ini', found)], hasMore: true }
  }
  const sections = isSupervisor
    ? [...(await lookWaitingFindings(act)), await lookHeld(act), await lookPonsel(act), await lookOdd(act)]
    : []
  const sent = await listKiriman(
    act,
    sql`${own} and (k.tenggat is not null or k.selesai_pada > ${RECENT})`,
    newest,
  )
  if (sent.length > 0 || (!isSupervisor && SENDERS.includes(peran)))
    sections.push(listSection('Kiriman Anda', sent))
  const next = { href: `${INBOX}/berkas`, text: 'Unggah berkas penyelamat' }
  if (RESCUERS.includes(peran)) sections.push({ title: 'Ponsel yang tidak bisa mengirim', rows: [], next })
  return { sections, hasMore: true }
}

export function tellStatus(row: KirimanRow): Cell {
  const [tag, tone] = STATUS[statusOf(row)]
  return { text: '', tag, tone }
}

export function linkTo({ terima_id, kiriman_id, tujuan }: KirimanRow): Cell {
  return {
    text: `${tujuan ? textOf('id', `kantor.tujuan_kiriman.${tujuan}`) : 'Kiriman'} ${kodeOf(kiriman_id)}`,
    href: `${INBOX}/lihat/${terima_id}`,
  }
}

function listSection(title: string, list: readonly KirimanRow[]): Section {
  const rows = list.map((row) => [linkTo(row), dateOf(row.waktu), tellStatus(row)])
  return { title, columns: ['Kiriman', 'Tiba', 'Keadaan'], rows }
}

async function lookHeld(act: Act): Promise<Section> {
  const oldest = sql`order by k.tenggat, k.waktu, k.terima_id limit ${MOST}`
  const held = await listKiriman(act, sql`k.tenggat is not null and ${supervisedSql(act)}`, oldest)
  const rows = held.map((row): Cell[] => {
    const due = row.tenggat ?? act.now
    const text = dateOf(lastOf(due))
    const why = tellHeld(row).join('\n') || 'Tersimpan, tetapi belum sempat diterapkan.'
    return [linkTo(row), row.oleh, why, due < act.now ? { text, tag: 'terlambat', tone: 'bad' } : text]
  })
  const title = held.length < MOST ? 'Ditahan' : `Ditahan: ${MOST} yang paling mendesak`
  return { title, columns: ['Kiriman', 'Oleh', 'Mengapa', 'Jatuh tempo'], rows }
}

async function lookPonsel(act: Act): Promise<Section> {
  const rows = (await findPhones(act)).map((one): Cell[] => {
    const text = `${one.nama} ${kodeOf(one.ponsel_id)} `
    const missing = Math.max(0, (one.nomor ?? 0) - (one.jumlah ?? 0))
    return [
      one.isSilent ? { text, tag: `${one.days} hari tidak mengirim`, tone: 'warn' } : text,
      dateOf(one.heard),
      one.waktu ? dateOf(one.waktu) : 'belum pernah',
      String(Math.max(one.belum_terkirim, missing)),
    ]
  })
  return {
    title: 'Ponsel',
    columns: ['Petugas', 'Terakhir terhubung', 'Kiriman terakhir', 'Diketahui belum sampai'],
    rows,
  }
}

interface Phone {
  ponsel_id: string
  nama: string
  terhubung_pada: Date
  hasWork: boolean
  belum_terkirim: number
}

/** The phones in use, the longest silent first. One whose rescue file has come is no longer waited for. */
export async function findPhones({ tx, now, actor }: Act) {
  const phones = await sql<Phone & { petugas_id: string }>`
    select p.ponsel_id, p.petugas_id, g.nama, p.terhubung_pada, p.diunduh_pada is not null as "hasWork", p.belum_terkirim
    from ponsel p join petugas g on g.petugas_id = p.petugas_id
    where p.kode_kabkota = any (${actor.kabkota.split(',')}::text[])
      and p.terhubung_pada > jam() - interval '90 days'`.execute(tx)
  if (phones.rows.length === 0) return []
  const sent = await sql<{
    ponsel_id: string
    waktu: Date | null
    rescued: Date | null
    nomor: number
    jumlah: number
  }>`
    select ponsel_id, max(waktu) filter (where not dari_berkas) as waktu, max(nomor) as nomor,
      max(waktu) filter (where dari_berkas) as rescued, count(distinct kiriman_id)::int as jumlah
    from kiriman where petugas_id = any (${phones.rows.map((one) => one.petugas_id)}::uuid[]) and ponsel_id is not null
    group by ponsel_id`.execute(tx)
  const sentBy = new Map(sent.rows.map((row) => [row.ponsel_id, row]))
  return phones.rows
    .map((one) => {
      const last = sentBy.get(one.ponsel_id)
      const heard = last?.waktu && last.waktu > one.terhubung_pada ? last.waktu : one.terhubung_pada
      // a phone that connects and still keeps its work has not sent either
      const since = one.belum_terkirim > 0 ? (last?.waktu ?? heard) : heard
      const days = Math.floor((now.getTime() - since.getTime()) / DAY_MS)
      const isRescued = (last?.rescued ?? heard) > heard
      const isSilent = days >= SILENT_DAYS && !isRescued && (one.hasWork || one.belum_terkirim > 0)
      return { ...one, ...last, heard, days, isSilent }
    })
    .toSorted(
      (a, b) => Number(b.isSilent) - Number(a.isSilent) || b.days - a.days || a.nama.localeCompare(b.nama),
    )
}

async function lookOdd(act: Act): Promise<Section> {
  const where = sql`k.tanda <> '[]' and k.waktu > ${RECENT} and ${supervisedSql(act)}`
  const odd = await listKiriman(act, where, sql`order by k.waktu desc, k.terima_id limit ${MOST}`)
  return {
    title: 'Kunjungan yang tampak terlalu singkat atau terlalu jauh',
    columns: ['Kiriman', 'Oleh', 'Tiba', 'Yang tampak'],
    rows: odd.map((row) => [linkTo(row), row.oleh, dateOf(row.waktu), row.tanda.map(tellTanda).join('\n')]),
  }
}
