import { sql } from 'kysely'
import type { Act } from '../../../../platform/audit/act.ts'
import { lastOf } from '../../../../core/periode/wib.ts'
import { pageOf } from '../../../../core/perkara/citizen/citizen-texts.ts'
import type { Perkara } from '../../../../core/perkara/perkara-store.ts'
import { findShownDue } from '../../../../core/perkara/read-due.ts'
import type { MissedDate } from '../own-case.ts'

/** What a proposal waits for in each status that has a date on its page. */
const AWAITED: Readonly<Record<string, MissedDate['awaited']>> = {
  diajukan: 'periksa',
  daftar_awal: 'periksa',
  terverifikasi_lapangan: 'periksa',
  usul_tidak_layak: 'periksa',
  daftar_akhir: 'kunjungan',
  perlu_verifikasi_ulang: 'kunjungan',
  perlu_dilengkapi: 'data',
  perlu_perbaikan: 'data',
  menunggu_nik: 'nik',
  layak: 'tandaTangan',
  menunggu_pengesahan: 'tandaTangan',
  lolos: 'putusan',
  lolos_daerah: 'putusan',
}

interface DatedStep {
  ke: string
  periode: string
  waktu: Date
  tenggat_sebelum: Date | null
}

/**
 * The first date that an open proposal was given and that was not kept.
 * `shownStatus` is the status as the reader was told it.
 */
export async function readMissedDate(
  act: Act,
  { jenis, perkara_id, kode_kabkota, tenggat }: Perkara,
  shownStatus: (status: string) => string,
): Promise<MissedDate | null> {
  if (!pageOf(jenis).showsMissedDate || tenggat === null) return null
  const { rows } = await sql<DatedStep>`
    select ke, periode, waktu, tenggat_sebelum from peristiwa
    where perkara_id = ${perkara_id} and kode_kabkota = ${kode_kabkota} order by urutan`.execute(act.tx)
  for (const [at, { ke: status, periode, waktu }] of rows.entries()) {
    const awaited = AWAITED[shownStatus(status)]
    // an absent ministry was given no date
    if (!awaited || (status === 'lolos' && act.luar.includes('kementerian'))) continue
    const next = rows[at + 1]
    const until = findShownDue(
      { now: waktu },
      { status, periode, tenggat: next ? next.tenggat_sebelum : tenggat },
    )
    // a month's decision may pass a proposal on to the next month before its date
    const isPutOff = awaited === 'putusan' && next?.ke === status && next.periode > periode
    if (until && (isPutOff || until <= (next?.waktu ?? act.now))) return { due: lastOf(until), awaited }
  }
  return null
}
