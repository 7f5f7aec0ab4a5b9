import type { Act } from '../../platform/audit/act.ts'
import { NEIGHBOURS } from '../../platform/db/protection.ts'
import { say } from '../../platform/lib/language.ts'
import type { Named } from '../../core/export/record-named.ts'
import type { Payee } from '../../core/kepesertaan/open-payees.ts'
import type { NeedsOf } from '../../core/penduduk/akomodasi/akomodasi-store.ts'
import { listReadable } from '../../core/penduduk/akomodasi/instructions.ts'
import { formatTanggal } from '../../core/periode/calendar.ts'
import { dateOf } from '../../core/periode/wib.ts'
import type { StoredReport } from '../pembayaran/public.ts'
import type { Payable } from './read-payable.ts'

/** Its payer may hand it over, unless that has happened and is not reported yet. */
export function isToPay({ standing, withheld, line, keluar }: Payable): boolean {
  const isPartlyPaid = line.paid > 0 && keluar.at(-1)?.lewat !== 'tunai'
  return withheld === null && (standing === 'due' || (standing === 'out' && !isPartlyPaid))
}

export function findPayment({ line }: Payable): StoredReport | undefined {
  return line.paid > 0 ? line.reports.findLast(({ of }) => of.keadaan === 'dibayar')?.of : undefined
}

/** Why a line is not simply to be paid; '' if it is. */
export function formatStanding(one: Payable): string {
  const { standing, withheld, keluar, lewat } = one
  const [payment, last] = [findPayment(one), keluar.at(-1)]
  if (standing === 'settled')
    return payment ? say('salur.dibayar', { tanggal: formatPaidDay(payment) }) : say('salur.gugur')
  const left = last
    ? say(`salur.keluar.${lewat}`, { tanggal: formatTanggal(dateOf(last.waktu)) })
    : say('salur.dilaporkan')
  const said = { due: '', out: left, back: say(`salur.kembali.${lewat}`) }[standing]
  const reason = one.line.reports.some(({ of }) => of.isHeld) ? 'rekening_lain' : withheld
  return [reason && say(`salur.ditahan.${reason}`), said].filter(Boolean).join('. ')
}

function formatPaidDay({ tanggal, tanggal_ragu }: StoredReport): string {
  return tanggal_ragu === 'kosong' ? `(${say('buku.tanpa_tanggal')})` : formatTanggal(tanggal)
}

/** A wish for delivery tells of her need, which the village reads only with her consent. */
export function showKuasa(
  reader: Pick<Act, 'actor'>,
  { kuasa, signed }: Payable,
  needs: NeedsOf,
): Payable['kuasa'] {
  if (!kuasa || !NEIGHBOURS.includes(reader.actor.peran)) return kuasa
  const { isDeliveryAsked: _asked, ...decided } = kuasa
  return listReadable(reader, needs.of(signed.individu_id)).includes('di_rumah') ? kuasa : decided
}

/** Who gets it in the payee's stead, or that it is brought home; '' if the payee comes. */
export function formatHandover(reader: Pick<Act, 'actor'>, one: Payable, needs: NeedsOf): string {
  const kuasa = showKuasa(reader, one, needs)
  if (kuasa?.isDeliveryAsked) return say('salur.cara.minta_antar')
  if (!kuasa || kuasa.isLapsed || kuasa.cara_terima === 'sendiri') return ''
  return say(`salur.cara.${kuasa.cara_terima}`, { nama: kuasa.wakil?.nama_lengkap ?? '' })
}

export function listNamed({ signed, kuasa }: Payable): Named[] {
  return [signed, kuasa?.wakil ?? []].flat().map(({ individu_id }) => ({ individu_id }))
}

/** A paper's cell with somebody's NIK, and below it the decree's if that differs, and the family card's number. */
export function formatNikAndCard({ shown, fakta }: Payee, no_kk: string | undefined): string {
  const decreed = shown.nik === fakta.nik ? [] : [`(di SK: ${fakta.nik ?? 'tanpa NIK'})`]
  return [shown.nik ?? 'Belum ada NIK', ...decreed, ...(no_kk ? [`KK ${no_kk}`] : [])].join('\n')
}
