import type { Act } from '../../../platform/audit/act.ts'
import { findLocalAid, type LocalAid, pickRound } from '../../../core/kepesertaan/local-aid.ts'
import { addPeriode, periodeOf } from '../../../core/periode/wib.ts'
import { findLocalPayments, findWrittenOff } from '../../../benefits/pembayaran/local-payments.ts'
import type { Payment } from '../../../benefits/pembayaran/payment-store.ts'
import type { Tie } from './tie.ts'

/** Aid from a programme made by form, as far as the ticket may tell it. */
export interface ShownLocal extends Pick<LocalAid, 'individu_id' | 'isReceiving'> {
  program: string
  /** Null on a card, whose PIN the village knows, unless it is that village's own. */
  nama: string | null
  /** The family whose place it is; null for aid to one person. */
  keluarga_id: string | null
  isCash: boolean
  barang: string | null
  /** Rupiah of the round that is due now or next, and its months. */
  jumlah: number | null
  months: readonly string[]
  /** The last month that the decrees give. */
  until: string
  payments: readonly Payment[]
  writtenOff: readonly string[]
}

/** Aid that is over stays on the page so long. */
const MONTHS_SHOWN = 12
/** In place of a code, which would stand in the page's links and forms, and leads to the name. */
const UNNAMED = 'SETEMPAT'

/** As with other aid, a programme for one adult is told to her alone, and a card tells no reason and no amount paid. */
export async function readLocalAid(
  act: Act,
  { person, family }: Tie,
  { mayReadPersonal, card }: { mayReadPersonal: boolean; card: { kode_desa: string } | null },
): Promise<ShownLocal[]> {
  // the family that a sealed person has left keeps its own places
  const all = await findLocalAid(act, person.isSealed ? { ...family, keluarga_id: null } : family)
  const month = periodeOf(act.now)
  const shown: ShownLocal[] = []
  for (const aid of all) {
    const { anggaran, individu_id, keluarga_id, isReceiving } = aid
    const isPersonal = anggaran.unit === 'individu'
    const [round, until = ''] = [pickRound(aid, month), aid.rounds.at(-1)?.months.at(-1)]
    if (!round || until < addPeriode(month, -MONTHS_SHOWN)) continue
    if (isPersonal && !(mayReadPersonal && person.records.includes(individu_id))) continue
    const isNamed = card === null || card.kode_desa === anggaran.kode_desa
    const program = isNamed ? anggaran.program : UNNAMED
    const payments = await findLocalPayments(act, aid)
    const paid = payments.filter(({ keadaan }) => keadaan === 'dibayar')
    shown.push({
      program,
      nama: isNamed ? anggaran.nama : null,
      individu_id,
      keluarga_id: isPersonal || keluarga_id === individu_id ? null : keluarga_id,
      isReceiving,
      isCash: anggaran.barang === null,
      barang: isNamed ? anggaran.barang : null,
      jumlah: isNamed && anggaran.barang === null ? round.jumlah : null,
      months: round.months,
      until,
      payments: card ? paid.map((one) => ({ ...one, program, jumlah: null })) : payments,
      writtenOff: isNamed ? await findWrittenOff(act, aid) : [],
    })
  }
  return joinPayees(shown)
}

/** A family whose payee was replaced has one card, that of its newest payee. */
function joinPayees(shown: readonly ShownLocal[]): ShownLocal[] {
  return [...Map.groupBy(shown, ({ program }) => program).values()].flatMap((own) => {
    const newest = own.toSorted((a, b) => b.until.localeCompare(a.until))
    const payments = newest
      .flatMap((one) => one.payments)
      .toSorted((a, b) => b.tanggal.localeCompare(a.tanggal))
    const writtenOff = own.flatMap((one) => one.writtenOff).toSorted()
    return newest.slice(0, 1).map((one) => ({ ...one, payments, writtenOff }))
  })
}
