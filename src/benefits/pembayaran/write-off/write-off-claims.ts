import type { Act } from '../../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { holderOf } from '../../../core/kepesertaan/hak/entries.ts'
import { findWithoutOrder } from '../../../core/kepesertaan/perintah/order-store.ts'
import { listMonthsFrom, listPeriod } from '../../../core/aturan/owed-months.ts'
import { byTime, type StoredReport } from '../laporan/stored-reports.ts'
import type { Claim } from '../susulan/claims.ts'
import { findHandedOver } from '../susulan/unordered.ts'
import { sumLost } from '../susulan/settle.ts'
import { meansUncollected, meansUndelivered } from '../meaning/meaning.ts'
import { findDecidedWriteOffs, findDiedOut, type UnpaidPlace, type WriteOffCause } from './find-write-offs.ts'

type Ledger = Record<'kode_kabkota' | 'program', string>

/** Takes what is no longer owed off these settled claims, so that no list, task or page has it as outstanding. */
export async function writeOffClaims(act: Act, ledger: Ledger, claims: readonly Claim[]): Promise<void> {
  const places = claims.filter(mayLapse).map(describeClaim)
  if (places.length === 0) return
  await withScope(act, SCOPE.reconciliation, async () => {
    const decided = await findDecidedWriteOffs(act, ledger, places)
    const unpaid = places.filter(({ claim }) => claim.outstanding !== 0 && !claim.unordered?.held)
    const diedOut = await findDiedOut(act, { ...ledger, isLocal: false }, unpaid)
    const lists = diedOut.size > 0 ? await findHandedOver(act, ledger) : []
    for (const [periode, own] of Map.groupBy(
      new Set([...decided.keys(), ...diedOut.keys()]),
      (one) => one.periode,
    )) {
      const unordered = await findWithoutOrder(
        act,
        { ...ledger, periode },
        own.map(({ claim }) => claim),
      )
      for (const place of own) {
        const { claim } = place
        const isSent = claim.isLine ? !unordered.has(claim.tempat_id) : Boolean(claim.keluar?.berkas_id)
        // until a list has left without her, the bank may pay by one from elsewhere
        const mayBePaid = isSent || (claim.isLine === true && !lists.some((list) => isListOf(list, claim)))
        for (const cause of [decided.get(place), diedOut.get(place)])
          if (cause && !claim.writeOff) applyWriteOff(claim, cause, { isSent, mayBePaid })
      }
    }
  })
}

function isListOf({ periode, wilayah }: { periode: string; wilayah: string }, claim: Claim): boolean {
  return listPeriod(claim.program, claim.periode).includes(periode) && claim.kode_desa.startsWith(wilayah)
}

/** A paid one too: it may have been written off before. */
function mayLapse({ owed, keluar }: Claim): boolean {
  return owed !== 0 && keluar?.lewat !== 'pindah'
}

function describeClaim(claim: Claim): UnpaidPlace & { claim: Claim } {
  const { program, periode, tempat_id, isPersonal, place } = claim
  return {
    claim,
    periode: listPeriod(program, periode)[0] ?? periode,
    keys: [holderOf(isPersonal, claim), tempat_id],
    payees: [claim.individu_id, place.individu_id],
    families: [claim.keluarga_id, place.keluarga_id],
  }
}

function applyWriteOff(
  claim: Claim,
  cause: WriteOffCause,
  { isSent, mayBePaid }: Record<'isSent' | 'mayBePaid', boolean>,
): void {
  const { outstanding, failure } = claim
  const last = findLastReport(claim)
  const most = cause.answer ? limitByAnswer(claim, cause) : limitByDeath(claim, mayBePaid, last)
  const later = claim.shares.filter(({ keadaan, waktu }) => keadaan === 'dibayar' && waktu > cause.waktu)
  const paid = cause.answer
    ? Math.min(
        claim.paid - claim.returned,
        sumBy(later, (one) => one.jumlah ?? 0),
      )
    : 0
  const unpaid = outstanding ?? failure?.jumlah ?? 0
  const jumlah = Math.min(unpaid + paid, most)
  if (most === 0 || (jumlah === 0 && outstanding !== null)) return
  const isUnreturned = meansUncollected(last) || (isSent && !failure && !meansUndelivered(last))
  const paidSince = Math.max(jumlah - unpaid, 0)
  claim.writeOff = { ...cause, jumlah, paidSince, isUnreturned: isUnreturned && paidSince === 0, failure }
  claim.outstanding = outstanding === null ? 0 : Math.max(outstanding - jumlah, 0)
  // what has failed since the answer is still to be decided
  const stillFailed = Math.min((failure?.jumlah ?? 0) - jumlah, claim.outstanding)
  claim.failure = failure && stillFailed > 0 ? { ...failure, jumlah: stillFailed, isWhole: false } : undefined
}

/** An answer covers no arrear that was granted after it. A withheld line is the same debt as before. */
function limitByAnswer(claim: Claim, { answer, waktu }: WriteOffCause): number {
  if (!answer || (!claim.isLine && claim.sebab !== 'ditahan' && claim.waktu > waktu)) return 0
  if (answer.jenis !== 'gagal') return Infinity
  const failures = claim.shares.filter((one) => one.putusan === 'menunggu' && one.waktu <= answer.sampai)
  return sumLost(failures.map((one) => ({ ...one, left: one.jumlah ?? Infinity })))
}

/** She may have collected in her lifetime what went out and was never reported. */
function limitByDeath({ failure }: Claim, mayBePaid: boolean, last: StoredReport | undefined): number {
  if (meansUncollected(last)) return Infinity
  if (failure) return failure.jumlah ?? Infinity
  return !mayBePaid || meansUndelivered(last) ? Infinity : 0
}

/** The newest word on its month. Of an arrear, only since it left. */
function findLastReport(claim: Claim): StoredReport | undefined {
  const { program, periode, keluar, isLine } = claim
  if (!isLine && !keluar?.berkas_id) return undefined
  const since = new Date(keluar?.waktu ?? 0)
  const monthsOf = (one: StoredReport): readonly string[] =>
    one.months === null ? listPeriod(program, one.periode) : listMonthsFrom(one.periode, one.months)
  return [keluar ?? claim, claim]
    .flatMap((one) => [holderOf(claim.isPersonal, one), one.individu_id])
    .flatMap((id) => claim.reports.get(id) ?? [])
    .filter((one) => one.waktu >= since && one.putusan !== 'terutang' && monthsOf(one).includes(periode))
    .toSorted(byTime)
    .at(-1)
}
