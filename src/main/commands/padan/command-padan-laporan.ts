import type { Actor } from '../../../platform/db/transaction.ts'
import { type Act, runAct } from '../../../platform/audit/act.ts'
import {
  type ReportRow,
  countDifferingColumns,
  countPadan,
  countTugas,
  addUp,
} from '../../../records/padan/report-store.ts'
import { groupPadan, KELOMPOK_PADAN } from '../../../records/padan/report.ts'
import { findPopulatedKabkota } from '../../../records/padan/round-store.ts'
import { TUGAS_PADAN } from '../../../records/padan/tasks.ts'
import { nextPeriode, startOfDate } from '../../../core/periode/wib.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import type { CommandInput } from '../command.ts'
import { readBulan, readKabkota } from '../option.ts'
import { openSetara } from '../../assembly/setara.ts'
import { sistemOf } from '../../assembly/job-list.ts'

/** For officers: exact numbers by regency and village, without names. */
export async function run({ config, options, switches }: CommandInput): Promise<void> {
  const periode = readBulan(options, 'periode')
  const only = options['kabkota'] === undefined ? null : readKabkota(options, 'kabkota')
  const setara = await openSetara(config)
  try {
    const actor: Actor = { ...sistemOf(config), kabkota: only ?? '*' }
    await runAct(setara, actor, async (act) => {
      for (const kode_kabkota of only ? [only] : await findPopulatedKabkota(act)) {
        for (const line of await report(act, kode_kabkota, periode, switches.has('desa'))) console.log(line)
      }
    })
  } finally {
    await setara.close()
  }
}

async function report(act: Act, kode_kabkota: string, periode: string, perDesa: boolean): Promise<string[]> {
  const sampai = startOfDate(`${nextPeriode(periode)}-01`)
  const wilayah = loadWilayah()
  const nameOf = (kode: string) => wilayah.find(kode)?.nama ?? ''
  const rows = await countPadan(act, { kode_kabkota, sampai })
  const byDesa = perDesa ? [...Map.groupBy(rows, ({ kode_desa }) => kode_desa)] : []
  return [
    `Pemadanan ${periode}: ${nameOf(kode_kabkota)} (${kode_kabkota})`,
    `${'wilayah'.padEnd(12)}${KELOMPOK_PADAN.map((nama) => nama.padStart(13)).join('')}`,
    formatBaris(kode_kabkota, rows),
    ...byDesa.map(([kode, part]) => `${formatBaris(kode, part)}  ${nameOf(kode)}`),
    '',
    'Kolom yang berbeda',
    ...(await countDifferingColumns(act, { kode_kabkota, sampai })).map(
      ({ status, kolom, jumlah }) => `${String(jumlah).padStart(9)}  ${status}  ${kolom}`,
    ),
    '',
    'Tugas terbuka sekarang',
    ...(await countTugas(act, kode_kabkota)).map(
      ({ jawaban, jumlah, terlambat }) =>
        `${String(jumlah).padStart(9)}  ${TUGAS_PADAN[jawaban].peran}  ${jawaban}  (lewat batas: ${terlambat})`,
    ),
    '',
  ]
}

function formatBaris(kode: string, rows: readonly ReportRow[]): string {
  const groups = groupPadan(addUp(rows))
  return `${kode.padEnd(12)}${KELOMPOK_PADAN.map((nama) => String(groups[nama]).padStart(13)).join('')}`
}
