import { sql } from 'kysely'
import type { Act } from '../../../../platform/audit/act.ts'
import { NASIONAL } from '../../../../platform/audit/entry.ts'
import { createSign } from '../../../../platform/audit/ledger.ts'
import { insertRows } from '../../../../platform/db/insert-rows.ts'
import { SCOPE, withScope } from '../../../../platform/db/scopes.ts'
import { strictNama } from '../../../../platform/lib/text/strict-name.ts'
import { uuid7, uuidFrom } from '../../../../platform/lib/uuid.ts'
import { regencyOfCode } from '../../../../core/kepesertaan/anggaran.ts'
import type { PaymentRow } from '../payment-row.ts'
import { insertBatal } from '../../../../core/kepesertaan/laporan-batal.ts'
import { addTouched, type Sending } from '../sending.ts'
import { keyOfAccount } from '../transfer/account-number.ts'
import type { Outcome } from '../report-types.ts'

interface Kept {
  lepas_id: string
  kunci: string
  berkas_id: string
  batal_id: string | null
  meralat: string | null
  program: string
  periode: string
  kode_kabkota: string
}

interface Keyed {
  row: PaymentRow
  kunci: string
  /** It may have been kept with or without its day, and a transfer by its account or by its NIK. */
  keys: string[]
  outcome: Outcome | undefined
}

/** Keeps each paid row that counts for nobody, once, and ends those kept earlier whose news now counts for somebody. */
export async function keepUnmatched(
  act: Act,
  rows: readonly PaymentRow[],
  outcomes: ReadonlyMap<PaymentRow, Outcome>,
  sending: Sending,
): Promise<void> {
  const paid = rows.filter(({ keadaan }) => keadaan === 'dibayar')
  const isLoose = (row: PaymentRow): boolean => (outcomes.get(row)?.fate ?? 'doubted') === 'doubted'
  await withScope(act, SCOPE.correctReports, async () => {
    if (!paid.some(isLoose) && !(await hasUnmatched(act, paid))) return
    const keyed = addKeys(act, paid, outcomes)
    const { rows: kept } = await sql<Kept>`
      select lepas_id, kunci, berkas_id, batal_id, meralat, program, periode, kode_kabkota from pembayaran_lepas
      where kunci = any (${keyed.flatMap(({ keys }) => keys)}::uuid[])`.execute(act.tx)
    const byKey = Map.groupBy(kept, ({ kunci }) => kunci)
    const listKept = ({ keys }: Keyed): Kept[] => keys.flatMap((key) => byKey.get(key) ?? [])
    const withdrawn = new Set(kept.map(({ batal_id, meralat }) => batal_id === null && meralat))
    const isCounted = (one: Kept): boolean =>
      one.batal_id === null && !one.meralat && !withdrawn.has(one.lepas_id)
    const isKept = (own: Keyed): boolean =>
      listKept(own).some((one) => isCounted(one) || sending.sameFiles.has(one.berkas_id))
    for (const { lepas_id } of kept) sending.taken.add(lepas_id)
    await insertLoose(
      act,
      keyed.filter((one) => isLoose(one.row) && !isKept(one)),
      sending,
    )
    const matched = keyed
      .filter(({ row, outcome }) => !isLoose(row) && outcome?.fate !== 'reversed')
      .flatMap(listKept)
      .filter(isCounted)
    await endMatched(act, matched, sending)
  })
}

async function hasUnmatched({ tx }: Act, paid: readonly PaymentRow[]): Promise<boolean> {
  if (paid.length === 0) return false
  const { rows } = await sql`select lepas_id from pembayaran_lepas
    where program = any (${[...new Set(paid.map(({ program }) => program))]}::text[])
      and periode = any (${[...new Set(paid.map(({ periode }) => periode))]}::text[]) and batal_id is null limit 1`.execute(
    tx,
  )
  return rows.length > 0
}

/** The key is not in the database, so the hash gives no NIK away. */
function addKeys(act: Act, paid: readonly PaymentRow[], outcomes: ReadonlyMap<PaymentRow, Outcome>): Keyed[] {
  const sign = createSign(act.keystore)
  const counts = new Map<string, number>()
  const keyOf = (row: PaymentRow, who: string, day: string): string => {
    const news = [who, row.program, row.periode, day, row.jumlah].join()
    const count = (counts.get(news) ?? 0) + 1
    counts.set(news, count)
    return sign('lepas', news, count)
  }
  return paid.map((row) => {
    const nik = row.asal ?? row.nik
    const account = row.rekening && `${keyOfAccount(row.rekening)} ${strictNama(row.nama ?? '')}`
    const days = row.tanggal_ragu === 'berkas' ? ['', row.tanggal] : [row.filler ?? row.tanggal, '']
    const names = nik && account ? [nik, account] : [nik || account || '']
    const keys = names.flatMap((who) => days.map((day) => keyOf(row, who, day)))
    return { row, kunci: keys[0] ?? '', keys, outcome: outcomes.get(row) }
  })
}

async function insertLoose(act: Act, loose: readonly Keyed[], sending: Sending): Promise<void> {
  if (loose.length === 0) return
  const { berkas_id, kiriman_id, touched } = sending
  const regencyOf = await findRegencies(act, loose)
  const rows = loose.map(({ row, kunci, outcome }) => {
    const { program, periode, tanggal, tanggal_ragu = null, jumlah, baris } = row
    const report = outcome?.placed.report
    const owner = report?.doubt === 'nama' ? report.one : null
    const kode_kabkota = report?.one.kode_kabkota ?? regencyOf(row)
    addTouched(touched, kode_kabkota, { program, periode, jumlah_bulan: null })
    const ids = { lepas_id: uuidFrom(kunci, berkas_id), kunci, berkas_id, kiriman_id }
    const individu_id = owner?.individu_id ?? null
    return { ...ids, individu_id, program, periode, tanggal, tanggal_ragu, jumlah, baris, kode_kabkota }
  })
  await insertRows(act.tx, 'pembayaran_lepas', rows, sql`do nothing`)
}

/** A row about nobody belongs to its programme's regency, or to the one that issued the NIK, or else to the sender. */
async function findRegencies(
  { tx, actor }: Act,
  loose: readonly Keyed[],
): Promise<(row: PaymentRow) => string> {
  const issuerOf = ({ nik, asal }: PaymentRow): string => (asal ?? nik).slice(0, 4)
  const isNational = actor.kabkota === '*'
  const { rows } = await sql<{ kode: string }>`select kode from wilayah
    where kode = any (${[...new Set(loose.map(({ row }) => issuerOf(row)))]}::text[])`.execute(tx)
  const own = isNational ? [NASIONAL, ...rows.map(({ kode }) => kode)] : actor.kabkota.split(',')
  return (row) =>
    [regencyOfCode(row.program), issuerOf(row)].find((kode) => kode && own.includes(kode)) ??
    own[0] ??
    NASIONAL
}

async function endMatched(act: Act, matched: readonly Kept[], { touched }: Sending): Promise<void> {
  for (const [kode_kabkota, own] of Map.groupBy(matched, (one) => one.kode_kabkota)) {
    const batal_id = uuid7(act.now)
    const ids = own.map(({ lepas_id }) => lepas_id)
    await insertBatal(act, { batal_id, jenis: 'cocok', kode_kabkota }, ids)
    await sql`update pembayaran_lepas set batal_id = ${batal_id}
      where kode_kabkota = ${kode_kabkota} and lepas_id = any (${ids}::uuid[])`.execute(act.tx)
    for (const one of own) addTouched(touched, kode_kabkota, { ...one, jumlah_bulan: null })
  }
}
