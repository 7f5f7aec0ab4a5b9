import type { Values } from '../../../platform/lib/words/message.ts'
import { formatText, type TextKey } from '../../../platform/lib/words/words.ts'
import type { Config } from '../../settings/config.ts'

/** Prints a line that scripts wait for: always in Indonesian, ending in `code` if any. English gets a second line. */
export function tellReady(
  { bahasa }: Pick<Config, 'bahasa'>,
  key: TextKey,
  values?: Values,
  code?: string,
): void {
  const line = formatText('id', key, values) + (code ? ` ${code}` : '')
  console.log(bahasa === 'en' ? `${line}\n${formatText('en', key, values)}` : line)
}
