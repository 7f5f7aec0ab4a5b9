/** A telephone number as digits, starting with the country code; null for a word, a short code, or anything else. */
export function readPhoneNumber(text: string): string | null {
  const plain = text.replace(/[\s().-]/g, '')
  if (!/^\+?\d{8,15}$/.test(plain)) return null
  const digits = plain.replace('+', '').replace(/^00/, '')
  return digits.startsWith('0') ? `62${digits.slice(1)}` : digits
}
