import { runAct, runBulkAct } from '../../platform/audit/act.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { readChunks } from '../../platform/lib/formats/csv/csv-file.ts'
import { servedScopeOf } from '../../core/wilayah/scope.ts'
import type { WilayahList } from '../../core/wilayah/wilayah.ts'
import { type CheckInput, type CheckSummary, checkRecords, summarize } from './check/check-usulan-file.ts'
import type { FileKeys } from './check/file-keys.ts'
import { tellImpor } from './account/tell-account.ts'
import { listDoorLayouts } from '../../core/table/office-layout.ts'
import { kabkotaOf, wilayahOf } from '../../core/wilayah/own-office.ts'
import { linesOfRalat } from './mend/tell-ralat.ts'
import { openResult } from './result-store.ts'
import type { ImporDeps, ImporRun } from './store/impor-run.ts'
import type { Impor } from './store/impor-store.ts'
import type { RelationCodes } from '../../core/penduduk/cells/code-tables.ts'
import { type Refusal, tellRefusal } from './read/refusal.ts'
import { type ImporInput, type Progress, receiveImpor, refusalOf, resumeImpor } from './run-impor.ts'
import { storedOf } from './store/stored-store.ts'
import { type Asked, askSheet, describeAsked, findAsked } from './susunan/answer-program.ts'
import type { Asking } from './susunan/doubt.ts'
import type { Settled } from './susunan/settle-susunan.ts'
import type { Waiting } from './account/survey-file.ts'
import { readSheet, readUnregistered } from './sheet/read-sheet.ts'
import { proposeSusunan, type Said } from './susunan/propose-susunan.ts'
import {
  tellFamilies,
  tellOpen,
  tellQuestion,
  tellWarnings,
  tellWays,
  withoutPeople,
} from './susunan/tell-plan.ts'
import { isReadable } from '../../core/table/vocabulary/column-names.ts'
import { writeResult } from './write-result.ts'
import { writeCodesCsv } from './check/write-codes-csv.ts'
import { linesOfDifferences } from './compare/open-differences.ts'
import { openAccount } from './account/account-store.ts'
import { knownFinder } from './susunan/keep-mapping.ts'

/** The output of a command and its exit code: 0, or 2 when the whole file is refused. */
export interface ImporUsulanReport {
  kode_keluar: 0 | 2
  laporan: string[]
  /** For `--json`: the columns and questions of a file that waits, or that was only checked. */
  asked?: ReturnType<typeof describeAsked>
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
  said?: Said
  /** The output goes to a terminal, so it may name people. */
  isTerminal?: boolean
  onProgress?: Progress
}

/** The register and the officer; without them only the file itself is checked. */
export interface Register {
  deps: ImporDeps
  actor: Actor
}

/** `setara impor usulan FILE --uji`: reads and checks the file as storing does, and stores nothing. */
export async function checkUsulan(
  input: ImporUsulanInput,
  register: Register | null = null,
): Promise<ImporUsulanReport> {
  const { path: source, wilayah } = input
  const kode_wilayah = register ? wilayahOf(register.actor) : ''
  const findKnown = register
    ? knownFinder(runOf(register), { kode_wilayah, kode_kabkota: kabkotaOf(register.actor) })
    : undefined
  const layouts = register ? await runOf(register).act((act) => listDoorLayouts(act, 'usulan')) : []
  const plan = await proposeSusunan(source, { ...input, layouts, kode_wilayah, tujuan: 'usulan', findKnown })
  const asked = plan && askSheet(await readUnstored(plan, input, register))
  if (asked && !isReadable(asked.waiting.susunan.kolom))
    return reportAsked(asked, { ...input, tujuan: 'usulan' })
  const { susunan, kamus = input.kamus, families = [] } = asked?.waiting ?? {}
  const check = await checkRecords({
    ...input,
    source,
    susunan,
    kamus,
    ...(register && (await registerOf(register))),
  })
  if (check.penolakan) return refused(check.penolakan)
  const { keys, records, account } = check
  if (input.hasil?.toLowerCase().endsWith('.xlsx'))
    await writeResult(input.hasil, {
      ...input,
      kamus,
      records,
      jumlah: keys.count,
      masksOf: masksReader(keys),
    })
  else if (input.hasil !== undefined) await writeCodesCsv(input.hasil, keys)
  const laporan = [
    ...report(summarize(keys)),
    ...tellImpor(account, { susunan: susunan ?? null, tujuan: 'usulan', wilayah }),
    ...tellWarnings(asked, input),
    ...tellFamilies(families, input),
    ...tellWays(account),
  ]
  const open = asked ? tellOpen(asked, input) : []
  if (open.length > 0) laporan.push('Berkas ini baru disimpan bila pertanyaan berikut dijawab.', ...open)
  if (!register) laporan.push('Tanpa --petugas, wilayah tugas dan isi register tidak ikut diperiksa.')
  laporan.push('Tidak ada yang disimpan (--uji).')
  return { kode_keluar: 0, laporan, ...(asked && { asked: describeQuietly(asked, input) }) }
}

function readUnstored(
  plan: Waiting,
  { tanggal, kamus, wilayah }: ImporUsulanInput,
  register: Register | null,
): Promise<Asking> {
  const sender = { tujuan: 'usulan', tanggal, kamus } as const
  if (!register) return readUnregistered({ ...sender, wilayah, kode_wilayah: '' }, plan)
  const unstored = {
    tahap: 'disusun',
    kursor: 0,
    sidik_bi: Buffer.alloc(32),
    mengganti_id: null,
    mengganti_baris: null,
  } as const
  return readSheet(runOf(register), { ...sender, ...unstored, kode_wilayah: wilayahOf(register.actor) }, plan)
}

/** `setara impor usulan FILE --petugas X`: checks and stores; continues an interrupted run. */
export async function imporUsulan(input: ImporUsulanInput, register: Register): Promise<ImporUsulanReport> {
  const run = runOf(register)
  const { impor, asked } = await sendFile(input, register)
  if (asked && impor.tahap === 'disusun') return reportAsked(asked, { ...input, tujuan: 'usulan' })
  const penolakan = refusalOf(impor)
  if (penolakan) return refused(penolakan)
  if (input.hasil !== undefined) await writeResult(input.hasil, await openResult(run, impor))
  return {
    kode_keluar: 0,
    laporan: [
      ...storedReport(impor),
      ...(await reportAccount(run, { impor, asked }, input)),
      ...(await linesOfDifferences(run, impor, input.isTerminal)),
      ...(await linesOfRalat(run, impor)),
    ],
  }
}

function runOf({ deps, actor }: Register): ImporRun {
  return { ...deps, act: (fn) => runBulkAct(deps, actor, fn) }
}

/** Takes a file as far as it goes without anybody. It may wait for answers, before its check or after it. */
export async function sendFile(
  input: ImporUsulanInput & Pick<ImporInput, 'tujuan' | 'asal' | 'terdaftar_sejak'>,
  register: Register,
): Promise<Settled> {
  const { deps, actor } = register
  const sent = await receiveImpor(deps, actor, { ...input, chunks: readChunks(input.path) })
  if (sent.asked && sent.impor.tahap === 'disusun') return sent
  const impor = await resumeImpor(deps, actor, sent.impor, input.onProgress)
  return { impor, asked: impor.tahap === 'disusun' ? await findAsked(runOf(register), impor) : sent.asked }
}

export function reportAsked(asked: Asked, input: ImporUsulanInput & { tujuan: string }): ImporUsulanReport {
  return { kode_keluar: 2, laporan: tellQuestion(asked, input), asked: describeQuietly(asked, input) }
}

function describeQuietly(asked: Asked, input: ImporUsulanInput) {
  return describeAsked({ ...asked, questions: withoutPeople(asked, input) })
}

/** The account of a checked file, the sheet's warnings, and the options that would change it. */
export async function reportAccount(
  run: ImporRun,
  { impor, asked }: Settled,
  input: ImporUsulanInput,
): Promise<string[]> {
  const { account, told } = await openAccount(run, impor)
  return account ? [...told, ...tellWarnings(asked, input), ...tellWays(account)] : []
}

async function registerOf({ deps, actor }: Register): Promise<Partial<CheckInput>> {
  return {
    stored: storedOf((fn) => runBulkAct(deps, actor, fn), deps.keystore),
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

export function refused(penolakan: Refusal): ImporUsulanReport {
  return { kode_keluar: 2, laporan: [tellRefusal(penolakan), penolakan.langkah, 'Tidak ada yang disimpan.'] }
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
