import assert from 'node:assert/strict'
import { Readable } from 'node:stream'
import type { FastifyInstance } from 'fastify'
import { takePenerima } from '../../../../src/benefits/pembayaran/list/take-penerima.ts'
import { createMitraApp } from '../../aid/mitra.ts'
import type { Office, Officer } from '../office.ts'
import type { Program } from '../story.ts'

export interface Asked {
  program: Program
  periode: string
  wilayah: string
  isi_daftar: string
}

/** How a payer gets its lists and sends its reports, both as CSV. */
export interface Door {
  fetch(asked: Asked, breaksOff?: boolean): Promise<string>
  report(table: string): Promise<unknown>
}

const BREAKS_OFF = 'x-breaks-off'
/** The names of the columns, and the first batch of rows. */
const PIECES_SENT = 2

/** The partners' routes, behind a line that can break. */
export function createPartnerApp({ regency }: Office): FastifyInstance {
  return createMitraApp(regency).addHook('onSend', async ({ headers }, _, body) =>
    headers[BREAKS_OFF] && body instanceof Readable ? breakOff(body) : body,
  )
}

/** A stream reads ahead of its reader, and would finish so short a file. So the pieces are taken as they are made. */
function breakOff(body: Readable): Promise<Buffer> {
  const pieces: Buffer[] = []
  body.push = (piece: Buffer | null): boolean => {
    if (piece && pieces.push(piece) < PIECES_SENT) return true
    body.destroy()
    return false
  }
  return new Promise((resolve, reject) => {
    body.on('error', reject).on('close', () => resolve(Buffer.concat(pieces)))
    body.resume()
  })
}

export function partnerDoor(app: FastifyInstance, kunci: string): Door {
  const authorization = `Bearer ${kunci}`
  return {
    async fetch(asked, breaksOff) {
      const headers = { authorization, ...(breaksOff && { [BREAKS_OFF]: 'yes' }) }
      const answer = await app.inject({ url: '/mitra/penerima/daftar.csv', query: { ...asked }, headers })
      assert.ok(answer.statusCode === 200, `${JSON.stringify(asked)}: ${answer.body}`)
      return answer.body
    },
    async report(payload) {
      const headers = { authorization, 'content-type': 'text/csv' }
      const answer = await app.inject({ method: 'POST', url: '/mitra/pembayaran', headers, payload })
      assert.ok(answer.statusCode === 200, answer.body)
    },
  }
}

export function officerDoor(office: Office, nama: Officer): Door {
  return {
    fetch: (asked) => takeList(office, nama, asked),
    report: (table) => uploadReport(office, nama, table),
  }
}

/** A release that has no looks gives a plain download. */
export function lookAt(office: Office, asked: Asked): Promise<string> {
  const hasLooks = 'guna_daftar' in takePenerima.fields
  return takeList(office, 'agus', { ...asked, ...(hasLooks && { guna_daftar: 'lihat' }) })
}

export async function takeList(office: Office, nama: Officer, asked: Asked): Promise<string> {
  const { id } = await office.post(nama, 'penerima/takePenerima', { ...asked, bentuk: 'csv' })
  return office.get(nama, `/petugas/penerima/${id}/daftar.csv`)
}

/** Returns the file's id. */
export async function uploadReport(office: Office, nama: Officer, table: string): Promise<string> {
  const berkas_pembayaran = await office.regency.setara.berkas.put(Buffer.from(table), 'expires')
  const amounts = table.split('\n', 1).join().split(',').indexOf('jumlah')
  const bacaan = { [`kolom.${amounts}`]: 'jumlah', 'semua.ralat': 'tidak' }
  return (await office.post(nama, 'pembayaran/recordPembayaran', { berkas_pembayaran, bacaan })).id
}
