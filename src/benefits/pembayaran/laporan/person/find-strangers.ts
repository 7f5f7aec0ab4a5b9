import { sql } from 'kysely'
import type { Act } from '../../../../platform/audit/act.ts'
import { headingKey } from '../../../../platform/lib/formats/table/table-head.ts'
import { fitsNama } from '../../../../platform/lib/text/shortened-name.ts'
import { shortlistByName } from '../../../../platform/lib/text/shortlist.ts'
import type { Recipient } from '../../payees/find-recipients.ts'
import type { PaymentRow } from '../payment-row.ts'
import { findCollectorTerms } from '../../../../records/individu/public.ts'

interface Collected {
  row: Pick<PaymentRow, 'pengambil' | 'tanggal'>
  one: Recipient | undefined
}

/** Somebody who may collect for a family or person, until a day. */
interface Allowed {
  id: string
  individu_id: string
  sampai: string | null
}

interface Person {
  individu_id: string
  nama_lengkap: string | null
  nik_bi: Buffer | null
}

const RELATIVE = /^(istri|isteri|suami|anak|anakkandung|ibu|ayah|orangtua|keluarga|anggotakeluarga)(nya)?$/

/** Does the row name a collector who is none of `findAllowedCollectors`? A word for a relative names no stranger. */
export function isCollectedByStranger(
  { row: { pengambil }, one }: Collected,
  allowed: object | undefined,
): boolean {
  if (!pengambil || !one || allowed) return false
  return pengambil.nik !== '' || !(pengambil.nama === '' || RELATIVE.test(headingKey(pengambil.nama)))
}

/** Returns a function that gives a row's collector, if that is its person, a member of the family, or appointed for one. */
export async function findAllowedCollectors(
  act: Act,
  all: readonly Collected[],
): Promise<(collected: Collected) => { individu_id: string } | undefined> {
  const people = [...new Set(all.flatMap(({ row, one }) => (row.pengambil && one) || []))]
  if (people.length === 0) return () => undefined
  const allowed = await findAllowed(act, people)
  const { rows } = await sql<Person>`select individu_id, nama_lengkap, nik_bi from individu
    where individu_id = any (${allowed.map(({ individu_id }) => individu_id)}::uuid[])`.execute(act.tx)
  const known = new Map(rows.map((row) => [row.individu_id, row]))
  const collectors = allowed.flatMap((one) => {
    const person = known.get(one.individu_id)
    return person ? { ...one, ...person } : []
  })
  const byHolder = Map.groupBy(collectors, ({ id }) => id)
  const byNik = Map.groupBy(collectors, ({ id, nik_bi }) => `${id} ${nik_bi?.toString('hex')}`)
  return ({ row: { pengambil, tanggal }, one }) => {
    if (!pengambil || !one || pengambil.nik + pengambil.nama === '') return undefined
    const { nik, nama } = pengambil
    const hashes = nik === '' ? [] : act.keystore.blindIndexes('nik', nik)
    const fits = ({ nik_bi, nama_lengkap }: Person): boolean =>
      nik !== '' && nik_bi ? hashes.some((hash) => hash.equals(nik_bi)) : fitsNama(nama_lengkap ?? '', nama)
    const homes = one.families.filter(({ sampai }) => sampai === null || tanggal <= sampai)
    const found = [one.individu_id, ...homes.map(({ keluarga_id }) => keluarga_id)]
      .flatMap((id) => [
        ...hashes.flatMap((hash) => byNik.get(`${id} ${hash.toString('hex')}`) ?? []),
        ...shortlistByName(byHolder.get(id ?? '') ?? [], nama),
      ])
      .find((collector) => tanggal <= (collector.sampai ?? tanggal) && fits(collector))
    return found && { individu_id: found.individu_id }
  }
}

async function findAllowed({ tx }: Act, people: readonly Recipient[]): Promise<Allowed[]> {
  const families = people.flatMap((one) => one.families.map(({ keluarga_id }) => keluarga_id))
  const { rows: members } =
    await sql<Allowed>`select keluarga_id as id, individu_id, sampai from anggota_keluarga
    where keluarga_id = any (${families}::uuid[])`.execute(tx)
  const own = [
    ...people.flatMap(({ individu_id }) =>
      individu_id ? { id: individu_id, individu_id, sampai: null } : [],
    ),
    ...members,
  ]
  const appointed = await findCollectorTerms(
    { tx },
    own.map(({ individu_id }) => individu_id),
  )
  const byPerson = Map.groupBy(appointed, ({ individu_id }) => individu_id)
  const agents = own.flatMap(({ id, individu_id, sampai: left }) =>
    (byPerson.get(individu_id) ?? []).flatMap(({ wakil_id, sampai }) =>
      wakil_id ? { id, individu_id: wakil_id, sampai: sampai ?? left } : [],
    ),
  )
  return [...own, ...agents]
}
