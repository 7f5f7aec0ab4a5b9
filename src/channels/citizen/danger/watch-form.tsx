import type { FastifyRequest } from 'fastify'
import type { Asked } from '../../../intake/pertolongan/open-pertolongan.ts'
import { pageContext, showNotice } from '../../../platform/http/page-context.ts'
import { DANGERS, type Danger } from '../../../core/bahaya/danger.ts'
import { findDangers } from '../../../core/bahaya/find-dangers.ts'
import { DangerNotice, type Raised } from './danger-notice.tsx'

/** What is said about a danger, before anybody adds who says it and where. */
export type Said = Pick<Asked, 'kanal' | 'kata' | 'bahasa'> & { bahaya: readonly Danger[] }

/** Hands it to an officer. False: no officer of the writer's regency has it. */
export type PassOn = (said: Said) => Promise<boolean>

/** Fields that hold a code, a name, a place or a date. */
const NO_STORY = /^(?:sesi|id|kode|tiket|pin|nik|no_kk|nama|alamat|desa|telepon|lahir|tanggal)(?:_|$)/

/**
 * Looks for danger in what somebody typed into a form. The officer gets it at once, even if the form is never sent, and
 * the page that answers this request begins with the numbers to call. `ticked`: dangers that the form asked about.
 */
export async function watchWords(
  request: FastifyRequest,
  kata: string,
  passOn: PassOn,
  ticked: readonly Danger[] = [],
): Promise<Raised | null> {
  const found = findDangers(kata)
  const dangers = DANGERS.filter((one) => ticked.includes(one) || found.includes(one))
  if (dangers.length === 0) return null
  const { bahasa } = pageContext(request)
  const isPassed = await passOn({ kanal: 'web', kata, bahasa, bahaya: dangers })
  const raised = { dangers, isPassed }
  showRaised(request, raised)
  return raised
}

/** The same for a form of one page, by all its free text. */
export function watchBody(request: FastifyRequest, passOn: PassOn): Promise<Raised | null> {
  const texts = Object.entries(request.body ?? {}).flatMap(([name, value]) =>
    typeof value === 'string' && !NO_STORY.test(name) && !isCode(value) ? [value] : [],
  )
  return watchWords(request, texts.join('\n'), passOn)
}

export function showRaised(request: FastifyRequest, raised: Raised): void {
  showNotice(request, <DangerNotice bahasa={pageContext(request).bahasa} raised={raised} />)
}

/** The value of an option or a hidden field: one word that no rule knows. */
function isCode(value: string): boolean {
  return !/\s/.test(value) && !/^(?:kdrt|lapar|kelaparan|dipukul\w*|sekarat|bundir)\W*$/i.test(value)
}
