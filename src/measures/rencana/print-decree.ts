import { readFileSync } from 'node:fs'
import type { Act } from '../../platform/audit/act.ts'
import { renderPdf } from '../../platform/lib/formats/render-pdf.ts'
import { calendarOf, formatPeriode, formatTanggal } from '../../core/periode/calendar.ts'
import { findPlace } from '../../core/periode/periode-store.ts'
import { periodeOf } from '../../core/periode/wib.ts'
import type { Basis } from './basis.ts'
import { computeRencana } from './compute-rencana.ts'
import { SCHOOLING } from './inputs.ts'
import { formatAmount } from './look-rencana.ts'
import type { Planning } from './rencana-store.ts'

const TEMPLATE = readFileSync(new URL('keputusan.typ', import.meta.url), 'utf8')

/** The draft of the regent's decree on the team and its procedure. Number, date and names are left open. */
export async function printDecree(act: Act, planning: Planning, basis: Basis, nama: string): Promise<Buffer> {
  const { said, kode_kabkota } = planning
  const { lapangan, operator, penyelia, total } = computeRencana(basis)
  const monthly = `${formatAmount(basis.honor_bulanan.value, 'Rp')} sebulan`
  const byVisit = `${formatAmount(basis.honor_kunjungan.value, 'Rp')} per kunjungan`
  const periode = periodeOf(act.now)
  const calendar = calendarOf(periode, act.now, await findPlace(act.tx, kode_kabkota))
  const isi = {
    daerah: nama,
    kepala: nama.replace(/^Kabupaten /, 'Bupati ').replace(/^Kota /, 'Wali Kota '),
    tahun: String(said.tahun_anggaran),
    keluarga: formatAmount(basis.keluarga_rencana.value, 'keluarga'),
    sasaran: formatAmount(basis.sasaran_persen.value, '%'),
    biaya: formatAmount(total, 'Rp'),
    pendidikan: SCHOOLING[said.pendidikan_minimal ?? 'sma'].label,
    pelatihan: formatAmount(basis.hari_pelatihan.value, 'hari'),
    tim: [
      ['Penyelia', formatAmount(penyelia, 'orang'), monthly],
      ['Operator data', formatAmount(operator, 'orang'), monthly],
      [
        'Petugas lapangan',
        formatAmount(lapangan, 'orang'),
        basis.per_kunjungan.value === 1 ? byVisit : monthly,
      ],
    ],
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
