import type { ComponentChildren, VNode } from 'preact'
import { render } from 'preact-render-to-string'
import { BackLink } from './components/back-link/back-link.tsx'
import { PhaseBanner } from './components/phase-banner/phase-banner.tsx'
import { STYLE } from './css/stylesheet.ts'
import { OFFLINE } from './client/offline.ts'
import { formatTanggal } from '../lib/words/format.ts'
import { addressOf, type Bahasa, fill, wordsIn } from '../lib/words/words.ts'
import { SafetyNote } from './exit-this-page.tsx'
import { PageHeader } from './page-header.tsx'
import { DEMO_PAGE, TourBar, type TourStep } from './tour-bar.tsx'

/** Who runs the service, and how people reach them. */
export interface Service {
  /** The social office, in an installation for one regency. */
  kantor: ServiceOffice | null
  /** The regency whose installation this is: most readers live there. */
  home: { kode_kabkota: string; nama: string } | null
  /** Only in a village's own register. `nama` begins with "Desa" or "Kelurahan". */
  desa?: { kode_desa: string; nama: string }
  /** The regencies that it serves; missing when it serves the whole nation. */
  layanan?: readonly { kode_kabkota: string; nama: string }[]
  /** The regencies without officers, which take no case. */
  unstaffed?: readonly string[]
  /** The times whose submissions a restore from a backup lacks; missing when there are none. */
  gaps?: readonly { dari: Date; sampai: Date }[]
  /** The number that answers SMS; '' when there is none. */
  nomorSms: string
  /** Notices go by SMS, even if only from a name that nobody can write to. */
  hasSms?: boolean
  /** The WhatsApp number that the program answers; '' without one. */
  nomorWhatsapp?: string
  /** Only in the demo, with the `step` of its tour. */
  demo?: { step?: TourStep }
}

export interface ServiceOffice {
  kode_kabkota: string
  nama: string
  nomor_telepon: string | null
  whatsapp: string | null
  /** The name of its logo under /logo. */
  logo_id: string | null
}

/** What every page needs to know about the request. */
export interface PageContext {
  bahasa: Bahasa
  /** The path without the language: `/cek`. */
  path: string
  /** Link to the style sheet instead of including it in the page. */
  hasStyle: boolean
  /** The register holds generated people only. */
  isDemo: boolean
  /** The register is there to practise with. */
  isPractice?: boolean
  /** YYYY-MM-DD: the day that the demo has reached while it still plays its month; else null. */
  demoDay?: string | null
  service?: Service
  /** The page has the quick exit and the helpline. */
  hasExit?: boolean
  /** Changes with each quick exit in this browser (`RoundField`). */
  round?: string
  /** The title in the browser's tab and history, when the page's own would tell too much. */
  tab?: string
  /** The page can't be loaded again, so it has no links to its other languages. */
  isOnce?: boolean
  /** Stands before the page's own content. */
  notice?: () => VNode | undefined
  /** Shows the page in the officers' workbench instead of the frame below. */
  bench?: ((page: PageProps) => VNode) | null
}

export interface PageProps {
  context: PageContext
  judul: string
  /** Puts "Kesalahan: " before the title, so that a screen reader reads it first. */
  hasError?: boolean
  kembali?: string
  /** The reader may save this page on their own telephone. */
  isSave?: boolean
  children?: ComponentChildren
}

const ICON =
  "data:image/svg+xml,%3Csvg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 8 8'%3E%3Cpath fill='%23b3141b' d='M0 0h8v4H0z'/%3E%3Cpath fill='%23fff' d='M0 4h8v4H0z'/%3E%3C/svg%3E"

const TOUR_CLASSES = { bar: 'govuk-inset-text', button: 'govuk-button', link: 'govuk-link tautan-besar' }

/** The frame of every page: header, languages, content, footer. */
export function Page(props: PageProps): VNode {
  const { context } = props
  if (context.bench) return context.bench(props)
  const kata = wordsIn(context.bahasa)
  const step = context.service?.demo?.step
  const title = `${props.hasError ? `${kata.umum.galat}: ` : ''}${context.tab ?? props.judul} - ${kata.umum.layanan}`
  return (
    <html
      lang={context.bahasa}
      class="govuk-template"
      data-dengar={kata.ponsel.dengar}
      data-berhenti={kata.ponsel.berhenti}
      {...(props.isSave && {
        'data-simpan': kata.ponsel.simpan,
        'data-salinan': fill(kata.ponsel.salinan, { tanggal: '{}' }),
        'data-hapus': kata.ponsel.hapus,
        'data-tersimpan': kata.ponsel.tersimpan,
        'data-terhapus': kata.ponsel.terhapus,
      })}
    >
      <head>
        <meta charset="utf-8" />
        <title>{title}</title>
        <meta name="viewport" content="width=device-width, initial-scale=1, viewport-fit=cover" />
        <meta name="color-scheme" content="light dark" />
        <link rel="icon" href={ICON} />
        <link rel="manifest" href={addressOf(context.bahasa, '/manifest.webmanifest')} />
        {context.hasStyle ? (
          <link rel="stylesheet" href={STYLE.path} />
        ) : (
          <style dangerouslySetInnerHTML={{ __html: STYLE.css }} />
        )}
      </head>
      <body class="govuk-template__body">
        <PageHeader context={context} />
        {context.isDemo && <DemoBanner context={context} />}
        <div class="govuk-width-container badan">
          {step && (
            <TourBar step={step} bahasa={context.bahasa === 'en' ? 'en' : 'id'} classes={TOUR_CLASSES} />
          )}
          {props.kembali && (
            <nav class="kembali" aria-label={kata.umum.kembali}>
              <BackLink href={props.kembali}>{kata.umum.kembali}</BackLink>
            </nav>
          )}
          <main class="govuk-main-wrapper" id="isi" {...(props.isSave && { 'data-simpan': 'simpan' })}>
            {context.notice?.()}
            {props.children}
          </main>
          {context.hasExit && <SafetyNote context={context} />}
        </div>
        <Footer context={context} />
        <script type="module" src={OFFLINE.path} />
      </body>
    </html>
  )
}

function DemoBanner({ context }: { context: PageContext }): VNode {
  const { umum } = wordsIn(context.bahasa)
  const tag = context.isPractice ? umum.latihan : umum.percontohan
  return (
    <aside aria-label={tag}>
      <PhaseBanner tag={tag}>
        {umum.percontohanKata}
        {context.demoDay &&
          ` ${fill(umum.percontohanHari, { hari: formatTanggal(context.bahasa, context.demoDay) })}`}
        {context.service?.demo && (
          <>
            {' '}
            <a class="govuk-link" href={addressOf(context.bahasa, DEMO_PAGE)}>
              {umum.percontohanTur}
            </a>
          </>
        )}
      </PhaseBanner>
    </aside>
  )
}

function Footer({ context }: { context: PageContext }): VNode {
  const { umum, petugas } = wordsIn(context.bahasa)
  const services = [
    { href: '/bantuan', text: umum.bantuanKaki },
    { href: '/aduan', text: umum.aduanKaki },
    { href: '/lainnya', text: umum.lainnya },
  ]
  const links = [
    ...(context.service?.desa ? [] : services),
    // a practice register lets people in on its front page
    { href: context.isPractice ? '/#latihan' : '/petugas/masuk', text: petugas.tombolKaki },
  ]
  return (
    <footer class="kaki">
      <nav class="govuk-width-container" aria-label={umum.menuKaki}>
        <ul class="kaki__daftar">
          {links.map((link) => (
            <li>
              <a class="govuk-link" href={addressOf(context.bahasa, link.href)}>
                {link.text}
              </a>
            </li>
          ))}
        </ul>
      </nav>
    </footer>
  )
}

/** A whole HTML document. */
export function renderPage(page: VNode): string {
  return `<!doctype html>${render(page)}`
}
