import type { Act } from '../../../../platform/audit/act.ts'
import { fitsNama } from '../../../../platform/lib/text/shortened-name.ts'
import { mapPaced } from '../../../../platform/lib/memory/pace.ts'
import { regencyOfCode } from '../../../../core/kepesertaan/anggaran.ts'
import { choosePayees } from '../../payees/choose-payee.ts'
import { findListedHomes, findServed, type Recipient, whoseOf } from '../../payees/find-recipients.ts'
import type { PaymentRow } from '../payment-row.ts'
import { findFormer } from './find-former.ts'
import { findSigned } from './find-signed.ts'
import { findAllowedCollectors, isCollectedByStranger } from './find-strangers.ts'
import type { Report, Sender, Attributed } from '../report-types.ts'
import { findWithDeparted } from './find-departed.ts'

/**
 * Finds whom each row is about. The sender is told of no protected person, so that no list can be used to find them. The head, who
 * takes their list, is told of them as of anybody.
 */
export async function attributeRows(
  act: Act,
  rows: readonly PaymentRow[],
  sender: Sender,
): Promise<Attributed[]> {
  const { personal, mitra_id, seesNames } = sender
  const recipients = await findWithDeparted(act, [...new Set(rows.map(({ nik }) => nik))], mitra_id)
  const payeeOf = await choosePayees(act, rows, recipients)
  const signed = await findSigned(act, rows)
  const known = new Map(recipients)
  for (const [nik, own] of Map.groupBy(signed, ([row]) => row.nik))
    known.set(nik, [...(known.get(nik) ?? []), ...own.map(([, one]) => one)])
  const forFamilies = rows.filter(({ program }) => !personal.has(program))
  const asListed = await findListedHomes(act, forFamilies, known)
  const asFormer = await findFormer(act, rows, recipients)
  const named = await mapPaced(rows, (row) => {
    const name = (today: Recipient | undefined) => {
      const found = today && asFormer(today, row)
      const isHere = found && (regencyOfCode(row.program) ?? found.kode_kabkota) === found.kode_kabkota
      const one = isHere ? asListed(found, row) : undefined
      return { row, one, whose: whoseOf(one, row, personal) }
    }
    const [today, own] = [payeeOf(row), signed.get(row)]
    const payee = own ? { meant: own, apparent: own.isSealed ? today.apparent : own } : today
    const meant = name(payee.meant)
    return { meant, apparent: payee.apparent === payee.meant ? meant : name(payee.apparent) }
  })
  const isServed = await findServed(
    act,
    named.flatMap(({ meant, apparent }) => (meant === apparent ? meant : [meant, apparent])),
  )
  const collectorOf = await findAllowedCollectors(
    act,
    named.map(({ meant }) => meant),
  )
  return mapPaced(named, ({ meant, apparent }): Attributed => {
    const { row, one, whose } = meant
    if (!one || !whose) return { row, report: null, isTold: false, otherName: null }
    const isKnown = apparent.whose !== null && isServed(apparent)
    const isKept = isKnown || isServed(meant)
    const isTold = isKept && (isKnown || act.actor.peran === 'kepala_opd')
    const isOther = (who: Recipient | undefined): boolean =>
      hasOtherName(row, who) && !sender.isSamePerson(row)
    const isMisnamed = isOther(one)
    const collector = collectorOf(meant)
    const report: Report = {
      row,
      one,
      whose,
      apparent: apparent.whose,
      doubt: isKept ? (isMisnamed && seesNames ? 'nama' : null) : 'asing',
      ditandai: markOf(row, isMisnamed, isCollectedByStranger(meant, collector)),
      collector,
    }
    const shown = act.actor.peran === 'kepala_opd' ? one : apparent.one
    const isNamed = isTold && seesNames && (shown === one ? isMisnamed : isOther(shown))
    return { row, report, isTold, shown, otherName: isNamed ? (shown?.nama_lengkap ?? null) : null }
  })
}

/** A masked name says nothing, and a sealed person has none to compare. */
function hasOtherName({ nama }: PaymentRow, one: Recipient | undefined): boolean {
  const own = one?.nama_lengkap
  if (!nama || !own || nama === own || nama.includes('*') || !/\p{L}{2}/u.test(nama)) return false
  return own.toUpperCase() !== nama.toUpperCase() && !fitsNama(own, nama)
}

function markOf(row: PaymentRow, isMisnamed: boolean, isStranger: boolean): Report['ditandai'] {
  if (row.keadaan !== 'dibayar') return null
  if (row.asal !== undefined) return 'pengganti'
  if (isMisnamed) return 'nama_lain'
  if (isStranger) return 'pengambil_lain'
  return row.keterangan ? 'keterangan' : null
}
