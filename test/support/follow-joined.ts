import type { LightMyRequestResponse } from 'fastify'

/** Opens an address as a browser would where it is a part of a joined page. Every other answer is returned as it is. */
export async function followJoined(
  url: string,
  get: (url: string) => Promise<LightMyRequestResponse>,
): Promise<LightMyRequestResponse> {
  const answer = await get(url)
  const [, joined] = /^(.*\bbagian=(\w+))#\2$/.exec(answer.headers.location ?? '') ?? []
  return joined === undefined ? answer : get(joined)
}

/** One part of a joined page; the whole page where the part stands alone. */
export function partOf(html: string, name: string): string {
  return (
    new RegExp(`<div id="${name}" class="joined">.*?(?=<div id="\\w+" class="joined">|$)`, 's').exec(
      html,
    )?.[0] ?? html
  )
}
