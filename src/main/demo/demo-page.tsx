import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import type { ComponentChildren, VNode } from 'preact'
import { Type } from 'typebox'
import { htmlAnswer, sendAnswer } from '../../platform/http/answer.ts'
import { serviceOf } from '../../platform/http/page-context.ts'
import { OFFICE_FONT, OFFICE_STYLE } from '../../platform/web/css/stylesheet.ts'
import { OfficeCard } from '../../platform/web/office/card.tsx'
import { OfficeIcon } from '../../platform/web/office/office-icon.tsx'
import { PageHeading } from '../../platform/web/office/page-heading.tsx'
import { ButtonRow, FoldRow, ListRow, RowList } from '../../platform/web/office/row.tsx'
import { renderPage } from '../../platform/web/page.tsx'
import { DEMO_PAGE, TOUR_STEPS, TourBar, type TourStep } from '../../platform/web/tour-bar.tsx'
import { addressOf, BAHASA, formatText, textOf } from '../../platform/lib/words/words.ts'
import type { OfficeBahasa } from '../../platform/lib/language.ts'
import { PERAN_PETUGAS, type PeranPetugas } from '../../core/petugas/petugas.ts'
import type { Day } from '../../demo/simulasi/month/month.ts'
import type { Receipt } from '../../demo/simulasi/month/visitor.ts'
import { demoBahasaOf, type DemoState, doorOf, isPreparing, tourDoorOf } from './demo-door.ts'
import { SMS_PATH } from './sms-simulator.tsx'
import { tellStories } from './stories.ts'

/** The officers of a proposal's way come first among all roles. */
const MAIN: readonly PeranPetugas[] = [
  'operator_desa',
  'petugas_lapangan',
  'verifikator',
  'kepala_opd',
  'menteri',
]
/** The tour's steps that tell its story, and the roles of the first page, each with its icon. */
const STORY = [
  ['usul', 'hand'],
  ['kunjungan', 'map-pin'],
  ['surat', 'stamp'],
  ['bantuan', 'banknote'],
] as const
const ROLES = [
  ['pendamping', 'heart-handshake'],
  ['operator_desa', 'house'],
  ['verifikator', 'clipboard-check'],
  ['kepala_opd', 'landmark'],
] as const

interface Props {
  demo: DemoState
  /** Of the demo's own words and of the workbench. */
  bahasa: OfficeBahasa
  /** The address of a public page in the reader's language. */
  to(path: string): string
}

/** What the first page only links to. */
const PARTS = ['peran', 'tur', 'cerita', 'pasang'] as const
type Part = (typeof PARTS)[number]

const schema = { querystring: Type.Object({ bagian: Type.Optional(Type.Enum([...PARTS])) }) }

/**
 * GET /coba in each language: start the tour, or choose a role. With `bagian`: all roles, the tour's steps, some people's
 * stories, or how to install.
 */
export function demoPageRoutes(demo: DemoState): (app: FastifyInstance) => void {
  return (app) => {
    const routes = app.withTypeProvider<TypeBoxTypeProvider>()
    for (const bahasa of BAHASA)
      routes.get(addressOf(bahasa, DEMO_PAGE), { schema }, async (request, reply) => {
        const props = { demo, bahasa: demoBahasaOf(bahasa), to: (path: string) => addressOf(bahasa, path) }
        const page = (
          <DemoPage {...props} bagian={request.query.bagian} step={serviceOf(request).demo?.step} />
        )
        return sendAnswer(reply, htmlAnswer(renderPage(page)))
      })
  }
}

function DemoPage(props: Props & { bagian: Part | undefined; step: TourStep | undefined }): VNode {
  const { bahasa, to, bagian, step } = props
  const judul = textOf(bahasa, bagian ? `contoh.bagian.${bagian}` : 'contoh.depan.judul')
  const Content = bagian ? { peran: Doors, tur: Steps, cerita: People, pasang: Install }[bagian] : Start
  const other = bahasa === 'en' ? 'id' : 'en'
  return (
    <html lang={bahasa}>
      <head>
        <meta charset="utf-8" />
        <title>{`${judul} - Setara`}</title>
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <meta name="color-scheme" content="light dark" />
        <link rel="stylesheet" href={OFFICE_STYLE.path} />
        <link rel="preload" href={OFFICE_FONT.path} as="font" crossOrigin="anonymous" />
      </head>
      <body class="tour">
        <header class="top">
          <a class="logo" href={to('/')}>
            Setara
          </a>
          <span class="tag info">{textOf(bahasa, 'contoh.depan.buatan')}</span>
          <div class="help">
            <a
              href={addressOf(other, DEMO_PAGE) + (bagian ? `?bagian=${bagian}` : '')}
              hreflang={other}
              lang={other}
            >
              <OfficeIcon name="languages" />
              {textOf(other, 'bahasa')}
            </a>
          </div>
        </header>
        {step && <TourBar step={step} bahasa={bahasa} classes={{ bar: 'demo', button: 'button quiet' }} />}
        <main>
          {bagian && (
            <PageHeading title={judul}>
              <a class="button quiet" href={to(DEMO_PAGE)}>
                {textOf(bahasa, 'contoh.depan.kembali')}
              </a>
            </PageHeading>
          )}
          <Content {...props} />
        </main>
      </body>
    </html>
  )
}

function Start(props: Props): VNode {
  const { demo, bahasa, to } = props
  const day = demo.day()
  const hasPeople = demo.tryOuts().length + tellStories(demo.stories?.() ?? {}, bahasa).length > 0
  return (
    <>
      <div class="pitch">
        <div>
          <h1>{textOf(bahasa, 'contoh.depan.tujuan')}</h1>
          <p class="dim">{textOf(bahasa, 'contoh.depan.kata')}</p>
          <a class="button" href={addressOf(bahasa, tourDoorOf('usul'))}>
            <OfficeIcon name="play" />
            {textOf(bahasa, 'contoh.depan.mulai')}
          </a>
          {isPreparing(demo) && <p role="status">{textOf(bahasa, 'contoh.depan.tunggu')}</p>}
          {day && <PlayProgress day={day} bahasa={bahasa} />}
        </div>
        <Panel>
          {STORY.map(([step, icon]) => (
            <ListRow
              {...wordsOf(bahasa, `kisah.${step}`)}
              href={addressOf(bahasa, tourDoorOf(step))}
              icon={icon}
              tone="good"
            />
          ))}
        </Panel>
      </div>
      <h2>{textOf(bahasa, 'contoh.depan.pintu')}</h2>
      <Roles {...props} />
      <p class="links">
        {PARTS.filter((one) => one !== 'cerita' || hasPeople).map((one) => (
          <a href={to(`${DEMO_PAGE}?bagian=${one}`)}>{textOf(bahasa, `contoh.bagian.${one}`)}</a>
        ))}
      </p>
    </>
  )
}

/** The citizen is the widow of the stories. Until they are played, it is somebody who proposes. */
function Roles({ demo, bahasa, to }: Props): VNode {
  const widow = demo.stories?.().janda
  return (
    <div class="roles">
      {widow ? (
        <form method="post" action={to('/kasus')}>
          <input type="hidden" name="tiket" value={widow.tiket} />
          <Panel>
            <ButtonRow {...wordsOf(bahasa, 'peran.warga')} name="pin" value={widow.pin} icon="user" />
          </Panel>
        </form>
      ) : (
        <Panel>
          <ListRow {...wordsOf(bahasa, 'pintu.warga')} href={to('/usul')} icon="user" />
        </Panel>
      )}
      {ROLES.map(([name, icon]) => (
        <Panel>
          <ListRow {...wordsOf(bahasa, `peran.${name}`)} href={addressOf(bahasa, doorOf(name))} icon={icon} />
        </Panel>
      ))}
      <Panel>
        <ListRow {...wordsOf(bahasa, 'peran.pembaca')} href={to('/angka')} icon="chart-column" />
      </Panel>
    </div>
  )
}

function Panel({ title, children }: { title?: string; children: ComponentChildren }): VNode {
  return (
    <OfficeCard title={title}>
      <RowList>{children}</RowList>
    </OfficeCard>
  )
}

type SignName =
  | `tur.${TourStep}`
  | `kisah.${(typeof STORY)[number][0]}`
  | `peran.${(typeof ROLES)[number][0] | 'warga' | 'pembaca'}`
  | `pintu.${PeranPetugas | 'warga' | 'sms' | 'pendamping'}`
  | `pasang.${'desa' | 'dinas' | 'kementerian'}`

/** A row's title, and what is found behind it. */
function wordsOf(bahasa: OfficeBahasa, name: SignName): { title: string; hint: string } {
  return { title: textOf(bahasa, `contoh.${name}.judul`), hint: textOf(bahasa, `contoh.${name}.kata`) }
}

/** How far the example months are. */
export function PlayProgress({ day, bahasa }: { day: Day; bahasa: OfficeBahasa }): VNode {
  const { nomor, jumlah } = day
  return (
    <p class="govuk-body">
      <label for="adegan">{formatText(bahasa, 'contoh.depan.kemajuan', { nomor, jumlah })}</label>
      <br />
      <progress id="adegan" class="meter" value={nomor - 1} max={jumlah} />
    </p>
  )
}

function Steps({ bahasa }: Props): VNode {
  return (
    <Panel>
      {TOUR_STEPS.map((step, at) => {
        const { title, hint } = wordsOf(bahasa, `tur.${step}`)
        return (
          <ListRow title={`${at + 1}. ${title}`} hint={hint} href={addressOf(bahasa, tourDoorOf(step))} />
        )
      })}
      <ListRow {...wordsOf(bahasa, 'pintu.pendamping')} href={addressOf(bahasa, doorOf('pendamping'))} />
    </Panel>
  )
}

function Doors({ bahasa, to }: Props): VNode {
  const door = (name: PeranPetugas | 'pendamping') => (
    <ListRow {...wordsOf(bahasa, `pintu.${name}`)} href={addressOf(bahasa, doorOf(name))} />
  )
  return (
    <div class="split">
      <Panel title={textOf(bahasa, 'contoh.depan.jalanUsulan')}>
        <ListRow {...wordsOf(bahasa, 'pintu.warga')} href={to('/usul')} />
        <ListRow {...wordsOf(bahasa, 'pintu.sms')} href={addressOf(bahasa, SMS_PATH)} />
        {door('pendamping')}
        {MAIN.map(door)}
      </Panel>
      <Panel title={textOf(bahasa, 'contoh.depan.peranLain')}>
        {PERAN_PETUGAS.filter((one) => !MAIN.includes(one)).map(door)}
      </Panel>
    </div>
  )
}

function People({ demo, bahasa, to }: Props): VNode {
  const told = tellStories(demo.stories?.() ?? {}, bahasa)
  const tryOuts = demo.tryOuts()
  const action = to('/kasus')
  if (told.length + tryOuts.length === 0) return <p>{textOf(bahasa, 'contoh.depan.tanpaCerita')}</p>
  return (
    <Panel title={textOf(bahasa, 'contoh.depan.cerita')}>
      {told.map(({ nama, kata, halaman, tiket, pin }) => (
        <FoldRow title={nama} hint={kata}>
          <CaseForm
            action={action}
            tiket={tiket}
            pin={pin}
            kata={formatText(bahasa, 'contoh.depan.buka', { nama })}
          >
            <p>{formatText(bahasa, 'contoh.depan.tiket', { tiket, pin })}</p>
          </CaseForm>
          <a class="button quiet" href={addressOf(bahasa, doorOf('verifikator', halaman))}>
            {textOf(bahasa, 'contoh.depan.bukaPetugas')}
          </a>
        </FoldRow>
      ))}
      <FoldRow title={textOf(bahasa, 'contoh.depan.wargaLain')}>
        {tryOuts.map(({ nama_lengkap, status, status_en = status, tiket, pin }) => (
          <CaseForm
            action={action}
            tiket={tiket}
            pin={pin}
            kata={`${nama_lengkap}: ${bahasa === 'en' ? status_en : status}`}
          />
        ))}
      </FoldRow>
    </Panel>
  )
}

function Install({ bahasa }: Props): VNode {
  return (
    <>
      <Panel>
        {(['desa', 'dinas', 'kementerian'] as const).map((way) => (
          <ListRow {...wordsOf(bahasa, `pasang.${way}`)} />
        ))}
      </Panel>
      <OfficeCard>
        <p>{textOf(bahasa, 'contoh.pasang.kata')}</p>
        <p class="code">npm run setara -- pasang</p>
        <p>{textOf(bahasa, 'contoh.pasang.dokumen')}</p>
      </OfficeCard>
    </>
  )
}

/** Opens a case as the person who has its ticket. */
export function CaseForm(props: Receipt & { action: string; kata: string; children?: ComponentChildren }) {
  return (
    <form method="post" action={props.action}>
      <input type="hidden" name="tiket" value={props.tiket} />
      <input type="hidden" name="pin" value={props.pin} />
      {props.children}
      <button class="govuk-button tombol-kedua">{props.kata}</button>
    </form>
  )
}
