import { createCode, readCode } from '../../../platform/lib/codes/crockford.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'

const QR_HEAD = 'SETARA-F'

/**
 * The number of one printed form: 50 random bits and a check character. It is printed once and belongs to one sheet
 * of paper.
 */
export function createNomorFormulir(): string {
  return createCode()
}

/** The content of the QR code. It is no URL, so that nobody can replace it with the address of another site. */
export function qrFormulir(nomor: string): string {
  return `${QR_HEAD} ${nomor}`
}

/** The number as it is printed: three groups. */
export function writeNomorFormulir(nomor: string): string {
  return `${nomor.slice(0, 4)}-${nomor.slice(4, 8)}-${nomor.slice(8)}`
}

/** Reads a number that was scanned from the QR code or typed by hand; null when a character is wrong. */
export function readNomorFormulir(typed: string): string | null {
  return readCode(typed.trim().replace(/^SETARA-?F\b/i, ''))
}

/** The case id of a sheet of paper: always the same, even when several officers type the sheet in. */
export function caseOfFormulir(nomor: string): string {
  return uuidFrom('formulir', nomor)
}
