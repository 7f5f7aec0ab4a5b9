import { Type } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import { findWords, say } from '../../../platform/lib/language.ts'
import { type AnyAct, type OfficeAct, takersOf } from '../../../core/perkara/act.ts'
import type { FoundTask } from '../../../core/petugas/home.ts'
import { DECIDERS } from '../../../intake/usulan/public.ts'
import { listOpenKejadian } from '../../../intake/kejadian/details.ts'
import { CORRECT_OWED } from '../../../benefits/pembayaran/public.ts'
import { isVillageRegister } from '../../../platform/db/installation/pihak.ts'
import { PERAN_CARI } from '../../../core/petugas/petugas.ts'
import { type MenuLink, listPages } from '../../../core/perkara/office/pages.ts'
import { findGuide } from '../frame/guides.ts'
import { pageOfNoun } from '../../../core/perkara/office/moved.ts'
import { isOffered } from '../../../core/perkara/act-roles.ts'
import {
  isDerived,
  isTypable,
  isUuid,
  kindsOf,
  officeActsOf,
  sectionsOf,
} from '../../../core/perkara/office/declared.ts'
import type { OfficeDeps } from '../frame/office.ts'
import { hrefOf } from '../../../core/perkara/queue/queue-address.ts'

/** Something that an officer may do. `key` is the name of its act, or its address after /petugas/. */
export interface Task extends FoundTask {
  key: string
  /** The name of what it belongs to, and other words that describe it. */
  about: string
}

type IsListed = (declared: AnyAct) => boolean

const CARI = '/petugas/cari'

/** Their work is at people's doors. */
export const WALKERS: readonly string[] = ['petugas_lapangan', 'perguruan_tinggi', 'peneliti']

/** What is begun most often from nothing, for the home page. */
// biome-ignore format: a list of words
const STARTS: readonly string[] = [
  'rute', 'survei',
  'startKeluarga', 'startUsulan', 'formulir', 'impor', 'recordMusyawarah', 'startPbi', 'startReaktivasi', 'submitSanggahan',
  'assignVisits', 'checkJawaban', 'givePin', 'invitePetugas', 'recordAbsence', 'recordPembayaran', 'latihan',
]

/** The tasks that this officer starts from the home page. */
export function listStarts(act: Act, deps: OfficeDeps): Task[] {
  const tasks = listTasks(act, deps, STARTS)
  return STARTS.flatMap((key) => tasks.find((task) => task.key === key) ?? [])
}

/** Every page and act of an officer's role on this installation. It asks no database. `only`: of the acts, just these. */
export function listTasks(act: Act, deps: OfficeDeps, only?: readonly string[]): Task[] {
  if (act.actor.ditelaah) return []
  const pages = listPages(act, deps)
  // a rare notice that leads to a public page is no task
  const own = sectionsOf(act, deps).filter(({ path, isRare }) => !isRare || path.startsWith('/petugas/'))
  const sections = own.map(({ path, nama, keterangan }) => ({
    // the practice register has an address of its own
    key: path.startsWith('/petugas/') ? keyOf(path) : 'latihan',
    href: path,
    text: say(nama),
    hint: say(keterangan),
    about: say(keterangan),
  }))
  const others = pages
    .filter(({ href, text }) => !sections.some((one) => one.key === keyOf(href) && one.text === text))
    .map(({ href, text }) => {
      const hint = findWords(`noun.${keyOf(href)}.petunjuk`) ?? ''
      return { key: keyOf(href), href, text, hint, about: '' }
    })
  const all = [...pages, ...sections]
  const isListed: IsListed = (one) => (!only || only.includes(one.tindakan)) && isOffered(one, act)
  return [
    ...sections,
    ...others,
    ...officeTasks(act, deps, all, isListed),
    ...caseTasks(act, deps, isListed),
    ...ministryTasks(act),
    ...owedTasks(act),
    ...ownTasks(act),
  ]
}

/** The open events by their names, for an officer who has one of these tasks about events. */
export async function listEventTasks(act: Act, tasks: readonly Task[]): Promise<Task[]> {
  const page =
    tasks.find(({ href }) => href === '/petugas/pendataan') ?? tasks.find(({ key }) => key === 'kejadian')
  if (!page) return []
  const events = await listOpenKejadian(act)
  return events.map(({ nama }) => ({ ...page, text: nama, hint: say('jenis.kejadian') }))
}

function keyOf(href: string): string {
  return href.replace(/^\/petugas\/|#.*/g, '')
}

/** An act on an existing thing leads to where the thing is, never to a form that would ask for it. */
function officeTasks(act: Act, deps: OfficeDeps, pages: readonly MenuLink[], isListed: IsListed): Task[] {
  const own = officeActsOf(deps.acts).filter(isListed)
  return own.flatMap((one) => {
    const { noun, tindakan } = one
    const about = say(`noun.${noun}`)
    const task = { key: tindakan, text: say(tindakan), about }
    const isFirst = [undefined, act.actor.peran].includes(takersOf(one, act.luar, act.actor.peran).kedua)
    if (isFirst && isFromNothing(one, deps))
      return [{ ...task, href: `/petugas/${noun}/${tindakan}`, hint: about }]
    const href = pageOfNoun(noun, pages)
    if (href === CARI || (isFirst && noun === 'individu' && 'individu_id' in one.fields))
      return onPerson(act, task)
    const isOpen =
      isDerived(noun, deps) || href !== `/petugas/${noun}` || pages.some((page) => page.href === href)
    return isOpen ? [{ ...task, href, hint: say('tugas.di_halaman', { halaman: about }) }] : []
  })
}

function isFromNothing(declared: OfficeAct, deps: OfficeDeps): boolean {
  const needsThing = Object.values(declared.fields).some((one) => isUuid(one) && !Type.IsOptional(one))
  // visits are given to an officer, who is chosen in the form
  return (
    !declared.isFromRow && isTypable(declared, deps) && (!needsThing || STARTS.includes(declared.tindakan))
  )
}

function onPerson({ actor }: Act, task: Omit<Task, 'href' | 'hint'>): Task[] {
  return PERAN_CARI.includes(actor.peran) ? [{ ...task, href: CARI, hint: say('tugas.di_orang') }] : []
}

function caseTasks(act: Act, deps: OfficeDeps, isListed: IsListed): Task[] {
  return kindsOf(deps.acts).flatMap(({ kind: { jenis }, acts }) => {
    const about = say(`jenis.${jenis}`)
    const own = acts.filter(isListed)
    const tasks = own.flatMap((one) => {
      const task = { key: one.tindakan, text: say(one.tindakan), about }
      if (!one.begin)
        return [{ ...task, href: hrefOf(jenis), hint: say('tugas.di_kasus', { halaman: about }) }]
      if (!isTypable(one, deps)) return onPerson(act, task)
      return [{ ...task, href: `/petugas/${jenis}/${one.tindakan}`, hint: about }]
    })
    const queue = { key: jenis, href: hrefOf(jenis), text: about, hint: say('kotak_tugas'), about: '' }
    return own.length > 0 ? [queue, ...tasks] : []
  })
}

/** The ministry's proposals wait among all others, and have a menu of their own in its application. */
function ministryTasks({ actor, luar }: Act): Task[] {
  if (!DECIDERS.includes(actor.peran) || luar.includes('kementerian')) return []
  // the nation's queue lists every status only for one region
  const href = hrefOf('usulan', { siapa: 'kementerian', ...(actor.kabkota !== '*' && { bagian: 'semua' }) })
  return [
    { key: 'usulan_kementerian', href, text: say('siapa.kementerian'), hint: say('kotak_tugas'), about: '' },
  ]
}

/** It is a form of the act that answers findings, and has a title of its own. */
function owedTasks(act: Act): Task[] {
  const task = { key: 'ralat_hak', text: say('ralat_hak.tautan'), about: say('noun.pembayaran') }
  return CORRECT_OWED.includes(act.actor.peran) && !isVillageRegister(act) ? onPerson(act, task) : []
}

/** What stands in the header or on the home page, and belongs to no feature. */
function ownTasks({ actor: { peran } }: Act): Task[] {
  const app = { key: 'lapangan', href: '/petugas/lapangan/', text: say('aplikasi_lapangan') }
  return [
    { key: 'akun', href: '/petugas/akun', text: say('akun') },
    { key: 'panduan', href: `/petugas/panduan/${findGuide('/petugas', peran)}`, text: say('panduan') },
    ...(WALKERS.includes(peran) ? [app] : []),
  ].map((task) => ({ ...task, hint: '', about: '' }))
}
