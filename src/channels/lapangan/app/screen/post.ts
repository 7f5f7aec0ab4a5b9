import { API } from '../../../../fieldwork/kiriman/protocol.ts'
import type { Post } from '../sender.ts'

/** Enough for a photo on a slow line. */
const LIMIT_MS = 120_000

export const post: Post = async (path, body) => {
  const isBytes = body instanceof Uint8Array
  const stop = new AbortController()
  const timer = setTimeout(() => stop.abort(), LIMIT_MS)
  try {
    const answer = await fetch(`${API}${path}`, {
      method: 'POST',
      body: isBytes ? new Uint8Array(body) : JSON.stringify(body),
      headers: {
        accept: 'application/json',
        'content-type': `application/${isBytes ? 'octet-stream' : 'json'}`,
      },
      // a hotspot's redirect must not take the answers elsewhere
      redirect: 'manual',
      signal: stop.signal,
    })
    return { status: answer.status, text: await answer.text() }
  } finally {
    clearTimeout(timer)
  }
}
