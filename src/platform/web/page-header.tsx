import type { ComponentChildren, VNode } from 'preact'
import { addressOf, BAHASA, choiceAddress, wordsIn } from '../lib/words/words.ts'
import { joinClass } from './components/attributes.ts'
import { LanguageNavigation } from './components/language-navigation/language-navigation.tsx'
import { SkipLink } from './components/skip-link/skip-link.tsx'
import { DIAL } from './dial.ts'
import { ExitThisPage } from './exit-this-page.tsx'
import { Icon, type IconName } from './icon.tsx'
import type { PageContext } from './page.tsx'

/**
 * One line: the service's name, languages, contact and the quick exit. The only emblem is the office's own logo: only
 * its owner may allow the use of one.
 */
export function PageHeader({ context }: { context: PageContext }): VNode {
  const { umum } = wordsIn(context.bahasa)
  const logo_id = context.service?.kantor?.logo_id
  // the front page names the office under its title
  const runBy = context.path !== '/' && findOfficeName(context)
  const languages = BAHASA.map((bahasa) => ({
    text: wordsIn(bahasa).bahasa,
    lang: bahasa,
    classes: bahasa === context.bahasa ? undefined : 'govuk-link',
    href: bahasa === context.bahasa ? undefined : choiceAddress(bahasa, context.path),
  }))
  return (
    <header class={joinClass('kepala', context.hasExit && 'kepala--tetap')}>
      <SkipLink href="#isi">{umum.lewati}</SkipLink>
      <div class="govuk-width-container kepala__isi">
        <a class="kepala__nama" href={addressOf(context.bahasa, '/')}>
          {logo_id && <img src={`/logo/${logo_id}`} alt="" width="32" height="32" />}
          {umum.layanan}
          {runBy && <small lang="id"> {runBy}</small>}
        </a>
        {!context.isOnce && (
          <Menu icon="language" title={umum.pilihBahasa}>
            <LanguageNavigation label={umum.pilihBahasa} list={languages} />
          </Menu>
        )}
        <Menu icon="phone" title={umum.hubungi} classes="kontak">
          <Contact context={context} />
        </Menu>
        {context.hasExit && <ExitThisPage context={context} />}
      </div>
    </header>
  )
}

/** The office that runs the service, or else its regency. */
export function findOfficeName({ service }: PageContext): string | undefined {
  return service?.desa?.nama ?? service?.kantor?.nama ?? service?.home?.nama
}

/** Opens without a script or a connection, and without leaving a half-filled form. */
function Menu(props: {
  icon: IconName
  title: string
  classes?: string
  children: ComponentChildren
}): VNode {
  return (
    <details name="header-menu" class={props.classes}>
      <summary>
        <Icon name={props.icon} />
        <span>{props.title}</span>
      </summary>
      <div class="kepala__menu">{props.children}</div>
    </details>
  )
}

/** Help is at the same place on every page (WCAG 3.2.6). Who is deaf can use only WhatsApp or SMS. */
function Contact({ context }: { context: PageContext }): VNode {
  const { umum, bantuan } = wordsIn(context.bahasa)
  const { kantor = null, nomorSms = '' } = context.service ?? {}
  const numbers = [
    { kind: bantuan.kantor.isian.telepon, nomor: kantor?.nomor_telepon, link: DIAL.telepon },
    { kind: 'WhatsApp', nomor: kantor?.whatsapp, link: DIAL.whatsapp },
    { kind: 'SMS', nomor: nomorSms, link: DIAL.sms },
  ].flatMap(({ nomor, ...one }) => (nomor ? [{ ...one, nomor }] : []))
  const offices = `/bantuan/kantor${kantor ? `?wilayah=${kantor.kode_kabkota}` : ''}`
  const more = context.service?.desa ? '/' : offices
  return (
    <>
      <ul>
        {numbers.map(({ kind, nomor, link }) => (
          <li>
            <a class="govuk-link" href={link(nomor)}>
              {kind} {nomor}
            </a>
          </li>
        ))}
        <li>
          <a class="govuk-link" href={addressOf(context.bahasa, more)}>
            {numbers.length > 0 ? umum.kontakLain : bantuan.kantor.judul}
          </a>
        </li>
      </ul>
      <p>
        {umum.bantuan} <strong>{umum.gratis}</strong>
      </p>
    </>
  )
}
