import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { inReach } from '../../../platform/db/outage.ts'
import {
  findLastReport,
  hasOutsideReport,
  type KematianSource,
} from '../../../core/penduduk/kematian/kematian.ts'
import { findKematian } from '../../../core/penduduk/kematian/record-kematian.ts'
import { formatTanggal } from '../../../core/periode/calendar.ts'
import type { Cell } from '../../../core/perkara/look.ts'
import type { Dokumen } from '../../../core/perkara/recorded/pencatatan.ts'
import { RECORDERS } from '../../../core/perkara/steps.ts'
import type { Person } from '../open-person.ts'
import { findPeristiwa, type JenisPeristiwa, type Peristiwa } from './peristiwa-penting.ts'
import { tellSource } from '../tell-facts.ts'
import { isDisputed } from '../../../core/penduduk/kematian/bantahan-kematian.ts'
import { nameOthers } from '../pindah/other-regency.ts'

/** What changes a family changes everybody in it; the event stands with one of them. */
const SHARED: readonly JenisPeristiwa[] = [
  'kelahiran',
  'perkawinan',
  'perceraian',
  'gabung',
  'pisah',
  'pindah_desa',
]

/** Events that were recorded on the page of somebody else, and moved this person too. */
export async function findShared(act: Act, person: Person, before: Date): Promise<Peristiwa[]> {
  const { records, kode_kabkota } = person
  const { rows } = await sql<{ individu_id: string }>`
    select distinct b.individu_id from anggota_keluarga a
    join anggota_keluarga b on b.keluarga_id = a.keluarga_id and b.kode_kabkota = a.kode_kabkota
    join individu i on i.individu_id = b.individu_id and i.kode_kabkota = b.kode_kabkota and i.protection_level = 'biasa'
    where a.individu_id = any (${records}::uuid[]) and a.kode_kabkota = ${kode_kabkota}
      and b.individu_id <> all (${records}::uuid[])`.execute(act.tx)
  const relatives = rows.map((row) => row.individu_id)
  const events = await findPeristiwa(act, { records: relatives, kode_kabkota }, before)
  return events.filter(
    ({ jenis, sebelum, sesudah }) =>
      SHARED.includes(jenis) &&
      [...sebelum, ...sesudah].some(({ individu_id }) => records.includes(individu_id)),
  )
}

/** What was said about the person's death, and moves to another regency: day, event, source, state. */
export async function findWords(act: Act, person: Person, before: Date): Promise<Cell[][]> {
  return [
    ...(await tellDeath(act, person, before)),
    ...(await tellMoves(act, person, before)),
    ...(await tellRecorded(act, person, before)),
  ]
}

async function tellDeath(act: Act, { individu_id, status_hidup }: Person, before: Date): Promise<Cell[][]> {
  const words = (await findKematian(act, individu_id)).filter(({ waktu }) => waktu < before)
  const report = findLastReport(words)
  const isWaiting = status_hidup === 'hidup' && report !== undefined && before > act.now
  const missing = hasOutsideReport(words)
    ? 'menunggu sumber kedua'
    : 'menunggu sumber kedua dari luar keluarga'
  const afterwards = report?.ditahan ? 'pernah dibantah, perlu dicatat sekali lagi' : missing
  const tag = isWaiting && (await isDisputed(act, individu_id)) ? 'ditahan karena dibantah' : afterwards
  return words.map(({ arah, sumber, hari, urutan, tanggal_meninggal }): Cell[] => [
    hari,
    // the registry never says that somebody lives: its answer changed, or its file was taken back
    arah === 'meninggal'
      ? `Kabar meninggal${tanggal_meninggal ? ` (wafat ${formatTanggal(tanggal_meninggal)})` : ''}`
      : sumber === 'dukcapil'
        ? 'Kabar meninggal dicabut'
        : 'Kabar masih hidup',
    WHO[sumber] ?? tellSource(sumber),
    isWaiting && urutan === report.urutan ? { text: '', tag, tone: 'info' } : '',
  ])
}

const WHO: Readonly<Partial<Record<KematianSource, string>>> = {
  keluarga: 'keluarganya',
  desa: 'kantor desa',
  fasilitas_kesehatan: 'rumah sakit atau puskesmas',
}

async function tellMoves({ tx }: Act, { records, kode_kabkota }: Person, before: Date): Promise<Cell[][]> {
  const { rows } = await sql<{
    mulai: string
    nama: string
    isDone: boolean
    isRefused: boolean
    sides: number
  }>`
    select p.mulai, w.nama, bool_or(p.selesai_pada is not null) as "isDone", bool_or(not p.setuju) as "isRefused",
      count(*)::int as sides
    from pindah p join wilayah w on w.kode = p.kode_kabkota_tujuan
    where p.individu_id = any (${records}::uuid[]) and p.kode_kabkota_asal = ${kode_kabkota} and p.waktu < ${before}
      and p.petugas_kedua_id is null and ${inReach(tx, 'p.kode_kabkota')} and ${inReach(tx, 'p.kode_kabkota_tujuan')}
    group by p.pindah_id, p.mulai, w.nama order by p.mulai desc`.execute(tx)
  return rows.map(({ mulai, nama, isDone, isRefused, sides }): Cell[] => {
    const what = `Pindah ke ${nama}`
    if (isDone && sides > 1) return [mulai, what, '', '']
    const waiting = isRefused ? 'tidak disetujui' : 'menunggu'
    return [mulai, what, '', { text: '', tag: isDone ? 'ditarik kembali' : waiting, tone: 'info' }]
  })
}

/** Moves that two officers recorded from the moving letter: the person's own, and the one in which they went along. */
async function tellRecorded(act: Act, { records, kode_kabkota }: Person, before: Date): Promise<Cell[][]> {
  const { rows } = await sql<{
    pindah_id: string
    sisi: string
    mulai: string
    isi: Dokumen
    isOpen: boolean
    hasLeft: boolean
    petugas: string
  }>`
    select p.pindah_id, p.sisi, p.mulai, u.isi, p.selesai_pada is null as "isOpen",
      coalesce(i.pindah_id = p.pindah_id, false) as "hasLeft", a.nama || ' dan ' || b.nama as petugas
    from individu i
    join pindah p on p.kode_kabkota = i.kode_kabkota and (p.individu_id = i.individu_id or p.pindah_id = i.pindah_id)
    join usul_tindakan u on u.usul_id = p.pindah_id and u.kode_kabkota = p.kode_kabkota
    join petugas a on a.petugas_id = p.petugas_kedua_id
    join petugas b on b.petugas_id = p.petugas_id
    where i.individu_id = any (${records}::uuid[]) and i.kode_kabkota = ${kode_kabkota} and p.waktu < ${before}
    order by p.mulai desc`.execute(act.tx)
  const names = await nameOthers(
    act,
    kode_kabkota,
    rows.map((row) => row.pindah_id),
  )
  return rows.map(({ pindah_id, sisi, mulai, isi, isOpen, hasLeft, petugas }): Cell[] => {
    const nama = names.get(pindah_id) ?? 'daerah lain'
    const text = `surat pindah ${isi.nomor_dokumen}, dicatat oleh ${petugas}`
    const hasFile = isi.berkas_dokumen !== undefined && RECORDERS.includes(act.actor.peran)
    const source = hasFile ? { text, href: `/petugas/dokumen/${pindah_id}` } : text
    if (sisi === 'tujuan') return [mulai, `Datang dari ${nama}`, source, '']
    const state: Cell = { text: '', tag: isOpen ? 'menunggu' : 'ditarik kembali', tone: 'info' }
    return [mulai, `Pindah ke ${nama}`, source, hasLeft ? '' : state]
  })
}
