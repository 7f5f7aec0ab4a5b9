import type { FastifyReply, FastifyRequest } from 'fastify'
import type { ComponentChildren, VNode } from 'preact'
import { htmlAnswer, sendAnswer } from '../../platform/http/answer.ts'
import { pageContext } from '../../platform/http/page-context.ts'
import { type OfficeBahasa, showIn } from '../../platform/lib/language.ts'
import { addressOf, BAHASA, type Bahasa, textOf, wordsIn } from '../../platform/lib/words/words.ts'
import { OFFICE_FONT, OFFICE_STYLE } from '../../platform/web/css/stylesheet.ts'
import { OfficeIcon } from '../../platform/web/office/office-icon.tsx'
import { type PageContext, type PageProps, renderPage } from '../../platform/web/page.tsx'
import type { Pendamping } from '../../fieldwork/pendamping/pendamping.ts'
import { DemoBar } from '../office/frame/demo-bar.tsx'
import { requirePendamping } from './request-session.ts'

const MENU = [
  ['warga', '/pendamping', 'users'],
  ['laporan', '/pendamping/laporan', 'chart-column'],
  ['sanggahan', '/pendamping/sanggahan', 'hand'],
  ['lembaga', '/pendamping/lembaga', 'building-2'],
] as const

/** The sheet and the papers have the two languages of the office. */
export function findOfficeBahasa(bahasa: Bahasa): OfficeBahasa {
  return bahasa === 'en' ? 'en' : 'id'
}

interface FrameProps {
  context: PageContext
  pendamping: Pendamping
  title: string
  children: ComponentChildren
}

/** A companion's page in the office's look. */
function PendampingFrame({ context, pendamping, title, children }: FrameProps): VNode {
  const { bahasa } = context
  const { umum, pendamping: kata } = wordsIn(bahasa)
  const to = (path: string): string => addressOf(bahasa, path)
  const other = bahasa === 'id' ? 'en' : 'id'
  return (
    <html lang={bahasa}>
      <head>
        <meta charset="utf-8" />
        <title>{`${title} - Setara`}</title>
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <meta name="color-scheme" content="light dark" />
        <link rel="stylesheet" href={OFFICE_STYLE.path} />
        <link rel="preload" href={OFFICE_FONT.path} as="font" crossOrigin="anonymous" />
      </head>
      <body class="companion">
        <a class="skip" href="#halaman">
          {umum.lewati}
        </a>
        <header class="top">
          <a class="logo" href={to('/pendamping')}>
            Setara
          </a>
          <form class="find" method="post" action={to('/pendamping')} role="search">
            <OfficeIcon name="search" />
            <input
              name="cari"
              type="search"
              aria-label={kata.warga.cari}
              placeholder={kata.warga.cari}
              autocomplete="off"
              maxLength={100}
              required
            />
          </form>
          <div class="help">
            <a href={addressOf(other, context.path)} hreflang={other} lang={other}>
              <OfficeIcon name="languages" />
              {textOf(other, 'bahasa')}
            </a>
          </div>
          <SignedIn context={context} pendamping={pendamping} />
        </header>
        {context.isDemo && <DemoBar demo={context.service?.demo} />}
        <PendampingMenu context={context} />
        <main id="halaman">
          {context.notice?.()}
          {children}
        </main>
      </body>
    </html>
  )
}

function SignedIn({ context, pendamping }: Pick<FrameProps, 'context' | 'pendamping'>): VNode {
  const { pendamping: kata } = wordsIn(context.bahasa)
  return (
    <details class="who">
      <summary>
        <strong>{pendamping.nama}</strong> {pendamping.koordinator && `${kata.koordinator}, `}
        {pendamping.lembaga}
      </summary>
      <form class="options" method="post" action={addressOf(context.bahasa, '/pendamping/keluar')}>
        {BAHASA.filter((one) => one !== context.bahasa).map((one) => (
          <a href={addressOf(one, context.path)} hreflang={one} lang={one}>
            {textOf(one, 'bahasa')}
          </a>
        ))}
        <button>{kata.keluar}</button>
      </form>
    </details>
  )
}

function PendampingMenu({ context: { bahasa, path } }: Pick<FrameProps, 'context'>): VNode {
  const { umum, pendamping } = wordsIn(bahasa)
  const current = MENU.findLast(([, href]) => path.startsWith(href))?.[1]
  return (
    <div class="side bar">
      <nav class="menu" aria-label={umum.menuKaki}>
        <ul>
          {MENU.map(([name, href, icon]) => (
            <li>
              <a
                href={addressOf(bahasa, href)}
                aria-current={href === current ? (href === path ? 'page' : 'true') : undefined}
              >
                <OfficeIcon name={icon} />
                {pendamping.menu[name]}
              </a>
            </li>
          ))}
        </ul>
      </nav>
    </div>
  )
}

export interface PendampingPage {
  title: string
  body: ComponentChildren
  status?: number
  /** The page that its links to other languages lead to, if that is not the address that was asked for. */
  path?: string
  /** It has no Javanese or Sundanese. */
  isOffice?: true
}

export function sendPendampingPage(
  request: FastifyRequest,
  reply: FastifyReply,
  page: PendampingPage,
): FastifyReply {
  const asked = pageContext(request)
  const office = findOfficeBahasa(asked.bahasa)
  const context = { ...asked, path: page.path ?? asked.path, bahasa: page.isOffice ? office : asked.bahasa }
  const whole = (
    <PendampingFrame context={context} pendamping={requirePendamping(request)} title={page.title}>
      {page.body}
    </PendampingFrame>
  )
  return sendAnswer(
    reply,
    htmlAnswer(
      showIn(office, () => renderPage(whole)),
      page.status,
    ),
  )
}

/** Shows the pages that are written with the public site's components in her frame. */
export function benchOf(pendamping: Pendamping): (page: PageProps) => VNode {
  return ({ context, judul, hasError, kembali, children }) => {
    const { umum } = wordsIn(context.bahasa)
    return (
      <PendampingFrame
        context={context}
        pendamping={pendamping}
        title={hasError ? `${umum.galat}: ${judul}` : judul}
      >
        <div class="plain-page">
          {kembali && <a href={kembali}>{`‹ ${umum.kembali}`}</a>}
          {children}
        </div>
      </PendampingFrame>
    )
  }
}

/** Sends a page that has its own `Page`. */
export function sendPlainPage(
  request: FastifyRequest,
  reply: FastifyReply,
  page: VNode,
  status = 200,
): FastifyReply {
  const html = showIn(findOfficeBahasa(pageContext(request).bahasa), () => renderPage(page))
  return sendAnswer(reply, htmlAnswer(html, status))
}
