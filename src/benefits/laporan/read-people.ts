import type { Act } from '../../platform/audit/act.ts'
import { isVillageRegister } from '../../platform/db/installation/pihak.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'
import { listRounds } from '../../core/kepesertaan/anggaran.ts'
import { getDecrees, listLines } from '../../core/kepesertaan/keputusan.ts'
import { formatPayeeName, openPayees } from '../../core/kepesertaan/open-payees.ts'
import type { IndividuVersi } from '../../core/penduduk/individu.ts'
import { findFaktaBulk } from '../../core/penduduk/open-individu.ts'
import { findApparentPenerima } from '../../core/penduduk/penerima.ts'
import { type AccountLine, levelFor, payeeOf } from '../pembayaran/public.ts'
import type { Laporan } from './laporan.ts'

type People = ReadonlyMap<string, IndividuVersi>

/** Reads the people of an account. The database shows protected people to the head only. */
export function withPeople<T>(
  act: Act,
  { actor, scheme, mayName }: Laporan,
  read: () => Promise<T>,
): Promise<T> {
  if (!mayName) throw new Error('this reader gets no names')
  const level = Math.min(levelFor(actor, scheme), actor.peran === 'kepala_opd' ? 2 : 1)
  const withMovers = (): Promise<T> => withScope(act, SCOPE.movers, read)
  return withScope(act, SCOPE.accountNames(level), level === 0 && isVillageRegister(act) ? withMovers : read)
}

export function readPeople(act: Act, laporan: Laporan, ids: readonly string[]): Promise<People> {
  return withPeople(act, laporan, () => findFaktaBulk(act, ids))
}

/** The person who stands for each named line. Where nothing names a payee, it is who would be paid for the family today. */
export function readRecipients(
  act: Act,
  laporan: Laporan,
  lines: readonly AccountLine[],
): Promise<(line: AccountLine) => IndividuVersi | undefined> {
  const named = lines.filter(({ shown }) => shown === 'named')
  return withPeople(act, laporan, async () => {
    const families = await findApparentPenerima(
      act,
      named.flatMap((line) => (payeeOf(line) === null ? line.holder_id : [])),
    )
    const idOf = (line: AccountLine): string =>
      payeeOf(line) ?? families.get(line.holder_id)?.individu_id ?? line.holder_id
    const people = await findFaktaBulk(act, named.map(idOf))
    const names = await readDecreedNames(act, laporan, named)
    return (line) => {
      const person = line.shown === 'named' ? people.get(idOf(line)) : undefined
      return person && { ...person, nama_lengkap: names.get(person.individu_id) ?? person.nama_lengkap }
    }
  })
}

/** By payee, the name as the sheets of a village's own register have it. The lines are of one round. */
async function readDecreedNames(
  act: Act,
  { scheme: { anggaran } }: Laporan,
  [first]: readonly AccountLine[],
): Promise<Map<string, string>> {
  if (!anggaran || !first || !isVillageRegister(act)) return new Map()
  const { signed } = await getDecrees(act, anggaran)
  const tahap = listRounds(anggaran).findIndex((months) => months.includes(first.periode)) + 1
  const payees = await openPayees(act, anggaran, [...listLines(anggaran, signed, tahap).values()])
  return new Map([...payees.values()].map((one) => [one.fakta.individu_id, formatPayeeName(one)]))
}
