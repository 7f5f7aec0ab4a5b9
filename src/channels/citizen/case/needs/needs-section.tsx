import type { VNode } from 'preact'
import { Button } from '../../../../platform/web/components/button/button.tsx'
import { Checkboxes } from '../../../../platform/web/components/checkboxes/checkboxes.tsx'
import { ErrorSummary } from '../../../../platform/web/components/error-summary/error-summary.tsx'
import { Input } from '../../../../platform/web/components/input/input.tsx'
import {
  BannerHeading,
  NotificationBanner,
} from '../../../../platform/web/components/notification-banner/notification-banner.tsx'
import { Icon } from '../../../../platform/web/icon.tsx'
import type { PageContext } from '../../../../platform/web/page.tsx'
import { addressOf, type Bahasa, fill, wordsIn } from '../../../../platform/lib/words/words.ts'
import { NeedFields } from '../../../../core/form/need-fields.tsx'
import { readNeeds } from '../../../../core/form/need-question.ts'
import type { NeedsFault, TypedNeeds } from './change-needs.ts'
import type { OwnNeeds } from './own-needs.ts'

export interface NeedsOutcome {
  fault: NeedsFault | null
  typed: TypedNeeds
}

interface Props {
  context: PageContext
  own: OwnNeeds
  session: string
  outcome: NeedsOutcome | undefined
}

/** One line that says what we have recorded for her, which opens the form to change it. */
export function NeedsSection(props: Props): VNode {
  const { context, own, session, outcome } = props
  const { kemudahan: kata } = wordsIn(context.bahasa).kasus
  const typed = outcome?.fault ? outcome.typed : undefined
  const isShared = typed ? typed.boleh_desa === 'ya' : own.isShared
  return (
    <details class="tindakan" id="kemudahan" open={typed !== undefined}>
      <summary>
        <Icon name={own.needs.includes('isyarat') ? 'hand' : 'wheelchair'} />
        {formatNeeds(context.bahasa, own)}
      </summary>
      <form method="post" action={addressOf(context.bahasa, '/kasus/kemudahan')} autocomplete="off">
        <input type="hidden" name="sesi" value={session} />
        {own.right !== 'record' && <p class="govuk-body">{kata.hak[own.right]}</p>}
        <NeedFields context={context} ticked={typed ? readNeeds(typed.akomodasi) : own.needs} />
        <p class="govuk-body-s">{kata.sendirian}</p>
        <SupporterFields {...props} />
        <Checkboxes
          name="boleh_desa"
          items={[{ value: 'ya', text: kata.desa, hint: { text: kata.desaKata }, isChecked: isShared }]}
        />
        <Button classes="tombol-kedua">{kata.tombol}</Button>
      </form>
    </details>
  )
}

function formatNeeds(bahasa: Bahasa, { needs }: OwnNeeds): string {
  const { akomodasi, kasus } = wordsIn(bahasa)
  const { kemudahan: kata } = kasus
  const asked = needs.map((need) => akomodasi.pilihan[need].teks)
  return asked.length === 0 ? kata.judul : fill(kata.diminta, { daftar: asked.join('; ').toLowerCase() })
}

function SupporterFields({ context, own: { supporter }, outcome }: Props): VNode {
  const { kasus, umum } = wordsIn(context.bahasa)
  const { kemudahan: kata } = kasus
  if (supporter?.isConfirmed)
    return <p class="govuk-body">{fill(kata.pendamping, { nama: supporter.nama })}</p>
  const field = (name: Exclude<NeedsFault, 'akomodasi'>) => ({
    name,
    label: { children: kata.isian[name] },
    value: outcome?.fault ? outcome.typed[name] : undefined,
    error: outcome?.fault === name ? { text: kata.galat[name], prefix: umum.galat } : undefined,
  })
  return (
    <>
      {supporter && <p class="govuk-body">{fill(kata.pendampingDiminta, { nama: supporter.nama })}</p>}
      <Input {...field('nama_pendamping')} hint={{ text: kata.pendampingKata }} />
      <Input {...field('telepon_pendamping')} attributes={{ type: 'tel' }} />
    </>
  )
}

/** The same words whatever was stored, and for whom. */
export function NeedsBanner({ context, fault }: { context: PageContext; fault: NeedsFault | null }): VNode {
  const { kasus, umum } = wordsIn(context.bahasa)
  if (fault)
    return (
      <ErrorSummary
        title={umum.galatJudul}
        list={[{ text: kasus.kemudahan.galat[fault], href: `#${fault}` }]}
      />
    )
  return (
    <NotificationBanner title={kasus.tindakan.selesai} titleLevel={2} isSuccess role="alert">
      <BannerHeading>{kasus.kemudahan.selesai}</BannerHeading>
    </NotificationBanner>
  )
}
