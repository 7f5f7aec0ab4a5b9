import { pelayanan, WITHDRAWN } from '../../../benefits/pelayanan/steps.ts'
import { Button } from '../../../platform/web/components/button/button.tsx'
import { SummaryList } from '../../../platform/web/components/summary-list/summary-list.tsx'
import { Tag } from '../../../platform/web/components/tag/tag.tsx'
import { LinkList } from '../../../platform/web/link-list.tsx'
import type { PageContext } from '../../../platform/web/page.tsx'
import { formatTanggalOf } from '../../../platform/lib/words/format.ts'
import { addressOf, wordsIn } from '../../../platform/lib/words/words.ts'
import type { OwnCase } from '../case/own-case.ts'
import { Deadline } from '../../../platform/web/deadline.tsx'
import { isWaiting } from '../../../core/perkara/read-due.ts'
import { wordsOfStatus } from '../../../core/perkara/citizen/citizen-texts.ts'
import type { OwnReferral } from './read-own.ts'

/** On a case's page: the person's referrals, and the way to ask for a service. */
export function PelayananSection({
  context,
  own,
  session,
}: {
  context: PageContext
  own: OwnCase
  session: string
}) {
  const { pelayanan: kata } = wordsIn(context.bahasa)
  const { shows } = own.audience
  if (own.outside || !(shows.includes('services') || own.mayReport)) return null
  const others = shows.includes('referral') ? [] : (own.pelayanan ?? [])
  return (
    <section>
      <h2 class="govuk-heading-m">{kata.bagian}</h2>
      {others.map((referral) => (
        <div class="kartu">
          <ReferralState context={context} referral={referral} />
        </div>
      ))}
      {others.length > 0 && <p class="govuk-body">{kata.tiketSendiri}</p>}
      {own.mayReport ? (
        <form method="post" action={addressOf(context.bahasa, '/kasus/pelayanan')}>
          <p class="govuk-body">{kata.ringkas}</p>
          <input type="hidden" name="sesi" value={session} />
          <Button classes="tombol-kedua">{kata.judul}</Button>
        </form>
      ) : (
        <LinkList context={context} links={[['/pelayanan', kata.tautan]]} />
      )}
    </section>
  )
}

/** Where a referral stands, who has it until when, and what its consent covers. */
export function ReferralState({ context, referral }: { context: PageContext; referral: OwnReferral }) {
  const { bahasa } = context
  const { pelayanan: kata, kasus } = wordsIn(bahasa)
  const { jenis_pelayanan, status, created_at, waktu, sent, boleh_dibagi, words } = referral
  const { nama, berikutnya } = wordsOfStatus(bahasa, { jenis: pelayanan.jenis, status })
  const isWithdrawn = WITHDRAWN.includes(status)
  const shared = [kata.data.nama, ...boleh_dibagi.map((one) => kata.data[one])].join('; ')
  const tag = <Tag classes={status === 'diberikan' ? 'tanda--baik' : undefined}>{nama}</Tag>
  const rows = [
    { key: kata.diminta, value: kata.jenis[jenis_pelayanan] },
    { key: kasus.status, value: tag },
    { key: kata.terakhir, value: formatTanggalOf(bahasa, waktu) },
    ...(sent.length > 0 ? [{ key: kata.dirujukKe, value: <span lang="id">{sent.join('; ')}</span> }] : []),
    ...(words === null ? [] : [{ key: kasus.perkara.penjelasan, value: <span lang="id">{words}</span> }]),
    { key: kata.disetujui, value: formatTanggalOf(bahasa, created_at) },
    ...(isWithdrawn ? [] : [{ key: kata.bolehTahu, value: shared }]),
    ...(!isWaiting(referral)
      ? []
      : [{ key: kasus.perkara.perubahanOleh, value: kasus.perkara.perubahanDinas }]),
  ]
  return (
    <>
      <SummaryList rows={rows} />
      <p class="govuk-body">{berikutnya}</p>
      <Deadline bahasa={bahasa} of={referral} late={kata.terlambat} />
    </>
  )
}
