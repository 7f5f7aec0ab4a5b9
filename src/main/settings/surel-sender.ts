import { unescape } from 'node:querystring'
import { openSurel, type SurelLink } from '../../core/petugas/surel-link.ts'
import { type Config, NO_SENDER } from './config.ts'

const ADDRESS = /[\w.+-]+@[\w-]+(?:\.[\w-]+)+/g

export function openConfiguredSurel(config: Config): SurelLink {
  return openSurel({ alamat: config.surel, dari: chooseSender(config) })
}

/** Strict servers refuse `localhost`. So without a setting the sender is the mail account, or else at the site's name. */
export function chooseSender({ surel, surel_dari, alamat }: Config): string {
  if (surel_dari !== NO_SENDER) return surel_dari
  const [account] = listAddresses(unescape(new URL(surel).username))
  if (account) return `Setara <${account}>`
  const site = URL.parse(alamat)?.hostname ?? ''
  return /\.[a-z]+$/.test(site) ? `Setara <setara@${site}>` : NO_SENDER
}

/** The e-mail addresses in a free text. */
export function listAddresses(text: string | null | undefined): string[] {
  return text?.match(ADDRESS) ?? []
}
