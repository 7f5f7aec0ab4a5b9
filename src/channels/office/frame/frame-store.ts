import type { FastifyRequest } from 'fastify'
import type { Act } from '../../../platform/audit/act.ts'
import { hasOutage } from '../../../platform/db/outage.ts'
import { showIn, say } from '../../../platform/lib/language.ts'
import { findNotice, serviceOf } from '../../../platform/http/page-context.ts'
import { chosenBahasa, switchAddress } from '../../../platform/http/office-language.ts'
import { requireActor } from '../../../platform/http/session.ts'
import type { Frame } from './frame.tsx'
import { arrangeFlatMenu, arrangeMenu } from './menu.ts'
import type { OfficeDeps } from './office.ts'
import { listPages } from '../../../core/perkara/office/pages.ts'
import type { Waiting } from '../../../core/perkara/queue/queue-store.ts'
import type { OpenWork } from '../../../core/work/read-work.ts'
import { countTasks } from '../../../administration/tugas/inbox.ts'
import { listMatters, type Matter } from '../../../administration/tugas/matters.ts'
import { recallSupervised, recallWork } from './recall-work.ts'
import { recallCases } from './recall-cases.ts'
import { villagePostOf } from '../../../core/petugas/village-preset.ts'

export interface OfficeFrame extends Frame {
  waiting: readonly Waiting[]
  /** What else waits for the officer. */
  work: readonly OpenWork[]
  /** Both together. */
  matters: readonly Matter[]
  readSupervised(): Promise<OpenWork[]>
}

/** The frame of a page, with all that waits for the officer. */
export function readFrame(act: Act, deps: OfficeDeps, request: FastifyRequest): Promise<OfficeFrame> {
  return showIn(chosenBahasa(request), () => readParts(act, deps, request))
}

async function readParts(act: Act, deps: OfficeDeps, request: FastifyRequest): Promise<OfficeFrame> {
  const path = request.url.split('?')[0] ?? '/petugas'
  const waiting = await recallCases(act, deps, request.url)
  const work = await recallWork(act, deps, request)
  const matters = listMatters(act, deps, { waiting, work: work ?? [] })
  const { desa } = serviceOf(request)
  const count = work && { jumlah: countTasks(matters) }
  const menu = desa ? arrangeFlatMenu(listPages(act, deps)) : arrangeMenu(listPages(act, deps), count)
  const place = desa?.nama ?? placeOf(act.actor.tugas, deps)
  const coach = await showIn('id', () => deps.findCoach?.(act.actor))
  return {
    officer: requireActor(request),
    place,
    ...(desa && { post: villagePostOf(act.actor) }),
    menu,
    path,
    isDemo: request.server.isDemo,
    hasOutage: hasOutage(act.tx),
    demo: serviceOf(request).demo,
    language: { bahasa: chosenBahasa(request), switchHref: switchAddress(request) },
    coach,
    notice: () => findNotice(request),
    waiting,
    work: work ?? [],
    matters,
    readSupervised: () => recallSupervised(act, deps),
  }
}

function placeOf(tugas: readonly string[], { wilayah }: OfficeDeps): string {
  // an abolished code is no further place
  const [first = tugas[0] ?? '', ...more] = tugas.filter((kode) => kode === '' || wilayah.find(kode))
  const nama = first === '' ? say('nasional') : wilayah.nama(first)
  return more.length === 0 ? nama : say('dan_lain', { nama, jumlah: more.length })
}
