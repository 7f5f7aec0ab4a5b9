import { sql } from 'kysely'
import { findCollected } from '../../../core/kepesertaan/payee/chosen-payees.ts'
import { findLocalRecipients } from '../../../core/kepesertaan/local-aid.ts'
import { findPenerima } from '../../../core/penduduk/penerima.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import type { Person } from '../open-person.ts'

/** Who is paid the aid that somebody and her family must collect. */
export interface Paid {
  isPayee: boolean
  /** Another member, who is paid for the family. */
  relative_id: string | undefined
  /** Everybody who is paid aid of her whole family. */
  familyPayees: string[]
  /** The day of the newest word about that aid; '' if none has one. */
  since: string
}

/** By person. Who has no such aid is missing. */
export function findPaid(
  act: Act,
  kode_kabkota: string,
  people: readonly Pick<Person, 'individu_id' | 'records'>[],
): Promise<Map<string, Paid>> {
  return withScope(act, SCOPE.allCases, async () => {
    const found = new Map<string, Paid>()
    if (people.length === 0) return found
    const records = people.flatMap((one) => one.records)
    const { rows } = await sql<{ individu_id: string; keluarga_id: string }>`
      select individu_id, keluarga_id from anggota_keluarga
      where individu_id = any (${records}::uuid[]) and kode_kabkota = ${kode_kabkota} and sampai is null`.execute(
      act.tx,
    )
    const familyOf = new Map(rows.map((row) => [row.individu_id, row.keluarga_id]))
    const places = await findPlaces(act, kode_kabkota, records, [...new Set(familyOf.values())])
    const byPayee = Map.groupBy(places, ({ payee }) => payee)
    const byFamily = Map.groupBy(places, ({ keluarga_id }) => keluarga_id)
    for (const { individu_id, records: own } of people) {
      const hers = own.flatMap((id) => byPayee.get(id) ?? [])
      const shared = own.flatMap((id) => byFamily.get(familyOf.get(id) ?? '') ?? [])
      const days = [...hers, ...shared].map(({ since }) => since).toSorted()
      const relative_id = shared.find(({ payee }) => !own.includes(payee))?.payee
      const familyPayees = shared.map(({ payee }) => payee)
      if (days.length > 0)
        found.set(individu_id, {
          isPayee: hers.length > 0,
          relative_id,
          familyPayees,
          since: days.at(-1) ?? '',
        })
    }
    return found
  })
}

interface Place {
  payee: string
  /** Null for aid to one person. */
  keluarga_id: string | null
  since: string
}

async function findPlaces(
  act: Act,
  kode_kabkota: string,
  records: readonly string[],
  families: readonly string[],
): Promise<Place[]> {
  const words = await findCollected(act, kode_kabkota, [...records, ...families])
  const unnamed = words.flatMap(({ penerima_id, keluarga_id }) => (!penerima_id && keluarga_id) || [])
  const chosen = await findPenerima(act, unnamed)
  const { own: local } = await findLocalRecipients(act, kode_kabkota, { records, families })
  return [
    ...words.flatMap(({ penerima_id, individu_id, keluarga_id, tanggal_sumber }) => {
      const payee = penerima_id ?? individu_id ?? chosen.get(keluarga_id ?? '')?.individu_id
      return payee ? { payee, keluarga_id, since: tanggal_sumber ?? '' } : []
    }),
    ...local.map(({ individu_id, keluarga_id, anggaran, rounds }) => ({
      payee: individu_id,
      keluarga_id: anggaran.unit === 'keluarga' ? keluarga_id : null,
      since: `${rounds[0]?.months[0] ?? anggaran.mulai}-01`,
    })),
  ]
}
