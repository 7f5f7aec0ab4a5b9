import { type RawBuilder, sql } from 'kysely'
import { Type } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { linkCases } from '../../../core/perkara/case-names.ts'
import { kodeOf, uuidFrom } from '../../../platform/lib/uuid.ts'
import { bahasaShown, say } from '../../../platform/lib/language.ts'
import { formatAngka } from '../../../platform/lib/words/format.ts'
import { formatTanggal } from '../../../core/periode/calendar.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { defineAct } from '../../../core/perkara/act.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import type { Cell, Choice, Section } from '../../../core/perkara/look.ts'
import { defineRecordedAct } from '../../../core/perkara/recorded/pencatatan.ts'
import { pbi } from '../steps.ts'
import { type Work, type WorkItem, defineWork, dueAfterSql } from '../../../core/work/work.ts'
import { hasWaitingSql } from '../../../core/perkara/approval/prepared-store.ts'
import { inRegency } from '../../../platform/db/citus.ts'

/** A BPJS that is not on this installation has been told of one case, for example of an emergency by telephone. */
export const deliverBpjs = defineAct(pbi, 'deliverBpjs', {
  correction: { final: 'diterima' },
  ke: { didaftarkan_bpjs: {} },
  noTask: awaitsBpjsSql,
  blocked: ({ rinci }) => (rinci.isDelivered ? 'pbi.sudah_disampaikan' : null),
})

/** The last step of case `p` is its recorded delivery to BPJS. A repair, or a birth that is taken back, must be delivered again. */
export const isDelivered = sql`exists (select from peristiwa v
  where v.perkara_id = p.perkara_id and v.kode_kabkota = p.kode_kabkota and v.urutan = p.urutan and v.tindakan = 'deliverBpjs')`

const isUndelivered = sql`p.jenis = 'pbi' and p.status = 'didaftarkan_bpjs' and p.tenggat is not null and not ${isDelivered}`

/**
 * The case `p` is no task of its own: it is in the batch to deliver, or BPJS still has time to answer, or is asked about
 * its whole file. An emergency makes the batch due today, and is a task once it is delivered. So is a record that
 * waits for the head.
 */
export function awaitsBpjsSql(tx: Act['tx']): RawBuilder<unknown> {
  const isUnsent = sql`not exists (select from peristiwa v where v.perkara_id = p.perkara_id and v.kode_kabkota = p.kode_kabkota
    and ${inRegency(tx, 'v')} and v.urutan = p.urutan and v.tindakan = 'deliverBpjs')`
  return sql`((${isUnsent} or p.jalur <> 'darurat' and p.tenggat > jam() or ${isAskedTogetherSql(tx)})
    and not ${hasWaitingSql(tx)})`
}

/** The delivered case `p` is an addition in a file, or a report. Whoever is to get their insurance back is asked about alone. */
function isAskedTogetherSql(tx: Act['tx']): RawBuilder<unknown> {
  return sql`(${isReportSql(tx)} or p.jalur = 'tambah' and exists (select from bpjs_butir b
    where b.perkara_id = p.perkara_id and b.kode_kabkota = p.kode_kabkota and ${inRegency(tx, 'b')} and b.urutan = p.urutan - 1))`
}

/** The case `p` reports a death or a move. */
function isReportSql(tx: Act['tx']): RawBuilder<unknown> {
  return sql`(p.jalur = 'hapus' and p.kanal = 'sistem' and not exists (select from peristiwa v
    where v.perkara_id = p.perkara_id and v.kode_kabkota = p.kode_kabkota and ${inRegency(tx, 'v')}
      and v.tindakan in ('restoreAlive', 'grantKeberatan')))`
}

const IN_FILES = sql`bpjs_butir b
  join perkara p on p.perkara_id = b.perkara_id and p.urutan = b.urutan and p.kode_kabkota = b.kode_kabkota`

/** Two officers record that BPJS has received a file: the delivery of all its cases that still wait. Problem pbi.sudah_disampaikan. */
export const deliverBerkasBpjs = defineRecordedAct('peserta', 'deliverBerkasBpjs', {
  isFromRow: true,
  correction: { final: 'diterima' },
  pihak: 'bpjs',
  fields: { berkas_bpjs_id: Uuid },
  hands: Type.Object({ kasus_diserahkan: Type.Integer() }),
  async check(act, { berkas_bpjs_id, peristiwa_id }) {
    const { rows } = await sql`select from pencatatan where pencatatan_id = ${peristiwa_id}`.execute(act.tx)
    const isRetry = rows.length > 0
    if (!isRetry && (await findInFile(act, berkas_bpjs_id)).length === 0)
      throw new Problem('pbi.sudah_disampaikan')
  },
  async run(act, { berkas_bpjs_id: acuan }) {
    const inputs = (await findInFile(act, acuan)).map(({ perkara_id, urutan }) => ({
      perkara_id,
      urutan,
      peristiwa_id: uuidFrom('deliverBpjs', acuan, perkara_id),
      ke: 'didaftarkan_bpjs' as const,
      acuan,
    }))
    await deliverBpjs.take(act, inputs)
    return { kasus_diserahkan: inputs.length }
  },
})

async function findInFile(act: Act, berkas_id: string): Promise<{ perkara_id: string; urutan: number }[]> {
  const { rows } = await sql<{ perkara_id: string; urutan: number }>`
    select p.perkara_id, p.urutan from ${IN_FILES} where b.berkas_id = ${berkas_id} and ${isUndelivered}`.execute(
    act.tx,
  )
  return rows
}

/** The files for BPJS with cases whose delivery is not recorded, oldest first. */
export async function chooseBerkasBpjs(act: Act): Promise<Choice[]> {
  const { rows } = await sql<{ berkas_id: string; waktu: Date; jumlah: number }>`
    select f.berkas_id, f.waktu, count(*)::int as jumlah from ${IN_FILES}
    join bpjs_berkas f on f.berkas_id = b.berkas_id and f.kode_kabkota = b.kode_kabkota
    where ${isUndelivered} group by f.berkas_id, f.waktu order by f.waktu, f.berkas_id`.execute(act.tx)
  return rows.map(formatBerkasBpjs)
}

/** A file as an option of a form, with the number of its cases that the form is about. */
export function formatBerkasBpjs(file: { berkas_id: string; waktu: Date; jumlah: number }): Choice {
  return {
    value: file.berkas_id,
    text: say('lihat_pbi.berkas', {
      kode: kodeOf(file.berkas_id),
      hari: formatTanggal(dateOf(file.waktu)),
      jumlah: formatAngka(bahasaShown(), file.jumlah),
    }),
  }
}

/**
 * Decided cases that BPJS has not been told of. An emergency is due on the day of its request. Overdue answers are a second item:
 * one question about the files, for which nobody reads names.
 */
export const deliveryWork: Work = defineWork('bpjs', {
  cost: { kind: 'bulan', class: 'batch', unit: 'round', minutes: 1 },
  owners: ['verifikator', 'kepala_opd'],
  whenLate: [],
  href: '/petugas/peserta',
  tanpa: 'bpjs',
  waiting: findBatches,
})

async function findBatches({ tx, actor }: Act): Promise<WorkItem[]> {
  const { rows } = await sql<{ isSent: boolean; due: Date; jumlah: number }>`
    select "isSent", min(due) as due, count(*)::int as jumlah from (
      select ${isDelivered} as "isSent", p.tenggat <= jam() and ${isAskedTogetherSql(tx)} as is_asked,
        case when p.jalur = 'darurat' then ${dueAfterSql('p.created_at', 0)} else p.tenggat end as due
      from perkara p
      where p.jenis = 'pbi' and p.status = 'didaftarkan_bpjs' and p.tenggat is not null and ${inRegency(tx, 'p')}) t
    where not "isSent" or is_asked group by "isSent"`.execute(tx)
  const question = {
    drawn: 1,
    subject: say('mutasi_bpjs.jawaban'),
    ...(actor.peran === 'verifikator' && { href: '/petugas/peserta/recordSuratBpjs' }),
  }
  return rows.map(({ isSent, ...row }) => ({ ...row, subject: 'BPJS', ...(isSent && question) }))
}

/** What somebody has to bring to a BPJS that is not on this installation: emergencies one by one and today, the others by file. */
export async function lookForBpjs(act: Act): Promise<Section[]> {
  if (!act.luar.includes('bpjs') || !['verifikator', 'kepala_opd'].includes(act.actor.peran)) return []
  const { rows } = await sql<{ perkara_id: string; waktu: Date }>`
    select p.perkara_id, e.waktu from perkara p
    join peristiwa e on e.perkara_id = p.perkara_id and e.kode_kabkota = p.kode_kabkota and e.urutan = p.urutan
    where p.jalur = 'darurat' and ${isUndelivered} order by e.waktu, p.perkara_id`.execute(act.tx)
  const caseOf = await linkCases(act, rows, 'pbi')
  const urgent = rows.map(({ perkara_id, waktu }): Cell[] => [
    caseOf(perkara_id),
    dateOf(waktu) < dateOf(act.now)
      ? { text: dateOf(waktu), tag: 'terlambat', tone: 'bad' }
      : { text: '', tag: 'hari ini', tone: 'warn' },
  ])
  const files = (await chooseBerkasBpjs(act)).map(({ value, text }): Cell[] => [
    { text, href: `/petugas/peserta/${value}.csv` },
    act.actor.peran === 'verifikator'
      ? { text: 'Catat penyampaiannya', href: `/petugas/peserta/deliverBerkasBpjs?berkas_bpjs_id=${value}` }
      : 'Dicatat verifikator, lalu Anda setujui',
  ])
  return [
    {
      title: 'Darurat: hubungi BPJS hari ini, lalu catat di kasusnya',
      columns: ['Kasus', 'Disetujui'],
      rows: urgent,
    },
    { title: 'Berkas yang belum disampaikan ke BPJS', columns: ['Berkas', 'Langkah'], rows: files },
  ].filter((section) => section.rows.length > 0)
}
