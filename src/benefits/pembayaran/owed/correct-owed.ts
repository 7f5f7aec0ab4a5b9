import { MONTHS_IN } from '../../../core/aturan/owed-months.ts'
import { enqueueArrears, oweArrears } from '../../../core/kepesertaan/hak/arrears.ts'
import { type OwedDecision, recordOwedDecision } from '../../../core/kepesertaan/hak/owed-decisions.ts'
import { holdLists } from '../../../core/kepesertaan/lock-lists.ts'
import { findSentOrders, lockOrders } from '../../../core/kepesertaan/perintah/order-store.ts'
import type { Proposer } from '../../../core/perkara/act.ts'
import { requireTanda } from '../../../core/petugas/tanda-kunci.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { findPerson, findRecordBulk, type Person } from '../../../records/individu/public.ts'
import { readPrograms } from '../../program/public.ts'
import { lockReports } from '../laporan/sending.ts'
import { perOf } from '../payees/price-lines.ts'
import { refreshTotals } from '../reconcile/recount.ts'
import type { Scheme } from '../reconcile/scheme.ts'
import { tellLivingPayees } from '../tell-local-aid.ts'
import { divideOwed, hasSentSince } from './divide-owed.ts'
import { findOwedPeriod, type OwedPeriod } from './find-owed-period.ts'

/** The `jenis_temuan` by which officers say that what is owed is wrong. No line has such a finding. */
export const OWED_IS_WRONG = 'hak_keliru'

/** The roles that propose and confirm it. */
export const CORRECT_OWED: readonly string[] = ['verifikator', 'kepala_opd']

interface Asked {
  peristiwa_id: string
  periode: string
  jawaban_temuan: string
  individu_id?: string
  rupiah_hak?: number
}

/** For the first officer. Problems: masukan.tidak_sah, individu.tidak_ada, petugas.perlu_tanda. */
export async function checkOwedCorrection(act: Act, scheme: Scheme, asked: Asked): Promise<void> {
  if (scheme.anggaran) throw refuse('program', 'galat.hak_setempat')
  if (asked.individu_id === undefined) throw refuse('individu_id', 'galat.required')
  await getOwedPeriod(act, scheme, asked, await findPerson(act, asked.individu_id))
  await requireSigned(act, asked)
}

/** For the second officer, who need not be in a sealed payee's team and then learns no name. Problems as above. */
export async function correctOwed(
  act: Act,
  scheme: Scheme,
  asked: Asked,
  first: Proposer | null,
): Promise<void> {
  const { petugas_id } = act.actor
  if (!first || !petugas_id) throw new Error('proposed by nobody')
  await requireSigned(act, asked)
  const { kode_kabkota, program } = scheme
  // until the commit no report arrives and no row leaves
  await lockReports(act, kode_kabkota)
  await holdLists(act, kode_kabkota)
  await lockOrders(act, scheme)
  const [person] = await findRecordBulk(act, [asked.individu_id ?? ''])
  if (!person) throw new Problem('individu.tidak_ada')
  const place = await getOwedPeriod(act, scheme, asked, person)
  const { tempat_id, keluarga_id, individu_id, period, decisions } = place
  const batal = asked.jawaban_temuan === 'dibuka'
  const standing = listStandingDecisions(decisions)
  const semula = standing[0] ? standing[0].semula : place.owed
  const nilai = batal ? await findRestored(act, standing, place) : (asked.rupiah_hak ?? null)
  const { pokok, rise } = nilai === null ? { pokok: null, rise: 0 } : divideOwed(act, place, nilai)
  const isi = { putusan_id: asked.peristiwa_id, program, periode: period.periode, batal }
  await recordOwedDecision(act, {
    ...isi,
    tempat_id,
    keluarga_id,
    individu_id,
    nomor: (decisions.at(-1)?.nomor ?? 0) + 1,
    bulan: place.months,
    nilai,
    pokok,
    semula,
    petugas_pertama: first.petugas_id,
    petugas_id,
    waktu: act.now,
    kode_kabkota,
  })
  if (rise > 0) await oweRise(act, scheme, place, asked.peristiwa_id, rise)
  await recordAudit(act, { jenis: 'pembayaran.correct_hak', kode_kabkota, subject_id: null, isi })
  const payee = place.claims.at(-1)?.place.individu_id ?? individu_id
  await tellLivingPayees(act, kode_kabkota, [payee], 'jumlah.ralat')
  await refreshTotals(act, scheme, period.months)
}

/** The corrections since the last undoing. */
export function listStandingDecisions(decisions: readonly OwedDecision[]): OwedDecision[] {
  return decisions.slice(decisions.findLastIndex(({ batal }) => batal) + 1)
}

/** Only this answer of the act moves money that no finding names, so only it needs the passkey. */
function requireSigned(act: Act, asked: Asked): Promise<void> {
  const content = { ...asked, tindakan: 'resolveTemuan' }
  return requireTanda(act, content)
}

async function getOwedPeriod(act: Act, scheme: Scheme, asked: Asked, person: Person): Promise<OwedPeriod> {
  const { jawaban_temuan, rupiah_hak } = asked
  const place = await findOwedPeriod(act, scheme, asked.periode, person)
  if (!place) throw refuse('periode', 'galat.tanpa_hak_tahap')
  if (place.isWrittenOff) throw refuse('periode', 'galat.hak_gugur')
  if (jawaban_temuan === 'dibuka') {
    if (listStandingDecisions(place.decisions).length === 0)
      throw refuse('jawaban_temuan', 'galat.tanpa_ralat_hak')
    if (rupiah_hak !== undefined) throw refuse('rupiah_hak', 'galat.batal_tanpa_jumlah')
    return place
  }
  if (jawaban_temuan !== 'diralat') throw refuse('jawaban_temuan', 'galat.jawaban_hak')
  if (rupiah_hak === undefined) throw refuse('rupiah_hak', 'galat.required')
  if (rupiah_hak > place.ceiling) throw refuse('rupiah_hak', 'galat.hak_tertinggi')
  return place
}

/** Null gives the period back to the ledger. Once money has gone out under a correction, the earlier amount is set instead. */
async function findRestored(
  act: Act,
  [first]: readonly OwedDecision[],
  place: OwedPeriod,
): Promise<number | null> {
  if (!first) return null
  const [order] = await withScope(act, SCOPE.reconciliation, () =>
    findSentOrders(act, first, [first.tempat_id]),
  )
  const wasSet = typeof place.decisions.find(({ nomor }) => nomor === first.nomor - 1)?.nilai === 'number'
  return wasSet || hasSentSince(place, order?.dispatch.waktu, first.waktu) ? first.semula : null
}

async function oweRise(
  act: Act,
  { program, kode_kabkota }: Scheme,
  place: OwedPeriod,
  putusan_id: string,
  rupiah: number,
): Promise<void> {
  const periode = place.months[0] ?? place.period.periode
  const rule = (await readPrograms(act, periode)).find((one) => one.program === program)
  const nilai = rupiah * MONTHS_IN[rule ? perOf(rule) : 'tahun']
  await oweArrears(
    act,
    [{ ...place, program, periode, sebab: 'disetujui', dasar_id: putusan_id, nilai, kode_kabkota }],
    putusan_id,
  )
  await enqueueArrears(act, kode_kabkota)
}

function refuse(field: string, fault: string): Problem {
  return new Problem('masukan.tidak_sah', {}, undefined, { [field]: fault })
}
