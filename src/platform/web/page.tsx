import type { ComponentChildren, VNode } from 'preact'
import { render } from 'preact-render-to-string'
import { BackLink } from './components/back-link/back-link.tsx'
import { LanguageNavigation } from './components/language-navigation/language-navigation.tsx'
import { PhaseBanner } from './components/phase-banner/phase-banner.tsx'
import { SkipLink } from './components/skip-link/skip-link.tsx'
import { STYLE } from './css/stylesheet.ts'
import { DIAL } from './dial.ts'
import { VERSI } from '../lib/installation/version.ts'
import { OFFLINE } from './client/offline.ts'
import { formatTanggal } from '../lib/words/format.ts'
import { addressOf, type Bahasa, BAHASA, choiceAddress, fill, wordsIn } from '../lib/words/words.ts'
import { ExitThisPage, SafetyNote } from './exit-this-page.tsx'
import { DEMO_PAGE, TourBar, type TourStep } from './tour-bar.tsx'

/** Who runs the service, and how people reach them. */
export interface Service {
  /** The social office, in an installation for one regency. */
  kantor: ServiceOffice | null
  /** The regency whose installation this is: most readers live there. */
  home: { kode_kabkota: string; nama: string } | null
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
        <Header context={context} />
        <div class="govuk-width-container">
          {step && (
            <TourBar step={step} bahasa={context.bahasa === 'en' ? 'en' : 'id'} classes={TOUR_CLASSES} />
          )}
          {context.hasExit && <ExitThisPage context={context} />}
          {props.kembali && (
            <nav aria-label={kata.umum.kembali}>
              <BackLink href={props.kembali}>{kata.umum.kembali}</BackLink>
            </nav>
          )}
          <main class="govuk-main-wrapper" id="isi" {...(props.isSave && { 'data-simpan': 'simpan' })}>
            {context.notice?.()}
            {props.children}
          </main>
        </div>
        <Footer context={context} isBrief={props.isSave === true} />
        <script type="module" src={OFFLINE.path} />
      </body>
    </html>
  )
}

/** The service's name, and the office that runs it with its own logo. No other emblem: only its owner may allow its use. */
function Header({ context }: { context: PageContext }) {
  const { umum } = wordsIn(context.bahasa)
  const { kantor, home } = context.service ?? {}
  const logo_id = kantor?.logo_id ?? null
  const runBy = kantor?.nama ?? home?.nama
  const languages = BAHASA.map((bahasa) => ({
    text: <LanguageName name={wordsIn(bahasa).bahasa} />,
    lang: bahasa,
    href: bahasa === context.bahasa ? undefined : choiceAddress(bahasa, context.path),
  }))
  return (
    <header class="kepala">
      <SkipLink href="#isi">{umum.lewati}</SkipLink>
      <div class="govuk-width-container kepala__isi">
        <a class="kepala__nama" href={addressOf(context.bahasa, '/')}>
          {logo_id === null ? (
            <svg viewBox="0 0 24 24" aria-hidden="true">
              <path d="M12 3l9 7h-2.5v10H14v-6h-4v6H5.5V10H3z" />
            </svg>
          ) : (
            <img src={`/logo/${logo_id}`} alt="" width="44" height="44" />
          )}
          <span>
            {umum.layanan}
            {runBy && <small lang="id"> {runBy}</small>}
          </span>
        </a>
        {!context.isOnce && <LanguageNavigation label={umum.pilihBahasa} list={languages} />}
      </div>
      <Contact context={context} />
      {context.isDemo && (
        <PhaseBanner tag={context.isPractice ? umum.latihan : umum.percontohan}>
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
      )}
    </header>
  )
}

/** A telephone shows only the last word, so that all languages fit on one line. */
function LanguageName({ name }: { name: string }) {
  const at = name.lastIndexOf(' ') + 1
  return (
    <span>
      {at > 0 && <span class="lebar">{name.slice(0, at)}</span>}
      {name.slice(at)}
    </span>
  )
}

/** Whom to call, on every page. */
function Contact({ context }: { context: PageContext }) {
  const { umum, bantuan } = wordsIn(context.bahasa)
  const { kantor = null, nomorSms = '' } = context.service ?? {}
  const numbers = [
    { kind: bantuan.kantor.isian.telepon, nomor: kantor?.nomor_telepon, link: DIAL.telepon },
    { kind: 'WhatsApp', nomor: kantor?.whatsapp, link: DIAL.whatsapp },
    { kind: 'SMS', nomor: nomorSms, link: DIAL.sms },
  ].flatMap(({ nomor, ...one }) => (nomor ? [{ ...one, nomor }] : []))
  const more = `/bantuan/kantor${kantor ? `?wilayah=${kantor.kode_kabkota}` : ''}`
  return (
    <div class="kontak">
      <ul class="govuk-width-container">
        {numbers.map(({ kind, nomor, link }) => (
          <li>
            <a class="govuk-link" href={link(nomor)}>
              {kind}
              <span class="lebar"> {nomor}</span>
            </a>
          </li>
        ))}
        <li>
          <a class="govuk-link" href={addressOf(context.bahasa, more)}>
            {numbers.length > 0 ? umum.kontakLain : bantuan.kantor.judul}
          </a>
        </li>
      </ul>
    </div>
  )
}

const ON_OWN_PAGE = ['/', '/usul', '/aduan', '/berhenti', '/bantuan', '/bantuan/data']

/** Help is at the same place on every page (WCAG 3.2.6). */
function Footer({ context, isBrief }: { context: PageContext; isBrief: boolean }) {
  const { umum, bantuan, pendamping, petugas } = wordsIn(context.bahasa)
  const links = [
    { href: '/', text: umum.depan },
    { href: '/cek', text: umum.cek },
    { href: '/usul', text: umum.usulKaki },
    { href: '/sanggah', text: umum.sanggahKaki },
    { href: '/kasus', text: umum.kasus },
    { href: '/aduan', text: umum.aduanKaki },
    { href: '/berhenti', text: umum.berhentiKaki },
    { href: '/bulan', text: umum.bulan },
    { href: '/angka', text: umum.angkaKaki },
    { href: '/bantuan', text: umum.bantuanKaki },
    { href: '/bantuan/data', text: bantuan.topik.data.judul },
    { href: '/pendamping', text: pendamping.kaki },
    { href: '/petugas/masuk', text: petugas.tombolKaki },
    { href: '/bantuan/aksesibilitas', text: umum.aksesibilitasKaki },
  ].filter(({ href }) => !isBrief || ON_OWN_PAGE.includes(href))
  return (
    <footer class="kaki">
      <div class="govuk-width-container">
        {context.hasExit && <SafetyNote context={context} />}
        <p class="govuk-body">
          <strong>{umum.gratis}</strong> {umum.bantuan}
        </p>
        <nav aria-label={umum.menuKaki}>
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
        <p class="govuk-body-s">
          {umum.sumberWilayah} {`Setara ${VERSI}.`}
        </p>
      </div>
    </footer>
  )
}

/** A whole HTML document. */
export function renderPage(page: VNode): string {
  return `<!doctype html>${render(page)}`
}
