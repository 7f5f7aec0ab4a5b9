import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { insertReturning } from '../../platform/db/insert-rows.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'
import { findKepesertaan, type NewKepesertaan } from '../../core/kepesertaan/kepesertaan-store.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import {
  familyOn,
  findRecipients,
  findServed,
  findShared,
  type Recipient,
  type Whose,
  whoseOf,
  findListedHomes,
} from './find-recipients.ts'
import { findHiddenPayees } from './find-hidden-payees.ts'
import { KEADAAN, FAILED } from './keadaan.ts'
import type { PaymentRow } from './read-payments.ts'
import { tellPayments } from './tell-payments.ts'
import { noteKepesertaan } from '../../core/kepesertaan/note-kepesertaan.ts'
import { choosePayees } from './choose-payee.ts'
import { SERVED, isDecidedMonthly } from '../program/load-programs.ts'

/** What a programme said about somebody's aid. */
export interface Payment extends Omit<PaymentRow, 'baris' | 'lembar' | 'nik' | 'jumlah_bulan'> {
  /** The person, or their family: one of them is null. */
  individu_id: string | null
  keluarga_id: string | null
}

/** The file that the rows come from. `personal`: programmes for single people. `mitra_id`: the system that sent it, if no officer did. */
interface Source {
  berkas_id: string
  personal: ReadonlySet<string>
  mitra_id: string | null
}

/**
 * Stores rows of a programme's file, each once, and what they say about who takes part in the programme. `unknown`: rows about nobody
 * whom the sender may know. A protected person is among them, so that no list can be used to find them; their row is stored all the same.
 * The head, who takes their list, is told of them as of anybody.
 */
export async function recordPayments(
  act: Act,
  rows: readonly PaymentRow[],
  { berkas_id, personal, mitra_id }: Source,
): Promise<{ dicatat: number; unknown: PaymentRow[] }> {
  const about = await attribute(act, rows, personal, mitra_id)
  const unknown = about.filter(({ isTold }) => !isTold).map(({ row }) => row)
  const people = about.flatMap(({ one }) => one ?? [])
  const shared = await findShared(act, people)
  const families = about.flatMap(({ whose }) => whose?.keluarga_id ?? [])
  const payeeOf = await findHiddenPayees(act, families)
  const stored = about.flatMap(({ row: sent, one, whose: meant, apparent, isTold }) => {
    if (!one || !meant) return []
    const { nik: _nik, baris, lembar: _lembar, ...said } = sent
    // on the page of the family that she has left behind, news under her NIK would tell of her
    const isApart = one.isSealed && shared.has(meant.keluarga_id ?? '')
    const whose = isApart ? { individu_id: one.individu_id, keluarga_id: null } : meant
    // the id that the row would have without her, so that the sender's counts tell nothing
    const pembayaran_id = idOf((apparent ?? whose).individu_id ?? (apparent ?? whose).keluarga_id, said)
    const row = {
      ...said,
      ...whose,
      pembayaran_id,
      baris,
      disebut_id: one.individu_id,
      kode_kabkota: one.kode_kabkota,
    }
    return [{ row, one, isApart, isTold, payee: payeeOf(row), keluarga_id: familyOn(one, said.tanggal) }]
  })
  // others first: whether a member of the family is protected changes no count
  const found = stored.toSorted((a, b) => Number(a.one.isSealed) - Number(b.one.isSealed))
  const written = await insertReturning<{ pembayaran_id: string }>(
    act.tx,
    'pembayaran',
    // it keeps the id that it has as the family's, so that the sender's counts tell nothing
    found.map(({ row, payee }) => ({
      ...row,
      ...(payee?.isShared && { individu_id: payee.individu_id, keluarga_id: null }),
      putusan_susulan: FAILED.includes(row.keadaan) ? 'menunggu' : null,
      berkas_id,
    })),
    'pembayaran_id',
    sql`do nothing`,
  )
  const isNew = new Set(written.map(({ pembayaran_id }) => pembayaran_id))
  const fresh = found.filter(({ row }) => isNew.delete(row.pembayaran_id))
  const rowsOf = (isSealed: boolean): Found[] =>
    found.filter(({ one, isApart }) => !isApart && one.isSealed === isSealed).map(({ row }) => row)
  await noteServed(act, berkas_id, rowsOf(false))
  await withScope(act, SCOPE.protected, () => noteServed(act, berkas_id, rowsOf(true)))
  const news = fresh.map(({ row, one, payee, keluarga_id }) => ({
    ...row,
    keluarga_id,
    individu_id: (payee ?? one).individu_id,
    isSealed: one.isSealed || payee !== undefined,
    pemilik_id: row.individu_id ?? row.keluarga_id ?? '',
  }))
  await withScope(act, SCOPE.protected, () => tellPayments(act, news))
  return { dicatat: fresh.filter(({ isTold }) => isTold).length, unknown }
}

interface Attributed {
  row: PaymentRow
  /** Undefined: the row is not stored. */
  one: Recipient | undefined
  whose: Whose | null
  /** Whose aid it would be if no protected record had the NIK. */
  apparent: Whose | null
  /** The sender learns that the row is about somebody known. */
  isTold: boolean
}

async function attribute(
  act: Act,
  rows: readonly PaymentRow[],
  personal: Source['personal'],
  mitra_id: Source['mitra_id'],
): Promise<Attributed[]> {
  const recipients = await findRecipients(act, [...new Set(rows.map(({ nik }) => nik))], mitra_id)
  const payeeOf = await choosePayees(act, rows, recipients)
  const asListed = await findListedHomes(
    act,
    rows.filter(({ program }) => !personal.has(program)),
    recipients,
  )
  const named = rows.map((row) => {
    const name = (one: Recipient | undefined) => ({ row, one, whose: whoseOf(one, row, personal) })
    const { meant, apparent } = payeeOf(row)
    return { meant: name(meant && asListed(meant, row)), apparent: name(apparent && asListed(apparent, row)) }
  })
  const isServed = await findServed(
    act,
    named.flatMap(({ meant, apparent }) => [meant, apparent]),
  )
  return named.map(({ meant, apparent }) => {
    const isKnown = apparent.whose !== null && isServed(apparent)
    if (!meant.whose || !(isKnown || isServed(meant)))
      return { row: meant.row, one: undefined, whose: null, apparent: null, isTold: false }
    return { ...meant, apparent: apparent.whose, isTold: isKnown || act.actor.peran === 'kepala_opd' }
  })
}

/** The same news about the same person or family has the same id. */
function idOf(pemilik_id: string | null, said: Omit<PaymentRow, 'nik' | 'baris' | 'lembar'>): string {
  const { program, periode, keadaan, tanggal, jumlah, lewat } = said
  const content = [
    pemilik_id,
    program,
    periode,
    keadaan,
    tanggal,
    jumlah,
    lewat,
    ...(said.kata_pengirim === null ? [] : [said.kata_pengirim]),
    // a row without these keeps the id that it had before they existed
    ...((said.jatuh_tempo ?? said.jumlah_bulan) === null ? [] : [said.jatuh_tempo, said.jumlah_bulan]),
  ]
  return uuidFrom('pembayaran', ...content.map((part) => String(part ?? '')))
}

type Found = Omit<Payment, 'jumlah' | 'lewat' | 'jatuh_tempo'> & {
  pembayaran_id: string
  kode_kabkota: string
}

/** A report creates no place in these. It can only say that one on record has ended. */
const IN_LEDGER = SERVED.filter(isDecidedMonthly).map(({ program }) => program)

/** Notes who takes part in a programme, as far as this news says it and no fact or waiting note does. */
async function noteServed(act: Act, berkas_id: string, rows: readonly Found[]): Promise<void> {
  // such an account is not the first of two humans
  if (act.actor.isUnconfirmed) return
  const keyOf = (one: Pick<Found, 'program' | 'individu_id' | 'keluarga_id'>) =>
    `${one.program} ${one.individu_id ?? one.keluarga_id}`
  const telling = rows.filter(({ keadaan }) => KEADAAN[keadaan].isServed !== null)
  const newest = new Map(
    telling.toSorted((a, b) => (a.tanggal < b.tanggal ? -1 : 1)).map((row) => [keyOf(row), row]),
  )
  for (const [kode_kabkota, own] of Map.groupBy(newest.values(), (row) => row.kode_kabkota)) {
    const ids = own.flatMap(({ individu_id, keluarga_id }) => individu_id ?? keluarga_id ?? [])
    const told = await findKepesertaan(act, { kode_kabkota, assumed: 'waiting' }, ids)
    const known = new Map(told.map((fact) => [keyOf(fact), fact]))
    const facts = own.flatMap((row): NewKepesertaan[] => {
      const status = KEADAAN[row.keadaan].isServed === true ? 'ikut' : 'berhenti'
      const before = known.get(keyOf(row))
      if (IN_LEDGER.includes(row.program) && before?.status !== 'ikut') return []
      // who does not want the aid said so themselves
      if (
        before &&
        (before.status === status || before.status === 'menolak' || before.tanggal_sumber > row.tanggal)
      )
        return []
      const { program, individu_id, keluarga_id, tanggal } = row
      const kepesertaan_id = uuidFrom(row.pembayaran_id, 'kepesertaan')
      const said = {
        program,
        status,
        individu_id,
        keluarga_id,
        sumber: 'program',
        tanggal_sumber: tanggal,
      } as const
      return [{ ...said, kepesertaan_id, kode_kabkota }]
    })
    await noteKepesertaan(act, { jenis: 'pembayaran', bundel_id: berkas_id }, facts)
  }
}

/** What programmes said since a month about the aid of these people and families of one regency, newest first. News that was sent again with its due date or months is one. */
export async function findPayments(
  { tx }: Pick<Act, 'tx'>,
  { ids, kode_kabkota }: { ids: readonly string[]; kode_kabkota: string },
  since = '',
): Promise<Payment[]> {
  const { rows } = await sql<Payment>`
    select program, periode, keadaan, kata_pengirim, tanggal, jumlah, lewat, individu_id, keluarga_id,
      max(jatuh_tempo) as jatuh_tempo
    from pembayaran
    where kode_kabkota = ${kode_kabkota} and (periode >= ${since} or to_char(tanggal, 'YYYY-MM') >= ${since})
      and (individu_id = any (${ids}::uuid[]) or keluarga_id = any (${ids}::uuid[]))
    group by 1, 2, 3, 4, 5, 6, 7, 8, 9
    order by tanggal desc, min(waktu) desc, min(pembayaran_id::text)`.execute(tx)
  return rows
}
