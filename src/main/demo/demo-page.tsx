import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import type { ComponentChildren, VNode } from 'preact'
import { Type } from 'typebox'
import { htmlAnswer, sendAnswer } from '../../platform/http/answer.ts'
import { pageContext } from '../../platform/http/page-context.ts'
import { Button } from '../../platform/web/components/button/button.tsx'
import { Page, type PageContext, renderPage } from '../../platform/web/page.tsx'
import { DEMO_PAGE, TOUR_STEPS, type TourStep } from '../../platform/web/tour-bar.tsx'
import { addressOf, BAHASA, formatText, textOf } from '../../platform/lib/words/words.ts'
import type { OfficeBahasa } from '../../platform/lib/language.ts'
import { PERAN_PETUGAS, type PeranPetugas } from '../../core/petugas/petugas.ts'
import { Figures } from '../../measures/indikator/pages/lima-t.tsx'
import type { Day } from '../../demo/simulasi/month/month.ts'
import type { Receipt } from '../../demo/simulasi/month/visitor.ts'
import { demoBahasaOf, type DemoState, doorOf, isPreparing, tourDoorOf } from './demo-door.ts'
import { SMS_PATH } from './sms-simulator.tsx'
import { tellStories } from './stories.ts'

/** The officers of a proposal's way. The others are one click away. */
const MAIN: readonly PeranPetugas[] = [
  'operator_desa',
  'petugas_lapangan',
  'verifikator',
  'kepala_opd',
  'menteri',
]

interface Props {
  demo: DemoState
  /** Of the demo's own words and of the workbench. */
  bahasa: OfficeBahasa
  /** The address of a public page in the reader's language. */
  to(path: string): string
}

/** What the first page only links to. */
const PARTS = ['peran', 'tur', 'cerita'] as const
type Part = (typeof PARTS)[number]

const schema = { querystring: Type.Object({ bagian: Type.Optional(Type.Enum([...PARTS])) }) }

/** GET /coba in each language: start the tour, or choose a role. With `bagian`: all roles, the tour's steps, or some people's stories. */
export function demoPageRoutes(demo: DemoState): (app: FastifyInstance) => void {
  return (app) => {
    const routes = app.withTypeProvider<TypeBoxTypeProvider>()
    for (const bahasa of BAHASA)
      routes.get(addressOf(bahasa, DEMO_PAGE), { schema }, async (request, reply) => {
        const page = <DemoPage demo={demo} context={pageContext(request)} bagian={request.query.bagian} />
        return sendAnswer(reply, htmlAnswer(renderPage(page)))
      })
  }
}

function DemoPage({
  demo,
  context,
  bagian,
}: {
  demo: DemoState
  context: PageContext
  bagian: Part | undefined
}): VNode {
  const bahasa = demoBahasaOf(context.bahasa)
  const props = { demo, bahasa, to: (path: string) => addressOf(context.bahasa, path) }
  const judul = textOf(bahasa, bagian ? `contoh.bagian.${bagian}` : 'contoh.depan.judul')
  const Content = bagian ? { peran: Doors, tur: Steps, cerita: People }[bagian] : Start
  return (
    <Page context={context} judul={judul} {...(bagian && { kembali: props.to(DEMO_PAGE) })}>
      <div lang={bahasa}>
        <h1 class="govuk-heading-l">{judul}</h1>
        <Content {...props} />
      </div>
    </Page>
  )
}

function Start({ demo, bahasa, to }: Props): VNode {
  const day = demo.day()
  const hasPeople = demo.tryOuts().length + tellStories(demo.stories?.() ?? {}, bahasa).length > 0
  return (
    <Figures>
      <div id="tur">
        <p>{textOf(bahasa, isPreparing(demo) ? 'contoh.depan.tunggu' : 'contoh.depan.turKata')}</p>
        {day && <PlayProgress day={day} bahasa={bahasa} />}
        <Button href={addressOf(bahasa, tourDoorOf('usul'))}>{textOf(bahasa, 'contoh.depan.mulai')}</Button>
        <h2>{textOf(bahasa, 'contoh.depan.pintu')}</h2>
        <ul class="petak-tautan">
          <li>
            <a href={to('/usul')}>{textOf(bahasa, 'contoh.pintu.warga.judul')}</a>
          </li>
          {MAIN.map((peran) => (
            <li>
              <a href={addressOf(bahasa, doorOf(peran))}>{textOf(bahasa, `contoh.pintu.${peran}.judul`)}</a>
            </li>
          ))}
        </ul>
        <p class="tur__lain">
          {PARTS.filter((one) => one !== 'cerita' || hasPeople).map((one) => (
            <a href={to(`${DEMO_PAGE}?bagian=${one}`)}>{textOf(bahasa, `contoh.bagian.${one}`)}</a>
          ))}
        </p>
      </div>
    </Figures>
  )
}

function Steps({ bahasa }: Props): VNode {
  return (
    <ol class="govuk-list govuk-list--number">
      {TOUR_STEPS.map((step) => (
        <Sign name={`tur.${step}`} bahasa={bahasa} href={addressOf(bahasa, tourDoorOf(step))} />
      ))}
    </ol>
  )
}

function People(props: Props): VNode {
  return (
    <>
      <Stories {...props} />
      <TryOuts {...props} />
    </>
  )
}

/** How far the example months are. */
export function PlayProgress({ day, bahasa }: { day: Day; bahasa: OfficeBahasa }): VNode {
  const { nomor, jumlah } = day
  return (
    <p class="govuk-body">
      <label for="adegan">{formatText(bahasa, 'contoh.depan.kemajuan', { nomor, jumlah })}</label>
      <br />
      <progress id="adegan" value={nomor - 1} max={jumlah} />
    </p>
  )
}

function Doors({ bahasa, to }: Props) {
  const door = (name: PeranPetugas | 'pendamping') => (
    <Sign name={`pintu.${name}`} bahasa={bahasa} href={addressOf(bahasa, doorOf(name))} />
  )
  return (
    <ul class="govuk-list">
      <Sign name="pintu.warga" bahasa={bahasa} href={to('/usul')} />
      <Sign name="pintu.sms" bahasa={bahasa} href={addressOf(bahasa, SMS_PATH)} />
      {door('pendamping')}
      {MAIN.map(door)}
      {PERAN_PETUGAS.filter((one) => !MAIN.includes(one)).map(door)}
    </ul>
  )
}

type SignName = `tur.${TourStep}` | `pintu.${PeranPetugas | 'warga' | 'sms' | 'pendamping'}`

/** A link, and what is found behind it. */
function Sign({ name, bahasa, href }: { name: SignName; bahasa: OfficeBahasa; href: string }) {
  return (
    <li>
      <a class="govuk-link tautan-besar" href={href}>
        {textOf(bahasa, `contoh.${name}.judul`)}
      </a>
      <p class="govuk-body">{textOf(bahasa, `contoh.${name}.kata`)}</p>
    </li>
  )
}

function Stories({ demo, bahasa, to }: Props) {
  const told = tellStories(demo.stories?.() ?? {}, bahasa)
  if (told.length === 0) return null
  return (
    <>
      <h2 class="govuk-heading-m">{textOf(bahasa, 'contoh.depan.cerita')}</h2>
      {told.map(({ nama, kata, halaman, tiket, pin }) => (
        <details class="tindakan">
          <summary>{`${nama}: ${kata}`}</summary>
          <CaseForm
            action={to('/kasus')}
            tiket={tiket}
            pin={pin}
            kata={formatText(bahasa, 'contoh.depan.buka', { nama })}
          >
            <p class="govuk-body">{formatText(bahasa, 'contoh.depan.tiket', { tiket, pin })}</p>
            <p class="govuk-body">
              <a class="govuk-link tautan-besar" href={addressOf(bahasa, doorOf('verifikator', halaman))}>
                {textOf(bahasa, 'contoh.depan.bukaPetugas')}
              </a>
            </p>
          </CaseForm>
        </details>
      ))}
    </>
  )
}

function TryOuts({ demo, bahasa, to }: Props) {
  const tryOuts = demo.tryOuts()
  if (tryOuts.length === 0) return null
  return (
    <details class="tindakan">
      <summary>{textOf(bahasa, 'contoh.depan.wargaLain')}</summary>
      {tryOuts.map(({ nama_lengkap, status, status_en = status, tiket, pin }) => (
        <CaseForm
          action={to('/kasus')}
          tiket={tiket}
          pin={pin}
          kata={`${nama_lengkap}: ${bahasa === 'en' ? status_en : status}`}
        />
      ))}
    </details>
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
