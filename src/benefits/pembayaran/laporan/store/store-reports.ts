import { sql } from 'kysely'
import type { Act } from '../../../../platform/audit/act.ts'
import { insertReturning } from '../../../../platform/db/insert-rows.ts'
import { SCOPE, withScope } from '../../../../platform/db/scopes.ts'
import { openedSubjectKey } from '../../../../platform/keys/keys-store.ts'
import type { Cell } from '../../../../platform/keys/keys.ts'
import { mapPaced } from '../../../../platform/lib/memory/pace.ts'
import { familyOn } from '../../payees/find-recipients.ts'
import { retractPayments, tellPayments } from '../../tell-payments.ts'
import type { Report, Outcome } from '../report-types.ts'
import { noteServed } from './note-served.ts'
import type { Sending } from '../sending.ts'
import { lockRemark, lockText } from '../../../../core/kepesertaan/payment-texts.ts'
import { changeRows } from '../../../../platform/db/stale/note-stale.ts'
import { meansFailed } from '../../meaning/meaning.ts'
import { formatMeaning } from '../../meaning/meaning-store.ts'

/** Stores decided reports, each once, and what follows from them: corrections, notes about who takes part, and messages. */
export async function storeReports(
  act: Act,
  decided: readonly Outcome[],
  sending: Sending,
): Promise<Outcome[]> {
  const outcomes: Outcome[][] = []
  const byRegency = Map.groupBy(decided, ({ placed }) => placed.report.one.kode_kabkota)
  for (const [kode_kabkota, matches] of byRegency) {
    const own = await insertMatches(act, matches, sending)
    const replaced = own.flatMap((one) => listReplaced(one, sending))
    if (replaced.length > 0)
      await withScope(act, SCOPE.correctReports, () =>
        changeRows(
          act.tx,
          'pembayaran',
          sql`update pembayaran set berlaku = false
          where kode_kabkota = ${kode_kabkota} and pembayaran_id = any (${replaced}::uuid[])`,
        ),
      )
    if (!sending.isTrial) {
      await retractPayments(act, kode_kabkota, replaced)
      await followReports(act, own, sending)
    }
    outcomes.push(own)
  }
  return outcomes.flat()
}

function listReplaced({ fate, rival, isOverriding }: Outcome, { isCorrection }: Sending): string[] {
  return (isCorrection || isOverriding) && fate === 'new'
    ? rival.map(({ pembayaran_id }) => pembayaran_id)
    : []
}

const WRITTEN: readonly Outcome['fate'][] = ['new', 'detail', 'mark']

/** A row whose id turns out to be stored under another holder is known. */
async function insertMatches(act: Act, matches: readonly Outcome[], sending: Sending): Promise<Outcome[]> {
  const due = matches.filter(({ fate }) => WRITTEN.includes(fate))
  const written = await insertReturning<{ pembayaran_id: string }>(
    act.tx,
    'pembayaran',
    await mapPaced(due, (one) => formatRow(act, one, sending)),
    'pembayaran_id',
    sql`do nothing`,
  )
  const ids = new Set(written.map(({ pembayaran_id }) => pembayaran_id))
  return matches.map((one) =>
    WRITTEN.includes(one.fate) && !ids.has(one.pembayaran_id) ? { ...one, fate: 'known', rival: [] } : one,
  )
}

export function collectorCell(pembayaran_id: string): Cell {
  return { table: 'pembayaran', column: 'pengambil_enc', id: pembayaran_id }
}

/** The first row of an insert names the columns of all. */
const NO_MEANING = { arti: null, arti_tanda: null, kata_id: null }

function formatRow(act: Act, match: Outcome, sending: Sending): object {
  const { pembayaran_id, ulangan, placed } = match
  const { row, one, whose, ditandai, collector } = placed.report
  const isFamily = placed.holder_id === whose.keluarga_id
  const replaced = listReplaced(match, sending)
  const remark = formatRemark(placed.report)
  const encrypt = (nama: string): Buffer =>
    act.keystore.encryptField(
      openedSubjectKey(act, one.individu_id ?? ''),
      collectorCell(pembayaran_id),
      nama,
    )
  return {
    pembayaran_id,
    program: row.program,
    periode: row.periode,
    keadaan: row.keadaan,
    tanggal: row.tanggal,
    tanggal_ragu: row.tanggal_ragu ?? null,
    jumlah: row.jumlah,
    lewat: row.lewat,
    jatuh_tempo: row.jatuh_tempo,
    jumlah_bulan: row.jumlah_bulan,
    baris: row.baris,
    individu_id: isFamily ? null : placed.holder_id,
    keluarga_id: isFamily ? placed.holder_id : null,
    disebut_id: one.individu_id,
    ulangan,
    ditandai: replaced.length > 0 && ditandai !== 'rekening_lain' ? 'ralat' : ditandai,
    meralat: replaced.length > 0 ? replaced : null,
    pengambil_id: collector && 'individu_id' in collector ? collector.individu_id : null,
    pengambil_enc: collector && 'nama' in collector ? encrypt(collector.nama) : null,
    putusan_susulan: meansFailed(row) ? 'menunggu' : null,
    nama_id: placed.report.nama_id ?? null,
    perlu_perintah: placed.report.needsOrder ?? true,
    berkas_id: sending.berkas_id,
    kiriman_id: sending.kiriman_id,
    mitra_id: sending.mitra_id,
    kode_kabkota: one.kode_kabkota,
    ...lockText(act, 'pembayaran', pembayaran_id, row.kata_pengirim),
    ...(row.arti ? formatMeaning(act, pembayaran_id, row.kata_pengirim ?? '', row.arti) : NO_MEANING),
    ...(row.keadaan === 'dibayar' && remark && lockRemark(act, pembayaran_id, remark)),
  }
}

/** The account may be a stranger's, whose erasure would not find it here. */
const DIGITS_KEPT = 4

function formatRemark({ row, ditandai }: Report): string {
  const account = ditandai === 'rekening_lain' && `Rekening tujuan: …${row.rekening?.slice(-DIGITS_KEPT)}`
  return [account, row.keterangan].filter(Boolean).join('; ')
}

async function followReports(act: Act, outcomes: readonly Outcome[], { berkas_id }: Sending): Promise<void> {
  const counted = outcomes.filter(
    ({ fate, placed }) => fate !== 'reversed' && !placed.report.doubt && !placed.isApart,
  )
  const sealed = Map.groupBy(counted, ({ placed }) => placed.report.one.isSealed)
  await noteServed(act, berkas_id, sealed.get(false) ?? [])
  const news = outcomes
    .filter(({ fate }) => fate === 'new' || fate === 'detail')
    .filter(({ placed }) => placed.report.ditandai !== 'rekening_lain')
    .map(({ placed: { report, payee, isApart } }) => {
      const { row, one, whose } = report
      return {
        program: row.program,
        periode: row.periode,
        kode_kabkota: one.kode_kabkota,
        keadaan: row.keadaan,
        tanggal: row.tanggal,
        pemilik_id: (isApart ? one.individu_id : (whose.individu_id ?? whose.keluarga_id)) ?? '',
        individu_id: (payee ?? one).individu_id,
        keluarga_id: familyOn(one, row.tanggal),
        isSealed: one.isSealed || payee !== undefined,
      }
    })
  await withScope(act, SCOPE.protected, async () => {
    await noteServed(act, berkas_id, sealed.get(true) ?? [])
    await tellPayments(act, news)
  })
}
