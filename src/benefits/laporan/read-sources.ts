import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { seesProtected } from '../../platform/db/protection.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'
import { say } from '../../platform/lib/language.ts'
import type { Cell } from '../../core/export/write-file.ts'
import type { Anggaran } from '../../core/kepesertaan/anggaran.ts'
import { getDecrees } from '../../core/kepesertaan/keputusan.ts'
import type { Laporan } from './laporan.ts'
import { readReportParts, type Sources } from './read-reports.ts'
import { columnsOf, formatCell, formatRound } from './summary.ts'

/** What the figures rest on: the decrees, and the payment reports that were read. */
export async function readSources(act: Act, laporan: Laporan): Promise<Sources> {
  const { anggaran } = laporan.scheme
  const decrees = await withScope(act, SCOPE.reconciliation, () =>
    anggaran ? readOwnDecrees(act, laporan, anggaran) : readListDecrees(act, laporan),
  )
  const columns = columnsOf({ nomor: 40, tanggal: 20, keterangan: 70 })
  const { parts, numbers } = await readReportParts(act, laporan)
  return { parts: [{ key: 'keputusan', columns, rows: () => decrees }, ...parts], numbers }
}

async function readOwnDecrees(act: Act, { actor }: Laporan, anggaran: Anggaran): Promise<Cell[][]> {
  const { signed } = await getDecrees(act, anggaran)
  const isWhole = seesProtected(actor) || anggaran.kode_desa !== null
  const { rows } = await sql<{ individu_id: string }>`select individu_id from individu
    where kode_kabkota = ${anggaran.kode_kabkota} and protection_level = 'tersegel' and ${!isWhole}`.execute(
    act.tx,
  )
  const sealed = new Set(rows.map(({ individu_id }) => individu_id))
  // a decree about protected people alone would tell an outside role that there are some
  return signed
    .filter(({ names }) => names.length === 0 || names.some(({ individu_id }) => !sealed.has(individu_id)))
    .map(({ nomor, tanggal, tanggal_musyawarah, pagu }) => [
      nomor,
      tanggal,
      tanggal_musyawarah
        ? say('lpj.sk_desa', { pagu, tanggal: formatCell(tanggal_musyawarah) })
        : say('lpj.sk', { pagu }),
    ])
}

/** The minister's or the regent's, for a programme in a file. A ministry that is elsewhere leaves none. */
async function readListDecrees({ tx }: Act, laporan: Laporan): Promise<Cell[][]> {
  const { kode_kabkota, program } = laporan.scheme
  const own = sql`p.kode_kabkota = ${kode_kabkota} and p.program = ${program} and starts_with(p.periode, ${laporan.tahun})`
  const { rows } = await sql<{ dasar: string; hari: string; periode: string }>`
    select p.dasar, p.hari, p.periode from penetapan_daerah p where ${own}
    union all
    select n.dasar, k.hari, p.periode from penetapan_program p
    join penetapan_kabkota k on k.kode_kabkota = p.kode_kabkota and k.periode = p.periode
    join penetapan n on n.penetapan_id = k.penetapan_id
    where ${own} and not exists (select d.periode from daftar_daerah d
      where d.kode_kabkota = p.kode_kabkota and d.program = p.program and d.periode = p.periode)
    order by periode`.execute(tx)
  return rows.map(({ dasar, hari, periode }) => [
    dasar,
    hari,
    say('lpj.sk_daftar', { tahap: formatRound(laporan, periode.slice(0, 7)) }),
  ])
}
