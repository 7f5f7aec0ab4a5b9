import { readFileSync } from 'node:fs'
import { Readable } from 'node:stream'
import type { FastifyReply } from 'fastify'
import { sendDownload } from '../../../platform/http/download.ts'
import { renderPdf } from '../../../platform/lib/formats/render-pdf.ts'
import { type Row, type Table, typeOf, writeSheets } from '../../../core/export/write-file.ts'

const TEMPLATE = readFileSync(new URL('paper.typ', import.meta.url), 'utf8')

export type PaperTable = Omit<Table, 'rows'> & { rows: readonly Row[] }

/** A report or a dossier. */
export interface PendampingPaper {
  bahasa: string
  judul: string
  tentang: readonly (readonly [name: string, value: string])[]
  tables: readonly PaperTable[]
  catatan: readonly string[]
}

export function sendPaper(
  reply: FastifyReply,
  name: string,
  { tables, ...paper }: PendampingPaper,
): FastifyReply {
  const tabel = tables
    .filter(({ rows }) => rows.length > 0)
    .map((one) => ({
      nama: one.name,
      kolom: one.columns,
      baris: one.rows.map(({ cells }) => cells.map((cell) => String(cell ?? ''))),
    }))
  const body = renderPdf(TEMPLATE, { isi: JSON.stringify({ ...paper, tabel }) })
  return sendDownload(reply, { name: `${name}.pdf`, type: typeOf('a.pdf'), body })
}

export function sendWorkbook(reply: FastifyReply, name: string, tables: readonly PaperTable[]): FastifyReply {
  const sheets = tables.map((one) => ({ ...one, batches: Readable.from([one.rows]) }))
  return sendDownload(reply, {
    name: `${name}.xlsx`,
    type: typeOf('a.xlsx'),
    body: Readable.from(writeSheets('xlsx', sheets)),
  })
}
