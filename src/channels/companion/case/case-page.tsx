import type { VNode } from 'preact'
import { addDays } from '../../../platform/lib/date.ts'
import { formatTanggal, formatTanggalOf } from '../../../platform/lib/words/format.ts'
import { addressOf, fill, wordsIn } from '../../../platform/lib/words/words.ts'
import { ErrorSummary } from '../../../platform/web/components/error-summary/error-summary.tsx'
import { OfficeCard } from '../../../platform/web/office/card.tsx'
import { StepMeter } from '../../../platform/web/office/meter.tsx'
import { OfficeIcon } from '../../../platform/web/office/office-icon.tsx'
import { PageHeading } from '../../../platform/web/office/page-heading.tsx'
import { FoldRow, ListRow, RowList } from '../../../platform/web/office/row.tsx'
import type { PageContext } from '../../../platform/web/page.tsx'
import { type Pendamping, PURPOSE } from '../../../fieldwork/pendamping/pendamping.ts'
import { mayRenewPin } from '../../../fieldwork/pendamping/client/renew-client-pin.ts'
import { wordsOfStep } from '../../../core/perkara/citizen/citizen-texts.ts'
import { ReasonSection } from '../../citizen/case/sections/reason-section.tsx'
import { RelatedSection, StatusSection } from '../../citizen/case/sections/status-section.tsx'
import { SummarySection } from '../../citizen/case/sections/summary-section.tsx'
import {
  formatConsentEnd,
  formatDueTag,
  formatNextStep,
  formatRefusal,
  formatClientStanding,
  listStageMarks,
} from '../list/standing-words.ts'
import { AnswerSection, sayFault, type TypedAnswer } from './answer-section.tsx'
import type { FollowedCase } from './follow-case.ts'

interface Props extends FollowedCase {
  context: PageContext
  desa: string
  answer: TypedAnswer
  /** To whom the reader may hand the case. */
  colleagues: readonly Pendamping[]
}

function hrefOf({ context, client }: Props, path: string): string {
  return addressOf(context.bahasa, `/pendamping/kasus/${client.tiket}/${path}`)
}

export function ClientCasePage(props: Props): VNode {
  const { context, client, consents } = props
  const { bahasa } = context
  const { pendamping: kata, kasus, umum } = wordsIn(bahasa)
  const fault = sayFault(context, props.answer)
  const about = [
    props.desa,
    client.orang !== null && fill(kata.kasus.orang, { jumlah: client.orang }),
    `${kasus.tiket} ${client.tiket}`,
    fill(kata.kasus.didampingi, {
      nama: consents.at(-1)?.nama ?? '',
      tanggal: formatTanggal(bahasa, addDays(client.sampai, -1)),
    }),
  ]
  return (
    <>
      {fault && <ErrorSummary title={umum.galatJudul} list={[{ text: fault, href: '#jawaban' }]} />}
      <PageHeading title={client.nama} lead={about.filter(Boolean).join(' · ')}>
        <a class="button quiet" href={hrefOf(props, 'berkas.pdf')}>
          <OfficeIcon name="printer" />
          {kata.kasus.berkas}
        </a>
      </PageHeading>
      <div class="two">
        <div>
          <Standing {...props} />
          <OwnPage {...props} />
        </div>
        <div>
          <History {...props} />
          <Allowed {...props} />
          <MoreActs {...props} />
        </div>
      </div>
    </>
  )
}

function Standing(props: Props): VNode {
  const { context, client, own, today } = props
  const { bahasa } = context
  const { pendamping: kata } = wordsIn(bahasa)
  const until = client.turn?.until
  const due = until && formatDueTag(bahasa, until, today)
  const ending = formatConsentEnd(bahasa, client, today)
  return (
    <OfficeCard>
      <StepMeter steps={listStageMarks(client)} />
      <h2 class="standing">{formatClientStanding(bahasa, client)}</h2>
      {client.isRefused && <p>{formatRefusal(bahasa, client)}</p>}
      <p>
        <b>{formatNextStep(bahasa, client)}</b>{' '}
        {until && fill(kata.kasus.paling, { tanggal: formatTanggal(bahasa, until) })}{' '}
        {due && due.tone !== '' && <span class={`tag ${due.tone}`}>{due.text}</span>}
      </p>
      {own.status === 'perlu_dilengkapi' && own.words !== null && (
        <p class="note warn">
          <b>{kata.kasus.diminta}:</b> <span lang="id">{own.words}</span>
        </p>
      )}
      {own.status === 'perlu_dilengkapi' && client.mayComplete && (
        <AnswerSection context={context} tiket={client.tiket} answer={props.answer} />
      )}
      {props.mayContest && (
        <a class={client.isRefused ? 'button' : 'button quiet'} href={hrefOf(props, 'keberatan')}>
          {kata.kasus.keberatan}
        </a>
      )}
      {ending && <p class="note warn">{ending}</p>}
    </OfficeCard>
  )
}

/** The sections of the client's own page. They speak to her, so her companion can read them out. */
function OwnPage({ context, client, own }: Props): VNode {
  const { kasus } = wordsIn(context.bahasa).pendamping
  const related = own.related && <RelatedSection context={context} related={own.related} />
  const awaited = client.cara === 'tiket' ? kasus.perluPin : kasus.belumDidengar
  if (!client.isHeard)
    return (
      <div class="own-page">
        {related}
        <p class="note info">{client.hasNews ? awaited : kasus.hanyaKirim}</p>
      </div>
    )
  // her forms need her ticket
  const aid = { context, own: { ...own, forms: [] }, session: '', newId: () => '', outcome: {} }
  return (
    <section class="own-page">
      <h2>{kasus.halamanWarga}</h2>
      {own.bantuan && <SummarySection {...aid} hasNext={client.tenggat === null} />}
      {related}
      <StatusSection context={context} own={own} />
      <ReasonSection context={context} own={own}>
        {null}
      </ReasonSection>
      {own.usulan?.rujukan?.kurang && (
        <p class="note warn">
          <b>{kasus.diminta}:</b> <span lang="id">{own.usulan.rujukan.kurang}</span>
        </p>
      )}
    </section>
  )
}

function History({ context: { bahasa }, own, consents }: Props): VNode {
  const { kasus, pendamping: kata } = wordsIn(bahasa)
  const rows = [
    ...consents.map(({ waktu, cara }, at) => ({
      waktu,
      title: at === 0 ? kata.kasus.diberi : kata.kasus.diberiLagi,
      more: kata.setuju.caraKata[cara],
    })),
    ...own.steps.map(({ waktu, jenis, tindakan }) => ({
      waktu,
      title: wordsOfStep(bahasa, jenis, tindakan),
      more: '',
    })),
  ]
  return (
    <OfficeCard title={kasus.riwayat}>
      <RowList>
        {rows
          .toSorted((a, b) => a.waktu.getTime() - b.waktu.getTime())
          .toReversed()
          .map(({ waktu, title, more }) => (
            <ListRow
              title={title}
              hint={[formatTanggalOf(bahasa, waktu), more].filter(Boolean).join(' · ')}
            />
          ))}
      </RowList>
    </OfficeCard>
  )
}

function Allowed({ context: { bahasa }, client }: Props): VNode {
  const { boleh, kasus } = wordsIn(bahasa).pendamping
  const rows = [
    ...PURPOSE.map((one) => [one, client.keperluan.includes(one)] as const),
    ['lembaga', client.isShared] as const,
  ]
  return (
    <OfficeCard title={kasus.izin}>
      <RowList>
        {rows.map(([name, isAllowed]) => {
          const state = isAllowed ? (name === 'menerima_kabar' && !client.isHeard ? 'nanti' : 'ya') : 'tidak'
          const tone = { ya: 'good', nanti: 'warn', tidak: '' }[state]
          return <ListRow title={boleh[name]} end={<span class={`tag ${tone}`}>{kasus[state]}</span>} />
        })}
      </RowList>
    </OfficeCard>
  )
}

function MoreActs(props: Props): VNode | null {
  const { context, client, colleagues } = props
  const { pendamping: kata, pelayanan } = wordsIn(context.bahasa)
  const isFiled = client.cara !== 'tiket'
  if (!client.isOwn && colleagues.length === 0) return null
  return (
    <OfficeCard>
      <RowList>
        {client.isOwn && isFiled && (
          <ListRow title={kata.perpanjang.judul} href={hrefOf(props, 'perpanjang')} />
        )}
        {client.isOwn && !isFiled && <ListRow title={kata.perpanjang.judul} hint={kata.perpanjang.sendiri} />}
        {client.mayComplete && <ListRow title={kata.kasus.koreksi} href={hrefOf(props, 'perbaikan')} />}
        {client.mayComplete && <ListRow title={pelayanan.tautan} href={hrefOf(props, 'pelayanan')} />}
        {mayRenewPin(client) && (
          <FoldRow title={kata.pinBaru.hilang}>
            <form method="post" action={hrefOf(props, 'pin')}>
              <p>{kata.pinBaru.kata}</p>
              <button class="button quiet">{kata.pinBaru.tombol}</button>
            </form>
          </FoldRow>
        )}
        {colleagues.length > 0 && (
          <FoldRow title={kata.serah.judul}>
            <form class="row" method="post" action={hrefOf(props, 'serahkan')}>
              {colleagues.map(({ pendamping_id, nama }) => (
                <button class="button quiet" name="kepada" value={pendamping_id}>
                  {fill(kata.serah.kepada, { nama })}
                </button>
              ))}
            </form>
          </FoldRow>
        )}
      </RowList>
    </OfficeCard>
  )
}
