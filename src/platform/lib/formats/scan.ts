/** True for a file type that scanners produce (PDF, JPEG or PNG), judged by its first bytes. */
export function isScan(bytes: Buffer): boolean {
  return scanType(bytes) !== null
}

const HEADS = {
  '255044462d': 'application/pdf',
  ffd8ff: 'image/jpeg',
  '89504e470d0a1a0a': 'image/png',
} as const

/** The MIME type of a scan, judged by its first bytes; null for any other file. */
export function scanType(bytes: Buffer): (typeof HEADS)[keyof typeof HEADS] | null {
  const found = Object.entries(HEADS).find(([head]) => bytes.toString('hex', 0, head.length / 2) === head)
  return found?.[1] ?? null
}
