import type { Act } from '../../../../platform/audit/act.ts'
import { uuidFrom } from '../../../../platform/lib/uuid.ts'
import { BUT_ZERO } from '../../keadaan.ts'
import type { Said, Stored, Placed } from '../report-types.ts'

/** The same news about the same person or family has the same id. */
export function reportIdOf({ keystore }: Pick<Act, 'keystore'>, pemilik_id: string, said: Said): string {
  const words = senderWordsOf(said)
  if (said.keadaan === 'dibayar' || words === null) return unkeyedReportIdOf(pemilik_id, said)
  // a copy of the database must not confirm a guess at why somebody was not paid
  const keyed = keystore.blindIndex('berkas', words).toString('hex')
  return unkeyedReportIdOf(pemilik_id, { ...said, kata_pengirim: keyed })
}

/** Earlier releases gave every row this id. */
export function unkeyedReportIdOf(pemilik_id: string, said: Said): string {
  const { program, periode, keadaan, tanggal, jumlah, lewat } = said
  const content = [
    pemilik_id,
    program,
    periode,
    keadaan,
    tanggal,
    jumlah,
    lewat,
    ...(said.kata_pengirim === null ? [] : [senderWordsOf(said)]),
    // a row without these keeps the id that it had before they existed
    ...((said.jatuh_tempo ?? said.jumlah_bulan) === null ? [] : [said.jatuh_tempo, said.jumlah_bulan]),
  ]
  return uuidFrom('pembayaran', ...content.map((part) => String(part ?? '')))
}

/** Earlier releases stored a status beside Rp0 without our addition, and it is the same news. */
export function senderWordsOf({ kata_pengirim }: Said): string | null {
  return kata_pengirim?.replace(BUT_ZERO, '') ?? null
}

export function nextReportIdOf(
  id: string,
  { kiriman_id, baris }: Pick<Stored, 'kiriman_id' | 'baris'>,
): string {
  return uuidFrom(id, kiriman_id ?? '', String(baris))
}

export function listPossibleReportIds({ report, plainId, apparentId }: Placed): string[] {
  return [plainId, unkeyedReportIdOf(apparentId, report.row)]
}
