import { readSenderNumber } from '../../../../platform/lib/fields/phone-number.ts'

/** Types of number, SMPP 3.4 section 5.2.5. */
const TON = { unknown: 0, international: 1, national: 2, name: 5 } as const
const NPI = { unknown: 0, telephone: 1 } as const

/** How an operator wants Indonesian numbers to start. */
export type NumberForm = '628' | '08' | '8'

/** Is this sender a name, such as DINSOS? Nobody can write to one. */
export function isSenderName(sender: string): boolean {
  return /\p{L}/u.test(sender)
}

export function sourceOf(sender: string) {
  const digits = sender.replace(/[\s().-]/g, '')
  if (isSenderName(sender))
    return { source_addr: sender, source_addr_ton: TON.name, source_addr_npi: NPI.unknown }
  if (!/^(?:\+|62)\d{8,}$/.test(digits))
    return { source_addr: digits, source_addr_ton: TON.unknown, source_addr_npi: NPI.unknown }
  const source_addr = digits.replace('+', '')
  return { source_addr, source_addr_ton: TON.international, source_addr_npi: NPI.telephone }
}

/** Foreign numbers always keep their country code. */
export function destinationOf(nomor: string, form: NumberForm) {
  const dest_addr_npi = NPI.telephone
  if (form === '628' || !nomor.startsWith('62'))
    return { destination_addr: nomor, dest_addr_ton: TON.international, dest_addr_npi }
  return form === '8'
    ? { destination_addr: nomor.slice(2), dest_addr_ton: TON.national, dest_addr_npi }
    : { destination_addr: `0${nomor.slice(2)}`, dest_addr_ton: TON.unknown, dest_addr_npi }
}

/**
 * A telephone's address as digits with the country code; null for a name or a short code. `812…` is Indonesian, not
 * Japanese, unless the operator calls it international.
 */
export function readAddress(address = '', ton: number = TON.unknown): string | null {
  if (ton === TON.name) return null
  const isNational = ton === TON.national ? /^(?!62)[1-9]\d{7,}$/.test(address) : /^8\d{8,11}$/.test(address)
  return readSenderNumber(isNational && ton !== TON.international ? `0${address}` : address)
}
