import type { IncomingHttpHeaders } from 'node:http'
import type { TableAnswers } from '../../../platform/lib/formats/table/table-question.ts'
import { withButtons } from '../../../core/table/checks/ask-checks.ts'
import { wrongField } from '../../../core/table/read-table.ts'
import { pickAnswers } from '../susunan/apply-answers.ts'

/** A program's answers, from its URL and its header. Problem masukan.tidak_sah for a card in the URL, which proxies log. */
export function readSentAnswers(
  query: Readonly<Record<string, unknown>>,
  headers: IncomingHttpHeaders,
): TableAnswers {
  const card = Object.keys(withButtons(query)).find((name) => /^rentang\.[\d.]*no_kk$/.test(name))
  if (card) throw wrongField(card, 'galat.kk_di_url')
  const header = new URLSearchParams(String(headers['setara-jawaban'] ?? ''))
  return pickAnswers({ ...query, ...Object.fromEntries(header) })
}
