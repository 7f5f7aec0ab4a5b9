import type { FastifyRequest } from 'fastify'

/** The bytes from `start` up to `end`, and the status and headers that announce them. */
export interface Part {
  status: 200 | 206 | 416
  headers: Record<string, string>
  start: number
  end: number
}

/** The part of a recording that a player asks for: without parts, some can't play it and none knows its length. */
export function readRange({ headers }: FastifyRequest, length: number): Part {
  const [, from = '', to = ''] = /^bytes=(\d*)-(\d*)$/.exec(headers.range ?? '') ?? []
  const accepted = { 'accept-ranges': 'bytes' }
  if (from === '' && to === '') return { status: 200, headers: accepted, start: 0, end: length }
  // `-500` are the last 500 bytes
  const start = from === '' ? Math.max(0, length - Number(to)) : Number(from)
  const end = from === '' || to === '' ? length : Math.min(Number(to) + 1, length)
  if (start >= end)
    return { status: 416, headers: { ...accepted, 'content-range': `bytes */${length}` }, start: 0, end: 0 }
  const range = `bytes ${start}-${end - 1}/${length}`
  return { status: 206, headers: { ...accepted, 'content-range': range }, start, end }
}
