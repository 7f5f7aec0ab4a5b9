import type { ComponentChildren } from 'preact'
import { PERAN_CARI } from '../../../core/petugas/petugas.ts'
import type { SignedIn } from '../../../platform/http/session.ts'
import { bahasaShown, langOf, type OfficeBahasa, say } from '../../../platform/lib/language.ts'
import { OFFICE_SCRIPT } from '../../../platform/web/client/offline.ts'
import { OFFICE_FONT, OFFICE_STYLE } from '../../../platform/web/css/stylesheet.ts'
import { OfficeIcon, type OfficeIconName } from '../../../platform/web/office/office-icon.tsx'
import type { Service } from '../../../platform/web/page.tsx'
import { textOf } from '../../../platform/lib/words/words.ts'
import { DemoBar } from './demo-bar.tsx'
import { findGuide, VILLAGE_GUIDE } from './guides.ts'
import { contentIn, Marked } from '../../../platform/web/in-language.tsx'
import { isOfProgram } from '../../../core/perkara/office/moved.ts'
import type { MenuLink } from '../../../core/perkara/office/pages.ts'
import type { VillagePost } from '../../../core/petugas/village-preset.ts'

/** An entry of the menu. It leads to the first of its pages. */
export interface MenuEntry extends MenuLink {
  icon: OfficeIconName
  pages: readonly MenuLink[]
}

/** The exercise that an officer is doing in a practice register. */
export interface Coach {
  judul: string
  tugas: string
  petunjuk: string
  isDone: boolean
}

/** Everything around the content of an officer's page. */
export interface Frame {
  /** What the page begins with. The frame may be read before the form that raises it. */
  notice?: () => ComponentChildren
  officer: SignedIn
  /** The officer's region, as text. */
  place: string
  /** Only in a village's own register, where nobody chooses a role. */
  post?: VillagePost
  menu: readonly MenuEntry[]
  /** The path of the page, to mark it in the menu. */
  path: string
  isDemo: boolean
  demo?: Service['demo']
  /** A worker of the cluster is down, so what concerns other regions may be missing. */
  hasOutage?: boolean
  /** The language that the officer chose, and the address of this page in the other one. */
  language: { bahasa: OfficeBahasa; switchHref: string }
  /** Only in a practice register; null before the first exercise. */
  coach: Coach | null | undefined
}

interface PageProps {
  frame: Frame
  title: string
  children: ComponentChildren
}

/** A page in the workbench. The frame is in the chosen language, also around a page that exists only in Indonesian. */
export function OfficePage({ frame, title, children }: PageProps) {
  const { bahasa } = frame.language
  const isTranslated = bahasa === bahasaShown()
  const page = (
    <Workbench frame={frame} title={title}>
      {bahasa === 'en' && <LanguageNote isTranslated={isTranslated} />}
      {isTranslated ? children : <div {...contentIn('id', children)} />}
    </Workbench>
  )
  return isTranslated ? <html lang={bahasa}>{page}</html> : <html {...contentIn(bahasa, page)} />
}

function LanguageNote({ isTranslated }: { isTranslated: boolean }) {
  return <p class="hint language-note">{say(isTranslated ? 'bahasa.sebagian' : 'bahasa.hanya')}</p>
}

/** Who is signed in, the waiting work, and the page. */
function Workbench(props: PageProps) {
  const { frame, title } = props
  const hasMenu = !frame.officer.ditelaah && !frame.officer.isWaiting
  return (
    <>
      <head>
        <meta charset="utf-8" />
        <title lang={langOf(title)}>{`${title} - Setara`}</title>
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <meta name="color-scheme" content="light dark" />
        <link rel="stylesheet" href={OFFICE_STYLE.path} />
        <link rel="preload" href={OFFICE_FONT.path} as="font" crossOrigin="anonymous" />
        <script type="module" src={OFFICE_SCRIPT.path} />
      </head>
      <body>
        <a class="skip" href="#halaman">
          {say('lewati')}
        </a>
        <header class="top">
          <a class="logo" href="/petugas">
            Setara
          </a>
          {hasMenu && <Search peran={frame.post ? 'operator_desa' : frame.officer.peran} />}
          <div class="help">
            <a
              href={`/petugas/panduan/${frame.post ? VILLAGE_GUIDE : findGuide(frame.path, frame.officer.peran)}`}
            >
              <OfficeIcon name="circle-question-mark" />
              {say('panduan')}
            </a>
            <OtherLanguage {...frame.language} />
          </div>
          <Who {...frame} />
        </header>
        <Notices frame={frame} />
        {hasMenu && <Menu {...frame} />}
        <main id="halaman">
          {frame.notice?.()}
          {props.children}
          <Shortcuts />
        </main>
      </body>
    </>
  )
}

function Notices({ frame }: { frame: Frame }) {
  return (
    <>
      {frame.coach !== undefined && <CoachBar coach={frame.coach} />}
      {frame.isDemo && frame.coach === undefined && <DemoBar demo={frame.demo} />}
      {frame.officer.isUnconfirmed && !frame.officer.isWaiting && (
        <section class="demo" aria-label={say('pengakuan.belum')}>
          {say('pengakuan.akun_anda')}
        </section>
      )}
      {frame.hasOutage && (
        <p class="demo" role="status">
          {say('simpul_mati')}
        </p>
      )}
      {frame.officer.hasNewDevice && (
        <p class="demo" role="alert">
          {say('akun.baru')}. <a href="/petugas/akun">{say('akun.periksa')}</a>
        </p>
      )}
    </>
  )
}

/** Named in its own language, for a reader who can't read this one. */
function OtherLanguage({ bahasa, switchHref }: Frame['language']) {
  const other = bahasa === 'en' ? 'id' : 'en'
  return (
    <a href={switchHref} hreflang={other} lang={other}>
      <OfficeIcon name="languages" />
      {textOf(other, 'bahasa')}
    </a>
  )
}

const KEYS = [
  ['/', 'cari'],
  ['J', 'J'],
  ['K', 'K'],
  ['X', 'X'],
  ['1 - 9', '1'],
  ['Enter', 'Enter'],
  ['Ctrl Enter', 'Ctrl'],
  ['?', 'tanya'],
] as const

/** Every keyboard shortcut, and the switch for them; visible only when scripts run. */
function Shortcuts() {
  return (
    <details class="shortcuts hint">
      <summary aria-keyshortcuts="?">
        {say('pintasan')} <kbd>?</kbd>
      </summary>
      <label>
        <input type="checkbox" data-pintasan="" /> {say('pintasan.pakai')}
      </label>
      <ul>
        {KEYS.map(([key, name]) => (
          <li>
            <kbd>{key}</kbd> {say(`pintasan.${name}`)}
          </li>
        ))}
      </ul>
    </details>
  )
}

/** Finds a task, a person, a case or a village from any page. It uses POST, so that no name is in an address. */
function Search({ peran }: { peran: string }) {
  const label = say(PERAN_CARI.includes(peran) ? 'cari_apa_saja' : 'cari_tugas')
  return (
    <form class="find" method="post" action="/petugas/cari" role="search">
      <OfficeIcon name="search" />
      <input
        name="nama"
        type="search"
        aria-label={label}
        placeholder={label}
        aria-keyshortcuts="/"
        autocomplete="off"
        spellcheck={false}
        required
      />
      <kbd>/</kbd>
    </form>
  )
}

/** On every page of a practice register: that it is one, and what the officer is practising. */
function CoachBar({ coach }: { coach: Coach | null }) {
  return (
    <section class="demo" aria-label={say('latihan')}>
      <p>
        <strong>{say('latihan')}</strong> {say('latihan.kata')}{' '}
        <a href="/petugas/latihan">{say('latihan.daftar')}</a>
      </p>
      {coach?.isDone && (
        <p role="status">
          <span class="tag good">{say('selesai')}</span> <Marked text={coach.judul} />.{' '}
          <a href="/petugas/latihan">{say('latihan.berikutnya')}</a>
        </p>
      )}
      {coach && !coach.isDone && (
        <details>
          <summary>
            <strong>
              <Marked text={coach.judul} />.
            </strong>{' '}
            <Marked text={coach.tugas} /> <u>{say('latihan.petunjuk')}</u>
          </summary>
          <p lang={langOf(coach.petunjuk)}>{coach.petunjuk}</p>
        </details>
      )}
    </section>
  )
}

/** The officer with role and region. When opened, it shows the other roles and the button to sign out. */
function Who({ officer: { nama = '', peran, roles = [] }, place, post }: Frame) {
  return (
    <details class="who">
      <summary>
        <strong>{nama}</strong>{' '}
        {`${say(post ? `register_desa.jabatan.${post}` : `peran.${peran}`)}, ${place}`}
      </summary>
      <form class="options" method="post" action="/petugas/peran">
        {roles
          .filter((role) => role !== peran && !post)
          .map((role) => (
            <button name="peran" value={role}>
              {say('ganti_peran', { peran: role })}
            </button>
          ))}
        <a href="/petugas/akun">{say('akun')}</a>
        <button formaction="/petugas/keluar">{say('keluar')}</button>
      </form>
    </details>
  )
}

/** So many entries fit the bar at the bottom of a telephone. A longer menu stands at the top. */
const MOST_IN_BAR = 7

/** The entries, and on a page of an entry its other pages. */
function Menu({ menu, path }: Frame) {
  // a family's page belongs with those of its people, and a case with the inbox
  const near = path
    .replace('/petugas/keluarga/', '/petugas/individu/')
    .replace('/petugas/kasus/', '/petugas/tugas/')
  const page = findPage(menu, near)
  const task = menu.find(({ href, pages }) => href === path || pages.some((one) => one === page))
  const hasSisters = task !== undefined && task.pages.length > 1 && page?.href === path
  return (
    <div class={menu.length > MOST_IN_BAR ? 'side' : 'side bar'}>
      <nav class="menu" aria-label={say('menu')}>
        <Links links={menu} current={task} path={path} />
      </nav>
      {hasSisters && (
        <nav class="sisters" aria-label={task.text}>
          <Links links={task.pages} current={page} path={path} />
        </nav>
      )}
    </div>
  )
}

/** The page at this path, or the nearest one above it. */
function findPage(menu: readonly MenuEntry[], path: string): MenuLink | undefined {
  return menu
    .flatMap(({ pages }) => pages)
    .filter(
      ({ href }) => `${path}/`.startsWith(`${href}/`) || (href === '/petugas/program' && isOfProgram(path)),
    )
    .toSorted((a, b) => b.href.length - a.href.length)[0]
}

function Links(props: {
  links: readonly (MenuLink | MenuEntry)[]
  current: MenuLink | undefined
  path: string
}) {
  const { links, current, path } = props
  const here = current?.href === path ? 'page' : 'true'
  return (
    <ul>
      {links.map((link) => (
        <li>
          <a href={link.href} aria-current={link === current ? here : undefined}>
            {'icon' in link && <OfficeIcon name={link.icon} />}
            {link.text} {link.jumlah ? <span class="count">{link.jumlah}</span> : null}
          </a>
        </li>
      ))}
    </ul>
  )
}
