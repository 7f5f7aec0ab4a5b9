import type { VNode } from 'preact'
import type { Danger } from '../../../core/bahaya/danger.ts'
import { type Bahasa, wordsIn } from '../../../platform/lib/words/words.ts'
import { NotificationBanner } from '../../../platform/web/components/notification-banner/notification-banner.tsx'
import { DIAL } from '../../../platform/web/dial.ts'

/** An alarm, and whether officers of the writer's regency have her words. */
export interface Raised {
  dangers: readonly Danger[]
  isPassed: boolean
}

const HELPLINE = /\b(119|112|129|110|165|171)\b/

/** Whom to call now. It says that an officer has the words only where one does, and promises no time. */
export function DangerNotice({ bahasa, raised }: { bahasa: Bahasa; raised: Raised }) {
  const { web } = wordsIn(bahasa).bahaya
  return (
    <NotificationBanner title={web.judul} titleId="bahaya">
      <Helplines bahasa={bahasa} dangers={raised.dangers} />
      <p class="govuk-body">{raised.isPassed ? web.passed : web.unread}</p>
    </NotificationBanner>
  )
}

export function Helplines({ bahasa, dangers }: { bahasa: Bahasa; dangers: readonly Danger[] }): VNode[] {
  const { sms, web } = wordsIn(bahasa).bahaya
  const lines = dangers.map((one) => (one === 'violence' || one === 'silence' ? web[one] : sms[one]))
  return lines.map((line) => <p class="govuk-body">{line.split(HELPLINE).map(linkNumber)}</p>)
}

function linkNumber(part: string) {
  if (!HELPLINE.test(part)) return part
  return (
    <a class="govuk-link" href={DIAL.telepon(part)}>
      <strong>{part}</strong>
    </a>
  )
}
