import { runAct } from '../../platform/audit/act.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { readChunks } from '../../platform/lib/formats/csv-file.ts'
import { servedScopeOf } from '../../core/wilayah/scope.ts'
import type { WilayahList } from '../../core/wilayah/wilayah.ts'
import { type CheckInput, type CheckSummary, checkRecords, summarize } from './check/check-usulan-file.ts'
import type { FileKeys } from './check/file-keys.ts'
import { wilayahOf } from './import-regency.ts'
import { openResult } from './result-store.ts'
import type { ImporDeps, ImporRun } from './store/impor-run.ts'
import type { Impor } from './store/impor-store.ts'
import type { RelationCodes } from '../../core/penduduk/code-tables.ts'
import type { Refusal } from './read/refusal.ts'
import { type Progress, refusalOf, resumeImpor, runImpor } from './run-impor.ts'
import { storedOf } from './store/stored-store.ts'
import { type Seen, seeColumns } from './susunan/settle-susunan.ts'
import { takeColumns, tellColumns } from './susunan/take-columns.ts'
import { writeResult } from './write-result.ts'
import { writeCodesCsv } from './check/write-codes-csv.ts'

/** The output of a command and its exit code: 0, or 2 when the whole file is refused. */
export interface ImporUsulanReport {
  kode_keluar: 0 | 2
  laporan: string[]
}

export interface ImporUsulanInput {
  path: string
  nama_berkas: string
  /** 'YYYY-MM-DD'. Required here, because a check without a database has no demo clock. */
  tanggal: string
  kamus: RelationCodes
  /** Where to write the result: CSV, or .xlsx with the findings beside the rows. */
  hasil?: string
  wilayah: WilayahList
  /** The columns are taken as they are recognised, when the file has other names. */
  acceptsColumns?: boolean
  onProgress?: Progress
}

/** The register and the officer; without them only the file itself is checked. */
export interface Register {
  deps: ImporDeps
  actor: Actor
}

/** `setara impor usulan FILE --uji`: checks and stores nothing. */
export async function checkUsulan(
  input: ImporUsulanInput,
  register: Register | null = null,
): Promise<ImporUsulanReport> {
  const kode_wilayah = register ? wilayahOf(register.actor) : ''
  const seen = await seeColumns(input, { ...input, kode_wilayah, tujuan: 'usulan' }, input.path)
  const susunan = input.acceptsColumns ? (seen?.guess.susunan ?? null) : null
  const own = { source: input.path, susunan }
  const check = await checkRecords({ ...input, ...own, ...(register && (await registerOf(register))) })
  if (check.penolakan) return refused(check.penolakan)
  const unread = input.acceptsColumns ? [] : tellUnread(seen)
  if (input.hasil?.toLowerCase().endsWith('.xlsx'))
    await writeResult(input.hasil, { ...input, records: check.records, masksOf: masksReader(check.keys) })
  else if (input.hasil !== undefined) await writeCodesCsv(input.hasil, check.keys)
  return {
    kode_keluar: 0,
    laporan: [...report(summarize(check.keys)), ...unread, 'Tidak ada yang disimpan (--uji).'],
  }
}

/** Columns that were left out, because they are recognised only by another name or by their content. */
function tellUnread(seen: Seen | null): string[] {
  if (!seen?.guess.isUnsure) return []
  const { susunan, clues } = seen.guess
  const left = susunan.kolom.filter((_, n) => clues[n] === 'nama_lain' || clues[n] === 'isi')
  if (left.length === 0) return []
  return [`Ada kolom lain yang dikenali: ${left.join(', ')}. Dengan --kolom-benar, kolom itu ikut dibaca.`]
}

/** `setara impor usulan FILE --petugas X`: checks and stores; continues an interrupted run. */
export async function imporUsulan(
  input: ImporUsulanInput,
  { deps, actor }: Register,
): Promise<ImporUsulanReport> {
  const run: ImporRun = { ...deps, act: (fn) => runAct(deps, actor, fn) }
  const begun = await runImpor(deps, actor, { ...input, chunks: readChunks(input.path) }, input.onProgress)
  const columns = await takeOrTellColumns(run, actor, begun, input.acceptsColumns)
  if (Array.isArray(columns)) return { kode_keluar: 2, laporan: columns }
  const impor = columns === begun ? begun : await resumeImpor(deps, actor, columns, input.onProgress)
  const penolakan = refusalOf(impor)
  if (penolakan) return refused(penolakan)
  if (input.hasil !== undefined) await writeResult(input.hasil, await openResult(run, impor))
  return { kode_keluar: 0, laporan: storedReport(impor) }
}

/** The import, ready to be checked; or what to say about its columns when nobody has confirmed them. */
export async function takeOrTellColumns(
  run: ImporRun,
  actor: Actor,
  impor: Impor,
  acceptsColumns = false,
): Promise<Impor | string[]> {
  if (impor.tahap !== 'disusun') return impor
  return acceptsColumns ? takeColumns(run, actor, impor) : tellColumns(run, impor)
}

async function registerOf({ deps, actor }: Register): Promise<Partial<CheckInput>> {
  return {
    stored: storedOf((fn) => runAct(deps, actor, fn), deps.keystore),
    isInScope: await runAct(deps, actor, async (act) => servedScopeOf(act)),
    kode_wilayah: wilayahOf(actor),
  }
}

/** Reads the codes of a check in file order; each requested range must come after the last one. */
function masksReader(keys: FileKeys) {
  const baris = keys.column('baris')
  let next = 0
  return async (_first: number, last: number): Promise<Map<number, number>> => {
    const masks = new Map<number, number>()
    for (; next < keys.count && (baris[next] ?? 0) <= last; next += 1)
      masks.set(baris[next] ?? 0, keys.mask(next))
    return masks
  }
}

export function refused({ pesan, langkah, kolom, baris }: Refusal): ImporUsulanReport {
  const place = [kolom && `kolom ${kolom}`, baris && `baris ${baris}`].filter(Boolean).join(', ')
  const where = place === '' ? '' : ` (${place})`
  return { kode_keluar: 2, laporan: [`${pesan}${where}`, langkah, 'Tidak ada yang disimpan.'] }
}

function report({ jumlah, ditolak, per_kode }: CheckSummary): string[] {
  const codes = Object.entries(per_kode).map(([kode, count]) => `  ${kode}: ${count}`)
  return [`${jumlah} baris dibaca, ${ditolak} belum bisa disimpan.`, ...codes]
}

function storedReport({
  impor_id,
  jumlah,
  jumlah_tersimpan,
  jumlah_diperbarui,
  jumlah_ditolak,
}: Impor): string[] {
  const diperbarui =
    jumlah_diperbarui > 0 ? `, ${jumlah_diperbarui} orang sudah diusulkan dan datanya diperbarui` : ''
  return [
    `${jumlah} baris dibaca, ${jumlah_tersimpan} usulan disimpan${diperbarui}, ${jumlah_ditolak} belum bisa disimpan.`,
    `Nomor impor: ${impor_id}. Mengirim berkas yang sama lagi tidak menyimpan dua kali.`,
  ]
}
