import { readFileSync } from 'node:fs'
import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { renderPdf } from '../../platform/lib/formats/render-pdf.ts'
import { calendarOf, formatPeriode, formatTanggal } from '../../core/periode/calendar.ts'
import { findPlace } from '../../core/periode/periode-store.ts'
import { dateOf, periodeOf } from '../../core/periode/wib.ts'
import type { Basis } from './basis.ts'
import { SCHOOLING } from './inputs.ts'
import { totalsOf } from './kebutuhan.ts'
import { formatAmount, formatWarning } from './look-rencana.ts'
import type { Planning } from './rencana-store.ts'

const TEMPLATE = readFileSync(new URL('keputusan.typ', import.meta.url), 'utf8')

/** Lines to fill in by hand, for one role. A mistyped plan may ask for a million. */
const MOST_LINES = 1000

/** The draft of the regent's decree on the team, its names and its procedure. Number and date are left open. */
export async function printDecree(act: Act, planning: Planning, basis: Basis, nama: string): Promise<Buffer> {
  const { said, kode_kabkota } = planning
  const { given } = basis
  const totals = totalsOf(basis, said.tahun_anggaran)
  const names = await listAppointed(act, kode_kabkota)
  const monthly = `${formatAmount(given.honor_bulanan.value, 'Rp')} sebulan`
  const byVisit = `${formatAmount(given.honor_kunjungan.value, 'Rp')} per kunjungan`
  const fieldPay = given.per_kunjungan.value === 1 ? byVisit : monthly
  const periode = periodeOf(act.now)
  const calendar = calendarOf(periode, act.now, await findPlace(act.tx, kode_kabkota))
  const isi = {
    daerah: nama,
    kepala: nama.replace(/^Kabupaten /, 'Bupati ').replace(/^Kota /, 'Wali Kota '),
    tahun: String(said.tahun_anggaran),
    keluarga: formatAmount(given.keluarga_rencana.value, 'keluarga'),
    sasaran: formatAmount(given.sasaran_persen.value, '%'),
    biaya: formatAmount(totals.rupiah, 'Rp'),
    awas: formatWarning(totals),
    pendidikan: SCHOOLING[said.pendidikan_minimal ?? 'sma'].label,
    pelatihan: formatAmount(given.hari_pelatihan.value, 'hari'),
    tim: [
      describeRole('Penyelia', totals.penyelia, monthly, names('verifikator')),
      describeRole('Operator data', totals.operator, monthly, []),
      describeRole('Petugas lapangan', totals.lapangan, fieldPay, names('petugas_lapangan')),
    ].filter(({ baris }) => baris.length > 0),
    pengetik: totals.operator > 0 ? 'Operator data' : 'Penyelia',
    sendiri: act.luar.includes('kementerian'),
    bulan: formatPeriode(periode),
    jadwal: calendar.map((row) => [
      row.nama,
      formatTanggal(row.hari_pertama),
      formatTanggal(row.hari_terakhir),
    ]),
  }
  return renderPdf(TEMPLATE, { isi: JSON.stringify(isi) }, act.now)
}

/** A line for each place in the plan, and for each officer beyond them: the office strikes out whom it does not mean. */
function describeRole(kedudukan: string, places: number, honor: string, names: readonly string[]) {
  const length = Math.max(names.length, Math.min(places, MOST_LINES))
  return {
    kedudukan,
    jumlah: formatAmount(places, 'orang'),
    honor,
    baris: Array.from({ length }, (_, at) => names[at] ?? ''),
    lebih: Math.max(0, names.length - places),
    kurang: Math.max(0, places - length),
  }
}

/** Returns a function that gives the names of those who have a role in the regency today. */
async function listAppointed({ tx, now }: Act, kode_kabkota: string): Promise<(peran: string) => string[]> {
  const { rows } = await sql<{ nama: string; peran: string }>`
    select distinct p.petugas_id, p.nama, t.peran from penugasan t join petugas p on p.petugas_id = t.petugas_id
    where starts_with(t.kode_wilayah, ${kode_kabkota}) and t.peran in ('verifikator', 'petugas_lapangan')
      and t.mulai <= ${dateOf(now)}::date and (t.sampai is null or t.sampai >= ${dateOf(now)}::date)`.execute(
    tx,
  )
  const sorted = rows.toSorted((a, b) => a.nama.localeCompare(b.nama, 'id'))
  return (peran) => sorted.filter((one) => one.peran === peran).map(({ nama }) => nama)
}
