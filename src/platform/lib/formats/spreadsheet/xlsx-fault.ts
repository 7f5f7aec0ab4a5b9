/** Why reading of a spreadsheet file was stopped. */
export class XlsxFault extends Error {
  readonly fault: 'unsafe' | 'broken'
  constructor(fault: XlsxFault['fault'], detail: string) {
    super(`xlsx: ${detail}`)
    this.fault = fault
  }
}
