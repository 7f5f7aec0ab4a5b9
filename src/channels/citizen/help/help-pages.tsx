import type { CalendarRow } from '../../../core/periode/calendar.ts'
import { SummaryList } from '../../../platform/web/components/summary-list/summary-list.tsx'
import { formatAngka, formatTanggal } from '../../../platform/lib/words/format.ts'
import { addressOf, fill, wordsIn } from '../../../platform/lib/words/words.ts'
import { LinkList } from '../../../platform/web/link-list.tsx'
import { Page, type PageContext } from '../../../platform/web/page.tsx'
import { type Accessibility, TOPICS, type Topic } from './help.ts'
import { ERASE, ErasureFacts } from '../case/sections/erasure-section.tsx'
import { ScheduleSection } from '../front/schedule-pages.tsx'
import { nameAudio } from './audio.ts'
import { MinistryLinks } from './ministry-links.tsx'
import { type ShownSigns, SignSection } from './sign-section.tsx'
import { ListenButton } from './voice.tsx'
import type { IconName } from '../../../platform/web/icon.tsx'
import { RowLinks } from '../../../platform/web/row-links.tsx'

const ICONS = {
  'cara-kerja': 'done',
  hak: 'person',
  data: 'lock',
  istilah: 'book',
  jadwal: 'calendar',
  kantor: 'place',
  aksesibilitas: 'wheelchair',
} as const satisfies Record<string, IconName>

export interface HelpProps {
  context: PageContext
  signs: ShownSigns
}

/** All help topics as links on one page. */
export function HelpPage({ context, signs }: HelpProps) {
  const { bantuan } = wordsIn(context.bahasa)
  const links = [
    ...TOPICS.map((topik) => ({ path: topik, ...bantuan.topik[topik] })),
    { path: 'jadwal', ...bantuan.jadwal },
    { path: 'kantor', ...bantuan.kantor },
    { path: 'aksesibilitas', ...bantuan.aksesibilitas },
  ] as const
  return (
    <Page context={context} judul={bantuan.judul} kembali={addressOf(context.bahasa, '/')}>
      <h1 class="govuk-heading-l">{bantuan.judul}</h1>
      <p class="govuk-body">{bantuan.pembuka}</p>
      <SignSection context={context} signs={signs} />
      <RowLinks
        context={context}
        links={links.map(({ path, judul, ringkas }) => ({
          path: `/bantuan/${path}`,
          icon: ICONS[path],
          text: judul,
          hint: ringkas,
        }))}
      />
      <LinkList context={context} links={[['/pelayanan', wordsIn(context.bahasa).pelayanan.tautan]]} />
      <MinistryLinks bahasa={context.bahasa} />
      <p class="govuk-body">{bantuan.tanya}</p>
    </Page>
  )
}

interface TopicProps extends HelpProps {
  topik: Topic
  /** The reader's office has named a sign-language interpreter. */
  hasInterpreter: boolean
}

/** One topic, with sections and short lines. */
export function TopicPage({ context, topik, signs, hasInterpreter }: TopicProps) {
  const { bantuan, aduan, kasus } = wordsIn(context.bahasa)
  const { judul, bagian } = bantuan.topik[topik]
  return (
    <Page context={context} judul={judul} kembali={addressOf(context.bahasa, '/bantuan')}>
      <ListenButton context={context} src={`/suara/${nameAudio(context.bahasa, topik, 'lengkap')}`} />
      <h1 class="govuk-heading-l">{judul}</h1>
      <p class="govuk-body">
        <a class="govuk-link tautan-besar" href={addressOf(context.bahasa, `/bantuan/mudah/${topik}`)}>
          {bantuan.mudah}
        </a>
      </p>
      <SignSection context={context} signs={signs} />
      {bagian.map((satu) => (
        <section class="kartu">
          <h2 class="govuk-heading-m">{satu.judul}</h2>
          {satu.isi.map((kalimat) => (
            <p class="govuk-body">{kalimat}</p>
          ))}
        </section>
      ))}
      {topik === 'hak' && <InterpreterSection context={context} isNamed={hasInterpreter} />}
      {topik === 'data' && <ErasureFacts context={context} />}
      <p class="govuk-body">{bantuan.tanya}</p>
      <LinkList
        context={context}
        links={[
          ...(topik === 'hak' ? [['/aduan', aduan.judul] as const] : []),
          ...(topik === 'data' ? [[ERASE, kasus.hapus.judul] as const] : []),
          ['/bantuan/kantor', bantuan.kantor.judul],
        ]}
      />
    </Page>
  )
}

function InterpreterSection({ context, isNamed }: { context: PageContext; isNamed: boolean }) {
  const { juru } = wordsIn(context.bahasa).bantuan.isyarat
  return (
    <section class="kartu" id="isyarat">
      <h2 class="govuk-heading-m">{juru.judul}</h2>
      <p class="govuk-body">{isNamed ? juru.ada : juru.dicari}</p>
    </section>
  )
}

/** The easy-to-read version: one idea per line, in large type, with a number beside it. */
export function EasyReadPage({ context, topik, signs, hasInterpreter }: TopicProps) {
  const { bantuan } = wordsIn(context.bahasa)
  const { judul, mudah } = bantuan.topik[topik]
  return (
    <Page context={context} judul={judul} kembali={addressOf(context.bahasa, '/bantuan')}>
      <ListenButton context={context} src={`/suara/${nameAudio(context.bahasa, topik, 'mudah')}`} />
      <h1 class="govuk-heading-xl">{judul}</h1>
      <SignSection context={context} signs={signs} />
      <ol class="mudah">
        {mudah.map((kalimat) => (
          <li>{kalimat}</li>
        ))}
      </ol>
      {topik === 'hak' && <InterpreterSection context={context} isNamed={hasInterpreter} />}
      <p class="govuk-body">
        <a class="govuk-link tautan-besar" href={addressOf(context.bahasa, `/bantuan/${topik}`)}>
          {bantuan.lengkap}
        </a>
      </p>
    </Page>
  )
}

/** The month's calendar for the whole nation. */
export function SchedulePage({ context, jendela, signs }: HelpProps & { jendela: readonly CalendarRow[] }) {
  const { bantuan } = wordsIn(context.bahasa)
  return (
    <Page context={context} judul={bantuan.jadwal.judul} kembali={addressOf(context.bahasa, '/bantuan')}>
      <h1 class="govuk-heading-l">{bantuan.jadwal.judul}</h1>
      <p class="govuk-body">{bantuan.jadwalKata}</p>
      <SignSection context={context} signs={signs} />
      <ScheduleSection context={context} jendela={jendela} />
    </Page>
  )
}

/** The accessibility statement, made from the test results, including the failures. */
export function AccessibilityPage(props: HelpProps & { hasil: Accessibility; lacksVideos: boolean }) {
  const { context, signs, hasil, lacksVideos } = props
  const { aksesibilitas: kata } = wordsIn(context.bahasa).bantuan
  return (
    <Page context={context} judul={kata.judul} kembali={addressOf(context.bahasa, '/bantuan')}>
      <h1 class="govuk-heading-l">{kata.judul}</h1>
      <SignSection context={context} signs={signs} />
      <h2 class="govuk-heading-m">{kata.teruji}</h2>
      <p class="govuk-body">
        {fill(kata.terujiKata, { halaman: hasil.halaman.length, aturan: hasil.aturan })}
      </p>
      <SummaryList
        rows={[
          { key: kata.temuan, value: formatAngka(context.bahasa, hasil.temuan) },
          { key: kata.tanggal, value: formatTanggal(context.bahasa, hasil.tanggal) },
          { key: 'axe-core', value: hasil.axe },
        ]}
      />
      <h2 class="govuk-heading-m">{kata.manual}</h2>
      <Daftar list={kata.manualDaftar} />
      <h2 class="govuk-heading-m">{kata.kurang}</h2>
      <Daftar list={lacksVideos ? kata.kurangDaftar : kata.kurangDaftar.with(0, kata.videoSebagian)} />
      <h2 class="govuk-heading-m">{kata.keluhan}</h2>
      <p class="govuk-body">{kata.keluhanKata}</p>
    </Page>
  )
}

function Daftar({ list }: { list: readonly string[] }) {
  return (
    <ul class="govuk-list govuk-list--bullet">
      {list.map((satu) => (
        <li>{satu}</li>
      ))}
    </ul>
  )
}
