import { Button } from '../../../../platform/web/components/button/button.tsx'
import {
  BannerHeading,
  NotificationBanner,
} from '../../../../platform/web/components/notification-banner/notification-banner.tsx'
import type { PageContext } from '../../../../platform/web/page.tsx'
import { addressOf, wordsIn } from '../../../../platform/lib/words/words.ts'
import type { OwnCase } from '../own-case.ts'
import { AskFirst } from './ask-first.tsx'

interface Props {
  context: PageContext
  own: OwnCase
  session: string
  newId(): string
}

/** Somebody has said that the reader has died. One button tells the Dinas Sosial that they live, as a report of a wrong flag. */
export function AliveSection({ context, own, session, newId }: Props) {
  if (!own.death) return null
  const { hidup } = wordsIn(context.bahasa).kasus
  if (own.death !== 'dikabarkan' && own.death !== 'tercatat')
    return (
      <NotificationBanner title={hidup.judul} titleLevel={2} titleId="kabar-duka">
        <BannerHeading>{own.death === 'kembali' ? hidup.hidupLagi : hidup.diterima}</BannerHeading>
        <p class="govuk-body">{hidup[own.death]}</p>
      </NotificationBanner>
    )
  return (
    <NotificationBanner title={hidup.judul} titleLevel={2} titleId="kabar-duka">
      <BannerHeading>{hidup[own.death]}</BannerHeading>
      <p class="govuk-body">{hidup.kata}</p>
      <form method="post" action={addressOf(context.bahasa, '/kasus/lapor')}>
        <input type="hidden" name="sesi" value={session} />
        <input type="hidden" name="id" value={newId()} />
        <input type="hidden" name="kolom" value="ditandai" />
        <input type="hidden" name="isi" value={hidup.isi} />
        <AskFirst bahasa={context.bahasa} title={hidup.tombol}>
          <Button>{wordsIn(context.bahasa).saya.buku.kirim}</Button>
        </AskFirst>
      </form>
    </NotificationBanner>
  )
}
