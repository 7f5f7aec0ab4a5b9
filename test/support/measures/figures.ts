import { addPeriode } from '../../../src/core/periode/periode.ts'
import { findIndikator, STAGE_CODES } from '../../../src/measures/indikator/indikator.ts'
import { insertIndikator } from '../../../src/measures/indikator/indikator-store.ts'
import { addUp } from '../../../src/measures/indikator/add-up.ts'
import type { Stored } from '../../../src/measures/indikator/publish.ts'
import { finishedTriwulan } from '../../../src/measures/indikator/triwulan.ts'
import { CAKUPAN_LINES } from '../../../src/measures/indikator/rows/cakupan-rows.ts'
import { boundApart } from '../../../src/core/disclosure/share.ts'
import { act, type Regency } from '../regency.ts'

/** Of 1,000 in Bogor in the last month; each month before 50 fewer. Cilacap has half as many. Nobody has said whether aid is usable. */
const PARTS = {
  di_luar_kuota: 300,
  dibayar_penuh: 900,
  dibayar_tepat: 780,
  diberitahu: 640,
  mutakhir: 400,
} as const
const FUNNEL = {
  '': [1000, 900, 800, 500, 400],
  perempuan: [500, 460, 420, 270, 220],
  disabilitas: [200, 120, 100, 60, 40],
  adat: [40, 30, 30, 10, 10],
  'kanal.sms': [100, 90, 80, 20, 20],
}

/** Published indicators of two regencies in three finished months until `last`, and the funnel of the newest finished quarter. */
export async function storeFigures(regency: Regency, last: string): Promise<void> {
  const store = (periode: string, rows: readonly Stored[]) =>
    act(regency, 'sistem', (own) => insertIndikator(own, periode, addUp(rows)))
  for (const back of [0, 1, 2]) {
    const periode = addPeriode(last, -back)
    const rows = (Object.keys(PARTS) as (keyof typeof PARTS)[]).flatMap((kode) => {
      const row = {
        periode,
        kode,
        program: findIndikator(kode)?.perProgram ? 'BPNT' : '',
        kelompok: '',
        dari: 1000,
      }
      return [
        { ...row, kode_wilayah: '3201', bagian: PARTS[kode] - 50 * back },
        { ...row, kode_wilayah: '3301', bagian: PARTS[kode] / 2 },
      ]
    })
    await store(periode, rows)
  }
  const periode = finishedTriwulan(last)
  const funnel = Object.entries(FUNNEL).flatMap(([kelompok, [dari = 0, ...stages]]) =>
    STAGE_CODES.map((kode, at) => ({
      periode,
      kode,
      kode_wilayah: '3201',
      program: '',
      kelompok,
      dari,
      bagian: stages[at] ?? 0,
    })),
  )
  await store(periode, funnel)
}

/** Counts of people and proposals in the same regencies and months. */
export async function storeCounts({ testDb }: Regency, last: string): Promise<void> {
  await testDb.owner.query(
    `insert into angka (periode, hal, kode_wilayah, jumlah, kode_kabkota)
     select p, h, k, n * case when k = '' then 2 else 1 end, case when length(k) = 4 then k else '0000' end
     from unnest($1::text[]) p, unnest(array['', '32', '3201', '33', '3301']) k,
       (values ('terdaftar', 2550), ('masuk', 200), ('tidak', 40), ('tidak.mampu', 30), ('individu_awal', 6620), ('diperbarui', 660)) v (h, n)`,
    [[0, 1, 2].map((back) => addPeriode(last, -back))],
  )
}

/** A month with every counted line of the summary: six programmes, large counts, and every group behind. */
export async function storeFullMonth(regency: Regency, periode: string): Promise<void> {
  const places = ['', '32', '3201']
  const programs = ['BPNT', 'PKH', 'PIP', 'PBI', 'BLT_DESA', 'BST'].map((one) => `penerima.${one}`)
  await regency.testDb.owner.query(
    `insert into angka (periode, hal, kode_wilayah, jumlah, kode_kabkota)
     select $1, h, k, case when h = 'median_hari' then 24 else 10 * (251234 / n) end,
       case when length(k) >= 4 then '3201' else '0000' end
     from unnest($2::text[]) k, unnest($3::text[]) with ordinality v (h, n)`,
    [periode, [...places, '320101'], ['terdaftar', ...programs, 'masuk', 'median_hari']],
  )
  const rowsOf = (kode: Stored['kode'], kelompok: string, bagian: number): Stored[] => {
    const batas = boundApart([bagian - 3, bagian + 3], [999 - bagian, 1005 - bagian])
    return places.map((kode_wilayah) => ({
      periode,
      kode,
      kode_wilayah,
      program: '',
      kelompok,
      bagian,
      dari: 1002,
      batas,
    }))
  }
  const counted = ['cakupan', 'dibayar_penuh', 'dibayar_tepat', 'berguna', 'diberitahu'] as const
  const rows = [
    ...counted.flatMap((kode, at) => rowsOf(kode, '', 601 + 80 * at)),
    ...CAKUPAN_LINES.flatMap((kelompok, at) => rowsOf('cakupan', kelompok, 401 + 80 * at)),
  ]
  await act(regency, 'sistem', (own) => insertIndikator(own, periode, rows))
}
