import { randomUUID } from 'node:crypto'
import { type Act, runAct, runBulkAct } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { keepSubjectKeys } from '../../platform/keys/keys-store.ts'
import { rememberBlindIndex } from '../../platform/keys/remember-blind-index.ts'
import type { FileSource } from '../../platform/lib/formats/csv/csv-file.ts'
import type { TableAnswers } from '../../platform/lib/formats/table/table-question.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { dateOf } from '../../core/periode/wib.ts'
import { usulan } from '../usulan/public.ts'
import { servedScopeOf } from '../../core/wilayah/scope.ts'
import { checkRecords, summarize } from './check/check-usulan-file.ts'
import { BIT, NOT_STORED } from './read/values/codes.ts'
import type { RelationCodes } from '../../core/penduduk/cells/code-tables.ts'
import { withoutQuotes } from './check/guard.ts'
import type { FileKeys } from './check/file-keys.ts'
import { type ImporDeps, type ImporRun, openKept } from './store/impor-run.ts'
import {
  beginImpor,
  getImpor,
  type Impor,
  isListOfGone,
  lockImpor,
  markChecked,
  markDone,
  markRefused,
  markStuck,
  noteRead,
} from './store/impor-store.ts'
import type { CheckCounts, Tujuan } from './check/check-types.ts'
import { enqueueRecipients } from './register/list-recipients.ts'
import { openRegisterAnomali, recheckAll } from './register/register-anomali.ts'
import { kabkotaOf, wilayahOf } from '../../core/wilayah/own-office.ts'
import { type Refusal, refuse } from './read/refusal.ts'
import { checkDesil } from './register/check-desil.ts'
import { READING } from './mend/earlier-reading.ts'
import { saveCodes } from './store/save-codes.ts'
import { storeRecords } from './store-records.ts'
import { storedOf } from './store/stored-store.ts'
import type { Account } from './account/account.ts'
import { saveAccount } from './account/account-store.ts'
import type { Said } from './susunan/propose-susunan.ts'
import { saveSusunan } from './susunan/susunan-store.ts'
import { settleChecked, type Settled, settleSusunan } from './susunan/settle-susunan.ts'
import { compareFile } from './compare/compare-file.ts'
import { isGone } from './mend/settle-left.ts'
import { replaceHeld } from './store/held-files.ts'
import { compareReadings, withdrawAttempts } from './store/replace-readings.ts'
import { saveAbsent } from './compare/beda-store.ts'
import { findAbsences } from './compare/find-absent.ts'
import { groupSecondCards } from './compare/group-second-cards.ts'
import { openCards } from './store/given-cards.ts'
import { placeRegistered } from './susunan/find-homes.ts'
import { dropSecretRows } from './drop-secret-rows.ts'

export interface ImporInput {
  /** The file's bytes; the stream is read once. */
  chunks: AsyncIterable<Buffer>
  nama_berkas: string
  /** The date of the check; by default today in Jakarta. A later run of the same file keeps the first date. */
  tanggal?: string | undefined
  kamus?: RelationCodes | undefined
  /** What the file is for; by default proposals. */
  tujuan?: Tujuan
  asal?: string
  terdaftar_sejak?: string | null
  /** How the sender wants it read. The same bytes with other wishes are another import. */
  said?: Said | undefined
  /** Its program takes the columns as they are recognised, when the file has other names. */
  acceptsColumns?: boolean | undefined
  /** A person sends it on a page. */
  lewat_halaman?: boolean | null
  /** The row that this file corrects. */
  mengganti?: { mengganti_id: string; mengganti_baris: number }
}

/** Called with the progress of storing. `isStalled`: it has waited long for a lock, and tries again. */
export type Progress = (kursor: number, jumlah: number, isStalled?: boolean) => void

/** Officers who may bring an existing register in. */
export const REGISTER_ROLES: readonly string[] = ['admin_kabkota', 'pusdatin']

/** Only officers who may submit a proposal may import proposals, because an import submits many. */
export function mayImport({ petugas_id, peran }: Actor, tujuan: Tujuan = 'usulan'): boolean {
  if (tujuan !== 'usulan') return petugas_id !== null && REGISTER_ROLES.includes(peran)
  return (
    petugas_id !== null &&
    usulan.steps.some((step) => step.tindakan === 'submitUsulan' && step.peran === peran)
  )
}

/**
 * Imports a file of proposals: first checks the whole file, then stores it in batches, each with the new cursor in
 * one transaction. Idempotent: the same file from the same officer is the same import. After a crash it continues;
 * after the end nothing changes. Rows that are refused, duplicate or outside the officer's region are only in the
 * result.
 */
export async function runImpor(
  deps: ImporDeps,
  actor: Actor,
  input: ImporInput,
  onProgress?: Progress,
): Promise<Impor> {
  const { impor } = await receiveImpor(deps, actor, input)
  return resumeImpor(deps, actor, impor, onProgress)
}

/** Stores a file, and decides how it is read. */
export async function receiveImpor(deps: ImporDeps, actor: Actor, input: ImporInput): Promise<Settled> {
  const run: ImporRun = { ...deps, act: (fn) => runBulkAct(deps, actor, fn) }
  const { said = {}, acceptsColumns, lewat_halaman } = input
  const begun = await startImpor(deps, actor, input)
  return settleSusunan(run, begun, await openKept(run, begun), {
    said,
    acceptsColumns,
    canAsk: Boolean(lewat_halaman),
  })
}

/** Stores the encrypted file and the row of the import. From then on, the import can be resumed. */
export async function startImpor(deps: ImporDeps, actor: Actor, input: ImporInput): Promise<Impor> {
  const { petugas_id, peran } = actor
  if (petugas_id === null) throw new Problem('sesi.tidak_ada')
  const { tujuan = 'usulan', asal = null, terdaftar_sejak = null } = input
  const mayList = terdaftar_sejak === null || peran === 'pusdatin'
  if (!mayImport(actor, tujuan) || !mayList) throw new Problem('sesi.peran_salah')
  const impor_id = randomUUID()
  // erasure replaces the file's key, and the import's own goes on opening its audit entries
  const kunci_id = randomUUID()
  const [made, ofFile] = deps.keystore.newSubjectKeys(2)
  if (!made || !ofFile) throw new Error('no key was made')
  const hash = await deps.files.keep(impor_id, ofFile.key, input.chunks)
  // the same file may be sent for another purpose
  const sidik = (tujuan === 'usulan' ? '' : `${tujuan}/`) + hash.toString('hex')
  const kode_kabkota = kabkotaOf(actor)
  const { said = {} } = input
  const begin = (act: Act, wishes: string) =>
    beginImpor(act, {
      ...{ impor_id, petugas_id, peran, kode_kabkota, kode_wilayah: wilayahOf(actor) },
      sidik_bi: deps.keystore.blindIndex('berkas', READING + sidik + wishes),
      kunci_id,
      lewat_halaman: input.lewat_halaman ?? false,
      sidik_lama: deps.keystore.blindIndex('berkas', sidik),
      ...{ tujuan, asal, terdaftar_sejak },
      ...{ nama_berkas: input.nama_berkas, kamus: input.kamus ?? 'siak' },
      tanggal: input.tanggal ?? dateOf(act.now),
      ...{ mengganti_id: null, mengganti_baris: null, ...input.mengganti },
    })
  const impor = await runAct(deps, actor, async (act) => {
    const first = await begin(act, tellSaid(said))
    const begun = takesAnswers(await openCards(act, first), said)
      ? first
      : await begin(act, JSON.stringify([said]))
    if (begun.impor_id === impor_id)
      await keepSubjectKeys(act, [
        { ...made, subject_id: impor_id, kode_kabkota },
        { ...ofFile, subject_id: kunci_id, kode_kabkota },
      ])
    return begun
  })
  if (impor.impor_id !== impor_id) await deps.files.remove(impor_id)
  return impor
}

/** Answers go to the import that asked for them. Only those that choose a part of the file make it another import. */
function tellSaid({ jawaban: { lembar, tersembunyi } = {}, ...others }: Said): string {
  const wishes = JSON.stringify({ ...others, jawaban: (lembar ?? tersembunyi) && { lembar, tersembunyi } })
  return wishes === '{}' ? '' : wishes
}

/** An import that was read with other answers can't take these any more. */
function takesAnswers({ tahap, susunan, kamus }: Impor, { jawaban = {} }: Said): boolean {
  if (tahap === 'disusun' || susunan === null) return true
  const given: TableAnswers = { ...susunan.jawaban, kamus }
  // a default that was taken for a held file is not its sender's word
  const taken = (susunan.ditahan && susunan.terlewat) || []
  return Object.entries(jawaban).every(
    ([parameter, nilai]) => given[parameter] === nilai && !taken.includes(parameter),
  )
}

/** Continues an import from the stored file: after an upload, or after a crash. */
export async function resumeImpor(
  given: ImporDeps,
  actor: Actor,
  begun: Impor,
  onProgress?: Progress,
): Promise<Impor> {
  const deps = { ...given, keystore: rememberBlindIndex(given.keystore) }
  const run: ImporRun = { ...deps, act: (fn) => runBulkAct(deps, actor, fn) }
  try {
    return await takeSteps(run, actor, begun, await openKept(run, begun), onProgress)
  } catch (error) {
    // without the database it can't be noted, and the first error says more
    await run.act((act) => markStuck(act, begun)).catch(() => {})
    throw error
  }
}

async function takeSteps(
  run: ImporRun,
  actor: Actor,
  begun: Impor,
  sent: FileSource,
  onProgress?: Progress,
): Promise<Impor> {
  const reread = () => run.act((act) => getImpor(act, begun.impor_id))
  const { impor: settled } = await settleSusunan(run, begun, sent)
  if (settled.tahap === 'disusun') return settled
  const source = settled.tahap === 'diperiksa' ? await dropSecretRows(run, settled, sent) : sent
  if (settled.tahap === 'diperiksa') await checkStep(run, actor, settled, source)
  const checked = await reread()
  if (checked.tahap === 'ditinjau' || checked.tahap === 'disusun') return checked
  await storeRecords(run, checked, source, onProgress)
  const replaced = await compareReadings(run, checked, source)
  const absences = await findAbsences(run, checked, source)
  await run.act(async (act) => {
    if (!(await markDone(act, begun))) return
    for (const [earlier, how] of replaced) await replaceHeld(act, earlier, how)
    await withdrawAttempts(act, checked)
    await recordDone(act, begun)
    if (begun.tujuan !== 'register') return
    await openRegisterAnomali(act, checked)
    await groupSecondCards(act, begun.impor_id)
    await saveAbsent(act, checked, absences)
    await enqueueRecipients(act, begun.impor_id, begun.kode_kabkota)
  })
  const done = await reread()
  // it may have completed the people of an earlier register; the nation's findings wait for the nightly job
  if (done.tujuan === 'register' && done.jumlah_diperbarui > 0 && actor.kabkota !== '*')
    await recheckAll((fn) => run.act(fn))
  return done
}

async function checkStep(
  run: ImporRun,
  actor: Actor,
  sent: Impor,
  source: FileSource,
  mayRepeat = true,
): Promise<void> {
  let impor = await placeRegistered(run, sent, source)
  const check = await checkRecords({
    ...{ source, tanggal: impor.tanggal, kamus: impor.kamus, wilayah: run.wilayah },
    stored: storedOf((fn) => run.act(fn), run.keystore),
    isInScope: await run.act(async ({ layanan }) => servedScopeOf({ actor, layanan })),
    kode_wilayah: impor.kode_wilayah,
    susunan: impor.susunan ?? (impor.mengganti_id === null ? undefined : null),
    tujuan: impor.tujuan,
    compare: (keys) => compareFile(run, impor, source, keys),
    onRead: tellRead(run, impor),
    async onRevised(revised) {
      impor = { ...sent, susunan: revised }
      await run.act((act) => saveSusunan(act, sent, { susunan: revised, kamus: sent.kamus }, 'diperiksa'))
    },
  })
  if (check.penolakan) {
    await run.act((act) => markRefused(act, impor, check.penolakan))
    return
  }
  const { keys, account } = check
  const next = await settleChecked(run, impor, source, { account, mayRepeat })
  if (!next) return saveCheck(run, impor, check, await countRecords(run, impor, source, keys))
  await run.act(async (act) => {
    if (next.tahap === 'disusun') await saveAccount(act, impor, account)
    await saveSusunan(act, impor, next, next.tahap)
  })
  if (next.tahap === 'diperiksa') await checkStep(run, actor, { ...impor, ...next }, source, false)
}

/** After so many records, the page of the import says how far the check is. */
const TOLD_EVERY = 10_000

function tellRead(run: ImporRun, impor: Impor): (count: number) => Promise<void> {
  let told = 0
  return async (count) => {
    if (count < told + TOLD_EVERY) return
    told = count
    await run.act((act) => noteRead(act, impor, count))
  }
}

/** Of an existing register each record is counted once: as new, as known, or as refused. */
async function countRecords(
  run: ImporRun,
  impor: Impor,
  source: FileSource,
  keys: FileKeys,
): Promise<CheckCounts> {
  if (impor.tujuan === 'desil') return checkDesil(run, impor, source, keys)
  const counts = summarize(keys, impor.tujuan === 'register' ? NOT_STORED : undefined)
  if (!isListOfGone(impor)) return counts
  const gone = keys
    .column('mask')
    .filter((bits, i) => (bits & NOT_STORED) === BIT.BUKAN_PENDUDUK && isGone({ mask: keys.mask(i) }))
  return { ...counts, ditolak: counts.ditolak - gone.length }
}

/**
 * Saves all codes and the new stage in one transaction, so that after a crash there is either no check or a complete
 * one.
 */
async function saveCheck(
  run: ImporRun,
  impor: Impor,
  { keys, account }: { keys: FileKeys; account: Account },
  counts: CheckCounts,
): Promise<void> {
  await run.act(async (act) => {
    if ((await lockImpor(act, impor)).tahap !== 'diperiksa') return
    await saveCodes(act, impor, keys)
    const leftOut = account.leftOut && { ...account.leftOut, rows: [] }
    await saveAccount(act, impor, {
      ...account,
      leftOut,
      unread: undefined,
      doubts: account.doubts && withoutQuotes(account.doubts),
    })
    await markChecked(act, impor, counts)
  })
}

async function recordDone(act: Act, { impor_id, kode_kabkota, sidik_bi }: Impor): Promise<void> {
  const { jumlah, jumlah_tersimpan, jumlah_diperbarui, jumlah_ditolak } = await getImpor(act, impor_id)
  await recordAudit(act, {
    ...{ jenis: 'impor.finish', kode_kabkota, subject_id: null },
    isi: {
      sidik: sidik_bi.toString('hex'),
      ...{ jumlah, jumlah_tersimpan, jumlah_diperbarui, jumlah_ditolak },
    },
  })
}

/** The reason why the whole file was refused, as text; null when it was not. */
export function refusalOf({
  penolakan,
  penolakan_kolom,
  penolakan_baris,
  penolakan_teks,
}: Impor): Refusal | null {
  if (penolakan === null) return null
  const refusal = refuse(penolakan, {
    ...(penolakan_kolom !== null && { kolom: penolakan_kolom }),
    ...(penolakan_baris !== null && { baris: penolakan_baris }),
  })
  return { ...refusal, ...penolakan_teks }
}
