import type { TProperties, TSchema } from 'typebox'
import { type Act, getFileStore } from '../../platform/audit/act.ts'
import { checkLimit } from '../../platform/lib/limits.ts'
import { STORED_NAME } from '../table/read-table.ts'
import { findFileLimit } from './fields.ts'

/**
 * Checks an act's files, except scans and tables, against their fields' limits. The API can't do so at the upload,
 * where the act is not known yet. Problem masukan.lewat_batas.
 */
export async function checkFileSizes(act: Act, fields: TProperties, input: object): Promise<void> {
  for (const [isian, sent] of Object.entries(input)) {
    const field = fields[isian]
    const limit = field && findFileLimit(field)
    if (field && limit && typeof sent === 'string' && !isScanOrTable(field))
      checkLimit(limit, await measureSent(act, field, sent), { isian })
  }
}

/** Programs have always been able to send these as large as any upload. */
function isScanOrTable(field: TSchema): boolean {
  return 'contentMediaType' in field && /application\/pdf|text\/csv/.test(String(field.contentMediaType))
}

async function measureSent(act: Act, field: TSchema, sent: string): Promise<number> {
  if ('contentEncoding' in field) return Buffer.byteLength(sent, 'base64')
  return STORED_NAME.test(sent) ? getFileStore(act).measure(sent) : Buffer.byteLength(sent)
}
