/**
 * Does this Indonesian text tell its reader to appeal? The catalogue and programme files word their advice for somebody who
 * may, so pages and letters leave such a text out for anybody else.
 */
export function invitesKeberatan(text: string): boolean {
  return /\b(ajukan|mengajukan|boleh|atau) keberatan\b/i.test(text)
}
